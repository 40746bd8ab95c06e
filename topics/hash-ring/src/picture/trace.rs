//! The key that the reader follows or looks up: it is hashed to the ring, and walks clockwise to
//! its servers.

use super::ring::{Ring, clockwise, turn};
use super::stage::FEW_KEYS;
use super::{Extra, Picture, shows};
use crate::lookup::{Found, Lookup};
use crate::subjects::SubjectKind;
use crate::world::{NONE, World};
use draw::motion::{between, ease, lerp};
use draw::scene::Token;
use explainer::View;
use sim::Micros;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text};

/// The smallest radius of a ring that has room for a key before it is hashed.
const ROOMY: Em = Em(9.0);
/// A shorter walk has no room for the head of an arrow.
const SHORTEST_ARROW_PX: f32 = 12.0;

pub struct Trace<'a> {
    pub key: &'a [u8],
    /// `None` if the key is not stored.
    pub rank: Option<u32>,
    pub position: u64,
    pub owner: u16,
    /// The servers that are known by now to hold the key, the owner first.
    pub holders: Vec<u16>,
    /// How far the key has come on its way to the ring, and then along it, each from 0 to 1.
    pub hashed: f32,
    pub walked: f32,
    lookup: Option<&'a Lookup>,
}

impl<'a> Trace<'a> {
    /// A lookup that is under way goes before the key that the reader points at, and a finished one
    /// after it.
    pub fn new(world: &'a World, at: Micros, view: &View) -> Option<Trace<'a>> {
        let lookup = world.lookup.as_deref().filter(|lookup| {
            let is_latest = world.change.as_ref().is_none_or(|change| change.at <= lookup.at);
            let owner = world.placement.owner_at(lookup.position).map(|index| world.id_of(index));
            let is_still_true =
                world.has_few_points() && lookup.replicas.is_empty() && owner == Some(lookup.owner);
            is_latest || (is_still_true && at < lookup.ends_at())
        });
        match view.lit().filter(|lit| SubjectKind::Key.includes(*lit)) {
            Some(key) if lookup.is_none_or(|lookup| at >= lookup.ends_at()) => {
                Trace::of_key(world, key.id)
            }
            _ => lookup.map(|lookup| Trace::of_lookup(world, at, lookup)),
        }
    }

    fn of_key(world: &'a World, id: u32) -> Option<Trace<'a>> {
        let rank = world.rank_of(id)?;
        let holders = world.holders.chunks(world.setup.settings.replication_factor).nth(rank)?;
        Some(Trace {
            key: world.setup.keys.get(id),
            rank: Some(rank as u32),
            position: *world.setup.position.get(rank)?,
            owner: *holders.first()?,
            holders: holders.iter().copied().filter(|id| *id != NONE).collect(),
            hashed: 1.0,
            walked: 1.0,
            lookup: None,
        })
    }

    fn of_lookup(world: &'a World, at: Micros, lookup: &'a Lookup) -> Trace<'a> {
        let setup = &world.setup;
        let key = lookup.key.as_bytes();
        let rank = setup.position.partition_point(|position| *position < lookup.position);
        let mut holders = Vec::new();
        if at >= lookup.found_at() && lookup.owner != NONE {
            holders.push(lookup.owner);
        }
        holders.extend(
            (0..)
                .zip(&lookup.replicas)
                .filter(|(nth, _)| at >= lookup.replica_at(*nth))
                .map(|(_, id)| id),
        );
        Trace {
            key,
            rank: setup
                .order
                .get(rank)
                .filter(|id| setup.keys.get(**id) == key)
                .map(|_| rank as u32),
            position: lookup.position,
            owner: lookup.owner,
            holders,
            hashed: ease(between(at, lookup.at, lookup.search_begins_at())),
            walked: ease(between(at, lookup.search_begins_at(), lookup.found_at())),
            lookup: Some(lookup),
        }
    }

    pub fn turn(&self, ring: &Ring) -> f32 {
        self.rank
            .and_then(|rank| ring.beads.get(rank as usize))
            .copied()
            .unwrap_or_else(|| ring.turn_of(self.position))
    }
}

impl Picture<'_> {
    /// Whether the key also stands inside the ring, with an arrow to its position.
    pub(super) fn shows_hashing(&self, ring: &Ring) -> bool {
        self.trace.is_some()
            && self.world.setup.keys.len() <= FEW_KEYS
            && ring.radius >= ROOMY * self.view.text
    }

    /// The angle of a server's first point clockwise from a position.
    fn next_point(&self, ring: &Ring, position: u64, id: u16) -> Option<f32> {
        let points = self.world.placement.points();
        let (before, after) =
            points.split_at(points.partition_point(|point| point.position < position));
        let point =
            after.iter().chain(before).find(|point| self.world.id_of(point.server) == id)?;
        Some(ring.turn_of(point.position))
    }

    /// The server that a client asks if it has not heard of the newest one, which owns this key.
    pub(super) fn owner_by_old_list(&self, trace: &Trace) -> Option<u16> {
        if !shows(self.view, Extra::OldList) || self.world.live.last() != Some(&trace.owner) {
            return None;
        }
        let ring = self.stage.ring.as_ref()?;
        ring.posts_from(trace.position)
            .find(|post| !post.is_gone && post.id != trace.owner)
            .map(|post| post.id)
    }

    /// That client's walk, which ends in a cross.
    fn draw_old_walk(&self, sketch: &mut Sketch, ring: &Ring, trace: &Trace, depth: f32) {
        let Some(end) =
            self.owner_by_old_list(trace).and_then(|id| self.next_point(ring, trace.position, id))
        else {
            return;
        };
        let start = trace.turn(ring);
        let gap = ring.turns(ring.bead);
        let circle = Area::of_disc(ring.centre, ring.radius - depth);
        let walk = Path::default().arc(
            circle,
            start + gap,
            start + (clockwise(start, end) - gap).max(gap),
        );
        sketch.arrow_along(&walk, Style::line(Token::Red, MEDIUM).dashed());
        sketch.cross(ring.at(end, depth), ring.bead / 2.0);
    }

    pub(super) fn draw_walk(&self, sketch: &mut Sketch, ring: &Ring) {
        let Some(trace) = &self.trace else { return };
        let start = trace.turn(ring);
        let pen = Style::line(Token::Ink, MEDIUM);
        let colour = trace.holders.first().map_or(Token::Ink, |id| self.hue(*id));
        let source = 0.5 * ring.radius;
        let lane = 0.18 * ring.radius;
        if self.shows_hashing(ring) {
            let tail = ring.at(start, source - 0.65 * ring.rack);
            let tip = ring.at(start, 1.3 * ring.bead);
            self.draw_shape(
                sketch,
                ring.at(start, source),
                0.9 * ring.rack,
                trace.key,
                colour.into(),
            );
            sketch.arrow(tail, tail.along(tip, trace.hashed), pen);
            let beside = tail.along(tip, 0.35).on_circle(0.75 * ring.rack, start - 0.25);
            sketch.label(Text::new("hash").optional(), Place::at(beside));
        }
        if ring.posts.is_empty() {
            self.draw_search(sketch, ring, trace);
        }
        let last = trace.holders.last().copied().unwrap_or(trace.owner);
        let way =
            self.next_point(ring, trace.position, last).map_or(0.0, |end| clockwise(start, end))
                * trace.walked;
        let first_step = ring.turns(ring.bead);
        if way - first_step > ring.turns(SHORTEST_ARROW_PX) {
            let circle = Area::of_disc(ring.centre, ring.radius - lane);
            sketch.arrow_along(
                &Path::default().arc(circle, start + first_step, start + way),
                pen.dashed(),
            );
        }
        self.draw_old_walk(sketch, ring, trace, lane + ring.bead);
        // On a ring with many points, the key stays inside, so that it hides none of them.
        let depth = if ring.beads.is_empty() { lane } else { 0.0 };
        if depth > 0.0 && trace.hashed >= 1.0 {
            sketch.line(ring.at(start, depth), ring.at(start, ring.band / 2.0), pen);
        }
        if trace.hashed >= 1.0 || !self.shows_hashing(ring) {
            let at = ring.at(start, lerp(1.6 * lane, depth, trace.hashed));
            self.draw_disc(sketch, at, 1.1 * ring.bead, trace.key, colour);
        }
        if 0.0 < trace.walked && trace.walked < 1.0 && !ring.posts.is_empty() {
            self.draw_disc(sketch, ring.at(start + way, lane), ring.bead, trace.key, colour);
        }
        if self.world.setup.settings.replication_factor > 1 && !ring.posts.is_empty() {
            self.draw_stops(sketch, ring, trace, lane);
        }
    }

    /// A replica beside each point at which the walk has left one, and a word at each that it has
    /// skipped.
    fn draw_stops(&self, sketch: &mut Sketch, ring: &Ring, trace: &Trace, lane: f32) {
        let mut missing = trace.holders.clone();
        for post in ring.posts_from(trace.position).filter(|post| !post.is_gone) {
            let at = ring.at(post.turn, lane + ring.bead);
            if missing.contains(&post.id) {
                missing.retain(|id| *id != post.id);
                self.draw_disc(sketch, at, ring.bead, trace.key, self.hue(post.id));
            } else if !missing.is_empty() {
                let text = Text::tag("skipped", Look::Plain).optional();
                sketch.label(text, Place::at(ring.at(post.turn, lane + 2.5 * ring.bead)));
            }
        }
    }

    /// A line across the ring for each point that the binary search has compared, and a dot on each
    /// that was chosen.
    fn draw_search(&self, sketch: &mut Sketch, ring: &Ring, trace: &Trace) {
        if trace.holders.len() < 2
            && let Some(lookup @ Lookup { found: Found::Search(probes), .. }) = trace.lookup
        {
            let seen = (0..).zip(probes).filter(|(nth, _)| self.at >= lookup.probe_at(*nth));
            for point in
                seen.filter_map(|(_, index)| self.world.placement.points().get(*index as usize))
            {
                let [inside, outside] =
                    [ring.band, -ring.band].map(|depth| ring.at(turn(point.position), depth));
                sketch.line(inside, outside, Style::line(Token::Ink, THICK));
            }
        }
        for id in &trace.holders {
            if let Some(turn) = self.next_point(ring, trace.position, *id) {
                sketch.circle(
                    ring.at(turn, 0.0),
                    0.45 * ring.band,
                    Style::filled(self.hue(*id)).outlined(Token::Ink, MEDIUM),
                );
            }
        }
    }

    /// Circles the hot key, and the key that is followed where there is no ring.
    pub(super) fn draw_marked_keys(&self, sketch: &mut Sketch) {
        let gap = DOT_RADIUS * sketch.em;
        let radius = self.key_radius() + gap;
        let followed = self.trace.as_ref().and_then(|trace| trace.rank);
        if self.stage.ring.is_none()
            && let Some(at) = followed.and_then(|rank| self.key_spot(rank))
        {
            sketch.circle(sketch.disc_inside(at, radius), radius, Style::line(Token::Ink, MEDIUM));
        }
        if let Some(at) = self.hot_spot().map(|at| sketch.disc_inside(at, radius + gap)) {
            sketch.circle(at, radius, Style::line(Token::Red, THICK));
            sketch.circle(at, radius + gap, Style::line(Token::Red, HAIRLINE));
            let around = Place::around(Area::of_disc(at, radius + gap));
            sketch.label(Text::tag("hot key", Look::Solid(Token::Red)).optional(), around);
        }
    }

    fn hot_spot(&self) -> Option<Point> {
        self.key_spot(self.world.rank_of(self.world.hot?.0)? as u32)
    }
}
