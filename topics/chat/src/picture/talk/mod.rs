//! A conversation: the phones at the top, the servers that hold their connections, the ring and the
//! log.

mod layout;
mod screens;
mod store;
mod traffic;

use super::Extra;
use crate::model::{Cursor, Mark, MessageId, Order};
use crate::world::talk::{self, Client, DETECTION, Place::Server, Talk, stamp_time};
use crate::world::{server_name, server_subject};
use draw::motion::between;
use draw::scene::Token;
use explainer::View;
use explainer::words::{count, seconds};
use layout::{Arrangement, Layout};
use sim::{Micros, SECOND};
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, MEDIUM};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text};

pub fn draw(sketch: &mut Sketch, talk: &Talk, at: Micros, note: Area, stage: Area, view: &View) {
    let layout = Layout::of(sketch, talk, stage, view.parts.has(Extra::Ring));
    let shows_ids = talk.settings.has_ids && view.parts.has(Extra::Ids);
    traffic::draw_wires(sketch, talk, &layout);
    let mut targets = Vec::new();
    for (client, phone) in layout.phones.iter().enumerate() {
        targets.push(screens::draw(sketch, talk, client, *phone, shows_ids));
    }

    draw_servers(sketch, talk, at, &layout);
    if !layout.ring.is_empty() {
        store::draw_ring(sketch, talk, layout.ring, layout.ring_caption);
    }
    let on_way = if talk.settings.has_log() {
        store::draw_log(sketch, talk, &layout, shows_ids, !view.parts.has(Extra::NoCursors))
    } else {
        (layout.arrangement == Arrangement::Pair)
            .then(|| layout.way(Server(0), Server(1)).0.point_at(0.5))
    };
    traffic::draw_packets(sketch, talk, at, &layout, shows_ids);
    let fault = fault(talk);
    if let Some((server, words)) = unnoticed_server_change(talk).filter(|_| fault.is_none()) {
        sketch.label(Text::note(&[&server_name(server), words].concat()), Place::inside(note));
    } else if let Some((client, words)) = fault.or_else(|| activity(talk)) {
        sketch.note(
            note,
            Text::note(&words),
            on_way
                .filter(|_| latest_message(talk).is_some_and(|it| it.1 == words))
                .unwrap_or(targets[client]),
        );
    }
}

fn draw_servers(sketch: &mut Sketch, talk: &Talk, at: Micros, layout: &Layout) {
    let em = sketch.em;
    for (index, (server, rack)) in talk.servers.iter().zip(layout.racks.iter().copied()).enumerate()
    {
        let name = server_name(index);
        sketch.hit_area(rack, server_subject(index), &name);
        sketch.rect(rack, CELL_CORNER * em, Style::filled(Token::Card));
        sketch.server(rack, if server.crashed.is_some() { Look::Down } else { Look::Plain });
        let mut name = Text::name(&name).or(&(index + 1).to_string()).small();
        if talk.settings.order_in_use() == Order::Clock && server.crashed.is_none() {
            let time = seconds(talk.clock(index, at));
            let ink =
                if talk.clock(index, at) < talk.clock(0, at) { Token::Red } else { Token::Ink };
            name = Text::name(&format!("clock: {time}")).or(&time).small().ink(ink);
            if layout.arrangement == Arrangement::Pair {
                let side = index as f32;
                let beside = Area::between(
                    layout.phones[index].in_row(rack).point(side, 0.0),
                    rack.point(side, 1.0),
                );
                draw_clock(
                    sketch,
                    beside.middle(),
                    0.4 * beside.shorter_side(),
                    talk.clock(index, at),
                    ink,
                );
            }
        }

        let place = match layout.arrangement {
            Arrangement::Pair => Place::below(rack),
            Arrangement::Rows => Place::right_of(rack).within(layout.room_for_names),
        };
        sketch.label(name, place);
        if let Some(since) = server.crashed.filter(|since| at < since + DETECTION) {
            let radius = BADGE_RADIUS * em;
            let left = 1.0 - between(at, since, since + DETECTION);
            sketch.timer_ring(
                rack.left_middle().left(radius + sketch.space.small),
                radius,
                left,
                Token::Red,
            );
        }
    }
}

fn draw_clock(sketch: &mut Sketch, centre: Point, radius: f32, time: Micros, ink: Token) {
    const TURN: Micros = 8 * SECOND;
    let hand = centre.on_circle(0.75 * radius, (time % TURN) as f32 / TURN as f32);
    sketch.circle(centre, radius, Style::line(ink, MEDIUM));
    sketch.path(&Path::through([centre.up(radius / 2.0), centre, hand]), Style::line(ink, MEDIUM));
}

/// The server that the user has last crashed or restarted, if an offline device would otherwise
/// keep the note.
fn unnoticed_server_change(talk: &Talk) -> Option<(usize, &'static str)> {
    let Some(Server(server)) = talk.acted_on else { return None };
    if talk.clients.iter().all(|client| client.has_signal) {
        return None;
    }
    Some((
        server,
        if talk.servers[server].crashed.is_some() { " has crashed." } else { " runs again." },
    ))
}

/// The first device about which there is something to say, and the sentence.
fn first_remark(talk: &Talk, say: &dyn Fn(&Client) -> Option<String>) -> Option<(usize, String)> {
    // Recipients come first, because a fault shows best on their screens.
    let mut order = (1..talk.clients.len()).chain([0]);
    order.find_map(|index| {
        Some((index, format!("{} {}", talk.clients[index].name, say(&talk.clients[index])?)))
    })
}

/// A device whose screen is wrong, and what is wrong with it.
fn fault(talk: &Talk) -> Option<(usize, String)> {
    let first = |say: &dyn Fn(&Client) -> Option<String>| first_remark(talk, say);
    let quoted = |message: MessageId| talk.quoted(message);
    first(&|it| {
        let what = if let [message] = it.missing[..] {
            quoted(message)
        } else {
            count(it.missing.len(), "message")
        };
        let is_skipped = |message: &MessageId| {
            let mut copies = talk.log.entries().iter().filter(|entry| entry.message == *message);
            copies.any(
                |entry| matches!(it.device.cursor(), Cursor::Stamp(cursor) if entry.stamp < cursor),
            )
        };

        let why = if it.missing.iter().all(is_skipped) {
            ", sorted in before the cursor."
        } else {
            ", and does not know it."
        };
        (!it.missing.is_empty()).then(|| format!("lacks {what}{why}"))
    })
    .or_else(|| {
        first(&|it| talk.shown_twice(it).map(|message| format!("shows {} twice.", quoted(message))))
    })
    .or_else(|| {
        first(&|it| {
            let (answer, question) = talk.early_answer(it)?;
            Some(format!("shows the answer {} above {}.", quoted(answer), quoted(question)))
        })
    })
    .or_else(|| {
        first(&|it| {
            let (upper, lower, other) = talk.disagreement(it)?;
            Some(format!("has {} first, but {other} has {} first.", quoted(upper), quoted(lower)))
        })
    })
}

/// The device at which the most notable thing happens, and what it is. That of the user's action
/// comes first.
fn activity(talk: &Talk) -> Option<(usize, String)> {
    let offline = |it: &Client| (!it.has_signal).then(|| while_offline(talk, it));
    let detached = |it: &Client| (!it.is_attached).then(|| while_detached(talk, it));
    let waiting = |it: &Client| {
        Some(format!("keeps {} until its ack comes.", talk.quoted(*it.device.outbox().first()?)))
    };
    if let Some(talk::Place::Client(index)) = talk.acted_on
        && let Some(client) = talk.clients.get(index)
        && let Some(words) =
            offline(client).or_else(|| detached(client)).or_else(|| waiting(client))
    {
        return Some((index, format!("{} {words}", client.name)));
    }

    first_remark(talk, &offline)
        .or_else(|| first_remark(talk, &detached))
        .or_else(|| first_remark(talk, &waiting))
        .or_else(|| {
            let index = (0..talk.clients.len()).find(|client| talk.is_catching_up(*client))?;
            Some((
                index,
                format!("{} asks for everything after its cursor.", talk.clients[index].name),
            ))
        })
        .or_else(|| latest_message(talk))
}

fn while_offline(talk: &Talk, client: &Client) -> String {
    match (client.device.outbox().first(), client.device.cursor()) {
        (Some(message), _) => format!("is offline, and has no ack for {}.", talk.quoted(*message)),
        (None, Cursor::Number(number)) if talk.settings.has_log() => {
            format!("is offline. Its cursor stays at {number}.")
        }
        (None, Cursor::Stamp(stamp)) if stamp > 0 && talk.settings.has_log() => {
            format!("is offline. Its cursor stays at {}.", seconds(stamp_time(stamp)))
        }
        _ => "is offline.".into(),
    }
}

fn while_detached(talk: &Talk, client: &Client) -> String {
    match talk.servers[client.server].crashed {
        Some(_) => format!("has lost server {}, which is still on the ring.", client.server + 1),
        None => format!("connects to server {}.", client.server + 1),
    }
}

fn latest_message(talk: &Talk) -> Option<(usize, String)> {
    if let Some((index, fetched)) = talk.last_fetch.filter(|(_, fetched)| *fetched > 0) {
        return Some((
            index,
            format!(
                "{} has fetched {} from the log.",
                talk.clients[index].name,
                count(fetched, "message")
            ),
        ));
    }

    let message = talk.messages.len().checked_sub(1)? as MessageId;
    let index = talk.clients.iter().position(|client| client.user == talk.message(message).user)?;
    let client = &talk.clients[index];
    let tries = talk.message(message).tries;
    let meaning = match talk.mark(client, message) {
        _ if tries > 1 && talk.recognised.contains(&message) => {
            &format!("took {tries} attempts, and is stored once")
        }
        _ if talk.settings.order_in_use() == Order::Clock => {
            return Some((index, "Each phone sorts by the servers’ timestamps.".into()));
        }
        Mark::Delivered if !talk.settings.has_log() => "is passed on through open connections",
        Mark::Waiting | Mark::Sent => "is sent: a server has accepted it",
        Mark::Delivered => "is delivered: every recipient has it",
        Mark::Read => "is read: every recipient has seen it",
    };
    (client.device.copies(message) > 0)
        .then(|| (index, format!("{} {meaning}.", talk.quoted(message))))
}
