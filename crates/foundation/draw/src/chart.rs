//! Charts as plain data, which can be drawn at any size or described as text. The web page renders
//! each chart's title and note, so they are not drawn here.

mod axes;
mod backend;
mod bars;
pub mod curves;
mod description;
mod grid;
mod labelled_scale;
mod labels;
mod lines;
mod marks;
mod numbers;

pub use curves::Curve;
pub use description::describe;
pub use grid::{Cell, Heads};
pub use numbers::figure;

use super::scene::{Hit, Layer, Scene, Subject, Token};
use bars::BarChart;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    /// Identifies the chart among those of its explainer.
    pub key: &'static str,
    pub title: String,
    pub note: String,
    pub plot: Plot,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Plot {
    Bars {
        bars: Vec<Bar>,
        /// Drawn as a dotted line across the bars.
        mean: Option<f64>,
        /// A value that is drawn as a dashed red line, and its label.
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
    /// Whether the axis is logarithmic.
    pub log: bool,
    /// The axis runs from `min` to `max`. A non-finite bound is computed from the data.
    pub min: f64,
    pub max: f64,
    /// The values that are marked on the axis, with their labels. If there are none, round values
    /// are chosen.
    pub ticks: Vec<(f64, String)>,
}

/// One line of a line chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    pub name: String,
    pub ink: Token,
    /// Whether the line is dashed (theoretical values) or solid (measured values).
    pub dashed: bool,
    pub points: Vec<(f64, f64)>,
}

/// A labelled dot at one point of a line chart.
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
    /// A line chart without marks.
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

/// The preferred height of a chart, in pixels.
pub fn height(chart: &Chart) -> f32 {
    match &chart.plot {
        Plot::Grid { heads, cells } => {
            let lines_per_cell = cells.first().map_or(1, |cell| cell.lines.len());
            grid::height(heads, lines_per_cell)
        }
        // The legend grows with the number of curves.
        Plot::Curves { curves, .. } => 220.0 + 8.0 * curves.len() as f32,
        Plot::Bars { .. } | Plot::Lines { .. } => 190.0,
    }
}

/// Draws a chart without its title and note. Width and height are in CSS pixels. If the chart has a
/// bar or a mark for the subject in `focus`, the others fade.
///
/// The base layer gets revision 0, so that the painter always paints it.
pub fn draw(chart: &Chart, width: f32, height: f32, focus: Option<Subject>) -> Scene {
    // A chart that is narrower or lower than this stays empty.
    const MIN_SIZE: f32 = 60.0;

    let sanitised = |size: f32| if size.is_finite() { size.clamp(0.0, 10_000.0) } else { 0.0 };
    let width = sanitised(width);
    let height = sanitised(height);

    let mut layer = Layer::default();
    if width >= MIN_SIZE && height >= MIN_SIZE {
        match &chart.plot {
            Plot::Bars { bars, mean, limit, unit } => {
                let bar_chart = BarChart::new(bars, *mean, limit.as_ref(), unit, focus);
                bar_chart.draw(&mut layer, width, height);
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

/// How a bar or a mark is drawn, depending on what the reader points at.
#[derive(Clone, Copy, PartialEq)]
enum Emphasis {
    /// Nothing in the chart is in focus.
    Normal,
    Focused,
    /// Something else in the chart is in focus.
    Faded,
}

impl Emphasis {
    /// `focus` must be `None` unless the chart shows that subject.
    fn of(subject: Option<Subject>, focus: Option<Subject>) -> Emphasis {
        if focus.is_none() {
            Emphasis::Normal
        } else if subject == focus {
            Emphasis::Focused
        } else {
            Emphasis::Faded
        }
    }

    /// The opacity, from 0 to 255.
    fn alpha(self) -> u8 {
        if self == Emphasis::Faded { 90 } else { 255 }
    }
}

/// Makes a shape show a tooltip, and put its subject in focus, while the pointer is on it.
fn hover(subject: Option<Subject>, tooltip: String) -> Rc<Hit> {
    Rc::new(Hit { subject, label: tooltip, act: None })
}

#[cfg(test)]
mod tests;
