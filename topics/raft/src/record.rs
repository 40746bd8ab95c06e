//! Records the leaders and committed entries of a run. Logs changes of server state and checks them
//! against Raft's safety properties.

use crate::clients::{self, Read, Write};
use crate::lock::{self, Lock};
use crate::model::{Command, Entry, LastLogPosition, Role, Server};
use crate::readouts::{COMPLETE, LOG_MATCHING, ONCE, ONE_LEADER, SAME_ORDER};
use crate::settings::{Action, CommitRule, Duplicates};
use crate::trail::{self, Moment, Refusal, Trail};
use crate::{Rules, World};
use cluster::{Fault, NodeId, Simulation};
use derive_where::derive_where;
use explainer::Tone;
use sim::Micros;

#[derive(Clone, Hash)]
pub enum Alarm {
    /// The client receives the acknowledgement for its write of this value.
    Answer(u32),
    /// The retry timeout for the write of this value expires.
    Retry(u32),
    /// Clients renew their sessions, and the leader looks for expired ones.
    Sessions,
}

#[derive(Clone, Default)]
#[derive_where(Hash)]
pub struct Record {
    /// Each leader with its term.
    leaders: Vec<(u32, NodeId)>,
    /// Every entry that any server has committed. `committed_in` holds the term in which each was
    /// first committed.
    pub committed: Vec<Entry>,
    committed_in: Vec<u32>,
    /// The clients' writes, indexed by `value - 1`.
    pub writes: Vec<Write>,
    pub reads: Vec<Read>,
    /// Each client's status text, such as “v1 pending”; `None` before its first request.
    #[derive_where(skip)]
    pub clients: [Option<String>; 2],
    pub lock: Lock,
    /// When the current leaderless period began. `gap` is the length of the last completed
    /// leaderless period.
    pub without_leader: Option<Micros>,
    pub gap: Option<Micros>,
    /// The sum of all completed leaderless periods.
    pub all_gaps: Micros,
    pub requests_without_leader: usize,
    /// The most committed entries that a new leader has lacked.
    pub lost_commits: usize,
    /// How many elections were started.
    pub elections: usize,
    pub votes: usize,
    /// How many snapshots followers have installed.
    pub snapshots: usize,
    pub trail: Trail,
}

pub enum Report {
    Changed(PreviousServerState),
    Started,
    /// A leader's entry has replaced this entry at this index.
    Replaced(u32, Entry),
    /// The server refuses its vote to this candidate, whose log is older than its own.
    RefusedOldLog(NodeId),
    InstalledSnapshot,
    /// The server answers the read with this number.
    Answered(u32),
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
            term: server.term,
            commit: server.commit,
            last: server.last(),
        }
    }
}

impl Simulation for Rules {
    type Action = Action;
    type Alarm = Alarm;
    type Record = Record;

    fn open(world: &mut World) {
        log_start_event(world);
        measure_gap(world);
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
            Report::Changed(before) => observe(world, id, &before),
            Report::Started => trail::follow_server(world, id),
            Report::Replaced(index, entry) => trail::entry_replaced(world, id, index, entry),
            Report::RefusedOldLog(candidate) => vote_refused(world, id, candidate),
            Report::InstalledSnapshot => snapshot_installed(world, id),
            Report::Answered(number) => clients::answer_read(world, id, number),
        }
    }

    fn observe_fault(world: &mut World, _fault: &Fault) {
        trail::move_on(world);
        for id in 0..world.count() as NodeId {
            trail::follow_server(world, id);
        }
        measure_gap(world);
    }

    fn is_calm(world: &World) -> bool {
        let Some((_, leader)) = leader(world) else { return false };
        world.running().all(|(_, server)| {
            server.leader == leader.id && server.commit as usize == leader.log.len()
        })
    }

    fn patience(world: &World) -> sim::Micros {
        /// A follower waits for up to two timeouts, and the election takes some more time.
        const TIMEOUTS: u64 = 3;
        Self::PATIENCE.max(TIMEOUTS * world.settings.election_timeout.micros())
    }
}

/// The running leader with the highest term.
pub fn leader(world: &World) -> Option<(NodeId, &Server)> {
    world
        .running()
        .filter(|(_, server)| server.role == Role::Leader)
        .max_by_key(|(_, server)| server.term)
}

pub fn observe(world: &mut World, id: NodeId, before: &PreviousServerState) {
    trail::follow_server(world, id);
    let Some(now) = world.node(id).filter(|now| PreviousServerState::of(now) != *before).cloned()
    else {
        return;
    };
    if (now.role, now.term) != (before.role, before.term) {
        role_changed(world, id, before, &now);
        measure_gap(world);
    }
    if now.commit > before.commit {
        committed(world, id, before, &now);
    }
    if now.last() != before.last {
        compare_logs(world, id, &now);
    }
    let (_, length_before) = before.last;
    if now.role == Role::Follower
        && now.commit >= length_before + 2
        && now.compacted <= length_before
    {
        trail::mark(world, Moment::CaughtUp { server: id, first: length_before + 1 });
    }
}

pub fn vote_refused(world: &mut World, voter: NodeId, candidate: NodeId) {
    world.record.trail.refusal = Some(Refusal { voter, candidate });
}

pub fn measure_gap(world: &mut World) {
    let leads = leader(world).is_some();
    let record = &mut world.record;
    match record.without_leader {
        Some(since) if leads => {
            record.without_leader = None;
            record.gap = Some(world.now - since);
            record.all_gaps += world.now - since;
            record.trail.gap_ended = world.now;
        }
        None if !leads => record.without_leader = Some(world.now),
        _ => {}
    }
}

pub fn snapshot_installed(world: &mut World, id: NodeId) {
    world.record.snapshots += 1;
    trail::mark(world, Moment::InstalledSnapshot(id));
    let text = "The entries that it lacks are gone from the leader’s log, so it gets their result \
                instead.";
    world.log_node_event(Tone::Plain, id, "installs a snapshot", text);
}

fn role_changed(world: &mut World, id: NodeId, before: &PreviousServerState, now: &Server) {
    match now.role {
        Role::PreCandidate => {
            trail::move_on(world);
            let text = "Its election timer has run out. Its term stays as it is.";
            world.log_node_event(Tone::Plain, id, "asks whether it could win an election", text);
        }
        Role::Candidate => {
            world.record.elections += 1;
            trail::move_on(world);
            let text = match before.role {
                Role::PreCandidate => "A majority has said that it could win. It votes for itself.",
                _ if now.is_successor => "The leader has asked it to. It votes for itself.",
                _ => "Its election timer has run out. It votes for itself.",
            };
            world.log_node_event(
                Tone::Plain,
                id,
                &format!("becomes a candidate in term {}", now.term),
                text,
            );
        }
        Role::Leader => {
            let votes = (now.votes & now.members()).count_ones();
            let all = now.members().count_ones();
            world.record.votes = votes as usize;
            let text = format!(
                "It has {votes} of {all} votes, which is more than half, and needs no more."
            );
            world.log_node_event(
                Tone::Plain,
                id,
                &format!("becomes the leader of term {}", now.term),
                &text,
            );
            elected(world, id, now);
        }
        Role::Follower if before.role == Role::Leader => {
            let text = match now.term > before.term {
                true => &format!("It has heard of term {}, which is newer than its own.", now.term),
                false if !now.may_lead() => "Its own removal from the cluster is committed.",
                false => "No majority has answered it for a whole election timeout.",
            };
            world.log_node_event(Tone::Warn, id, "steps down", text);
            trail::mark(
                world,
                Moment::SteppedDown { server: id, has_newer_term: now.term > before.term },
            );
        }
        Role::Follower if before.role == Role::PreCandidate && now.term == before.term => {
            trail::mark(world, Moment::Rejoined(id));
        }
        Role::Follower => {}
    }
}

fn elected(world: &mut World, id: NodeId, now: &Server) {
    if let Some((term, other)) =
        world.record.leaders.iter().find(|(term, other)| *term == now.term && *other != id)
    {
        world.violate(
            ONE_LEADER,
            format!("{} and {} both led in term {term}.", world.link(*other), world.link(id)),
        );
    }
    world.record.leaders.push((now.term, id));
    let refusal = world.record.trail.refusal.take().filter(|refusal| refusal.candidate != id);
    trail::mark(world, Moment::Elected { leader: id, refusal });
    // Check only entries committed in earlier terms: a paused server can still win an old term's
    // election after a newer leader has committed more entries.
    let before = world.record.committed_in.iter().take_while(|term| **term < now.term).count();
    let missing: Vec<_> = (0..before)
        .filter(|place| world.record.committed.get(*place) != now.log.get(*place))
        .collect();
    world.record.lost_commits = world.record.lost_commits.max(missing.len());
    if let Some(place) = missing.first() {
        world.violate(
            COMPLETE,
            format!("{} leads without entry {}, which was committed.", world.link(id), place + 1),
        );
    }
}

fn committed(world: &mut World, id: NodeId, before: &PreviousServerState, now: &Server) {
    // A leader that just committed its own removal has already stepped down, but must still
    // acknowledge these writes.
    let has_removed_itself =
        before.role == Role::Leader && before.term == now.term && now.leader == 0;
    let leads = now.role == Role::Leader || has_removed_itself;
    let mut news = Vec::new();
    for (place, entry) in
        now.log.iter().enumerate().take(now.commit as usize).skip(before.commit as usize)
    {
        match world.record.committed.get(place) {
            Some(known) if known != entry => {
                let index = place + 1;
                let server = world.link(id);
                let own = entry.term;
                let other = known.term;
                let why = format!(
                    "At log index {index}, {server} commits an entry of term {own}, and another \
                     server one of term {other}."
                );
                world.violate(SAME_ORDER, why);
            }
            Some(_) => {}
            None => first_committed(world, id, *entry, now.term),
        }
        if leads && let Some(value) = entry.value() {
            let is_first_commit = clients::acknowledge(world, id, value);
            if is_first_commit {
                news.push(format!("v{value}"));
            }
        }
    }
    if !news.is_empty() {
        let (noun, verb, it) =
            if news.len() == 1 { ("value", "is", "it") } else { ("values", "are", "them") };
        let most = now.majority();
        let all = now.members().count_ones();
        let text = match world.settings.commit_rule {
            CommitRule::OwnTerm => {
                &format!("At least {most} of {all} servers have stored {it}, which is a majority.")
            }
            CommitRule::AnyTerm => "This leader counts whatever a majority has stored.",
        };
        world.log_event(
            Tone::Plain,
            Some(id),
            &format!("The {noun} {} {verb} committed.", news.join(", ")),
            text,
        );
    }
}

/// Records an entry the first time that any server commits it.
fn first_committed(world: &mut World, id: NodeId, entry: Entry, term: u32) {
    match entry.command {
        Command::Value(value)
            if world.record.committed.iter().any(|known| known.command == entry.command) =>
        {
            let head = format!("The value v{value} is in the log twice.");
            if world.settings.duplicates == Duplicates::Applied {
                world.violate(
                    ONCE,
                    format!(
                        "v{value} is in the log twice, and {} applies it twice.",
                        world.link(id)
                    ),
                );
                world.log_event(
                    Tone::Bad,
                    Some(id),
                    &head,
                    "The servers apply it again, as if it were a new value.",
                );
            } else {
                world.log_event(
                    Tone::Plain,
                    Some(id),
                    &head,
                    "The servers know its number and ignore the second one.",
                );
            }
        }
        Command::Members(_) => {
            let text =
                "A majority of the new members has stored it. Now the next change may begin.";
            world.log_event(Tone::Plain, Some(id), "The membership change is committed.", text);
        }
        _ => {}
    }
    world.record.committed.push(entry);
    world.record.committed_in.push(term);
    if matches!(entry.command, Command::Value(_) | Command::Members(_)) {
        trail::mark(
            world,
            Moment::Committed { leader: id, index: world.record.committed.len() as u32 },
        );
    }
}

/// Checks Log Matching: if two logs have an entry with the same index and term, all earlier entries
/// must be equal.
fn compare_logs(world: &mut World, id: NodeId, now: &Server) {
    let differs = world.nodes().find(|(_, other)| {
        let common = now.log.iter().zip(&other.log).rposition(|(a, b)| a.term == b.term);
        common.is_some_and(|last| now.log.get(..last) != other.log.get(..last))
    });
    if let Some((other, _)) = differs {
        let a = world.link(id);
        let b = world.link(other);
        world.violate(
            LOG_MATCHING,
            format!("The logs of {a} and {b} have an equal entry, but differ before it."),
        );
    }
}

pub fn log_start_event(world: &mut World) {
    let (head, text) = match world.count() {
        1 => (
            "One server is alone.".into(),
            "Its own vote is a majority, so it will lead and agree with itself.",
        ),
        many => (
            format!("{many} servers start, and none leads."),
            "Each waits for a leader. When the ring around it runs out, it asks for votes.",
        ),
    };
    world.log_event(Tone::Plain, None, &head, text);
}
