//! Two close-ups of retries, which lessons show in place of the queue. `draw` shows each call for
//! one login code and what became of its answer. `draw_backoff` shows the growing waits between
//! retries on a timeline.

use super::draw_code;
use super::layout::Places;
use super::phone::whole_seconds;
use crate::world::{BACKOFF, Component, Lane, World};
use draw::motion::between;
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, tint};

const MIN_WORKER_WIDTH: Em = Em(4.5);

/// Draws a worker on the left, and a row for each of its attempts to send the latest login code.
/// Returns a point on the worker, at which a note can point.
pub fn draw(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, places: &Places) -> Point {
    let area = places.queue.in_row(places.provider);
    let [worker, rows] = area
        .columns(0.0, [Track::rest().at_least(MIN_WORKER_WIDTH * sketch.em), Track::share(2.3)]);
    let component = Component::Workers(lane.channel);
    sketch.rect(worker, CARD_CORNER * sketch.em, Style::line(Token::Soft, MEDIUM));
    let gear = worker.inset(sketch.space.medium).fitted(1.0);
    sketch.hit_area(gear, component.subject(), &component.name());
    sketch.gear(gear.middle(), gear.w / 2.0, 0.0, Look::Tinted(Token::Orange));
    sketch.key(gear.middle(), gear.w / 2.0, Token::Orange);
    sketch.label(Text::name("Worker").small(), Place::below(gear));

    // Each copy that has reached the phone was one attempt. A call that began later is one more.
    let Some(code) = world.code else { return worker.top_middle() };
    let copies = || world.notifications.iter().filter(|notification| notification.job == code.job);
    let mut calls = lane.calls.iter().flatten();
    let ongoing =
        calls.find(|call| call.job == code.job && copies().all(|copy| copy.at <= call.began));
    let attempts = copies().count() + ongoing.iter().count();

    for index in 0..attempts {
        let row = rows.row(index, attempts.max(2)).inset(sketch.space.medium);
        let copy = copies().nth(index);
        let progress = match (copy, ongoing) {
            (None, Some(call)) => between(at, call.began, call.began + SECOND),
            _ => 1.0,
        };
        draw_request(sketch, row, progress, if index == 0 { "request" } else { "retry" });

        if let Some(copy) = copy {
            let is_lost = index + 1 < attempts || world.is_unconfirmed(copy);
            draw_answer(sketch, row, is_lost);
        }
    }
    worker.top_middle()
}

/// Draws the upper arrow of a row, with the code on it. `progress` goes from 0 to 1.
fn draw_request(sketch: &mut Sketch, row: Area, progress: f32, name: &str) {
    let height = row.shorter_side() / 4.0;
    let key = Area::around(row.point(0.2 + 0.3 * progress, 0.3), height, height);
    sketch.arrow(row.point(0.0, 0.3), row.point(1.0, 0.3), Style::line(Token::Orange, THICK));
    draw_code(sketch, key.middle(), height, Look::Solid(Token::Orange));
    sketch.label(Text::name(name), Place::above(key));
}

/// Draws the lower arrow of a row, back to the worker. It ends halfway if the answer is lost.
fn draw_answer(sketch: &mut Sketch, row: Area, is_lost: bool) {
    let (words, ink, end) = if is_lost {
        ("“ok” is lost", Token::Red, 0.5)
    } else {
        ("“ok”", Token::Green, 0.0)
    };
    let height = row.shorter_side() / 4.0;
    let middle = Area::of_disc(row.point(0.5, 0.62), height / 3.0);
    sketch.arrow(row.point(1.0, 0.62), row.point(end, 0.62), Style::line(ink, MEDIUM));
    if is_lost {
        sketch.failure_badge(middle.middle(), height / 2.4);
    }
    sketch.label(Text::name(words).small().ink(ink), Place::below(middle.grown(THICK)));
}

/// Draws the attempts of a batch that first fails as the latest outage begins, on a timeline. Each
/// wait is an arc from one attempt to the next. A band below shows when the provider is down.
pub fn draw_backoff(sketch: &mut Sketch, world: &World, lane: &Lane, places: &Places, note: Area) {
    let Some(&(from, until)) = world.outages.last() else { return };
    let settings = &world.settings;
    let outage = until - from;

    // The waits double, so all waits before an attempt add up to the next wait minus the first.
    let (first_wait, _) = BACKOFF;
    let wait = |retry: u32| first_wait << retry;
    let start =
        |retry: u32| wait(retry) - first_wait + Micros::from(retry) * settings.call.micros();
    let last =
        (0..settings.retries).find(|retry| start(*retry) >= outage).unwrap_or(settings.retries);

    let area = places.queue.union(places.provider);
    let [arcs, band] = area.rows(0.0, [Track::share(3.0), Track::rest()]);
    let timeline = arcs.padded(sketch.em, 0.0);
    let span = start(last).max(outage + outage / 5).max(1);
    let point = |time: Micros| timeline.point(time as f32 / span as f32, 1.0);

    let (down, up) = area.split_left(point(outage).x - area.x);
    let component = Component::Provider(lane.channel);
    sketch.hit_area(band, component.subject(), &component.name());
    for (part, words, colour) in [
        (down, format!("provider down for {}", whole_seconds(outage)), Token::Red),
        (up, "back".into(), Token::Green),
    ] {
        sketch.rect(part.in_row(band), 0.0, Style::filled(tint(colour)));
        sketch.label(Text::name(&words).or("down").small(), Place::inside(part.in_row(band)));
    }

    for retry in 0..last {
        let from = point(start(retry));
        let to = point(start(retry + 1));
        let height = 0.85 * arcs.h * (retry + 1) as f32 / last as f32;
        let hop = Path::at(from).curve_to(
            from.along(to, 0.3).up(height * 4.0 / 3.0),
            from.along(to, 0.6).up(height * 4.0 / 3.0),
            to,
        );
        sketch.path(&hop, Style::line(Token::Blue, THICK));
        if to.x - from.x > sketch.em + sketch.space.small {
            sketch.label(
                Text::name(&whole_seconds(wait(retry)))
                    .small()
                    .ink(Token::Blue)
                    .on_patch()
                    .optional(),
                Place::above(hop.point_at(0.5).left(sketch.space.medium)),
            );
        }
    }

    let radius = (BADGE_RADIUS * sketch.em).min((point(start(1)).x - timeline.x) / 2.0);
    for failed_at in (0..=last).map(start).filter(|time| *time < outage) {
        sketch.failure_badge(point(failed_at), radius);
    }
    let end = point(start(last));
    let is_in_time = start(last) >= outage;
    if is_in_time {
        sketch.circle(end, radius, Style::filled(Token::Green));
    }

    let words = if is_in_time {
        "This attempt will get through."
    } else {
        "The last attempt comes too early."
    };
    sketch.note(note, Text::note(words), end.on_circle(radius, 0.125));
}
