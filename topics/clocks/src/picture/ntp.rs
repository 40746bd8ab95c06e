//! Draws an NTP exchange: the arrows of request and reply, and the timestamps T1 to T4 at their
//! ends.

use super::{Picture, colour};
use crate::captions::mark_name;
use crate::model::{Correction, Exchange, Lane, SERVER_TIME};
use crate::words;
use crate::world::mark_subject;
use draw::scene::Token;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Em, Look, Place, Point, Style, Text};

const CORNER_RADIUS: Em = Em(0.45);

impl Picture<'_> {
    /// The points of T1 to T4.
    fn corners(&self, exchange: &Exchange) -> [Point; 4] {
        let on_server = |at| self.layout.point_on(Lane::TimeServer, at);
        let on_client = |at| self.layout.point(exchange.machine, at);
        let Exchange { asked, served, answered, .. } = *exchange;
        [on_client(asked), on_server(served), on_server(served + SERVER_TIME), on_client(answered)]
    }

    pub(super) fn draw_exchanges(&mut self) {
        let dot = CORNER_RADIUS * self.sketch.em;
        for exchange in &self.run.exchanges {
            let [t1, t2, t3, t4] = self.corners(exchange);
            let replied = exchange.served + SERVER_TIME;
            for (id, centre) in exchange.ids.into_iter().zip([t1, t2, t4]) {
                let name = mark_name(self.world, id).unwrap_or_default();
                self.sketch.hit_area(self.layout.disc(centre), mark_subject(id), &name);
            }

            self.draw_flight(
                [t1, t2.towards(t1, dot)],
                exchange.asked..exchange.served,
                Token::Ink,
            );
            self.draw_flight(
                [t3, t4.towards(t3, 2.0 * dot)],
                replied..exchange.answered,
                Token::Ink,
            );
            let client = colour(exchange.machine);
            let mut dots = vec![
                (t1, exchange.asked, client),
                (t2, exchange.served, Token::Soft),
                (t3, replied, Token::Soft),
            ];
            let has_stepped =
                exchange.answered <= self.now && self.run.rules.correction == Correction::Step;

            // A clock that has jumped gets a lightning bolt in place of the last dot.
            if !has_stepped {
                dots.push((t4, exchange.answered, client));
            }
            for (centre, at, colour) in dots {
                let style = if at <= self.now {
                    Style::filled(colour)
                } else {
                    Look::Ghost(colour).style()
                };
                self.sketch.circle(centre, dot, style);
            }

            if has_stepped {
                self.draw_bolt(self.layout.disc(t4), true);
            }
        }
    }

    pub(super) fn label_exchanges(&mut self) {
        let now = self.now;
        for exchange in &self.run.exchanges {
            let [t1, t2, t3, t4] = self.corners(exchange);
            let Exchange { asked, served, answered, sample, .. } = *exchange;
            let replied = served + SERVER_TIME;
            let on_client = |corner: Point| {
                let disc = self.layout.disc(corner);
                Place::above(disc)
                    .or(Place::above(disc.moved(disc.w / 2.0, 0.0)))
                    .or(Place::below(disc))
            };

            let under = |corner: Point| corner.down(LINE_HEIGHT * self.sketch.em);
            // For T1 to T4: the true time, the timestamp, and where its label goes.
            let stamps = [
                (asked, sample.t1, on_client(t1.left(self.sketch.space.medium))),
                (served, sample.t2, Place::ending_at(under(t2)).or(Place::left_of(under(t2)))),
                (replied, sample.t3, Place::starting_at(under(t3)).or(Place::right_of(under(t3)))),
                (answered, sample.t4, on_client(t4)),
            ];
            for (number, (_, time, place)) in (1..).zip(stamps).filter(|(_, (at, ..))| *at <= now) {
                let text = Text::name(&format!("T{number}={}", words::number(time)))
                    .scaled(self.stamp_scale());
                match number {
                    4 => self.label_mark(exchange.ids[2], self.layout.disc(t4), text, place, None),
                    _ => self.sketch.label(text, place),
                }
            }

            let arrows = [[t1, t2], [t3, t4]];
            for (ends, takes) in arrows.into_iter().zip([served - asked, answered - replied]) {
                self.label_arrow(Text::tag(&format!("{takes} ms"), Look::Plain), ends, &[]);
            }
        }
    }
}
