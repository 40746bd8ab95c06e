//! The buffer as a tank of segments. The lowest one is being played.

use super::{Focus, Rooms};
use crate::settings::Rule;
use crate::subjects::{BUFFER, span};
use crate::world::World;
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::{CARD_CORNER, CELL_CORNER, DOT_RADIUS, MEDIUM, THICK};
use sketch::{Area, Path, Place, Point, Sketch, Style, Text};

/// A tank with less room than this is lower than its place.
const FULL_HEIGHT: Micros = 30 * SECOND;

pub fn height_of(world: &World, rooms: &Rooms, film: Micros) -> f32 {
    rooms.tank.h * film as f32 / world.settings.room().max(FULL_HEIGHT) as f32
}

pub fn walls(world: &World, rooms: &Rooms) -> Area {
    rooms.tank.bottom_part(height_of(world, rooms, world.settings.room()))
}

/// Returns the point of the wall at which the note ends.
pub fn draw(sketch: &mut Sketch, world: &World, rooms: &Rooms) -> Point {
    let playback = &world.playback;
    let length = world.settings.segment_length();
    let walls = walls(world, rooms);
    let inner = walls.padded(2.0 * THICK, 0.0).moved(0.0, -THICK);
    let filled_to = |level: Micros| inner.bottom_part(height_of(world, rooms, level));
    sketch.hit_area(walls, BUFFER, "The buffer");
    for (segment, rung) in (0..).zip(&playback.loaded).skip((playback.position / length) as usize) {
        let bottom = filled_to((segment * length).saturating_sub(playback.position));
        let top = filled_to(((segment + 1) * length).saturating_sub(playback.position));
        let slab = Area::between(top.top_left(), bottom.top_right());
        let slab = slab.padded(0.0, (slab.h / 10.0).min(1.0));
        sketch.rect(slab, CELL_CORNER * sketch.em, Style::filled(world.colour(usize::from(*rung))));
    }

    let outline = [walls.top_left(), walls.bottom_left(), walls.bottom_right(), walls.top_right()];
    sketch.path(&Path::rounded(&outline, CARD_CORNER * sketch.em), Style::line(Token::Ink, THICK));
    if world.settings.rule == Rule::Buffer {
        for (rung, mark) in playback.marks().into_iter().enumerate() {
            let size = sketch.space.large.min(CARD_CORNER * sketch.em);
            let pointer = Area::around(
                Point::new(walls.x - THICK - size / 2.0, filled_to(mark).y),
                size,
                size,
            );
            let corners = [pointer.top_left(), pointer.right_middle(), pointer.bottom_left()];
            sketch.path(&Path::through(corners).close(), Style::filled(world.colour(rung)));
            if rung == playback.best() && rooms.is_roomy {
                sketch
                    .label(Text::soft("thresholds").on_patch().optional(), Place::left_of(pointer));
            }
        }
    }

    if !world.settings.is_one_file() {
        for grip in [walls.top_left(), walls.top_right()] {
            sketch.circle(
                grip,
                DOT_RADIUS * sketch.em,
                Style::filled(Token::Card).outlined(Token::Ink, MEDIUM),
            );
        }

        let room = span(world.settings.room());
        let text = Text::soft(&format!("room for {room}")).or(&format!("room {room}"));
        let place =
            Point::new(walls.right() + sketch.space.small, walls.y.min(rooms.screen.y - sketch.em));
        if !rooms.is_roomy {
            sketch.label(text, Place::right_of(place.down(sketch.space.small)));
        } else if rooms.focus == Focus::All {
            sketch.label(text.optional(), Place::at(walls.in_row(rooms.room_name).middle()));
        }
    }

    let level = Text::new(&span((playback.buffer() + SECOND / 2) / SECOND * SECOND));
    sketch.label(Text::name("Buffer").then(level), Place::at(walls.in_row(rooms.names).middle()));
    let filled = walls.in_row(filled_to(playback.buffer()));
    match rooms.focus {
        Focus::All => filled.top_right(),
        _ => Point { x: walls.x, y: filled.middle().y.min(walls.bottom() - sketch.em) },
    }
}
