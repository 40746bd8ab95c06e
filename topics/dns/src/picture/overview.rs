//! Draws the picture zoomed out. From top to bottom there are the site's name servers between its
//! two web servers, streams that show where the resolvers send their clients, a tile for each
//! resolver, a note, and a chart of the answers over time.

use super::{Detail, Picture, RACK_ASPECT, colour, geo, note, or_truncated, strong, tiles};
use crate::settings::{Action, Routing};
use crate::subjects;
use crate::words::span;
use crate::world::{Gives, Sample, Server};
use draw::scene::{Ink, Token};
use explainer::words::quantity;
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, THICK};
use sketch::{Area, Band, Em, Look, Path, Place, Series, Style, Text, TimeChart, Track, WIRE};

const MOST_POINTS: usize = 200;
/// The chart's time axis grows in these steps, in seconds.
const CHART_SPANS: [Micros; 9] = [100, 200, 300, 400, 700, 1_000, 1_500, 2_500, 4_000];
/// The resolvers keep this height, even if the chart has to go.
const MIN_GRID_HEIGHT: Em = Em(7.0);
const MIN_GRID_HEIGHT_UNDER_QUERY: Em = Em(4.6);
const MIN_QUERY_HEIGHT: Em = Em(4.4);
const MIN_CHART_HEIGHT: Em = Em(6.0);
const MIN_RACK_HEIGHT: Em = Em(2.2);

impl Picture<'_> {
    pub(super) fn draw_overview(&mut self, stage: Area) {
        let em = self.sketch.em;
        let is_full = self.detail == Detail::Full;
        let distant = geo::distant_resolver(self.world);
        let (flows, lowest_grid) = match distant {
            Some(_) => (
                Track::share(3.4).at_least(MIN_QUERY_HEIGHT * em).optional(),
                MIN_GRID_HEIGHT_UNDER_QUERY,
            ),
            None => (Track::share(1.6).at_least(em), MIN_GRID_HEIGHT),
        };
        let [names, racks, flows, counts, grid, _, note, chart] = stage.rows(
            self.sketch.space.tiny,
            [
                self.sketch.lines(2),
                Track::share(1.7).at_least(MIN_RACK_HEIGHT * em),
                flows,
                self.sketch.lines(1),
                Track::share(6.0).at_least(lowest_grid * em),
                Track::fixed(em).only_if(is_full || distant.is_none()),
                self.sketch.note_row(if is_full { 1 } else { 2 }),
                Track::share(2.5)
                    .at_least(MIN_CHART_HEIGHT * em)
                    .optional()
                    .only_if(is_full && !self.is_focused),
            ],
        );

        // A focused picture of an outage leaves out server B, unless the site has moved.
        let has_b = !self.is_focused || self.world.outages.is_empty() || self.world.moved.is_some();
        let [left, middle, right] =
            names.columns(0.0, [Track::rest(), Track::share(1.6), Track::rest().only_if(has_b)]);
        let rack = |words: Area| words.in_row(racks).fitted(RACK_ASPECT);
        if self.world.settings.routing != Routing::Geo {
            self.draw_flows(flows, [left, middle, right].map(rack));
        } else if !flows.is_empty()
            && let Some(member) = distant
        {
            self.draw_geo_query(flows, rack(middle), member);
        }
        self.draw_name_servers(rack(middle), middle);
        let shown: &[Server] = if has_b { &Server::BOTH } else { &[Server::A] };
        for &server in shown {
            let words = server.pick(left, right);
            self.draw_web_server(rack(words), words, server);
            self.draw_pointer(rack(middle), rack(words), server);
        }

        let grid = self.draw_resolvers(grid, counts);
        let text = note::of_overview(self.world, self.at);
        match self.troubled_resolver(grid) {
            Some(place) => self.sketch.note(note, text, place.bottom_middle()),
            None => self.sketch.label(text, Place::inside(note)),
        }
        if !chart.is_empty() {
            self.draw_history(chart);
        }
    }

    /// A resolver in the lowest row that has a wrong answer, or none to give.
    fn troubled_resolver(&self, grid: Area) -> Option<Area> {
        let mut members = self.world.fleet.members.iter();
        let member =
            members.find(|member| member.gives == Gives::Failure || self.world.is_wrong(member))?;
        self.places(grid, member.gives)
            .into_iter()
            .find(|place| place.bottom() + place.h > grid.bottom())
    }

    /// A stream to each server, as broad as its share of the resolvers. Those without an address
    /// ask the name servers.
    fn draw_flows(&mut self, band: Area, [a, name_servers, b]: [Area; 3]) {
        let fleet = &self.world.fleet;
        let mut rest = band;
        for gives in tiles::KINDS.into_iter().filter(|gives| fleet.giving(*gives) > 0) {
            let share = fleet.giving(gives) as f32 / fleet.members.len() as f32;
            let foot;
            (foot, rest) = rest.split_left(share * band.w);
            let rack = match gives {
                Gives::Address(server) => server.pick(a, b),
                Gives::Failure => name_servers,
                Gives::Missing | Gives::Nothing => continue,
            };
            let head = rack.narrowed_to(share.sqrt() * rack.w);
            let stream = Path::at(foot.bottom_left())
                .sweep_upright_to(head.bottom_left())
                .line_to(head.bottom_right());
            self.sketch.path(
                &stream.sweep_upright_to(foot.bottom_right()).close(),
                Style::filled(Ink::with_alpha(tiles::ink(gives), 80)),
            );
        }
    }

    /// An arrow from the name servers to a web server whose address they give.
    fn draw_pointer(&mut self, from: Area, to: Area, server: Server) {
        let start = from.middle().towards(to.middle(), from.w);
        let end = to.middle().towards(from.middle(), to.w);
        if self.world.authority.hands_out(server) && !self.world.authority.is_down() {
            self.sketch.arrow(start, end, Style::line(colour(server), THICK));
        } else {
            self.sketch.line(start, end, Style::line(WIRE, HAIRLINE).dashed());
        }
    }

    fn draw_name_servers(&mut self, rack: Area, words: Area) {
        let world = self.world;
        let authority = &world.authority;
        self.sketch.hit_area(
            rack,
            subjects::zone(world, &authority.zone),
            &subjects::zone_title(&authority.zone),
        );
        self.sketch.server(rack, if authority.is_down() { Look::Down } else { Look::Plain });

        let ttl = if !authority.exists {
            format!("negative TTL {}", span(world.settings.negative_ttl.0 as u32))
        } else if world.settings.routing == Routing::Weighted {
            format!("{}% to B, TTL {}", authority.weight, span(authority.ttl))
        } else {
            format!("TTL {}", span(authority.ttl))
        };
        let load = if authority.is_down() { None } else { world.load() };
        let unit =
            if load.is_some_and(|load| quantity(load) == "1") { "query/s" } else { "queries/s" };
        let with_load =
            |unit| load.map_or(ttl.clone(), |load| format!("{ttl}, {} {unit}", quantity(load)));
        let state = Text::soft(&with_load(unit)).or(&with_load("QPS")).or(&ttl);
        self.sketch.label(strong("name servers").over(state), Place::inside(words));
    }

    fn draw_web_server(&mut self, rack: Area, words: Area, server: Server) {
        let host = self.world.authority.host(server);
        let name = subjects::server_name(server);
        self.sketch.hit_area(rack, subjects::server(server), &name);
        self.sketch
            .server(rack, if host.is_down { Look::Down } else { Look::Tinted(colour(server)) });
        self.sketch.label(
            strong(&name).ink(colour(server)).over(self.state(server)),
            Place::inside(words),
        );
        let label =
            format!("{} server {}", if host.is_down { "Start" } else { "Crash" }, server.letter());
        self.sketch.action_button(rack, &label, &Action::Crash(server.number()));
    }

    /// The line below a web server's name: its role, or what the health checks say.
    fn state(&self, server: Server) -> Text {
        let settings = &self.world.settings;
        let host = self.world.authority.host(server);
        let is_well = !host.is_down && host.is_healthy;
        if is_well && settings.routing != Routing::Failover {
            return self.role(server);
        }

        if !settings.has_health_checks() {
            Text::soft("down")
        } else if !host.is_healthy {
            Text::soft("unhealthy")
        } else if host.streak == 0 {
            Text::soft("last check passed").or("check passed")
        } else {
            let failed = format!("{} of {}", host.streak, settings.threshold);
            Text::soft(&format!("{failed} checks failed")).or(&format!("{failed} failed"))
        }
    }

    fn role(&self, server: Server) -> Text {
        let authority = &self.world.authority;
        if self.world.settings.routing == Routing::Geo {
            Text::soft(server.region())
        } else if self.world.moved.is_some() {
            Text::soft(if authority.hands_out(server) { "new address" } else { "old address" })
        } else {
            let address = &authority.host(server).address;
            or_truncated(Text::soft(address), address)
        }
    }

    fn draw_history(&mut self, area: Area) {
        let mut ends = CHART_SPANS.into_iter().map(|seconds| seconds * SECOND);
        let end = ends.find(|end| self.at <= *end).unwrap_or(self.at);

        // A new TTL changes no answer, only the load.
        let world = self.world;
        let has_new_ttl = u64::from(world.authority.ttl) != world.settings.ttl.0;
        if has_new_ttl && world.change.is_none() && world.outages.is_empty() {
            self.draw_load_chart(area, end);
        } else {
            self.draw_answers_chart(area, end);
        }
    }

    /// One number from the history, thinned out for a chart that ends at `end`.
    fn points(&self, end: Micros, count: fn(&Sample) -> u16) -> Vec<(Micros, f64)> {
        let history = &self.world.history;
        let stride = (end / SECOND) as usize / MOST_POINTS + 1;
        history
            .iter()
            .enumerate()
            .filter(|(second, _)| second % stride == 0 || second + 1 == history.len())
            .map(|(second, sample)| (second as Micros * SECOND, f64::from(count(sample))))
            .collect()
    }

    fn draw_load_chart(&mut self, area: Area, end: Micros) {
        let points = self.points(end, |sample| sample.questions);
        let values = points.get(1..).unwrap_or_default();
        let chart = TimeChart {
            title: "queries per second at the name servers",
            from: 0,
            to: end,
            series: &[Series { label: "load", colour: Token::Green, is_filled: true, values }],
            least_top: 10.0,
            limit: None,
            bands: &[],
        };
        self.sketch.time_chart(area, &chart);
    }

    /// How many resolvers have given each answer.
    fn draw_answers_chart(&mut self, area: Area, end: Micros) {
        let world = self.world;
        let trouble = if world.outages.is_empty() { Gives::Missing } else { Gives::Failure };
        let lines = [
            ("server A", colour(Server::A), self.points(end, |sample| sample.a)),
            ("server B", colour(Server::B), self.points(end, |sample| sample.b)),
            ("no address", tiles::ink(trouble), self.points(end, |sample| sample.no_address)),
        ];
        let mut series = Vec::new();
        for (label, colour, values) in &lines {
            if values.iter().any(|(_, value)| *value > 0.0) {
                series.push(Series { label, colour: *colour, is_filled: true, values });
            }
        }

        let band = |(from, until): &(Micros, Option<Micros>)| Band {
            from: *from,
            until: until.unwrap_or(self.at),
            label: "outage",
        };
        let bands: Vec<_> = self.world.outages.iter().map(band).collect();
        let least_top = f64::from(self.world.settings.resolvers);
        let mark = world
            .change
            .map(|change| format!("; the dashed line is the {}", change.noun))
            .unwrap_or_default();
        let chart = TimeChart {
            title: &format!("resolvers, by their answer{mark}"),
            from: 0,
            to: end,
            series: &series,
            least_top,
            limit: None,
            bands: &bands,
        };
        let scale = self.sketch.time_chart(area, &chart);
        if let Some(change) = self.world.change {
            self.sketch.moment_line(scale, change.at, Style::line(Token::Ink, HAIRLINE).dashed());
        }
    }
}
