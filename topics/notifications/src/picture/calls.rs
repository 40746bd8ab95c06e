//! The workers, and their calls on the way to the provider and back.

use super::layout::{Places, Seat};
use super::{colour, draw_job, wording};
use crate::world::{Answer, Call, Lane, TIMEOUT, Thing, World};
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

/// The workers, and those that the autoscaler has removed but that still finish a call.
fn shown(lane: &Lane) -> usize {
    lane.calls
        .iter()
        .rposition(Option::is_some)
        .map_or(0, |last| last + 1)
        .max(lane.workers as usize)
}

pub fn draw_wires(sketch: &mut Sketch, lane: &Lane, places: &Places) {
    let count = shown(lane);
    let thing = Thing::Workers(lane.channel);
    sketch.hit_area(places.workers, thing.subject(), &thing.name());
    for index in 0..count {
        let Seat { centre, radius, from, to, .. } = places.worker(index, count, sketch.em);
        let bend = Point { y: centre.y, ..places.fork };
        sketch.wire(&Path::rounded(
            &[places.fork, bend, centre.left(radius)],
            CARD_CORNER * sketch.em,
        ));
        sketch.wire(&Path::at(centre).sweep_to(from).line_to(to));
    }
}

pub fn draw(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, places: &Places) {
    let shown = shown(lane);
    let name = Text::soft(&count(lane.workers as usize, "worker")).optional();
    let row = Area { y: places.workers.bottom(), h: places.foot.h, ..places.foot };
    let below = Point { y: row.middle().y, ..places.worker(0, shown, sketch.em).centre };
    sketch.label(name, Place::at(below).or(Place::right_in(row)));

    let calls = || lane.calls.iter().take(shown).enumerate();
    for (index, call) in calls() {
        let Seat { centre, radius, .. } = places.worker(index, shown, sketch.em);
        let Some(call) = call else {
            sketch.gear(centre, radius, 0.0, Look::Plain);
            continue;
        };
        let hue = colour(lane.job(call.job).content);
        sketch.circle(centre, HUB * radius, Style::filled(Token::Card));
        sketch.gear(centre, radius, (at % TURN) as f32 / TURN as f32, Look::Tinted(hue));
        let is_overdue = at > call.began + world.settings.call.micros();
        let left = 1.0 - between(at, call.began, call.began + TIMEOUT);
        if radius > RADIUS_WITH_TIMER * sketch.em || is_overdue {
            sketch.timer_ring(
                centre,
                TIMER * radius,
                left,
                if is_overdue { Token::Red } else { hue },
            );
        }
    }

    // What is for user A is drawn first, so that it keeps its label.
    for is_for_a in [true, false] {
        for (index, call) in calls() {
            if let Some(call) = call.filter(|call| lane.job(call.job).is_for_a == is_for_a) {
                draw_call(sketch, world, lane, at, call, &places.worker(index, shown, sketch.em));
            }
        }
    }
}

fn draw_call(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, call: Call, seat: &Seat) {
    let job = lane.job(call.job);
    let is_dot = seat.is_crowded && !job.is_for_a;
    let takes = world.settings.call.micros();
    let worker = seat.from.along(seat.to, WIRE_END);
    let provider = seat.to.along(seat.from, WIRE_END);
    let middle = worker.along(provider, 0.5);
    let badge = BADGE_RADIUS * sketch.em;
    let (words, hue) = match call.answer {
        None => {
            let place = worker.along(provider, between(at, call.began, call.began + takes / 2));
            return match is_dot {
                true => sketch.message(place, "", Look::Solid(Token::Blue)),
                false => draw_job(sketch, place, job),
            };
        }
        Some(Answer::Accepted) if is_dot => ("", Token::Green),
        Some(Answer::Accepted) if job.dead > 0 => (wording(sketch, "ok, 404", "ok"), Token::Green),
        Some(Answer::Accepted) => ("ok", Token::Green),
        Some(Answer::Throttled(_)) => (wording(sketch, "429 refused", "429"), Token::Red),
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
