//! A trie of queries, which may have compressed paths, and a list of the best queries in each node.

use super::Query;
use std::collections::BTreeMap;
use std::ops::Range;

pub const ROOT: u32 = 0;
const NODE_BYTES: usize = 16;
const ENTRY_BYTES: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Design {
    /// How many suggestions a lookup returns: the k of “top k”.
    pub top: u32,
    pub has_lists: bool,
    pub is_compressed: bool,
}

/// Nodes are numbered depth first, so that a subtree is a range of numbers.
#[derive(Clone, Debug, Default)]
pub struct Node {
    /// The queries that begin with this node's prefix, as positions in `Trie::queries`.
    pub queries: Range<u32>,
    /// Whether the prefix is itself the first of those queries.
    pub is_query: bool,
    /// The first number after this node's subtree.
    pub subtree_end: u32,
    /// Which bytes of the prefix this node adds to its parent's.
    label: Range<u32>,
    /// Where this node's top-k list is in `Trie::entries`.
    list: Range<u32>,
}

#[derive(Debug)]
pub struct Trie {
    pub design: Design,
    queries: Vec<Query>,
    nodes: Vec<Node>,
    /// The lists of all nodes, one after another.
    entries: Vec<u32>,
    ranking: Vec<u32>,
    label_bytes: usize,
}

impl Trie {
    /// Builds the trie. Equal texts become one query with the sum of their counts, and empty texts
    /// are left out.
    pub fn new(queries: &[Query], design: Design) -> Trie {
        let mut counts = BTreeMap::<String, u64>::new();
        for query in queries.iter().filter(|query| !query.text.is_empty()) {
            let count = counts.entry(query.text.clone()).or_default();
            *count = count.saturating_add(query.count);
        }

        let queries: Vec<_> =
            counts.into_iter().map(|(text, count)| Query { text, count }).collect();
        let all = 0..queries.len() as u32;
        let mut trie = Trie {
            design,
            queries,
            nodes: Vec::new(),
            entries: Vec::new(),
            ranking: Vec::new(),
            label_bytes: 0,
        };
        trie.add_subtree(all.clone(), 0..0);
        trie.ranking = trie.ranked(all.collect());
        trie
    }

    /// Adds the node of these queries and all below it. Returns their best queries if nodes have
    /// lists.
    fn add_subtree(&mut self, queries: Range<u32>, label: Range<u32>) -> Vec<u32> {
        let id = self.nodes.len();
        let depth = label.end as usize;
        self.nodes.push(Node::default());
        self.label_bytes += label.len();

        // The texts are sorted, so a query that ends at this node comes first.
        let is_query = !queries.is_empty() && self.text(queries.start).len() == depth;
        let mut best = Vec::new();
        let mut first = queries.start;
        if is_query {
            best.push(first);
            first += 1;
        }

        // Each run of queries with the same next letter, `first..end`, becomes a child.
        while first < queries.end {
            let rest = |query: u32| self.text(query).get(depth..).unwrap_or_default().chars();
            let end = (first..queries.end)
                .find(|query| rest(*query).next() != rest(first).next())
                .unwrap_or(queries.end);
            // In sorted texts, what the first and the last have in common is common to all.
            let common = rest(first).zip(rest(end - 1)).take_while(|(a, b)| a == b);
            let most_letters = if self.design.is_compressed { usize::MAX } else { 1 };
            let bytes: usize = common.take(most_letters).map(|(letter, _)| letter.len_utf8()).sum();
            best.extend(self.add_subtree(first..end, label.end..label.end + bytes as u32));
            first = end;
        }

        best = if self.design.has_lists { self.ranked(best) } else { Vec::new() };
        best.truncate(self.design.top as usize);
        let list = self.entries.len() as u32..(self.entries.len() + best.len()) as u32;
        self.entries.extend(&best);
        self.nodes[id] =
            Node { queries, is_query, subtree_end: self.nodes.len() as u32, label, list };
        best
    }

    fn ranked(&self, mut queries: Vec<u32>) -> Vec<u32> {
        queries.sort_unstable_by_key(|query| (std::cmp::Reverse(self.count(*query)), *query));
        queries
    }

    /// All queries, in the order of their code points.
    pub fn queries(&self) -> &[Query] {
        &self.queries
    }

    /// The positions of all queries, the highest count first.
    pub fn ranking(&self) -> &[u32] {
        &self.ranking
    }

    pub fn text(&self, query: u32) -> &str {
        self.queries.get(query as usize).map_or("", |query| &query.text)
    }

    pub fn count(&self, query: u32) -> u64 {
        self.queries.get(query as usize).map_or(0, |query| query.count)
    }

    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    pub fn node(&self, id: u32) -> Node {
        self.nodes.get(id as usize).cloned().unwrap_or_default()
    }

    pub fn children(&self, id: u32) -> impl Iterator<Item = u32> {
        let end = self.node(id).subtree_end;
        // The first child follows its parent, and each further one follows its sibling's subtree.
        let inside = move |child: u32| (child < end).then_some(child);
        std::iter::successors(inside(id.saturating_add(1)), move |child| {
            inside(self.node(*child).subtree_end)
        })
    }

    /// The letters from the root down to this node.
    pub fn prefix(&self, id: u32) -> &str {
        let node = self.node(id);
        self.text(node.queries.start).get(..node.label.end as usize).unwrap_or_default()
    }

    /// The letters in this node.
    pub fn label(&self, id: u32) -> &str {
        self.prefix(id).get(self.node(id).label.start as usize..).unwrap_or_default()
    }

    /// The best queries at and below this node. It is empty in a trie without lists.
    pub fn list(&self, id: u32) -> &[u32] {
        let list = self.node(id).list;
        self.entries.get(list.start as usize..list.end as usize).unwrap_or_default()
    }

    /// The size of a compact encoding of the nodes, their letters and their lists.
    pub fn bytes(&self) -> usize {
        self.nodes.len() * NODE_BYTES + self.label_bytes + self.list_bytes()
    }

    pub fn list_bytes(&self) -> usize {
        self.entries.len() * ENTRY_BYTES
    }
}
