//! Draws the wires between the phones, servers and log of a conversation, and a tag for each packet
//! that travels on them or was lost there.

use super::layout::Layout;
use crate::model::{Cursor, MessageId};
use crate::readouts::mark_name;
use crate::world::talk::{Flight, Packet, Place, Talk, USERS, stamp_time};
use draw::motion::{between, lerp};
use draw::scene::{Ink, Token};
use explainer::words::{count, seconds};
use sim::Micros;
use sketch::sizes::{BADGE_RADIUS, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Em, Look, Sketch, Style, Text, WIRE, hue};

/// How far along its way a lost packet stays.
const LOST_AT: f32 = 0.5;
/// The share of a way at each end that a packet stays clear of, where its words would cover a
/// phone's or a server's.
const MARGIN: f32 = 0.2;
/// A packet steps aside where another one is, by up to `MOST_STEPS` of this width.
const STEP_ASIDE: Em = Em(1.5);
const MOST_STEPS: u8 = 5;
const TRAIL_WIDTH: Em = Em(0.7);
const TRAIL_ALPHA: u8 = 55;
const SERVER_WIRE: Ink = Ink::with_alpha(Token::Soft, 110);

pub fn draw_wires(sketch: &mut Sketch, talk: &Talk, layout: &Layout) {
    // A wide, pale trail shows where the latest message has been.
    for hop in &talk.trail {
        let colour = hop.message.map_or(Token::Ink, |message| hue(talk.message(message).user));
        let style = Style::line(Ink::with_alpha(colour, TRAIL_ALPHA), TRAIL_WIDTH * sketch.em);
        sketch.path(&layout.wire(hop.from, hop.to), style);
    }
    for lost in &talk.losses {
        sketch.path(&layout.wire(lost.from, lost.to), Style::line(WIRE, THIN).dashed());
    }

    draw_server_wires(sketch, talk, layout);
    draw_connections(sketch, talk, layout);

    // A wire that carries messages takes the colour of their tag.
    for flight in talk.flights.iter() {
        let shows_ids = false;
        if let (_, Look::Solid(colour)) = packet_tag(talk, &flight.cargo.packet, shows_ids) {
            sketch.path(&layout.wire(flight.from, flight.to), Style::line(colour, MEDIUM));
        }
    }
}

/// The wires from each running server to the other running servers, and to the log.
fn draw_server_wires(sketch: &mut Sketch, talk: &Talk, layout: &Layout) {
    let servers = layout.racks.len();
    let is_running = |server: &usize| talk.servers[*server].crashed.is_none();
    for server in (0..servers).filter(is_running) {
        for peer in (server + 1..servers).filter(is_running) {
            let wire = layout.wire(Place::Server(server), Place::Server(peer));
            sketch.path(&wire, Style::line(SERVER_WIRE, HAIRLINE));
        }
        if talk.settings.has_log() {
            sketch.wire(&layout.wire(Place::Server(server), Place::Log));
        }
    }
}

/// The wire from each device to its server, which is dashed while the connection is down.
fn draw_connections(sketch: &mut Sketch, talk: &Talk, layout: &Layout) {
    let is_simplest_design = !talk.settings.has_log() && layout.racks.len() == 2;
    for (index, client) in talk.clients.iter().enumerate() {
        let style = if client.is_connected() {
            Style::line(hue(client.user), THICK)
        } else {
            Style::line(WIRE, THIN).dashed()
        };
        let wire = layout.wire(Place::Client(index), Place::Server(client.server));
        sketch.path(&wire, style);

        if is_simplest_design && client.is_connected() && client.missing.is_empty() {
            let beside = wire.point_at(0.5).right(sketch.space.medium);
            sketch.label(Text::soft("WebSocket").optional(), sketch::Place::right_of(beside));
        }
    }
}

pub fn draw_packets(
    sketch: &mut Sketch,
    talk: &Talk,
    at: Micros,
    layout: &Layout,
    shows_ids: bool,
) {
    let em = sketch.em;

    // Without a log, a missed message is gone for good. A badge stays where it was lost.
    for (index, client) in talk.clients.iter().enumerate() {
        if !client.missing.is_empty() && talk.losses.is_empty() && !talk.settings.has_log() {
            let wire = layout.wire(Place::Client(index), Place::Server(client.server));
            let at = wire.point_at(LOST_AT);
            sketch.failure_badge(at, BADGE_RADIUS * em);
            sketch.label(
                Text::name("lost here").ink(Token::Red).optional(),
                sketch::Place::left_of(at.left(em)),
            );
        }
    }

    for lost in &talk.losses {
        let (words, _) = packet_tag(talk, &lost.cargo.packet, shows_ids);
        let tag = Text::tag(&words, Look::Ghost(Token::Red));
        sketch.label_then(tag, place_on_wire(layout, lost, LOST_AT, em), |sketch, pill| {
            let Some(pill) = pill else { return };
            let radius = BADGE_RADIUS * sketch.em;
            sketch.failure_badge(pill.left_middle().left(radius + 2.0 * THICK), radius);
        });
    }

    for flight in talk.flights.iter() {
        let (words, look) = packet_tag(talk, &flight.cargo.packet, shows_ids);
        let tag =
            Text::tag(&words, look).optional_if(matches!(flight.cargo.packet, Packet::Receipts(_)));
        let share = lerp(MARGIN, 1.0 - MARGIN, between(at, flight.left, flight.arrives));
        sketch.label(tag, place_on_wire(layout, flight, share, em));
    }
}

/// Where a packet's tag goes after a share of its trip, with fallbacks to the right and left.
fn place_on_wire(layout: &Layout, flight: &Flight, share: f32, em: f32) -> sketch::Place {
    let at = layout.point_on_wire(flight.from, flight.to, share);
    let mut place = sketch::Place::at(at);
    for aside in (1..=MOST_STEPS).map(|steps| STEP_ASIDE * em * f32::from(steps)) {
        place = place.or(sketch::Place::at(at.right(aside))).or(sketch::Place::at(at.left(aside)));
    }
    place
}

/// The text and style of the tag for a chat message: its first few characters, in its author's
/// colour.
fn message_tag(talk: &Talk, id: MessageId, shows_ids: bool) -> (String, Look) {
    const MAX_QUOTE_LENGTH: usize = 8;
    let message = talk.message(id);
    let prefix = if shows_ids { talk.id_of(id) + ": " } else { String::new() };
    let start: String = message.text.chars().take(MAX_QUOTE_LENGTH).collect();
    let ellipsis = if start.len() < message.text.len() { "…" } else { "" };
    (format!("{prefix}{start}{ellipsis}"), Look::Solid(hue(message.user)))
}

/// The text and style of a packet's tag. It is solid if the packet carries messages.
fn packet_tag(talk: &Talk, packet: &Packet, shows_ids: bool) -> (String, Look) {
    match packet {
        Packet::Send(message) => message_tag(talk, *message, shows_ids),
        Packet::Append(_, entry) | Packet::Deliver { entry, .. } => {
            message_tag(talk, entry.message, shows_ids)
        }
        Packet::Ack(_, entry) => {
            // Without a log, an entry has no position.
            let text = format!("ack {}", super::screens::position(talk, *entry));
            (text.trim_end().into(), Look::Tinted(hue(talk.message(entry.message).user)))
        }
        Packet::Sync(..) if !talk.settings.has_log() => ("connect".into(), Look::Plain),
        Packet::Sync(_, Cursor::Number(number)) => (format!("after #{number}?"), Look::Plain),
        Packet::Sync(_, Cursor::Stamp(stamp)) => {
            (format!("after {}?", seconds(stamp_time(*stamp))), Look::Plain)
        }
        Packet::Page(_, entries, _) => (count(entries.len(), "message"), Look::Solid(Token::Ink)),
        Packet::Receipts(receipts) => match receipts.last() {
            Some(receipt) => (
                format!("{}: {}", USERS[receipt.user], mark_name(receipt.mark)),
                Look::Tinted(hue(receipt.user)),
            ),
            None => (String::new(), Look::Plain),
        },
    }
}
