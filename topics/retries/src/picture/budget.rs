//! Draws the retry budget as a jar of coins on the wire. Each retry takes a coin, and new requests
//! slowly fill them up again.

use super::Lane;
use super::attempts::RETRY;
use crate::calls::MOST_SAVED;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track};

/// How far the jar and its words reach above the wire, and below it.
const REACH: Em = Em(5.6);
const MIN_JAR_HEIGHT: Em = Em(2.8);
/// The jar's width, as a share of its height.
const JAR_ASPECT: f32 = 0.75;

/// Draws the budget as a jar on the wire at the height `y`. Returns where a note may point.
pub fn draw(sketch: &mut Sketch, column: Area, y: f32, lane: Lane) -> Option<Point> {
    if lane.calls.settings.retry_budget.is_zero() {
        return None;
    }
    let is_tall = column.h >= 3.0 * (REACH * sketch.em);
    let (above, below) = column.split_top(y - column.y);
    let area = above.bottom_part(REACH * sketch.em).union(below.top_part(REACH * sketch.em));

    let line = sketch.lines(1);
    let jar = Track::rest().at_least(MIN_JAR_HEIGHT * sketch.em);
    let [title, upper, jar, lower] =
        area.rows(0.0, [line.optional(), line.only_if(is_tall), jar, line.only_if(!is_tall)]);
    let denials = if is_tall { upper } else { lower };
    let jar = jar.padded(sketch.space.medium, sketch.space.tiny).fitted(JAR_ASPECT);
    draw_jar(sketch, jar, lane.calls.retries_saved());

    // One of several lanes has the name in its heading.
    let name = if lane.is_alone() {
        Text::name("Retry budget").or("Budget")
    } else {
        Text::name("Budget").optional()
    };
    sketch.label(name, Place::inside(title));
    if lane.calls.records.denied > 0 {
        let words = number(lane.calls.records.denied) + " denied";
        sketch.label(Text::name(&words).small().ink(Token::Red), Place::at(denials.middle()));
    }
    Some(if is_tall { jar.bottom_middle() } else { jar.right_middle() })
}

fn draw_jar(sketch: &mut Sketch, jar: Area, coins: f32) {
    let corners = [jar.top_left(), jar.bottom_left(), jar.bottom_right(), jar.top_right()];
    let glass = Style::filled(Token::Card).outlined(Token::Ink, MEDIUM);
    sketch.path(&Path::rounded(&corners, CARD_CORNER * sketch.em), glass);
    let places = jar.inset(sketch.space.small).packed(MOST_SAVED, 1.0, sketch.space.tiny);
    for coin in 0..MOST_SAVED {
        // The jar fills from the bottom.
        let place = places.cell(places.columns * places.rows - 1 - coin);
        let radius = place.shorter_side() / 2.0;
        let earned = (coins - coin as f32).min(1.0);
        sketch.circle(place.middle(), radius, Style::line(RETRY, HAIRLINE).dashed());
        if earned > 0.0 {
            sketch.sector(place.middle(), 0.0..radius, 0.0..earned, RETRY.into());
        }
    }
}
