//! Measures, shortens and places the texts of charts, which all have one size and one typeface.

use crate::scene::{Anchor, Face, Ink, REGULAR, Shape, text_width};

/// The size of all text in charts, in pixels.
pub(super) const FONT_SIZE: f32 = 13.0;

/// The width of a text in the regular weight, in pixels.
pub(super) fn label_width(text: &str) -> f32 {
    width_in_weight(text, REGULAR)
}

pub(super) fn width_in_weight(text: &str, weight: u16) -> f32 {
    text_width(text, FONT_SIZE, weight, Face::Sans)
}

/// A text whose baseline is at `y`.
pub(super) fn label_at(
    (x, y): (f32, f32),
    anchor: Anchor,
    weight: u16,
    fill: impl Into<Ink>,
    text: &str,
) -> Shape {
    Shape::Text {
        x,
        y,
        size: FONT_SIZE,
        weight,
        face: Face::Sans,
        anchor,
        fill: fill.into(),
        text: text.to_string(),
    }
}

/// A text centred at a position, but moved inwards where it would leave the chart.
pub(super) fn centred_label(
    (x, y): (f32, f32),
    chart_width: f32,
    weight: u16,
    fill: impl Into<Ink>,
    text: &str,
) -> Shape {
    let half_width = width_in_weight(text, weight) / 2.0;
    let (x, anchor) = if x - half_width < 0.0 {
        (0.0, Anchor::Start)
    } else if x + half_width > chart_width {
        (chart_width, Anchor::End)
    } else {
        (x, Anchor::Middle)
    };
    label_at((x, y), anchor, weight, fill, text)
}

/// The text, cut off with an ellipsis if it is wider than `max_width`. The result is empty if not
/// even one character fits.
pub(super) fn shortened(text: &str, max_width: f32, weight: u16) -> String {
    // A very long text is cut first, so that only characters that may fit are measured.
    const MAX_CHARACTERS: usize = 200;
    let start: String = text.chars().take(MAX_CHARACTERS).collect();
    if start.len() == text.len() && width_in_weight(text, weight) <= max_width {
        return start;
    }

    let mut kept = String::new();
    let mut width = width_in_weight("…", weight);
    for character in start.chars() {
        width += width_in_weight(character.encode_utf8(&mut [0; 4]), weight);
        if width > max_width {
            break;
        }
        kept.push(character);
    }
    let kept = kept.trim_end();
    if kept.is_empty() { String::new() } else { format!("{kept}…") }
}
