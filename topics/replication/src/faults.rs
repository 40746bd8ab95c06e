//! The plan for the failure search, which tries many random runs to find one that breaks a
//! guarantee, such as "no acknowledged write is lost".
//!
//! The plan lists the guarantees, the clients' operations and the faults to inject. An `Episode` is
//! a short sequence of related moves, such as a partition and its healing. A `Remedy` is a change
//! of settings that may restore a guarantee.

use crate::readouts::Invariant;
use crate::settings::{
    Action, CommitMode, ConflictResolution, FailoverDecider, Leaders, ReadSource, Setting, Settings,
};
use cluster::{CLIENTS, CommonFaults, NodeId, letter, node, step_sentence};
use explainer::faults::{Episode, FaultKind, Guarantee, Move, Plan, Remedy, settings_of};

use explainer::settings::Choice;
use explainer::{Assignment, Player};
use sim::{MS, Micros};

const FIRST_LEADER: NodeId = 0;
const SLOW_REPLAY_MS: u32 = 500;
/// The followers have heard from their leader by then.
const START: Micros = 100 * MS;

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);
    let commit = settings.commit();
    let waits_for_ever = commit.waits_for_followers() && !commit.can_fall_back();
    if waits_for_ever && settings.confirmations >= settings.servers {
        return Err("Writes wait for more followers than there are, so none is acknowledged. Add \
                    servers."
            .into());
    }

    // About how long a failover takes: the timeout, and then three round trips.
    let failover = settings.failure_timeout.micros() + 6 * settings.mean_delay.micros();
    let common = CommonFaults::<Action>::new(settings.nodes(), FIRST_LEADER, 0..3 * failover);
    let mut partitions = common.partitions();
    if settings.commit().can_fall_back() {
        // Make a fifth of the partitions outlast MySQL's timeout, so that the leader falls back to
        // asynchronous replication.
        let timeout = settings.semi_sync_timeout.micros();
        let outlasting =
            vec![common.cut(&[FIRST_LEADER]), common.heal().after(timeout..timeout + 3 * failover)];
        partitions.episodes.extend(vec![outlasting; partitions.episodes.len() / 4]);
    }

    let lag = |id| {
        vec![
            Move::fault(Action::Lag(node(id).id, SLOW_REPLAY_MS), format!("{} lags", letter(id)))
                .about(node(id)),
        ]
    };
    let followers = if settings.leaders == Leaders::One { 1..settings.servers() } else { 0..0 };
    Ok(Plan {
        setup: setup(&settings),
        workload_settings: vec![Setting::WritesPerSecond.to(0_u64)],
        guarantees: guarantees(&settings),
        workload: CLIENTS.into_iter().map(|client| session(&settings, client, failover)).collect(),
        operations: 3,
        faults: vec![
            common.crashes(),
            partitions,
            common.pauses(),
            common.delays(),
            FaultKind {
                name: "lagging followers",
                is_default: true,
                episodes: followers.map(lag).collect(),
            },
            common.lost_disks(),
            FaultKind { name: "corrupt logs", is_default: false, episodes: Vec::new() },
        ],
        most_faults: 3,
        window: START..START + 2 * failover,
        sentence: step_sentence,
    })
}

/// The settings in one line, for the search's report.
fn setup(settings: &Settings) -> String {
    if settings.leaders == Leaders::Two {
        let conflicts = match settings.conflict_resolution {
            ConflictResolution::LastWriterWins => "the last write wins",
            ConflictResolution::Merge => "conflicts are merged",
            ConflictResolution::Ask => "conflicts keep both writes",
        };
        return format!("Two leaders, {conflicts}");
    }
    let confirmations =
        if settings.commit().waits_for_followers() { settings.confirmations } else { 0 };
    let failover = if settings.failover_voters().is_empty() { "no" } else { "automatic" };
    format!(
        "Commit mode “{}”, {confirmations} of {} followers must confirm, {failover} failover",
        settings.commit_mode.word(),
        settings.servers - 1
    )
}

/// A client writes, and reads twice soon afterwards and once much later.
fn session(settings: &Settings, client: NodeId, failover: Micros) -> Episode {
    let client = node(client);
    let write_time = 4 * settings.mean_delay.micros() + 2 * settings.flush_time.micros();
    let read = |within| {
        Move::ordinary(Action::Read(client.id), "Client reads").about(client).after(0..within)
    };
    let write = Move::ordinary(Action::Write(client.id), "Client writes").about(client);
    vec![write, read(2 * write_time), read(write_time), read(3 * failover)]
}

fn guarantees(settings: &Settings) -> Vec<Guarantee> {
    let remedy = |name: &str, settings: &[Assignment]| Remedy::new(name, settings.into());
    let guarantee = |invariant: Invariant, title, remedies| Guarantee {
        check: invariant.key(),
        title,
        parts: vec!["gate"],
        shown_after: 0,
        remedies,
        ..Guarantee::default()
    };
    let durable =
        |remedies| guarantee(Invariant::Durable, "No acknowledged write is lost", remedies);
    let own_writes =
        |remedies| guarantee(Invariant::OwnWrites, "A client reads its own writes", remedies);
    if settings.leaders == Leaders::Two {
        let merge = remedy(
            "merged conflicts",
            &[Setting::ConflictResolution.to(ConflictResolution::Merge)],
        );
        return vec![durable(vec![merge]), own_writes(Vec::new())];
    }

    let synchronous = || Setting::CommitMode.to(CommitMode::On);
    let everyone = || Setting::Confirmations.to(settings.servers - 1);
    let manual = || Setting::FailoverDecider.to(FailoverDecider::Manual);
    let caught_up = || Setting::ReadSource.to(ReadSource::CaughtUpFollower);
    let all_disks = remedy("all followers confirming", &[synchronous(), everyone()]);
    let no_failover = remedy("no automatic failover", &[manual()]);
    let for_reads = match settings.read_source {
        ReadSource::Leader | ReadSource::CaughtUpFollower => vec![no_failover.clone()],
        ReadSource::EachFollower | ReadSource::SameFollower => {
            vec![
                remedy("caught-up reads", &[caught_up()]),
                remedy("caught-up, no failover", &[caught_up(), manual()]),
            ]
        }
    };
    vec![
        durable(vec![remedy("synchronous replication", &[synchronous()]), all_disks]),
        guarantee(Invariant::OneLeader, "Only one server leads", vec![no_failover]),
        own_writes(for_reads.clone()),
        guarantee(Invariant::Monotonic, "Reads never go back in time", for_reads),
    ]
}
