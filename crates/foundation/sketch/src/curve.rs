//! The bent way of a message between two nodes.

use crate::{Path, Point, Sketch, Style};

/// A quadratic Bézier curve. A share of it, from 0 to 1, is the curve's parameter, and only roughly
/// a share of its length.
#[derive(Clone, Copy, Debug)]
pub struct Curve {
    pub from: Point,
    pub control: Point,
    pub to: Point,
}

impl Curve {
    pub fn at(&self, share: f32) -> Point {
        self.from.along(self.control, share).along(self.control.along(self.to, share), share)
    }

    pub fn reversed(self) -> Curve {
        Curve { from: self.to, to: self.from, ..self }
    }

    /// An estimate, which is never 0.
    pub fn length(&self) -> f32 {
        (self.from.distance_to(self.at(0.5)) + self.at(0.5).distance_to(self.to)).max(1.0)
    }

    /// The line from the start to a share of the way.
    pub fn path(&self, share: f32) -> Path {
        self.added_to(Path::default(), share)
    }

    /// Adds the same line to a path, so that many curves are one shape.
    pub fn added_to(&self, path: Path, share: f32) -> Path {
        // The bounds of a path include its control points. Those of two halves stay near the line.
        let half = |path: Path, start: f32, end: f32| {
            let control =
                self.from.along(self.control, start).along(self.control.along(self.to, start), end);
            path.bend_to(control, self.at(end))
        };
        half(half(path.jump_to(self.from), 0.0, share / 2.0), share / 2.0, share)
    }
}

impl Sketch {
    /// An arrow along a curve, whose tip is at a share of the way.
    pub fn curved_arrow(&mut self, curve: &Curve, share: f32, style: Style) {
        const STEPS: u8 = 100;
        let tip = curve.at(share);
        let mut shares = (0..STEPS).map(|step| share * (1.0 - f32::from(step) / f32::from(STEPS)));
        let neck = shares
            .find(|share| curve.at(*share).distance_to(tip) >= style.arrow_head_length())
            .unwrap_or(0.0);
        self.path(&curve.path(neck), style);
        self.arrow(curve.at(neck), tip, style);
    }
}
