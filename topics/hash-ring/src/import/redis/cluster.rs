//! Parses the output of Redis's `cluster nodes` and `--cluster check` into a [`Cluster`].
//!
//! ```text
//! ID ADDRESS FLAGS MASTER PING PONG EPOCH LINK SLOTS…
//! e7d1… 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460
//! ```
//!
//! A paste may hold several *listings*, each the output of one command. `row.mark` labels a piece
//! of the paste for the user.

use super::reply::Reply;
use crate::import::tables;
use crate::import::wrapped::Row;
use crate::model::SLOTS;
use explainer::own_data::{Finding, Span, Text};
use link::shorten;
use std::collections::{BTreeMap, BTreeSet};

pub const MOST_NODES: usize = 6_000;
const MOST_FLAGS: usize = 10;

#[derive(Default)]
pub struct Node<'a> {
    pub id: String,
    pub name: String,
    pub at: Span,
    /// The node's flags, followed by “connected” or “disconnected”.
    pub flags: Vec<&'a str>,
    pub master_id: String,
    /// Each range includes its last slot.
    pub slots: Vec<(u32, u32)>,
}

#[derive(Default)]
pub struct Cluster<'a> {
    pub nodes: Vec<Node<'a>>,
    /// What other listings say of the same nodes, each with its index in `nodes`.
    pub other_views: Vec<(usize, Node<'a>)>,
    /// For each slot, an index into `nodes`.
    pub owners: Vec<Option<usize>>,
    /// An index into `nodes`: a master whose slots a later line gives to another node.
    pub contested: Option<usize>,
    pub moving_slots: Vec<Span>,
    pub messages: Vec<Finding>,
    /// “Waiting for the cluster to join”, if no check follows.
    pub waiting: Option<Span>,
    pub has_rejected_lines: bool,
    /// Whether this is another listing than `cluster nodes`, and so has no flag “myself”.
    pub is_report: bool,
}

impl Node<'_> {
    /// Whether the node has any of these flags.
    pub fn has(&self, flags: &[&str]) -> bool {
        self.flags.iter().any(|flag| flags.contains(flag))
    }

    /// Whether two lines describe the same node. A listing names each node once, but between
    /// listings an address can change. A shortened ID may be a placeholder for several nodes.
    fn is_same(&self, other: &Node, has_several_listings: bool) -> bool {
        let is_alike =
            || self.name == other.name && (self.has_known_host() || self.slots == other.slots);
        if self.id != other.id {
            false
        } else if is_id(&self.id) {
            has_several_listings || is_alike()
        } else {
            has_several_listings && is_alike()
        }
    }

    pub fn is_replica(&self) -> bool {
        self.has(&["slave", "replica"])
    }

    pub fn is_failed(&self) -> bool {
        self.has(&["fail", "failed"])
    }

    pub fn is_troubled(&self) -> bool {
        self.is_failed() || self.has(&["fail?", "noaddr", "disconnected"])
    }

    /// Whether it has no slots, and has failed or never joined.
    pub fn is_leftover(&self) -> bool {
        !self.is_replica()
            && self.slots.is_empty()
            && (self.is_failed() || self.has(&["noaddr", "handshake", "noflags"]))
    }

    pub fn is_master(&self) -> bool {
        !self.is_replica() && !self.is_leftover()
    }

    pub fn slot_count(&self) -> u32 {
        self.slots.iter().map(|(from, to)| to - from + 1).sum()
    }

    pub fn has_known_host(&self) -> bool {
        !self.host().is_empty() && !self.host().contains(['x', 'X', '*'])
    }

    pub fn host(&self) -> &str {
        self.name.rsplit_once(':').map_or("", |(host, _)| host)
    }
}

pub fn is_id(word: &str) -> bool {
    word.len() == 40 && word.bytes().all(|byte| byte.is_ascii_hexdigit())
}

pub fn is_link_state(word: &str) -> bool {
    matches!(word, "connected" | "disconnected")
}

/// Parses ranges of slots such as “0-5460” and “5462”. Slots that are being moved, such as
/// “[93->-id]”, are left out.
pub fn slot_ranges(words: &[&str]) -> Result<Vec<(u32, u32)>, String> {
    let mut out = Vec::new();
    for word in words.iter().filter(|word| !word.starts_with('[')) {
        let (from, to) = word.split_once('-').unwrap_or((word, word));
        let slot = |text: &str| text.parse::<u32>().ok().filter(|slot| *slot < SLOTS);
        match (slot(from), slot(to)) {
            (Some(from), Some(to)) if from <= to => out.push((from, to)),
            _ => {
                return Err(format!("“{}” is not a range of slots from 0 to 16383", shorten(word)));
            }
        }
    }
    Ok(out)
}

/// Whether a line is about a node: “e7d1eecce10fd6bb5eb35b9f99a514335d9ba9ca 10.0.0.1:6379@16379
/// myself,master …”.
pub fn is_node_line(line: &str) -> bool {
    let mut words = line.split_whitespace();
    words.next().is_some_and(is_id) && words.next().is_some_and(|address| address.contains(':'))
}

/// Makes the name of a node from an address such as “10.0.0.1:6379@16379,host,tls-port=6380”. If
/// the IP address is missing, the name has the hostname instead.
pub fn name_of(address: &str, id: &str) -> String {
    let mut parts = address.split(',');
    let address = parts.next().unwrap_or_default();
    let address = address.split('@').next().unwrap_or(address);
    let more: Vec<&str> = parts.collect();
    let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
    // The port is 0 if the server accepts only TLS connections.
    let secure =
        more.iter().find_map(|part| part.strip_prefix("tls-port=")).filter(|port| *port != "0");
    let port = if port == "0" { secure.unwrap_or(port) } else { port };
    let hostname = more.first().copied().filter(|name| !name.is_empty() && !name.contains('='));
    match (host, hostname) {
        ("" | "?", Some(hostname)) => format!("{hostname}:{port}"),
        ("" | "?", None) if port == "0" || port.is_empty() => id.into(),
        _ if port.is_empty() => host.into(),
        _ => format!("{host}:{port}"),
    }
}

/// One listing has only one node “myself”, and gives no slot to two nodes.
fn has_several_listings(nodes: &[Node]) -> bool {
    let authors = nodes.iter().filter(|node| node.has(&["myself"])).count();
    let mut first_slots = BTreeSet::new();
    let mut first_ranges = nodes.iter().filter_map(|node| node.slots.first());
    authors > 1 || first_ranges.any(|(from, _)| !first_slots.insert(*from))
}

impl<'a> Cluster<'a> {
    pub fn parse(text: &Text, rows: &'a [Row]) -> Result<Cluster<'a>, String> {
        let mut cluster = Cluster { owners: vec![None; SLOTS as usize], ..Cluster::default() };
        let mut listed = Vec::new();
        let mut rejected = BTreeMap::new();
        let mut reply = Reply::default();

        for row in rows {
            // Some clients print the whole list as one string, with `\n` in place of line ends.
            for line in row.text.trim().trim_matches('"').split("\\n") {
                if let Err(why) = cluster.line(row, line, &mut listed) {
                    rejected.insert(row.line.number, why);
                }
            }
            reply.add(row);
        }

        if listed.is_empty() {
            listed = reply.nodes().unwrap_or_default();
            cluster.is_report = true;
        }
        if listed.len() > MOST_NODES {
            return Err("This lists thousands of nodes. Paste one listing of one cluster.".into());
        }
        let has_several_listings = has_several_listings(&listed);
        for node in listed {
            if let Some(first) =
                cluster.nodes.iter().position(|known| known.is_same(&node, has_several_listings))
            {
                cluster.other_views.push((first, node));
                continue;
            }
            let line = node.at.line;
            if let Err(slot) = cluster.add(node) {
                let why = format!(
                    "this line is left out, because an earlier one gives slot {slot} to another \
                     node"
                );
                rejected.insert(line, why);
                cluster.contested = cluster.contested.or(cluster.owners[slot]);
            }
        }

        cluster.has_rejected_lines = !rejected.is_empty();
        rejected.into_iter().for_each(|(line, why)| text.reject(line, why));
        cluster.messages = tables::messages(text, include_str!("messages.tsv"));
        Ok(cluster)
    }

    /// Adds a node and assigns its slots. If one of them is taken, returns that slot as the error.
    fn add(&mut self, mut node: Node<'a>) -> Result<(), usize> {
        let slots = node.slots.iter().flat_map(|(from, to)| *from as usize..=*to as usize);
        // With more slots than exist, the node's own ranges overlap.
        let surplus = slots.clone().nth(SLOTS as usize);
        if let Some(taken) =
            surplus.or_else(|| slots.clone().find(|slot| self.owners[*slot].is_some()))
        {
            return Err(taken);
        }
        slots.for_each(|slot| self.owners[slot] = Some(self.nodes.len()));
        // Tell nodes with one address apart by the start of their ID, or else by a number.
        if self.masters().any(|master| master.name == node.name) {
            let has_unique_id = self.nodes.iter().all(|known| known.id != node.id);
            let suffix = match node.id.get(..6) {
                Some(start) if has_unique_id => start.to_string(),
                _ => (self.nodes.len() + 1).to_string(),
            };
            node.name = format!("{} ({suffix})", node.name);
        }
        self.nodes.push(node);
        Ok(())
    }

    /// Reads one line, and adds the node that it describes to `listed`.
    fn line(&mut self, row: &Row, line: &'a str, listed: &mut Vec<Node<'a>>) -> Result<(), String> {
        let words: Vec<_> = line.split_whitespace().collect();
        let node = |id: &'a str, address: &str, flags: &'a str| {
            row.mark(id, "Node ID");
            let at = row.mark(address, "Address");
            row.mark(flags, "Flags");
            Node {
                id: id.trim_matches('*').into(),
                name: name_of(address, id),
                at,
                flags: flags.split(',').take(MOST_FLAGS).collect(),
                ..Node::default()
            }
        };

        match (&words[..], listed.last_mut()) {
            ([id, address, flags, master_id, _, _, _, link, slots @ ..], _)
                if is_link_state(link) =>
            {
                let master_id = master_id.trim_matches('*').into();
                let mut node =
                    Node { master_id, slots: slot_ranges(slots)?, ..node(id, address, flags) };
                node.flags.push(link);
                for (word, field) in
                    words[3..].iter().zip(["Master", "Ping sent", "Pong received", "Epoch", "Link"])
                {
                    row.mark(word, field);
                }
                row.mark(row.joined(slots), "Slots");
                self.moving_slots.extend(
                    slots.iter().filter(|word| word.starts_with('[')).map(|word| row.span(word)),
                );
                listed.push(node);
            }

            // `--cluster check`: “M: ID ADDRESS”, followed by a line “slots:…” or “replicates ID”.
            ([role @ ("M:" | "S:"), id, address, ..], _) => {
                self.is_report = true;
                self.waiting = None;
                listed.push(Node {
                    flags: vec![if *role == "M:" { "master" } else { "slave" }],
                    ..node(id, address, role)
                });
            }
            ([first, ..], Some(last)) if first.starts_with("slots:") => {
                let list = line.trim()["slots:".len()..]
                    .split('(')
                    .next()
                    .unwrap_or_default()
                    .replace(['[', ']', ','], " ");
                last.slots = slot_ranges(&list.split_whitespace().collect::<Vec<_>>())?;
                row.mark(line, "Slots");
            }
            (["replicates", id], Some(last)) => {
                last.master_id = row.cell(id, "Master").value.into()
            }
            (["Waiting", "for", "the", "cluster", ..], _) => {
                self.waiting = Some(row.mark(line, "Message"))
            }
            _ if is_node_line(line) => {
                return Err("this line of “cluster nodes” is cut off; copy the whole output".into());
            }
            // Only some columns: “10.0.0.1:6379@16379 master 0-5460”.
            ([address, flags, rest @ ..] | [_, address, flags, rest @ ..], _)
                if address.contains(':') && flags.split(',').any(|flag| flag == "master") =>
            {
                let ranges = rest
                    .iter()
                    .filter(|word| word.contains('-'))
                    .flat_map(|word| slot_ranges(&[word]));
                listed.push(Node {
                    id: address.to_string(),
                    slots: ranges.flatten().collect(),
                    ..node("", address, flags)
                });
                row.mark(row.joined(rest), "Slots");
            }
            _ if words.iter().any(|word| is_link_state(word)) && line.contains(':') => {
                return Err("this looks like a node, but not as “cluster nodes” prints it".into());
            }
            _ => {}
        }
        Ok(())
    }

    /// Switches to the later listing if it shows new trouble. People paste a listing from before a
    /// failure and one from after it, and ask about the second.
    pub fn turn_to_failure(&mut self) {
        let has_new_trouble =
            |(index, node): &(usize, Node)| node.is_troubled() && !self.nodes[*index].is_troubled();
        if self.other_views.iter().any(has_new_trouble) {
            for (index, node) in &mut self.other_views {
                std::mem::swap(&mut self.nodes[*index], node);
            }
        }
    }

    pub fn masters(&self) -> impl Iterator<Item = &Node<'a>> + Clone {
        self.nodes.iter().filter(|node| node.is_master())
    }

    /// The masters that have slots.
    pub fn serving(&self) -> impl Iterator<Item = &Node<'a>> {
        self.masters().filter(|node| !node.slots.is_empty())
    }

    /// Whether some slots have no reachable master. A replica may then hold the only copy of their
    /// keys.
    pub fn has_outage(&self) -> bool {
        self.free_slots() > 0 || self.serving().any(Node::is_troubled)
    }

    pub fn replicas_of(&self, master: &Node) -> impl Iterator<Item = &Node<'a>> {
        self.nodes.iter().filter(|node| node.master_id == master.id && node.is_replica())
    }

    pub fn free_slots(&self) -> usize {
        self.owners.iter().filter(|owner| owner.is_none()).count()
    }

    /// Lines are missing if a replica's master or the node that printed the list is not in the
    /// paste.
    pub fn is_partial(&self) -> bool {
        let lacks_master = |node: &Node| {
            node.is_replica() && self.nodes.iter().all(|known| known.id != node.master_id)
        };
        let has_author = self.is_report || self.nodes.iter().any(|node| node.has(&["myself"]));
        self.has_rejected_lines || !has_author || self.nodes.iter().any(lacks_master)
    }
}
