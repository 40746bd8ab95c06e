//! The traits that a topic implements. A topic is one subject, such as Raft. All traits are
//! implemented on one type, the topic's *world*, which holds the whole state of its simulation.
//! `docs/adding-a-topic.md` is the tutorial.
//!
//! A *run* is one execution of the simulation, determined by settings, a seed and the user's
//! actions. A *figure* is a simulation that an author has embedded in an article or a website.
//!
//! A topic on a kit (`docs/kits.md`) gets its world and `Simulation` from the kit. Rust lets it
//! implement the other traits for that foreign type only if they name a type of its own crate, so
//! it writes `impl Drawing<Settings> for World`. That is the only purpose of the parameter `S`.

use crate::optional::{Calculator, Diagram, Strokes, Studies};
use crate::overlay::{NameGroup, Names};
use crate::rehearsal::Rehearsal;
use crate::{
    ActionButton, Assignment, Check, Event, KeyResult, LinkAction, Meta, OwnData, Part, Ranked,
    Readout, Related, RelatedLink, SettingRules, SettingsSchema, SharedInput, TextAction,
    TextField, View, Workbench,
};
use draw::chart::Chart;
use draw::scene::{Scene, Subject, Token};
use sim::Micros;
use std::hash::Hash;

/// A topic's metadata and its [optional features](crate::optional). Implement it in the topic's
/// `lib.rs`.
pub trait Explainer<S = <Self as Simulation>::Settings>:
    Simulation + Actions + Drawing + Readouts + Subjects
{
    const META: Meta;
    /// Links to other explainers.
    const RELATED: &'static [Related] = &[];
    /// A second picture, such as a sequence diagram.
    const DIAGRAM: Option<&'static dyn Diagram<Self>> = None;
    /// Drawing and dragging in the picture.
    const STROKES: Option<&'static dyn Strokes<Self>> = None;
    /// An editable text with a result for each line.
    const CALCULATOR: Option<&'static dyn Calculator<Self>> = None;
    /// A form with which the user builds something or answers questions.
    const WORKBENCH: Option<&'static dyn Workbench<Self>> = None;
    /// Charts that take longer than a frame to compute.
    const STUDIES: Option<&'static dyn Studies<Self>> = None;
    /// The input that a link can carry over to other topics, such as a pattern of traffic.
    const SHARED_INPUT: Option<SharedInput> = None;

    /// The links to other explainers. Override this if they depend on the simulation's state.
    fn related(&self) -> Vec<RelatedLink> {
        RelatedLink::links(Self::RELATED)
    }
}

/// A deterministic simulation. Implement it in the module `world`. The type must be cheap to clone,
/// because seeking in time uses clones as checkpoints.
pub trait Simulation: Clone + Hash + 'static {
    /// Define this type with `settings!`.
    type Settings: SettingRules;
    /// The actions that the user can take during a run, such as crashing a server.
    type Action: LinkAction;
    /// The data that the user can import from a real system, or `()`.
    type Data: OwnData;
    /// The latest time at which an action is allowed. The limit exists because simulating further
    /// could take minutes.
    const LATEST: Micros = sim::time::MAX;

    /// The world at time 0.
    fn new(settings: &Self::Settings, seed: u64, data: &Self::Data) -> Self;
    /// Like `new`, with the custom names that the author of a figure chose. Override this if the
    /// topic sets `Subjects::NAME_GROUPS` or `Subjects::SHOP_WORDS`.
    fn named(settings: &Self::Settings, seed: u64, data: &Self::Data, _names: &Names) -> Self {
        Self::new(settings, seed, data)
    }
    /// Simulates up to the time `to`. `advance(a); advance(b)` must have the same result as
    /// `advance(b)`.
    fn advance(&mut self, to: Micros);
    /// The time at which all pending work, such as messages in flight, will have finished. The run
    /// ends soon after this time, so include the timers that an action or a setting has started.
    fn settled(&self) -> Micros;
    /// The event log, oldest first. It must not be empty, because the page shows the latest event
    /// as the caption.
    fn events(&self) -> &[Event];
    /// The time at which playback stops after an action, for simulations that never become idle.
    /// `None` stops playback when all pending work ends.
    fn played_until(&self) -> Option<Micros> {
        None
    }
    /// Whether nothing will happen before the next action. By default, the picture of a resting
    /// world does not change.
    fn is_resting(&self) -> bool {
        false
    }
    /// Estimates the memory that this world does not share with an earlier checkpoint. The default
    /// counts the whole world. Override this if clones share large allocations, so that more
    /// checkpoints fit in the memory budget.
    fn bytes(&self, _earlier: &Self) -> usize {
        sim::estimated_bytes(self)
    }
}

/// Applies the user's actions and lists their buttons. Implement it in the module `actions`.
pub trait Actions<S = <Self as Simulation>::Settings>: Simulation {
    /// The actions whose argument the user types.
    const TEXT_ACTIONS: &'static [TextAction] = &[];

    /// Applies an action at the time `at`, up to which the world has been advanced, or returns the
    /// reason why it is impossible.
    fn act(&mut self, at: Micros, action: &Self::Action) -> Result<(), String>;
    /// The buttons for the actions that are currently possible.
    fn action_buttons(&self) -> Vec<ActionButton<Self::Action>>;
    /// The earliest time from `now` on at which the user could watch this action take effect, such
    /// as the end of an animation that would hide it. After a click, the page skips to that time.
    /// Actions that come from a link keep their times.
    fn ready_at(&self, now: Micros, _action: &Self::Action) -> Micros {
        now
    }
    /// Why this action should wait for what is under way, although `act` accepts it: the model would
    /// postpone it, or the picture would stop showing an unfinished request. A button beside an
    /// algorithm's rules is then disabled, because it never skips to `ready_at`.
    fn reason_to_wait(&self, _now: Micros, _action: &Self::Action) -> Option<String> {
        None
    }
    /// Whether an action overrides a setting, as adding a server overrides the number of servers.
    /// The opening demonstration skips such an action if the user has changed that setting. Return
    /// `false` for actions that only add load or inject faults.
    fn contradicts(
        _action: &Self::Action,
        _setting: <Self::Settings as SettingsSchema>::Setting,
    ) -> bool {
        false
    }
    /// Whether an action replaces a setting's value, so that the setting has no effect after it.
    /// Changing the setting then removes the action from the run.
    fn replaces(
        _action: &Self::Action,
        _setting: <Self::Settings as SettingsSchema>::Setting,
    ) -> bool {
        false
    }
    /// The present values of the settings that actions can change, such as the number of servers.
    /// The page shows a value that differs beside its setting.
    fn present_values(&self) -> Vec<Assignment> {
        Vec::new()
    }
    /// The text fields in which each keystroke is an action. Every change to their text must add an
    /// event to the log.
    fn text_fields(&self) -> Vec<TextField> {
        Vec::new()
    }
    /// `Simulation::LATEST` for these settings.
    fn latest(_settings: &Self::Settings) -> Micros {
        Self::LATEST
    }
}

/// Draws the main picture. Implement it in the module `picture`.
pub trait Drawing<S = <Self as Simulation>::Settings>: Simulation {
    /// Data that is cached between frames, or `()`. It must be possible to rebuild it from the
    /// world and the view.
    type ViewCache: Default;
    /// The picture's optional layers. Define an enum with `parts!`, and use its constant `PARTS`
    /// here.
    const PARTS: &'static [Part] = &[];

    /// Draws the frame for the time `at`, up to which the world has been advanced.
    fn scene(&self, at: Micros, view: &View, view_cache: &mut Self::ViewCache) -> Scene;
    /// The earliest time from `at` onwards at which the picture changes. The page paints less often
    /// until then.
    fn still_until(&self, at: Micros) -> Micros {
        if self.is_resting() { sim::time::MAX } else { at }
    }
}

/// The metrics, invariant checks and charts beside the picture. Implement it in the module
/// `readouts`.
pub trait Readouts<S = <Self as Simulation>::Settings>: Simulation {
    /// The readouts by which a whole run is judged, the most important first. They are read at the
    /// run's end, so rank totals and extremes, not the state of one moment. List both sides of a
    /// trade-off.
    const RANKING: &'static [Ranked] = &[];

    /// The current metrics, such as the hit ratio.
    fn readouts(&self) -> Vec<Readout>;
    /// The ranked readouts with their current values. Override this if the ranking depends on the
    /// run.
    fn key_results(&self) -> Vec<KeyResult> {
        crate::summary::ranked(Self::RANKING, &self.readouts())
    }
    /// The invariants that apply to this run, each with its verdict so far.
    fn checks(&self) -> Vec<Check> {
        Vec::new()
    }
    /// Explains why a check that has not failed cannot pass yet: “315 records are not processed
    /// yet.” The page lists such a check as pending.
    fn pending_reason(&self, _check: &Check) -> Option<String> {
        None
    }
    fn charts(&self) -> Vec<Chart> {
        Vec::new()
    }
    /// Describes the plan of a run whose settings are about a [change](crate::rehearsal), even if it
    /// has no step yet. It is read at the run's end.
    fn rehearsal(&self) -> Option<Rehearsal> {
        None
    }
}

/// Names and describes the objects in the picture, for tooltips, the event log and screen readers.
/// A [`Subject`] identifies one object, which the user can select and follow. Implement this trait
/// in the module `subjects`.
pub trait Subjects<S = <Self as Simulation>::Settings>: Simulation {
    /// The kinds of objects, such as `server` for `server-3`.
    const KINDS: &'static [&'static str];
    /// The groups of objects that the author of a figure can rename, such as `servers` for
    /// `names.servers=` in a URL.
    const NAME_GROUPS: &'static [&'static str] = &[];
    /// The words of the online shop example that must disappear when an author switches a figure
    /// from “Shop” to “Plain”. Leave this empty if the topic has no such switch.
    const SHOP_WORDS: &'static [&'static str] = &[];

    /// The groups in `NAME_GROUPS` that appear in the current picture.
    fn name_groups(&self) -> Vec<NameGroup> {
        Vec::new()
    }
    /// The objects that the page suggests following. Return a few of each kind.
    fn followable(&self) -> Vec<Subject>;
    /// An object's name and state, or `None` if the object does not exist. Implement either this,
    /// or `name` and `state`.
    fn subject_info(&self, _subject: Subject) -> Option<SubjectInfo> {
        None
    }
    /// An object's display name, or `None` if the object does not exist.
    fn name(&self, subject: Subject) -> Option<String> {
        Some(self.subject_info(subject)?.name)
    }
    /// A short description of an object's state. The log lists these descriptions as the object's
    /// history.
    fn state(&self, subject: Subject) -> Option<String> {
        Some(self.subject_info(subject)?.state)
    }
    /// A text alternative to the picture, for screen readers.
    fn describe(&self, at: Micros) -> String;
    /// Parses an object's identifier, such as `server-3`. A topic may use `check-2` for the cause
    /// of a failed check.
    fn subject(word: &str) -> Option<Subject> {
        Subject::read(word, Self::KINDS)
    }
    /// An object's colour, if it has one.
    fn ink(&self, _subject: Subject) -> Option<Token> {
        None
    }
    /// A sentence about the highlighted object, for screen readers.
    fn about(&self, subject: Subject) -> Option<String> {
        Some(format!("{}: {}.", self.name(subject)?, self.state(subject)?))
    }
}

/// An object in the picture, in words.
#[derive(Clone, Debug, PartialEq)]
pub struct SubjectInfo {
    pub name: String,
    pub state: String,
}
