//! Chooses among the three pictures (`windows`, `storage` and `workers`), and has the drawing
//! helpers that they share. In all three, a small mark is one view of a video.

mod dragging;
mod plot;
mod storage;
mod window_note;
mod windows;
mod workers;

pub use dragging::Dragging;

use crate::settings::Action;
use crate::subjects::name;
use crate::world::{Job, World};
use draw::scene::{Scene, Subject, Token};
use explainer::{ActionButton, Drawing, Part, View};
use sim::Micros;

use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track};

const BATCH_WIDTH: Em = Em(3.2);

explainer::parts! {
    pub enum Extra {
        Batch = Part::button("batch", "A batch job’s counts").shown_first(),
        First30Seconds = Part::for_steps("first-30-seconds"),
        HideCounts = Part::for_steps("hide-counts"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        match &self.job {
            Job::Windows(run) => windows::draw(&mut sketch, self, run, at, view),
            Job::Storage(storage) => storage::draw(&mut sketch, storage),
            Job::Workers(flow) => workers::draw(&mut sketch, self, flow, at, view),
        }
        sketch.finish()
    }
}

/// The optional column at the right, which shows what a batch job counts for comparison.
fn batch_column(sketch: &Sketch, view: &View) -> Track {
    Track::fixed(BATCH_WIDTH * sketch.em).only_if(view.parts.has(Extra::Batch))
}

/// A batch job's count, and whether the stream job agrees. `None`: it has no result yet.
fn draw_batch_count(sketch: &mut Sketch, cell: Area, count: u32, agrees: Option<bool>) {
    let (sign, ink) = match agrees {
        Some(true) => ("= ", Token::Ink),
        Some(false) => ("≠ ", Token::Red),
        None => ("", Token::Soft),
    };
    sketch
        .label(Text::name(&format!("{sign}{count}")).ink(ink).optional(), Place::at(cell.middle()));
}

/// A view. Its shape, like its colour, says to which window or video it belongs.
fn draw_mark(sketch: &mut Sketch, at: Point, radius: f32, identity: usize, style: Style) {
    const TRIANGLE: [(f32, f32); 3] = [(0.5, -0.1), (1.05, 0.9), (-0.05, 0.9)];
    const DIAMOND: [(f32, f32); 4] = [(0.5, -0.1), (1.1, 0.5), (0.5, 1.1), (-0.1, 0.5)];
    let area = Area::of_disc(at, radius);
    match identity % 4 {
        0 => sketch.circle(at, radius, style),
        1 => sketch.path(&Path::in_area(area, &TRIANGLE).close(), style),
        2 => sketch.rect(area.scaled(0.88), 1.0, style),
        _ => sketch.path(&Path::in_area(area, &DIAMOND).close(), style),
    }
}

fn hollow(colour: Token) -> Style {
    Style::filled(Token::Card).outlined(colour, sketch::sizes::THIN)
}

fn add_subject(sketch: &mut Sketch, area: Area, subject: Subject) {
    sketch.hit_area(area, subject, &name(subject));
}

/// Makes an area clickable, if there is an action for it.
fn add_handle(sketch: &mut Sketch, area: Area, button: Option<ActionButton<Action>>) {
    if let Some(button) = button {
        sketch.action_button(area, &button.label, &button.act);
    }
}

fn draw_note(sketch: &mut Sketch, band: Area, head: &str, rest: &str, target: Option<Point>) {
    let text = Text::note(&format!("{head}. {rest}")).or(&format!("{head}."));
    match target {
        Some(target) => sketch.note(band, text, target),
        None => sketch.label(text, Place::left_in(band)),
    }
}
