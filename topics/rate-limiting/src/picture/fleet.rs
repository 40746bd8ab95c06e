//! The layout for several gateways. From the top down: their counters, the gateways with their
//! latest verdicts, and the user and the server.
//!
//! A *counter* is the limiter's state: either one for each gateway, or one in a shared store. A
//! *verdict* is the decision on one request, and is drawn as a *ticket*: a green disc or a red
//! cross. Between the user and the server, a bar compares what has passed with the limit.

use super::counter::CounterView;
use super::marks::{self, TOKEN_COLOUR, bold_number, user_colour};
use super::notes::{self, Target};
use super::{Lane, glow, history, mechanism};
use crate::gateways::{SERVICE, STORE};
use crate::settings::LimiterKind;
use crate::subjects::{PASSED, REFUSED, REQUESTS, TOKENS};
use crate::trail::Verdict;
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::words::count;
use explainer::{Parts, grouped};
use sim::{MS, Micros};
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, HAIRLINE, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, faded};

/// How long a wire glows after a request has used it.
const GLOW: Micros = 600 * MS;
const MOST_TICKETS: usize = 6;
const MOST_GATEWAYS_WITH_NUMBERS: usize = 6;
/// The fleet keeps this height, even if the history has to go.
const MIN_FLEET_HEIGHT: Em = Em(26.0);
const MAX_GATEWAY_HEIGHT: Em = Em(10.0);
const MAX_GATEWAY_WIDTH: Em = Em(10.0);
/// The *ground* is the bottom row, with the user, the bar and the server.
const MIN_GROUND_HEIGHT: Em = Em(3.5);
const MAX_GROUND_HEIGHT: Em = Em(4.8);
const MAX_WIRES_LENGTH: Em = Em(4.2);

struct Fleet<'a> {
    lane: &'a Lane,
    /// The counter of user 1 at the first gateway.
    counter: CounterView<'a>,
    /// The row of gateways.
    row: Area,
    /// For each gateway, its verdicts on user 1's counter in the last window, the newest first.
    verdicts: Vec<Vec<Verdict>>,
}

pub fn draw(sketch: &mut Sketch, area: Area, lane: &Lane, parts: Parts, users: usize) {
    let em = sketch.em;
    let area = history::draw_below(sketch, area, MIN_FLEET_HEIGHT, lane, parts);
    let [band, area] = area.rows(sketch.space.large, [notes::row(sketch, area), Track::rest()]);
    let [counters, gateways, wires, ground] = area.rows(
        0.0,
        [
            Track::share(4.0),
            Track::share(if tickets(lane) > 1 { 4.2 } else { 2.8 })
                .at_most(MAX_GATEWAY_HEIGHT * em),
            Track::rest().at_most(MAX_WIRES_LENGTH * em),
            Track::share(1.5).at_least(MIN_GROUND_HEIGHT * em).at_most(MAX_GROUND_HEIGHT * em),
        ],
    );
    let [row, name] =
        gateways.inset(sketch.space.small).rows(0.0, [Track::rest(), sketch.lines(1)]);
    let fleet = Fleet::new(lane, row);

    glow::draw(sketch, wires, REQUESTS);
    fleet.draw_ground(sketch, wires, ground, if users > 1 { "User 1 only" } else { "User 1" });
    sketch.rect(gateways, CARD_CORNER * em, Style::filled(Token::Wash));
    let verb = |words, ink| Text::new(words).small().ink(ink);
    let title = Text::name(&count(fleet.verdicts.len(), "gateway")).small();
    sketch.label(
        title.then(verb("allow", Token::Green)).then(verb("or refuse", Token::Red)),
        Place::inside(name),
    );

    let counter = if lane.topic.settings.shares_counters() {
        fleet.draw_store(sketch, counters)
    } else {
        fleet.draw_own_counters(sketch, counters)
    };
    for gateway in 0..fleet.verdicts.len() {
        fleet.draw_gateway(sketch, gateway);
    }

    let note = notes::about_gateways(&fleet.counter);
    let target = match note.target {
        Target::Gateway(gateway) => fleet.own_counter_frame(sketch, counters, gateway).top_middle(),
        _ => counter,
    };
    sketch.note(band, Text::note(&note.words), target);
}

/// How many of its latest verdicts a gateway shows. Under many separate counters it shows only one,
/// so that the picture stays readable.
fn tickets(lane: &Lane) -> usize {
    let settings = &lane.topic.settings;
    if settings.shares_counters() || settings.gateways <= MOST_GATEWAYS_WITH_NUMBERS {
        MOST_TICKETS
    } else {
        1
    }
}

impl<'a> Fleet<'a> {
    fn new(lane: &'a Lane, row: Area) -> Fleet<'a> {
        let settings = &lane.topic.settings;
        let mut verdicts = vec![Vec::new(); settings.gateways];
        let window_start = lane.system.now.saturating_sub(settings.window.micros());
        let recent = lane.topic.trail.verdicts_since(window_start);
        for verdict in recent.filter(|verdict| settings.client_of(verdict.user) == 0) {
            if let Some(list) = verdicts.get_mut(verdict.gateway)
                && list.len() < tickets(lane)
            {
                list.push(*verdict);
            }
        }
        Fleet { lane, counter: CounterView::first(lane), row, verdicts }
    }

    fn column(&self, gateway: usize) -> Area {
        self.row.column(gateway, self.verdicts.len())
    }

    fn latest(&self, gateway: usize) -> Option<&Verdict> {
        self.verdicts.get(gateway)?.first()
    }

    /// A wire of a gateway, which glows when it has just been used.
    fn draw_wire(&self, sketch: &mut Sketch, route: &Path, gateway: usize) {
        sketch.path(route, Style::line(faded(Token::Soft), HAIRLINE));
        let Some(verdict) = self.latest(gateway) else { return };
        let strength = 1.0 - between(self.counter.now, verdict.at, verdict.at + GLOW);
        if strength > 0.0 {
            sketch.path(
                route,
                Style::line(Ink::with_alpha(user_colour(0), (255.0 * strength) as u8), MEDIUM),
            );
        }
    }

    /// A server icon above a ticket for each verdict.
    fn draw_gateway(&self, sketch: &mut Sketch, gateway: usize) {
        let card = self
            .column(gateway)
            .padded(sketch.space.small, 0.0)
            .narrowed_to(MAX_GATEWAY_WIDTH * sketch.em);
        let [rack, tickets] =
            card.rows(sketch.space.small, [Track::rest().at_most(card.w), Track::share(1.2)]);
        sketch.hit_area(
            card,
            flow::Place::Gate(gateway).subject(),
            &format!("Gateway {}", gateway + 1),
        );
        sketch.server(rack.fitted(1.0), Look::Tinted(Token::Soft));
        self.draw_tickets(sketch, tickets, gateway);
    }

    /// A cross for each refusal. Among few gateways, the ticket of a passed request shows the count
    /// that it left.
    fn draw_tickets(&self, sketch: &mut Sketch, area: Area, gateway: usize) {
        let (places, radius) = marks::grid(area, tickets(self.lane), sketch.em);
        // The grid begins at the bottom, and the tickets at the top.
        let places = places.map(|place| Point { y: area.y + area.bottom() - place.y, ..place });
        for (verdict, at) in self.verdicts[gateway].iter().rev().zip(places) {
            let ticket = Area::of_disc(at, radius);
            if verdict.refusal.is_some() {
                glow::draw(sketch, ticket, REFUSED);
                sketch.cross(at, radius / 2.0);
                continue;
            }
            glow::draw(sketch, ticket.grown(THICK), PASSED);
            sketch.rect(ticket, ticket.w / 2.0, Style::filled(Token::Green));
            // The tickets of a bucket would all show much the same number.
            if !self.counter.settings.is_bucket()
                && self.verdicts.len() <= MOST_GATEWAYS_WITH_NUMBERS
            {
                let count = Text::new(&grouped(self.counter.reading_at(verdict.left) as i64));
                sketch.label(
                    count.small().ink(Token::Green.text_on()).optional(),
                    Place::inside(ticket),
                );
            }
        }
    }

    fn own_counter_frame(&self, sketch: &Sketch, area: Area, gateway: usize) -> Area {
        const MIN_HEIGHT: Em = Em(6.0);
        const FOR_EACH_REQUEST: Em = Em(2.4);
        const MAX_HEIGHT: Em = Em(16.0);
        const MAX_WIDTH: Em = Em(22.0);
        let em = sketch.em;
        let height = (MIN_HEIGHT * em + FOR_EACH_REQUEST * em * self.counter.capacity as f32)
            .min(MAX_HEIGHT * em);
        let column = self
            .column(gateway)
            .in_row(area)
            .padded(sketch.space.tiny, 0.0)
            .narrowed_to(MAX_WIDTH * em);
        let (above_wire, _) = column.split_bottom(sketch.space.large);
        above_wire.bottom_part(height)
    }

    /// Draws a framed counter above each gateway. Returns a point on the first one.
    fn draw_own_counters(&self, sketch: &mut Sketch, area: Area) -> Point {
        const MIN_MECHANISM_WIDTH: Em = Em(9.0);
        for gateway in 0..self.verdicts.len() {
            let counter = CounterView::new(self.lane, 0, gateway);
            let frame = self.own_counter_frame(sketch, area, gateway);
            let inner = frame.inset(sketch.space.small);
            self.draw_wire(
                sketch,
                &Path::through([frame.bottom_middle(), self.column(gateway).top_middle()]),
                gateway,
            );
            let outline = if counter.left == 0 { Token::Red.into() } else { WIRE };
            sketch.rect(
                frame,
                sketch.space.medium.min(CARD_CORNER * sketch.em),
                Style::line(outline, THIN),
            );
            if inner.w >= MIN_MECHANISM_WIDTH * sketch.em {
                mechanism::draw(sketch, inner, &counter);
            } else {
                self.draw_narrow_counter(sketch, inner, &counter);
            }
        }
        self.own_counter_frame(sketch, area, 0).top_middle()
    }

    /// A counter as a column of slots, under its number if there is room.
    fn draw_narrow_counter(&self, sketch: &mut Sketch, area: Area, counter: &CounterView) {
        const MIN_READING_WIDTH: Em = Em(3.0);
        let reading = counter.reading_at(counter.left);
        let has_reading = area.w >= MIN_READING_WIDTH * sketch.em;
        let [heading, slots] =
            area.rows(0.0, [sketch.lines(1).only_if(has_reading), Track::rest()]);

        let is_tokens = counter.settings.limiter == LimiterKind::TokenBucket;
        let colour = if is_tokens { TOKEN_COLOUR } else { user_colour(0) };
        if is_tokens {
            glow::draw(sketch, slots, TOKENS);
        }
        marks::slots(sketch, slots, counter.capacity, reading, colour.into());

        if has_reading && self.lane.system.stats.total.sent > 0 {
            let reading = grouped(reading as i64);
            let capacity = grouped(counter.capacity as i64);
            let text = Text::name(&format!("{reading} of {capacity}"))
                .or(&format!("{reading}/{capacity}"))
                .or(&reading);
            sketch
                .label(text.small().ink(mechanism::count_colour(counter)), Place::inside(heading));
        }
    }

    /// The shared counter with its count, and the gateways' calls to it. Returns a point on it.
    fn draw_store(&self, sketch: &mut Sketch, area: Area) -> Point {
        const ASPECT: f32 = 1.35;
        const HEIGHT_SHARE: f32 = 0.68;
        const MIN_WIDTH: Em = Em(5.6);
        const MAX_READING_SCALE: f32 = 2.6;
        let em = sketch.em;
        let settings = self.counter.settings;
        let is_racy = settings.has_race() && settings.rule().is_some();
        let top = area.top_part(HEIGHT_SHARE * area.h);
        let store = Track::fixed((ASPECT * top.h).max(MIN_WIDTH * em).min(top.w / 3.0));
        let [title, store, beside] =
            top.columns(sketch.space.large, [Track::rest(), store, Track::rest()]);

        self.draw_calls(sketch, store, is_racy);
        sketch.hit_area(store, STORE.subject(), "Shared counter");
        sketch.database(store, Look::Plain, "");
        let reading = mechanism::reading(
            &self.counter,
            (store.h / em / MAX_READING_SCALE).min(MAX_READING_SCALE),
        );
        sketch.label(reading, Place::inside(store.bottom_part(0.68 * store.h).padded(THIN, 0.0)));
        let manner = if is_racy {
            Text::soft("read, then written")
        } else {
            Text::soft("changed atomically").or("atomic")
        };
        sketch.label(Text::name("Shared counter").shrinking().over(manner), Place::right_in(title));
        if is_racy {
            self.draw_read_and_write(sketch, beside);
        }
        store.point(0.5, 0.12)
    }

    /// The wires from the gateways to the store. With a race, writes travel along them.
    fn draw_calls(&self, sketch: &mut Sketch, store: Area, is_racy: bool) {
        let sockets = store.scaled(0.84).padded(store.w / 8.0, 0.0);
        for gateway in 0..self.verdicts.len() {
            let socket = sockets.column(gateway, self.verdicts.len()).bottom_middle();
            let route = Path::at(self.column(gateway).top_middle()).sweep_upright_to(socket);
            self.draw_wire(sketch, &route, gateway);
            if is_racy
                && let Some(verdict) = self.latest(gateway)
                && let Some(progress) = self.write_progress(verdict)
                && progress < 1.0
            {
                sketch.circle(
                    route.point_at(progress),
                    DOT_RADIUS * sketch.em,
                    Style::filled(user_colour(0)),
                );
            }
        }
    }

    /// How far the write after a verdict has come, if there is one.
    fn write_progress(&self, verdict: &Verdict) -> Option<f32> {
        let settings = self.counter.settings;
        let writes =
            verdict.refusal.is_none() || (settings.counts_refused && !settings.is_bucket());
        writes.then(|| {
            between(self.counter.now, verdict.at, verdict.at + settings.write_delay.micros())
        })
    }

    /// The latest read, and its write.
    fn draw_read_and_write(&self, sketch: &mut Sketch, area: Area) {
        let Some(verdict) = self.verdicts.iter().flatten().max_by_key(|verdict| verdict.at) else {
            return;
        };
        let left_before = if verdict.refusal.is_none() { verdict.left + 1 } else { verdict.left };
        let read = grouped(self.counter.reading_at(left_before) as i64);
        let written = grouped(self.counter.reading_at(verdict.left) as i64);

        let colour = user_colour(0);
        let [upper, lower] =
            area.rows(sketch.space.small, [Track::fixed(PILL_HEIGHT * sketch.em); 2]);
        sketch.label(
            Text::tag(&format!("read {read}"), Look::Tinted(colour)),
            Place::starting_at(upper.left_middle()),
        );
        if let Some(progress) = self.write_progress(verdict) {
            let look = if progress < 1.0 { Look::Ghost(colour) } else { Look::Solid(colour) };
            sketch.label(
                Text::tag(&format!("write {written}"), look),
                Place::starting_at(lower.left_middle()),
            );
        }
    }

    /// The user, with a wire to each gateway, the bar of passed requests, and the server.
    fn draw_ground(&self, sketch: &mut Sketch, wires: Area, ground: Area, user_name: &str) {
        const MAX_USER_SIZE: Em = Em(3.4);
        let size = ground.h.min(MAX_USER_SIZE * sketch.em);
        let server_name = Text::name("Server").small();
        let server = Track::fixed(size.max(sketch.width_of(&server_name)));
        let [name, user, bar, server] = ground.columns(
            sketch.space.medium,
            [Track::rest(), Track::fixed(size), Track::share(2.6), server],
        );
        let user = user.top_part(size);
        let [rack, caption] = server.rows(0.0, [Track::rest(), sketch.lines(1)]);
        let rack = rack.fitted(1.0);

        for gateway in 0..self.verdicts.len() {
            let end = self.column(gateway).in_row(wires).top_middle();
            let end = Point { x: end.x.min(rack.middle().x - sketch.em), ..end };
            let route = Path::at(user.top_middle()).sweep_upright_to(end);
            self.draw_wire(sketch, &route, gateway);
        }
        marks::user(sketch, user.middle(), size, 0);
        sketch.label(Text::name(user_name).small().wrapping(), Place::right_in(name.in_row(user)));
        self.draw_passed_bar(
            sketch,
            bar.top_part(size + sketch.space.small).padded(sketch.space.medium, 0.0),
        );
        sketch.arrow(
            rack.in_row(wires).top_middle(),
            rack.top_middle(),
            Style::line(Token::Green, MEDIUM),
        );
        sketch.hit_area(rack, SERVICE.subject(), "Server");
        sketch.server(rack, Look::Plain);
        sketch.label(server_name, Place::inside(caption));
    }

    /// How many of the user's requests have reached the server in the last window, against the
    /// limit.
    fn draw_passed_bar(&self, sketch: &mut Sketch, area: Area) {
        /// The length of the bar for a shared counter, in limits.
        const SHARED_REACH: usize = 4;
        let settings = self.counter.settings;
        let (passed, _) = self.lane.topic.passed_in_window(0, self.counter.now);
        let allowed =
            if settings.rule().is_some() { settings.allowed_per_window() } else { passed.max(1) };
        let reach = if settings.shares_counters() { SHARED_REACH } else { settings.gateways };
        let most = passed.max(allowed * reach);
        let colour = if passed > allowed { Token::Red } else { Token::Green };

        let line = Track::share(2.0).at_least(sketch.em);
        let [above, bar, below] = area.rows(THICK, [line, Track::share(1.2), line]);
        let window = settings.window.0;
        let words = Text::soft(&format!("reached the server in the last {window} s"))
            .or(&format!("passed in the last {window} s"))
            .or(&format!("passed in {window} s"));
        glow::draw(sketch, above.union(bar), PASSED);
        sketch.meter(bar, passed as f32 / most as f32, colour);
        sketch.label(bold_number(passed, colour).then(words), Place::left_in(above));

        // Mark the limit on the bar.
        if settings.rule().is_some() {
            let mark = bar.point(allowed as f32 / most as f32, 0.0);
            sketch.line(mark.up(THIN), mark.down(bar.h + THICK), Style::line(Token::Ink, MEDIUM));
            let mut words = format!("limit {}", grouped(settings.limit as i64));
            if settings.is_bucket() {
                words += &format!(" + bucket {}", grouped(settings.bucket_size as i64));
            }
            let text = Text::soft(&words);
            let room =
                sketch.area_of(&text, Point { x: mark.x, ..below.middle() }).moved_into(below);
            sketch.label(text, Place::at(room.middle()));
        }
    }
}
