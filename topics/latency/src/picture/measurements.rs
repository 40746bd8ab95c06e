//! The benchmark results from the reader’s machine, in columns. Random reads from buffers of
//! increasing size come first, and reveal the sizes of the processor's caches.

use super::ViewCache;
use crate::model::show::time;
use crate::probes;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Place, Sketch, Text};

const COLUMN_WIDTH: Em = Em(14.0);

pub fn draw(sketch: &mut Sketch, area: Area, view_cache: &ViewCache) {
    // (position among the benchmarks, title, ns), sorted by position.
    let mut results: Vec<(usize, &str, f64)> = Vec::new();
    for (key, found) in &view_cache.found {
        if let Some((position, title)) = probes::title(key) {
            results.insert(
                results.iter().filter(|result| result.0 < position).count(),
                (position, title, found.middle),
            );
        }
    }

    let line = LINE_HEIGHT * sketch.em;
    let (head, list) = area.split_top(line);
    let columns = ((list.w / (COLUMN_WIDTH * sketch.em)) as usize).max(1);
    let rows = ((list.h / line).round() as usize).max(1);
    let hint =
        if results.len() > columns * rows { "the exported table has all results" } else { "" };
    sketch.label(
        Text::name("Measured on this machine").then(Text::soft(hint).optional()),
        Place::left_in(head),
    );

    for (index, (_, title, ns)) in results.into_iter().take(columns * rows).enumerate() {
        let cell =
            list.grid(columns, 1, sketch.space.large).cell(index / rows).row(index % rows, rows);
        let value = Text::name(&time(ns)).small();
        let title = Text::soft(&title.replace(" from a buffer of", ","));
        sketch.label(
            sketch.clipped(title, cell.w - sketch.width_of(&value) - sketch.space.small),
            Place::left_in(cell),
        );
        sketch.label(value, Place::right_in(cell));
    }
}
