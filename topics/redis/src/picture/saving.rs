//! Writes on their way to the disk, and the pages that a snapshot shares.

use super::{PointedNote, draw_chip, draw_tile, make_clickable};
use crate::lab::WRITES;
use crate::lab::items::Item;
use crate::model::persistence::{Crash, Fork, PAGES, Saving, WRITES_A_SECOND, Writes};
use crate::subjects::MEMORY;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{MEDIUM, THICK};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text, Track};

/// The outlines of a lightning bolt and of a sheet of paper, in a unit square.
const BOLT: [(f32, f32); 6] =
    [(0.7, 0.0), (0.0, 0.58), (0.42, 0.58), (0.3, 1.0), (1.0, 0.4), (0.58, 0.4)];
const PAGE: [(f32, f32); 5] = [(0.0, 0.0), (0.68, 0.0), (1.0, 0.25), (1.0, 1.0), (0.0, 1.0)];

/// The memory on the left and the disk on the right, each with a tile for every write that it has.
pub fn draw_writes(
    sketch: &mut Sketch,
    body: Area,
    writes: &Writes,
    saving: Saving,
) -> PointedNote {
    let [field, names] = body.rows(sketch.space.small, [Track::rest(), sketch.lines(2)]);
    let [memory, gap, disk] = field.columns(sketch.space.medium, [1.3, 1.0, 1.2].map(Track::share));
    sketch.hit_area(memory, MEMORY, "The memory");
    let room = draw_chip(sketch, memory);
    sketch.database(disk, Look::Plain, "");
    let platter = Area::between(
        disk.point(0.08, 0.0).down((0.35 * disk.w).min(0.42 * disk.h)),
        disk.point(0.92, 0.91),
    );

    for write in 0..writes.confirmed {
        draw_write(sketch, slot(room, write), writes, write);
        if write < writes.on_disk {
            draw_tile(sketch, slot(platter, write), Look::Solid(Token::Green));
        }
    }
    let file = if saving.appends() { "append-only file" } else { "disk" };
    for (area, name, held) in [(memory, "memory", writes.in_memory), (disk, file, writes.on_disk)] {
        sketch.label(
            Text::name(name).or("file on disk").over(Text::soft(&count(held, "write"))),
            Place::inside(area.in_row(names)),
        );
    }
    draw_transfer(sketch, gap, writes, saving);

    // Only a crash gets a note that points at something: the last write.
    writes.crash?;
    let note = match writes.lost() {
        0 => {
            format!("The restart brings back {}. None is lost.", count(writes.confirmed, "write"))
        }
        lost => {
            format!("Lost: {} that had not reached the disk.", count(lost, "acknowledged write"))
        }
    };
    Some((note, slot(room, writes.confirmed.checked_sub(1)?).top_middle()))
}

/// Writes pile up from the bottom, with a row for each second.
fn slot(room: Area, write: u32) -> Area {
    let write = write as usize;
    let columns = WRITES_A_SECOND as usize;
    let rows = WRITES.div_ceil(WRITES_A_SECOND) as usize;
    room.row(rows.saturating_sub(1 + write / columns), rows)
        .column(write % columns, columns)
        .inset(MEDIUM)
}

/// A write is green once it is on the disk, blue before, and crossed out if it is lost.
fn draw_write(sketch: &mut Sketch, area: Area, writes: &Writes, write: u32) {
    if write < writes.in_memory {
        return draw_tile(
            sketch,
            area,
            Look::Tinted(if write < writes.on_disk { Token::Green } else { Token::Blue }),
        );
    }
    draw_tile(sketch, area, Look::Tinted(Token::Red));
    sketch.cross(area.middle(), area.shorter_side() / 5.0);
}

/// The arrow from the memory to the disk, through the operating system's buffer if Redis appends.
fn draw_transfer(sketch: &mut Sketch, gap: Area, writes: &Writes, saving: Saving) {
    if writes.crash == Some(Crash::Power) {
        let bolt = gap.row(0, 4).fitted(0.65);
        sketch.path(&Path::in_area(bolt, &BOLT).close(), Style::filled(Token::Red));
        sketch.label(Text::name("power cut").ink(Token::Red), Place::below(bolt));
    }
    let (name, when) = match saving {
        Saving::Nothing => return,
        Saving::Snapshots => ("snapshot", "every 4 s"),
        Saving::EverySecond => ("fsync", "each second"),
        Saving::Always => ("fsync", "each write"),
    };
    let style = Style::line(Token::Green, THICK);
    let mut from = gap.point(0.0, 0.78);
    if saving.appends() {
        let buffer = Area::between(gap.point(0.18, 0.52), gap.point(0.96, 0.66));
        sketch.arrow(
            gap.in_row(buffer).left_middle(),
            buffer.left_middle(),
            Style::line(Token::Blue, THICK),
        );
        sketch.tray(buffer);
        sketch.label(Text::name("buffer"), Place::above(buffer));
        for (write, cell) in
            (writes.on_disk..writes.confirmed).zip(buffer.scaled(0.76).grid(3, 1, THICK).cells())
        {
            draw_write(sketch, cell, writes, write);
        }
        from.x = buffer.middle().x;
        sketch.line(buffer.bottom_middle(), from, style);
    }
    sketch.arrow(from, gap.point(1.0, 0.78), style);
    sketch.label(
        Text::name(name).ink(Token::Green).over(Text::soft(when)),
        Place::below(gap.point(0.5, 0.8)),
    );
}

/// Copy-on-write: Redis on the left, the child that saves on the right, and their pages in between.
/// A page that Redis has changed gets a blue copy, and a saved one a tick.
pub fn draw_fork(sketch: &mut Sketch, body: Area, fork: &Fork, items: &[Item]) -> PointedNote {
    let [field, total] = body.rows(sketch.space.small, [Track::rest(), sketch.lines(1)]);
    let [parent, memory, child] = field.columns(sketch.em, [1.0, 3.0, 1.0].map(Track::share));
    sketch.hit_area(memory, MEMORY, "The memory");
    let mut first_copy = None;

    let cells = draw_chip(sketch, memory).grid(3, PAGES as usize / 3, sketch.space.medium);
    for ((number, writes), cell) in (1..).zip(fork.writes).zip(cells.cells()) {
        make_clickable(sketch, cell, items, number.to_string().as_bytes());
        let [copy, old] = [0, 1].map(|side| cell.column(side, 2).inset(MEDIUM).fitted(0.75));
        let page = if writes > 0 { old } else { Area::around(cell.middle(), old.w, old.h) };
        sketch.path(&Path::in_area(page, &PAGE).close(), Look::Tinted(Token::Green).style());
        if number <= fork.saved {
            sketch.tick(page.middle(), page.w / 6.0);
        }
        if writes > 0 {
            sketch.path(&Path::in_area(copy, &PAGE).close(), Style::filled(Token::Blue));
            first_copy = first_copy.or(Some(copy.point(0.15, 0.0)));
        }
    }

    let [redis, saver] = [parent, child].map(|column| column.row(0, 2).fitted(1.0));
    for (gear, name, ink) in [(redis, "Redis", Token::Blue), (saver, "child", Token::Green)] {
        sketch.gear(gear.middle(), gear.w / 2.0, 0.0, Look::Tinted(ink));
        sketch.label(Text::name(name).small(), Place::at(gear.middle()));
    }
    let disk = child.row(2, 3);
    sketch.database(disk, Look::Plain, "disk");
    sketch.arrow(
        redis.right_middle(),
        memory.in_row(redis).left_middle(),
        Style::line(Token::Blue, THICK),
    );
    sketch.arrow(
        memory.in_row(saver).right_middle(),
        saver.left_middle(),
        Style::line(Token::Green, THICK),
    );
    sketch.arrow(saver.bottom_middle(), disk.top_middle(), Style::line(Token::Green, THICK));

    let copies = Text::name(&format!("+ {} copied", fork.copies())).ink(Token::Blue);
    sketch.label(
        Text::name(&format!("{PAGES} pages of memory")).ink(Token::Green).then(copies),
        Place::inside(total),
    );
    Some(("Redis changes a copy of the page. The child saves the old one.".into(), first_copy?))
}
