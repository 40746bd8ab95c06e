//! Animation helpers (pure functions of time), and the message icons that all explainers share.

use std::rc::Rc;

use super::scene::{Ink, Layer, Seg, Shape, Stroke, Token, on_circle};

/// Ease-in-out curve: slow at the start and the end. `t` is clamped to the range 0 to 1.
pub fn ease(t: f32) -> f32 {
    let t = if t.is_nan() { 0.0 } else { t.clamp(0.0, 1.0) };
    t * t * (3.0 - 2.0 * t)
}

/// Linear interpolation: `from` where `t` is 0, and `to` where `t` is 1.
pub fn lerp(from: f32, to: f32, t: f32) -> f32 {
    from + (to - from) * t
}

/// The fraction of the interval `from..to` that has elapsed at time `at`, from 0 to 1. For an empty
/// interval, the result jumps to 1 at `to`.
pub fn between(at: u64, from: u64, to: u64) -> f32 {
    if at >= to {
        1.0
    } else if at <= from {
        0.0
    } else {
        ((at - from) as f64 / (to - from) as f64) as f32
    }
}

/// A point of the quadratic Bézier curve from `start` (where `t` is 0) to `end` (where `t` is 1).
pub fn quad(start: (f32, f32), control: (f32, f32), end: (f32, f32), t: f32) -> (f32, f32) {
    let u = 1.0 - t;
    let blend =
        |start: f32, control: f32, end: f32| u * u * start + 2.0 * u * t * control + t * t * end;
    (blend(start.0, control.0, end.0), blend(start.1, control.1, end.1))
}

/// The direction of a quadratic Bézier curve at `t`, in turns; 0 (up) for a curve without length.
pub fn quad_heading(start: (f32, f32), control: (f32, f32), end: (f32, f32), t: f32) -> f32 {
    let u = 1.0 - t;
    let dx = u * (control.0 - start.0) + t * (end.0 - control.0);
    let dy = u * (control.1 - start.1) + t * (end.1 - control.1);
    if dx == 0.0 && dy == 0.0 { 0.0 } else { super::scene::turn_of(dx, dy) }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MessageKind {
    Request,
    Reply,
    Failure,
    Retry,
}

/// Draws a message in flight: a forward-pointing teardrop for a request, a ring for a reply, a
/// cross for a failure, and a teardrop inside a ring for a retry. `heading` is in turns (1 = 360°).
pub fn message(
    layer: &mut Layer,
    kind: MessageKind,
    at: (f32, f32),
    heading: f32,
    ink: impl Into<Ink>,
    emphasised: bool,
) {
    let (x, y) = at;
    if !(x.is_finite() && y.is_finite() && heading.is_finite()) {
        return;
    }
    let ink = ink.into();
    let scale = if emphasised { 1.35 } else { 1.0 };
    // A halo in the background colour keeps the message visible on lines and over other messages.
    let halo_radius = match kind {
        MessageKind::Retry => 7.2,
        _ => 6.0,
    };
    layer.add(Shape::Circle {
        x,
        y,
        r: halo_radius * scale,
        fill: Some(Ink::with_alpha(Token::Card, ink.alpha.min(200))),
        stroke: None,
    });

    match kind {
        MessageKind::Request => layer.add(teardrop(at, 4.0 * scale, heading, ink)),
        MessageKind::Reply => layer.add(Shape::Circle {
            x,
            y,
            r: 3.4 * scale,
            fill: Some(Ink::with_alpha(Token::Card, ink.alpha)),
            stroke: Some(Stroke::new(ink, 2.0 * scale)),
        }),
        MessageKind::Failure => {
            let arm = 3.4 * scale;
            for side in [-1.0, 1.0] {
                layer.add(Shape::Line {
                    x1: x - arm,
                    y1: y - arm * side,
                    x2: x + arm,
                    y2: y + arm * side,
                    stroke: Stroke::new(ink, 2.4 * scale),
                });
            }
        }
        MessageKind::Retry => {
            layer.add(teardrop(at, 2.6 * scale, heading, ink));
            layer.add(Shape::Circle {
                x,
                y,
                r: 5.6 * scale,
                fill: None,
                stroke: Some(Stroke::new(ink, 1.4 * scale)),
            });
        }
    }
}

/// A teardrop: a disc of radius `r` with a tip that points towards `heading`.
fn teardrop((x, y): (f32, f32), r: f32, heading: f32, ink: Ink) -> Shape {
    let (tip_x, tip_y) = on_circle(x, y, r * 1.75, heading);
    // Half the angle of the arc that the teardrop's tip replaces, in turns.
    let half_tip = 0.14;
    // The round part consists of three cubic curves, which are within 0.1% of a circle. Each has
    // its control points on the tangents at its ends, `handle` away from them.
    let pieces = 3;
    let sweep = (1.0 - 2.0 * half_tip) / pieces as f32;
    let handle = 4.0 / 3.0 * libm::tanf(sweep * std::f32::consts::TAU / 4.0) * r;
    let tangent_at = |turn: f32| on_circle(0.0, 0.0, handle, turn + 0.25);

    let (start_x, start_y) = on_circle(x, y, r, heading + half_tip);
    let mut segs = vec![Seg::Move(tip_x, tip_y), Seg::Line(start_x, start_y)];
    for piece in 0..pieces {
        let from = heading + half_tip + sweep * piece as f32;
        let to = from + sweep;
        let (x0, y0) = on_circle(x, y, r, from);
        let (x1, y1) = on_circle(x, y, r, to);
        let (dx0, dy0) = tangent_at(from);
        let (dx1, dy1) = tangent_at(to);
        segs.push(Seg::Cubic(x0 + dx0, y0 + dy0, x1 - dx1, y1 - dy1, x1, y1));
    }
    segs.push(Seg::Close);
    Shape::Path { segs: Rc::from(segs), fill: Some(ink), stroke: None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn easing_is_smooth_and_clamped() {
        assert_eq!([-1.0, 0.0, 0.5, 1.0, 9.0].map(ease), [0.0, 0.0, 0.5, 1.0, 1.0]);
        assert_eq!(ease(f32::NAN), 0.0);
        assert!((0..100).all(|i| ease(i as f32 / 100.0) < ease((i + 1) as f32 / 100.0)));
    }

    #[test]
    fn progress_is_exact_at_the_ends() {
        assert_eq!(between(5, 10, 20), 0.0);
        assert_eq!(between(10, 10, 20), 0.0);
        assert_eq!(between(15, 10, 20), 0.5);
        assert_eq!(between(20, 10, 20), 1.0);
        assert_eq!(between(10, 10, 10), 1.0, "an empty interval is over at once");
        assert_eq!(between(3, 9, 2), 1.0, "a reversed interval causes no panic");
        assert!((between(u64::MAX / 2, 0, u64::MAX) - 0.5).abs() < 1e-6);
    }

    #[test]
    fn curves_begin_and_end_where_they_should() {
        let start = (0.0, 0.0);
        let control = (5.0, 10.0);
        let end = (10.0, 0.0);
        assert_eq!(quad(start, control, end, 0.0), start);
        assert_eq!(quad(start, control, end, 1.0), end);
        assert_eq!(quad(start, control, end, 0.5), (5.0, 5.0));

        let heading = quad_heading(start, control, end, 0.5);
        assert!((heading - 0.25).abs() < 1e-6, "halfway, the curve runs to the right");
        assert_eq!(quad_heading(start, start, start, 0.5), 0.0);
    }

    #[test]
    fn message_icons_are_small_and_differ_in_shape() {
        let kinds =
            [MessageKind::Request, MessageKind::Reply, MessageKind::Failure, MessageKind::Retry];
        let mut earlier_icons = Vec::new();
        for kind in kinds {
            let mut icon = Layer::default();
            message(&mut icon, kind, (50.0, 50.0), 0.25, Token::Blue, false);

            for shape in icon.shapes() {
                let (left, top, right, bottom) = shape.bounds();
                assert!(
                    left >= 42.0 && top >= 42.0 && right <= 58.0 && bottom <= 58.0,
                    "{shape:?}"
                );
            }
            assert!(!earlier_icons.contains(&icon), "{kind:?}");
            earlier_icons.push(icon);
        }
    }

    #[test]
    fn a_message_without_a_finite_position_is_not_drawn() {
        let mut layer = Layer::default();
        message(&mut layer, MessageKind::Request, (f32::NAN, 1.0), 0.0, Token::Red, true);
        assert!(layer.items.is_empty());
    }
}
