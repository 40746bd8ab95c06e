//! Draws a phone with its signal bars, and the ticks that show a message's delivery status.

use crate::model::Mark;
use draw::scene::Token;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MARK_ARM, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track};

/// The width that a mark needs.
pub const MARK_WIDTH: Em = Em(1.25);
const SIGNAL_BARS: usize = 3;

pub struct Phone {
    /// The bars that show the signal.
    pub signal: Area,
    pub screen: Area,
}

/// Draws a phone with a name and its signal.
pub fn draw(sketch: &mut Sketch, area: Area, name: Text, colour: Token, has_signal: bool) -> Phone {
    let em = sketch.em;
    let space = sketch.space;
    let inside = sketch.phone(area, if has_signal { colour } else { Token::Soft });
    let (head, screen) = inside
        .union(inside.moved(0.0, -space.small))
        .padded(space.small, 0.0)
        .split_top(LINE_HEIGHT * em + space.small);
    let [face, words, signal] =
        head.columns(space.tiny, [Track::fixed(em), Track::rest(), Track::fixed(em)]);
    sketch.person(face.middle(), em - HAIRLINE, colour);
    sketch.label(name.small(), Place::left_in(words));

    let bars = Area::of_disc(signal.middle(), MARK_ARM * em + HAIRLINE);
    for index in 0..SIGNAL_BARS {
        let bar = bars
            .column(index, SIGNAL_BARS)
            .bottom_part(bars.h * (index + 1) as f32 / SIGNAL_BARS as f32);
        let ink = if has_signal { Token::Ink } else { Token::Line };
        sketch.rect(bar.padded(HAIRLINE / 2.0, 0.0), HAIRLINE, Style::filled(ink));
    }

    if !has_signal {
        sketch.cross(signal.middle(), MARK_ARM * em);
    }
    Phone { signal: Area::of_disc(signal.middle(), LINE_HEIGHT * em / 2.0), screen }
}

/// A clock while a message waits, one tick for sent, two for delivered, and two on a disc for read.
pub fn mark(sketch: &mut Sketch, at: Point, mark: Mark) {
    let arm = DOT_RADIUS * sketch.em;
    let tick_shape = [(0.0, 0.5), (0.35, 0.9), (1.0, 0.05)];
    let tick = |centre: Point| Path::in_area(Area::of_disc(centre, arm), &tick_shape);
    if mark == Mark::Read {
        sketch.rect(
            Area::around(at, MARK_WIDTH * sketch.em, 3.6 * arm),
            sketch.em,
            Style::filled(Token::Blue),
        );
    }

    let style =
        Style::line(if mark == Mark::Read { Token::Blue.text_on() } else { Token::Ink }, THIN);
    match mark {
        Mark::Waiting => {
            sketch.circle(at, 1.5 * arm, style);
            let hands = [(0.5, 0.05), (0.5, 0.5), (0.9, 0.5)];
            sketch.path(&Path::in_area(Area::of_disc(at, arm), &hands), style);
        }
        Mark::Sent => sketch.path(&tick(at), style),
        Mark::Delivered | Mark::Read => {
            for side in [-0.7, 0.7] {
                sketch.path(&tick(at.right(side * arm)), style);
            }
        }
    }
}

/// A text with ever shorter fallbacks that end in an ellipsis. The longest that fits is drawn.
pub fn cut_to_fit(words: &str) -> Text {
    let mut text = Text::new(words);
    let mut kept = String::from(words);
    while kept.pop().is_some() {
        text = text.or(&format!("{}…", kept.trim_end()));
    }
    text
}
