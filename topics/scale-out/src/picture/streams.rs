//! Draws traffic as *streams*: bands with drifting dots, which are wider for higher rates. Requests
//! flow from the crowd to the web servers, and reads and writes from there to the cache and the
//! databases.
//!
//! A parameter `line` names a line of the sheet (see `crate::sheet`).

use super::databases::Plan;
use super::{Extra, Picture, READS, REQUESTS, WRITES};
use crate::world::Failure;
use draw::scene::{Ink, Token};
use explainer::map::Component;
use explainer::words::abbreviated;
use sim::SECOND;
use sketch::sizes::{BADGE_RADIUS, HAIRLINE, THIN};
use sketch::{Area, Em, Path, Place, Point, Style, Text, WIRE, faded};

pub const THINNEST: f32 = 1.5;
pub const STREAM_ALPHA: u8 = 64;
/// A thinner stream has a stronger colour.
const THIN_STREAM_PX: f32 = 4.0;
/// The width of a stream of queries, as a share of one with as many requests.
const QUERY_SHARE: f32 = 0.7;
/// How far the dots drift in a second.
const DRIFT: Em = Em(3.5);

fn sweep(from: Point, to: Point) -> Path {
    Path::at(from).sweep_to(to)
}

/// The widths of the streams that leave the web servers.
#[derive(Clone, Copy)]
pub struct QueryWidths {
    pub reads: f32,
    pub writes: f32,
}

impl QueryWidths {
    /// Where the writes flow, if both streams pass a point together.
    pub fn writes_at(self, middle: Point) -> Point {
        middle.up(self.reads * 0.7)
    }

    pub fn reads_at(self, middle: Point) -> Point {
        middle.down(self.writes / 2.0 + HAIRLINE)
    }
}

impl Picture<'_> {
    /// The width of a stream whose rate is a line of the sheet. It doubles with about thirty times
    /// the traffic.
    fn stream_width(&self, line: &str) -> f32 {
        const UNITS_OF_ONE: f32 = 0.3;
        const EXPONENT: f32 = 0.2;
        const MAX_UNITS: f32 = 4.5;
        let units = (UNITS_OF_ONE * libm::powf(self.animated(line), EXPONENT)).min(MAX_UNITS);
        (self.layout.unit * units).max(THINNEST)
    }

    pub(super) fn requests_width(&self) -> f32 {
        self.stream_width("requests")
    }

    pub(super) fn query_widths(&self) -> QueryWidths {
        let width = |line| (QUERY_SHARE * self.stream_width(line)).max(THINNEST);
        QueryWidths { reads: width("reads"), writes: width("writes") }
    }

    /// A band with dots that drift along it.
    pub(super) fn draw_stream(&mut self, route: &Path, width: f32, colour: Token) {
        const MAX_DOTS: f32 = 48.0;
        const SQUARE_PIXELS_PER_DOT: f32 = 260.0;
        /// A stream has as many dots as if it were this much wider, so that a thin one has some.
        const BANKS_PX: f32 = 6.0;
        const DOT_UNITS: f32 = 0.16;
        const GOLDEN_RATIO: f32 = 0.618_034;
        /// The share of the route over which its direction is measured.
        const AHEAD: f32 = 0.01;
        let ink = if width < THIN_STREAM_PX {
            faded(colour)
        } else {
            Ink::with_alpha(colour, STREAM_ALPHA)
        };
        self.sketch.path(route, Style::line(ink, width));
        let [start, halfway, end] = [0.0, 0.5, 1.0].map(|share| route.point_at(share));
        let length = start.distance_to(halfway) + halfway.distance_to(end);
        let radius = (DOT_UNITS * self.layout.unit).max(THINNEST);
        let count =
            (length * (width + BANKS_PX) / SQUARE_PIXELS_PER_DOT).clamp(1.0, MAX_DOTS) as u32;
        let period = (length / (DRIFT * self.em) * SECOND as f32).max(1.0) as u64;
        let phase = (self.at % period) as f32 / period as f32;
        // The dots are evenly spaced along the route. The golden ratio scatters them across it.
        let dots = (0..count).map(|dot| {
            let share = (phase + dot as f32 / count as f32).fract() * (1.0 - AHEAD);
            let at = route.point_at(share);
            let aside =
                ((dot as f32 * GOLDEN_RATIO + 0.5).fract() - 0.5) * (width - 3.0 * radius).max(0.0);
            let heading = at.turn_to(route.point_at(share + AHEAD));
            at.on_circle(aside, heading + 0.25)
        });
        self.sketch.dots(dots, radius, colour);
    }

    /// Draws a stream, or a dashed line in its place if nothing flows.
    pub(super) fn draw_stream_if(&mut self, flows: bool, route: &Path, width: f32, colour: Token) {
        if flows {
            self.draw_stream(route, width, colour);
        } else {
            self.sketch.path(route, Style::line(WIRE, THIN).dashed());
        }
    }

    /// Draws the requests from the crowds to the web servers, in red if they all fail.
    pub(super) fn draw_request_streams(&mut self, web: Area) {
        let width = self.requests_width();
        let is_site_down = self.has_failed(Failure::Site);
        let x = if is_site_down {
            self.layout.site.x
        } else if self.has(Component::Balancer) {
            self.layout.balancer.middle().x
        } else {
            web.x
        };
        let end = Point::new(x, self.layout.axis);
        let route = Path::through([self.near_crowd().disc().right_middle(), end]);
        if self.world.unreachable() >= 1.0 {
            self.draw_stream(&route, width, Token::Red);
            let radius = BADGE_RADIUS * self.em.max(width);
            self.sketch.failure_badge(end.left(radius), radius);
        } else {
            let is_diverted = is_site_down && self.has(Component::SecondSite);
            self.draw_stream_if(!is_diverted, &route, width, REQUESTS);
        }
        if self.layout.shows(Extra::Ocean) {
            self.draw_ocean_streams(width);
        }
    }

    /// Writes go to the primaries. Reads pass the cache, which takes its share out of their stream.
    pub(super) fn draw_query_streams(&mut self, web: Area, plan: &Plan) {
        let flows = !self.world.is_down(Component::Web);
        let widths = self.query_widths();
        let reads = widths.reads;
        let reads_start = widths.reads_at(web.right_middle());
        let cache = self.has(Component::Cache).then(|| self.cache_area(plan));
        if let Some(cache) = cache {
            self.draw_stream_if(flows, &sweep(reads_start, cache.left_middle()), reads, READS);
        }
        if !self.has(Component::Database) {
            return;
        }
        let arrives = flows && !self.world.is_down(Component::Database);
        if !self.is_about_cache() {
            self.draw_stream_if(
                arrives,
                &sweep(widths.writes_at(web.right_middle()), plan.writes_inlet),
                widths.writes,
                WRITES,
            );
        }
        // The reads that miss the cache are shared by the primary and its replicas.
        let missed = (reads * self.animated("database_reads") / self.animated("reads"))
            .max(THINNEST)
            .min(reads);
        let from = cache.map_or(reads_start, Area::right_middle);
        let mut for_replicas = missed;
        if let Some(inlet) = plan.primary_reads_inlet {
            let share = (missed / (1.0 + self.animated("followers"))).max(THINNEST);
            // The primary's stream has finished rising where the replicas begin, so it passes above
            // them.
            let route =
                sweep(from, Point { x: plan.reads_inlet.x.min(inlet.x), ..inlet }).line_to(inlet);
            self.draw_stream_if(arrives, &route, share, READS);
            for_replicas = (missed - share).max(THINNEST);
        }
        self.draw_stream_if(arrives, &sweep(from, plan.reads_inlet), for_replicas, READS);
        if arrives && plan.columns == 1 {
            self.draw_reads_between_replicas(plan, for_replicas);
        }
    }

    /// The reads that pass along a row of replicas. Each takes its share, so the stream narrows.
    fn draw_reads_between_replicas(&mut self, plan: &Plan, full_width: f32) {
        let followers = self.animated_count("followers");
        let has_promoted_one = self.has_failed(Failure::Database);
        let remaining = if has_promoted_one { followers.saturating_sub(1) } else { followers };
        for passed in 1..remaining {
            let width = (full_width * (1.0 - passed as f32 / remaining as f32)).max(THINNEST);
            let from = plan.replica(passed - 1, followers).right_middle();
            let to = plan.replica(passed, followers).left_middle();
            self.draw_stream(&Path::through([from, to]), width, READS);
        }
    }

    /// The numbers of writes and reads that reach the databases, above and below their streams.
    pub(super) fn draw_query_rates(&mut self, plan: &Plan) {
        if !self.has(Component::Database)
            || self.world.is_down(Component::Web)
            || self.world.unreachable() >= 1.0
        {
            return;
        }
        let column = self.layout.queries.in_row(self.layout.site);
        let widths = self.query_widths();
        let middle = self.layout.axis_in(column);
        let gap = self.sketch.space.small;
        if self.is_about_cache() {
            let before_cache =
                column.left_middle().along(self.cache_area(plan).left_middle(), 0.48);
            return self.draw_rate(
                "reads",
                READS,
                Place::above(Point { y: middle.y - widths.reads / 2.0, ..before_cache }),
            );
        }
        let top = plan.writes_inlet.y.min(widths.writes_at(middle).y) - widths.writes / 2.0 - gap;
        self.draw_rate(
            "writes",
            WRITES,
            Place::aligned_in(column.top_part(top - column.y), 0.5, 1.0),
        );
        if !self.has(Component::Cache) {
            let bottom =
                plan.reads_inlet.y.max(widths.reads_at(middle).y) + widths.reads / 2.0 + gap;
            self.draw_rate(
                "reads",
                READS,
                Place::aligned_in(
                    column.bottom_part(column.bottom() - bottom),
                    if self.layout.is_zoomed() { 0.9 } else { 0.5 },
                    0.0,
                ),
            );
        }
    }

    /// The rate in a line of the sheet. A close-up only names the stream.
    fn draw_rate(&mut self, line: &str, colour: Token, place: Place) {
        let short = abbreviated(self.value(line));
        let text = Text::name(&format!("{} {line}/s", self.format_value(line)))
            .or(&format!("{short} {line}/s"))
            .or(line);
        let text = if self.layout.is_zoomed() { Text::name(line) } else { text };
        self.sketch.label(text.small().ink(colour), place);
    }
}
