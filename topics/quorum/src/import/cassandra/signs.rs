//! Searches pasted code and CQL for the driver, the keyspaces, and features that change what
//! Cassandra guarantees without being a setting, such as `USING TIMESTAMP`.
//!
//! Each hit is a `Found` whose name is one of the constants below. The user sees these names.

use crate::settings::Driver;
use explainer::own_data::offset_in;
use parsers::configuration::{CodeLine, Found};
use parsers::keyspace::Replication;
use std::collections::BTreeSet;

pub const DRIVER: &str = "driver";
pub const KEYSPACE: &str = "replication";
pub const ALTERED_KEYSPACE: &str = "ALTER KEYSPACE";
pub const LISTED_CENTRES: &str = "list of data centres";
pub const DOWNGRADING: &str = "downgrading retry policy";
pub const OWN_TIMESTAMPS: &str = "write timestamp";
pub const TRANSACTION: &str = "lightweight transaction";
pub const VIEW: &str = "materialized view";
pub const NO_COMMIT_LOG: &str = "durable_writes = false";
pub const BARE_CLUSTER_CONFIG: &str = "ClusterConfig without NewCluster";
pub const OWN_SPRING_SESSION: &str = "AbstractCassandraConfiguration";

/// More different keyspaces than these add nothing: two already leave the replicas in doubt.
const MOST_KEYSPACES: usize = 4;

/// The name of each feature, with the phrases that reveal it, in lower case and without spaces.
const SIGNS: &[(&str, &[&str])] = &[
    (
        DRIVER,
        &[
            "cqlsession.builder(",
            "cluster.builder(",
            "gocql.newcluster(",
            "fromcassandra.clusterimport",
            "datastax-java-driver{",
            "datastax-java-driver.",
            "spring.cassandra.",
            "spring.data.cassandra.",
            "local-datacenter",
        ],
    ),
    (ALTERED_KEYSPACE, &["alterkeyspace"]),
    (DOWNGRADING, &["downgrading"]),
    (
        OWN_TIMESTAMPS,
        &[
            "usingtimestamp",
            "andtimestamp?",
            "querytimestamp(",
            "setdefaulttimestamp(",
            "withtimestamp(",
        ],
    ),
    (TRANSACTION, &[")ifnotexists", "ifnotexists(", "scancas(", "wasapplied", "was_applied"]),
    (VIEW, &["materializedview"]),
    (NO_COMMIT_LOG, &["durable_writes=false", "durable_writes='false'", "durablewrites(false"]),
    (
        OWN_SPRING_SESSION,
        &["extendsabstractcassandraconfig", "extendsabstractreactivecassandraconfig"],
    ),
    (BARE_CLUSTER_CONFIG, &["gocql.clusterconfig{"]),
];

/// Names of a strategy, and of the builders that choose one.
const STRATEGIES: [&str; 4] =
    ["SimpleStrategy", "TopologyStrategy", "SimpleReplication", "NetworkReplication"];

/// Each driver, with the phrases that reveal it. The first that matches counts, so a framework
/// comes before the driver that it wraps. `Driver::None` is for Riak's options.
const DRIVERS: &[(Driver, &[&str])] = &[
    (Driver::None, &["n_val", "allow_mult"]),
    (Driver::Python, &["from cassandra", "EXEC_PROFILE_DEFAULT", ".default_consistency_level"]),
    (
        Driver::Spring,
        &[
            "spring.cassandra",
            "data.cassandra",
            "SPRING_CASSANDRA",
            "SPRING_DATA_CASSANDRA",
            "CassandraTemplate",
        ],
    ),
    (Driver::Java3, &["datastax.driver.core", "Cluster.builder(", "withQueryOptions("]),
    (
        Driver::Java,
        &[
            "datastax-java-driver",
            "datastax.oss",
            "CqlSession",
            "DefaultDriverOption",
            "DefaultConsistencyLevel",
        ],
    ),
    (Driver::Gocql, &["gocql."]),
];

pub fn driver(text: &str) -> Option<Driver> {
    let has_block = |key| text.lines().any(|line| line.trim() == key);
    if has_block("spring:") && has_block("cassandra:") {
        return Some(Driver::Spring);
    }

    let is_comment =
        |line: &&str| ["#", "//", "--", "*"].iter().any(|sign| line.trim_start().starts_with(sign));
    let has = |sign: &&str| {
        text.contains(sign) && text.lines().any(|line| line.contains(sign) && !is_comment(&line))
    };
    DRIVERS.iter().find(|(_, signs)| signs.iter().any(has)).map(|(driver, _)| *driver)
}

pub fn find(lines: &[CodeLine]) -> Vec<Found> {
    let mut all = keyspaces(lines);
    let mut centres = BTreeSet::new();
    for (number, line) in lines {
        let joined = line.split_whitespace().collect::<String>().to_ascii_lowercase();
        let signs = SIGNS
            .iter()
            .filter(|(_, phrases)| phrases.iter().any(|phrase| joined.contains(phrase)));
        all.extend(signs.map(|(name, _)| Found::new(name, "", *number)));
        if line.split_once("WHERE ").is_some_and(|(_, condition)| condition.contains(" IF ")) {
            all.push(Found::new(TRANSACTION, "", *number));
        }
        // A second data centre in nodetool's output.
        if line.starts_with("Datacenter: ") && centres.insert(line) && centres.len() > 1 {
            all.push(Found::new(LISTED_CENTRES, "", *number));
        }
    }
    all
}

/// Finds the replication maps. If a strategy is named but no map can be read, the result is one
/// keyspace with an empty value.
fn keyspaces(lines: &[CodeLine]) -> Vec<Found> {
    let texts: Vec<_> = lines.iter().map(|(_, line)| *line).collect();
    let text = texts.join("\n");
    let mut all = Vec::new();
    let mut seen = BTreeSet::new();
    let keyspaces = Replication::all_in(&text);
    for keyspace in
        keyspaces.iter().filter(|keyspace| seen.insert(keyspace.factors())).take(MOST_KEYSPACES)
    {
        let offset = offset_in(&text, keyspace.map).unwrap_or(0);
        let (number, _) = lines[text[..offset].matches('\n').count()];
        all.push(Found::new(KEYSPACE, keyspace.map, number));
    }
    if all.is_empty() {
        let strategy =
            lines.iter().find(|(_, line)| STRATEGIES.iter().any(|name| line.contains(name)));
        all.extend(strategy.map(|(number, _)| Found::new(KEYSPACE, "", *number)));
    }
    all
}
