//! Finds the best completions of a text, which may have typos.
//!
//! A lookup has two phases. The walk goes down the trie to the nodes whose prefix is close enough
//! to the text. It adds one row of the edit-distance table for each letter, and leaves a branch
//! once the whole row is over the limit. Then the queries below those nodes are ranked.

use super::{ROOT, Trie};

/// A shorter text must match exactly, because a typo would let it match nearly everything.
pub const MIN_LENGTH_WITH_TYPO: usize = 3;

/// A typo is a letter that is missing, extra or wrong, or two neighbours that are swapped.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Typos {
    pub most: u32,
    pub trusts_first_letter: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Suggestion {
    pub text: String,
    pub count: u64,
    pub typos: u32,
}

impl Suggestion {
    /// Keeps the best: the fewest typos, then the highest count, then the order of code points.
    pub(crate) fn keep_best(all: &mut Vec<Suggestion>, top: u32) {
        all.sort_unstable_by(|a, b| (a.typos, b.count, &a.text).cmp(&(b.typos, a.count, &b.text)));
        all.truncate(top as usize);
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Lookup {
    /// The nodes below the root that were entered to match the text, depth first.
    pub walked: Vec<u32>,
    /// The nodes whose prefix matches the text, each with the number of typos.
    pub matches: Vec<(u32, u32)>,
    /// The further nodes that were searched for queries, depth first. Lists make that unnecessary.
    pub searched: Vec<u32>,
    pub suggestions: Vec<Suggestion>,
}

/// The last two rows of the table of edit distances between a prefix in the trie and each prefix of
/// the typed text.
#[derive(Clone)]
struct Distances {
    /// `row[n]` is the distance between the trie's prefix and the first `n` typed letters.
    row: Vec<u32>,
    /// The same without the prefix's last letter. It is needed to detect swapped letters.
    row_before: Vec<u32>,
    last_letter: Option<char>,
}

impl Distances {
    /// The distances once the trie's prefix has grown by `letter`.
    fn after(&self, letter: char, typed: &[char]) -> Distances {
        let mut row = vec![self.row[0] + 1];
        for (at, wanted) in typed.iter().enumerate() {
            let replaced = self.row[at] + u32::from(*wanted != letter);
            let missing = self.row[at + 1] + 1;
            let extra = row[at] + 1;
            let mut least = replaced.min(missing).min(extra);
            let is_swapped = at > 0 && self.last_letter == Some(*wanted) && typed[at - 1] == letter;
            if is_swapped {
                least = least.min(self.row_before[at - 1] + 1);
            }
            row.push(least);
        }
        Distances { row, row_before: self.row.clone(), last_letter: Some(letter) }
    }

    /// Whether this prefix or a longer one may match with fewer typos than `limit`.
    fn may_stay_below(&self, limit: u32) -> bool {
        self.row.iter().any(|typos| *typos < limit)
    }
}

struct Walk<'a> {
    trie: &'a Trie,
    typed: &'a [char],
    trusts_first_letter: bool,
    lookup: Lookup,
}

impl Walk<'_> {
    /// Enters each child that may match with fewer typos than `limit`. Below a match, only a better
    /// one is of use.
    fn descend(&mut self, parent: u32, above: &Distances, limit: u32) {
        let trie = self.trie;
        for child in trie.children(parent) {
            let label = trie.label(child);
            let must_match = parent == ROOT && self.trusts_first_letter;
            if must_match && label.chars().next() != self.typed.first().copied() {
                continue;
            }

            let mut distances = above.clone();
            let mut best = limit;
            let mut is_entered = false;
            for letter in label.chars() {
                distances = distances.after(letter, self.typed);
                if !distances.may_stay_below(best) {
                    break;
                }
                is_entered = true;
                best = best.min(distances.row[self.typed.len()]);
            }

            if is_entered {
                self.lookup.walked.push(child);
            }
            if best < limit {
                self.lookup.matches.push((child, best));
            }
            if distances.may_stay_below(best) {
                self.descend(child, &distances, best);
            }
        }
    }
}

impl Trie {
    /// The best queries that begin with a normalised text. An empty text has none.
    pub fn lookup(&self, text: &str, typos: Typos) -> Lookup {
        let typed: Vec<_> = text.chars().collect();
        if typed.is_empty() {
            return Lookup::default();
        }

        let most = if typed.len() < MIN_LENGTH_WITH_TYPO {
            0
        } else {
            typos.most.min(typed.len() as u32 - 1)
        };
        let start = Distances {
            row: (0..=typed.len() as u32).collect(),
            row_before: Vec::new(),
            last_letter: None,
        };
        let trusts_first_letter = typos.trusts_first_letter;
        let mut walk =
            Walk { trie: self, typed: &typed, trusts_first_letter, lookup: Lookup::default() };
        walk.descend(ROOT, &start, most + 1);
        let mut lookup = walk.lookup;
        self.gather(&mut lookup);
        lookup
    }

    /// Fills in the suggestions from the matches: from their lists, or by searching their subtrees.
    fn gather(&self, lookup: &mut Lookup) {
        // A match below another one comes later and has fewer typos, so it overwrites the other's
        // number.
        let mut typos_by_query = std::collections::BTreeMap::new();
        let mut searched_until = 0;
        for &(id, typos) in &lookup.matches {
            if self.design.has_lists {
                typos_by_query.extend(self.list(id).iter().map(|query| (*query, typos)));
                continue;
            }
            let node = self.node(id);
            typos_by_query.extend(node.queries.map(|query| (query, typos)));
            // Count each node once, although subtrees nest and the walk has entered some of them.
            let below = id.max(searched_until)..node.subtree_end;
            lookup.searched.extend(below.filter(|id| lookup.walked.binary_search(id).is_err()));
            searched_until = searched_until.max(node.subtree_end);
        }

        let suggestion = |(query, typos)| Suggestion {
            text: self.text(query).into(),
            count: self.count(query),
            typos,
        };
        lookup.suggestions = typos_by_query.into_iter().map(suggestion).collect();
        Suggestion::keep_best(&mut lookup.suggestions, self.design.top);
    }
}
