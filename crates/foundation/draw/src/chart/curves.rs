//! Charts with many curves, distinguished by colour and dash pattern. The legend sorts the curves
//! by their value at a chosen x.

use super::axes::{Axes, NAME_ROW};
use super::{Axis, Box4, figure, fit, hit, label_width, text};
use crate::plot::Scale;
use crate::ranked;
use crate::scene::{Anchor, Layer, Seg, Shape, Stroke, Token};
use sim::decimal::fixed;

#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    pub name: String,
    pub ink: Token,
    /// The lengths of a dash and of a gap, in pixels. `None`: the line is solid.
    pub dash: Option<(f32, f32)>,
    /// Whether the curve is drawn bold, because it is the main one of the chart.
    pub bold: bool,
    pub points: Vec<(f64, f64)>,
}

/// The minimum chart width, in pixels, for placing the legend beside the plot instead of below it.
const WIDE: f32 = 560.0;
const ROW: f32 = 16.0;
/// The length of each line sample in the legend, in pixels.
const SAMPLE: f32 = 24.0;

impl Curve {
    fn stroke(&self) -> Stroke {
        let width = if self.bold { 3.2 } else { 1.7 };
        Stroke { ink: self.ink.into(), width, dash: self.dash }
    }

    /// The curve's value at `x`, interpolated between the two nearest points.
    pub fn at(&self, x: f64, log: bool) -> Option<f64> {
        let along = |x: f64| if log { libm::log(x.max(1e-300)) } else { x };
        self.points.windows(2).find_map(|pair| {
            let (x0, y0) = pair[0];
            let (x1, y1) = pair[1];
            let share = (along(x) - along(x0)) / (along(x1) - along(x0));
            (x0 <= x && x <= x1 && share.is_finite()).then_some(y0 + (y1 - y0) * share)
        })
    }
}

/// The legend entries: each curve's index and its value at x = `cut`, highest value first.
pub(super) fn list(x: &Axis, cut: f64, curves: &[Curve]) -> Vec<(usize, Option<f64>)> {
    let heights: Vec<Option<f64>> = curves.iter().map(|curve| curve.at(cut, x.log)).collect();
    let order = ranked(heights.iter().map(|height| -height.unwrap_or(f64::NEG_INFINITY)));
    order.into_iter().map(|i| (i, heights[i])).collect()
}

/// Draws the curves and their legend in `rect` (left, top, right, bottom).
pub fn draw(layer: &mut Layer, rect: Box4, x: &Axis, y: &Axis, cut: f64, curves: &[Curve]) {
    let entries = list(x, cut, curves);
    let figures: Vec<String> =
        entries.iter().map(|(_, at)| at.map_or("–".into(), |at| fixed(at, 1))).collect();
    let names = curves.iter().map(|curve| label_width(&curve.name)).fold(0.0, f32::max);
    let most = figures.iter().map(|figure| label_width(figure)).fold(0.0, f32::max);
    let entry = SAMPLE + names + most + 12.0;
    let (left, top, right, bottom) = rect;
    let beside = right - left >= WIDE;
    let columns =
        if beside { 1 } else { ((right - left + 14.0) / (entry + 14.0)).max(1.0) as usize };
    let rows = entries.len().div_ceil(columns) as f32;
    let below = if beside { 0.0 } else { rows * ROW + 24.0 };
    let ends = (left, top, if beside { right - entry - 16.0 } else { right }, bottom - below);
    let Some(mut axes) = place_axes(layer, ends, x, y, NAME_ROW + 14.0) else { return };
    let frame = axes.frame;

    // A vertical line marks x = `cut`, where the legend's values are sampled.
    let cut_line = [(cut, axes.y.min), (cut, axes.y.max)];
    let mut lines = vec![(&cut_line[..], Stroke::dashed(Token::Soft, 1.0, 2.0, 3.0))];
    let drawn = |bold: bool| curves.iter().filter(move |curve| curve.bold == bold);
    lines.extend(drawn(false).chain(drawn(true)).map(|curve| (&*curve.points, curve.stroke())));
    axes.draw(layer, &lines);
    let here = figure(cut);
    let half = label_width(&here) / 2.0;
    let x_at = axes.place(cut, 0.0).0.max(frame.0 + half).min(frame.2 - half);
    layer.add(text(x_at, frame.1 - 4.0, Anchor::Middle, 600, Token::Ink, &here));

    for curve in drawn(false).chain(drawn(true)) {
        for point in &curve.points {
            let (x0, y0) = axes.place(point.0, point.1);
            let label = format!(
                "{}: {} {} at {} {}",
                curve.name,
                figure(point.1),
                y.label,
                figure(point.0),
                x.label
            );
            // An invisible hover target that shows the curve's name.
            let spot = Shape::Circle { x: x0, y: y0, r: 5.0, fill: None, stroke: None };
            layer.add_hit(spot, &hit(None, label));
        }
        if let Some(height) = curve.at(cut, x.log) {
            let (x, y) = axes.place(cut, height);
            let r = if curve.bold { 3.6 } else { 2.4 };
            layer.add(Shape::Circle { x, y, r, fill: Some(curve.ink.into()), stroke: None });
        }
    }

    let (from, start) = if beside { (right - entry, top + 11.0) } else { (left, frame.3 + 56.0) };
    let head = format!("{} at {here}", y.label);
    layer.add(text(from, start, Anchor::Start, 600, Token::Ink, &fit(&head, right - from, 600)));
    let entry = if beside { entry } else { (right - left + 14.0) / columns as f32 - 14.0 };
    let step =
        if beside { ((bottom - start - 8.0) / rows.max(1.0)).clamp(14.0, 18.0) } else { ROW };
    for (n, ((i, _), figure)) in entries.iter().zip(&figures).enumerate() {
        let curve = &curves[*i];
        let column = n / rows as usize;
        let row = n % rows as usize;
        let x = from + column as f32 * (entry + 14.0);
        let y = start + (row as f32 + 1.0) * step;
        let stroke = curve.stroke();
        layer.add(Shape::Line { x1: x, y1: y - 4.0, x2: x + SAMPLE - 6.0, y2: y - 4.0, stroke });
        let weight = if curve.bold { 600 } else { 400 };
        layer.add(text(x + SAMPLE, y, Anchor::Start, weight, Token::Ink, &curve.name));
        layer.add(text(x + entry, y, Anchor::End, weight, Token::Ink, figure));
    }
}

/// Draws a line through the given positions.
pub fn line(layer: &mut Layer, places: &[(f32, f32)], stroke: Stroke) {
    let seg = |(i, (x, y)): (usize, &(f32, f32))| {
        if i == 0 { Seg::Move(*x, *y) } else { Seg::Line(*x, *y) }
    };
    if places.len() > 1 {
        let segs: Vec<Seg> = places.iter().enumerate().map(seg).collect();
        layer.add(Shape::Path { segs: segs.into(), fill: None, stroke: Some(stroke) });
    }
}

fn place_axes(layer: &mut Layer, rect: Box4, x: &Axis, y: &Axis, above: f32) -> Option<Axes> {
    let [x, y] = [x, y].map(|axis| Scale::new(axis, &mut std::iter::empty()));
    Axes::new(layer, rect, (above, 8.0), x, y)
}

/// Draws the axes and their titles in `rect`. `None` if `rect` is too small.
pub fn axes(layer: &mut Layer, rect: Box4, x: &Axis, y: &Axis, above: f32) -> Option<Axes> {
    let mut axes = place_axes(layer, rect, x, y, above)?;
    axes.draw(layer, &[]);
    Some(axes)
}
