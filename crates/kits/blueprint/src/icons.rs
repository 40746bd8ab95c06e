//! Icons for a design's requirements and its estimate. A topic may define more.
//!
//! Coordinates are fractions of the icon's square, from its top left corner.

use draw::scene::Token;
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Look, Path, Sketch, Style, faded, tint};

/// Fills a square, in a colour.
pub type Icon = fn(&mut Sketch, Area, Token);

fn pen(area: Area, colour: Token) -> Style {
    Style::line(colour, (0.05 * area.w).max(HAIRLINE))
}

fn body(area: Area, colour: Token) -> Style {
    Style { fill: Some(tint(colour)), ..pen(area, colour) }
}

pub fn person(sketch: &mut Sketch, area: Area, colour: Token) {
    sketch.person(area.middle(), area.h, colour);
}

pub fn crowd(sketch: &mut Sketch, area: Area, colour: Token) {
    for cell in area.grid(5, 5, THIN).cells() {
        person(sketch, cell, colour);
    }
}

pub fn server(sketch: &mut Sketch, area: Area, colour: Token) {
    sketch.rect(area.fitted(0.8), 0.1 * area.w, body(area, colour));
    for down in [0.24, 0.44] {
        sketch.line(area.point(0.26, down), area.point(0.74, down), pen(area, colour));
    }
    sketch.circle(area.point(0.5, 0.74), 0.08 * area.w, Style::filled(colour));
}

pub fn gear(sketch: &mut Sketch, area: Area, colour: Token) {
    sketch.gear(area.middle(), area.w / 2.0, 0.0, Look::Tinted(colour));
    sketch.circle(area.middle(), area.w / 5.0, pen(area, colour));
}

pub fn envelope(sketch: &mut Sketch, area: Area, colour: Token) {
    sketch.envelope(area.fitted(1.4), Look::Tinted(colour), "");
}

pub fn page(sketch: &mut Sketch, area: Area, colour: Token) {
    let outline = [(0.12, 0.0), (0.64, 0.0), (0.88, 0.24), (0.88, 1.0), (0.12, 1.0)];
    sketch.path(&Path::in_area(area, &outline).close(), body(area, colour));
    for down in [0.38, 0.58, 0.78] {
        sketch.line(area.point(0.3, down), area.point(0.7, down), pen(area, colour));
    }
}

pub fn stopwatch(sketch: &mut Sketch, area: Area, colour: Token) {
    let centre = area.point(0.5, 0.57);
    sketch.circle(centre, 0.42 * area.w, body(area, colour));
    sketch.sector(centre, 0.0..0.33 * area.w, 0.0..0.35, faded(colour));
    let button = Path::in_area(area, &[(0.38, 0.03), (0.62, 0.03), (0.5, 0.03), (0.5, 0.15)]);
    let tip_of_hand = centre.on_circle(0.31 * area.w, 0.35);
    sketch.path(&button.jump_to(centre).line_to(tip_of_hand), pen(area, colour));
}

pub fn shield(sketch: &mut Sketch, area: Area, colour: Token) {
    let outline = [(0.5, 0.0), (0.92, 0.16), (0.86, 0.68), (0.5, 1.0), (0.14, 0.68), (0.08, 0.16)];
    sketch.path(&Path::in_area(area, &outline).close(), body(area, colour));
    let check_mark = [(0.3, 0.48), (0.45, 0.63), (0.72, 0.32)];
    sketch.path(&Path::in_area(area, &check_mark), pen(area, colour));
}
