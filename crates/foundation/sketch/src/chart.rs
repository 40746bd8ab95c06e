//! A slim chart of values over time, for the spare room of a picture.
//!
//! The title is in a row at the top, and the time axis in a row at the bottom. On the left, the
//! y-axis is labelled only with 0 and its maximum. Each series is a step line, labelled at its end.

use crate::sizes::{HAIRLINE, LINE_HEIGHT, MEDIUM, THIN};
use crate::{Area, Em, Key, Path, Place, Point, Size, Sketch, Style, Text, TimeScale, WIRE, tint};
use draw::scale::Scale;
use draw::scene::{Ink, Token};
use sim::{Micros, decimal, order};

/// The background of a period in which something is wrong.
pub const FAULT_SHADE: Ink = Ink::with_alpha(Token::Red, 30);

// The margins do not depend on the values, so that the axis does not move while the run plays.
const VALUES_WIDTH: Em = Em(3.0);
const LINE_LABELS_WIDTH: Em = Em(8.0);
const LANE_TITLE_WIDTH: Em = Em(9.6);
const LANE_TITLE_WIDTH_ON_PHONE: Em = Em(6.0);
const LANE_LABELS_WIDTH: Em = Em(6.6);
/// From the middle of a line's label to the middle of the next label.
const LABEL_SPACING: Em = Em(1.05);

pub struct TimeChart<'a> {
    /// What the values are, with their unit: “requests a second”.
    pub title: &'a str,
    /// The moment at the left end.
    pub from: Micros,
    /// The moment at the right end.
    pub to: Micros,
    pub series: &'a [Series<'a>],
    /// The y-axis reaches at least this value, so that small values look small, or several charts
    /// share one scale.
    pub least_top: f64,
    /// A value that is marked by a dashed line, and its label.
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

/// A shaded period, such as that of a fault.
pub struct Band<'a> {
    pub from: Micros,
    pub until: Micros,
    pub label: &'a str,
}

impl TimeChart<'_> {
    pub const LEAST_HEIGHT: Em = Em(5.0);

    /// The y-axis. It leaves some room above the limit.
    fn y_scale(&self) -> Scale {
        let values = self.series.iter().flat_map(|series| series.values).map(|(_, value)| *value);
        let above_limit = self.limit.map(|(limit, _)| limit * 1.15);
        Scale::from_zero_to_round(values.chain(above_limit).fold(self.least_top, f64::max))
    }
}

/// The y-coordinate of a value.
fn y_of(value: f64, y_scale: Scale, plot: Area) -> f32 {
    plot.bottom() - plot.h * y_scale.clamped_share(value) as f32
}

impl Sketch {
    /// Draws a chart that fills an area of at least `TimeChart::LEAST_HEIGHT`.
    pub fn time_chart(&mut self, area: Area, chart: &TimeChart) -> TimeScale {
        let line_height = LINE_HEIGHT * self.em;
        let has_labels = chart.series.iter().any(|series| !series.label.is_empty());
        let right_margin =
            if has_labels { (LINE_LABELS_WIDTH * self.em).min(area.w * 0.27) } else { self.em };

        let (title_row, body) = area.split_top(line_height);
        let (_gap, body) = body.split_top(self.space.small);
        let (body, _time_row) = body.split_bottom(line_height);
        let (body, _line_labels) = body.split_right(right_margin);
        let (y_labels, plot) = body.split_left(VALUES_WIDTH * self.em);
        let scale = TimeScale { plot, from: chart.from, to: chart.to };

        let mut keys = vec![Key::words(Text::soft(chart.title))];
        if let Some((_, label)) = chart.limit
            && !label.is_empty()
        {
            keys.push(Key::line(Text::soft(label).optional(), limit_style()));
        }
        self.legend(title_row, keys);

        // The y-axis has a grid line at the top, with its value below it, and a 0 at the bottom.
        let y_scale = chart.y_scale();
        self.line(y_labels.top_left(), plot.top_right(), Style::line(Token::Line, HAIRLINE));
        let below_line = y_labels.top_right().moved(-self.space.small, line_height / 2.0);
        self.label(Text::soft(&decimal::grouped(y_scale.max as i64)), Place::ending_at(below_line));
        let above_origin = plot.bottom_left().up(self.space.small);
        self.label(Text::soft("0").optional(), Place::left_of(above_origin));

        self.time_axis(scale);
        self.draw_plot(scale, y_scale, chart);
        scale
    }

    /// A low variant of the chart, for stacking several that share a `least_top` and one
    /// `time_axis` under the last. Its title and the label of its limit are on its left.
    pub fn time_lane(&mut self, area: Area, chart: &TimeChart) -> TimeScale {
        let title_width =
            if self.size == Size::Phone { LANE_TITLE_WIDTH_ON_PHONE } else { LANE_TITLE_WIDTH };
        let (titles, body) = area.split_left(title_width * self.em);
        let (plot, _line_labels) = body.split_right(LANE_LABELS_WIDTH * self.em);
        let scale = TimeScale { plot, from: chart.from, to: chart.to };

        let y_scale = chart.y_scale();
        if let Some((limit, label)) = chart.limit {
            let line_start = Point::new(titles.right(), y_of(limit, y_scale, plot));
            self.label(Text::soft(label).optional(), Place::left_of(line_start).within(titles.w));
        }
        let title_end = titles.top_right().down(self.em / 2.0);
        self.label(Text::soft(chart.title), Place::left_of(title_end).within(titles.w));

        self.draw_plot(scale, y_scale, chart);
        scale
    }

    /// Draws what lies between a chart's axes.
    fn draw_plot(&mut self, scale: TimeScale, y_scale: Scale, chart: &TimeChart) {
        let plot = scale.plot;
        for band in chart.bands {
            let is_visible = band.until > scale.from && band.from < scale.to;
            if is_visible {
                self.draw_band(scale, band);
            }
        }

        self.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
        if let Some((limit, _)) = chart.limit {
            let start = Point::new(plot.x, y_of(limit, y_scale, plot));
            self.line(start, start.right(plot.w), limit_style());
        }

        let mut ends = Vec::new();
        for series in chart.series {
            if let Some(end) = self.draw_series(scale, y_scale, series) {
                ends.push((end, series));
            }
        }
        self.label_ends(plot, &ends);
    }

    /// Shades a period. Its label is at the top, in the middle or at the bottom, wherever it fits.
    fn draw_band(&mut self, scale: TimeScale, band: &Band) {
        let shade = scale.during(band.from, band.until, scale.plot);
        self.rect(shade, 0.0, Style::filled(FAULT_SHADE));

        let at = |y_share: f32| Place::aligned_in(shade.padded(0.0, 1.0), 0.5, y_share);
        self.label(Text::new(band.label).small().optional(), at(0.0).or(at(0.5)).or(at(1.0)));
    }

    /// Draws a step line with a dot at its end. Returns that end, if the series has any values.
    fn draw_series(&mut self, scale: TimeScale, y_scale: Scale, series: &Series) -> Option<Point> {
        let point = |&(at, value): &(Micros, f64)| {
            Point::new(scale.x(at), y_of(value, y_scale, scale.plot))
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

    /// Puts each label beside its line's end, or as near to that as the other labels allow.
    fn label_ends(&mut self, plot: Area, ends: &[(Point, &Series)]) {
        let spacing = LABEL_SPACING * self.em;
        let bottom_up = order::sorted_by_key(ends, |(end, _)| !order::sort_key(end.y.into()));

        // Each label stays above the one before it, and leaves room for those still to come.
        let mut max_y = plot.bottom() - spacing / 2.0;
        for (labels_below, (end, series)) in bottom_up.into_iter().enumerate() {
            let labels_above = ends.len() - 1 - labels_below;
            let min_y = plot.y + self.space.small + spacing * labels_above as f32;
            let y = end.y.max(min_y).min(max_y);

            // A line may end before the right edge, so its label hides the lines that pass behind.
            let text = Text::name(series.label).small().ink(series.colour).on_patch();
            self.label(text, Place::starting_at(Point::new(end.x + self.em / 2.0, y)));
            max_y = y - spacing;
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
        let text_and_x = |shape: &Shape| match shape {
            Shape::Text { text, x, .. } => Some((text.clone(), *x)),
            _ => None,
        };
        sketch.finish().shapes().filter_map(text_and_x).collect()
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
        assert!(x_of("4 s", &texts) < x_of("line", &texts));
        assert!(x_of("line", &texts) < x_of("6 s", &texts));
    }

    #[test]
    fn a_line_that_ends_at_zero_leaves_room_for_the_last_time() {
        let texts = texts((10 * SECOND, 0.0), 0.0);
        assert!(x_of("10 s", &texts).is_some() && x_of("line", &texts).is_some());
    }
}
