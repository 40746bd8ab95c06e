//! Draws two pictures about Redis's single thread: the queue of requests in front of it, and the
//! round trips of a client that pipelines its commands.

use super::{PointedNote, draw_chip, draw_tile};
use crate::lab::{FRAMES, Lab};
use crate::model::thread::{ARRIVAL_GAP, Progress, ROUND_TRIP};
use crate::settings::SlowJob;
use crate::subjects::THREAD;
use draw::scene::Token;
use explainer::words::{count, milliseconds, number};
use sketch::sizes::{DOT_RADIUS, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track, faded, tint};

const CLIENTS: usize = 5;
/// A full queue is a wedge of this many columns, each one dot higher than the one before.
const WEDGE: u32 = 14;
const DRAWN_KEYS: u32 = 24;
const ACTOR_WIDTH: Em = Em(3.6);
/// How many ticks a drawn request takes to reach the place of the one before it.
const TRAVEL_TICKS: u32 = 9;

/// From left to right: the clients, their queue, the thread as a gear, and the memory. Replies run
/// back to the clients along the bottom.
pub fn draw_queue(sketch: &mut Sketch, body: Area, lab: &Lab, trace: &[Progress]) -> PointedNote {
    let now = trace.get(lab.tick as usize)?;
    let end = trace.last()?;
    let [machine, back] = body.rows(sketch.space.small, [Track::rest(), sketch.lines(2)]);
    let [clients, queue, thread, memory] =
        machine.columns(sketch.space.small, [0.9, 3.9, 3.1, 2.1].map(Track::share));
    let gear = thread.fitted(1.0).scaled(0.96);
    // KEYS and SCAN share a scale, so that their queues can be compared.
    let work = if lab.settings.job == SlowJob::Absent {
        end.at
    } else {
        lab.settings.job_time.micros() as u32
    };
    let full_queue = end.most_waiting.max(work / ARRIVAL_GAP).max(1);
    let dots = (now.waiting * WEDGE * (WEDGE + 1) / 2).div_ceil(full_queue);
    draw_requests(sketch, clients, queue, dots, lab.tick);
    draw_keyspace(
        sketch,
        memory.padded(0.0, memory.h / 8.0),
        now.job_time * DRAWN_KEYS / work.max(1),
        now.answered,
    );

    let (job, colour) = match lab.settings.job {
        SlowJob::Scan if (1..work).contains(&now.job_time) => ("SCAN", Token::Orange),
        SlowJob::Keys if now.is_in_job => ("KEYS *", Token::Orange),
        SlowJob::Absent | SlowJob::Scan | SlowJob::Other if now.is_in_job => {
            ("slow", Token::Orange)
        }
        _ => ("GET", Token::Blue),
    };
    let is_stalled = now.is_in_job && lab.settings.job != SlowJob::Scan;
    let [lane, words] = [0, 1].map(|row| back.row(row, 2));
    let way = Path::rounded(
        &[
            gear.bottom_middle().down(sketch.em / 2.0),
            gear.in_row(lane).middle(),
            lane.left_middle().right(clients.w),
        ],
        sketch.em,
    );
    sketch.path(
        &way,
        Style::line(tint(if is_stalled { Token::Soft } else { Token::Green }), sketch.em),
    );
    let replies = if is_stalled {
        Text::name("no replies").ink(Token::Red)
    } else {
        sketch.dots(
            (0..9).map(|dot| way.point_at(dot_progress(lab.tick, dot, 9))),
            DOT_RADIUS * sketch.em,
            Token::Green,
        );
        Text::name(&format!("{} replies", number(now.answered))).ink(Token::Green)
    };
    sketch.label(replies, Place::inside(queue.union(thread).in_row(words)));

    sketch.hit_area(gear, THREAD, "The thread");
    sketch.gear(gear.middle(), gear.w / 2.0, lab.tick as f32 / FRAMES as f32, Look::Tinted(colour));
    sketch.label(
        Text::name(job).scaled(1.3).ink(colour).over(Text::soft("one thread")),
        Place::at(gear.middle()),
    );
    let waiting = Text::name(&format!("{} wait", number(now.waiting))).ink(Token::Blue);
    sketch.label(
        if now.waiting > 0 { waiting } else { Text::name("requests").ink(Token::Blue) },
        Place::at(queue.point(0.65, 0.1)),
    );

    let note = if now.job_time == 0 {
        lab.note()
    } else if is_stalled {
        format!("One command has held the thread for {}.", milliseconds(now.job_time.into()))
    } else {
        let longest_wait = milliseconds(now.longest_wait.into());
        format!("Others get their turn. The longest wait is {longest_wait}.")
    };
    Some((note, gear.point(0.5, 0.15)))
}

/// How far along its path, from 0 to 1, one of several evenly spaced dots is.
fn dot_progress(tick: u32, dot: u32, dots: u32) -> f32 {
    (dot * TRAVEL_TICKS + tick % TRAVEL_TICKS) as f32 / (dots * TRAVEL_TICKS) as f32
}

/// Requests run from the clients towards the thread, and jam in front of it.
fn draw_requests(sketch: &mut Sketch, clients: Area, queue: Area, waiting: u32, tick: u32) {
    let across = 0.85 * queue.w / WEDGE as f32;
    let down = 0.72 * queue.h / WEDGE as f32;
    let tip = queue.right_middle().left(across / 2.0);
    let radius = (0.5 * across).min(0.43 * down);
    let mut dots = Vec::new();
    for column in 0..WEDGE {
        dots.extend((0..=column).map(|row| {
            tip.moved(-across * column as f32, down * (row as f32 - column as f32 / 2.0))
        }));
    }
    dots.truncate(waiting as usize);

    // Each client sends three moving dots, which vanish where they meet the end of the queue.
    let tail = dots.last().map_or(tip.x, |last| last.x - across);
    for (index, seat) in (0..).zip(clients.grid(1, CLIENTS, 0.0).cells()) {
        let from = seat.right_middle().right(radius);
        sketch.person(seat.middle(), 0.8 * seat.shorter_side(), Token::Soft);
        sketch.line(
            from,
            from.along(tip, (tail - from.x) / (tip.x - from.x).max(1.0)),
            Style::line(faded(Token::Blue), THIN),
        );
        dots.extend(
            (0..3)
                .map(|dot| from.along(tip, 0.9 * dot_progress(tick + 4 * index, dot, 3)))
                .filter(|point| point.x < tail),
        );
    }
    sketch.dots(dots, radius, Token::Blue);
}

/// The slow command has visited the first keys, and a quick request needs only one.
fn draw_keyspace(sketch: &mut Sketch, area: Area, visited: u32, request: u32) {
    // Any key will do, as long as it jumps around from one request to the next.
    let requested_key = (request * 7 + 5) % DRAWN_KEYS;
    let cells = draw_chip(sketch, area).grid(3, DRAWN_KEYS as usize / 3, sketch.space.small);
    for (key, cell) in (0..).zip(cells.cells()) {
        let look = if key < visited {
            Look::Solid(Token::Orange)
        } else if key == requested_key {
            Look::Solid(Token::Blue)
        } else {
            Look::Plain
        };
        draw_tile(sketch, cell, look);
    }
    sketch.label(Text::name("memory").over(Text::soft("all keys")), Place::below(area));
}

/// A timeline with Redis at the top (depth 0) and the client at the bottom (depth 1). Each round
/// trip is an arrow up and an arrow down, with a dot for each command.
pub fn draw_pipeline(sketch: &mut Sketch, body: Area, lab: &Lab) -> PointedNote {
    let [field, bar] = body
        .rows(0.0, [Track::rest(), Track::fixed(PILL_HEIGHT * sketch.em + sketch.space.medium)]);
    let (actors, lanes) = field.split_left(ACTOR_WIDTH * sketch.em);
    let redis = actors.top_part(actors.w).scaled(0.9);
    let client = actors.bottom_part(actors.w).scaled(0.7);
    let lanes = lanes.padded(sketch.space.medium, actors.w / 2.0);
    sketch.person(client.middle(), client.h, Token::Soft);
    sketch.label(Text::name("client"), Place::below(client));
    sketch.hit_area(redis, THREAD, "The thread");
    sketch.gear(redis.middle(), redis.w / 2.0, 0.0, Look::Tinted(Token::Blue));
    sketch.label(Text::name("Redis"), Place::below(redis));

    let now = lab.pipeline_time();
    let dot = DOT_RADIUS * sketch.em;
    let at = |time: u32, depth: f32| lanes.point(time as f32 / lab.pipeline_window() as f32, depth);
    for depth in [0.0, 1.0] {
        sketch.line(
            lanes.point(0.0, depth),
            lanes.point(1.0, depth),
            Style::line(Token::Soft, THIN),
        );
    }

    let one_way = ROUND_TRIP / 2;
    let trips = lab.trips();
    for trip in &trips {
        for (leaves, depth, ink) in
            [(trip.leaves, 1.0, Token::Blue), (trip.returns - one_way, 0.0, Token::Green)]
        {
            let Some(travelled) = now.checked_sub(leaves) else { continue };
            let from = at(leaves, depth);
            let to = from.along(
                at(leaves + one_way, 1.0 - depth),
                travelled.min(one_way) as f32 / one_way as f32,
            );
            sketch.arrow(from, to, Style::line(ink, MEDIUM));
            sketch.dots(
                (1..=trip.commands)
                    .map(|index| from.along(to, index as f32 / (trip.commands + 1) as f32)),
                dot,
                ink,
            );
        }
        if now >= trip.leaves + one_way {
            let work = Area::between(
                at(trip.leaves + one_way, 0.0).up(sketch.em),
                at(trip.returns - one_way, 0.0),
            );
            draw_tile(sketch, work.padded(-THIN, 0.0), Look::Solid(Token::Orange));
        }
    }

    let legend = Text::name("commands go up,")
        .ink(Token::Blue)
        .then(Text::name("replies down").ink(Token::Green));
    sketch.label(legend, Place::below(lanes));
    let done = count(trips.iter().filter(|trip| trip.returns <= now).count(), "round trip");
    let total = Text::name(&format!("{done}: {}", milliseconds(now.into())));
    sketch.meter(
        lanes.in_row(bar).top_part(dot),
        now as f32 / lab.pipeline_window() as f32,
        Token::Ink,
    );
    sketch.label(total, Place::aligned_in(lanes.in_row(bar), 0.0, 1.0));

    if lab.tick == FRAMES && now < lab.pipeline_window() {
        let saved = Area::between(at(now, 0.0), lanes.bottom_right());
        sketch.rect(saved, 0.0, Style::filled(tint(Token::Green)));
        sketch.arrow(saved.right_middle(), saved.left_middle(), Style::line(Token::Green, MEDIUM));
        let words = format!("{} saved", milliseconds((lab.pipeline_window() - now).into()));
        sketch.label(
            Text::name(&words).scaled(1.6).ink(Token::Green).shrinking(),
            Place::above(saved.middle()).within(saved.w),
        );
    }

    if now < one_way {
        return None;
    }
    let note = "Redis works only for an instant. The rest is travel on the network.";
    Some((note.into(), at(one_way, 0.0).up(sketch.em)))
}
