//! One picture for each scene.

pub mod deploy;
pub mod lanes;
pub mod relay;
pub mod server;
mod signs;
pub mod tabs;

use crate::model::Ms;
use crate::world::{self, World};
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::sizes::CARD_CORNER;
use sketch::{Area, Em, Place, Sketch, Style, Text, Track};

/// The width of the longest note, in a scene whose notes are one short sentence.
const SHORT_NOTE: Em = Em(26.0);

explainer::parts! {
    pub enum Extra {
        Memory = Part::button("memory", "Memory").shown_first(),
        Waits = Part::button("waits", "Waits").shown_first(),
        Tries = Part::button("tries", "Attempts").shown_first(),
        EndAtSse = Part::for_steps("end-at-sse"),
        Zoom = Part::for_steps("zoom"),
        HideLongPolling = Part::for_steps("hide-long-polling"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        self.stage.draw(&mut sketch, view, world::moment(at));
        sketch.finish()
    }
}

/// The band for the note, and the rest of the picture. The band has two lines if the longest note
/// needs them.
fn note_and_stage(sketch: &Sketch, one_line_width: Em) -> [Area; 2] {
    let page = sketch.frame().padded(sketch.space.medium, sketch.space.small);
    let lines = if page.w < one_line_width * sketch.em { 2 } else { 1 };
    page.rows(sketch.space.small, [sketch.note_row(lines), Track::rest()])
}

/// Writes a note that points at nothing.
fn write_note(sketch: &mut Sketch, band: Area, words: &str) {
    sketch.label(Text::note(words), Place::left_in(band));
}

/// How far a moment is between two others, from 0 to 1.
fn progress(now: Ms, from: Ms, to: Ms) -> f32 {
    draw::motion::between(now.into(), from.into(), to.into())
}

fn draw_panel(sketch: &mut Sketch, area: Area) {
    sketch.rect(area, CARD_CORNER * sketch.em, Style::filled(Token::Wash));
}
