//! Draws charts with many curves, distinguished by colour and dash pattern.
//!
//! A dotted vertical line, the *cut*, marks one value of x. The legend lists the curves with their
//! values at the cut, the highest first. It is beside the plot in a wide chart, and below the plot
//! in a narrow one.

use super::axes::{Axes, Margins, TITLE_ROW};
use super::labelled_scale::LabelledScale;
use super::labels::{label_at, label_width, shortened};
use super::{Axis, figure, hover};
use crate::bounds::Bounds;
use crate::scene::{Anchor, BOLD, Layer, REGULAR, Seg, Shape, Stroke, Token};
use sim::decimal::fixed;
use sim::order;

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

/// A rectangle as (left, top, right, bottom), in pixels.
type Rect = (f32, f32, f32, f32);

// All lengths are in pixels.

/// The minimum chart width for placing the legend beside the plot instead of below it.
const MIN_WIDTH_FOR_SIDE_LEGEND: f32 = 560.0;
const ROW_HEIGHT: f32 = 16.0;
const COLUMN_GAP: f32 = 14.0;
/// The room for the sample of a curve's line at the start of its legend entry.
const SAMPLE_WIDTH: f32 = 24.0;
/// The height of the row above the plot that shows the cut's value.
const CUT_LABEL_ROW: f32 = 14.0;

impl Curve {
    fn stroke(&self) -> Stroke {
        let width = if self.bold { 3.2 } else { 1.7 };
        Stroke { ink: self.ink.into(), width, dash: self.dash }
    }

    /// The curve's value at `x`, interpolated between the two nearest points. `is_log` says whether
    /// the x-axis is logarithmic. `None` if `x` is outside of the curve.
    pub fn at(&self, x: f64, is_log: bool) -> Option<f64> {
        let position = |x: f64| if is_log { libm::log(x.max(1e-300)) } else { x };
        for pair in self.points.windows(2) {
            let (x0, y0) = pair[0];
            let (x1, y1) = pair[1];
            let share = (position(x) - position(x0)) / (position(x1) - position(x0));
            if x0 <= x && x <= x1 && share.is_finite() {
                return Some(y0 + (y1 - y0) * share);
            }
        }
        None
    }
}

/// Each curve with its value at x = `cut`, highest value first. Curves without a value come last.
pub(super) fn ranked_at_cut<'a>(
    x: &Axis,
    cut: f64,
    curves: &'a [Curve],
) -> Vec<(&'a Curve, Option<f64>)> {
    let with_values = curves.iter().map(|curve| (curve, curve.at(cut, x.log)));
    order::sorted_by_key(with_values, |(_, value)| {
        !order::sort_key(value.unwrap_or(f64::NEG_INFINITY))
    })
}

/// Draws the curves and their legend in `rect` (left, top, right, bottom).
pub fn draw(layer: &mut Layer, rect: Rect, x: &Axis, y: &Axis, cut: f64, curves: &[Curve]) {
    let legend = Legend::new(rect.into(), x, cut, curves);
    let top_margin = TITLE_ROW + CUT_LABEL_ROW;
    let Some(mut axes) = lay_out_axes(layer, legend.remaining_area(), x, y, top_margin) else {
        return;
    };
    let plot = axes.plot;

    // Bold curves come last, so that they lie on top.
    let thin = curves.iter().filter(|curve| !curve.bold);
    let bottom_up = thin.chain(curves.iter().filter(|curve| curve.bold));

    let cut_line = [(cut, axes.y.scale.min), (cut, axes.y.scale.max)];
    let mut lines = vec![(cut_line.as_slice(), Stroke::dashed(Token::Soft, 1.0, 2.0, 3.0))];
    lines.extend(bottom_up.clone().map(|curve| (curve.points.as_slice(), curve.stroke())));
    axes.draw(layer, &lines);

    let cut_label = figure(cut);
    let half_width = label_width(&cut_label) / 2.0;
    let label_x = axes.pixel_x(cut).max(plot.left + half_width).min(plot.right - half_width);
    layer.add(label_at((label_x, plot.top - 4.0), Anchor::Middle, BOLD, Token::Ink, &cut_label));

    for curve in bottom_up {
        add_hover_targets(layer, &axes, curve, &x.label, &y.label);
        if let Some(value) = curve.at(cut, x.log) {
            let (x, y) = axes.place(cut, value);
            let r = if curve.bold { 3.6 } else { 2.4 };
            layer.add(Shape::Circle { x, y, r, fill: Some(curve.ink.into()), stroke: None });
        }
    }

    legend.draw(layer, plot, &format!("{} at {cut_label}", y.label));
}

/// Adds an invisible circle at each point of a curve, which shows the point's values on hover.
fn add_hover_targets(layer: &mut Layer, axes: &Axes, curve: &Curve, x_unit: &str, y_unit: &str) {
    for &(x_value, y_value) in &curve.points {
        let name = &curve.name;
        let tooltip =
            format!("{name}: {} {y_unit} at {} {x_unit}", figure(y_value), figure(x_value));
        let (x, y) = axes.place(x_value, y_value);
        let target = Shape::Circle { x, y, r: 5.0, fill: None, stroke: None };
        layer.add_hit(target, &hover(None, tooltip));
    }
}

/// The legend's contents and layout. Its entries fill one column after the other.
struct Legend<'a> {
    /// The whole chart, including the legend.
    chart: Bounds,
    /// Each curve with its value at the cut, as text.
    entries: Vec<(&'a Curve, String)>,
    /// The width that the longest name and the longest value need together.
    entry_width: f32,
    is_beside_plot: bool,
    columns: usize,
    rows: usize,
}

impl<'a> Legend<'a> {
    fn new(chart: Bounds, x: &Axis, cut: f64, curves: &'a [Curve]) -> Legend<'a> {
        let mut entries = Vec::new();
        let mut widest_name = 0.0f32;
        let mut widest_value = 0.0f32;
        for (curve, value) in ranked_at_cut(x, cut, curves) {
            let value = value.map_or("–".into(), |value| fixed(value, 1));
            widest_name = widest_name.max(label_width(&curve.name));
            widest_value = widest_value.max(label_width(&value));
            entries.push((curve, value));
        }
        let entry_width = SAMPLE_WIDTH + widest_name + widest_value + 12.0;

        let is_beside_plot = chart.width() >= MIN_WIDTH_FOR_SIDE_LEGEND;
        let columns = if is_beside_plot {
            1
        } else {
            ((chart.width() + COLUMN_GAP) / (entry_width + COLUMN_GAP)).max(1.0) as usize
        };
        let rows = entries.len().div_ceil(columns);
        Legend { chart, entries, entry_width, is_beside_plot, columns, rows }
    }

    /// The part of the chart that is left for the plot and its axes.
    fn remaining_area(&self) -> Bounds {
        if self.is_beside_plot {
            Bounds { right: self.chart.right - self.entry_width - 16.0, ..self.chart }
        } else {
            let height_with_heading = self.rows as f32 * ROW_HEIGHT + 24.0;
            Bounds { bottom: self.chart.bottom - height_with_heading, ..self.chart }
        }
    }

    fn draw(&self, layer: &mut Layer, plot: Bounds, heading: &str) {
        let chart = self.chart;
        let (left, heading_y) = if self.is_beside_plot {
            (chart.right - self.entry_width, chart.top + 11.0)
        } else {
            // Below the tick labels and the title of the x-axis.
            (chart.left, plot.bottom + 56.0)
        };
        let heading = shortened(heading, chart.right - left, BOLD);
        layer.add(label_at((left, heading_y), Anchor::Start, BOLD, Token::Ink, &heading));

        // Beside the plot the rows adapt to the chart's height, and below it the columns stretch to
        // the chart's width.
        let mut column_width = self.entry_width;
        let mut row_height = ROW_HEIGHT;
        if self.is_beside_plot {
            let height = chart.bottom - heading_y - 8.0;
            row_height = (height / self.rows.max(1) as f32).clamp(14.0, 18.0);
        } else {
            column_width = (chart.width() + COLUMN_GAP) / self.columns as f32 - COLUMN_GAP;
        }

        for (index, (curve, value)) in self.entries.iter().enumerate() {
            let column = index / self.rows;
            let row = index % self.rows;
            let x = left + column as f32 * (column_width + COLUMN_GAP);
            let y = heading_y + (row as f32 + 1.0) * row_height;

            let name_x = x + SAMPLE_WIDTH;
            let stroke = curve.stroke();
            layer.add(Shape::Line { x1: x, y1: y - 4.0, x2: name_x - 6.0, y2: y - 4.0, stroke });
            let weight = if curve.bold { BOLD } else { REGULAR };
            layer.add(label_at((name_x, y), Anchor::Start, weight, Token::Ink, &curve.name));
            layer.add(label_at((x + column_width, y), Anchor::End, weight, Token::Ink, value));
        }
    }
}

/// Draws a line through the given positions, which are in pixels.
pub fn line(layer: &mut Layer, positions: &[(f32, f32)], stroke: Stroke) {
    let Some((&(x, y), rest)) = positions.split_first() else { return };
    if rest.is_empty() {
        return;
    }
    let mut segs = vec![Seg::Move(x, y)];
    segs.extend(rest.iter().map(|&(x, y)| Seg::Line(x, y)));
    layer.add(Shape::Path { segs: segs.into(), fill: None, stroke: Some(stroke) });
}

/// Draws the axes and their titles in `rect`, with `top_margin` pixels free above the plot. `None`
/// if `rect` is too small.
pub fn axes(layer: &mut Layer, rect: Rect, x: &Axis, y: &Axis, top_margin: f32) -> Option<Axes> {
    let mut axes = lay_out_axes(layer, rect.into(), x, y, top_margin)?;
    axes.draw(layer, &[]);
    Some(axes)
}

fn lay_out_axes(
    layer: &mut Layer,
    area: Bounds,
    x: &Axis,
    y: &Axis,
    top_margin: f32,
) -> Option<Axes> {
    let margins = Margins { top: top_margin, right: 8.0 };
    Axes::new(layer, area, margins, LabelledScale::without_data(x), LabelledScale::without_data(y))
}
