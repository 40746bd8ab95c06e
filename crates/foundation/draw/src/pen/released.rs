//! Deprecated drawing functions, which the crate `sketch` has replaced. No picture of this project
//! uses them. They stay because they are part of the stable API of a released version.

#![allow(deprecated)]

use crate::scene::{Anchor, Face, Ink, Layer, Seg, Shape, Stroke, Token, on_circle};

/// The visual emphasis of a shape: dimmed, normal or highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[deprecated(note = "draw with `sketch`")]
pub enum Weight {
    Faint,
    Plain,
    Strong,
}

/// Draws a text whose baseline passes through `at`.
#[deprecated(note = "draw with `sketch`")]
pub fn write(
    layer: &mut Layer,
    at: (f32, f32),
    size: f32,
    weight: u16,
    anchor: Anchor,
    ink: Ink,
    text: String,
) {
    let (x, y) = at;
    layer.add(Shape::Text { x, y, size, weight, face: Face::Sans, anchor, fill: ink, text });
}

/// The colour `token` at the opacity for `weight`. `Faint` is still opaque enough for legible text.
#[deprecated(note = "draw with `sketch`")]
pub fn ink_for(token: Token, weight: Weight) -> Ink {
    Ink::with_alpha(token, if weight == Weight::Faint { 105 } else { 255 })
}

/// Draws a cross of two strokes.
#[deprecated(note = "draw with `sketch`")]
pub fn cross(layer: &mut Layer, (x, y): (f32, f32), arm: f32, ink: Ink) {
    for side in [-1.0, 1.0] {
        let stroke = Stroke::new(ink, 2.2);
        layer.add(Shape::Line {
            x1: x - arm,
            y1: y - arm * side,
            x2: x + arm,
            y2: y + arm * side,
            stroke,
        });
    }
}

/// Draws the head of an arrow. `tip` is its point, and `heading` its direction in turns.
#[deprecated(note = "draw with `sketch`")]
pub fn arrow_head(layer: &mut Layer, tip: (f32, f32), heading: f32, size: f32, ink: Ink) {
    // The other two corners lie half a turn from the heading, a little to each side.
    let (x, y) = tip;
    let (x1, y1) = on_circle(x, y, size, heading + 0.5 - 0.075);
    let (x2, y2) = on_circle(x, y, size, heading + 0.5 + 0.075);
    let segs = vec![Seg::Move(x, y), Seg::Line(x1, y1), Seg::Line(x2, y2), Seg::Close];
    layer.add(Shape::Path { segs: segs.into(), fill: Some(ink), stroke: None });
}
