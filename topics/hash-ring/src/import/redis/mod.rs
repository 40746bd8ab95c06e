//! Reads what `redis-cli` and `valkey-cli` print about a cluster: `cluster nodes`, `cluster slots`,
//! `cluster shards` and `--cluster check`.
//!
//! `cluster` and `reply` parse the text, `rules` judges the result, and this file turns the masters
//! and their slots into the servers of a simulation.

pub mod cluster;
mod reply;
mod rules;

use super::{ImportedData, ServerList, refusal, whole_lines, wrapped};
use crate::settings::Setting;
use cluster::{Cluster, Node, is_id, is_node_line};
use explainer::own_data::{Fit, Imported, Reading, Text, judge};
use explainer::words::{count, number};
use link::shorten;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::rc::Rc;

const NO_SERVER: u16 = u16::MAX;

/// How sure it is that the text describes a Redis cluster.
pub fn fit(text: &str) -> Fit {
    let has_id = || text.split(|c: char| !c.is_ascii_hexdigit()).any(is_id);
    let has_role = |line: &str| {
        ["master", "slave", "myself", "connected", "@"].iter().any(|word| line.contains(word))
    };
    let is_check_line = |line: &str| match line.trim_start().split_once(": ") {
        Some(("M" | "S", rest)) => is_node_line(rest),
        _ => false,
    };
    let is_from_redis = |line: &str| {
        (is_node_line(line.trim_start_matches('"')) && has_role(line))
            || line.contains(" myself,master - ")
            || is_check_line(line)
            || line.starts_with("cluster_state:")
            || line
                .trim_start_matches("(error) ")
                .starts_with("ERR This instance has cluster support disabled")
    };
    // The replies to other commands, such as SLOWLOG GET, begin like those about slots.
    let is_reply =
        text.lines().any(reply::begins) && (has_id() || text.contains("(integer) 16383"));
    Fit::Certain.only_if(is_reply || text.lines().any(is_from_redis))
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let rows = wrapped::rows(text, whole_lines::of_redis_cluster);
    let mut cluster = Cluster::parse(text, &rows)?;
    if cluster.nodes.is_empty() {
        let why = refusal(text.as_str(), include_str!("refusals.tsv"));
        return Err(why
            .unwrap_or("No nodes were found. Paste the whole output of “redis-cli cluster nodes”.")
            .into());
    }

    let replicas = cluster.nodes.iter().filter(|node| node.is_replica()).count();
    let summary = format!(
        "{} and {}",
        count(cluster.masters().count(), "master"),
        count(replicas, "replica")
    );

    // The simulation shows the first listing, while the findings are about the one with the
    // failure.
    let working_replicas =
        |master: &Node| cluster.replicas_of(master).filter(|node| !node.is_failed()).count();
    let simulated = cluster
        .masters()
        .map(working_replicas)
        .min()
        .map(|fewest_replicas| (servers(text, &cluster), fewest_replicas));
    cluster.turn_to_failure();

    let mut findings = [judge(&cluster, rules::RULES), cluster.messages.clone()].concat();
    findings.sort_by_key(|finding| finding.rank);
    let imported = Imported::new("Your Redis cluster", summary, findings)
        .checked_for(rules::checked(&cluster))
        .with_totals(&["Host", "Slots", "Masters", "Replicas"], host_totals(&cluster));

    let Some((servers, fewest_replicas)) = simulated else { return Ok(Reading::Done(imported)) };
    let set = vec![
        (Setting::Placement.key(), "redis".to_string()),
        (Setting::ReplicationFactor.key(), (1 + fewest_replicas).min(5).to_string()),
    ];
    Ok(Reading::Done(imported.playing(servers, set)))
}

/// The rows of the summary table: each host with its slots, masters and replicas, largest first.
fn host_totals(cluster: &Cluster) -> Vec<Vec<String>> {
    let mut hosts = BTreeMap::<&str, [u32; 3]>::new();
    for node in &cluster.nodes {
        let host = if node.has_known_host() { node.host() } else { "unknown" };
        let [slots, masters, replicas] = hosts.entry(host).or_default();
        *slots = slots.saturating_add(node.slot_count());
        *masters += u32::from(node.is_master());
        *replicas += u32::from(node.is_replica());
    }
    let mut hosts: Vec<_> = hosts.into_iter().collect();
    hosts.sort_by_key(|(_, totals)| Reverse(*totals));
    hosts
        .into_iter()
        .map(|(host, totals)| [shorten(host)].into_iter().chain(totals.map(number)).collect())
        .collect()
}

/// Makes a server of each master, and records which server has each slot.
fn servers(text: &Text, cluster: &Cluster) -> ImportedData {
    let mut list = ServerList::default();
    let mut slots = vec![NO_SERVER; cluster.owners.len()];
    for master in cluster.masters() {
        let index = list.servers.len() as u16;
        match list.add(&master.name, 100) {
            Ok(server) => {
                server.down = master.is_failed();
                master
                    .slots
                    .iter()
                    .for_each(|(from, to)| slots[*from as usize..=*to as usize].fill(index));
            }
            Err(why) => text.reject(master.at.line, why),
        }
    }
    ImportedData::Slots(Rc::new(list.servers), Rc::new(slots))
}
