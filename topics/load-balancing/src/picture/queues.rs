//! Draws the requests at the servers: on their way, waiting, being worked on, and failed.
//!
//! If each server has a row, its queue is a line of dots that grows to the left, and a dot's area
//! is the request's work. If each has a column, the queue is a stack of plates. A health probe is a
//! heart, and a request in progress (a *job*) is a shrinking pie.

use super::clients::MOST_SINGLE_REQUESTS;
use super::lane::Lane;
use super::layout::{Form, ServerPlaces};
use draw::motion::{between, ease};
use draw::scene::Token;
use explainer::grouped;
use flow::{Health, Job, Pattern, Request, RequestKind};
use sim::{MS, Micros, SECOND};
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM};
use sketch::{Area, Path, Place, Point, Sketch, Style, Text, WIRE, hue};
use std::ops::Range;

/// How long a request is shown on its way, after it has reached its server.
const TRAVEL: Micros = 220 * MS;
const ERROR_SHOWN: Micros = 900 * MS;
/// A longer queue in a row is drawn as a mass of equal dots.
const MOST_IN_LINE: usize = 24;
const MOST_JOBS_DRAWN: usize = 9;
/// Between two requests, in pixels.
const GAP: f32 = 2.0;
/// The share of its room that the largest request fills.
pub const FILL: f32 = 0.88;
/// The radius of a probe, as a share of the largest request's radius.
const PROBE: f32 = 0.6;

/// The mark for the length of a queue at the last report.
pub fn reported_style() -> Style {
    Style::line(Token::Ink, MEDIUM)
}

pub fn draw(sketch: &mut Sketch, lane: &Lane) {
    for (server, places) in lane.plan.server_places.iter().enumerate() {
        match lane.plan.form {
            Form::Rows => draw_line(sketch, lane, server, places),
            Form::Columns { .. } => draw_stack(sketch, lane, server, places),
        }
        draw_jobs(sketch, lane, server, places);
    }
    if lane.plan.form != Form::Rows && lane.report_age().is_none() {
        draw_record(sketch, lane);
    }
}

/// The point of a server's queue that a note's line reaches without running through the queue.
pub fn tail(lane: &Lane, server: usize) -> Point {
    let places = &lane.plan.server_places[server];
    match lane.plan.form {
        Form::Rows if server == 0 && lane.plan.is_note_above => places.job_area.top_middle(),
        Form::Rows => places.card.right_middle(),
        Form::Columns { .. } if lane.plan.is_note_above => {
            filled_area(lane, places, lane.system.stations[server].queue.len()).top_middle()
        }
        Form::Columns { .. } => places.card.bottom_middle(),
    }
}

/// The part of a row's waiting room that its queue leaves free.
pub fn free_room(lane: &Lane, server: usize) -> Area {
    let room = lane.plan.server_places[server].waiting_room;
    let is_mass = lane.system.stations[server].queue.len() > MOST_IN_LINE;
    room.split_right(if is_mass { room.w } else { line_length(lane, server, room) + GAP }).0
}

fn radius_in(lane: &Lane, request: &Request, room: Area) -> f32 {
    let largest = FILL * room.shorter_side() / 2.0;
    if request.kind == RequestKind::Internal {
        PROBE * largest
    } else {
        lane.radius_of(request.work, largest)
    }
}

fn line_length(lane: &Lane, server: usize, room: Area) -> f32 {
    lane.system.stations[server]
        .queue
        .iter()
        .map(|request| 2.0 * radius_in(lane, request, room) + GAP)
        .sum()
}

/// Draws a request on its way to its place if it has only just arrived, and returns whether it did.
fn draw_traveller(
    sketch: &mut Sketch,
    lane: &Lane,
    server: usize,
    request: &Request,
    place: Point,
    radius: f32,
) -> bool {
    let settings = &lane.pool.settings;
    // Of evenly spaced requests, one is in its place before the next leaves the balancer.
    let gap =
        if settings.pattern == Pattern::Steady { SECOND / settings.rate.max(1) } else { SECOND };
    let arrives = request.born + TRAVEL.min(request.work * 2 / 3).min(gap * 9 / 10);
    if lane.now() >= arrives
        || settings.rate > MOST_SINGLE_REQUESTS
        || request.kind == RequestKind::Internal
    {
        return false;
    }

    let way = match lane.plan.form {
        Form::Rows if settings.keeps_connections() => {
            Path::at(lane.plan.server_places[server].entrance)
        }
        _ => lane.route(lane.pool.balancer_of(request.user.into()), server),
    };
    let at = way.line_to(place).point_at(ease(between(lane.now(), request.born, arrives)));
    draw_request(sketch, sketch.disc_inside(at, radius), radius, server);
    true
}

fn draw_request(sketch: &mut Sketch, at: Point, radius: f32, server: usize) {
    sketch.circle(at, radius, Style::filled(hue(server)).outlined(Token::Card, HAIRLINE));
}

/// A queue in a row. If it is longer than its track, its requests are packed into several lines.
fn draw_line(sketch: &mut Sketch, lane: &Lane, server: usize, places: &ServerPlaces) {
    let room = places.waiting_room;
    let queue = &lane.system.stations[server].queue;
    if queue.len() > MOST_IN_LINE {
        return draw_mass(sketch, room, queue.len(), hue(server));
    }

    let is_packed = line_length(lane, server, room) > room.w;
    let grid = room.inset(GAP).packed(queue.len().max(1), 1.0, 0.0);
    let abreast = grid.rows.max(1);
    let mut free = room.split_right(GAP).0;
    for (index, request) in queue.iter().enumerate() {
        let radius = radius_in(lane, request, room);
        let (rest, in_line) = free.split_right(2.0 * radius + GAP);
        free = rest;
        let cell = if is_packed {
            grid.at(grid.columns.saturating_sub(1 + index / abreast), index % abreast)
        } else {
            in_line
        };
        let place = cell.middle();
        let radius = radius.min((cell.shorter_side() - GAP).max(GAP) / 2.0);
        if request.kind == RequestKind::Internal {
            sketch.heart(place, radius);
            if queue.len() == 1 {
                sketch.label(
                    Text::soft("probe").optional(),
                    Place::right_in(free.split_right(GAP).0),
                );
            }
        } else if !draw_traveller(sketch, lane, server, request, place, radius) {
            draw_request(sketch, place, radius, server);
        }
    }
}

/// Fills a track with a dot for each request, in as few rows as they need, or with colour if the
/// dots are too small.
fn draw_mass(sketch: &mut Sketch, room: Area, count: usize, colour: Token) {
    const MIN_STEP_PX: f32 = 2.5;
    let room = room.inset(GAP);
    let rows = ((count as f32 * room.h / room.w.max(1.0)).sqrt().ceil() as usize).max(2);
    let columns = count.div_ceil(rows);
    let step = (room.h / rows as f32).min(room.w / columns as f32);
    if step < MIN_STEP_PX {
        return sketch.rect(room, GAP, Style::filled(colour));
    }

    // The dots fill one column after the other, from the right.
    let place = |index: usize| {
        room.point(
            1.0 - ((index / rows) as f32 + 0.5) / columns as f32,
            ((index % rows) as f32 + 0.5) / rows as f32,
        )
    };
    sketch.dots((0..count).map(place), FILL * step / 2.0, colour);
}

/// The part of a column that a queue of this length fills. All columns have one scale, which grows
/// in steps.
fn filled_area(lane: &Lane, places: &ServerPlaces, length: usize) -> Area {
    const CAPACITIES: [usize; 7] = [12, 24, 50, 100, 200, 500, 1_000];
    let capacity = CAPACITIES
        .into_iter()
        .find(|capacity| *capacity >= lane.longest_queue)
        .unwrap_or(lane.longest_queue);
    places.track.bottom_part(places.track.h * length as f32 / capacity as f32)
}

/// A queue in a column: equally thick plates, each as wide as its work, so that the height is the
/// queue's length.
fn draw_stack(sketch: &mut Sketch, lane: &Lane, server: usize, places: &ServerPlaces) {
    const THINNEST_PLATE_PX: f32 = 4.0;
    /// The shares of the column's width for a request without work, and for the largest ones.
    const PLATE_WIDTHS: Range<f32> = 0.28..0.94;
    const PLATE_GROWTH: f32 = 1.2;
    let track = places.track;
    let station = &lane.system.stations[server];
    let thickness = filled_area(lane, places, 1).h;
    let style = Style::filled(hue(server));
    if thickness >= THINNEST_PLATE_PX {
        for (index, request) in
            station.queue.iter().enumerate().take((track.h / thickness) as usize + 1)
        {
            let cell = filled_area(lane, places, index + 1).top_part(thickness);
            let width = (PLATE_WIDTHS.start + PLATE_GROWTH * lane.share_of(request.work))
                .min(PLATE_WIDTHS.end);
            let radius = (track.w / 5.0).min(MARK_ARM * sketch.em);
            if request.kind == RequestKind::Internal {
                sketch.heart(cell.middle(), PROBE * thickness.min(track.w / 2.0));
            } else if !draw_traveller(sketch, lane, server, request, cell.middle(), radius) {
                let plate = Area::around(cell.middle(), width * track.w, FILL * thickness - 0.5);
                sketch.rect(plate, DOT_RADIUS * sketch.em, style);
            }
        }
    } else if !station.queue.is_empty() {
        let bar = filled_area(lane, places, station.queue.len()).narrowed_to(FILL * track.w);
        sketch.rect(bar, CELL_CORNER * sketch.em, style);
    }

    if lane.marks_report(server) {
        let open = lane.pool.balancers[0].known[server].connections.max(0) as usize;
        let reported = filled_area(lane, places, open.saturating_sub(station.slots()));
        sketch.line(reported.top_left(), reported.top_right(), reported_style());
    }
}

/// A dashed line across the columns, at the length of the longest queue so far.
fn draw_record(sketch: &mut Sketch, lane: &Lane) {
    let (Some(first), Some(last)) =
        (lane.plan.server_places.first(), lane.plan.server_places.last())
    else {
        return;
    };
    let longest = lane.pool.longest_queue;
    if longest == 0 {
        return;
    }
    let tracks = first.track.union(last.track);
    let (above, record) = tracks.split_bottom(filled_area(lane, first, longest).h);
    sketch.line(record.top_left(), record.top_right(), Style::line(Token::Ink, HAIRLINE).dashed());
    let number = grouped(longest as i64);
    let text = Text::new(&format!("longest queue so far: {number}"))
        .or(&format!("longest: {number}"))
        .small();
    let line = LINE_HEIGHT * sketch.em;
    let words = |row: Area| Place::left_in(row.padded(GAP, 0.0).left_part(row.w / 2.0));
    if above.h >= sketch.em {
        sketch.label(text, words(above.bottom_part(line)));
    } else {
        sketch.label(text.on_patch(), words(record.top_part(line).moved(0.0, GAP)));
    }
}

fn draw_jobs(sketch: &mut Sketch, lane: &Lane, server: usize, places: &ServerPlaces) {
    let station = &lane.system.stations[server];
    let jobs = station.jobs();
    if places.job_area.is_empty() {
        return;
    }
    let job_area = places.job_area.inset(GAP);
    if jobs.len() > MOST_JOBS_DRAWN {
        let busy = jobs.iter().flatten().count();
        return sketch.pile(job_area, busy, jobs.len(), DOT_RADIUS * sketch.em, hue(server));
    }

    let has_one_slot = jobs.len() == 1;
    for (job, cell) in jobs.iter().zip(job_area.packed(jobs.len(), 1.0, 0.0).cells()) {
        let centre = cell.middle();
        let largest = FILL * cell.shorter_side() / 2.0;
        match job {
            Some(job) if job.request.kind == RequestKind::Internal => {
                sketch.heart(centre, PROBE * largest)
            }
            Some(job) => {
                let radius =
                    if has_one_slot { lane.radius_of(job.request.work, largest) } else { largest };
                if !draw_traveller(sketch, lane, server, &job.request, centre, radius) {
                    draw_job(sketch, lane.now(), job, centre, radius, hue(server));
                }
            }
            None if !has_one_slot => {
                sketch.circle(centre, largest, Style::line(WIRE, HAIRLINE).dashed())
            }
            None if station.health == Health::Up => {
                sketch.label(Text::soft("idle").optional(), Place::at(centre).within(cell.w - GAP));
            }
            None => {}
        }
    }
}

/// A request in work, as a pie of what is left to do.
fn draw_job(
    sketch: &mut Sketch,
    now: Micros,
    job: &Job,
    centre: Point,
    radius: f32,
    colour: Token,
) {
    sketch.sector(centre, 0.0..radius, between(now, job.began, job.ends)..1.0, colour.into());
    sketch.circle(centre, radius, Style::line(colour, HAIRLINE));
}

/// Each error that a server has just returned is a cross that travels back through `room`.
pub fn draw_errors(sketch: &mut Sketch, lane: &Lane, server: usize, room: Area) {
    const MOST: usize = 12;
    let arm = (room.shorter_side() / 4.0)
        .min(room.w.max(room.h) / (2 * MOST) as f32)
        .min(MARK_ARM * sketch.em);
    let way = room.inset(2.0 * arm);
    let [from, to] = match lane.plan.form {
        Form::Rows => [way.right_middle(), way.left_middle()],
        Form::Columns { .. } => [way.bottom_middle(), way.top_middle()],
    };
    let recent = lane.system.hops.iter().rev().take_while(|hop| hop.at + ERROR_SHOWN > lane.now());

    // A hop that goes nowhere is a request that has ended there.
    let errors =
        recent.filter(|hop| hop.from == hop.to && hop.request.kind != RequestKind::Internal);
    for hop in errors.take(MOST).filter(|hop| hop.to == flow::Place::Station(server)) {
        sketch.cross(from.along(to, between(lane.now(), hop.at, hop.at + ERROR_SHOWN)), arm);
    }
}
