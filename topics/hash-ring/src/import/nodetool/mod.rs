//! Reads what `nodetool ring` and `nodetool status` print, in all versions of Cassandra and Scylla:
//!
//! ```text
//! UN  10.0.0.1  99.10 KiB  256  51.2%  HOST-ID  rack1
//! ```
//!
//! `cluster` parses the text, `rules` judges the result, and this file sets up a simulation of one
//! of the data centres.

mod availability;
mod balance;
mod cluster;
mod keyspace;
pub mod node;
mod rules;

use super::wrapped::{self, Row};
use super::{Data, ImportedData, OwnServer, ServerList, list_names, refusal, whole_lines};
use crate::amounts::GB;
use crate::settings::Setting;
use cluster::{Centre, Cluster};
use explainer::OwnData;
use explainer::own_data::{Finding, Fit, Imported, Reading, Text};
use explainer::words::{count, number};
use link::{Link, shorten};
use node::{Node, is_host_id};
use sim::SECOND;
use std::rc::Rc;

const TOPOLOGY_CHANGES: &str =
    "https://cassandra.apache.org/doc/latest/cassandra/managing/operating/topo_changes.html";
const BYTE_ORDERED: &str = "These tokens are of ByteOrderedPartitioner, which sorts keys and does \
                            not hash them, so similar keys pile up on one node. Only rings of \
                            Murmur3Partitioner and RandomPartitioner can be shown.";

/// How sure it is that the text comes from nodetool.
pub fn fit(text: &str) -> Fit {
    const SIGNS: [&str; 3] = ["nodetool: ", "Cluster Information:", "TokenRange(start_"];
    let is_from_nodetool = |row: Row| {
        let words = row.words();
        let is_whole = |node: Node| {
            is_host_id(node.host_id.value) || node.load_bytes.is_some() || !node.tokens.is_empty()
        };
        SIGNS.iter().any(|sign| row.text.trim_start().starts_with(sign))
            || (words.first() == Some(&"Address")
                && words.contains(&"Status")
                && words.contains(&"State"))
            || Node::of(&row, &words).is_some_and(is_whole)
    };
    let has_frame = text.contains("Status=Up/Down")
        || (text.contains("Datacenter: ") && text.contains("====="));
    Fit::Certain
        .only_if(has_frame || Text::new(text, "").lines().map(Row::of).any(is_from_nodetool))
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let rows = wrapped::rows(text, whole_lines::of_nodetool);
    let cluster = Cluster::parse(text, &rows)?;
    let current = cluster.current();
    if current.centres.is_empty() {
        let why = refusal(text.as_str(), include_str!("refusals.tsv"));
        return Err(why
            .unwrap_or(
                "No nodes were found. Paste the rows of “nodetool status” or “nodetool ring”.",
            )
            .into());
    }
    if current.nodes().any(|node| node.is_byte_ordered) {
        return Err(BYTE_ORDERED.into());
    }

    let mut findings = keyspace::mismatches(&cluster, text);
    findings.extend(rules::findings(&cluster));
    // A row that could not be read may describe the very node that is down.
    let checked_states: &[&str] = if cluster.has_rejected_rows {
        &[]
    } else {
        &["nodes that are down", "nodes that join or leave"]
    };
    let imported = Imported::new("Your Cassandra cluster", summary(&cluster), findings)
        .checked_for(checked_states.iter().copied())
        .checked_for(balance::checked(&cluster))
        .with_totals(
            &["Rack", "Data centre", "Nodes", "Down"],
            current.centres.iter().flat_map(rack_totals).collect(),
        );

    // Prefer to simulate a listing with tokens, since it gives the exact ring.
    let with_tokens = cluster.listings().find(|listing| !listing.owners.is_empty());
    let shown = with_tokens.or(cluster.earlier.first()).unwrap_or(current);
    let centre = shown.known_centres().next().unwrap_or(&shown.centres[0]);
    Ok(Reading::Done(with_simulation(imported, &cluster, centre)))
}

/// The rows of the summary table: rack, data centre, nodes, and nodes that are down.
fn rack_totals(centre: &Centre) -> Vec<Vec<String>> {
    let down = |rack: &str| {
        centre.members().filter(|node| node.rack.value == rack && node.is_down()).count()
    };
    let row = |(rack, nodes)| {
        vec![shorten(rack), shorten(centre.name), number(nodes), number(down(rack))]
    };
    centre.racks().into_iter().map(row).collect()
}

fn summary(cluster: &Cluster) -> String {
    let current = cluster.current();
    let nodes = count(current.nodes().count(), "node");
    let nodes = match &current.centres[..] {
        centres if current.known_centres().count() < centres.len() => nodes,
        [Centre { name: "", .. }] => nodes,
        [centre] => format!("{nodes} in data centre {}", shorten(centre.name)),
        centres => format!("{nodes} in {} data centres", centres.len()),
    };
    if cluster.earlier.is_empty() {
        nodes
    } else {
        format!("{} listings, with {nodes}", cluster.listings().count())
    }
}

/// Cassandra's `num_tokens` since 4.0. Nodes with more are taken to have random tokens.
const ALLOCATED_TOKENS: usize = 16;
/// The largest replication factor that the simulation allows.
const MOST_REPLICAS: usize = 5;
/// Less data would be rounded too much, and more does not fit the setting.
const SIMULATED_GB: std::ops::RangeInclusive<u64> = 10..=1_000_000;

/// Adds the servers and settings that make the simulation resemble `centre`.
fn with_simulation(mut imported: Imported, cluster: &Cluster, centre: &Centre) -> Imported {
    let racks = if centre.stated.is_none_or(|replicas| replicas.spans_racks) {
        centre.racks()
    } else {
        Vec::new()
    };
    let most_tokens = centre.members().map(|node| node.token_count.value).max().unwrap_or(0);

    let mut list = ServerList::default();
    for (node, tokens) in centre.members().zip(centre.scaled_tokens()) {
        // Without tokens, a server gets random ones in proportion to its weight.
        let weight = if tokens.is_empty() {
            (node.token_count.value * 100).checked_div(most_tokens)
        } else {
            None
        };
        if (node.token_count.value > 0 || most_tokens == 0)
            && let Ok(server) = list.add(&node.name, weight.unwrap_or(100).max(10) as u32)
        {
            server.rack =
                racks.iter().position(|(rack, _)| *rack == node.rack.value).unwrap_or(0) as u16;
            server.tokens = tokens;
            server.down = node.is_down();
        }
    }
    if list.servers.is_empty() {
        return imported;
    }
    imported.findings.extend(limits(cluster, centre, &list));
    let settings = settings_for(centre, most_tokens, racks.len());
    if can_lack_all_replicas(centre) {
        imported.run = Some(Box::new(outage(list.servers, settings)));
        return imported;
    }
    imported.playing(ImportedData::Servers(Rc::new(list.servers)), settings)
}

/// `most_tokens` is the largest number of tokens of any node, or 0 if the paste does not say.
fn settings_for(centre: &Centre, most_tokens: usize, racks: usize) -> Vec<(&'static str, String)> {
    let mut settings = vec![(Setting::Placement.key(), "cassandra".to_string())];
    if most_tokens > 0 {
        settings.push((Setting::Vnodes.key(), most_tokens.min(1_000).to_string()));
    }
    if let Some(factor) = centre.known_factor() {
        settings.push((Setting::ReplicationFactor.key(), factor.min(MOST_REPLICAS).to_string()));
        let load: Option<f64> = centre.members().map(|node| node.load_bytes).sum();
        let data_gb = (load.unwrap_or(0.0) / factor as f64 / GB as f64 + 0.5) as u64;
        if SIMULATED_GB.contains(&data_gb) {
            settings.push((Setting::DataGb.key(), data_gb.to_string()));
        }
    }
    if most_tokens > ALLOCATED_TOKENS {
        settings.push((Setting::Allocation.key(), "random".to_string()));
    }
    if racks <= 1 {
        settings.push((Setting::Racks.key(), "1".to_string()));
    }
    settings
}

/// Whether the pasted keyspace has so few replicas that all of a key's may be down.
fn can_lack_all_replicas(centre: &Centre) -> bool {
    centre.stated.is_some_and(|replicas| {
        replicas.factor <= centre.members().filter(|node| node.is_down()).count()
    })
}

/// A run in which the nodes that are down crash. If they were down from the start, the others would
/// have their keys.
fn outage(mut servers: Vec<OwnServer>, settings: Vec<(&'static str, String)>) -> Link {
    let down = servers.iter().zip(1..).filter(|(server, _)| server.down);
    let actions = down.map(|(_, number): (_, u32)| (SECOND, format!("crash({number})"))).collect();
    servers.iter_mut().for_each(|server| server.down = false);

    let count = (Setting::Servers.key(), servers.len().to_string());
    // If the names and tokens do not fit into a link, as many numbered servers replace them.
    let (own, _) = Data { servers: Some(Rc::new(servers)), ..Data::default() }.to_link();
    let parts = [count]
        .into_iter()
        .chain(settings)
        .chain(own)
        .map(|(key, value)| (key.into(), value))
        .collect();
    Link { parts, actions, play: true, ..Link::default() }
}

/// How the simulation differs from the cluster.
fn limits(cluster: &Cluster, centre: &Centre, list: &ServerList) -> Vec<Finding> {
    let mut limits = Vec::new();
    if let Some(names) =
        list_names(cluster.current().nodes().map(|node| &*node.name).filter(|name| !list.has(name)))
    {
        limits.push(format!(
            "The simulation shows the ring of one data centre and listing, without {names}."
        ));
    }
    if list.servers.iter().all(|server| server.tokens.is_empty()) {
        limits.push(
            "The paste has no tokens, so the simulation chooses its own, and its shares differ \
             from yours; “nodetool ring” lists them."
                .into(),
        );
    }
    if can_lack_all_replicas(centre) {
        limits.push(
            "In the simulation, the nodes that are down crash and lose their disks. In your \
             cluster, such keys are only unavailable, until their node is back."
                .into(),
        );
    } else if centre.members().any(Node::is_down) {
        limits.push(
            "In the simulation, the next nodes of the ring have the keys of a node that is down."
                .into(),
        );
    }
    if let Some(factor) = centre.known_factor().filter(|factor| *factor > MOST_REPLICAS) {
        limits.push(format!(
            "The simulation has at most {MOST_REPLICAS} replicas, and your keyspace has {factor}."
        ));
    }
    if centre.has_random_partitioner() {
        limits.push(
            "These tokens come from RandomPartitioner. The simulation hashes with Murmur3, so a \
             key may be on another node than in your cluster."
                .into(),
        );
    }
    let racks = centre.racks();
    if racks.len() > 1
        && centre.stated.is_none_or(|replicas| replicas.spans_racks)
        && let Some(names) = list_names(racks.iter().map(|(rack, _)| *rack))
    {
        limits.push(format!("The simulation numbers the racks in this order: {names}."));
    }
    limits.into_iter().map(Finding::limit).collect()
}
