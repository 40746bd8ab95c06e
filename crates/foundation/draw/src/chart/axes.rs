//! Lays out the axes of a chart. The `plotters` crate draws them, and the data lines.
//!
//! The data are drawn in the *plot area*. Above its left end is the title of the y-axis, and to its
//! left are the y-axis's tick labels. Below it are the x-axis's tick labels, and below those, at
//! the right end, the title of the x-axis.

use plotters::chart::{ChartBuilder, LabelAreaPosition};
use plotters::drawing::IntoDrawingArea;
use plotters::series::LineSeries;
use plotters::style::{FontDesc, FontFamily, FontStyle, TextStyle};

use super::backend::{LayerBackend, SharedClip, UNITS_PER_PIXEL, to_backend_units, to_style};
use super::labelled_scale::LabelledScale;
use super::labels::{FONT_SIZE, label_at, label_width, shortened};
use super::numbers::{abbreviated, figure, with_unit};
use crate::bounds::Bounds;
use crate::scene::{Anchor, Ink, Layer, REGULAR, Stroke, Token};

// All lengths are in pixels.

/// The height of the row for an axis title.
pub(super) const TITLE_ROW: f32 = 17.0;
/// The room above the plot area for the upper half of the highest tick label.
pub(super) const TOP_PADDING: f32 = 7.0;
/// The height of the row for the tick labels of the x-axis.
pub(super) const TICK_ROW: f32 = 22.0;
/// The smallest gap between two tick labels of the x-axis.
pub(super) const X_LABEL_GAP: f32 = 6.0;
/// The smallest distance between the middles of two tick labels of the y-axis.
const Y_LABEL_DISTANCE: f32 = 16.0;

/// The preferred distances between ticks.
const X_TICK_SPACING: f32 = 64.0;
const Y_TICK_SPACING: f32 = 32.0;

/// Charts that are lower than this leave out the title of an axis.
const MIN_HEIGHT_FOR_X_TITLE: f32 = 110.0;
const MIN_HEIGHT_FOR_Y_TITLE: f32 = 90.0;

/// The smallest width and height of the plot area.
const MIN_PLOT_SIZE: f32 = 8.0;

/// The space that a chart keeps free around its plot area.
#[derive(Clone, Copy)]
pub(super) struct Margins {
    /// The title of the y-axis shares this space.
    pub top: f32,
    pub right: f32,
}

/// A chart's x and y axes and its plot area.
pub struct Axes {
    /// The area between the axes.
    pub(super) plot: Bounds,
    pub(super) x: LabelledScale,
    pub(super) y: LabelledScale,
    /// The whole chart. Labels do not go beyond its right and bottom edges.
    chart: Bounds,
}

impl Axes {
    /// Lays out the axes in `chart` and draws their titles. `None` if there is too little room.
    pub(super) fn new(
        layer: &mut Layer,
        chart: Bounds,
        margins: Margins,
        mut x: LabelledScale,
        mut y: LabelledScale,
    ) -> Option<Axes> {
        // A one-character unit, such as %, is appended to the tick labels instead of being shown as
        // the axis title.
        let mut y_unit = String::new();
        if y.ticks.is_empty() && y.label.chars().count() == 1 {
            y_unit = std::mem::take(&mut y.label);
        }

        let y_title_row = title_row(&y.label, chart.height(), MIN_HEIGHT_FOR_Y_TITLE);
        let x_title_row = title_row(&x.label, chart.height(), MIN_HEIGHT_FOR_X_TITLE);
        let mut plot = Bounds {
            left: chart.left,
            top: chart.top + TOP_PADDING + margins.top.max(y_title_row),
            right: chart.right - margins.right,
            bottom: chart.bottom - TICK_ROW - x_title_row,
        };

        // The labels of the y-axis decide where the plot area begins. A bar chart without them
        // needs no left margin. A line chart, which has a right margin, always needs one for the
        // width of its strokes.
        choose_ticks(&mut y, plot.height() / Y_TICK_SPACING, &y_unit);
        fit_y_labels(&mut y, plot.height(), chart.width() * 0.3);
        let widest_label = y.ticks.iter().map(|(_, label)| label_width(label)).fold(0.0, f32::max);
        if widest_label > 0.0 || margins.right > 0.0 {
            plot.left += widest_label + 9.0;
        }
        if plot.height() < MIN_PLOT_SIZE || plot.width() < MIN_PLOT_SIZE {
            return None;
        }
        choose_ticks(&mut x, plot.width() / X_TICK_SPACING, "");

        let mut draw_title = |title: &str, position, anchor| {
            let title = shortened(title, chart.width(), REGULAR);
            layer.add(label_at(position, anchor, REGULAR, Token::Soft, &title));
        };
        if y_title_row > 0.0 {
            draw_title(&y.label, (chart.left, chart.top + 11.0), Anchor::Start);
        }
        if x_title_row > 0.0 {
            draw_title(&x.label, (chart.right, chart.bottom - 4.0), Anchor::End);
        }
        Some(Axes { plot, x, y, chart })
    }

    /// Converts a data point to pixel coordinates, clamped to the plot area.
    pub fn place(&self, x: f64, y: f64) -> (f32, f32) {
        (self.pixel_x(x), self.pixel_y(y))
    }

    pub(super) fn pixel_x(&self, value: f64) -> f32 {
        let share = self.x.scale.clamped_share(value) as f32;
        self.plot.left + self.plot.width() * share
    }

    pub(super) fn pixel_y(&self, value: f64) -> f32 {
        let share = self.y.scale.clamped_share(value) as f32;
        self.plot.bottom - self.plot.height() * share
    }

    /// The left and the right end of a tick label of the x-axis. It is centred under its tick,
    /// unless it would then leave the chart.
    pub(super) fn label_span(&self, (value, label): &(f64, String)) -> (f32, f32) {
        let width = label_width(label);
        let left = (self.pixel_x(*value) - width / 2.0).min(self.chart.right - width).max(0.0);
        (left, left + width)
    }

    /// Shortens the tick labels of the x-axis, and removes those that would overlap.
    fn fit_x_labels(&mut self) {
        for (_, label) in &mut self.x.ticks {
            *label = shortened(label, self.chart.right * 0.4, REGULAR);
        }
        let spans: Vec<(f32, f32)> =
            self.x.ticks.iter().map(|tick| self.label_span(tick)).collect();
        remove_crowded_ticks(&mut self.x.ticks, X_LABEL_GAP, &spans);
    }

    /// Draws the axes, then `lines` in order. `plotters` errors are ignored: only the backend
    /// (`LayerBackend`) could cause one, and it never fails.
    pub(super) fn draw(&mut self, layer: &mut Layer, lines: &[(&[(f64, f64)], Stroke)]) {
        self.fit_x_labels();

        // Tell `plotters` where the plot area is. Its drawing area begins at the layer's origin.
        let Bounds { right: width, bottom: height, .. } = self.chart;
        let Bounds { left, top, right, bottom } = self.plot;
        let clip = SharedClip::default();
        let area = LayerBackend { layer, width, height, clip: clip.clone() }.into_drawing_area();
        let mut builder = ChartBuilder::on(&area);
        builder
            .margin_top(to_backend_units(top))
            .margin_right(to_backend_units(width - right))
            .set_label_area_size(LabelAreaPosition::Left, to_backend_units(left))
            .set_label_area_size(LabelAreaPosition::Bottom, to_backend_units(height - bottom));
        let Ok(mut chart) = builder.build_cartesian_2d(self.x.clone(), self.y.clone()) else {
            return;
        };

        // Draw the horizontal grid lines and the tick labels. The axes themselves are transparent.
        let font_size = f64::from(FONT_SIZE * UNITS_PER_PIXEL);
        let font = FontDesc::new(FontFamily::SansSerif, font_size, FontStyle::Normal);
        let label_colour = to_style(Stroke::new(Token::Soft, 0.0)).color;
        let mesh = chart
            .configure_mesh()
            .disable_x_mesh()
            .bold_line_style(to_style(Stroke::new(Token::Line, 1.0)))
            .axis_style(to_style(Stroke::new(Ink::with_alpha(Token::Line, 0), 0.0)))
            .set_all_tick_mark_size(to_backend_units(4.0))
            .label_style(TextStyle::from(font).color(&label_colour))
            .draw();
        if mesh.is_err() {
            return;
        }

        clip.set(Some(self.plot));
        for (points, stroke) in lines {
            // A point that is not finite is a gap in the line.
            for piece in points.split(|(x, y)| !x.is_finite() || !y.is_finite()) {
                let series = LineSeries::new(piece.iter().copied(), to_style(*stroke));
                if chart.draw_series(series).is_err() {
                    return;
                }
            }
        }
    }
}

/// The height of the row for an axis title, which is 0 if the title is not shown.
fn title_row(title: &str, chart_height: f32, min_chart_height: f32) -> f32 {
    if title.is_empty() || chart_height < min_chart_height { 0.0 } else { TITLE_ROW }
}

/// Shortens the tick labels of the y-axis, and removes those that would overlap.
fn fit_y_labels(y: &mut LabelledScale, plot_height: f32, max_width: f32) {
    for (_, label) in &mut y.ticks {
        *label = shortened(label, max_width, REGULAR);
    }
    let heights = y.ticks.iter().map(|(value, _)| y.scale.share(*value) as f32 * plot_height);
    let spans: Vec<(f32, f32)> = heights.map(|height| (height, height)).collect();
    remove_crowded_ticks(&mut y.ticks, Y_LABEL_DISTANCE, &spans);
}

/// Removes ticks until their labels are at least `gap` apart, always keeping the last tick. `spans`
/// holds each label's start and end along the axis.
fn remove_crowded_ticks(ticks: &mut Vec<(f64, String)>, gap: f32, spans: &[(f32, f32)]) {
    let mut start_of_next = f32::INFINITY;
    for (index, (start, end)) in spans.iter().enumerate().rev() {
        if end + gap > start_of_next {
            ticks.remove(index);
        } else {
            start_of_next = *start;
        }
    }
}

/// If the axis has no ticks, adds about `wanted` at round values (powers of ten on a log scale).
fn choose_ticks(axis: &mut LabelledScale, wanted: f32, unit: &str) {
    if !axis.ticks.is_empty() {
        return;
    }
    let values = axis.scale.ticks(wanted);

    // Abbreviate either all tick labels or none, so that they are easy to compare.
    let largest_magnitude = axis.scale.max.max(-axis.scale.min);
    let format = if largest_magnitude < 10_000.0 { figure } else { abbreviated };
    axis.ticks = values.into_iter().map(|tick| (tick, with_unit(&format(tick), unit))).collect();
}
