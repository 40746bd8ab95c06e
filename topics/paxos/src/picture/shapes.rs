//! Small shapes that several parts of the picture share. Throughout the picture, a value is a
//! square tile and a promise is a disc.

use crate::model::Value;
use crate::names;
use draw::scene::Token;
use sketch::sizes::CARD_CORNER;
use sketch::{Area, Look, Place, Sketch, Style, Text};

/// The pale background of a table's cell.
pub fn draw_cell_background(sketch: &mut Sketch, cell: Area) {
    sketch.rect(cell.inset(sketch.space.tiny), CARD_CORNER * sketch.em, Style::filled(Token::Wash));
}

pub fn tile_corner_radius(tile: Area) -> f32 {
    tile.w / 5.0
}

/// A tile with a value's name. `look` gets the value's colour: pass `Look::Solid` or `Look::Ghost`.
pub fn draw_value_tile(sketch: &mut Sketch, tile: Area, look: fn(Token) -> Look, value: Value) {
    let look = look(names::value_colour(value));
    draw_labelled_card(sketch, tile, tile_corner_radius(tile), look, &names::value(value));
}

/// A rounded rectangle with a short label, whose font size is half its width.
pub fn draw_labelled_card(
    sketch: &mut Sketch,
    area: Area,
    corner_radius: f32,
    look: Look,
    label: &str,
) {
    sketch.card(area, corner_radius, look);
    let text = Text::name(label).scaled(area.w / 2.0 / sketch.em).ink(look.text());
    sketch.label(text, Place::at(area.middle()));
}

/// A disc that fills a square, with an optional label.
pub fn draw_disc(sketch: &mut Sketch, square: Area, look: Look, label: Option<&str>) {
    let radius = square.w / 2.0;
    match label {
        Some(label) => draw_labelled_card(sketch, square, radius, look, label),
        None => sketch.card(square, radius, look),
    }
}
