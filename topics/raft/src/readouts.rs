//! The safety checks and the metrics ("readouts") of a Raft run, which the page shows beside the
//! picture.
//!
//! A readout has a key, by which lessons and comparisons refer to it, and a label. One with an
//! empty label exists only for them. A readout that shows a word also has a number to compare.

use crate::clients::{Read, Write, value_name};
use crate::model::{Command, Entry, NO_SERVER, Role};
use crate::record::{Record, leader};
use crate::settings::{Duplicates, Settings};
use crate::{World, lock};
use cluster::CLIENTS;
use explainer::{Check, Ranked, Readout, Readouts};
use histories::zones::Watch;
use sim::{Micros, order};

explainer::checks! {
    /// The first four are the safety properties of the Raft paper. The others are what clients see.
    pub enum Invariant {
        ElectionSafety = (
            "one-leader",
            "Each term has at most one leader",
            "A term had two leaders",
        ),
        LogMatching = (
            "log-matching",
            "Logs with the same entry are equal up to it",
            "Two logs share an entry, but differ before it",
        ),
        LeaderCompleteness = (
            "complete",
            "Every leader has all entries committed before its term",
            "A leader lacked a committed entry",
        ),
        StateMachineSafety = (
            "same-order",
            "No two servers commit different entries at one place",
            "Two servers committed different entries at one place",
        ),
        FreshReads = (
            "fresh-reads",
            "Every read returns the latest committed value",
            "A read missed the latest committed value",
        ),
        AppliedOnce = ("once", "Each value takes effect once", "A value took effect twice"),
        Linearizable = (
            "linearizable",
            "The clients’ history is linearizable",
            "The clients’ history is not linearizable",
        ),
        Fenced = (
            "fenced",
            "No former holder of the lock overwrites a later one",
            "A former holder of the lock overwrote a later one",
        ),
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("committed", "values committed"),
        Ranked::lower_is_better("latency", "mean commit latency"),
        Ranked::lower_is_better("leaderless", "total time leaderless"),
        Ranked::lower_is_better("lost-commits", "lost commits"),
        Ranked::lower_is_better("old-reads", "stale reads"),
        Ranked::lower_is_better("repeated", "values applied again"),
        Ranked::lower_is_better("stale-writes", "writes without a lock"),
        Ranked::lower_is_better("unanswered", "unanswered requests"),
        Ranked::neutral("elections", "elections started"),
        Ranked::neutral("answered", "reads answered"),
        Ranked::neutral("running", "servers running"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let mut readouts = main_readouts(self);
        readouts.extend(read_readouts(&self.record));
        readouts.extend(cluster_readouts(self));
        readouts.extend(lock_readouts(self));
        readouts.extend(totals(self));
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        // All other checks are made while the run goes on.
        let mut violations = self.violations.clone();
        if let Some((at, why)) = linearizability_violation(&self.record) {
            violations.add(Invariant::Linearizable, at, why);
        }
        violations.checks(Invariant::CLAIMS)
    }
}

/// The committed entries that write a value.
fn committed_writes(record: &Record) -> impl Iterator<Item = &Entry> {
    record.committed.iter().filter(|entry| entry.value().is_some())
}

fn highest_term(world: &World) -> u32 {
    world.running().map(|(_, server)| server.current_term).max().unwrap_or(0)
}

/// The leader, its elections, and the fate of the writes.
fn main_readouts(world: &World) -> Vec<Readout> {
    let record = &world.record;
    let leader = leader(world);
    let leader_name = leader.map(|(id, _)| (f64::from(id) + 1.0, world.name(id)));
    let committed = record.writes.iter().filter(|write| write.committed.is_some()).count();
    let last_latency = record.writes.iter().rev().find_map(Write::commit_latency);
    let lost = leader.map(|(_, leader)| {
        committed_writes(record).filter(|entry| !leader.log.contains(entry)).count() as f64
    });

    let last_value = record.writes.len() as u32;
    let copies = committed_writes(record).filter(|entry| entry.value() == Some(last_value)).count();
    let effects = match world.settings.duplicates {
        Duplicates::Ignored => copies.min(1),
        Duplicates::Applied => copies,
    };

    vec![
        Readout::word("leader", leader_name, "is the leader"),
        Readout::count("term", highest_term(world) as usize, "is the highest term"),
        Readout::count("committed", committed, "values are committed"),
        Readout::count("written", record.writes.len(), "values were written"),
        Readout::count("effects", effects, "times the last value took effect"),
        Readout::ms("took", last_latency, "until the last value was committed"),
        Readout::ms("gap", record.last_leaderless, "without a leader, the last time"),
        Readout::number("lost", lost, 0, "", "committed values are lost"),
        Readout::count("elections", record.elections, "elections were started"),
    ]
}

fn read_readouts(record: &Record) -> [Readout; 4] {
    let answered = || record.reads.iter().filter(|read| read.answered.is_some());
    let last = answered().next_back();
    // As a number, "nothing" is 0.
    let last_value = last.map(|read| (f64::from(read.value.unwrap_or(0)), value_name(read.value)));
    let last_latency = last.and_then(|read| Some(read.answered? - read.sent));
    [
        Readout::word("got", last_value, "is what the last read returned"),
        Readout::ms("read-took", last_latency, "until the last read was answered"),
        Readout::count("answered", answered().count(), "reads were answered"),
        Readout::count("old-reads", answered().filter(|read| read.is_stale).count(), ""),
    ]
}

fn cluster_readouts(world: &World) -> [Readout; 6] {
    let record = &world.record;
    let running = || world.running().map(|(_, server)| server);
    let term = highest_term(world);
    let voters = running()
        .filter(|server| server.current_term == term && server.voted_for != NO_SERVER)
        .count();
    let leaders = running().filter(|server| server.role == Role::Leader).count();
    let majority = leader(world).map(|(_, leader)| f64::from(leader.majority()));
    let on_no_running_server = committed_writes(record)
        .filter(|entry| running().all(|server| !server.log.contains(entry)))
        .count();
    [
        Readout::count("votes", record.winning_votes, ""),
        Readout::count("voters", voters, ""),
        Readout::count("leaders", leaders, ""),
        Readout::number("majority", majority, 0, "", ""),
        Readout::count("stranded", on_no_running_server, ""),
        Readout::count("snapshots", record.snapshots, ""),
    ]
}

fn lock_readouts(world: &World) -> [Readout; 4] {
    let Record { committed, lock, .. } = &world.record;
    let ended_sessions =
        committed.iter().filter(|entry| matches!(entry.command, Command::EndSession(_))).count();
    let holder = lock::holder(committed)
        .map(|holder| (holder.client as f64 + 1.0, world.name(CLIENTS[holder.client])));
    let believed_holders = lock.sessions.iter().filter(|session| session.token.is_some()).count();
    [
        Readout::count("ended", ended_sessions, ""),
        Readout::word("holder", holder, ""),
        Readout::count("believers", believed_holders, ""),
        Readout::count("stale-writes", lock.stale_writes, ""),
    ]
}

/// Results of the whole run, by which several runs are ranked.
fn totals(world: &World) -> [Readout; 6] {
    let record = &world.record;
    let latencies: Vec<Micros> = record.writes.iter().filter_map(Write::commit_latency).collect();
    let mean_latency = latencies.iter().sum::<Micros>().checked_div(latencies.len() as Micros);

    let leaderless_now = record.leaderless_since.map_or(0, |since| world.now - since);
    let leaderless = record.total_leaderless + leaderless_now;

    let applied_again = match world.settings.duplicates {
        Duplicates::Ignored => 0,
        Duplicates::Applied => count_duplicates(record),
    };

    let unanswered_writes = record.writes.iter().filter(|write| write.answered.is_none()).count();
    let unanswered_reads = record.reads.iter().filter(|read| read.answered.is_none()).count();
    let unanswered = unanswered_writes + unanswered_reads + record.requests_without_leader;

    [
        Readout::ms("latency", mean_latency, ""),
        Readout::ms("leaderless", Some(leaderless), ""),
        Readout::count("lost-commits", record.lost_commits, ""),
        Readout::count("repeated", applied_again, ""),
        Readout::count("unanswered", unanswered, ""),
        Readout::count("running", world.running().count(), ""),
    ]
}

/// How many committed entries repeat the value of an earlier one.
fn count_duplicates(record: &Record) -> usize {
    let values = || record.committed.iter().filter_map(Entry::value);
    let is_duplicate = |position, value| values().take(position).any(|earlier| earlier == value);
    values().enumerate().filter(|(position, value)| is_duplicate(*position, *value)).count()
}

/// An operation whose answer has reached its client.
#[derive(Clone, Copy)]
enum Completed<'a> {
    Write { value: u32 },
    Read { id: u32, read: &'a Read },
}

/// The time and the explanation of the first violation of linearizability in the history that the
/// clients observed.
fn linearizability_violation(record: &Record) -> Option<(Micros, String)> {
    // The checker wants one id for each operation. A write's id is its value, and the reads follow.
    let write_count = record.writes.len() as u32;
    let mut checker = Watch::default();
    let mut completions = Vec::new();
    for (write, value) in record.writes.iter().zip(1..) {
        checker.begin(value, write.sent);
        if let Some(at) = write.answered {
            completions.push((at, Completed::Write { value }));
        }
    }
    for (read, id) in record.reads.iter().zip(write_count + 1..) {
        if let Some(at) = read.answered {
            completions.push((at, Completed::Read { id, read }));
        }
    }

    for (at, operation) in order::sorted_by_key(completions, |(at, _)| *at) {
        match operation {
            Completed::Write { value } => checker.acknowledge(value, at),
            Completed::Read { id, read } => checker.read(id, read.sent, read.value, at),
        }
    }

    let violation = checker.clash()?;
    let operation_name = |id| {
        if id > write_count {
            format!("read {}", id - write_count)
        } else {
            format!("the write of v{id}")
        }
    };
    let explanation = violation.words(&operation_name, &|value| value_name(Some(value)));
    Some((violation.at, format!("The clients’ {explanation}")))
}
