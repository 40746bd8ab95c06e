//! Draws bar charts.
//!
//! If there is room, each bar is labelled with its value and the y-axis has only its zero line.
//! Otherwise the y-axis gets ticks. If there are more bars than pixels, neighbouring bars are
//! merged into one column. A dotted line across the bars may mark their mean, and a dashed red line
//! a limit.

use std::rc::Rc;

use super::axes::{Axes, Margins, TICK_ROW, TITLE_ROW, TOP_PADDING, X_LABEL_GAP};
use super::labelled_scale::LabelledScale;
use super::labels::{FONT_SIZE, centred_label, label_at, label_width, shortened, width_in_weight};
use super::numbers::{brief, figure, with_unit};
use super::{Axis, Bar, Emphasis, hover};
use crate::bounds::Bounds;
use crate::scene::{Anchor, BOLD, Ink, Layer, REGULAR, Seg, Shape, Stroke, Subject, Token};
use sim::order;

/// Bar values are clamped to this limit, so that their sums stay finite and the axis can extend
/// above them.
const MAX_MAGNITUDE: f64 = 1e99;

/// Each bar has an equal slot along the x-axis, and fills this share of it.
const BAR_SHARE_OF_SLOT: f32 = 0.7;

// The following lengths are in pixels.
const MAX_BAR_WIDTH: f32 = 72.0;
/// A focused bar is at least this wide, so that it stands out.
const MIN_FOCUSED_WIDTH: f32 = 3.0;
/// A value label must be this much narrower than the bar or the slot that holds it.
const LABEL_PADDING: f32 = 4.0;

/// The data of a bar chart, prepared for drawing.
pub(super) struct BarChart<'a> {
    bars: &'a [Bar],
    /// The value of each bar, or `None` if it is not finite.
    values: Vec<Option<f64>>,
    mean: Option<f64>,
    /// The limit's value and its label.
    limit: Option<(f64, &'a str)>,
    unit: &'a str,
    /// The subject in focus, if it has a bar in this chart.
    focus: Option<Subject>,
}

impl<'a> BarChart<'a> {
    pub(super) fn new(
        bars: &'a [Bar],
        mean: Option<f64>,
        limit: Option<&'a (f64, String)>,
        unit: &'a str,
        focus: Option<Subject>,
    ) -> BarChart<'a> {
        let has_focused_bar = bars.iter().any(|bar| bar.subject == focus);
        BarChart {
            bars,
            values: bars.iter().map(|bar| drawable(bar.value)).collect(),
            mean: mean.and_then(drawable),
            limit: limit.and_then(|(value, label)| Some((drawable(*value)?, label.as_str()))),
            unit,
            focus: if has_focused_bar { focus } else { None },
        }
    }

    pub(super) fn draw(&self, layer: &mut Layer, width: f32, height: f32) {
        if self.values.iter().all(Option::is_none) {
            let message = shortened("Nothing measured yet", width, REGULAR);
            let middle = (width / 2.0, height / 2.0);
            layer.add(centred_label(middle, width, REGULAR, Token::Soft, &message));
            return;
        }

        // With value labels, the y-axis has no labels, so the bars share the whole width.
        let value_labels = self.value_labels(width / self.bars.len() as f32);

        let margins =
            Margins { top: if self.limit.is_some() { TITLE_ROW } else { 0.0 }, right: 0.0 };
        let plot_height = height - margins.top - (TOP_PADDING + TICK_ROW);
        let x = LabelledScale::without_data(&Axis {
            max: self.bars.len() as f64,
            ..Axis::from_zero("")
        });
        let y = LabelledScale::without_data(&self.y_axis(value_labels.as_ref(), plot_height));
        let Some(mut axes) = Axes::new(layer, Bounds::of_size(width, height), margins, x, y) else {
            return;
        };
        self.label_x_axis(layer, &mut axes);
        axes.draw(layer, &[]);

        if self.bars.len() as f32 > axes.plot.width() {
            self.draw_merged_bars(layer, &axes);
        } else {
            self.draw_bars(layer, &axes);
        }
        if let Some(labels) = &value_labels {
            self.draw_value_labels(layer, &axes, labels);
        }

        if let Some(mean) = self.mean {
            draw_line_across(layer, &axes, mean, Stroke::dashed(Token::Ink, 1.3, 2.0, 3.0));
        }
        if let Some((value, label)) = self.limit {
            // Leave room for the y-axis title, which shares a row with the limit's label.
            let has_y_title = value_labels.is_none() && self.unit.chars().count() > 1;
            let title_width = if has_y_title { label_width(self.unit) + 14.0 } else { 0.0 };
            draw_limit(layer, &axes, value, label, title_width);
        }
    }

    fn emphasis(&self, bar: &Bar) -> Emphasis {
        Emphasis::of(bar.subject, self.focus)
    }

    fn is_focused(&self, bar: &Bar) -> bool {
        self.emphasis(bar) == Emphasis::Focused
    }

    /// The values of the mean and the limit, as far as the chart has them.
    fn line_values(&self) -> impl Iterator<Item = f64> {
        self.mean.into_iter().chain(self.limit.map(|(value, _)| value))
    }

    /// The bars' value labels, either all in full or all abbreviated. `None` if neither form fits
    /// into slots of this width.
    fn value_labels(&self, slot_width: f32) -> Option<ValueLabels> {
        if slot_width < 12.0 || self.values.len() > 64 {
            return None;
        }
        // Only a unit of one character, such as %, is repeated on every bar.
        let unit = if self.unit.chars().count() == 1 { self.unit } else { "" };

        let formats: [fn(f64) -> String; 2] = [figure, brief];
        for format in formats {
            let text_of = |value: &Option<f64>| match value {
                Some(value) => with_unit(&format(*value), unit),
                None => String::new(),
            };
            let texts: Vec<String> = self.values.iter().map(text_of).collect();
            let widest = texts.iter().map(|text| width_in_weight(text, BOLD)).fold(0.0, f32::max);
            if widest <= slot_width - LABEL_PADDING {
                let bar_width = (slot_width * BAR_SHARE_OF_SLOT).min(MAX_BAR_WIDTH);
                return Some(ValueLabels { texts, slot_width, bar_width });
            }
        }
        None
    }

    /// An axis that includes 0, all bars, the mean and the limit, and has room for value labels.
    fn y_axis(&self, value_labels: Option<&ValueLabels>, plot_height: f32) -> Axis {
        // The height in pixels of a value label beyond the tip of its bar.
        const LABEL_HEADROOM: f64 = 17.0;
        // A bar that is shorter than this, in pixels, may have its label outside.
        const SHORT_BAR: f64 = 36.0;

        let bar_values = || self.values.iter().flatten().copied();
        let mut low = 0.0f64;
        let mut high = 0.0f64;
        for value in bar_values().chain(self.line_values()) {
            low = low.min(value);
            high = high.max(value);
        }
        if high <= low {
            high = low + 1.0;
        }
        let Some(labels) = value_labels else {
            return Axis { min: low, max: high, ..Axis::from_zero(self.unit) };
        };

        // Extend each end of the axis at which a label may lie outside of its bar.
        let plot_height = f64::from(plot_height);
        let has_wide_label = labels.texts.iter().any(|text| !labels.is_narrower_than_bar(text));
        let headroom = |end: f64, has_bars: bool| {
            let are_bars_short = end.abs() / (high - low) * plot_height < SHORT_BAR;
            if has_bars && (has_wide_label || are_bars_short) { LABEL_HEADROOM } else { 0.0 }
        };
        let above = headroom(high, bar_values().any(|value| value >= 0.0));
        let below = headroom(low, bar_values().any(|value| value < 0.0));
        let value_per_pixel = (high - low) / (plot_height - above - below).max(1.0);
        Axis {
            min: low - below * value_per_pixel,
            max: high + above * value_per_pixel,
            // Each bar is labelled with its value, so the axis needs only the zero line.
            ticks: vec![(0.0, String::new())],
            ..Axis::from_zero("")
        }
    }

    /// Names the bars along the x-axis: always the focused bar, plus as many others as fit without
    /// overlapping. The focused bar's name is drawn here, and the others become the axis's ticks.
    fn label_x_axis(&self, layer: &mut Layer, axes: &mut Axes) {
        let plot = axes.plot;
        let name = |bar: &Bar, weight| shortened(&bar.label, plot.right * 0.4, weight);
        // On the x-axis, bar number `index` reaches from `index` to `index + 1`.
        let middle_of = |index: usize| index as f64 + 0.5;

        // To save time, only the first names are measured.
        let widths: Vec<f32> =
            self.bars.iter().take(2000).map(|bar| label_width(&name(bar, REGULAR))).collect();
        let step = label_step(&widths, plot.width() / self.bars.len() as f32);
        let labelled = self.bars.iter().enumerate().step_by(step);
        let mut ticks: Vec<(f64, String)> =
            labelled.map(|(index, bar)| (middle_of(index), name(bar, REGULAR))).collect();

        let focused = self
            .bars
            .iter()
            .enumerate()
            .find(|(_, bar)| self.is_focused(bar) && !bar.label.is_empty());
        if let Some((index, bar)) = focused {
            // This is the baseline on which `plotters` puts the other names.
            let position = (axes.pixel_x(middle_of(index)), plot.bottom + 18.4);
            let label = centred_label(position, plot.right, BOLD, Token::Ink, &name(bar, BOLD));
            let taken = Bounds::of(&label);
            ticks.retain(|tick| {
                let (left, right) = axes.label_span(tick);
                right + X_LABEL_GAP < taken.left || left > taken.right + X_LABEL_GAP
            });
            layer.add(label);
        }
        axes.x.ticks = ticks;
    }

    /// Draws each bar in its own slot.
    fn draw_bars(&self, layer: &mut Layer, axes: &Axes) {
        let plot = axes.plot;
        let slot_width = plot.width() / self.bars.len() as f32;
        let usual_width =
            (slot_width * BAR_SHARE_OF_SLOT).clamp(1.0, MAX_BAR_WIDTH).min(slot_width);

        // A focused bar that has to be widened overlaps its neighbours, so it is drawn last.
        let is_widened = |bar: &Bar| usual_width < MIN_FOCUSED_WIDTH && self.is_focused(bar);
        let bars = self.bars.iter().enumerate();

        for (index, bar) in order::sorted_by_key(bars, |(_, bar)| is_widened(bar).into()) {
            let Some(value) = self.values[index] else { continue };
            let width = if is_widened(bar) { MIN_FOCUSED_WIDTH } else { usual_width };
            let centred_left = plot.left + slot_width * (index as f32 + 0.5) - width / 2.0;
            let left = centred_left.min(plot.right - width).max(plot.left);

            let fill = Ink::with_alpha(bar.ink, self.emphasis(bar).alpha());
            let tooltip = format!("{}: {}", bar.name, with_unit(&figure(bar.value), self.unit));
            layer.add_hit(bar_shape(axes, left, width, value, fill), &hover(bar.subject, tooltip));
        }
    }

    /// Draws a column of one pixel for each group of neighbouring bars: in half the opacity up to
    /// the group's maximum, and in full colour up to its mean.
    fn draw_merged_bars(&self, layer: &mut Layer, axes: &Axes) {
        let columns = (axes.plot.width() as usize).max(1);
        for column in 0..columns {
            let start = self.bars.len() * column / columns;
            let end = self.bars.len() * (column + 1) / columns;
            // The bars of this column that have a value, as (value, bar).
            let group =
                || (start..end).filter_map(|index| Some((self.values[index]?, &self.bars[index])));

            let Some((max, highest)) = group().max_by(|(a, _), (b, _)| a.total_cmp(b)) else {
                continue;
            };
            let count = group().count();
            let mean: f64 = group().map(|(value, _)| value / count as f64).sum();

            let name = &highest.name;
            let max_text = with_unit(&figure(max), self.unit);
            let tooltip = if count == 1 {
                format!("{name}: {max_text}")
            } else {
                format!("{count} bars, mean {}, highest {max_text} ({name})", figure(mean))
            };

            // The column looks like its focused bar, or else like its highest.
            let focused = group().map(|(_, bar)| bar).find(|bar| self.is_focused(bar));
            let bar = focused.unwrap_or(highest);
            let alpha = self.emphasis(bar).alpha();
            let left = axes.plot.left + column as f32;
            let up_to_max = bar_shape(axes, left, 1.0, max, Ink::with_alpha(bar.ink, alpha / 2));
            layer.add_hit(up_to_max, &hover(bar.subject, tooltip));
            layer.add(bar_shape(axes, left, 1.0, mean, Ink::with_alpha(bar.ink, alpha)));
        }
    }

    /// Writes each bar's value at its tip: inside the bar if it fits, and otherwise beyond it.
    fn draw_value_labels(&self, layer: &mut Layer, axes: &Axes, labels: &ValueLabels) {
        const MIN_LENGTH_FOR_LABEL: f32 = 20.0;

        let zero = axes.pixel_y(0.0);
        let lines: Vec<f32> = self.line_values().map(|value| axes.pixel_y(value)).collect();
        for (index, (bar, text)) in self.bars.iter().zip(&labels.texts).enumerate() {
            let Some(value) = self.values[index] else { continue };
            let tip = axes.pixel_y(value);
            let is_inside =
                labels.is_narrower_than_bar(text) && (tip - zero).abs() >= MIN_LENGTH_FOR_LABEL;

            let x = labels.slot_width * (index as f32 + 0.5);
            let y = value_baseline(zero, tip, is_inside, &lines);
            let is_on_full_colour = is_inside && self.emphasis(bar) != Emphasis::Faded;
            let fill = if is_on_full_colour { bar.ink.text_on() } else { Token::Ink };
            layer.add(label_at((x, y), Anchor::Middle, BOLD, fill, text));
        }
    }
}

/// The values of all bars as text, and the widths in pixels that they were chosen for.
struct ValueLabels {
    texts: Vec<String>,
    slot_width: f32,
    bar_width: f32,
}

impl ValueLabels {
    fn is_narrower_than_bar(&self, text: &str) -> bool {
        width_in_weight(text, BOLD) <= self.bar_width - LABEL_PADDING
    }
}

/// The value, clamped so that it can be drawn. `None` if it is not finite.
fn drawable(value: f64) -> Option<f64> {
    if value.is_finite() { Some(value.clamp(-MAX_MAGNITUDE, MAX_MAGNITUDE)) } else { None }
}

/// Every n-th bar gets a name. Returns the smallest n of 1, 2, 5, 10, 20, … that leaves room for
/// nine in ten of the names.
fn label_step(name_widths: &[f32], slot_width: f32) -> usize {
    let by_width = order::sorted_by_key(name_widths, |width| order::sort_key(f64::from(**width)));
    let p90_width = by_width.get(by_width.len() * 9 / 10).map_or(0.0, |width| **width);
    let min_step = (((p90_width + X_LABEL_GAP) / slot_width).ceil() as usize).max(1);

    let mut round_steps =
        (0..9).flat_map(|power| [1, 2, 5].map(|digit| digit * 10usize.pow(power)));
    round_steps.find(|step| *step >= min_step).unwrap_or(min_step)
}

/// A bar from the zero line to its value, rounded at the tip. A bar of 0 keeps a minimum height, so
/// that the reader can point at it.
fn bar_shape(axes: &Axes, left: f32, width: f32, value: f64, fill: Ink) -> Shape {
    // Control points at this share of the radius from the corner make a quarter of a circle.
    const CONTROL: f32 = 0.448;

    let zero = axes.pixel_y(0.0);
    let mut tip = axes.pixel_y(value);
    if (tip - zero).abs() < 1.0 {
        tip = zero - 1.0;
    }
    let length = (tip - zero).abs();
    let fill = Some(fill);

    let radius = 3.0f32.min(width / 3.0).min(length);
    if radius < 1.0 {
        let y = tip.min(zero);
        return Shape::Rect { x: left, y, w: width, h: length, r: 0.0, fill, stroke: None };
    }

    let right = left + width;
    let towards_zero = if tip < zero { radius } else { -radius };
    let corner_y = tip + towards_zero;
    let control_y = tip + towards_zero * CONTROL;
    let segs = [
        Seg::Move(left, zero),
        Seg::Line(left, corner_y),
        Seg::Cubic(left, control_y, left + radius * CONTROL, tip, left + radius, tip),
        Seg::Line(right - radius, tip),
        Seg::Cubic(right - radius * CONTROL, tip, right, control_y, right, corner_y),
        Seg::Line(right, zero),
        Seg::Close,
    ];
    Shape::Path { segs: Rc::from(segs), fill, stroke: None }
}

/// The baseline of the value label for a bar from `zero` to `tip`. `lines` are the y-coordinates of
/// the mean and the limit, which the label avoids.
fn value_baseline(zero: f32, tip: f32, is_inside: bool, lines: &[f32]) -> f32 {
    // How far a label reaches above and below its baseline.
    const ASCENT: f32 = 11.0;
    const DESCENT: f32 = 3.0;

    let points_down = tip > zero;
    let mut baseline = match (is_inside, points_down) {
        (true, false) => tip + 15.0,
        (true, true) => tip - 6.0,
        (false, false) => tip - 4.0,
        (false, true) => tip + 14.0,
    };

    // Moving clear of one line may put the label on another, so there is one pass for each line.
    for _pass in 0..lines.len() {
        for &line in lines {
            let is_crossed = line > baseline - ASCENT && line < baseline + DESCENT;
            if !is_crossed {
                continue;
            }
            // Inside an upward bar the label moves below the line, and otherwise above it.
            let moved = if is_inside && !points_down { line + 14.0 } else { line - 4.0 };
            let is_within_bar = moved - ASCENT > tip.min(zero) && moved + DESCENT < tip.max(zero);
            let is_within_chart = moved > FONT_SIZE;
            if (!is_inside || is_within_bar) && is_within_chart {
                baseline = moved;
            }
        }
    }
    baseline
}

/// Draws a horizontal line across the plot area, at this value.
fn draw_line_across(layer: &mut Layer, axes: &Axes, value: f64, stroke: Stroke) {
    let y = axes.pixel_y(value);
    layer.add(Shape::Line { x1: axes.plot.left, y1: y, x2: axes.plot.right, y2: y, stroke });
}

/// Draws the dashed limit line, and its legend entry at the right end of the row above the plot.
/// `title_width` is the part of that row which the title of the y-axis takes.
fn draw_limit(layer: &mut Layer, axes: &Axes, value: f64, label: &str, title_width: f32) {
    let stroke = Stroke::dashed(Token::Red, 1.6, 6.0, 3.0);
    draw_line_across(layer, axes, value, stroke);

    let right = axes.plot.right;
    let label = shortened(label, right - title_width - 24.0, REGULAR);
    if label.is_empty() {
        return;
    }
    let sample_left = right - label_width(&label) - 21.0;
    layer.add(Shape::Line { x1: sample_left, y1: 7.0, x2: sample_left + 15.0, y2: 7.0, stroke });
    layer.add(label_at((right, 11.0), Anchor::End, REGULAR, Token::Ink, &label));
}
