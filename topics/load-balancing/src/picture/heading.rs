//! Draws the text around a *lane* (one policy's simulation): the policy's name, its result so far,
//! the servers that it has picked last, the titles of the columns, and the legend.

use super::lane::{Lane, draw_chip};
use super::layout::{Form, Heading};
use super::queues::reported_style;
use crate::settings::{HealthChecks, Policy, Sessions};
use crate::trail::PICKS_KEPT;
use explainer::settings::Choice;
use explainer::words::{count, milliseconds};
use sim::decimal::fixed;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Key, Look, Place, Sketch, Text, Track, hue};

pub fn draw(sketch: &mut Sketch, lane: &Lane) {
    let Sketch { em, space, .. } = *sketch;
    let settings = &lane.pool.settings;
    // Two lanes differ only in their policy, so they keep its name.
    let is_named_by_cookie =
        settings.sessions == Sessions::Sticky && settings.beside.policy().is_none();
    let is_beside_haproxy =
        settings.beside.policy().is_some_and(|other| other.haproxy_method().is_some());
    let policy = Text::name(if is_named_by_cookie {
        "Sticky sessions"
    } else if settings.policy == Policy::RoundRobin && is_beside_haproxy {
        "nginx round robin"
    } else {
        settings.policy.label()
    });
    let result = result(lane);
    let shorter = result.replace(" latency", "");
    let result = if lane.shown.latency && !result.is_empty() {
        Text::new(&format!("{result} so far")).or(&format!("{shorter} so far"))
    } else {
        Text::new(&result)
    };
    let result = result.or(&shorter).shrinking();

    match lane.plan.heading {
        (Heading::UnderBalancer, area) => {
            let line =
                |nth: f32| area.top_part(LINE_HEIGHT * em).moved(0.0, nth * (LINE_HEIGHT * em));
            sketch.label(policy.scaled(1.1).shrinking(), Place::at(line(0.0).middle()));
            sketch.label(result, Place::inside(line(1.0)));
            if lane.shown.picks {
                draw_picks(sketch, lane, line(2.0).moved(0.0, space.small));
            }
        }
        (Heading::Above | Heading::Below, line) => {
            let (name, rest) = line.split_left(sketch.width_of(&policy) + em);
            sketch.label(policy, Place::left_in(name));
            if lane.shown.picks {
                draw_picks(sketch, lane, rest);
            } else {
                sketch.label(result, Place::left_in(rest));
            }
        }
    }
}

/// The lane's result, in the measure that the shown parts are about.
fn result(lane: &Lane) -> String {
    let Lane { pool, system, .. } = lane;
    let failed = format!("{}% failed", fixed(system.error_percent(), 0));
    if lane.shown.sessions {
        return format!("{} lost", count(pool.sessions_lost, "session"));
    }
    if lane.shown.errors || lane.shown.standby || system.stats.given_up > 0 {
        let refused = pool.trail.refused_by_balancer;
        return if refused > 0 { format!("{} refused", count(refused, "request")) } else { failed };
    }
    system
        .stats
        .latency
        .mean()
        .map(|mean| format!("mean latency {}", milliseconds(mean)))
        .unwrap_or_default()
}

/// The servers of the latest requests, from left to right.
fn draw_picks(sketch: &mut Sketch, lane: &Lane, line: Area) {
    let space = sketch.space;
    let title = Text::soft("latest picks").optional();
    let chips = Track::fixed((line.h + space.tiny) * PICKS_KEPT as f32);
    // Under the balancer the picks are centred, and elsewhere they keep to the left.
    let (heading, _) = lane.plan.heading;
    let rest = Track::rest().only_if(heading != Heading::UnderBalancer);
    let [words, chips, _] =
        line.columns(space.small, [Track::fixed(sketch.width_of(&title)).optional(), chips, rest]);
    sketch.label(title, Place::right_in(words));
    sketch.keep_clear(chips);

    let picks = &lane.pool.trail.picks;
    for (index, server) in picks.iter().enumerate() {
        let look = if index + 1 == picks.len() {
            Look::Solid(hue(*server))
        } else {
            Look::Tinted(hue(*server))
        };
        draw_chip(sketch, chips.grid(PICKS_KEPT, 1, space.tiny).cell(index), *server, look);
    }
}

pub fn draw_column_titles(sketch: &mut Sketch, lane: &Lane) {
    let (Form::Rows, Some(places)) = (lane.plan.form, lane.plan.server_places.first()) else {
        return;
    };
    let space = sketch.space;
    let above = |column: Area| column.in_row(lane.plan.titles);
    if lane.pool.settings.has_local_sessions() {
        let shelves = places.shelf.padded(-space.small, 0.0);
        let place = Place::above(shelves).or(Place::inside(above(shelves))).within(shelves.w);
        sketch.label(Text::soft("sessions in memory").or("sessions"), place);
    }
    if lane.shown.counts {
        sketch.label(Text::soft("received").or("got"), Place::inside(above(places.count)));
    }
    let card = above(places.card).padded(space.small, 0.0);
    if lane.shown.speed {
        sketch
            .label(Text::soft("speed").optional(), Place::right_in(card.padded(space.medium, 0.0)));
    }
}

pub fn draw_legend(sketch: &mut Sketch, area: Area, lane: &Lane) {
    let settings = &lane.pool.settings;
    let has_rows = lane.plan.form == Form::Rows;
    let words = |words| Text::soft(words).optional();
    let mut keys = Vec::new();
    if settings.sends_probes() && settings.health_checks != HealthChecks::Connect {
        keys.push(Key::drawn(words("probe"), Em(1.0), |sketch, sign| {
            sketch.heart(sign.middle(), sign.w / 2.0)
        }));
    }
    if !has_rows && (0..lane.plan.server_places.len()).any(|server| lane.marks_report(server)) {
        keys.push(Key::line(
            words("queue at the last report").or("reported queue"),
            reported_style(),
        ));
    }
    if !area.is_empty() {
        sketch.legend(area, keys);
    }
}
