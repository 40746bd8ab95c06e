//! Draws the messages between the resolver's cache on the left and a zone's name servers on the
//! right: an arrow for the question, and below it one for the reply, which ends at the cache entry
//! that it fills.

use super::{Detail, Picture, or_truncated, plain, strong};
use crate::model::{Data, Reply, Zone};
use crate::words::value;
use crate::world::HOP;
use draw::motion::between;
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Place, Point, Style, Text, Track, WIRE};

const BETWEEN_ARROWS: Em = Em(0.75);
const MIN_HEIGHT_WITH_QUESTION: Em = Em(3.6);

fn reply_text(reply: &Reply) -> Text {
    let Some(record) = reply else { return strong("no answer") };
    match &record.data {
        Data::NameServers => plain(&format!("ask {}", record.name)).or("referral"),
        Data::Alias(other) => plain(&format!("see {other}")).or("alias"),
        data => or_truncated(strong(value(data)), value(data)),
    }
}

impl Picture<'_> {
    pub(super) fn draw_exchange(&mut self, lane: Area, zone: &Zone, name: &str) {
        let Some(walk) = &self.world.walk else { return };
        let line = self.sketch.lines(1);
        let question = line.only_if(
            self.detail == Detail::Full && lane.h >= MIN_HEIGHT_WITH_QUESTION * self.sketch.em,
        );
        let tracks = [question, Track::fixed(BETWEEN_ARROWS * self.sketch.em), line.optional()];
        let [above, arrows, below] = lane.padded(THICK, 0.0).rows(THIN, tracks);

        let exchange = walk.exchanges.iter().rfind(|exchange| {
            *exchange.question.name == *name && exchange.question.zone == zone.name
        });
        let Some(exchange) = exchange else {
            if walk.is_delivered {
                self.sketch.line(
                    arrows.left_middle(),
                    arrows.right_middle(),
                    Style::line(WIRE, THIN).dashed(),
                );
                self.sketch.label(Text::soft("not asked").optional(), Place::inside(below));
            }
            return;
        };

        self.draw_message(arrows.top_left(), arrows.top_right(), exchange.sent, Token::Soft);
        self.sketch.label(Text::soft(&format!("{name}?")).optional(), Place::inside(above));

        let Some(reply) = &exchange.reply else { return };
        let ink = reply.as_ref().map_or(Token::Red, |record| self.colour_of(&record.data));
        match reply {
            Some(_) => self.draw_message(
                arrows.bottom_right(),
                arrows.bottom_left(),
                exchange.sent + HOP,
                ink,
            ),
            None => self.sketch.line(
                arrows.bottom_right(),
                arrows.bottom_left(),
                Style::line(ink, THIN).dashed(),
            ),
        }
        self.sketch
            .label(reply_text(reply).ink(ink).optional_if(below.is_empty()), Place::inside(below));
    }

    /// An arrow, with a dot while the message travels.
    pub(super) fn draw_message(&mut self, from: Point, to: Point, sent: Micros, ink: Token) {
        self.sketch.arrow(from, to, Style::line(ink, MEDIUM));
        let share = between(self.at, sent, sent + HOP);
        if share < 1.0 {
            self.sketch.circle(
                from.along(to, share),
                MARK_ARM * self.sketch.em,
                Style::filled(ink),
            );
        }
    }
}
