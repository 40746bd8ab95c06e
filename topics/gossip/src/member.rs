//! A node's message and timer handlers for each failure detection method.

use crate::model::heartbeats::{Counters, Table};
use crate::model::swim::{Effects, Kind, Member, Options, Packet, Version};
use crate::model::{Change, State, choose};
use crate::record::Report;
use crate::settings::{Method, Settings};
use crate::trace::{OBSERVER, Sighting};
use crate::{Context, Rules};
use cluster::{NodeId, Nodes};
use sim::{MS, Micros, SECOND};

pub const MONITOR: NodeId = 0;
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
    Heartbeat(u16),
    Request(usize),
    Answer(usize),
}

#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Timer {
    Period,
    Ping,
    /// The timeout for a suspected node. Including the start time makes each timer distinct, so
    /// that a second failed probe does not reset the first timer.
    Suspicion(NodeId, Version, Micros),
    ContactDead,
}

impl Node {
    /// Whether this node's next message carries its rumour.
    pub fn repeats_rumour(&self, settings: &Settings) -> bool {
        settings.method != Method::Swim || self.rumour_sent < settings.retransmissions
    }

    pub fn new(settings: &Settings, id: NodeId) -> Node {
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
        let phase = Micros::from(context.random.below(SECOND as u32));
        context.set(Timer::Period, phase);
        if !context.settings.reconnect_interval.is_zero() {
            context.set(Timer::ContactDead, phase + context.settings.reconnect_interval.micros());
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
                    context.report(Report::Seen(Sighting::Ack(from, probe)));
                }
                swim(context, Some(from), |member, effects| member.receive(from, packet, effects));
            }
            (Body::Counters(list), Detector::Heartbeats(table)) => {
                table.merge(&list, method == Method::Monitor, &mut changes)
            }
            (Body::Heartbeat(counter), Detector::Heartbeats(table)) => {
                table.merge_counter(from, counter, &mut changes);
                if method == Method::Counters
                    || (method == Method::Monitor && context.id == MONITOR)
                {
                    let list = Body::Counters(table.alive());
                    send(context, from, list);
                }
            }
            (Body::Request(number), _) => send(context, from, Body::Answer(number)),
            (Body::Answer(number), _) => context.report(Report::Answered(number, from)),
            _ => {}
        }
        if context.id == OBSERVER && method != Method::Swim {
            context.report(Report::Seen(Sighting::Counters));
        }
        report_changes(context, changes, Some(from));
    }

    fn timer(context: &mut Context, timer: Timer) {
        match timer {
            Timer::Period if context.settings.method == Method::Swim => {
                context.set(Timer::Ping, PING_TIMEOUT);
                if let Some((id, version)) = swim(context, None, Member::next_period) {
                    context.report(Report::Seen(Sighting::ProbeFailed(id)));
                    let suspicion = Timer::Suspicion(id, version, context.monotonic());
                    context.set(suspicion, context.settings.suspicion_time.micros());
                }
                // Set last, so that a suspicion that ends with this period fires first, and the
                // next ping has its verdict.
                context.set(Timer::Period, SECOND);
            }
            Timer::Period => beat(context),
            Timer::Ping => {
                if let Some(target) = swim(context, None, Member::probe_indirectly) {
                    context.report(Report::AskedForHelp(target));
                }
            }
            Timer::Suspicion(id, version, _) => {
                swim(context, None, |member, effects| member.end_suspicion(id, version, effects))
            }
            Timer::ContactDead => {
                context.set(Timer::ContactDead, context.settings.reconnect_interval.micros());
                let is_dead = |id| id != context.id && !context.node.state(id).is_listed();
                // A node has the addresses of all founders, and of the later members that are dead
                // on its list.
                let founders = context.settings.founders();
                let is_known =
                    |id| usize::from(id) < founders || context.node.state(id) == State::Dead;
                let last_known =
                    (0..context.node.list_length() as NodeId).rfind(|id| is_known(*id));
                let count = last_known.map_or(0, |last| usize::from(last) + 1).max(founders);
                for to in choose(count, 1, context.random, &|id| is_dead(id) && is_known(id)) {
                    contact(context, to);
                }
            }
        }
    }
}

pub fn send(context: &mut Context, to: NodeId, body: Body) {
    let is_fresh = context.node.repeats_rumour(context.settings);
    context.node.rumour_sent += 1;
    let sighting = match &body {
        Body::Swim(packet) => Some(Sighting::Packet(to, packet.kind)),
        Body::Request(_) | Body::Answer(_) => Some(Sighting::RequestOrAnswer(to)),
        Body::Counters(_) | Body::Heartbeat(_) => None,
    };
    if let Some(sighting) = sighting {
        context.report(Report::Seen(sighting));
    }
    context.send(to, Message { body, rumour: if is_fresh { context.node.rumour } else { 0 } });
}

pub fn hear_rumour(context: &mut Context, rumour: u32, teller: Option<NodeId>) {
    if rumour > context.node.rumour {
        context.node.rumour = rumour;
        context.node.rumour_sent = 0;
        context.report(Report::Rumour(rumour, teller));
    }
}

fn report_changes(context: &mut Context, changes: Vec<Change>, sender: Option<NodeId>) {
    for change in changes {
        context.report(Report::Changed(change, sender));
    }
}

/// Runs `what` on the node's SWIM state, then sends the resulting packets and reports membership
/// changes. Does nothing if the node does not use SWIM. `sender` is the node whose message is being
/// handled.
fn swim<T: Default>(
    context: &mut Context,
    sender: Option<NodeId>,
    what: impl FnOnce(&mut Member, &mut Effects) -> T,
) -> T {
    let Detector::Swim(member) = &mut context.node.detector else { return T::default() };
    let mut effects = Effects { random: context.random, packets: Vec::new(), changes: Vec::new() };
    let was_idle = member.is_idle;
    let result = what(member, &mut effects);
    let Effects { packets, changes, .. } = effects;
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
fn beat(context: &mut Context) {
    context.set(Timer::Period, SECOND);
    let id = context.id;
    let settings = context.settings;
    let method = context.settings.method;
    let mut changes = Vec::new();
    let seconds = (context.time_of_day() / SECOND) as u16;
    let Detector::Heartbeats(table) = &mut context.node.detector else { return };
    let heartbeat = Body::Heartbeat(table.beat(seconds + 2));
    let count = table.counters.len();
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
