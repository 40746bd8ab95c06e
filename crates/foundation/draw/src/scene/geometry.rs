//! Measures shapes: their bounding boxes, their distance from a point, and the width of texts.

use super::{Anchor, BOLD, Face, Seg, Shape, Stroke};
use crate::bounds::Bounds;
use crate::pen::is_wide;

/// How far a text reaches above and below its baseline, as shares of its size.
pub(crate) const ASCENT: f32 = 0.8;
pub(crate) const DESCENT: f32 = 0.22;

impl Shape {
    /// The distance from the point (`px`, `py`) to the shape; 0 or less inside of it. Paths and
    /// texts count as their bounding boxes.
    pub fn distance(&self, px: f32, py: f32) -> f32 {
        match self {
            Shape::Circle { x, y, r, .. } => length(px - x, py - y) - r,
            Shape::Rect { x, y, w, h, .. } => {
                let dx = (x - px).max(px - (x + w));
                let dy = (y - py).max(py - (y + h));
                let is_inside = dx <= 0.0 && dy <= 0.0;
                if is_inside { dx.max(dy) } else { length(dx.max(0.0), dy.max(0.0)) }
            }
            Shape::Arcs { x, y, inner, outer, spans, .. } => {
                let turn = turn_of(px - x, py - y);
                if !spans.iter().any(|span| span_contains(*span, turn)) {
                    return f32::INFINITY;
                }
                let from_centre = length(px - x, py - y);
                (inner - from_centre).max(from_centre - outer)
            }
            Shape::Dots { at, r, .. } => {
                at.iter().map(|(x, y)| length(px - x, py - y) - r).fold(f32::INFINITY, f32::min)
            }
            Shape::Line { x1, y1, x2, y2, stroke } => {
                // Project the point onto the line, to find the share of its length that is nearest.
                let dx = x2 - x1;
                let dy = y2 - y1;
                let share = ((px - x1) * dx + (py - y1) * dy) / (dx * dx + dy * dy).max(1e-6);
                let share = share.clamp(0.0, 1.0);
                length(px - (x1 + share * dx), py - (y1 + share * dy)) - stroke.width / 2.0
            }
            Shape::Path { segs, .. } => match path_bounds(segs) {
                Some(bounds) => distance_to_box(bounds, px, py),
                None => f32::INFINITY,
            },
            Shape::Text { .. } => distance_to_box(Bounds::of(self), px, py),
        }
    }

    /// Left, top, right and bottom of the painted shape, including strokes. The width of text is an
    /// estimate.
    pub fn bounds(&self) -> (f32, f32, f32, f32) {
        // Half of a stroke lies outside of the shape.
        let overhang = |stroke: &Option<Stroke>| stroke.map_or(0.0, |stroke| stroke.width / 2.0);

        let bounds = match self {
            Shape::Line { x1, y1, x2, y2, stroke } => {
                let ends = Bounds::of_point(*x1, *y1).union(Bounds::of_point(*x2, *y2));
                ends.grown(stroke.width / 2.0)
            }
            Shape::Circle { x, y, r, stroke, .. } => {
                Bounds::of_point(*x, *y).grown(r + overhang(stroke))
            }
            Shape::Rect { x, y, w, h, stroke, .. } => {
                Bounds { left: *x, top: *y, right: x + w, bottom: y + h }.grown(overhang(stroke))
            }
            Shape::Path { segs, stroke, .. } => {
                path_bounds(segs).unwrap_or_default().grown(overhang(stroke))
            }
            Shape::Arcs { x, y, outer, .. } => Bounds::of_point(*x, *y).grown(*outer),
            Shape::Dots { at, .. } if at.is_empty() => Bounds::default(),
            Shape::Dots { at, r, .. } => {
                let mut centres =
                    Bounds { left: f32::MAX, top: f32::MAX, right: f32::MIN, bottom: f32::MIN };
                for &(x, y) in at.iter() {
                    centres = centres.union(Bounds::of_point(x, y));
                }
                centres.grown(*r)
            }
            Shape::Text { x, y, size, weight, face, anchor, text, .. } => {
                let width = text_width(text, *size, *weight, *face);
                let left = anchor.left_edge(*x, width);
                Bounds {
                    left,
                    top: y - size * ASCENT,
                    right: left + width,
                    bottom: y + size * DESCENT,
                }
            }
        };
        bounds.into()
    }
}

impl Anchor {
    /// Where a text of this width begins if it is anchored at `x`.
    pub(crate) fn left_edge(self, x: f32, width: f32) -> f32 {
        match self {
            Anchor::Start => x,
            Anchor::Middle => x - width / 2.0,
            Anchor::End => x - width,
        }
    }
}

/// The length of a vector.
fn length(dx: f32, dy: f32) -> f32 {
    (dx * dx + dy * dy).sqrt()
}

/// The distance from a point to a rectangle, or 0 inside of it.
fn distance_to_box(bounds: Bounds, x: f32, y: f32) -> f32 {
    let dx = (bounds.left - x).max(x - bounds.right).max(0.0);
    let dy = (bounds.top - y).max(y - bounds.bottom).max(0.0);
    length(dx, dy)
}

/// Whether an angle lies on an arc. An arc that passes the top of its ring has `to` below `from`.
fn span_contains((from, to): (f32, f32), turn: f32) -> bool {
    let to = if to < from { to + 1.0 } else { to };
    (from..=to).contains(&turn) || (from..=to).contains(&(turn + 1.0))
}

/// The bounding box of a path's points, including the control points of its curves. `None` if it
/// has no points.
pub(crate) fn path_bounds(segs: &[Seg]) -> Option<Bounds> {
    let mut bounds: Option<Bounds> = None;
    let mut include = |x: f32, y: f32| {
        let point = Bounds::of_point(x, y);
        bounds = Some(bounds.map_or(point, |bounds| bounds.union(point)));
    };
    for seg in segs {
        match *seg {
            Seg::Move(x, y) | Seg::Line(x, y) => include(x, y),
            Seg::Cubic(x1, y1, x2, y2, x, y) => {
                include(x1, y1);
                include(x2, y2);
                include(x, y);
            }
            Seg::Close => {}
        }
    }
    bounds
}

/// The angle of the vector (`dx`, `dy`) in turns, clockwise from straight up, in `0.0..1.0`.
pub fn turn_of(dx: f32, dy: f32) -> f32 {
    let turn = libm::atan2f(dx, -dy) / std::f32::consts::TAU;
    if turn < 0.0 { turn + 1.0 } else { turn }
}

/// The point of a circle at an angle in turns.
pub fn on_circle(x: f32, y: f32, r: f32, turn: f32) -> (f32, f32) {
    let angle = turn * std::f32::consts::TAU;
    (x + r * libm::sinf(angle), y - r * libm::cosf(angle))
}

/// The width of a Chinese, Japanese or Korean character, as a share of the font size.
const WIDE_CHARACTER: f32 = 1.05;
/// The width of any other character in a monospaced font.
const MONO_CHARACTER: f32 = 0.602;

/// Estimates text width without font metrics. Overestimates slightly, because system fonts differ.
pub fn text_width(text: &str, size: f32, weight: u16, face: Face) -> f32 {
    if face == Face::Mono {
        let wide = text.chars().filter(|character| is_wide(*character)).count();
        let narrow = text.chars().count() - wide;
        return narrow as f32 * size * MONO_CHARACTER + wide as f32 * size * WIDE_CHARACTER;
    }
    let width_in_em: f32 = text.chars().map(character_width).sum();
    let weight_factor = if weight >= BOLD { 1.08 } else { 1.0 };
    width_in_em * size * weight_factor
}

/// The width of a character in a proportional font, as a share of the font size.
fn character_width(character: char) -> f32 {
    match character {
        'i' | 'j' | 'l' | '|' | '\'' | '.' | ',' | ':' | ';' | '!' => 0.32,
        ' ' | '\u{a0}' | 'f' | 't' | 'r' | '(' | ')' | '[' | ']' | 'I' | '-' | '/' => 0.42,
        'm' | 'w' | 'M' | 'W' | '%' | '@' | '→' | '×' => 0.95,
        'A'..='Z' => 0.72,
        '0'..='9' => 0.637,
        // The wide Cyrillic letters, and the other Cyrillic capitals.
        'Ж' | 'М' | 'Ф' | 'Ш' | 'Щ' | 'Ы' | 'Ю' | 'ж' | 'м' | 'ф' | 'ш' | 'щ' | 'ы' | 'ю' => {
            0.95
        }
        'А'..='Я' => 0.72,
        other if is_wide(other) => WIDE_CHARACTER,
        _ => 0.62,
    }
}
