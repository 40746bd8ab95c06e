//! The facts of a paste: listings, which have data centres, which have nodes.

use super::keyspace::{self, Replicas};
use super::node::{JOINING, Node, is_host_id, token};
use crate::import::wrapped::Row;
use crate::import::{MAX_SERVERS, tables};
use explainer::own_data::{Finding, Located, Span, Text};
use std::collections::BTreeMap;

/// Of all listings together.
const MOST_NODES: usize = 3 * MAX_SERVERS;
/// Stands for the data centre of a node about which gossip has told nothing.
pub const UNKNOWN_CENTRE: &str = "UNKNOWN_DC";
const SCALING_COMMANDS: [[&str; 2]; 2] = [[" scale ", "--replicas"], ["compose ", "--scale"]];
const UNAVAILABLE: [&str; 4] =
    ["Cannot achieve consistency", "Unavailable", "NoHostAvailable", "Not enough replica"];

#[derive(Default)]
pub struct Centre<'a> {
    pub name: &'a str,
    pub nodes: Vec<Node<'a>>,
    /// From a keyspace in the same paste.
    pub stated: Option<Replicas>,
}

/// The output of one command.
#[derive(Default)]
pub struct Listing<'a> {
    pub centres: Vec<Centre<'a>>,
    /// The address that has each token.
    pub owners: BTreeMap<i128, &'a str>,
    /// `nodetool ring` repeats the last token above the rows.
    last_token: Option<Located<i128>>,
    /// How many commands such as `kubectl scale` stand above the listing.
    pub scalings_before: usize,
}

#[derive(Default)]
pub struct Cluster<'a> {
    pub earlier: Vec<Listing<'a>>,
    latest: Listing<'a>,
    pub unavailable_error: Option<Span>,
    pub schema_versions: BTreeMap<&'a str, Span>,
    pub messages: Vec<Finding>,
    pub has_rejected_rows: bool,
    /// The Use% of each row of `df`.
    pub disk_percents: Vec<Located<u8>>,
    /// Whether a line outside the listings has a figure, as the output of another tool does.
    pub has_other_figures: bool,
    heading: &'a str,
    node_count: usize,
    scalings: usize,
}

/// Whole rings add up to a multiple of 100%, but for rounding.
fn is_part_of_ring(percent: f64) -> bool {
    (3.0..97.0).contains(&(percent % 100.0))
}

impl<'a> Centre<'a> {
    /// A joining node owns nothing yet.
    pub fn members(&self) -> impl Iterator<Item = &Node<'a>> + Clone {
        self.nodes.iter().filter(|node| node.state.value != JOINING)
    }

    pub fn owned_percent(&self) -> Option<f64> {
        self.members().next()?;
        self.members().map(|node| node.owns_percent.value).sum()
    }

    /// Shares that count replicas add up to the replication factor.
    pub fn replication_factor(&self) -> Option<usize> {
        let sum = self.owned_percent()? / 100.0;
        let whole = (sum + 0.5) as usize;
        ((sum - whole as f64).abs() < 0.02 && (2..=self.members().count()).contains(&whole))
            .then_some(whole)
    }

    /// That of the pasted keyspace, or else that which Owns shows.
    pub fn known_factor(&self) -> Option<usize> {
        self.stated.map(|it| it.factor).or(self.replication_factor())
    }

    /// Each rack with its number of nodes, in the order of the rows.
    pub fn racks(&self) -> Vec<(&'a str, usize)> {
        let mut racks: Vec<(&str, usize)> = Vec::new();
        for rack in self.members().map(|node| node.rack.value).filter(|rack| !rack.is_empty()) {
            match racks.iter_mut().find(|(known, _)| *known == rack) {
                Some((_, nodes)) => *nodes += 1,
                None => racks.push((rack, 1)),
            }
        }
        racks
    }

    pub fn has_random_partitioner(&self) -> bool {
        self.members().flat_map(|node| &node.tokens).any(|token| i64::try_from(*token).is_err())
    }

    /// The tokens of each member, scaled to the range of Murmur3Partitioner.
    pub fn scaled_tokens(&self) -> Vec<Vec<i64>> {
        let is_random = self.has_random_partitioner();
        let scaled = |it: &i128| {
            if is_random { ((it.max(&0) >> 63) as u64 ^ 1 << 63) as i64 } else { *it as i64 }
        };
        self.members().map(|node| node.tokens.iter().map(scaled).collect()).collect()
    }
}

impl<'a> Listing<'a> {
    pub fn nodes(&self) -> impl Iterator<Item = &Node<'a>> + Clone {
        self.centres.iter().flat_map(|centre| &centre.nodes)
    }

    pub fn known_centres(&self) -> impl Iterator<Item = &Centre<'a>> {
        self.centres.iter().filter(|centre| centre.name != UNKNOWN_CENTRE)
    }

    pub fn missing_token(&self) -> Option<Span> {
        self.last_token.filter(|last| !self.owners.contains_key(&last.value)).map(|last| last.at)
    }

    pub fn owned_percent(&self) -> Option<f64> {
        self.centres.iter().map(Centre::owned_percent).sum()
    }

    /// Virtual nodes lie all around the ring, so tokens in less than a quarter of it are not all.
    fn is_excerpt(&self) -> bool {
        let ends = self.owners.keys().next().zip(self.owners.keys().next_back());
        self.owners.len() > self.nodes().count()
            && ends.is_some_and(|(first, last)| first.abs_diff(*last) < 1 << 62)
    }

    pub fn lacks_rows(&self) -> bool {
        self.missing_token().is_some()
            || self.is_excerpt()
            || self.owned_percent().is_some_and(is_part_of_ring)
    }

    /// Whether Owns divides one ring among several data centres.
    pub fn has_common_shares(&self) -> bool {
        let is_part = |centre: &Centre| centre.owned_percent().is_some_and(is_part_of_ring);
        let has_offset_tokens =
            !self.owners.is_empty() && self.owned_percent().is_some_and(|sum| sum < 103.0);
        self.centres.len() > 1
            && !self.lacks_rows()
            && (has_offset_tokens || self.centres.iter().any(is_part))
    }

    fn has_row(&self, node: &Node) -> bool {
        if let Some(token) = node.tokens.first() {
            return self.owners.get(token) == Some(&node.address.value);
        }
        let id = node.host_id.value;
        let is_unique = !node.is_masked() || node.identity().is_some();
        is_unique
            && self
                .nodes()
                .any(|it| it.address.value == node.address.value && it.host_id.value == id)
    }

    fn centre(&mut self, name: &'a str) -> &mut Centre<'a> {
        let index = self
            .centres
            .iter()
            .position(|centre| centre.name == name)
            .unwrap_or(self.centres.len());
        if index == self.centres.len() {
            self.centres.push(Centre { name, ..Centre::default() });
        }
        &mut self.centres[index]
    }
}

impl<'a> Cluster<'a> {
    pub fn parse(text: &Text, rows: &'a [Row]) -> Result<Cluster<'a>, String> {
        let mut cluster = Cluster::default();
        for row in rows {
            let mut line = &*row.text;
            if let Ok(index) =
                text.commands.binary_search_by_key(&row.line.number, |(line, _)| *line)
            {
                cluster.end_listing();
                line = &text.commands[index].1;
            }
            cluster.scalings += usize::from(
                SCALING_COMMANDS.iter().any(|it| it.iter().all(|word| line.contains(word))),
            );
            let words = row.words();
            match Node::of(row, &words) {
                Some(node) => cluster.add(row, node),
                None => cluster.other_line(row, &words),
            }
            if cluster.node_count > MOST_NODES {
                return Err(
                    "This lists thousands of nodes. Paste one listing of one data centre.".into()
                );
            }
        }
        cluster.end_listing();
        cluster.latest = cluster.earlier.pop().unwrap_or_default();
        cluster.messages = tables::messages(text, include_str!("messages.tsv"));
        keyspace::join(&mut cluster, text);
        Ok(cluster)
    }

    pub fn listings(&self) -> impl DoubleEndedIterator<Item = &Listing<'a>> + Clone {
        self.earlier.iter().chain([&self.latest])
    }

    pub fn listings_mut(&mut self) -> impl Iterator<Item = &mut Listing<'a>> {
        self.earlier.iter_mut().chain([&mut self.latest])
    }

    /// The last listing, if possible a whole one.
    pub fn current(&self) -> &Listing<'a> {
        self.listings().rfind(|listing| !listing.lacks_rows()).unwrap_or(&self.latest)
    }

    fn end_listing(&mut self) {
        if !self.latest.centres.is_empty() {
            self.earlier.push(std::mem::take(&mut self.latest));
        }
    }

    fn add(&mut self, row: &Row, mut node: Node<'a>) {
        if self.latest.has_row(&node) {
            self.end_listing();
        }
        self.latest.scalings_before = self.scalings;
        let address = node.address.value;
        if let Some(&token) = node.tokens.first()
            && *self.latest.owners.entry(token).or_insert(address) != address
            && node.state.value != JOINING
        {
            self.has_rejected_rows = true;
            return row.line.reject(format!(
                "this row is left out, because an earlier one gives token {token} to another node"
            ));
        }
        let centre = node.centre.unwrap_or(self.heading);
        let nodes = &mut self.latest.centre(centre).nodes;
        let is_of_ring = !node.tokens.is_empty() && node.host_id.value.is_empty();
        if is_of_ring && let Some(known) = nodes.iter_mut().find(|it| it.is_continued_by(&node)) {
            known.tokens.extend(&node.tokens);
            known.token_count.value += 1;
            if node.is_down() && !known.is_down() {
                known.status = node.status;
            }
            return;
        }
        let namesakes = self.latest.nodes().filter(|it| it.address.value == address).count();
        node.name =
            if namesakes == 0 { address.into() } else { format!("{address} ({})", namesakes + 1) };
        self.latest.centre(centre).nodes.push(node);
        self.node_count += 1;
    }

    fn other_line(&mut self, row: &'a Row, words: &[&'a str]) {
        let mark = |field: &str| row.mark(row.text.trim(), field);
        match *words {
            [.., "Datacenter:", name] | ["Datacenter:" | "DC:", name, ..] => {
                self.heading = name;
                mark("Datacenter");
            }
            _ if words.contains(&"Address") && words.contains(&"Load") => self.header(row, words),
            [only] if token(only).is_some() => {
                let at = mark("Last token");
                if self.latest.centres.is_empty() {
                    self.latest.last_token = token(only).map(|value| Located { value, at });
                }
            }
            ["Replicas:", _] => _ = mark("Replicas"),
            [id, _, ..] if id.strip_suffix(':').is_some_and(is_host_id) => {
                self.schema_versions.insert(id, mark("Schema version"));
            }
            [first, ..] if first.starts_with("==") => _ = mark("Datacenter"),
            ["Status=Up/Down" | "|/", ..] => _ = mark("Status and state"),
            ["Warning:", "\"nodetool", "ring\"", ..] => _ = mark("Note on tokens"),
            ["Note:", ..] if row.text.contains("keyspace") => _ = mark("Note on ownership"),
            _ if UNAVAILABLE.iter().any(|it| row.text.contains(it)) => {
                self.unavailable_error = Some(mark("Unavailable"))
            }
            _ if words.iter().any(|it| matches!(*it, "UN" | "DN" | "Down"))
                && row.text.contains(['%', '-']) =>
            {
                self.has_rejected_rows = true;
                row.line.reject("this looks like a node, but not as nodetool prints it");
            }
            ["Filesystem", ..] => _ = mark("Disk"),
            [.., used, mount]
                if used.ends_with('%') && mount.starts_with('/') && !mount.starts_with("/snap") =>
            {
                let percent = used.trim_end_matches('%').parse();
                self.disk_percents.extend(percent.map(|value| Located { value, at: mark("Disk") }));
                self.has_other_figures = true;
            }
            _ => {
                let mut ends = words.first().into_iter().chain(words.iter().rev().take(2));
                self.has_other_figures |= ends.any(|word| word.starts_with(char::is_numeric));
            }
        }
    }

    fn header(&mut self, row: &Row, words: &[&str]) {
        if self.heading.is_empty()
            || self.latest.centres.iter().any(|centre| centre.name == self.heading)
        {
            self.end_listing();
        }
        for word in words {
            row.line.paste.mark_heading(row.span(word), word);
        }
    }
}
