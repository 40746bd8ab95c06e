//! Measures texts and rectangles, for `sketch` and the laws.

mod released;
mod wrap;

pub use released::*;
pub use wrap::{is_wide, wrap};

use super::scene::{Face, Ink, Layer, Seg, Shape, Stroke, text_width};

pub fn measure_text(text: &str, size: f32, weight: u16) -> f32 {
    text_width(text, size, weight, Face::Sans)
}

/// The given colour, with its opacity multiplied by `share`.
pub fn fade(ink: Ink, share: f32) -> Ink {
    Ink { alpha: (f32::from(ink.alpha) * share.clamp(0.0, 1.0)) as u8, ..ink }
}

/// The text, shortened to fit into `room` pixels.
pub fn truncate(mut text: String, room: f32, size: f32) -> String {
    if measure_text(&text, size, 600) > room {
        while measure_text(&text, size, 600) + size > room && text.pop().is_some() {}
        text.push('…');
    }
    text
}

/// Fills a rectangle with diagonal lines.
pub fn hatch(layer: &mut Layer, area: &Area, step: f32, stroke: Stroke) {
    let Area { x, y, w, h } = *area;
    let mut segs = Vec::new();
    let mut start = step;
    while start < w + h {
        // Each diagonal line goes from the rectangle's top or right edge down to its left or bottom
        // edge.
        let a = if start <= w { (x + start, y) } else { (x + w, y + start - w) };
        let b = if start <= h { (x, y + start) } else { (x + start - h, y + h) };
        segs.extend([Seg::Move(a.0, a.1), Seg::Line(b.0, b.1)]);
        start += step;
    }
    if !segs.is_empty() {
        layer.add(Shape::Path { segs: segs.into(), fill: None, stroke: Some(stroke) });
    }
}

/// A rectangle with its top left corner at `x`, `y`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Area {
    pub x: f32,
    pub y: f32,
    pub w: f32,
    pub h: f32,
}

impl Area {
    pub fn around((x, y): (f32, f32), w: f32, h: f32) -> Area {
        Area { x: x - w / 2.0, y: y - h / 2.0, w, h }
    }
    pub fn middle(&self) -> (f32, f32) {
        (self.x + self.w / 2.0, self.y + self.h / 2.0)
    }
    /// Whether the gap between the two rectangles is smaller than `gap`.
    pub fn touches(&self, other: &Area, gap: f32) -> bool {
        let near =
            |a: f32, a_size: f32, b: f32, b_size: f32| a + a_size + gap > b && b + b_size + gap > a;
        near(self.x, self.w, other.x, other.w) && near(self.y, self.h, other.y, other.h)
    }
    /// The point where a line from the rectangle's middle towards `to` crosses the rectangle's
    /// border, moved outwards by `gap`.
    pub fn edge_towards(&self, to: (f32, f32), gap: f32) -> (f32, f32) {
        let (x, y) = self.middle();
        let dx = to.0 - x;
        let dy = to.1 - y;
        let half_w = self.w / 2.0 + gap;
        let half_h = self.h / 2.0 + gap;
        let share = (dx.abs() / half_w).max(dy.abs() / half_h);
        if share <= 1e-3 { (x, y - half_h) } else { (x + dx / share, y + dy / share) }
    }
    /// Whether the straight line from `a` to `b` comes nearer to the rectangle than `gap`.
    pub fn crossed(&self, a: (f32, f32), b: (f32, f32), gap: f32) -> bool {
        let mut from = 0.0f32;
        let mut to = 1.0f32;
        let sides = [
            (a.0, b.0 - a.0, self.x - gap, self.w + 2.0 * gap),
            (a.1, b.1 - a.1, self.y - gap, self.h + 2.0 * gap),
        ];
        for (start, way, low, size) in sides {
            if way.abs() < 1e-3 {
                if start < low || start > low + size {
                    return false;
                }
                continue;
            }
            let t = (low - start) / way;
            let u = (low + size - start) / way;
            (from, to) = (from.max(t.min(u)), to.min(t.max(u)));
        }
        from <= to
    }
    pub fn corners(&self) -> [(f32, f32); 4] {
        let x = self.x;
        let y = self.y;
        let w = self.w;
        let h = self.h;
        [(x, y), (x + w, y), (x, y + h), (x + w, y + h)]
    }
}
