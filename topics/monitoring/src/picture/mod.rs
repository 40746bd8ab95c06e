//! The pictures. Each has a heading, its mechanism, and a note.

mod alerts;
mod buckets;
mod budget;
mod counter;
mod handles;
mod labels;
mod levels;
mod times;
mod traces;

use crate::experiment::Experiment;
use crate::settings::{Settings, Show};
use crate::subjects::SubjectKind;
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::words::capitalised;
use explainer::{Drawing, Part, View};
use handles::Handle;
pub use handles::Handles;
use sim::Micros;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, Track};

const NOTE_GAP: Em = Em(1.2);

explainer::parts! {
    pub enum Extra {
        Tier = Part::button("tier", "The tier").shown_first(),
        Business = Part::button("business", "The business").shown_first(),
        Window = Part::button("window", "The window").shown_first(),
        P99 = Part::button("p99", "The p99").shown_first(),
        Alert = Part::button("alert", "The alert").shown_first(),
        Increase = Part::button("increase", "The increase"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut picture = Picture::of(self, at, view);
        picture.draw_drag();
        picture.sketch.finish()
    }
}

struct Picture<'a> {
    sketch: Sketch,
    settings: &'a Settings,
    view: &'a View,
    /// How much of the experiment has played, from 0 to 1.
    progress: f32,
    is_done: bool,
    handles: Vec<Handle>,
    /// Where the note’s line ends.
    target: Option<Point>,
    /// The note’s words, if they are not the world’s summary.
    remark: Option<String>,
}

impl<'a> Picture<'a> {
    fn of(world: &'a World, at: Micros, view: &'a View) -> Picture<'a> {
        let sketch = Sketch::new(view);
        let settings = &world.settings;
        let note = sketch.note_row(if matches!(sketch.size, Size::Desk) { 1 } else { 2 });
        let [body, note] = sketch.stage().rows(NOTE_GAP * sketch.em, [Track::rest(), note]);
        let mut picture = Picture {
            sketch,
            settings,
            view,
            progress: world.progress(at),
            is_done: world.is_done,
            handles: Vec::new(),
            target: None,
            remark: None,
        };
        match &*world.experiment {
            Experiment::Levels(minutes) => picture.draw_levels(body, minutes),
            Experiment::Counter(counter, series) => picture.draw_counter(body, counter, series),
            Experiment::Pasted(histogram) => picture.draw_pasted_histogram(body, histogram),
            Experiment::Labels => picture.draw_labels(body),
            Experiment::Alerts(watches) => picture.draw_alerts(body, watches),
            Experiment::Budget(fault, watch) => picture.draw_budget(body, fault, watch),
            Experiment::Requests(timed) => match settings.show {
                Show::Times => picture.draw_times(body, timed),
                Show::Hosts => picture.draw_hosts(body, timed),
                Show::Trace => picture.draw_trace(body, timed),
                Show::Signals => picture.draw_signals(body, timed),
                Show::Sampling => picture.draw_sampling(body, timed),
                _ => picture.draw_buckets(body, timed),
            },
        }

        let shows_result = match settings.show {
            Show::Counter => picture.has(Extra::Window),
            Show::Buckets | Show::Sketch => picture.has(Extra::P99),
            _ => true,
        };
        let words = if shows_result { world.summary() } else { world.introduction().into() };
        match picture.target {
            Some(target) if world.is_done => picture.sketch.note(
                note,
                Text::note(picture.remark.as_ref().unwrap_or(&words)),
                target,
            ),
            _ => picture.sketch.label(Text::note(&words), Place::inside(note)),
        }
        picture
    }

    fn has(&self, part: Extra) -> bool {
        self.view.parts.has(part)
    }

    /// How many of `all` have happened by now.
    fn so_far(&self, all: u32) -> u32 {
        (all as f32 * self.progress) as u32
    }

    fn line_height(&self) -> f32 {
        LINE_HEIGHT * self.sketch.em
    }

    /// Returns the room below the heading.
    fn heading(&mut self, area: Area, name: &str, detail: &str) -> Area {
        let (row, rest) = area.split_top(self.line_height());
        self.sketch
            .label(Text::name(name).then(Text::soft(detail).optional()), Place::left_in(row));
        rest
    }

    /// Lets the reader select and follow what is in an area.
    fn selectable(&mut self, area: Area, kind: SubjectKind) {
        self.sketch.hit_area(area, kind.subject(1), &capitalised(kind.key()));
    }

    fn baseline(&mut self, area: Area) {
        self.sketch.line(
            area.bottom_left(),
            area.bottom_right(),
            Style::line(Token::Soft, HAIRLINE),
        );
    }

    /// Writes a text in a row, as near to `x` as the row allows.
    fn label_in_row(&mut self, text: Text, row: Area, x: f32) {
        let half = self.sketch.width_of(&text) / 2.0;
        self.sketch.label(
            text,
            Place::at(Point::new(x.min(row.right() - half).max(row.x + half), row.middle().y)),
        );
    }

    fn bell(&mut self, middle: Point, size: f32, colour: Token) {
        let at = |x, y| Area::around(middle, size, size).point(x, y);
        let left = Path::at(at(0.05, 0.76)).bend_to(at(0.2, 0.6), at(0.2, 0.38));
        let body = left
            .curve_to(at(0.2, -0.08), at(0.8, -0.08), at(0.8, 0.38))
            .bend_to(at(0.8, 0.6), at(0.95, 0.76));
        self.sketch.path(&body.close(), Style::filled(colour));
        self.sketch.circle(at(0.5, 0.9), size / 10.0, Style::filled(colour));
    }
}

/// The part of an area between two shares of its width.
fn slice(area: Area, from: f32, to: f32) -> Area {
    Area::between(area.point(from, 0.0), area.point(to, 1.0))
}
