//! Draws the messages in flight, and keeps those that have just decided something in view.
//!
//! A `Flight` is one message on the network, recognised by its label. It is drawn as a *pill* with
//! text, or as a dot where there is no room. A `share` is a position along its route, from 0 to 1.

use super::layout::{Arrangement, Row};
use super::{Server, Stage, clients, gate, logs, network, notes};
use crate::World;
use crate::model::Replica;
use crate::record::{KeyEvent, NEWS_FOR};
use crate::subjects::{
    ACK, CONFIRM, COPY, FENCED, HEARTBEAT, POSITION, PROMOTE, READ, WRITE, colour,
};
use cluster::{CLIENTS, Flight, Label, NodeId};
use draw::motion::{MessageKind, between};
use draw::scene::Token;
use sim::{MS, Micros};
use sketch::sizes::{BADGE_RADIUS, DOT_RADIUS, MARK_ARM, PILL_HEIGHT, THICK};
use sketch::{Look, Path, Place, Point, Sketch, Style, Text};

/// With more messages than this, all are dots.
const MOST_PILLS: usize = 48;
const MOST_HEARTS: usize = 12;
/// How long the cross of a lost message stays.
const LOSS_SHOWN_FOR: Micros = 15 * MS;

/// Whether a message is of this kind, whatever number its label carries.
pub fn has_label(flight: &Flight, kind: Label) -> bool {
    flight.label.of(0u32) == kind
}

pub fn is_flying(flight: &Flight, now: Micros) -> bool {
    flight.lost.is_none() && flight.arrives > now
}

fn client_of(id: NodeId) -> Option<usize> {
    CLIENTS.iter().position(|client| *client == id)
}

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    let now = stage.world.now;
    let mut flights = stage.world.recent_flights(if stage.has_no_automatic_writes() {
        2 * NEWS_FOR
    } else {
        LOSS_SHOWN_FOR
    });

    // A lesson may hide the failover managers, and with them their messages.
    let is_drawn = |id| client_of(id).is_some() || !network::branch(stage, id).is_empty();
    flights.retain(|flight| {
        (is_drawn(flight.from) && is_drawn(flight.to))
            || (has_label(flight, FENCED) && !is_flying(flight, now))
    });
    draw_decisive(sketch, stage, &flights);
    draw_candidates(sketch, stage);

    // A deposed leader's last copies are left out, because `draw_fences` shows what becomes of
    // them.
    if let Some(KeyEvent::SteppedDown(deposed)) = notes::fresh_key_event(stage.world) {
        flights.retain(|flight| {
            flight.from != deposed || !(has_label(flight, COPY) || has_label(flight, HEARTBEAT))
        });
    }
    let flying: Vec<_> = flights.iter().filter(|flight| is_flying(flight, now)).collect();
    draw_heartbeats(sketch, stage, &flying);
    draw_flying(sketch, stage, &flying);
    draw_losses(sketch, stage, &flights);
}

/// A heartbeat is drawn as a heart, on the last stretch of its way to a failover manager.
fn draw_heartbeats(sketch: &mut Sketch, stage: &Stage, flying: &[&Flight]) {
    let is_watched = |flight: &Flight| {
        has_label(flight, HEARTBEAT) && stage.world.settings.failover_voters().contains(&flight.to)
    };
    for flight in flying.iter().filter(|flight| is_watched(flight)).take(MOST_HEARTS) {
        if let Some(at) = place(sketch, stage, flight)
            && at.y > stage.layout.bus.y
        {
            sketch.heart(at, BADGE_RADIUS * sketch.em);
        }
    }
}

fn draw_flying(sketch: &mut Sketch, stage: &Stage, flying: &[&Flight]) {
    let is_crowded = flying.iter().filter(|flight| !flight.label.is_routine()).count() > MOST_PILLS;
    let mut dots_by_colour: [Vec<Point>; Token::COUNT] = Default::default();
    for flight in flying {
        let is_confirmation = has_label(flight, CONFIRM);
        if is_crowded && is_confirmation {
            continue;
        }
        let Some((words, look)) = content(stage, flight, flying) else { continue };
        let Some(at) = place(sketch, stage, flight) else { continue };
        if is_crowded {
            dots_by_colour[flight.label.hue as usize].push(at);
            continue;
        }

        // A pill loses its text where it would hide log entries, or keep hiding the servers' icons.
        let would_hide_log = is_confirmation && is_over_log(sketch, stage, at);
        let would_hide_icons = !stage.has_no_automatic_writes() && at.x < stage.layout.logs.x;
        let words = if would_hide_log || would_hide_icons { "" } else { &words };
        draw_pill(sketch, stage.world, flight, at, words, look);
    }
    for (token, dots) in Token::ALL.into_iter().zip(dots_by_colour) {
        sketch.dots(dots, DOT_RADIUS * sketch.em, token);
    }
}

/// A cross marks the place where a message has just been lost.
fn draw_losses(sketch: &mut Sketch, stage: &Stage, flights: &[Flight]) {
    let now = stage.world.now;
    let just_lost =
        flights.iter().filter(|flight| flight.lost.is_some_and(|lost| lost + LOSS_SHOWN_FOR > now));
    for flight in just_lost.filter(|flight| !flight.label.is_routine()).take(MOST_PILLS) {
        if let Some(at) = place(sketch, stage, flight) {
            sketch.cross(at, MARK_ARM * sketch.em);
        }
    }
}

/// A message that the reader can point at.
pub fn draw_pill(
    sketch: &mut Sketch,
    world: &World,
    flight: &Flight,
    at: Point,
    words: &str,
    look: Look,
) {
    let subject = flight.subject();
    let name = flight.name(world.count());
    sketch.message_then(at, words, look, move |sketch, area| sketch.hit_area(area, subject, &name));
}

fn is_over_log(sketch: &Sketch, stage: &Stage, at: Point) -> bool {
    stage.layout.rows.iter().any(|row| row.log.grown(sketch.space.small).contains(at))
}

/// The words and the look of a message; `None` for routine traffic.
fn content(stage: &Stage, flight: &Flight, flying: &[&Flight]) -> Option<(String, Look)> {
    let world = stage.world;
    let number = flight.label.number();
    let sender = world.node(flight.from).map(|node| &node.replica);
    let last_of = |entries: u32| sender?.log.get((entries as usize).checked_sub(1)?);
    let copy = |value: u32| {
        Some((
            copied_values(stage, flight, flying, value)?,
            Look::Tinted(colour(world, sender?.epoch)),
        ))
    };
    if has_label(flight, COPY) {
        return copy(number);
    }
    if has_label(flight, HEARTBEAT) {
        // A heartbeat brings whatever the follower has missed.
        let is_missed = stage.server(flight.to)?.node.replica.log.len() < number as usize;
        let has_copy = flying.iter().any(|other| has_label(other, COPY) && other.to == flight.to);
        let is_needed = is_missed
            && !has_copy
            && !world.network.is_cut(flight.from, flight.to)
            && world.is_up(flight.to);
        return if is_needed { copy(last_of(number)?.value) } else { None };
    }
    if has_label(flight, CONFIRM) {
        // In a stream of writes, the confirmations that do not move the gate would only be clutter.
        let is_decisive = gate::deciding_follower(stage, stage.server(flight.to)?)
            .is_some_and(|server| server.id == flight.from);
        let look = if is_decisive { Look::Solid(Token::Ink) } else { Look::Plain };
        if !is_decisive && !stage.has_no_automatic_writes() {
            return None;
        }
        return Some((format!("has v{}", last_of(number)?.value), look));
    }
    if has_label(flight, POSITION) {
        return Some((position_words(sender?, number as usize), Look::Tinted(Token::Orange)));
    }
    (!flight.label.is_routine()).then(|| (flight.label.text(world.count()), look(flight)))
}

fn position_words(replica: &Replica, entries: usize) -> String {
    let last = entries.checked_sub(1).and_then(|index| replica.log.get(index));
    last.map_or("I have none".into(), |entry| format!("I have v{}", entry.value))
}

/// While a failover chooses the new leader, each follower's answer stays at its row.
fn draw_candidates(sketch: &mut Sketch, stage: &Stage) {
    if stage.servers().any(|server| server.is_leading()) {
        return;
    }
    let asking = stage.world.running().filter(|(_, node)| node.failover.is_suspicious);
    let Some((_, chooser)) = asking.max_by_key(|(_, node)| node.failover.candidates.len()) else {
        return;
    };
    for (position, id) in &chooser.failover.candidates {
        let Some(Server { row, node, .. }) = stage.server(*id) else { continue };
        let text =
            Text::tag(&position_words(&node.replica, position.len), Look::Tinted(Token::Orange));
        sketch.label(text.optional(), at_end_of(stage, row));
    }
}

/// The place of a message that stays at a row. A compact log may leave no room behind its entries.
fn at_end_of(stage: &Stage, row: &Row) -> Place {
    let x = stage.layout.trunk.right();
    Place::ending_at(row.on_log(x + stage.layout.trunk.w / 2.0))
        .or(Place::ending_at(row.on_lane(x)))
}

/// The entries that are new in a copy whose last entry has this value: “v7”, or “v5–7” if one flush
/// wrote several.
fn copied_values(stage: &Stage, flight: &Flight, flying: &[&Flight], last: u32) -> Option<String> {
    let sender = stage.server(flight.from)?;
    let receiver = stage.server(flight.to)?;
    let is_earlier = |other: &Flight| {
        has_label(other, COPY) && other.to == flight.to && other.number < flight.number
    };
    let earlier = flying
        .iter()
        .rev()
        .find(|other| is_earlier(other))
        .and_then(|copy| sender.index_of(copy.label.number()));
    let first_new = earlier.map_or(0, |index| index + 1).max(receiver.node.replica.log.len());
    Some(match sender.node.replica.log.get(first_new).filter(|first| first.value < last) {
        Some(first) if stage.layout.arrangement == Arrangement::Wide => {
            format!("v{}–{last}", first.value)
        }
        _ => format!("v{last}"),
    })
}

pub fn look(flight: &Flight) -> Look {
    match (flight.label.hue, flight.label.look) {
        (Token::Ink, _) => Look::Plain,
        (Token::Green, _) => Look::Solid(Token::Green),
        (hue, MessageKind::Request) => Look::Solid(hue),
        (hue, _) => Look::Tinted(hue),
    }
}

/// Where a message is now, or where it was lost.
fn place(sketch: &Sketch, stage: &Stage, flight: &Flight) -> Option<Point> {
    let world = stage.world;
    let at = world.now.min(flight.lost.unwrap_or(world.now));
    let share = between(at, flight.sent, flight.arrives);
    let route = route(sketch, stage, flight)?;
    let is_between_nodes = client_of(flight.from).or(client_of(flight.to)).is_none();
    let uses_trunk = is_between_nodes && !has_label(flight, CONFIRM);
    if uses_trunk && let Some(stop) = network::break_between(stage, flight.from, flight.to) {
        // The network loses a message at a cut after half of its time.
        return Some(route.point_at(share_at(&route, stop) * (2.0 * share).min(1.0)));
    }
    Some(route.point_at(share))
}

/// The share of a route's length at which it comes nearest to a point.
fn share_at(route: &Path, point: Point) -> f32 {
    const TRIES: u8 = 40;
    let shares = (0..=TRIES).map(|index| f32::from(index) / f32::from(TRIES));
    let nearest = shares
        .map(|share| (route.point_at(share).distance_to(point), share))
        .min_by(|(distance, _), (other_distance, _)| distance.total_cmp(other_distance));
    nearest.map_or(0.5, |(_, share)| share)
}

fn route(sketch: &Sketch, stage: &Stage, flight: &Flight) -> Option<Path> {
    let from = stage.server(flight.from);
    let to = stage.server(flight.to);
    let number = flight.label.number();
    let backwards = |points: Vec<Point>| points.into_iter().rev().collect::<Vec<_>>();
    let points = match (client_of(flight.from), client_of(flight.to)) {
        (Some(client), _) if has_label(flight, WRITE) => clients::write_route(stage, client, to?),
        (Some(client), _) => clients::read_route(stage, client, to?),
        (_, Some(client)) if has_label(flight, ACK) => {
            let x = from?
                .index_of(number)
                .map_or(stage.layout.logs.x, |index| stage.window.middle(index));
            backwards(clients::lane_route(stage, client, from?, x))
        }
        (_, Some(client)) => backwards(clients::read_route(stage, client, from?)),
        (None, None) if has_label(flight, CONFIRM) => {
            return Some(gate::tie(sketch, stage, to?, from?, stage.window.x(number as f32)));
        }
        // A follower forwards a read along the clients' rail.
        (None, None) if has_label(flight, READ) => {
            let from = from?.row;
            let to = to?.row;
            let rail = stage.layout.rail_x;
            vec![
                from.database.left_middle(),
                from.on_log(rail),
                to.on_log(rail),
                to.database.left_middle(),
            ]
        }
        _ => between_nodes(stage, flight),
    };
    (points.len() >= 2).then(|| network::rounded_path(sketch, &points))
}

/// The way over the trunk. It keeps clear of the logs at both ends, and a copy ends in its own
/// cell.
fn between_nodes(stage: &Stage, flight: &Flight) -> Vec<Point> {
    let mut points = network::route(stage, flight.from, flight.to);
    let clear = |x: f32| {
        (x + stage.layout.trunk.w.max(stage.window.pitch / 2.0)).min(stage.layout.trunk_x())
    };
    let sender = stage.server(flight.from);
    if sender.is_some()
        && let Some(start) = points.first_mut()
    {
        start.x = clear(start.x);
    }
    if stage.server(flight.to).is_some()
        && let Some(end) = points.last_mut()
    {
        let index = match sender {
            Some(sender) if has_label(flight, COPY) => sender.index_of(flight.label.number()),
            _ => None,
        };
        end.x = index.map_or(clear(end.x), |index| stage.window.middle(index));
    }
    points
}

/// Keeps the messages that explain the present state in view after they have ended: a copy that was
/// lost at a cut, a promotion, or a refusal of an old leader.
fn draw_decisive(sketch: &mut Sketch, stage: &Stage, flights: &[Flight]) {
    let world = stage.world;
    let em = sketch.em;
    let latest =
        |wanted: &dyn Fn(&Flight) -> bool| flights.iter().rev().find(|flight| wanted(flight));
    let lost_copy = latest(&|flight| has_label(flight, COPY) && flight.lost.is_some());
    if let Some(flight) = lost_copy
        && let Some(stop) = network::break_between(stage, flight.from, flight.to)
    {
        let trunk = Point::new(stage.layout.trunk_x(), stop.y);
        let is_above = flight.from < flight.to || stop.x < trunk.x;
        let at = if is_above { trunk.up(PILL_HEIGHT * em) } else { trunk.down(PILL_HEIGHT * em) };
        sketch.message(at, &format!("v{}", flight.label.number()), Look::Ghost(Token::Red));
        sketch.failure_badge(stop, BADGE_RADIUS * em);
    }

    let kind = match notes::fresh_key_event(world) {
        Some(KeyEvent::SteppedDown(_)) => FENCED,
        Some(KeyEvent::Promoted(_) | KeyEvent::Lost { .. }) => PROMOTE,
        _ => return,
    };

    // The message has caused the key event if both came at the same moment.
    let turned_at = world.record.key_event.map(|(at, _)| at);
    let has_arrived = |flight: &Flight| {
        has_label(flight, kind) && flight.lost.is_none() && Some(flight.arrives) == turned_at
    };
    let Some(flight) = latest(&has_arrived) else { return };
    let Some(server) = stage.server(flight.to) else { return };
    sketch.label(
        Text::tag(&flight.label.text(world.count()), look(flight)),
        at_end_of(stage, server.row),
    );
    if kind == FENCED {
        draw_fences(sketch, stage, flight);
    }
}

/// A bar at the end of each log that is closed to the leader who got this refusal.
fn draw_fences(sketch: &mut Sketch, stage: &Stage, refusal: &Flight) {
    let knows_better = |server: &Server| {
        server.id != refusal.to && server.node.replica.epoch.number >= refusal.label.number()
    };
    for server in stage.servers().filter(knows_better) {
        let x = stage.gliding_x(server.id, |positions| positions.received) + 2.0 * THICK;
        let top = Point::new(x, server.row.log.y);
        sketch.line(top, top.down(server.row.log.h), Style::line(Token::Red, 3.0 * THICK));
        let next = server.node.replica.log.len();
        let refused = stage.server(refusal.to).and_then(|server| server.node.replica.log.get(next));
        let has_gap =
            stage.world.record.gaps.get(usize::from(server.id)).is_some_and(Option::is_some);
        if !has_gap
            && let Some(entry) = refused
            && let Some(cell) = stage.cell(server.id, next)
        {
            let remark = Text::soft("refused").optional();
            logs::draw_cell(
                sketch,
                cell.moved(4.0 * THICK, 0.0),
                entry.value,
                remark,
                Look::Ghost(Token::Red),
            );
            continue;
        }
        let words = Text::name(&format!("closed to {}", stage.world.name(refusal.to)))
            .ink(Token::Red)
            .optional();
        sketch.label(words, Place::above(top.up(THICK)));
    }
}
