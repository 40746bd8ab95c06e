//! The requests for a hot key: they flow clockwise, and fill a glass on each server that takes
//! them.

use super::clockwise_from;
use crate::picture::cards::draw_ground;
use crate::picture::dots::scattered;
use crate::picture::{Extra, Picture, pale, shows};
use crate::subjects;
use crate::world::{OVERLOAD_GRACE, World};
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, tint};

const HOT: Token = Token::Red;
const STREAM_ALPHA: u8 = 50;
const CARD_WIDTH: Em = Em(10.5);
const TOWER_NAME: Em = Em(8.0);
/// The room left of the ring, for the crowd and the name of the limit.
const LEFT_MARGIN: Em = Em(5.6);
const NARROWEST_TOWER: Em = Em(2.5);
/// A tower is a glass on a rack. Its height is at most this share of the picture's.
const TOWER_SHARE: f32 = 0.25;
const TOWER_ASPECT: f32 = 0.46;
const RACK_SHARE: f32 = 0.28;
/// A full glass, as a multiple of the limit that is marked on it.
const BRIM: f32 = 1.2;
const WIDEST_RING: f32 = 1.7;
/// The dots between two servers, if all requests were for the hot key.
const MOST_DOTS: f32 = 110.0;

pub struct Flow {
    key: u32,
    /// Each server in clockwise order from the key, with the requests for the key that it takes.
    stops: Vec<(u16, u64)>,
    requests: u64,
    /// The first server that is up, and the requests for other keys that it gets without a bound.
    owner: Option<(u16, u64)>,
}

impl Flow {
    pub fn new(world: &World) -> Option<Flow> {
        let (key, share) = world.hot?;
        let rank = world.rank_of(key)?;
        let position = *world.setup.position.get(rank)?;
        let requests = 1 + world.extra_requests(share);
        let spills = || world.spilled.iter().filter(|(spilled, ..)| *spilled as usize == rank);
        let taken = |id: u16| {
            if world.owner.get(rank) == Some(&id) {
                requests.saturating_sub(spills().map(|(.., requests)| requests).sum())
            } else {
                spills().find(|(_, to, _)| *to == id).map_or(0, |(.., requests)| *requests)
            }
        };
        let owner = world.placement.owner_at(position).map(|index| {
            let keys = world
                .setup
                .position
                .iter()
                .filter(|at| world.placement.owner_at(**at) == Some(index));
            (world.id_of(index), keys.count() as u64 - 1)
        });
        let stops = clockwise_from(world, position).into_iter().map(|id| (id, taken(id))).collect();
        Some(Flow { key, stops, requests, owner })
    }
}

/// The key and the servers, at equal distances on an ellipse. The key has place 0, at the lower
/// left.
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
        let tower_width = (TOWER_ASPECT * tower_height).max(NARROWEST_TOWER * sketch.em);
        let ends = tower_height / 2.0 + LINE_HEIGHT * sketch.em + sketch.space.small;
        let inner = room.split_left(LEFT_MARGIN * sketch.em).1.padded(tower_width / 2.0, ends);
        Circuit {
            ellipse: inner.narrowed_to(WIDEST_RING * inner.h),
            places,
            tower_width,
            tower_height,
        }
    }

    fn turn(&self, place: f32) -> f32 {
        0.75 + (place - 0.5) / self.places
    }

    fn at(&self, place: f32, outwards: f32) -> Point {
        let share = Point::new(0.5, 0.5).on_circle(0.5, self.turn(place));
        self.ellipse.point(share.x, share.y).on_circle(outwards, self.turn(place))
    }

    fn arc(&self, from: f32, to: f32) -> Path {
        Path::default().arc(self.ellipse, self.turn(from), self.turn(to))
    }
}

impl Picture<'_> {
    pub(super) fn draw_hot_key(&self, sketch: &mut Sketch, flow: &Flow) {
        let has_card = shows(self.view, Extra::OwnersLoad) && sketch.size != Size::Phone;
        let card = Track::fixed(CARD_WIDTH * sketch.em).only_if(has_card);
        let [room, card] = sketch.stage().columns(sketch.space.large, [Track::rest(), card]);
        let circuit = Circuit::new(sketch, room, flow.stops.len());
        sketch.path(
            &Path::default().arc(circuit.ellipse, 0.0, 1.0),
            Style::line(Token::Line, 2.0 * THICK),
        );
        let mut walking = flow.requests;
        for (nth, (_, taken)) in flow.stops.iter().enumerate() {
            if walking > 0 {
                self.draw_stream(sketch, &circuit, nth as f32, walking);
            }
            if walking > 0 && walking < flow.requests && sketch.size != Size::Phone {
                let text =
                    Text::name(&number(walking)).ink(HOT).then(Text::new("walk on").ink(HOT));
                let at = circuit
                    .at(nth as f32 + 0.5, self.stream_width(&circuit, walking) / 2.0 + sketch.em);
                let is_left = at.x < circuit.ellipse.middle().x;
                let beside = if is_left { Place::ending_at(at) } else { Place::starting_at(at) };
                sketch.label(text.optional(), beside.or(Place::above(at)));
            }
            walking = walking.saturating_sub(*taken);
        }
        self.draw_crowd(sketch, &circuit, room, flow);
        for (nth, (id, taken)) in flow.stops.iter().copied().enumerate() {
            self.draw_tower(sketch, &circuit, nth, id, taken);
        }
        let middle = circuit.ellipse.padded(1.1 * circuit.tower_width, circuit.tower_height / 2.0);
        sketch.label(self.about_flow(flow), Place::inside(middle));
        if !card.is_empty() {
            self.draw_owners_load(sketch, card, flow);
        }
    }

    fn share_of_requests(&self, requests: u64) -> f32 {
        requests as f32 / self.world.total_requests().max(1) as f32
    }

    fn stream_width(&self, circuit: &Circuit, requests: u64) -> f32 {
        (2.0 * self.share_of_requests(requests)).min(1.0) * circuit.tower_width + THICK
    }

    /// The requests on their way from one place to the next.
    fn draw_stream(&self, sketch: &mut Sketch, circuit: &Circuit, from: f32, requests: u64) {
        let width = self.stream_width(circuit, requests);
        for ink in [Token::Card.into(), Ink::with_alpha(HOT, STREAM_ALPHA)] {
            sketch.path(&circuit.arc(from, from + 1.0), Style::line(ink, width));
        }
        let drift = self
            .world
            .change
            .as_ref()
            .map_or(0.0, |it| between(self.at, it.at, it.at + OVERLOAD_GRACE));
        let dots = (MOST_DOTS * self.share_of_requests(requests)) as u32 + 1;
        let dot = |nth: u32| {
            circuit.at(
                from + (nth as f32 / dots as f32 + drift).fract(),
                (scattered(nth) - 0.5) * 0.75 * width,
            )
        };
        sketch.dots((0..dots).map(dot), circuit.tower_width / 26.0, HOT);
        sketch.arrow_along(&circuit.arc(from + 0.38, from + 0.58), Style::line(HOT, THICK));
    }

    fn draw_crowd(&self, sketch: &mut Sketch, circuit: &Circuit, room: Area, flow: &Flow) {
        let key = circuit.at(0.0, 0.0);
        let radius = 0.45 * circuit.tower_height;
        let (above, caption) = room.split_bottom(LINE_HEIGHT * sketch.em);
        let crowd = Area::of_disc(key.moved(-2.2 * radius, 1.6 * radius), radius).moved_into(above);
        let stream = Style::line(
            Ink::with_alpha(HOT, STREAM_ALPHA),
            self.stream_width(circuit, flow.requests),
        );
        sketch.line(crowd.middle(), key, stream);
        for ink in [Token::Card.into(), tint(HOT)] {
            sketch.circle(crowd.middle(), radius, Style::filled(ink));
        }
        let people = (MOST_DOTS / 2.0 * self.share_of_requests(flow.requests)) as u32 + 1;
        for nth in 0..people {
            let distance = 0.82 * radius * ((nth as f32 + 0.5) / people as f32).sqrt();
            sketch.person(crowd.middle().on_circle(distance, scattered(nth)), radius / 4.0, HOT);
        }
        let rate =
            Text::name(&number(flow.requests)).ink(HOT).then(Text::new("requests/s").ink(HOT));
        sketch.label(rate, Place::below(crowd).or(Place::left_in(caption)));
        let disc = Area::of_disc(key, 0.55 * circuit.tower_width);
        let keys = &self.world.setup.keys;
        sketch.hit_area(disc, subjects::key(flow.key), &self.world.key_name(flow.key));
        sketch.circle(key, disc.w / 2.0, Style::filled(Token::Card).outlined(HOT, THICK));
        self.draw_shape(sketch, key, 0.6 * disc.w, keys.get(flow.key), HOT.into());
        sketch.label(
            Text::name("hot key").ink(HOT),
            Place::left_of(disc.moved(-disc.w / 5.0, -disc.h / 2.0)),
        );
    }

    fn draw_tower(&self, sketch: &mut Sketch, circuit: &Circuit, nth: usize, id: u16, taken: u64) {
        let world = self.world;
        let tower = Area::around(
            circuit.at(nth as f32 + 1.0, 0.0),
            circuit.tower_width,
            circuit.tower_height,
        );
        let (glass, rack) = tower.split_bottom(RACK_SHARE * tower.h);
        let glass = glass.padded(THIN, 0.0);
        let is_upper = tower.middle().y < circuit.ellipse.middle().y;
        sketch.hit_area(tower, subjects::server(id), &self.tip(id));
        sketch.rect(tower.grown(THIN), THICK, Style::filled(Token::Card));
        sketch.server(rack, self.look(id));
        let name = self.name(sketch, id, TOWER_NAME * sketch.em).on_patch();
        sketch.label(name, if is_upper { Place::above(tower) } else { Place::below(tower) });
        let walls = Path::through([
            glass.top_left(),
            glass.bottom_left(),
            glass.bottom_right(),
            glass.top_right(),
        ]);
        if let Some(failure) = world.failures.iter().find(|failure| failure.id == id) {
            let earlier = world.failures.iter().filter(|other| other.at < failure.at).count();
            sketch.path(&walls, Style::line(Token::Soft, THIN).dashed());
            return sketch.label(
                Text::tag(&number(earlier + 1), Look::Solid(HOT)),
                Place::at(glass.middle()),
            );
        }
        let limit = world.bound.into_iter().chain(world.setup.capacity).min();
        let full = BRIM * limit.unwrap_or(world.total_requests()) as f32;
        let others = world.burden(id).saturating_sub(taken);
        let band = self.draw_load(sketch, glass, full, id, [others, taken]);
        if band.h >= sketch.em {
            sketch.label(
                Text::name(&number(taken)).small().ink(Token::Card).optional(),
                Place::at(band.middle()),
            );
        }
        sketch.path(&walls, Style::line(self.hue(id), MEDIUM));
        let Some(limit) = limit else { return };
        let mark = glass.bottom_part(glass.h / BRIM).padded(-sketch.space.small, 0.0);
        sketch.line(mark.top_left(), mark.top_right(), Style::line(Token::Ink, THIN).dashed());
        if nth == 0 {
            let name = if world.bound == Some(limit) { "load bound" } else { "capacity" };
            let text = Text::name(name).small().over(Text::soft(&format!("{}/s", number(limit))));
            sketch.label(text, Place::left_of(mark.top_left()));
        }
    }

    /// Stacks the hot key's requests on the others, and hatches the overload. Returns the hot key's
    /// solid part.
    fn draw_load(
        &self,
        sketch: &mut Sketch,
        room: Area,
        full: f32,
        id: u16,
        [others, hot]: [u64; 2],
    ) -> Area {
        let level = |load: u64| 1.0 - (load as f32 / full).min(1.0);
        let band = |from: u64, to: u64| {
            Area::between(room.point(0.0, level(to)), room.point(1.0, level(from)))
        };
        let load = others + hot;
        let served = load.min(self.world.setup.capacity.unwrap_or(load));
        let others = others.min(served);
        sketch.rect(band(0, others), 0.0, Style::filled(pale(self.hue(id))));
        sketch.rect(band(others, served), 0.0, Style::filled(HOT));
        if load > served {
            sketch.rect(band(served, load), 0.0, Style::filled(tint(HOT)).outlined(HOT, HAIRLINE));
            sketch.hatch(band(served, load), 2.0 * THICK, Style::line(HOT, HAIRLINE));
        }
        band(others, served)
    }

    /// Two bars to scale: without and with the bound, or else without and with the hot key.
    fn draw_owners_load(&self, sketch: &mut Sketch, card: Area, flow: &Flow) {
        let Some((id, others)) = flow.owner else { return };
        let taken = flow.stops.iter().find(|(stop, _)| *stop == id).map_or(0, |(_, taken)| *taken);
        let now = [self.world.burden(id).saturating_sub(taken), taken];
        let (what, without) = match self.world.bound {
            Some(_) => ("bound", [others, flow.requests]),
            None => ("hot key", [others, 0]),
        };
        draw_ground(sketch, card);
        let tracks = [sketch.lines(1), sketch.lines(1), Track::rest(), sketch.lines(2)];
        let [title, _, plot, captions] =
            card.inset(sketch.space.small).rows(sketch.space.medium, tracks);
        sketch.label(
            Text::name(&format!("{}’s load", self.short_name(id))).or("Load"),
            Place::inside(title),
        );
        let capacity = self.world.setup.capacity;
        let full =
            (others + flow.requests).max(self.world.burden(id)).max(capacity.unwrap_or(1)) as f32;
        let up_to = |room: Area, load: u64| room.bottom_part(room.h * load as f32 / full);
        for (nth, (word, loads)) in [("no", without), ("with", now)].into_iter().enumerate() {
            let bar = plot.column(nth, 2).padded(sketch.space.medium, 0.0);
            let load = loads[0] + loads[1];
            self.draw_load(sketch, bar, full, id, loads);
            sketch.label(Text::name(&number(load)), Place::above(up_to(bar, load)));
            sketch.label(
                Text::soft(word).over(Text::soft(what)),
                Place::inside(captions.column(nth, 2)),
            );
        }
        if let Some(mark) = capacity.map(|capacity| up_to(plot, capacity)) {
            let lower_bar = mark.column(usize::from(self.world.bound.is_some()), 2);
            sketch.line_behind_labels(
                mark.top_left(),
                mark.top_right(),
                Style::line(Token::Ink, THIN),
            );
            sketch.label(Text::new("capacity").small().optional(), Place::above(lower_bar));
        }
    }

    fn about_flow(&self, flow: &Flow) -> Text {
        let note = |head: &str, short_head: &str, rest: &str, short_rest: &str| {
            Text::note(head).bold().or(short_head).over(Text::note(rest).or(short_rest))
        };
        let Some((id, _)) = flow.owner else {
            return note(
                "All have failed,",
                "All failed,",
                "in the order of their numbers.",
                "in this order.",
            );
        };
        let name = self.short_name(id);
        let key = self.world.spoken_key(self.world.setup.keys.get(flow.key));
        let is_overloaded =
            self.world.setup.capacity.is_some_and(|capacity| self.world.burden(id) > capacity);
        if is_overloaded && let Some(bound) = self.world.bound {
            let rest = format!(
                "is overloaded: the bound, now {}, lies above its capacity.",
                number(bound)
            );
            return note(name, "Its owner", &rest, "is overloaded.");
        }
        if !flow.stops.contains(&(id, flow.requests)) {
            let rest = format!("so {key}’s other requests walk on clockwise.");
            return note(&format!("{name} is full,"), "Full,", &rest, "so requests walk on.");
        }
        if is_overloaded && let Some(change) = self.change().filter(|change| change.newcomers() > 0)
        {
            let rest = format!("but {name} gets every request for {key}, and is overloaded.");
            return note(
                &(self.cause_text(change) + ","),
                "A join,",
                &rest,
                "which does not help.",
            );
        }
        if is_overloaded {
            return note(
                name,
                "Its owner",
                &format!("gets every request for {key}, and is overloaded."),
                "is overloaded.",
            );
        }
        note(name, "Its owner", &format!("has room for every request for {key}."), "has room.")
    }
}
