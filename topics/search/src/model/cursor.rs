//! Finds the documents that match a query. Each word of the query has a cursor in its posting list
//! (the sorted documents that contain the word). The cursors only ever move forward, and every
//! entry that they visit is recorded, so that the picture can replay the search.

use super::{Expression, Posting, Query, Segment};
use std::borrow::Cow;

/// A cursor has arrived at an entry of its list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Read {
    /// An index into `Query::words`.
    pub word: usize,
    pub document: u32,
    /// The document from which a skip pointer has led here.
    pub skipped_from: Option<u32>,
}

struct Cursor<'a> {
    list: Cow<'a, [Posting]>,
    /// `None` before the first entry.
    at: Option<usize>,
}

impl Cursor<'_> {
    fn posting(&self) -> Option<&Posting> {
        self.list.get(self.at?)
    }
}

/// The walk of one query through one segment.
pub struct Walk<'a> {
    query: &'a Query,
    cursors: Vec<Cursor<'a>>,
    /// The distance of skip pointers: every `skip`-th entry points `skip` entries ahead. Below 2,
    /// there are none.
    skip: usize,
    pub reads: Vec<Read>,
}

impl<'a> Walk<'a> {
    pub fn new(query: &'a Query, segment: &'a Segment, skip: usize) -> Walk<'a> {
        let cursors =
            query.words.iter().map(|word| Cursor { list: segment.list(word), at: None }).collect();
        Walk { query, cursors, skip, reads: Vec::new() }
    }

    /// Moves a word's cursor to its first document at or after `target`, and returns that document.
    /// Returns `None` at the end of the list.
    fn seek(&mut self, word: usize, target: u32) -> Option<u32> {
        let cursor = self.cursors.get_mut(word)?;
        loop {
            let mut next = 0;
            let mut skipped_from = None;
            if let Some(at) = cursor.at {
                let here = cursor.posting()?.document;
                if here >= target {
                    return Some(here);
                }
                let has_pointer = self.skip > 1 && at.is_multiple_of(self.skip);
                let skip_target = at.saturating_add(self.skip);
                let skips = has_pointer
                    && cursor
                        .list
                        .get(skip_target)
                        .is_some_and(|posting| posting.document <= target);
                (next, skipped_from) =
                    if skips { (skip_target, Some(here)) } else { (at + 1, None) };
            }
            cursor.at = Some(next);
            self.reads.push(Read { word, document: cursor.posting()?.document, skipped_from });
        }
    }

    /// The first document from the target on that matches an expression.
    pub fn next(&mut self, expression: &Expression, mut target: u32) -> Option<u32> {
        loop {
            match expression {
                Expression::Phrase(phrase) => return self.next_of_phrase(*phrase, target),
                Expression::Or(left, right) => {
                    let in_left = self.next(left, target);
                    let in_right = self.next(right, target);
                    return in_left.into_iter().chain(in_right).min();
                }
                Expression::And(left, right) => {
                    // The two sides leapfrog each other until they agree on a document.
                    let candidate = self.next(left, target)?;
                    target = self.next(right, candidate)?;
                    if target == candidate {
                        return Some(target);
                    }
                }
                Expression::Not(left, right) => {
                    let candidate = self.next(left, target)?;
                    if !self.matches(right, candidate, &mut Vec::new()) {
                        return Some(candidate);
                    }
                    target = candidate.checked_add(1)?;
                }
            }
        }
    }

    /// The first document from `target` on that has the phrase's words next to each other.
    pub fn next_of_phrase(&mut self, phrase: usize, mut target: u32) -> Option<u32> {
        loop {
            let candidate = target;
            for word in self.query.phrases.get(phrase)?.clone() {
                target = self.seek(word, target)?;
            }
            if target == candidate {
                if self.occurrences(phrase, target) > 0 {
                    return Some(target);
                }
                target = target.checked_add(1)?;
            }
        }
    }

    /// Whether a document matches. If so, the phrases through which it does are added to `found`.
    pub fn matches(
        &mut self,
        expression: &Expression,
        document: u32,
        found: &mut Vec<usize>,
    ) -> bool {
        let found_before = found.len();
        let matches = match expression {
            Expression::Phrase(phrase) => {
                found.push(*phrase);
                let mut words = self.query.phrases.get(*phrase).cloned().unwrap_or_default();
                words.all(|word| self.seek(word, document) == Some(document))
                    && self.occurrences(*phrase, document) > 0
            }
            Expression::And(left, right) => {
                self.matches(left, document, found) && self.matches(right, document, found)
            }
            // Both sides add to the score, so both are looked at.
            Expression::Or(left, right) => {
                let left_matches = self.matches(left, document, found);
                let right_matches = self.matches(right, document, found);
                left_matches || right_matches
            }
            Expression::Not(left, right) => {
                self.matches(left, document, found) && !self.matches(right, document, found)
            }
        };
        if !matches {
            found.truncate(found_before);
        }
        matches
    }

    /// How often a phrase occurs in `document`. Its cursors must already be at that document.
    pub fn occurrences(&self, phrase: usize, document: u32) -> u32 {
        let cursors =
            self.query.phrases.get(phrase).and_then(|words| self.cursors.get(words.clone()));
        let cursors = cursors.unwrap_or_default();

        // The phrase starts at a position if its n-th word is n positions later.
        let starts_phrase = |start: &&u32| {
            cursors.iter().zip(**start..).all(|(cursor, position)| {
                cursor.posting().is_some_and(|posting| {
                    posting.document == document
                        && posting.positions.binary_search(&position).is_ok()
                })
            })
        };
        let Some(first_word) = cursors.first().and_then(Cursor::posting) else { return 0 };
        first_word.positions.iter().filter(starts_phrase).count() as u32
    }
}
