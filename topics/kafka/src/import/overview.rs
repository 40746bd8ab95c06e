//! Adds an overview to the result of a paste: the list of what was checked, and tables of totals by
//! consumer, host and broker, in which a person can see a skew that no rule knows.

use super::facts::{Group, Rows, lag, written};
use super::limits::those_that_hold;
use super::topics::Cluster;
use explainer::own_data::Imported;
use explainer::words::number;
use link::shorten;
use std::cmp::Reverse;
use std::collections::BTreeMap;

pub fn add(mut imported: Imported, groups: &[Group], cluster: &Cluster) -> Imported {
    if let [group] = groups {
        let by_reader = group.by_reader();
        let mut by_host = BTreeMap::<_, Rows>::new();
        for (id, rows) in &by_reader {
            let host = group.now.members.get(*id).map_or("", |member| &member.described.host);
            by_host.entry(host).or_default().extend(rows);
        }
        imported = with_loads(imported, "Consumer", &by_reader);

        let are_all_hosts_known = !by_host.contains_key("");
        if by_host.len() < by_reader.len() && are_all_hosts_known {
            imported = with_loads(imported, "Host", &by_host);
        }
    }

    let rows = || groups.iter().flat_map(Group::rows);
    with_brokers(imported, cluster).checked_for(those_that_hold(&[
        (rows().any(|row| row.lag.is_some()), "large or uneven lag"),
        (rows().any(|row| row.has_offsets), "missing or impossible commits"),
        (groups.iter().any(|group| group.runs() > 1), "offsets that stand still or go back"),
        (rows().any(|row| row.has_reader_column), "partitions without a consumer"),
        (groups.iter().any(|group| !group.now.members.is_empty()), "uneven assignment"),
        (groups.iter().any(|group| group.now.state.is_some()), "an empty or rebalancing group"),
        (
            !cluster.partitions.is_empty(),
            "partitions that lack a leader, a second replica or an in-sync replica",
        ),
    ]))
}

/// Adds a table with a row for each consumer or host, unless each has only one partition.
fn with_loads(imported: Imported, heading: &'static str, loads: &BTreeMap<&str, Rows>) -> Imported {
    if loads.values().all(|rows| rows.len() == 1) {
        return imported;
    }
    let mut loads: Vec<_> = loads.iter().collect();
    loads.sort_by_cached_key(|(_, rows)| Reverse((lag(rows), written(rows))));

    let total = |is_known: bool, sum: u64| if is_known { number(sum) } else { "unknown".into() };
    let table = loads.into_iter().map(|(name, rows)| {
        let lag = total(rows.iter().all(|row| row.lag.is_some()), lag(rows));
        let written =
            total(rows.iter().all(|row| row.has_offsets && row.end.is_some()), written(rows));
        vec![shorten(name), number(rows.len()), lag, written]
    });
    imported.with_totals(&[heading, "Partitions", "Lag", "Records ever written"], table.collect())
}

/// How many partitions a broker has in each role.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Roles {
    leader: u64,
    replica: u64,
    in_sync: u64,
}

fn with_brokers(imported: Imported, cluster: &Cluster) -> Imported {
    if cluster.latest().count() < 2 {
        return imported;
    }
    let mut by_broker = BTreeMap::<i32, Roles>::new();
    for row in cluster.latest() {
        if let Some(id) = row.leader {
            by_broker.entry(id).or_default().leader += 1;
        }
        for id in &row.replicas {
            by_broker.entry(*id).or_default().replica += 1;
        }
        for id in &row.isr {
            by_broker.entry(*id).or_default().in_sync += 1;
        }
    }

    let mut brokers: Vec<_> = by_broker.into_iter().collect();
    brokers.sort_by_key(|(_, roles)| Reverse(*roles));
    let table = brokers.into_iter().map(|(id, roles)| {
        vec![id.to_string(), number(roles.leader), number(roles.replica), number(roles.in_sync)]
    });
    imported.with_totals(&["Broker", "Leaders", "Replicas", "In Isr"], table.collect())
}
