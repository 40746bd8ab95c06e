//! Bar charts. If there are more bars than pixels, neighbouring bars are merged into one column.

use std::rc::Rc;

use super::axes::{Axes, GAP, NAME_ROW};
use super::words::{brief, figure, with_unit};
use super::{Axis, Bar, FADED, SIZE, centred, fit, hit, label_width, text};
use crate::plot::Scale;
use crate::ranked;
use crate::scene::{Anchor, Face, Ink, Layer, Seg, Shape, Stroke, Subject, Token, text_width};

/// Bar values are clamped to this limit, so that their sums stay finite and the axis can extend
/// above them.
const FAR: f64 = 1e99;
const BOLD: u16 = 600;

pub(super) fn draw(
    layer: &mut Layer,
    (width, height): (f32, f32),
    bars: &[Bar],
    mean: Option<f64>,
    limit: Option<&(f64, String)>,
    unit: &str,
    focus: Option<Subject>,
) {
    let drawn = |v: f64| v.is_finite().then(|| v.clamp(-FAR, FAR));
    let values: Vec<Option<f64>> = bars.iter().map(|bar| drawn(bar.value)).collect();
    let mean = mean.and_then(drawn);
    let limit = limit.and_then(|(v, label)| Some((drawn(*v)?, label)));
    if values.iter().all(Option::is_none) {
        let said = fit("Nothing measured yet", width, 400);
        layer.add(centred(width / 2.0, height / 2.0, width, 400, Token::Soft, &said));
        return;
    }
    let lines: Vec<f64> = mean.into_iter().chain(limit.map(|l| l.0)).collect();
    let ends = values.iter().flatten().chain(&lines);
    let (low, high) = ends.fold((0.0f64, 0.0f64), |(low, high), v| (low.min(*v), high.max(*v)));
    let high = if high > low { high } else { low + 1.0 };

    // If the subject in focus has a bar in this chart, all other bars fade.
    let focused = |bar: &Bar| focus.is_some() && bar.subject == focus;
    let any_focused = bars.iter().any(&focused);
    let alpha = |bar: &Bar| if any_focused && !focused(bar) { FADED } else { 255 };

    let slot = width / bars.len() as f32;
    let bar_width = (slot * 0.7).min(72.0);
    let labels = values_that_fit(&values, unit, slot, bar_width);
    let above = if limit.is_some() { NAME_ROW } else { 0.0 };
    let mut scale =
        Axis { label: String::new(), log: false, min: low, max: high, ticks: Vec::new() };
    if let Some(labels) = &labels {
        // Each bar is labelled with its value, so the y-axis needs only the zero line. Labels that
        // do not fit inside their bars need 17 pixels of headroom.
        scale.ticks.push((0.0, String::new()));
        let outside = labels.iter().any(|l| bold_text_width(l) > bar_width - 4.0);
        let tall = f64::from(height - above - 29.0);
        let beyond = |end: f64, any: bool| {
            let near = end.abs() / (high - low) * tall < 36.0;
            if any && (outside || near) { 17.0 } else { 0.0 }
        };
        let up = beyond(high, values.iter().flatten().any(|v| *v >= 0.0));
        let down = beyond(low, values.iter().flatten().any(|v| *v < 0.0));
        let pixel = (high - low) / (tall - up - down).max(1.0);
        scale.min = low - down * pixel;
        scale.max = high + up * pixel;
    } else {
        scale.label = unit.to_string();
    }
    let places = Axis {
        label: String::new(),
        log: false,
        min: 0.0,
        max: bars.len() as f64,
        ticks: Vec::new(),
    };
    let [x, y] = [places, scale].map(|axis| Scale::new(&axis, &mut std::iter::empty()));
    let Some(mut axes) = Axes::new(layer, (0.0, 0.0, width, height), (above, 0.0), x, y) else {
        return;
    };
    name_bars(layer, &mut axes, bars, &focused);
    axes.draw(layer, &[]);
    let (left, _, right, _) = axes.frame;
    let y = |v: f64| axes.place(0.0, v).1;
    let zero = y(0.0);

    let room = right - left;
    if bars.len() as f32 > room {
        columns(layer, &axes, bars, &values, (any_focused, focus), unit);
    } else {
        let slot = room / bars.len() as f32;
        let bar_width = (slot * 0.7).clamp(1.0, 72.0).min(slot);
        // Draw a thin focused bar last: it is widened to stand out, and overlaps its neighbours.
        let last = |bar: &Bar| if bar_width < 3.0 && focused(bar) { 1.0 } else { 0.0 };
        let order = ranked(bars.iter().map(last));
        for i in order {
            let (bar, Some(value)) = (&bars[i], values[i]) else { continue };
            let bar_width = if focused(bar) { bar_width.max(3.0) } else { bar_width };
            let x = left + slot * (i as f32 + 0.5) - bar_width / 2.0;
            let x = x.min(right - bar_width).max(left);
            let said = format!("{}: {}", bar.name, with_unit(&figure(bar.value), unit));
            let shape = column(x, bar_width, zero, y(value), Ink::with_alpha(bar.ink, alpha(bar)));
            layer.add_hit(shape, &hit(bar.subject, said));
        }
    }
    let lines: Vec<f32> = lines.into_iter().map(&y).collect();
    if let Some(labels) = &labels {
        for (i, (bar, value)) in bars.iter().zip(&values).enumerate() {
            let Some(value) = *value else { continue };
            let x = slot * (i as f32 + 0.5);
            let tip = y(value);
            let faded = alpha(bar) < 255;
            value_label(layer, &labels[i], x, bar_width, (zero, tip), &lines, bar.ink, faded);
        }
    }
    if let Some(mean) = mean {
        let y = y(mean);
        let stroke = Stroke::dashed(Token::Ink, 1.3, 2.0, 3.0);
        layer.add(Shape::Line { x1: left, y1: y, x2: right, y2: y, stroke });
    }
    if let Some((at, label)) = limit {
        // Leave room for the y-axis title, which shares a row with the limit's label.
        let taken = if labels.is_none() && unit.chars().count() > 1 {
            label_width(unit) + 14.0
        } else {
            0.0
        };
        limit_line(layer, &axes, at, label, taken);
    }
}

fn bold_text_width(text: &str) -> f32 {
    text_width(text, SIZE, BOLD, Face::Sans)
}

/// The bars' value labels, either all in full or all abbreviated. `None` if neither form fits.
fn values_that_fit(
    values: &[Option<f64>],
    unit: &str,
    slot: f32,
    bar_width: f32,
) -> Option<Vec<String>> {
    if slot < 12.0 || values.len() > 64 {
        return None;
    }
    let unit = if unit.chars().count() == 1 { unit } else { "" };
    [figure as fn(f64) -> String, brief].into_iter().find_map(|say| {
        let said: Vec<String> = values
            .iter()
            .map(|v| v.map(|v| with_unit(&say(v), unit)).unwrap_or_default())
            .collect();
        let widest = said.iter().map(|s| bold_text_width(s)).fold(0.0, f32::max);
        (widest <= (slot - 4.0).max(bar_width - 4.0)).then_some(said)
    })
}

/// A bar from the zero line to its tip, rounded at the tip. A bar of 0 keeps a minimum height, so
/// that the reader can point at it.
fn column(x: f32, w: f32, zero: f32, tip: f32, fill: Ink) -> Shape {
    let tip = if (tip - zero).abs() < 1.0 { zero - 1.0 } else { tip };
    let r = 3.0f32.min(w / 3.0).min((tip - zero).abs());
    if r < 1.0 {
        let y = tip.min(zero);
        let h = (tip - zero).abs();
        return Shape::Rect { x, y, w, h, r: 0.0, fill: Some(fill), stroke: None };
    }
    // Control points at 0.448 of the radius from the corner make a quarter of a circle.
    let inward = if tip < zero { r } else { -r };
    let c = 0.448;
    let right = x + w;
    let segs = [
        Seg::Move(x, zero),
        Seg::Line(x, tip + inward),
        Seg::Cubic(x, tip + inward * c, x + r * c, tip, x + r, tip),
        Seg::Line(right - r, tip),
        Seg::Cubic(right - r * c, tip, right, tip + inward * c, right, tip + inward),
        Seg::Line(right, zero),
        Seg::Close,
    ];
    Shape::Path { segs: Rc::from(segs), fill: Some(fill), stroke: None }
}

/// Draws one column per group of bars: faded up to the group's maximum, and in full colour up to
/// its mean.
fn columns(
    layer: &mut Layer,
    axes: &Axes,
    bars: &[Bar],
    values: &[Option<f64>],
    (any_focused, focus): (bool, Option<Subject>),
    unit: &str,
) {
    let count = ((axes.frame.2 - axes.frame.0) as usize).max(1);
    let y = |v: f64| axes.place(0.0, v).1;
    let zero = y(0.0);
    for i in 0..count {
        let range = bars.len() * i / count..bars.len() * (i + 1) / count;
        let here = || range.clone().filter_map(|k| values[k].map(|v| (v, &bars[k])));
        let Some((top, highest)) = here().max_by(|a, b| a.0.total_cmp(&b.0)) else { continue };
        let known = here().count();
        let mean = here().map(|(v, _)| v / known as f64).sum::<f64>();
        let chosen = here().map(|(_, bar)| bar).find(|bar| any_focused && bar.subject == focus);
        let strong = if any_focused && chosen.is_none() { FADED } else { 255 };
        let x = axes.frame.0 + i as f32;
        let subject = chosen.unwrap_or(highest).subject;
        let said = with_unit(&figure(top), unit);
        let said = match known {
            1 => format!("{}: {said}", highest.name),
            n => format!("{n} bars, mean {}, highest {said} ({})", figure(mean), highest.name),
        };
        let ink = chosen.unwrap_or(highest).ink;
        layer.add_hit(
            column(x, 1.0, zero, y(top), Ink::with_alpha(ink, strong / 2)),
            &hit(subject, said),
        );
        layer.add(column(x, 1.0, zero, y(mean), Ink::with_alpha(ink, strong)));
    }
}

#[allow(clippy::too_many_arguments)] // It has one caller, and a struct for its arguments would not make that clearer.
fn value_label(
    layer: &mut Layer,
    label: &str,
    x: f32,
    bar_width: f32,
    (zero, tip): (f32, f32),
    lines: &[f32],
    hue: Token,
    faded: bool,
) {
    let tall = (tip - zero).abs();
    let down = tip > zero;
    let inside = bold_text_width(label) <= bar_width - 4.0 && tall >= 20.0;
    let mut base = match (inside, down) {
        (true, false) => tip + 15.0,
        (true, true) => tip - 6.0,
        (false, false) => tip - 4.0,
        (false, true) => tip + 14.0,
    };
    // Move the bar's value label clear of the mean and limit lines: down if the label is inside an
    // upward bar, otherwise up.
    for _ in lines {
        for line in lines {
            if *line > base - 11.0 && *line < base + 3.0 {
                let moved = if inside && !down { line + 14.0 } else { line - 4.0 };
                let still_in =
                    !inside || (moved - 11.0 > tip.min(zero) && moved + 3.0 < tip.max(zero));
                if still_in && moved > SIZE {
                    base = moved;
                }
            }
        }
    }
    let fill = if inside && !faded { hue.text_on() } else { Token::Ink };
    layer.add(text(x, base, Anchor::Middle, BOLD, fill, label));
}

/// Draws the dashed limit line, and its legend entry above the plot.
fn limit_line(layer: &mut Layer, axes: &Axes, at: f64, label: &str, taken: f32) {
    let (left, _, right, _) = axes.frame;
    let y = axes.place(0.0, at).1;
    let stroke = Stroke::dashed(Token::Red, 1.6, 6.0, 3.0);
    layer.add(Shape::Line { x1: left, y1: y, x2: right, y2: y, stroke });
    let label = fit(label, right - taken - 24.0, 400);
    if label.is_empty() {
        return;
    }
    let start = right - label_width(&label) - 21.0;
    layer.add(Shape::Line { x1: start, y1: 7.0, x2: start + 15.0, y2: 7.0, stroke });
    layer.add(text(right, 11.0, Anchor::End, 400, Token::Ink, &label));
}

/// Labels the bars along the x-axis: always the focused bar, plus as many others as fit without
/// overlapping.
fn name_bars(layer: &mut Layer, axes: &mut Axes, bars: &[Bar], focused: &impl Fn(&Bar) -> bool) {
    let (left, _, right, bottom) = axes.frame;
    let slot = (right - left) / bars.len() as f32;
    let name = |bar: &Bar, weight| fit(&bar.label, right * 0.4, weight);
    // Label every n-th bar, using the smallest n of 1, 2, 5, 10, 20, … that leaves room for the
    // 90th-percentile label width.
    let widths: Vec<f32> = bars.iter().take(2000).map(|bar| label_width(&name(bar, 400))).collect();
    let order = ranked(widths.iter().map(|w| f64::from(*w)));
    let usual = order.get(order.len() * 9 / 10).map_or(0.0, |i| widths[*i]);
    let least = (((usual + GAP) / slot).ceil() as usize).max(1);
    let step = (0..9)
        .flat_map(|p| [1, 2, 5].map(|m| m * 10usize.pow(p)))
        .find(|s| *s >= least)
        .unwrap_or(least);
    let middle = |i: usize| i as f64 + 0.5;
    let mut ticks: Vec<(f64, String)> =
        bars.iter().enumerate().step_by(step).map(|(i, bar)| (middle(i), name(bar, 400))).collect();
    if let Some((i, bar)) =
        bars.iter().enumerate().find(|(_, bar)| focused(bar) && !bar.label.is_empty())
    {
        let x = axes.place(middle(i), 0.0).0;
        let label = centred(x, bottom + 18.4, right, BOLD, Token::Ink, &name(bar, BOLD));
        let (from, _, to, _) = label.bounds();
        ticks.retain(|tick| {
            let (left, right) = axes.label_span(tick);
            right + GAP < from || left > to + GAP
        });
        layer.add(label);
    }
    axes.x.ticks = ticks;
}
