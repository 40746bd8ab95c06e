//! The things of which the pictures are made: pipes, footballs, scissors and a browser.

use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Path, Point, Sketch, Style, WIRE, tint};

/// Pipes, each with its width. They open into each other where they meet.
pub fn pipes(sketch: &mut Sketch, routes: &[(&Path, f32)], colour: Token) {
    let wall = if colour == Token::Soft { WIRE } else { colour.into() };
    for (route, width) in routes {
        sketch.path(route, Style::line(wall, width + THICK));
    }
    for (route, width) in routes {
        sketch.path(route, Style::line(Token::Card, *width));
        sketch.path(route, Style::line(tint(colour), *width));
    }
}

pub fn football(sketch: &mut Sketch, centre: Point, radius: f32, colour: Token) {
    const CORNERS: [f32; 5] = [0.0, 0.2, 0.4, 0.6, 0.8];
    let at = |share: f32, turn: f32| centre.on_circle(share * radius, turn);
    let mut patches = Path::through(CORNERS.map(|turn| at(0.42, turn))).close();
    for turn in CORNERS {
        patches = patches
            .jump_to(at(0.62, turn))
            .line_to(at(1.0, turn - 0.06))
            .line_to(at(1.0, turn + 0.06))
            .close();
    }
    sketch.circle(centre, radius, Style::filled(Token::Card).outlined(colour, MEDIUM));
    sketch.path(&patches, Style::filled(colour));
}

pub fn scissors(sketch: &mut Sketch, pivot: Point, length: f32, heading: f32) {
    const OPENING: f32 = 0.075;
    for turn in [heading - OPENING, heading + OPENING] {
        let grip = pivot.on_circle(-0.7 * length, turn);
        sketch.line(grip, pivot.on_circle(length, turn), Style::line(Token::Red, THICK));
        sketch.circle(grip, length / 4.0, Style::filled(Token::Card).outlined(Token::Red, THICK));
    }
}

/// Returns the room for the page.
pub fn browser(sketch: &mut Sketch, area: Area) -> Area {
    let (bar, page) = area.split_top(area.h / 4.0);
    sketch.rect(
        area,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Card).outlined(Token::Soft, THIN),
    );
    sketch.line(bar.bottom_left(), bar.bottom_right(), Style::line(WIRE, HAIRLINE));
    sketch.dots([0.13, 0.22, 0.31].map(|share| bar.point(share, 0.5)), MEDIUM, WIRE);
    page
}
