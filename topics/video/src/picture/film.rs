//! Draws the video as a grid of segments: time runs to the right, and each quality (a rung of the
//! ladder) has a row. The segments that the player has loaded are filled, and a line joins them.

use super::screen::{draw_frames, draw_landscape, draw_state_badge};
use super::{Focus, Rooms, title};
use crate::subjects::{megabits, span};
use crate::world::{RIDE, World};
use draw::scene::{Ink, Token};
use sim::{Micros, SECOND};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, TimeScale, Track};

const MIN_RUNG_HEIGHT: Em = Em(1.1);
const PLAYHEAD_RADIUS: Em = Em(0.65);
const TRAIL_DOT: Em = Em(0.16);
const CAMERA_WIDTH: Em = Em(1.5);
/// Covers the part of a whole file that has not arrived.
const VEIL: Ink = Ink::with_alpha(Token::Card, 150);
const PLAYED_ALPHA: u8 = 100;
/// How much of the film a close-up without the buffer shows.
const FIRST_WINDOW: Micros = 24 * SECOND;
/// How much of a broadcast is in sight, unless the delay needs more.
const LIVE_WINDOW: Micros = 44 * SECOND;
/// The camera as shares of its area: a body, and a lens at the right.
const CAMERA: [(f32, f32); 8] = [
    (0.0, 0.0),
    (0.68, 0.0),
    (0.68, 0.4),
    (1.0, 0.1),
    (1.0, 0.9),
    (0.68, 0.6),
    (0.68, 1.0),
    (0.0, 1.0),
];

/// Returns the x of the next segment to load.
pub fn draw(sketch: &mut Sketch, world: &World, rooms: &Rooms, has_ladder: bool) -> f32 {
    let playback = &world.playback;
    let length = world.settings.segment_length();
    let is_live = world.settings.is_live();
    let is_close = rooms.focus == Focus::Segments && !world.settings.is_one_file();
    let [head, live, body] =
        rooms.film.rows(0.0, [sketch.lines(1), sketch.lines(1).only_if(is_live), Track::rest()]);
    draw_title(sketch, world, head, has_ladder);

    let lowest = if has_ladder { 0 } else { playback.best() };
    let names: Vec<_> = (lowest..=playback.best()).map(|rung| rung_name(world, rung)).collect();

    let [name_column, plot] = body.columns(
        sketch.space.medium,
        [sketch.column_for(&names).only_if(has_ladder), Track::rest()],
    );
    let rows = if is_close {
        let from_bottom = (0..names.len()).rev();
        from_bottom.map(|row| plot.row(row, names.len()).padded(0.0, sketch.space.small)).collect()
    } else {
        rung_rows(sketch, world, plot, lowest)
    };

    let scale = time_in_sight(world, plot, is_close, rooms.has_tank);
    let row_of = |rung: usize| rows.get(rung.saturating_sub(lowest)).copied().unwrap_or(plot);
    for (rung, name) in (lowest..).zip(names) {
        if has_ladder {
            sketch.label(name, Place::ending_at(name_column.in_row(row_of(rung)).right_middle()));
        }
        for segment in scale.from / length..scale.to.div_ceil(length) {
            draw_segment(sketch, world, scale, row_of(rung), rung, segment);
            if is_close {
                draw_still(sketch, world, scale, row_of(rung), rung, segment);
            }
        }
    }

    if has_ladder && !is_close {
        let middles = (0..).map(|segment| segment * length + length / 2).zip(&playback.loaded);
        let seen = middles.filter(|(at, _)| scale.shows(*at));
        let trail: Vec<_> =
            seen.map(|(at, rung)| scale.point(at, row_of(usize::from(*rung)))).collect();
        sketch.path(&Path::through(trail.iter().copied()), Style::line(Token::Ink, THIN));
        sketch.dots(
            trail,
            (TRAIL_DOT * sketch.em)
                .min(plot.w * length as f32 / (scale.to - scale.from) as f32 / 8.0),
            Token::Ink,
        );
    }

    if world.settings.is_one_file() && !has_ladder {
        draw_frames(sketch, row_of(lowest), world.grade(lowest), 1.0);
        let missing =
            playback.download.map_or(0.0, |file| 1.0 - file.received as f32 / file.bits as f32);
        let strip = row_of(lowest).inset(sketch.space.small);
        sketch.rect(strip.right_part(strip.w * missing), 0.0, Style::filled(VEIL));
    }

    if is_live {
        draw_delay(sketch, world, scale, live);
    }
    if let Some(rung) = playback.shown() {
        let radius = PLAYHEAD_RADIUS * sketch.em;
        let playhead = Area::of_disc(scale.point(playback.position, row_of(rung)), radius);
        draw_state_badge(
            sketch,
            playhead.moved_into(plot.in_row(sketch.frame())).middle(),
            radius,
            playback.state,
        );
    }
    scale.x((playback.loaded_until() + length / 2).min(scale.to - length / 2))
}

/// The part of the video that is shown: the latest of a broadcast, a close-up around the segment
/// that is playing, or all of it.
fn time_in_sight(world: &World, plot: Area, is_close: bool, has_tank: bool) -> TimeScale {
    let playback = &world.playback;
    if world.settings.is_live() {
        let window = LIVE_WINDOW.max(playback.delay() * 3 / 2);
        let to = window.max(playback.camera() + window / 4);
        return TimeScale { plot, from: to - window, to };
    }

    let length = world.settings.segment_length();
    let end = RIDE.next_multiple_of(length);
    if !is_close {
        return TimeScale { plot, from: 0, to: end };
    }
    let window = if has_tank { world.settings.room() + 2 * length } else { FIRST_WINDOW };
    let window = window.next_multiple_of(length);
    let previous_segment = (playback.position / length).saturating_sub(1) * length;
    let to = (previous_segment + window).min(end);
    TimeScale { plot, from: to.saturating_sub(window), to }
}

fn draw_title(sketch: &mut Sketch, world: &World, row: Area, has_ladder: bool) {
    let length = span(world.settings.segment_length());
    let size = megabits(world.playback.segment_bits(world.playback.best()));
    let form = if world.settings.is_one_file() { "as one file" } else { "in segments" };
    let short = format!("{form} of {length}");
    let long = if has_ladder {
        format!("{short}, on a bitrate ladder")
    } else {
        format!("{short} and {size} megabits")
    };
    title(
        sketch,
        row,
        if world.settings.is_live() { "The broadcast" } else { "The video" },
        &long,
        &short,
    );
}

fn rung_name(world: &World, rung: usize) -> Text {
    let bitrate = megabits(world.playback.bitrate(rung));
    let bitrate = if rung == world.playback.best() { bitrate + " Mbit/s" } else { bitrate };
    let coloured = |words: &str| Text::name(words).small().ink(world.colour(rung));
    match world.quality_word(rung) {
        Some(word) => coloured(&format!("{word} {bitrate}")),
        None => coloured(&bitrate).optional_if(rung != 0 && rung != world.playback.best()),
    }
}

/// A row for each rung from `lowest` upwards. Its height shows the bitrate, as far as there is
/// room.
fn rung_rows(sketch: &Sketch, world: &World, plot: Area, lowest: usize) -> Vec<Area> {
    let playback = &world.playback;
    let share = |rung| playback.bitrate(rung) as f32 / playback.bitrate(playback.best()) as f32;
    let rungs = lowest..playback.ladder.len();
    let least = (MIN_RUNG_HEIGHT * sketch.em).min(plot.h / rungs.len() as f32);
    let rows = plot.rows_of(
        0.0,
        rungs.clone().rev().map(|rung| Track::share(share(rung)).at_least(least)).collect(),
    );
    let tallest = rows.first().map_or(0.0, |row| row.h - sketch.space.small);
    let height = |rung| (tallest * share(rung)).max(least * 0.75);
    rows.iter().rev().zip(rungs).map(|(row, rung)| row.flattened_to(height(rung))).collect()
}

fn draw_segment(
    sketch: &mut Sketch,
    world: &World,
    scale: TimeScale,
    row: Area,
    rung: usize,
    segment: u64,
) {
    let playback = &world.playback;
    let length = world.settings.segment_length();
    let begins = segment * length;
    let ends = (segment + 1) * length;
    let recorded_until = if world.settings.is_live() { ends.min(playback.camera()) } else { ends };
    if recorded_until <= begins {
        return;
    }

    let slot = scale.during(begins, recorded_until, row);
    let cell = slot.padded((slot.w / 14.0).min(sketch.space.tiny), 0.0);
    let colour = world.colour(rung);
    let corner = CELL_CORNER * sketch.em;
    let download = playback
        .download
        .filter(|download| download.rung == rung && begins == playback.loaded_until());
    let style = if playback.loaded.get(segment as usize) == Some(&(rung as u8)) {
        Style::filled(Ink::with_alpha(
            colour,
            if ends <= playback.position { PLAYED_ALPHA } else { u8::MAX },
        ))
    } else if let Some(download) = download {
        let received = cell.left_part(cell.w * download.received as f32 / download.bits as f32);
        sketch.rect(received, corner, Style::filled(colour));
        Style::line(colour, THIN).dashed()
    } else if playback.exists(begins) {
        Style::filled(Token::Wash).outlined(Token::Line, HAIRLINE)
    } else {
        Style::line(Token::Soft, HAIRLINE).dashed()
    };
    sketch.rect(cell, corner, style);
    if playback.abandoned.contains(&(segment as u32, rung as u8)) {
        sketch.cross(cell.middle(), (MARK_ARM * sketch.em).min(cell.w / 3.0));
    }
}

/// The segment's first picture, which is pale until the segment has arrived.
fn draw_still(
    sketch: &mut Sketch,
    world: &World,
    scale: TimeScale,
    row: Area,
    rung: usize,
    segment: u64,
) {
    let length = world.settings.segment_length();
    let slot = scale.during(segment * length, (segment + 1) * length, row);
    let frame = slot.inset(slot.shorter_side() / 7.0).flattened_to(slot.w);
    sketch.rect(frame.grown(HAIRLINE), 0.0, Style::filled(Token::Card));
    draw_landscape(sketch, frame, world.grade(rung), segment * length);
    if world.playback.loaded.get(segment as usize) != Some(&(rung as u8)) {
        sketch.rect(frame, 0.0, Style::filled(VEIL));
    }
}

/// The camera at the newest moment, and the way back from it to the moment on the screen.
fn draw_delay(sketch: &mut Sketch, world: &World, scale: TimeScale, row: Area) {
    let playback = &world.playback;
    let gap = scale.during(playback.position, playback.camera(), row);
    let width = CAMERA_WIDTH * sketch.em;
    let beside = Area::between(Point::new(gap.right(), scale.plot.y), scale.plot.bottom_right());
    let middle =
        beside.left_part(sketch.width_of(&Text::soft("camera")) + sketch.space.medium).middle();
    let camera = Area::around(middle.up(width / 2.0), width, width * 0.6);
    sketch.path(&Path::in_area(camera, &CAMERA).close(), Style::filled(Token::Ink));
    sketch.label(Text::soft("camera"), Place::below(camera));
    let style = Style::line(Token::Ink, MEDIUM);
    sketch.line(gap.right_middle(), beside.bottom_left(), style);
    if playback.started.is_some() {
        sketch.path(
            &Path::through([gap.bottom_left(), gap.left_middle(), gap.right_middle()]),
            style,
        );
        let text = Text::name(&format!("latency {}", span(playback.delay()))).small();
        if sketch.width_of(&text) + sketch.em < gap.w {
            sketch.label(text.on_patch(), Place::at(gap.middle()));
        } else {
            sketch.label(text, Place::left_of(gap).or(Place::right_of(gap)));
        }
    }
}
