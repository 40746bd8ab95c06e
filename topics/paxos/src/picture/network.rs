//! The wires, what has passed along them, and the messages that are on them now.

use super::layout::{Flow, Layout};
use super::proposers::Bid;
use crate::names;
use crate::settings::Action;
use crate::world::{DOCKING, Flight, World};
use draw::motion::between;
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{DOT_RADIUS, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text, faded};

/// How waiting messages are drawn.
#[derive(Clone, Copy, PartialEq)]
pub enum Waiting {
    Hidden,
    Shown,
    Handles,
}

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, layout: &Layout, waiting: Waiting) {
    let config = world.config();
    let shown = || world.flights.iter().filter(|it| waiting != Waiting::Hidden || !it.is_waiting());
    // Where two proposers share a lane, their wires would run under each other's waiting messages.
    let is_shared =
        |proposer| layout.flow != Flow::BesideTable && config.proposers > 2 && proposer != 1;
    for proposer in 0..config.proposers {
        let bid = Bid::of(world, proposer);
        for acceptor in 0..config.acceptors {
            match shown().find(|it| {
                (config.owner(it.message.ballot), it.message.acceptor) == (proposer, acceptor)
            }) {
                Some(flight)
                    if flight.is_waiting()
                        && (layout.flow == Flow::Down || is_shared(proposer)) =>
                {
                    let dock = layout.dock(proposer, acceptor).middle();
                    let disk = layout.disk(acceptor).edge_towards(dock, 0.0);
                    let dock = if layout.flow == Flow::Down { dock } else { disk.left(sketch.em) };
                    if flight.message.is_request() {
                        sketch.arrow(dock, disk, Style::line(Token::Soft, THIN));
                    }
                }
                Some(flight) if flight.lost.is_some_and(|lost| lost <= at) => {
                    let wire = layout.wire(proposer, acceptor, flight.message.is_request());
                    let first_half = (0..=10u8).map(|step| wire.point_at(f32::from(step) / 20.0));
                    sketch.path(
                        &Path::through(first_half),
                        Style::line(names::proposer_colour(proposer), THIN).dashed(),
                    );
                }
                Some(flight) => {
                    let wire = layout.wire(proposer, acceptor, flight.message.is_request());
                    sketch.arrow_along(
                        &wire,
                        Style::line(faded(names::proposer_colour(proposer)), THIN),
                    );
                }
                None if is_shared(proposer) && shown().any(|it| it.is_waiting()) => {}
                None => draw_trail(sketch, layout, &bid, proposer, acceptor),
            }
        }
    }
    for flight in shown() {
        draw_flight(sketch, world, at, layout, flight, waiting);
    }
}

/// The exchange on a wire that matters most: a refusal, a report, a vote or a promise.
fn draw_trail(sketch: &mut Sketch, layout: &Layout, bid: &Bid, proposer: u8, acceptor: u8) {
    let style = Style::line(names::proposer_colour(proposer), MEDIUM);
    let back = layout.wire(proposer, acceptor, false);
    let middle = back.point_at(0.5);
    if layout.flow == Flow::BesideTable {
        sketch.path(&back, Style::line(Token::Line, THIN));
    } else if bid.refused.has(acceptor) {
        sketch.arrow_along(&back, Style::line(Token::Red, MEDIUM).dashed());
        sketch.message(middle, "no", Look::Tinted(Token::Red));
    } else if let Some((_, value)) = bid.report.filter(|(from, _)| *from == acceptor) {
        let colour = names::value_colour(value);
        sketch.arrow_along(&back, Style::line(colour, THICK + THIN));
        let words = Text::tag(&format!("I voted {}", names::value(value)), Look::Tinted(colour));
        if layout.flow == Flow::Across {
            sketch.label(words.optional(), Place::at(middle));
        }
    } else if bid.voters.has(acceptor) {
        sketch.arrow_along(&layout.wire(proposer, acceptor, true), style);
    } else if bid.promised.has(acceptor) {
        sketch.arrow_along(&back, style);
    }
}

/// Where a held message waits: in front of its acceptor, in a stack with the others on that side.
fn waiting_place(sketch: &Sketch, world: &World, layout: &Layout, flight: &Flight) -> Point {
    let dock =
        |it: &Flight| layout.dock(world.config().owner(it.message.ballot), it.message.acceptor);
    let room = dock(flight);
    let stack = || world.flights.iter().filter(|it| it.dock.is_some() && dock(it) == room);
    let count = stack().count();
    let rank = stack().filter(|it| it.dock < flight.dock).count();
    room.flattened_to(count as f32 * (PILL_HEIGHT * sketch.em + sketch.space.small))
        .row(rank, count)
        .middle()
}

fn draw_flight(
    sketch: &mut Sketch,
    world: &World,
    at: Micros,
    layout: &Layout,
    flight: &Flight,
    waiting: Waiting,
) {
    let message = &flight.message;
    let owner = world.config().owner(message.ballot);
    let colour = names::proposer_colour(owner);
    let has_handles = waiting == Waiting::Handles && flight.is_waiting();
    let words = names::message(message, world.is_plain());
    let (look, words) = match message.is_request() {
        _ if flight.lost.is_some_and(|lost| lost <= at) => (Look::Ghost(colour), "lost"),
        true => (Look::Solid(colour), words.as_str()),
        false => (Look::Tinted(colour), words.as_str()),
    };
    let wire = layout.wire(owner, message.acceptor, message.is_request());
    let at = flight.lost.map_or(at, |lost| lost.min(at));
    let progress = flight.leg.map_or(0.0, |(leaves, arrives)| between(at, leaves, arrives));
    let mut place = wire.point_at(progress);
    if flight.dock.is_some() {
        let docking = between(at, flight.sent, flight.sent + DOCKING);
        place = wire
            .point_at(0.0)
            .along(waiting_place(sketch, world, layout, flight), docking)
            .along(wire.point_at(1.0), progress);
    }
    // A pill stays in its lane, and on a phone also in front of its acceptor.
    let room = if layout.flow == Flow::Down {
        layout.dock(owner, message.acceptor)
    } else {
        layout.seat(owner).lane
    };
    let room = if flight.is_waiting() { room } else { room.inset(sketch.em) };
    let shift = if has_handles { sketch.em / 2.0 } else { 0.0 };
    let place =
        sketch.area_of(&Text::tag(words, look), place).moved_into(room).middle().left(shift);
    let place = if look == Look::Ghost(colour) { wire.point_at(0.5) } else { place };
    let id = flight.id;
    let name = names::addressed(message, world.is_plain());
    // On a phone, the first of the passing messages speaks for all.
    if layout.flow == Flow::Down && flight.dock.is_none() && message.acceptor != 0 {
        let envelope = Area::around(wire.point_at(progress), PILL_HEIGHT * sketch.em, sketch.em)
            .moved_into(layout.seat(owner).lane.inset(sketch.space.large));
        sketch.hit_area(envelope, names::message_subject(id), &name);
        return sketch.envelope(envelope, look, "");
    }
    sketch.message_then(place, words, look, move |sketch, pill| {
        sketch.hit_area(pill, names::message_subject(id), &name);
        if has_handles {
            if pill.w > sketch.em {
                draw_drop_button(sketch, pill, &name, id);
            }
            sketch.handle(
                pill.inset(sketch.space.small),
                &format!("Deliver {name}"),
                &Action::Deliver(id),
            );
        }
    });
}

fn draw_drop_button(sketch: &mut Sketch, pill: Area, name: &str, id: u32) {
    let arm = DOT_RADIUS * sketch.em;
    let centre = pill.right_middle().right(sketch.em / 3.0 + arm);
    sketch.circle(centre, 2.0 * arm, Style::filled(Token::Card));
    sketch.path(&Path::default().with_cross(centre, arm), Style::line(Token::Soft, MEDIUM));
    sketch.handle(Area::of_disc(centre, arm), &format!("Drop {name}"), &Action::Drop(id));
}
