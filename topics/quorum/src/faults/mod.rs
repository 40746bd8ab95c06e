//! This topic's plan for “Try to break it”, a search that combines requests and faults at random
//! until a guarantee fails.
//!
//! The plan lists the guarantees, each with *remedies*: changes of settings that might make it
//! hold. `episodes` has the requests and faults, and `story` words the steps of a counterexample.

mod cassandra;
mod episodes;
mod story;

pub use cassandra::COMMIT_LOG;

use crate::invariant::Invariant;
use crate::model::level::Level;
use crate::picture::Extra;
use crate::settings::*;
use crate::types::PerDataCentre;
use episodes::Episodes;
use explainer::faults::{Guarantee, Plan, Premise, Remedy, settings_of};
use explainer::settings::Choice;
use explainer::{OptionalPart, Player};

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);
    let largest_quorum = write_quorum(&settings).max(read_quorum(&settings));
    if largest_quorum > settings.replication_factor() {
        let why =
            "A consistency level needs more replicas than there are. Lower it, or add replicas.";
        return Err(why.into());
    }

    let episodes = Episodes::new(&settings, &run.overlay().names);
    Ok(Plan {
        setup: describe_setup(&settings),
        workload_settings: vec![Setting::Load.to(0)],
        guarantees: guarantees(&settings),
        workload: episodes.workload(),
        operations: 1,
        faults: episodes.faults(),
        most_faults: 3,
        window: episodes.window(),
        sentence: story::sentence,
    })
}

/// How many replicas a write waits for, if its coordinator is in the first data centre.
fn write_quorum(settings: &Settings) -> usize {
    quorum_size(settings, settings.level_of_writes())
}

fn read_quorum(settings: &Settings) -> usize {
    quorum_size(settings, settings.level_of_reads())
}

fn quorum_size(settings: &Settings, level: Level) -> usize {
    // The search uses the first key, whose replicas are the first N nodes.
    let mut replicas_per_dc = PerDataCentre::default();
    for node in 0..settings.replication_factor() {
        replicas_per_dc[node % settings.data_centres] += 1;
    }
    level.needed(&settings.replication_factors(level, replicas_per_dc), 0).into()
}

/// The settings that decide the result: “Sloppy quorum, N = 3, W = 2, R = 2”.
fn describe_setup(settings: &Settings) -> String {
    let n = settings.replication_factor();
    let describe_level = |level| match level {
        Level::Count(count) => n.min(count.into()).to_string(),
        named => named.name().into(),
    };
    let w = describe_level(settings.level_of_writes());
    let r = describe_level(settings.level_of_reads());

    let store = if settings.is_sloppy() {
        "Sloppy quorum, ".into()
    } else if matches!(settings.driver, Driver::None | Driver::Unknown) {
        String::new()
    } else {
        format!("{}, ", settings.driver.label())
    };
    format!("{store}N = {n}, W = {w}, R = {r}")
}

/// Whether the settings describe Cassandra, and not a store like Dynamo.
fn is_cassandra(settings: &Settings) -> bool {
    settings.driver != Driver::None || (settings.has_named_level() && !settings.is_sloppy())
}

fn guarantees(settings: &Settings) -> Vec<Guarantee> {
    let strong = Guarantee {
        remedies: remedies(settings),
        ..read_guarantee(settings, Invariant::Strong, "A read sees the latest write")
    };
    let read_your_writes = Guarantee {
        remedies: remedies(settings),
        not_judged: cassandra::doubt_about_sessions(settings),
        ..read_guarantee(settings, Invariant::ReadYourWrites, "You see your own writes")
    };
    let third = if settings.deletes { stays_deleted(settings) } else { monotonic_reads(settings) };
    vec![strong, read_your_writes, third, durable(settings)]
}

/// What all guarantees about reads have in common.
fn read_guarantee(settings: &Settings, check: Invariant, title: &'static str) -> Guarantee {
    let premises =
        if is_cassandra(settings) { cassandra::premises_of_reads(settings) } else { Vec::new() };
    Guarantee {
        check: check.key(),
        title,
        parts: vec![Extra::Coordinators.key()],
        premises,
        ..Guarantee::default()
    }
}

/// It has no remedies, because no setting helps against an outage that outlasts the grace period.
fn stays_deleted(settings: &Settings) -> Guarantee {
    let mut guarantee =
        read_guarantee(settings, Invariant::StaysDeleted, "Deleted data stays deleted");
    guarantee.premises.push(Premise::new(Setting::GraceDays, ""));
    guarantee
}

fn monotonic_reads(settings: &Settings) -> Guarantee {
    let mut guarantee =
        read_guarantee(settings, Invariant::MonotonicReads, "Reads never go back in time");
    guarantee.premises.push(Premise::new(Setting::ReadRepair, ""));
    guarantee.not_judged = cassandra::doubt_about_sessions(settings);
    guarantee.remedies = if is_cassandra(settings) {
        cassandra::monotonic_remedies(settings)
    } else {
        vec![dynamo_monotonic_remedy(settings)]
    };
    guarantee
}

fn durable(settings: &Settings) -> Guarantee {
    let premises = if is_cassandra(settings) {
        cassandra::premises_of_durability(settings)
    } else {
        Vec::new()
    };
    Guarantee {
        check: Invariant::Durable.key(),
        title: "No acknowledged write is lost",
        parts: vec![Extra::Stamps.key()],
        remedies: remedies(settings),
        premises,
        not_judged: cassandra::doubt_about_durability(settings),
        ..Guarantee::default()
    }
}

/// The remedies against missed and lost writes, the cheapest first.
fn remedies(settings: &Settings) -> Vec<Remedy> {
    if is_cassandra(settings) { cassandra::remedies(settings) } else { dynamo_remedies(settings) }
}

fn dynamo_remedies(settings: &Settings) -> Vec<Remedy> {
    let mut remedies = Vec::new();
    if settings.is_sloppy() {
        remedies.push(Remedy::new("a strict quorum", vec![Setting::SloppyQuorum.to(false)]));
    }

    if settings.write_level == WriteLevel::Count {
        // The smallest W with R + W > N.
        let w = (settings.replication_factor() + 1 - read_quorum(settings)).min(MAX_QUORUM);
        if w > settings.write_quorum {
            remedies.push(Remedy::new(format!("W = {w}"), vec![Setting::WriteQuorum.to(w)]));
        }
    }

    let vector_clocks = Setting::ConflictResolution.to(ConflictResolution::VectorClocks);
    remedies.push(Remedy::new("vector clocks", vec![vector_clocks]));
    remedies
}

/// Reads are monotonic if their quorums overlap each other, and each read repairs its quorum before
/// it returns.
fn dynamo_monotonic_remedy(settings: &Settings) -> Remedy {
    let mut name = "blocking read repair";
    let mut changes = vec![Setting::ReadRepair.to(ReadRepair::Blocking)];

    let read_quorums_overlap = 2 * read_quorum(settings) > settings.replication_factor();
    if !read_quorums_overlap {
        name = "QUORUM reads that repair";
        changes.push(Setting::ReadLevel.to(ReadLevel::Quorum));
    }
    if settings.is_sloppy() {
        name = "strict, repaired quorums";
        changes.push(Setting::SloppyQuorum.to(false));
    }
    Remedy::new(name, changes)
}
