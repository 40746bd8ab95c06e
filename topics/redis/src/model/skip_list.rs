//! A skip list (Pugh 1990) whose links know how many members they pass.
//!
//! Level 0 links all nodes in sorted order, and each higher level links fewer of them. A search
//! follows a level until the next link would overshoot, and then goes one level down. The spans of
//! the links that it has followed add up to the member's *place*: 1 for the first member, and 0 for
//! the head, a node without a member that has a link on every level.

use super::Bytes;

pub const MOST_LEVELS: usize = 32;
const HEAD: usize = 0;

#[derive(Clone, Copy, Hash)]
pub struct Link {
    pub next: Option<usize>,
    /// The place of the next node minus the place of this one.
    pub span: usize,
}

#[derive(Clone, Default, Hash)]
pub struct Node {
    pub member: Bytes,
    score_bits: u64,
    pub links: Vec<Link>,
}

impl Node {
    pub fn score(&self) -> f64 {
        f64::from_bits(self.score_bits)
    }

    fn order(&self) -> (f64, &[u8]) {
        (self.score(), &self.member)
    }
}

/// A link at which a search has looked. Places count from 1, and the head has 0.
#[derive(Clone, Copy, Hash)]
pub struct Probe {
    pub level: usize,
    pub from: usize,
    pub to: usize,
    pub is_taken: bool,
}

#[derive(Clone, Hash)]
pub struct SkipList {
    nodes: Vec<Node>,
    /// The indices of removed nodes, which new ones reuse.
    unused: Vec<u32>,
}

impl Default for SkipList {
    fn default() -> Self {
        SkipList { nodes: vec![Node::default()], unused: Vec::new() }
    }
}

impl SkipList {
    pub fn count(&self) -> usize {
        self.nodes.len() - self.unused.len() - 1
    }

    pub fn head(&self) -> &Node {
        &self.nodes[HEAD]
    }

    pub fn iter(&self) -> impl Iterator<Item = &Node> {
        std::iter::successors(Some(self.head()), |node| self.nodes.get(node.links.first()?.next?))
            .skip(1)
    }

    /// For each level, the last node before a member, and its place.
    fn predecessors(&self, score: f64, member: &[u8]) -> Vec<(usize, usize)> {
        let mut node = HEAD;
        let mut place = 0;
        let mut found = vec![(node, place); self.head().links.len()];
        for (level, last) in found.iter_mut().enumerate().rev() {
            while let Link { next: Some(next), span } = self.nodes[node].links[level]
                && self.nodes[next].order() < (score, member)
            {
                node = next;
                place += span;
            }
            *last = (node, place);
        }
        found
    }

    /// The links that a search for a member looks at. A link that leads nowhere ends one place
    /// after the last member.
    pub fn search(&self, score: f64, member: &[u8]) -> Vec<Probe> {
        let mut node = self.head();
        let mut from = 0;
        let mut probes = Vec::new();
        for level in (0..node.links.len()).rev() {
            while from == 0 || node.member != member {
                let Link { next, span } = node.links[level];
                let next = next
                    .map(|next| &self.nodes[next])
                    .filter(|next| next.order() <= (score, member));
                probes.push(Probe { level, from, to: from + span, is_taken: next.is_some() });
                let Some(next) = next else { break };
                node = next;
                from += span;
            }
        }
        probes
    }

    pub fn insert(&mut self, score: f64, member: &[u8], height: usize) {
        let levels = self.head().links.len().max(height);
        let span = self.count() + 1;
        self.nodes[HEAD].links.resize(levels, Link { next: None, span });

        let before = self.predecessors(score, member);
        let place = before.first().map_or(0, |(_, place)| *place) + 1;
        let new = self.unused.pop().map_or(self.nodes.len(), |index| index as usize);

        // On each level, one link now passes one more member. Those that the new node reaches are
        // split in two.
        let mut links = Vec::new();
        for (level, (node, from)) in before.into_iter().enumerate() {
            let link = &mut self.nodes[node].links[level];
            link.span += 1;
            if level < height {
                links.push(Link { next: link.next, span: from + link.span - place });
                *link = Link { next: Some(new), span: place - from };
            }
        }
        self.nodes.resize(self.nodes.len().max(new + 1), Node::default());
        self.nodes[new] = Node { member: member.to_vec(), score_bits: score.to_bits(), links };
    }

    /// Removes a member that the list has with this score.
    pub fn remove(&mut self, score: f64, member: &[u8]) {
        let before = self.predecessors(score, member);
        let Some(index) = before.first().and_then(|(node, _)| self.nodes[*node].links[0].next)
        else {
            return;
        };
        let removed = std::mem::take(&mut self.nodes[index]);
        self.unused.push(index as u32);
        for (level, (node, _)) in before.into_iter().enumerate() {
            let link = &mut self.nodes[node].links[level];
            if let Some(onward) = removed.links.get(level) {
                *link = Link { next: onward.next, span: link.span + onward.span };
            }
            link.span -= 1;
        }
        // Drop the levels that have become empty.
        self.nodes[HEAD].links.retain(|link| link.next.is_some());
    }
}
