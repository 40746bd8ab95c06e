//! What the pictures share: the icons of handshakes, and a time axis in milliseconds.

use crate::settings::Handshake;
use draw::scene::Token;
use explainer::words::number;
use sim::{MS, Micros};
use sketch::sizes::{HAIRLINE, MEDIUM};
use sketch::{Area, Em, Place, Shackle, Sketch, Style, Text, TimeScale, WIRE};

pub const PHONE_ASPECT: f32 = 0.58;
const TICK_SPACING: Em = Em(5.5);

pub fn colour(handshake: Handshake) -> Token {
    if handshake == Handshake::Connect { Token::Soft } else { Token::Green }
}

/// Two links of a chain for TCP's handshake, or a padlock for one that agrees on keys.
pub fn handshake(sketch: &mut Sketch, square: Area, handshake: Handshake) {
    let outline = Style::line(colour(handshake), MEDIUM);
    let part = |left, top, right, bottom| {
        Area::between(square.point(left, top), square.point(right, bottom))
    };
    if handshake == Handshake::Connect {
        for link in [part(0.0, 0.5, 0.6, 0.86), part(0.4, 0.5, 1.0, 0.86)] {
            sketch.rect(link, link.h / 2.0, outline);
        }
    } else {
        sketch.padlock(square, Token::Green, Shackle::Closed);
    }
}

/// The time axis. Unlike the shared `time_axis`, it is drawn above its plot and never changes to
/// seconds, because the texts count in ms.
pub fn axis(sketch: &mut Sketch, scale: TimeScale, row: Area) {
    // Ticks are 1, 2, 5, 10, … ms apart: the smallest step that leaves room for the labels, and is
    // at least an eighth of the axis.
    let least = (scale.to as f32 * (TICK_SPACING * sketch.em) / scale.plot.w.max(1.0)) as Micros;
    let mut steps = (0..7).flat_map(|power| [1, 2, 5].map(|digit| digit * MS * 10_u64.pow(power)));
    let step = steps.find(|step| *step >= least.max(scale.to / 8)).unwrap_or(scale.to.max(1));

    let line = scale.plot.in_row(row);
    let style = Style::line(WIRE, HAIRLINE);
    sketch.line(line.bottom_left(), line.bottom_right(), style);
    for at in (0..=scale.to / step).map(|tick| tick * step) {
        let middle = scale.point(at, row);
        let foot = middle.down(row.h / 2.0);
        sketch.line(foot, foot.down(sketch.space.tiny), style);
        let words = if at == 0 { "0 ms".into() } else { number(at / MS) };
        sketch.label(Text::soft(&words).optional(), Place::at(middle.up(sketch.space.tiny)));
    }
}
