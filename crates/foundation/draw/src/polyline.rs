//! Paths of straight lines, along which messages move.

use super::scene::{Seg, turn_of};

/// A point as (x, y), in pixels.
pub type Spot = (f32, f32);

/// Lengths that are used as divisors are at least this long.
const MIN_LENGTH: f32 = 1e-3;
const CORNER_RADIUS: f32 = 7.0;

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
    /// The straight lines of the path, each as (start, end).
    fn lines(&self) -> impl Iterator<Item = (Spot, Spot)> {
        self.spots.windows(2).map(|pair| (pair[0], pair[1]))
    }

    /// The position and heading (in turns) at the fraction `t` of the path's length, from 0 to 1.
    pub fn at(&self, t: f32) -> (Spot, f32) {
        let mut remaining = self.length * t.clamp(0.0, 1.0);
        for (start, end) in self.lines() {
            let length = distance(start, end).max(MIN_LENGTH);
            let reaches_end_of_path = self.spots.last() == Some(&end);
            if remaining <= length || reaches_end_of_path {
                let position = interpolate(start, end, (remaining / length).min(1.0));
                return (position, turn_of(end.0 - start.0, end.1 - start.1));
            }
            remaining -= length;
        }
        // The path has fewer than two points.
        (self.spots.first().copied().unwrap_or_default(), 0.0)
    }

    /// The first part of the path, up to the fraction `t` of its length.
    pub fn until(&self, t: f32) -> Polyline {
        let mut remaining = self.length * t.clamp(0.0, 1.0);
        let mut spots: Vec<Spot> = self.spots.iter().copied().take(1).collect();
        for (start, end) in self.lines() {
            let length = distance(start, end);
            if remaining < length {
                spots.push(interpolate(start, end, remaining / length.max(MIN_LENGTH)));
                break;
            }
            spots.push(end);
            remaining -= length;
        }
        Polyline::new(spots)
    }

    /// The path with rounded corners.
    pub fn segs(&self) -> Vec<Seg> {
        let mut segs = Vec::new();
        for (index, &(x, y)) in self.spots.iter().enumerate() {
            if index == 0 {
                segs.push(Seg::Move(x, y));
            } else if let Some(next) = self.spots.get(index + 1) {
                segs.extend(rounded_corner(self.spots[index - 1], (x, y), *next));
            } else {
                segs.push(Seg::Line(x, y));
            }
        }
        segs
    }
}

/// A line that stops short of `corner`, and a curve from there onto the next line.
fn rounded_corner(previous: Spot, corner: Spot, next: Spot) -> [Seg; 2] {
    // A curve takes at most half of each line, which may have another corner at its other end.
    let radius =
        CORNER_RADIUS.min(distance(previous, corner) / 2.0).min(distance(corner, next) / 2.0);
    let (x, y) = corner;
    let towards = |(other_x, other_y): Spot| {
        let length = distance((other_x, other_y), corner).max(MIN_LENGTH);
        (x + (other_x - x) * radius / length, y + (other_y - y) * radius / length)
    };
    let (start_x, start_y) = towards(previous);
    let (end_x, end_y) = towards(next);
    [Seg::Line(start_x, start_y), Seg::Cubic(x, y, x, y, end_x, end_y)]
}

fn interpolate((x0, y0): Spot, (x1, y1): Spot, share: f32) -> Spot {
    (x0 + (x1 - x0) * share, y0 + (y1 - y0) * share)
}

pub fn distance((x0, y0): Spot, (x1, y1): Spot) -> f32 {
    ((x0 - x1) * (x0 - x1) + (y0 - y1) * (y0 - y1)).sqrt()
}
