//! What is known of a run outside the replicas: the clients, their requests, and the times of cuts.

use crate::model::{Key, MOST_REPLICAS, Operation, Request, Version};
use crate::replicas::{self, Report};
use crate::settings::Action;
use crate::verdicts::{self, Verdicts};
use crate::{Rules, World, clients, subjects};
use cluster::{Fault, Label, NodeId, Protocol, Status};
use explainer::Tone;
use sim::Micros;

/// A moment in the history. `order` tells apart the events of the same microsecond.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Moment {
    pub at: Micros,
    pub order: u64,
}

#[derive(Clone, Copy, Debug, Hash)]
pub enum Outcome {
    Waiting,
    Answered(Moment, Version),
    TimedOut(Micros),
}

/// A request as its client sees it.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Call {
    pub client: u16,
    pub request: Request,
    pub begun: Moment,
    pub outcome: Outcome,
}

impl Call {
    /// A refused claim counts as a read of the value that it found.
    pub fn is_write(&self) -> bool {
        self.request.operation.value().is_some() && !self.is_refused()
    }

    pub fn is_refused(&self) -> bool {
        self.answer().is_some_and(|answer| self.request.operation.is_refused_by(answer))
    }

    pub fn has_written(&self) -> bool {
        self.is_write() && self.answer().is_some()
    }

    pub fn ended(&self) -> Option<Micros> {
        match self.outcome {
            Outcome::Waiting => None,
            Outcome::Answered(moment, _) => Some(moment.at),
            Outcome::TimedOut(at) => Some(at),
        }
    }

    pub fn answer(&self) -> Option<Version> {
        if let Outcome::Answered(_, version) = self.outcome { Some(version) } else { None }
    }

    pub fn has_timed_out(&self) -> bool {
        matches!(self.outcome, Outcome::TimedOut(_))
    }

    /// How long the answer took, if it came.
    pub fn latency(&self) -> Option<Micros> {
        self.answer().and(self.ended()).map(|ended| ended - self.begun.at)
    }

    /// “x=2”, or “x” for a read without an answer.
    pub fn content(&self) -> String {
        match (self.request.operation.value(), self.answer()) {
            (_, Some(Version { value, .. })) | (Some(value), None) => {
                assignment(self.request.key, value)
            }
            _ => self.request.key.name().into(),
        }
    }

    pub fn verb(&self) -> &'static str {
        match self.request.operation {
            Operation::Write(_) => "write",
            Operation::Claim(_) => "claim",
            _ => "read",
        }
    }

    /// “write x=2”.
    pub fn words(&self) -> String {
        if self.is_refused() {
            "claim refused".into()
        } else {
            format!("{} {}", self.verb(), self.content())
        }
    }
}

impl Protocol for Rules {
    type Action = Action;
    type Alarm = clients::Alarm;
    type Record = Record;
    const NODE: &'static str = "replica";

    fn open(world: &mut World) {
        world.log_event(
            Tone::Plain,
            None,
            "Each region has a replica of the data.",
            subjects::rule(world),
        );
        clients::open(world);
    }

    fn alarm(world: &mut World, alarm: clients::Alarm) {
        clients::alarm(world, alarm);
    }

    fn observe(world: &mut World, id: NodeId, report: Report) {
        match report {
            Report::Answered(request, version) => clients::record_answer(world, request, version),
            Report::Overwrote(key, old, new) => clients::overwritten(world, id, key, old, new),
            Report::CopyAge(request, age) => world.record.copy_age = Some((request, age)),
            Report::Worked => verdicts::watch_agreement(world),
        }
    }

    fn observe_fault(world: &mut World, _fault: &Fault) {
        world.record.own_request = None;
        world.record.note_network(world.now, world.network.is_whole());
        verdicts::watch_agreement(world);
    }

    fn is_calm(world: &World) -> bool {
        !replicas::will_resend(world)
    }

    fn label(message: &Self::Message) -> Label {
        subjects::label(message)
    }

    fn status(world: &World, id: NodeId, node: &Self::Node) -> Status {
        subjects::status(world, id, node)
    }
}

pub fn assignment(key: Key, value: u32) -> String {
    format!("{}={value}", key.name())
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Client {
    pub replica: NodeId,
    /// A client sends one request at a time. These wait for their turn.
    pub planned: Vec<(Key, Operation)>,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Record {
    pub clients: [Client; MOST_REPLICAS],
    /// All requests in the order in which they began. A request's id is its place here.
    pub calls: Vec<Call>,
    /// How many requests were sent or planned.
    pub requests: u32,
    /// The last value that was planned for each key.
    pub written: [u32; 2],
    pub uses_y: bool,
    /// When each cut began, and when it healed.
    pub cuts: Vec<(Micros, Option<Micros>)>,
    /// The ids of the writes that were replaced by a write that did not know of them.
    pub overwritten: Vec<u32>,
    /// The id of the last read with a bound on staleness, and the age of the copy that it found.
    pub copy_age: Option<(u32, Micros)>,
    pub verdicts: Verdicts,
    /// The request of the latest action: its client, and how many requests of that client come
    /// before it.
    pub own_request: Option<(u16, usize)>,
    moments: u64,
}

impl Record {
    pub fn moment(&mut self, at: Micros) -> Moment {
        self.moments += 1;
        Moment { at, order: self.moments }
    }

    pub fn note_network(&mut self, now: Micros, is_whole: bool) {
        match self.cuts.last_mut() {
            Some((_, healed @ None)) => *healed = is_whole.then_some(now),
            // No cut is open, so this is a new one.
            _ if !is_whole => self.cuts.push((now, None)),
            _ => {}
        }
    }

    /// The request that wrote a value. No value is written to a key twice.
    pub fn write_of(&self, key: Key, value: u32) -> Option<&Call> {
        self.calls
            .iter()
            .find(|call| call.request.key == key && call.request.operation.value() == Some(value))
    }

    /// The newest write that had finished before a read began, if the read returned an older one.
    pub fn write_missed_by(&self, read: &Call) -> Option<&Call> {
        let seen = read.answer()?.stamp;
        let is_missed = |call: &&Call| match call.outcome {
            Outcome::Answered(ended, version) => {
                ended.order < read.begun.order && version.stamp > seen
            }
            _ => false,
        };
        let writes = self
            .calls
            .iter()
            .filter(|call| call.is_write() && call.request.key == read.request.key);
        writes.filter(is_missed).max_by_key(|call| call.answer().map(|version| version.stamp))
    }

    pub fn successful_claims(&self, key: Key) -> usize {
        let claims = self
            .calls
            .iter()
            .filter(|call| call.request.key == key && call.request.operation.is_claim());
        claims.filter(|call| call.has_written()).count()
    }

    pub fn calls_of(&self, client: u16) -> impl Iterator<Item = &Call> {
        self.calls.iter().filter(move |call| call.client == client)
    }

    pub fn last_call_of(&self, client: u16) -> Option<&Call> {
        self.calls.iter().rfind(|call| call.client == client)
    }

    /// The keys that the run has used so far.
    pub fn keys(&self) -> &'static [Key] {
        if self.uses_y { &Key::ALL } else { &[Key::X] }
    }
}
