//! Draws the workers, between the queue and the provider. Each is a gear that turns while it is
//! busy, with a wire on which its request travels to the provider and the answer comes back.

use super::layout::{Places, WorkerPlace};
use super::{colour, draw_job, label_for_size};
use crate::world::{Answer, Call, Component, Lane, TIMEOUT, World};
use draw::motion::between;
use draw::scene::Token;
use explainer::words::count;
use sim::{Micros, SECOND};
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text};

/// The time in which a busy worker's gear turns once.
const TURN: Micros = 16 * SECOND;
/// A gear's disc within its teeth, and its timer, as shares of its radius.
const HUB: f32 = 0.84;
const TIMER: f32 = 0.6;
/// A smaller gear shows its timer only when the call is overdue.
const RADIUS_WITH_TIMER: Em = Em(0.7);
/// The share of a wire at each end on which no call is drawn.
const WIRE_END: f32 = 0.4;

/// How many workers are drawn. One that the autoscaler has removed stays until its call ends.
fn shown_workers(lane: &Lane) -> usize {
    let last_busy = lane.calls.iter().rposition(Option::is_some);
    last_busy.map_or(0, |last| last + 1).max(lane.workers as usize)
}

/// Draws the wires from the queue to each worker, and from there to the provider.
pub fn draw_wires(sketch: &mut Sketch, lane: &Lane, places: &Places) {
    let count = shown_workers(lane);
    let component = Component::Workers(lane.channel);
    sketch.hit_area(places.workers, component.subject(), &component.name());
    for index in 0..count {
        let WorkerPlace { centre, radius, from, to, .. } = places.worker(index, count, sketch.em);
        let bend = Point { y: centre.y, ..places.fork };
        sketch.wire(&Path::rounded(
            &[places.fork, bend, centre.left(radius)],
            CARD_CORNER * sketch.em,
        ));
        sketch.wire(&Path::at(centre).sweep_to(from).line_to(to));
    }
}

pub fn draw(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, places: &Places) {
    let shown = shown_workers(lane);
    let name = Text::soft(&count(lane.workers as usize, "worker")).optional();
    let row = Area { y: places.workers.bottom(), h: places.foot.h, ..places.foot };
    let below = Point { y: row.middle().y, ..places.worker(0, shown, sketch.em).centre };
    sketch.label(name, Place::at(below).or(Place::right_in(row)));

    let calls = || lane.calls.iter().take(shown).enumerate();
    for (index, call) in calls() {
        let WorkerPlace { centre, radius, .. } = places.worker(index, shown, sketch.em);
        let Some(call) = call else {
            sketch.gear(centre, radius, 0.0, Look::Plain);
            continue;
        };
        let hue = colour(lane.job(call.job).content);
        sketch.circle(centre, HUB * radius, Style::filled(Token::Card));
        sketch.gear(centre, radius, (at % TURN) as f32 / TURN as f32, Look::Tinted(hue));

        // A ring in the gear counts down to the call's timeout.
        let is_overdue = at > call.began + world.settings.call.micros();
        if radius > RADIUS_WITH_TIMER * sketch.em || is_overdue {
            let time_left = 1.0 - between(at, call.began, call.began + TIMEOUT);
            let ring_colour = if is_overdue { Token::Red } else { hue };
            sketch.timer_ring(centre, TIMER * radius, time_left, ring_colour);
        }
    }

    // The calls for user A are drawn first, so that their labels win where labels overlap.
    for is_for_a in [true, false] {
        for (index, call) in calls() {
            if let Some(call) = call.filter(|call| lane.job(call.job).is_for_a == is_for_a) {
                draw_call(sketch, world, lane, at, call, &places.worker(index, shown, sketch.em));
            }
        }
    }
}

/// Draws a call on its wire: first the request, then the answer, or a badge if either is lost.
fn draw_call(
    sketch: &mut Sketch,
    world: &World,
    lane: &Lane,
    at: Micros,
    call: Call,
    wire: &WorkerPlace,
) {
    let job = lane.job(call.job);
    // Where the wires are close together, only the calls for user A are drawn in full.
    let is_dot = wire.is_crowded && !job.is_for_a;
    let takes = world.settings.call.micros();
    let worker = wire.from.along(wire.to, WIRE_END);
    let provider = wire.to.along(wire.from, WIRE_END);
    let middle = worker.along(provider, 0.5);
    let badge = BADGE_RADIUS * sketch.em;

    let (words, hue) = match call.answer {
        None => {
            let place = worker.along(provider, between(at, call.began, call.began + takes / 2));
            if is_dot {
                sketch.message(place, "", Look::Solid(Token::Blue));
            } else {
                draw_job(sketch, place, job);
            }
            return;
        }
        Some(Answer::Accepted) if is_dot => ("", Token::Green),
        Some(Answer::Accepted) if job.dead > 0 => {
            (label_for_size(sketch, "ok, 404", "ok"), Token::Green)
        }
        Some(Answer::Accepted) => ("ok", Token::Green),
        Some(Answer::Throttled(_)) => (label_for_size(sketch, "429 refused", "429"), Token::Red),
        Some(Answer::Unavailable) => ("503", Token::Red),
        Some(Answer::RequestLost) => return sketch.failure_badge(middle, badge),
        Some(Answer::ReplyLost) if is_dot => return sketch.failure_badge(middle, badge),
        Some(Answer::ReplyLost) => {
            let mark = move |sketch: &mut Sketch, ghost: Area| {
                sketch.failure_badge(ghost.top_left(), badge)
            };
            return sketch.message_then(middle, "ok", Look::Ghost(Token::Green), mark);
        }
    };
    let place = provider.along(worker, between(at, call.began + takes / 2, call.began + takes));
    sketch.message(place, words, Look::Tinted(hue));
}
