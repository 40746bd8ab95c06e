//! Draws a server as a gear that turns while it works, with its current attempts (*jobs*) inside. A
//! tray beside it collects the responses that came too late for anybody to read.

use super::{Lane, attempts};
use crate::actions;
use draw::motion::between;
use draw::scene::Token;
use explainer::words::{number, quantity, seconds};
use flow::{Health, Station};
use sim::SECOND;
use sketch::sizes::DOT_RADIUS;
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, Track, faded, tint};

/// The size of a gear with its halo, as a multiple of the gear's.
pub const WITH_HALO: f32 = 1.1;
/// The share of a gear's radius that holds its jobs.
const HUB: f32 = 0.74;

/// Draws a server that fills the square `gear`.
pub fn draw(sketch: &mut Sketch, gear: Area, lane: Lane, index: usize) {
    let Some(station) = lane.system.stations.get(index) else { return };
    let centre = gear.middle();
    let radius = gear.w / 2.0;
    sketch.hit_area(gear, flow::Place::Station(index).subject(), &lane.system.station_name(index));
    if let Some((_, hue)) = lane.system.fault(index) {
        sketch.circle(centre, WITH_HALO * radius, Style::filled(tint(hue)));
    }

    let look = match station.health {
        Health::Down => Look::Down,
        Health::Failing => Look::Tinted(Token::Red),
        Health::Up => Look::Plain,
    };
    sketch.gear(centre, radius, turns(lane, station), look);
    match station.health {
        Health::Down => {}
        Health::Failing => sketch.cross(centre, radius / 3.0),
        Health::Up => draw_jobs(sketch, centre, HUB * radius, lane, station),
    }
    if lane.now() < lane.system.stalled_until {
        sketch.pause_badge(gear.point(0.86, 0.84), (radius / 4.0).min(sketch.em));
    }
    let stall = actions::stall(lane.system);
    sketch.action_button(gear.scaled(0.5), &stall.label, &stall.act);
}

/// The gear's angle, in turns. It has ten teeth, so the animation repeats after a tenth of a turn.
fn turns(lane: Lane, station: &Station) -> f32 {
    let is_working = station.load() > 0 && lane.now() >= lane.system.stalled_until;
    let period = SECOND * u64::from(station.slow) / 2;
    if is_working { 0.1 * between(lane.now() % period, 0, period) } else { 0.0 }
}

/// The slots, in a square grid inside a circle. The ring around a job shows how much of it is done.
fn draw_jobs(sketch: &mut Sketch, centre: Point, radius: f32, lane: Lane, station: &Station) {
    const MIN_SIZE_WITH_RING: Em = Em(1.95);
    /// Radii, as shares of a cell.
    const SLOT: f32 = 0.47;
    const JOB: f32 = 0.42;
    const JOB_IN_RING: f32 = 0.34;
    let columns = (1..).find(|columns| columns * columns >= station.slots()).unwrap_or(1);
    let rows = station.slots().div_ceil(columns);

    // The largest cells whose diagonal row still fits into the circle.
    let cell = 2.0 * radius / (1.0 + std::f32::consts::SQRT_2 * (columns - 1) as f32);
    let offset = |index: usize, count: usize| cell * (index as f32 - (count - 1) as f32 / 2.0);
    let place =
        |slot: usize| centre.moved(offset(slot % columns, columns), offset(slot / columns, rows));
    sketch.dots((0..station.slots()).map(place), SLOT * cell, Token::Card);

    let has_rings = cell >= MIN_SIZE_WITH_RING * sketch.em;
    let mut jobs = Vec::new();
    for (slot, job) in station.jobs().iter().enumerate() {
        let Some(job) = job else { continue };
        if has_rings {
            let done = between(lane.now().max(lane.system.stalled_until), job.began, job.ends);
            let colour =
                if lane.system.is_awaited(&job.request) { Token::Green } else { Token::Red };
            sketch.timer_ring(place(slot), SLOT * cell, done, colour);
        }
        jobs.push((place(slot), job.request));
    }
    attempts::draw(sketch, lane, &jobs, cell * if has_rings { JOB_IN_RING } else { JOB });
}

/// A server's name, over its fault or its capacity.
pub fn label(lane: Lane, index: usize) -> Text {
    let system = lane.system;
    let name = Text::name(&system.station_name(index)).shrinking();
    let Some((fault, hue)) = system.fault(index) else {
        let capacity = quantity(lane.calls.settings.server_capacity());
        let can_do =
            Text::soft(&format!("can do {capacity} a second")).or(&format!("can do {capacity}/s"));
        return name.over(can_do.or(&format!("{capacity}/s")));
    };
    let is_up = system.stations.get(index).is_some_and(|station| station.health == Health::Up);
    let state = if is_up && lane.now() < system.stalled_until {
        Text::name(&format!("stalled, {} left", seconds(system.stalled_until - lane.now())))
            .or("stalled")
    } else if lane.calls.records.out_of_memory.get(index).is_some_and(Option::is_some) {
        Text::name("out of memory").or(&fault)
    } else {
        Text::name(&fault).or(fault_word(lane, index))
    };
    name.over(state.small().ink(hue))
}

/// A server's name, or its letter and its fault, for a low row.
pub fn label_in_one_line(lane: Lane, index: usize) -> Text {
    let letter = flow::Place::letter(index);
    let text = match lane.system.fault(index) {
        Some((fault, hue)) => Text::name(&format!("{letter} {fault}"))
            .or(&format!("{letter} {}", fault_word(lane, index)))
            .ink(hue),
        None => Text::name(&lane.system.station_name(index)).or(&letter.to_string()),
    };
    text.small()
}

/// The fault of a faulty server, in one word.
fn fault_word(lane: Lane, index: usize) -> &'static str {
    match lane.system.stations.get(index).map(|station| station.health) {
        Some(Health::Down) | None => "down",
        Some(Health::Failing) => "fails",
        Some(Health::Up) if lane.system.now < lane.system.stalled_until => "stalls",
        Some(Health::Up) => "slow",
    }
}

/// The tray of answers that came too late, or of attempts that were skipped for their deadline. Its
/// label is under it.
pub fn draw_tray(sketch: &mut Sketch, area: Area, lane: Lane) {
    const LEAST_CAPACITY: usize = 200;
    const MAX_ATTEMPT_RADIUS: Em = Em(1.1);
    let discarded_in = |lane: Lane<'_>| {
        let records = &lane.calls.records;
        if lane.system.honours_deadlines { records.skipped.count } else { records.wasted.count }
    };
    let count = number(discarded_in(lane));
    let (long, short) = if lane.system.honours_deadlines {
        (format!("{count} skipped as too late"), format!("{count} skipped"))
    } else if discarded_in(lane) == 1 {
        ("1 response that nobody reads".into(), "1 wasted".into())
    } else {
        (format!("{count} responses that nobody reads"), format!("{count} wasted"))
    };

    let [tray, label] = area.rows(sketch.space.tiny, [Track::rest(), sketch.lines(1)]);
    sketch.tray(tray);
    sketch.label(Text::soft(&long).or(&short), Place::inside(label));
    // The walls of a tray slope.
    let inside = tray.padded(tray.h / 5.0, 0.0).inset(sketch.space.tiny);
    if !lane.has_names() {
        let most = lane.each().map(discarded_in).fold(LEAST_CAPACITY, usize::max);
        return sketch.pile(
            inside,
            discarded_in(lane),
            most,
            DOT_RADIUS * sketch.em,
            faded(Token::Soft),
        );
    }
    let records = &lane.calls.records;
    let latest = if lane.system.honours_deadlines {
        &records.skipped.latest
    } else {
        &records.wasted.latest
    };
    let radius = (inside.h / 2.0).min(MAX_ATTEMPT_RADIUS * sketch.em).max(1.0);
    let room = (inside.w / (2.0 * radius + sketch.space.tiny)) as usize;
    let shown = latest.iter().skip(latest.len().saturating_sub(room)).enumerate();
    let place = |index: usize| inside.column(index, room).bottom_middle().up(radius);
    let places: Vec<_> = shown.map(|(index, request)| (place(index), *request)).collect();
    attempts::draw(sketch, lane, &places, radius);
}
