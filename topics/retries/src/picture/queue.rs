//! Draws the attempts that wait for a server, as dots in a pipe, and a line of text that counts
//! them.
//!
//! A long queue is packed several dots *abreast*. As in a marching column, a *file* is a line of
//! dots along the pipe, and a *rank* is a line across it. All servers and lanes (variants of the
//! system) use the same packing, so that their queues can be compared.

use super::Lane;
use super::attempts::{self, RETRY};
use super::pipe::{Course, Pipe};
use draw::motion::{between, ease, lerp};
use draw::scene::{Ink, Token};
use explainer::words::number;
use flow::{Request, RequestKind, TICK};
use sim::{MS, Micros};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, WIRE};

/// In a longer queue, one dot stands for several attempts.
const MOST_DOTS: usize = 600;
/// The share of a pipe's width that dots may take.
const INNER: f32 = 0.92;
const MIN_CELL_SIZE: f32 = 4.6;
const RIGHTWARDS: f32 = 0.25;
/// How long an attempt is shown moving to the place that it has taken.
const GLIDE: Micros = 300 * MS;

/// The colour of the part of a pipe that its queue has filled at its longest.
const PEAK_QUEUE_INK: Ink = Ink::with_alpha(Token::Soft, 34);

/// Whether the only queue has shrunk so much that its longest extent is worth a mark.
fn shows_longest(lane: Lane) -> bool {
    lane.system.stations.len() == 1
        && lane.calls.records.longest_queue > 4 * lane.system.queued() + 1
}

/// How many attempts a pipe must have room for. All lanes and servers agree, so that their queues
/// can be compared.
fn room_needed(lane: Lane) -> usize {
    const TICKS_REMEMBERED: usize = 100;
    /// A crowd's pipe has room for this many seconds of a retry storm, so that a storm is seen to
    /// fill it.
    const STORM_SECONDS: usize = 7;
    let needed = |lane: Lane| {
        let settings = &lane.calls.settings;
        let system = lane.system;

        // The longest queue of the recent past, so that the packing does not keep changing. A
        // tick's level is in hundredths.
        let first_tick = ((lane.now() / TICK) as usize).saturating_sub(TICKS_REMEMBERED);
        let levels = system.stats.ticks.from(first_tick.min(system.stats.ticks.len()));
        let recent =
            levels.map(|tick| tick.level as usize / 100).max().unwrap_or(0) / settings.servers;
        let longest =
            system.stations.iter().map(|station| station.queue.len()).fold(recent, usize::max);

        // The length that is to be expected from the settings.
        let storm =
            settings.rate as usize * (settings.retries + 1) * STORM_SECONDS / settings.servers;
        let can_storm = !lane.has_names()
            && !lane.is_manual()
            && !settings.timeout.is_zero()
            && settings.retry_budget.is_zero();
        let expected = if settings.fatal_queue_length > 0 {
            settings.fatal_queue_length + 1
        } else if can_storm {
            storm.min(MOST_DOTS)
        } else {
            0
        };
        longest.max(expected.min(5 * settings.queue_limit / 2))
    };
    lane.each().map(needed).fold(1, usize::max)
}

/// How attempts are packed into a pipe.
struct Packing {
    abreast: usize,
    attempts_per_dot: usize,
    /// The distance from one rank of dots to the next.
    step: f32,
    radius: f32,
}

impl Packing {
    fn new(attempts: usize, width: f32, length: f32) -> Packing {
        /// The distances between ranks, and a dot's radius, in cells.
        const MAX_STEP_LENGTH: f32 = 1.4;
        const MIN_STEP_LENGTH: f32 = 0.9;
        const RADIUS: f32 = 0.43;
        let inner = INNER * width;

        // How many dots fit into the pipe, if this many are side by side.
        let fit = |abreast: usize| {
            abreast * (length * abreast as f32 / (MIN_STEP_LENGTH * inner)) as usize
        };
        let most_abreast = ((inner / MIN_CELL_SIZE) as usize).max(1);
        let abreast = (1..most_abreast)
            .find(|abreast| fit(*abreast) >= attempts.min(MOST_DOTS))
            .unwrap_or(most_abreast);
        let attempts_per_dot = attempts.div_ceil(fit(abreast).clamp(1, MOST_DOTS));
        let ranks = attempts.div_ceil(attempts_per_dot * abreast).max(1);
        let step = (length / ranks as f32).min(MAX_STEP_LENGTH * inner);
        Packing { abreast, attempts_per_dot, step, radius: RADIUS * inner / abreast as f32 }
    }

    /// How far from the server this many attempts reach.
    fn reach(&self, attempts: usize) -> f32 {
        attempts.div_ceil(self.attempts_per_dot * self.abreast) as f32 * self.step
    }
}

/// Draws a server's queue. Returns the places of its first attempt and of its limit.
pub fn draw(sketch: &mut Sketch, pipe: Pipe, lane: Lane, server: usize) -> (Point, Option<Point>) {
    let width = pipe.width();
    let middle = pipe.course(0.0);
    let walls = [-0.5, 0.5].map(|side| pipe.course(side * width).path());
    sketch.path(&middle.path(), Style::line(Token::Wash, width));
    for wall in &walls {
        sketch.wire(wall);
    }
    sketch.chevron(
        pipe.mouth().right(sketch.em / 2.0),
        (width / 5.0).min(MARK_ARM * sketch.em),
        RIGHTWARDS,
        WIRE,
    );

    let packing = Packing::new(room_needed(lane), width, (middle.length() - width / 5.0).max(1.0));
    if shows_longest(lane) {
        let reach = packing.reach(lane.calls.records.longest_queue);
        sketch
            .path(&middle.path_within(reach), Style::line(PEAK_QUEUE_INK, width - 2.0 * HAIRLINE));
    }
    if lane.has_names() {
        draw_trace(sketch, &middle.path(), lane, server);
        name_hedged_attempt(sketch, pipe, lane, server);
    }
    attempts::draw(sketch, lane, &places(pipe, &packing, lane, server), packing.radius);
    let settings = &lane.calls.settings;

    // A mark at the lower of the queue's limits, if that limit is within the pipe.
    let shedding_limit = settings.sheds_load().then_some(settings.queue_limit);
    let memory_limit = (settings.fatal_queue_length > 0).then_some(settings.fatal_queue_length);
    let limit = shedding_limit.into_iter().chain(memory_limit).min();
    // After a bend, the inner file of dots reaches further than the middle one.
    let slack = if pipe.is_winding && packing.abreast > 1 { width / 2.0 } else { MEDIUM };
    let reach =
        limit.map(|limit| packing.reach(limit) + slack).filter(|reach| *reach < middle.length());
    if lane.calls.records.out_of_memory.get(server).is_some_and(Option::is_some) {
        draw_lost(sketch, pipe, &packing, settings.fatal_queue_length);
    }
    let limit =
        reach.map(|reach| draw_limit(sketch, middle.at(reach), middle.at(reach + 1.0), pipe, lane));
    (middle.at(packing.step / 2.0), limit)
}

/// A line for each file of dots.
fn courses(pipe: Pipe, packing: &Packing) -> Vec<Course> {
    let cell = INNER * pipe.width() / packing.abreast as f32;
    let aside = |file: usize| cell * (file as f32 - (packing.abreast - 1) as f32 / 2.0);
    (0..packing.abreast).map(|file| pipe.course(aside(file))).collect()
}

/// A cross for each attempt that was in the queue when its server ran out of memory.
fn draw_lost(sketch: &mut Sketch, pipe: Pipe, packing: &Packing, attempts: usize) {
    let courses = courses(pipe, packing);
    let dots = (0..attempts / packing.attempts_per_dot).zip(courses.iter().cycle());
    let places =
        dots.map(|(dot, course)| course.at(((dot / packing.abreast) as f32 + 0.5) * packing.step));
    let crosses =
        places.fold(Path::default(), |path, at| path.with_cross(at, packing.radius / 2.0));
    sketch.path(&crosses, Style::line(Token::Red, MEDIUM));
}

/// The places of the attempts that get a dot.
fn places(pipe: Pipe, packing: &Packing, lane: Lane, server: usize) -> Vec<(Point, Request)> {
    let Some(station) = lane.system.stations.get(server) else { return Vec::new() };
    let courses = courses(pipe, packing);
    let progress = |since: Micros| ease(between(lane.now(), since, since + GLIDE));
    let is_gliding = lane.has_names() && packing.abreast == 1;
    let began = station
        .jobs()
        .iter()
        .flatten()
        .map(|job| job.began)
        .filter(|began| *began <= lane.now())
        .max();
    // When the server takes an attempt, the others glide forward. `lag` is how many ranks they are
    // still behind.
    let lag = match began {
        Some(began) if is_gliding && began > lane.system.stalled_until => 1.0 - progress(began),
        _ => 0.0,
    };
    let dots = station
        .queue
        .iter()
        .step_by(packing.attempts_per_dot)
        .enumerate()
        .zip(courses.iter().cycle());
    let place = |((dot, request), course): ((usize, &Request), &Course)| {
        let mut pixels = ((dot / packing.abreast) as f32 + 0.5 + lag) * packing.step;
        // A new attempt glides in from the mouth.
        if is_gliding && let Some(arrived) = arrival(lane, request, server) {
            pixels = lerp(course.length(), pixels, progress(arrived));
        }
        (course.at(pixels), *request)
    };
    dots.map(place).collect()
}

/// When an attempt reached a server, if that was a moment ago.
fn arrival(lane: Lane, request: &Request, server: usize) -> Option<Micros> {
    let mut recent = lane.system.hops.iter().rev().take_while(|hop| hop.at + GLIDE > lane.now());
    recent
        .find(|hop| {
            hop.request.attempt == request.attempt && hop.to == flow::Place::Station(server)
        })
        .map(|hop| hop.at)
}

/// An attempt that did not have to wait leaves a fading line in the pipe.
fn draw_trace(sketch: &mut Sketch, route: &Path, lane: Lane, server: usize) {
    let mut jobs =
        lane.system.stations.get(server).into_iter().flat_map(|station| station.jobs()).flatten();
    if let Some((arrived, job)) =
        jobs.find_map(|job| Some((arrival(lane, &job.request, server)?, job)))
    {
        const FIRST_ALPHA: f32 = 200.0;
        let alpha = FIRST_ALPHA * (1.0 - between(lane.now(), arrived, arrived + GLIDE));
        sketch.path(
            route,
            Style::line(Ink::with_alpha(lane.colour(&job.request), alpha as u8), THICK),
        );
    }
}

/// Whether an attempt is the copy that hedging sends.
pub fn is_copy(request: &Request) -> bool {
    request.kind == RequestKind::Retry && request.retries == 0
}

/// Where clients hedge, an empty pipe says which attempt its server works on.
fn name_hedged_attempt(sketch: &mut Sketch, pipe: Pipe, lane: Lane, server: usize) {
    let Some(station) = lane.system.stations.get(server).filter(|station| station.queue.is_empty())
    else {
        return;
    };
    let [Some(job)] = station.jobs() else { return };
    let Some(client) = lane.client_name(&job.request) else { return };
    if pipe.is_winding || lane.each().all(|lane| lane.calls.settings.hedge_after.is_zero()) {
        return;
    }
    let colour = lane.colour(&job.request);
    let (kind, look) = if is_copy(&job.request) {
        ("copy", Look::Solid(colour))
    } else {
        ("request", Look::Tinted(colour))
    };
    sketch.arrow(pipe.mouth(), pipe.area.right_middle(), Style::line(colour, THICK));
    let tag = Text::tag(&format!("{client}’s {kind}"), look).or(kind).optional();
    sketch.label(tag, Place::at(pipe.area.middle()).within(pipe.area.w));
}

/// A bar across the pipe at `at`, where `before` is a pixel nearer to the mouth. Returns one of the
/// bar's ends.
fn draw_limit(sketch: &mut Sketch, at: Point, before: Point, pipe: Pipe, lane: Lane) -> Point {
    const BAR_WIDTH: f32 = 4.0;
    let settings = &lane.calls.settings;
    let shed = &lane.calls.records.shed;
    let [start, end] =
        [-0.25, 0.25].map(|turn| at.on_circle(pipe.width() / 2.0, at.turn_to(before) + turn));
    let row = pipe.area.in_row(Area::around(at, 0.0, pipe.width()));

    // Memory runs out before any attempt would be refused.
    if (1..=settings.queue_limit).contains(&settings.fatal_queue_length) {
        sketch.line(start, end, Style::line(Token::Red, MEDIUM).dashed());
        let full = format!("full at {}", settings.fatal_queue_length);
        let above =
            Point::new((at.x - pipe.width()).max(row.x), row.y - LINE_HEIGHT * sketch.em / 2.0);
        let text = Text::soft(&format!("memory is {full}")).or(&full).optional();
        sketch.label(text, Place::starting_at(above).within(row.right() - above.x));
        return start;
    }
    sketch.line(
        start,
        end,
        Style::line(if shed.is_recent(lane.now()) { Token::Red } else { Token::Ink }, BAR_WIDTH),
    );

    let limit = format!("limit {}", number(settings.queue_limit));
    let refused = number(shed.count) + " refused";
    let attempts =
        number(shed.count) + if shed.count == 1 { " attempt refused" } else { " attempts refused" };
    let text = if shed.count == 0 || settings.servers > 1 {
        Text::name(&limit)
    } else {
        Text::name(&format!("{attempts} at queue {limit}"))
            .or(&attempts)
            .or(&refused)
            .ink(Token::Red)
    };

    // The label is in the pipe, on the side from which attempts come.
    let (left, right) = row.split_left(at.x - row.x);
    let place = if before.x < at.x {
        let (_, past_chevron) = left.split_left(sketch.em);
        let (room, _) = past_chevron.split_right(sketch.space.medium);
        Place::right_in(room)
    } else {
        Place::left_in(right.padded(sketch.space.large, 0.0))
    };
    let is_in_bend = (before.y - at.y).abs() > (before.x - at.x).abs() / 2.0;
    let place = place.or(Place::above(row));
    let text = if is_in_bend { text.on_patch() } else { text };
    sketch.label(text.small(), place);
    start
}

/// One line that counts the attempts in the queues, each kind in its colour.
pub fn draw_counts(sketch: &mut Sketch, area: Area, lane: Lane) {
    const WIDTH_OF_TWO_COUNTS: Em = Em(16.0);
    let mut retries = 0;
    let mut abandoned = 0;
    for request in lane.system.stations.iter().flat_map(|station| &station.queue) {
        if !lane.system.is_awaited(request) {
            abandoned += 1;
        } else if request.kind == RequestKind::Retry {
            retries += 1;
        }
    }

    let counted = |count: usize, words: &str, ink: Token| {
        Text::name(&(number(count) + words)).small().ink(ink)
    };
    let queued = lane.system.queued();
    let text = if shows_longest(lane) {
        Text::soft(&format!("at most {} waited", number(lane.calls.records.longest_queue)))
    } else if queued == 0 {
        return;
    } else if abandoned == 0 {
        counted(queued, " queued", Token::Soft)
    } else if retries < 2 || lane.has_names() || area.w < WIDTH_OF_TWO_COUNTS * sketch.em {
        counted(abandoned, " abandoned", Token::Soft)
    } else {
        counted(abandoned, " abandoned,", Token::Soft).then(counted(retries, " retries", RETRY))
    };
    sketch.label(text, Place::left_in(area));
}
