//! Connections, and the packets on them.

use super::layout::Layout;
use crate::model::Cursor;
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
    for (from, to, message) in &talk.trail {
        let colour = message.map_or(Token::Ink, |message| hue(talk.message(message).user));
        sketch.path(
            &layout.way(*from, *to).0,
            Style::line(Ink::with_alpha(colour, TRAIL_ALPHA), TRAIL_WIDTH * sketch.em),
        );
    }

    for lost in &talk.losses {
        sketch.path(&layout.way(lost.from, lost.to).0, Style::line(WIRE, THIN).dashed());
    }
    for server in 0..layout.racks.len() {
        let is_down = |server: usize| talk.servers[server].crashed.is_some();
        for other in
            (server + 1..layout.racks.len()).filter(|other| !is_down(server) && !is_down(*other))
        {
            let way = layout.way(Place::Server(server), Place::Server(other)).0;
            sketch.path(&way, Style::line(SERVER_WIRE, HAIRLINE));
        }
        if talk.settings.has_log() && !is_down(server) {
            sketch.wire(&layout.way(Place::Server(server), Place::Log).0);
        }
    }

    for (index, client) in talk.clients.iter().enumerate() {
        let style = if client.is_connected() {
            Style::line(hue(client.user), THICK)
        } else {
            Style::line(WIRE, THIN).dashed()
        };
        let way = layout.way(Place::Client(index), Place::Server(client.server)).0;
        sketch.path(&way, style);
        if client.is_connected()
            && client.missing.is_empty()
            && !talk.settings.has_log()
            && layout.racks.len() == 2
        {
            sketch.label(
                Text::soft("WebSocket").optional(),
                sketch::Place::right_of(way.point_at(0.5).right(sketch.space.medium)),
            );
        }
    }

    for flight in talk.flights.iter() {
        if let (_, Look::Solid(colour)) = content(talk, &flight.cargo.packet, false) {
            sketch.path(&layout.way(flight.from, flight.to).0, Style::line(colour, MEDIUM));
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
    for (index, client) in talk.clients.iter().enumerate() {
        if !client.missing.is_empty() && talk.losses.is_empty() && !talk.settings.has_log() {
            let at =
                layout.way(Place::Client(index), Place::Server(client.server)).0.point_at(LOST_AT);
            sketch.failure_badge(at, BADGE_RADIUS * em);
            sketch.label(
                Text::name("lost here").ink(Token::Red).optional(),
                sketch::Place::left_of(at.left(em)),
            );
        }
    }

    for lost in &talk.losses {
        let (words, _) = content(talk, &lost.cargo.packet, shows_ids);
        let tag = Text::tag(&words, Look::Ghost(Token::Red));
        sketch.label_then(tag, place_on_way(layout, lost, LOST_AT, em), |sketch, pill| {
            let Some(pill) = pill else { return };
            let radius = BADGE_RADIUS * sketch.em;
            sketch.failure_badge(pill.left_middle().left(radius + 2.0 * THICK), radius);
        });
    }

    for flight in talk.flights.iter() {
        let (words, look) = content(talk, &flight.cargo.packet, shows_ids);
        let tag =
            Text::tag(&words, look).optional_if(matches!(flight.cargo.packet, Packet::Receipts(_)));
        let share = lerp(MARGIN, 1.0 - MARGIN, between(at, flight.left, flight.arrives));
        sketch.label(tag, place_on_way(layout, flight, share, em));
    }
}

/// The place after a share of a packet's way, and the places beside it.
fn place_on_way(layout: &Layout, flight: &Flight, share: f32, em: f32) -> sketch::Place {
    let (way, is_backwards) = layout.way(flight.from, flight.to);
    let at = way.point_at(if is_backwards { 1.0 - share } else { share });
    let mut place = sketch::Place::at(at);
    for aside in (1..=MOST_STEPS).map(|steps| STEP_ASIDE * em * f32::from(steps)) {
        place = place.or(sketch::Place::at(at.right(aside))).or(sketch::Place::at(at.left(aside)));
    }
    place
}

fn content(talk: &Talk, packet: &Packet, shows_ids: bool) -> (String, Look) {
    const LONGEST: usize = 8;
    let colour = |message| hue(talk.message(message).user);
    let text = |message| {
        let text = &talk.message(message).text;
        let start: String = text.chars().take(LONGEST).collect();
        let id = if shows_ids { talk.id_of(message) + ": " } else { String::new() };
        (
            [id.as_str(), &start, if start.len() < text.len() { "…" } else { "" }].concat(),
            Look::Solid(colour(message)),
        )
    };
    match packet {
        Packet::Send(message) => text(*message),
        Packet::Append(_, entry) | Packet::Deliver { entry, .. } => text(entry.message),
        Packet::Ack(_, entry) => (
            format!("ack {}", super::screens::position(talk, *entry)).trim_end().into(),
            Look::Tinted(colour(entry.message)),
        ),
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
