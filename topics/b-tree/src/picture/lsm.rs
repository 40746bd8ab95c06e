//! The LSM tree beside the B-tree: its memtable, and its tables over the same range of keys.

use super::header::{TRAFFIC_LINE, draw_title};
use super::{BAR_CORNER, CACHED, CHANGED, QUIET, READ};
use crate::model::Key;
use crate::store::{LsmTree, Store};
use crate::subjects;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, Track, tint};
use storage::lsm::{Answer, Lsm, Table};

/// Level 0 has a row for each table, because its tables overlap.
const LEVEL_0_ROWS: usize = 4;
/// The answer of a wider table is written on it.
const MAX_TABLE_WIDTH_WITH_TAG_BESIDE: Em = Em(8.0);

pub fn draw(sketch: &mut Sketch, area: Area, store: &Store, rival: &LsmTree) {
    let lsm = &rival.lsm;
    let deepest = lsm.tables().iter().map(|table| table.level).max().unwrap_or(0).max(1) as usize;
    let (_, body) = area.split_top(2.0 * (TRAFFIC_LINE * sketch.em));
    let names = sketch.column_for(&[Text::soft("memtable")]);
    let [names, lanes] = body.columns(sketch.space.medium, [names, Track::rest()]);
    let lanes = lanes.grid(1, deepest + 2, sketch.space.small);
    let name = |sketch: &mut Sketch, lane: Area, words: &str| {
        sketch.label(
            Text::soft(words).optional_if(lane.h < sketch.em),
            Place::starting_at(names.in_row(lane).left_middle()),
        );
    };

    sketch.hit_area(area, subjects::RIVAL, "LSM tree");
    draw_title(sketch, area, store, "LSM tree", Some(rival.traffic()));
    name(sketch, lanes.cell(0), "memtable");
    draw_memtable(sketch, lanes.cell(0), lsm);

    let largest = lsm.tables().iter().map(|table| table.last_key).max().unwrap_or(0).max(1);
    let x = |key: Key| lanes.area.point((key as f32 / largest as f32).min(1.0), 0.0).x;
    let has_written = rival.traffic().writes > 0;
    let newest = if has_written { lsm.tables().iter().map(|table| table.id).max() } else { None };
    let lookup = if store.activity.task.is_some() { rival.lookup.as_ref() } else { None };
    let mut answers = Vec::new();
    for level in 0..=deepest {
        let lane = lanes.cell(level + 1);
        name(sketch, lane, &format!("level {level}"));
        sketch.rect(lane, CELL_CORNER * sketch.em, Style::filled(Token::Wash));
        let tables: Vec<&Table> = lsm
            .tables()
            .iter()
            .map(|table| &**table)
            .filter(|table| table.level as usize == level)
            .collect();
        for (place, table) in tables.iter().enumerate() {
            let row =
                if level == 0 { lane.row(place, tables.len().max(LEVEL_0_ROWS)) } else { lane };
            let left = x(table.first_key);
            let w = (x(table.last_key) - left - MEDIUM).max(1.0);
            let bar = Area { x: left, w, h: (row.h - THIN).max(1.0), ..row };
            let probe = lookup
                .iter()
                .flat_map(|lookup| &lookup.probes)
                .find(|probe| probe.table == table.id);
            let style = match probe.map(|probe| probe.answer) {
                Some(Answer::Filtered) => {
                    Style::filled(tint(READ)).outlined(READ, HAIRLINE).dashed()
                }
                Some(_) => Style::filled(READ),
                None if Some(table.id) == newest && lookup.is_none() => Style::filled(CHANGED),
                None => Style::filled(QUIET),
            };
            sketch.rect(bar, BAR_CORNER, style);
            answers.extend(probe.map(|probe| (bar, probe.answer)));
        }
    }

    if let Some(lookup) = lookup {
        draw_lookup(
            sketch,
            Point::new(x(lookup.key), lanes.cell(0).bottom()),
            lanes.cell(1),
            &answers,
        );
    }
}

fn draw_memtable(sketch: &mut Sketch, lane: Area, lsm: &Lsm) {
    const WIDTH_SHARE: f32 = 0.3;
    let capacity = lsm.config().memtable_entries;
    let size = Text::soft(&format!("in memory: up to {}", count(capacity as usize, "row")));
    let tracks = [Track::fixed(WIDTH_SHARE * lane.w), Track::rest()];
    let [memory, words] =
        lane.flattened_to(PILL_HEIGHT * sketch.em).columns(sketch.space.small, tracks);
    let filled =
        memory.left_part(memory.w * lsm.writes_since_flush() as f32 / capacity.max(1) as f32);
    sketch.rect(filled, CELL_CORNER * sketch.em, Style::filled(CACHED));
    sketch.rect(memory, CELL_CORNER * sketch.em, Style::line(CACHED, THIN));
    sketch.label(size, Place::starting_at(words.left_middle()));
    sketch.label(Text::soft("below: SSTables on the disk").optional(), Place::right_in(words));
}

/// The lookup falls from the memtable to the last table that it asks. That table's answer matters
/// most.
fn draw_lookup(sketch: &mut Sketch, from: Point, level_0: Area, answers: &[(Area, Answer)]) {
    let end = answers.last().map_or(level_0.y, |(bar, _)| bar.y);
    sketch.arrow(from, Point { y: end, ..from }, Style::line(READ, MEDIUM));
    for (earlier, (bar, answer)) in answers.iter().rev().enumerate() {
        let words = match answer {
            Answer::Filtered => "filter: not here",
            Answer::Missing { .. } => "read in vain",
            Answer::Found { .. } => "found: 1 read",
        };
        let on_way = Area::around(from, sketch.em, 0.0).in_row(*bar);
        let beside =
            if bar.w < MAX_TABLE_WIDTH_WITH_TAG_BESIDE * sketch.em { *bar } else { on_way };
        let right = Place::right_of(beside).within(level_0.right() - beside.right());
        sketch.label(
            Text::tag(words, Look::Tinted(READ)).optional_if(earlier > 0),
            right.or(Place::left_of(beside)),
        );
    }
}
