//! Draws a tick or a cross for each consistency guarantee, from the strongest to the weakest. A
//! guarantee that the requests so far could not have broken gets neither.

use crate::model::{Design, Operation};
use crate::record::Call;
use crate::verdicts::{self, Guarantee, Invariant};
use crate::{World, replicas};
use draw::scene::Token;
use histories::order::Verdict;
use sketch::sizes::{CELL_CORNER, ICON, LINE_HEIGHT, MARK_ARM, THIN};
use sketch::{Area, Place, Sketch, Style, Text, Track, tint};
use std::collections::BTreeSet;

/// The guarantees fill three columns from the top. The long names are in the last two.
pub fn draw(sketch: &mut Sketch, world: &World, area: Area) {
    let columns = area.columns(0.0, [Track::share(0.8), Track::rest(), Track::rest()]);
    let cells = columns.into_iter().flat_map(|column| column.grid(1, 2, 0.0).cells());
    for (guarantee, cell) in Guarantee::ALL.into_iter().zip(cells) {
        let (verdict, text) = verdict_and_label(world, guarantee);
        let (sign, words) = cell.split_left(LINE_HEIGHT * sketch.em);
        if verdict == Verdict::Undecided {
            sketch.circle(sign.middle(), MARK_ARM * sketch.em, Style::line(Token::Soft, THIN));
        } else {
            draw_sign(sketch, sign, verdict);
        }
        sketch.label(
            if verdict == Verdict::Broken { text.ink(Token::Red) } else { text },
            Place::left_in(words).or(Place::starting_at(sign.middle().right(sketch.em / 2.0))),
        );
    }
}

/// The verdict to show for a guarantee, and its name with the reason why it is still undecided.
fn verdict_and_label(world: &World, guarantee: Guarantee) -> (Verdict, Text) {
    let (verdict, remark) = match verdicts::verdict(world, guarantee) {
        Verdict::Holds if !is_tested(world, guarantee) => (Verdict::Undecided, ": untested"),
        Verdict::Holds if guarantee == Guarantee::Eventual && !replicas::agree(world) => {
            (Verdict::Undecided, ": not yet")
        }
        Verdict::Undecided => (Verdict::Undecided, ": undecided"),
        decided => (decided, ""),
    };
    (verdict, Text::new(&format!("{}{remark}", guarantee.name())).or(guarantee.name()).small())
}

/// Whether the clients' requests could have broken a guarantee.
fn is_tested(world: &World, guarantee: Guarantee) -> bool {
    // A read without an answer counts, because refusing it is one way to keep a guarantee.
    let mut ended = world.record.calls.iter().filter(|call| call.ended().is_some());
    let has_read = |call: &Call| !matches!(call.request.operation, Operation::Write(_));
    let reads_own_copy = matches!(world.settings.design(), Design::Anywhere | Design::Causal)
        || matches!(world.settings.read(), Operation::LocalRead);
    // While the copies differ, one more read could still return a stale value.
    let could_read_stale_copy = reads_own_copy && !replicas::agree(world);
    match guarantee {
        Guarantee::Eventual => ended.any(Call::is_write),
        Guarantee::Linearizable => ended.any(has_read) && !could_read_stale_copy,
        _ => ended.any(has_read),
    }
}

/// In a partition, only answers on both of its sides show availability.
fn availability(world: &World) -> Verdict {
    let cut_since =
        world.record.cuts.last().filter(|(_, healed)| healed.is_none()).map(|(began, _)| *began);
    let is_evidence =
        |call: &&Call| call.answer().is_some() && call.begun.at >= cut_since.unwrap_or(0);
    let answering: BTreeSet<_> =
        world.record.calls.iter().filter(is_evidence).map(|call| call.request.via).collect();
    let is_tested = match cut_since {
        Some(_) => answering
            .iter()
            .any(|one| answering.iter().any(|other| world.network.is_cut(*one, *other))),
        None => !answering.is_empty(),
    };
    if !world.violations.holds(Invariant::Available) {
        Verdict::Broken
    } else if is_tested {
        Verdict::Holds
    } else {
        Verdict::Undecided
    }
}

fn draw_badge(sketch: &mut Sketch, area: Area, verdict: Verdict, text: Text) {
    let colour = match verdict {
        Verdict::Holds => Token::Green,
        Verdict::Broken => Token::Red,
        Verdict::Undecided => Token::Soft,
    };
    for ground in [Token::Card.into(), tint(colour)] {
        sketch.rect(area, CELL_CORNER * sketch.em, Style::filled(ground));
    }
    let (sign, words) = area.split_left(ICON * sketch.em);
    draw_sign(sketch, sign, verdict);
    sketch.label(text, Place::left_in(words));
    sketch.keep_clear(area);
}

fn draw_sign(sketch: &mut Sketch, area: Area, verdict: Verdict) {
    match verdict {
        Verdict::Holds => sketch.tick(area.middle(), MARK_ARM * sketch.em),
        Verdict::Broken => sketch.cross(area.middle(), MARK_ARM * sketch.em),
        Verdict::Undecided => sketch.label(Text::name("?").small(), Place::inside(area)),
    }
}

/// Draws a badge at the right of the heading that says whether the run has been available so far.
/// `with_consistency` adds a second badge, for linearizability.
pub fn draw_heading_badges(
    sketch: &mut Sketch,
    world: &World,
    mut heading: Area,
    with_consistency: bool,
) {
    let consistency = with_consistency.then(|| {
        (Guarantee::Linearizable.name(), verdict_and_label(world, Guarantee::Linearizable).0)
    });
    for (name, verdict) in
        consistency.into_iter().chain([(Invariant::Available.key(), availability(world))])
    {
        let text = Text::new(name).small();
        let badge =
            heading.right_part(ICON * sketch.em + sketch.width_of(&text) + sketch.space.small);
        heading.w -= badge.w + sketch.space.small;
        draw_badge(sketch, badge, verdict, text);
    }
}
