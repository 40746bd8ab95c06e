//! Builds outlines and routes.

use crate::{Area, Point};
use draw::scene::Seg;

#[derive(Clone, Debug, Default)]
pub struct Path {
    pub(crate) segs: Vec<Seg>,
    end: Point,
}

impl Path {
    pub fn at(start: Point) -> Path {
        Path::default().jump_to(start)
    }

    /// Straight lines through the points.
    pub fn through(points: impl IntoIterator<Item = Point>) -> Path {
        let mut points = points.into_iter();
        points.next().map(|first| points.fold(Path::at(first), Path::line_to)).unwrap_or_default()
    }

    /// Straight lines through points that are given as shares of an area's width and height: the
    /// outline of a sign.
    pub fn in_area(area: Area, shares: &[(f32, f32)]) -> Path {
        Path::through(shares.iter().map(|(across, down)| area.point(*across, *down)))
    }

    /// Lines through the points, with rounded corners.
    pub fn rounded(points: &[Point], radius: f32) -> Path {
        let [first, .., last] = *points else { return Path::default() };
        let mut path = Path::at(first);
        for corner in points.windows(3) {
            let [before, at, after] = *corner else { continue };
            let radius = radius.min(before.distance_to(at) / 2.0).min(at.distance_to(after) / 2.0);
            path = path.line_to(at.towards(before, radius)).bend_to(at, at.towards(after, radius));
        }
        path.line_to(last)
    }

    /// Begins another piece of the same path.
    pub fn jump_to(self, to: Point) -> Path {
        self.with(Seg::Move(to.x, to.y), to)
    }

    pub fn line_to(self, to: Point) -> Path {
        self.with(Seg::Line(to.x, to.y), to)
    }

    /// A cubic Bézier curve.
    pub fn curve_to(self, first: Point, second: Point, to: Point) -> Path {
        self.with(Seg::Cubic(first.x, first.y, second.x, second.y, to.x, to.y), to)
    }

    /// A quadratic Bézier curve.
    pub fn bend_to(self, control: Point, to: Point) -> Path {
        let first = self.end.along(control, 2.0 / 3.0);
        self.curve_to(first, to.along(control, 2.0 / 3.0), to)
    }

    /// An S-shaped curve that leaves and arrives horizontally.
    pub fn sweep_to(self, to: Point) -> Path {
        let first = Point::new(self.end.x.midpoint(to.x), self.end.y);
        self.curve_to(first, Point::new(first.x, to.y), to)
    }

    /// An S-shaped curve that leaves and arrives vertically.
    pub fn sweep_upright_to(self, to: Point) -> Path {
        let first = Point::new(self.end.x, self.end.y.midpoint(to.y));
        self.curve_to(first, Point::new(to.x, first.y), to)
    }

    /// Adds a cross, so that many crosses are one shape.
    pub fn with_cross(self, at: Point, arm: f32) -> Path {
        let area = Area::of_disc(at, arm);
        self.jump_to(area.top_left())
            .line_to(area.bottom_right())
            .jump_to(area.top_right())
            .line_to(area.bottom_left())
    }

    /// Continues along the ellipse that fills an area. Angles are in turns, clockwise from the top;
    /// `to` may be less than `from`.
    pub fn arc(self, ellipse: Area, from: f32, to: f32) -> Path {
        let point = |turn: f32, handle: f32| {
            let Point { x, y } = Point::default().on_circle(0.5, turn);
            ellipse.point(0.5 + x - handle * y, 0.5 + y + handle * x)
        };
        let pieces = ((to - from).abs() * 4.0).ceil().clamp(1.0, 4.0);
        let step = (to - from) / pieces;
        let quarter = Point::default().on_circle(1.0, step / 4.0);
        let handle = 4.0 / 3.0 * quarter.x / -quarter.y;
        let start = point(from, 0.0);
        let mut path = if self.segs.is_empty() { Path::at(start) } else { self.line_to(start) };
        for piece in 0..pieces as u32 {
            let turn = from + step * piece as f32;
            path = path.curve_to(
                point(turn, handle),
                point(turn + step, -handle),
                point(turn + step, 0.0),
            );
        }
        path
    }

    pub fn close(mut self) -> Path {
        self.segs.push(Seg::Close);
        self
    }

    /// The same path with every point changed by `place`.
    pub fn mapped(&self, place: &dyn Fn(Point) -> Point) -> Path {
        let place = |x, y| place(Point::new(x, y));
        self.segs.iter().fold(Path::default(), |path, seg| match *seg {
            Seg::Move(x, y) => path.jump_to(place(x, y)),
            Seg::Line(x, y) => path.line_to(place(x, y)),
            Seg::Cubic(a, b, c, d, x, y) => path.curve_to(place(a, b), place(c, d), place(x, y)),
            Seg::Close => path.close(),
        })
    }

    /// The same path, turned clockwise around a point.
    pub fn rotated(&self, centre: Point, turns: f32) -> Path {
        let up = Point::default().on_circle(1.0, turns);
        self.mapped(&|point| {
            let Point { x, y } = point.moved(-centre.x, -centre.y);
            centre.moved(-x * up.y - y * up.x, x * up.x - y * up.y)
        })
    }

    /// The point after a share of the path's length, from 0 to 1: where something is that travels
    /// along it.
    pub fn point_at(&self, share: f32) -> Point {
        let pieces = draw::legible::straight_pieces(&self.segs);
        let pieces = || pieces.iter().map(|piece| piece.map(Point::from));
        let mut left =
            share.clamp(0.0, 1.0) * pieces().map(|[from, to]| from.distance_to(to)).sum::<f32>();
        for [from, to] in pieces() {
            if left <= from.distance_to(to) {
                return from.towards(to, left);
            }
            left -= from.distance_to(to);
        }
        self.end
    }

    /// The last point of the path, and a point a little before it, from which the path arrives.
    pub(crate) fn arrival(&self) -> Option<[Point; 2]> {
        let pieces = draw::legible::straight_pieces(&self.segs);
        pieces.iter().map(|piece| piece.map(Point::from)).rfind(|[from, to]| from != to)
    }

    /// The same path, with its last point moved.
    pub(crate) fn ending_at(&self, end: Point) -> Path {
        let mut segs = self.segs.clone();
        if let Some(Seg::Line(x, y) | Seg::Cubic(.., x, y)) = segs.last_mut() {
            (*x, *y) = end.into();
        }
        Path { segs, end }
    }

    fn with(mut self, seg: Seg, end: Point) -> Path {
        self.segs.push(seg);
        Path { end, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_traveller_keeps_an_even_pace() {
        let square = Area { x: 0.0, y: 0.0, w: 10.0, h: 10.0 };
        let corner = Path::in_area(square, &[(0.0, 0.0), (3.0, 0.0), (3.0, 1.0)]);
        let expected = [(0.0, 0.0), (20.0, 0.0), (30.0, 10.0)].map(Point::from);
        assert_eq!([0.0, 0.5, 1.0].map(|share| corner.point_at(share)), expected);
        let half_circle = Path::default().arc(square, 0.0, 0.5);
        assert!(half_circle.point_at(0.5).distance_to(square.right_middle()) < 0.1);
        assert!(
            half_circle
                .rotated(square.middle(), 0.25)
                .point_at(0.5)
                .distance_to(square.bottom_middle())
                < 0.1
        );
    }
}
