//! Plots the hash of each four-byte window above the text. The text is cut wherever a hash is below
//! the threshold, a dashed line that the reader can drag.

use super::text::Layout;
use crate::model::cuts::{HASH_VALUES, WINDOW, window_hash};
use crate::run::{Run, State};
use crate::settings::{Action, MAX_THRESHOLD, Setting, Settings};
use draw::scene::Token;
use explainer::{Drawn, Gesture, SettingRules, Strokes, View};
use sim::Micros;
use sketch::sizes::{MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text};
use steps::World;

/// How near to the line a press takes hold of it.
const REACH_PX: f32 = 14.0;
const GRIP_WIDTH: Em = Em(2.0);

fn y_of(plot: Area, hash: f32) -> f32 {
    plot.bottom() - plot.h * hash / HASH_VALUES as f32
}

fn line_at(plot: Area, y: f32) -> u32 {
    (((plot.bottom() - y) / plot.h * HASH_VALUES as f32).round() as u32)
        .clamp(1, MAX_THRESHOLD as u32)
}

/// `seen` is the text as far as the window has come. Returns the top of a cut’s dot.
pub fn draw(
    sketch: &mut Sketch,
    layout: &Layout,
    seen: &[u8],
    cut_line: u32,
    view: &View,
) -> Option<Point> {
    let plot = layout.plot;
    // While the reader drags the line, the picture shows where it is held.
    let held = view.drag.map_or(cut_line, |drag| line_at(plot, drag.to.1));
    // The line lies between the highest hash that cuts and the lowest that does not.
    let low = plot.bottom_part(plot.bottom() - y_of(plot, held as f32 - 0.5));
    sketch.rect(low, 0.0, Style::filled(Token::Wash));
    sketch.line(low.top_left(), low.top_right(), Style::line(Token::Ink, THIN).dashed());
    let hashes: Vec<_> = (WINDOW..)
        .zip(seen.windows(WINDOW))
        .map(|(end, window)| {
            let hash = window_hash(window);
            (hash, Point::new(layout.x(end), y_of(plot, hash as f32)))
        })
        .collect();
    for (_, point) in &hashes {
        sketch.line(
            *point,
            Point::new(point.x, low.y.max(point.y)),
            Style::line(Token::Line, THICK),
        );
        sketch.circle(*point, THICK, Style::filled(Token::Soft));
    }

    for (_, point) in hashes.iter().filter(|(hash, _)| *hash < held) {
        sketch.line_behind_labels(
            *point,
            Point::new(point.x, layout.new.y),
            Style::line(Token::Blue, THICK),
        );
        sketch.circle(*point, MARK_ARM * sketch.em, Style::filled(Token::Blue));
    }

    let name = format!("threshold: {held}");
    let cut = hashes
        .iter()
        .rfind(|(hash, _)| *hash < held)
        .map(|(_, point)| point.up(MARK_ARM * sketch.em + THIN));
    if layout.gutter.is_empty() {
        sketch.label(
            Text::soft("hash"),
            Place::aligned_in(plot, 0.0, 0.0).or(Place::above(plot.top_left())),
        );
        sketch.label(Text::soft("cut"), Place::starting_at(low.top_left().up(sketch.space.large)));
        return cut;
    }

    let grip =
        Area::around(low.top_left().right(sketch.em), GRIP_WIDTH * sketch.em, sketch.space.medium);
    sketch.rect(grip, grip.h / 2.0, Style::filled(Token::Card).outlined(Token::Ink, MEDIUM));
    sketch.label(Text::name(&name).small(), Place::at(Point::new(layout.gutter.middle().x, low.y)));
    let title = Text::name("hash").over(Text::soft("of window").optional());
    let range = Text::soft(&format!("0 to {}", HASH_VALUES - 1)).optional();
    sketch.label(title.over(range), Place::aligned_in(layout.gutter.in_row(plot), 0.5, 0.1));
    cut
}

pub struct DraggedLine;

fn plot_of(run: &Run, view: &View) -> Option<Area> {
    let State::Text(editor) = &run.state else { return None };
    let sketch = Sketch::new(view);
    let plot = Layout::new(&sketch, view, run.settings.method, editor).plot;
    (run.settings.matters(Setting::CutLine) && !plot.is_empty()).then_some(plot)
}

impl Strokes<World<Run>> for DraggedLine {
    fn gesture(
        &self,
        world: &World<Run>,
        _at: Micros,
        view: &View,
        (_, y): (f32, f32),
    ) -> Option<Gesture> {
        let line = y_of(plot_of(world.shown(), view)?, world.shown().settings.cut_line as f32);
        ((y - line).abs() <= REACH_PX).then_some(Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World<Run>,
        _at: Micros,
        view: &View,
        _from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let plot = plot_of(world.shown(), view).ok_or("")?;
        Ok(Drawn::Set(vec![Setting::CutLine.to(line_at(plot, to.1))]))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        if settings.matters(Setting::CutLine) { "Drag the threshold up or down." } else { "" }
    }
}
