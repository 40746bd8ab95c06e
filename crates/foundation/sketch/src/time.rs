//! Time that runs from left to right: its scale, its axis, and lanes that share them.

use crate::sizes::{HAIRLINE, LINE_HEIGHT};
use crate::{Area, Em, Place, Point, Sketch, Style, Text, Track, WIRE};
use draw::motion::between;
use sim::{MS, Micros, SECOND, decimal};

const MINUTE: Micros = 60 * SECOND;
const HOUR: Micros = 60 * MINUTE;
const DAY: Micros = 24 * HOUR;
/// The least distance between two moments on an axis.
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
    /// A moment outside the scale is at the nearest end.
    pub fn x(&self, at: Micros) -> f32 {
        self.plot.x + self.plot.w * between(at, self.from, self.to)
    }

    /// A moment in the middle of a row.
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
    /// The column in which the names stand.
    pub names: Area,
    rows: Vec<Area>,
}

impl Lanes {
    /// A lane without its name. It is empty if there is no such lane.
    pub fn row(&self, index: usize) -> Area {
        self.rows.get(index).copied().unwrap_or_default()
    }
}

/// The step between the moments on an axis, and the unit in which they are written.
fn ticks(scale: TimeScale, most: f32) -> (Micros, Micros, &'static str) {
    const DECIMAL: &[Micros] =
        &[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000];
    let length = scale.to.saturating_sub(scale.from).max(1);
    let (unit, name, steps): (Micros, &str, &[Micros]) = match length {
        ..MS => (1, "µs", DECIMAL),
        _ if length < 15 * MINUTE => (SECOND, "s", &[]),
        _ if length < 4 * HOUR => (MINUTE, "min", &[1, 2, 5, 10, 15, 30, 60, 120]),
        _ if length < 4 * DAY => (HOUR, "h", &[1, 2, 3, 6, 12, 24, 48]),
        _ => (DAY, "d", DECIMAL),
    };
    let (base, steps) = match steps {
        [] if length < 100 * MS => (MS / 10, DECIMAL),
        [] => (10 * MS, DECIMAL),
        steps => (unit, steps),
    };
    // Even a short axis has a moment besides its start.
    let mut step = base;
    for next in steps.iter().map(|factor| factor * base).take_while(|next| *next <= length) {
        step = next;
        if step as f32 * most >= length as f32 {
            break;
        }
    }
    if unit == SECOND && step < SECOND / 10 { (step, MS, "ms") } else { (step, unit, name) }
}

impl Sketch {
    /// Writes round moments under a scale's plot. They need a row of one line there.
    pub fn time_axis(&mut self, scale: TimeScale) {
        const MOST_TICKS: usize = 60;
        let (step, unit, name) = ticks(scale, (scale.plot.w / (TICK_SPACING * self.em)).max(1.0));
        for at in
            (scale.from.div_ceil(step)..=scale.to / step).take(MOST_TICKS).map(|index| index * step)
        {
            let words = format!("{} {name}", decimal::trimmed(at as f64 / unit as f64, 3));
            self.label(
                Text::soft(&words).optional(),
                Place::below(Point::new(scale.x(at), scale.plot.bottom())),
            );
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
        let (body, _) = area.split_bottom(LINE_HEIGHT * self.em);
        let time = Track::rest().at_least(LEAST_SHARE_OF_TIME * area.w);
        let [names, plot] = body.columns(self.space.medium, [self.column_for(&texts), time]);
        let rows = plot.rows_of(self.space.tiny, tracks);
        for (text, row) in texts.into_iter().zip(&rows) {
            self.label(text, Place::right_in(names.in_row(*row)));
        }
        let plot = plot.in_row(rows.iter().copied().reduce(Area::union).unwrap_or(plot));
        let scale = TimeScale { plot, from, to };
        self.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
        self.time_axis(scale);
        Lanes { scale, names, rows }
    }

    /// An upright line through a scale's plot, at a moment.
    pub fn moment_line(&mut self, scale: TimeScale, at: Micros, style: Style) {
        let top = Point::new(scale.x(at), scale.plot.y);
        self.line(top, top.down(scale.plot.h), style);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use draw::scene::Shape;

    fn axis(to: Micros) -> String {
        let mut sketch = Sketch::new(&explainer::View::sized(400.0, 100.0));
        sketch.time_axis(TimeScale { plot: sketch.frame().inset(30.0), from: 0, to });
        let scene = sketch.finish();
        scene
            .shapes()
            .filter_map(|it| if let Shape::Text { text, .. } = it { Some(&**text) } else { None })
            .collect::<Vec<_>>()
            .join(", ")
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
