//! Runs the model one event at a time, and notes what a real cluster must be put through to follow
//! it: the queries, the faults, and the delay of each message. It finds them by comparing the world
//! before and after each event.
//!
//! Each message gets a *cause*, such as “query 3”, by which the recorder matches it with the
//! message that Cassandra sends.

use super::{Event, Operation, Script, Statement, Transit, level_name, outcomes};
use crate::protocol::Due;
use crate::types::*;
use crate::world::World;
use explainer::{Actions, Simulation};
use link::{Link, call};
use sim::Micros;

const MOST_EVENTS: usize = 20_000;

/// A message that the model has sent.
enum Sent {
    /// It can still be held up or lost, so it is looked up by its index when the run is over.
    ForOperation {
        op: OpId,
        index: usize,
    },
    InBackground {
        cause: String,
        message: Message,
    },
}

#[derive(Default)]
struct Trace {
    events: Vec<(Micros, Event)>,
    sent: Vec<Sent>,
    operations: Vec<(OpId, Operation)>,
    /// How many of the model's scheduled events have been processed.
    steps: usize,
}

/// Runs a link's actions in a new world, and then on until it is idle. Returns the parts of the
/// script that do not follow from the settings alone.
pub fn run(world: &mut World, link: &Link) -> Result<Script, String> {
    let mut actions = link.actions.clone();
    actions.sort_by_key(|(at, _)| *at);

    let mut trace = Trace::default();
    for (at, action) in actions {
        while trace.step(world, at)? {}
        let before = world.clone();
        world.act(at, &call::read(&action)?)?;
        trace.note_changes(at, &before, world, None);
    }
    while trace.step(world, world.settled())? {}

    Ok(trace.into_script(world))
}

impl Trace {
    fn into_script(self, world: &World) -> Script {
        let as_transit = |sent: Sent| match sent {
            Sent::ForOperation { op, index } => {
                transit(world, cause_of_query(op), world.op(op)?.messages.get(index)?)
            }
            Sent::InBackground { cause, message } => transit(world, cause, &message),
        };
        let with_requests = |(id, operation)| {
            Some(Operation { requests: outcomes::requests(world.op(id)?), ..operation })
        };
        Script {
            events: self.events,
            transits: self.sent.into_iter().filter_map(as_transit).collect(),
            operations: self.operations.into_iter().filter_map(with_requests).collect(),
            state: outcomes::state(world),
            ..Script::default()
        }
    }

    /// Processes the model's next event, if one is due by the time `until`. Returns whether one
    /// was.
    fn step(&mut self, world: &mut World, until: Micros) -> Result<bool, String> {
        let Some((at, due)) = world.queue.pop(until) else { return Ok(false) };
        self.steps += 1;
        if self.steps > MOST_EVENTS {
            return Err(format!(
                "do: the run has more than {MOST_EVENTS} events; write fewer or earlier actions"
            ));
        }

        let before = world.clone();
        world.process(at, due.clone());

        let mut arrived = None;
        match due {
            Due::Heartbeat { node, peer } => {
                self.events.push((at, Event::Heartbeat { node, peer }))
            }
            Due::ArriveInBackground(id, _) => {
                arrived = Some(id);
                self.note_background_arrival(at, world, id);
            }
            _ => {}
        }
        self.note_changes(at, &before, world, arrived);
        Ok(true)
    }

    fn note_background_arrival(&mut self, at: Micros, world: &World, id: u32) {
        let Some(message) = world.background_message(id) else { return };
        let Some((sender, receiver)) = message.nodes() else { return };
        if message.lost.is_some() {
            return;
        }

        match message.kind {
            MessageKind::Merkle => {
                for key in world.shared_keys(sender, receiver) {
                    self.events.push((at, Event::Repair { key, nodes: vec![sender, receiver] }));
                }
            }
            // The model merges a key's hints, but Cassandra may have written another one, for an
            // older value, during the delivery. It must deliver that when the model has none left.
            MessageKind::ReplayAck if !has_hints_for(world, receiver, sender) => {
                let cause = cause_of_hints(id);
                self.events.push((at, Event::SendHints { cause, node: receiver, peer: sender }));
            }
            _ => {}
        }
    }

    /// `arrived` is the background message that has caused the changes, if one has.
    fn note_changes(&mut self, at: Micros, before: &World, after: &World, arrived: Option<u32>) {
        self.note_faults(at, before, after);
        self.note_days(at, before, after);
        for op in &after.ops {
            self.note_operation(at, before, op);
        }

        for id in before.next_background_id()..after.next_background_id() {
            let Some(message) = after.background_message(id) else { continue };
            // A reply shares the cause of the message that it answers.
            let cause = cause_of_hints(arrived.unwrap_or(id));
            if message.kind == MessageKind::Replay
                && let Some((node, peer)) = message.nodes()
            {
                self.events.push((at, Event::SendHints { cause: cause.clone(), node, peer }));
            }
            self.sent.push(Sent::InBackground { cause, message: message.clone() });
        }
    }

    fn note_faults(&mut self, at: Micros, before: &World, after: &World) {
        let wiped_at = |world: &World, id| world.node(id).and_then(|node| node.wiped_at);
        for node in after.node_ids() {
            if wiped_at(before, node) != wiped_at(after, node) {
                self.events.push((at, Event::Wipe { node }));
            }
        }

        if before.nodes_down() != after.nodes_down() || before.partition != after.partition {
            let down = members(after.nodes_down()).collect();
            let pairs = after.node_ids().flat_map(|a| after.node_ids().map(move |b| (a, b)));
            let cut = pairs.filter(|(a, b)| after.partition.separates(*a, *b)).collect();
            self.events.push((at, Event::Faults { down, cut }));
        }
    }

    fn note_days(&mut self, at: Micros, before: &World, after: &World) {
        if after.agenda.is_between_days() && !before.agenda.is_between_days() {
            self.events.push((at, Event::EndDay));
        }
        if after.calendar.today == before.calendar.today {
            return;
        }

        self.events.push((at, Event::BeginDay));
        let repair_day = after.setup.settings.next_repair_day(before.calendar.today);
        if repair_day == Some(after.calendar.today) {
            for key in after.keys() {
                self.events.push((at, Event::Repair { key, nodes: after.replicas(key).into() }));
            }
        }
    }

    /// Notes an operation's new messages, its arrival at the coordinator, and its outcome.
    fn note_operation(&mut self, at: Micros, before: &World, op: &Op) {
        let earlier = before.op(op.id);

        let earlier_message_count = earlier.map_or(0, |earlier| earlier.messages.len());
        for index in earlier_message_count..op.messages.len() {
            self.sent.push(Sent::ForOperation { op: op.id, index });
        }

        let was_just_received = op.received != earlier.and_then(|earlier| earlier.received);
        if was_just_received {
            self.note_query(at, before, op);
        }

        let was_just_decided = op.decided != earlier.and_then(|earlier| earlier.decided);
        if was_just_decided
            && let Some((_, operation)) = self.operations.iter_mut().find(|(id, _)| *id == op.id)
        {
            operation.outcome = outcomes::outcome(op);
        }
    }

    fn note_query(&mut self, at: Micros, before: &World, op: &Op) {
        let node = op.coordinator;
        let timestamp = before.local_time(node, at);
        let (statement, summary) = match op.kind {
            OpKind::Read => (Statement::Read, "read".into()),
            OpKind::Write if before.is_delete(op.value) => {
                (Statement::Delete { timestamp }, "delete".into())
            }
            OpKind::Write => {
                (Statement::Write { value: op.value, timestamp }, format!("write v{}", op.value))
            }
        };

        let cause = cause_of_query(op.id);
        let level = level_name(before, op);
        self.events.push((at, Event::Query { cause, node, key: op.key, level, statement }));

        // The requests and the outcome are filled in later.
        let operation = Operation {
            title: format!("{}. {summary} via {}", op.id + 1, letter(node)),
            state_before: outcomes::state(before),
            requests: String::new(),
            outcome: "no response".into(),
        };
        self.operations.push((op.id, operation));
    }
}

fn cause_of_query(op: OpId) -> String {
    format!("query {op}")
}

fn cause_of_hints(background_message: u32) -> String {
    format!("hints {background_message}")
}

fn has_hints_for(world: &World, holder: NodeId, owner: NodeId) -> bool {
    world.node(holder).is_some_and(|node| node.hints.iter().any(|hint| hint.owner == owner))
}

/// `None` for a message whose delay the recorder does not control.
fn transit(world: &World, cause: String, message: &Message) -> Option<Transit> {
    let kind = match message.kind {
        MessageKind::Request => "QUERY",
        MessageKind::Write => "MUTATION_REQ",
        MessageKind::Ack => "MUTATION_RSP",
        MessageKind::Read => "READ_REQ",
        MessageKind::DigestRead => "DIGEST_REQ",
        MessageKind::Response | MessageKind::Digest => "READ_RSP",
        MessageKind::Repair => "READ_REPAIR_REQ",
        MessageKind::RepairAck => "READ_REPAIR_RSP",
        MessageKind::Replay => "HINT_REQ",
        MessageKind::ReplayAck => "HINT_RSP",
        _ => return None,
    };
    // A client's request counts as a message from its coordinator to itself.
    let receiver = message.to.as_node()?;
    let sender = message.from.as_node().unwrap_or(receiver);

    // Random loss takes a message halfway. The recorder applies crashes and partitions itself.
    let delay = message.arrives - message.sent;
    let is_lost_halfway = message.lost == Some(message.sent + delay / 2);
    let is_dropped = world.setup.settings.loss.0 > 0 && is_lost_halfway;

    let can_relay = message.is_write() && message.lost.is_none();
    Some(Transit { cause, kind, sender, receiver, delay, is_dropped, can_relay })
}
