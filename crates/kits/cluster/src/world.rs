//! The simulation state of a cluster: nodes, messages in flight, and scheduled events.

use crate::clock::Clock;
use crate::network::{Connection, Flight, HasNetwork, Network};
use crate::protocol::{Context, SettingsOnly};
use crate::{Act, CLIENTS, Label, MOST_LETTERED, NodeId, Nodes, Protocol, id_of, name, node};
use derive_where::derive_where;
use explainer::report::{Claim, Violations};
use explainer::words::capitalised;
use explainer::{Event, Explainer, Simulation, Tone};
use sim::random::{Stream, stream};
use sim::{Micros, Queue};
use std::rc::Rc;

/// How long the picture's note mentions an event, in seconds of playback at the usual pace.
const NEWS_SECONDS: Micros = 2;

/// A simulated machine: the node's protocol state and the faults affecting it.
#[derive(Clone, Hash)]
pub(super) struct Host<P: Nodes> {
    pub node: P::Node,
    pub is_up: bool,
    /// The time at which the node's pause ends, or 0 if it is not paused.
    pub paused_until: Micros,
    pub clock: Clock,
    pub timers: Vec<Running<P::Timer>>,
    random: Stream,
}

/// A timer that has been started.
#[derive(Clone, Hash)]
pub(super) struct Running<T> {
    pub timer: T,
    pub from: Micros,
    pub until: Micros,
    /// A generation number that distinguishes a restarted timer from its earlier instances.
    number: u32,
}

/// A message with its payload. `number` identifies the corresponding `Flight`.
#[derive(Clone, Hash)]
struct Envelope<M> {
    number: u32,
    from: NodeId,
    to: NodeId,
    message: M,
}

/// A scheduled event.
#[derive(Clone, Hash)]
enum Due<P: Protocol> {
    Arrive(Box<Envelope<P::Message>>),
    /// A node, and the `Running::number` of its timer.
    Timer(NodeId, u32),
    Alarm(P::Alarm),
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct World<P: Protocol> {
    pub settings: Rc<P::Settings>,
    pub network: Network,
    /// The protocol's state outside the nodes.
    pub record: P::Record,
    pub violations: Violations,
    pub now: Micros,
    pub(super) hosts: Vec<Rc<Host<P>>>,
    pub(super) events: Rc<Vec<Event>>,
    seed: u64,
    last_action: Micros,
    /// The index of the first event that the latest action has logged.
    #[derive_where(skip)]
    action_event: Option<usize>,
    queue: Queue<Due<P>>,
    next_timer: u32,
}

impl<P: Protocol> Simulation for World<P> {
    type Settings = P::Settings;
    type Action = P::Action;
    type Data = SettingsOnly<P>;

    fn new(settings: &P::Settings, seed: u64, _data: &SettingsOnly<P>) -> World<P> {
        World::build(settings, seed)
    }

    fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.queue.pop(to) {
            self.now = at;
            match due {
                Due::Arrive(envelope) => self.arrive(envelope),
                Due::Timer(id, number) => self.fire(id, number),
                Due::Alarm(alarm) => P::alarm(self, alarm),
            }
        }
        self.now = to;
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    fn bytes(&self, earlier: &World<P>) -> usize {
        let changed =
            self.hosts.iter().zip(&earlier.hosts).filter(|(now, then)| !Rc::ptr_eq(now, then));
        let hosts: usize = changed.map(|(host, _)| sim::estimated_bytes(host)).sum();
        let events = if Rc::ptr_eq(&self.events, &earlier.events) {
            0
        } else {
            sim::estimated_bytes(&self.events)
        };
        hosts + events + sim::estimated_bytes(&(&self.network, &self.record, &self.queue))
    }

    /// The time at which all currently pending work ends, ignoring background traffic such as
    /// heartbeats.
    fn settled(&self) -> Micros {
        let matters = |due: &Due<P>| match due {
            Due::Arrive(envelope) => !P::label(&envelope.message).is_routine(),
            Due::Timer(..) => false,
            Due::Alarm(_) => true,
        };
        let busy =
            self.queue.iter().filter(|(_, due)| matters(due)).map(|(at, _)| at).max().unwrap_or(0);
        let paused = self.hosts.iter().map(|host| host.paused_until).max().unwrap_or(0);
        // Until the cluster is calm, the run goes on at least to its next event.
        let restless = if self.network.is_whole() && P::is_calm(self) {
            0
        } else {
            self.queue.next_at().unwrap_or(0)
        };
        busy.max(paused)
            .max(restless)
            .max(self.last_action)
            .min(self.last_action + P::patience(self))
    }
}

impl<P: Protocol> World<P>
where
    Self: Explainer,
{
    /// Whether the picture's note should still mention something that happened at this moment.
    pub fn is_news(&self, at: Micros) -> bool {
        self.now < at + NEWS_SECONDS * Self::META.pace
    }

    /// The event that the latest action has logged, while it is recent (`is_news`).
    pub fn fresh_action(&self) -> Option<&Event> {
        self.events.get(self.action_event?).filter(|event| self.is_news(event.at))
    }
}

impl<P: Protocol> World<P> {
    pub fn build(settings: &P::Settings, seed: u64) -> World<P> {
        let mut world = World {
            settings: Rc::new(settings.clone()),
            network: Network::new(settings.network(), seed),
            record: P::Record::default(),
            violations: Violations::default(),
            now: 0,
            hosts: Vec::new(),
            events: Rc::default(),
            seed,
            last_action: 0,
            action_event: None,
            queue: Queue::default(),
            next_timer: 0,
        };
        for _ in 0..P::nodes(settings) {
            world.add_host();
        }
        P::open(&mut world);
        for id in 0..world.count() as NodeId {
            world.run(id, P::begin);
        }
        world
    }

    fn add_host(&mut self) {
        let node = P::start(&self.settings, self.count() as NodeId, None);
        let random = stream(self.seed, &format!("node {}", self.count() + 1));
        let host = Host {
            node,
            is_up: true,
            paused_until: 0,
            clock: Clock::RIGHT,
            timers: Vec::new(),
            random,
        };
        self.hosts.push(Rc::new(host));
        self.network.connections.push(Connection::SOUND);
    }

    /// Starts one more node.
    pub fn add_node(&mut self) -> NodeId {
        let id = self.count() as NodeId;
        self.add_host();
        self.run(id, P::begin);
        id
    }

    /// The number of nodes, up or down.
    pub fn count(&self) -> usize {
        self.hosts.len()
    }

    pub fn node(&self, id: NodeId) -> Option<&P::Node> {
        Some(&self.hosts.get(usize::from(id))?.node)
    }

    pub fn is_up(&self, id: NodeId) -> bool {
        self.hosts.get(usize::from(id)).is_some_and(|host| host.is_up)
    }

    /// All nodes, up or down, with their ids.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &P::Node)> {
        (0..).zip(&self.hosts).map(|(id, host)| (id, &host.node))
    }

    /// All nodes that are up, with their ids.
    pub fn running(&self) -> impl Iterator<Item = (NodeId, &P::Node)> {
        self.nodes().filter(|(id, _)| self.is_up(*id))
    }

    /// Converts a 1-based node number to a `NodeId`. Fails with an explanation if the node is not
    /// running.
    pub fn running_id(&self, number: u32) -> Result<NodeId, String> {
        let id = id_of(number, self.count())?;
        if self.is_up(id) {
            Ok(id)
        } else {
            Err(format!("{} is down; restart it first", self.name(id)))
        }
    }

    pub fn name(&self, id: NodeId) -> String {
        name(id, self.count())
    }

    /// Formats a node's or client's name as a Markdown-style link, for the message of a failed
    /// check.
    pub fn link(&self, id: NodeId) -> String {
        format!("[{}]({})", self.name(id), node(id).word())
    }

    /// Adds an event to the log shown to the user. `about` is the node or client concerned.
    pub fn log_event(&mut self, tone: Tone, about: Option<NodeId>, head: &str, text: &str) {
        let event = Event {
            at: self.now,
            head: head.into(),
            text: text.into(),
            tone,
            subject: about.map(node),
        };
        Rc::make_mut(&mut self.events).push(event);
    }

    /// Logs an event about node or client `id`, with a headline such as “Server A {does}.”
    pub fn log_node_event(&mut self, tone: Tone, id: NodeId, does: &str, text: &str) {
        self.log_event(tone, Some(id), &format!("{} {does}.", self.title(id)), text);
    }

    /// The name at the beginning of a sentence: “Server A”, because “A” alone reads as an article.
    pub fn title(&self, id: NodeId) -> String {
        let is_lettered_node = usize::from(id) < self.count() && self.count() <= MOST_LETTERED;
        if is_lettered_node {
            format!("{} {}", capitalised(P::NODE), self.name(id))
        } else {
            self.name(id)
        }
    }

    /// The node that an event is about.
    pub fn node_in(&self, event: &Event) -> Option<NodeId> {
        self.node_of(event.subject?).map(|(id, _)| id)
    }

    /// A node's running timers: each with the moments at which it was started and will fire.
    pub fn timers(&self, id: NodeId) -> impl Iterator<Item = (P::Timer, Micros, Micros)> {
        let running = self.hosts.get(usize::from(id)).into_iter().flat_map(|host| &host.timers);
        running.map(|running| (running.timer, running.from, running.until))
    }

    /// The moment at which a node's pause ends, while it is paused.
    pub fn paused_until(&self, id: NodeId) -> Option<Micros> {
        Some(self.hosts.get(usize::from(id))?.paused_until).filter(|until| *until > self.now)
    }

    /// A node's wall-clock time, including drift and skew.
    pub fn time_of_day(&self, id: NodeId) -> Micros {
        self.hosts.get(usize::from(id)).map_or(self.now, |host| host.clock.time_of_day(self.now))
    }

    /// The time on a node's monotonic clock, which may run too fast or too slowly.
    pub fn monotonic(&self, id: NodeId) -> Micros {
        self.hosts.get(usize::from(id)).map_or(self.now, |host| host.clock.monotonic(self.now))
    }

    /// The messages that are on their way, or were within the last `span`.
    pub fn recent_flights(&self, span: Micros) -> Vec<Flight> {
        self.network.flights(self.now.saturating_sub(span), self.now)
    }

    /// Records that a check has failed now.
    pub fn violate(&mut self, claim: impl Into<Claim>, why: String) {
        self.violations.add(claim, self.now, why);
    }

    /// For `Actions::act`. It injects a fault, and leaves any other action to `perform`.
    pub fn apply(
        &mut self,
        action: &P::Action,
        perform: impl FnOnce(&mut Self, &P::Action) -> Result<(), String>,
    ) -> Result<(), String> {
        let next_event = self.events.len();
        match action.fault() {
            Some(fault) => {
                self.inject_fault(&fault)?;
                P::observe_fault(self, &fault);
            }
            None => perform(self, action)?,
        }
        self.last_action = self.now;
        self.action_event = (next_event < self.events.len()).then_some(next_event);
        Ok(())
    }

    /// Runs the closure `handler` as a handler on node `id`, then sends the messages that it
    /// queued.
    pub fn run(&mut self, id: NodeId, handler: impl FnOnce(&mut Context<P>)) {
        // Passing a `dyn` closure avoids monomorphising `run_dyn` for each caller.
        let mut handler = Some(handler);
        self.run_dyn(id, &mut |context| {
            if let Some(handler) = handler.take() {
                handler(context);
            }
        });
    }

    fn run_dyn(&mut self, id: NodeId, handler: &mut dyn FnMut(&mut Context<P>)) {
        let Some(host) = self.hosts.get_mut(usize::from(id)).map(Rc::make_mut) else { return };
        let mut context = Context {
            id,
            settings: &*self.settings,
            node: &mut host.node,
            random: &mut host.random,
            now: self.now,
            clock: host.clock,
            sent: Vec::new(),
            timers: Vec::new(),
            reports: Vec::new(),
        };
        handler(&mut context);

        // Carry out what the handler has asked for.
        let Context { sent, timers, reports, .. } = context;
        for (timer, after) in timers {
            host.timers.retain(|running| running.timer != timer);
            let Some(after) = after else { continue };
            let until = self.now + host.clock.true_duration(after).max(1);
            let number = self.next_timer;
            self.next_timer = number.wrapping_add(1);
            host.timers.push(Running { timer, from: self.now, until, number });
            self.queue.schedule(until, Due::Timer(id, number));
        }
        for (to, message) in sent {
            self.send(id, to, message);
        }
        for report in reports {
            P::observe(self, id, report);
        }
    }

    /// Sends a message through the network. Sender and receiver are nodes or `CLIENTS`.
    pub fn send(&mut self, from: NodeId, to: NodeId, message: P::Message) {
        let extra_delay = P::extra_delay(&self.settings, from, to);
        let Flight { number, arrives, lost, .. } =
            self.network.send(self.now, from, to, extra_delay, P::label(&message));
        if lost.is_none() {
            self.queue
                .schedule(arrives, Due::Arrive(Box::new(Envelope { number, from, to, message })));
        }
    }

    /// Records a message for display only. The caller handles delivery, so network faults do not
    /// affect it.
    pub fn draw_message(&mut self, from: NodeId, to: NodeId, takes: Micros, label: Label) {
        let sent = self.now;
        self.network.record(Flight {
            number: 0,
            from,
            to,
            sent,
            arrives: sent + takes,
            lost: None,
            label,
        });
    }

    /// Schedules a call to `Protocol::alarm` in `after` microseconds.
    pub fn set_alarm(&mut self, after: Micros, alarm: P::Alarm) {
        self.queue.schedule(self.now + after, Due::Alarm(alarm));
    }

    fn arrive(&mut self, envelope: Box<Envelope<P::Message>>) {
        let Envelope { number, from, to, .. } = *envelope;
        if self.network.flight(number).is_some_and(|flight| flight.lost.is_some()) {
            return;
        }
        match self.hosts.get(usize::from(to)) {
            None if CLIENTS.contains(&to) => {
                P::client_receives(self, usize::from(to - CLIENTS[0]), from, envelope.message)
            }
            Some(host) if host.paused_until > self.now => {
                self.queue.schedule(host.paused_until, Due::Arrive(envelope))
            }
            Some(host) if host.is_up => {
                self.run(to, |context| P::receive(context, from, envelope.message))
            }
            _ => self.network.lose(number, self.now),
        }
    }

    fn fire(&mut self, id: NodeId, number: u32) {
        let Some(host) = self.hosts.get_mut(usize::from(id)) else { return };
        let Some(place) = host.timers.iter().position(|running| running.number == number) else {
            return;
        };
        if host.paused_until > self.now {
            return self.queue.schedule(host.paused_until, Due::Timer(id, number));
        }
        let timer = Rc::make_mut(host).timers.remove(place).timer;
        self.run(id, |context| P::timer(context, timer));
    }

    /// The host of node `id`, which must exist.
    pub(super) fn host_mut(&mut self, id: NodeId) -> &mut Host<P> {
        Rc::make_mut(&mut self.hosts[usize::from(id)])
    }

    pub(super) fn take_down(&mut self, id: NodeId) {
        let host = self.host_mut(id);
        host.is_up = false;
        host.paused_until = 0;
        host.timers.clear();
    }

    pub(super) fn bring_up(&mut self, id: NodeId, with_disk: bool) {
        let disk = if with_disk { self.node(id) } else { None };
        let node = P::start(&self.settings, id, disk);
        let host = self.host_mut(id);
        host.node = node;
        host.is_up = true;
        self.run(id, P::begin);
    }

    /// Marks in-flight messages as lost if their link is now cut.
    pub(super) fn lose_cut_messages(&mut self) {
        for (_, due) in self.queue.iter() {
            if let Due::Arrive(envelope) = due
                && self.network.is_cut(envelope.from, envelope.to)
                && let Some(flight) = self.network.flight(envelope.number)
                && flight.arrives > self.now
                && flight.lost.is_none()
            {
                self.network.lose(envelope.number, self.now);
            }
        }
    }
}
