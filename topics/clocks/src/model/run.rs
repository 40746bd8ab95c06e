//! The result of executing a `Plan`: events with their timestamps, corrected clocks, and each
//! machine's replica of the one variable, `x`.

use super::logical::{LamportClock, VectorClock};
use super::{
    Correction, Hybrid, Id, Kind, Lamport, Machine, Ms, Relation, Sample, Vector, WallClock,
    machine_name,
};

/// The timestamps by which the machines order events and writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Scheme {
    Wall,
    Lamport,
    Vector,
    Hybrid,
    /// Spanner's rule. A write gets the latest time that it can be, and is done when that time has
    /// certainly passed. Other events get no timestamp.
    CommitWait,
}

impl Scheme {
    pub fn reads_wall_clock(self) -> bool {
        !matches!(self, Scheme::Lamport | Scheme::Vector)
    }

    /// Whether the timestamps give a total order of all events.
    pub fn sorts_events(self) -> bool {
        !matches!(self, Scheme::Vector | Scheme::CommitWait)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub scheme: Scheme,
    /// The wall clock of each machine. A machine without one has a clock that is right.
    pub clocks: Vec<WallClock>,
    pub correction: Correction,
    /// The largest error that commit wait believes a clock to have.
    pub uncertainty: Ms,
    pub delivers_causally: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Event {
    pub id: Id,
    pub machine: Machine,
    pub kind: Kind,
    /// When its message arrived. That is before `at` if the message was held back.
    pub arrived: Ms,
    pub at: Ms,
    /// When it takes effect and its messages leave. That is after `at` for a write with commit
    /// wait.
    pub done: Ms,
    pub wall: Ms,
    pub lamport: Lamport,
    pub vector: Vector,
    pub hybrid: Hybrid,
    /// The value that a write gives `x`: 1 for the first write, and so on.
    pub value: Option<u32>,
}

impl Event {
    /// “B2” is the second event of B.
    pub fn name(&self) -> String {
        format!("{}{}", machine_name(self.machine), self.vector.get(self.machine))
    }

    /// Whether its message has arrived by this moment, and had to wait.
    pub fn was_held_by(&self, now: Ms) -> bool {
        self.arrived < self.at && self.arrived <= now
    }

    pub fn happened_before(&self, other: &Event) -> bool {
        self.vector.relation(&other.vector) == Relation::Before
    }
}

/// An NTP exchange, with the true times of its three marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Exchange {
    pub ids: [Id; 3],
    pub machine: Machine,
    pub asked: Ms,
    pub served: Ms,
    pub answered: Ms,
    pub sample: Sample,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Jump {
    pub id: Id,
    pub machine: Machine,
    pub at: Ms,
    pub by: Ms,
}

/// The writes that a machine keeps from a moment on. Only vector clocks keep more than one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    pub machine: Machine,
    pub since: Ms,
    pub writes: Vec<Id>,
}

/// A machine has dropped one write in favour of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Discard {
    pub machine: Machine,
    pub at: Ms,
    pub loser: Id,
    pub winner: Id,
}

/// All lists are in the order of true time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Run {
    /// The rules, whose clocks have all their corrections.
    pub rules: Rules,
    pub events: Vec<Event>,
    pub exchanges: Vec<Exchange>,
    pub jumps: Vec<Jump>,
    pub replicas: Vec<Replica>,
    pub discards: Vec<Discard>,
    /// The last moment at which anything happens.
    pub end: Ms,
}

impl Run {
    pub(crate) fn machines(&self) -> Machine {
        self.rules.clocks.len() as Machine
    }

    pub fn event(&self, id: Id) -> Option<&Event> {
        self.events.iter().find(|event| event.id == id)
    }

    pub fn events_until(&self, now: Ms) -> impl DoubleEndedIterator<Item = &Event> {
        self.events.iter().filter(move |event| event.at <= now)
    }

    /// The event before this one on its machine.
    pub fn previous(&self, event: &Event) -> Option<&Event> {
        self.events
            .iter()
            .rfind(|other| other.machine == event.machine && other.happened_before(event))
    }

    /// The event whose message this one receives.
    pub fn sender(&self, event: &Event) -> Option<&Event> {
        if let Kind::Receive(from) = event.kind { self.event(from) } else { None }
    }

    pub fn read_clock(&self, machine: Machine, at: Ms) -> Ms {
        self.rules.clocks.get(usize::from(machine)).map_or(at, |clock| clock.read(at))
    }

    pub fn clock_error_micros(&self, machine: Machine, true_micros: i64) -> i64 {
        self.rules
            .clocks
            .get(usize::from(machine))
            .map_or(0, |clock| clock.error_micros(true_micros))
    }

    /// The timestamp of a write with commit wait: the latest time that it can be.
    pub fn commit_timestamp(&self, write: &Event) -> Ms {
        write.wall + self.rules.uncertainty
    }

    /// How the timestamps of two events compare.
    pub fn compare(&self, first: &Event, second: &Event) -> Relation {
        match self.rules.scheme {
            Scheme::Wall | Scheme::CommitWait => first.wall.cmp(&second.wall).into(),
            Scheme::Lamport => LamportClock::compare(first.lamport, second.lamport).into(),
            Scheme::Vector => VectorClock::compare(&first.vector, &second.vector, self.machines()),
            Scheme::Hybrid => first.hybrid.cmp(&second.hybrid).into(),
        }
    }

    /// Whether a write replaces another.
    pub fn beats(&self, write: &Event, other: &Event) -> bool {
        self.compare_writes(write, other) == Relation::After
    }

    /// With equal timestamps, the write with the larger value is the later one, as in Cassandra.
    pub(super) fn compare_writes(&self, write: &Event, other: &Event) -> Relation {
        match self.compare(write, other) {
            Relation::Equal => write.value.cmp(&other.value).into(),
            relation => relation,
        }
    }

    /// The writes that a machine keeps at a moment.
    pub fn kept(&self, machine: Machine, now: Ms) -> &[Id] {
        let replica = self
            .replicas
            .iter()
            .rfind(|replica| replica.machine == machine && replica.since <= now);
        replica.map_or(&[], |replica| &replica.writes)
    }

    /// The events so far in the order of their timestamps, with the machine as the tie-breaker.
    pub fn sorted(&self, now: Ms) -> Vec<&Event> {
        let mut sorted: Vec<&Event> = Vec::new();
        for event in self.events_until(now) {
            let place = sorted.partition_point(|other| match self.compare(other, event) {
                Relation::Equal => other.machine <= event.machine,
                relation => relation != Relation::After,
            });
            sorted.insert(place, event);
        }
        sorted
    }
}
