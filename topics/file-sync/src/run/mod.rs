//! The state of a run. Each module below is one picture, and records what the actions do to it,
//! step by step.

pub mod accounts;
pub mod devices;
pub mod large;
pub mod text;

use crate::import::Versions;
use crate::readouts::Invariant;
use crate::settings::{Action, Settings, Stage};
use accounts::Accounts;
use derive_where::derive_where;
use devices::Devices;
use explainer::Tone;
use large::Large;
use sim::Micros;
use steps::{Step, Story, Structure, Touch};
use text::Editor;

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Run {
    pub settings: Settings,
    pub state: State,
    /// The sentence under the picture.
    #[derive_where(skip)]
    pub note: String,
}

#[derive(Clone, Hash)]
pub enum State {
    Text(Editor),
    Devices(Box<Devices>),
    Large(Large),
    Accounts(Accounts),
}

impl Structure for Run {
    type Settings = Settings;
    type Operation = Action;
    type Detail = ();
    type Data = Versions;

    fn new(settings: &Settings, seed: u64, data: &Versions) -> Run {
        let (note, state) = match settings.stage {
            Stage::Text => (
                "Both versions are equal. Edit the new one.".into(),
                State::Text(Editor::new(settings)),
            ),
            Stage::Devices => (
                "Both devices have version 1.".into(),
                State::Devices(Devices::new(settings).into()),
            ),
            Stage::Accounts => (
                "Your file is in the chunk store.".into(),
                State::Accounts(Accounts::new(settings.scope)),
            ),
            Stage::Large | Stage::Sizes => {
                let large = Large::new(settings, seed, data);
                (large.conclusion.clone(), State::Large(large))
            }
        };
        Run { settings: settings.clone(), state, note }
    }

    fn introduction(&self) -> (String, String) {
        ("File sync".into(), self.note.clone())
    }

    fn bytes(&self, _earlier: &Run) -> usize {
        match self.state {
            // All steps share the results for a large file.
            State::Large(_) => size_of::<Run>() + self.note.len(),
            _ => size_of::<Run>() + sim::estimated_bytes(self),
        }
    }
}

/// Turns the states of a stage into the steps of a story.
pub struct Recorder<'a> {
    pub run: &'a mut Run,
    pub story: &'a mut Story<Run>,
}

impl Recorder<'_> {
    /// Records a step, whose sentence is both its caption and the note in the picture.
    fn say(&mut self, state: State, duration: Micros, head: &str, note: &str) {
        self.record(state, Step::new(Touch::Moved, ()).lasting(duration).saying(head, note));
    }

    /// Records a step that breaks a check.
    fn fail(&mut self, state: State, claim: Invariant, head: &str, note: &str) {
        self.story.violate(claim, note.into());
        self.record(state, Step::new(Touch::Moved, ()).saying(head, note).in_tone(Tone::Bad));
    }

    /// Records a step that keeps the note.
    fn show(&mut self, state: State, duration: Micros) {
        self.record(state, Step::new(Touch::Moved, ()).lasting(duration));
    }

    fn record(&mut self, state: State, step: Step<()>) {
        self.run.state = state;
        if let Some((_, note)) = &step.caption {
            self.run.note.clone_from(note);
        }
        self.story.record(self.run, step);
    }
}
