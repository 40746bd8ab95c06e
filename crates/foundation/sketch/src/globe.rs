//! The Earth as a ball, and as a flat map in the same colours.

use crate::map::WORLD;
use crate::sizes::{CARD_CORNER, HAIRLINE};
use crate::{Area, Path, Point, Sketch, Style, tint};
use draw::scene::{Ink, Token};

/// A view of the Earth from far above one place.
#[derive(Clone, Copy, Debug)]
pub struct Globe {
    pub centre: Point,
    pub radius: f32,
    /// The place in the middle, in degrees.
    pub east: f32,
    pub north: f32,
}

fn sine_and_cosine(degrees: f32) -> (f32, f32) {
    let Point { x, y } = Point::default().on_circle(1.0, degrees / 360.0);
    (x, -y)
}

impl Globe {
    /// Where a place is drawn, by orthographic projection, and whether it can be seen. A place on
    /// the far side is drawn on the rim.
    pub fn project(self, east: f32, north: f32) -> (Point, bool) {
        let (sin_east, cos_east) = sine_and_cosine(east - self.east);
        let (sin_north, cos_north) = sine_and_cosine(north);
        let (sin_tilt, cos_tilt) = sine_and_cosine(self.north);
        // The place on a sphere of radius 1, as the viewer sees it.
        let right = cos_north * sin_east;
        let up = cos_tilt * sin_north - sin_tilt * cos_north * cos_east;
        let towards_viewer = sin_tilt * sin_north + cos_tilt * cos_north * cos_east;

        let point = self.centre.moved(right * self.radius, -up * self.radius);
        if towards_viewer > 0.0 {
            return (point, true);
        }
        let on_rim = self.centre.on_circle(self.radius, self.centre.turn_to(point));
        (on_rim, false)
    }
}

impl Sketch {
    pub fn globe(&mut self, globe: Globe) {
        /// The rounding of a coast's corners, as a share of the globe's radius.
        const ROUNDING: f32 = 0.05;
        self.circle(globe.centre, globe.radius, Style::filled(tint(Token::Blue)));
        self.land(ROUNDING * globe.radius, &|east, north| globe.project(east, north));
    }

    /// A flat map in the colours of the globe. `project` gives the point in the area for degrees
    /// east and north.
    pub fn flat_globe(&mut self, area: Area, project: &dyn Fn(f32, f32) -> Point) {
        let corner = CARD_CORNER * self.em;
        self.rect(area, corner, Style::filled(tint(Token::Blue)));
        self.land(corner / 2.0, &|east, north| (project(east, north), true));
    }

    /// Draws each land mass that is at least partly visible. `project` is like [`Globe::project`].
    fn land(&mut self, rounding: f32, project: &dyn Fn(f32, f32) -> (Point, bool)) {
        let land = Style::filled(Token::Card).outlined(Ink::with_alpha(Token::Blue, 95), HAIRLINE);
        for coast in WORLD {
            let corners =
                coast.iter().map(|(east, north)| project(f32::from(*east), f32::from(*north)));
            if corners.clone().any(|(_, is_seen)| is_seen) {
                let corners: Vec<_> = corners.map(|(point, _)| point).collect();
                self.path(&Path::rounded(&corners, rounding).close(), land);
            }
        }
    }
}
