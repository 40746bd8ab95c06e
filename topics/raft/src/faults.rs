//! The plan for "Try to break it", a random search for a run in which a guarantee fails.
//!
//! The search combines *episodes*: short scripts of actions (`Move`s), each after a random delay
//! from a range. Some episodes are the clients' normal work, and others inject faults. All delays
//! here are multiples of the cluster's own timings, so that they suit any settings.

use crate::lock::SESSION_TIMEOUT;
use crate::readouts::Invariant;
use crate::server::number_of;
use crate::settings::{Action, CommitRule, Duplicates, ReadMode, Setting, Settings};
use cluster::{CLIENTS, CommonFaults, NodeId, letter, node, step_sentence};
use explainer::faults::{Episode, FaultKind, Guarantee, Move, Plan, Remedy, settings_of};
use explainer::words::count;
use explainer::{Assignment, Player};
use sim::{MS, Micros};

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);
    let servers = settings.servers as NodeId;
    let election = election_time(&settings);
    let leader = likely_first_leader(run, servers);
    let fault_duration = election / 2..5 * election;
    let common = CommonFaults::new(servers, leader, fault_duration);

    let challengers = (0..servers).filter(|id| *id != leader);
    let leader_changes = challengers
        .map(|challenger| alternate_cut_off_leaders(&settings, &common, [leader, challenger]))
        .collect();
    let faults = vec![
        common.crashes(),
        common.partitions(),
        common.pauses(),
        common.slow_clocks(),
        FaultKind { name: "cut-off new leaders", is_default: true, episodes: leader_changes },
        FaultKind {
            name: "paused clients",
            is_default: true,
            episodes: vec![pause_lock_holder(&settings)],
        },
        common.lost_disks(),
        // The model cannot lie. This kind is listed only as a fault that is not tried.
        FaultKind { name: "lying servers", is_default: false, episodes: Vec::new() },
    ];

    Ok(Plan {
        setup: describe_setup(&settings),
        workload_settings: Vec::new(),
        guarantees: guarantees(),
        workload: workload(&settings),
        operations: 1,
        faults,
        most_faults: 4,
        window: 2 * election..6 * election,
        sentence: step_sentence,
    })
}

/// The mean time for a request and its reply, between the servers that are farthest apart.
fn round_trip(settings: &Settings) -> Micros {
    let region_delay = if settings.regions > 1 { settings.region_delay.micros() } else { 0 };
    2 * (settings.mean_delay.micros() + region_delay)
}

/// About how long it takes to notice a missing leader and to elect another.
fn election_time(settings: &Settings) -> Micros {
    settings.election_timeout.micros() + round_trip(settings)
}

/// Without actions, the first server in the event log is the first candidate, which usually wins.
fn likely_first_leader(run: &dyn Player, servers: NodeId) -> NodeId {
    let first_candidate = run.all_events().iter().find_map(|event| event.subject);
    (0..servers).find(|id| Some(node(*id)) == first_candidate).unwrap_or(0)
}

/// The settings that decide the result, as a phrase.
fn describe_setup(settings: &Settings) -> String {
    let servers = count(settings.servers, "server");
    let commits =
        if settings.commit_rule == CommitRule::AnyTerm { ", commits of any term" } else { "" };
    let reads = match settings.read_mode {
        ReadMode::Majority => "by read index",
        ReadMode::Log => "through the log",
        ReadMode::AtOnce => "without a check",
        ReadMode::Lease => "by lease",
    };
    let retries = if settings.retry_after.is_zero() { "no retries" } else { "retries" };
    let tokens = if settings.fencing { "checked" } else { "unchecked" };
    format!("{servers}{commits}, reads {reads}, {retries}, lock tokens {tokens}")
}

fn guarantees() -> Vec<Guarantee> {
    let fenced = guarantee(
        Invariant::Fenced,
        "A lock keeps its old holder out",
        "fencing tokens",
        Setting::Fencing.to(true),
    );
    vec![
        guarantee(
            Invariant::LeaderCompleteness,
            "No committed entry is lost",
            "Raft’s commit rule",
            Setting::CommitRule.to(CommitRule::OwnTerm),
        ),
        guarantee(
            Invariant::FreshReads,
            "A read sees the latest commit",
            "a read index",
            Setting::ReadMode.to(ReadMode::Majority),
        ),
        guarantee(
            Invariant::AppliedOnce,
            "A write takes effect once",
            "deduplication",
            Setting::Duplicates.to(Duplicates::Ignored),
        ),
        Guarantee { parts: vec!["lock", "no-heartbeats"], ..fenced },
    ]
}

/// A check that the search tries to break, and the setting that it suggests if it succeeds.
fn guarantee(check: Invariant, title: &'static str, remedy: &str, fix: Assignment) -> Guarantee {
    Guarantee {
        check: check.key(),
        title,
        // The parts of the picture that show the failure.
        parts: vec!["table", "votes", "clients", "no-heartbeats"],
        shown_after: 0,
        remedies: vec![Remedy::new(remedy, vec![fix])],
        ..Guarantee::default()
    }
}

/// What the clients do: a write and then a read from every server, either once or four times.
fn workload(settings: &Settings) -> Vec<Episode> {
    let write_and_read = |write_delay| {
        let write = Move::ordinary(Action::Write, "Client writes").about(node(CLIENTS[0]));
        let mut moves = vec![write.after(write_delay)];
        for id in 0..settings.servers as NodeId {
            let label = format!("Read from {}", letter(id));
            let read = Move::ordinary(Action::ReadFrom(number_of(id)), label).about(node(id));
            // All reads happen at the same time, soon after the write.
            let delay = if id == 0 { 0..4 * round_trip(settings) } else { 0..0 };
            moves.push(read.after(delay));
        }
        moves
    };

    let once = write_and_read(0..0);
    let election = election_time(settings);
    let mut four_times = once.clone();
    for _ in 0..3 {
        four_times.extend(write_and_read(election..2 * election));
    }
    // An episode that is listed twice is twice as likely.
    vec![once, four_times.clone(), four_times]
}

/// Two servers take turns: each starts an election, is cut off soon afterwards, and then gets a
/// write. This leaves entries of several terms uncommitted, as in figure 8 of the Raft paper.
fn alternate_cut_off_leaders(
    settings: &Settings,
    common: &CommonFaults<Action>,
    servers: [NodeId; 2],
) -> Episode {
    let trip = round_trip(settings);
    let heartbeat = settings.heartbeat_interval.micros();
    let timeout = settings.election_timeout.micros();
    // With a quorum check, followers ignore a candidate until their leader has been silent for a
    // timeout.
    let checks_quorum = settings.check_quorum || settings.read_mode == ReadMode::Lease;
    let earliest_election = if checks_quorum { timeout } else { heartbeat + trip };

    let mut moves = Vec::new();
    for id in servers.repeat(2) {
        let elect = Move::fault(Action::Elect(number_of(id)), format!("{} times out", letter(id)));
        let write = Move::ordinary(Action::TryWrite, "Client writes");
        moves.extend([
            elect.about(node(id)).after(earliest_election..timeout + trip),
            common.cut(&[id]).after(2 * trip..4 * trip + heartbeat),
            write.about(node(CLIENTS[0])).after(0..trip),
        ]);
    }
    moves.push(common.heal());
    moves
}

/// Both clients use the lock. The first pauses between getting it and writing, for so long that its
/// session expires.
fn pause_lock_holder(settings: &Settings) -> Episode {
    let trip = round_trip(settings);
    let pause = (2 * SESSION_TIMEOUT + 4 * trip).next_multiple_of(100 * MS);
    let pause_ms = (pause / MS) as u32;
    let [first, second] = CLIENTS.map(node);
    vec![
        Move::ordinary(Action::Lock(1), "Client locks").about(first),
        Move::fault(Action::Stall(1, pause_ms), "Client pauses")
            .about(first)
            .after(2 * trip..pause / 2),
        Move::ordinary(Action::Lock(2), "Client locks").about(second).after(0..pause / 4),
        Move::ordinary(Action::Store(2), "Client writes").about(second).after(pause / 2..pause),
        Move::ordinary(Action::Store(1), "Client writes").about(first).after(0..pause / 2),
    ]
}
