//! What a topic on the cluster kit supplies for its simulation. A unit struct implements `Nodes`
//! for what happens inside a node, and `Protocol` for what happens around the nodes.

use crate::clock::Clock;
use crate::faults::{Act, Fault};
use crate::network::HasNetwork;
use crate::world::World;
use crate::{Label, NodeId, Status};
use explainer::{Import, LinkAction, OwnData, SettingRules};
use sim::random::Stream;
use sim::trace::{self, TurnGuard};
use sim::{MS, Micros};
use std::hash::Hash;
use std::marker::PhantomData;

/// What one node does. It sees only its own `Context`.
pub trait Nodes: Clone + Hash + 'static {
    /// The protocol's settings plus the network settings. Define this type with
    /// `cluster::settings!`.
    type Settings: SettingRules + HasNetwork + Hash;
    /// The local state of one node.
    type Node: Clone + Hash;
    type Message: Clone + Hash;
    type Timer: Copy + PartialEq + Hash;
    /// A notification that a node emits for `observe` to process.
    type Report;

    /// The number of nodes at the start.
    fn nodes(settings: &Self::Settings) -> usize;
    /// How much longer than usual a message takes between these two, because they are far apart.
    fn extra_delay(_settings: &Self::Settings, _from: NodeId, _to: NodeId) -> Micros {
        0
    }
    /// Creates a node's state at first start or on restart. `disk` is its state before the crash;
    /// read only the fields that the protocol persists.
    fn start(settings: &Self::Settings, id: NodeId, disk: Option<&Self::Node>) -> Self::Node;
    /// Called when a node starts running, so that it can set its first timers.
    fn begin(context: &mut Context<Self>);
    fn receive(context: &mut Context<Self>, from: NodeId, message: Self::Message);
    fn timer(context: &mut Context<Self>, timer: Self::Timer);
}

/// In `record`: what happens outside the nodes. It sees the whole `World`.
pub trait Protocol: Nodes {
    /// The protocol's user actions plus the shared faults. Define this type with
    /// `cluster::actions!`.
    type Action: Act + LinkAction;
    /// A scheduled event that belongs to no node, such as a client's next request.
    type Alarm: Clone + Hash;
    /// State kept outside the nodes: the clients' state, and the run's history for checks and
    /// statistics.
    type Record: Clone + Default + Hash;
    /// The maximum time that a run continues after the last action. Some clusters never become
    /// idle.
    const PATIENCE: Micros = 1_500 * MS;
    /// The protocol's term for a node, such as “server”.
    const NODE: &'static str;
    /// The formats that the reader can paste. An import sets up the run through `Imported::set`,
    /// and says that it has understood the paste with `data: Some(Box::new(()))`.
    const IMPORTS: &'static [Import] = &[];

    /// Logs the opening caption and schedules the first alarms. Called before any node runs.
    fn open(world: &mut World<Self>);
    fn alarm(world: &mut World<Self>, alarm: Self::Alarm);
    /// Called when a message reaches one of the two clients.
    fn client_receives(
        _world: &mut World<Self>,
        _client: usize,
        _from: NodeId,
        _message: Self::Message,
    ) {
    }
    /// Updates the event log, checks and statistics from a node's report. Unlike a node's handlers,
    /// this hook can access the whole `World`.
    fn observe(world: &mut World<Self>, id: NodeId, report: Self::Report);
    /// Called after a fault is injected or repaired.
    fn observe_fault(world: &mut World<Self>, fault: &Fault);
    /// Whether only routine work is left, such as heartbeats.
    fn is_calm(world: &World<Self>) -> bool;
    /// Override this if a setting can delay an action's consequence beyond `PATIENCE`.
    fn patience(_world: &World<Self>) -> Micros {
        Self::PATIENCE
    }

    fn label(message: &Self::Message) -> Label;
    fn status(world: &World<Self>, id: NodeId, node: &Self::Node) -> Status;
    /// What a client is doing, in a few words. `None`: the client is not drawn.
    fn client(_world: &World<Self>, _client: usize) -> Option<String> {
        None
    }
    /// The node whose details a large cluster shows by default, until the user selects another
    /// node.
    fn opened(_world: &World<Self>) -> NodeId {
        0
    }
}

/// The pasted data of a cluster explainer. It stores nothing, because the protocol's imports only
/// change settings.
#[derive(Clone)]
pub struct SettingsOnly<P>(PhantomData<P>);

impl<P> Default for SettingsOnly<P> {
    fn default() -> Self {
        SettingsOnly(PhantomData)
    }
}

impl<P: Protocol> OwnData for SettingsOnly<P> {
    const IMPORTS: &'static [Import] = P::IMPORTS;
}

/// The state and operations available to a node's message and timer handlers.
pub struct Context<'a, P: Nodes> {
    pub id: NodeId,
    pub settings: &'a P::Settings,
    pub node: &'a mut P::Node,
    pub random: &'a mut Stream,
    pub(super) now: Micros,
    pub(super) clock: Clock,
    pub(super) sent: Vec<(NodeId, P::Message)>,
    /// The timer changes requested by the handler: `Some(duration)` starts a timer, and `None`
    /// cancels it.
    pub(super) timers: Vec<(P::Timer, Option<Micros>)>,
    pub(super) reports: Vec<P::Report>,
}

impl<P: Nodes> Context<'_, P> {
    /// Records what the model reports, until the result is dropped, as one turn of this node.
    pub fn turn(&self) -> TurnGuard {
        let subject = crate::node(self.id);
        trace::turn(self.now, subject.kind, subject.id)
    }

    /// The time on the node's monotonic clock, which may run too fast or too slowly.
    pub fn monotonic(&self) -> Micros {
        self.clock.monotonic(self.now)
    }

    /// The node's wall-clock time, including drift and skew.
    pub fn time_of_day(&self) -> Micros {
        self.clock.time_of_day(self.now)
    }

    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.sent.push((to, message));
    }

    /// Starts or restarts a timer.
    pub fn set(&mut self, timer: P::Timer, after: Micros) {
        self.timers.push((timer, Some(after)));
    }

    pub fn stop(&mut self, timer: P::Timer) {
        self.timers.push((timer, None));
    }

    pub fn report(&mut self, report: P::Report) {
        self.reports.push(report);
    }
}
