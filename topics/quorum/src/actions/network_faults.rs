//! The user's actions on the network: cutting it in two, cutting a single link, and healing it.

use crate::protocol::Protocol;
use crate::types::*;
use cluster::side::{Side, side_of};
use explainer::Tone;
use sim::Micros;

impl Protocol {
    /// Separates the nodes that `side` lists, such as `AB` or `12`, from all others.
    pub(super) fn cut_network(&mut self, at: Micros, side: &str) -> Result<(), String> {
        let side = self.parse_side(side)?;
        if self.partition.side == Some(side) {
            return Err("the network is already partitioned in this way".into());
        }

        let earlier_side = self.partition.side.replace(side);
        self.partition.since = at;
        self.lose_cut_messages(at);

        let nodes = self.naming.nodes(side);
        let head = "The network is partitioned.".into();
        let mut text = format!(
            "The network cuts {nodes} off from the rest. Each client stays on the side of its node."
        );
        if earlier_side.is_some() {
            text += " This replaces the earlier partition.";
        }
        self.log_event(at, head, text, Tone::Bad, None);

        self.connectivity_changed(at);
        Ok(())
    }

    fn parse_side(&self, text: &str) -> Result<NodeSet, String> {
        // `Side::read` knows letters only up to I, so it gets them as numbers.
        let as_numbers = self.letters_as_numbers(text);
        let side = Side::read(as_numbers.as_deref().unwrap_or(text), self.nodes.len())?;
        Ok(collect_set(self.node_ids().filter(|id| side.has(*id))))
    }

    /// Turns `AB` into `12`. `None` if some character is not the letter of a node.
    fn letters_as_numbers(&self, text: &str) -> Option<String> {
        let mut side = 0;
        for character in text.chars() {
            let node = self.node_ids().find(|id| letter(*id).eq_ignore_ascii_case(&character))?;
            insert(&mut side, node);
        }
        let ascending: Vec<_> = members(side).collect();
        Some(side_of(&ascending, self.nodes.len()))
    }

    /// Separates just two nodes, which are numbered from 1.
    pub(super) fn cut_link(&mut self, at: Micros, a: u32, b: u32) -> Result<(), String> {
        let a = self.node_id_of(a)?;
        let b = self.node_id_of(b)?;
        if a == b {
            let why = "both ends of the link are the same node; choose two different nodes";
            return Err(why.into());
        }
        let link = (a.min(b), a.max(b));
        let both = format!("{} and {}", self.naming.node(a), self.naming.node(b));
        if self.partition.links.contains(&link) {
            return Err(format!("{both} are cut off from each other already"));
        }

        self.partition.links.push(link);
        self.partition.since = at;
        self.lose_cut_messages(at);

        let head = format!("The link between {both} is cut.");
        let text = "No message gets from one to the other. This cut affects no other link.".into();
        self.log_event(at, head, text, Tone::Bad, None);

        self.connectivity_changed(at);
        Ok(())
    }

    pub(super) fn heal_network(&mut self, at: Micros) -> Result<(), String> {
        if self.partition.is_fully_connected() {
            return Err("the network is not partitioned".into());
        }

        self.partition = Partition { since: at, ..Partition::default() };

        let head = "The network has healed.".into();
        let text = "Lost messages stay lost, unless they are sent again.".into();
        self.log_event(at, head, text, Tone::Plain, None);

        self.connectivity_changed(at);
        Ok(())
    }
}
