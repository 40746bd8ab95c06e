//! The sentence about what the player does now.

use super::{Focus, Rooms};
use crate::settings::Rule;
use crate::subjects::span;
use crate::world::World;
use crate::world::playback::State;
use sketch::{Place, Point, Sketch, Text};

fn words(world: &World) -> &'static str {
    match world.playback.state {
        State::Waiting if world.settings.is_one_file() => "The player waits for the whole file.",
        State::Waiting => "The player waits for the first segment.",
        State::Stalled => "The buffer is empty, so the picture stalls.",
        State::Playing => while_playing(world),
    }
}

/// The first of these remarks that is true.
fn while_playing(world: &World) -> &'static str {
    let playback = &world.playback;
    let settings = &world.settings;
    let is_below_best = playback.rung < playback.best();
    let is_draining = u64::from(world.bandwidth_kbps()) * 1_000 < playback.bitrate(playback.rung);
    let is_underestimated = settings.rule == Rule::Throughput
        && is_below_best
        && playback.throughput.estimate() < f64::from(world.bandwidth_kbps()) * 1e3 / 2.0;

    if playback.is_catching_up() {
        "The player catches up: 10% faster."
    } else if !settings.is_live() && !playback.next_exists() {
        "The whole video has arrived."
    } else if world.bandwidth_kbps() == 0 {
        "No signal, but the buffer plays on."
    } else if is_draining {
        "The buffer drains faster than it fills."
    } else if is_underestimated {
        "The estimate lags behind the bandwidth."
    } else if playback.shown() > Some(playback.rung) {
        "The buffer buys time to step down."
    } else if playback.shown() < Some(playback.rung) {
        "Better segments are on their way."
    } else if is_below_best && settings.rule == Rule::Lowest {
        "Every segment is small and blurry."
    } else if settings.is_live() {
        "Only finished segments can be loaded."
    } else if is_below_best {
        "Smaller segments keep the video playing."
    } else if playback.buffer() + 2 * settings.segment_length() >= settings.room() {
        "These segments are loaded ahead."
    } else {
        "Segments come faster than they are played."
    }
}

/// `surface` is where the note points at the buffer, if the buffer is shown.
pub fn draw(sketch: &mut Sketch, world: &World, rooms: &Rooms, surface: Option<Point>) {
    let text = match world.playback.started {
        Some(started) if !rooms.has_tank => {
            Text::note(&format!("After {}, the video starts to play.", span(started)))
        }
        _ => Text::note(words(world)),
    };
    if !rooms.is_roomy {
        return sketch.label(text, Place::aligned_in(rooms.note, 0.0, 0.0));
    }

    let is_left = rooms.focus != Focus::All;
    let target = surface.unwrap_or(rooms.screen.left_middle());
    let level = ((target.y - rooms.note.y) / rooms.note.h.max(1.0)).min(1.0);
    sketch.label_then(
        text,
        Place::aligned_in(rooms.note, 0.0, if is_left { level } else { 0.5 }),
        move |sketch, area| {
            if let Some(area) = area.map(|area| area.grown(sketch.space.small)) {
                sketch.note_line(
                    if is_left { Point { x: area.right(), ..target } } else { area.left_middle() },
                    target,
                );
            }
        },
    );
}
