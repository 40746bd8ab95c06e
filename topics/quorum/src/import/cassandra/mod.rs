//! Imports pasted errors and configurations of Cassandra and its drivers.
//!
//! `parsers::diagnosis` does the reading, and [`CASSANDRA`] describes the product to it. The paste
//! is split into `Statement`s, such as a keyspace's replication or a consistency level. `convert`
//! turns each into a `Conversion`: settings of the simulation, or the reason why there are none.

mod findings;
mod levels;
mod listing;
mod scopes;
mod signs;

use super::outage;
use crate::faults::COMMIT_LOG;
use crate::model::level::Level;
use crate::settings::{ConflictResolution, Driver, ReadRepair, Setting, Settings};
use explainer::own_data::{Fit, Import, Reading, Text};
use listing::Listing;
use parsers::clients::Clients;
use parsers::configuration::{
    Configuration, Conversion, Dialect, Statement, seconds_as_millis, switch,
};
use parsers::diagnosis::{self, Product};
use parsers::keyspace::{ANY_CENTRE, Replication};
use parsers::known_errors;
use signs::*;

pub const IMPORT: Import = Import {
    kind: "quorum-config",
    hint: "An error of Cassandra or its drivers, CREATE KEYSPACE or CREATE TABLE, cassandra.yaml, \
           a driver’s configuration or code, or a diff of these.",
    example: "Not enough replicas available for query at consistency QUORUM \
              (2 required but only 1 alive)\n\
              CREATE KEYSPACE shop WITH replication = \
              {'class': 'SimpleStrategy', 'replication_factor': 3};",
    fit,
    read,
    ..diagnosis::IMPORT
};

const CASSANDRA: Product<Settings> = Product {
    context: &[
        "cassandra",
        "datastax",
        "scylla",
        "cql",
        "keyspace",
        "consistency",
        "simplestrategy",
        "topologystrategy",
        "readrepair",
        "decoratedkey",
    ],
    errors: include_str!("../errors.tsv"),
    dialect: Dialect {
        spellings: SPELLINGS,
        repeatable: &[
            ANY_CENTRE,
            scopes::READS,
            scopes::WRITES,
            scopes::SHELL,
            scopes::PROFILE,
            scopes::SOME_REQUESTS,
        ],
        convert,
        find: |lines, settings| {
            scopes::levels(lines, settings.driver).into_iter().chain(signs::find(lines)).collect()
        },
    },
    clients: Some(Clients {
        detect: |text| driver(text.as_str()).map(|found| Setting::Driver.to(found)),
        unknown: || Setting::Driver.to(Driver::Unknown),
    }),
    replication: &[
        Setting::Replicas.key(),
        Setting::ReplicasPerDc.key(),
        Setting::DataCentres.key(),
    ],
    absent_side: |_, _| None,
    findings: findings::all,
    script: |configuration, _| script(configuration),
    adapt: outage::script,
};

const GRACE: &str = "gc_grace_seconds";
const DAY_MS: i64 = 86_400_000;
const SPELLINGS: &[&str] = &[
    "?replication_factor",
    "read_request_timeout read_request_timeout_in_ms",
    "write_request_timeout write_request_timeout_in_ms",
];

/// How sure it is that the text is for this import. nodetool's list of nodes that are down is left
/// to the hash-ring topic, unless an error message also says how many replicas were required.
fn fit(text: &str) -> Fit {
    let lists_down_node = text.lines().any(|line| line.trim_start().starts_with("DN "));
    CASSANDRA.fit(text).only_if(!lists_down_node || text.contains("require"))
}

fn read(text: &Text) -> Result<Reading, String> {
    let mut reading = product_for(text).read(text)?;
    if let Reading::Done(imported) = &mut reading {
        let listing = Listing::of(text);
        listing.mark_in(text);
        let leading = listing.mismatches(text).into_iter().chain(listing.down_nodes());
        imported.findings.splice(..0, leading);
    }
    Ok(reading)
}

/// Leaves out the findings about a driver's default level if an error message names a level, which
/// is better evidence.
fn product_for(text: &Text) -> Product<Settings> {
    let errors = known_errors::find(text, CASSANDRA.errors);
    let messages = errors.iter().flat_map(|error| &error.lines).map(|at| text.at(*at));
    let mut words =
        messages.flat_map(|message| message.split(|c: char| !c.is_alphanumeric() && c != '_'));
    if words.any(|word| Level::NAMED.iter().any(|level| level.name() == word)) {
        return Product { findings: findings::of_stated_values, ..CASSANDRA };
    }
    CASSANDRA
}

/// The query of the link to the run that shows a configuration: under load, one node crashes and
/// comes back.
fn script(configuration: &Configuration<Settings>) -> String {
    let settings = &configuration.settings;
    let like_riak = if settings.driver == Driver::None { "sloppy=on&suspect=2000&" } else { "" };
    // Each data centre needs a node for each of its replicas.
    let nodes = (settings.replicas + 2).max(settings.replicas_per_dc * settings.data_centres);
    format!("{like_riak}nodes={nodes}&load=20&do=300ms:crash(2);700ms:restart(2)")
}

fn convert(statement: &Statement, all: &[Statement], settings: &Settings) -> Option<Conversion> {
    let value = &*statement.value;
    let replicas = [Setting::Replicas, Setting::ReplicasPerDc, Setting::DataCentres];
    Some(match statement.name {
        DRIVER => Conversion::Exact(vec![Setting::Driver.to(settings.driver)]),
        KEYSPACE => replication(value).unwrap_or_else(|| {
            Conversion::unmodelled(&replicas, "the replication factors are not plain numbers")
        }),
        ANY_CENTRE if Statement::last(all, KEYSPACE).is_some() => Conversion::Covered,
        ALTERED_KEYSPACE => {
            Conversion::unmodelled(&replicas, "new replicas are empty until a full repair")
        }
        LISTED_CENTRES if factors_in(all).is_some_and(|factors| factors.len() > 1) => {
            Conversion::Unused("the keyspace names its data centres".into())
        }
        LISTED_CENTRES => {
            Conversion::unmodelled(&replicas, "the paste does not show the replicas of each one")
        }
        OWN_TIMESTAMPS => Conversion::unmodelled(
            &[Setting::ClockSkew],
            "here, a later write has a later timestamp",
        ),
        TRANSACTION => {
            Conversion::unmodelled(&[Setting::ConflictResolution], "the simulator has no Paxos")
        }
        VIEW => Conversion::unmodelled(
            &[Setting::ReadLevel],
            "a view can lag behind its table at any level",
        ),
        NO_COMMIT_LOG => Conversion::Unmodelled(
            vec![COMMIT_LOG],
            "here, an acknowledged write is on disk".into(),
        ),
        GRACE => grace_period(seconds_as_millis(value)?)?,
        "read_request_timeout" if Statement::last(all, "write_request_timeout").is_some() => {
            Conversion::Unused("the simulator has one timeout, and takes that of writes".into())
        }
        "read_repair" if value.eq_ignore_ascii_case("none") => {
            Conversion::of(Some(Setting::ReadRepair.to(ReadRepair::Off)))
        }
        "speculative_retry" if statement.choose(&[("none", ()), ("never", ())]).is_some() => {
            Conversion::of(Some(Setting::SpeculativeRetryAfter.to(0)))
        }
        "speculative_retry" if statement.millis().is_none() => {
            Conversion::Unused("the simulator needs a fixed time".into())
        }
        "allow_mult" => {
            let rule = if switch(value)? {
                ConflictResolution::VectorClocks
            } else {
                ConflictResolution::LastWriteWins
            };
            Conversion::of(Some(Setting::ConflictResolution.to(rule)))
        }
        _ => levels::convert(statement, all, settings.driver)?,
    })
}

/// Converts a `gc_grace_seconds` of less than a day to the setting's minimum of one day: what fails
/// with a day fails with less, too. Returns `None` for longer periods, which need no special care.
fn grace_period(ms: i64) -> Option<Conversion> {
    if ms >= DAY_MS {
        return None;
    }
    let mut all = vec![Setting::GraceDays.to(1)];
    if ms == 0 {
        // A hint lives no longer than the grace period.
        all.push(Setting::HintedHandoff.to(false));
    }
    Some(Conversion::Approximate(all, "it counts whole days, so it understates your risk".into()))
}

/// Converts a keyspace's replication map, such as `{'class': 'NetworkTopologyStrategy', 'dc1': 3}`.
fn replication(map: &str) -> Option<Conversion> {
    let keyspace = Replication::all_in(map).pop()?;
    let factors = keyspace.factors()?;
    let most = usize::from(factors.iter().map(|(_, factor)| *factor).max()?);
    let mut all = vec![if factors.len() == 1 {
        Setting::Replicas.to(most)
    } else {
        Setting::ReplicasPerDc.to(most)
    }];

    // NetworkTopologyStrategy with a bare `replication_factor` applies to every data centre, and so
    // does not say how many there are.
    let is_for_unnamed =
        !keyspace.is_simple() && factors.iter().any(|(centre, _)| *centre == ANY_CENTRE);
    if factors.len() > 1 || !is_for_unnamed {
        all.push(Setting::DataCentres.to(factors.len()));
    }
    Some(if factors.iter().all(|(_, factor)| usize::from(*factor) == most) {
        Conversion::Exact(all)
    } else {
        Conversion::Clamped(all, "its data centres all have the same number of replicas".into())
    })
}

fn factors_in(all: &[Statement]) -> Option<Vec<u8>> {
    match Statement::last(all, KEYSPACE) {
        Some(keyspace) => {
            let replication = Replication::all_in(&keyspace.value).pop()?;
            Some(replication.factors()?.iter().map(|(_, factor)| *factor).collect())
        }
        None => {
            let factor = Statement::last(all, ANY_CENTRE)?.count()?;
            Some(vec![factor.try_into().ok()?])
        }
    }
}

/// The replication factor of each data centre as pasted, which the simulator may be unable to take.
pub fn stated_factors(configuration: &Configuration<Settings>) -> Option<Vec<u8>> {
    factors_in(&configuration.statements)
}
