//! The geometry of a queue's *pipe*. Attempts enter at its *mouth*, at the upper left, and leave it
//! at a server. A pipe is straight, or *winds* in three rows like an S. Angles are in turns,
//! clockwise from the top.

use sketch::{Area, Path, Point};

/// The space between two rows of a pipe.
pub const GAP: f32 = 8.0;
/// A half turn is made of this many straight pieces.
const PIECES: u32 = 12;

#[derive(Clone, Copy)]
pub struct Pipe {
    /// The area of its rows.
    pub area: Area,
    pub is_winding: bool,
    /// Where it ends: to the right of the last row, or under it.
    pub exit: Point,
    /// How much of its end is hidden by the server.
    pub hidden: f32,
}

impl Pipe {
    /// The height that a pipe of this width needs.
    pub fn height(is_winding: bool, width: f32) -> f32 {
        if is_winding { 3.0 * width + 2.0 * GAP } else { width }
    }

    /// The pipe's diameter.
    pub fn width(&self) -> f32 {
        if self.is_winding {
            ((self.area.h - 2.0 * GAP) / 3.0).max(1.0)
        } else {
            self.area.h.max(1.0)
        }
    }

    pub fn mouth(&self) -> Point {
        self.area.top_left().down(self.width() / 2.0)
    }

    /// A line along the pipe, `aside` pixels to the right of its middle.
    pub fn course(&self, aside: f32) -> Course {
        let radius = (self.width() + GAP) / 2.0;
        let mut y = self.mouth().y;
        let mut points = vec![self.mouth().down(aside)];

        // Adds an arc from the top of a circle, which is clockwise if `by` is positive.
        let mut turn = |centre: Point, radius: f32, by: f32| {
            points.extend(
                (0..=PIECES)
                    .map(|piece| centre.on_circle(radius, by * piece as f32 / PIECES as f32)),
            );
        };
        if self.is_winding {
            let bends = self.area.padded(radius + self.width() / 2.0, 0.0);
            turn(Point::new(bends.right(), y + radius), radius - aside, 0.5);
            turn(Point::new(bends.x, y + 3.0 * radius), radius + aside, -0.5);
            y += 4.0 * radius;
        }

        // An exit below the last row needs a quarter turn.
        if self.exit.y > y + radius {
            turn(Point::new(self.exit.x - radius, y + radius), radius - aside, 0.25);
            points.push(self.exit.left(aside));
        } else {
            points.push(Point::new(self.exit.x, y + aside));
        }
        points.reverse();
        Course { points, hidden: self.hidden }
    }
}

/// A line through points, from the server back to the mouth.
pub struct Course {
    points: Vec<Point>,
    hidden: f32,
}

impl Course {
    fn pieces(&self) -> impl Iterator<Item = (Point, Point)> {
        self.points.iter().copied().zip(self.points.iter().copied().skip(1))
    }

    pub fn length(&self) -> f32 {
        self.pieces().map(|(from, to)| from.distance_to(to)).sum::<f32>() - self.hidden
    }

    /// The point that is this many pixels before the server, or the mouth.
    pub fn at(&self, pixels: f32) -> Point {
        let mut pixels = pixels + self.hidden;
        for (from, to) in self.pieces() {
            if pixels <= from.distance_to(to) {
                return from.towards(to, pixels);
            }
            pixels -= from.distance_to(to);
        }
        self.points.last().copied().unwrap_or_default()
    }

    pub fn path(&self) -> Path {
        Path::through(self.points.iter().copied())
    }

    /// The part of the line that is at most this many pixels before the server.
    pub fn path_within(&self, pixels: f32) -> Path {
        let mut points: Vec<Point> = self.points.first().copied().into_iter().collect();
        let mut passed = -self.hidden;
        for (from, to) in self.pieces() {
            passed += from.distance_to(to);
            if passed >= pixels {
                break;
            }
            points.push(to);
        }
        points.push(self.at(pixels));
        Path::through(points)
    }
}
