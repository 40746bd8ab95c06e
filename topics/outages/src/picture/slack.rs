//! The picture of Slack's cold cache, as a clockwise loop.
//!
//! Users read through the web servers from the cache, at the top. Its misses flow down the right
//! side into a funnel, which is the database's queue. The database's responses flow along the
//! bottom and up the left side to a barrier, the timeout. If they come in time, the barrier is open
//! and they refill the cache.

use super::replay::{BEND, Edges, Note, Replay, machine_look, rate, share, within};
use designer::model::{Health, Key, Trouble, WHOLE};
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, ICON, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, faded, tint};

// Each area is [left, top, right, bottom], in per cent.
const USERS: Edges = [0, 0, 26, 8];
const WEB: Edges = [35, 0, 42, 8];
const CACHE: Edges = [15, 14, 70, 46];
/// The centre line of the streams runs along this rectangle.
const LOOP: Edges = [8, 27, 86, 90];
const MISSES: Edges = [74, 5, 100, 19];
const FUNNEL: Edges = [73, 48, 99, 82];
const DATABASE: Edges = [73, 80, 99, 100];
const NOTE: Edges = [24, 68, 74, 85];
const REFILLS: Edges = [11, 47, 60, 54];

/// How far down the loop's left side the timeout's barrier is.
const GATE_SHARE: f32 = 0.54;
const GATE_RADIUS: Em = Em(1.8);
const NOTE_WIDTH: Em = Em(16.0);
/// The funnel's lowest row holds one dot, and each further row one more.
const FUNNEL_ROWS: usize = 14;
const FUNNEL_DOTS: usize = FUNNEL_ROWS * (FUNNEL_ROWS + 1) / 2;
/// A cache machine has this many rows of conversations, and as many columns.
const SHELVES: usize = 4;
/// The calls a second at which a stream is widest.
const MOST_CALLS: u64 = 250;

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let cache = replay.place(CACHE);
    let misses = replay.figures("database").calls;

    draw_miss_stream(sketch, replay, misses);
    draw_users_and_web_servers(sketch, replay, cache);
    draw_caches(sketch, replay, cache);
    draw_responses(sketch, replay, misses);
    draw_databases(sketch, replay);
    draw_queue_funnel(sketch, replay);
}

/// The stream from the cache into the funnel. `misses` is their number in the last second.
fn draw_miss_stream(sketch: &mut Sketch, replay: &Replay, misses: u64) {
    let loop_area = replay.place(LOOP);
    let corners = [
        replay.place(CACHE).in_row(loop_area).top_right(),
        loop_area.top_right(),
        replay.place(FUNNEL).top_middle(),
    ];
    let route = Path::rounded(&corners, BEND * sketch.em);
    replay.stream(sketch, &route, share(misses, MOST_CALLS), Token::Orange);

    let noun = if misses == 1 { "miss" } else { "misses" };
    let count = Text::name(&format!("{misses} {noun}")).small().ink(Token::Orange);
    let place = Place::aligned_in(replay.place(MISSES), 0.5, 1.0);
    sketch.label(count.over(Text::soft("a second")), place);
}

fn draw_users_and_web_servers(sketch: &mut Sketch, replay: &Replay, cache: Area) {
    let users = replay.place(USERS);
    replay.crowd(sketch, users, "users", Token::Soft);

    // Each further server adds half of the first one's width.
    let one_server = replay.place(WEB);
    let servers = replay.world.machines("web").len();
    let web = Area { w: one_server.w * (servers + 1) as f32 / 2.0, ..one_server };
    replay.racks(sketch, web, "web");

    let gap = sketch.space.small;
    let style = Style::line(Token::Soft, MEDIUM);
    sketch.arrow(users.right_middle().right(gap), web.left_middle().left(gap), style);
    sketch.arrow(web.bottom_middle(), web.in_row(cache).top_middle(), style);
    sketch.label(Text::name("Web"), Place::right_of(web));
}

/// The streams from the database through the timeout to the cache, and the note about them.
fn draw_responses(sketch: &mut Sketch, replay: &Replay, misses: u64) {
    // The engine does not count the database's responses, so these rates are estimates.
    let world = replay.world;
    let slots = replay.running("database") * world.option("database", Key::Slots);
    let capacity = slots * SECOND / world.option("database", Key::Work).max(1);
    let is_late = world.wait() > world.option("web", Key::Timeout);
    let responses = if is_late { capacity } else { misses.min(capacity) };
    let refills = if is_late { 0 } else { responses };

    let loop_area = replay.place(LOOP);
    let gate = loop_area.point(0.0, GATE_SHARE);
    let at_database = replay.place(DATABASE).in_row(loop_area).bottom_left();
    let at_cache = replay.place(CACHE).in_row(loop_area).top_left();
    let to_gate = [at_database, loop_area.bottom_left(), gate];
    let from_gate = [gate, loop_area.top_left(), at_cache];
    for (corners, count) in [(to_gate, responses), (from_gate, refills)] {
        let route = Path::rounded(&corners, BEND * sketch.em);
        replay.stream(sketch, &route, share(count, MOST_CALLS), Token::Green);
    }

    let below_loop = loop_area.point(0.45, 1.0).down(ICON * sketch.em);
    sketch.label(rate(responses, "responses", Token::Green), Place::at(below_loop));
    if is_late {
        sketch.label(Text::soft("no refills"), Place::left_in(replay.place(REFILLS)));
    }
    draw_timeout_barrier(sketch, gate, is_late);

    match replay.note {
        Some(Note::Task) => draw_note_on_cache(sketch, replay, is_late),
        Some(Note::Result) => draw_note_on_barrier(sketch, replay, gate, is_late, refills),
        None => {}
    }
}

fn draw_note_on_cache(sketch: &mut Sketch, replay: &Replay, is_late: bool) {
    let text = if is_late {
        "The cache cannot fill while misses pile up."
    } else {
        "With a short queue, the cache can fill."
    };
    replay.note(sketch, replay.place(NOTE), text, Some(replay.place(CACHE).point(0.6, 1.0)));
}

fn draw_note_on_barrier(
    sketch: &mut Sketch,
    replay: &Replay,
    gate: Point,
    is_late: bool,
    refills: u64,
) {
    let text = if is_late {
        "Responses come too late to refill the cache."
    } else if refills == 0 {
        "No response is on its way to the cache."
    } else {
        "Responses come in time, and refill the cache."
    };

    // The line starts at the text's left end, which is known only once the label has been placed.
    let place = Place::left_in(replay.place(NOTE).left_part(NOTE_WIDTH * sketch.em));
    let target = gate.on_circle(GATE_RADIUS * sketch.em, 0.39);
    sketch.label_then(Text::note(text), place, move |sketch, placed| {
        if let Some(area) = placed {
            sketch.note_line(area.left_middle().left(sketch.space.small), target);
        }
    });
}

/// A striped barrier whose hinge is a stopwatch. While it is closed, responses bounce off it.
fn draw_timeout_barrier(sketch: &mut Sketch, gate: Point, is_closed: bool) {
    let radius = GATE_RADIUS * sketch.em;
    let colour = if is_closed { Token::Red } else { Token::Green };
    sketch.circle(gate, radius, Style::filled(Token::Card));
    sketch.circle(gate, radius, Style::filled(tint(colour)));

    // The arm lies across the stream or is raised. Its angle is in turns, clockwise from the top.
    let watch = Area::of_disc(gate.right(radius), ICON * sketch.em / 2.0);
    let hinge = watch.middle();
    let tip = hinge.on_circle(1.9 * radius, if is_closed { 0.75 } else { 0.93 });
    sketch.line(hinge, tip, Style::line(Token::Ink, 3.0 * THICK));
    for stripe in [0.35, 0.6, 0.85] {
        sketch.line(
            hinge.along(tip, stripe),
            hinge.along(tip, stripe + 0.07),
            Style::line(Token::Card, 2.0 * MEDIUM),
        );
    }

    let hands = Path::in_area(watch, &[(0.5, 0.22), (0.5, 0.5), (0.7, 0.62)]);
    sketch.circle(hinge, watch.w / 2.0, Style::filled(Token::Card).outlined(colour, THICK));
    sketch.path(&hands, Style::line(colour, MEDIUM));
    sketch.label(Text::name("timeout").ink(colour), Place::right_of(watch));

    // Three responses fall back, or one passes. Their offsets from the gate are in radii.
    let offsets: &[(f32, f32)] =
        if is_closed { &[(-0.1, 0.55), (-0.75, 1.15), (-0.85, 1.95)] } else { &[(0.0, 0.0)] };
    for (right, down) in offsets {
        let centre = gate.moved(right * radius, down * radius);
        draw_bubble(sketch, Area::of_disc(centre, radius / 3.5), Style::filled(colour));
    }
}

/// A speech bubble, the symbol of a conversation's data.
fn draw_bubble(sketch: &mut Sketch, area: Area, style: Style) {
    const OVAL: Edges = [0, 5, 100, 80];
    let tail = area.point(0.08, 0.98);
    let outline = Path::default().arc(within(area, OVAL), -0.36, 0.54).line_to(tail).close();
    sketch.path(&outline, style);
}

/// A card with the cache's machines.
fn draw_caches(sketch: &mut Sketch, replay: &Replay, area: Area) {
    let machines = replay.world.machines("cache");
    let held = share_of_keys_cached(replay);

    // The engine reports only how full the whole cache is, so the emptied machines share what is
    // missing.
    let emptied = (0..machines.len()).filter(|&index| was_emptied(replay, index)).count();
    let refilled = 1.0 - (1.0 - held) * machines.len() as f32 / emptied.max(1) as f32;

    replay.part(sketch, area, "cache");
    sketch.card(area, CARD_CORNER * sketch.em, Look::Plain);
    let (title, row) = area.inset(CARD_CORNER * sketch.em / 2.0).split_top(ICON * sketch.em);
    let state = Text::soft(&format!("{}% full", (100.0 * held).round() as u32));
    sketch.label(Text::name("Cache").then(state), Place::inside(title));

    let grid = row.grid(machines.len(), 1, sketch.space.small);
    for (index, (machine, place)) in machines.iter().zip(grid.cells()).enumerate() {
        if machine.health == Health::Crashed {
            sketch.server(place, Look::Down);
        } else {
            draw_cache_machine(
                sketch,
                place,
                if was_emptied(replay, index) { refilled } else { 1.0 },
            );
        }
    }
}

/// From 0 to 1. The engine reports it for groups of keys, and this is their mean.
fn share_of_keys_cached(replay: &Replay) -> f32 {
    const GROUPS: u32 = 15;
    let run = &replay.world.run;
    let Some(cache) = run.design().find("cache") else { return 0.0 };
    let held = run.engine().key_groups(cache, GROUPS).iter().map(|group| group.held).sum();
    share(held, u64::from(GROUPS) * WHOLE)
}

/// Whether a fault has emptied or crashed this cache machine so far.
fn was_emptied(replay: &Replay, index: usize) -> bool {
    replay.world.run.faults().iter().any(|fault| {
        let (Trouble::Empty(target) | Trouble::Crash(target)) = &fault.trouble else {
            return false;
        };
        let hits_machine = target.machine.is_none_or(|machine| machine == index);
        fault.at <= replay.at && target.name == "cache" && hits_machine
    })
}

/// A grid of conversations, of which the share `held` is green and the rest are outlines.
fn draw_cache_machine(sketch: &mut Sketch, area: Area, held: f32) {
    let outline = if held < 0.5 { Token::Red } else { Token::Soft };
    sketch.rect(area, CELL_CORNER * sketch.em, Style::filled(Token::Card).outlined(outline, THIN));

    let missing = ((1.0 - held) * (SHELVES * SHELVES) as f32).round() as usize;
    let grid = area.inset(sketch.space.small).grid(SHELVES, SHELVES, sketch.space.tiny);
    for (index, place) in grid.cells().enumerate() {
        let style = if index < missing {
            Style::line(faded(Token::Soft), HAIRLINE)
        } else {
            Style::filled(Token::Green)
        };
        draw_bubble(sketch, place.fitted(1.0).scaled(0.9), style);
    }
}

/// The primary is drawn last, so that it covers most of its replicas.
fn draw_databases(sketch: &mut Sketch, replay: &Replay) {
    let area = replay.place(DATABASE);
    replay.part(sketch, area, "database");
    for (index, machine) in replay.world.machines("database").iter().enumerate().rev() {
        sketch.database(
            area.moved(-sketch.em * index as f32, 0.0),
            machine_look(machine, Look::Plain),
            "",
        );
    }
    sketch.label(Text::name("Database"), Place::at(area.point(0.5, 0.66)));
}

/// The database's queue, as dots that fill a funnel from the bottom.
fn draw_queue_funnel(sketch: &mut Sketch, replay: &Replay) {
    let room = replay.place(FUNNEL);
    let funnel = room.narrowed_to(room.h * 1.2);
    let bowl = Path::in_area(funnel, &[(0.0, 0.0), (0.43, 0.92), (0.57, 0.92), (1.0, 0.0)]).close();
    sketch.path(&bowl, Style::filled(Token::Wash));

    let machines = replay.world.machines("database");
    let waiting = machines.iter().map(|machine| machine.waiting).sum();
    let capacity = replay.world.option("database", Key::Queue) * machines.len() as u64;
    let mut dots_left = (share(waiting, capacity) * FUNNEL_DOTS as f32).ceil() as usize;
    let step = funnel.w / (FUNNEL_ROWS + 2) as f32;
    for row in 1..=FUNNEL_ROWS {
        let layer = funnel.row(FUNNEL_ROWS - row, FUNNEL_ROWS + 1).narrowed_to(step * row as f32);
        for dot in 0..row.min(dots_left) {
            let centre = layer.column(dot, row).middle();
            sketch.circle(centre, step / 2.3, Style::filled(Token::Orange));
        }
        dots_left = dots_left.saturating_sub(row);
    }

    // The left wall, and the right one.
    for (rim, neck) in [(0.0, 0.43), (1.0, 0.57)] {
        sketch.path(
            &Path::in_area(funnel, &[(rim, 0.0), (neck, 0.92), (neck, 1.05)]),
            Style::line(Token::Ink, THICK),
        );
    }
    if waiting > 1 {
        sketch.label(
            Text::name(&format!("{waiting} wait")).small(),
            Place::left_of(funnel.point(0.03, 0.25)),
        );
    }
}
