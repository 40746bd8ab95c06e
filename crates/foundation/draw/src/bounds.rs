//! A rectangle that is given by its four edges. The crate's public functions pass such rectangles
//! as tuples of (left, top, right, bottom), which convert to and from this type.

use crate::pen::Area;
use crate::scene::Shape;

/// In CSS pixels. `top` is less than `bottom`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Bounds {
    pub left: f32,
    pub top: f32,
    pub right: f32,
    pub bottom: f32,
}

impl Bounds {
    /// The bounding box of a shape.
    pub fn of(shape: &Shape) -> Bounds {
        shape.bounds().into()
    }

    /// A rectangle with its top left corner at the origin.
    pub fn of_size(width: f32, height: f32) -> Bounds {
        Bounds { left: 0.0, top: 0.0, right: width, bottom: height }
    }

    pub fn of_point(x: f32, y: f32) -> Bounds {
        Bounds { left: x, top: y, right: x, bottom: y }
    }

    pub fn width(self) -> f32 {
        self.right - self.left
    }

    pub fn height(self) -> f32 {
        self.bottom - self.top
    }

    /// The smallest rectangle that contains both.
    pub fn union(self, other: Bounds) -> Bounds {
        Bounds {
            left: self.left.min(other.left),
            top: self.top.min(other.top),
            right: self.right.max(other.right),
            bottom: self.bottom.max(other.bottom),
        }
    }

    /// The rectangle with a margin added on all sides.
    pub fn grown(self, margin: f32) -> Bounds {
        Bounds {
            left: self.left - margin,
            top: self.top - margin,
            right: self.right + margin,
            bottom: self.bottom + margin,
        }
    }

    /// Whether the rectangles overlap, or are side by side with less than `gap` between them.
    pub fn overlaps(self, other: Bounds, gap: f32) -> bool {
        let overlaps_in_x = self.left < other.right + gap && other.left < self.right + gap;
        let overlaps_in_y = self.top < other.bottom && other.top < self.bottom;
        overlaps_in_x && overlaps_in_y
    }

    pub fn to_area(self) -> Area {
        Area { x: self.left, y: self.top, w: self.width(), h: self.height() }
    }
}

impl From<(f32, f32, f32, f32)> for Bounds {
    fn from((left, top, right, bottom): (f32, f32, f32, f32)) -> Bounds {
        Bounds { left, top, right, bottom }
    }
}

impl From<Bounds> for (f32, f32, f32, f32) {
    fn from(Bounds { left, top, right, bottom }: Bounds) -> (f32, f32, f32, f32) {
        (left, top, right, bottom)
    }
}
