//! Observes the current transaction from outside the nodes. It counts the costs, times the locks,
//! checks the invariants, and crashes a node when that reaches the planned point of the protocol.

use crate::model::{
    COORDINATOR, Doubt, Entry, FIRST_PARTICIPANT, Input, Outcome, Point, Setup, State, Variant,
};
use crate::server::{self, Node, Report};
use crate::settings::Action;
use crate::{Rules, World, captions, subjects};
use cluster::{Fault, Label, NodeId, Protocol, Status};
use explainer::Import;
use sim::{Micros, SECOND};

explainer::checks! {
    pub enum Invariant {
        Atomic = (
            "atomic",
            "No participant commits while another aborts",
            "One participant committed while another aborted",
        ),
        Unblocked = (
            "unblocked",
            "No running participant stays in doubt for four timeouts",
            "A running participant stayed in doubt for four timeouts",
        ),
    }
}

pub const TIMEOUTS_IN_DOUBT: Micros = 4;

#[derive(Clone, Default, Hash)]
pub struct Record {
    pub round: u32,
    pub began: Micros,
    /// How many messages the earlier transactions have sent.
    pub earlier_messages: u32,
    pub forced_writes: u32,
    pub crash: Option<Point>,
    /// The points that have been passed, as bits.
    passed: u32,
    planned_crashes: Vec<(NodeId, Point)>,
    is_resetting: bool,
    /// One for each participant.
    rows: Vec<Row>,
}

/// The row that the transaction changes in one database.
#[derive(Clone, Copy, Default, Hash)]
pub struct Row {
    /// Since when other transactions have been queueing. A crash of the database ends their
    /// connections.
    queue_since: Option<Micros>,
    pub prepared_at: Option<Micros>,
    pub ended_at: Option<Micros>,
    /// How many transactions were waiting when the lock was released.
    pub released: u32,
    pub incident: Option<Incident>,
}

/// The latest thing that has happened to a database, and that its log does not show.
#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Incident {
    Restarted,
    EndedByOperator,
    EndedOnItsOwn,
    LockExpired,
    /// Its timer ran out before it had promised anything.
    GaveUp,
}

impl Record {
    pub fn has_passed(&self, point: Point) -> bool {
        self.passed & (1 << point as u32) != 0
    }

    pub fn note_incident(&mut self, id: NodeId, incident: Incident) {
        if let Some(row) = self.rows.get_mut(usize::from(id.wrapping_sub(FIRST_PARTICIPANT))) {
            row.incident = Some(incident);
        }
    }

    pub fn row(&self, id: NodeId) -> Row {
        self.rows.get(usize::from(id.wrapping_sub(FIRST_PARTICIPANT))).copied().unwrap_or_default()
    }
}

impl Protocol for Rules {
    type Action = Action;
    type Alarm = ();
    type Record = Record;
    const PATIENCE: Micros = 2 * SECOND;
    const IMPORTS: &'static [Import] = crate::import::IMPORTS;
    const NODE: &'static str = "node";

    fn open(world: &mut World) {
        begin(world, world.settings.crash);
    }

    fn alarm(_world: &mut World, (): ()) {}

    fn observe(world: &mut World, id: NodeId, report: Report) {
        match report {
            Report::Logged { entry, is_forced } => {
                world.record.forced_writes += u32::from(is_forced);
                update_row(world, id);
                captions::announce_log_entry(world, id, entry);
                if matches!(entry, Entry::Decided(_)) {
                    check_atomicity(world);
                }
            }
            Report::Passes(point) => pass(world, id, point),
            Report::TimedOut => {
                check_blocking(world, id);
                if let Some(incident) = incident_at_timeout(world, id) {
                    world.record.note_incident(id, incident);
                }
                captions::timed_out(world, id);
            }
        }
    }

    fn observe_fault(world: &mut World, fault: &Fault) {
        let (Fault::Crash(number) | Fault::Restart(number) | Fault::Wipe(number)) = *fault else {
            return;
        };
        let Ok(id) = cluster::id_of(number, world.count()) else { return };
        if world.record.is_resetting {
            return;
        }

        update_row(world, id);
        if world.is_up(id) {
            if state(world, id).is_in_doubt() {
                world.record.note_incident(id, Incident::Restarted);
            }
            let round = world.record.round;
            world.run(id, |context| {
                context.node.round = round;
                server::handle(context, Input::Restart);
            });
        }
    }

    fn is_calm(world: &World) -> bool {
        world.running().all(|(id, _)| world.timers(id).next().is_none())
    }

    fn label(message: &Self::Message) -> Label {
        subjects::label(message)
    }

    fn status(world: &World, id: NodeId, node: &Self::Node) -> Status {
        subjects::status(world, id, node)
    }
}

pub fn state(world: &World, id: NodeId) -> State {
    world.node(id).map_or(State::Working, Node::state)
}

pub fn participants_that(world: &World, test: impl Fn(State) -> bool) -> Vec<NodeId> {
    world.settings.setup().participants().filter(|id| test(state(world, *id))).collect()
}

pub fn ended_with(world: &World, outcome: Outcome) -> Vec<NodeId> {
    participants_that(world, |state| state == State::Ended(outcome))
}

/// The participants that run and are in doubt.
pub fn blocked_participants(world: &World) -> Vec<NodeId> {
    let mut blocked = participants_that(world, State::is_in_doubt);
    blocked.retain(|id| world.is_up(*id));
    blocked
}

/// How many transactions wait for a row. They arrive at a steady rate.
pub fn waiting(world: &World, id: NodeId) -> u32 {
    let span = world.record.row(id).queue_since.map_or(0, |since| world.now - since);
    (span * Micros::from(world.settings.rate) / SECOND) as u32
}

pub fn time_in_doubt(world: &World, id: NodeId) -> Micros {
    let row = world.record.row(id);
    row.prepared_at.map_or(0, |prepared| row.ended_at.unwrap_or(world.now).saturating_sub(prepared))
}

pub fn messages(world: &World) -> u32 {
    world.network.sent - world.record.earlier_messages
}

/// Begins a transaction on fresh nodes.
pub fn begin(world: &mut World, crash: Point) {
    let setup = world.settings.setup();
    world.record.is_resetting = true;
    for id in 0..setup.nodes() {
        // It is refused for the nodes that are running.
        _ = world.apply(&Action::Restart(u32::from(id) + 1), crate::actions::perform);
    }

    let round = world.record.round + 1;
    world.record = Record {
        round,
        began: world.now,
        earlier_messages: world.network.sent,
        crash: Some(crash),
        planned_crashes: planned_crashes(&setup, crash),
        rows: vec![Row::default(); setup.participants.into()],
        ..Record::default()
    };
    captions::begin(world);
    for id in (0..setup.nodes()).rev() {
        world.run(id, |context| server::reset(context, round));
        update_row(world, id);
        world.run(id, |context| server::handle(context, Input::Begin));
    }
}

/// Which nodes are to crash, and at which points of the protocol.
fn planned_crashes(setup: &Setup, crash: Point) -> Vec<(NodeId, Point)> {
    if !crash.is_in(setup.variant) {
        Vec::new()
    } else if crash == Point::Together {
        vec![(COORDINATOR, Point::ToldOne), (FIRST_PARTICIPANT, Point::Ended)]
    } else if crash.is_of_participant() {
        vec![(setup.participants, crash)]
    } else {
        vec![(COORDINATOR, crash)]
    }
}

/// A node has reached a point of the protocol. It crashes if that is planned, and otherwise goes
/// on.
fn pass(world: &mut World, id: NodeId, point: Point) {
    let last_participant = world.settings.setup().participants;
    let owner_of_point = if point.is_of_participant() { last_participant } else { COORDINATOR };
    if id == owner_of_point {
        world.record.passed |= 1 << point as u32;
    }
    match world.record.planned_crashes.iter().position(|planned| *planned == (id, point)) {
        Some(index) => {
            world.record.planned_crashes.remove(index);
            _ = world.apply(&Action::Crash(u32::from(id) + 1), crate::actions::perform);
        }
        None => world.run(id, server::proceed),
    }
}

fn update_row(world: &mut World, id: NodeId) {
    let state = state(world, id);
    let now = world.now;
    let waiting = waiting(world, id);
    let has_queue = world.is_up(id) && world.settings.setup().holds_lock(state);
    let Some(row) = world.record.rows.get_mut(usize::from(id.wrapping_sub(FIRST_PARTICIPANT)))
    else {
        return;
    };
    row.queue_since = has_queue.then(|| row.queue_since.unwrap_or(now));
    match state {
        State::Working => {}
        State::Prepared | State::Precommitted => row.prepared_at = row.prepared_at.or(Some(now)),
        State::Ended(_) if row.ended_at.is_none() => {
            row.ended_at = Some(now);
            row.released = waiting;
        }
        State::Ended(_) => {}
    }
}

fn incident_at_timeout(world: &World, id: NodeId) -> Option<Incident> {
    if world.record.row(id).prepared_at.is_none() {
        return Some(Incident::GaveUp);
    }
    if !blocked_participants(world).contains(&id) {
        return None;
    }
    match (world.settings.variant, world.settings.doubt) {
        (Variant::TwoPhase, Doubt::Abort | Doubt::Commit) => Some(Incident::EndedOnItsOwn),
        (Variant::Percolator, _) => Some(Incident::LockExpired),
        _ => None,
    }
}

fn check_blocking(world: &mut World, id: NodeId) {
    let limit = TIMEOUTS_IN_DOUBT * world.settings.timeout.micros();
    let since = world.record.row(id).queue_since.max(world.record.row(id).prepared_at);
    if blocked_participants(world).contains(&id)
        && since.is_some_and(|since| world.now - since >= limit)
    {
        let why = format!("{} still holds its lock, and knows no outcome.", world.link(id));
        world.violate(Invariant::Unblocked, why);
    }
}

fn check_atomicity(world: &mut World) {
    let committed = ended_with(world, Outcome::Commit);
    let aborted = ended_with(world, Outcome::Abort);
    if let (Some(committed), Some(aborted)) = (committed.first(), aborted.first()) {
        world.violate(
            Invariant::Atomic,
            format!(
                "{} has committed, but {} has aborted.",
                world.link(*committed),
                world.link(*aborted)
            ),
        );
    }
}
