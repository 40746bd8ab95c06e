//! Draws a conversation: the phones at the top, below them the servers that hold their connections,
//! and then the hash ring and the log. A note above the picture points at what is most notable.

mod layout;
mod notes;
mod screens;
mod store;
mod traffic;

use super::Extra;
use crate::model::Order;
use crate::world::talk::{DETECTION, Place::Server, Talk};
use crate::world::{server_name, server_subject};
use draw::motion::between;
use draw::scene::Token;
use explainer::View;
use explainer::words::seconds;
use layout::{Arrangement, Layout};
use sim::{Micros, SECOND};
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, MEDIUM};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text};

pub fn draw(sketch: &mut Sketch, talk: &Talk, at: Micros, note: Area, stage: Area, view: &View) {
    let layout = Layout::of(sketch, talk, stage, view.parts.has(Extra::Ring));
    let shows_ids = talk.settings.has_ids && view.parts.has(Extra::Ids);
    traffic::draw_wires(sketch, talk, &layout);
    let mut phone_targets = Vec::new();
    for (client, phone) in layout.phones.iter().enumerate() {
        phone_targets.push(screens::draw(sketch, talk, client, *phone, shows_ids));
    }

    draw_servers(sketch, talk, at, &layout);
    if !layout.ring.is_empty() {
        store::draw_ring(sketch, talk, layout.ring, layout.ring_caption);
    }
    let message_target = if talk.settings.has_log() {
        let shows_cursors = !view.parts.has(Extra::NoCursors);
        store::draw_log(sketch, talk, &layout, shows_ids, shows_cursors)
    } else if layout.arrangement == Arrangement::Pair {
        Some(layout.wire(Server(0), Server(1)).point_at(0.5))
    } else {
        None
    };
    traffic::draw_packets(sketch, talk, at, &layout, shows_ids);

    draw_note(sketch, talk, note, &phone_targets, message_target);
}

/// Draws the note, with a line to the phone that it is about. A note about the latest message
/// points to `message_target` instead, if there is one.
fn draw_note(
    sketch: &mut Sketch,
    talk: &Talk,
    area: Area,
    phone_targets: &[Point],
    message_target: Option<Point>,
) {
    let fault = notes::fault(talk);
    if fault.is_none()
        && let Some(text) = notes::server_change(talk)
    {
        sketch.label(Text::note(&text), Place::inside(area));
        return;
    }

    let Some(note) = fault.or_else(|| notes::activity(talk)) else { return };
    let is_about_message =
        notes::latest_message(talk).is_some_and(|latest| latest.text == note.text);
    let target = match message_target {
        Some(target) if is_about_message => target,
        _ => phone_targets[note.client],
    };
    sketch.note(area, Text::note(&note.text), target);
}

fn draw_servers(sketch: &mut Sketch, talk: &Talk, at: Micros, layout: &Layout) {
    let em = sketch.em;
    for (index, (server, &rack)) in talk.servers.iter().zip(&layout.racks).enumerate() {
        let name = server_name(index);
        sketch.hit_area(rack, server_subject(index), &name);
        sketch.rect(rack, CELL_CORNER * em, Style::filled(Token::Card));
        sketch.server(rack, if server.crashed.is_some() { Look::Down } else { Look::Plain });

        // Where timestamps order the messages, a server is labelled with its clock, in red if the
        // clock is behind.
        let mut label = Text::name(&name).or(&(index + 1).to_string()).small();
        if talk.settings.order_in_use() == Order::Clock && server.crashed.is_none() {
            let clock = talk.clock(index, at);
            let time = seconds(clock);
            let ink = if clock < talk.clock(0, at) { Token::Red } else { Token::Ink };
            label = Text::name(&format!("clock: {time}")).or(&time).small().ink(ink);
            if layout.arrangement == Arrangement::Pair {
                // The dial is to the left (0) of the first rack, and right (1) of the second.
                let side = index as f32;
                let outer_corner = layout.phones[index].in_row(rack).point(side, 0.0);
                let beside = Area::between(outer_corner, rack.point(side, 1.0));
                draw_clock(sketch, beside.middle(), 0.4 * beside.shorter_side(), clock, ink);
            }
        }
        let place = match layout.arrangement {
            Arrangement::Pair => Place::below(rack),
            Arrangement::Rows => Place::right_of(rack).within(layout.room_for_names),
        };
        sketch.label(label, place);

        // A ring counts down the time until the other servers notice a crash.
        if let Some(since) = server.crashed
            && at < since + DETECTION
        {
            let radius = BADGE_RADIUS * em;
            let centre = rack.left_middle().left(radius + sketch.space.small);
            let remaining = 1.0 - between(at, since, since + DETECTION);
            sketch.timer_ring(centre, radius, remaining, Token::Red);
        }
    }
}

fn draw_clock(sketch: &mut Sketch, centre: Point, radius: f32, time: Micros, ink: Token) {
    const TURN: Micros = 8 * SECOND;
    let hand = centre.on_circle(0.75 * radius, (time % TURN) as f32 / TURN as f32);
    sketch.circle(centre, radius, Style::line(ink, MEDIUM));
    sketch.path(&Path::through([centre.up(radius / 2.0), centre, hand]), Style::line(ink, MEDIUM));
}
