//! Draws a report of the steady state, from the top: its answer, its assumptions, the nodes if one
//! is lost, a table with a bar in each row, and a remark.

use super::{BAR_IN_ROW, highlight};
use crate::picture::tiles;
use crate::settings::{ReportKind, Settings};
use crate::steady_state::{Report, Row};
use draw::scene::Token;
use explainer::Assignment;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text, Track};

const MAX_ROW_HEIGHT: Em = Em(2.8);
const MIN_NODES_HEIGHT: Em = Em(2.0);
const MAX_NODES_HEIGHT: Em = Em(4.0);
/// Where the cells leave less room than this, the rows have no bars.
const SHORTEST_BAR: Em = Em(2.0);

fn small_print(words: &str) -> Text {
    Text::soft(words).wrapping().optional()
}

/// The room for the answer, the assumptions, the nodes, the table and the remark.
fn bands(sketch: &Sketch, settings: &Settings, report: &Report) -> [Area; 5] {
    let stage = sketch.stage();
    let em = sketch.em;
    let text = |text: Text| Track::fixed(sketch.height_of(&text, stage.w) + 1.0);
    let nodes = Track::share(2.0).at_least(MIN_NODES_HEIGHT * em).at_most(MAX_NODES_HEIGHT * em);
    let rows = (report.rows.len() + 1) as f32;
    let tracks = [
        text(Text::note(&report.answer)).only_if(sketch.has_note_room()),
        text(small_print(&report.assumptions)).optional(),
        nodes.only_if(settings.report == ReportKind::NodeLoss).optional(),
        Track::share(rows)
            .at_least(rows * (LINE_HEIGHT * em))
            .at_most(rows * (MAX_ROW_HEIGHT * em)),
        text(small_print(&report.remark)).optional(),
    ];
    stage.rows(sketch.space.medium, tracks)
}

/// The rows under the table's head.
fn row_areas(table: Area, count: usize) -> impl Iterator<Item = Area> {
    (1..=count).map(move |index| table.row(index, count + 1))
}

pub fn choice_at(
    sketch: &Sketch,
    settings: &Settings,
    report: Report,
    point: Point,
) -> Option<Assignment> {
    let [_, _, _, table, _] = bands(sketch, settings, &report);
    let index = row_areas(table, report.rows.len()).position(|row| row.contains(point))?;
    report.rows.into_iter().nth(index)?.choice
}

pub fn draw(sketch: &mut Sketch, settings: &Settings, report: &Report) {
    let [answer, assumptions, nodes, table, remark] = bands(sketch, settings, report);
    sketch.label(Text::note(&report.answer), Place::left_in(answer));
    sketch.label(small_print(&report.assumptions), Place::left_in(assumptions));
    sketch.label(small_print(&report.remark), Place::left_in(remark));
    if !nodes.is_empty() {
        let count = settings.nodes as usize;
        for (index, cell) in tiles::grid(nodes, count).cells().take(count).enumerate() {
            let look = if index == 0 { Look::Down } else { Look::Plain };
            tiles::draw_tile(sketch, cell, look, 1.0);
        }
    }
    draw_table(sketch, report, table);
}

fn name_text(row: &Row) -> Text {
    Text::name(&row.name).small()
}

fn cell_text(row: &Row, column: usize) -> Text {
    let words = row.cells.get(column).map_or("", String::as_str);
    if column == 0 { Text::name(words).small() } else { Text::new(words).small() }
}

fn heading_text(sketch: &Sketch, [long, short]: [&str; 2]) -> Text {
    if sketch.size == Size::Phone { Text::soft(short) } else { Text::soft(long).or(short) }
}

/// The columns of the names, the bars, and each heading. The last ones are empty if room is short.
fn columns(sketch: &Sketch, report: &Report, table: Area) -> Vec<Area> {
    let names: Vec<Text> = report.rows.iter().map(name_text).collect();
    let mut tracks = vec![sketch.column_for(&names), Track::rest()];
    for (column, heading) in report.headings.iter().enumerate() {
        let mut texts = vec![heading_text(sketch, *heading)];
        texts.extend(report.rows.iter().map(|row| cell_text(row, column)));
        tracks.push(sketch.column_for(&texts).optional());
    }
    table.padded(sketch.space.small, 0.0).columns_of(sketch.space.large, tracks)
}

fn draw_table(sketch: &mut Sketch, report: &Report, table: Area) {
    let columns = columns(sketch, report, table);
    let [names, bars, cells @ ..] = &columns[..] else { return };
    let shown_cells = || cells.iter().enumerate().filter(|(_, cell)| !cell.is_empty());

    let head = table.row(0, report.rows.len() + 1);
    for ((_, cell), heading) in shown_cells().zip(report.headings) {
        sketch.label(heading_text(sketch, *heading), Place::right_in(cell.in_row(head)));
    }

    for (row, area) in report.rows.iter().zip(row_areas(table, report.rows.len())) {
        if row.is_chosen {
            highlight(sketch, area);
        }
        sketch.label(name_text(row), Place::left_in(names.in_row(area)));
        if bars.w >= SHORTEST_BAR * sketch.em {
            let track = bars.in_row(area).flattened_to(BAR_IN_ROW * area.h);
            let colour = if row.is_harmful { Token::Red } else { Token::Blue };
            let corner = CELL_CORNER * sketch.em;
            sketch.rect(track, corner, Style::filled(Token::Wash));
            sketch.rect(track.left_part(track.w * row.bar as f32), corner, Style::filled(colour));
        }
        for (column, cell) in shown_cells() {
            sketch.label(cell_text(row, column), Place::right_in(cell.in_row(area)));
        }
    }
}
