//! Timelines, in which time runs from left to right. A [`TimeScale`] maps moments to x-coordinates,
//! and [`Lanes`] are named rows that share one scale and one axis.

use crate::sizes::{HAIRLINE, LINE_HEIGHT};
use crate::{Area, Em, Place, Point, Sketch, Style, Text, Track, WIRE};
use draw::motion::between;
use sim::{MS, Micros, SECOND, decimal};

const MINUTE: Micros = 60 * SECOND;
const HOUR: Micros = 60 * MINUTE;
const DAY: Micros = 24 * HOUR;
/// The least distance between two ticks on an axis.
const TICK_SPACING: Em = Em(5.5);

/// An area in which time runs evenly from left to right.
#[derive(Clone, Copy, Debug)]
pub struct TimeScale {
    pub plot: Area,
    /// The moment at the left end.
    pub from: Micros,
    /// The moment at the right end.
    pub to: Micros,
}

impl TimeScale {
    /// The x-coordinate of a moment. One outside the scale is at the nearest end.
    pub fn x(&self, at: Micros) -> f32 {
        self.plot.x + self.plot.w * between(at, self.from, self.to)
    }

    /// The point for a moment, halfway up a row.
    pub fn point(&self, at: Micros, row: Area) -> Point {
        Point::new(self.x(at), row.middle().y)
    }

    /// The part of a row that lies between two moments.
    pub fn during(&self, from: Micros, until: Micros, row: Area) -> Area {
        Area { x: self.x(from), w: (self.x(until) - self.x(from)).max(0.0), ..row }
    }

    pub fn shows(&self, at: Micros) -> bool {
        (self.from..=self.to).contains(&at)
    }
}

/// Rows with one time scale.
#[derive(Clone, Debug)]
pub struct Lanes {
    /// Its plot holds all rows.
    pub scale: TimeScale,
    /// The column for the lanes' names.
    pub names: Area,
    rows: Vec<Area>,
}

impl Lanes {
    /// A lane without its name. It is empty if there is no such lane.
    pub fn row(&self, index: usize) -> Area {
        self.rows.get(index).copied().unwrap_or_default()
    }
}

/// The ticks of a time axis.
struct Ticks {
    step: Micros,
    /// The unit in which the ticks are labelled, and its symbol.
    unit: Micros,
    symbol: &'static str,
}

const DECIMAL_FACTORS: &[Micros] =
    &[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000];

impl Ticks {
    /// Chooses a round step that divides an axis of this length into at most `max_steps`.
    fn for_axis(length: Micros, max_steps: f32) -> Ticks {
        let step_of = |base, factors| round_step(base, factors, length, max_steps);

        if length < MS {
            Ticks { step: step_of(1, DECIMAL_FACTORS), unit: 1, symbol: "µs" }
        } else if length < 15 * MINUTE {
            let base = if length < 100 * MS { MS / 10 } else { 10 * MS };
            let step = step_of(base, DECIMAL_FACTORS);
            if step < SECOND / 10 {
                Ticks { step, unit: MS, symbol: "ms" }
            } else {
                Ticks { step, unit: SECOND, symbol: "s" }
            }
        } else if length < 4 * HOUR {
            let step = step_of(MINUTE, &[1, 2, 5, 10, 15, 30, 60, 120]);
            Ticks { step, unit: MINUTE, symbol: "min" }
        } else if length < 4 * DAY {
            Ticks { step: step_of(HOUR, &[1, 2, 3, 6, 12, 24, 48]), unit: HOUR, symbol: "h" }
        } else {
            Ticks { step: step_of(DAY, DECIMAL_FACTORS), unit: DAY, symbol: "d" }
        }
    }
}

/// The smallest of these multiples of `base` that divides `length` into at most `max_steps`. It is
/// never longer than the axis, so that even a short axis has a tick besides its start.
fn round_step(base: Micros, factors: &[Micros], length: Micros, max_steps: f32) -> Micros {
    let mut step = base;
    for factor in factors {
        if factor * base > length {
            break;
        }
        step = factor * base;
        if step as f32 * max_steps >= length as f32 {
            break;
        }
    }
    step
}

impl Sketch {
    /// Labels round moments under a scale's plot. They need a row of one line there.
    pub fn time_axis(&mut self, scale: TimeScale) {
        const MAX_TICKS: usize = 60;

        let length = scale.to.saturating_sub(scale.from).max(1);
        let max_steps = (scale.plot.w / (TICK_SPACING * self.em)).max(1.0);
        let Ticks { step, unit, symbol } = Ticks::for_axis(length, max_steps);

        let multiples = scale.from.div_ceil(step)..=scale.to / step;
        for multiple in multiples.take(MAX_TICKS) {
            let at = multiple * step;
            let words = format!("{} {symbol}", decimal::trimmed(at as f64 / unit as f64, 3));
            let on_axis = Point::new(scale.x(at), scale.plot.bottom());
            self.label(Text::soft(&words).optional(), Place::below(on_axis));
        }
    }

    /// Divides an area into lanes from one moment to another, each with its name on the left and
    /// its track, and writes the time axis under them.
    pub fn lanes(
        &mut self,
        area: Area,
        from: Micros,
        to: Micros,
        lanes: Vec<(Text, Track)>,
    ) -> Lanes {
        const LEAST_SHARE_OF_TIME: f32 = 0.68;
        let (texts, tracks): (Vec<Text>, Vec<Track>) = lanes.into_iter().unzip();
        let (body, _axis_row) = area.split_bottom(LINE_HEIGHT * self.em);
        let time = Track::rest().at_least(LEAST_SHARE_OF_TIME * area.w);
        let [names, plot] = body.columns(self.space.medium, [self.column_for(&texts), time]);
        let rows = plot.rows_of(self.space.tiny, tracks);
        for (text, row) in texts.into_iter().zip(&rows) {
            self.label(text, Place::right_in(names.in_row(*row)));
        }
        // The rows may need less than the whole height, and the axis belongs right under them.
        let all_rows = rows.iter().copied().reduce(Area::union).unwrap_or(plot);
        let plot = plot.in_row(all_rows);
        let scale = TimeScale { plot, from, to };
        self.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
        self.time_axis(scale);
        Lanes { scale, names, rows }
    }

    /// A vertical line through a scale's plot, at a moment.
    pub fn moment_line(&mut self, scale: TimeScale, at: Micros, style: Style) {
        let top = Point::new(scale.x(at), scale.plot.y);
        self.line(top, top.down(scale.plot.h), style);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use draw::scene::Shape;

    /// The labels of an axis from 0 to this moment, separated by commas.
    fn axis(to: Micros) -> String {
        let mut sketch = Sketch::new(&explainer::View::sized(400.0, 100.0));
        sketch.time_axis(TimeScale { plot: sketch.frame().inset(30.0), from: 0, to });
        let scene = sketch.finish();
        let labels = scene.shapes().filter_map(|shape| match shape {
            Shape::Text { text, .. } => Some(text.as_str()),
            _ => None,
        });
        let labels: Vec<&str> = labels.collect();
        labels.join(", ")
    }

    #[test]
    fn an_axis_has_round_moments_in_a_fitting_unit() {
        assert_eq!(axis(800), "0 µs, 200 µs, 400 µs, 600 µs, 800 µs");
        assert_eq!(axis(2 * MS), "0 ms, 0.5 ms, 1 ms, 1.5 ms, 2 ms");
        assert_eq!(axis(150 * MS), "0 ms, 50 ms, 100 ms, 150 ms");
        assert_eq!(axis(SECOND), "0 s, 0.5 s, 1 s");
        assert_eq!(axis(600 * SECOND), "0 s, 200 s, 400 s, 600 s");
        assert_eq!(axis(HOUR), "0 min, 15 min, 30 min, 45 min, 60 min");
        assert_eq!(axis(DAY), "0 h, 6 h, 12 h, 18 h, 24 h");
        assert_eq!(axis(30 * DAY), "0 d, 10 d, 20 d, 30 d");
    }
}
