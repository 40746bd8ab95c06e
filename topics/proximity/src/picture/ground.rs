//! The land, with the streets and the sea of the invented town.

use super::Picture;
use super::layout::Layout;
use crate::terrain::SEA;
use draw::scene::{Ink, Token};
use sketch::sizes::HAIRLINE;
use sketch::{Path, Point, Sketch, Style, WIRE};

/// How far a street leans while it crosses the map, as a share of the map.
const NORTHWARD_LEAN: f64 = -0.14;
const EASTWARD_LEAN: f64 = 0.56;
const NORTHWARD_STREETS: i32 = 17;
const EASTWARD_STREETS: i32 = 8;
/// The width of a street, as a share of the map's height.
const STREET_WIDTH: f32 = 0.008;
const STREET: Ink = Ink::with_alpha(Token::Card, 190);
const WATER: Ink = Ink::with_alpha(Token::Sky, 24);

impl Picture<'_> {
    pub(super) fn draw_ground(&mut self) {
        self.sketch.rect(self.layout.map, 0.0, Style::filled(Token::Wash));
        if !self.town.is_own && (self.layout.is_whole() || !self.town.index.method.is_tree()) {
            draw_streets(&mut self.sketch, &self.layout);
            draw_sea(&mut self.sketch, &self.layout);
        }
        self.sketch.rect(self.layout.map, 0.0, Style::line(WIRE, HAIRLINE));
    }
}

fn draw_streets(sketch: &mut Sketch, layout: &Layout) {
    let mut streets = Path::default();
    for number in (-NORTHWARD_STREETS..2 * NORTHWARD_STREETS).map(f64::from) {
        let northward = street(number / f64::from(NORTHWARD_STREETS), NORTHWARD_LEAN);
        let eastward = street(number / f64::from(EASTWARD_STREETS), EASTWARD_LEAN);
        let eastward = eastward.map(|ends| ends.map(|(north, east)| (east, north)));
        for [from, to] in northward.into_iter().chain(eastward) {
            let at = |(east, north): (f64, f64)| layout.map.point(east as f32, 1.0 - north as f32);
            streets = streets.jump_to(at(from)).line_to(at(to));
        }
    }
    sketch.path(&streets, Style::line(STREET, STREET_WIDTH * layout.map.h));
}

fn draw_sea(sketch: &mut Sketch, layout: &Layout) {
    const CORNERS: u8 = 24;
    let shore = (0..=CORNERS)
        .map(|nth| Point::new(1.0, 0.0).on_circle(1.0, -f32::from(nth) / f32::from(4 * CORNERS)));
    // The quarter of a unit circle is stretched to the sea's ellipse.
    let (width, height) = SEA;
    let shore = shore.map(|Point { x, y }| {
        layout.at((1.0 - width * f64::from(1.0 - x), height * f64::from(-y)))
    });
    let sea = Path::through(shore).line_to(layout.map.bottom_right()).close();
    sketch.path(&sea, Style::filled(Token::Card));
    sketch.path(&sea, Style::filled(WATER));
}

/// The ends of the part of a leaning line that lies in the unit square. The line begins at
/// (`start`, 0).
fn street(start: f64, lean: f64) -> Option<[(f64, f64); 2]> {
    let at_zero = -start / lean;
    let at_one = (1.0 - start) / lean;
    let from = at_zero.min(at_one).max(0.0);
    let to = at_zero.max(at_one).min(1.0);
    (from < to).then(|| [from, to].map(|along| (start + lean * along, along)))
}
