//! Runs the model one event at a time, and notes what happens to the cluster.

use super::{Event, Operation, Script, Statement, Transit, level_name};
use crate::protocol::Due;
use crate::types::*;
use crate::world::World;
use explainer::{Actions, Simulation};
use link::{Link, call};
use sim::Micros;

const MOST_EVENTS: usize = 20_000;

/// A message can be held up or lost after it is sent, so it is looked up when the run is over.
enum Sent {
    ForOperation(OpId, usize),
    ForHints(String, Message),
}

#[derive(Default)]
struct Trace {
    events: Vec<(Micros, Event)>,
    sent: Vec<Sent>,
    operations: Vec<(OpId, Operation)>,
    steps: usize,
}

/// Returns the parts of the script that do not follow from the settings alone.
pub fn run(world: &mut World, link: &Link) -> Result<Script, String> {
    let mut trace = Trace::default();
    let mut actions = link.actions.clone();
    actions.sort_by_key(|(at, _)| *at);
    for (at, text) in actions {
        while trace.step(world, at)? {}
        let before = world.clone();
        world.act(at, &call::read(&text)?)?;
        trace.note_changes(at, &before, world, None);
    }
    while trace.step(world, world.settled())? {}
    let transits = trace.sent.iter().filter_map(|sent| match sent {
        Sent::ForOperation(id, index) => {
            transit(world, cause_of(*id), world.op(*id)?.messages.get(*index)?)
        }
        Sent::ForHints(cause, message) => transit(world, cause.clone(), message),
    });
    let with_requests =
        |(id, operation)| Some(Operation { requests: requests(world.op(id)?), ..operation });
    Ok(Script {
        events: trace.events,
        transits: transits.collect(),
        operations: trace.operations.into_iter().filter_map(with_requests).collect(),
        state: state(world),
        ..Script::default()
    })
}

impl Trace {
    /// Returns whether an event was due.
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
            Due::HeardAgain(node, peer) => self.events.push((at, Event::Heartbeat { node, peer })),
            Due::ArriveInBackground(id, _) => {
                arrived = Some(id);
                self.note_arrival(at, world, id);
            }
            _ => {}
        }
        self.note_changes(at, &before, world, arrived);
        Ok(true)
    }

    fn note_arrival(&mut self, at: Micros, world: &World, id: u32) {
        let Some(message) = world.background_message(id).filter(|it| it.lost.is_none()) else {
            return;
        };
        let Some((peer, node)) = ends(message) else { return };
        let has_more_hints =
            world.node(node).is_some_and(|it| it.hints.iter().any(|hint| hint.owner == peer));
        match message.kind {
            MessageKind::Merkle => {
                let repair = |key| (at, Event::Repair { key, nodes: vec![peer, node] });
                self.events.extend(world.shared_keys(peer, node).into_iter().map(repair));
            }
            // The model merges a key's hints. Cassandra may have written one for an older value
            // during the delivery.
            MessageKind::ReplayAck if !has_more_hints => {
                self.events
                    .push((at, Event::SendHints { cause: format!("hints {id}"), node, peer }));
            }
            _ => {}
        }
    }

    /// `arrived` is the background message that has caused the changes, if one has.
    fn note_changes(&mut self, at: Micros, before: &World, world: &World, arrived: Option<u32>) {
        self.note_faults(at, before, world);
        self.note_days(at, before, world);
        for op in &world.ops {
            self.note_operation(at, before, op);
        }
        let next_id = |world: &World| world.first_background_id + world.background.len() as u32;
        for id in next_id(before)..next_id(world) {
            let Some(message) = world.background_message(id) else { continue };
            let cause = format!("hints {}", arrived.unwrap_or(id));
            if let (MessageKind::Replay, Some((node, peer))) = (message.kind, ends(message)) {
                self.events.push((at, Event::SendHints { cause: cause.clone(), node, peer }));
            }
            self.sent.push(Sent::ForHints(cause, message.clone()));
        }
    }

    fn note_faults(&mut self, at: Micros, before: &World, world: &World) {
        let nodes = || 0..world.nodes.len() as NodeId;
        let down = |world: &World| nodes().filter(|node| !world.is_up(*node)).collect::<Vec<_>>();
        let wiped_at = |world: &World, node| world.node(node).and_then(|it| it.wiped);
        for node in nodes().filter(|node| wiped_at(before, *node) != wiped_at(world, *node)) {
            self.events.push((at, Event::Wipe { node }));
        }
        if down(before) != down(world) || before.partition != world.partition {
            let pairs = nodes().flat_map(|a| nodes().map(move |b| (a, b)));
            let cut = pairs.filter(|(a, b)| world.partition.parts(*a, *b)).collect();
            self.events.push((at, Event::Faults { down: down(world), cut }));
        }
    }

    fn note_days(&mut self, at: Micros, before: &World, world: &World) {
        if world.agenda.is_between_days() && !before.agenda.is_between_days() {
            self.events.push((at, Event::EndDay));
        }
        if world.calendar.today == before.calendar.today {
            return;
        }
        self.events.push((at, Event::BeginDay));
        if world.setup.settings.next_repair_day(before.calendar.today) == Some(world.calendar.today)
        {
            self.events.extend(
                world
                    .keys()
                    .map(|key| (at, Event::Repair { key, nodes: world.replicas(key).into() })),
            );
        }
    }

    fn note_operation(&mut self, at: Micros, before: &World, op: &Op) {
        let earlier = before.op(op.id);
        let known_messages = earlier.map_or(0, |op| op.messages.len());
        self.sent.extend(
            (known_messages..op.messages.len()).map(|index| Sent::ForOperation(op.id, index)),
        );
        if op.received != earlier.and_then(|op| op.received) {
            self.note_query(at, before, op);
        }
        if op.decided != earlier.and_then(|op| op.decided)
            && let Some((_, operation)) = self.operations.iter_mut().find(|(id, _)| *id == op.id)
        {
            operation.outcome = outcome(op);
        }
    }

    fn note_query(&mut self, at: Micros, before: &World, op: &Op) {
        let node = op.coordinator;
        let timestamp = before.local_time(node, at);
        let (statement, verb) = match op.kind {
            OpKind::Read => (Statement::Read, "read".into()),
            OpKind::Write if before.is_delete(op.value) => {
                (Statement::Delete { timestamp }, "delete".into())
            }
            OpKind::Write => {
                (Statement::Write { value: op.value, timestamp }, format!("write v{}", op.value))
            }
        };
        let level = level_name(before, op);
        self.events.push((
            at,
            Event::Query { cause: cause_of(op.id), node, key: op.key, level, statement },
        ));
        let operation = Operation {
            title: format!("{}. {verb} via {}", op.id + 1, letter(node)),
            state_before: state(before),
            requests: String::new(),
            outcome: "no response".into(),
        };
        self.operations.push((op.id, operation));
    }
}

fn cause_of(op: OpId) -> String {
    format!("query {op}")
}

fn ends(message: &Message) -> Option<(NodeId, NodeId)> {
    match (message.from, message.to) {
        (Place::Node(from), Place::Node(to)) => Some((from, to)),
        (Place::Client(_), Place::Node(to)) => Some((to, to)),
        _ => None,
    }
}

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
    let (sender, receiver) = ends(message)?;
    let delay = message.arrives - message.sent;
    let is_dropped =
        world.setup.settings.loss.0 > 0 && message.lost == Some(message.sent + delay / 2);
    let can_relay = message.is_write() && message.lost.is_none();
    Some(Transit { cause, kind, sender, receiver, delay, is_dropped, can_relay })
}

fn outcome(op: &Op) -> String {
    match (op.outcome, op.kind, op.versions.first()) {
        (Some(Outcome::Ok), OpKind::Write, _) => "ok".into(),
        (Some(Outcome::Ok), _, Some(entry)) if !entry.is_tombstone => format!("v{}", entry.value),
        (Some(Outcome::Ok), ..) => "nothing".into(),
        (Some(Outcome::Unavailable), ..) => "unavailable".into(),
        _ => "timeout".into(),
    }
}

/// The receivers of a read's requests, such as “data AAB, digest B, repair A”.
fn requests(op: &Op) -> String {
    let kinds = [
        ("data", MessageKind::Read),
        ("digest", MessageKind::DigestRead),
        ("repair", MessageKind::Repair),
    ];
    let mut parts = Vec::new();
    for (name, kind) in kinds {
        let mut receivers: Vec<_> =
            op.messages.iter().filter(|it| it.kind == kind).filter_map(Message::replica).collect();
        receivers.sort_unstable();
        if !receivers.is_empty() {
            parts.push(format!("{name} {}", receivers.into_iter().map(letter).collect::<String>()));
        }
    }
    parts.join(", ")
}

/// Each key's replicas, then the hints, such as “A:v2 B:tombstone C:-, A hints C”.
fn state(world: &World) -> String {
    let stored = |node, key| match world.stored_versions(node, key).first() {
        Some(entry) if !entry.is_tombstone => format!("{}:v{}", letter(node), entry.value),
        // Cassandra is asked what a crashed node would answer if it came back now.
        Some(entry) if world.is_up(node) || !world.has_expired(entry) => {
            format!("{}:tombstone", letter(node))
        }
        _ => format!("{}:-", letter(node)),
    };
    let of_key = |key| {
        members(set_of(world.replicas(key)))
            .map(|node| stored(node, key))
            .collect::<Vec<_>>()
            .join(" ")
    };
    let mut parts: Vec<_> = world.keys().map(of_key).collect();
    for (node, holder) in world.nodes.iter().zip(0..).filter(|(node, _)| !node.hints.is_empty()) {
        let owners = set_of(&node.hints.iter().map(|hint| hint.owner).collect::<Vec<_>>());
        parts.push(format!(
            "{} hints {}",
            letter(holder),
            members(owners).map(letter).collect::<String>()
        ));
    }
    parts.join(", ")
}
