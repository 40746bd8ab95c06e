//! Draws a release. The gateway on the left has a lane to each instance. On the right are two
//! boxes, for version 1 and version 2, each with three instances and what they are doing.

use super::{Frame, Note, alarming, handle, share_left, traffic};
use crate::actions::begin_release;
use crate::settings::Strategy;
use crate::subjects::{SubjectKind, instance_name, nth};
use crate::world::World;
use crate::world::release::{
    ALARM_DELAY, LIST_DELAY, NEW, OLD, Phase, REQUEST_TIME, Release, START_TIME, Stage,
};
use draw::scene::Token;
use explainer::words::{duration, seconds};
use sketch::sizes::{CARD_CORNER, THIN};
use sketch::{Em, Look, Place, Size, Sketch, Style, Text, Track};

const GATEWAY_WIDTH: Em = Em(6.0);
const GATEWAY_HEIGHT: Em = Em(7.5);
const VERSION_WIDTH: Em = Em(14.8);
const TITLE_WIDTH: Em = Em(5.4);
const RACK: Em = Em(3.0);
const RING: Em = Em(0.65);

fn colour(instance: usize) -> Token {
    if OLD.contains(&instance) { Token::Blue } else { Token::Green }
}

pub fn draw(sketch: &mut Sketch, frame: Frame, release: &Release) -> Note {
    let settings = &frame.world.settings;
    let is_wide = sketch.size != Size::Phone;
    let [users, gateway, _, versions] = frame.area.columns(
        0.0,
        [
            Track::rest().only_if(is_wide),
            Track::rest().at_least(GATEWAY_WIDTH * sketch.em),
            Track::share(2.4),
            Track::share(2.8).at_least(VERSION_WIDTH * sketch.em + sketch.space.huge),
        ],
    );
    if is_wide {
        for (_, at) in traffic::draw_inflow(sketch, users, frame.at) {
            traffic::draw_dot(sketch, at, Token::Soft);
        }
    }

    let gateway = gateway.flattened_to(GATEWAY_HEIGHT * sketch.em);
    let boxes = versions.grid(1, 2, sketch.space.medium);
    for (version, area) in [OLD, NEW].into_iter().zip(boxes.cells()) {
        let has_bug = version == NEW && settings.has_bug;
        let (rows, title) = area.inset(sketch.space.small).split_right(TITLE_WIDTH * sketch.em);
        for (place, index) in version.clone().enumerate() {
            let row = rows.row(place, version.len());
            let from = gateway.padded(0.0, sketch.space.medium).row(index, NEW.end).right_middle();
            let route = traffic::sweep(from, area.in_row(row).left_middle());
            let is_used = release.gets_requests(index, frame.world.last_tick, settings.strategy);
            let fails = has_bug || release.instances[index].phase == Phase::Stopped;
            let lane_colour = if fails { Token::Red } else { colour(index) };
            traffic::draw_lane(sketch, &route, is_used.then_some(lane_colour));
            traffic::draw_requests(sketch, frame, index, &route, colour(index));
            draw_instance(sketch, Frame { area: row, ..frame }, release, index);
        }

        sketch.rect(area, CARD_CORNER * sketch.em, Style::line(colour(version.start), THIN));
        let name = Text::name(if version == OLD { "Version 1" } else { "Version 2" })
            .ink(colour(version.start));
        sketch.label(
            if has_bug { name.over(alarming("has a bug")) } else { name },
            Place::inside(title),
        );
        if version == NEW && release.stage == Stage::Before {
            handle(sketch, area, &begin_release());
        }
    }

    sketch.card(gateway, CARD_CORNER * sketch.em, Look::Plain);
    let is_empty = frame.world.log.requests.last().is_some_and(|request| request.lane.is_none());
    let listed = (OLD.start..NEW.end)
        .filter(|index| release.gets_requests(*index, frame.world.last_tick, settings.strategy));
    let list = if is_empty {
        alarming("empty list")
    } else {
        Text::soft(&format!("{} on its list", listed.count()))
    };
    sketch.label(Text::name("Gateway").over(list), Place::inside(gateway));
    if frame.world.log.failed > 0 {
        sketch
            .label(alarming(&format!("{} failed", frame.world.log.failed)), Place::below(gateway));
    }
    (note(frame, release, is_empty), None)
}

fn draw_instance(
    sketch: &mut Sketch,
    Frame { world, at, area }: Frame,
    release: &Release,
    index: usize,
) {
    let instance = release.instances[index];
    let colour = colour(index);
    let rack = Track::fixed((RACK * sketch.em).min(area.h * 1.2));
    let [rack, words] =
        area.padded(sketch.space.small, 0.0).columns(sketch.space.medium, [rack, Track::rest()]);
    let rack = rack.padded(0.0, sketch.space.tiny).flattened_to(rack.w);
    // `length` is the duration of a phase that ends by itself, and gets a timer.
    let (look, length) = match instance.phase {
        Phase::Off | Phase::Stopped => (Look::Ghost(Token::Line), None),
        Phase::Starting => (Look::Ghost(colour), Some(START_TIME)),
        Phase::Ready => (Look::Tinted(colour), None),
        Phase::Draining => (Look::Tinted(colour), Some(world.settings.drain.micros())),
    };
    sketch.hit_area(rack, nth(SubjectKind::Instance, index), &instance_name(index));
    sketch.server(rack, look);

    let name = world.phase_name(release, index);
    let is_canary = index == NEW.start
        && world.settings.strategy == Strategy::Canary
        && matches!(release.stage, Stage::Trial { .. });
    let text = match length {
        Some(_) => Text::name(name).small(),
        None if is_canary => Text::name("canary").small(),
        None => Text::soft(name),
    };
    if let Some(length) = length {
        let centre = words
            .left_middle()
            .right(sketch.width_of(&text) + sketch.space.medium + RING * sketch.em);
        sketch.timer_ring(
            centre,
            RING * sketch.em,
            share_left(instance.since + length, at, length),
            colour,
        );
    }
    sketch.label(text, Place::left_in(words));
}

fn note(Frame { world, at, .. }: Frame, release: &Release, is_list_empty: bool) -> String {
    let strategy = world.settings.strategy;
    if release.stage == Stage::Before {
        return format!("Version 1 is serving. A request takes {}.", duration(REQUEST_TIME));
    }
    if is_list_empty {
        return format!("No instance is serving, and a start takes {}.", duration(START_TIME));
    }

    let percent = if strategy == Strategy::Canary { world.settings.canary.0 } else { 100 };
    let time_to_alert = release.alarm_at.map(|alarm| seconds(alarm.saturating_sub(at)));
    match (release.stage, time_to_alert) {
        (Stage::Back, _) if matches!(strategy, Strategy::BlueGreen | Strategy::Canary) => {
            let delay = duration(ALARM_DELAY);
            format!("Version 2 got {percent}% of the requests for {delay}. Then the alert fired.")
        }
        (Stage::Back, _) => "The alert has fired, so version 1 is started again.".into(),
        (Stage::Trial { .. }, Some(time)) => {
            format!("Version 2 fails its {percent}% of the requests. The alert fires in {time}.")
        }
        (Stage::Trial { .. }, None) => {
            format!("Version 2 gets {percent}% of the requests. Version 1 keeps running.")
        }
        (_, Some(time)) => format!("Version 2 fails. The alert fires in {time}."),
        (_, None) => progress_note(world, release),
    }
}

/// How far the replacement of version 1 has come.
fn progress_note(world: &World, release: &Release) -> String {
    let is_stopped_but_listed = |index: usize| {
        release.instances[index].phase == Phase::Stopped
            && release.gets_requests(index, world.last_tick, world.settings.strategy)
    };
    if OLD.into_iter().any(is_stopped_but_listed) {
        let delay = duration(LIST_DELAY);
        format!("An instance has stopped, but the gateway learns that {delay} late.")
    } else if release.instances.iter().any(|instance| instance.phase == Phase::Draining) {
        let time = duration(world.settings.drain.micros());
        format!("An instance drains for {time}: it finishes its requests.")
    } else if release.running(OLD) == 0 {
        "Version 2 has replaced version 1.".into()
    } else {
        "Version 2 starts while version 1 is serving.".into()
    }
}
