//! What a topic on the flow kit supplies. The state of one lane implements five traits, and `Topic`
//! joins them.

use crate::{Act, HasTraffic, Outcome, Request, SubjectInfo, System, Timer, World};
use draw::scene::Scene;
use explainer::report::Claim;
use explainer::{
    ActionButton, Assignment, Import, LinkAction, Meta, OwnData, Part, Ranked, Readout, Related,
    SettingRules, SettingsSchema, Study, View,
};
use sim::Micros;
use std::hash::Hash;

/// In `lib.rs`: what the explainer is about.
pub trait Topic: Simulation + Actions + Drawing + Readouts + Subjects {
    const META: Meta;
    /// Explainers to link to, in addition to the other request-flow explainers.
    const RELATED: &'static [Related] = &[];
    /// The formats that the reader can paste.
    const IMPORTS: &'static [Import] = &[crate::TIMES];
}

/// What happens to a request. Each value holds the state of one simulated variant (lane).
pub trait Simulation: Clone + Hash + 'static {
    /// The topic's settings plus the traffic settings. Define this type with `flow::settings!`.
    type Settings: SettingRules + HasTraffic + Hash;
    /// The topic's user actions plus the shared actions. Define this type with `flow::actions!`.
    type Action: Act + LinkAction;
    /// What the topic keeps of a pasted configuration, besides settings. It is `()` if it keeps
    /// nothing.
    type Setup: OwnData;
    /// The timers that the topic passes to `System::set_timer`. `flow::timers!` defines such a
    /// type.
    type Timer: Timer;

    /// Returns the settings of each variant (lane) to simulate. The list must not be empty.
    fn lanes(settings: &Self::Settings) -> Vec<Self::Settings>;
    /// Creates the servers and logs the run's opening caption.
    fn new(settings: Self::Settings, setup: &Self::Setup, system: &mut System) -> Self;
    /// Called when a client sends a request or a retry. The implementation must complete it with
    /// `System::answer`, now or later.
    fn arrive(&mut self, system: &mut System, request: Request);
    /// Called when a server has finished, refused or dropped a request.
    fn served(&mut self, system: &mut System, _station: usize, request: Request, outcome: Outcome) {
        system.answer(request, outcome);
    }
    /// The delay before the client retries a failed attempt, or `None` to give up.
    fn retry_after(
        &mut self,
        _system: &mut System,
        _request: &Request,
        _outcome: Outcome,
    ) -> Option<Micros> {
        None
    }
    /// Called when a timer from `System::set_timer` expires.
    fn timer(&mut self, system: &mut System, timer: Self::Timer, request: Request);
    /// Called every 100 ms of simulated time.
    fn tick(&mut self, _system: &mut System) {}
}

/// In `actions`: what the reader can do.
pub trait Actions: Simulation {
    /// The server whose fault buttons are shown even when no server is selected.
    const FEATURED_SERVER: Option<usize> = None;

    /// Applies a topic-specific action, or returns the reason why it is impossible. Also called for
    /// `Common` actions, after they have been applied.
    fn act(&mut self, system: &mut System, action: &Self::Action) -> Result<(), String>;
    fn action_buttons(&self, system: &System) -> Vec<ActionButton<Self::Action>>;
    /// See `explainer::Actions::replaces`.
    fn replaces(
        _action: &Self::Action,
        _setting: <Self::Settings as SettingsSchema>::Setting,
    ) -> bool {
        false
    }
    /// See `explainer::Actions::present_values`.
    fn present_values(&self, _system: &System) -> Vec<Assignment> {
        Vec::new()
    }
}

/// In `picture`: the main picture.
pub trait Drawing: Simulation {
    /// The optional parts of the picture.
    const PARTS: &'static [Part] = &[];

    /// Draws all lanes.
    fn scene(world: &World<Self>, view: &View) -> Scene;
}

/// In `readouts`: the numbers, checks and charts beside the picture.
pub trait Readouts: Simulation {
    /// See `explainer::Readouts::RANKING`.
    const RANKING: &'static [Ranked] = &[];
    /// The properties checked during a run. They apply only to the first simulated variant (lane).
    const CHECKS: &'static [Claim];
    /// Whether the requests go to stations. If not, the readouts about stations are not shown.
    const HAS_STATIONS: bool = true;

    /// The topic-specific readouts, which are listed before the shared readouts.
    fn readouts(&self, system: &System) -> Vec<Readout>;
    /// The name and current value of the metric that `System::levels` and the chart `level` follow.
    fn level(&self, system: &System) -> (&'static str, f64) {
        ("waiting", system.queued() as f64)
    }
    fn studies() -> Vec<Box<dyn Study>> {
        Vec::new()
    }
}

/// In `subjects`: names and descriptions of the objects in the picture.
pub trait Subjects: Simulation {
    /// The display terms for a server and a request.
    const NOUNS: (&'static str, &'static str) = ("Server", "request");
    /// The kinds of objects in the picture: those of `Place`, and any that the topic adds.
    const KINDS: &'static [&'static str] = crate::SubjectKind::KEYS;

    /// What the reader can point at and follow in this lane.
    fn subjects(&self, system: &System) -> Vec<SubjectInfo>;
    /// What sets this lane apart, such as its policy.
    fn lane_name(&self) -> String;
}
