//! The guarantees, workload and faults for the failure search.

use crate::lock::SESSION_TIMEOUT;
use crate::readouts::{COMPLETE, FENCED, FRESH_READS, ONCE};
use crate::settings::{Action, CommitRule, Duplicates, ReadMode, Setting, Settings};
use cluster::{CLIENTS, CommonFaults, NodeId, letter, node, step_sentence};
use explainer::Player;
use explainer::faults::{Episode, FaultKind, Guarantee, Move, Plan, Remedy, settings_of};
use explainer::report::Claim;
use explainer::words::count;
use sim::{MS, Micros};

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);
    let servers = settings.servers as NodeId;
    let election = settings.election_timeout.micros() + round_trip(&settings);
    // Without actions, the first server in the log is the first candidate, which usually wins.
    let candidate = run.all_events().iter().find_map(|event| event.subject);
    let leader = (0..servers).find(|id| Some(node(*id)) == candidate).unwrap_or(0);
    let common = CommonFaults::new(servers, leader, election / 2..5 * election);
    let mut write_and_read =
        vec![Move::ordinary(Action::Write, "Client writes").about(node(CLIENTS[0]))];
    write_and_read.extend((0..servers).map(|id| {
        let read =
            Move::ordinary(Action::ReadFrom(node(id).id), format!("Read from {}", letter(id)));
        read.about(node(id)).after(if id == 0 { 0..4 * round_trip(&settings) } else { 0..0 })
    }));
    let mut later = write_and_read.clone();
    later[0].delay = election..2 * election;
    let repeated = [write_and_read.clone(), later.clone(), later.clone(), later].concat();
    let rivals = (0..servers).filter(|id| *id != leader);
    Ok(Plan {
        setup: setup(&settings),
        workload_settings: Vec::new(),
        guarantees: guarantees(),
        workload: vec![write_and_read, repeated.clone(), repeated],
        operations: 1,
        faults: vec![
            common.crashes(),
            common.partitions(),
            common.pauses(),
            common.slow_clocks(),
            FaultKind {
                name: "cut-off new leaders",
                is_default: true,
                episodes: rivals
                    .map(|rival| take_turns(&settings, &common, [leader, rival]))
                    .collect(),
            },
            FaultKind {
                name: "paused clients",
                is_default: true,
                episodes: vec![paused_holder(&settings)],
            },
            common.lost_disks(),
            FaultKind { name: "lying servers", is_default: false, episodes: Vec::new() },
        ],
        most_faults: 4,
        window: 2 * election..6 * election,
        sentence: step_sentence,
    })
}

fn round_trip(settings: &Settings) -> Micros {
    let distance = if settings.regions > 1 { settings.region_delay.micros() } else { 0 };
    2 * (settings.mean_delay.micros() + distance)
}

fn setup(settings: &Settings) -> String {
    let reads = match settings.read_mode {
        ReadMode::Majority => "by read index",
        ReadMode::Log => "through the log",
        ReadMode::AtOnce => "without a check",
        ReadMode::Lease => "by lease",
    };
    let commits =
        if settings.commit_rule == CommitRule::AnyTerm { ", commits of any term" } else { "" };
    let retries = if settings.retry_after.is_zero() { "no retries" } else { "retries" };
    let tokens = if settings.fencing { "checked" } else { "unchecked" };
    format!(
        "{}{commits}, reads {reads}, {retries}, lock tokens {tokens}",
        count(settings.servers, "server")
    )
}

fn guarantees() -> Vec<Guarantee> {
    let guarantee = |claim: Claim, title, remedy: &str, setting| Guarantee {
        check: claim.key,
        title,
        parts: vec!["table", "votes", "clients", "no-heartbeats"],
        shown_after: 0,
        remedies: vec![Remedy::new(remedy, vec![setting])],
        ..Guarantee::default()
    };
    let complete = guarantee(
        COMPLETE,
        "No committed entry is lost",
        "Raft’s commit rule",
        Setting::CommitRule.to(CommitRule::OwnTerm),
    );
    let fenced = guarantee(
        FENCED,
        "A lock keeps its old holder out",
        "fencing tokens",
        Setting::Fencing.to(true),
    );
    vec![
        complete,
        guarantee(
            FRESH_READS,
            "A read sees the latest commit",
            "a read index",
            Setting::ReadMode.to(ReadMode::Majority),
        ),
        guarantee(
            ONCE,
            "A write takes effect once",
            "deduplication",
            Setting::Duplicates.to(Duplicates::Ignored),
        ),
        Guarantee { parts: vec!["lock", "no-heartbeats"], ..fenced },
    ]
}

/// Two servers take turns: each starts an election, is cut off soon afterwards, and then gets a
/// write.
fn take_turns(settings: &Settings, common: &CommonFaults<Action>, rivals: [NodeId; 2]) -> Episode {
    let trip = round_trip(settings);
    let heartbeat = settings.heartbeat_interval.micros();
    // With a quorum check, followers ignore a candidate until their leader has been silent for a
    // timeout.
    let timeout = settings.election_timeout.micros();
    let is_loyal = settings.check_quorum || settings.read_mode == ReadMode::Lease;
    let silence = if is_loyal { timeout..timeout + trip } else { heartbeat + trip..timeout + trip };
    let turn = |id| {
        let elect = Move::fault(Action::Elect(node(id).id), format!("{} times out", letter(id)));
        [
            elect.about(node(id)).after(silence.clone()),
            common.cut(&[id]).after(2 * trip..4 * trip + heartbeat),
            Move::ordinary(Action::TryWrite, "Client writes")
                .about(node(CLIENTS[0]))
                .after(0..trip),
        ]
    };
    rivals.repeat(2).into_iter().flat_map(turn).chain([common.heal()]).collect()
}

/// Both clients use the lock, and the first pauses between getting it and writing.
fn paused_holder(settings: &Settings) -> Episode {
    let trip = round_trip(settings);
    let pause = (2 * SESSION_TIMEOUT + 4 * trip).next_multiple_of(100 * MS);
    let [first, second] = CLIENTS.map(node);
    vec![
        Move::ordinary(Action::Lock(1), "Client locks").about(first),
        Move::fault(Action::Stall(1, (pause / MS) as u32), "Client pauses")
            .about(first)
            .after(2 * trip..pause / 2),
        Move::ordinary(Action::Lock(2), "Client locks").about(second).after(0..pause / 4),
        Move::ordinary(Action::Store(2), "Client writes").about(second).after(pause / 2..pause),
        Move::ordinary(Action::Store(1), "Client writes").about(first).after(0..pause / 2),
    ]
}
