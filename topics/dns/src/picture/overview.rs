//! The picture zoomed out: the site's name servers between its two web servers, all resolvers, and
//! their answers over time.

use super::{Detail, Picture, RACK_ASPECT, colour, geo, note, or_cut, strong, tiles};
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
const CHART_SPANS: [Micros; 9] = [100, 200, 300, 400, 700, 1_000, 1_500, 2_500, 4_000];
/// The resolvers keep this height, even if the chart has to go.
const LOWEST_GRID: Em = Em(7.0);
const LOWEST_GRID_UNDER_QUERY: Em = Em(4.6);
const LOWEST_QUERY: Em = Em(4.4);
const LOWEST_CHART: Em = Em(6.0);
const LOWEST_RACK: Em = Em(2.2);

impl Picture<'_> {
    pub(super) fn draw_overview(&mut self, stage: Area) {
        let em = self.sketch.em;
        let is_full = self.detail == Detail::Full;
        let distant = geo::distant_resolver(self.world);
        let (flows, lowest_grid) = match distant {
            Some(_) => {
                (Track::share(3.4).at_least(LOWEST_QUERY * em).optional(), LOWEST_GRID_UNDER_QUERY)
            }
            None => (Track::share(1.6).at_least(em), LOWEST_GRID),
        };
        let [names, racks, flows, counts, grid, _, note, chart] = stage.rows(
            self.sketch.space.tiny,
            [
                self.sketch.lines(2),
                Track::share(1.7).at_least(LOWEST_RACK * em),
                flows,
                self.sketch.lines(1),
                Track::share(6.0).at_least(lowest_grid * em),
                Track::fixed(em).only_if(is_full || distant.is_none()),
                self.sketch.note_row(if is_full { 1 } else { 2 }),
                Track::share(2.5)
                    .at_least(LOWEST_CHART * em)
                    .optional()
                    .only_if(is_full && !self.is_focused),
            ],
        );
        let has_b = !self.is_focused || self.world.outages.is_empty() || self.world.moved.is_some();
        let [left, middle, right] =
            names.columns(0.0, [Track::rest(), Track::share(1.6), Track::rest().only_if(has_b)]);
        let rack = |words: Area| words.in_row(racks).fitted(RACK_ASPECT);
        if self.world.settings.routing != Routing::Geo {
            self.draw_flows(flows, [left, middle, right].map(rack));
        } else if let Some(member) = distant.filter(|_| !flows.is_empty()) {
            self.draw_geo_query(flows, rack(middle), member);
        }
        self.draw_name_servers(rack(middle), middle);
        for server in Server::BOTH.into_iter().filter(|it| it.pick(true, has_b)) {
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
        let member = self
            .world
            .fleet
            .members
            .iter()
            .find(|it| it.gives == Gives::Failure || self.world.is_wrong(it))?;
        self.places(grid, member.gives)
            .into_iter()
            .find(|place| place.bottom() + place.h > grid.bottom())
    }

    /// A stream to each server, as broad as its share of the resolvers. Those without an address
    /// ask the name servers.
    fn draw_flows(&mut self, band: Area, [a, name_servers, b]: [Area; 3]) {
        let fleet = &self.world.fleet;
        let mut rest = band;
        for gives in tiles::KINDS.into_iter().filter(|it| fleet.giving(*it) > 0) {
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
        let [start, end] =
            [from.middle().towards(to.middle(), from.w), to.middle().towards(from.middle(), to.w)];
        match self.world.authority.hands_out(server) && !self.world.authority.is_down() {
            true => self.sketch.arrow(start, end, Style::line(colour(server), THICK)),
            false => self.sketch.line(start, end, Style::line(WIRE, HAIRLINE).dashed()),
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
        let ttl = match world.settings.routing {
            _ if !authority.exists => {
                format!("negative TTL {}", span(world.settings.negative_ttl.0 as u32))
            }
            Routing::Weighted => format!("{}% to B, TTL {}", authority.weight, span(authority.ttl)),
            _ => format!("TTL {}", span(authority.ttl)),
        };
        let load = world.load().filter(|_| !authority.is_down());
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
        self.sketch.handle(rack, &label, &Action::Crash(server.number()));
    }

    fn state(&self, server: Server) -> Text {
        let settings = &self.world.settings;
        let host = self.world.authority.host(server);
        let of_checks = |noun| format!("{} of {} {noun}failed", host.streak, settings.threshold);
        match host.streak {
            _ if settings.routing != Routing::Failover && !host.is_down && host.is_healthy => {
                match self.world.moved {
                    _ if settings.routing == Routing::Geo => Text::soft(server.region()),
                    Some(_) if self.world.authority.hands_out(server) => Text::soft("new address"),
                    Some(_) => Text::soft("old address"),
                    None => or_cut(Text::soft(&host.address), &host.address),
                }
            }
            _ if !settings.has_health_checks() => Text::soft("down"),
            _ if !host.is_healthy => Text::soft("unhealthy"),
            0 => Text::soft("last check passed").or("check passed"),
            _ => Text::soft(&of_checks("checks ")).or(&of_checks("")),
        }
    }

    fn draw_history(&mut self, area: Area) {
        let history = &self.world.history;
        let end = CHART_SPANS
            .into_iter()
            .map(|seconds| seconds * SECOND)
            .find(|end| self.at <= *end)
            .unwrap_or(self.at);
        let stride = (end / SECOND) as usize / MOST_POINTS + 1;
        let values = |count: fn(&Sample) -> u16| -> Vec<(Micros, f64)> {
            let shown = history
                .iter()
                .enumerate()
                .filter(|(second, _)| second % stride == 0 || second + 1 == history.len());
            shown
                .map(|(second, sample)| (second as Micros * SECOND, f64::from(count(sample))))
                .collect()
        };
        let world = self.world;
        if world.change.is_none()
            && world.outages.is_empty()
            && u64::from(world.authority.ttl) != world.settings.ttl.0
        {
            // A new TTL changes no answer, only the load.
            let values = values(|sample| sample.questions);
            let values = values.get(1..).unwrap_or_default();
            let series = &[Series { label: "load", colour: Token::Green, is_filled: true, values }];
            let title = "queries per second at the name servers";
            let chart = TimeChart {
                title,
                from: 0,
                to: end,
                series,
                least_top: 10.0,
                limit: None,
                bands: &[],
            };
            self.sketch.time_chart(area, &chart);
            return;
        }
        let trouble = if self.world.outages.is_empty() { Gives::Missing } else { Gives::Failure };
        let lines = [
            ("server A", colour(Server::A), values(|sample| sample.a)),
            ("server B", colour(Server::B), values(|sample| sample.b)),
            ("no address", tiles::ink(trouble), values(|sample| sample.no_address)),
        ];
        let used =
            lines.iter().filter(|(_, _, values)| values.iter().any(|(_, value)| *value > 0.0));
        let series: Vec<_> = used
            .map(|(label, colour, values)| Series {
                label,
                colour: *colour,
                is_filled: true,
                values,
            })
            .collect();
        let band = |(from, until): &(Micros, Option<Micros>)| Band {
            from: *from,
            until: until.unwrap_or(self.at),
            label: "outage",
        };
        let bands: Vec<_> = self.world.outages.iter().map(band).collect();
        let least_top = f64::from(self.world.settings.resolvers);
        let mark = world
            .change
            .map(|it| format!("; the dashed line is the {}", it.noun))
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
