//! The two windows and the segments in flight, on the ladder's time axis.

use super::Picture;
use crate::model::PACKET_BITS;
use crate::transfer::Windows;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Key, Path, Place, Point, Sketch, Style, Text, WIRE, tint};

impl Picture<'_> {
    pub(super) fn draw_windows(&self, sketch: &mut Sketch) {
        let settings = &self.world.settings;
        let all = &self.world.transfer.windows;
        let plot = self.scale.plot.in_row(self.strip).padded(0.0, sketch.space.small);
        let link_holds =
            (settings.rtt.micros() * u64::from(settings.megabits) / PACKET_BITS) as u32;
        let widest = all.iter().map(|windows| windows.congestion).max().unwrap_or(1);
        let top = widest.max(if link_holds < 3 * widest && settings.reading.micros() == 0 {
            link_holds
        } else {
            0
        });
        let top = (top + top / 8 + 1).next_multiple_of(10);
        let point = |at, value: u32| {
            Point::new(
                self.scale.x(at),
                plot.bottom() - plot.h * value.min(top) as f32 / top as f32,
            )
        };

        let past = &all[..all.partition_point(|windows| windows.at <= self.now)];
        let stairs = |value: fn(&Windows) -> u32| {
            let levels = past.chunk_by(|one, next| value(one) == value(next)).map(|run| &run[0]);
            let ends = levels.clone().skip(1).map(|next| next.at).chain([self.now]);
            Path::through(
                levels
                    .zip(ends)
                    .flat_map(|(level, end)| [level.at, end].map(|at| point(at, value(level)))),
            )
        };

        let in_flight = Style::filled(tint(Token::Blue)).outlined(WIRE, HAIRLINE);
        let congestion = Style::line(Token::Blue, THICK);
        let receive = Style::line(Token::Pink, THICK);
        let shows_receive = settings.buffer <= top;
        if let Some(first) = past.first() {
            if shows_receive && settings.reading.micros() > 0 {
                let [from, to] = [first.at, self.now].map(|at| point(at, settings.buffer));
                let unread = stairs(|it| it.receive).line_to(to).line_to(from).close();
                sketch.path(&unread, Style::filled(tint(Token::Orange)));
                if let Some(late) = past.iter().find(|it| it.at >= self.scale.to * 3 / 5) {
                    let depth = point(late.at, late.receive).y - from.y;
                    if depth >= sketch.em {
                        let text = Text::soft("unread in the buffer").optional();
                        sketch.label(
                            text,
                            Place::at(point(late.at, settings.buffer).down(depth / 2.0)),
                        );
                    }
                }
            }

            let outline =
                stairs(|it| it.in_flight).line_to(point(self.now, 0)).line_to(point(first.at, 0));
            sketch.path(&outline.close(), in_flight);
            sketch.path(&stairs(|it| it.congestion), congestion);
            if shows_receive {
                sketch.path(&stairs(|it| it.receive), receive);
            }
        }

        sketch.path(
            &Path::through([plot.top_left(), plot.bottom_left(), plot.bottom_right()]),
            Style::line(WIRE, HAIRLINE),
        );
        if shows_receive {
            sketch.label(
                Text::name(&number(settings.buffer)).ink(Token::Pink),
                Place::left_of(point(0, settings.buffer)),
            );
        }

        for value in [0, top] {
            sketch.label(Text::soft(&number(value)).optional(), Place::left_of(point(0, value)));
        }
        let limits =
            [(link_holds + settings.queue, "link and queue hold"), (link_holds, "the link holds")];
        if let Some((value, words)) = limits.into_iter().find(|limit| limit.0 <= top) {
            let end = point(self.scale.to, value);
            sketch.line(point(0, value), end, Style::line(Token::Ink, THIN).dashed());
            let text = Text::soft(&format!("{words} {value}")).on_patch();
            // The words keep to the side where the receive window is not.
            let rise =
                if shows_receive && settings.buffer > value { -sketch.em } else { sketch.em };
            sketch.label(
                text,
                Place::at(point(self.scale.to * 2 / 3, value).up(rise)).or(Place::ending_at(end)),
            );
        }

        let mut keys = vec![
            Key::square(Text::soft("segments in flight").or("in flight"), in_flight),
            Key::line(Text::soft("congestion window").or("congestion"), congestion),
        ];
        keys.extend(
            shows_receive.then(|| Key::line(Text::soft("receive window").or("receive"), receive)),
        );
        sketch.legend(self.counts, keys);
    }
}
