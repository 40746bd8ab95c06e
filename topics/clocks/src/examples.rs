//! The diagrams with which a run can begin.

use crate::model::Kind::{Adjust, Ask, Local, Receive, Serve, Write, WriteAfterCall};
use crate::model::{Id, Kind, LATEST, Machine, Ms, Plan};
use crate::settings::{Example, Settings};

const A: Machine = 0;
const B: Machine = 1;
const C: Machine = 2;

/// The machine, true time and kind of each mark. Marks are numbered from 1 in this order, so
/// `Receive(1)` is the arrival of a message that the first mark sends.
type Marks = &'static [(Machine, Ms, Kind)];

const THREE: Marks = &[
    (A, 8, Local),
    (C, 16, Local),
    (B, 26, Receive(1)),
    (A, 35, Local),
    (B, 44, Receive(2)),
    (C, 52, Local),
    (B, 61, Local),
    (A, 70, Local),
    (C, 80, Receive(7)),
    (A, 91, Receive(7)),
];
const REPLY: Marks = &[(A, 20, Local), (B, 40, Receive(1)), (B, 60, Local), (A, 80, Receive(3))];
const OVERWRITE: Marks =
    &[(A, 16, Write), (B, 28, Receive(1)), (B, 42, Write), (A, 78, Receive(3))];
const CONFLICT: Marks =
    &[(A, 7, Local), (A, 26, Write), (B, 42, Write), (B, 62, Receive(2)), (A, 74, Receive(3))];
const CHAT: Marks =
    &[(B, 8, Local), (A, 22, Receive(1)), (A, 38, Local), (C, 54, Receive(3)), (C, 80, Receive(1))];
const CALL: Marks =
    &[(A, 18, Write), (B, 32, WriteAfterCall(1)), (B, 86, Receive(1)), (A, 93, Receive(2))];
const READ: Marks = &[(A, 18, Write), (B, 32, Local), (A, 62, Receive(2))];
const NTP: Marks = &[(A, 20, Ask), (A, 40, Serve(1)), (A, 64, Adjust(2))];
const STOPWATCH: Marks =
    &[(A, 8, Ask), (A, 28, Serve(1)), (A, 52, Adjust(2)), (A, 40, Local), (A, 64, Local)];

pub fn plan(settings: &Settings, seed: u64) -> Plan {
    let (machines, marks) = match settings.example {
        Example::Three => (3, THREE),
        Example::Reply => (2, REPLY),
        Example::Overwrite => (2, OVERWRITE),
        Example::Conflict => (2, CONFLICT),
        Example::Chat => (3, CHAT),
        Example::Call => (2, CALL),
        Example::Read => (2, READ),
        Example::Ntp => (1, NTP),
        Example::Stopwatch => (1, STOPWATCH),
        Example::Random => return random(settings.machines, seed),
        Example::Empty => return Plan::new(settings.machines),
    };

    let mut plan = Plan::new(machines);
    for &(machine, at, kind) in marks {
        let added = plan.add(machine, at, kind);
        debug_assert!(added.is_ok(), "{added:?}");
    }
    plan
}

/// The event whose past and future are shaded until the reader chooses another one.
pub fn spotlight(example: Example, plan: &Plan) -> Option<Id> {
    let events = plan.marks().iter().filter(|mark| mark.kind.is_event());
    match example {
        Example::Three => Some(7),
        _ => events.min_by_key(|mark| (mark.at - LATEST / 2).abs()).map(|mark| mark.id),
    }
}

/// The label of the message that arrives at this mark.
pub fn message_label(example: Example, receive: Id) -> Option<&'static str> {
    match (example, receive) {
        (Example::Reply, 2) => Some("request"),
        (Example::Reply, 4) => Some("reply"),
        (Example::Chat, 2 | 5) => Some("question"),
        (Example::Chat, 4) => Some("answer"),
        (Example::Read, 3) => Some("read x"),
        _ => None,
    }
}

/// Events on a grid, so that their timestamps have room. A mark whose place is taken is left out.
fn random(machines: usize, seed: u64) -> Plan {
    const GRID: Ms = 14;
    let mut plan = Plan::new(machines);
    let mut stream = sim::random::stream(seed, "diagram");
    let machines = u32::from(plan.machines());
    for _ in 0..2 * machines + 1 {
        let machine = stream.below(machines);
        let at = 8 + GRID * Ms::from(stream.below(6));
        let receiver = (machine + 1 + stream.below(machines.max(2) - 1)) % machines;
        let arrives = at + GRID * Ms::from(1 + stream.below(2));
        if let Ok(event) = plan.add(machine as Machine, at, Local) {
            let _ = plan.add(receiver as Machine, arrives, Receive(event));
        }
    }
    plan
}
