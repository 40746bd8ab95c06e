//! A list of horizontal bars, each under a line with its name at the left and its value at the
//! right. All forms of the second picture (see `diagram`) use it.

use super::heading::abbreviated;
use crate::subjects::line_subject;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, THICK};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track};
use std::ops::Range;

pub const LOWEST_ROW: Em = Em(2.1);
const MAX_ROW_HEIGHT: Em = Em(7.0);
/// The share of a row that the value may take.
const WIDEST_VALUE: f32 = 0.62;

pub struct Bar {
    /// The line of the sheet that pointing at the bar selects.
    pub line: Option<usize>,
    pub name: String,
    /// Words after the name, if there is room.
    pub detail: String,
    pub value: String,
    /// Where the bar begins and ends, as shares of the axis.
    pub span: Range<f32>,
    pub style: Style,
    /// Where thin lines cross the bar, as shares of the axis.
    pub marks: Vec<f32>,
}

/// Draws as many bars as fit, and says how many do not.
pub fn draw(sketch: &mut Sketch, area: Area, bars: &[Bar]) {
    let fit = |height: f32| ((height + HAIRLINE) / (LOWEST_ROW * sketch.em)) as usize;
    let is_cut = bars.len() > fit(area.h);
    let [room, more] = area.rows(0.0, [Track::rest(), sketch.lines(1).only_if(is_cut)]);
    let shown = bars.len().min(fit(room.h));
    let room = room.flattened_to(MAX_ROW_HEIGHT * sketch.em * shown as f32);

    let names: Vec<_> = bars.iter().map(|bar| bar.name.clone()).collect();
    for (nth, bar) in bars.iter().take(shown).enumerate() {
        let (words, rest) = room.row(nth, shown).split_top(LINE_HEIGHT * sketch.em);
        let axis = rest.top_part(rest.h * 0.62);
        if let Some(index) = bar.line {
            sketch.hit_area(
                words.union(axis),
                line_subject(index),
                &format!("{}: {}", bar.name, bar.value),
            );
        }

        let value = sketch.clipped(Text::new(&abbreviated(&bar.value)), words.w * WIDEST_VALUE);
        let (left, right) = words.split_right(sketch.width_of(&value) + sketch.space.small);
        let name = sketch
            .clipped_among(&bar.name, &names, left.w, &Text::name)
            .then(Text::soft(&bar.detail).optional());
        sketch.label(name, Place::left_in(left));
        sketch.label(value, Place::right_in(right));

        let at = |share: f32, y: f32| axis.point(if share > 0.0 { share.min(1.0) } else { 0.0 }, y);
        let filled = Area::between(at(bar.span.start, 0.0), at(bar.span.end, 1.0));
        sketch.rect(axis, CELL_CORNER * sketch.em, Style::filled(Token::Wash));
        sketch.rect(Area { w: filled.w.max(THICK), ..filled }, CELL_CORNER * sketch.em, bar.style);
        for mark in &bar.marks {
            sketch.line(at(*mark, 0.0), at(*mark, 1.0), Style::line(Token::Ink, HAIRLINE));
        }
    }

    if is_cut {
        sketch.label(Text::soft(&format!("and {} more", bars.len() - shown)), Place::left_in(more));
    }
}
