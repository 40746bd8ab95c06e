//! A question's chart as a picture. Its axes, ticks and words are those of the page's chart, which
//! `markup::question_chart` decides.

use super::MARGIN;
use super::texts::{Font, NUMBER, PLAIN, SOFT};
use crate::markup::question_chart::{Axis, heading, is_cost, keep_results, labelled_stops, pieces};
use draw::scene::{Anchor, Face, Ink, Layer, Scene, Seg, Shape, Stroke, Token};
use explainer::Player;
use questions::{Chart, Series};
use sketch::Area;

const HEADING: Font = Font { size: 19.0, weight: 400, face: Face::Serif, ink: Token::Ink };
const GAP: f32 = 8.0;
const DOT_RADIUS: f32 = 6.0;
/// The usual height of all curves together, and the least height of one.
const CURVES_HEIGHT: f32 = 190.0;
const LEAST_CURVE_HEIGHT: f32 = 80.0;
const ROW_HEIGHT: f32 = 42.0;
const BAR_HEIGHT: f32 = 9.0;

/// A chart with all its points, and with only the results that its author has chosen.
pub struct Finished {
    chart: Chart,
    heading: String,
    note: String,
}

impl Finished {
    pub fn new(mut chart: Chart, note: String, results: &[String]) -> Finished {
        let heading = heading(Some(&chart)).replace("**", "");
        keep_results(&mut chart, results);
        Finished { chart, heading, note }
    }

    pub fn data(&self) -> &Chart {
        &self.chart
    }

    /// The dot is where `run` is now. Curves grow or shrink to give the scene the `height`, as far
    /// as they can.
    pub fn scene(&self, run: &dyn Player, width: f32, height: Option<f32>) -> Scene {
        let dot = self.chart.scale.position(run);
        let room = width - 2.0 * MARGIN;
        let mut live = Layer::default();
        let top = HEADING.paragraph(&mut live, &self.heading, (MARGIN, GAP), room) + GAP;
        let bottom = if self.chart.scale.is_choice() {
            self.draw_rows(&mut live, dot, top, room)
        } else {
            let lines_below = 2 + SOFT.lines(&self.note, room).len();
            let below = lines_below as f32 * SOFT.line_height() + 4.0 * GAP;
            let all = height.map_or(CURVES_HEIGHT, |height| height - top - below);
            let each = (all / self.chart.series.len().max(1) as f32).max(LEAST_CURVE_HEIGHT);
            let mut area = Area { x: MARGIN, y: top, w: room, h: each };
            for series in &self.chart.series {
                self.draw_curve(&mut live, series, dot, area);
                area.y += each;
            }
            self.draw_ticks(&mut live, area.padded(DOT_RADIUS, 0.0))
        };
        let height =
            SOFT.paragraph(&mut live, &self.note, (MARGIN, bottom + GAP), room) + 2.0 * GAP;
        Scene { width, height, live, ..Scene::default() }
    }

    fn draw_curve(&self, layer: &mut Layer, series: &Series, dot: Option<usize>, area: Area) {
        let axis = Axis::of(series);
        let colour = colour_of(series);
        let value = dot.map(|dot| series.text(dot)).unwrap_or_default();
        let name = format!("{}{}", series.label, axis.remark());
        let name_room = area.w - NUMBER.width_of(&value) - GAP;
        let below_name = PLAIN.paragraph(layer, &name, (area.x, area.y + GAP), name_room);
        let corner = (area.right(), area.y + GAP + PLAIN.size);
        layer.add(Font { ink: colour, ..NUMBER }.text(&value, corner, Anchor::End));

        let plot = area.split_top(below_name + GAP - area.y).1.padded(DOT_RADIUS, 0.0);
        let last = series.cells.len().saturating_sub(1).max(1) as f32;
        let at = |stop: usize, value: f64| {
            let point = plot.point(stop as f32 / last, 1.0 - axis.share(value) as f32);
            (point.x, point.y)
        };
        for level in std::iter::once(series.metric.floor).chain(series.mark) {
            let (_, y) = at(0, level.value);
            let stroke = Stroke::new(Token::Soft, 0.6);
            layer.add(Shape::Line { x1: plot.x, y1: y, x2: plot.right(), y2: y, stroke });
            let (is_at_start, is_below) = axis.place_of_label(level.value, series);
            let (x, anchor) =
                if is_at_start { (plot.x, Anchor::Start) } else { (plot.right(), Anchor::End) };
            let shift = if is_below { 1.1 } else { -0.35 } * SOFT.size;
            layer.add(SOFT.text(level.label, (x, y + shift), anchor));
        }
        for piece in pieces(series) {
            if !series.metric.band.is_empty() {
                let upper = piece.iter().map(|(stop, point)| at(*stop, point.high));
                let lower = piece.iter().rev().map(|(stop, point)| at(*stop, point.low));
                layer.add(path(upper.chain(lower), Some(Ink::with_alpha(colour, 33)), None));
            }
            let means = piece.iter().map(|(stop, point)| at(*stop, point.mean));
            layer.add(path(means, None, Some(Stroke::new(colour, 2.5))));
        }
        if !series.metric.band.is_empty() {
            let words = format!("shaded: {}", series.metric.band);
            layer.add(SOFT.text(&words, (plot.middle().x, plot.y + SOFT.size), Anchor::Middle));
        }
        if let Some((x, y)) = dot.and_then(|dot| Some(at(dot, series.mean(dot)?))) {
            let stem = Stroke::new(colour, 1.0);
            layer.add(Shape::Line { x1: x, y1: y, x2: x, y2: plot.bottom(), stroke: stem });
            let stroke = Some(Stroke::new(Token::Card, 2.0));
            layer.add(Shape::Circle { x, y, r: DOT_RADIUS, fill: Some(colour.into()), stroke });
        }
    }

    /// Writes the stops and the setting's name at the top of `area`, and returns the y below them.
    fn draw_ticks(&self, layer: &mut Layer, area: Area) -> f32 {
        let last = self.chart.scale.stops.len().saturating_sub(1).max(1);
        let y = area.y + SOFT.line_height() + GAP;
        for (index, label) in labelled_stops(&self.chart) {
            let anchor = match index {
                0 => Anchor::Start,
                _ if index == last => Anchor::End,
                _ => Anchor::Middle,
            };
            layer.add(SOFT.text(label, (area.x + area.w * index as f32 / last as f32, y), anchor));
        }
        let y = y + SOFT.line_height();
        layer.add(SOFT.text(&self.chart.scale.label, (area.middle().x, y), Anchor::Middle));
        y
    }

    /// A row for each option, with a bar for each result. Returns the y below the rows.
    fn draw_rows(&self, layer: &mut Layer, dot: Option<usize>, top: f32, room: f32) -> f32 {
        let Chart { scale, series: columns, .. } = &self.chart;
        let bold = Font { weight: 600, ..PLAIN };
        let left = MARGIN + GAP;
        let pitch = (room - GAP) / columns.len().max(1) as f32;
        let x_of = |column: usize| left + column as f32 * pitch;
        let below_name = bold.paragraph(layer, &scale.label, (left, top), room);
        let mut y = below_name;
        for (column, series) in columns.iter().enumerate() {
            let name = format!("{}{}", series.label, Axis::of(series).remark());
            y = y.max(SOFT.paragraph(layer, &name, (x_of(column), below_name), pitch - GAP));
        }
        y += GAP / 2.0;

        for (index, stop) in scale.stops.iter().enumerate() {
            let is_shown = dot == Some(index);
            if is_shown {
                let stroke = Some(Stroke::new(Token::Soft, 1.0));
                let h = ROW_HEIGHT;
                layer.add(Shape::Rect { x: MARGIN, y, w: room, h, r: GAP, fill: None, stroke });
            }
            let (name_font, value_font) = if is_shown { (bold, bold) } else { (PLAIN, SOFT) };
            layer.add(name_font.text(&stop.label, (left, y + 17.0), Anchor::Start));
            for (column, series) in columns.iter().enumerate() {
                let texts = (0..scale.stops.len()).map(|stop| bold.width_of(&series.text(stop)));
                let longest = pitch - texts.fold(0.0, f32::max) - 2.0 * GAP;
                let axis = Axis::of_bars(&self.chart, series);
                let share = series.mean(index).map_or(0.0, |mean| axis.share(mean) as f32);
                let (x, w) = (x_of(column), share * longest.max(0.0));
                let fill = Some(colour_of(series).into());
                let h = BAR_HEIGHT;
                layer.add(Shape::Rect { x, y: y + 25.0, w, h, r: 3.0, fill, stroke: None });
                let after_bar = if share > 0.0 { x + w + GAP / 2.0 } else { x };
                let text = series.text(index);
                layer.add(value_font.text(&text, (after_bar, y + 34.0), Anchor::Start));
            }
            y += ROW_HEIGHT;
        }
        y
    }
}

fn colour_of(series: &Series) -> Token {
    if is_cost(series) { Token::Red } else { Token::Blue }
}

fn path(
    points: impl Iterator<Item = (f32, f32)>,
    fill: Option<Ink>,
    stroke: Option<Stroke>,
) -> Shape {
    let seg = |(index, (x, y))| if index == 0 { Seg::Move(x, y) } else { Seg::Line(x, y) };
    Shape::Path { segs: points.enumerate().map(seg).collect(), fill, stroke }
}
