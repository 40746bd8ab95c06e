//! The curved route of a message between two nodes.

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
    /// The point at a share of the way.
    pub fn at(&self, share: f32) -> Point {
        self.control_between(share, share)
    }

    /// The control point of the part of the curve between two shares, by De Casteljau's algorithm.
    /// If the shares are equal, that part is one point of the curve.
    fn control_between(&self, start: f32, end: f32) -> Point {
        let on_first_leg = self.from.along(self.control, start);
        let on_second_leg = self.control.along(self.to, start);
        on_first_leg.along(on_second_leg, end)
    }

    pub fn reversed(self) -> Curve {
        Curve { from: self.to, to: self.from, ..self }
    }

    /// An estimate, which is never 0.
    pub fn length(&self) -> f32 {
        let middle = self.at(0.5);
        (self.from.distance_to(middle) + middle.distance_to(self.to)).max(1.0)
    }

    /// The line from the start to a share of the way.
    pub fn path(&self, share: f32) -> Path {
        self.added_to(Path::default(), share)
    }

    /// Adds the same line to a path, so that many curves are one shape.
    pub fn added_to(&self, path: Path, share: f32) -> Path {
        // The bounds of a path include its control points. So the curve is added in two halves,
        // whose control points stay near the line.
        let half = share / 2.0;
        path.jump_to(self.from)
            .bend_to(self.control_between(0.0, half), self.at(half))
            .bend_to(self.control_between(half, share), self.at(share))
    }
}

impl Sketch {
    /// An arrow along a curve, whose tip is at a share of the way.
    pub fn curved_arrow(&mut self, curve: &Curve, share: f32, style: Style) {
        const STEPS: u8 = 100;
        let tip = curve.at(share);
        // Step back from the tip to the neck, where the arrow's head begins.
        let mut backwards =
            (0..STEPS).map(|step| share * (1.0 - f32::from(step) / f32::from(STEPS)));
        let leaves_room_for_head =
            |share: &f32| curve.at(*share).distance_to(tip) >= style.arrow_head_length();
        let neck = backwards.find(leaves_room_for_head).unwrap_or(0.0);
        self.path(&curve.path(neck), style);
        self.arrow(curve.at(neck), tip, style);
    }
}
