//! The illustration above a request's waterfall, which shows where the request goes. Depending on
//! its steps, that is a grid of servers, a chain of machines with a cache, or a world map. The user
//! is at the left or in their city, and a one-line note is at the top.

use super::lens::{draw_server_badge, draw_traveller, draw_user_badge, round_trip};
use super::{Extra, Frame};
use crate::legs::{CALIFORNIA, Leg};
use crate::model::cities::{City, distance_km, light_ns};
use crate::model::read::Concurrency;
use crate::model::sample::Row;
use crate::model::show::{format_sampled_duration, part, time, two};
use crate::request_times::{median, p99};
use crate::subjects::step;
use crate::world::Setup;
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MARK_ARM, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, faded, tint};

const USER_SIZE: Em = Em(3.0);
const MAX_SERVER_SIZE: Em = Em(7.5);
const MOST_REPLICAS: usize = 3;
/// A chain of more steps than this is not drawn as machines.
const MAX_CHAIN_LENGTH: usize = 3;
/// Shuffles the servers, so that the slow ones are spread over the grid. It is a prime above the
/// number of drawn servers.
const STRIDE: usize = 137;
/// The part of the world that the map shows, in degrees.
const WEST: f32 = -176.0;
const NORTH: f32 = 82.0;
const MAP_WIDTH: f32 = 362.0;
const MAP_HEIGHT: f32 = 142.0;

pub enum Scenery<'a> {
    /// Copies of one step, with their times in a typical request.
    Servers(&'a Leg),
    /// Machines behind each other. A cache lets only its misses through to the next.
    Chain(Vec<&'a Leg>),
    /// Trips between cities.
    Map,
}

impl<'a> Scenery<'a> {
    /// The illustration that suits the request, if any does.
    pub fn of(setup: &'a Setup) -> Option<Scenery<'a>> {
        let legs = &setup.legs;
        let varies = setup.path.varies();
        if let Some(leg) = legs.iter().find(|leg| varies && leg.depth == 0 && leg.copies.is_some())
        {
            return Some(Scenery::Servers(leg));
        }
        if legs.iter().any(|leg| leg.route.is_some()) {
            return Some(Scenery::Map);
        }
        let chain = match legs.iter().position(|leg| leg.depth == 0 && leg.hit_ratio.is_some()) {
            // If only one step comes before the cache, it is drawn too. Otherwise the chain is the
            // cache and the step behind it.
            Some(1) => legs.get(..MAX_CHAIN_LENGTH)?,
            Some(cache) => legs.get(cache..=cache + 1)?,
            None if varies
                && setup.is_in_series()
                && legs.len() <= MAX_CHAIN_LENGTH
                && legs.iter().all(|leg| leg.depth == 0) =>
            {
                legs
            }
            None => return None,
        };
        Some(Scenery::Chain(chain.iter().collect()))
    }

    pub fn draw(&self, sketch: &mut Sketch, area: Area, frame: Frame) {
        let [band, area] = area.rows(sketch.space.large, [sketch.note_row(1), Track::rest()]);
        let note = match self {
            Scenery::Servers(leg) => draw_servers(sketch, area, frame, leg),
            Scenery::Chain(legs) => draw_chain(sketch, area, frame, legs),
            Scenery::Map => draw_map(sketch, area.fitted(MAP_WIDTH / MAP_HEIGHT), frame),
        };
        if let Some((text, target)) = note
            && !frame.is_places_only()
        {
            sketch.note(band, text, target);
        }
    }
}

/// A note, and what it points at.
type Note = Option<(Text, Point)>;

/// Draws the user at the left of an area. Returns the point from which their requests leave.
fn draw_user(sketch: &mut Sketch, area: Area) -> Point {
    let size = (USER_SIZE * sketch.em).min(area.h);
    sketch.person(area.left_middle().right(size / 2.0), size, Token::Blue);
    area.left_middle().right(size + sketch.space.small)
}

/// One server of a fan-out, whose replicas are drawn side by side.
struct Server {
    replicas: usize,
    fastest_replica: usize,
    /// How far that replica is filled with colour, from 0 to 1.
    fill: f32,
    has_answered: bool,
    /// Whether its response is the one that ends the request's wait.
    is_awaited: bool,
}

impl Server {
    fn draw(&self, sketch: &mut Sketch, rack: Area) {
        let (fill_ink, outline) = if self.is_awaited {
            (Token::Orange.into(), Token::Orange)
        } else {
            (faded(Token::Blue), Token::Soft)
        };
        sketch.rect(rack, 2.0, Style::filled(Token::Card));
        for replica in 0..self.replicas {
            let unit = rack.column(replica, self.replicas);
            if replica == self.fastest_replica {
                sketch.rect(unit.bottom_part(unit.h * self.fill), 2.0, Style::filled(fill_ink));
            } else {
                // Nobody waits for a slower replica.
                sketch.rect(unit, 2.0, Style::filled(Token::Wash));
            }
            sketch.rect(unit, 2.0, Style::line(faded(outline), HAIRLINE));

            // A large server has a status light and a slot.
            if unit.shorter_side() > sketch.em {
                let light =
                    Style::filled(if self.has_answered { Token::Green } else { Token::Line });
                sketch.circle(unit.point(0.22, 0.22), 0.06 * unit.shorter_side(), light);
                let slot = Style::line(faded(Token::Soft), HAIRLINE);
                sketch.line(unit.point(0.45, 0.22), unit.point(0.82, 0.22), slot);
            }
        }
    }
}

/// Draws a fan-out: the user, wired to a grid of servers. Each fills up until it responds.
fn draw_servers(sketch: &mut Sketch, area: Area, frame: Frame, leg: &Leg) -> Note {
    let setup = &frame.world.setup;
    let copies = leg.copies.as_ref()?;

    // A parallel step inside the fan-out asks the replicas of each server.
    let inner = setup
        .legs
        .iter()
        .find(|next| next.line > leg.line)
        .filter(|next| next.depth > 0 && next.is_parallel());
    let replicas = inner.map_or(1, |inner| inner.count as usize);
    let drawn = copies.ns.len();
    let drawn_replicas = replicas.min(MOST_REPLICAS);
    let awaited = *copies.ns.get(copies.need - 1)?;

    // A server is full at the slowest time, or at the budget if the budget is not far beyond that
    // time.
    let full_at = copies
        .ns
        .last()?
        .max(setup.path.budget.map_or(0.0, |(budget, _)| budget).min(4.0 * awaited))
        .max(1.0);
    let now = frame.progress().map_or(f64::MAX, |share| awaited * f64::from(share));

    let [area, caption] = area.rows(sketch.space.tiny, [Track::rest(), sketch.lines(1)]);
    let start = draw_user(sketch, area);
    let servers_area = area.right_part(0.8 * area.w);
    sketch.hit_area(servers_area, step(leg.line), &leg.label);
    let rows = ((drawn as f32 / 4.0).sqrt().round() as usize).max(2);
    let grid = servers_area.grid(drawn.div_ceil(rows), rows, sketch.space.small);
    let rack_at = |slot: usize| {
        let cell = grid.at(slot / rows, slot % rows);
        cell.narrowed_to(1.2 * cell.h * drawn_replicas as f32)
    };

    for row in 0..rows {
        let wire = Path::at(start).sweep_to(grid.at(0, row).left_middle());
        let last = (row..drawn).step_by(rows).next_back().unwrap_or(row);
        sketch
            .path(&wire.line_to(rack_at(last).middle()), Style::line(faded(Token::Blue), HAIRLINE));
    }

    let mut target = start;
    for (rank, ns) in copies.ns.iter().enumerate() {
        // The slots are shuffled, but the awaited server gets the middle of the top row, where the
        // note can reach it.
        let top_middle_slot = drawn / rows / 2 * rows;
        // Adding `drawn` keeps this positive, and drops out in the remainder below.
        let ranks_after_awaited = rank + 1 + drawn - copies.need;
        let rack = rack_at((ranks_after_awaited * STRIDE + top_middle_slot) % drawn);
        let is_awaited = rank + 1 == copies.need;
        let server = Server {
            replicas: drawn_replicas,
            fastest_replica: rank % drawn_replicas,
            fill: (ns.min(now) / full_at) as f32,
            has_answered: *ns <= now,
            is_awaited,
        };
        server.draw(sketch, rack);
        if is_awaited {
            target = rack.top_middle();
        }
    }
    let subset = if leg.count as usize > drawn { number(drawn) + " of " } else { String::new() };
    let name = subset
        + &count(leg.count, "server")
        + &if replicas > 1 { format!(" × {}", count(replicas, "replica")) } else { String::new() };
    let key = if replicas > 1 {
        Text::soft("grey: the slower one, not needed").or("grey: not needed")
    } else {
        Text::soft("the fuller, the later its response").or("fuller is slower")
    };
    let name = if leg.is_renamed() {
        Text::name(&format!("{}: {name}", leg.label)).or(&name)
    } else {
        Text::name(&name)
    };
    sketch.label(name.then(key.optional()), Place::inside(servers_area.in_row(caption)));

    if replicas > 1
        && inner.is_some_and(|inner| {
            matches!(inner.concurrency, Concurrency::Parallel { need: Some(1), .. })
        })
    {
        return Some((Text::note("Among replicas, the first response counts."), target));
    }
    let which = match copies.need {
        need if need == drawn => "the slowest.".into(),
        1 => "the fastest.".into(),
        _ => format!("enough responses: {}.", format_sampled_duration(awaited)),
    };
    Some((Text::note(&format!("The user waits for {which}")), target))
}

/// Draws machines from left to right, joined by roads with a dot for each of a hundred requests. A
/// cache narrows the road behind it to its misses.
fn draw_chain(sketch: &mut Sketch, area: Area, frame: Frame, legs: &[&Leg]) -> Note {
    /// The width of the road on which all requests travel, as a share of a machine's height.
    const MAX_ROAD_WIDTH: f32 = 0.5;
    const DOTS_PER_LANE: usize = 20;
    let width_in_servers = 2.0 + 2.5 * legs.len() as f32;
    let area = area.narrowed_to(MAX_SERVER_SIZE * sketch.em * width_in_servers);
    let [row, names] = area.rows(
        sketch.space.small,
        [Track::rest().at_most(MAX_SERVER_SIZE * sketch.em), sketch.lines(2)],
    );
    let mut start = draw_user(sketch, row);
    let machines = row.right_part(0.8 * row.w);
    let outcome = frame.world.setup.outcome();

    // The share of requests that get this far.
    let mut share = 1.0;
    let mut note = None;
    for (index, leg) in legs.iter().enumerate() {
        let column = machines.column(index, legs.len());
        let machine = column.narrowed_to(row.h.min(column.w / 2.0));
        let colour = if leg.depth > 0 { Token::Orange } else { Token::Blue };
        let end = machine.left_middle().left(sketch.space.small);
        let road = Area::between(start, end)
            .padded(0.0, -(MAX_ROAD_WIDTH * row.h * share as f32).max(HAIRLINE) / 2.0);
        sketch.rect(road.grown(MEDIUM), MEDIUM, Style::filled(tint(colour)));

        // A dot for each of a hundred requests. They move along the road and start over.
        let dots = libm::round(100.0 * share) as usize;
        let lanes = dots.div_ceil(DOTS_PER_LANE).max(1);
        let along = |dot: usize| {
            let at_rest = ((dot / lanes) as f32 + 0.5) / dots.div_ceil(lanes) as f32;
            (at_rest + frame.progress().unwrap_or(0.0)).fract()
        };
        let radius = (DOT_RADIUS * sketch.em).min(road.w / 50.0).min(MAX_ROAD_WIDTH * row.h / 12.0);
        sketch.dots(
            (0..dots).map(|dot| road.row(dot % lanes, lanes).point(along(dot), 0.5)),
            if lanes == 1 { 1.5 * radius } else { radius },
            colour,
        );

        sketch.hit_area(machine, step(leg.line), &leg.label);
        if leg.written_name.contains("database") {
            sketch.database(machine, Look::Tinted(colour), "");
        } else {
            sketch.server(machine, Look::Tinted(colour));
        }
        let usual = if frame.world.setup.is_whole_request(leg.line) {
            median(frame.world)
        } else {
            format_sampled_duration(outcome.rows.get(leg.line)?.median)
        };
        let name =
            sketch.clipped_among(&leg.label, &frame.world.setup.labels(), column.w, &Text::name);
        sketch.label(
            name.over(Text::soft(&format!("typically {usual}")).or(&usual)),
            Place::inside(column.in_row(names)),
        );

        // The note is about the last machine, so each machine's note replaces the one before.
        let mut target = if leg.depth > 0 { road.top_middle() } else { machine.top_middle() };
        let text = match leg.depth {
            0 if legs.len() == 1 && outcome.p99 > outcome.median => {
                let slow = road.row(0, lanes).point(0.525, 0.5);
                sketch.circle(
                    slow,
                    2.0 * radius,
                    Style::filled(Token::Orange).outlined(Token::Card, HAIRLINE),
                );
                target = slow.up(2.0 * radius + THICK);
                Text::note(&format!("One request in 100 takes over {}.", p99(frame.world)))
            }
            0 => Text::note("Every request comes this far."),
            _ => about_misses(share, outcome.rows.get(leg.line)?),
        };
        note = Some((text, target));
        share *= 1.0 - leg.hit_ratio.unwrap_or(0.0);
        start = machine.right_middle().right(sketch.space.small);
    }
    note
}

/// Says whether the median and p99 are hits or misses. `fallback` is the step that follows a miss.
fn about_misses(share: f64, fallback: &Row) -> Text {
    const CLEAR_MAJORITY: f64 = 0.75;
    let [median, slow] = [fallback.middle, fallback.slow].map(|group| match group.ran {
        misses if misses >= CLEAR_MAJORITY => "a miss",
        misses if 1.0 - misses >= CLEAR_MAJORITY => "a hit",
        _ => "a hit or a miss",
    });
    let percent = part(share);
    Text::note(&format!("{percent}% miss the cache. The median is {median}, and p99 is {slow}."))
        .or(&format!("{percent}% miss, and p99 is {slow}."))
        .or(&format!("{percent}% miss."))
}

/// The pieces of a round trip, in order. One over the Pacific leaves the map at one edge, and comes
/// in at the other.
pub fn paths_on_map(map: Area, start: Point, end: Point, badge: f32) -> Vec<Path> {
    let mut paths = Vec::new();
    // The way back passes the hops in reverse, so each new hop goes into the middle of the list.
    let mut hop = |from: Point, to: Point| {
        let turn = paths.len() / 2;
        for path in round_trip(from.towards(to, badge), to.towards(from, badge), 0.16).iter().rev()
        {
            paths.insert(turn, path.mapped(&|point| Area::from(point).moved_into(map).middle()));
        }
    };
    let apart = (end.x - start.x).abs();
    if apart > map.w / 2.0 {
        let (out, back_in) =
            if start.x < end.x { (map.x, map.right()) } else { (map.right(), map.x) };
        let y = start.along(end, (out - start.x).abs() / (map.w - apart)).y;
        hop(start, Point::new(out, y));
        hop(Point::new(back_in, y), end);
    } else {
        hop(start, end);
    }
    paths
}

/// Draws a world map with arrows for each step between two cities, and a badge on each city.
fn draw_map(sketch: &mut Sketch, area: Area, frame: Frame) -> Note {
    let project =
        |east: f32, north: f32| area.point((east - WEST) / MAP_WIDTH, (NORTH - north) / MAP_HEIGHT);

    sketch.flat_globe(area, &project);
    let setup = &frame.world.setup;
    let badge = (0.05 * area.h).max(MARK_ARM * sketch.em);
    let exact = |city: &City| project(city.east as f32, city.north as f32);
    let home = exact(setup.legs.iter().find_map(|leg| leg.route)?[0]);

    // A server near the user is moved aside, so that it does not hide the user.
    let spot = |city: &City| match exact(city) {
        point if point != home && point.distance_to(home) < 2.0 * badge => {
            home.on_circle(2.0 * badge, home.turn_to(point))
        }
        point => point,
    };
    let name_of = |city: &City| {
        if city.name == CALIFORNIA && !setup.text.contains(CALIFORNIA) {
            "California"
        } else {
            city.name
        }
    };

    let outcome = setup.outcome();
    let mut note = None;
    let mut cities = Vec::<&City>::new();
    for leg in setup.legs.iter() {
        let (Some([from, to]), Some(row)) = (leg.route, outcome.rows.get(leg.line)) else {
            continue;
        };
        let start = spot(from);
        let end = spot(to);
        let mut paths = paths_on_map(area, start, end, badge);
        let is_on_critical_path = row.usual.counts > 0.0;
        let style = if is_on_critical_path {
            Style::line(leg.colour(), THICK)
        } else {
            Style::line(faded(leg.colour()), MEDIUM).dashed()
        };
        // A step in which light cannot get back goes one way.
        let km = distance_km(from, to);
        if row.median < 1.99 * light_ns(km) {
            paths.truncate(paths.len() / 2);
        }
        if start.distance_to(end) > 4.0 * badge {
            paths.iter().for_each(|path| sketch.arrow_along(path, style));
        }

        if let Some(share) = frame.progress() {
            let laps = if leg.is_parallel() { 1.0 } else { leg.count as f32 };
            let done = (share * laps).fract() * paths.len() as f32;
            draw_traveller(
                sketch,
                paths.get(done as usize)?.point_at(done.fract()),
                MARK_ARM * sketch.em,
            );
        }

        if note.is_none() || leg.is_too_fast {
            let words = if leg.is_too_fast {
                format!("Even light in a fibre needs {} one way.", time(light_ns(km)))
            } else if frame.has(Extra::Work) {
                let percent = part(1.0 - row.median / outcome.median);
                format!("The server’s work is {percent}% of the latency.")
            } else {
                format!("{} is {} km away.", name_of(to), two(km))
            };
            note = Some((Text::note(&words), end.up(badge)));
        }
        for city in [from, to] {
            if cities.iter().all(|known| known.name != city.name) {
                cities.push(city);
            }
        }
    }

    for (index, city) in cities.iter().enumerate() {
        let disc = Area::of_disc(spot(city), badge);
        let draw_badge = if index == 0 { draw_user_badge } else { draw_server_badge };
        draw_badge(sketch, disc.middle(), badge);
        sketch.keep_clear(disc);
        let is_north = cities.iter().all(|other| other.north <= city.north);
        let place = if is_north { Place::above(disc) } else { Place::below(disc) };
        sketch.label(
            Text::name(name_of(city)).small().optional_if(index > 2),
            place.or(Place::around(disc)).or(Place::around(disc.grown(badge))),
        );
    }
    note
}
