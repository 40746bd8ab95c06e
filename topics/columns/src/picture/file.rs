//! Parquet to scale: one file with the minimums and maximums in its footer, or many files side by
//! side.

use super::cells::Light;
use super::{
    Detail, above_note, draw_query, items_reached, mark_subject, phase, query_row, write_note,
};
use crate::model::parquet::Encoding;
use crate::model::table::{Group, Query};
use crate::settings::{Packing, Show};
use crate::subjects::{SubjectKind, subject};
use crate::words::brief;
use crate::world::World;
use draw::scene::Token;
use explainer::words::{bytes, count};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track, faded, hue, tint};

const MOST_NAMED_COLUMNS: usize = 5;
const LEADER_HEIGHT: Em = Em(1.5);
const GUTTER: Em = Em(1.6);
/// Names without details take this width together, and begin this far left of the thin first
/// columns.
const NAMES_WIDTH: Em = Em(20.0);
const NAMES_OVERHANG: Em = Em(3.0);
const GROUPS_TO_FOOTER_WIDTH: f32 = 2.4;
const RANGE_HEIGHT: Em = Em(0.8);
/// The least width of a chunk as a share of its row group, so that each can be seen.
const THINNEST_CHUNK: f32 = 0.035;
/// The share of a row’s height or a tile’s size that is drawn. The rest is the gap.
const FILLED: f32 = 0.76;
const TILE_ASPECT: f32 = 0.85;
const SHEET: [(f32, f32); 5] = [(0.0, 0.0), (0.62, 0.0), (1.0, 0.32), (1.0, 1.0), (0.0, 1.0)];

pub fn draw(sketch: &mut Sketch, world: &World, progress: f32, detail: Detail) {
    let is_single = world.settings.show == Show::File;
    let cost = world.store.cost(&world.query);
    let lines = match detail {
        Detail::Focused => 1,
        Detail::Full if has_mixed_encodings(world) => 3,
        Detail::Full => 2,
    };
    let [stage, note] = above_note(sketch, sketch.stage());
    let names = sketch.lines(lines).only_if(is_single || detail == Detail::Full);
    let [query, names, body] =
        stage.rows(sketch.space.medium, [query_row(sketch), names, Track::rest()]);
    draw_query(sketch, world, query);
    let (words, target) = if is_single {
        let [footer, groups] =
            body.columns(GUTTER * sketch.em, [Track::rest(), Track::share(GROUPS_TO_FOOTER_WIDTH)]);
        let names = match detail {
            Detail::Full => groups.in_row(names),
            Detail::Focused => groups
                .in_row(names)
                .left_part(NAMES_WIDTH * sketch.em)
                .moved(-(NAMES_OVERHANG * sketch.em), 0.0),
        };
        draw_names(sketch, world, names, Some(bands(sketch, groups)[1]), detail);
        draw_footer(sketch, world, footer, phase(progress, 0, 2));
        let target = draw_groups(sketch, world, groups, phase(progress, 1, 2));
        let groups = count(cost.groups, "group");
        let read = bytes(cost.bytes());
        (format!("The footer leads to {groups}: {read} read in all."), target)
    } else {
        if detail == Detail::Full {
            draw_names(sketch, world, names, None, detail);
        }
        (
            format!("Every file’s footer is read: {} in all.", count(cost.requests, "request")),
            draw_files(sketch, world, body, progress),
        )
    };
    write_note(sketch, world, note, &words, target);
}

fn has_mixed_encodings(world: &World) -> bool {
    world.settings.packing == Packing::Smallest
}

fn encoding_name(encoding: Encoding) -> Text {
    match encoding {
        Encoding::Plain => Text::new("plain"),
        Encoding::Delta => Text::new("delta"),
        Encoding::Dictionary => Text::new("dictionary").or("dict."),
    }
}

/// The filter column and the largest others, each with a line to its place in the first of the
/// `strips`.
fn draw_names(sketch: &mut Sketch, world: &World, row: Area, strips: Option<Area>, detail: Detail) {
    let store = &world.store;
    let columns = &world.store.table.columns;
    let weight =
        |column| if column == world.filter { u64::MAX } else { store.column_bytes(column) };
    let by_weight = sim::order::sorted_by_key(0..columns.len(), |column| weight(*column));
    let named = &by_weight[columns.len().saturating_sub(MOST_NAMED_COLUMNS)..];
    let areas = row.grid(named.len(), 1, 0.0).cells();
    for (index, area) in (0..columns.len()).filter(|column| named.contains(column)).zip(areas) {
        mark_subject(sketch, world, area, SubjectKind::Column, index);
        let mut text =
            sketch.clipped(Text::soft(&brief(&columns[index].name)).ink(hue(index)), area.w);
        if detail == Detail::Full {
            if has_mixed_encodings(world) {
                text = text.over(encoding_name(store.encodings[index]).small());
            }
            text = text.over(Text::soft(&bytes(store.column_bytes(index))).optional());
        }

        sketch.label(text, Place::aligned_in(area, 0.5, 0.0));
        if let Some((strips, first)) = strips.zip(store.groups().next()) {
            let leader = Path::at(area.bottom_middle())
                .sweep_upright_to(chunk_areas(strips, first)[index].top_middle());
            sketch.path(&leader, Style::line(hue(index), HAIRLINE));
        }
    }
}

/// The title, the rows and the line below them, which lie at the same heights for row groups and
/// footer.
fn bands(sketch: &Sketch, area: Area) -> [Area; 3] {
    area.rows(
        sketch.space.small,
        [Track::fixed(LEADER_HEIGHT * sketch.em), Track::rest(), sketch.lines(1)],
    )
}

/// Returns a point on the line to the last group that is read.
fn draw_groups(sketch: &mut Sketch, world: &World, area: Area, progress: f32) -> Option<Point> {
    let store = &world.store;
    let [_, body, caption] = bands(sketch, area);
    let groups = store.groups().count();
    let mut target = None;
    let size = Text::soft(&bytes(store.bytes()));
    sketch.label(Text::name(&count(groups, "row group")).then(size), Place::inside(caption));

    // Strips that are too thin to tell apart become one block.
    let is_dense = body.h / (groups as f32) < sketch.em / 2.0;
    if is_dense {
        draw_chunks(sketch, world, body, store.groups().next()?, Light::Skipped);
    }

    for (index, group) in store.groups().enumerate() {
        let row = body.row(index, groups);
        let strip = if is_dense { row } else { row.padded(0.0, THIN) };
        let light = Light::of(
            index < items_reached(groups, progress),
            store.table.needs_group(&world.query, group),
        );
        mark_subject(sketch, world, strip, SubjectKind::Group, index);
        if light == Light::Read || !is_dense {
            draw_chunks(sketch, world, strip, group, light);
        }

        if light == Light::Read {
            let start = row.left_middle().left(GUTTER * sketch.em);
            sketch.line(start, row.left_middle(), Style::line(Token::Ink, MEDIUM));
            if !is_dense {
                sketch.rect(strip, THIN, Style::line(Token::Ink, THIN));
            }
            target = Some(start.along(row.left_middle(), 0.5));
        }
    }
    target
}

fn chunk_areas(strip: Area, group: &Group) -> Vec<Area> {
    let all_bytes = group.bytes() as f32;
    let track = |bytes: u64| Track::share((bytes as f32 / all_bytes).max(THINNEST_CHUNK));
    strip.columns_of(0.0, group.chunks.iter().map(|chunk| track(chunk.bytes)).collect())
}

fn draw_chunks(sketch: &mut Sketch, world: &World, strip: Area, group: &Group, light: Light) {
    for (column, chunk) in chunk_areas(strip, group).into_iter().enumerate() {
        let ink = if light == Light::Read && world.store.table.needs_column(&world.query, column) {
            hue(column).into()
        } else if sketch.is_lit(subject(SubjectKind::Column, column)) {
            faded(hue(column))
        } else {
            tint(hue(column))
        };
        sketch.rect(chunk, THIN, Style::filled(ink));
    }
}

/// A bar from each row group’s minimum to its maximum. The query is a line that passes down through
/// them.
fn draw_footer(sketch: &mut Sketch, world: &World, area: Area, progress: f32) {
    let store = &world.store;
    let column = &world.store.table.columns[world.filter];
    let [title, card, ends] = bands(sketch, area);
    sketch.label(
        Text::name("Footer")
            .then(Text::soft(&bytes(store.cost(&world.query).footer_bytes)).optional()),
        Place::left_in(title),
    );
    mark_subject(sketch, world, area, SubjectKind::Footer, 0);
    let button = world.next_button();
    sketch.action_button(card, &button.label, &button.act);
    sketch.rect(
        card,
        CELL_CORNER * sketch.em,
        Style::filled(Token::Wash).outlined(Token::Line, THIN),
    );

    let plot = card.padded(sketch.space.small, 0.0);
    let groups = store.groups().count();
    let slot = |rank: u32| plot.column(rank as usize, column.values.len());
    for (index, group) in store.groups().enumerate() {
        let row = plot.row(index, groups);
        let bounds = &group.chunks[world.filter].bounds;
        if bounds.is_empty() {
            continue;
        }

        let middle = slot(*bounds.start()).union(slot(*bounds.end())).in_row(row);
        let bar = Area::around(
            middle.middle(),
            middle.w.max(MEDIUM),
            (row.h * FILLED).min(RANGE_HEIGHT * sketch.em),
        );
        let light = Light::of(
            index < items_reached(groups, progress),
            store.table.needs_group(&world.query, group),
        );
        let ink =
            if light == Light::Read { hue(world.filter).into() } else { tint(hue(world.filter)) };
        if light == Light::Read {
            sketch.line(
                bar.right_middle(),
                card.in_row(row).right_middle(),
                Style::line(Token::Ink, MEDIUM),
            );
        }

        sketch.rect(
            bar,
            CELL_CORNER * sketch.em,
            Style::filled(ink).outlined(hue(world.filter), HAIRLINE),
        );
    }

    let written = |sketch: &Sketch, value| {
        sketch.clipped(Text::soft(&brief(&column.written(value))), ends.w / 2.0)
    };
    if let Query::Where(_, wanted) = &world.query {
        let x = match column.values.binary_search(wanted) {
            Ok(rank) => slot(rank as u32).middle().x,
            Err(next) => plot.point(next as f32 / column.values.len() as f32, 0.0).x,
        };
        sketch.line(
            Point::new(x, card.y),
            Point::new(x, card.y + card.h * progress),
            Style::line(Token::Ink, MEDIUM),
        );
        let text = sketch.clipped(
            Text::name(&brief(&format!("{} {}", column.name, column.written(wanted)))),
            ends.w,
        );
        let place =
            Area::around(Point::new(x, ends.y), sketch.width_of(&text), ends.h).moved_into(ends);
        sketch.label(text, Place::at(place.middle()));
    }

    sketch.label(
        written(sketch, column.value(column.values.len() as u32 - 1)).optional(),
        Place::right_in(ends),
    );
}

/// Each file is a sheet with its footer at the bottom. The query opens them in turn. Returns the
/// last one’s foot.
fn draw_files(sketch: &mut Sketch, world: &World, area: Area, progress: f32) -> Option<Point> {
    let table = &world.store.table;
    let files = &world.store.files;
    let [title, body] = area.rows(sketch.space.small, [sketch.lines(1), Track::rest()]);
    let mut needed = 0_usize;
    let mut foot = None;
    for (index, (file, cell)) in
        files.iter().zip(body.packed(files.len(), TILE_ASPECT, 0.0).cells()).enumerate()
    {
        let is_opened = index < items_reached(files.len(), progress);
        let tile = cell.fitted(TILE_ASPECT).scaled(FILLED);
        let is_needed =
            is_opened && file.groups.iter().any(|group| table.needs_group(&world.query, group));
        sketch.path(
            &Path::in_area(tile, &SHEET).close(),
            Style::filled(if is_needed { Token::Blue } else { Token::Line }),
        );
        let footer =
            tile.bottom_part((tile.h * file.footer_bytes as f32 / file.bytes as f32).max(THICK));
        sketch.rect(
            footer,
            0.0,
            Style::filled(if is_opened { Token::Orange.into() } else { faded(Token::Soft) }),
        );
        needed += usize::from(is_needed);
        foot = Some(tile.bottom_middle());
    }

    sketch.label(Text::name(&count(files.len(), "file")), Place::left_in(title));
    if needed > 0 {
        sketch.label(
            Text::name(&format!("{needed} worth reading")).ink(Token::Blue),
            Place::right_in(title),
        );
    }
    foot
}
