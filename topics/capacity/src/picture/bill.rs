//! A sum of costs, with a bar for each item.

use super::Painter;
use super::heading::abbreviated;
use super::plan::Panel;
use crate::world::Eval;
use sketch::sizes::{CELL_CORNER, ICON, THICK};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track};

const HIGHEST_ITEM: Em = Em(2.4);

/// “traffic” for a line that is called `traffic_cost`.
pub fn item_name(eval: &Eval, item: usize) -> String {
    eval.title(item).trim_end_matches(" cost").into()
}

pub fn share_of(eval: &Eval, item: usize, whole: usize) -> f32 {
    (eval.number(item) / eval.number(whole).max(f64::MIN_POSITIVE)).clamp(0.0, 1.0) as f32
}

impl Painter<'_> {
    pub fn bill(&self, sketch: &mut Sketch, body: Area, panel: &Panel) {
        let (eval, items) = (self.eval, &panel.includes);
        let Some(largest) = eval.largest(items) else { return };
        let words = |item: &usize| {
            let value = abbreviated(&eval.rounded(panel.line, eval.number(*item)));
            Text::soft(&format!("{} {}", item_name(eval, *item), value.split('/').next().unwrap_or_default()))
                .optional()
        };
        if body.h < sketch.em * items.len() as f32 {
            let [mut bar, name] = body.rows(0.0, [Track::rest().at_most(ICON * sketch.em), sketch.lines(1).optional()]);
            for item in items {
                let (part, rest) = bar.split_left(body.w * share_of(eval, *item, panel.line));
                sketch.rect(part, 0.0, Style::filled(eval.colour(*item)));
                bar = rest;
            }
            return sketch.label(words(&largest).ink(eval.colour(largest)), Place::left_in(name));
        }
        let texts = Vec::from_iter(items.iter().map(words));
        let room = body.top_part(HIGHEST_ITEM * sketch.em * items.len() as f32);
        let [names, bars] =
            room.columns(sketch.space.small, [sketch.column_for(&texts), Track::rest().at_least(THICK)]);
        for (nth, (item, text)) in items.iter().zip(texts).enumerate() {
            let row = room.row(nth, items.len());
            let length = bars.w * share_of(eval, *item, largest) * self.fullness(largest, 1.0);
            let bar = bars.in_row(row).padded(0.0, row.h / 6.0).left_part(length.max(THICK));
            sketch.rect(bar.moved_into(room), CELL_CORNER * sketch.em, Style::filled(eval.colour(*item)));
            sketch.label(text, Place::left_in(names.in_row(row)));
        }
    }
}
