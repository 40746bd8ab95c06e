//! The log of Multi-Paxos: each acceptor's latest vote in each slot, and the line up to which
//! commands can be applied.

use super::{Layout, Note};
use crate::model::{SLOTS, Value, Vote};
use crate::names;
use crate::world::World;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, PILL_HEIGHT, THICK};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track};

const NARROWEST_SLOT: Em = Em(3.3);
/// How many slots an empty log shows, if they fit.
const FEWEST_SLOTS: usize = 5;
const HIGHEST_TILE: Em = Em(6.5);
const VALUE_SCALE: f32 = 1.4;

pub fn draw(sketch: &mut Sketch, world: &World, layout: &Layout) -> Option<Note> {
    let used = world.system.polls.iter().map(|poll| usize::from(poll.slot) + 1).max().unwrap_or(0);
    let most = ((layout.table.w / (NARROWEST_SLOT * sketch.em)) as usize).clamp(2, SLOTS);
    let shown = (used + 1).max(FEWEST_SLOTS).min(most);
    let first = used.saturating_sub(shown);
    let column =
        |slot: usize| layout.table.column(slot.saturating_sub(first).min(shown - 1), shown);
    for slot in first..first + shown {
        draw_slot(sketch, world, layout, slot, column(slot));
    }
    if world.ready_slots() > first {
        let last = column(world.ready_slots() - 1);
        sketch.line(last.top_right(), last.bottom_right(), Style::line(Token::Ink, THICK));
    }
    let (words, slot) = note(world, used)?;
    Some((words, column(slot).in_row(layout.titles).top_middle()))
}

fn draw_slot(sketch: &mut Sketch, world: &World, layout: &Layout, slot: usize, column: Area) {
    let number = (slot + 1).to_string();
    let name = format!("slot {number}");
    sketch.hit_area(column.inset(sketch.space.small), names::slot_subject(slot), &name);
    super::draw_ground(sketch, column);
    sketch
        .label(Text::name(&name).small().or(&number), Place::inside(column.in_row(layout.titles)));
    for (index, acceptor) in (0..).zip(&world.system.acceptors) {
        if let Some(vote) = acceptor.votes[slot] {
            let tile = layout
                .cell(column, index)
                .inset(sketch.space.small)
                .flattened_to(HIGHEST_TILE * sketch.em);
            let is_chosen = world.system.chosen(slot).any(|poll| poll.vote.value == vote.value);
            draw_vote(sketch, world, tile, vote, is_chosen);
        }
    }

    let verdict = column.in_row(layout.verdicts).inset(sketch.space.tiny);
    let has_votes = world.system.polls.iter().any(|poll| usize::from(poll.slot) == slot);
    match world.chosen(slot) {
        Some(value) if world.system.chosen(slot).any(|poll| poll.vote.value != value) => {
            sketch.pill(verdict, Look::Solid(Token::Red), Text::new("twice").or("2×"));
        }
        Some(_) => sketch.pill(verdict, Look::Solid(Token::Ink), Text::new("chosen").or("✓")),
        None if has_votes || (slot..SLOTS).any(|later| world.chosen(later).is_some()) => {
            sketch.label(Text::soft("open"), Place::inside(verdict));
        }
        None => {}
    }
}

/// A tile with the ballot above the value.
fn draw_vote(sketch: &mut Sketch, world: &World, tile: Area, vote: Vote, is_chosen: bool) {
    let colour = names::value_colour(vote.value);
    let look = if is_chosen { Look::Solid(colour) } else { Look::Tinted(colour) };
    sketch.rect(tile, CARD_CORNER * sketch.em, look.style());
    let head = Track::fixed(PILL_HEIGHT * sketch.em).optional();
    let [head, rest] = tile.rows(0.0, [head, Track::rest().at_least(LINE_HEIGHT * sketch.em)]);
    if !head.is_empty() {
        let owner = names::proposer_colour(world.config().owner(vote.ballot));
        let words = Text::new(&format!("ballot {}", vote.ballot)).or(&format!("b{}", vote.ballot));
        sketch.labelled_bar(head.inset(sketch.space.tiny), Look::Tinted(owner), words);
    }
    let value = Text::name(&names::value(vote.value)).or(if vote.value == Value::NoOp {
        "–"
    } else {
        ""
    });
    let scale = VALUE_SCALE.min(rest.h / (PILL_HEIGHT * sketch.em));
    sketch.label(value.scaled(scale).shrinking().ink(look.text()), Place::inside(rest));
}

/// Says so if the ballot that has chosen the last slot has also chosen another proposer's command
/// just before it.
fn takeover(world: &World, last: usize) -> Option<String> {
    let ballot = world.system.chosen(last).last()?.vote.ballot;
    let before =
        world.system.chosen(last.checked_sub(1)?).find(|poll| poll.vote.ballot == ballot)?;
    let owner = world.config().owner(ballot);
    let is_adopted = matches!(before.vote.value, Value::Wish { proposer, .. } if proposer != owner);
    is_adopted.then(|| {
        format!(
            "{} has proposed the old commands again, in ballot {ballot}.",
            names::proposer(owner)
        )
    })
}

/// The words, and the slot that they are about. `used` is the number of slots up to the last vote.
fn note(world: &World, used: usize) -> Option<(String, usize)> {
    let ready = world.ready_slots();
    let last = used.checked_sub(1)?;
    if let Some((first, second)) = world.system.conflict() {
        let [one, other] = [first, second].map(|poll| names::value(poll.vote.value));
        return Some((
            format!("Both {one} and {other} are chosen for slot {}.", first.slot + 1),
            first.slot.into(),
        ));
    }
    if let Some(later) = (ready..SLOTS).find(|slot| world.chosen(*slot).is_some()) {
        return Some((
            format!(
                "Slot {} is still open, so the command in slot {} has to wait.",
                ready + 1,
                later + 1
            ),
            ready,
        ));
    }
    if let Some(gap) =
        (last.saturating_sub(2)..used).find(|slot| world.chosen(*slot) == Some(Value::NoOp))
    {
        return Some((
            format!("No promise reported a vote for slot\u{a0}{}, so a no-op fills it.", gap + 1),
            gap,
        ));
    }
    if let Some(words) = takeover(world, last) {
        return Some((words, last.saturating_sub(1)));
    }
    let words = match world.system.chosen(last).last() {
        Some(poll) => {
            format!(
                "Ballot {} has chosen {} for slot {used}.",
                poll.vote.ballot,
                names::value(poll.vote.value)
            )
        }
        None => format!("Slot {used} needs {} votes in one ballot.", world.config().quorum()),
    };
    Some((words, last))
}
