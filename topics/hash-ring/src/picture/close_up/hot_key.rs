//! The close-up of the requests for a hot key. A crowd at the lower left sends them to the key.
//! From there they stream clockwise along an ellipse, on which the servers are at equal distances.
//!
//! Each server is a *tower*: its icon, and on it a glass that fills with its load. A server takes
//! as many of the requests as it may, and the rest of the stream goes on to the next.

use super::owners_load::Load;
use super::servers_clockwise_from;
use crate::failures::OVERLOAD_GRACE;
use crate::picture::dots::scattered;
use crate::picture::{Extra, Picture, shows};
use crate::subjects;
use crate::world::World;
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, tint};

/// The colour of the hot key and its requests.
pub const HOT: Token = Token::Red;
const STREAM_ALPHA: u8 = 50;
const CARD_WIDTH: Em = Em(10.5);
const MAX_NAME_WIDTH: Em = Em(8.0);
/// The room left of the ellipse, for the crowd and the name of the limit.
const LEFT_MARGIN: Em = Em(5.6);
const MIN_TOWER_WIDTH: Em = Em(2.5);
/// A tower's height is at most this share of the picture's.
const TOWER_SHARE: f32 = 0.25;
/// A tower's width, divided by its height.
const TOWER_ASPECT: f32 = 0.46;
/// The share of a tower's height that the icon takes.
const ICON_SHARE: f32 = 0.28;
/// A full glass, as a multiple of the limit that is marked on it.
const BRIM: f32 = 1.2;
/// The ellipse's width, divided by its height, is at most this.
const WIDEST_ELLIPSE: f32 = 1.7;
/// The dots between two servers, if all requests were for the hot key.
const MOST_DOTS: f32 = 110.0;

/// Where the requests for the hot key go. All requests are per second.
pub struct HotKeyFlow {
    key_id: u32,
    pub requests: u64,
    /// All servers, in clockwise order from the key.
    stops: Vec<Stop>,
    /// `None` if all servers have failed.
    pub owner: Option<Owner>,
}

#[derive(Clone, Copy)]
struct Stop {
    server: u16,
    /// How many of the requests for the hot key it takes.
    taken: u64,
}

/// The first server clockwise from the hot key that is up.
#[derive(Clone, Copy)]
pub struct Owner {
    pub id: u16,
    /// The requests for other keys that it gets without a bound on loads.
    pub other_requests: u64,
}

impl HotKeyFlow {
    pub fn new(world: &World) -> Option<HotKeyFlow> {
        let hot_key = world.hot_key?;
        let rank = world.rank_of(hot_key.id)?;
        let position = *world.setup.positions.get(rank)?;
        let requests = world.hot_requests(hot_key);

        // Spills are the requests that the key's owner has no room for.
        let spills = || world.spills.iter().filter(|spill| spill.rank as usize == rank);
        let stop = |server: u16| {
            let taken = if server == world.owner_by_rank(rank) {
                requests.saturating_sub(spills().map(|spill| spill.requests).sum())
            } else {
                spills().find(|spill| spill.to == server).map_or(0, |spill| spill.requests)
            };
            Stop { server, taken }
        };
        let stops = servers_clockwise_from(world, position).into_iter().map(stop).collect();

        let owner = world.placement.owner_at(position).map(|index| {
            let is_owned = |position: &&u64| world.placement.owner_at(**position) == Some(index);
            let keys = world.setup.positions.iter().filter(is_owned).count() as u64;
            // Each of its keys but the hot one gets one request.
            Owner { id: world.id_of(index), other_requests: keys - 1 }
        });
        Some(HotKeyFlow { key_id: hot_key.id, requests, stops, owner })
    }

    /// How many of the requests a server takes. `None` if it has no point on the ring.
    pub fn taken_by(&self, id: u16) -> Option<u64> {
        self.stops.iter().find(|stop| stop.server == id).map(|stop| stop.taken)
    }
}

/// The ellipse. It has equally spaced *places*: the key has place 0, and the servers follow.
/// Fractions lie between them.
struct Circuit {
    ellipse: Area,
    places: f32,
    tower_width: f32,
    tower_height: f32,
}

impl Circuit {
    fn new(sketch: &Sketch, room: Area, servers: usize) -> Circuit {
        let places = servers as f32 + 1.0;
        let tower_height = room.h * TOWER_SHARE.min(1.7 / places);
        let tower_width = (TOWER_ASPECT * tower_height).max(MIN_TOWER_WIDTH * sketch.em);

        // Half a tower and its name stick out above and below.
        let overhang = tower_height / 2.0 + LINE_HEIGHT * sketch.em + sketch.space.small;
        let (_, right_of_margin) = room.split_left(LEFT_MARGIN * sketch.em);
        let inner = right_of_margin.padded(tower_width / 2.0, overhang);
        let ellipse = inner.narrowed_to(WIDEST_ELLIPSE * inner.h);
        Circuit { ellipse, places, tower_width, tower_height }
    }

    /// In turns, clockwise from the top. The leftmost point is between the key and the first
    /// server.
    fn angle(&self, place: f32) -> f32 {
        0.75 + (place - 0.5) / self.places
    }

    /// The point at a place, `outwards` pixels outside the ellipse.
    fn at(&self, place: f32, outwards: f32) -> Point {
        let in_unit_square = Point::new(0.5, 0.5).on_circle(0.5, self.angle(place));
        let on_ellipse = self.ellipse.point(in_unit_square.x, in_unit_square.y);
        on_ellipse.on_circle(outwards, self.angle(place))
    }

    fn arc(&self, from_place: f32, to_place: f32) -> Path {
        Path::default().arc(self.ellipse, self.angle(from_place), self.angle(to_place))
    }
}

impl Picture<'_> {
    pub(super) fn draw_hot_key(&self, sketch: &mut Sketch, flow: &HotKeyFlow) {
        let has_card = shows(self.view, Extra::OwnersLoad) && sketch.size != Size::Phone;
        let card = Track::fixed(CARD_WIDTH * sketch.em).only_if(has_card);
        let [room, card] = sketch.stage().columns(sketch.space.large, [Track::rest(), card]);
        let circuit = Circuit::new(sketch, room, flow.stops.len());

        let whole_ellipse = Path::default().arc(circuit.ellipse, 0.0, 1.0);
        sketch.path(&whole_ellipse, Style::line(Token::Line, 2.0 * THICK));
        self.draw_streams(sketch, &circuit, flow);
        self.draw_crowd(sketch, &circuit, room, flow.requests);
        self.draw_hot_key_disc(sketch, &circuit, flow.key_id);
        for (nth, &stop) in flow.stops.iter().enumerate() {
            self.draw_tower(sketch, &circuit, nth, stop);
        }

        let middle = circuit.ellipse.padded(1.1 * circuit.tower_width, circuit.tower_height / 2.0);
        sketch.label(self.flow_note(flow), Place::inside(middle));
        if !card.is_empty() {
            self.draw_owners_load(sketch, card, flow);
        }
    }

    fn share_of_requests(&self, requests: u64) -> f32 {
        requests as f32 / self.world.total_requests().max(1) as f32
    }

    /// A stream with half of all requests is as wide as a tower.
    fn stream_width(&self, circuit: &Circuit, requests: u64) -> f32 {
        (2.0 * self.share_of_requests(requests)).min(1.0) * circuit.tower_width + THICK
    }

    /// A stream leads to each server, until no requests remain.
    fn draw_streams(&self, sketch: &mut Sketch, circuit: &Circuit, flow: &HotKeyFlow) {
        let mut remaining = flow.requests;
        for (place, stop) in flow.stops.iter().enumerate() {
            if remaining == 0 {
                break;
            }
            self.draw_stream(sketch, circuit, place as f32, remaining);
            if remaining < flow.requests && sketch.size != Size::Phone {
                self.label_overflow(sketch, circuit, place as f32, remaining);
            }
            remaining = remaining.saturating_sub(stop.taken);
        }
    }

    /// The requests on their way from one place to the next: a band with drifting dots and an
    /// arrow.
    fn draw_stream(&self, sketch: &mut Sketch, circuit: &Circuit, place: f32, requests: u64) {
        let width = self.stream_width(circuit, requests);
        let band = circuit.arc(place, place + 1.0);
        // The band is translucent, so an opaque one first hides the ellipse.
        sketch.path(&band, Style::line(Token::Card, width));
        sketch.path(&band, Style::line(Ink::with_alpha(HOT, STREAM_ALPHA), width));

        let drift = match self.world.changed_at() {
            Some(changed_at) => between(self.at, changed_at, changed_at + OVERLOAD_GRACE),
            None => 0.0,
        };
        let dots = (MOST_DOTS * self.share_of_requests(requests)) as u32 + 1;
        let dot = |nth: u32| {
            let along = (nth as f32 / dots as f32 + drift).fract();
            let across = (scattered(nth) - 0.5) * 0.75 * width;
            circuit.at(place + along, across)
        };
        sketch.dots((0..dots).map(dot), circuit.tower_width / 26.0, HOT);
        sketch.arrow_along(&circuit.arc(place + 0.38, place + 0.58), Style::line(HOT, THICK));
    }

    /// “120 walk on”, outside the stream that leaves a full server.
    fn label_overflow(&self, sketch: &mut Sketch, circuit: &Circuit, place: f32, requests: u64) {
        let text = Text::name(&number(requests)).ink(HOT).then(Text::new("walk on").ink(HOT));
        let at = circuit.at(place + 0.5, self.stream_width(circuit, requests) / 2.0 + sketch.em);
        let is_left = at.x < circuit.ellipse.middle().x;
        let beside = if is_left { Place::ending_at(at) } else { Place::starting_at(at) };
        sketch.label(text.optional(), beside.or(Place::above(at)));
    }

    /// A disc of people, with a stream from it to the key.
    fn draw_crowd(&self, sketch: &mut Sketch, circuit: &Circuit, room: Area, requests: u64) {
        let key = circuit.at(0.0, 0.0);
        let radius = 0.45 * circuit.tower_height;
        let (above_caption, caption) = room.split_bottom(LINE_HEIGHT * sketch.em);
        let lower_left_of_key = key.moved(-2.2 * radius, 1.6 * radius);
        let crowd = Area::of_disc(lower_left_of_key, radius).moved_into(above_caption);

        let width = self.stream_width(circuit, requests);
        sketch.line(crowd.middle(), key, Style::line(Ink::with_alpha(HOT, STREAM_ALPHA), width));
        sketch.circle(crowd.middle(), radius, Style::filled(Token::Card));
        sketch.circle(crowd.middle(), radius, Style::filled(tint(HOT)));

        // The people lie like the seeds of a sunflower, which fills the disc evenly.
        let people = (MOST_DOTS / 2.0 * self.share_of_requests(requests)) as u32 + 1;
        for nth in 0..people {
            let distance = 0.82 * radius * ((nth as f32 + 0.5) / people as f32).sqrt();
            sketch.person(crowd.middle().on_circle(distance, scattered(nth)), radius / 4.0, HOT);
        }

        let rate = Text::name(&number(requests)).ink(HOT).then(Text::new("requests/s").ink(HOT));
        sketch.label(rate, Place::below(crowd).or(Place::left_in(caption)));
    }

    fn draw_hot_key_disc(&self, sketch: &mut Sketch, circuit: &Circuit, key_id: u32) {
        let centre = circuit.at(0.0, 0.0);
        let disc = Area::of_disc(centre, 0.55 * circuit.tower_width);
        sketch.hit_area(disc, subjects::key(key_id), &self.world.key_name(key_id));
        sketch.circle(centre, disc.w / 2.0, Style::filled(Token::Card).outlined(HOT, THICK));
        self.draw_shape(
            sketch,
            centre,
            0.6 * disc.w,
            self.world.setup.keys.get(key_id),
            HOT.into(),
        );

        let upper_left = Place::left_of(disc.moved(-disc.w / 5.0, -disc.h / 2.0));
        sketch.label(Text::name("hot key").ink(HOT), upper_left);
    }

    /// The `nth` server clockwise from the key, counted from 0.
    fn draw_tower(&self, sketch: &mut Sketch, circuit: &Circuit, nth: usize, stop: Stop) {
        let world = self.world;
        let id = stop.server;
        let middle = circuit.at(nth as f32 + 1.0, 0.0);
        let tower = Area::around(middle, circuit.tower_width, circuit.tower_height);
        let (glass, icon) = tower.split_bottom(ICON_SHARE * tower.h);
        let glass = glass.padded(THIN, 0.0);

        self.add_server_hit_area(sketch, tower, id);
        sketch.rect(tower.grown(THIN), THICK, Style::filled(Token::Card));
        sketch.server(icon, self.icon_look(id));
        let name = self.name_text(sketch, id, MAX_NAME_WIDTH * sketch.em).on_patch();
        let is_in_upper_half = tower.middle().y < circuit.ellipse.middle().y;
        sketch
            .label(name, if is_in_upper_half { Place::above(tower) } else { Place::below(tower) });

        // A failed server's glass is empty, and has its number in the order of the failures.
        if let Some(failure) = world.failures.iter().find(|failure| failure.id == id) {
            let earlier_failures = world.failures.iter().filter(|any| any.at < failure.at).count();
            sketch.path(&glass_walls(glass), Style::line(Token::Soft, THIN).dashed());
            let tag = Text::tag(&number(earlier_failures + 1), Look::Solid(HOT));
            sketch.label(tag, Place::at(glass.middle()));
            return;
        }

        // The lower of the bound on loads and the capacity.
        let limit = world.load_bound.into_iter().chain(world.setup.capacity).min();
        let full_load = BRIM * limit.unwrap_or(world.total_requests()) as f32;
        self.draw_glass(sketch, glass, full_load, stop);
        let Some(limit) = limit else { return };

        let up_to_limit = glass.bottom_part(glass.h / BRIM).padded(-sketch.space.small, 0.0);
        let limit_style = Style::line(Token::Ink, THIN).dashed();
        sketch.line(up_to_limit.top_left(), up_to_limit.top_right(), limit_style);
        if nth == 0 {
            let name = if world.load_bound == Some(limit) { "load bound" } else { "capacity" };
            let text = Text::name(name).small().over(Text::soft(&format!("{}/s", number(limit))));
            sketch.label(text, Place::left_of(up_to_limit.top_left()));
        }
    }

    fn draw_glass(&self, sketch: &mut Sketch, glass: Area, full_load: f32, stop: Stop) {
        let load = Load::of_server(self.world, stop.server, stop.taken);
        let hot_band = self.draw_load(sketch, glass, full_load, stop.server, load);
        if hot_band.h >= sketch.em {
            let text = Text::name(&number(stop.taken)).small().ink(Token::Card).optional();
            sketch.label(text, Place::at(hot_band.middle()));
        }
        sketch.path(&glass_walls(glass), Style::line(self.colour(stop.server), MEDIUM));
    }

    /// The sentence in the middle of the ellipse.
    fn flow_note(&self, flow: &HotKeyFlow) -> Text {
        let world = self.world;
        let Some(owner) = flow.owner else {
            let rest = Text::note("in the order of their numbers.").or("in this order.");
            return bold_head("All have failed,", "All failed,").over(rest);
        };
        let name = self.name_in_sentence(owner.id);
        let key = world.key_phrase(world.setup.keys.get(flow.key_id));
        let is_overloaded =
            world.setup.capacity.is_some_and(|capacity| world.load_of(owner.id) > capacity);

        if is_overloaded && let Some(bound) = world.load_bound {
            let bound = number(bound);
            let rest = format!("is overloaded: the bound, now {bound}, lies above its capacity.");
            return bold_head(name, "Its owner").over(Text::note(&rest).or("is overloaded."));
        }
        if flow.taken_by(owner.id) != Some(flow.requests) {
            let head = bold_head(&format!("{name} is full,"), "Full,");
            let rest = format!("so {key}’s other requests walk on clockwise.");
            return head.over(Text::note(&rest).or("so requests walk on."));
        }
        if !is_overloaded {
            let rest = format!("has room for every request for {key}.");
            return bold_head(name, "Its owner").over(Text::note(&rest).or("has room."));
        }
        if let Some(join) = self.shown_change().filter(|change| change.newcomers() > 0) {
            let head = bold_head(&format!("{},", self.cause_text(join)), "A join,");
            let rest = format!("but {name} gets every request for {key}, and is overloaded.");
            return head.over(Text::note(&rest).or("which does not help."));
        }
        let rest = format!("gets every request for {key}, and is overloaded.");
        bold_head(name, "Its owner").over(Text::note(&rest).or("is overloaded."))
    }
}

/// The first line of a note. `short` is drawn if `long` does not fit.
fn bold_head(long: &str, short: &str) -> Text {
    Text::note(long).bold().or(short)
}

/// The outline of a glass, which is open at the top.
fn glass_walls(glass: Area) -> Path {
    Path::through([glass.top_left(), glass.bottom_left(), glass.bottom_right(), glass.top_right()])
}
