//! Draws the wires between proposers and acceptors, and the messages on them.
//!
//! A message is a labelled pill that travels along its wire, or waits in a queue in front of its
//! acceptor. A wire without a message shows the result of the proposer's latest attempt there.

use super::attempt::Attempt;
use super::layout::{Arrangement, Layout, OPPOSITE_PROPOSER};
use crate::model::{AcceptorId, ProposerId};
use crate::names;
use crate::settings::Action;
use crate::subjects::SubjectKind;
use crate::world::{Flight, TIME_TO_QUEUE, World};
use draw::motion::between;
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{DOT_RADIUS, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text, faded};

/// How the messages that wait in a queue are drawn.
#[derive(Clone, Copy, PartialEq)]
pub enum WaitingMessages {
    Hidden,
    Shown,
    /// Shown as buttons that deliver them, each with a cross that drops it.
    Clickable,
}

/// What all functions of this file need to know.
struct NetworkView<'a> {
    world: &'a World,
    at: Micros,
    layout: &'a Layout,
    waiting: WaitingMessages,
}

pub fn draw(
    sketch: &mut Sketch,
    world: &World,
    at: Micros,
    layout: &Layout,
    waiting: WaitingMessages,
) {
    let view = NetworkView { world, at, layout, waiting };
    for proposer in 0..world.config().proposers {
        view.draw_wires(sketch, proposer);
    }
    for flight in view.visible_flights() {
        view.draw_message(sketch, flight);
    }
}

impl NetworkView<'_> {
    fn visible_flights(&self) -> impl Iterator<Item = &Flight> {
        let shows_waiting = self.waiting != WaitingMessages::Hidden;
        self.world.flights.iter().filter(move |flight| shows_waiting || !flight.is_waiting())
    }

    fn is_vertical(&self) -> bool {
        self.layout.arrangement == Arrangement::Vertical
    }

    /// Whether this is P1 or P3, and both use the same side of the acceptors. Their wires would
    /// then run under each other's waiting messages.
    fn shares_lane(&self, proposer: ProposerId) -> bool {
        self.layout.arrangement != Arrangement::BesideTable
            && self.world.config().proposers > 2
            && proposer != OPPOSITE_PROPOSER
    }

    fn proposer_of(&self, flight: &Flight) -> ProposerId {
        self.world.config().owner(flight.message.ballot)
    }

    /// The path of a message from its sender to its receiver.
    fn wire_of(&self, flight: &Flight) -> Path {
        let proposer = self.proposer_of(flight);
        if flight.message.is_request() {
            self.layout.request_wire(proposer, flight.message.acceptor)
        } else {
            self.layout.answer_wire(proposer, flight.message.acceptor)
        }
    }

    fn queue_of(&self, flight: &Flight) -> Area {
        self.layout.queue(self.proposer_of(flight), flight.message.acceptor)
    }

    fn draw_wires(&self, sketch: &mut Sketch, proposer: ProposerId) {
        let attempt = Attempt::of(self.world, proposer);
        let hides_idle_wires =
            self.shares_lane(proposer) && self.visible_flights().any(Flight::is_waiting);
        for acceptor in 0..self.world.config().acceptors {
            let on_wire = self.visible_flights().find(|flight| {
                self.proposer_of(flight) == proposer && flight.message.acceptor == acceptor
            });
            if let Some(flight) = on_wire {
                self.draw_busy_wire(sketch, flight);
            } else if !hides_idle_wires {
                self.draw_idle_wire(sketch, &attempt, proposer, acceptor);
            }
        }
    }

    fn draw_busy_wire(&self, sketch: &mut Sketch, flight: &Flight) {
        let proposer = self.proposer_of(flight);
        let colour = names::proposer_colour(proposer);
        let is_crowded = self.is_vertical() || self.shares_lane(proposer);
        if flight.is_waiting() && is_crowded {
            if flight.message.is_request() {
                self.draw_arrow_from_queue(sketch, flight);
            }
        } else if flight.is_lost_by(self.at) {
            let wire = self.wire_of(flight);
            let first_half = (0..=10u8).map(|step| wire.point_at(f32::from(step) / 20.0));
            sketch.path(&Path::through(first_half), Style::line(colour, THIN).dashed());
        } else {
            sketch.arrow_along(&self.wire_of(flight), Style::line(faded(colour), THIN));
        }
    }

    /// A short arrow from a waiting request to its acceptor, where a whole wire has no room.
    fn draw_arrow_from_queue(&self, sketch: &mut Sketch, flight: &Flight) {
        let queue = self.queue_of(flight).middle();
        let tip = self.layout.disk(flight.message.acceptor).edge_towards(queue, 0.0);
        let tail = if self.is_vertical() { queue } else { tip.left(sketch.em) };
        sketch.arrow(tail, tip, Style::line(Token::Soft, THIN));
    }

    /// Shows the most important thing that has passed along a wire: a refusal, the report of an
    /// earlier vote, a vote, or a promise. A table shows these itself.
    fn draw_idle_wire(
        &self,
        sketch: &mut Sketch,
        attempt: &Attempt,
        proposer: ProposerId,
        acceptor: AcceptorId,
    ) {
        let layout = self.layout;
        let style = Style::line(names::proposer_colour(proposer), MEDIUM);
        let answer_wire = layout.answer_wire(proposer, acceptor);
        let middle = answer_wire.point_at(0.5);

        if layout.arrangement == Arrangement::BesideTable {
            sketch.path(&answer_wire, Style::line(Token::Line, THIN));
        } else if attempt.refused.contains(acceptor) {
            sketch.arrow_along(&answer_wire, Style::line(Token::Red, MEDIUM).dashed());
            sketch.message(middle, "no", Look::Tinted(Token::Red));
        } else if let Some(report) = attempt.report
            && report.acceptor == acceptor
        {
            let colour = names::value_colour(report.value);
            sketch.arrow_along(&answer_wire, Style::line(colour, THICK + THIN));
            if layout.arrangement == Arrangement::Horizontal {
                let label = format!("I voted {}", names::value(report.value));
                sketch.label(Text::tag(&label, Look::Tinted(colour)).optional(), Place::at(middle));
            }
        } else if attempt.voters.contains(acceptor) {
            sketch.arrow_along(&layout.request_wire(proposer, acceptor), style);
        } else if attempt.promised.contains(acceptor) {
            sketch.arrow_along(&answer_wire, style);
        }
    }

    fn draw_message(&self, sketch: &mut Sketch, flight: &Flight) {
        let Flight { id, message, .. } = *flight;
        let proposer = self.proposer_of(flight);
        let colour = names::proposer_colour(proposer);
        let is_lost = flight.is_lost_by(self.at);
        let look = if is_lost {
            Look::Ghost(colour)
        } else if message.is_request() {
            Look::Solid(colour)
        } else {
            Look::Tinted(colour)
        };
        let subject = SubjectKind::Message.subject(id);
        let name = names::message_with_acceptor(self.world, &message);
        let wire = self.wire_of(flight);

        // A narrow picture has room to label only the travelling messages of the first acceptor.
        // The others are envelopes.
        if self.is_vertical() && flight.queue_position.is_none() && message.acceptor != 0 {
            let position = wire.point_at(self.progress(flight));
            let room = self.layout.proposer(proposer).lane.inset(sketch.space.large);
            let envelope =
                Area::around(position, PILL_HEIGHT * sketch.em, sketch.em).moved_into(room);
            sketch.hit_area(envelope, subject, &name);
            sketch.envelope(envelope, look, "");
            return;
        }

        let label = if is_lost { "lost".into() } else { names::message(self.world, &message) };
        let position = if is_lost {
            wire.point_at(0.5)
        } else {
            self.pill_position(sketch, flight, &wire, &Text::tag(&label, look))
        };
        let is_clickable = self.is_clickable(flight);
        sketch.message_then(position, &label, look, move |sketch, pill| {
            sketch.hit_area(pill, subject, &name);
            if is_clickable {
                draw_buttons(sketch, pill, &name, id);
            }
        });
    }

    fn is_clickable(&self, flight: &Flight) -> bool {
        self.waiting == WaitingMessages::Clickable && flight.is_waiting()
    }

    /// How much of its trip a message has made, from 0 to 1. It stops where it is lost.
    fn progress(&self, flight: &Flight) -> f32 {
        let Some(trip) = flight.trip else { return 0.0 };
        let at = flight.lost_at.map_or(self.at, |lost_at| lost_at.min(self.at));
        between(at, trip.departs_at, trip.arrives_at)
    }

    /// The middle of the pill of a message that is not lost.
    fn pill_position(&self, sketch: &Sketch, flight: &Flight, wire: &Path, pill: &Text) -> Point {
        let progress = self.progress(flight);
        let position = if flight.queue_position.is_some() {
            // A held message moves straight to the queue, and from there straight to its receiver.
            let to_queue = between(self.at, flight.sent_at, flight.sent_at + TIME_TO_QUEUE);
            let queued = wire.point_at(0.0).along(self.position_in_queue(sketch, flight), to_queue);
            queued.along(wire.point_at(1.0), progress)
        } else {
            wire.point_at(progress)
        };

        // The pill stays in its lane, and in a narrow picture also in front of its acceptor.
        let lane = self.layout.proposer(self.proposer_of(flight)).lane;
        let mut room = if self.is_vertical() { self.queue_of(flight) } else { lane };
        if !flight.is_waiting() {
            room = room.inset(sketch.em);
        }
        let room_for_cross = if self.is_clickable(flight) { sketch.em / 2.0 } else { 0.0 };
        sketch.area_of(pill, position).moved_into(room).middle().left(room_for_cross)
    }

    /// Where a held message waits. The messages of one queue are stacked from the top.
    fn position_in_queue(&self, sketch: &Sketch, flight: &Flight) -> Point {
        let queue = self.queue_of(flight);
        let stacked = || {
            let held = self.world.flights.iter().filter(|other| other.queue_position.is_some());
            held.filter(|other| self.queue_of(other) == queue)
        };
        let rows = stacked().count();
        let row = stacked().filter(|other| other.queue_position < flight.queue_position).count();
        let row_height = PILL_HEIGHT * sketch.em + sketch.space.small;
        queue.flattened_to(rows as f32 * row_height).row(row, rows).middle()
    }
}

/// Makes a pill a button that delivers its message, and adds a cross that drops it.
fn draw_buttons(sketch: &mut Sketch, pill: Area, name: &str, id: u32) {
    // A pill that has no room for its label shrinks to a dot, which gets no cross.
    if pill.w > sketch.em {
        let arm = DOT_RADIUS * sketch.em;
        let centre = pill.right_middle().right(sketch.em / 3.0 + arm);
        sketch.circle(centre, 2.0 * arm, Style::filled(Token::Card));
        sketch.path(&Path::default().with_cross(centre, arm), Style::line(Token::Soft, MEDIUM));
        sketch.action_button(
            Area::of_disc(centre, arm),
            &format!("Drop {name}"),
            &Action::Drop(id),
        );
    }
    sketch.action_button(
        pill.inset(sketch.space.small),
        &format!("Deliver {name}"),
        &Action::Deliver(id),
    );
}
