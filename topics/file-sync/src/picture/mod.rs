//! The picture: one stage, with a sentence about what happens. Orange is what must be uploaded.

mod accounts;
mod devices;
pub mod hashes;
mod large;
mod pieces;
pub mod plan;
mod text;

use crate::run::{Run, State};
use crate::settings::Stage;
use draw::scene::Scene;
use explainer::{Part, View};
use sketch::{Area, Place, Size, Sketch, Text, Track};
use steps::{Drawing, Moment};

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

impl Drawing for Run {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(moment: &Moment<Run>, view: &View, _view_cache: &mut ()) -> Scene {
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
}

fn room_and_note(sketch: &Sketch) -> [Area; 2] {
    let lines = if sketch.size == Size::Phone { 2 } else { 1 };
    sketch.stage().rows(sketch.space.large, [Track::rest(), sketch.note_row(lines)])
}
