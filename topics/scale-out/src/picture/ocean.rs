//! Draws the bottom of the picture: an ocean, and beyond it the distant users and the second data
//! centre. A zigzag can show the round trips that a distant browser needs for its first page.
//!
//! Strings such as `"far_users"` name lines of the sheet (see `crate::sheet`).

use super::crowd::Crowd;
use super::machines::{Field, Machine};
use super::streams::THINNEST;
use super::{Extra, Picture, REQUESTS, WRITES};
use crate::world::Failure;
use draw::scene::Token;
use explainer::map::Component;
use explainer::words::{abbreviated, milliseconds};
use sim::{MS, Micros, SECOND};
use sketch::sizes::{BADGE_RADIUS, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Style, Text, Track};

/// What a browser exchanges before it has its first page.
const TRIPS: [&str; 3] = ["TCP", "TLS", "page"];
/// The round trip across the ocean in seconds, as in `machines.txt`.
const OCEAN_TRIP: f32 = 0.15;
/// How long the animation of that round trip takes.
const OCEAN_TRIP_WATCHED: Micros = 900 * MS;
pub const ALL_TRIPS_WATCHED: Micros = TRIPS.len() as Micros * OCEAN_TRIP_WATCHED;
/// Times in seconds that differ by less than this count as equal.
const NO_TIME: f32 = 0.001;

/// The room for the short round trips, and its greatest share of the continent.
const SHORE: Em = Em(1.7);
const SHORE_SHARE: f32 = 0.36;
/// The room right of the round trips for their total. The streams of writes pass behind it.
const TOTAL_WIDTH: Em = Em(4.8);
/// The most width of the words in a round trip, as a share of its triangle's.
const WORDS_IN_TRIP: f32 = 0.75;
/// The room left of the distant crowd, for its number.
const FAR_CAPTION: Em = Em(3.1);
/// The widest distant crowd, as a share of the users' column.
const FAR_CROWD_SHARE: f32 = 0.52;
/// The widest stream into the second data centre, as a share of its height.
const MAX_INFLOW_WIDTH: f32 = 0.42;
const MAX_SITE_NAME_WIDTH: Em = Em(13.0);
const MAX_SERVER_SIZE: Em = Em(1.2);
const MAX_DATABASE_SIZE: Em = Em(2.4);
const MAX_CYLINDERS: usize = 24;
/// A cylinder's size, as a share of its cell's.
const CYLINDER_SHARE: f32 = 0.84;
/// Where a note points at the second data centre, as a share of its width.
const NOTE_X: f32 = 0.2;

fn trip_time(seconds: f32) -> String {
    milliseconds((seconds * SECOND as f32) as Micros)
}

impl Picture<'_> {
    pub(super) fn draw_ocean(&mut self) {
        if self.layout.shows(Extra::Ocean) {
            let area = self.layout.ocean;
            self.sketch.ocean(area);
            self.sketch.label(
                Text::soft("Ocean"),
                Place::starting_at(area.left_middle().right(self.sketch.space.medium)),
            );
        }
    }

    /// The row of the other continent, below the room for the short round trips.
    fn continent_row(&self) -> Area {
        let continent = self.layout.continent;
        let for_trips = (SHORE_SHARE * continent.h).min(SHORE * self.em);
        let gap = if self.layout.shows(Extra::Trips) { for_trips } else { self.sketch.space.tiny };
        let (_, row) = continent.split_top(gap);
        row
    }

    fn second_site_area(&self) -> Area {
        self.layout.site.in_row(self.continent_row())
    }

    fn far_crowd(&self) -> Crowd {
        let column = self.layout.users.in_row(self.continent_row());
        let side = column.h.min(FAR_CROWD_SHARE * column.w).min(column.w - FAR_CAPTION * self.em);
        Crowd::new(column.right_part(side), self.animated("far_users"))
    }

    /// Draws the streams of distant users, of everybody while the first data centre is down, and of
    /// writes between the two. `all_requests` is the width of the stream of all requests.
    pub(super) fn draw_ocean_streams(&mut self, all_requests: f32) {
        let site = self.second_site_area();
        let far_share = self.value("far_users") / self.value("users");
        let bounded = |width: f32| width.max(THINNEST).min(MAX_INFLOW_WIDTH * site.h);
        let width = bounded(all_requests * far_share);
        let start = self.far_crowd().disc().right_middle();
        let fork = self.layout.axis_in(self.layout.internet);
        // Without a second data centre, distant requests cross the ocean and join the main stream.
        if !self.has(Component::SecondSite) {
            let route = Path::rounded(
                &[start, Point { x: fork.x, ..start }, fork.down(all_requests / 2.0)],
                self.em,
            );
            let colour = if self.world.unreachable() >= 1.0 { Token::Red } else { REQUESTS };
            return self.draw_stream_if(self.value("far_users") >= 0.5, &route, width, colour);
        }
        self.draw_stream_if(
            far_share > 0.0,
            &Path::through([start, site.left_middle()]),
            width,
            REQUESTS,
        );
        let is_diverted = self.has_failed(Failure::Site);
        if is_diverted {
            let near = bounded(all_requests - width);
            let inlet = site.left_middle().up(width.midpoint(near));
            let corners = [
                self.near_crowd().disc().right_middle(),
                fork,
                Point { x: fork.x, ..inlet },
                inlet,
            ];
            self.draw_stream(&Path::rounded(&corners, LINE_HEIGHT * self.em), near, REQUESTS);
        }
        self.draw_writes_across(site, !is_diverted);
    }

    /// The writes that each data centre sends to the other.
    fn draw_writes_across(&mut self, site: Area, flows: bool) {
        let lane = (self.query_widths().writes / 2.0).min(BADGE_RADIUS * self.em);
        let here = self.layout.site.bottom_right().left(self.sketch.space.large);
        let lanes = Area::between(here, Point::new(here.x - lane - THICK, site.y));
        self.draw_stream_if(
            flows,
            &Path::through([lanes.top_right(), lanes.bottom_right()]),
            lane,
            WRITES,
        );
        self.draw_stream_if(
            flows,
            &Path::through([lanes.bottom_left(), lanes.top_left()]),
            lane,
            WRITES,
        );
        if flows {
            let place = Place::left_of(lanes.grown(lane / 2.0).in_row(self.layout.ocean));
            self.sketch.label(Text::name("writes").small().ink(WRITES), place);
        }
    }

    pub(super) fn draw_distant_continent(&mut self) {
        if !self.layout.shows(Extra::Ocean) {
            return;
        }
        let crowd = self.far_crowd();
        let far_users = self.value("far_users");
        if far_users >= 0.5 {
            self.draw_crowd(&crowd, 1, 0.0);
        }
        let row = self
            .continent_row()
            .union(self.layout.continent.bottom_part(self.em + LINE_HEIGHT * self.em));
        let all = abbreviated(self.value("users"));
        let detail = Text::soft(&format!("of the {all}")).or(&format!("of {all}"));
        self.caption_in(
            row.left_part(crowd.disc().x - row.x),
            Text::name(&abbreviated(libm::roundf(far_users))),
            detail,
        );
        if self.has(Component::SecondSite) {
            self.draw_second_site(self.second_site_area());
        } else {
            self.draw_empty_place(Component::SecondSite, self.second_site_area());
        }
        if self.layout.shows(Extra::Trips) {
            self.draw_round_trips();
        }
    }

    /// A full copy of the first data centre, in small.
    fn draw_second_site(&mut self, area: Area) {
        let space = self.sketch.space;
        let is_down = false;
        self.draw_site_ground(area, is_down);
        self.mark_subject(Component::SecondSite, area);
        let tracks = [
            Track::share(3.0).at_most(MAX_SITE_NAME_WIDTH * self.em),
            Track::share(2.0),
            Track::rest(),
        ];
        let [caption, web, databases] =
            area.padded(space.medium, space.small).columns(space.small, tracks);
        let name = Text::name("Second data centre").or("2nd data centre").or("2nd site");
        self.caption_in(caption, name, Text::soft("a full copy of the first").or("a full copy"));

        let machine = Machine { colour: REQUESTS, load: Some(self.value("other_load").min(1.0)) };
        self.draw_tiles(
            Field::new(web, self.animated_count("web_servers"), 1.0, MAX_SERVER_SIZE * self.em),
            machine,
        );
        let count = self.animated_count("primaries") + self.animated_count("replicas");
        let field = Field::new(databases, count, 1.0, MAX_DATABASE_SIZE * self.em);
        if field.count > MAX_CYLINDERS {
            return self.draw_tiles(field, machine);
        }
        field.cells().for_each(|cell| self.draw_cylinder(cell.scaled(CYLINDER_SHARE), machine));
    }

    /// Draws the round trips of a distant browser, as a zigzag in which time runs to the right. The
    /// trips from before the latest action stay as a dashed line.
    fn draw_round_trips(&mut self) {
        let wait = self.value("far_wait");
        let wait_before = self.value_before("far_wait");
        let size = LINE_HEIGHT * self.em;
        let browser = Point::new(self.layout.site.x, self.layout.ocean.bottom());
        let start = browser.right(size / 2.0 + self.sketch.space.tiny);
        self.sketch.person(browser, size, Token::Ink);
        let has_changed = (wait - wait_before).abs() > NO_TIME;
        if has_changed {
            self.draw_zigzag(start, wait_before, wait_before, Token::Soft);
        }
        let is_playing = has_changed || self.world.before.is_none();
        let elapsed = if is_playing {
            OCEAN_TRIP * self.age as f32 / OCEAN_TRIP_WATCHED as f32
        } else {
            wait
        };
        self.draw_zigzag(start, wait, elapsed.min(wait), REQUESTS);
        let note_target = if self.has(Component::SecondSite) {
            self.second_site_area().point(NOTE_X, 1.0)
        } else {
            start
        };
        self.set_note_target(Component::SecondSite, note_target);
    }

    /// Draws the first `elapsed` seconds of three round trips that take `wait` seconds.
    fn draw_zigzag(&mut self, start: Point, wait: f32, elapsed: f32, colour: Token) {
        let site = self.layout.site;
        let trip = wait / TRIPS.len() as f32;
        let crosses_ocean = trip > OCEAN_TRIP / 2.0;
        let ocean_trips_width =
            (site.right() - start.x - TOTAL_WIDTH * self.em - self.sketch.space.huge).max(self.em);
        let trip_width = ocean_trips_width / TRIPS.len() as f32 * trip / OCEAN_TRIP;
        let server = if crosses_ocean { site.bottom() } else { self.second_site_area().y };
        // Each trip has two legs: from the browser to the server, and back.
        let corner = |leg: usize| {
            let y = if leg.is_multiple_of(2) { start.y } else { server };
            Point::new(start.x + trip_width * leg as f32 / 2.0, y)
        };
        let legs_done = 2.0 * elapsed / trip;
        let style = if colour == Token::Soft {
            Style::line(colour, THIN).dashed()
        } else {
            Style::line(colour, MEDIUM)
        };
        let mut end = start;
        for leg in (0..2 * TRIPS.len()).take_while(|leg| legs_done > *leg as f32 + NO_TIME) {
            let from = corner(leg);
            end = from.along(corner(leg + 1), (legs_done - leg as f32).min(1.0));
            if crosses_ocean {
                self.sketch.arrow(from, end, style)
            } else {
                self.sketch.line(from, end, style)
            }
        }
        // The label of a trip goes in the lower, wider half of its triangle.
        for (index, name) in TRIPS.into_iter().enumerate() {
            if crosses_ocean && legs_done > (2 * index + 1) as f32 {
                let triangle =
                    Area::between(corner(2 * index), Point { y: server, ..corner(2 * index + 2) });
                let room = triangle
                    .bottom_part(triangle.h / 2.0)
                    .narrowed_to(WORDS_IN_TRIP * triangle.w)
                    .padded(0.0, self.sketch.space.tiny);
                let words = Text::name(name)
                    .small()
                    .ink(colour)
                    .over(Text::soft(&trip_time(trip)).optional());
                self.sketch.label(
                    words.optional_if(self.layout.is_overview),
                    Place::aligned_in(room, 0.5, 1.0),
                );
            }
        }
        if elapsed > 0.0 {
            let beside = Point::new(end.x, start.y.midpoint(self.second_site_area().y));
            let total =
                Text::name(&trip_time(elapsed)).ink(colour).optional_if(self.layout.is_overview);
            self.sketch.label(total, Place::right_of(beside));
        }
    }
}
