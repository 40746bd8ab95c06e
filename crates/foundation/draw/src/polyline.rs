//! Paths of straight lines, along which messages move.

use super::scene::{Seg, turn_of};

pub type Spot = (f32, f32);

/// A path of straight lines.
pub struct Polyline {
    spots: Vec<Spot>,
    length: f32,
}

impl Polyline {
    pub fn new(spots: Vec<Spot>) -> Polyline {
        let length = spots.windows(2).map(|pair| distance(pair[0], pair[1])).sum();
        Polyline { spots, length }
    }
    /// The position and heading (in turns) at the fraction `t` of the path's length, from 0 to 1.
    pub fn at(&self, t: f32) -> (Spot, f32) {
        let mut left = self.length * t.clamp(0.0, 1.0);
        for pair in self.spots.windows(2) {
            let a = pair[0];
            let b = pair[1];
            let long = distance(a, b).max(1e-3);
            if left <= long || b == *self.spots.last().unwrap_or(&b) {
                let share = (left / long).min(1.0);
                return (
                    (a.0 + (b.0 - a.0) * share, a.1 + (b.1 - a.1) * share),
                    turn_of(b.0 - a.0, b.1 - a.1),
                );
            }
            left -= long;
        }
        (self.spots.first().copied().unwrap_or_default(), 0.0)
    }
    /// The first part of the path, up to the fraction `t` of its length.
    pub fn until(&self, t: f32) -> Polyline {
        let mut left = self.length * t.clamp(0.0, 1.0);
        let mut spots: Vec<Spot> = self.spots.first().copied().into_iter().collect();
        for pair in self.spots.windows(2) {
            let a = pair[0];
            let b = pair[1];
            let long = distance(a, b);
            if left < long {
                let share = left / long.max(1e-3);
                spots.push((a.0 + (b.0 - a.0) * share, a.1 + (b.1 - a.1) * share));
                break;
            }
            spots.push(b);
            left -= long;
        }
        Polyline::new(spots)
    }
    /// The path with rounded corners.
    pub fn segs(&self) -> Vec<Seg> {
        let mut segs = Vec::new();
        for (i, spot) in self.spots.iter().enumerate() {
            match (i, self.spots.get(i + 1)) {
                (0, _) => segs.push(Seg::Move(spot.0, spot.1)),
                (_, None) => segs.push(Seg::Line(spot.0, spot.1)),
                (_, Some(next)) => {
                    let before = self.spots[i - 1];
                    let r =
                        7.0f32.min(distance(before, *spot) / 2.0).min(distance(*spot, *next) / 2.0);
                    let near = |other: Spot| {
                        let long = distance(other, *spot).max(1e-3);
                        (
                            spot.0 + (other.0 - spot.0) * r / long,
                            spot.1 + (other.1 - spot.1) * r / long,
                        )
                    };
                    let a = near(before);
                    let b = near(*next);
                    segs.extend([
                        Seg::Line(a.0, a.1),
                        Seg::Cubic(spot.0, spot.1, spot.0, spot.1, b.0, b.1),
                    ]);
                }
            }
        }
        segs
    }
}

pub fn distance(a: Spot, b: Spot) -> f32 {
    ((a.0 - b.0) * (a.0 - b.0) + (a.1 - b.1) * (a.1 - b.1)).sqrt()
}
