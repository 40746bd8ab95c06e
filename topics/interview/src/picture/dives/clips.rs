//! The picture of a spike of video uploads. From left to right, above a conveyor belt: the phones
//! that upload, a heap of the clips that wait in the queue, and the encoders as turning gears.

use super::{Dive, mark_part};
use crate::picture::sub_area;
use designer::model::Key;
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::THIN;
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track};

const CLIPS_IN_A_TILE: u64 = 5;
/// The tiles in the lowest row of the largest heap.
const BASE: usize = 11;
const BELT_HEIGHT: Em = Em(1.3);
const PHONE_ASPECT: f32 = 0.58;
/// A phone stands for this many uploads a second.
const UPLOADS_OF_A_PHONE: u64 = 20;
const MAX_PHONES: usize = 3;

pub fn draw(sketch: &mut Sketch, area: Area, Dive { engine, at, .. }: Dive) {
    let tracks =
        [sketch.note_row(2), Track::rest(), Track::fixed(BELT_HEIGHT * sketch.em), sketch.lines(2)];
    let [note, floor, belt, names] = area.rows(sketch.space.small, tracks);
    let (_, floor) = floor.split_top(sketch.space.medium);
    let [phones, heap, machines] =
        floor.columns(sketch.space.medium, [Track::rest(), Track::share(5.5), Track::share(1.5)]);
    // The belt and the gears go round once in two seconds, and stop with the run.
    let turns = (at.min(engine.now()) % (2 * SECOND)) as f32 / (2 * SECOND) as f32;
    sketch.rect(belt, belt.h / 2.0, Look::Plain.style());
    for mark in 0..BASE {
        let place = belt.padded(belt.h, 0.0).point((mark as f32 + turns) / BASE as f32, 0.5);
        sketch.chevron(place, belt.h / 4.0, 0.25, Token::Soft);
    }
    let caption = |name: &str, colour: Token, detail: String| {
        Text::name(name).ink(colour).over(Text::soft(&detail))
    };

    mark_part(sketch, phones, engine, "uploads");
    let uploads = engine.recent().parts.first().map_or(0, |figures| figures.calls);
    for row in (0..MAX_PHONES).rev().take(uploads.div_ceil(UPLOADS_OF_A_PHONE).max(1) as usize) {
        let body = phones.grid(1, MAX_PHONES, sketch.space.medium).cell(row).fitted(PHONE_ASPECT);
        let screen = sketch.phone(body, Token::Soft);
        draw_clip(sketch, screen.fitted(1.0).scaled(0.85));
    }
    sketch.label(
        caption("Uploads", Token::Blue, format!("{} so far", engine.totals().writes)),
        Place::left_in(names),
    );

    let Some(encoders) = mark_part(sketch, machines, engine, "encoders") else { return };
    let count = encoders.machines();
    for machine in
        machines.packed(count as usize, 1.0, sketch.space.small).cells().take(count as usize)
    {
        sketch.card(machine, sketch.space.small, Look::Tinted(Token::Green));
        sketch.gear(
            machine.middle(),
            0.36 * machine.shorter_side(),
            turns,
            Look::Solid(Token::Green),
        );
        sketch.circle(machine.middle(), machine.shorter_side() / 8.0, Style::filled(Token::Card));
    }
    let capacity = count * encoders.get(Key::Slots) * SECOND / encoders.get(Key::Work).max(1);
    sketch.label(
        caption(&format!("{count} encoders"), Token::Green, format!("{capacity} a second")),
        Place::right_in(names),
    );

    mark_part(sketch, heap, engine, "queue");
    let backlog = engine.totals().backlog;
    let top = draw_heap(sketch, heap, backlog.div_ceil(CLIPS_IN_A_TILE) as usize);
    if backlog == 0 {
        // Without a heap, a few clips ride the belt.
        for place in (0..BASE - 2).step_by(2) {
            let tile = heap.column(place, BASE).row(BASE - 1, BASE);
            draw_clip(sketch, tile.moved(2.0 * turns * tile.w, 0.0));
        }
    }
    let key = Text::soft(&format!("each tile: {CLIPS_IN_A_TILE} clips"));
    sketch.label(Text::name("Queue").over(key), Place::inside(heap.in_row(names)));
    let words = if backlog < CLIPS_IN_A_TILE {
        "The encoders keep up, so nothing piles up.".into()
    } else {
        format!("Every upload is confirmed, but {backlog} clips still wait.")
    };
    sketch.note(note, Text::note(&words), top.unwrap_or(machines).top_middle());
}

/// Stacks tiles into a pyramid. It grows from the right, by one diagonal (`slope`) at a time, each
/// from the bottom up. Returns its highest tile.
fn draw_heap(sketch: &mut Sketch, area: Area, tiles: usize) -> Option<Area> {
    let corner = area.column(BASE - 1, BASE).row(BASE - 1, BASE);
    let mut top = None;
    for (slope, level) in
        (0..BASE).flat_map(|slope| (0..=slope).map(move |level| (slope, level))).take(tiles)
    {
        let tile = corner
            .moved((level as f32 / 2.0 - slope as f32) * corner.w, -(level as f32) * corner.h);
        draw_clip(sketch, tile);
        if level == slope {
            top = Some(tile);
        }
    }
    top
}

fn draw_clip(sketch: &mut Sketch, area: Area) {
    sketch.card(area.inset(THIN), area.shorter_side() / 6.0, Look::Tinted(Token::Blue));
    let sign = sub_area(area.fitted(1.0), 0.36..0.7, 0.3..0.7);
    sketch.path(
        &Path::in_area(sign, &[(0.0, 0.0), (1.0, 0.5), (0.0, 1.0)]).close(),
        Style::filled(Token::Blue),
    );
}
