//! Draws the marks of a line chart: dots at single points, such as the current settings. Each dot's
//! label goes where it covers no other label or dot, and as little of the lines as possible.

use super::axes::Axes;
use super::labels::{label_at, shortened};
use super::{Emphasis, Mark, Series, hover};
use crate::bounds::Bounds;
use crate::scene::{Anchor, BOLD, Ink, Layer, REGULAR, Shape, Stroke, Subject, Token};
use sim::order;

/// How far a label may reach beyond the top and the right edge of the plot area, in pixels.
const OVERHANG: f32 = 8.0;

/// A mark that lies within the axes.
struct Dot<'a> {
    mark: &'a Mark,
    /// In pixels.
    centre: (f32, f32),
    emphasis: Emphasis,
}

/// What a label should keep clear of, in pixels.
struct Obstacles {
    /// The dots, and the labels that have been placed. These are never covered.
    taken: Vec<Bounds>,
    /// The points of each line. Lines are covered only if that cannot be avoided.
    lines: Vec<Vec<(f32, f32)>>,
}

struct PlacedLabel {
    shape: Shape,
    /// How many segments of lines pass through the label.
    crossings: usize,
    is_far_from_dot: bool,
}

pub(super) fn draw(
    layer: &mut Layer,
    axes: &Axes,
    series: &[Series],
    marks: &[Mark],
    focus: Option<Subject>,
) {
    let dots = visible_dots(axes, marks, focus);
    let taken = dots.iter().map(|dot| draw_dot(layer, dot, axes.plot)).collect();

    let in_pixels = |line: &Series| line.points.iter().map(|(x, y)| axes.place(*x, *y)).collect();
    let mut obstacles = Obstacles { taken, lines: series.iter().map(in_pixels).collect() };

    // The focused dot comes last, so in reverse its label gets the best position.
    for dot in dots.iter().rev().filter(|dot| !dot.mark.label.is_empty()) {
        if let Some(label) = place_label(dot, axes.plot, &obstacles) {
            obstacles.taken.push(Bounds::of(&label.shape));
            draw_label(layer, label, dot.centre, axes.plot);
        }
    }
}

/// The marks that lie within the axes. A focused one comes last, so that it is drawn on top.
fn visible_dots<'a>(axes: &Axes, marks: &'a [Mark], focus: Option<Subject>) -> Vec<Dot<'a>> {
    let has_focused_mark = marks.iter().any(|mark| mark.subject == focus);
    let focus = if has_focused_mark { focus } else { None };
    let is_focused = |mark: &Mark| Emphasis::of(mark.subject, focus) == Emphasis::Focused;

    let mut dots = Vec::new();
    for mark in order::sorted_by_key(marks, |mark| is_focused(mark).into()) {
        if axes.x.scale.contains(mark.x) && axes.y.scale.contains(mark.y) {
            let emphasis = Emphasis::of(mark.subject, focus);
            dots.push(Dot { mark, centre: axes.place(mark.x, mark.y), emphasis });
        }
    }
    dots
}

/// Draws a dot, and returns the square that it takes.
fn draw_dot(layer: &mut Layer, dot: &Dot, plot: Bounds) -> Bounds {
    let r = if dot.emphasis == Emphasis::Focused { 6.0 } else { 4.5 };
    // Keep the whole dot inside the chart.
    let (x, y) = dot.centre;
    let x = x.max(r + 1.0).min(plot.right + 1.0);
    let y = y.max(r + 1.0);

    let ink = Ink::with_alpha(dot.mark.ink, dot.emphasis.alpha());
    let background = Ink::from(Token::Card);
    let (fill, stroke) = if dot.mark.hollow {
        (background, Stroke::new(ink, 2.0))
    } else {
        (ink, Stroke::new(background, 1.2))
    };
    let circle = Shape::Circle { x, y, r, fill: Some(fill), stroke: Some(stroke) };
    layer.add_hit(circle, &hover(dot.mark.subject, dot.mark.label.clone()));
    Bounds::of_point(x, y).grown(r)
}

/// Draws a label, with a line to its dot if that is far away, and on a background if it covers a
/// line.
fn draw_label(layer: &mut Layer, label: PlacedLabel, (dot_x, dot_y): (f32, f32), plot: Bounds) {
    const PADDING: f32 = 2.0;

    let bounds = Bounds::of(&label.shape);
    if label.is_far_from_dot {
        let x2 = dot_x.max(bounds.left).min(bounds.right);
        let y2 = if bounds.top > dot_y { bounds.top } else { bounds.bottom };
        let stroke = Stroke::new(Token::Soft, 1.0);
        layer.add(Shape::Line { x1: dot_x, y1: dot_y, x2, y2, stroke });
    }
    if label.crossings > 0 {
        // The background is padded on both sides, but does not leave the chart.
        let left = bounds.left.max(PADDING) - PADDING;
        let right = (bounds.right + PADDING).min(plot.right + OVERHANG);
        layer.add(Shape::Rect {
            x: left,
            y: bounds.top,
            w: right - left,
            h: bounds.height(),
            r: 3.0,
            fill: Some(Ink::with_alpha(Token::Card, 215)),
            stroke: None,
        });
    }
    layer.add(label.shape);
}

/// Finds the best position for a dot's label. `None` if it fits nowhere.
fn place_label(dot: &Dot, plot: Bounds, obstacles: &Obstacles) -> Option<PlacedLabel> {
    let (weight, fill) = match dot.emphasis {
        Emphasis::Focused => (BOLD, Token::Ink),
        Emphasis::Faded => (REGULAR, Token::Soft),
        Emphasis::Normal => (REGULAR, Token::Ink),
    };
    let text = shortened(&dot.mark.label, plot.width() * 0.9, weight);
    let (x, y) = dot.centre;

    // A label near its dot that covers a line is better than one far away that covers nothing.
    for extra_distance in [0.0, 12.0, 26.0] {
        let mut best: Option<PlacedLabel> = None;
        for (dx, dy, anchor) in label_offsets(extra_distance) {
            let shape = moved_into(plot, label_at((x + dx, y + dy), anchor, weight, fill, &text));
            let bounds = Bounds::of(&shape);
            if !is_within(plot, bounds) || obstacles.is_taken(bounds) {
                continue;
            }
            let crossings = obstacles.crossings(bounds);
            if best.as_ref().is_none_or(|best| crossings < best.crossings) {
                let is_far_from_dot = extra_distance > 0.0;
                best = Some(PlacedLabel { shape, crossings, is_far_from_dot });
            }
        }
        if best.is_some() {
            return best;
        }
    }
    None
}

/// The positions to try around a dot, the preferred one first, as (dx, dy, anchor).
fn label_offsets(extra: f32) -> [(f32, f32, Anchor); 8] {
    [
        (9.0 + extra, -8.0 - extra, Anchor::Start), // upper right
        (-9.0 - extra, -8.0 - extra, Anchor::End),  // upper left
        (9.0 + extra, 16.0 + extra, Anchor::Start), // lower right
        (-9.0 - extra, 16.0 + extra, Anchor::End),  // lower left
        (0.0, -11.0 - extra, Anchor::Middle),       // above
        (0.0, 20.0 + extra, Anchor::Middle),        // below
        (11.0 + extra, 4.0, Anchor::Start),         // right
        (-11.0 - extra, 4.0, Anchor::End),          // left
    ]
}

/// Shifts a centred label sideways into the plot area. Left- and right-aligned labels are not
/// shifted, because they can go on the other side of their dot.
fn moved_into(plot: Bounds, mut label: Shape) -> Shape {
    let bounds = Bounds::of(&label);
    if let Shape::Text { x, anchor: Anchor::Middle, .. } = &mut label {
        let leftwards = (plot.right - bounds.right).min(0.0);
        *x += leftwards.max(plot.left - bounds.left);
    }
    label
}

fn is_within(plot: Bounds, label: Bounds) -> bool {
    label.left >= plot.left
        && label.right <= plot.right + OVERHANG
        && label.top >= plot.top - OVERHANG
        && label.bottom <= plot.bottom
}

impl Obstacles {
    fn is_taken(&self, label: Bounds) -> bool {
        self.taken.iter().any(|taken| taken.overlaps(label, 2.0))
    }

    /// How many segments of the lines pass through a label.
    fn crossings(&self, label: Bounds) -> usize {
        let segments = self.lines.iter().flat_map(|points| points.windows(2));
        segments.filter(|ends| crosses(ends[0], ends[1], label)).count()
    }
}

/// Whether a segment of a line goes through a label. Only some points of the segment are checked,
/// which is exact enough to place a label.
fn crosses((x0, y0): (f32, f32), (x1, y1): (f32, f32), label: Bounds) -> bool {
    const STEPS: u32 = 24;

    let is_beside = x0.max(x1) < label.left || x0.min(x1) > label.right;
    let is_above_or_below = y0.max(y1) < label.top || y0.min(y1) > label.bottom;
    if is_beside || is_above_or_below {
        return false;
    }
    (0..=STEPS).any(|step| {
        let share = step as f32 / STEPS as f32;
        let x = x0 + (x1 - x0) * share;
        let y = y0 + (y1 - y0) * share;
        (label.left..=label.right).contains(&x) && (label.top..=label.bottom).contains(&y)
    })
}
