//! Rectangles, and the simple ways to get one from another. No result has a negative size.

use crate::Point;
use draw::motion::lerp;

/// In pixels, with its top left corner at `x`, `y`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Area {
    pub x: f32,
    pub y: f32,
    pub w: f32,
    pub h: f32,
}

impl Area {
    pub fn around(middle: Point, w: f32, h: f32) -> Area {
        let w = w.max(0.0);
        let h = h.max(0.0);
        Area { x: middle.x - w / 2.0, y: middle.y - h / 2.0, w, h }
    }

    /// The square that holds a disc.
    pub fn of_disc(centre: Point, radius: f32) -> Area {
        Area::around(centre, 2.0 * radius, 2.0 * radius)
    }

    /// The area with these two opposite corners.
    pub fn between(corner: Point, opposite: Point) -> Area {
        Area {
            x: corner.x.min(opposite.x),
            y: corner.y.min(opposite.y),
            w: (opposite.x - corner.x).abs(),
            h: (opposite.y - corner.y).abs(),
        }
    }

    /// Whether it has no room, like an optional track that was left out.
    pub fn is_empty(self) -> bool {
        self.w <= 0.0 || self.h <= 0.0
    }

    pub fn right(self) -> f32 {
        self.x + self.w
    }

    pub fn bottom(self) -> f32 {
        self.y + self.h
    }

    pub fn shorter_side(self) -> f32 {
        self.w.min(self.h)
    }

    /// The point at these fractions of the width and the height: (0, 0) is the top left corner, and
    /// (1, 1) the bottom right.
    pub fn point(self, x_share: f32, y_share: f32) -> Point {
        Point::new(self.x + self.w * x_share, self.y + self.h * y_share)
    }

    pub fn middle(self) -> Point {
        self.point(0.5, 0.5)
    }

    pub fn top_middle(self) -> Point {
        self.point(0.5, 0.0)
    }

    pub fn bottom_middle(self) -> Point {
        self.point(0.5, 1.0)
    }

    pub fn left_middle(self) -> Point {
        self.point(0.0, 0.5)
    }

    pub fn right_middle(self) -> Point {
        self.point(1.0, 0.5)
    }

    pub fn top_left(self) -> Point {
        self.point(0.0, 0.0)
    }

    pub fn top_right(self) -> Point {
        self.point(1.0, 0.0)
    }

    pub fn bottom_left(self) -> Point {
        self.point(0.0, 1.0)
    }

    pub fn bottom_right(self) -> Point {
        self.point(1.0, 1.0)
    }

    /// Where the line from the middle to a point leaves the area, and `gap` further.
    pub fn edge_towards(self, to: Point, gap: f32) -> Point {
        draw::pen::Area::from(self).edge_towards(to.into(), gap).into()
    }

    pub fn moved(self, right: f32, down: f32) -> Area {
        Area { x: self.x + right, y: self.y + down, ..self }
    }

    /// Smaller by so many pixels on every side.
    pub fn inset(self, pixels: f32) -> Area {
        self.padded(pixels, pixels)
    }

    /// Larger by so many pixels on every side.
    pub fn grown(self, pixels: f32) -> Area {
        self.inset(-pixels)
    }

    /// Smaller by `sides` on the left and the right, and by `ends` at the top and the bottom.
    pub fn padded(self, sides: f32, ends: f32) -> Area {
        Area::around(self.middle(), self.w - 2.0 * sides, self.h - 2.0 * ends)
    }

    /// The middle part that is at most this wide.
    pub fn narrowed_to(self, w: f32) -> Area {
        Area::around(self.middle(), self.w.min(w), self.h)
    }

    /// The middle part that is at most this high.
    pub fn flattened_to(self, h: f32) -> Area {
        Area::around(self.middle(), self.w, self.h.min(h))
    }

    /// The largest middle part whose width is `aspect` times its height.
    pub fn fitted(self, aspect: f32) -> Area {
        self.narrowed_to(self.h * aspect).flattened_to(self.w / aspect)
    }

    /// The same area, larger or smaller by a factor around its middle.
    pub fn scaled(self, factor: f32) -> Area {
        Area::around(self.middle(), self.w * factor, self.h * factor)
    }

    /// The left part with this width, and the rest.
    pub fn split_left(self, width: f32) -> (Area, Area) {
        let w = width.min(self.w).max(0.0);
        (Area { w, ..self }, Area { x: self.x + w, w: self.w - w, ..self })
    }

    /// The upper part with this height, and the rest.
    pub fn split_top(self, height: f32) -> (Area, Area) {
        let h = height.min(self.h).max(0.0);
        (Area { h, ..self }, Area { y: self.y + h, h: self.h - h, ..self })
    }

    /// The rest, and the right part with this width.
    pub fn split_right(self, width: f32) -> (Area, Area) {
        self.split_left(self.w - width)
    }

    /// The rest, and the lower part with this height.
    pub fn split_bottom(self, height: f32) -> (Area, Area) {
        self.split_top(self.h - height)
    }

    pub fn left_part(self, width: f32) -> Area {
        self.split_left(width).0
    }

    pub fn right_part(self, width: f32) -> Area {
        self.split_right(width).1
    }

    pub fn top_part(self, height: f32) -> Area {
        self.split_top(height).0
    }

    pub fn bottom_part(self, height: f32) -> Area {
        self.split_bottom(height).1
    }

    /// One of `count` equal rows.
    pub fn row(self, index: usize, count: usize) -> Area {
        let h = self.h / count.max(1) as f32;
        Area { y: self.y + h * index as f32, h, ..self }
    }

    /// One of `count` equal columns.
    pub fn column(self, index: usize, count: usize) -> Area {
        let w = self.w / count.max(1) as f32;
        Area { x: self.x + w * index as f32, w, ..self }
    }

    /// The cell in which this column meets a row.
    pub fn in_row(self, row: Area) -> Area {
        Area { y: row.y, h: row.h, ..self }
    }

    /// The smallest area that holds both.
    pub fn union(self, other: Area) -> Area {
        let top_left = Point::new(self.x.min(other.x), self.y.min(other.y));
        let bottom_right =
            Point::new(self.right().max(other.right()), self.bottom().max(other.bottom()));
        Area::between(top_left, bottom_right)
    }

    /// Interpolates between this area, where `share` is 0, and another, where it is 1.
    pub fn blended(self, to: Area, share: f32) -> Area {
        let mix = |from, to| lerp(from, to, share);
        Area {
            x: mix(self.x, to.x),
            y: mix(self.y, to.y),
            w: mix(self.w, to.w),
            h: mix(self.h, to.h),
        }
    }

    /// The same area, moved the shortest way into another.
    pub fn moved_into(self, room: Area) -> Area {
        let x = self.x.min(room.right() - self.w).max(room.x);
        let y = self.y.min(room.bottom() - self.h).max(room.y);
        Area { x, y, ..self }
    }

    pub fn contains(self, point: Point) -> bool {
        (self.x..=self.right()).contains(&point.x) && (self.y..=self.bottom()).contains(&point.y)
    }

    pub fn overlaps(self, other: Area) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }
}

/// The area without size at a point.
impl From<Point> for Area {
    fn from(point: Point) -> Area {
        Area::around(point, 0.0, 0.0)
    }
}

impl From<Area> for draw::pen::Area {
    fn from(Area { x, y, w, h }: Area) -> Self {
        draw::pen::Area { x, y, w, h }
    }
}
