//! A builder for paths of lines and curves: the outlines of icons, and the routes of messages.

use crate::{Area, Point};
use draw::scene::Seg;

#[derive(Clone, Debug, Default)]
pub struct Path {
    pub(crate) segs: Vec<Seg>,
    /// The point from which the next segment starts.
    end: Point,
}

impl Path {
    pub fn at(start: Point) -> Path {
        Path::default().jump_to(start)
    }

    /// Straight lines through the points.
    pub fn through(points: impl IntoIterator<Item = Point>) -> Path {
        let mut points = points.into_iter();
        let Some(first) = points.next() else { return Path::default() };
        points.fold(Path::at(first), Path::line_to)
    }

    /// Straight lines through points that are given as fractions of an area's width and height,
    /// such as the outline of an icon.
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
        // The equivalent cubic curve has its control points two thirds of the way to `control`.
        let first = self.end.along(control, 2.0 / 3.0);
        let second = to.along(control, 2.0 / 3.0);
        self.curve_to(first, second, to)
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
        // The point of the ellipse at an angle, moved along its tangent by `offset` radii.
        let point = |turn: f32, offset: f32| {
            let Point { x, y } = Point::default().on_circle(0.5, turn);
            ellipse.point(0.5 + x - offset * y, 0.5 + y + offset * x)
        };

        // The arc consists of cubic curves of at most a quarter turn. The best fit has its control
        // points 4/3 · tan(angle / 4) radii along the tangents.
        let pieces = ((to - from).abs() * 4.0).ceil().clamp(1.0, 4.0);
        let angle = (to - from) / pieces;
        let Point { x: sine, y: minus_cosine } = Point::default().on_circle(1.0, angle / 4.0);
        let handle = 4.0 / 3.0 * sine / -minus_cosine;

        let start = point(from, 0.0);
        let mut path = if self.segs.is_empty() { Path::at(start) } else { self.line_to(start) };
        for piece in 0..pieces as u32 {
            let begin = from + angle * piece as f32;
            let end = begin + angle;
            path = path.curve_to(point(begin, handle), point(end, -handle), point(end, 0.0));
        }
        path
    }

    pub fn close(mut self) -> Path {
        self.segs.push(Seg::Close);
        self
    }

    /// The same path with every point changed by `transform`.
    pub fn mapped(&self, transform: &dyn Fn(Point) -> Point) -> Path {
        let point = |x, y| transform(Point::new(x, y));
        self.segs.iter().fold(Path::default(), |path, seg| match *seg {
            Seg::Move(x, y) => path.jump_to(point(x, y)),
            Seg::Line(x, y) => path.line_to(point(x, y)),
            Seg::Cubic(x1, y1, x2, y2, x, y) => {
                path.curve_to(point(x1, y1), point(x2, y2), point(x, y))
            }
            Seg::Close => path.close(),
        })
    }

    /// The same path, turned clockwise around a point.
    pub fn rotated(&self, centre: Point, turns: f32) -> Path {
        let direction = Point::default().on_circle(1.0, turns);
        let sine = direction.x;
        let cosine = -direction.y;
        self.mapped(&|point| {
            let Point { x, y } = point.moved(-centre.x, -centre.y);
            centre.moved(x * cosine - y * sine, x * sine + y * cosine)
        })
    }

    /// The path approximated by straight lines, each with its two ends.
    fn straight_pieces(&self) -> Vec<[Point; 2]> {
        let pieces = draw::legible::straight_pieces(&self.segs);
        pieces.into_iter().map(|ends| ends.map(Point::from)).collect()
    }

    /// The point after a share of the path's length, from 0 to 1: where something is that travels
    /// along it.
    pub fn point_at(&self, share: f32) -> Point {
        let pieces = self.straight_pieces();
        let length: f32 = pieces.iter().map(|[from, to]| from.distance_to(*to)).sum();

        let mut remaining = share.clamp(0.0, 1.0) * length;
        for [from, to] in pieces {
            if remaining <= from.distance_to(to) {
                return from.towards(to, remaining);
            }
            remaining -= from.distance_to(to);
        }
        self.end
    }

    /// A point a little before the end of the path, and the end itself. Together they give the
    /// direction in which the path arrives.
    pub(crate) fn arrival(&self) -> Option<[Point; 2]> {
        self.straight_pieces().into_iter().rfind(|[from, to]| from != to)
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

    const SQUARE: Area = Area { x: 0.0, y: 0.0, w: 10.0, h: 10.0 };

    #[test]
    fn a_share_of_a_path_is_measured_along_its_length() {
        // 30 pixels to the right, and then 10 down.
        let path = Path::in_area(SQUARE, &[(0.0, 0.0), (3.0, 0.0), (3.0, 1.0)]);
        assert_eq!(path.point_at(0.0), Point::new(0.0, 0.0));
        assert_eq!(path.point_at(0.5), Point::new(20.0, 0.0));
        assert_eq!(path.point_at(1.0), Point::new(30.0, 10.0));
    }

    #[test]
    fn arcs_and_rotations_go_clockwise() {
        let right_half = Path::default().arc(SQUARE, 0.0, 0.5);
        assert!(right_half.point_at(0.5).distance_to(SQUARE.right_middle()) < 0.1);

        let lower_half = right_half.rotated(SQUARE.middle(), 0.25);
        assert!(lower_half.point_at(0.5).distance_to(SQUARE.bottom_middle()) < 0.1);
    }
}
