//! Draws the chart below the map. Each of the latest requests of named users (a *trip*) is a bar,
//! divided into its phases. After a traffic spike, the chart instead shows the longest wait, or a
//! funnel of how many requests have reached the origin.

use crate::site::{self, EDGE_ROUND_TRIP, SHIELD_ROUND_TRIP};
use crate::world::{Phase, Trip, World};
use draw::scene::Token;
use explainer::words::milliseconds;
use sim::Micros;
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, HAIRLINE, PILL_HEIGHT};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, TimeScale, Track};

const TIME_WIDTH: Em = Em(5.5);
const MOST_DOTS: u32 = 400;
const MOST_ROWS: usize = 2;
/// The room behind the longest bar, for its time and its source.
const MAX_RESULT_WIDTH: Em = Em(8.0);
/// The width of the longest bar, as a multiple of that room, where room is short.
const BAR_TO_RESULT: f32 = 4.0;

/// A phase's colour, and its long and its short name.
pub fn appearance(phase: Phase) -> (Token, &'static str, &'static str) {
    match phase {
        Phase::Tcp => (Token::Blue, "connect (TCP)", "connect"),
        Phase::Tls => (Token::Pink, "encrypt (TLS)", "encrypt"),
        Phase::Request => (Token::Green, "request (GET)", "GET"),
        Phase::Upstream => (Token::Orange, "to the origin", "there"),
        Phase::Working => (Token::Soft, "origin works", "work"),
    }
}

pub fn draw(sketch: &mut Sketch, world: &World, now: Micros, area: Area) {
    let has_crowd =
        world.settings.rate == 0 && (world.crowd_unanswered > 0 || world.totals.begun > 0);
    if has_crowd && world.trips.is_empty() && world.settings.has_edges() {
        return draw_longest_wait(sketch, world, area);
    }
    let count = world.trips.len().clamp(1, MOST_ROWS);
    let rows = area.grid(1, count, sketch.space.small);
    let trips = world.trips.iter().skip(world.trips.len().saturating_sub(count));

    // The scale fits the slowest path, so that it does not change while a request runs.
    let far = site::region(0).round_trip;
    let slowest_path = if world.settings.has_edges() {
        3 * EDGE_ROUND_TRIP + far + SHIELD_ROUND_TRIP
    } else {
        3 * far
    };
    let duration = |trip: &Trip| end_of(trip, now) - trip.visit.began;
    let span =
        trips.clone().map(duration).fold(slowest_path + world.settings.work.micros(), Micros::max);
    for (row, trip) in rows.cells().zip(trips) {
        draw_trip(sketch, row.flattened_to(PILL_HEIGHT * sketch.em), trip, now, span);
    }
}

/// How many have asked, and how many of their requests have reached the origin.
pub fn draw_funnel(sketch: &mut Sketch, world: &World, area: Area) {
    let asked = world.totals.begun;
    let reached = world.totals.origin_requests;
    // How far each side of the funnel moves in: the fewer get through, the narrower it becomes.
    let neck = 0.25 * (1.0 - (reached as f32 / asked.max(1) as f32).min(1.0));
    let upper =
        Path::at(area.top_left()).line_to(area.point(0.4, 0.0)).sweep_to(area.point(0.5, neck));
    let spout = upper
        .line_to(area.point(1.0, neck))
        .line_to(area.point(1.0, 1.0 - neck))
        .line_to(area.point(0.5, 1.0 - neck));
    sketch.path(
        &spout.sweep_to(area.point(0.4, 1.0)).line_to(area.bottom_left()).close(),
        Style::filled(Token::Wash),
    );

    // Each half has a block of dots, one for each request, and their number.
    let (mouth, spout) = area.split_left(0.47 * area.w);
    for (half, count, words) in [(mouth, asked, "requests"), (spout, reached, "at the origin")] {
        let (dots, rest) = half.inset(sketch.space.small).split_left(area.w / 5.0);
        let grid = dots.packed(asked.max(reached).clamp(1, MOST_DOTS) as usize, 1.0, 0.0);
        let cells = || grid.cells().take(count.min(MOST_DOTS) as usize);
        let used = cells().fold(grid.cell(0), Area::union);
        let radius = (grid.cell(0).shorter_side() / 2.5).min(DOT_RADIUS * sketch.em);
        let shift = |cell: Area| {
            cell.middle().moved(dots.right() - used.right(), dots.middle().y - used.middle().y)
        };
        sketch.dots(cells().map(shift), radius, Token::Ink);
        sketch.label(
            Text::name(&count.to_string()).then(Text::soft(words)),
            Place::right_of(rest.left_middle()),
        );
    }
}

/// The longest wait that has ended, under the time of one fetch from the farthest edge.
fn draw_longest_wait(sketch: &mut Sketch, world: &World, area: Area) {
    let fetch = site::region(0).round_trip + world.settings.work.micros();
    let longest = world.totals.longest_wait;
    let bars = [("one fetch", fetch, Token::Gold), ("longest wait", longest, Token::Ink)];
    let names = bars.map(|(name, ..)| Text::name(name).small());
    for (index, (name, time, colour)) in bars.into_iter().enumerate() {
        let row = area.row(index, bars.len()).flattened_to(PILL_HEIGHT * sketch.em);
        let tracks =
            [sketch.column_for(&names), Track::rest(), Track::fixed(TIME_WIDTH * sketch.em)];
        let [head, plot, _] = row.columns(sketch.space.small, tracks);
        sketch.label(Text::name(name).small(), Place::left_in(head));
        if time == 0 {
            sketch.label(Text::soft("no response yet"), Place::left_in(plot));
        } else {
            let bar = TimeScale { plot, from: 0, to: longest.max(2 * fetch) }.during(0, time, plot);
            sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(colour));
            sketch.label(Text::name(&milliseconds(time)).small(), Place::right_of(bar));
        }
    }
}

fn end_of(trip: &Trip, now: Micros) -> Micros {
    trip.outcome.map_or(now, |outcome| outcome.at).max(trip.visit.began)
}

fn draw_trip(sketch: &mut Sketch, row: Area, trip: &Trip, now: Micros, span: Micros) {
    let tracks = [
        Track::fixed(sketch.em),
        Track::share(BAR_TO_RESULT),
        Track::rest().at_most(MAX_RESULT_WIDTH * sketch.em),
    ];
    let [name, plot, _] = row.columns(sketch.space.small, tracks);
    sketch.label(Text::name(site::user_name(trip.visit.user)).small(), Place::left_in(name));

    let scale = TimeScale { plot, from: trip.visit.began, to: trip.visit.began + span };
    let end = end_of(trip, now);
    let ends = trip.phases.iter().skip(1).map(|(at, _)| *at).chain([end]);
    let mut is_returning = false;
    for ((from, phase), until) in trip.phases.iter().zip(ends).filter(|((from, _), _)| *from < end)
    {
        let bar = scale.during(*from, until.min(end), plot);
        let bar = Area { w: (bar.w - HAIRLINE).max(HAIRLINE), ..bar };
        let (colour, long, short) = appearance(*phase);
        let (long, short) = if is_returning { ("and back", "back") } else { (long, short) };
        is_returning |= *phase == Phase::Working;
        sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(colour));
        let text = Text::new(long).or(short).small().ink(colour.text_on()).optional();
        sketch.label(text, Place::inside(bar.padded(sketch.space.tiny, 0.0)));
    }
    if let Some(outcome) = trip.outcome {
        let source = Text::soft(outcome.source.wording().label).optional();
        let time = Text::name(&milliseconds(end - trip.visit.began)).small();
        let bar_end = scale.point(end, row);
        sketch.label(
            time.then(source),
            Place::right_of(bar_end).within(row.right() - bar_end.x - sketch.space.small),
        );
    }
}
