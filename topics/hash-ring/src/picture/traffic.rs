//! Example lookups on a ring with many keys: each goes from its key's dot to the ring, and from
//! there to its server.

use super::Picture;
use super::dots::scattered;
use super::ring::{Ring, clockwise};
use crate::world::NONE;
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
/// words in the ring.
const FACING_ARC: f32 = 0.36;

impl Picture<'_> {
    pub(super) fn draw_traffic(&self, sketch: &mut Sketch, ring: &Ring) {
        let nth = self.at / LOOKUP_TIME;
        let start = nth * LOOKUP_TIME;
        // A lookup in flight would pass for one of the keys that a handover moves.
        let is_due = start >= self.world.busy_until
            && start + LOOKUP_TIME <= self.world.example_lookups_end();
        let is_user_busy = self.trace.is_some() || self.stage.held.is_some();
        let has_dots_and_list = ring.beads.is_empty() && !self.stage.side.is_empty();
        if !is_due || is_user_busy || !has_dots_and_list {
            return;
        }

        let rank = self.example_key(ring, nth as u32);
        let owner = self.owner_of(ring, rank);
        let Some(dot) = self.key_spot(rank) else { return };
        if owner == NONE {
            return;
        }
        let on_ring = ring.at(ring.turn_of(self.position_of(rank)), 0.0);
        let server = self.stage.seat(owner).left_middle().left(ring.bead);
        let progress = |from, to| ease(between(self.at, start + from, start + to));
        let corner = dot.along(on_ring, progress(0, AT_RING));
        let at =
            sketch.disc_inside(corner.along(server, progress(LEAVES_RING, AT_SERVER)), ring.bead);

        let trail = Style::line(self.hue(owner), THIN);
        sketch.line(dot, corner, trail);
        sketch.line(corner, at, trail);
        self.draw_disc(sketch, at, ring.bead, self.key_bytes(rank), self.hue(owner));
        sketch.label(
            Text::tag("lookup", Look::Plain).optional(),
            Place::above(Area::of_disc(at, ring.bead)),
        );
    }

    /// The rank of the key of the `nth` lookup.
    fn example_key(&self, ring: &Ring, nth: u32) -> u32 {
        let are_servers_below = self.stage.side.x < ring.centre.x;
        let facing = if are_servers_below { 0.5 } else { 0.25 };
        let wanted = clockwise(0.0, facing + FACING_ARC * (scattered(nth) - 0.5));
        let positions = &self.world.setup.position;
        let rank = positions.partition_point(|position| ring.turn_of(*position) < wanted);
        rank.min(positions.len().saturating_sub(1)) as u32
    }
}
