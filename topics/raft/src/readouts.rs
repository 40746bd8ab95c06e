//! The safety checks and statistics of a Raft simulation.

use crate::clients::value_name;
use crate::model::{Command, Role};
use crate::record::{Record, leader};
use crate::settings::Duplicates;
use crate::{Rules, World, lock};
use cluster::{CLIENTS, Readouts};
use explainer::report::Claim;
use explainer::{Check, Ranked, Readout};
use histories::zones::Watch;
use sim::Micros;
use sim::order::by_time;

pub const ONE_LEADER: Claim =
    Claim::new("one-leader", "Each term has at most one leader", "A term had two leaders");
pub const LOG_MATCHING: Claim = Claim::new(
    "log-matching",
    "Logs with the same entry are equal up to it",
    "Two logs share an entry, but differ before it",
);
pub const COMPLETE: Claim = Claim::new(
    "complete",
    "Every leader has all entries committed before its term",
    "A leader lacked a committed entry",
);
pub const SAME_ORDER: Claim = Claim::new(
    "same-order",
    "No two servers commit different entries at one place",
    "Two servers committed different entries at one place",
);
pub const FRESH_READS: Claim = Claim::new(
    "fresh-reads",
    "Every read returns the latest committed value",
    "A read missed the latest committed value",
);
pub const ONCE: Claim =
    Claim::new("once", "Each value takes effect once", "A value took effect twice");
const LINEARIZABLE: Claim = Claim::new(
    "linearizable",
    "The clients’ history is linearizable",
    "The clients’ history is not linearizable",
);
pub const FENCED: Claim = Claim::new(
    "fenced",
    "No former holder of the lock overwrites a later one",
    "A former holder of the lock overwrote a later one",
);

impl Readouts for Rules {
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

    fn readouts(world: &World) -> Vec<Readout> {
        let record = &world.record;
        let lead = leader(world);
        let term = world.running().map(|(_, server)| server.term).max().unwrap_or(0);
        let done = record.writes.iter().filter(|write| write.committed.is_some()).count();
        let took = record.writes.iter().rev().find_map(|write| Some(write.committed? - write.sent));
        let values = || record.committed.iter().filter(|entry| entry.value().is_some());
        let lost = lead
            .map(|(_, leader)| values().filter(|entry| !leader.log.contains(entry)).count() as f64);
        let stranded = values()
            .filter(|entry| world.running().all(|(_, server)| !server.log.contains(entry)))
            .count();
        let copies =
            values().filter(|entry| entry.value() == Some(record.writes.len() as u32)).count();
        let effects = match world.settings.duplicates {
            Duplicates::Ignored => copies.min(1),
            Duplicates::Applied => copies,
        };
        let answered = || record.reads.iter().filter(|read| read.answered.is_some());
        let got = answered()
            .next_back()
            .map(|read| (f64::from(read.value.unwrap_or(0)), value_name(read.value)));
        let read_took = answered().next_back().and_then(|read| Some(read.answered? - read.sent));
        let holder = lock::queue(&record.committed).first().map(|request| request.client);
        let holder = holder.map(|client| (client as f64 + 1.0, world.name(CLIENTS[client])));
        let ended_sessions = record
            .committed
            .iter()
            .filter(|entry| matches!(entry.command, Command::EndSession(_)))
            .count();
        let mut readouts = vec![
            Readout::word(
                "leader",
                lead.map(|(id, _)| (f64::from(id) + 1.0, world.name(id))),
                "is the leader",
            ),
            Readout::count("term", term as usize, "is the highest term"),
            Readout::count("committed", done, "values are committed"),
            Readout::count("written", record.writes.len(), "values were written"),
            Readout::count("effects", effects, "times the last value took effect"),
            Readout::ms("took", took, "until the last value was committed"),
            Readout::ms("gap", record.gap, "without a leader, the last time"),
            Readout::number("lost", lost, 0, "", "committed values are lost"),
            Readout::count("elections", record.elections, "elections were started"),
            Readout::word("got", got, "is what the last read returned"),
            Readout::ms("read-took", read_took, "until the last read was answered"),
            Readout::count("answered", answered().count(), "reads were answered"),
            Readout::count("old-reads", answered().filter(|read| read.is_old).count(), ""),
            Readout::count("votes", record.votes, ""),
            Readout::count(
                "voters",
                world.running().filter(|(_, it)| it.term == term && it.vote != 0).count(),
                "",
            ),
            Readout::count(
                "leaders",
                world.running().filter(|(_, server)| server.role == Role::Leader).count(),
                "",
            ),
            Readout::number(
                "majority",
                lead.map(|(_, leader)| f64::from(leader.majority())),
                0,
                "",
                "",
            ),
            Readout::count("stranded", stranded, ""),
            Readout::count("snapshots", record.snapshots, ""),
            Readout::count("ended", ended_sessions, ""),
            Readout::word("holder", holder, ""),
            Readout::count(
                "believers",
                record.lock.sessions.iter().filter(|it| it.token.is_some()).count(),
                "",
            ),
            Readout::count("stale-writes", record.lock.stale_writes, ""),
        ];
        readouts.extend(totals(world));
        readouts
    }

    fn checks(world: &World) -> Vec<Check> {
        let mut violations = world.violations.clone();
        if let Some((at, why)) = history_violation(&world.record) {
            violations.add(LINEARIZABLE, at, why);
        }
        violations.checks(&[
            ONE_LEADER,
            LOG_MATCHING,
            COMPLETE,
            SAME_ORDER,
            FRESH_READS,
            ONCE,
            LINEARIZABLE,
            FENCED,
        ])
    }
}

/// Results of the whole run, for the ranking.
fn totals(world: &World) -> [Readout; 6] {
    let record = &world.record;
    let latencies: Vec<_> =
        record.writes.iter().filter_map(|write| Some(write.committed? - write.sent)).collect();
    let leaderless = record.all_gaps + record.without_leader.map_or(0, |since| world.now - since);
    let answers = record
        .writes
        .iter()
        .map(|write| write.answered)
        .chain(record.reads.iter().map(|read| read.answered));
    let values = || record.committed.iter().filter_map(|entry| entry.value());
    let repeated = match world.settings.duplicates {
        Duplicates::Ignored => 0,
        Duplicates::Applied => values()
            .enumerate()
            .filter(|(place, value)| values().take(*place).any(|it| it == *value))
            .count(),
    };
    [
        Readout::ms(
            "latency",
            latencies.iter().sum::<Micros>().checked_div(latencies.len() as Micros),
            "",
        ),
        Readout::ms("leaderless", Some(leaderless), ""),
        Readout::count("lost-commits", record.lost_commits, ""),
        Readout::count("repeated", repeated, ""),
        Readout::count(
            "unanswered",
            answers.filter(Option::is_none).count() + record.requests_without_leader,
            "",
        ),
        Readout::count("running", world.running().count(), ""),
    ]
}

/// The time and explanation of the first linearizability violation in the history that the clients
/// observed.
fn history_violation(record: &Record) -> Option<(Micros, String)> {
    // Operation ids: writes are numbered `1..=writes`, like their values, and reads start at
    // `writes + 1`.
    let mut watch = Watch::default();
    let mut ends = Vec::new();
    let writes = record.writes.len() as u32;
    for (write, number) in record.writes.iter().zip(1..) {
        watch.begin(number, write.sent);
        if let Some(at) = write.answered {
            ends.push((at, (number, None)));
        }
    }
    for (read, number) in record.reads.iter().zip(writes + 1..) {
        if let Some(at) = read.answered {
            ends.push((at, (number, Some(read))));
        }
    }
    for (at, (number, read)) in by_time(ends) {
        match read {
            Some(read) => watch.read(number, read.sent, read.value, at),
            None => watch.acknowledge(number, at),
        }
    }
    let name = |number| {
        if number > writes {
            format!("read {}", number - writes)
        } else {
            format!("the write of v{number}")
        }
    };
    let clash = watch.clash()?;
    Some((
        clash.at,
        format!("The clients’ {}", clash.words(&name, &|value| value_name(Some(value)))),
    ))
}
