//! Lays out chart axes. The `plotters` crate draws the axes and the data lines.

use plotters::chart::{ChartBuilder, LabelAreaPosition};
use plotters::drawing::IntoDrawingArea;
use plotters::series::LineSeries;
use plotters::style::{FontDesc, FontFamily, FontStyle, TextStyle};

use super::words::{abbreviated, with_unit};
use super::{Box4, SIZE, figure, fit, label_width, text};
use crate::plot::{FINE, LayerBackend, Scale, Window, style, to_backend_units};
use crate::scene::{Anchor, Ink, Layer, Stroke, Token};

/// The height reserved for an axis title, in pixels.
pub(super) const NAME_ROW: f32 = 17.0;
/// The smallest gap between two labels under the horizontal axis, in pixels.
pub(super) const GAP: f32 = 6.0;

/// A chart's x and y axes and its plot area.
pub struct Axes {
    /// The left, top, right and bottom of the area between the axes, in pixels.
    pub(super) frame: Box4,
    pub(super) x: Scale,
    pub(super) y: Scale,
    /// The right and the bottom edge of the chart. Labels do not go beyond them.
    ends: (f32, f32),
}

impl Axes {
    /// Lays out the axes in a rectangle and draws their titles. `above` and `beside` are the top
    /// and right margins of the plot area, in pixels; the y-axis title shares the top margin.
    /// `None` if the rectangle is too small.
    pub(super) fn new(
        layer: &mut Layer,
        (left, top, right, bottom): Box4,
        (above, beside): (f32, f32),
        mut x: Scale,
        mut y: Scale,
    ) -> Option<Axes> {
        let width = right - left;
        let height = bottom - top;
        // A one-character unit, such as %, is appended to the tick labels instead of being shown as
        // the axis title.
        let short = y.ticks.is_empty() && y.label.chars().count() == 1;
        let unit = if short { std::mem::take(&mut y.label) } else { String::new() };
        let row = |label: &str, least: f32| {
            if label.is_empty() || height < least { 0.0 } else { NAME_ROW }
        };
        let over = row(&y.label, 90.0);
        let under = row(&x.label, 110.0);
        let mut frame = (left, top + 7.0 + above.max(over), right - beside, bottom - 22.0 - under);
        let tall = frame.3 - frame.1;
        choose_ticks(&mut y, tall / 32.0, &unit);
        y.ticks.iter_mut().for_each(|(_, label)| *label = fit(label, width * 0.3, 400));
        let heights: Vec<f32> = y.ticks.iter().map(|(v, _)| y.share(*v) as f32 * tall).collect();
        keep_apart(&mut y.ticks, 16.0, &heights.iter().map(|y| (*y, *y)).collect::<Vec<_>>());
        let widest = y.ticks.iter().map(|(_, label)| label_width(label)).fold(0.0, f32::max);
        // A bar chart without y-axis labels needs no left margin. A line chart always needs one,
        // for the stroke width.
        frame.0 += if widest > 0.0 || beside > 0.0 { widest + 9.0 } else { 0.0 };
        if tall < 8.0 || frame.2 - frame.0 < 8.0 {
            return None;
        }
        choose_ticks(&mut x, (frame.2 - frame.0) / 64.0, "");
        if over > 0.0 {
            layer.add(text(
                left,
                top + 11.0,
                Anchor::Start,
                400,
                Token::Soft,
                &fit(&y.label, width, 400),
            ));
        }
        if under > 0.0 {
            layer.add(text(
                right,
                bottom - 4.0,
                Anchor::End,
                400,
                Token::Soft,
                &fit(&x.label, width, 400),
            ));
        }
        Some(Axes { frame, x, y, ends: (right, bottom) })
    }

    /// Converts a data point to pixel coordinates, clamped to the plot area.
    pub fn place(&self, x: f64, y: f64) -> (f32, f32) {
        let (left, top, right, bottom) = self.frame;
        let share = |scale: &Scale, v: f64| scale.share(v).clamp(0.0, 1.0) as f32;
        (left + (right - left) * share(&self.x, x), bottom - (bottom - top) * share(&self.y, y))
    }

    /// The left and the right end of a label under the horizontal axis, in pixels.
    pub(super) fn label_span(&self, (v, label): &(f64, String)) -> (f32, f32) {
        let width = label_width(label);
        let left = (self.place(*v, 0.0).0 - width / 2.0).min(self.ends.0 - width).max(0.0);
        (left, left + width)
    }

    /// Draws the axes, then `lines` in order. `plotters` errors are ignored: only the backend
    /// (`LayerBackend`) could cause one, and it never fails.
    pub(super) fn draw(&mut self, layer: &mut Layer, lines: &[(&[(f64, f64)], Stroke)]) {
        let (left, top, right, bottom) = self.frame;
        let (width, height) = self.ends;
        self.x.ticks.iter_mut().for_each(|(_, label)| *label = fit(label, width * 0.4, 400));
        let spans: Vec<(f32, f32)> =
            self.x.ticks.iter().map(|tick| self.label_span(tick)).collect();
        keep_apart(&mut self.x.ticks, GAP, &spans);

        let window = Window::default();
        let area =
            LayerBackend { layer, width, height, window: window.clone() }.into_drawing_area();
        let mut builder = ChartBuilder::on(&area);
        builder
            .margin_top(to_backend_units(top))
            .margin_right(to_backend_units(width - right))
            .set_label_area_size(LabelAreaPosition::Left, to_backend_units(left))
            .set_label_area_size(LabelAreaPosition::Bottom, to_backend_units(height - bottom));
        let Ok(mut chart) = builder.build_cartesian_2d(self.x.clone(), self.y.clone()) else {
            return;
        };
        let font = FontDesc::new(FontFamily::SansSerif, f64::from(SIZE * FINE), FontStyle::Normal);
        let drawn = chart
            .configure_mesh()
            .disable_x_mesh()
            .bold_line_style(style(Stroke::new(Token::Line, 1.0)))
            .axis_style(style(Stroke::new(Ink::with_alpha(Token::Line, 0), 0.0)))
            .set_all_tick_mark_size(to_backend_units(4.0))
            .label_style(TextStyle::from(font).color(&style(Stroke::new(Token::Soft, 0.0)).color))
            .draw();
        if drawn.is_err() {
            return;
        }
        window.set(Some(self.frame));
        for (points, stroke) in lines {
            for piece in points.split(|(x, y)| !(x.is_finite() && y.is_finite())) {
                if chart
                    .draw_series(LineSeries::new(piece.iter().copied(), style(*stroke)))
                    .is_err()
                {
                    return;
                }
            }
        }
    }
}

/// Removes ticks until their labels are at least `gap` apart, always keeping the last tick. `spans`
/// holds each label's start and end along the axis.
fn keep_apart(ticks: &mut Vec<(f64, String)>, gap: f32, spans: &[(f32, f32)]) {
    let mut free = f32::INFINITY;
    for (i, (from, to)) in spans.iter().enumerate().rev() {
        if to + gap > free {
            ticks.remove(i);
        } else {
            free = *from;
        }
    }
}

/// If the axis has no ticks, adds about `wanted` at round values (powers of ten on a log scale).
fn choose_ticks(scale: &mut Scale, wanted: f32, unit: &str) {
    if !scale.ticks.is_empty() {
        return;
    }
    let values = if scale.log {
        let from = libm::log10(scale.min) - 1e-6;
        let to = libm::log10(scale.max) + 1e-6;
        let from = from.ceil() as i32;
        let to = to.floor() as i32;
        let step = ((to - from) / (wanted as i32).clamp(1, 8)).max(1);
        (from..=to).step_by(step as usize).map(|power| libm::pow(10.0, f64::from(power))).collect()
    } else {
        round_values(scale.min, scale.max, (wanted as usize).clamp(1, 6))
    };
    // Abbreviate either all tick labels or none, so that they are easy to compare.
    let write = if scale.max.max(-scale.min) < 10_000.0 { figure } else { abbreviated };
    scale.ticks = values.into_iter().map(|v| (v, with_unit(&write(v), unit))).collect();
}

/// About `wanted` round values from `min` to `max`.
fn round_values(min: f64, max: f64, wanted: usize) -> Vec<f64> {
    let rough = (max - min) / wanted as f64;
    let power = libm::pow(10.0, libm::log10(rough).floor());
    let step =
        [1.0, 2.0, 2.5, 5.0, 10.0].map(|m| m * power).into_iter().find(|s| *s >= rough * 0.999);
    let step = step.unwrap_or(power * 10.0);
    let first = (min / step - 1e-6).ceil();
    let last = (max / step + 1e-6).floor();
    let count = (last - first + 1.0).clamp(0.0, 50.0) as usize;
    (0..count).map(|i| (first + i as f64) * step).collect()
}
