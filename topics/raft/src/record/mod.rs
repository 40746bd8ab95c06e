//! The all-seeing observer of a Raft run.
//!
//! Each server sends a `Report` when something happens to it. From these, the `Record` collects
//! what no single server knows, such as every leader and every committed entry. `roles` and
//! `commits` turn the changes into events for the user, and check Raft's safety properties.

mod commits;
mod roles;

use crate::clients::{self, Read, Write};
use crate::lock::{self, Lock};
use crate::model::{Entry, LastLogPosition, Role, Server};
use crate::recent::{self, Highlight, Recent, Refusal};
use crate::settings::Action;
use crate::{Rules, World, subjects};
use cluster::{Fault, Label, NodeId, Protocol, Status};
use derive_where::derive_where;
use explainer::{Import, Tone};
use sim::Micros;

/// A timer that belongs to no server.
#[derive(Clone, Hash)]
pub enum Alarm {
    /// The client receives the acknowledgement for its write of this value.
    Answer(u32),
    /// The retry timeout for the write of this value expires.
    Retry(u32),
    /// Clients renew their sessions, and the leader looks for expired ones.
    Sessions,
}

/// All state of a run that is outside the servers and the network.
#[derive(Clone, Default)]
#[derive_where(Hash)]
pub struct Record {
    /// The term and the winner of each successful election.
    leaders: Vec<(u32, NodeId)>,
    /// The true log: for each index, the first entry that any server has committed there.
    pub committed: Vec<Entry>,
    /// For each of these entries, the term in which it was first committed.
    committed_in: Vec<u32>,
    /// The clients' writes. The first writes the value 1, the second 2, and so on.
    pub writes: Vec<Write>,
    /// The clients' reads, which are also numbered from 1.
    pub reads: Vec<Read>,
    /// Each client's status text, such as “v1 pending”; `None` before its first request.
    #[derive_where(skip)]
    pub client_status: [Option<String>; 2],
    pub lock: Lock,
    /// When the current period without a leader began. `None` while there is a leader.
    pub leaderless_since: Option<Micros>,
    /// The length of the last completed period without a leader.
    pub last_leaderless: Option<Micros>,
    /// The sum of all completed periods without a leader.
    pub total_leaderless: Micros,
    pub requests_without_leader: usize,
    /// The most committed entries that a new leader has lacked.
    pub lost_commits: usize,
    /// How many elections were started.
    pub elections: usize,
    /// How many votes the latest winner of an election had when it won.
    pub winning_votes: usize,
    /// How many snapshots followers have installed.
    pub snapshots: usize,
    pub recent: Recent,
}

impl Record {
    /// The committed entry at a 1-based log index.
    pub fn committed_entry(&self, index: u32) -> Option<Entry> {
        self.committed.get(index.checked_sub(1)? as usize).copied()
    }

    pub fn write_of(&self, value: u32) -> Option<&Write> {
        self.writes.get(value as usize - 1)
    }

    pub fn write_of_mut(&mut self, value: u32) -> Option<&mut Write> {
        self.writes.get_mut(value as usize - 1)
    }

    pub fn read(&self, number: u32) -> Option<&Read> {
        self.reads.get(number as usize - 1)
    }

    pub fn read_mut(&mut self, number: u32) -> Option<&mut Read> {
        self.reads.get_mut(number as usize - 1)
    }
}

/// What a server reports to the observer.
pub enum Report {
    /// It has run a handler, before which it had this state.
    Stepped(PreviousServerState),
    /// It has started for the first time, or after a crash.
    Started,
    /// It has dropped this entry, because the leader has another at this index.
    EntryReplaced {
        index: u32,
        entry: Entry,
    },
    /// It has refused its vote to a candidate whose log is older than its own.
    RefusedOldLog {
        candidate: NodeId,
    },
    InstalledSnapshot,
    /// It has answered the read with this number.
    AnsweredRead(u32),
}

/// A server's state before it handles an event, kept to detect changes.
#[derive(PartialEq)]
pub struct PreviousServerState {
    pub role: Role,
    term: u32,
    commit: u32,
    last: LastLogPosition,
}

impl PreviousServerState {
    pub fn of(server: &Server) -> PreviousServerState {
        PreviousServerState {
            role: server.role,
            term: server.current_term,
            commit: server.commit_index,
            last: server.last(),
        }
    }
}

impl Protocol for Rules {
    type Action = Action;
    type Alarm = Alarm;
    type Record = Record;
    const IMPORTS: &'static [Import] = crate::import::IMPORTS;
    const NODE: &'static str = "server";

    fn open(world: &mut World) {
        log_start_event(world);
        track_leaderless_time(world);
    }

    fn alarm(world: &mut World, alarm: Alarm) {
        match alarm {
            Alarm::Answer(value) => clients::receive_answer(world, value),
            Alarm::Retry(value) => clients::retry(world, value),
            Alarm::Sessions => lock::renew_sessions(world),
        }
    }

    fn observe(world: &mut World, id: NodeId, report: Report) {
        match report {
            Report::Stepped(before) => observe_step(world, id, &before),
            Report::Started => recent::update_phase(world, id),
            Report::EntryReplaced { index, entry } => {
                recent::record_replaced_entry(world, id, index, entry);
            }
            Report::RefusedOldLog { candidate } => {
                world.record.recent.refusal = Some(Refusal { voter: id, candidate });
            }
            Report::InstalledSnapshot => observe_snapshot(world, id),
            Report::AnsweredRead(number) => clients::answer_read(world, id, number),
        }
    }

    fn observe_fault(world: &mut World, _fault: &Fault) {
        recent::clear_highlight(world);
        for id in 0..world.count() as NodeId {
            recent::update_phase(world, id);
        }
        track_leaderless_time(world);
    }

    /// Only heartbeats are left once all running servers follow the leader and have committed its
    /// whole log.
    fn is_calm(world: &World) -> bool {
        let Some((_, leader)) = leader(world) else { return false };
        world.running().all(|(_, server)| {
            server.leader == leader.id && server.commit_index == leader.last_index()
        })
    }

    /// How long a run that does not become calm goes on after its last action.
    fn patience(world: &World) -> Micros {
        /// A follower waits for up to two timeouts, and the election takes some more time.
        const TIMEOUTS: u64 = 3;
        Self::PATIENCE.max(TIMEOUTS * world.settings.election_timeout.micros())
    }

    fn label(message: &Self::Message) -> Label {
        subjects::label(message)
    }

    fn status(world: &World, id: NodeId, node: &Self::Node) -> Status {
        subjects::status(world, id, node)
    }

    fn client(world: &World, client: usize) -> Option<String> {
        world.record.client_status[client].clone()
    }
}

/// The running leader with the highest term. Servers in older terms may believe that they lead too.
pub fn leader(world: &World) -> Option<(NodeId, &Server)> {
    world
        .running()
        .filter(|(_, server)| server.role == Role::Leader)
        .max_by_key(|(_, server)| server.current_term)
}

/// Finds out what a handler has changed in a server, and records each change.
fn observe_step(world: &mut World, id: NodeId, before: &PreviousServerState) {
    recent::update_phase(world, id);
    let Some(server) = world.node(id) else { return };
    if PreviousServerState::of(server) == *before {
        return;
    }
    let after = server.clone();

    if after.role != before.role || after.current_term != before.term {
        roles::observe_role_change(world, id, before, &after);
        track_leaderless_time(world);
    }
    if after.commit_index > before.commit {
        commits::observe_commits(world, id, before, &after);
    }
    if after.last() != before.last {
        commits::check_log_matching(world, id, &after);
    }

    let (_, length_before) = before.last;
    let got_several_committed = after.commit_index >= length_before + 2;
    let are_in_snapshot = after.compacted > length_before;
    if after.role == Role::Follower && got_several_committed && !are_in_snapshot {
        let first_index = length_before + 1;
        recent::set_highlight(world, Highlight::CaughtUp { server: id, first_index });
    }
}

/// Begins a period without a leader when the leader is lost, and ends it when there is one again.
fn track_leaderless_time(world: &mut World) {
    let has_leader = leader(world).is_some();
    let record = &mut world.record;
    if !has_leader {
        record.leaderless_since.get_or_insert(world.now);
    } else if let Some(since) = record.leaderless_since.take() {
        let duration = world.now - since;
        record.last_leaderless = Some(duration);
        record.total_leaderless += duration;
        record.recent.leaderless_until = world.now;
    }
}

fn observe_snapshot(world: &mut World, id: NodeId) {
    world.record.snapshots += 1;
    recent::set_highlight(world, Highlight::InstalledSnapshot(id));
    let text = "The entries that it lacks are gone from the leader’s log, so it gets their result \
                instead.";
    world.log_node_event(Tone::Plain, id, "installs a snapshot", text);
}

fn log_start_event(world: &mut World) {
    let servers = world.count();
    if servers == 1 {
        let text = "Its own vote is a majority, so it will lead and agree with itself.";
        world.log_event(Tone::Plain, None, "One server is alone.", text);
    } else {
        let head = format!("{servers} servers start, and none leads.");
        let text = "Each waits for a leader. When the ring around it runs out, it asks for votes.";
        world.log_event(Tone::Plain, None, &head, text);
    }
}
