//! Small drawings that several stages share.

use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, THICK};
use sketch::{Area, Look, Place, Sketch, Style, Text};

pub const NEW: Token = Token::Orange;

/// The colour of the nth chunk that the server had from the start.
pub fn old_colour(index: usize) -> Token {
    const COLOURS: [Token; 4] = [Token::Blue, Token::Green, Token::Pink, Token::Sky];
    COLOURS[index % COLOURS.len()]
}

/// Returns the screen.
pub fn draw_laptop(sketch: &mut Sketch, area: Area) -> Area {
    let lid = Area::between(area.point(0.08, 0.0), area.point(0.92, 0.94));
    sketch.rect(lid, CELL_CORNER * sketch.em, Style::line(Token::Soft, THICK));
    sketch.rect(area.split_top(lid.h).1, THICK, Style::filled(Token::Soft));
    lid.inset(sketch.space.small)
}

/// The ground of what is on the server.
pub fn draw_panel(sketch: &mut Sketch, area: Area) {
    sketch.rect(area, CARD_CORNER * sketch.em, Style::filled(Token::Wash));
}

/// A chunk with its word.
pub fn draw_tile(sketch: &mut Sketch, area: Area, look: Look, text: Text) {
    sketch.card(area, CELL_CORNER * sketch.em, look);
    sketch.label(text.shrinking(), Place::inside(area));
}
