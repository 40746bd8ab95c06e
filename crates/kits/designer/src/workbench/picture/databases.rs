//! Draws the machines of a database: a cylinder for each, filled to its load. The machines of a
//! shard are joined by a line, and its primary wears a crown.

use super::figures::{MIN_SHARE_SHOWN, Machine, WRITE, cells, diamonds};
use draw::scene::Token;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, THICK};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, faded};

/// The most room for a copy that is alone, and for one of several.
const SINGLE_WIDTH: Em = Em(12.0);
const SINGLE_HEIGHT: Em = Em(14.0);
const COPY_WIDTH: Em = Em(8.5);
const COPY_HEIGHT: Em = Em(9.0);
/// A lower cylinder has no label “primary” or “replica”.
const MIN_HEIGHT_FOR_ROLE: Em = Em(4.2);
/// Between narrower cylinders, no writes are animated.
const MIN_WIDTH_FOR_WRITES: Em = Em(1.5);
const SMALLEST_CROWN: Em = Em(0.35);
const LARGEST_CROWN: Em = Em(1.3);

fn lid_of(cylinder: Area) -> Area {
    cylinder.top_part((0.34 * cylinder.w).min(0.4 * cylinder.h))
}

/// A cylinder, which its load fills from the bottom.
pub fn cylinder(sketch: &mut Sketch, area: Area, machine: Machine) {
    let lid = lid_of(area);
    let depth = area.h - lid.h;
    let disc_at = |share: f32| lid.moved(0.0, depth * (1.0 - share));
    let front_at = |share: f32| Path::default().arc(disc_at(share), 0.75, 0.25);
    let body = Path::default().arc(lid, -0.25, 0.25).arc(disc_at(0.0), 0.25, 0.75).close();
    sketch.path(&body, Style::filled(Token::Card));
    if !machine.is_down && machine.load > MIN_SHARE_SHOWN {
        let filled = front_at(machine.load.min(1.0)).arc(disc_at(0.0), 0.25, 0.75);
        sketch.path(&filled.close(), Style::filled(machine.load_ink()));
    }
    sketch.path(&body, machine.outline(area));
    sketch.path(&front_at(1.0), machine.outline(area));
    machine.draw_fault(sketch, area);
}

/// The body of a cylinder in its cell, which leaves room for a crown.
fn body_in(cell: Area) -> Area {
    Area::around(cell.point(0.5, 0.55), 0.8 * cell.w, 0.78 * cell.h)
}

fn crown(sketch: &mut Sketch, body: Area) {
    let width = (body.w / 2.0).min(LARGEST_CROWN * sketch.em);
    if width >= SMALLEST_CROWN * sketch.em {
        sketch.crown(body.top_middle(), width, WRITE);
    }
}

/// Draws each shard as a row, or as a column if it is the only one and the area is tall. A shard
/// has `copies` machines. `phase`, from 0 to 1, is how far a write has travelled to the next
/// replica.
pub fn shards(
    sketch: &mut Sketch,
    area: Area,
    machines: &[Machine],
    copies: usize,
    phase: Option<f32>,
) {
    let em = sketch.em;
    let copies = copies.max(1);
    let is_alone = machines.len() == copies;
    let is_upright = is_alone && area.h > area.w;
    let (w, h) = if copies == 1 {
        (SINGLE_WIDTH * em, SINGLE_HEIGHT * em)
    } else if is_upright {
        (COPY_HEIGHT * em, COPY_WIDTH * em * copies as f32)
    } else {
        (COPY_WIDTH * em * copies as f32, COPY_HEIGHT * em)
    };
    for (room, shard) in cells(area, machines.len() / copies, w, h).zip(machines.chunks(copies)) {
        let body = |copy: usize| {
            body_in(if is_upright { room.row(copy, copies) } else { room.column(copy, copies) })
        };
        let has_primary = shard.iter().any(|machine| machine.is_primary && !machine.is_down);
        if copies > 1 {
            let link = Style::line(faded(WRITE), (0.05 * room.h).clamp(HAIRLINE, THICK));
            sketch.line(body(0).middle(), body(copies - 1).middle(), link);
        }
        for (copy, machine) in shard.iter().enumerate() {
            let area_of_copy = body(copy);
            let gets_writes = copy > 0 && !machine.is_down && !machine.is_primary && has_primary;
            if let Some(phase) = phase
                && gets_writes
                && area_of_copy.w >= MIN_WIDTH_FOR_WRITES * em
            {
                let from = body(copy - 1).edge_towards(area_of_copy.middle(), 0.0);
                diamonds(
                    sketch,
                    &[from.along(area_of_copy.edge_towards(from, 0.0), phase)],
                    DOT_RADIUS * em,
                );
            }
            cylinder(sketch, area_of_copy, *machine);
            if machine.is_primary && copies > 1 {
                crown(sketch, area_of_copy);
            }
        }
    }
}

/// Draws one machine of a database that has no card, labelled with its role.
pub fn named_copy(sketch: &mut Sketch, cell: Area, machine: Machine) {
    let body = cell.bottom_part(0.9 * cell.h);
    cylinder(sketch, body, machine);
    if machine.is_primary {
        crown(sketch, body);
    }
    if !machine.is_down && body.h >= MIN_HEIGHT_FOR_ROLE * sketch.em {
        let role =
            Text::new(if machine.is_primary { "primary" } else { "replica" }).small().optional();
        // The label goes above or below the level of the load, wherever there is more room.
        let (_, wall) = body.split_top(lid_of(body).h);
        let (empty, full) = wall.split_bottom(wall.h * machine.load.min(1.0));
        let larger = if empty.h > full.h { empty } else { full };
        let (clear, _) = larger.split_bottom(lid_of(body).h / 4.0);
        sketch.label(role, Place::inside(clear));
    }
}
