//! The two charts beside a server design (threads or an event loop): a stacked bar of its memory,
//! and how long its recent messages have waited.

use super::Design;
use crate::model::Ms;
use crate::picture::progress;
use crate::stage::server::{Kind, SLOW_CALL};
use crate::stage::{duration, seconds};
use draw::scene::Token;
use explainer::words::bytes;
use sketch::sizes::{HAIRLINE, MEDIUM, THICK};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track, WIRE, hue, tint};

/// How far back the chart of waits reaches.
const HISTORY: Ms = 12_000;
/// The axis of the waits gives way to stems of this height.
const MIN_STEMS_HEIGHT: Em = Em(1.5);

impl Design<'_> {
    /// Both designs have the same scale.
    pub(super) fn draw_memory(&self, sketch: &mut Sketch, area: Area) {
        let [title, plot] = area.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
        let (threads, sockets) = self.server.memory(self.kind);
        let total = bytes(threads + sockets);
        sketch.label(
            Text::name(&format!("Memory: {total}")).or(&total).small(),
            Place::left_in(title),
        );

        let (most_for_threads, _) = self.server.memory(Kind::Threads);
        let most = (most_for_threads + sockets) as f32;
        let height = |bytes: u64| (plot.h * bytes as f32 / most).max(HAIRLINE);
        let (above, low) = plot.split_bottom(height(sockets));
        let high = above.bottom_part(height(threads));
        sketch.rect(low, 0.0, Style::filled(tint(Token::Blue)).outlined(Token::Blue, HAIRLINE));
        sketch.rect(
            high,
            0.0,
            Style::filled(tint(Token::Orange)).outlined(Token::Orange, HAIRLINE),
        );
        let part =
            |name: &str, size: u64| Text::new(&format!("{name} {}", bytes(size))).or(name).small();
        if self.kind == Kind::Threads {
            sketch.label(
                part("threads", threads),
                Place::inside(high.padded(sketch.space.small, 0.0)),
            );
            sketch.label(part("sockets", sockets).optional(), Place::inside(low));
        } else {
            sketch.label(
                part("sockets", sockets),
                Place::inside(low).or(Place::above(high).within(high.w)),
            );
        }
    }

    /// A stem for each recent message, as high as its wait for a handler.
    pub(super) fn draw_waits(&self, sketch: &mut Sketch, area: Area) {
        let stems = Track::rest().at_least(MIN_STEMS_HEIGHT * sketch.em);
        let [title, plot, axis] =
            area.rows(sketch.space.tiny, [sketch.lines(1), stems, sketch.lines(1).optional()]);
        let longest = self.server.longest_wait(self.schedule, self.now);
        let time = seconds(longest);
        let heading = Text::name(&format!("Waits: up to {time}")).or(&format!("Waits ≤ {time}"));
        sketch.label(heading.small(), Place::left_in(title));
        sketch.label(
            Text::soft(&format!("last {}", duration(HISTORY))).optional(),
            Place::inside(axis),
        );
        sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));

        let from = self.now.saturating_sub(HISTORY);
        let top = longest.max(SLOW_CALL + SLOW_CALL / 4);
        for (message, handled) in self.arrived().filter(|(message, _)| message.at >= from) {
            let foot = plot.point(progress(message.at, from, from + HISTORY), 1.0);
            let head = foot.up(plot.h * progress(handled.began.min(self.now) - message.at, 0, top));
            let colour = hue(message.connection.into());
            sketch.line(foot, head, Style::line(colour, MEDIUM));
            sketch.circle(head, THICK, Style::filled(colour));
        }
    }
}
