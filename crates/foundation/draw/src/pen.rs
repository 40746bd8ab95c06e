//! Small helpers for drawing: measuring, wrapping and shortening texts, and the geometry of
//! rectangles. The crate `sketch` lays out pictures with them, and tests check pictures with them.

mod wrap;

pub use wrap::{is_wide, wrap};

use super::scene::{BOLD, Face, Ink, Layer, Seg, Shape, Stroke, text_width};

/// The estimated width of a text in the sans-serif typeface, in pixels.
pub fn measure_text(text: &str, size: f32, weight: u16) -> f32 {
    text_width(text, size, weight, Face::Sans)
}

/// The given colour, with its opacity multiplied by `share`.
pub fn fade(ink: Ink, share: f32) -> Ink {
    Ink { alpha: (f32::from(ink.alpha) * share.clamp(0.0, 1.0)) as u8, ..ink }
}

/// The text, shortened so that it fits into `room` pixels even in bold.
pub fn truncate(mut text: String, room: f32, size: f32) -> String {
    if measure_text(&text, size, BOLD) > room {
        let ellipsis_width = size;
        while !text.is_empty() && measure_text(&text, size, BOLD) + ellipsis_width > room {
            text.pop();
        }
        text.push('…');
    }
    text
}

/// Fills a rectangle with diagonal lines, which begin `step` pixels apart along its edges.
pub fn hatch(layer: &mut Layer, area: &Area, step: f32, stroke: Stroke) {
    let Area { x, y, w, h } = *area;
    let mut segs = Vec::new();
    let mut start = step;
    while start < w + h {
        // Each diagonal line goes from the rectangle's top or right edge down to its left or bottom
        // edge.
        let (x0, y0) = if start <= w { (x + start, y) } else { (x + w, y + start - w) };
        let (x1, y1) = if start <= h { (x, y + start) } else { (x + start - h, y + h) };
        segs.extend([Seg::Move(x0, y0), Seg::Line(x1, y1)]);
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
    /// A rectangle of this size with its middle at a point.
    pub fn around((x, y): (f32, f32), w: f32, h: f32) -> Area {
        Area { x: x - w / 2.0, y: y - h / 2.0, w, h }
    }

    pub fn middle(&self) -> (f32, f32) {
        (self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    /// Whether the gap between the two rectangles is smaller than `gap`.
    pub fn touches(&self, other: &Area, gap: f32) -> bool {
        let touches_in_x = self.x + self.w + gap > other.x && other.x + other.w + gap > self.x;
        let touches_in_y = self.y + self.h + gap > other.y && other.y + other.h + gap > self.y;
        touches_in_x && touches_in_y
    }

    /// The point where a line from the rectangle's middle towards a target crosses the rectangle's
    /// border, moved outwards by `gap`. For a target in the middle, it is on the top edge.
    pub fn edge_towards(&self, (target_x, target_y): (f32, f32), gap: f32) -> (f32, f32) {
        let (x, y) = self.middle();
        let dx = target_x - x;
        let dy = target_y - y;
        let half_w = self.w / 2.0 + gap;
        let half_h = self.h / 2.0 + gap;

        // How many times as far from the middle as the border the target is.
        let ratio = (dx.abs() / half_w).max(dy.abs() / half_h);
        if ratio <= 1e-3 { (x, y - half_h) } else { (x + dx / ratio, y + dy / ratio) }
    }

    /// Whether the straight line between two points comes nearer to the rectangle than `gap`.
    pub fn crossed(&self, (x0, y0): (f32, f32), (x1, y1): (f32, f32), gap: f32) -> bool {
        // The rectangle is where a vertical and a horizontal band intersect. Each band narrows the
        // part of the line that may be inside, given as shares of the line's length.
        let mut enter = 0.0f32;
        let mut leave = 1.0f32;
        let along_x = (x0, x1 - x0, self.x - gap, self.w + 2.0 * gap);
        let along_y = (y0, y1 - y0, self.y - gap, self.h + 2.0 * gap);
        for (line_start, line_extent, band_start, band_width) in [along_x, along_y] {
            let band_end = band_start + band_width;
            let is_parallel = line_extent.abs() < 1e-3;
            if is_parallel {
                if line_start < band_start || line_start > band_end {
                    return false;
                }
                continue;
            }
            let at_start = (band_start - line_start) / line_extent;
            let at_end = (band_end - line_start) / line_extent;
            enter = enter.max(at_start.min(at_end));
            leave = leave.min(at_start.max(at_end));
        }
        enter <= leave
    }

    pub fn corners(&self) -> [(f32, f32); 4] {
        let Area { x, y, w, h } = *self;
        [(x, y), (x + w, y), (x, y + h), (x + w, y + h)]
    }
}
