//! Compares two times by area: one square is the shorter, and all squares together are the longer.

use super::Frame;
use super::stations::{self, Station};
use crate::world::GROWTH_TIME;
use draw::motion::between;
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, HAIRLINE, THIN};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// Smaller squares have no lines between them.
const LEAST_SIDE_PX: f32 = 2.0;

/// Fills the area with squares, and labels the first with the shorter trip and the whole with the
/// longer.
pub fn draw(sketch: &mut Sketch, area: Area, frame: Frame, stations: &[Station]) {
    let [_, caption, field] = area.rows(
        sketch.space.small,
        [Track::fixed(sketch.space.small), sketch.lines(1), Track::rest()],
    );
    let Some((long, short, times)) = stations::compared_stations(stations) else {
        sketch.rect(field, CARD_CORNER * sketch.em, Style::line(WIRE, HAIRLINE).dashed());
        return sketch.label(
            Text::soft("Two times will be compared here, as squares.").wrapping(),
            Place::inside(field),
        );
    };

    let since =
        if frame.compares_requests() { frame.world.changed_at } else { frame.world.selected_at };
    let squares = Squares::filling(field, times as f32);
    let long_ink = Ink::with_alpha(long.site.colour(), 70);
    let short_ink = short.site.colour();
    squares.draw(sketch, times as f32 * between(frame.at, since, since + GROWTH_TIME), long_ink);
    squares.draw(sketch, 1.0, short_ink.into());

    // A bent line leads from the first square to its name.
    let first = squares.corner.right(squares.side / 2.0);
    let bend = Point { y: caption.middle().y, ..first };
    let start = bend.right(sketch.em);
    sketch.path(&Path::through([first, bend, start]), Style::line(short_ink, THIN));
    let words = Text::name(&short.name).small().ink(short_ink);
    sketch.label(
        words,
        Place::left_in(caption.right_part(caption.right() - start.x - sketch.space.small)),
    );
    sketch.label(Text::tag(&long.name, Look::Plain).optional(), Place::inside(field));
}

/// Rows of equal squares.
pub struct Squares {
    pub corner: Point,
    pub columns: u32,
    pub side: f32,
}

impl Squares {
    /// The largest squares of which `count` fit into an area.
    pub fn filling(area: Area, count: f32) -> Squares {
        let count = count.ceil().max(1.0);
        let rows = (count * area.h / area.w.max(1.0)).sqrt().round().max(1.0);
        let columns = (count / rows).ceil();
        let side = (area.w / columns).min(area.h / rows);
        Squares {
            corner: Area::around(area.middle(), columns * side, rows * side).top_left(),
            columns: columns as u32,
            side,
        }
    }

    /// Draws the first `count` squares, and a part of the next.
    pub fn draw(&self, sketch: &mut Sketch, count: f32, ink: Ink) {
        let columns = self.columns as f32;
        let rows = (count / columns).floor();
        let rest = (count - rows * columns).max(0.0).min(columns);
        let point = |column: f32, row: f32| self.corner.moved(column * self.side, row * self.side);
        for filled in [
            Area::between(self.corner, point(columns, rows)),
            Area::between(point(0.0, rows), point(rest, rows + 1.0)),
        ] {
            if !filled.is_empty() {
                sketch.rect(filled, 0.0, Style::filled(ink));
            }
        }
        if self.side < LEAST_SIDE_PX {
            return;
        }

        // The squares are two rectangles, which lines in the background's colour cut up.
        let mut gaps = Path::default();
        for column in (1..self.columns.min(count as u32 + 1)).map(|column| column as f32) {
            gaps = gaps
                .jump_to(point(column, 0.0))
                .line_to(point(column, if column <= rest { rows + 1.0 } else { rows }));
        }
        for row in (1..=rows as u32).map(|row| row as f32) {
            gaps = gaps.jump_to(point(0.0, row)).line_to(point(columns, row));
        }
        sketch.path(&gaps, Style::line(Token::Card, (self.side * 0.12).clamp(0.6, 2.5)));
    }
}
