//! Draws the road from a user, on the left, to the server, on the right. Requests travel on it as
//! carts. In the middle (the *gate*), the limiter opens or closes a barrier, from which refused
//! carts bounce back. The line of text under the road is its *verge*.

use super::World;
use super::cart::{Cargo, Cart};
use super::counter::CounterView;
use super::glow;
use super::marks::{self, user_colour};
use super::mechanism::Pipe;
use crate::gateways::SERVICE;
use crate::settings::{LimiterKind, Reaction};
use crate::subjects::{PASSED, REFUSED, REQUESTS};
use crate::trail::{Batch, Marks};
use draw::motion::{between, ease, lerp};
use draw::scene::Token;
use explainer::grouped;
use explainer::words::duration;
use flow::{Pattern, TICK};
use sim::{MS, Micros, SECOND};
use sketch::sizes::{BADGE_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, faded};

/// How long a cart is seen on each half of the road, at most.
const TRAVEL: Micros = 1_500 * MS;
/// How long a cart takes to get past the barrier.
const DASH: Micros = 200 * MS;
/// How long a refused cart is seen at the barrier.
const BOUNCE: Micros = 700 * MS;
/// How long the words of a refusal stay.
pub const REFUSAL_SHOWN: Micros = 2 * SECOND;
/// Above this many requests a second, they are drawn as a stream.
const MOST_CARTS_PER_SECOND: u64 = 20;
const USUAL_PASSES_PER_SECOND: f32 = 3.0;
const MIN_ROAD_HEIGHT: Em = Em(4.2);
const MAX_ROAD_HEIGHT: Em = Em(7.4);
/// The size of the user and of the server, at the ends of the road.
const MIN_END_SIZE: Em = Em(2.4);

pub struct Road {
    /// Where the carts travel. Its lower edge is the surface.
    way: Area,
    user: Area,
    server: Area,
    /// The line of text under the road.
    verge: Area,
    /// The width of a cart.
    unit: f32,
    /// How long a cart is seen before it reaches the barrier.
    approach: Micros,
    /// How long a cart is seen after the barrier.
    departure: Micros,
}

impl Road {
    /// The road's row, beside one `Track::rest()` for the mechanism.
    pub fn row(sketch: &Sketch, width: f32) -> Track {
        const LEAST_ASPECT: f32 = 5.0;
        let highest = (MAX_ROAD_HEIGHT * sketch.em).min(width / LEAST_ASPECT);
        Track::share(0.32).at_least(MIN_ROAD_HEIGHT * sketch.em).at_most(highest)
    }

    pub fn new(sketch: &Sketch, area: Area, counter: &CounterView) -> Road {
        // Shares of the road's height.
        const END: f32 = 0.76;
        const MAX_CART_SHARE: f32 = 0.92;
        const MIN_CART_SHARE: f32 = 0.67;
        /// From one cart to the next, in carts.
        const SPACING: f32 = 1.2;
        /// In carts.
        const MIN_WAY_LENGTH: f32 = 7.3;
        let (above, verge) = area.split_bottom(LINE_HEIGHT * sketch.em + sketch.space.small);
        let end = Track::fixed((END * above.h).max(MIN_END_SIZE * sketch.em));
        let [user, way, server] = above.columns(sketch.space.medium, [end, Track::rest(), end]);
        let [user, server] = [user, server].map(|end| end.bottom_part(end.w).fitted(1.0));

        // Where requests follow each other closely, the carts are smaller and come faster.
        let is_manual = counter.settings.pattern == Pattern::Manual;
        let rate =
            if is_manual { 2.0 } else { counter.settings.rate.min(MOST_CARTS_PER_SECOND) as f32 };
        let unit = (way.w / 2.0 / rate)
            .max(MIN_CART_SHARE * way.h)
            .min(MAX_CART_SHARE * way.h)
            .min(way.w / MIN_WAY_LENGTH);
        let time_for = |length: f32, rate: f32| {
            let seconds_without_touching = length / (SPACING * unit * rate);
            ((seconds_without_touching * SECOND as f32) as Micros).clamp(TRAVEL / 3, TRAVEL)
        };
        let half = (way.w - unit) / 2.0;
        let approach = time_for(half, rate);
        let departure = time_for(half - unit, rate.min(USUAL_PASSES_PER_SECOND));

        let (_, verge) = verge.split_top(sketch.space.small);
        Road { way, user, server, verge, unit, approach, departure }
    }

    /// A point so many carts to the right of the gate, and so many above the surface.
    fn beside_gate(&self, right: f32, up: f32) -> Point {
        self.way.bottom_middle().right(right * self.unit).up(up * self.unit)
    }

    pub fn barrier_top(&self) -> Point {
        Point { y: self.way.y + 0.1 * self.unit, ..self.beside_gate(0.78, 0.0) }
    }

    /// Where a refused cart is seen.
    pub fn bounce_point(&self) -> Point {
        self.beside_gate(-0.6, 0.5)
    }

    /// Where a pipe can begin above the user.
    pub fn above_user(&self) -> Point {
        self.user.in_row(self.way).top_middle()
    }

    /// The part of the way on which requests come to the gate, one cart high.
    fn before_gate(&self) -> Area {
        Area::between(self.way.bottom_left(), self.beside_gate(-0.8, 1.0))
    }

    pub fn draw(&self, sketch: &mut Sketch, world: &World, counter: &CounterView) {
        let track = &counter.lane.topic.trail.by_user[0];
        // Requests reach a leaky bucket through its pipe, and only leave it by the road.
        let has_barrier = counter.settings.limiter != LimiterKind::LeakyQueue;
        let start = if has_barrier { self.way.bottom_left() } else { self.beside_gate(-1.0, 0.0) };
        self.draw_glows(sketch);
        sketch.line(start, self.way.bottom_right(), Style::line(WIRE, MEDIUM));
        self.draw_ends(sketch, counter);

        let mut carts = Vec::new();
        let mut refused = None;
        if has_barrier {
            refused = track.refused.since(counter.now.saturating_sub(BOUNCE)).next_back();
            // The barrier stays open until a cart has got past it, unless another one hits it.
            let is_clearing = track.passed.count_since(counter.now.saturating_sub(DASH)) > 0;
            let is_bouncing = refused.is_some_and(|batch| batch.at + BOUNCE / 2 > counter.now);
            self.draw_barrier(sketch, counter.left == 0 && (is_bouncing || !is_clearing));
            carts = self.approaching(sketch, world, counter);
            self.draw_sudden_arrival(sketch, counter);
        } else {
            let pace = format!("one every {}", duration(counter.interval()));
            let text = Text::soft(&format!("leaks {pace}"))
                .or(&pace)
                .or(&format!("1 in {}", duration(counter.interval())));
            sketch.label(text, Place::right_in(self.before_gate()));
        }
        carts.extend(self.leaving(sketch, counter, &track.passed));
        carts.extend(refused.map(|batch| self.bouncing(counter, batch)));

        // A cart has no label if a later one is drawn over it.
        for (index, cart) in carts.iter().enumerate() {
            const CLEAR_OF_LABEL: f32 = 0.85;
            let is_covered = carts[index + 1..]
                .iter()
                .any(|later| (later.x - cart.x).abs() < CLEAR_OF_LABEL * self.unit);
            cart.draw(sketch, self.way.bottom(), self.unit, !is_covered);
        }
        self.draw_verge(sketch, counter);
    }

    /// Highlights the stretch of the road for the kind of request that the reader points at in a
    /// lesson, even while no cart is there.
    fn draw_glows(&self, sketch: &mut Sketch) {
        let barrier = Point { y: self.way.y, ..self.barrier_top() };
        glow::draw(sketch, Area::between(self.way.bottom_left(), barrier), REQUESTS);
        glow::draw(sketch, Area::between(self.before_gate().bottom_right(), barrier), REFUSED);
        glow::draw(sketch, Area::between(barrier, self.way.bottom_right()), PASSED);
    }

    fn draw_ends(&self, sketch: &mut Sketch, counter: &CounterView) {
        marks::user(sketch, self.user.middle(), self.user.w, counter.user);
        sketch.hit_area(self.server, SERVICE.subject(), "Server");
        sketch.server(self.server, Look::Plain);
        for (name, end) in
            [(marks::user_name(counter.user).as_str(), self.user), ("Server", self.server)]
        {
            let text = Text::name(name).small();
            let room =
                sketch.area_of(&text, end.in_row(self.verge).middle()).moved_into(self.verge);
            sketch.label(text, Place::at(room.middle()));
        }
    }

    /// A striped post, which sinks into the road while requests may pass.
    fn draw_barrier(&self, sketch: &mut Sketch, is_closed: bool) {
        const STRIPE: &[(f32, f32)] = &[(0.0, 0.4), (1.0, -0.4), (1.0, 0.6), (0.0, 1.4)];
        let top = self.barrier_top();
        let width = self.unit / 6.0;
        let post =
            Area { x: top.x - width / 2.0, y: top.y, w: width, h: self.way.bottom() - top.y };
        if is_closed {
            sketch.rect(post, MEDIUM, Style::filled(Token::Card).outlined(Token::Ink, THIN));
            for row in [1, 3, 5] {
                sketch.path(
                    &Path::in_area(post.row(row, 7), STRIPE).close(),
                    Style::filled(Token::Ink),
                );
            }
        } else {
            sketch.rect(post, MEDIUM, Style::line(faded(Token::Soft), HAIRLINE).dashed());
            sketch.rect(post.row(11, 12), HAIRLINE, Style::filled(Token::Ink));
        }
        let lamp = if is_closed { Token::Red } else { Token::Green };
        sketch.circle(top, 0.7 * width, Style::filled(lamp).outlined(Token::Ink, THIN));
    }

    /// The carts that are about to reach the barrier, the nearest last. Too many are drawn as a
    /// stream instead.
    fn approaching(&self, sketch: &mut Sketch, world: &World, counter: &CounterView) -> Vec<Cart> {
        let colour = user_colour(counter.user);
        if counter.settings.rate > MOST_CARTS_PER_SECOND {
            let sent = counter.lane.system.stats.count_in_last_seconds(1, |counts| counts.sent);
            draw_stream(sketch, self.before_gate(), sent, counter.now, colour);
            return Vec::new();
        }
        let cargo = Cargo::before(counter.settings.limiter);
        let cart = |Batch { at, count }| {
            let to_come = between(at, counter.now, counter.now + self.approach);
            let x = lerp(self.way.middle().x, self.way.x + self.unit / 2.0, to_come);
            Cart { x, count, look: Look::Tinted(colour), cargo, name: "" }
        };
        upcoming(world, counter, self.approach).into_iter().rev().map(cart).collect()
    }

    /// A burst that the reader sends, or a retry, cannot be shown on its way before it arrives. So
    /// an arrow shows afterwards where it came from.
    fn draw_sudden_arrival(&self, sketch: &mut Sketch, counter: &CounterView) {
        let Some(latest) = counter.verdicts(SECOND).find(|verdict| verdict.is_sudden) else {
            return;
        };
        let together = counter.verdicts(SECOND).filter(|verdict| verdict.at == latest.at).count();
        let colour = user_colour(counter.user);
        let tip = self.beside_gate(-1.2, 0.3);
        let tail = Point { x: self.way.x + sketch.space.small, ..tip };
        sketch.arrow(tail, tip, Style::line(faded(colour), MEDIUM));
        let words = match (together, latest.retries) {
            (1, 0) => "1 request".into(),
            (1, retries) => format!("retry {retries}"),
            (many, _) => format!("{} at once", grouped(many as i64)),
        };
        sketch
            .label(Text::name(&words).small().ink(colour), Place::above(Area::between(tail, tip)));
    }

    /// The carts that have passed. Too many are drawn as a stream instead.
    fn leaving(&self, sketch: &mut Sketch, counter: &CounterView, passed: &Marks) -> Vec<Cart> {
        let settings = counter.settings;
        let is_allowed_many = settings.limiter == LimiterKind::Concurrency
            || counter.interval() < SECOND / MOST_CARTS_PER_SECOND;
        if settings.rate > MOST_CARTS_PER_SECOND && is_allowed_many {
            let after_gate = Area::between(self.beside_gate(1.0, 1.0), self.way.bottom_right());
            draw_stream(
                sketch,
                after_gate,
                passed.count_since(counter.now.saturating_sub(SECOND)),
                counter.now,
                Token::Green,
            );
            return Vec::new();
        }

        // A cart dashes past the barrier, which may close behind it.
        let dash = if settings.limiter == LimiterKind::LeakyQueue { 0.0 } else { self.unit };
        let end = self.way.right() - self.unit / 2.0 - dash;
        let cargo = Cargo::after(settings.limiter);
        let cart = |Batch { at, count }| {
            let x = lerp(self.way.middle().x, end, between(counter.now, at, at + self.departure))
                + dash * between(counter.now, at, at + DASH);
            Cart { x, count, look: Look::Tinted(Token::Green), cargo, name: "" }
        };
        passed.since(counter.now.saturating_sub(self.departure)).map(cart).collect()
    }

    /// The cart of a refusal, which recoils from the barrier.
    fn bouncing(&self, counter: &CounterView, Batch { at, count }: Batch) -> Cart {
        // In carts.
        const RECOIL: f32 = 0.15;
        let recoil = ease(2.0 * between(counter.now, at, at + BOUNCE));
        let middle = self.beside_gate(lerp(RECOIL, -RECOIL, recoil), 0.0);
        let cargo = Cargo::before(counter.settings.limiter);
        Cart { x: middle.x, count, look: Look::Solid(Token::Red), cargo, name: "429" }
    }

    /// The words of the latest refusal, and the refused requests that wait until `Retry-After` has
    /// passed.
    fn draw_verge(&self, sketch: &mut Sketch, counter: &CounterView) {
        let system = &counter.lane.system;
        let waiting = if counter.settings.reaction == Reaction::Wait {
            system.planned_retries().count()
        } else {
            0
        };
        let verge = self.way.in_row(self.verge).padded(sketch.em, 0.0);
        let tracks = [Track::rest(), Track::rest().only_if(waiting > 0)];
        let [words, retries] = verge.columns(0.0, tracks);
        if let Some(refusal) = counter.verdicts(REFUSAL_SHOWN).find_map(|verdict| verdict.refusal)
            && !counter.has_log_reopened()
        {
            let retry = format!("retry in {} s", refusal.retry_after);
            let text = Text::name(&format!("429 Too Many Requests: {retry}"))
                .or(&format!("refused: {retry}"))
                .or("429");
            sketch.label(text.small().ink(Token::Red), Place::inside(words));
        }
        if waiting > 0 {
            draw_waiting_retries(sketch, retries, counter, waiting);
        }
    }
}

/// The number of the waiting requests, and a ring for each of the first.
fn draw_waiting_retries(sketch: &mut Sketch, area: Area, counter: &CounterView, waiting: usize) {
    const MOST_RINGS: usize = 8;
    let waiting = format!("{} waiting", grouped(waiting as i64));
    let text = Text::soft(&format!("{waiting} to retry")).or(&waiting);
    let tracks =
        [Track::rest().at_least(area.w / 3.0), sketch.column_for(std::slice::from_ref(&text))];
    let [rings, words] = area.columns(sketch.space.small, tracks);
    sketch.label(text, Place::right_in(words));

    let radius = BADGE_RADIUS * sketch.em;
    let pitch = 2.0 * radius + sketch.space.tiny;
    let shown =
        counter.lane.system.planned_retries().take(MOST_RINGS.min((rings.w / pitch) as usize));
    for (nth, (at, request)) in shown.enumerate() {
        // The tag is `Retry-After` in seconds, and the client adds up to 1 s of jitter.
        let longest = (Micros::from(request.tag) + 1) * SECOND;
        let left = at.saturating_sub(counter.now) as f32 / longest as f32;
        sketch.timer_ring(
            rings.right_middle().left(radius + pitch * nth as f32),
            radius,
            left,
            user_colour(0),
        );
    }
}

/// Many requests as moving rows of dots: one more row for three times as many.
fn draw_stream(sketch: &mut Sketch, area: Area, per_second: u32, now: Micros, colour: Token) {
    const COLUMNS: u32 = 24;
    const MOST_ROWS: u32 = 8;
    const STEP: Micros = TRAVEL / COLUMNS as Micros;
    const DOT_SHARE: f32 = 0.45;
    let Some(power_of_three) = per_second.checked_ilog(3) else { return };
    let rows = power_of_three.saturating_sub(1).clamp(1, MOST_ROWS);

    // Every second row is offset by half a column.
    let pitch = area.h / (MOST_ROWS + 1) as f32;
    let phase = (now % STEP) as f32 / STEP as f32;
    let place = |dot: u32| {
        let row = (dot / COLUMNS) as f32;
        let share = ((dot % COLUMNS) as f32 + (phase + row / 2.0).fract()) / COLUMNS as f32;
        area.point(share, 1.0).up(pitch * (row + 1.0))
    };
    sketch.dots((0..rows * COLUMNS).map(place), DOT_SHARE * pitch, colour);
    let text = Text::name(&format!("{} a second", grouped(per_second.into()))).small().ink(colour);
    sketch.label(text, Place::above(area.bottom_part(pitch * (rows + 1) as f32)));
}

/// The counter's requests that will arrive within `span`, the nearest first.
fn upcoming(world: &World, counter: &CounterView, span: Micros) -> Vec<Batch> {
    const MOST_REQUESTS: usize = 150;
    let mut batches: Vec<Batch> = Vec::new();
    let requests = world.upcoming(span, MOST_REQUESTS);
    for request in requests.iter().filter(|request| usize::from(request.user) == counter.user) {
        match batches.last_mut().filter(|batch| batch.at / TICK == request.born / TICK) {
            Some(batch) => batch.count += 1,
            None => batches.push(Batch { at: request.born, count: 1 }),
        }
    }
    batches
}

/// The requests that are about to reach a leaky bucket, as drops in its pipe.
pub fn draw_inflow(sketch: &mut Sketch, world: &World, counter: &CounterView, pipe: &Pipe) {
    const JET_SHARE: f32 = 0.6;
    let colour = user_colour(counter.user);
    if counter.settings.rate > MOST_CARTS_PER_SECOND {
        return sketch.path(&pipe.route, Style::line(faded(colour), JET_SHARE * pipe.width));
    }
    for Batch { at, .. } in upcoming(world, counter, TRAVEL) {
        let place = pipe.route.point_at(1.0 - between(at, counter.now, counter.now + TRAVEL));
        marks::drop(sketch, place, pipe.load_radius(), colour);
    }
}
