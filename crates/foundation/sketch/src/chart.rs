//! A slim chart over time, for the spare room of a picture.

use crate::sizes::{HAIRLINE, LINE_HEIGHT, MEDIUM, THIN};
use crate::{Area, Em, Key, Path, Place, Point, Size, Sketch, Style, Text, TimeScale, WIRE, tint};
use draw::scene::{Ink, Token};
use sim::{Micros, decimal};

/// The ground of a time in which something is wrong.
pub const FAULT_SHADE: Ink = Ink::with_alpha(Token::Red, 30);

// The margins do not depend on the values, so that the axis stands still while the run plays.
const VALUES_WIDTH: Em = Em(3.0);
const LINE_LABELS_WIDTH: Em = Em(8.0);
const LANE_TITLE_WIDTH: Em = Em(9.6);
const LANE_TITLE_WIDTH_ON_PHONE: Em = Em(6.0);
const LANE_LABELS_WIDTH: Em = Em(6.6);
/// From the middle of a line's label to that of the next.
const LABEL_SPACING: Em = Em(1.05);

pub struct TimeChart<'a> {
    /// What the values are, with their unit: “requests a second”.
    pub title: &'a str,
    /// The moment at the left end.
    pub from: Micros,
    /// The moment at the right end.
    pub to: Micros,
    pub series: &'a [Series<'a>],
    /// The axis reaches at least this value, so that small values look small, or several charts
    /// share one scale.
    pub least_top: f64,
    /// A dashed line, with its label.
    pub limit: Option<(f64, &'a str)>,
    pub bands: &'a [Band<'a>],
}

pub struct Series<'a> {
    /// The words at the line's end, usually with its latest value.
    pub label: &'a str,
    pub colour: Token,
    /// Whether the area under the line is tinted.
    pub is_filled: bool,
    /// Each value holds from its moment until the next one. The last moment is where the line ends.
    pub values: &'a [(Micros, f64)],
}

/// A shaded time, such as that of a fault.
pub struct Band<'a> {
    pub from: Micros,
    pub until: Micros,
    pub label: &'a str,
}

/// The tops of a chart in each power of ten. The highest value reaches at least two thirds of the
/// top.
const TOPS: &[f64] = &[1.0, 1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 8.0];

/// The least whole number from `least` on that is one of `TOPS` times a power of ten.
fn round_up(least: f64) -> f64 {
    let decades = std::iter::successors(Some(1.0), |decade| Some(decade * 10.0)).take(16);
    let mut round = decades.flat_map(|decade| TOPS.iter().map(move |factor| factor * decade));
    round.find(|it| it.fract() == 0.0 && *it >= least).unwrap_or(least)
}

impl TimeChart<'_> {
    pub const LEAST_HEIGHT: Em = Em(5.0);

    fn top(&self) -> f64 {
        let values = self.series.iter().flat_map(|series| series.values).map(|(_, value)| *value);
        round_up(
            values.chain(self.limit.map(|(limit, _)| limit * 1.15)).fold(self.least_top, f64::max),
        )
    }
}

fn height_of(value: f64, top: f64, plot: Area) -> f32 {
    plot.bottom() - plot.h * (value / top).clamp(0.0, 1.0) as f32
}

impl Sketch {
    /// Draws a chart that fills an area of at least `TimeChart::LEAST_HEIGHT`.
    pub fn time_chart(&mut self, area: Area, chart: &TimeChart) -> TimeScale {
        let top = chart.top();
        let has_labels = chart.series.iter().any(|series| !series.label.is_empty());
        let right =
            if has_labels { (LINE_LABELS_WIDTH * self.em).min(area.w * 0.27) } else { self.em };
        let (head, rest) = area.split_top(LINE_HEIGHT * self.em);
        let body = rest.split_top(self.space.small).1.split_bottom(LINE_HEIGHT * self.em).0;
        let (values, plot) = body.split_right(right).0.split_left(VALUES_WIDTH * self.em);
        let scale = TimeScale { plot, from: chart.from, to: chart.to };

        let mut keys = vec![Key::words(Text::soft(chart.title))];
        let named_limit = chart.limit.filter(|(_, label)| !label.is_empty());
        keys.extend(
            named_limit.map(|(_, label)| Key::line(Text::soft(label).optional(), limit_style())),
        );
        self.legend(head, keys);
        self.line(values.top_left(), plot.top_right(), Style::line(Token::Line, HAIRLINE));
        let corner = values.top_right().moved(-self.space.small, LINE_HEIGHT * self.em / 2.0);
        self.label(Text::soft(&decimal::grouped(top as i64)), Place::ending_at(corner));
        self.label(
            Text::soft("0").optional(),
            Place::left_of(plot.bottom_left().up(self.space.small)),
        );
        self.time_axis(scale);
        self.plot(scale, top, chart);
        scale
    }

    /// The same chart for one of several low lanes, which share a `least_top` and one `time_axis`
    /// under the last. Its title and the label of its limit stand on its left.
    pub fn time_lane(&mut self, area: Area, chart: &TimeChart) -> TimeScale {
        let top = chart.top();
        let title_width =
            if self.size == Size::Phone { LANE_TITLE_WIDTH_ON_PHONE } else { LANE_TITLE_WIDTH };
        let (left, rest) = area.split_left(title_width * self.em);
        let scale = TimeScale {
            plot: rest.split_right(LANE_LABELS_WIDTH * self.em).0,
            from: chart.from,
            to: chart.to,
        };
        if let Some((limit, label)) = chart.limit {
            let end = Point::new(left.right(), height_of(limit, top, scale.plot));
            self.label(Text::soft(label).optional(), Place::left_of(end).within(left.w));
        }
        self.label(
            Text::soft(chart.title),
            Place::left_of(left.top_right().down(self.em / 2.0)).within(left.w),
        );
        self.plot(scale, top, chart);
        scale
    }

    /// Draws what lies between a chart's axes.
    fn plot(&mut self, scale: TimeScale, top: f64, chart: &TimeChart) {
        let plot = scale.plot;
        for band in
            chart.bands.iter().filter(|band| band.until > scale.from && band.from < scale.to)
        {
            let shade = scale.during(band.from, band.until, plot);
            self.rect(shade, 0.0, Style::filled(FAULT_SHADE));
            let at = |height: f32| Place::aligned_in(shade.padded(0.0, 1.0), 0.5, height);
            self.label(Text::new(band.label).small().optional(), at(0.0).or(at(0.5)).or(at(1.0)));
        }
        self.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
        if let Some((limit, _)) = chart.limit {
            let start = Point::new(plot.x, height_of(limit, top, plot));
            self.line(start, start.right(plot.w), limit_style());
        }
        let ends: Vec<_> =
            chart.series.iter().filter_map(|it| Some((self.series(scale, top, it)?, it))).collect();
        self.label_ends(plot, &ends);
    }

    /// Returns the end of the line, if it has any values.
    fn series(&mut self, scale: TimeScale, top: f64, series: &Series) -> Option<Point> {
        let point = |&(at, value): &(Micros, f64)| {
            Point::new(scale.x(at), height_of(value, top, scale.plot))
        };
        let start = point(series.values.first()?);
        let end = point(series.values.last()?);
        let mut line = Path::at(start);
        let mut level = start.y;
        for next in series.values.iter().map(point) {
            if next.y != level {
                line = line.line_to(Point { y: level, ..next }).line_to(next);
                level = next.y;
            }
        }
        line = line.line_to(end);
        if series.is_filled {
            let y = scale.plot.bottom();
            let under = line.clone().line_to(Point { y, ..end }).line_to(Point { y, ..start });
            self.path(&under.close(), Style::filled(tint(series.colour)));
        }
        self.path(&line, Style::line(series.colour, MEDIUM));
        self.circle(end, 3.0, Style::filled(series.colour));
        Some(end)
    }

    /// Each label stands beside its line's end, or as near to that as the others allow.
    fn label_ends(&mut self, plot: Area, ends: &[(Point, &Series)]) {
        let spacing = LABEL_SPACING * self.em;
        let heights: Vec<_> =
            ends.iter().map(|(end, _)| sim::order::sort_key(f64::from(-end.y))).collect();
        let mut lowest = plot.bottom() - spacing / 2.0;
        for (below, index) in sim::order::sorted_indices(&heights).into_iter().enumerate() {
            let (end, series) = ends[index as usize];
            let highest = plot.y + self.space.small + spacing * (ends.len() - 1 - below) as f32;
            let y = end.y.max(highest).min(lowest);
            // Beside an unfinished line, the label hides the lines that pass behind it.
            let text = Text::name(series.label).small().ink(series.colour).on_patch();
            self.label(text, Place::starting_at(Point::new(end.x + self.em / 2.0, y)));
            lowest = y - spacing;
        }
    }
}

fn limit_style() -> Style {
    Style::line(Token::Soft, THIN).dashed()
}

#[cfg(test)]
mod tests {
    use super::*;
    use draw::scene::Shape;
    use sim::SECOND;

    /// The texts of a chart over 10 s, whose one line ends at this moment and value, each with its
    /// x.
    fn texts(end: (Micros, f64), least_top: f64) -> Vec<(String, f32)> {
        let mut sketch = Sketch::new(&explainer::View::sized(600.0, 100.0));
        let series = [Series {
            label: "line",
            colour: Token::Ink,
            is_filled: false,
            values: &[(0, 0.0), end],
        }];
        let chart = TimeChart {
            title: "",
            from: 0,
            to: 10 * SECOND,
            series: &series,
            least_top,
            limit: None,
            bands: &[],
        };
        sketch.time_chart(sketch.frame(), &chart);
        let text = |shape: &Shape| {
            if let Shape::Text { text, x, .. } = shape { Some((text.clone(), *x)) } else { None }
        };
        sketch.finish().shapes().filter_map(text).collect()
    }

    fn x_of(words: &str, texts: &[(String, f32)]) -> Option<f32> {
        texts.iter().find(|(text, _)| text == words).map(|(_, x)| *x)
    }

    #[test]
    fn the_top_is_close_to_the_highest_value() {
        for (value, least_top, top) in
            [(56.0, 0.0, "60"), (300.0, 0.0, "300"), (1.2, 0.0, "2"), (2.0, 10.0, "10")]
        {
            assert!(x_of(top, &texts((SECOND, value), least_top)).is_some(), "{value}");
        }
    }

    #[test]
    fn a_label_follows_the_end_of_its_line() {
        let texts = texts((4 * SECOND, 5.0), 0.0);
        assert!(
            x_of("4 s", &texts) < x_of("line", &texts)
                && x_of("line", &texts) < x_of("6 s", &texts)
        );
    }

    #[test]
    fn a_line_that_ends_at_zero_leaves_room_for_the_last_time() {
        let texts = texts((10 * SECOND, 0.0), 0.0);
        assert!(x_of("10 s", &texts).is_some() && x_of("line", &texts).is_some());
    }
}
