//! What was checked, and the totals in which a person can see a skew that no rule knows.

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
            by_host
                .entry(group.now.members.get(*id).map_or("", |it| &it.described.host))
                .or_default()
                .extend(rows);
        }
        imported = with_loads(imported, "Consumer", &by_reader);
        if by_host.len() < by_reader.len() && !by_host.contains_key("") {
            imported = with_loads(imported, "Host", &by_host);
        }
    }
    let rows = || groups.iter().flat_map(Group::rows);
    with_brokers(imported, cluster).checked_for(those_that_hold(&[
        (rows().any(|row| row.lag.is_some()), "large or uneven lag"),
        (rows().any(|row| row.has_offsets), "missing or impossible commits"),
        (groups.iter().any(|it| it.runs() > 1), "offsets that stand still or go back"),
        (rows().any(|row| row.has_reader_column), "partitions without a consumer"),
        (groups.iter().any(|it| !it.now.members.is_empty()), "uneven assignment"),
        (groups.iter().any(|it| it.now.state.is_some()), "an empty or rebalancing group"),
        (
            !cluster.partitions.is_empty(),
            "partitions that lack a leader, a second replica or an in-sync replica",
        ),
    ]))
}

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

fn with_brokers(imported: Imported, cluster: &Cluster) -> Imported {
    if cluster.latest().count() < 2 {
        return imported;
    }
    let mut counts = BTreeMap::<i32, [u64; 3]>::new();
    for row in cluster.latest() {
        for (column, ids) in
            [row.leader.as_slice(), &row.replicas, &row.isr].into_iter().enumerate()
        {
            ids.iter().for_each(|id| counts.entry(*id).or_default()[column] += 1);
        }
    }
    let mut counts: Vec<_> = counts.into_iter().collect();
    counts.sort_by_key(|(_, counts)| Reverse(*counts));
    let table = counts
        .into_iter()
        .map(|(id, counts)| [id.to_string()].into_iter().chain(counts.map(number)).collect());
    imported.with_totals(&["Broker", "Leaders", "Replicas", "In Isr"], table.collect())
}
