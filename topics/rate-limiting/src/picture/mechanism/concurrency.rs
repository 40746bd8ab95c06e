//! Draws a concurrency limit as a box with a slot for each request that may be in progress. A ring
//! around a taken slot shows the time that its request still needs.

use super::{Detail, Joints, MAX_BOX_WIDTH, box_margin, current_box, heading_scale, reading};
use crate::gateways::Timer;
use crate::picture::counter::CounterView;
use crate::picture::marks::{self, MOST_PLACES, user_colour};
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT};
use sketch::{Area, Em, Place, Sketch, Style, WIRE};

const ASPECT: f32 = 2.4;
const MAX_SLOT_SIZE: Em = Em(2.0);
const MIN_RADIUS_WITH_TIMER_PX: f32 = 6.0;

pub fn draw(sketch: &mut Sketch, area: Area, counter: &CounterView, detail: Detail) -> Joints {
    let em = sketch.em;
    let frame = area.narrowed_to((ASPECT * area.h).min(MAX_BOX_WIDTH * em)).padded(0.0, HAIRLINE);
    sketch.rect(frame, box_margin(frame), current_box(frame));
    let mut inner = frame.inset(box_margin(frame));
    if detail == Detail::Labelled {
        let scale = heading_scale(sketch, frame);
        let (heading, rest) = inner.split_top(LINE_HEIGHT * (scale * em));
        inner = rest;
        sketch.label(reading(counter, scale), Place::inside(heading));
    }

    let (mut places, radius) =
        marks::grid(inner, counter.capacity.min(MOST_PLACES), MAX_SLOT_SIZE * em);
    if counter.capacity > MOST_PLACES || radius < MIN_RADIUS_WITH_TIMER_PX {
        marks::slots(
            sketch,
            inner,
            counter.capacity,
            counter.used(),
            user_colour(counter.user).into(),
        );
    } else {
        for ((time_left, colour), at) in requests_in_progress(counter).into_iter().zip(&mut places)
        {
            sketch.circle(at, radius / 2.0, Style::filled(colour));
            sketch.timer_ring(at, radius, time_left, colour);
        }
        places.for_each(|at| marks::empty_place(sketch, at, radius, WIRE));
    }
    let top = frame.point(0.25, 0.0);
    Joints { outlet: frame.bottom_middle(), focus: top, top }
}

/// The share of its work that each request has left, and its user's colour. The oldest request is
/// the first.
fn requests_in_progress(counter: &CounterView) -> Vec<(f32, Token)> {
    let mut requests = Vec::new();
    for (ends, timer, request) in counter.lane.system.timers() {
        let is_of_counter =
            matches!(timer, Timer::FreeSlot) && request.tag as usize == counter.index;
        if is_of_counter && counter.lane.topic.holds_slot(&request) {
            let share_left = ends.saturating_sub(counter.now) as f32 / request.work.max(1) as f32;
            requests.push((request.attempt, share_left, user_colour(request.user.into())));
        }
    }
    let oldest_first = sim::order::sorted_by_key(requests, |(attempt, ..)| u64::from(*attempt));
    oldest_first.into_iter().map(|(_, share_left, colour)| (share_left, colour)).collect()
}
