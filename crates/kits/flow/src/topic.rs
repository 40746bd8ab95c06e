//! What a topic on the flow kit supplies for its simulation.

use crate::{Act, HasTraffic, Outcome, Request, System, Timer};
use explainer::{Import, LinkAction, OwnData, SettingRules};
use sim::Micros;
use std::hash::Hash;

/// What happens to a request. Each value holds the state of one simulated variant (lane).
pub trait Topic: Clone + Hash + 'static {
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
    /// The formats that the reader can paste.
    const IMPORTS: &'static [Import] = &[crate::TIMES];
    /// The display terms for a server and a request.
    const NOUNS: (&'static str, &'static str) = ("Server", "request");
    /// Whether the requests go to stations. If not, the readouts about stations are not shown.
    const HAS_STATIONS: bool = true;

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
    /// The name and current value of the metric that `System::levels` and the chart `level` follow.
    fn level(&self, system: &System) -> (&'static str, f64) {
        ("waiting", system.queued() as f64)
    }
    /// What sets this lane apart, such as its policy.
    fn lane_name(&self) -> String;
}
