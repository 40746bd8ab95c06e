//! Describes a chart in words, for screen readers. An example: “Keys per server: 6 bars, from 129
//! keys (cache-5) to 223 keys (cache-4); the mean is 167 keys.”

use super::curves::ranked_at_cut;
use super::numbers::{figure, with_unit};
use super::{Axis, Bar, Cell, Chart, Curve, Mark, Plot, Series};
use sim::decimal;

const NO_DATA: &str = "nothing measured yet.";

/// Describes a chart in a sentence or two.
pub fn describe(chart: &Chart) -> String {
    let description = match &chart.plot {
        Plot::Bars { bars, mean, limit, unit } => describe_bars(bars, *mean, limit.as_ref(), unit),
        Plot::Lines { x, y, series, marks } => describe_lines(x, y, series, marks),
        Plot::Curves { x, y, cut, curves } => describe_curves(x, y, *cut, curves),
        Plot::Grid { cells, .. } => describe_grid(cells),
    };
    let title = chart.title.trim();
    if title.is_empty() { description } else { format!("{title}: {description}") }
}

/// Lists the curves with their values at x = `cut`, the lowest first.
fn describe_curves(x: &Axis, y: &Axis, cut: f64, curves: &[Curve]) -> String {
    let mut entries = Vec::new();
    for (curve, value) in ranked_at_cut(x, cut, curves).into_iter().rev() {
        if let Some(value) = value {
            entries.push(format!("{} {}", curve.name, figure(value)));
        }
    }
    if entries.is_empty() {
        return NO_DATA.to_string();
    }
    let list = entries.join("; ");
    format!("{} at {} {}, the least first: {list}.", y.label, figure(cut), x.label)
}

fn describe_grid(cells: &[Cell]) -> String {
    let names: Vec<&str> =
        cells.iter().map(|cell| cell.name.as_str()).filter(|name| !name.is_empty()).collect();
    if names.is_empty() { NO_DATA.to_string() } else { names.join("; ") + "." }
}

/// Gives the range of the bars, their mean, and how many are above the limit.
fn describe_bars(
    bars: &[Bar],
    mean: Option<f64>,
    limit: Option<&(f64, String)>,
    unit: &str,
) -> String {
    let measured = || bars.iter().filter(|bar| bar.value.is_finite());
    let lowest = measured().min_by(|a, b| a.value.total_cmp(&b.value));
    let highest = measured().max_by(|a, b| a.value.total_cmp(&b.value));
    let (Some(lowest), Some(highest)) = (lowest, highest) else { return NO_DATA.to_string() };

    let amount = |value: f64| with_unit(&figure(value), unit);
    let count = bars.len();
    let min = amount(lowest.value);
    let max = amount(highest.value);
    let mut text = if count == 1 {
        format!("one bar, {} at {max}", highest.name)
    } else if lowest.value == highest.value {
        format!("{count} bars, all at {max}")
    } else {
        format!("{count} bars, from {min} ({}) to {max} ({})", lowest.name, highest.name)
    };

    let without_value = count - measured().count();
    if without_value > 0 {
        text += &format!(", {without_value} without a value");
    }
    if let Some(mean) = mean.filter(|mean| mean.is_finite()) {
        text += &format!("; the mean is {}", amount(mean));
    }
    text.push('.');

    if let Some((limit, label)) = limit.filter(|(limit, _)| limit.is_finite()) {
        let verdict = match measured().filter(|bar| bar.value > *limit).count() {
            0 => "no bar is above it".to_string(),
            1 => format!("{} is above it", highest.name),
            above => format!("{above} bars are above it"),
        };
        let label = if label.is_empty() { "the limit" } else { label };
        text += &format!(" A line marks {label} at {}: {verdict}.", amount(*limit));
    }
    text
}

/// Gives the trend of each measured line, and names the theoretical lines and the marks.
fn describe_lines(x: &Axis, y: &Axis, series: &[Series], marks: &[Mark]) -> String {
    const MAX_TRENDS: usize = 6;
    const MAX_MARKS: usize = 8;

    let mut clauses = Vec::new();
    let mut theories = Vec::new();
    for line in series {
        let Some(key_points) = KeyPoints::of(&line.points) else { continue };
        if line.dashed {
            theories.push(line.name.as_str());
        } else if clauses.len() < MAX_TRENDS {
            clauses.push(describe_trend(&line.name, &key_points, x, y));
        }
    }
    if !theories.is_empty() {
        clauses.push(format!("a dashed line shows {}", theories.join(" and ")));
    }
    let mut text = if clauses.is_empty() { NO_DATA.to_string() } else { clauses.join("; ") + "." };

    let labels = marks.iter().map(|mark| mark.label.as_str()).filter(|label| !label.is_empty());
    let labels: Vec<&str> = labels.take(MAX_MARKS).collect();
    if !labels.is_empty() {
        text += &format!(" Marked: {}.", labels.join("; "));
    }
    text
}

#[derive(Clone, Copy)]
struct Point {
    x: f64,
    y: f64,
}

/// The points of a line that its description mentions.
struct KeyPoints {
    first: Point,
    last: Point,
    lowest: Point,
    highest: Point,
}

impl KeyPoints {
    /// `None` if the line has no finite point.
    fn of(points: &[(f64, f64)]) -> Option<KeyPoints> {
        let finite = || {
            let points = points.iter().map(|&(x, y)| Point { x, y });
            points.filter(|point| point.x.is_finite() && point.y.is_finite())
        };
        Some(KeyPoints {
            first: finite().next()?,
            last: finite().next_back()?,
            lowest: finite().min_by(|a, b| a.y.total_cmp(&b.y))?,
            highest: finite().max_by(|a, b| a.y.total_cmp(&b.y))?,
        })
    }
}

/// Says where a line begins and ends, and whether it has a peak or a dip in between.
fn describe_trend(name: &str, points: &KeyPoints, x_axis: &Axis, y_axis: &Axis) -> String {
    let KeyPoints { first, last, lowest, highest } = *points;
    let name = if name.is_empty() { "the line" } else { name };
    let x_of = |point: Point| format_like_axis(x_axis, point.x);
    let y_of = |point: Point| format_like_axis(y_axis, point.y);

    let range = highest.y - lowest.y;
    if range == 0.0 {
        return format!("{name} stays at {}", y_of(first));
    }

    // Differences of less than a tenth of the range are not worth a mention.
    let noticeable = range * 0.1;
    let rise = last.y - first.y;
    let verb = if rise.abs() < noticeable {
        "goes"
    } else if rise > 0.0 {
        "rises"
    } else {
        "falls"
    };
    let x_name = if x_axis.label.is_empty() { "x" } else { &x_axis.label };
    let mut text = format!(
        "{name} {verb} from {from} to {to} while {x_name} goes from {start} to {end}",
        from = y_of(first),
        to = y_of(last),
        start = x_of(first),
        end = x_of(last),
    );

    let has_peak = highest.y - first.y.max(last.y) > noticeable;
    if has_peak {
        text += &format!(", with its highest, {}, at {}", y_of(highest), x_of(highest));
    }
    let has_dip = first.y.min(last.y) - lowest.y > noticeable;
    if has_dip {
        text += &format!(", with its lowest, {}, at {}", y_of(lowest), x_of(lowest));
    }
    text
}

/// A value in the notation of its axis: where 0.25 is labelled "25%", 0.224 becomes "22.4%".
fn format_like_axis(axis: &Axis, value: f64) -> String {
    match notation_of_ticks(axis) {
        Some((factor, unit)) => format!("{}{unit}", figure(value * factor)),
        None => figure(value),
    }
}

/// The factor and the unit that turn the values of an axis into its tick labels, such as 100 and
/// "%". `None` unless all labels are numbers that agree on both.
fn notation_of_ticks(axis: &Axis) -> Option<(f64, &str)> {
    let mut notation = None;
    for (value, label) in &axis.ticks {
        let (number, unit) = split_label(label)?;
        // Zero is zero with any factor.
        if *value == 0.0 && number == 0.0 {
            continue;
        }
        let factor = number / value;
        let Some((first_factor, first_unit)) = notation else {
            notation = Some((factor, unit));
            continue;
        };
        let agrees = unit == first_unit && (factor / first_factor - 1.0).abs() < 0.01;
        if !agrees {
            return None;
        }
    }
    notation.filter(|(factor, _)| factor.is_finite() && *factor != 0.0)
}

/// Splits a label such as "1,500 ms" into its number and the rest.
fn split_label(label: &str) -> Option<(f64, &str)> {
    let is_numeric = |character: char| character.is_ascii_digit() || "−.,".contains(character);
    let number_end = label.find(|character| !is_numeric(character)).unwrap_or(label.len());
    let (number, unit) = label.split_at(number_end);
    let plain_number = number.replace(',', "").replace('−', "-");
    Some((decimal::parse(&plain_number)?, unit))
}
