//! A simulated node: its state, and its handlers for messages and timers.
//!
//! Each node runs a failure detector from `model`, either SWIM or a table of heartbeat counters.
//! This file gives the detector its clock and its network, and reports what it does to `record`. A
//! *rumour* is a numbered piece of news that the user starts. Nodes piggyback it on the messages
//! that they send anyway.

use crate::model::heartbeats::{Counters, Table};
use crate::model::swim::{Effects, Kind, Member, Options, Packet, Version};
use crate::model::{Change, State, choose};
use crate::record::Report;
use crate::settings::{Method, Settings};
use crate::trace::{OBSERVER, Observation};
use crate::{Context, Rules};
use cluster::{NodeId, Nodes};
use sim::{MS, Micros, SECOND};

/// The node that acts as the central monitor, if that method is chosen.
pub const MONITOR: NodeId = 0;
/// How long SWIM waits for a direct ack before it asks other nodes to ping the target.
pub const PING_TIMEOUT: Micros = 300 * MS;

#[derive(Clone, Hash)]
pub enum Detector {
    Swim(Member),
    Heartbeats(Table),
}

#[derive(Clone, Hash)]
pub struct Node {
    pub detector: Detector,
    /// The sequence number of the latest rumour that this node has heard.
    pub rumour: u32,
    /// The number of messages that this node has sent since it heard its latest rumour.
    rumour_sent: u64,
}

#[derive(Clone, Hash)]
pub struct Message {
    pub body: Body,
    /// The sequence number of the rumour piggybacked on this message, or 0 for none.
    pub rumour: u32,
}

#[derive(Clone, Hash)]
pub enum Body {
    Swim(Packet),
    Counters(Counters),
    /// The sender's own heartbeat counter.
    Heartbeat(u16),
    /// A client's forwarded request, with its index in `Record::requests`.
    Request(usize),
    Answer(usize),
}

#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Timer {
    /// The next one-second protocol period begins.
    Period,
    /// The direct ping has timed out.
    Ping,
    /// The timeout for a suspected node. Including the start time makes each timer distinct, so
    /// that a second failed probe does not reset the first timer.
    Suspicion(NodeId, Version, Micros),
    /// It is time to contact a node that is considered dead, in case a partition has healed.
    ContactDead,
}

impl Node {
    /// Whether this node's next message carries its rumour.
    pub fn repeats_rumour(&self, settings: &Settings) -> bool {
        settings.method != Method::Swim || self.rumour_sent < settings.retransmissions
    }

    pub fn new(settings: &Settings, id: NodeId) -> Node {
        // The founders know each other. A node that joins later knows nobody.
        let known = if usize::from(id) < settings.founders() { settings.founders() } else { 0 };
        let detector = match settings.method {
            Method::Swim => {
                let options = Options {
                    indirect_probes: settings.indirect_probes,
                    sends: settings.retransmissions as u8,
                    rejoins: !settings.reconnect_interval.is_zero(),
                };
                Detector::Swim(Member::new(id, known, options))
            }
            Method::Counters | Method::Monitor | Method::AllToAll => {
                Detector::Heartbeats(Table::new(id, known, settings.heartbeat_timeout.0 as u8))
            }
        };
        Node { detector, rumour: 0, rumour_sent: 0 }
    }

    /// One more than the highest id that this node has heard of.
    fn list_length(&self) -> usize {
        match &self.detector {
            Detector::Swim(member) => member.versions.len(),
            Detector::Heartbeats(table) => table.counters.len(),
        }
    }

    /// What this node believes about node `of`.
    pub fn state(&self, of: NodeId) -> State {
        match &self.detector {
            Detector::Swim(member) => member.state(of),
            Detector::Heartbeats(table) => table.state(of),
        }
    }
}

impl Nodes for Rules {
    type Settings = Settings;
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Report = Report;

    fn nodes(settings: &Settings) -> usize {
        settings.founders()
    }

    fn start(settings: &Settings, id: NodeId, disk: Option<&Node>) -> Node {
        disk.cloned().unwrap_or_else(|| Node::new(settings, id))
    }

    fn begin(context: &mut Context) {
        // The nodes' periods are not synchronised.
        let phase = Micros::from(context.random.below(SECOND as u32));
        context.set(Timer::Period, phase);
        if !context.settings.reconnect_interval.is_zero() {
            context.set(Timer::ContactDead, phase + context.settings.reconnect_interval.micros());
        }
        if let Detector::Swim(member) = &context.node.detector {
            let _turn = context.turn();
            member.trace_variables();
        }
        // A restarted node derives its new SWIM identity from the wall clock.
        let hundredths = context.time_of_day().div_ceil(10 * MS) as u16;
        if hundredths > 0 {
            swim(context, None, |member, effects| member.take_new_identity(hundredths, effects));
        }
    }

    fn receive(context: &mut Context, from: NodeId, message: Message) {
        hear_rumour(context, message.rumour, Some(from));
        let method = context.settings.method;
        let mut changes = Vec::new();
        match (message.body, &mut context.node.detector) {
            (Body::Swim(packet), _) => {
                if let Kind::Ack(probe) = packet.kind
                    && probe.origin == context.id
                {
                    context.report(Report::Seen(Observation::Ack(from, probe)));
                }
                swim(context, Some(from), |member, effects| member.receive(from, packet, effects));
            }
            (Body::Counters(list), Detector::Heartbeats(table)) => {
                table.merge(&list, method == Method::Monitor, &mut changes)
            }
            (Body::Heartbeat(counter), Detector::Heartbeats(table)) => {
                table.merge_counter(from, counter, &mut changes);
                let is_monitor = method == Method::Monitor && context.id == MONITOR;
                if method == Method::Counters || is_monitor {
                    let list = Body::Counters(table.alive());
                    send(context, from, list);
                }
            }
            (Body::Request(number), _) => send(context, from, Body::Answer(number)),
            (Body::Answer(number), _) => context.report(Report::Answered(number, from)),
            _ => {}
        }

        if context.id == OBSERVER && method != Method::Swim {
            context.report(Report::Seen(Observation::Counters));
        }
        report_changes(context, changes, Some(from));
    }

    fn timer(context: &mut Context, timer: Timer) {
        match timer {
            Timer::Period => match context.settings.method {
                Method::Swim => start_swim_period(context),
                Method::Counters | Method::Monitor | Method::AllToAll => {
                    start_heartbeat_period(context)
                }
            },
            Timer::Ping => {
                if let Some(target) = swim(context, None, Member::probe_indirectly) {
                    context.report(Report::AskedForHelp(target));
                }
            }
            Timer::Suspicion(id, version, _) => {
                swim(context, None, |member, effects| member.end_suspicion(id, version, effects))
            }
            Timer::ContactDead => contact_random_dead_node(context),
        }
    }
}

/// Suspects the previous probe's target if it has not answered, and pings the next one.
fn start_swim_period(context: &mut Context) {
    context.set(Timer::Ping, PING_TIMEOUT);
    if let Some((id, version)) = swim(context, None, Member::next_period) {
        context.report(Report::Seen(Observation::ProbeFailed(id)));
        let suspicion = Timer::Suspicion(id, version, context.monotonic());
        context.set(suspicion, context.settings.suspicion_time.micros());
    }
    // Set last, so that a suspicion that ends with this period fires first, and the next ping
    // carries its verdict.
    context.set(Timer::Period, SECOND);
}

fn contact_random_dead_node(context: &mut Context) {
    context.set(Timer::ContactDead, context.settings.reconnect_interval.micros());

    // A node has the addresses of all founders, and of the later members that are dead on its list.
    let founders = context.settings.founders();
    let has_address = |id| usize::from(id) < founders || context.node.state(id) == State::Dead;
    let last_address = (0..context.node.list_length() as NodeId).rfind(|id| has_address(*id));
    let id_count = last_address.map_or(0, |last| usize::from(last) + 1).max(founders);

    let is_dead = |id| id != context.id && !context.node.state(id).is_listed();
    for to in choose(id_count, 1, context.random, &|id| is_dead(id) && has_address(id)) {
        contact(context, to);
    }
}

/// Sends a message, with the node's rumour piggybacked if the node still repeats it.
pub fn send(context: &mut Context, to: NodeId, body: Body) {
    let is_fresh = context.node.repeats_rumour(context.settings);
    context.node.rumour_sent += 1;

    let observation = match &body {
        Body::Swim(packet) => Some(Observation::Packet(to, packet.kind)),
        Body::Request(_) | Body::Answer(_) => Some(Observation::RequestOrAnswer(to)),
        Body::Counters(_) | Body::Heartbeat(_) => None,
    };
    if let Some(observation) = observation {
        context.report(Report::Seen(observation));
    }
    let rumour = if is_fresh { context.node.rumour } else { 0 };
    context.send(to, Message { body, rumour });
}

/// Adopts `rumour` if it is newer than the node's own. `informant` is `None` where it starts.
pub fn hear_rumour(context: &mut Context, rumour: u32, informant: Option<NodeId>) {
    if rumour > context.node.rumour {
        context.node.rumour = rumour;
        context.node.rumour_sent = 0;
        context.report(Report::Rumour(rumour, informant));
    }
}

fn report_changes(context: &mut Context, changes: Vec<Change>, sender: Option<NodeId>) {
    for change in changes {
        context.report(Report::Changed(change, sender));
    }
}

/// Runs `what` on the node's SWIM state, then sends the resulting packets and reports membership
/// changes. That is one turn of the trace. Does nothing if the node does not use SWIM. `sender` is
/// the node whose message is being handled.
fn swim<T: Default>(
    context: &mut Context,
    sender: Option<NodeId>,
    what: impl FnOnce(&mut Member, &mut Effects) -> T,
) -> T {
    let _turn = context.turn();
    let Detector::Swim(member) = &mut context.node.detector else { return T::default() };
    let mut effects = Effects { random: context.random, packets: Vec::new(), changes: Vec::new() };
    let was_idle = member.is_idle;
    let result = what(member, &mut effects);
    let Effects { packets, changes, .. } = effects;
    member.trace_variables();

    if was_idle && !member.is_idle {
        // The member has joined or rejoined, so its periodic timers start now.
        context.set(Timer::Period, SECOND);
        if !context.settings.reconnect_interval.is_zero() {
            context.set(Timer::ContactDead, context.settings.reconnect_interval.micros());
        }
    }
    for (to, packet) in packets {
        send(context, to, Body::Swim(packet));
    }
    report_changes(context, changes, sender);
    result
}

/// Announces this node to node `to` with a join message or a heartbeat.
pub fn contact(context: &mut Context, to: NodeId) {
    match &context.node.detector {
        Detector::Swim(_) => {
            swim(context, None, |member, effects| member.send(to, Kind::Join, effects))
        }
        Detector::Heartbeats(table) => {
            send(context, to, Body::Heartbeat(table.counters[usize::from(context.id)]))
        }
    }
}

/// Runs one round of heartbeat-based failure detection: checks for timeouts and sends heartbeats.
fn start_heartbeat_period(context: &mut Context) {
    context.set(Timer::Period, SECOND);
    let id = context.id;
    let settings = context.settings;
    let method = context.settings.method;
    let mut changes = Vec::new();
    let seconds = (context.time_of_day() / SECOND) as u16;
    let Detector::Heartbeats(table) = &mut context.node.detector else { return };

    // The counter follows the clock, so that it still rises after a restart. It starts above 1,
    // which is every counter's initial value.
    let heartbeat = Body::Heartbeat(table.beat(seconds + 2));
    let count = table.counters.len();

    // With a central monitor, only the monitor times nodes out.
    if method != Method::Monitor || id == MONITOR {
        table.age(settings.remember_dead_for.0 as u8, &mut changes);
    }

    let is_alive = |other| other != id && table.state(other) == State::Alive;
    let (receivers, body) = match method {
        Method::Counters => (
            choose(count, settings.partners, context.random, &is_alive),
            Body::Counters(table.alive()),
        ),
        Method::Monitor => (vec![MONITOR], heartbeat),
        Method::AllToAll | Method::Swim => ((0..count as NodeId).collect(), heartbeat),
    };
    for to in receivers.into_iter().filter(|to| *to != id) {
        send(context, to, body.clone());
    }
    report_changes(context, changes, None);
}
