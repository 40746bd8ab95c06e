//! A loop: misses leave the cache and heap up over the database, whose answers refill the cache if
//! they beat the timeout.

use super::replay::{BEND, Edges, Note, Replay, machine_look, rate, share, within};
use designer::model::{Health, Key, Trouble, WHOLE};
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, ICON, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, faded, tint};

const USERS: Edges = [0, 0, 26, 8];
const WEB: Edges = [35, 0, 42, 8];
const CACHE: Edges = [15, 14, 70, 46];
/// The middle of the streams.
const LOOP: Edges = [8, 27, 86, 90];
const MISSES: Edges = [74, 5, 100, 19];
const FUNNEL: Edges = [73, 48, 99, 82];
const DATABASE: Edges = [73, 80, 99, 100];
const NOTE: Edges = [24, 68, 74, 85];
const REFILLS: Edges = [11, 47, 60, 54];
/// How far down the loop's left side the timeout stands.
const GATE_SHARE: f32 = 0.54;
const GATE_RADIUS: Em = Em(1.8);
const NOTE_WIDTH: Em = Em(16.0);
const FUNNEL_ROWS: usize = 14;
/// A cache machine has this many rows of conversations, and as many columns.
const SHELVES: usize = 4;
const MOST_CALLS: u64 = 250;

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let [cache, round, funnel] = [CACHE, LOOP, FUNNEL].map(|edges| replay.place(edges));
    let misses = replay.figures("database").calls;
    let route = [cache.in_row(round).top_right(), round.top_right(), funnel.top_middle()];
    replay.stream(
        sketch,
        &Path::rounded(&route, BEND * sketch.em),
        share(misses, MOST_CALLS),
        Token::Orange,
    );
    let words = Text::name(&format!("{misses} {}", if misses == 1 { "miss" } else { "misses" }))
        .small()
        .ink(Token::Orange)
        .over(Text::soft("a second"));
    sketch.label(words, Place::aligned_in(replay.place(MISSES), 0.5, 1.0));
    readers(sketch, replay, cache);
    caches(sketch, replay, cache);
    answers(sketch, replay, round, misses);
    databases(sketch, replay);
    heap(sketch, replay, funnel);
}

fn readers(sketch: &mut Sketch, replay: &Replay, cache: Area) {
    let users = replay.place(USERS);
    let web = replay.place(WEB);
    let gap = sketch.space.small;
    let web = Area { w: web.w * (replay.world.machines("web").len() + 1) as f32 / 2.0, ..web };
    replay.crowd(sketch, users, "users", Token::Soft);
    replay.racks(sketch, web, "web");
    let style = Style::line(Token::Soft, MEDIUM);
    sketch.arrow(users.right_middle().right(gap), web.left_middle().left(gap), style);
    sketch.arrow(web.bottom_middle(), web.in_row(cache).top_middle(), style);
    sketch.label(Text::name("Web"), Place::right_of(web));
}

/// The way from the database through the timeout to the cache.
fn answers(sketch: &mut Sketch, replay: &Replay, round: Area, misses: u64) {
    let world = replay.world;
    let running =
        world.machines("database").iter().filter(|it| it.health != Health::Crashed).count() as u64;
    let capacity = running * world.option("database", Key::Slots) * SECOND
        / world.option("database", Key::Work).max(1);
    let is_late = world.wait() > world.option("web", Key::Timeout);
    let answers = if is_late { capacity } else { misses.min(capacity) };
    let refills = if is_late { 0 } else { answers };
    let gate = round.point(0.0, GATE_SHARE);
    let before = [replay.place(DATABASE).in_row(round).bottom_left(), round.bottom_left(), gate];
    let after = [gate, round.top_left(), replay.place(CACHE).in_row(round).top_left()];
    for (route, count) in [(before, answers), (after, refills)] {
        replay.stream(
            sketch,
            &Path::rounded(&route, BEND * sketch.em),
            share(count, MOST_CALLS),
            Token::Green,
        );
    }
    let below = round.point(0.45, 1.0).down(ICON * sketch.em);
    sketch.label(rate(answers, "responses", Token::Green), Place::at(below));
    if is_late {
        sketch.label(Text::soft("no refills"), Place::left_in(replay.place(REFILLS)));
    }
    timeout(sketch, gate, is_late);
    note(sketch, replay, gate, is_late, refills);
}

fn note(sketch: &mut Sketch, replay: &Replay, gate: Point, is_late: bool, refills: u64) {
    let words = match refills {
        _ if is_late => "Responses come too late to refill the cache.",
        0 => "No response is on its way to the cache.",
        _ => "Responses come in time, and refill the cache.",
    };
    if replay.note == Some(Note::Task) {
        let words = if is_late {
            "The cache cannot fill while misses pile up."
        } else {
            "With a short queue, the cache can fill."
        };
        replay.note(sketch, replay.place(NOTE), words, Some(replay.place(CACHE).point(0.6, 1.0)));
    } else if replay.note.is_some() {
        let target = gate.on_circle(GATE_RADIUS * sketch.em, 0.39);
        sketch.label_then(
            Text::note(words),
            Place::left_in(replay.place(NOTE).left_part(NOTE_WIDTH * sketch.em)),
            move |sketch, area| {
                if let Some(area) = area {
                    sketch.note_line(area.left_middle().left(sketch.space.small), target);
                }
            },
        );
    }
}

/// A barrier on a stopwatch. While it is closed, answers bounce off it.
fn timeout(sketch: &mut Sketch, gate: Point, is_closed: bool) {
    let radius = GATE_RADIUS * sketch.em;
    let colour = if is_closed { Token::Red } else { Token::Green };
    sketch.circle(gate, radius, Style::filled(Token::Card));
    sketch.circle(gate, radius, Style::filled(tint(colour)));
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
    sketch.circle(hinge, watch.w / 2.0, Style::filled(Token::Card).outlined(colour, THICK));
    sketch.path(
        &Path::in_area(watch, &[(0.5, 0.22), (0.5, 0.5), (0.7, 0.62)]),
        Style::line(colour, MEDIUM),
    );
    sketch.label(Text::name("timeout").ink(colour), Place::right_of(watch));
    let answers: &[(f32, f32)] =
        if is_closed { &[(-0.1, 0.55), (-0.75, 1.15), (-0.85, 1.95)] } else { &[(0.0, 0.0)] };
    for (right, down) in answers {
        bubble(
            sketch,
            Area::of_disc(gate.moved(right * radius, down * radius), radius / 3.5),
            Style::filled(colour),
        );
    }
}

/// A conversation.
fn bubble(sketch: &mut Sketch, area: Area, style: Style) {
    const OVAL: Edges = [0, 5, 100, 80];
    sketch.path(
        &Path::default()
            .arc(within(area, OVAL), -0.36, 0.54)
            .line_to(area.point(0.08, 0.98))
            .close(),
        style,
    );
}

/// The engine tells only how full the whole cache is, so the emptied machines share what is
/// missing.
fn caches(sketch: &mut Sketch, replay: &Replay, area: Area) {
    const GROUPS: u32 = 15;
    let run = &replay.world.run;
    let machines = replay.world.machines("cache");
    let groups = run
        .design()
        .find("cache")
        .map(|part| run.engine().key_groups(part, GROUPS))
        .unwrap_or_default();
    let held = share(groups.iter().map(|it| it.held).sum(), u64::from(GROUPS) * WHOLE);
    let faults = run.faults();
    let is_emptied = |index: &usize| {
        faults.iter().any(|fault| match &fault.trouble {
            Trouble::Empty(it) | Trouble::Crash(it) => {
                fault.at <= replay.at
                    && it.name == "cache"
                    && it.machine.is_none_or(|machine| machine == *index)
            }
            _ => false,
        })
    };
    let emptied = (0..machines.len()).filter(is_emptied).count();
    let refilled = 1.0 - (1.0 - held) * machines.len() as f32 / emptied.max(1) as f32;
    replay.part(sketch, area, "cache");
    sketch.card(area, CARD_CORNER * sketch.em, Look::Plain);
    let (title, row) = area.inset(CARD_CORNER * sketch.em / 2.0).split_top(ICON * sketch.em);
    let state = Text::soft(&format!("{}% full", (100.0 * held).round() as u32));
    sketch.label(Text::name("Cache").then(state), Place::inside(title));
    for (index, (machine, place)) in
        machines.iter().zip(row.grid(machines.len(), 1, sketch.space.small).cells()).enumerate()
    {
        match machine.health {
            Health::Crashed => sketch.server(place, Look::Down),
            _ => cache_machine(sketch, place, if is_emptied(&index) { refilled } else { 1.0 }),
        }
    }
}

fn cache_machine(sketch: &mut Sketch, area: Area, held: f32) {
    let outline = if held < 0.5 { Token::Red } else { Token::Soft };
    sketch.rect(area, CELL_CORNER * sketch.em, Style::filled(Token::Card).outlined(outline, THIN));
    let missing = ((1.0 - held) * (SHELVES * SHELVES) as f32).round() as usize;
    for (index, place) in
        area.inset(sketch.space.small).grid(SHELVES, SHELVES, sketch.space.tiny).cells().enumerate()
    {
        let style = if index < missing {
            Style::line(faded(Token::Soft), HAIRLINE)
        } else {
            Style::filled(Token::Green)
        };
        bubble(sketch, place.fitted(1.0).scaled(0.9), style);
    }
}

/// The replicas stand behind the primary.
fn databases(sketch: &mut Sketch, replay: &Replay) {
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

/// The database's queue, in a funnel.
fn heap(sketch: &mut Sketch, replay: &Replay, room: Area) {
    let machines = replay.world.machines("database");
    let funnel = room.narrowed_to(room.h * 1.2);
    let waiting = machines.iter().map(|it| it.waiting).sum();
    let filled =
        share(waiting, replay.world.option("database", Key::Queue) * machines.len() as u64);
    let mut left = (filled * (FUNNEL_ROWS * (FUNNEL_ROWS + 1) / 2) as f32).ceil() as usize;
    let step = funnel.w / (FUNNEL_ROWS + 2) as f32;
    let bowl = Path::in_area(funnel, &[(0.0, 0.0), (0.43, 0.92), (0.57, 0.92), (1.0, 0.0)]).close();
    sketch.path(&bowl, Style::filled(Token::Wash));
    for row in 1..=FUNNEL_ROWS {
        let layer = funnel.row(FUNNEL_ROWS - row, FUNNEL_ROWS + 1).narrowed_to(step * row as f32);
        for dot in 0..row.min(left) {
            sketch.circle(
                layer.column(dot, row).middle(),
                step / 2.3,
                Style::filled(Token::Orange),
            );
        }
        left = left.saturating_sub(row);
    }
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
