//! Draws a bar chart of the keys that a cache holds, on a card that is large enough.

use super::figures::{READ, SMALL_CORNER_PX};
use crate::model::{KeyGroup, WHOLE};
use draw::scene::{Ink, Token};
use sketch::{Area, Place, Sketch, Style, Text, Track};

/// A bar for each group of keys, higher for more reads, and filled as far as the cache has them.
/// Returns the corner that the bars leave free.
pub fn popularity(sketch: &mut Sketch, area: Area, groups: &[KeyGroup]) -> Area {
    const LOWEST_BAR_PX: f32 = 2.0;
    let [plot, caption] = area.rows(0.0, [Track::rest(), sketch.lines(1)]);
    for (group, column) in groups.iter().zip(plot.grid(groups.len(), 1, sketch.space.tiny).cells())
    {
        let bar = column
            .bottom_part((plot.h * (group.reads as f32 / WHOLE as f32).sqrt()).max(LOWEST_BAR_PX));
        sketch.rect(bar, SMALL_CORNER_PX, Style::filled(Ink::with_alpha(Token::Soft, 70)));
        sketch.rect(
            bar.bottom_part(bar.h * group.held as f32 / WHOLE as f32),
            SMALL_CORNER_PX,
            Style::filled(READ),
        );
    }
    sketch.label(
        Text::soft("keys, most read first").or("keys by reads").or("keys"),
        Place::inside(caption),
    );
    Area::between(plot.point(0.14, 0.62), plot.top_right())
}
