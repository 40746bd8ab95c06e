//! The tries of one message: each call to the provider, and what became of its answer.

use super::draw_code;
use super::layout::Places;
use super::phone::whole_seconds;
use crate::world::{BACKOFF, Lane, Thing, World};
use draw::motion::between;
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, tint};

const NARROWEST_WORKER: Em = Em(4.5);

/// Returns a point on the worker.
pub fn draw(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, places: &Places) -> Point {
    let area = places.queue.in_row(places.provider);
    let [worker, ways] = area
        .columns(0.0, [Track::rest().at_least(NARROWEST_WORKER * sketch.em), Track::share(2.3)]);
    let thing = Thing::Workers(lane.channel);
    sketch.rect(worker, CARD_CORNER * sketch.em, Style::line(Token::Soft, MEDIUM));
    let gear = worker.inset(sketch.space.medium).fitted(1.0);
    sketch.hit_area(gear, thing.subject(), &thing.name());
    sketch.gear(gear.middle(), gear.w / 2.0, 0.0, Look::Tinted(Token::Orange));
    sketch.key(gear.middle(), gear.w / 2.0, Token::Orange);
    sketch.label(Text::name("Worker").small(), Place::below(gear));
    let Some(code) = world.code else { return worker.top_middle() };
    let cards = || world.cards.iter().filter(|card| card.job == code.job);
    let call = lane
        .calls
        .iter()
        .flatten()
        .find(|it| it.job == code.job && cards().all(|card| card.at <= it.began));
    let tries = cards().count() + usize::from(call.is_some());
    for index in 0..tries {
        let row = ways.row(index, tries.max(2)).inset(sketch.space.medium);
        let card = cards().nth(index);
        let come = call
            .filter(|_| card.is_none())
            .map_or(1.0, |call| between(at, call.began, call.began + SECOND));
        let height = row.shorter_side() / 4.0;
        let key = Area::around(row.point(0.2 + 0.3 * come, 0.3), height, height);
        sketch.arrow(row.point(0.0, 0.3), row.point(1.0, 0.3), Style::line(Token::Orange, THICK));
        draw_code(sketch, key.middle(), height, Look::Solid(Token::Orange));
        sketch.label(Text::name(if index == 0 { "request" } else { "retry" }), Place::above(key));
        let Some(card) = card else { continue };
        let is_lost = index + 1 < tries || world.is_unconfirmed(card);
        let (words, ink, end) = if is_lost {
            ("“ok” is lost", Token::Red, 0.5)
        } else {
            ("“ok”", Token::Green, 0.0)
        };
        let middle = Area::of_disc(row.point(0.5, 0.62), height / 3.0);
        sketch.arrow(row.point(1.0, 0.62), row.point(end, 0.62), Style::line(ink, MEDIUM));
        if is_lost {
            sketch.failure_badge(middle.middle(), height / 2.4);
        }
        sketch.label(Text::name(words).small().ink(ink), Place::below(middle.grown(THICK)));
    }
    worker.top_middle()
}

/// The schedule of a batch that first fails as the latest outage begins: each wait is a hop along
/// the time.
pub fn draw_backoff(sketch: &mut Sketch, world: &World, lane: &Lane, places: &Places, note: Area) {
    let Some(&(from, until)) = world.outages.last() else { return };
    let settings = &world.settings;
    let outage = until - from;
    let wait = |retry: u32| BACKOFF.0 << retry;
    let start = |retry: u32| wait(retry) - wait(0) + Micros::from(retry) * settings.call.micros();
    let last =
        (0..settings.retries).find(|retry| start(*retry) >= outage).unwrap_or(settings.retries);
    let area = places.queue.union(places.provider);
    let [sky, ground] = area.rows(0.0, [Track::share(3.0), Track::rest()]);
    let road = sky.padded(sketch.em, 0.0);
    let point = |time: Micros| {
        road.point(time as f32 / start(last).max(outage + outage / 5).max(1) as f32, 1.0)
    };
    let (down, up) = area.split_left(point(outage).x - area.x);
    let thing = Thing::Provider(lane.channel);
    sketch.hit_area(ground, thing.subject(), &thing.name());
    for (part, words, colour) in [
        (down, format!("provider down for {}", whole_seconds(outage)), Token::Red),
        (up, "back".into(), Token::Green),
    ] {
        sketch.rect(part.in_row(ground), 0.0, Style::filled(tint(colour)));
        sketch.label(Text::name(&words).or("down").small(), Place::inside(part.in_row(ground)));
    }

    for retry in 0..last {
        let [from, to] = [retry, retry + 1].map(|it| point(start(it)));
        let height = 0.85 * sky.h * (retry + 1) as f32 / last as f32;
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

    let radius = (BADGE_RADIUS * sketch.em).min((point(start(1)).x - road.x) / 2.0);
    (0..=last)
        .map(start)
        .filter(|time| *time < outage)
        .for_each(|time| sketch.failure_badge(point(time), radius));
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
