//! Example lookups on a ring with many keys, one after the other. Each is a disc that goes from its
//! key's dot out to the ring, and from there to its server in the list. They are only an animation,
//! and change nothing in the world.

use super::Picture;
use super::dots::scattered;
use super::ring::{Ring, clockwise};
use crate::servers::NO_SERVER;
use draw::motion::{between, ease};
use sim::{MS, Micros};
use sketch::sizes::THIN;
use sketch::{Area, Look, Place, Sketch, Style, Text};

const LOOKUP_TIME: Micros = 2_000 * MS;
// When a lookup reaches the ring, leaves it, and reaches its server, counted from its start.
const AT_RING: Micros = 500 * MS;
const LEAVES_RING: Micros = 700 * MS;
const AT_SERVER: Micros = 1_800 * MS;
/// The examples lie on an arc of this many turns that faces the servers, so that none crosses the
/// text in the ring.
const FACING_ARC: f32 = 0.36;

impl Picture<'_> {
    pub(super) fn draw_example_lookup(&self, sketch: &mut Sketch, ring: &Ring) {
        let nth = self.at / LOOKUP_TIME;
        let start = nth * LOOKUP_TIME;
        // During a handover, a lookup in flight would be mistaken for one of the moving keys.
        let is_due = start >= self.world.handover_ends_at
            && start + LOOKUP_TIME <= self.world.example_lookups_end();
        let is_reader_busy = self.trace.is_some() || self.layout.dragged.is_some();
        let has_dots_and_list = !ring.has_discs() && !self.layout.server_list.is_empty();
        if !is_due || is_reader_busy || !has_dots_and_list || self.view.is_export {
            return;
        }

        let rank = self.example_key(ring, nth as u32);
        let owner = self.shown_owner(ring, rank);
        let Some(dot) = self.key_centre(rank) else { return };
        if owner == NO_SERVER {
            return;
        }

        let radius = ring.disc_radius;
        let on_ring = ring.at(ring.drawn_angle(self.key_position(rank)), 0.0);
        let server = self.layout.server_area(owner).left_middle().left(radius);
        let progress = |from, to| ease(between(self.at, start + from, start + to));
        let first_leg_end = dot.along(on_ring, progress(0, AT_RING));
        let second_leg_end = first_leg_end.along(server, progress(LEAVES_RING, AT_SERVER));
        let at = sketch.disc_inside(second_leg_end, radius);

        let trail = Style::line(self.colour(owner), THIN);
        sketch.line(dot, first_leg_end, trail);
        sketch.line(first_leg_end, at, trail);
        self.draw_disc(sketch, at, radius, self.key_bytes(rank), self.colour(owner));
        let tag = Text::tag("lookup", Look::Plain).optional();
        sketch.label(tag, Place::above(Area::of_disc(at, radius)));
    }

    /// The rank (the index in clockwise order) of the key of the `nth` lookup.
    fn example_key(&self, ring: &Ring, nth: u32) -> u32 {
        // Angles are in turns from the top: 0.25 is right, and 0.5 is down.
        let are_servers_below = self.layout.server_list.x < ring.centre.x;
        let towards_servers = if are_servers_below { 0.5 } else { 0.25 };
        let angle = clockwise(0.0, towards_servers + FACING_ARC * (scattered(nth) - 0.5));

        let positions = &self.world.setup.positions;
        let rank = positions.partition_point(|position| ring.drawn_angle(*position) < angle);
        rank.min(positions.len().saturating_sub(1)) as u32
    }
}
