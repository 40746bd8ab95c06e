//! The users of two zones pass through one pool of threads. A busy thread has the colour of the
//! zone that it waits for.

use super::replay::{Edges, Replay};
use crate::model::TRIGGER;
use designer::model::{Health, Key, WHOLE};
use draw::scene::Token;
use explainer::words::count;
use sim::SECOND;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, THICK};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text, Track, faded};

struct Zone {
    name: &'static str,
    users: &'static str,
    colour: Token,
    crowd: Edges,
    disks: Edges,
}

const ZONES: [Zone; 2] = [
    Zone {
        name: "zone-a",
        users: "users-a",
        colour: Token::Orange,
        crowd: [2, 7, 34, 16],
        disks: [0, 70, 36, 89],
    },
    Zone {
        name: "zone-b",
        users: "users-b",
        colour: Token::Blue,
        crowd: [66, 7, 98, 16],
        disks: [64, 70, 100, 89],
    },
];
const POOL: Edges = [0, 24, 100, 61];
const NOTE: Edges = [0, 93, 100, 100];
/// The room between the zones, through which the note's line can pass.
const PASSAGE: Edges = [37, 0, 63, 100];
/// The pool gets this many rows for each `THREADS_PER_BLOCK`.
const ROWS: usize = 5;
const THREADS_PER_BLOCK: usize = 120;
const DISKS: usize = 4;

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let pool = replay.place(POOL);
    let all = replay.world.threads().all as usize;
    let held = held_threads(replay);
    let cells = pool.inset(sketch.space.small);
    let [width_a, width_b] = held.map(|threads| cells.w * threads as f32 / all.max(1) as f32);
    for (zone, span) in ZONES.iter().zip([cells.left_part(width_a), cells.right_part(width_b)]) {
        calls(sketch, span.in_row(pool), replay.place(zone.disks), zone.colour);
        users_and_disks(sketch, replay, zone, pool);
    }
    replay.part(sketch, pool, "control");
    sketch.card(pool, CARD_CORNER * sketch.em, replay.look("control", Look::Plain));
    sketch.label(
        Text::name("Control").then(Text::soft(&count(all, "thread"))),
        Place::above(pool.grown(sketch.space.small)),
    );
    threads(sketch, cells, all, held);

    let limit = replay.world.option("control", Key::Pool) as usize;
    let (words, target) = if (1..all).contains(&limit) {
        (
            format!("The bulkhead stops a zone at {}.", count(limit, "thread")),
            wall(sketch, cells, limit, all),
        )
    } else if held[0] >= all {
        ("Every thread waits for zone-a.".into(), pool.point(0.42, 1.08))
    } else {
        (
            format!("{} of {all} threads are free.", all.saturating_sub(held[0] + held[1])),
            cells.point(0.54, 0.99),
        )
    };
    replay.note(
        sketch,
        replay.place(NOTE),
        &words,
        replay.place(PASSAGE).contains(target).then_some(target),
    );
}

/// The threads that wait for each zone. The engine counts only their sum, so the zones' work
/// divides it.
fn held_threads(replay: &Replay) -> [usize; 2] {
    let used = replay.world.threads().used;
    let limit = replay.world.option("control", Key::Pool);
    let [work_a, work_b] = ZONES
        .map(|zone| replay.figures(zone.name).load * replay.world.option(zone.name, Key::Slots));
    let for_a = match replay.is("zone-a", Health::Slow) && replay.at >= TRIGGER + SECOND {
        true if limit > 0 => used.min(limit),
        true => used.saturating_sub(work_b / WHOLE),
        false => used * work_a / (work_a + work_b).max(1),
    };
    [for_a as usize, (used - for_a) as usize]
}

/// A band from the threads that wait for a zone to that zone.
fn calls(sketch: &mut Sketch, threads: Area, zone: Area, colour: Token) {
    let mouth = zone.narrowed_to(threads.w / 4.0);
    let band = Path::at(threads.bottom_left())
        .sweep_upright_to(mouth.top_left())
        .line_to(mouth.top_right());
    sketch
        .path(&band.sweep_upright_to(threads.bottom_right()).close(), Style::filled(faded(colour)));
}

fn users_and_disks(sketch: &mut Sketch, replay: &Replay, zone: &Zone, pool: Area) {
    let crowd = replay.place(zone.crowd);
    let ground = replay.place(zone.disks);
    let way = Area::between(crowd.bottom_left(), pool.top_right()).padded(0.0, sketch.space.small);
    sketch.arrow(
        crowd.in_row(way).top_middle(),
        crowd.in_row(way).bottom_middle(),
        Style::line(zone.colour, THICK),
    );
    replay.crowd(sketch, crowd, zone.users, zone.colour);
    let title = crowd.in_row(replay.area.top_part(crowd.y - replay.area.y));
    sketch.label(Text::name(zone.users).ink(zone.colour), Place::at(title.point(0.5, 0.4)));

    let (state, look) = match replay.world.machines(zone.name).first().map(|it| it.health) {
        Some(Health::Slow) => ("stuck", Look::Solid(Token::Red)),
        Some(Health::Crashed) => ("off", Look::Ghost(Token::Soft)),
        _ => ("healthy", Look::Tinted(zone.colour)),
    };
    replay.part(sketch, ground, zone.name);
    sketch.card(ground, CARD_CORNER * sketch.em, Look::Tinted(zone.colour));
    let inside = ground.split_top(sketch.space.small).1.inset(sketch.space.tiny);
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

fn cell(cells: Area, thread: usize, all: usize) -> Area {
    let rows = ROWS * all.div_ceil(THREADS_PER_BLOCK).max(1);
    cells.column(thread / rows, all.div_ceil(rows)).row(thread % rows, rows)
}

fn threads(sketch: &mut Sketch, cells: Area, all: usize, [for_a, for_b]: [usize; 2]) {
    for thread in 0..all {
        let seat = cell(cells, thread, all).scaled(0.86);
        if thread < for_a || thread + for_b >= all {
            let colour = ZONES[usize::from(thread >= for_a)].colour;
            sketch.rect(seat, CELL_CORNER * sketch.em, Style::filled(colour));
            sketch.person(seat.middle(), seat.scaled(0.68).shorter_side(), Token::Card);
        } else {
            sketch.rect(
                seat,
                CELL_CORNER * sketch.em,
                Style::filled(Token::Card).outlined(Token::Line, HAIRLINE),
            );
        }
    }
}

/// The bulkhead, behind the last thread that zone-a may hold. Returns its lower end.
fn wall(sketch: &mut Sketch, cells: Area, limit: usize, all: usize) -> Point {
    let next = cell(cells, limit, all);
    let column = next.in_row(cells.grown(sketch.space.small));
    let upper = match next.y > cells.y {
        false => Path::at(column.top_left()),
        true => Path::at(column.top_right()).line_to(next.top_right()).line_to(next.top_left()),
    };
    sketch.path(&upper.line_to(column.bottom_left()), Style::line(Token::Ink, 2.0 * THICK));
    column.bottom_left()
}
