//! A position in a picture.

use draw::motion::lerp;
use draw::scene::{on_circle, turn_of};

/// In pixels from the top left corner. Angles are in turns, clockwise from up.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f32,
    pub y: f32,
}

impl Point {
    pub const fn new(x: f32, y: f32) -> Point {
        Point { x, y }
    }

    pub fn moved(self, right: f32, down: f32) -> Point {
        Point::new(self.x + right, self.y + down)
    }

    pub fn up(self, pixels: f32) -> Point {
        self.moved(0.0, -pixels)
    }

    pub fn down(self, pixels: f32) -> Point {
        self.moved(0.0, pixels)
    }

    pub fn left(self, pixels: f32) -> Point {
        self.moved(-pixels, 0.0)
    }

    pub fn right(self, pixels: f32) -> Point {
        self.moved(pixels, 0.0)
    }

    pub fn distance_to(self, other: Point) -> f32 {
        let across = other.x - self.x;
        let down = other.y - self.y;
        (across * across + down * down).sqrt()
    }

    /// Interpolates between this point, where `share` is 0, and another, where it is 1.
    pub fn along(self, to: Point, share: f32) -> Point {
        Point::new(lerp(self.x, to.x, share), lerp(self.y, to.y, share))
    }

    /// The point after so many pixels of the way to another.
    pub fn towards(self, to: Point, pixels: f32) -> Point {
        self.along(to, pixels / self.distance_to(to).max(0.001))
    }

    /// A point on the circle around this one.
    pub fn on_circle(self, radius: f32, turn: f32) -> Point {
        on_circle(self.x, self.y, radius, turn).into()
    }

    /// The direction in which another point lies, from 0 to 1.
    pub fn turn_to(self, other: Point) -> f32 {
        turn_of(other.x - self.x, other.y - self.y)
    }
}

/// `draw` and the page give positions as pairs.
impl From<(f32, f32)> for Point {
    fn from((x, y): (f32, f32)) -> Point {
        Point { x, y }
    }
}

impl From<Point> for (f32, f32) {
    fn from(point: Point) -> (f32, f32) {
        (point.x, point.y)
    }
}
