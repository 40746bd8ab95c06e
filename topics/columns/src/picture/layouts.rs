//! Draws twelve sales three times: as a table on the left, and on the right as a file stored by
//! rows and one stored by columns. At the start, the cells fly from the table into the files. A
//! query then scans each file, and highlights what it reads.

use super::cells::{Light, draw_cell, draw_city, draw_price_digit};
use super::{
    Detail, above_note, draw_note, draw_query, items_reached, mark_subject, query_row, write_note,
};
use crate::actions::value_button;
use crate::model::layout::{Stored, bytes_read, places_read};
use crate::model::sales::{CITY, PRICE};
use crate::model::table::{Group, Query};
use crate::settings::Show;
use crate::subjects::SubjectKind;
use crate::world::{STORING, World};
use draw::motion::{between, ease};
use draw::scene::Token;
use explainer::words::{bytes, count};
use sim::Micros;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, ICON, MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Em, Key, Path, Place, Point, Size, Sketch, Style, Text, Track, hue};

const TABLE_WIDTH: Em = Em(10.5);
const NARROW_TABLE_WIDTH: Em = Em(8.2);
const BOUNDS_WIDTH: Em = Em(8.4);
const NAME_WIDTH: Em = Em(3.6);
const LINES_WITHOUT_GROUPS: usize = 4;
const CITY_SIGN: Em = Em(0.75);
/// The share of the storing time for which one cell is in the air.
const FLIGHT: f32 = 0.2;

struct Frame<'a> {
    world: &'a World,
    at: Micros,
    /// Where each cell stands in the table, by row and column. Empty if the table has no room.
    homes: Vec<Vec<Area>>,
    /// A file wraps into this many lines, so that each row group begins a new one.
    lines: usize,
    /// The room beside a row group for its bounds. If there is none, they stand below its cells.
    bounds_width: f32,
}

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, detail: Detail) {
    let groups = world.store.groups().count();
    let has_columns = world.settings.show == Show::Layouts;
    let has_table = sketch.size != Size::Phone && detail == Detail::Full;
    let has_rows = has_table || !has_columns;
    let table_width =
        if sketch.size == Size::Desk { TABLE_WIDTH } else { NARROW_TABLE_WIDTH } * sketch.em;
    let [table, files] = sketch
        .stage()
        .columns(sketch.space.large, [Track::fixed(table_width).only_if(has_table), Track::rest()]);
    let [files, note] = above_note(sketch, files);
    let tracks =
        [query_row(sketch), Track::rest().only_if(has_rows), Track::rest().only_if(has_columns)];
    let [query, by_rows, by_columns] = files.rows(sketch.space.medium, tracks);

    draw_query(sketch, world, query);
    let homes = if has_table { draw_table(sketch, world, table) } else { Vec::new() };
    let bounds_width = if has_table && groups > 1 { BOUNDS_WIDTH * sketch.em } else { 0.0 };
    let frame = Frame {
        world,
        at,
        homes,
        lines: if groups > 1 { groups } else { LINES_WITHOUT_GROUPS },
        bounds_width,
    };

    let mut target = None;
    if has_rows {
        target = frame.draw_file(
            sketch,
            by_rows,
            Text::name("Stored by rows").or("By rows"),
            &world.by_rows(),
            1,
        );
    }

    if has_columns {
        let title = Text::name("Stored by columns").or("By columns");
        target = frame.draw_file(sketch, by_columns, title, &world.by_columns(), groups);
    }
    if target.is_none() && groups > 1 {
        write_note(
            sketch,
            world,
            note,
            "The query skips this row group.",
            Some(by_columns.bottom_middle()),
        );
    } else {
        draw_note(sketch, world, note, target);
    }
}

fn draw_name(sketch: &mut Sketch, world: &World, area: Area, column: usize) {
    mark_subject(sketch, world, area, SubjectKind::Column, column);
    sketch.label(
        Text::name(&world.store.table.columns[column].name).ink(hue(column)),
        Place::at(area.middle()),
    );
}

/// The sign of each city.
fn draw_key(sketch: &mut Sketch, world: &World, cities: Area) {
    let columns = &world.store.table.columns;
    let keys = columns[CITY].values.iter().zip(0..).map(|(city, rank)| {
        let sign = move |sketch: &mut Sketch, area: Area| {
            draw_city(sketch, area.fitted(1.0), rank, hue(CITY).into())
        };
        Key::drawn(Text::soft(&columns[CITY].written(city)), CITY_SIGN, sign)
    });
    sketch.legend(cities, keys.collect());
}

/// Frames the rows that the query asks for. Returns the area of each cell.
fn draw_table(sketch: &mut Sketch, world: &World, area: Area) -> Vec<Vec<Area>> {
    let table = &world.store.table;
    let [names, body, cities] =
        area.rows(sketch.space.small, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
    (0..=PRICE)
        .for_each(|column| draw_name(sketch, world, names.column(column, PRICE + 1), column));
    draw_key(sketch, world, cities);
    let blocks = body.grid(1, world.store.groups().count(), sketch.space.medium);
    let mut homes = Vec::new();
    for (group, block) in world.store.groups().zip(blocks.cells()) {
        let grid = block.grid(table.columns.len(), group.rows.len(), sketch.space.tiny);
        for (line, row) in group.rows.clone().enumerate() {
            let areas: Vec<_> =
                (0..table.columns.len()).map(|column| grid.at(column, line)).collect();
            for (column, area) in areas.iter().enumerate() {
                draw_asking_cell(sketch, world, *area, row, column, Light::Resting);
            }
            if table.needs_row(&world.query, row) {
                draw_price_digit(sketch, areas[PRICE], table, row);
            }
            homes.push(areas);
        }

        let rows: Vec<_> = group.rows.clone().collect();
        for wanted in rows.split(|row| !table.needs_row(&world.query, *row)) {
            if let Some(frame) =
                wanted.iter().flat_map(|row| homes[*row].iter().copied()).reduce(Area::union)
            {
                sketch.rect(frame, CELL_CORNER * sketch.em, Style::line(Token::Ink, THIN));
            }
        }
    }
    homes
}

/// A cell that asks for its own value when it is clicked.
fn draw_asking_cell(
    sketch: &mut Sketch,
    world: &World,
    area: Area,
    row: usize,
    index: usize,
    light: Light,
) {
    let column = &world.store.table.columns[index];
    let button = value_button(column, column.cell(row));
    sketch.action_button(area.inset(sketch.space.small), &button.label, &button.act);
    draw_cell(sketch, area, &world.store.table, index, column.ranks[row], light);
}

impl Frame<'_> {
    /// Draws a file as `boxes` boxes under a title. Returns a point for the note: under the last
    /// cell that was read needlessly, or else read at all, if that cell is in the file's last line.
    fn draw_file(
        &self,
        sketch: &mut Sketch,
        area: Area,
        title: Text,
        cells: &[Stored],
        boxes: usize,
    ) -> Option<Point> {
        let world = self.world;
        let has_names = self.homes.is_empty();
        let has_names_beside = has_names && boxes == 1 && world.settings.show == Show::Layouts;
        let tracks = [
            sketch.lines(1),
            sketch.lines(1).only_if(has_names && !has_names_beside),
            Track::rest(),
        ];
        let [heading, above, body] = area.rows(sketch.space.small, tracks);
        let (beside, body) =
            body.split_left(if has_names_beside { NAME_WIDTH * sketch.em } else { 0.0 });
        let scanned = items_reached(cells.len(), world.progress(self.at));
        if scanned > 0 {
            let amount = match world.query {
                Query::Row(_) => {
                    format!("from {}", count(places_read(&cells[..scanned]), "place"))
                }
                _ => bytes(bytes_read(&cells[..scanned])),
            };
            let read = Text::soft("reads").then(Text::name(&amount));
            sketch.label(read.important(), Place::right_in(heading));
        }
        sketch.label(title, Place::left_in(heading));

        let places = self.draw_boxes(sketch, body, cells, boxes, scanned);
        // Without the table, each column is named at its first stretch of cells.
        let named_columns = if has_names { PRICE + 1 } else { 0 };
        for column in 0..named_columns {
            let placed = cells.iter().zip(&places);
            let from_first = placed.skip_while(|(cell, _)| cell.column != column);
            let stretch = from_first.take_while(|(cell, _)| cell.column == column);
            let span = stretch.map(|(_, place)| *place).reduce(Area::union).unwrap_or(body);
            let area = if has_names_beside { beside.in_row(span) } else { span.in_row(above) };
            if column == CITY && world.filter == CITY && boxes > 1 {
                mark_subject(sketch, world, area, SubjectKind::Column, column);
                draw_key(sketch, world, area.narrowed_to(TABLE_WIDTH * sketch.em));
            } else {
                draw_name(sketch, world, area, column);
            }
        }

        self.draw_cells(sketch, cells, &places, scanned);
        let is_wasted = |cell: &Stored| {
            cell.is_read && !world.store.table.needs_column(&world.query, cell.column)
        };
        let last_wasted = cells.iter().rposition(is_wasted);
        let noted = places[last_wasted.or(cells.iter().rposition(|cell| cell.is_read))?];
        let is_in_last_line = noted.bottom() > places.last()?.y;
        let noted = if boxes > 1 { noted.in_row(body) } else { noted };
        is_in_last_line.then(|| noted.bottom_middle())
    }

    /// Returns the place of each cell.
    fn draw_boxes(
        &self,
        sketch: &mut Sketch,
        body: Area,
        cells: &[Stored],
        boxes: usize,
        scanned: usize,
    ) -> Vec<Area> {
        let world = self.world;
        let per_box = cells.len() / boxes;
        let mut places = Vec::new();
        for (index, (frame, group)) in body
            .grid(1, boxes, CARD_CORNER * sketch.em)
            .cells()
            .zip(world.store.groups())
            .enumerate()
        {
            let room = frame.inset(CELL_CORNER * sketch.em + THIN);
            let (inside, side) = if boxes > 1 && self.homes.is_empty() {
                room.split_bottom(ICON * sketch.em)
            } else {
                room.split_right(self.bounds_width)
            };
            let light = Light::of(
                boxes > 1 && scanned > index * per_box,
                world.store.table.needs_group(&world.query, group),
            );
            if boxes > 1 {
                mark_subject(sketch, world, frame, SubjectKind::Group, index);
                draw_bounds(sketch, world, side.padded(0.0, -sketch.space.small), group, light);
            } else if self.bounds_width > 0.0 {
                sketch.label(
                    Text::soft("no way to skip a column").wrapping().optional(),
                    Place::inside(side.padded(sketch.space.small, 0.0)),
                );
            }

            let outline = if light == Light::Read {
                Style::line(Token::Ink, MEDIUM)
            } else {
                Style::line(Token::Line, THIN)
            };
            sketch.rect(frame, CARD_CORNER * sketch.em, outline);
            places.extend(self.wrapped(
                sketch,
                inside,
                &cells[index * per_box..][..per_box],
                self.lines / boxes,
            ));
        }
        places
    }

    fn draw_cells(&self, sketch: &mut Sketch, cells: &[Stored], places: &[Area], scanned: usize) {
        let world = self.world;
        for (index, (cell, place)) in cells.iter().zip(places).enumerate() {
            let start = (1.0 - FLIGHT) * index as f32 / cells.len() as f32;
            let flown = ((between(self.at, 0, STORING) - start) / FLIGHT).min(1.0);
            if flown > 0.0 || self.homes.is_empty() {
                let home = self.homes.get(cell.row).map_or(*place, |row| row[cell.column]);
                let light = Light::of(index < scanned, cell.is_read);
                draw_asking_cell(
                    sketch,
                    world,
                    home.blended(*place, ease(flown)),
                    cell.row,
                    cell.column,
                    light,
                );
            }
        }
    }

    /// The places of cells in some lines. Each is as wide as it has bytes.
    fn wrapped(&self, sketch: &Sketch, area: Area, cells: &[Stored], lines: usize) -> Vec<Area> {
        let line_bytes = self.world.store.bytes() / self.lines as u64;
        let grid = area.grid(1, lines, sketch.space.small);
        let byte_width = area.w / line_bytes as f32;
        let mut offset = 0;
        let place = |cell: &Stored| {
            let line = grid.cell((offset / line_bytes) as usize);
            let place = line
                .left_part(cell.bytes as f32 * byte_width)
                .moved((offset % line_bytes) as f32 * byte_width, 0.0);
            offset += cell.bytes;
            place.padded(THIN, 0.0)
        };
        cells.iter().map(place).collect()
    }
}

/// A row group’s minimum and maximum, and whether the query has to read it.
fn draw_bounds(sketch: &mut Sketch, world: &World, area: Area, group: &Group, light: Light) {
    let column = &world.store.table.columns[world.filter];
    let bounds = &group.chunks[world.filter].bounds;
    let [least, most] =
        [bounds.start(), bounds.end()].map(|rank| column.written(column.value(*rank)));
    let (mark, words) = area.split_left(ICON * sketch.em);
    let range = if least == most { format!("{least} only") } else { format!("{least} to {most}") };
    let range = if column.is_text() { range } else { format!("{} {range}", column.name) };
    let verdict = match light {
        Light::Resting => "",
        Light::Read => ": read",
        Light::Skipped => ": skipped",
    };
    let text = Text::soft(&format!("{range}{verdict}"));
    let text = if area.w > 2.0 * (BOUNDS_WIDTH * sketch.em) { text } else { Text::soft(&range) };
    sketch.label(
        if light == Light::Read { text.ink(Token::Ink) } else { text },
        Place::left_in(words),
    );
    let arm = MARK_ARM * sketch.em;
    match light {
        Light::Read => sketch.tick(mark.middle(), arm),
        Light::Skipped => sketch.path(
            &Path::default().with_cross(mark.middle(), arm),
            Style::line(Token::Soft, MEDIUM),
        ),
        Light::Resting => {}
    }
}
