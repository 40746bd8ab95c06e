//! The player's screen: a landscape, in blocks as coarse as the quality.

use super::{Rooms, SCREEN_ASPECT};
use crate::subjects::PLAYER;
use crate::world::World;
use crate::world::playback::State;
use draw::motion::lerp;
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::{CELL_CORNER, HAIRLINE, ICON, THICK};
use sketch::{Area, Path, Place, Point, Sketch, Style, Text, tint};

/// How many blocks wide and high the picture is in each grade.
const BLOCKS: [(u16, u16); 4] = [(13, 8), (22, 14), (40, 25), (64, 1_000)];
/// The peaks and valleys, as shares of the height from the top. They repeat.
const RIDGE: [f32; 6] = [0.85, 0.4, 0.7, 0.25, 0.65, 0.5];
const MOST_FRAMES: usize = 10;
const SLOPES_IN_SIGHT: f32 = 4.0;
/// How long a slope takes to pass.
const SLOPE_TIME: Micros = 8 * SECOND;

pub fn draw(sketch: &mut Sketch, world: &World, rooms: &Rooms) {
    let playback = &world.playback;
    let screen = rooms.screen;
    sketch.hit_area(screen, PLAYER, "The player");
    match playback.shown() {
        Some(rung) => draw_landscape(sketch, screen, world.grade(rung), playback.position),
        None => sketch.rect(screen, 0.0, Style::filled(Token::Wash)),
    }

    let frame = if playback.state == State::Stalled { Token::Red } else { Token::Ink };
    sketch.rect(screen, CELL_CORNER * sketch.em, Style::line(frame, THICK));
    let playing = if playback.state == State::Playing { playback.shown() } else { None };
    let flow = playing.map(|rung| world.colour(rung));
    if flow.is_none() {
        draw_state_badge(
            sketch,
            screen.middle(),
            (screen.shorter_side() / 5.0).min(ICON * sketch.em),
            playback.state,
        );
    }

    let outlet = rooms.tank.bottom_right().moved(THICK, -sketch.space.medium);
    if rooms.has_tank {
        sketch.arrow(
            outlet,
            Point::new(screen.x - THICK, outlet.y),
            Style::line(flow.unwrap_or(Token::Line), THICK),
        );
    }
    let name = Text::name("Player").then(Text::soft(&world.screen_state()).optional());
    let row = screen.in_row(rooms.names);
    sketch.label(name, Place::inside(row).or(Place::ending_at(row.right_middle())));
}

/// Frames of the film side by side, as far as they lie within a share of the strip.
pub fn draw_frames(sketch: &mut Sketch, strip: Area, grade: usize, share: f32) {
    let count = ((strip.w / strip.h / SCREEN_ASPECT) as usize).clamp(1, MOST_FRAMES);
    let frames = strip.inset(sketch.space.small).grid(count, 1, sketch.space.small);
    for (nth, frame) in (0..).zip(frames.cells().take((count as f32 * share) as usize)) {
        sketch.rect(frame, 0.0, Style::filled(Token::Card));
        draw_landscape(sketch, frame, grade, nth * SLOPE_TIME / 2);
        sketch.rect(frame, 0.0, Style::line(Token::Card, HAIRLINE));
    }
}

pub fn draw_landscape(sketch: &mut Sketch, screen: Area, grade: usize, position: Micros) {
    let (columns, rows) = BLOCKS[grade];
    let across = f32::from(columns);
    let down = f32::from(rows);
    sketch.rect(screen, 0.0, Style::filled(tint(Token::Sky)));
    let sun = Area::of_disc(screen.point(0.82, 0.2), screen.h / 10.0);
    sketch.rect(
        sun,
        sun.w / 2.0 * grade as f32 / (BLOCKS.len() - 1) as f32,
        Style::filled(Token::Orange),
    );

    // The ridge moves to the left as the video plays, and is rounded to whole blocks.
    let mut mountains = Path::at(screen.bottom_left());
    for column in (0..columns).map(f32::from) {
        let way = position as f32 / SLOPE_TIME as f32 + SLOPES_IN_SIGHT * column / across;
        let [left, right] = [0, 1].map(|next| RIDGE[(way as usize + next) % RIDGE.len()]);
        let top = (lerp(left, right, way.fract()) * down).round() / down;
        // The best grade has a smooth ridge in place of steps.
        let smooth = column * across / (across - 1.0);
        for edge in if grade + 1 == BLOCKS.len() { [smooth; 2] } else { [column, column + 1.0] } {
            mountains = mountains.line_to(screen.point(edge / across, top));
        }
    }
    sketch.path(&mountains.line_to(screen.bottom_right()).close(), Style::filled(Token::Blue));
}

/// The sign of playing, or the broken ring of waiting.
pub fn draw_state_badge(sketch: &mut Sketch, centre: Point, radius: f32, state: State) {
    sketch.circle(centre, radius, Style::filled(Token::Card).outlined(Token::Soft, HAIRLINE));
    if state == State::Playing {
        let corners = [3.0, 7.0, 11.0].map(|hour| centre.on_circle(radius * 0.6, hour / 12.0));
        sketch.path(&Path::through(corners).close(), Style::filled(Token::Ink));
    } else {
        let ink = if state == State::Stalled { Token::Red } else { Token::Soft };
        sketch.sector(centre, radius * 0.45..radius * 0.7, 0.0..0.75, ink.into());
    }
}
