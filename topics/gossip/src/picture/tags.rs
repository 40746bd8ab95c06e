//! Draws the tags (small pill-shaped labels) beside the nodes, which name their faults, roles and
//! timers. It also draws the client of a request.

use super::at_one_of;
use super::beliefs::{ALIVE, DEAD, Focus, focus};
use super::nodes::{countdown, has_name};
use super::ring::{Disc, Formation, Ring};
use super::traffic::shown_request;
use crate::World;
use crate::member::{Detector, Node};
use crate::model::swim::has_new_identity;
use crate::settings::Action;
use crate::trace::{Belief, Request};
use cluster::{MOST_LETTERED, NodeId};
use draw::scene::Token;
use sketch::sizes::{MEDIUM, PILL_HEIGHT};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text};

/// The outer edge of a node's timer, in radii of the node.
const OUTSIDE_TIMER: f32 = 1.25;
/// The client's height: a share of the cluster's, up to a limit.
const CLIENT_SHARE: f32 = 0.13;
const MAX_CLIENT_SIZE: Em = Em(2.8);

pub fn draw(sketch: &mut Sketch, world: &World, ring: &Ring) {
    for (id, node) in world.nodes() {
        if ring.is_large(id) || world.fault_label(id).is_some() {
            tag_state(sketch, world, ring, id, node);
        }
    }
    if let Some(hub) = ring.hub {
        let tag = if world.is_up(hub) {
            Text::tag(&format!("monitor {}", world.name(hub)), Look::Solid(Token::Ink))
                .or("monitor")
        } else {
            Text::tag("monitor down", Look::Solid(Token::Red))
        };
        tag_node(sketch, ring, hub, tag);
    }
    if let Some(request) = shown_request(world) {
        draw_client(sketch, ring, request);
    }
    // The words are the same for all, so one timer is named.
    let mut large = (0..world.count() as NodeId).filter(|id| ring.is_large(*id));
    if let Some((id, timer)) = large.find_map(|id| Some((id, countdown(world, ring, id)?)))
        && (has_name(sketch, ring, id) || world.count() <= MOST_LETTERED)
    {
        tag_node(sketch, ring, id, Text::tag(&timer.words, Look::Tinted(timer.colour)).optional());
    }
}

fn tag_node(sketch: &mut Sketch, ring: &Ring, id: NodeId, tag: Text) {
    let place = beside(sketch, ring, id, &tag);
    sketch.label(tag, place);
}

/// Next to a node and within the cluster's area, on the side that faces away from the others if
/// that side is free.
fn beside(sketch: &Sketch, ring: &Ring, id: NodeId, tag: &Text) -> Place {
    let Disc { centre, radius } = ring.disc(id);
    let is_hub = ring.hub == Some(id);
    let height = PILL_HEIGHT * sketch.em;
    let half_width = sketch.width_of(tag) / 2.0;
    let room = ring.area.padded(half_width, sketch.space.small);
    // Candidates above and below the node. `away` is the vertical direction out of the ring.
    let away = if centre.y < ring.centre.y + 1.0 && !is_hub { -1.0 } else { 1.0 };
    let near = away * (radius.midpoint(OUTSIDE_TIMER * radius) + height / 2.0 + 1.0);
    let upright = Area::from(centre).moved_into(room).middle();
    let below_by = |offset: f32| upright.down(offset + centre.y - upright.y);
    let first = below_by(near);
    let second = below_by(near + away * (height + sketch.space.tiny));
    let opposite = below_by(-near);

    // Candidates to its left and right.
    let sideways = (OUTSIDE_TIMER * radius + half_width).copysign(centre.x - ring.centre.x);
    let outside = centre.right(sideways);
    let inside = centre.left(sideways);

    // In a tight ring, a tag between two neighbours could belong to either.
    let has_close_neighbours =
        ring.formation != Formation::Crowd && ring.homes.len() > MOST_LETTERED;
    let mut points = if has_close_neighbours && !is_hub {
        vec![first, outside, inside, second, opposite]
    } else {
        vec![first, second, opposite, outside, inside]
    };
    points.extend([0.5, -0.5, 1.0, -1.0].map(|step| inside.down(step * height)));
    points.retain(|point| room.grown(1.0).contains(*point));

    // The last resort is halfway to the middle of the ring.
    points.push(upright.along(ring.centre, 0.5));
    at_one_of(&points)
}

/// Says what is really the matter with a node.
fn tag_state(sketch: &mut Sketch, world: &World, ring: &Ring, id: NodeId, node: &Node) {
    let is_up = world.is_up(id);
    let is_followed = focus(world) == Focus::Member && id == world.record.tracked.subject;
    let fault = world.fault_label(id);
    // A crashed monitor gets a tag of its own.
    let is_crashed_monitor = ring.hub == Some(id) && !is_up;
    if !is_crashed_monitor && let Some(fault) = &fault {
        let name = world.name(id);
        let words =
            if has_name(sketch, ring, id) { fault.clone() } else { format!("{name} {fault}") };
        let tag = Text::tag(&words, Look::Solid(Token::Red));
        let place = beside(sketch, ring, id, &tag);
        sketch.label_then(tag, place, move |sketch, area| {
            // Clicking the tag of a crashed node restarts it.
            if !is_up && let Some(area) = area {
                sketch.action_button(
                    area,
                    &format!("Restart {name}"),
                    &Action::Restart(u32::from(id) + 1),
                );
            }
        });
    }
    if !is_up {
        return;
    }

    let tag = match Belief::about(id, node) {
        Belief::Dead if is_followed || ring.formation == Formation::Mesh => {
            Text::tag("stopped", Look::Ghost(DEAD))
        }
        Belief::Alive(number @ 1..) if is_followed => {
            Text::tag(&format!("incarnation {number}"), Look::Solid(ALIVE))
        }
        _ if is_followed && fault.is_none() => Text::tag("running", Look::Tinted(ALIVE)),
        _ => return,
    };
    tag_node(sketch, ring, id, tag);
}

/// Whether this node has made the first contact after a partition, and has taken a new identity.
pub fn has_rejoined(world: &World, id: NodeId, node: &Node) -> bool {
    let is_first = world.record.trace.reunion.first().is_some_and(|hello| hello.from == id);
    is_first
        && matches!(&node.detector, Detector::Swim(member) if has_new_identity(member.version(id)))
}

/// The client of a request, in the corner that is nearest to the node that it asks.
fn draw_client(sketch: &mut Sketch, ring: &Ring, request: &Request) {
    let entry = ring.disc(request.entry);
    let size = (ring.area.h * CLIENT_SHARE).min(MAX_CLIENT_SIZE * sketch.em);
    let is_left = entry.centre.x <= ring.centre.x;
    let is_upper = entry.centre.y <= ring.centre.y;
    let corners = ring.area.inset(size / 2.0 + sketch.space.medium);
    let at = corners.point(if is_left { 0.0 } else { 1.0 }, if is_upper { 0.0 } else { 1.0 });
    let person = Area::around(at, size, size);
    sketch.person(at, size, Token::Blue);

    let tail = person.edge_towards(entry.centre, sketch.space.small);
    let tip = entry.centre.towards(at, OUTSIDE_TIMER * entry.radius);
    sketch.arrow(tail, tip, Style::line(Token::Blue, MEDIUM));
    for area in [
        person,
        Area::of_disc(tail.along(tip, 0.5), 1.0),
        Area::of_disc(tip.towards(tail, sketch.em), 1.0),
    ] {
        sketch.keep_clear(area);
    }
    sketch.label(
        Text::soft("client"),
        if is_left { Place::right_of(person) } else { Place::left_of(person) },
    );
    tag_node(sketch, ring, request.owner, Text::tag("has the key", Look::Tinted(Token::Blue)));
}
