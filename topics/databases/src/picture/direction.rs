//! A store's strip of tiles is always laid out from left to right. To draw it upright, as on a
//! phone, x and y are swapped.

use sketch::{Area, Point};

#[derive(Clone, Copy, PartialEq)]
pub enum Direction {
    Across,
    Down,
}

impl Direction {
    /// From the layout to the screen, or back.
    pub fn point(self, point: Point) -> Point {
        if self == Direction::Down { Point::new(point.y, point.x) } else { point }
    }

    pub fn area(self, area: Area) -> Area {
        Area::between(self.point(area.top_left()), self.point(area.bottom_right()))
    }
}
