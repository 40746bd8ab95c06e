//! An inverted index of some documents. Once written, it never changes.

use super::{Tokenizer, Word};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// An entry of a term's list: a document, and the term's positions in it, counted in words from 0.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Posting {
    pub document: u32,
    pub positions: Vec<u32>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Segment {
    pub shard: u32,
    /// The number of words in each document.
    pub lengths: BTreeMap<u32, u32>,
    /// The posting list of each term, sorted by document.
    pub lists: BTreeMap<String, Vec<Posting>>,
}

impl Segment {
    /// Indexes documents, which come in the order of their numbers.
    pub fn of(shard: u32, documents: &[(u32, &str)], tokenizer: Tokenizer) -> Segment {
        let mut segment = Segment { shard, ..Segment::default() };
        for &(document, text) in documents {
            let tokens = tokenizer.tokens(text);
            segment.lengths.insert(document, tokens.len() as u32);
            for (position, token) in (0..).zip(tokens) {
                let list = segment.lists.entry(token.term).or_default();
                match list.last_mut().filter(|last| last.document == document) {
                    Some(last) => last.positions.push(position),
                    None => list.push(Posting { document, positions: vec![position] }),
                }
            }
        }
        segment
    }

    /// Appends a segment with later documents, without those that are deleted.
    pub fn absorb(&mut self, later: &Segment, deleted: &[u32]) {
        self.lengths
            .extend(later.lengths.iter().filter(|(document, _)| !deleted.contains(document)));
        for (term, list) in &later.lists {
            let live: Vec<Posting> = list
                .iter()
                .filter(|posting| !deleted.contains(&posting.document))
                .cloned()
                .collect();
            if !live.is_empty() {
                self.lists.entry(term.clone()).or_default().extend(live);
            }
        }
    }

    /// The list of a word. The list of a prefix is the union of the lists of all terms that begin
    /// with it.
    pub fn list(&self, word: &Word) -> Cow<'_, [Posting]> {
        if !word.is_prefix {
            return self.lists.get(&word.term).map_or(&[][..], Vec::as_slice).into();
        }
        let lists = self.lists.range(word.term.clone()..).take_while(|(term, _)| word.fits(term));
        let mut union = BTreeMap::<u32, Vec<u32>>::new();
        for posting in lists.flat_map(|(_, list)| list) {
            let positions = union.entry(posting.document).or_default();
            let joined = positions.iter().chain(&posting.positions).copied();
            *positions = sim::order::sorted_by_key(joined, |position| u64::from(*position));
        }
        union.into_iter().map(|(document, positions)| Posting { document, positions }).collect()
    }
}
