//! Reads the replies to `CLUSTER SLOTS` and `CLUSTER SHARDS`. These are nested lists, which clients
//! print with or without the numbers of their entries:
//!
//! ```text
//! 1) 1) (integer) 0
//!    2) (integer) 5460
//!    3) 1) "10.0.0.1"
//!       2) (integer) 6379
//! ```

use super::cluster::{MOST_NODES, Node, is_id, name_of};
use crate::import::wrapped::Row;
use crate::model::SLOTS;
use explainer::own_data::Located;
use std::collections::VecDeque;

/// The values that are still to be read. The nesting is inferred from their order.
#[derive(Default)]
pub struct Reply<'a> {
    values: VecDeque<(&'a str, &'a Row<'a>)>,
}

/// Removes the numbers of list entries from the beginning of a line, such as `1) 2) ` or, for maps,
/// `1# `. Also returns whether there were any numbers.
fn without_numbers(mut text: &str) -> (&str, bool) {
    let mut numbered = false;
    loop {
        text = text.trim_start();
        let digits = text.bytes().take_while(u8::is_ascii_digit).count();
        let Some(rest) = text.get(digits..).and_then(|rest| rest.strip_prefix([')', '#', '~']))
        else {
            break;
        };
        if digits == 0 || !(rest.is_empty() || rest.starts_with(' ')) {
            break;
        }
        text = rest;
        numbered = true;
    }
    (text.trim(), numbered)
}

/// Whether a line is the first one of a reply to `CLUSTER SLOTS` or `CLUSTER SHARDS`.
pub fn begins(line: &str) -> bool {
    let (value, numbered) = without_numbers(line);
    numbered
        && (value.starts_with("(integer) ") || value.starts_with("\"slots\""))
        && line.trim_start().starts_with("1) 1")
}

impl<'a> Reply<'a> {
    /// Takes a line's values, if it can be part of a reply.
    pub fn add(&mut self, row: &'a Row) {
        let (value, is_numbered) = without_numbers(&row.text);
        // redis-cli prints values without numbers if its output goes to a file or a pipe.
        let is_bare = !value.contains(' ')
            && (value.parse::<u32>().is_ok() || value == "slots" || !self.values.is_empty());
        if is_numbered || is_bare {
            for part in value.trim_end_matches(" =>").split(" => ") {
                let part = without_numbers(part).0.trim_start_matches("(integer) ");
                if !part.starts_with("(empty ") && !part.is_empty() {
                    self.values.push_back((part.trim_matches('"'), row));
                }
            }
        }
    }

    /// Takes the next value if it passes the test, and labels it in the paste as `field`.
    fn take_if(&mut self, field: &str, test: impl Fn(&str) -> bool) -> Option<Located<&'a str>> {
        self.values.front().filter(|(value, _)| test(value))?;
        self.values.pop_front().map(|(value, row)| row.cell(value, field))
    }

    fn range(&mut self) -> Option<(u32, u32)> {
        let mut slot = || self.take_if("Slots", is_number)?.value.parse().ok();
        Some((slot()?, slot()?)).filter(|(from, to)| from <= to && *to < SLOTS)
    }

    /// Parses the collected values. Returns `None` if they are the reply to another command.
    pub fn nodes(mut self) -> Option<Vec<Node<'a>>> {
        let mut nodes = Vec::new();
        while !self.values.is_empty() && nodes.len() <= MOST_NODES {
            let is_shard = self.take_if("Slots", |name| name == "slots").is_some();
            let slots: Vec<_> = std::iter::from_fn(|| self.range()).collect();
            let mut shard = if is_shard { self.nodes_of_shard()? } else { self.nodes_of_range()? };

            // After a failover, a shard has two masters. Prefer the one that has not failed.
            let masters = shard.iter().enumerate().filter(|(_, node)| !node.is_replica());
            let (index, _) = masters.min_by_key(|(_, node)| node.is_failed())?;
            let master = shard.remove(index);

            // `CLUSTER SLOTS` repeats a master for each of its ranges.
            if let Some(known) = nodes
                .iter_mut()
                .find(|known: &&mut Node| known.id == master.id && known.name == master.name)
            {
                known.slots.extend(slots);
                continue;
            }
            nodes.extend(
                shard.into_iter().map(|node| Node { master_id: master.id.clone(), ..node }),
            );
            nodes.push(Node { slots, ..master });
        }
        Some(nodes)
    }

    /// Each node has its host, its port, and perhaps its ID and further names. The first is the
    /// master.
    fn nodes_of_range(&mut self) -> Option<Vec<Node<'a>>> {
        let mut nodes = Vec::new();
        while let Some(host) = self.take_if("Address", |value| !is_number(value)) {
            let port = self.take_if("Address", is_number)?.value;
            let id = self.take_if("Node ID", is_id).map_or("", |id| id.value);
            while self.take_if("Address", |name| name == "hostname" || name == "ip").is_some() {
                self.take_if("Address", |_| true);
            }
            // “(nil)” means the host to which the client sent the command.
            let name = name_of(&format!("{}:{port}", host.value.trim_start_matches("(nil)")), id);
            let flags = vec![if nodes.is_empty() { "master" } else { "replica" }];
            nodes.push(Node {
                id: if id.is_empty() { name.clone() } else { id.into() },
                name,
                at: host.at,
                flags,
                ..Node::default()
            });
        }
        Some(nodes)
    }

    /// Each node has pairs of names and values, of which the first is its ID.
    fn nodes_of_shard(&mut self) -> Option<Vec<Node<'a>>> {
        self.take_if("", |name| name == "nodes")?;
        let mut nodes = Vec::new();
        let mut host = "";
        let mut port = "";
        while let Some(&(name, _)) = self.values.front().filter(|(name, _)| *name != "slots") {
            self.take_if(name, |_| true);
            let Located { value, at } = self.take_if(name, |_| true)?;
            match name {
                // Valkey 9 ends each shard with the shard's own ID.
                "id" if self.values.front().is_none_or(|(next, _)| *next == "slots") => break,
                "id" => {
                    nodes.push(Node { id: value.into(), at, ..Node::default() });
                    port = "";
                }
                "port" => port = value,
                "tls-port" if port.is_empty() => port = value,
                "ip" => host = value,
                "role" | "health" => nodes.last_mut()?.flags.push(value),
                _ => {}
            }
            nodes.last_mut()?.name = format!("{host}:{port}");
        }
        Some(nodes)
    }
}

fn is_number(value: &str) -> bool {
    value.parse::<u32>().is_ok()
}
