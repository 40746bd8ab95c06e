//! What a topic on the steps kit supplies. Its structure implements five traits, and `Structure`
//! joins them. An operation records its steps in a `Story`, and a picture is drawn from a `Moment`
//! of that story.

use crate::{Moment, Story, World};
use draw::chart::Chart;
use draw::scene::{Scene, Subject};
use explainer::report::Claim;
use explainer::{
    ActionButton, Assignment, Diagram, KeyResult, LinkAction, Meta, OwnData, Part, Ranked, Readout,
    Related, RelatedLink, SettingRules, SettingsSchema, SharedInput, Strokes, Studies, TextAction,
    TextField, View, Workbench,
};
use sim::{Micros, SECOND};
use std::fmt::Debug;
use std::hash::Hash;

/// In `lib.rs`: what the explainer is about, and which optional features it has.
pub trait Structure: Simulation + Actions + Drawing + Readouts + Subjects {
    const META: Meta;
    /// Links to other explainers.
    const RELATED: &'static [Related] = &[];
    const DIAGRAM: Option<&'static dyn Diagram<World<Self>>> = None;
    const STROKES: Option<&'static dyn Strokes<World<Self>>> = None;
    const WORKBENCH: Option<&'static dyn Workbench<World<Self>>> = None;
    const STUDIES: Option<&'static dyn Studies<World<Self>>> = None;
    const SHARED_INPUT: Option<SharedInput> = None;

    /// The links to other explainers, if they depend on the state.
    fn related(&self) -> Vec<RelatedLink> {
        RelatedLink::links(Self::RELATED)
    }
}

/// A data structure with its settings and counters. The kit keeps a clone for each step, so large
/// parts are shared.
pub trait Simulation: Clone + Hash + 'static {
    type Settings: SettingRules;
    /// What the reader can do: the explainer's action.
    type Operation: LinkAction;
    /// What the picture must know about a step, such as the page that is read.
    type Detail: Clone + Hash;
    type Data: OwnData;

    fn new(settings: &Self::Settings, seed: u64, data: &Self::Data) -> Self;
    /// The caption before the first step: what there is, and a sentence about it.
    fn introduction(&self) -> (String, String);
    /// Does the next piece of what happens by itself, such as a batch of a workload. It is called
    /// whenever a story has ended. If it records no step, the structure is idle until the next
    /// operation.
    fn work(&mut self, _story: &mut Story<Self>) {}
    /// About how long `work` will go on from this state. The play bar needs it to find the end of
    /// the run.
    fn work_left(&self) -> Micros {
        0
    }
    /// Estimates the bytes that this state does not share with an earlier one. The default hashes
    /// all of it, which is too slow and too much for a large structure.
    fn bytes(&self, _earlier: &Self) -> usize {
        sim::estimated_bytes(self)
    }
}

/// In `actions`: what the reader can do.
pub trait Actions: Simulation {
    const TEXT_ACTIONS: &'static [TextAction] = &[];

    /// Performs an operation and records its steps, or says why it is impossible. A refused
    /// operation changes nothing.
    fn perform(
        &mut self,
        operation: &Self::Operation,
        story: &mut Story<Self>,
    ) -> Result<(), String>;
    /// The buttons. They are asked of the structure as it is after the playing story, on which an
    /// action would work.
    fn action_buttons(&self) -> Vec<ActionButton<Self::Operation>>;
    /// See `explainer::Actions::text_fields`.
    fn text_fields(&self) -> Vec<TextField> {
        Vec::new()
    }
    /// The latest moment for an operation.
    fn latest(_settings: &Self::Settings) -> Micros {
        3_600 * SECOND
    }
    /// See `explainer::Actions::replaces`.
    fn replaces(
        _action: &Self::Operation,
        _setting: <Self::Settings as SettingsSchema>::Setting,
    ) -> bool {
        false
    }
    /// See `explainer::Actions::present_values`.
    fn present_values(&self) -> Vec<Assignment> {
        Vec::new()
    }
}

/// In `picture`: the main picture.
pub trait Drawing: Simulation {
    /// What drawing keeps between frames, or `()`.
    type ViewCache: Default;
    const PARTS: &'static [Part] = &[];

    fn scene(moment: &Moment<Self>, view: &View, view_cache: &mut Self::ViewCache) -> Scene;
}

/// In `readouts`: the numbers, checks and charts beside the picture.
pub trait Readouts: Simulation {
    /// See `explainer::Readouts::RANKING`.
    const RANKING: &'static [Ranked] = &[];
    const CHECKS: &'static [Claim];

    fn readouts(moment: &Moment<Self>) -> Vec<Readout>;
    /// Override this if the ranking depends on the run.
    fn key_results(moment: &Moment<Self>) -> Vec<KeyResult> {
        explainer::summary::ranked(Self::RANKING, &Self::readouts(moment))
    }
    /// The claims in `CHECKS` that apply to this state. The others are not listed.
    fn checks(&self) -> &'static [Claim] {
        Self::CHECKS
    }
    fn charts(&self) -> Vec<Chart> {
        Vec::new()
    }
}

/// In `subjects`: names and descriptions of the objects in the picture.
pub trait Subjects: Simulation {
    /// The kinds of things in the picture, such as `page` for `page-3`.
    const KINDS: &'static [&'static str];

    /// The things that the reader can choose to follow, a few of each kind.
    fn followable(&self) -> Vec<Subject>;
    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo>;
    /// The picture in words, for screen readers.
    fn describe(moment: &Moment<Self>) -> String;
}

/// A thing in the picture, in words.
#[derive(Clone, Debug, PartialEq)]
pub struct SubjectInfo {
    pub name: String,
    pub state: String,
}
