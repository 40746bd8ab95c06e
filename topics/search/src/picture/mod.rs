//! Draws the scene for what the engine is doing: showing its index, adding a document, searching,
//! scanning, or searching the shop. A document is drawn as a page, and a term's posting list (the
//! documents that contain it) as a string of beads.

mod board;
mod filing;
mod long_lists;
mod page;
mod results;
mod scanning;
mod shop;
mod walking;

pub use shop::Dragging;

use crate::engine::Focus;
use crate::{Settings, World};
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::Sketch;

/// Which optional parts are drawn.
#[derive(Clone, Copy)]
pub struct Shown {
    scores: bool,
    segments: bool,
    /// Only the lists of “heron” and “the”, a rare and a common term.
    pair: bool,
    /// A note that searches ask the index, and not the database.
    copy: bool,
    /// The words from which a term's postings were made.
    stems: bool,
}

explainer::parts! {
    pub enum Extra {
        Scores = Part::button("scores", "Scores and weights").shown_first(),
        Segments = Part::button("segments", "Database and segments").shown_first(),
        Pair = Part::button("pair", "Only “heron” and “the”"),
        Copy = Part::for_steps("copy"),
        Stems = Part::for_steps("stems"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let mut sketch = Sketch::new(view);
        let has = |part| view.parts.has(part);
        let shown = Shown {
            scores: has(Extra::Scores),
            segments: has(Extra::Segments),
            pair: has(Extra::Pair),
            copy: has(Extra::Copy),
            stems: has(Extra::Stems),
        };
        match &moment.after.focus {
            Focus::Shop(lookup) => shop::draw(
                &mut sketch,
                &moment.after.settings,
                lookup.as_ref(),
                view.drag,
                moment.motion(),
            ),
            Focus::Scan(scan) => scanning::draw(&mut sketch, moment.after, scan),
            Focus::Index => filing::draw_index(&mut sketch, moment, shown),
            Focus::Document(document, stage) => {
                filing::draw_document(&mut sketch, moment, *document, *stage, shown)
            }
            Focus::Search { search, reads, is_done } => {
                walking::draw(&mut sketch, moment, search, *reads, *is_done, shown)
            }
        }
        sketch.finish()
    }
}
