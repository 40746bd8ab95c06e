//! Draws line charts: solid lines for measurements, dashed lines for theory, and the lines' names.
//!
//! With several solid lines, the names go to the right of the lines' ends if they fit, and
//! otherwise into a legend above the plot.

use super::axes::{Axes, Margins};
use super::labelled_scale::LabelledScale;
use super::labels::{label_at, label_width, shortened};
use super::{Axis, Mark, Series, marks};
use crate::bounds::Bounds;
use crate::scene::{Anchor, Layer, REGULAR, Shape, Stroke, Subject, Token};
use sim::order;

// All lengths are in pixels.
const LINE_WIDTH: f32 = 2.2;
const LEGEND_ROW: f32 = 17.0;
/// The margin to the right of the plot if no names are there.
const RIGHT_MARGIN: f32 = 8.0;
/// The distance from the middle of a text down to its baseline.
const MIDDLE_TO_BASELINE: f32 = 4.0;

pub(super) fn draw(
    layer: &mut Layer,
    (width, height): (f32, f32),
    (x, y): (&Axis, &Axis),
    series: &[Series],
    marks: &[Mark],
    focus: Option<Subject>,
) {
    let all_points = || {
        let on_lines = series.iter().flat_map(|line| line.points.iter().copied());
        on_lines.chain(marks.iter().map(|mark| (mark.x, mark.y)))
    };
    let x = LabelledScale::new(x, &mut all_points().map(|(x, _)| x));
    let y = LabelledScale::new(y, &mut all_points().map(|(_, y)| y));

    let named = lines_to_name(series);
    let margin_for_names = margin_for_names(&named, width, height);
    let mut chart = Bounds::of_size(width, height);
    if margin_for_names.is_none() {
        chart.top = draw_legend(layer, &named, width, height);
    }
    let margins = Margins { top: 0.0, right: margin_for_names.unwrap_or(RIGHT_MARGIN) };
    let Some(mut axes) = Axes::new(layer, chart, margins, x, y) else { return };

    // The theoretical lines come first, so that the measured ones appear on top.
    let mut lines = Vec::new();
    for theory in series.iter().filter(|line| line.dashed) {
        lines.push((theory.points.as_slice(), Stroke::dashed(Token::Soft, 1.3, 4.0, 3.0)));
    }
    for measured in series.iter().filter(|line| !line.dashed) {
        lines.push((measured.points.as_slice(), Stroke::new(measured.ink, LINE_WIDTH)));
    }
    axes.draw(layer, &lines);

    if margin_for_names.is_some() {
        draw_names_at_ends(layer, &axes, &named);
    }
    marks::draw(layer, &axes, series, marks, focus);
}

/// The solid lines that have a name. A single solid line needs none.
fn lines_to_name(series: &[Series]) -> Vec<&Series> {
    let solid = series.iter().filter(|line| !line.dashed);
    if solid.clone().count() < 2 {
        return Vec::new();
    }
    solid.filter(|line| !line.name.is_empty()).collect()
}

/// The right margin that the names need at the ends of their lines. `None` if there are no names,
/// or if they do not fit there.
fn margin_for_names(named: &[&Series], width: f32, height: f32) -> Option<f32> {
    let margin = named.iter().map(|line| label_width(&line.name)).fold(0.0, f32::max) + 16.0;
    let fits_in_width = margin <= width * 0.3;
    let fits_in_height = named.len() as f32 * 16.0 <= height - 64.0;
    if !named.is_empty() && fits_in_width && fits_in_height { Some(margin) } else { None }
}

/// Draws the names in rows at the top of the chart, each after a sample of its line. Returns the
/// height of these rows.
fn draw_legend(layer: &mut Layer, named: &[&Series], width: f32, height: f32) -> f32 {
    const SAMPLE_WIDTH: f32 = 20.0;
    const ENTRY_GAP: f32 = 12.0;

    let max_height = (height - 60.0) * 0.4;
    let mut legend_height = 0.0;
    let mut x = 0.0;
    for (index, line) in named.iter().enumerate() {
        let name = shortened(&line.name, width - SAMPLE_WIDTH, REGULAR);
        let entry_width = label_width(&name) + SAMPLE_WIDTH;

        let begins_row = index == 0 || x + entry_width > width;
        if begins_row {
            // With very many lines, the last names are left out to keep room for the plot.
            if legend_height + LEGEND_ROW > max_height {
                break;
            }
            x = 0.0;
            legend_height += LEGEND_ROW;
        }

        let baseline = legend_height - 6.0;
        let middle = baseline - MIDDLE_TO_BASELINE;
        let stroke = Stroke::new(line.ink, LINE_WIDTH);
        layer.add(Shape::Line { x1: x + 1.0, y1: middle, x2: x + 14.0, y2: middle, stroke });
        layer.add(label_at((x + 19.0, baseline), Anchor::Start, REGULAR, Token::Ink, &name));
        x += entry_width + ENTRY_GAP;
    }
    legend_height
}

/// Draws each name to the right of the plot, after a dot in the colour of its line.
fn draw_names_at_ends(layer: &mut Layer, axes: &Axes, named: &[&Series]) {
    let x = axes.plot.right + 7.0;
    for (line, baseline) in name_baselines(axes, named) {
        let y = baseline - MIDDLE_TO_BASELINE;
        layer.add(Shape::Circle { x, y, r: 3.0, fill: Some(line.ink.into()), stroke: None });
        layer.add(label_at((x + 7.0, baseline), Anchor::Start, REGULAR, Token::Ink, &line.name));
    }
}

/// The baseline of each line's name, from top to bottom: level with the end of the line, but moved
/// so that no names overlap.
fn name_baselines<'a>(axes: &Axes, named: &[&'a Series]) -> Vec<(&'a Series, f32)> {
    const MIN_DISTANCE: f32 = 15.0;

    let preferred_baseline = |line: &Series| {
        let last_point = line.points.iter().rev().find(|(x, y)| x.is_finite() && y.is_finite());
        last_point.map_or(axes.plot.bottom, |(_, y)| axes.pixel_y(*y)) + MIDDLE_TO_BASELINE
    };
    let names = named.iter().map(|line| (*line, preferred_baseline(line)));
    let mut names =
        order::sorted_by_key(names, |(_, baseline)| order::sort_key(f64::from(*baseline)));

    // Push overlapping names down. Then push those back up that have left the plot at the bottom.
    let mut min_y = axes.plot.top + MIDDLE_TO_BASELINE;
    for (_, baseline) in &mut names {
        *baseline = baseline.max(min_y);
        min_y = *baseline + MIN_DISTANCE;
    }
    let mut max_y = axes.plot.bottom + 2.0;
    for (_, baseline) in names.iter_mut().rev() {
        *baseline = baseline.min(max_y);
        max_y = *baseline - MIN_DISTANCE;
    }
    names
}
