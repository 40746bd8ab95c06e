//! Makes the world of any `Structure` an `Explainer`, which is the interface through which the page
//! runs, draws and describes a topic. Most methods only forward to the structure: to `shown`, its
//! state in the picture, or to `latest`, its state once the animation has ended.
//!
//! A call such as `self.advance(to)` goes to the
//! method of `World` itself, because Rust prefers that to the method of a trait.

use crate::{Structure, World};
use draw::chart::Chart;
use draw::scene::{Scene, Subject};
use explainer::{
    ActionButton, Assignment, Check, Diagram, Event, Explainer, KeyResult, Meta, Part, Ranked,
    Readout, RelatedLink, SettingsSchema, SharedInput, Strokes, Studies, TextAction, TextField,
    View, Workbench,
};
use sim::Micros;

impl<S: Structure> Explainer for World<S> {
    const META: Meta = S::META;
    const DIAGRAM: Option<&'static dyn Diagram<Self>> = S::DIAGRAM;
    const STROKES: Option<&'static dyn Strokes<Self>> = S::STROKES;
    const WORKBENCH: Option<&'static dyn Workbench<Self>> = S::WORKBENCH;
    const STUDIES: Option<&'static dyn Studies<Self>> = S::STUDIES;
    const SHARED_INPUT: Option<SharedInput> = S::SHARED_INPUT;

    fn related(&self) -> Vec<RelatedLink> {
        self.shown().related()
    }
}

impl<S: Structure> explainer::Simulation for World<S> {
    type Settings = S::Settings;
    type Action = S::Operation;
    type Data = S::Data;

    fn new(settings: &S::Settings, seed: u64, data: &S::Data) -> World<S> {
        World::new(S::new(settings, seed, data))
    }
    fn advance(&mut self, to: Micros) {
        self.advance(to);
    }
    fn settled(&self) -> Micros {
        self.settled()
    }
    fn events(&self) -> &[Event] {
        &self.events
    }
    fn bytes(&self, earlier: &World<S>) -> usize {
        self.bytes(earlier)
    }
}

impl<S: Structure> explainer::Actions for World<S> {
    const TEXT_ACTIONS: &'static [TextAction] = S::TEXT_ACTIONS;

    fn act(&mut self, _at: Micros, operation: &S::Operation) -> Result<(), String> {
        self.perform(operation)
    }
    fn action_buttons(&self) -> Vec<ActionButton<Self::Action>> {
        self.latest().action_buttons()
    }
    fn text_fields(&self) -> Vec<TextField> {
        self.latest().text_fields()
    }
    fn latest(settings: &S::Settings) -> Micros {
        S::latest(settings)
    }
    fn replaces(action: &S::Operation, setting: <S::Settings as SettingsSchema>::Setting) -> bool {
        S::replaces(action, setting)
    }
    fn present_values(&self) -> Vec<Assignment> {
        self.shown().present_values()
    }
}

impl<S: Structure> explainer::Drawing for World<S> {
    type ViewCache = S::ViewCache;
    const PARTS: &'static [Part] = S::PARTS;

    fn scene(&self, _at: Micros, view: &View, view_cache: &mut S::ViewCache) -> Scene {
        S::scene(&self.moment(), view, view_cache)
    }
    fn still_until(&self, at: Micros) -> Micros {
        // A second picture may move while the structure rests.
        if self.is_resting() && S::DIAGRAM.is_none() { sim::time::MAX } else { at }
    }
}

impl<S: Structure> explainer::Readouts for World<S> {
    const RANKING: &'static [Ranked] = S::RANKING;

    fn readouts(&self) -> Vec<Readout> {
        S::readouts(&self.moment())
    }
    fn key_results(&self) -> Vec<KeyResult> {
        S::key_results(&self.moment())
    }
    fn checks(&self) -> Vec<Check> {
        self.violations.checks(self.shown().checks())
    }
    fn charts(&self) -> Vec<Chart> {
        self.shown().charts()
    }
}

impl<S: Structure> explainer::Subjects for World<S> {
    const KINDS: &'static [&'static str] = S::KINDS;

    fn followable(&self) -> Vec<Subject> {
        self.shown().followable()
    }
    fn name(&self, subject: Subject) -> Option<String> {
        self.shown().subject_info(subject).map(|info| info.name)
    }
    fn state(&self, subject: Subject) -> Option<String> {
        self.shown().subject_info(subject).map(|info| info.state)
    }
    fn describe(&self, _at: Micros) -> String {
        S::describe(&self.moment())
    }
}
