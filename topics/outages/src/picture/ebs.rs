//! The picture of the EBS outage, in which two zones share one pool of threads.
//!
//! Zone-a is on the left and zone-b on the right, each with its users at the top and its disks at
//! the bottom. The control service's pool lies between them, as a grid with a cell for each thread.
//! A busy thread has the colour of the zone that it waits for. A *bulkhead*, which limits the
//! threads that one zone may hold, is a wall through the grid.

use super::replay::{Edges, Replay};
use crate::model::TRIGGER;
use designer::model::{Health, Key, WHOLE};
use draw::scene::Token;
use explainer::words::count;
use sim::SECOND;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, THICK};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text, Track, faded};

struct Zone {
    /// The names of the zone's store and of its clients in the design.
    name: &'static str,
    users: &'static str,
    colour: Token,
    /// Where the users and the disks are drawn.
    crowd: Edges,
    disks: Edges,
}

const ZONE_A: Zone = Zone {
    name: "zone-a",
    users: "users-a",
    colour: Token::Orange,
    crowd: [2, 7, 34, 16],
    disks: [0, 70, 36, 89],
};
const ZONE_B: Zone = Zone {
    name: "zone-b",
    users: "users-b",
    colour: Token::Blue,
    crowd: [66, 7, 98, 16],
    disks: [64, 70, 100, 89],
};
// Each area is [left, top, right, bottom], in per cent.
const POOL: Edges = [0, 24, 100, 61];
const NOTE: Edges = [0, 93, 100, 100];
/// The room between the zones, through which the note's line can pass.
const PASSAGE: Edges = [37, 0, 63, 100];
/// The pool gets this many rows for each `THREADS_PER_BLOCK`.
const ROWS: usize = 5;
const THREADS_PER_BLOCK: usize = 120;
const DISKS: usize = 4;

/// How many of the pool's threads wait for each zone.
#[derive(Clone, Copy)]
struct Usage {
    for_a: usize,
    for_b: usize,
    /// The size of the pool, including free threads.
    total: usize,
}

impl Usage {
    /// The engine counts only the sum of the busy threads, so their split is an estimate.
    fn of(replay: &Replay) -> Usage {
        let threads = replay.world.threads();
        let busy = threads.used;
        let bulkhead = replay.world.option("control", Key::Pool);

        // A zone's busy slots, in units of `1 / WHOLE`.
        let work_of = |zone: &Zone| {
            replay.figures(zone.name).load * replay.world.option(zone.name, Key::Slots)
        };
        let work_a = work_of(&ZONE_A);
        let work_b = work_of(&ZONE_B);

        let is_stuck = replay.is(ZONE_A.name, Health::Slow) && replay.at >= TRIGGER + SECOND;
        let for_a = if !is_stuck {
            busy * work_a / (work_a + work_b).max(1)
        } else if bulkhead > 0 {
            busy.min(bulkhead)
        } else {
            // The stuck zone holds every busy thread that zone-b is not serving.
            busy.saturating_sub(work_b / WHOLE)
        };
        Usage { for_a: for_a as usize, for_b: (busy - for_a) as usize, total: threads.all as usize }
    }
}

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let pool = replay.place(POOL);
    let grid = pool.inset(sketch.space.small);
    let usage = Usage::of(replay);

    let width_of = |threads: usize| grid.w * threads as f32 / usage.total.max(1) as f32;
    let held_by_a = grid.left_part(width_of(usage.for_a));
    let held_by_b = grid.right_part(width_of(usage.for_b));
    for (zone, held) in [(&ZONE_A, held_by_a), (&ZONE_B, held_by_b)] {
        draw_call_band(sketch, held.in_row(pool), replay.place(zone.disks), zone.colour);
        draw_users(sketch, replay, zone, pool);
        draw_disks(sketch, replay, zone);
    }

    replay.part(sketch, pool, "control");
    sketch.card(pool, CARD_CORNER * sketch.em, replay.look("control", Look::Plain));
    sketch.label(
        Text::name("Control").then(Text::soft(&count(usage.total, "thread"))),
        Place::above(pool.grown(sketch.space.small)),
    );
    draw_threads(sketch, grid, usage);
    draw_bulkhead_and_note(sketch, replay, grid, usage);
}

/// The note says what limits the threads. If a bulkhead does, its wall is drawn too.
fn draw_bulkhead_and_note(sketch: &mut Sketch, replay: &Replay, grid: Area, usage: Usage) {
    let Usage { for_a, for_b, total } = usage;
    let limit = replay.world.option("control", Key::Pool) as usize;
    let has_bulkhead = (1..total).contains(&limit);

    let (text, target) = if has_bulkhead {
        let foot_of_wall = draw_bulkhead_wall(sketch, grid, limit, total);
        (format!("The bulkhead stops a zone at {}.", count(limit, "thread")), foot_of_wall)
    } else if for_a >= total {
        ("Every thread waits for zone-a.".into(), replay.place(POOL).point(0.42, 1.08))
    } else {
        let free = total.saturating_sub(for_a + for_b);
        (format!("{free} of {total} threads are free."), grid.point(0.54, 0.99))
    };

    let is_reachable = replay.place(PASSAGE).contains(target);
    replay.note(sketch, replay.place(NOTE), &text, is_reachable.then_some(target));
}

/// A band that narrows from the threads that wait for a zone down to that zone.
fn draw_call_band(sketch: &mut Sketch, threads: Area, zone: Area, colour: Token) {
    let lower_end = zone.narrowed_to(threads.w / 4.0);
    let band = Path::at(threads.bottom_left())
        .sweep_upright_to(lower_end.top_left())
        .line_to(lower_end.top_right())
        .sweep_upright_to(threads.bottom_right())
        .close();
    sketch.path(&band, Style::filled(faded(colour)));
}

/// A zone's users, with their name above them and an arrow down to the pool.
fn draw_users(sketch: &mut Sketch, replay: &Replay, zone: &Zone, pool: Area) {
    let crowd = replay.place(zone.crowd);
    let gap = Area::between(crowd.bottom_left(), pool.top_right()).padded(0.0, sketch.space.small);
    let arrow = crowd.in_row(gap);
    sketch.arrow(arrow.top_middle(), arrow.bottom_middle(), Style::line(zone.colour, THICK));

    replay.crowd(sketch, crowd, zone.users, zone.colour);
    let title = crowd.in_row(replay.area.top_part(crowd.y - replay.area.y));
    sketch.label(Text::name(zone.users).ink(zone.colour), Place::at(title.point(0.5, 0.4)));
}

/// A card with a zone's disks, and its name and state below them.
fn draw_disks(sketch: &mut Sketch, replay: &Replay, zone: &Zone) {
    let health = replay.world.machines(zone.name).first().map(|machine| machine.health);
    let (state, look) = match health {
        Some(Health::Slow) => ("stuck", Look::Solid(Token::Red)),
        Some(Health::Crashed) => ("off", Look::Ghost(Token::Soft)),
        _ => ("healthy", Look::Tinted(zone.colour)),
    };

    let card = replay.place(zone.disks);
    replay.part(sketch, card, zone.name);
    sketch.card(card, CARD_CORNER * sketch.em, Look::Tinted(zone.colour));

    let (_top_margin, content) = card.split_top(sketch.space.small);
    let inside = content.inset(sketch.space.tiny);
    let [disks, caption] = inside.rows(sketch.space.tiny, [Track::rest(), sketch.lines(1)]);
    for disk in 0..DISKS {
        sketch.database(
            disks.column(disk, DISKS).padded(sketch.space.small, 0.0).fitted(1.1),
            look,
            "",
        );
    }
    sketch.label(Text::name(zone.name).then(Text::new(state)), Place::inside(caption));
}

/// The cell of one of `total` threads. They are numbered down each column, from the left.
fn cell_of(grid: Area, thread: usize, total: usize) -> Area {
    let rows = ROWS * total.div_ceil(THREADS_PER_BLOCK).max(1);
    grid.column(thread / rows, total.div_ceil(rows)).row(thread % rows, rows)
}

/// Zone-a's threads fill the grid from the left, and zone-b's from the right.
fn draw_threads(sketch: &mut Sketch, grid: Area, usage: Usage) {
    let corner = CELL_CORNER * sketch.em;
    for thread in 0..usage.total {
        let cell = cell_of(grid, thread, usage.total).scaled(0.86);
        let waits_for_a = thread < usage.for_a;
        let waits_for_b = thread + usage.for_b >= usage.total;

        if waits_for_a || waits_for_b {
            let colour = if waits_for_a { ZONE_A.colour } else { ZONE_B.colour };
            sketch.rect(cell, corner, Style::filled(colour));
            sketch.person(cell.middle(), cell.scaled(0.68).shorter_side(), Token::Card);
        } else {
            sketch.rect(cell, corner, Style::filled(Token::Card).outlined(Token::Line, HAIRLINE));
        }
    }
}

/// Draws a wall after the last thread that zone-a may hold. Returns the wall's lower end.
fn draw_bulkhead_wall(sketch: &mut Sketch, grid: Area, limit: usize, total: usize) -> Point {
    let first_beyond = cell_of(grid, limit, total);
    let column = first_beyond.in_row(grid.grown(sketch.space.small));

    // If the limit falls in the middle of a column, the wall has a step there.
    let has_step = first_beyond.y > grid.y;
    let upper = if has_step {
        Path::at(column.top_right())
            .line_to(first_beyond.top_right())
            .line_to(first_beyond.top_left())
    } else {
        Path::at(column.top_left())
    };
    sketch.path(&upper.line_to(column.bottom_left()), Style::line(Token::Ink, 2.0 * THICK));
    column.bottom_left()
}
