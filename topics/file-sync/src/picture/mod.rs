//! The picture: one stage, with a sentence about what happens. Orange is what must be uploaded.

mod accounts;
mod devices;
pub mod hashes;
mod large;
mod pieces;
pub mod plan;
mod text;

use crate::World;
use crate::run::State;
use crate::settings::{Settings, Stage};
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::{Area, Place, Size, Sketch, Text, Track};

explainer::parts! {
    pub enum Extra {
        Letters = Part::button("letters", "A letter under each byte").shown_first(),
        Store = Part::button("store", "Chunk store").shown_first(),
        Requirements = blueprint::REQUIREMENTS,
        Estimate = blueprint::ESTIMATE,
        Map = blueprint::MAP,
        Cutting = Part::for_steps("cutting"),
        Matching = Part::for_steps("matching"),
        NoDevices = Part::for_steps("no-devices"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let mut sketch = Sketch::new(view);
        let run = moment.after;
        let motion = moment.motion();
        let [room, note] = room_and_note(&sketch);
        match &run.state {
            State::Text(editor) => {
                text::draw(&mut sketch, editor, moment, view);
                return sketch.finish();
            }
            State::Devices(all) => {
                if let Some((words, target)) = devices::draw(&mut sketch, room, all, motion, view) {
                    sketch.note(note, Text::note(words), target);
                    return sketch.finish();
                }
            }
            State::Large(file) if run.settings.stage == Stage::Sizes => {
                large::draw_sizes(&mut sketch, room, file, run.settings.large_chunk)
            }
            State::Large(file) if file.is_waiting => large::draw_waiting(&mut sketch, room, file),
            State::Large(file) => {
                let is_growing = match &moment.before.state {
                    State::Large(before) => before.shown < file.shown,
                    _ => false,
                };
                large::draw_uploads(&mut sketch, room, file, if is_growing { motion } else { 1.0 });
            }
            State::Accounts(both) => accounts::draw(&mut sketch, room, both),
        }
        sketch.label(Text::note(&run.note), Place::inside(note));
        sketch.finish()
    }

    /// The second picture may move while the structure rests.
    fn still_until(&self, at: Micros) -> Micros {
        at
    }
}

fn room_and_note(sketch: &Sketch) -> [Area; 2] {
    let lines = if sketch.size == Size::Phone { 2 } else { 1 };
    sketch.stage().rows(sketch.space.large, [Track::rest(), sketch.note_row(lines)])
}
