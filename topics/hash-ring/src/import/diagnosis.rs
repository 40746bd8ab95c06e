//! Recognises pasted errors and configurations of Redis Cluster, of Cassandra's ring, and of
//! proxies that hash (nginx, HAProxy, Envoy), and turns them into settings of the simulation.
//!
//! The `parsers` crate does the reading. This file tells it which errors and options exist, such as
//! `hash-type consistent` or `cluster-replicas 1`.

use crate::settings::{Allocation, KeyPlacement, Setting, Settings};
use explainer::own_data::Import;
use parsers::configuration::{Conversion, Dialect, Statement, switch};
use parsers::diagnosis::{self, Product};

pub const IMPORT: Import = Import {
    kind: "ring-config",
    hint: "An error of Redis Cluster or of a Cassandra node that joins or leaves; cassandra.yaml; \
           the hashing options of nginx, HAProxy or Envoy; or a diff of these.",
    example: "num_tokens: 4\nallocate_tokens_for_local_replication_factor: 3",
    fit: |text| RING.fit(text),
    read: |text| RING.read(text),
    ..diagnosis::IMPORT
};

pub const RING: Product<Settings> = Product {
    context: &["maglev", "consistent;"],
    errors: include_str!("errors.tsv"),
    dialect: Dialect {
        spellings: SPELLINGS,
        repeatable: &["hash"],
        convert,
        find: |_, _| Vec::new(),
    },
    clients: None,
    replication: &[Setting::ReplicationFactor.key()],
    absent_side: |_, _| None,
    findings: |_, _| Vec::new(),
    script: |_, _| "do=1s:add".into(),
    adapt: |_, _, _| None,
};

const STREAM_MEGABITS: &str = "stream_throughput_outbound_megabits_per_sec";
const MIB_PER_MEGABIT: f64 = 1e6 / 8.0 / (1 << 20) as f64;
/// The options that the parser has to know, besides the real names of this topic's settings.
const SPELLINGS: &[&str] = &[
    "?replication_factor",
    "?table_size",
    "?hash",
    "lb_policy",
    "cluster-enabled",
    "cluster-replicas",
    STREAM_MEGABITS,
];

/// Translates one statement of a configuration into settings. `all` has every statement, since some
/// options depend on others. Returns `None` if the statement needs no special treatment.
fn convert(statement: &Statement, all: &[Statement], _: &Settings) -> Option<Conversion> {
    use KeyPlacement::*;
    let is_bounded =
        Statement::last(all, "hash-balance-factor").and_then(Statement::count) > Some(0);
    let ring = if is_bounded { Bounded } else { Ring };

    let approximately = |placement: KeyPlacement| {
        Conversion::Approximate(
            vec![Setting::Placement.to(placement)],
            "it does not have your proxy’s hash function and points".into(),
        )
    };
    Some(match statement.name {
        "hash-type" => {
            approximately(statement.choose(&[("consistent", ring), ("mapbased", ModN)])?)
        }
        "lb_policy" => {
            approximately(statement.choose(&[("ringhash", ring), ("maglev", MaglevXx)])?)
        }
        "hash" if statement.value.contains('$') => {
            approximately(if statement.value.ends_with(" consistent") {
                KetamaWeighted
            } else {
                ModN
            })
        }
        "hash-balance-factor" if statement.count() == Some(0) => {
            Conversion::Unused("0 sets no bound".into())
        }
        // INFO has `cluster_enabled:1`, and is no configuration.
        "cluster-enabled" if statement.count().is_none() && switch(&statement.value)? => {
            Conversion::of(Some(Setting::Placement.to(Redis)))
        }
        "cluster-replicas" => Conversion::Exact(vec![
            Setting::Placement.to(Redis),
            Setting::ReplicationFactor.to(statement.count()?.saturating_add(1)),
        ]),
        "allocate_tokens_for_local_replication_factor" => Conversion::Exact(vec![
            Setting::Allocation.to(Allocation::Allocated),
            Setting::ReplicationFactor.to(statement.count()?),
        ]),
        STREAM_MEGABITS => {
            let limit = Setting::StreamLimit
                .to((statement.count()? as f64 * MIB_PER_MEGABIT).round() as i64);
            Conversion::Approximate(
                vec![Setting::Placement.to(Cassandra), limit],
                "it counts whole MiB/s".into(),
            )
        }
        _ => return None,
    })
}
