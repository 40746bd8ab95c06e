//! The sentence about what the player does now.

use super::{Focus, Rooms};
use crate::settings::Rule;
use crate::subjects::span;
use crate::world::World;
use crate::world::playback::State;
use sketch::{Place, Point, Sketch, Text};

fn words(world: &World) -> &'static str {
    let playback = &world.playback;
    let is_draining = u64::from(world.bandwidth_kbps()) * 1_000 < playback.bitrate(playback.rung);
    let is_underestimated = world.settings.rule == Rule::Throughput
        && playback.rung < playback.best()
        && playback.throughput.estimate() < f64::from(world.bandwidth_kbps()) * 1e3 / 2.0;
    let is_live = world.settings.is_live();
    match playback.state {
        State::Waiting if world.settings.is_one_file() => "The player waits for the whole file.",
        State::Waiting => "The player waits for the first segment.",
        State::Stalled => "The buffer is empty, so the picture stalls.",
        _ if playback.is_catching_up() => "The player catches up: 10% faster.",
        _ if !is_live && !playback.next_exists() => "The whole video has arrived.",
        _ if world.bandwidth_kbps() == 0 => "No signal, but the buffer plays on.",
        _ if is_draining => "The buffer drains faster than it fills.",
        _ if is_underestimated => "The estimate lags behind the bandwidth.",
        _ if playback.shown() > Some(playback.rung) => "The buffer buys time to step down.",
        _ if playback.shown() < Some(playback.rung) => "Better segments are on their way.",
        _ if playback.rung < playback.best() && world.settings.rule == Rule::Lowest => {
            "Every segment is small and blurry."
        }
        _ if is_live => "Only finished segments can be loaded.",
        _ if playback.rung < playback.best() => "Smaller segments keep the video playing.",
        _ if playback.buffer() + 2 * world.settings.segment_length() >= world.settings.room() => {
            "These segments are loaded ahead."
        }
        _ => "Segments come faster than they are played.",
    }
}

pub fn draw(sketch: &mut Sketch, world: &World, rooms: &Rooms, surface: Option<Point>) {
    let text = match world.playback.started.filter(|_| !rooms.has_tank) {
        Some(started) => Text::note(&format!("After {}, the video starts to play.", span(started))),
        None => Text::note(words(world)),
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
