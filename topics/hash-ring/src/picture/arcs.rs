//! Draws the ring itself: an arc in the colour of its server before each point, and on request the
//! points and the servers' numbers. Angles are in turns, clockwise from the top.

use super::appearance::{has_stripe, pale};
use super::layout::ServerForm;
use super::ring::{Ring, exact_angle};
use super::{Extra, Picture, shows};
use crate::servers::NO_SERVER;
use crate::world::World;
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::HAIRLINE;
use sketch::{Em, Place, Sketch, Style, Text, tint};

/// With more arcs, most are narrower than a pixel, so the ring is sampled at this many positions
/// instead.
const MOST_ARCS: usize = 1_440;
/// The highlighted server's points are always marked if it has at most this many.
const MOST_UNASKED_POINTS: usize = 40;
/// The shortest arc that gets the number of its server.
const NUMBERED_ARC: Em = Em(1.6);

/// A part of the ring with one owner. `from` is below 1, and `to` may be above.
struct Arc {
    from: f32,
    to: f32,
    server: u16,
}

/// Arcs that are drawn as one shape.
struct ArcGroup {
    /// `NO_SERVER` if the arcs may belong to several servers.
    server: u16,
    ink: Ink,
    /// The start and end of each arc.
    spans: Vec<(f32, f32)>,
}

fn arcs_of(ring: &Ring, world: &World) -> Vec<Arc> {
    let points = world.placement.points();
    let ends: Vec<(f32, u16)> = if world.has_few_points() {
        let markers = ring.markers.iter().filter(|marker| !marker.is_gone);
        markers.map(|marker| (marker.angle, marker.server)).collect()
    } else if points.len() <= MOST_ARCS {
        points
            .iter()
            .map(|point| (exact_angle(point.position), world.id_of(point.server)))
            .collect()
    } else {
        sampled_owners(world, MOST_ARCS as u64)
    };

    // The first arc begins where the last one ends, one turn earlier.
    let mut start = ends.last().map_or(0.0, |(end, _)| end - 1.0);
    let mut arcs = Vec::with_capacity(ends.len());
    for (end, server) in ends {
        let whole_turns = start.floor();
        arcs.push(Arc { from: start - whole_turns, to: end - whole_turns, server });
        start = end;
    }
    arcs
}

/// The stretches of positions that have one owner: where each ends, from 0 to 1, and the owner.
pub fn sampled_owners(world: &World, samples: u64) -> Vec<(f32, u16)> {
    let step = u64::MAX / samples.max(1);
    let mut ends: Vec<(f32, u16)> = Vec::new();
    for sample in 1..=samples {
        let end = sample * step;
        let middle = end - step / 2;
        let owner = world.placement.owner_at(middle).map_or(NO_SERVER, |index| world.id_of(index));
        // A sample with the same owner extends the last stretch.
        ends.pop_if(|(_, last_owner)| *last_owner == owner);
        ends.push((exact_angle(end), owner));
    }
    ends
}

impl Picture<'_> {
    pub(super) fn draw_ring(&self, sketch: &mut Sketch, ring: &Ring) {
        let arcs = arcs_of(ring, self.world);
        if arcs.is_empty() || self.hides_owners() {
            sketch.circle(ring.centre, ring.radius, Style::line(Token::Line, ring.thickness));
            return;
        }

        for group in self.group_arcs(ring, &arcs) {
            self.draw_arc_group(sketch, ring, &group);
        }
        if ring.has_markers() {
            return;
        }
        self.draw_points(sketch, ring);
        if self.layout.form != ServerForm::Cells && shows(self.view, Extra::Numbers) {
            draw_server_numbers(sketch, ring, &arcs);
        }
    }

    /// Each server's arcs are one shape. With very many servers, all arcs of one colour are.
    fn group_arcs(&self, ring: &Ring, arcs: &[Arc]) -> Vec<ArcGroup> {
        let highlighted = self.highlighted_server();
        // The arcs are pale if something else should draw the eye.
        let are_pale = highlighted.is_some()
            || self.is_about_action()
            || ring.has_discs()
            || !self.world.lost.is_empty();
        let has_many_servers = self.layout.form == ServerForm::Cells;

        let mut groups: Vec<ArcGroup> = Vec::new();
        for arc in arcs {
            let is_highlighted = highlighted == Some(arc.server);
            let colour = self.colour(arc.server);
            let ink = if are_pale && !is_highlighted { pale(colour) } else { colour.into() };
            let server = if has_many_servers && !is_highlighted { NO_SERVER } else { arc.server };

            let has_room_for_gaps = arc.to - arc.from > ring.angle_of_pixels(4.0 * HAIRLINE);
            let gap = if has_room_for_gaps { ring.angle_of_pixels(0.8 * HAIRLINE) } else { 0.0 };
            let span = (arc.from + gap, arc.to - gap);
            match groups.iter_mut().find(|group| group.server == server && group.ink == ink) {
                Some(group) => group.spans.push(span),
                None => groups.push(ArcGroup { server, ink, spans: vec![span] }),
            }
        }
        groups
    }

    fn draw_arc_group(&self, sketch: &mut Sketch, ring: &Ring, group: &ArcGroup) {
        let draw_arcs = |sketch: &mut Sketch, width: f32, ink: Ink| {
            let radii = ring.radius - width / 2.0..ring.radius + width / 2.0;
            sketch.sectors(ring.centre, radii, &group.spans, ink);
        };

        // A wide, light band behind the arcs of the highlighted server.
        if self.highlighted_server() == Some(group.server) && ring.has_markers() {
            draw_arcs(sketch, 1.2 * ring.icon_size, tint(group.ink.token));
        }
        draw_arcs(sketch, ring.thickness, group.ink);
        if group.server != NO_SERVER {
            self.link_last_shape_to_server(sketch, group.server);
        }
        if has_stripe(self.world, group.server) && self.layout.form != ServerForm::Bars {
            draw_arcs(sketch, ring.thickness / 4.0, Token::Card.into());
        }
    }

    /// Marks all points if they are asked for, and otherwise the points of the highlighted server.
    fn draw_points(&self, sketch: &mut Sketch, ring: &Ring) {
        let points = self.world.placement.points();
        let shows_all = shows(self.view, Extra::Points) && points.len() <= MOST_ARCS;
        let positions = if shows_all {
            points.iter().map(|point| point.position).collect()
        } else if self.trace.is_some() {
            // A lookup marks its own points.
            return;
        } else {
            self.highlighted_server().map(|id| self.world.points_of(id)).unwrap_or_default()
        };
        if !shows_all && positions.len() > MOST_UNASKED_POINTS {
            return;
        }

        // A light dot on a slightly larger dark one looks outlined.
        let radius = (0.22 * ring.thickness).min(ring.radius / positions.len() as f32);
        for (radius, colour) in [(radius + HAIRLINE, Token::Ink), (radius, Token::Card)] {
            let centres = positions.iter().map(|position| ring.at(exact_angle(*position), 0.0));
            sketch.dots(centres, radius, colour);
        }
    }
}

fn draw_server_numbers(sketch: &mut Sketch, ring: &Ring, arcs: &[Arc]) {
    let shortest = ring.angle_of_pixels(NUMBERED_ARC * sketch.em);
    for arc in arcs.iter().filter(|arc| arc.to - arc.from >= shortest) {
        let text = Text::name(&number(u32::from(arc.server) + 1)).small().on_patch().optional();
        sketch.label(text, Place::at(ring.at(arc.from.midpoint(arc.to), 0.0)));
    }
}
