//! One column above its encoded form, and the bytes of both.

use super::cells::{Light, draw_cell};
use super::{Detail, above_note, draw_note, items_reached, mark_subject};
use crate::model::sales::CITY;
use crate::model::shrink::{Shrunk, plain_bytes};
use crate::subjects::SubjectKind;
use crate::world::World;
use draw::scene::Token;
use explainer::words::{bytes, number};
use sketch::sizes::{CELL_CORNER, PILL_HEIGHT, THIN};
use sketch::{
    Area, Em, Grid, Look, Path, Place, Point, Sketch, Style, Text, Track, faded, hue, tint,
};
use std::ops::Range;

const TAB_WIDTH: Em = Em(5.0);
const MAX_CELL_HEIGHT: Em = Em(3.6);
/// The room for bytes in a bar, which is the same for all columns.
const BAR_BYTES: f32 = 108.0;
const BAR_TITLE_WIDTH: Em = Em(10.8);
const ENTRY_WIDTH: Em = Em(5.0);

struct Strip<'a> {
    world: &'a World,
    /// The plain cells.
    cells: Grid,
    /// The room for the encoded form.
    below: Area,
    /// How many rows are encoded so far.
    done: usize,
}

pub fn draw(sketch: &mut Sketch, world: &World, progress: f32, detail: Detail) {
    let (column, shrunk) = world.shrunk();
    let [stage, note] = above_note(sketch, sketch.stage());
    let rows = column.ranks.len();
    let cell = Track::fixed((MAX_CELL_HEIGHT * sketch.em).min(stage.h / 7.0));
    let tabs = Track::fixed(PILL_HEIGHT * sketch.em).only_if(detail == Detail::Full);
    let [tabs, plain, encoded, _, cells, below] = stage.rows(
        sketch.space.medium,
        [
            tabs,
            sketch.lines(1),
            sketch.lines(1),
            Track::fixed(sketch.space.small),
            cell,
            Track::rest(),
        ],
    );

    match detail {
        Detail::Full => draw_tabs(sketch, world, tabs),
        Detail::Focused => {
            mark_subject(sketch, world, cells, SubjectKind::Column, world.settings.column as usize)
        }
    }
    let strip = Strip {
        world,
        cells: cells.grid(rows, 1, sketch.space.small),
        below,
        done: items_reached(rows, progress),
    };
    for (row, rank) in column.ranks.iter().enumerate() {
        strip.draw_value(sketch, strip.cells.cell(row), *rank, Light::Resting);
    }

    let target = match &shrunk {
        Shrunk::Dictionary { entries, codes } => {
            Some(strip.draw_dictionary(sketch, entries, codes))
        }
        Shrunk::Runs(runs) => strip.draw_runs(sketch, runs, &column.ranks),
        Shrunk::Deltas(deltas) => Some(strip.draw_deltas(sketch, deltas, column.ranks[0])),
        Shrunk::Unchanged => None,
    };

    let colour = hue(strip.index());
    draw_bar(sketch, plain, &format!("Plain {}", column.name), [plain_bytes(column); 2], colour);
    if world.has_ended {
        draw_bar(
            sketch,
            encoded,
            "Encoded",
            [shrunk.value_bytes(column), shrunk.bytes(column)],
            colour,
        );
    }
    draw_note(sketch, world, note, target);
}

fn draw_tabs(sketch: &mut Sketch, world: &World, row: Area) {
    let columns = &world.store.table.columns;
    let tabs = row.left_part(TAB_WIDTH * sketch.em * columns.len() as f32).grid(
        columns.len(),
        1,
        sketch.space.small,
    );
    for (index, (column, tab)) in columns.iter().zip(tabs.cells()).enumerate() {
        let look = if index == world.settings.column as usize {
            Look::Solid(hue(index))
        } else {
            Look::Down
        };
        mark_subject(sketch, world, tab, SubjectKind::Column, index);
        sketch.rect(tab, tab.h / 2.0, look.style());
        sketch.label(Text::name(&column.name).ink(look.text()), Place::inside(tab));
    }
}

/// The bytes of the values in colour, and the rest in grey.
fn draw_bar(sketch: &mut Sketch, area: Area, name: &str, [values, all]: [u64; 2], colour: Token) {
    let (title, bar) = area.split_left(BAR_TITLE_WIDTH * sketch.em);
    sketch.label(Text::soft(name), Place::left_in(title));
    sketch.label(Text::name(&bytes(all)), Place::right_in(title.padded(sketch.space.medium, 0.0)));
    for (size, colour) in [(all, Token::Soft), (values, colour)] {
        sketch.rect(bar.left_part(bar.w * size as f32 / BAR_BYTES), THIN, Style::filled(colour));
    }
}

/// A code, a count or a difference.
fn draw_extra(sketch: &mut Sketch, area: Area, words: &str) {
    sketch.rect(area, CELL_CORNER * sketch.em, Style::filled(tint(Token::Soft)));
    sketch.label(Text::name(words).shrinking(), Place::inside(area));
}

impl Strip<'_> {
    fn index(&self) -> usize {
        self.world.settings.column as usize
    }

    fn draw_value(&self, sketch: &mut Sketch, area: Area, rank: u32, light: Light) {
        draw_cell(sketch, area, &self.world.store.table, self.index(), rank, light);
    }

    /// The bands for the values that are kept, and for what stands below them.
    fn bands(&self, sketch: &Sketch) -> [Area; 2] {
        let value = Track::fixed(self.cells.cell(0).h);
        let extra = Track::fixed(PILL_HEIGHT * sketch.em);
        let [_, values, extras] = self.below.rows(sketch.space.tiny, [Track::rest(), value, extra]);
        [values, extras]
    }

    fn draw_dictionary(&self, sketch: &mut Sketch, entries: &[u32], codes: &[u32]) -> Point {
        let [values, names] = self.bands(sketch);
        let column = &self.world.store.table.columns[self.index()];
        let shelf = values.grid(entries.len(), 1, sketch.space.small);
        let width = ENTRY_WIDTH * sketch.em;
        let entry = |code: usize| shelf.cell(code).narrowed_to(width);
        for (row, code) in codes.iter().enumerate().take(self.done) {
            let area = self.cells.cell(row).in_row(self.below.top_part(PILL_HEIGHT * sketch.em));
            let wire =
                Path::at(area.bottom_middle()).sweep_upright_to(entry(*code as usize).top_middle());
            sketch.path(&wire, Style::line(faded(hue(self.index())), THIN));
            draw_extra(sketch, area, &code.to_string());
        }

        let known = codes[..self.done].iter().max().map_or(0, |last| *last as usize + 1);
        for (code, rank) in entries.iter().enumerate().take(known) {
            self.draw_value(sketch, entry(code), *rank, Light::Read);
            let name = if self.index() == CITY {
                format!(": {}", column.written(column.value(*rank)))
            } else {
                String::new()
            };
            draw_extra(sketch, entry(code).in_row(names), &format!("{code}{name}"));
        }
        entry(0).in_row(names).bottom_middle()
    }

    fn draw_runs(
        &self,
        sketch: &mut Sketch,
        runs: &[Range<usize>],
        ranks: &[u32],
    ) -> Option<Point> {
        // The note points at the first run of more than one row.
        let mut foot = None;
        let [values, counts] = self.bands(sketch);
        for run in runs.iter().filter(|run| run.start < self.done) {
            let first = self.cells.cell(run.start);
            let end = run.end.min(self.done);
            let span = first.union(self.cells.cell(end - 1)).moved(0.0, sketch.space.small);
            let kept = span.narrowed_to(first.w.max(values.h)).in_row(values);
            let neck = kept.narrowed_to(kept.w / 2.0);
            let funnel = Path::at(span.bottom_left())
                .sweep_upright_to(neck.top_left())
                .line_to(neck.top_right());
            sketch.path(
                &funnel.sweep_upright_to(span.bottom_right()).close(),
                Style::filled(tint(hue(self.index()))),
            );
            self.draw_value(sketch, kept, ranks[run.start], Light::Read);
            draw_extra(sketch, kept.in_row(counts), &format!("×{}", end - run.start));
            foot = foot.or((run.len() > 1).then(|| kept.in_row(counts).bottom_middle()));
        }
        foot
    }

    fn draw_deltas(&self, sketch: &mut Sketch, deltas: &[i64], first: u32) -> Point {
        let [values, _] = self.bands(sketch);
        let wire = Style::line(faded(hue(self.index())), THIN);
        for row in 0..self.done {
            let cell = self.cells.cell(row);
            let Some(before) = row.checked_sub(1) else {
                sketch.line(cell.bottom_middle(), cell.in_row(values).top_middle(), wire);
                self.draw_value(sketch, cell.in_row(values), first, Light::Read);
                continue;
            };
            let area = cell.in_row(values).flattened_to(PILL_HEIGHT * sketch.em);
            let from_both = Path::at(self.cells.cell(before).bottom_middle())
                .sweep_upright_to(area.top_middle());
            sketch.path(&from_both.line_to(cell.bottom_middle()), wire);
            draw_extra(
                sketch,
                area,
                &[if deltas[before] > 0 { "+" } else { "" }, &number(deltas[before])].concat(),
            );
        }
        self.cells.cell(0).in_row(values).bottom_middle()
    }
}
