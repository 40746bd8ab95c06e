//! The ring: where things are on it, and its arcs.

use super::hands::Held;
use super::stage::{FEW_KEYS, MOST_STACKS, Servers};
use super::{Extra, Picture, has_stripe, pale, shows};
use crate::points::position_at;
use crate::subjects;
use crate::world::{NONE, World};
use draw::scene::{Ink, Token};
use explainer::words::number;
use sim::order;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT};
use sketch::{Area, Em, Place, Point, Size, Sketch, Style, Text, tint};
use std::f32::consts::TAU;

/// With more arcs, most are narrower than a pixel, so the ring is sampled at this many positions
/// instead.
const MOST_ARCS: usize = 1_440;
/// The lit server's points are always marked if it has at most this many.
const MOST_UNASKED_POINTS: usize = 40;
/// The room for a name left and right of the ring.
const NAME_WIDTH: Em = Em(4.4);
/// The ring shrinks for own names up to this width. Longer ones are shortened.
const WIDEST_OWN_NAME: Em = Em(6.0);
/// The shortest arc that gets the number of its server.
const NUMBERED_ARC: Em = Em(1.6);
/// The side of a rack and the radius of a bead, as shares of the ring's radius, unless the ring is
/// crowded.
const RACK_SHARE: f32 = 0.19;
const BEAD_SHARE: f32 = 0.068;
/// On a ring with a smaller radius, beads take more of it, so that their products can be told
/// apart.
const SMALL_RADIUS_PX: f32 = 140.0;
/// With many keys, the lengths of the arcs matter, so racks are smaller and push each other less.
const SCALE_AMONG_DOTS: f32 = 0.75;
/// How much of the ring a rack takes, as a multiple of its side: on a slope, its corners count.
const RACK_SPAN: f32 = 1.3;

/// A server that stands at one of its points.
#[derive(Clone, Copy)]
pub struct Post {
    pub id: u16,
    pub position: u64,
    /// Where it is drawn: at its position, unless it has to make room.
    pub turn: f32,
    /// The server is down or has just left, and owns nothing.
    pub is_gone: bool,
}

#[derive(Default)]
pub struct Ring {
    pub room: Area,
    pub centre: Point,
    /// To the middle of the band.
    pub radius: f32,
    pub band: f32,
    pub rack: f32,
    pub bead: f32,
    /// In clockwise order. A ring with many points has none.
    pub posts: Vec<Post>,
    /// The angle of each key, by its rank. With many keys it is empty, and they are dots inside the
    /// ring.
    pub beads: Vec<f32>,
    /// Whether the posts have their names beside them, and not only their numbers.
    pub has_names: bool,
    pub spare: Option<Area>,
}

/// The angle of a position, in turns.
pub fn turn(position: u64) -> f32 {
    (position as f64 / u64::MAX as f64) as f32
}

/// How far it is from one angle to another, clockwise.
pub fn clockwise(from: f32, to: f32) -> f32 {
    to - from - (to - from).floor()
}

impl Ring {
    pub fn new(sketch: &Sketch, world: &World, room: Area, has_spare: bool) -> Ring {
        let mut ring = Ring { room, centre: room.middle(), ..Ring::default() };
        let mut inner = room;
        if world.has_few_points() {
            let line = LINE_HEIGHT * sketch.em;
            let is_roomy = sketch.size != Size::Phone || room.w >= sketch.stage().w;
            ring.has_names = is_roomy && world.setup.servers <= MOST_STACKS;
            inner =
                room.padded(if ring.has_names { name_width(sketch, world) } else { line }, line);
            for point in world.placement.points() {
                ring.add_post(world.id_of(point.server), point.position, false);
            }
            for (id, position) in &world.former_points {
                ring.add_post(*id, *position, true);
            }
        }
        ring.radius = (inner.shorter_side() / (2.0 + RACK_SHARE)).max(1.0);
        ring.band = ring.radius * if world.has_few_points() { 0.058 } else { 0.085 };
        let corner = room
            .inset(sketch.space.small)
            .top_part(RACK_SHARE * ring.radius)
            .left_part(RACK_SHARE * ring.radius);
        ring.spare = (has_spare && world.has_few_points()).then_some(corner);
        ring.arrange(world);
        ring
    }

    fn add_post(&mut self, id: u16, position: u64, is_gone: bool) {
        let index = self.posts.partition_point(|post| (post.position, post.id) < (position, id));
        self.posts.insert(index, Post { id, position, turn: 0.0, is_gone });
    }

    /// Makes the ring what it will be if the reader lets go now.
    pub fn preview(&mut self, world: &World, held: Held) {
        let is_taken = |post: &Post| {
            post.id == held.id && (held.degrees.is_none() || Some(post.position) == held.origin)
        };
        self.posts.retain(|post| !is_taken(post));
        if let Some(degrees) = held.degrees {
            self.add_post(held.id, position_at(degrees), false);
        }
        self.arrange(world);
    }

    /// Gives racks and beads their sizes and angles. They keep their order, so each key stays on
    /// its owner's arc.
    fn arrange(&mut self, world: &World) {
        let keys =
            if world.setup.position.len() <= FEW_KEYS { &world.setup.position[..] } else { &[] };
        let bead = BEAD_SHARE
            * if keys.len() <= FEW_KEYS / 3 || self.radius < SMALL_RADIUS_PX { 1.3 } else { 1.0 };
        let needed =
            RACK_SPAN * RACK_SHARE * self.posts.len() as f32 + 2.0 * bead * keys.len() as f32;
        let scale = self.radius
            * (0.92 * TAU / needed).min(if keys.is_empty() { SCALE_AMONG_DOTS } else { 1.0 });
        self.rack = RACK_SHARE * scale;
        self.bead = bead * scale;

        let positions = keys.iter().copied().chain(self.posts.iter().map(|post| post.position));
        let mut sorted: Vec<_> = positions.zip(0..).collect();
        order::sort(&mut sorted);
        let reach = |index: u32| {
            if (index as usize) < keys.len() { self.bead } else { RACK_SPAN * self.rack / 2.0 }
        };
        let mut things: Vec<_> =
            sorted.iter().map(|(at, index)| (turn(*at), self.turns(reach(*index)))).collect();
        // Without posts, the arcs are at their true angles, and so the keys must be.
        if !self.posts.is_empty() {
            push_apart(&mut things);
        }
        self.beads.clear();
        for ((_, index), (turn, _)) in sorted.into_iter().zip(things) {
            match (index as usize).checked_sub(keys.len()) {
                Some(post) => self.posts[post].turn = turn,
                None => self.beads.push(turn),
            }
        }
    }

    /// The angle at which a position is drawn: between the posts that it lies between.
    pub fn turn_of(&self, position: u64) -> f32 {
        let (Some(next), Some(last)) =
            (self.posts_from(position).next(), self.posts_from(position).last())
        else {
            return turn(position);
        };
        match next.position.wrapping_sub(last.position) {
            0 => turn(position),
            arc => {
                last.turn
                    + clockwise(last.turn, next.turn) * turn(position.wrapping_sub(last.position))
                        / turn(arc)
            }
        }
    }

    /// All posts, clockwise from a position.
    pub fn posts_from(&self, position: u64) -> impl Iterator<Item = &Post> {
        let (before, after) =
            self.posts.split_at(self.posts.partition_point(|post| post.position < position));
        after.iter().chain(before)
    }

    /// The angle that so many pixels of the ring take.
    pub fn turns(&self, pixels: f32) -> f32 {
        pixels / (TAU * self.radius)
    }

    /// The point at an angle, `depth` pixels inside the ring.
    pub fn at(&self, turn: f32, depth: f32) -> Point {
        self.centre.on_circle(self.radius - depth, turn)
    }

    pub fn rack_of(&self, post: &Post) -> Area {
        Area::around(self.at(post.turn, 0.0), self.rack, self.rack)
    }

    /// Each arc's start and end, and its server.
    pub fn arcs(&self, world: &World) -> Vec<(f32, f32, u16)> {
        let points = world.placement.points();
        let mut ends = Vec::new();
        if world.has_few_points() {
            self.posts
                .iter()
                .filter(|post| !post.is_gone)
                .for_each(|post| ends.push((post.turn, post.id)));
        } else if points.len() <= MOST_ARCS {
            points
                .iter()
                .for_each(|point| ends.push((turn(point.position), world.id_of(point.server))));
        } else {
            ends = sampled_owners(world, MOST_ARCS as u64);
        }
        let mut from = ends.last().map_or(0.0, |(turn, _)| turn - 1.0);
        let arc = |(to, id): (f32, u16)| {
            let start = std::mem::replace(&mut from, to);
            (start - start.floor(), to - start.floor(), id)
        };
        ends.into_iter().map(arc).collect()
    }
}

/// The stretches of positions that have one owner: where each ends, from 0 to 1, and the owner.
pub fn sampled_owners(world: &World, samples: u64) -> Vec<(f32, u16)> {
    let step = u64::MAX / samples.max(1);
    let mut ends: Vec<(f32, u16)> = Vec::new();
    for sample in 1..=samples {
        let id = world
            .placement
            .owner_at(sample * step - step / 2)
            .map_or(NONE, |index| world.id_of(index));
        ends.pop_if(|(_, last)| *last == id);
        ends.push((turn(sample * step), id));
    }
    ends
}

/// Moves neighbours on a circle apart until none overlap. Each has an angle, and reaches so far to
/// both sides.
fn push_apart(things: &mut [(f32, f32)]) {
    const ROUNDS: usize = 200;
    for index in (0..things.len()).cycle().take(ROUNDS * things.len()) {
        let (next, lap) = if index + 1 == things.len() { (0, 1.0) } else { (index + 1, 0.0) };
        let overlap =
            (things[index].0 + things[index].1 - (things[next].0 + lap - things[next].1)).max(0.0);
        things[index].0 -= overlap / 2.0;
        things[next].0 += overlap / 2.0;
    }
}

impl Picture<'_> {
    pub(super) fn draw_ring(&self, sketch: &mut Sketch, ring: &Ring) {
        let arcs = ring.arcs(self.world);
        if arcs.is_empty() || self.hides_owners() {
            return sketch.circle(ring.centre, ring.radius, Style::line(Token::Line, ring.band));
        }
        let lit = self.lit_server();
        let is_quiet = lit.is_some()
            || self.change().is_some()
            || !ring.beads.is_empty()
            || !self.world.lost.is_empty();
        let is_named = self.stage.servers != Servers::Cells;
        // Each server's arcs are one shape. With very many servers, all arcs of one colour are.
        let mut groups: Vec<((u16, Ink), Vec<_>)> = Vec::new();
        for (from, to, id) in arcs.iter().copied() {
            let ink =
                if is_quiet && lit != Some(id) { pale(self.hue(id)) } else { self.hue(id).into() };
            let group = (if is_named || lit == Some(id) { id } else { NONE }, ink);
            let gap = if to - from > ring.turns(4.0 * HAIRLINE) {
                ring.turns(0.8 * HAIRLINE)
            } else {
                0.0
            };
            match groups.iter_mut().find(|(known, _)| *known == group) {
                Some((_, spans)) => spans.push((from + gap, to - gap)),
                None => groups.push((group, vec![(from + gap, to - gap)])),
            }
        }
        let across = |width: f32| ring.radius - width / 2.0..ring.radius + width / 2.0;
        for ((id, ink), spans) in groups {
            if lit == Some(id) && !ring.posts.is_empty() {
                sketch.sectors(ring.centre, across(1.2 * ring.rack), &spans, tint(ink.token));
            }
            sketch.sectors(ring.centre, across(ring.band), &spans, ink);
            if id != NONE {
                sketch.name_last_shape(subjects::server(id), &self.tip(id));
            }
            if has_stripe(self.world, id) && self.stage.servers != Servers::Bars {
                sketch.sectors(ring.centre, across(ring.band / 4.0), &spans, Token::Card.into());
            }
        }
        if !ring.posts.is_empty() {
            return;
        }
        self.draw_points(sketch, ring);
        if is_named && shows(self.view, Extra::Numbers) {
            let shortest = ring.turns(NUMBERED_ARC * sketch.em);
            for (from, to, id) in arcs.into_iter().filter(|(from, to, _)| to - from >= shortest) {
                let text = Text::name(&number(u32::from(id) + 1)).small().on_patch().optional();
                sketch.label(text, Place::at(ring.at(from.midpoint(to), 0.0)));
            }
        }
    }

    /// Marks all points if they are asked for, and otherwise those of the lit server.
    fn draw_points(&self, sketch: &mut Sketch, ring: &Ring) {
        let points = self.world.placement.points();
        let shows_all = shows(self.view, Extra::Points) && points.len() <= MOST_ARCS;
        let positions = if shows_all {
            points.iter().map(|point| point.position).collect()
        } else if self.trace.is_some() {
            return;
        } else {
            self.lit_server().map(|id| self.world.points_of(id)).unwrap_or_default()
        };
        let radius = (0.22 * ring.band).min(ring.radius / positions.len() as f32);
        if shows_all || positions.len() <= MOST_UNASKED_POINTS {
            for (radius, colour) in [(radius + HAIRLINE, Token::Ink), (radius, Token::Card)] {
                sketch.dots(
                    positions.iter().map(|position| ring.at(turn(*position), 0.0)),
                    radius,
                    colour,
                );
            }
        }
    }
}

fn name_width(sketch: &Sketch, world: &World) -> f32 {
    let usual = NAME_WIDTH * sketch.em;
    let Some(names) = world.short_names() else { return usual };
    let own = (0..world.setup.servers)
        .map(|index| sketch.name_within(&names, index, WIDEST_OWN_NAME * sketch.em));
    own.map(|name| sketch.width_of(&name) + sketch.space.small).fold(usual, f32::max)
}
