//! Charts as plain data, which can be drawn at any size or described as text. The web page renders
//! each chart's title and note, so they are not drawn here.

mod axes;
mod bars;
pub mod curves;
mod grid;
mod lines;
mod words;

pub use curves::Curve;
pub use grid::{Cell, Heads};
pub use words::{describe, figure};

use super::scene::{Anchor, Face, Hit, Ink, Layer, Scene, Shape, Subject, Token, text_width};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub key: &'static str,
    pub title: String,
    pub note: String,
    pub plot: Plot,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Plot {
    Bars {
        bars: Vec<Bar>,
        mean: Option<f64>,
        limit: Option<(f64, String)>,
        unit: &'static str,
    },
    Lines {
        x: Axis,
        y: Axis,
        series: Vec<Series>,
        marks: Vec<Mark>,
    },
    /// Many curves, with a legend that shows each curve's name and its value at x = `cut`.
    Curves {
        x: Axis,
        y: Axis,
        cut: f64,
        curves: Vec<Curve>,
    },
    /// A table of cells, row by row.
    Grid {
        heads: Heads,
        cells: Vec<Cell>,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    /// A short label shown below the bar.
    pub label: String,
    pub value: f64,
    pub ink: Token,
    pub subject: Option<Subject>,
    /// The bar's full name and value, shown on hover.
    pub name: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    pub label: String,
    pub log: bool,
    /// The axis runs from `min` to `max`. A non-finite bound is computed from the data.
    pub min: f64,
    pub max: f64,
    /// The values that are marked on the axis, with their labels. If there are none, round values
    /// are chosen.
    pub ticks: Vec<(f64, String)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    pub name: String,
    pub ink: Token,
    /// Whether the line is dashed (theoretical values) or solid (measured values).
    pub dashed: bool,
    pub points: Vec<(f64, f64)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    pub x: f64,
    pub y: f64,
    pub ink: Token,
    pub label: String,
    pub hollow: bool,
    pub subject: Option<Subject>,
}

impl Chart {
    pub fn lines(
        key: &'static str,
        title: &str,
        note: &str,
        x: Axis,
        y: Axis,
        series: Vec<Series>,
    ) -> Chart {
        Chart {
            key,
            title: title.into(),
            note: note.into(),
            plot: Plot::Lines { x, y, series, marks: Vec::new() },
        }
    }
}

impl Axis {
    /// A linear axis from 0 to the highest value of the data.
    pub fn from_zero(label: &str) -> Axis {
        Axis { label: label.into(), log: false, min: 0.0, max: f64::INFINITY, ticks: Vec::new() }
    }
}

impl Series {
    pub fn measured(name: &str, ink: Token, points: Vec<(f64, f64)>) -> Series {
        Series { name: name.into(), ink, dashed: false, points }
    }

    pub fn theory(name: &str, points: Vec<(f64, f64)>) -> Series {
        Series { name: name.into(), ink: Token::Soft, dashed: true, points }
    }
}

/// The size of all text in charts, in pixels.
const SIZE: f32 = 13.0;
/// Opacity, up to 255, of bars and lines that are not in focus.
const FADED: u8 = 90;

/// The preferred height of a chart, in pixels.
pub fn height(chart: &Chart) -> f32 {
    match &chart.plot {
        Plot::Grid { heads, cells } => {
            grid::height(heads, cells.first().map_or(1, |cell| cell.lines.len()))
        }
        Plot::Curves { curves, .. } => 220.0 + 8.0 * curves.len() as f32,
        _ => 190.0,
    }
}

/// Draws a chart without its title and note. Width and height are in CSS pixels. The base layer
/// gets revision 0, so that the painter always paints it.
pub fn draw(chart: &Chart, width: f32, height: f32, focus: Option<Subject>) -> Scene {
    let sane = |v: f32| if v.is_finite() { v.clamp(0.0, 10_000.0) } else { 0.0 };
    let width = sane(width);
    let height = sane(height);
    let mut layer = Layer::default();
    if width >= 60.0 && height >= 60.0 {
        match &chart.plot {
            Plot::Bars { bars, mean, limit, unit } => {
                bars::draw(&mut layer, (width, height), bars, *mean, limit.as_ref(), unit, focus);
            }
            Plot::Lines { x, y, series, marks } => {
                lines::draw(&mut layer, (width, height), (x, y), series, marks, focus);
            }
            Plot::Curves { x, y, cut, curves } => {
                curves::draw(&mut layer, (0.0, 0.0, width, height), x, y, *cut, curves);
            }
            Plot::Grid { heads, cells } => grid::draw(&mut layer, (width, height), heads, cells),
        }
    }
    Scene { width, height, base: Rc::new(layer), live: Layer::default(), picks: None }
}

type Box4 = (f32, f32, f32, f32);

fn overlap(a: Box4, b: Box4, gap: f32) -> bool {
    a.0 < b.2 + gap && b.0 < a.2 + gap && a.1 < b.3 && b.1 < a.3
}

fn label_width(text: &str) -> f32 {
    text_width(text, SIZE, 400, Face::Sans)
}

fn text(x: f32, y: f32, anchor: Anchor, weight: u16, fill: impl Into<Ink>, text: &str) -> Shape {
    Shape::Text {
        x,
        y,
        size: SIZE,
        weight,
        face: Face::Sans,
        anchor,
        fill: fill.into(),
        text: text.to_string(),
    }
}

/// A text centred at a position, moved inwards where it would leave the frame.
fn centred(x: f32, y: f32, width: f32, weight: u16, fill: impl Into<Ink>, label: &str) -> Shape {
    let half = text_width(label, SIZE, weight, Face::Sans) / 2.0;
    if x - half < 0.0 {
        text(0.0, y, Anchor::Start, weight, fill, label)
    } else if x + half > width {
        text(width, y, Anchor::End, weight, fill, label)
    } else {
        text(x, y, Anchor::Middle, weight, fill, label)
    }
}

/// The text, shortened to fit into `room` pixels.
fn fit(label: &str, room: f32, weight: u16) -> String {
    let width = |text: &str| text_width(text, SIZE, weight, Face::Sans);
    // A very long text is cut first, so that only characters that may fit are measured.
    let head: String = label.chars().take(200).collect();
    if head.len() == label.len() && width(label) <= room {
        return head;
    }
    let mut out = String::new();
    let mut used = width("…");
    for c in head.chars() {
        used += width(c.encode_utf8(&mut [0; 4]));
        if used > room {
            break;
        }
        out.push(c);
    }
    let out = out.trim_end();
    if out.is_empty() { String::new() } else { format!("{out}…") }
}

fn hit(subject: Option<Subject>, label: String) -> Rc<Hit> {
    Rc::new(Hit { subject, label, act: None })
}

#[cfg(test)]
mod tests;
