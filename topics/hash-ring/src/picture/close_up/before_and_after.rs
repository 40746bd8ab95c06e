//! The whole change of a run: its results, and under them a bar for each server at the start and
//! now. The blue part of a bar is data that the server did not have at the start.

use crate::amounts::{Unit, rate_text, time_text};
use crate::picture::Picture;
use crate::whole_change::WholeChange;
use draw::scene::Token;
use explainer::words::{count, number, percent};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT};
use sketch::{Area, Em, Place, Size, Sketch, Style, Text, Track, faded};

const MAX_COLUMN_WIDTH: Em = Em(3.0);
/// A bar's width, as a share of its column.
const BAR_SHARE: f32 = 0.8;
/// With more servers, their bars are too thin to point at.
const MOST_SELECTABLE: usize = 100;
/// The size of a result's number, as a multiple of ordinary text.
const NUMBER_SCALE: f32 = 1.9;
const NUMBER_HEIGHT: Em = Em(2.4);
/// On a phone, a result's number has ordinary size, and is left of its explanation.
const PHONE_NUMBER_WIDTH: Em = Em(5.6);

/// A large number, and what it counts.
struct Outcome {
    number: Text,
    explanation: Text,
}

impl Picture<'_> {
    pub(super) fn draw_before_and_after(&self, sketch: &mut Sketch, whole: &WholeChange) {
        let world = self.world;
        let outcome_lines = if sketch.size == Size::Phone { 6 } else { 5 };
        let rest = Track::rest();
        let tracks = [sketch.note_row(1), sketch.lines(outcome_lines), rest, rest, sketch.lines(1)];
        let [title, outcomes, before, after, footer] =
            sketch.stage().rows(sketch.space.medium, tracks);

        let words = match world.totals.changes {
            0 => world.cluster_text(),
            _ => world.whole_change_title(),
        };
        sketch.label(Text::note(&words).bold(), Place::left_in(title));
        if world.totals.changes == 0 {
            let text = "No server has joined or left yet. A setting applies from the start of \
                        the run, so the data that changing it would move is not counted.";
            let short = "No change yet. A new setting starts a new run.";
            sketch.label(Text::soft(text).or(short).wrapping(), Place::left_in(outcomes));
        } else {
            draw_outcomes(sketch, outcomes, [self.net(whole), traffic(whole), self.time(whole)]);
        }
        sketch.label(self.footer(whole), Place::left_in(footer));

        let (before_heading, before_bars) = before.split_top(LINE_HEIGHT * sketch.em);
        let servers_before = world.start().live.len();
        let heading = cluster_heading("Before:", servers_before, &whole.text(whole.fullest_before));
        sketch.label(heading, Place::left_in(before_heading));

        let (after_heading, after_bars) = after.split_top(LINE_HEIGHT * sketch.em);
        let heading = cluster_heading("After:", world.live.len(), &whole.text(whole.fullest_after));
        sketch.label(heading, Place::left_in(after_heading));

        self.draw_bars_of_both(sketch, whole, before_bars, after_bars);
    }

    fn net(&self, whole: &WholeChange) -> Outcome {
        let share = percent(whole.net_share());
        let total = whole.text(whole.total);
        let counts_replicas = self.world.replicas_per_key() > 1 && whole.bytes(0).is_some();
        let with_replicas = if counts_replicas { " with replicas" } else { "" };
        let part = format!("net change: {share} of {total}{with_replicas}");
        let explanation = Text::soft(&format!("{part} are on another server than at the start"));
        Outcome {
            number: Text::name(&whole.short_text(whole.net())).ink(Token::Blue),
            explanation: explanation.or(&part).or("net change"),
        }
    }

    fn time(&self, whole: &WholeChange) -> Outcome {
        let Some(seconds) = whole.seconds() else {
            let explanation = Text::soft("For the time, set the size of the data.");
            return Outcome { number: Text::name("–"), explanation };
        };
        let limit = number(self.world.settings().stream_limit);
        let short = format!("at least, with {limit}\u{a0}MiB/s for each sender");
        let explanation = if whole.traffic.sent > 0 {
            let rate = rate_text(whole.highest_inbound_rate());
            Text::soft(&format!("{short}, if a receiver can take {rate}")).or(&short)
        } else {
            Text::soft(&short)
        };
        Outcome { number: Text::name(&time_text(seconds)), explanation }
    }

    /// The most important remark about the results.
    fn footer(&self, whole: &WholeChange) -> Text {
        let world = self.world;
        if world.lost_amount() > 0 {
            let lost = whole.text(world.lost_amount());
            return Text::soft(&format!("Lost, and not counted: {lost}")).ink(Token::Red);
        }
        if world.needs_removenode() {
            return Text::soft("After a crash, streaming waits for nodetool removenode.")
                .or("Needs nodetool removenode.");
        }
        if whole.is_estimate() {
            let keys = Unit::Keys.text(world.setup.keys.len() as u64);
            let estimate = format!("Sizes are estimated from {keys}.");
            return Text::soft(&format!("Each bar is a server; blue is new on it. {estimate}"))
                .or(&estimate);
        }
        Text::soft("Each bar is a server; blue is new on it.")
    }

    /// A server has the same column and the same scale in both areas.
    fn draw_bars_of_both(
        &self,
        sketch: &mut Sketch,
        whole: &WholeChange,
        before: Area,
        after: Area,
    ) {
        let servers = self.world.servers.len();
        let width = MAX_COLUMN_WIDTH * sketch.em * servers as f32;
        let column = |area: Area, id: u16| area.left_part(width).column(id.into(), servers);

        let ids = 0..servers as u16;
        let highest = ids.clone().map(|id| self.held_by(id)).fold(whole.fullest_before, u64::max);
        let pixels_each = (after.h - sketch.space.small).max(0.0) / highest.max(1) as f32;
        let bar = |column: Area, amount: u64| {
            column.narrowed_to(BAR_SHARE * column.w).bottom_part(pixels_each * amount as f32)
        };

        let kept_style = Style::filled(faded(Token::Soft));
        for id in ids {
            // Servers that have joined had nothing.
            let at_start = whole.stored_before.get(usize::from(id)).copied().unwrap_or(0);
            sketch.rect(bar(column(before, id), at_start), 0.0, kept_style);

            if servers <= MOST_SELECTABLE {
                self.add_server_hit_area(sketch, column(after, id), id);
            }
            // `gained` is the result of the handover, while the bar shows this moment.
            let gained = whole.gained[usize::from(id)].saturating_sub(self.tally.of(id).awaited);
            let held = self.held_by(id);
            let kept = held.saturating_sub(gained).min(at_start);
            let (gained_part, kept_part) =
                bar(column(after, id), held).split_bottom(pixels_each * kept as f32);
            sketch.rect(kept_part, 0.0, kept_style);
            sketch.rect(gained_part, 0.0, Style::filled(Token::Blue));
        }
        for area in [before, after] {
            sketch.line(
                area.bottom_left(),
                area.bottom_right(),
                Style::line(Token::Line, HAIRLINE),
            );
        }
    }
}

fn traffic(whole: &WholeChange) -> Outcome {
    let long = "streamed in all changes together: what moves twice counts twice";
    Outcome {
        number: Text::name(&whole.short_text(whole.traffic.sent)),
        explanation: Text::soft(long).or("streamed in all changes"),
    }
}

/// Side by side, or on a phone one under the other.
fn draw_outcomes(sketch: &mut Sketch, room: Area, outcomes: [Outcome; 3]) {
    let count = outcomes.len();
    for (index, Outcome { number, explanation }) in outcomes.into_iter().enumerate() {
        let explanation = explanation.wrapping();
        if sketch.size == Size::Phone {
            let (left, right) = room.row(index, count).split_left(PHONE_NUMBER_WIDTH * sketch.em);
            sketch.label(number.shrinking(), Place::left_in(left));
            sketch.label(explanation, Place::left_in(right));
        } else {
            let cell = room.grid(count, 1, sketch.space.large).cell(index);
            let (above, below) = cell.split_top(NUMBER_HEIGHT * sketch.em);
            sketch.label(number.scaled(NUMBER_SCALE).shrinking(), Place::left_in(above));
            sketch.label(explanation, Place::aligned_in(below, 0.0, 0.0));
        }
    }
}

/// “Before: 12 servers, 1,530 GB on the fullest”.
fn cluster_heading(when: &str, servers: usize, on_fullest: &str) -> Text {
    let servers = count(servers, "server");
    let size = Text::new(&format!("{servers}, {on_fullest} on the fullest"))
        .or(&format!("up to {on_fullest} each"));
    Text::name(when).then(size.small())
}
