//! Points of the ring that the reader places by hand.

use crate::world::{Cause, Edit, NONE, State, World};
use explainer::words::{no_such, within};
use sim::Micros;

/// On a ring with at most this many points, each is drawn as a server that the reader can move.
pub const FEW_POINTS: usize = 16;
const FEW_POINTS_EACH: usize = 8;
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
    /// The id of the server that has this index in the placement.
    pub fn id_of(&self, index: u32) -> u16 {
        self.live.get(index as usize).copied().unwrap_or(NONE)
    }

    /// The positions of a server's points, clockwise from the top.
    pub fn points_of(&self, id: u16) -> Vec<u64> {
        let own = self.placement.points().iter().filter(|point| self.id_of(point.server) == id);
        own.map(|point| point.position).collect()
    }

    /// How many points a server has on the ring.
    pub fn point_count(&self, id: u16) -> i64 {
        let Some(index) = self.live.iter().position(|live| *live == id) else { return 0 };
        self.placement.points().iter().filter(|point| point.server as usize == index).count() as i64
    }

    pub fn has_few_points(&self) -> bool {
        match self.placement.points().len() {
            0 => !self.former_points.is_empty(),
            points => points <= FEW_POINTS.min(FEW_POINTS_EACH * self.live.len()),
        }
    }

    /// Call this when servers have changed their states, and the placement still has their points.
    pub(super) fn remember_former_points(&mut self) {
        let state = |id: u16| self.servers.get(usize::from(id)).map(|server| server.state);
        let mut former = Vec::new();
        if self.has_few_points() {
            let points = self
                .placement
                .points()
                .iter()
                .map(|point| (self.id_of(point.server), point.position));
            former.extend(points.filter(|(id, _)| state(*id) != Some(State::Up)));
            former.extend(
                self.former_points.iter().filter(|(id, _)| state(*id) == Some(State::Down)),
            );
            former.truncate(FEW_POINTS);
        }
        self.former_points = former;
    }

    /// The position for a point that is placed at this angle.
    pub(super) fn chosen_position(&self, degrees: u32) -> Result<u64, String> {
        if !self.setup.settings.has_movable_points() {
            let placement = self.setup.settings.placement_label();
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
        let position = self.chosen_position(degrees)?;
        let count = self.points_of(id).len();
        let nth = (point as usize).checked_sub(1).filter(|nth| *nth < count);
        let nth = nth.ok_or_else(|| no_such("point", point, count))?;
        self.apply_change(at, Cause::Move(id), Some(Edit::Point { nth, position }));
        Ok(())
    }
}
