//! What a setting does to a question's results, as numbers and words.

use crate::{Metric, Nature, Point, Scale, Setting, Shape, sentence};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Cell {
    Pending,
    /// The workload has no such result at these settings.
    Missing,
    /// `can_fail`: one of the metric's counterexamples applies.
    Measured {
        point: Point,
        can_fail: bool,
    },
}

impl Cell {
    pub fn point(&self) -> Option<Point> {
        if let Cell::Measured { point, .. } = self { Some(*point) } else { None }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    pub metric: &'static Metric,
    pub shapes: Vec<&'static Shape>,
    /// One for each stop.
    pub cells: Vec<Cell>,
    /// Whether each cell is the one run that the picture shows at that stop.
    pub is_of_picture: bool,
    /// A rough curve is drawn, but an early number, or “none seen”, would pass for the result.
    pub is_final: bool,
}

impl Series {
    pub fn mean(&self, stop: usize) -> Option<f64> {
        Some(self.cells.get(stop)?.point()?.mean)
    }

    pub fn text(&self, stop: usize) -> String {
        let may_hide_failures = self.metric.nature == Nature::Failure && !self.is_of_picture;
        match self.cells.get(stop).filter(|_| self.is_final) {
            None | Some(Cell::Pending) => "…".into(),
            Some(Cell::Missing) => "no result".into(),
            Some(Cell::Measured { point, can_fail }) if point.mean == 0.0 && may_hide_failures => {
                if *can_fail { "rare" } else { "none seen" }.into()
            }
            Some(Cell::Measured { point, .. }) => self.metric.unit.show(point.mean),
        }
    }

    /// The declared shapes that the numbers do not have.
    pub fn contradicted(&self, scale: &Scale) -> Vec<&'static Shape> {
        let above_floor = |stop| Some(self.mean(stop)? - self.metric.floor.value);
        let values: Option<Vec<f64>> = (0..self.cells.len()).map(above_floor).collect();
        let holds = |shape: &Shape| {
            values.as_ref().is_some_and(|it| shape.holds(it, &|word| scale.position_of(word)))
        };
        self.shapes.iter().copied().filter(|shape| !holds(shape)).collect()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub setting: &'static Setting,
    pub scale: Scale,
    pub series: Vec<Series>,
    /// From 0 to 1.
    pub progress: f64,
}

impl Chart {
    pub fn is_complete(&self) -> bool {
        self.progress >= 1.0
    }

    /// The author's sentence with its numbers, if the complete chart bears it out. `**` encloses
    /// its bold part.
    pub fn sentence(&self) -> Option<String> {
        if !self.is_complete()
            || self.series.iter().any(|it| !it.contradicted(&self.scale).is_empty())
        {
            return None;
        }
        sentence::filled(&self.setting.sentence, &|placeholder| sentence::number(self, placeholder))
    }

    /// Each result with its number at one stop.
    pub fn values_at(&self, stop: usize) -> String {
        self.series.iter().map(|it| format!("{}: {}. ", it.metric.label, it.text(stop))).collect()
    }

    /// All numbers of one series, for screen readers.
    pub fn describe(&self, series: &Series) -> String {
        let stops = self.scale.stops.iter().enumerate();
        let values: Vec<_> = stops
            .map(|(index, stop)| format!("{} at {}", series.text(index), stop.label))
            .collect();
        format!("{}, by “{}”: {}.", series.metric.label, self.scale.label, values.join("; "))
    }
}
