//! The servers' points on the ring (their virtual nodes), and how the reader moves them by hand.
//!
//! A *position* on the ring is a `u64`. Actions give it as an angle in whole degrees, clockwise
//! from the top.

use crate::change::{Cause, Edit};
use crate::world::World;
use explainer::words::{no_such, within};
use sim::Micros;

/// On a ring with at most this many points, each is drawn as a server that the reader can move.
pub const FEW_POINTS: usize = 16;
/// A further limit for such a ring, for each server that is up.
const FEW_POINTS_PER_SERVER: usize = 8;
/// In degrees.
pub const FULL_TURN: u32 = 360;
const ONE_DEGREE: u64 = u64::MAX / FULL_TURN as u64;

pub fn position_at(degrees: u32) -> u64 {
    u64::from(degrees % FULL_TURN) * ONE_DEGREE
}

/// Points are placed by hand at whole degrees. A hash hits one of those with a chance of 360 in
/// 2^64.
pub fn is_placed_by_hand(position: u64) -> bool {
    position.is_multiple_of(ONE_DEGREE)
}

pub fn degrees_of(position: u64) -> u32 {
    (position / ONE_DEGREE) as u32
}

impl World {
    /// The positions of a server's points, clockwise from the top.
    pub fn points_of(&self, id: u16) -> Vec<u64> {
        let points = self.placement.points().iter().filter(|point| self.id_of(point.server) == id);
        points.map(|point| point.position).collect()
    }

    /// How many points a server has on the ring.
    pub fn point_count(&self, id: u16) -> usize {
        let Some(index) = self.index_of(id) else { return 0 };
        self.placement.points().iter().filter(|point| point.server as usize == index).count()
    }

    /// Whether the ring has so few points that each is drawn as a server.
    pub fn has_few_points(&self) -> bool {
        match self.placement.points().len() {
            // A small ring whose servers are all down still shows where they were.
            0 => !self.former_points.is_empty(),
            points => points <= FEW_POINTS.min(FEW_POINTS_PER_SERVER * self.live.len()),
        }
    }

    /// Updates `former_points`. Call this when servers have changed their states, and the placement
    /// still has their points.
    pub(super) fn remember_former_points(&mut self) {
        let mut former_points = Vec::new();
        if self.has_few_points() {
            for point in self.placement.points() {
                let id = self.id_of(point.server);
                if !self.is_up(id) {
                    former_points.push((id, point.position));
                }
            }
            // The points of a server that has left are shown only until the next change.
            former_points.extend(self.former_points.iter().filter(|(id, _)| self.is_down(*id)));
            former_points.truncate(FEW_POINTS);
        }
        self.former_points = former_points;
    }

    /// The position for a point that the reader places at this angle, or why that is not possible.
    pub(super) fn position_placed_by_hand(&self, degrees: u32) -> Result<u64, String> {
        if !self.settings().has_movable_points() {
            let placement = self.settings().placement_label();
            return Err(format!(
                "the placement “{placement}” has no points to place by hand; choose “Ring with \
                 virtual nodes”"
            ));
        }
        within(degrees, 0..=FULL_TURN - 1, "the angle in degrees").map(position_at)
    }

    /// `point` counts the server's points from 1, clockwise from the top.
    pub(super) fn move_point(
        &mut self,
        at: Micros,
        id: u16,
        point: u32,
        degrees: u32,
    ) -> Result<(), String> {
        let position = self.position_placed_by_hand(degrees)?;
        let count = self.point_count(id);
        if !(1..=count).contains(&(point as usize)) {
            return Err(no_such("point", point, count));
        }

        let nth = point as usize - 1;
        self.apply_change(at, Cause::Move(id), Some(Edit::Point { nth, position }));
        Ok(())
    }
}
