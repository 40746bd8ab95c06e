//! Draws the network: the wires between nodes, the messages on them (*flights*), and the cuts of a
//! partition. Each database's last message stays on its wire for a while, as a *trail*.

use super::Stage;
use crate::model::COORDINATOR;
use cluster::{Flight, NodeId};
use draw::motion::{MessageKind, lerp};
use draw::scene::Token;
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, faded};

/// The share of a wire at each end, which a message does not travel.
const UNUSED_END: f32 = 0.15;
/// For so many timeouts, a message stays on its wire.
const TIMEOUTS_OF_TRAIL: u64 = 4;
/// The gap at a roof and the height of an arch's control points, as shares of the room for wires.
const ROOF_GAP: f32 = 0.1;
const ARC_RISE: f32 = 0.8;
const LOST_BADGE: Em = Em(0.45);
const CUT_LENGTH: Em = Em(1.9);

/// Where the wire to `other` leaves a node's card.
fn port(stage: &Stage, id: NodeId, other: NodeId) -> Point {
    let card = stage.layout.card(id);
    match (stage.is_table(), stage.is_participant(id)) {
        (true, true) => card.left_middle(),
        (true, false) => card.top_part(card.w).right_middle(),
        (false, true) => card.top_middle(),
        (false, false) if stage.is_participant(other) => {
            card.column(usize::from(other - 1), stage.setup.participants.into()).bottom_middle()
        }
        (false, false) => card.bottom_middle(),
    }
}

/// Such a wire is straight between neighbours, and arches over any bank on its way.
fn is_between_banks(stage: &Stage, from: NodeId, to: NodeId) -> bool {
    !stage.is_table() && stage.is_participant(from) && stage.is_participant(to)
}

fn route(stage: &Stage, from: NodeId, to: NodeId) -> Path {
    let start = port(stage, from, to);
    let end = port(stage, to, from);
    let are_peers = stage.is_participant(from) == stage.is_participant(to);
    let Point { x, y } = stage.layout.wires.middle();
    match (stage.is_table(), are_peers) {
        (true, false) => Path::at(start).sweep_to(end),
        (true, true) => Path::at(start).curve_to(Point { x, ..start }, Point { x, ..end }, end),
        (false, false) => Path::at(start).sweep_upright_to(end),
        (false, true) if is_between_banks(stage, from, to) => {
            let inset = ROOF_GAP * stage.layout.wires.h;
            if from.abs_diff(to) == 1 {
                return Path::through([start.towards(end, inset), end.towards(start, inset)]);
            }
            let rise = ARC_RISE * stage.layout.wires.h;
            Path::at(start.up(inset)).curve_to(start.up(rise), end.up(rise), end.up(inset))
        }
        (false, true) => Path::at(start).curve_to(Point { y, ..start }, Point { y, ..end }, end),
    }
}

/// Where a message is after a share of its wire. It stays clear of the cards.
fn position(sketch: &Sketch, stage: &Stage, flight: &Flight, share: f32) -> Point {
    let pill = Text::tag(&flight.label.text(stage.world.count()), Look::Plain);
    let on_wire = route(stage, flight.from, flight.to).point_at(share);
    sketch
        .area_of(&pill, on_wire)
        .moved_into(stage.layout.wires.padded(0.0, sketch.space.small))
        .middle()
}

pub fn draw_wires(sketch: &mut Sketch, stage: &Stage) {
    let leader = super::coordinators::successor(stage).unwrap_or(COORDINATOR);
    // A crashed coordinator's idle wires would cross those between the databases.
    if !stage.world.is_up(leader) && !stage.is_table() {
        return;
    }
    for id in stage.setup.participants() {
        sketch.path(&route(stage, leader, id), Style::line(faded(Token::Soft), THIN));
    }
}

pub fn draw_messages(sketch: &mut Sketch, stage: &Stage) {
    let world = stage.world;
    let mut flights = world.recent_flights(TIMEOUTS_OF_TRAIL * world.settings.timeout.micros());
    flights.retain(|flight| flight.number > world.record.earlier_messages);
    let is_moving = |flight: &&Flight| flight.lost.is_none() && flight.arrives > world.now;
    for flight in flights.iter().filter(is_moving) {
        draw_moving(sketch, stage, flight);
    }

    let mut trails = Vec::new();
    for id in stage.setup.participants() {
        let own = || flights.iter().filter(|flight| flight.from == id || flight.to == id);
        if own().any(|flight| is_moving(&flight)) {
            continue;
        }
        // A message between two databases can be the last of both.
        if let Some(last) = own().next_back().filter(|last| !trails.contains(&last.number)) {
            trails.push(last.number);
            draw_trail(sketch, stage, last);
        }
    }
}

fn draw_moving(sketch: &mut Sketch, stage: &Stage, flight: &Flight) {
    let hue = flight.label.hue;
    let look = if flight.label.look == MessageKind::Request {
        Look::Solid(hue)
    } else {
        Look::Tinted(hue)
    };
    sketch.path(&route(stage, flight.from, flight.to), Style::line(faded(hue), MEDIUM));
    let share = lerp(UNUSED_END, 1.0 - UNUSED_END, flight.progress(stage.world.now));
    let subject = flight.subject();
    let name = flight.name(stage.world.count());
    let at = position(sketch, stage, flight, share);
    sketch.message_then(at, &flight.label.text(stage.world.count()), look, move |sketch, pill| {
        sketch.hit_area(pill, subject, &name);
    });
}

/// A message that has arrived or was lost, near its database.
fn draw_trail(sketch: &mut Sketch, stage: &Stage, flight: &Flight) {
    const SHARES_FROM_DATABASE: [f32; 3] = [0.3, 0.5, 0.2];
    let hue = flight.label.hue;
    let wire = route(stage, flight.from, flight.to);
    let is_direct = is_between_banks(stage, flight.from, flight.to);
    if is_direct && flight.lost.is_none() {
        sketch.arrow_along(&wire, Style::line(hue, MEDIUM));
    } else {
        sketch.path(&wire, Style::line(faded(hue), MEDIUM));
    }

    // Several coordinators leave no room for the words.
    if stage.setup.tolerated > 0 {
        return;
    }
    let [first, second, third] = SHARES_FROM_DATABASE.map(|share| {
        Place::at(position(
            sketch,
            stage,
            flight,
            if stage.is_participant(flight.from) { share } else { 1.0 - share },
        ))
    });

    let subject = flight.subject();
    let name = flight.name(stage.world.count());
    let is_lost = flight.lost.is_some();
    let text = Text::tag(
        &flight.label.text(stage.world.count()),
        if is_lost { Look::Ghost(hue) } else { Look::Tinted(hue) },
    )
    .optional();
    let place = if is_direct { Place::at(wire.point_at(0.48)) } else { first.or(second).or(third) };
    sketch.label_then(text, place, move |sketch, pill| {
        let Some(pill) = pill else { return };
        sketch.hit_area(pill, subject, &name);
        if is_lost {
            sketch.failure_badge(pill.top_right(), LOST_BADGE * sketch.em);
        }
    });
}

pub fn draw_cuts(sketch: &mut Sketch, stage: &Stage) {
    /// How far along a wire it is cut.
    const CUT_AT: f32 = 0.3;
    const SLANT: f32 = 0.4;
    let is_cut = |a, b| stage.world.network.is_cut(a, b) || stage.world.network.is_cut(b, a);
    let length = CUT_LENGTH * sketch.em;
    for id in stage.setup.participants() {
        for coordinator in stage.setup.coordinators().into_iter().filter(|other| is_cut(*other, id))
        {
            let cut = Area::around(
                route(stage, coordinator, id).point_at(CUT_AT),
                SLANT * length,
                length,
            );
            sketch.zigzag(cut.top_left(), cut.bottom_right());
        }

        if stage.is_participant(id + 1) && is_cut(id, id + 1) {
            let both = stage.layout.card(id).union(stage.layout.card(id + 1));
            let wall = stage.layout.card(id + 1).moved(-sketch.space.small, 0.0);
            if stage.is_table() {
                sketch.zigzag(both.left_middle(), both.right_middle());
            } else {
                sketch.zigzag(wall.top_left().up(length / 2.0), wall.bottom_left());
            }
        }
    }
}
