//! Chooses the part of a trie that fits. Each chosen query has a row, and each letter of its path a
//! column.

use crate::model::{ROOT, Trie};
use crate::service::{Service, Stage};

/// A node of the trie, with its place in the picture.
pub struct Placed {
    pub id: u32,
    pub parent: u32,
    /// The columns of its first and last letter. The root is in column 0.
    pub first_column: usize,
    pub last_column: usize,
    pub row: f32,
    /// The query that ends here, if it has a row.
    pub query: Option<u32>,
    /// How many queries branch off here without being drawn.
    pub hidden: usize,
}

/// The queries that get a row, in the trie's order: the suggestions, those near the lookup, and the
/// most popular.
pub fn chosen_queries(service: &Service, rows: usize) -> Vec<u32> {
    let Service { trie, lookup, .. } = service;
    let position = |text: &str| {
        let found = trie.queries().binary_search_by(|query| query.text.as_str().cmp(text));
        found.ok().map(|index| index as u32)
    };
    let trend = if let Stage::Log(log) = &service.stage { position(&log.trend) } else { None };
    let suggested = lookup.suggestions.iter().filter_map(|suggestion| position(&suggestion.text));

    // The lookup ends at its matches or, without any, where the walk got stuck.
    let last_walked = if lookup.matches.is_empty() { lookup.walked.last() } else { None };
    let ends = lookup.matches.iter().map(|(node, _)| node).chain(last_walked);
    let below_ends: Vec<_> = ends.take(rows).map(|node| trie.node(*node).queries).collect();
    let ranking = || trie.ranking().iter().copied();
    let near = ranking()
        .filter(|query| below_ends.iter().any(|below| below.contains(query)))
        .take(rows * 3 / 4);

    let mut chosen = Vec::new();
    for query in trend.into_iter().chain(suggested).chain(near).chain(ranking()) {
        if chosen.len() == rows {
            break;
        }
        if let Err(at) = chosen.binary_search(&query) {
            chosen.insert(at, query);
        }
    }
    chosen
}

/// The nodes on the paths of these queries. Children come before their parent.
pub fn place(trie: &Trie, queries: &[u32]) -> Vec<Placed> {
    let mut placed = Vec::new();
    place_subtree(trie, queries, ROOT, &mut placed);
    placed
}

/// Returns the node's row.
fn place_subtree(trie: &Trie, queries: &[u32], id: u32, placed: &mut Vec<Placed>) -> f32 {
    let node = trie.node(id);
    let own_row =
        if node.is_query { queries.binary_search(&node.queries.start).ok() } else { None };
    let mut hidden = if node.is_query && own_row.is_none() { 1 } else { 0 };

    // The rows of the first and the last child that is drawn.
    let mut rows = None;
    for child in trie.children(id) {
        let below = trie.node(child).queries;
        if queries.iter().any(|query| below.contains(query)) {
            let row = place_subtree(trie, queries, child, placed);
            // The parent is no argument, because the optimiser of Rust 1.95 then gives every node
            // the root: https://github.com/llvm/llvm-project/issues/219503. The browser's test of
            // pictures would notice that.
            if let Some(placed_child) = placed.last_mut() {
                placed_child.parent = id;
            }
            rows = Some((rows.map_or(row, |(first, _)| first), row));
        } else {
            hidden += below.len();
        }
    }

    let row = match (own_row, rows) {
        (Some(row), _) => row as f32,
        (None, Some((first, last))) => (first + last) / 2.0,
        (None, None) => 0.0,
    };
    let last_column = trie.prefix(id).chars().count();
    let first_column = (last_column + 1 - trie.label(id).chars().count()).min(last_column);
    let query = own_row.map(|_| node.queries.start);
    placed.push(Placed { id, parent: ROOT, first_column, last_column, row, query, hidden });
    row
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Design;

    #[test]
    fn every_node_hangs_from_the_node_of_its_shorter_prefix() {
        let trie = Trie::new(
            &crate::sample::made_up(4, 1),
            Design { top: 5, has_lists: false, is_compressed: false },
        );
        let placed = place(&trie, &[0, 1, 2, 3]);
        assert_eq!(placed.len(), trie.nodes().len());
        for node in placed {
            assert_eq!(
                [trie.prefix(node.parent), trie.label(node.id)].concat(),
                trie.prefix(node.id)
            );
        }
    }
}
