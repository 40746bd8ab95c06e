//! The messages between servers.

use super::network::{Segment, cut, route};
use super::{Frame, Messages};
use crate::subjects::ABOUT_VOTES;
use cluster::Flight;
use draw::motion::{MessageKind, between, lerp};
use draw::scene::{Subject, Token};
use sim::{MS, Micros};
use sketch::sizes::{MARK_ARM, MEDIUM};
use sketch::{Area, Curve, Em, Look, Place, Point, Sketch, Style, Text, WIRE};

/// How long the line of a message stays after its arrival.
const ARRIVED_STAYS: Micros = 20 * MS;
/// How long a lost message stays where it was lost.
const LOST_STAYS: Micros = 60 * MS;

/// The words of a message stop at this share of the way, so that they do not cover its receiver.
const LAST_PLACE: f32 = 0.7;
const TIP_ROOM: Em = Em(2.5);
/// A lost message ends this share of its way before a cut or its receiver.
const STOPS_SHORT: f32 = 0.06;
/// A lost message with a shorter line has no words.
const SHORTEST_WITH_WORDS: Em = Em(4.5);
const QUIET_DOT_RADIUS: Em = Em(0.18);

/// The line of a message, at a strength from 0 to 1.
pub fn trace(colour: Token, strength: f32) -> Style {
    Style::line(draw::pen::fade(colour.into(), strength), MEDIUM)
}

pub fn draw(sketch: &mut Sketch, frame: &Frame) {
    let world = frame.world;
    let count = world.count();
    // For each direction of each link, one message gets a line and words. Others on their way are
    // dots.
    let mut foremost: Vec<Option<Flight>> = vec![None; count * count];
    let mut dots = Vec::new();
    let is_on_its_way = |flight: &Flight| flight.lost.is_none() && flight.arrives > world.now;
    let rank = |flight: &Flight| (is_on_its_way(flight), !flight.label.is_routine());
    let cut = cut(frame);
    let is_shown = |flight: &Flight| match frame.shown.messages {
        Messages::All => true,
        Messages::WithoutHeartbeats => !flight.label.is_routine(),
        Messages::AboutVotes
            if flight.label.look == MessageKind::Request && flight.arrives <= world.now =>
        {
            false
        }
        Messages::AboutVotes => ABOUT_VOTES.contains(&flight.label.text(count).as_str()),
    };
    for flight in world.recent_flights(LOST_STAYS).into_iter().filter(is_shown) {
        let from = usize::from(flight.from);
        let to = usize::from(flight.to);
        if from >= count
            || to >= count
            || (flight.lost.is_none() && flight.arrives + ARRIVED_STAYS < world.now)
        {
            continue;
        }
        let shown = &mut foremost[from * count + to];
        let other = match *shown {
            Some(earlier) if rank(&earlier) > rank(&flight) => Some(flight),
            Some(earlier) if rank(&earlier) == rank(&flight) && is_on_its_way(&flight) => {
                Some(flight)
            }
            _ => shown.replace(flight),
        };
        if let Some(other) = other
            .filter(|other| is_on_its_way(other) && !world.network.is_cut(other.from, other.to))
        {
            dots.push(route(&frame.layout, other.from, other.to).at(other.progress(world.now)));
        }
    }
    sketch.dots(dots, QUIET_DOT_RADIUS * sketch.em, WIRE);
    // Words get their room in this order: answers, requests, and heartbeats.
    let turn_of = |flight: &Flight| match flight.label.look {
        _ if flight.label.is_routine() => 2,
        MessageKind::Request => 1,
        _ => 0,
    };
    for turn in 0..=2 {
        for flight in foremost.iter().flatten().filter(|flight| turn_of(flight) == turn) {
            draw_flight(sketch, frame, flight, &cut);
        }
    }
}

fn draw_flight(sketch: &mut Sketch, frame: &Frame, flight: &Flight, cut: &[Segment]) {
    let world = frame.world;
    let now = world.now;
    let route = route(&frame.layout, flight.from, flight.to);
    let colour = flight.label.hue;
    let is_routine = flight.label.is_routine();
    // A vote counts only once it has arrived.
    let is_vote = matches!(frame.shown.messages, Messages::AboutVotes)
        && flight.label.look != MessageKind::Request;
    let look = match flight.label.look {
        _ if is_vote && flight.arrives > now => Look::Ghost(colour),
        _ if is_vote => Look::Solid(colour),
        _ if is_routine => Look::Plain,
        MessageKind::Request => Look::Solid(colour),
        _ => Look::Tinted(colour),
    };
    // The answers to heartbeats are only dots, because there are so many.
    let is_wordless = is_routine && flight.label.look != MessageKind::Request;
    let words = if is_wordless { String::new() } else { flight.label.text(world.count()) };
    let last_place = (1.0 - TIP_ROOM * sketch.em / route.length()).clamp(0.4, LAST_PLACE);
    let subject = flight.subject();

    // The network drops a message half-way through its time. In the picture, that is when it
    // reaches the cut.
    let is_doomed = world.network.is_cut(flight.from, flight.to);
    let barrier = first_crossing(&route, cut)
        .filter(|_| is_doomed)
        .map(|share| (share - STOPS_SHORT).max(0.0));
    let progress = flight.progress(now);
    let reached = barrier.map_or(progress, |barrier| barrier * (2.0 * progress).min(1.0));
    if let Some(lost) = flight.lost {
        let end = barrier.unwrap_or(reached.min(1.0 - STOPS_SHORT));
        sketch.path(
            &route.path(end),
            trace(colour, lerp(0.6, 0.25, between(now, lost, lost + LOST_STAYS))),
        );
        sketch.cross(route.at(end), MARK_ARM * sketch.em);
        // Only the name of a region, which has one place, may hide the cross.
        if world.settings.regions == 1 {
            sketch.keep_clear(Area::of_disc(route.at(end), QUIET_DOT_RADIUS * sketch.em));
        }
        if !is_routine && route.from.distance_to(route.at(end)) > SHORTEST_WITH_WORDS * sketch.em {
            label(
                sketch,
                Text::tag(&words, Look::Ghost(colour)),
                at_or_before(&route, end / 2.0),
                subject,
            );
        }
    } else if flight.arrives <= now {
        let age = between(now, flight.arrives, flight.arrives + ARRIVED_STAYS);
        sketch.curved_arrow(
            &route,
            1.0,
            trace(colour, lerp(if is_vote { 1.0 } else { 0.5 }, 0.0, age)),
        );
        if !is_routine && now <= flight.arrives + ARRIVED_STAYS / 3 {
            label(sketch, Text::tag(&words, look), at_or_before(&route, last_place), subject);
        }
    } else {
        let share =
            if barrier.is_some() { reached } else { lerp(1.0 - LAST_PLACE, last_place, reached) };
        match barrier {
            Some(barrier) => sketch.path(&route.path(barrier), trace(colour, 0.7)),
            None if is_vote => sketch.path(&route.path(share), trace(colour, 0.6).dashed()),
            None => sketch.curved_arrow(&route, 1.0, trace(colour, 0.8)),
        }
        // The words hide the dot, if they have room. Where messages crowd, the dot passes behind
        // the words of others.
        let dot = sketch.inside(Area::of_disc(route.at(share), MARK_ARM * sketch.em));
        sketch.hit_area(dot, subject, "message");
        sketch.card(dot, dot.h, look);
        label(sketch, Text::tag(&words, look), Place::at(dot.middle()), subject);
    }
}

/// The words of a message that has ended may move back along its line, to make room.
fn at_or_before(route: &Curve, share: f32) -> Place {
    let back_to = |part: f32| Place::at(route.at(share * part));
    back_to(1.0).or(back_to(0.7)).or(back_to(0.45))
}

fn label(sketch: &mut Sketch, tag: Text, place: Place, subject: Subject) {
    sketch.label_then(tag.optional(), place, move |sketch, pill| {
        if let Some(pill) = pill {
            sketch.hit_area(pill, subject, "message");
        }
    });
}

/// The share of the way at which a route first meets one of these segments.
fn first_crossing(route: &Curve, segments: &[Segment]) -> Option<f32> {
    const PIECES: u8 = 14;
    let share = |piece: u8| f32::from(piece) / f32::from(PIECES);
    (0..PIECES).find_map(|piece| {
        let line = [route.at(share(piece)), route.at(share(piece + 1))];
        let within = segments.iter().find_map(|segment| crossing(line, *segment))?;
        Some(share(piece) + within / f32::from(PIECES))
    })
}

/// The share of a line at which another one crosses it.
fn crossing(line @ [from, to]: Segment, other @ [start, end]: Segment) -> Option<f32> {
    let side = |[a, b]: Segment, at: Point| (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
    let before = side(other, from);
    let after = side(other, to);
    let crosses = before * after <= 0.0 && side(line, start) * side(line, end) <= 0.0;
    (crosses && before != after).then(|| before / (before - after))
}
