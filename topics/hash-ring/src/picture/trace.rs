//! The *trace* of the key that the reader looks up or selects. The key first appears inside the
//! ring, with an arrow labelled “hash” to its position. Then a dashed arrow *walks* clockwise from
//! there to the key's servers.
//!
//! Angles are in turns, clockwise from the top. A *depth* is in pixels from the ring inwards.

use super::layout::FEW_KEYS;
use super::ring::{Ring, clockwise, exact_angle};
use super::{Extra, Picture, shows};
use crate::lookup::{Lookup, Search};
use crate::servers::NO_SERVER;
use crate::subjects::SubjectKind;
use crate::world::World;
use draw::motion::{between, ease, lerp};
use draw::scene::Token;
use explainer::View;
use sim::Micros;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text};

/// The smallest radius of a ring that has room for a key before it is hashed.
const RADIUS_FOR_HASHING: Em = Em(9.0);
/// A shorter walk has no room for the head of an arrow.
const SHORTEST_ARROW_PX: f32 = 12.0;

pub struct Trace<'a> {
    pub key: &'a [u8],
    /// The key's index in clockwise order. `None` if the key is not stored.
    pub rank: Option<u32>,
    pub position: u64,
    pub owner: u16,
    /// The servers that are known by now to hold the key, the owner first.
    pub holders: Vec<u16>,
    /// How far the key has come on its way to the ring, from 0 to 1.
    pub hash_progress: f32,
    /// How far it has come along the ring, from 0 to 1.
    pub walk_progress: f32,
    lookup: Option<&'a Lookup>,
}

impl<'a> Trace<'a> {
    /// A lookup that is under way takes precedence over a selected key, and that over a finished
    /// lookup.
    pub fn new(world: &'a World, at: Micros, view: &View) -> Option<Trace<'a>> {
        let lookup = world.lookup.as_deref().filter(|lookup| is_still_shown(world, at, lookup));
        let is_looking_up = lookup.is_some_and(|lookup| at < lookup.ends_at());
        if let Some(selected) = view.lit()
            && SubjectKind::Key.includes(selected)
            && !is_looking_up
        {
            return Trace::of_stored_key(world, selected.id);
        }
        lookup.map(|lookup| Trace::of_lookup(world, at, lookup))
    }

    /// A trace without animation.
    fn of_stored_key(world: &'a World, id: u32) -> Option<Trace<'a>> {
        let rank = world.rank_of(id)?;
        let holders = world.holders_of(rank as u32);
        Some(Trace {
            key: world.setup.keys.get(id),
            rank: Some(rank as u32),
            position: *world.setup.positions.get(rank)?,
            owner: *holders.first()?,
            holders: holders.iter().copied().filter(|id| *id != NO_SERVER).collect(),
            hash_progress: 1.0,
            walk_progress: 1.0,
            lookup: None,
        })
    }

    fn of_lookup(world: &'a World, at: Micros, lookup: &'a Lookup) -> Trace<'a> {
        let setup = &world.setup;
        let key = lookup.key.as_bytes();
        let rank = setup.positions.partition_point(|position| *position < lookup.position);
        let is_stored = setup.key_ids.get(rank).is_some_and(|id| setup.keys.get(*id) == key);

        let mut holders = Vec::new();
        if at >= lookup.found_at() && lookup.owner != NO_SERVER {
            holders.push(lookup.owner);
        }
        for (nth, &replica) in lookup.replicas.iter().enumerate() {
            if at >= lookup.replica_at(nth) {
                holders.push(replica);
            }
        }

        Trace {
            key,
            rank: is_stored.then_some(rank as u32),
            position: lookup.position,
            owner: lookup.owner,
            holders,
            hash_progress: ease(between(at, lookup.at, lookup.search_begins_at())),
            walk_progress: ease(between(at, lookup.search_begins_at(), lookup.found_at())),
            lookup: Some(lookup),
        }
    }

    /// The angle at which the key is drawn.
    pub fn angle(&self, ring: &Ring) -> f32 {
        match self.rank.and_then(|rank| ring.disc_angles.get(rank as usize)) {
            Some(angle) => *angle,
            None => ring.drawn_angle(self.position),
        }
    }
}

/// A later change ends a lookup. On a small ring, it plays to its end if its result is still true.
fn is_still_shown(world: &World, at: Micros, lookup: &Lookup) -> bool {
    let is_latest = world.changed_at().is_none_or(|changed_at| changed_at <= lookup.at);
    let owner_now = world.placement.owner_at(lookup.position).map(|index| world.id_of(index));
    let is_still_true = lookup.replicas.is_empty() && owner_now == Some(lookup.owner);
    is_latest || (world.has_few_points() && is_still_true && at < lookup.ends_at())
}

/// The depth at which the walk runs.
fn walk_depth(ring: &Ring) -> f32 {
    0.18 * ring.radius
}

/// An arc inside the ring, between two angles.
fn inner_arc(ring: &Ring, depth: f32, from: f32, to: f32) -> Path {
    Path::default().arc(Area::of_disc(ring.centre, ring.radius - depth), from, to)
}

impl Picture<'_> {
    /// Whether the key is also drawn inside the ring, with an arrow to its position.
    pub(super) fn shows_hashing(&self, ring: &Ring) -> bool {
        self.trace.is_some()
            && self.world.setup.keys.len() <= FEW_KEYS
            && ring.radius >= RADIUS_FOR_HASHING * self.view.text
    }

    /// The angle of a server's first point clockwise from a position.
    fn next_point_angle(&self, ring: &Ring, position: u64, id: u16) -> Option<f32> {
        let points = self.world.placement.points();
        let (before, after) =
            points.split_at(points.partition_point(|point| point.position < position));
        let point =
            after.iter().chain(before).find(|point| self.world.id_of(point.server) == id)?;
        Some(ring.drawn_angle(point.position))
    }

    pub(super) fn draw_trace(&self, sketch: &mut Sketch, ring: &Ring) {
        let Some(trace) = &self.trace else { return };
        if self.shows_hashing(ring) {
            self.draw_hashing(sketch, ring, trace);
        }
        if !ring.has_markers() {
            self.draw_search(sketch, ring, trace);
        }

        // The walk ends at the last holder that is known.
        let start = trace.angle(ring);
        let last_holder = trace.holders.last().copied().unwrap_or(trace.owner);
        let end = self.next_point_angle(ring, trace.position, last_holder);
        let walked = end.map_or(0.0, |end| clockwise(start, end)) * trace.walk_progress;

        // The arrow begins beside the key's disc.
        let gap = ring.angle_of_pixels(ring.disc_radius);
        if walked - gap > ring.angle_of_pixels(SHORTEST_ARROW_PX) {
            let walk = inner_arc(ring, walk_depth(ring), start + gap, start + walked);
            sketch.arrow_along(&walk, Style::line(Token::Ink, MEDIUM).dashed());
        }
        self.draw_outdated_walk(sketch, ring, trace);
        self.draw_key_at_position(sketch, ring, trace);
        if !ring.has_markers() {
            return;
        }

        // A second disc travels at the tip of the arrow.
        if 0.0 < trace.walk_progress && trace.walk_progress < 1.0 {
            let tip = ring.at(start + walked, walk_depth(ring));
            self.draw_disc(sketch, tip, ring.disc_radius, trace.key, self.trace_colour(trace));
        }
        if self.world.replication_factor() > 1 {
            self.draw_replicas_on_walk(sketch, ring, trace);
        }
    }

    /// The key is black until its owner is known.
    fn trace_colour(&self, trace: &Trace) -> Token {
        trace.holders.first().map_or(Token::Ink, |owner| self.colour(*owner))
    }

    /// The key halfway to the centre, and an arrow that grows from it towards the ring.
    fn draw_hashing(&self, sketch: &mut Sketch, ring: &Ring, trace: &Trace) {
        let angle = trace.angle(ring);
        let depth = 0.5 * ring.radius;
        let ink = self.trace_colour(trace).into();
        self.draw_shape(sketch, ring.at(angle, depth), 0.9 * ring.icon_size, trace.key, ink);

        let tail = ring.at(angle, depth - 0.65 * ring.icon_size);
        let tip = ring.at(angle, 1.3 * ring.disc_radius);
        sketch.arrow(tail, tail.along(tip, trace.hash_progress), Style::line(Token::Ink, MEDIUM));

        // A quarter turn from the arrow's direction is beside it.
        let beside = tail.along(tip, 0.35).on_circle(0.75 * ring.icon_size, angle - 0.25);
        sketch.label(Text::new("hash").optional(), Place::at(beside));
    }

    /// The key's disc, which slides outwards to its position while it is hashed.
    fn draw_key_at_position(&self, sketch: &mut Sketch, ring: &Ring, trace: &Trace) {
        let angle = trace.angle(ring);
        let is_hashed = trace.hash_progress >= 1.0;
        // Among many keys, the disc stays inside the ring, so that it hides no point. A line then
        // leads to its position.
        let final_depth = if ring.has_discs() { 0.0 } else { walk_depth(ring) };
        if final_depth > 0.0 && is_hashed {
            let on_ring = ring.at(angle, ring.thickness / 2.0);
            sketch.line(ring.at(angle, final_depth), on_ring, Style::line(Token::Ink, MEDIUM));
        }

        if is_hashed || !self.shows_hashing(ring) {
            let depth = lerp(1.6 * walk_depth(ring), final_depth, trace.hash_progress);
            let radius = 1.1 * ring.disc_radius;
            self.draw_disc(
                sketch,
                ring.at(angle, depth),
                radius,
                trace.key,
                self.trace_colour(trace),
            );
        }
    }

    /// If the newest server owns the key: the server that a client asks if it has not yet heard of
    /// the newest one. `None` unless the lesson step is about that.
    pub(super) fn outdated_owner(&self, trace: &Trace) -> Option<u16> {
        let is_owner_newest = self.world.live.last() == Some(&trace.owner);
        if !shows(self.view, Extra::OldList) || !is_owner_newest {
            return None;
        }
        let mut markers = self.layout.ring.as_ref()?.markers_from(trace.position);
        let marker = markers.find(|marker| !marker.is_gone && marker.server != trace.owner)?;
        Some(marker.server)
    }

    /// The walk to `outdated_owner`: a red arrow that ends in a cross.
    fn draw_outdated_walk(&self, sketch: &mut Sketch, ring: &Ring, trace: &Trace) {
        let Some(owner) = self.outdated_owner(trace) else { return };
        let Some(end) = self.next_point_angle(ring, trace.position, owner) else { return };
        let start = trace.angle(ring);
        let depth = walk_depth(ring) + ring.disc_radius;

        let gap = ring.angle_of_pixels(ring.disc_radius);
        let length = (clockwise(start, end) - gap).max(gap);
        let walk = inner_arc(ring, depth, start + gap, start + length);
        sketch.arrow_along(&walk, Style::line(Token::Red, MEDIUM).dashed());
        sketch.cross(ring.at(end, depth), ring.disc_radius / 2.0);
    }

    /// A disc beside each point at which the walk has left a replica, and “skipped” at each point
    /// that it has passed.
    fn draw_replicas_on_walk(&self, sketch: &mut Sketch, ring: &Ring, trace: &Trace) {
        let radius = ring.disc_radius;
        let mut not_yet_met = trace.holders.clone();
        for marker in ring.markers_from(trace.position).filter(|marker| !marker.is_gone) {
            if not_yet_met.contains(&marker.server) {
                not_yet_met.retain(|id| *id != marker.server);
                let at = ring.at(marker.angle, walk_depth(ring) + radius);
                self.draw_disc(sketch, at, radius, trace.key, self.colour(marker.server));
            } else if !not_yet_met.is_empty() {
                let at = ring.at(marker.angle, walk_depth(ring) + 2.5 * radius);
                sketch.label(Text::tag("skipped", Look::Plain).optional(), Place::at(at));
            }
        }
    }

    /// On a ring with many points: a line across the ring for each point that the binary search has
    /// compared so far, and a dot on the point of each holder.
    fn draw_search(&self, sketch: &mut Sketch, ring: &Ring, trace: &Trace) {
        let has_found_replicas = trace.holders.len() >= 2;
        if !has_found_replicas
            && let Some(lookup) = trace.lookup
            && let Search::Binary(probes) = &lookup.search
        {
            let points = self.world.placement.points();
            for (nth, &index) in probes.iter().enumerate() {
                if self.at >= lookup.probe_at(nth)
                    && let Some(point) = points.get(index as usize)
                {
                    let angle = exact_angle(point.position);
                    let inside = ring.at(angle, ring.thickness);
                    let outside = ring.at(angle, -ring.thickness);
                    sketch.line(inside, outside, Style::line(Token::Ink, THICK));
                }
            }
        }

        for &holder in &trace.holders {
            if let Some(angle) = self.next_point_angle(ring, trace.position, holder) {
                let style = Style::filled(self.colour(holder)).outlined(Token::Ink, MEDIUM);
                sketch.circle(ring.at(angle, 0.0), 0.45 * ring.thickness, style);
            }
        }
    }

    /// Circles the hot key, and where there is no ring also the traced key.
    pub(super) fn draw_marked_keys(&self, sketch: &mut Sketch) {
        let gap = DOT_RADIUS * sketch.em;
        let radius = self.key_radius() + gap;

        if self.layout.ring.is_none()
            && let Some(rank) = self.trace.as_ref().and_then(|trace| trace.rank)
            && let Some(centre) = self.key_centre(rank)
        {
            let centre = sketch.disc_inside(centre, radius);
            sketch.circle(centre, radius, Style::line(Token::Ink, MEDIUM));
        }

        if let Some(centre) = self.hot_key_centre() {
            let outer_radius = radius + gap;
            let centre = sketch.disc_inside(centre, outer_radius);
            sketch.circle(centre, radius, Style::line(Token::Red, THICK));
            sketch.circle(centre, outer_radius, Style::line(Token::Red, HAIRLINE));
            let tag = Text::tag("hot key", Look::Solid(Token::Red)).optional();
            sketch.label(tag, Place::around(Area::of_disc(centre, outer_radius)));
        }
    }

    fn hot_key_centre(&self) -> Option<Point> {
        let rank = self.world.rank_of(self.world.hot_key?.id)?;
        self.key_centre(rank as u32)
    }
}
