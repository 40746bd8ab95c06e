//! The servers, with their timers and crowns.

use super::layout::{Arrangement, BADGE_WIDTH, CROWN_HEIGHT};
use super::{Form, Frame, Messages, badge};
use crate::clients::{lease_left, lease_length};
use crate::model::{Role, Server, has};
use crate::server::node_of;
use crate::settings::{Action, ReadMode};
use crate::subjects::term_colour;
use crate::trail::election_deadline;
use cluster::{NodeId, letter};
use draw::scene::Token;
use sketch::sizes::BADGE_RADIUS;
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text};

/// The radius of a server's disc, as a share of its timer's. Without a timer, the disc is larger.
const DISC_IN_TIMER: f32 = 0.78;
const DISC_ALONE: f32 = 0.9;
const NARROWEST_TIMER_PX: f32 = 4.0;
const LEAST_RADIUS_WITH_TERM: Em = Em(2.06);
/// The direction of the sign for a crash or a pause.
const UPPER_RIGHT: f32 = 0.125;

/// Draws the servers. Returns the point at which a note's line meets the server `noted`.
pub fn draw(sketch: &mut Sketch, frame: &Frame, noted: NodeId) -> Point {
    let mut target = Point::default();
    for (id, server) in frame.world.nodes() {
        draw_server(sketch, frame, id, server);
        if frame.shown.form == Form::Timers {
            continue;
        }
        let top = badge::draw(sketch, frame, id, server);
        if id == noted {
            target = end_of_note(sketch, frame, id, top);
        }
    }
    target
}

/// A note's line ends on top of a server, or beside it if it would cross another server or its
/// words on the way.
fn end_of_note(sketch: &Sketch, frame: &Frame, id: NodeId, top: Point) -> Point {
    let layout = &frame.layout;
    let centre = layout.centre(id);
    let aside = layout.radius + sketch.space.small;
    let inwards = aside.copysign(layout.network.middle().x - centre.x);
    let badge_reach = BADGE_WIDTH * sketch.em / 2.0 + sketch.space.large;
    match layout.arrangement {
        Arrangement::Rows => centre.left(aside),
        Arrangement::Ring
            if layout.note.y < centre.y && !layout.has_server_above(centre, badge_reach) =>
        {
            top
        }
        Arrangement::Ring if layout.has_server_above(centre.right(inwards), layout.radius) => {
            centre.left(inwards)
        }
        Arrangement::Ring => centre.right(inwards),
    }
}

pub fn leads(frame: &Frame, server: &Server) -> bool {
    server.role == Role::Leader && frame.world.is_up(node_of(server.id))
}

fn draw_server(sketch: &mut Sketch, frame: &Frame, id: NodeId, server: &Server) {
    let Frame { world, layout, .. } = frame;
    let centre = layout.centre(id);
    let radius = layout.radius;
    let colour = term_colour(server.term);
    let look = match server.role {
        _ if !world.is_up(id) => Look::Down,
        Role::Leader => Look::Solid(colour),
        Role::Candidate => Look::Ghost(colour),
        _ if !has(frame.members, server.id) => Look::Ghost(Token::Soft),
        _ if server.term == 0 => Look::Plain,
        _ => Look::Tinted(colour),
    };
    let timer = match election_deadline(world, id) {
        // All rings have one scale, the longest timeout, so the shortest ring runs out first.
        Some(deadline) => Some((
            deadline.saturating_sub(world.now),
            2 * world.settings.election_timeout.micros(),
            colour,
        )),
        None if has_leases(frame) && leads(frame, server) => {
            Some((lease_left(world, server).unwrap_or(0), lease_length(world), Token::Green))
        }
        None => None,
    };
    let area = Area::of_disc(centre, radius);
    sketch.hit_area(area, cluster::node(id), &world.title(id));
    let inside_timer = (radius * DISC_IN_TIMER).min(radius - NARROWEST_TIMER_PX);
    let disc = if timer.is_some() { inside_timer } else { radius * DISC_ALONE };
    sketch.circle(centre, disc, Style::filled(Token::Card));
    sketch.circle(centre, disc, look.style());
    if let Some((left, longest, colour)) = timer {
        sketch.timer_ring(centre, radius, left as f32 / longest.max(1) as f32, colour);
    }
    sketch.keep_clear(area.scaled(DISC_IN_TIMER));
    write_name(sketch, frame, server, inside_timer, look);

    let sign_radius = BADGE_RADIUS * sketch.em;
    let sign = sketch.disc_inside(centre.on_circle(disc.max(sketch.em), UPPER_RIGHT), sign_radius);
    if !world.is_up(id) {
        sketch.failure_badge(sign, sign_radius);
        let act = Action::Restart(u32::from(id) + 1);
        sketch.handle(Area::of_disc(sign, sign_radius), &format!("Restart {}", letter(id)), &act);
    } else if world.paused_until(id).is_some() {
        sketch.pause_badge(sign, sign_radius);
    }
    if leads(frame, server)
        && (layout.arrangement == Arrangement::Ring || frame.shown.form == Form::Timers)
    {
        const CROWN_WIDTH: f32 = 0.72;
        let height = CROWN_HEIGHT * radius;
        let crown = Area::around(area.top_middle().up(height / 2.0), CROWN_WIDTH * radius, height);
        draw_crown(sketch, crown, server);
        sketch.keep_clear(crown);
    }
}

/// Writes a server's letter on a disc of this radius, over its term if the servers are large.
fn write_name(sketch: &mut Sketch, frame: &Frame, server: &Server, disc: f32, look: Look) {
    const LETTER_OF_RADIUS: f32 = 0.65;
    const LARGEST_LETTER: f32 = 1.55;
    let id = node_of(server.id);
    let mut text = Text::name(&frame.world.name(id))
        .scaled((LETTER_OF_RADIUS * disc / sketch.em).min(LARGEST_LETTER));
    if has_term_inside(sketch, frame)
        && (frame.shown.has_tables() || !matches!(frame.shown.messages, Messages::AboutVotes))
    {
        text = text
            .over(Text::soft(&format!("term {}", server.term)).or(&format!("t{}", server.term)));
    }
    let room = Area::of_disc(frame.layout.centre(id), (DISC_ALONE * disc).max(sketch.em));
    sketch.label(text.ink(look.text()).important(), Place::inside(room));
}

/// Whether the servers are large enough to have their term written on them.
pub fn has_term_inside(sketch: &Sketch, frame: &Frame) -> bool {
    frame.layout.arrangement == Arrangement::Ring
        && frame.layout.radius >= LEAST_RADIUS_WITH_TERM * sketch.em
}

/// The crown is a handle that writes a value.
pub fn draw_crown(sketch: &mut Sketch, area: Area, leader: &Server) {
    let area = sketch.inside(area);
    sketch.crown(area.middle(), area.w, term_colour(leader.term));
    write_handle(sketch, area, leader);
}

pub fn write_handle(sketch: &mut Sketch, area: Area, leader: &Server) {
    sketch.handle(
        area,
        &format!("Write to {}", letter(node_of(leader.id))),
        &Action::WriteTo(leader.id.into()),
    );
}

pub fn has_leases(frame: &Frame) -> bool {
    frame.world.settings.read_mode == ReadMode::Lease
}
