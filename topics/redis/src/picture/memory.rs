//! How data lies in memory: a sorted set, packed or not, and the table of all keys.

use super::{draw_cell, draw_tile, make_clickable};
use crate::lab::console::Console;
use crate::lab::items::Item;
use crate::lab::{Lab, Stage};
use crate::model::numbers::{integer, score_text};
use crate::model::protocol::{Reply, printable};
use crate::model::server::Entry;
use crate::model::sorted_set::SortedSet;
use crate::model::table::{Bucket, hash};
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, ICON, THICK, THIN};
use sketch::{Area, Em, Key, Look, Place, Sketch, Style, Text, Track, faded};
use steps::Moment;

const MEMBERS_IN_A_ROW: usize = 4;
/// The bytes that a full bar stands for, unless a set is larger.
const BAR_BYTES: usize = 14_000;
const MAX_SAMPLE_HEIGHT: Em = Em(14.0);
const MOST_BUCKETS: usize = 128;
const MOST_NUMBERED_BUCKETS: usize = 16;
const MAX_KEY_HEIGHT: Em = Em(2.3);
const DATA: Look = Look::Tinted(Token::Blue);
const OVERHEAD: Look = Look::Tinted(Token::Orange);

/// The first members, packed side by side or each with its pointers, above bars of the set's size.
pub fn draw_packing(sketch: &mut Sketch, body: Area, console: &Console, set: &SortedSet) {
    let sample = Track::share(3.0).at_most(MAX_SAMPLE_HEIGHT * sketch.em);
    let [sample, legend, bars] =
        body.rows(sketch.space.medium, [sample, sketch.lines(1), Track::share(2.4)]);
    let gap = if set.is_unpacked { sketch.space.huge } else { 0.0 };
    let columns = sample.grid(MEMBERS_IN_A_ROW, if set.is_unpacked { 1 } else { 2 }, gap);
    let pointer = Style::line(Token::Orange, THIN);
    for (index, (column, node)) in columns.cells().zip(set.list.iter()).enumerate() {
        let overhead = Track::rest().only_if(set.is_unpacked);
        let [tower, data, entry] =
            column.rows(sketch.space.large, [overhead, Track::rest(), overhead]);
        draw_cell(sketch, data.column(0, 2), DATA, &printable(&node.member));
        draw_cell(sketch, data.column(1, 2), DATA, &score_text(node.score()));
        if set.is_unpacked {
            draw_cell(sketch, tower, OVERHEAD, "node");
            draw_cell(sketch, entry, OVERHEAD, "table entry");
            sketch.arrow(tower.point(0.25, 1.0), data.point(0.25, 0.0), pointer);
            sketch.arrow(entry.point(0.25, 0.0), data.point(0.25, 1.0), pointer);
            if index > 0 {
                sketch.arrow(tower.left_middle().left(gap), tower.left_middle(), pointer);
            }
        }
    }

    let mut keys = vec![Key::square(Text::soft("the first names and scores"), DATA.style())];
    if set.is_unpacked {
        keys.push(Key::square(Text::soft("pointers"), OVERHEAD.style()));
    }
    sketch.legend(legend, keys);
    draw_sizes(sketch, bars, console, set);
}

/// A bar for the set's bytes now, below one for its size before the last command if the two sizes
/// differ.
fn draw_sizes(sketch: &mut Sketch, bars: Area, console: &Console, set: &SortedSet) {
    let now = (set.list.count(), set.memory(&console.key));
    let mut sizes = Vec::new();
    if let Some(before) = console.size_before
        && before != now
    {
        sizes.push(("before", before, Token::Soft));
    }
    sizes.push(("now", now, Token::Blue));
    let full = sizes.iter().map(|(_, (_, bytes), _)| *bytes).fold(BAR_BYTES, usize::max);

    for (index, (when, (members, bytes), colour)) in sizes.into_iter().enumerate() {
        let [title, bar] = bars
            .row(index, 2)
            .rows(sketch.space.tiny, [sketch.lines(1), Track::rest().at_most(ICON * sketch.em)]);
        let words = format!("{when}: {} in {} bytes", count(members, "member"), number(bytes));
        sketch.label(Text::name(&words).ink(colour), Place::left_in(title));
        draw_tile(sketch, bar.left_part(bar.w * bytes as f32 / full as f32), Look::Solid(colour));
    }
}

/// How many buckets the old table has, or 0 if none is drawn. The command that moves the last keys
/// also drops the old table, which is still drawn as the origin of their arrows.
fn old_table_size(console: &Console, moment: &Moment<Lab>) -> usize {
    let keys = &console.server.keys;
    if !keys.old.is_empty() {
        return keys.old.len();
    }
    if console.server.moved.is_empty() {
        return 0;
    }
    match &moment.before.stage {
        Stage::Console(before) if !before.server.keys.old.is_empty() => {
            before.server.keys.old.len()
        }
        _ => keys.buckets.len() / 2,
    }
}

/// The hash table as a row of buckets with their keys. While it grows, the old table is above it,
/// and arrows show the keys that the last command has moved.
pub fn draw_tables(
    sketch: &mut Sketch,
    body: Area,
    console: &Console,
    items: &[Item],
    moment: &Moment<Lab>,
) {
    let keys = &console.server.keys;
    let old_size = old_table_size(console, moment);
    let has_two = old_size > 0;
    let is_numbered = !has_two && keys.buckets.len() <= MOST_NUMBERED_BUCKETS;
    let tracks = [
        sketch.lines(1).only_if(has_two),
        Track::rest().only_if(has_two),
        Track::fixed(sketch.space.huge),
        Track::rest(),
        sketch.lines(1).only_if(is_numbered),
        sketch.lines(1),
    ];
    let [old_title, old, _, new, numbers, new_title] = body.rows(sketch.space.small, tracks);

    let title = |name: &str, size: usize| Text::name(name).then(Text::soft(&count(size, "bucket")));
    sketch.label(
        title(if has_two { "new table" } else { "hash table" }, keys.buckets.len()),
        Place::left_in(new_title),
    );
    if has_two {
        sketch.label(title("old table", old_size), Place::left_in(old_title));
        let emptied = if keys.old.is_empty() { old_size } else { keys.cursor };
        for index in 0..old_size.min(MOST_BUCKETS) {
            let look = if index < emptied { Look::Ghost(Token::Soft) } else { Look::Plain };
            draw_bucket(
                sketch,
                bucket(old, index, old_size),
                look,
                keys.old.get(index).unwrap_or(&Vec::new()),
                console,
                items,
            );
        }
    }

    for (index, chain) in keys.buckets.iter().enumerate().take(MOST_BUCKETS) {
        draw_bucket(
            sketch,
            bucket(new, index, keys.buckets.len()),
            Look::Plain,
            chain,
            console,
            items,
        );
        if is_numbered {
            sketch.label(
                Text::soft(&number(index)).optional(),
                Place::inside(bucket(numbers, index, keys.buckets.len())),
            );
        }
    }

    // After a SCAN, the bucket at which it will go on is outlined.
    let cursor = console.scanned().and_then(|(cursor, _)| usize::try_from(integer(cursor)?).ok());
    if let Some(cursor @ 1..MOST_BUCKETS) = cursor {
        let next = bucket(new, cursor, keys.buckets.len());
        sketch.rect(next, CELL_CORNER * sketch.em, Style::line(Token::Blue, THICK));
        sketch.label(
            Text::name(&format!("cursor {cursor}")).ink(Token::Blue).optional(),
            Place::above(next),
        );
    }

    if keys.buckets.len() > MOST_BUCKETS {
        return;
    }
    for key in &console.server.moved {
        let home = |table: Area, size: usize| bucket(table, hash(key) as usize % size, size);
        let from = home(old, old_size).bottom_middle();
        let to = home(new, keys.buckets.len()).top_middle();
        sketch.arrow(from, from.along(to, moment.motion()), Style::line(Token::Orange, THIN));
    }
}

fn bucket(table: Area, index: usize, size: usize) -> Area {
    table.column(index, size.min(MOST_BUCKETS)).padded(HAIRLINE, 0.0)
}

fn draw_bucket(
    sketch: &mut Sketch,
    area: Area,
    look: Look,
    chain: &Bucket<Entry>,
    console: &Console,
    items: &[Item],
) {
    draw_tile(sketch, area, look);
    let height = (MAX_KEY_HEIGHT * sketch.em).min(area.h / chain.len().max(1) as f32);
    for (depth, (key, _)) in chain.iter().enumerate() {
        let slot = area.bottom_part(height).moved(0.0, -height * depth as f32);
        let is_listed =
            console.scanned().is_some_and(|(_, keys)| keys.contains(&Reply::Bulk(key.clone())));
        let look = if console.server.moved.contains(key) {
            Look::Solid(Token::Orange)
        } else if is_listed || *key == console.key {
            Look::Solid(Token::Blue)
        } else {
            DATA
        };
        if slot.w > sketch.em {
            make_clickable(sketch, slot, items, key);
            draw_cell(sketch, slot, look, &printable(key));
        } else {
            sketch.rect(slot.padded(0.0, HAIRLINE), 0.0, Style::filled(faded(look.colour())));
        }
    }
}
