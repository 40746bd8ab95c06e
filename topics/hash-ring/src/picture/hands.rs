//! What the reader does on the ring: drag a server along it, off it or onto it, and click a key.

use super::ring::Ring;
use super::stage::Stage;
use crate::points::{FEW_POINTS, FULL_TURN};
use crate::settings::{Action, Settings};
use crate::world::World;
use explainer::{Drag, Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::Point;

/// How far from the ring a server still snaps to it, as a share of the radius.
const SNAP: f32 = 0.4;
/// How far from a rack's middle a finger still takes hold of it.
const REACH_PX: f32 = 20.0;

/// The server that the reader is dragging.
#[derive(Clone, Copy)]
pub struct Held {
    pub id: u16,
    /// The position of the point that was taken. The spare server has none.
    pub origin: Option<u64>,
    /// Where it would land. `None`: off the ring.
    pub degrees: Option<u32>,
    pub pointer: Point,
}

impl Held {
    pub(super) fn new(world: &World, ring: &Ring, drag: Drag) -> Option<Held> {
        let press = Point::from(drag.from);
        let pointer = Point::from(drag.to);
        let posts = ring.posts.iter().filter(|post| !post.is_gone);
        let racks = posts.map(|post| (ring.rack_of(post), post.id, Some(post.position)));
        let spare = ring.spare.map(|rack| (rack, world.servers.len() as u16, None));
        let (rack, id, origin) =
            racks.chain(spare).min_by_key(|(rack, ..)| rack.middle().distance_to(press) as u32)?;
        let is_taken = rack.contains(press) || rack.middle().distance_to(press) <= REACH_PX;
        let is_near = (ring.centre.distance_to(pointer) - ring.radius).abs() <= SNAP * ring.radius;
        let degrees = is_near
            .then(|| (ring.centre.turn_to(pointer) * FULL_TURN as f32 + 0.5) as u32 % FULL_TURN);
        if !is_taken || !world.setup.settings.has_movable_points() {
            return None;
        }
        Some(Held { id, origin, degrees, pointer })
    }
}

pub struct Hands;

fn small_ring(world: &World, view: &View) -> Option<Ring> {
    if !world.has_few_points() {
        return None;
    }
    Stage::new(world, &View { drag: None, ..view.clone() }).ring
}

/// The key of the bead at a point, if it can stand in an action without escapes.
fn key_at(world: &World, ring: &Ring, point: (f32, f32)) -> Option<String> {
    let rank = ring
        .beads
        .iter()
        .position(|turn| ring.at(*turn, 0.0).distance_to(point.into()) <= ring.bead)?;
    let key = world.setup.keys.text(*world.setup.order.get(rank)?);
    key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b":-_.".contains(&byte)).then_some(key)
}

impl Strokes<World> for Hands {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        let ring = small_ring(world, view)?;
        match key_at(world, &ring, point) {
            Some(_) => Some(Gesture::Click),
            None => Held::new(world, &ring, Drag { from: point, to: point }).map(|_| Gesture::Drag),
        }
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let ring = small_ring(world, view).ok_or("")?;
        if let Some(key) = key_at(world, &ring, from) {
            return Ok(Drawn::Act(Action::Lookup(key)));
        }
        let held = Held::new(world, &ring, Drag { from, to }).ok_or("")?;
        let server = u32::from(held.id) + 1;
        Ok(Drawn::Act(match (held.origin, held.degrees) {
            (Some(origin), Some(degrees)) => {
                let point = world.points_of(held.id).partition_point(|position| *position < origin)
                    as u32
                    + 1;
                Action::Move(server, point, degrees)
            }
            (Some(_), None) => Action::Leave(server),
            (None, Some(degrees)) => Action::AddAt(degrees),
            (None, None) => return Err("a new server needs a place: drop it on the ring"),
        }))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        if settings.has_movable_points()
            && settings.servers * settings.vnodes as usize <= FEW_POINTS
        {
            "Drag a server along the ring, or off it."
        } else {
            ""
        }
    }

    fn shows_hint(&self, world: &World) -> bool {
        world.has_few_points()
    }
}
