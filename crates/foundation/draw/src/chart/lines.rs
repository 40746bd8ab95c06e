//! Draws line charts, with their point markers, labels and legend.

use super::axes::Axes;
use super::{Axis, Box4, FADED, Mark, Series, fit, hit, label_width, overlap, text};
use crate::plot::Scale;
use crate::ranked;
use crate::scene::{Anchor, Ink, Layer, Shape, Stroke, Subject, Token};

/// The height of a legend row above the plot, in pixels.
const ROW: f32 = 17.0;

pub(super) fn draw(
    layer: &mut Layer,
    (width, height): (f32, f32),
    (x, y): (&Axis, &Axis),
    series: &[Series],
    marks: &[Mark],
    focus: Option<Subject>,
) {
    let points = || {
        series.iter().flat_map(|s| s.points.iter().copied()).chain(marks.iter().map(|m| (m.x, m.y)))
    };
    let x = Scale::new(x, &mut points().map(|p| p.0));
    let y = Scale::new(y, &mut points().map(|p| p.1));
    let (top, beside, named) = legend(layer, series, (width, height));
    let Some(mut axes) = Axes::new(layer, (0.0, top, width, height), (0.0, beside), x, y) else {
        return;
    };
    // Draw the theoretical curves first, so that the measured curves appear on top.
    let theory = series
        .iter()
        .filter(|s| s.dashed)
        .map(|s| (&*s.points, Stroke::dashed(Token::Soft, 1.3, 4.0, 3.0)));
    let measured =
        series.iter().filter(|s| !s.dashed).map(|s| (&*s.points, Stroke::new(s.ink, 2.2)));
    axes.draw(layer, &theory.chain(measured).collect::<Vec<_>>());
    for (one, y) in at_ends(&axes, &named) {
        let x = axes.frame.2 + 7.0;
        layer.add(Shape::Circle {
            x,
            y: y - 4.0,
            r: 3.0,
            fill: Some(one.ink.into()),
            stroke: None,
        });
        layer.add(text(x + 7.0, y, Anchor::Start, 400, Token::Ink, &one.name));
    }
    draw_marks(layer, &axes, series, marks, focus);
}

/// Draws a legend above the plot, unless the series names fit at the ends of their lines. Returns
/// the legend's height, the plot's right margin, and the series to label in that margin.
fn legend<'a>(
    layer: &mut Layer,
    series: &'a [Series],
    (width, height): (f32, f32),
) -> (f32, f32, Vec<&'a Series>) {
    let named: Vec<&Series> = series.iter().filter(|s| !s.dashed && !s.name.is_empty()).collect();
    if series.iter().filter(|s| !s.dashed).count() < 2 || named.is_empty() {
        return (0.0, 8.0, Vec::new());
    }
    let widest = named.iter().map(|s| label_width(&s.name)).fold(0.0, f32::max) + 16.0;
    if widest <= width * 0.3 && named.len() as f32 * 16.0 <= height - 64.0 {
        return (0.0, widest, named);
    }
    let mut x = 0.0;
    let mut top = 0.0;
    for one in named {
        let label = fit(&one.name, width - 20.0, 400);
        let wanted = label_width(&label) + 20.0;
        if x == 0.0 || x + wanted > width {
            // With very many lines, the last names are left out to keep room for the plot.
            if top + ROW > (height - 60.0) * 0.4 {
                break;
            }
            (x, top) = (0.0, top + ROW);
        }
        let y = top - 6.0;
        let stroke = Stroke::new(one.ink, 2.2);
        layer.add(Shape::Line { x1: x + 1.0, y1: y - 4.0, x2: x + 14.0, y2: y - 4.0, stroke });
        layer.add(text(x + 19.0, y, Anchor::Start, 400, Token::Ink, &label));
        x += wanted + 12.0;
    }
    (top, 8.0, Vec::new())
}

/// The baseline of each series' end-of-line label, adjusted so that no labels overlap.
fn at_ends<'a>(axes: &Axes, named: &[&'a Series]) -> Vec<(&'a Series, f32)> {
    let end = |one: &Series| {
        let last = one.points.iter().rev().find(|p| p.0.is_finite() && p.1.is_finite());
        last.map_or(axes.frame.3, |p| axes.place(p.0, p.1).1) + 4.0
    };
    let order = ranked(named.iter().map(|one| f64::from(end(one))));
    let mut ends: Vec<(&Series, f32)> =
        order.into_iter().map(|i| (named[i], end(named[i]))).collect();
    let mut least = axes.frame.1 + 4.0;
    for end in &mut ends {
        end.1 = end.1.max(least);
        least = end.1 + 15.0;
    }
    let mut most = axes.frame.3 + 2.0;
    for end in ends.iter_mut().rev() {
        end.1 = end.1.min(most);
        most = end.1 - 15.0;
    }
    ends
}

fn draw_marks(
    layer: &mut Layer,
    axes: &Axes,
    series: &[Series],
    marks: &[Mark],
    focus: Option<Subject>,
) {
    let (left, _, right, _) = axes.frame;
    let focused = |mark: &Mark| focus.is_some() && mark.subject == focus;
    let any_focused = marks.iter().any(&focused);
    let inside = |mark: &&Mark| axes.x.contains(mark.x) && axes.y.contains(mark.y);
    let shown: Vec<(&Mark, (f32, f32))> =
        marks.iter().filter(inside).map(|mark| (mark, axes.place(mark.x, mark.y))).collect();
    // The mark in focus is drawn last, so that it lies on top of the other marks. Its label is
    // placed first, so that it gets the best position.
    let order = ranked(shown.iter().map(|(mark, _)| if focused(mark) { 1.0 } else { 0.0 }));
    let shown: Vec<(&Mark, (f32, f32))> = order.into_iter().map(|i| shown[i]).collect();
    let mut taken: Vec<Box4> = Vec::new();
    for (mark, (x, y)) in &shown {
        let r = if focused(mark) { 6.0 } else { 4.5 };
        let x = x.max(r + 1.0).min(right + 1.0);
        let y = y.max(r + 1.0);
        let ink =
            Ink::with_alpha(mark.ink, if any_focused && !focused(mark) { FADED } else { 255 });
        let stroke = Stroke::new(
            if mark.hollow { ink } else { Token::Card.into() },
            if mark.hollow { 2.0 } else { 1.2 },
        );
        let fill = if mark.hollow { Token::Card.into() } else { ink };
        let shape = Shape::Circle { x, y, r, fill: Some(fill), stroke: Some(stroke) };
        layer.add_hit(shape, &hit(mark.subject, mark.label.clone()));
        taken.push((x - r, y - r, x + r, y + r));
    }
    // Convert the series to pixel coordinates, to test them for overlap with labels.
    let on_screen = |one: &Series| one.points.iter().map(|(x, y)| axes.place(*x, *y)).collect();
    let curves: Vec<Vec<(f32, f32)>> = series.iter().map(on_screen).collect();
    for (mark, at) in shown.iter().rev().filter(|(mark, _)| !mark.label.is_empty()) {
        let (weight, fill) = match (any_focused, focused(mark)) {
            (_, true) => (600, Token::Ink),
            (true, false) => (400, Token::Soft),
            _ => (400, Token::Ink),
        };
        let label = fit(&mark.label, (right - left) * 0.9, weight);
        if let Some((covered, far, shape)) =
            beside(axes.frame, *at, &label, weight, fill, &curves, &taken)
        {
            let b = shape.bounds();
            if far {
                // A label far from its mark is joined to it by a line.
                let x2 = at.0.max(b.0).min(b.2);
                let y2 = if b.1 > at.1 { b.1 } else { b.3 };
                let stroke = Stroke::new(Token::Soft, 1.0);
                layer.add(Shape::Line { x1: at.0, y1: at.1, x2, y2, stroke });
            }
            if covered {
                let fill = Some(Ink::with_alpha(Token::Card, 215));
                // Pad the label's background by two pixels on each side, without leaving the chart.
                let x = b.0.max(2.0) - 2.0;
                let right = (b.2 + 2.0).min(right + 8.0);
                let y = b.1;
                let w = right - x;
                let h = b.3 - b.1;
                layer.add(Shape::Rect { x, y, w, h, r: 3.0, fill, stroke: None });
            }
            taken.push(b);
            layer.add(shape);
        }
    }
}

/// Places a marker's label so that it covers no other label and as little of the curves as
/// possible. Also returns whether the label covers a curve, and whether it is far from the marker.
/// `None` if the label fits nowhere.
fn beside(
    frame: Box4,
    (x, y): (f32, f32),
    label: &str,
    weight: u16,
    fill: Token,
    curves: &[Vec<(f32, f32)>],
    taken: &[Box4],
) -> Option<(bool, bool, Shape)> {
    for far in [0.0, 12.0, 26.0] {
        let mut best: Option<(usize, Shape)> = None;
        let offers = [
            (9.0 + far, -8.0 - far, Anchor::Start),
            (-9.0 - far, -8.0 - far, Anchor::End),
            (9.0 + far, 16.0 + far, Anchor::Start),
            (-9.0 - far, 16.0 + far, Anchor::End),
            (0.0, -11.0 - far, Anchor::Middle),
            (0.0, 20.0 + far, Anchor::Middle),
            (11.0 + far, 4.0, Anchor::Start),
            (-11.0 - far, 4.0, Anchor::End),
        ];
        for (dx, dy, anchor) in offers {
            let shape = moved_into_frame(frame, text(x + dx, y + dy, anchor, weight, fill, label));
            let b = shape.bounds();
            let inside =
                b.0 >= frame.0 && b.2 <= frame.2 + 8.0 && b.1 >= frame.1 - 8.0 && b.3 <= frame.3;
            if !inside || taken.iter().any(|t| overlap(*t, b, 2.0)) {
                continue;
            }
            let covered = curves
                .iter()
                .map(|curve| curve.windows(2).filter(|p| crosses(p[0], p[1], b)).count())
                .sum();
            if best.as_ref().is_none_or(|(least, _)| covered < *least) {
                best = Some((covered, shape));
            }
        }
        // A label near its mark that covers a curve is better than one far away that covers
        // nothing.
        if let Some((covered, shape)) = best {
            return Some((covered > 0, far > 0.0, shape));
        }
    }
    None
}

/// Shifts a centred label into `frame`. Left- and right-aligned labels are not shifted, because
/// they can go on the other side of their marker.
fn moved_into_frame(frame: Box4, mut shape: Shape) -> Shape {
    let b = shape.bounds();
    if let Shape::Text { x, anchor: Anchor::Middle, .. } = &mut shape {
        *x += (frame.2 - b.2).min(0.0).max(frame.0 - b.0);
    }
    shape
}

/// Whether a segment of a curve goes through a box. Only some points of the segment are checked,
/// which is exact enough to place a label.
fn crosses(a: (f32, f32), b: (f32, f32), rect: Box4) -> bool {
    let apart = a.0.max(b.0) < rect.0
        || a.0.min(b.0) > rect.2
        || a.1.max(b.1) < rect.1
        || a.1.min(b.1) > rect.3;
    !apart
        && (0..=24).any(|i| {
            let t = i as f32 / 24.0;
            let x = a.0 + (b.0 - a.0) * t;
            let y = a.1 + (b.1 - a.1) * t;
            x >= rect.0 && x <= rect.2 && y >= rect.1 && y <= rect.3
        })
}
