//! Three phones with their chats, the pipes to their two servers, and a broker between those.

use super::{progress, signs};
use crate::model::Ms;
use crate::model::relay::{Broker, HOP, Journey};
use crate::stage::relay::{Room, subject};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track};

/// How the broker, the servers, the WebSockets and the phones share the height.
const ROW_WEIGHTS: [f32; 4] = [2.6, 2.1, 1.3, 4.6];
const BROKER_WIDTH: Em = Em(5.6);
const BROKER_HEIGHT: Em = Em(3.8);
const PHONE_WIDTH: Em = Em(7.6);
const PIPE: Em = Em(1.0);
const SHOWN_MESSAGES: usize = 3;
const CHAT: [&str; 4] = ["Goal!", "Offside?", "It counts", "Hooray!"];
const MESSAGE: Look = Look::Solid(Token::Blue);

pub fn draw(sketch: &mut Sketch, room: &Room, now: Ms) {
    let em = sketch.em;
    let [note, stage] = sketch.stage().rows(em, [sketch.note_row(1), Track::rest()]);
    let [top, servers, sockets, phones] = ROW_WEIGHTS.map(Track::share);
    let [top, servers, sockets, phones] =
        stage.rows(0.0, [top.only_if(room.broker.is_some()), servers, sockets, phones]);
    let [ann, bob, cem] = [0, 1, 2]
        .map(|index| phones.column(index, 3).narrowed_to((PHONE_WIDTH * em).min(phones.w / 4.0)));
    let [first, second] = [ann.union(bob), cem]
        .map(|clients| clients.in_row(servers).narrowed_to(servers.h.min(stage.w / 6.0)));
    let broker =
        first.union(second).in_row(top).narrowed_to(BROKER_WIDTH * em).top_part(BROKER_HEIGHT * em);

    let rising = |from: Point, to: Point| Path::rounded(&[from, Point { y: to.y, ..from }, to], em);
    let falling =
        |from: Point, to: Point| Path::rounded(&[from, Point { y: from.y, ..to }, to], em);
    // Ann to server 1, server 1 to Bob, server 2 to Cem, server 1 to the broker, and the broker to
    // server 2. `draw_traffic` relies on this order.
    let routes = [
        rising(ann.top_middle(), first.left_middle()),
        falling(first.right_middle(), bob.top_middle()),
        Path::through([second.bottom_middle(), cem.top_middle()]),
        rising(first.top_middle(), broker.left_middle()),
        falling(broker.right_middle(), second.top_middle()),
    ];
    let journeys = room.journeys(now);

    draw_traffic(sketch, room, &routes, &journeys, now);
    sketch.label(
        Text::soft("WebSocket").ink(Token::Green),
        Place::left_of(cem.in_row(sockets).narrowed_to(PIPE * em + MEDIUM)),
    );
    if let Some(kind) = room.broker {
        let published = journeys.iter().filter(|journey| journey.published() <= now).count();
        draw_broker(sketch, broker, kind, published);
        for (words, server) in [("publish", first), ("deliver", second)] {
            sketch.label(
                Text::soft(words),
                Place::above(server.in_row(broker).flattened_to(PIPE * em)),
            );
        }
    }

    draw_server(sketch, first, 1, Place::below(first));
    draw_server(sketch, second, 2, Place::left_of(second));
    draw_chat(sketch, ann, "Ann", &journeys, &|_| Some(Look::Tinted(Token::Blue)));
    draw_chat(sketch, bob, "Bob", &journeys, &|journey| {
        (journey.published() <= now).then_some(MESSAGE)
    });
    draw_chat(sketch, cem, "Cem", &journeys, &|journey| {
        if journey.is_relayed(now) {
            Some(MESSAGE)
        } else if journey.is_missed(now) {
            Some(Look::Ghost(Token::Red))
        } else {
            None
        }
    });
    if let Some(words) = note_words(room, &journeys, now) {
        sketch.note(
            note,
            Text::note(words),
            if room.broker.is_some() { broker } else { second }.top_middle(),
        );
    }
}

/// The pipes and the messages in them. The latest message leaves a trail.
fn draw_traffic(
    sketch: &mut Sketch,
    room: &Room,
    routes: &[Path; 5],
    journeys: &[Journey],
    now: Ms,
) {
    let subscription = if room.is_cut(now) { Token::Red } else { Token::Orange };
    let colours = [Token::Green, Token::Green, Token::Green, Token::Orange, subscription];
    for (route, colour) in routes.iter().zip(colours) {
        let is_websocket = colour == Token::Green;
        if is_websocket || room.broker.is_some() {
            signs::pipes(sketch, &[(route, PIPE * sketch.em)], colour);
        }
    }

    for (number, journey) in (1..).zip(journeys) {
        let passed_on = Some(journey.sent + HOP);
        // When the message enters each of the routes, if it does.
        let departures = [
            Some(journey.sent),
            passed_on,
            journey.forwarded.map(|at| at + HOP),
            room.broker.and(passed_on),
            journey.forwarded,
        ];
        for (route, left) in routes.iter().zip(departures) {
            let Some(left) = left.filter(|left| *left <= now) else { continue };
            if now < left + HOP {
                sketch.message(
                    route.point_at(progress(now, left, left + HOP)),
                    &number.to_string(),
                    MESSAGE,
                );
            } else if number == journeys.len() {
                sketch.arrow_along(route, Style::line(Token::Blue, MEDIUM));
            }
        }
    }

    if room.is_cut(now) && room.broker.is_some() {
        sketch.failure_badge(routes[4].point_at(0.8), PIPE * sketch.em);
    }
}

/// Pub/sub is a radio mast, and a stream shows the messages that it keeps.
fn draw_broker(sketch: &mut Sketch, area: Area, kind: Broker, published: usize) {
    let (title, body) = area.inset(sketch.space.small).split_top(LINE_HEIGHT * sketch.em);
    sketch.rect(
        area,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Card).outlined(Token::Orange, MEDIUM),
    );
    sketch.label(Text::name("Broker"), Place::inside(title));
    if kind == Broker::Stream {
        let latest = published.saturating_sub(SHOWN_MESSAGES) + 1..=published;
        for (cell, number) in body.grid(SHOWN_MESSAGES, 1, sketch.space.tiny).cells().zip(latest) {
            sketch.labelled_bar(
                cell,
                Look::Tinted(Token::Blue),
                Text::name(&number.to_string()).small().optional(),
            );
        }
        return;
    }

    sketch.circle(body.middle(), body.h / 8.0, Style::filled(Token::Orange));
    for (share, turn) in [(0.35, 0.15), (0.6, 0.15), (0.35, 0.65), (0.6, 0.65)] {
        let wave =
            Path::default().arc(Area::of_disc(body.middle(), share * body.h), turn, turn + 0.2);
        sketch.path(&wave, Style::line(Token::Orange, MEDIUM));
    }
}

fn draw_server(sketch: &mut Sketch, area: Area, number: u32, place: Place) {
    let name = format!("Server {number}");
    sketch.hit_area(area, subject(number), &name);
    sketch.rect(area, 0.0, Style::filled(Token::Card));
    sketch.server(area, Look::Plain);
    sketch.label(Text::name(&name).small(), place);
}

/// A phone with the latest messages. A message is left out if `look_of` gives it no look.
fn draw_chat(
    sketch: &mut Sketch,
    area: Area,
    name: &str,
    journeys: &[Journey],
    look_of: &dyn Fn(Journey) -> Option<Look>,
) {
    let screen = sketch.phone(area, Token::Ink).padded(sketch.space.small, 0.0);
    let rows = screen.grid(1, SHOWN_MESSAGES + 1, sketch.space.tiny);
    let (face, title) = rows.cell(0).split_left(screen.w / 2.5);
    sketch.person(face.middle(), LINE_HEIGHT * sketch.em, Token::Soft);
    sketch.label(Text::name(name), Place::left_in(title));
    let latest = journeys
        .iter()
        .zip(CHAT.iter().cycle())
        .skip(journeys.len().saturating_sub(SHOWN_MESSAGES));
    for (row, (journey, words)) in rows.cells().skip(1).zip(latest) {
        if let Some(look) = look_of(*journey) {
            let words = if matches!(look, Look::Ghost(_)) { "missing" } else { words };
            sketch.pill(
                row.flattened_to(PILL_HEIGHT * sketch.em + sketch.space.medium),
                look,
                Text::new(words).small(),
            );
        }
    }
}

fn note_words(room: &Room, journeys: &[Journey], now: Ms) -> Option<&'static str> {
    if room.is_cut(now) {
        Some("Server 2 is cut off from the broker.")
    } else if journeys.iter().any(|journey| journey.is_missed(now)) {
        Some(if room.broker.is_some() {
            room.reason_for_miss()
        } else {
            "Ann’s message never gets here."
        })
    } else {
        journeys
            .iter()
            .any(|journey| journey.is_relayed(now))
            .then_some("The broker tells the other server.")
    }
}
