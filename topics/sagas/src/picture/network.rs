//! Draws the messages of a saga, between the order service above and the three services below.
//!
//! Vertical wires join the order service to each service. In a choreography, arches join the
//! services to each other. A message in flight is a tag on its wire. The past messages of one order
//! stay as thick arrows: its trail.

use super::colour;
use crate::model::books::Outcome;
use crate::model::saga::{Content, Message, Node, STEPS, Saga, Trace};
use crate::words;
use draw::motion::lerp;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, THICK, THIN};
use sketch::{Area, Look, Path, Place, Size, Sketch, Style, Text, WIRE};

// The x positions of the vertical wires, as shares of their service's width.
const COMMAND: f32 = 0.22;
const ANSWER: f32 = 0.56;
const COMPENSATION: f32 = 0.77;
const FIRST_EVENT: f32 = 0.38;
const LAST_EVENT: f32 = 0.68;
const LAST_EVENT_BACK: f32 = 0.14;

/// A wire between two services, in shares of a service's width and of the network's height.
struct Arch {
    leaves: f32,
    arrives: f32,
    top: f32,
}

/// The wire to the next step arches over the wire to the previous one.
const FORWARD: Arch = Arch { leaves: 0.58, arrives: 0.42, top: 0.36 };
const BACK: Arch = Arch { leaves: 0.2, arrives: 0.8, top: 0.7 };

// The positions of tags and labels on a wire, as shares of its length.
const DEPARTURE: f32 = 0.2;
const ARRIVAL: f32 = 0.55;
const HALFWAY: f32 = 0.5;
const NAME: f32 = 0.42;

/// The wire on which a message travels. An orchestrator's compensations have wires of their own.
#[derive(Clone, Copy, PartialEq)]
struct Wire {
    from: Node,
    to: Node,
    is_compensation: bool,
}

impl Wire {
    fn of(Message { from, to, content, .. }: Message) -> Wire {
        let is_compensation = match content {
            Content::Report(outcome) => outcome.answers_undo(),
            Content::Undo => true,
            Content::Do => false,
        };
        Wire { from, to, is_compensation }
    }
}

/// The room between the order service and the three services.
#[derive(Clone, Copy)]
struct Network {
    area: Area,
    is_orchestrated: bool,
    corner: f32,
}

impl Network {
    fn route(self, Wire { from, to, is_compensation }: Wire) -> Path {
        let column = |step: u8| self.area.column(step.into(), STEPS.into());
        match (from, to) {
            (Node::Orders, Node::Step(step)) => {
                let x = if is_compensation {
                    COMPENSATION
                } else if self.is_orchestrated {
                    COMMAND
                } else {
                    FIRST_EVENT
                };
                Path::through([column(step).point(x, 0.0), column(step).point(x, 1.0)])
            }
            (Node::Step(step), Node::Orders) => {
                let x = match (self.is_orchestrated, step) {
                    (true, _) => ANSWER,
                    (false, 0) => LAST_EVENT_BACK,
                    (false, _) => LAST_EVENT,
                };
                Path::through([column(step).point(x, 1.0), column(step).point(x, 0.0)])
            }
            (Node::Step(from), Node::Step(to)) => {
                let Arch { leaves, arrives, top } = if from < to { FORWARD } else { BACK };
                let rise = [column(from).point(leaves, 1.0), column(from).point(leaves, top)];
                let fall = [column(to).point(arrives, top), column(to).point(arrives, 1.0)];
                Path::rounded(&[rise, fall].concat(), self.corner)
            }
            (Node::Orders, Node::Orders) => Path::at(self.area.middle()),
        }
    }
}

/// `travelled` says how far the messages have got in this beat, from 0 to 1.
pub fn draw(sketch: &mut Sketch, area: Area, saga: &Saga, travelled: f32) {
    let network =
        Network { area, is_orchestrated: saga.is_orchestrated(), corner: CARD_CORNER * sketch.em };
    let trail = trail(saga);
    draw_idle_wires(sketch, network);
    for Trace { message, is_lost } in &trail {
        let style = if *is_lost {
            Style::line(Token::Red, THICK).dashed()
        } else if message.content.is_forward() {
            Style::line(colour(message.order), THICK)
        } else {
            Style::line(Token::Ink, THICK)
        };
        sketch.arrow_along(&network.route(Wire::of(*message)), style);
    }

    for message in saga.messages.iter().filter(|message| message.held == 0) {
        sketch.arrow_along(
            &network.route(Wire::of(*message)),
            Style::line(colour(message.order), THICK),
        );
    }

    for message in &saga.messages {
        draw_message(sketch, network, saga, *message, travelled);
    }
    label_trail(sketch, network, saga, &trail);
    if !saga.is_orchestrated() {
        let above_arches = area.column(1, STEPS.into()).top_part(FORWARD.top * area.h);
        sketch.label(
            Text::soft("Events, through a broker").or("Broker"),
            Place::inside(above_arches),
        );
    }
}

/// The past messages of the oldest open order, or else of the latest order.
fn trail(saga: &Saga) -> Vec<Trace> {
    let order = saga.orders.iter().find(|order| order.status.is_open()).or(saga.orders.last());
    let number = order.map(|order| order.number);
    // The saga log already shows the answers that have arrived.
    let is_shown = |trace: &Trace| {
        trace.is_lost || trace.message.to != Node::Orders || !saga.is_orchestrated()
    };
    saga.trail
        .iter()
        .filter(|trace| Some(trace.message.order) == number && is_shown(trace))
        .copied()
        .collect()
}

fn draw_idle_wires(sketch: &mut Sketch, network: Network) {
    let [first, second, third] = [0, 1, 2].map(Node::Step);
    let orders = Node::Orders;
    let wires: &[(Node, Node)] = if network.is_orchestrated {
        &[(orders, first), (orders, second), (orders, third)]
    } else {
        &[(orders, first), (first, second), (second, third), (third, orders)]
    };
    for &(from, to) in wires {
        sketch.arrow_along(
            &network.route(Wire { from, to, is_compensation: false }),
            Style::line(WIRE, THIN),
        );
    }
}

fn draw_message(
    sketch: &mut Sketch,
    network: Network,
    saga: &Saga,
    message: Message,
    travelled: f32,
) {
    let route = network.route(Wire::of(message));
    let colour = colour(message.order);
    let look = if message.held > 0 {
        Look::Ghost(colour)
    } else if message.content.is_forward() {
        Look::Solid(colour)
    } else {
        Look::Tinted(colour)
    };

    // If the tag's position is taken, it tries both ends of the wire, and then the space beside it.
    let share = if message.held > 0 { DEPARTURE } else { lerp(DEPARTURE, ARRIVAL, travelled) };
    let [here, behind, ahead] =
        [share, DEPARTURE, 1.0 - DEPARTURE].map(|share| Place::at(route.point_at(share)));
    let words = if saga.orders.len() > 1 {
        words::message(saga, message)
    } else {
        words::content(saga, message).into()
    };
    let tag = Text::tag(&words, look).or(&message.order.to_string());
    let beside = Place::around(Area::of_disc(route.point_at(share), sketch.space.large));
    sketch.label(tag, here.or(behind).or(ahead).or(beside));
}

/// Says for each wire what it has carried, how often that arrived, and how often it was lost.
fn label_trail(sketch: &mut Sketch, network: Network, saga: &Saga, trail: &[Trace]) {
    for (index, Trace { message, .. }) in trail.iter().enumerate() {
        let wire = Wire::of(*message);
        let is_on_wire = |trace: &&Trace| Wire::of(trace.message) == wire;

        // A wire is labelled once, and not while a message is on it.
        let is_busy = saga.messages.iter().any(|message| Wire::of(*message) == wire);
        let is_labelled = trail.iter().take(index).any(|trace| is_on_wire(&trace));
        if is_busy || is_labelled {
            continue;
        }

        let route = network.route(wire);
        let sent = trail.iter().filter(is_on_wire).count();
        let lost = trail.iter().filter(is_on_wire).filter(|trace| trace.is_lost).count();
        let arrived = sent - lost;

        // A small screen has room to name only some of the messages.
        let is_named_on_phone = if saga.is_orchestrated() {
            wire.is_compensation
        } else {
            message.content == Content::Report(Outcome::Done)
        };
        let is_named = lost == 0 && (sketch.size != Size::Phone || is_named_on_phone);
        let word = if is_named { words::content(saga, *message) } else { "" };
        let times = if arrived > 1 { format!("{arrived}×") } else { String::new() };
        let name = Text::new(format!("{times} {word}").trim()).or(&times);
        let is_arch = wire.from != Node::Orders && wire.to != Node::Orders;
        let place = Place::at(route.point_at(if is_arch { HALFWAY } else { NAME }));
        sketch.label(name.small().on_patch().optional_if(times.is_empty()), place);

        if lost > 0 {
            let tag =
                Text::tag(if arrived > 0 { "retried" } else { "lost" }, Look::Solid(Token::Red));
            let middle = Area::of_disc(route.point_at(HALFWAY), sketch.space.large);
            sketch.label(tag, Place::along(&route).or(Place::around(middle)));
        }
    }
}
