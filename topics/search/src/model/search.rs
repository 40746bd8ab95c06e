//! Runs a query on segments, and scores its matches with BM25 as SQLite's FTS5 does.
//!
//! A document's score is a sum over the query's phrases. A phrase adds more the rarer it is in the
//! collection and the more often it occurs in the document, and less the longer the document is.

use super::cursor::Walk;
use super::{Expression, Query, Read, Segment};
use std::hash::{Hash, Hasher};

/// BM25's k1: how slowly the repeats of a term stop counting.
pub const SATURATION: f64 = 1.2;
/// FTS5's weight of a term that occurs in half of the documents or more.
const LEAST_WEIGHT: f64 = 1e-6;

explainer::choice! {
    pub enum Weighting {
        Fts5 = ("fts5", "As in SQLite’s FTS5"),
        Lucene = ("lucene", "As in Lucene"),
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Options<'a> {
    pub weighting: Weighting,
    /// BM25's b, from 0 to 1: how much a long document is held back.
    pub length_penalty: f64,
    /// The number of entries that a skip pointer passes, or 0.
    pub skip: usize,
    /// Passes over documents that cannot be among this many best ones (MaxScore). Only for phrases
    /// joined by OR.
    pub prune_to: Option<usize>,
    /// Whether each shard scores by its own counts.
    pub counts_per_shard: bool,
    /// Documents that are still in their segments, but match nothing.
    pub deleted: &'a [u32],
}

impl Default for Options<'_> {
    fn default() -> Self {
        Options {
            weighting: Weighting::Fts5,
            length_penalty: 0.75,
            skip: 0,
            prune_to: None,
            counts_per_shard: false,
            deleted: &[],
        }
    }
}

/// What BM25 must know about a collection of documents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Counts {
    pub documents: u32,
    pub words: u64,
    /// For each phrase, the number of documents that hold it.
    pub holding: Vec<u32>,
}

impl Counts {
    fn of(query: &Query, segments: &[&Segment]) -> Counts {
        let mut counts = Counts { holding: vec![0; query.phrases.len()], ..Counts::default() };
        for segment in segments {
            counts.documents += segment.lengths.len() as u32;
            counts.words += segment.lengths.values().map(|length| u64::from(*length)).sum::<u64>();
            let mut walk = Walk::new(query, segment, 0);
            for (phrase, holding) in counts.holding.iter_mut().enumerate() {
                let first = walk.next_of_phrase(phrase, 0);
                let all = std::iter::successors(first, |last| {
                    walk.next_of_phrase(phrase, last.checked_add(1)?)
                });
                *holding += all.count() as u32;
            }
        }
        counts
    }

    /// The inverse document frequency of a phrase: the rarer it is, the more it weighs.
    pub fn weight(&self, phrase: usize, weighting: Weighting) -> f64 {
        let holding = f64::from(self.holding.get(phrase).copied().unwrap_or(0));
        let odds_against = (f64::from(self.documents) - holding + 0.5) / (holding + 0.5);
        match weighting {
            Weighting::Fts5 if odds_against > 1.0 => libm::log(odds_against),
            Weighting::Fts5 => LEAST_WEIGHT,
            Weighting::Lucene => libm::log(1.0 + odds_against),
        }
    }

    /// What a phrase adds to the score of a document that is `length` words long.
    fn score(&self, phrase: usize, occurrences: u32, length: u32, options: &Options) -> f64 {
        let penalty = options.length_penalty;
        let times = f64::from(occurrences);
        let average = self.words as f64 / f64::from(self.documents);
        let damping = SATURATION * (1.0 - penalty + penalty * f64::from(length) / average);
        self.weight(phrase, options.weighting) * (times * (SATURATION + 1.0) / (times + damping))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Hit {
    pub document: u32,
    /// The sum of `parts`. FTS5 reports it with a minus sign.
    pub score: f64,
    /// What each phrase adds.
    pub parts: Vec<f64>,
    /// How many entries had been read when the document was scored.
    pub reads: usize,
}

impl Hash for Hit {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.document, self.score.to_bits(), self.reads).hash(state);
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Outcome {
    /// The documents that were scored, in the order of their numbers.
    pub hits: Vec<Hit>,
    pub reads: Vec<Read>,
    /// The counts by which each shard has scored.
    pub counts: Vec<(u32, Counts)>,
}

/// The best hits, the best first. Of two with the same score, the earlier wins.
pub fn best(hits: &[Hit], most: usize) -> Vec<&Hit> {
    let mut best: Vec<&Hit> = Vec::new();
    for hit in hits {
        best.insert(best.partition_point(|better| better.score >= hit.score), hit);
        best.truncate(most);
    }
    best
}

/// Scores the matches of a query. The segments must be in the order of their documents, with the
/// segments of a shard next to each other.
pub fn search(query: &Query, segments: &[&Segment], options: &Options) -> Outcome {
    let overall = (!options.counts_per_shard).then(|| Counts::of(query, segments));
    let mut outcome = Outcome::default();
    for shard in segments.chunk_by(|one, other| one.shard == other.shard) {
        let counts = overall.clone().unwrap_or_else(|| Counts::of(query, shard));
        for segment in shard {
            search_segment(query, segment, &counts, options, &mut outcome);
        }
        if let Some(first) = shard.first() {
            outcome.counts.push((first.shard, counts));
        }
    }
    outcome
}

/// Appends one segment's hits and reads to `outcome`.
fn search_segment(
    query: &Query,
    segment: &Segment,
    counts: &Counts,
    options: &Options,
    outcome: &mut Outcome,
) {
    let mut walk = Walk::new(query, segment, options.skip);
    let prune_to = if is_union(&query.expression) { options.prune_to } else { None };

    // For pruning: the best scores so far, highest first. The last of a full set is the one to
    // beat.
    let mut best_scores: Vec<f64> =
        best(&outcome.hits, prune_to.unwrap_or(0)).iter().map(|hit| hit.score).collect();

    let mut target = Some(0);
    while let Some(from) = target {
        let threshold = prune_to.and_then(|most| best_scores.get(most.checked_sub(1)?));
        let next = match threshold {
            Some(score) => essential(counts, options.weighting, *score)
                .into_iter()
                .filter_map(|phrase| walk.next_of_phrase(phrase, from))
                .min(),
            None => walk.next(&query.expression, from),
        };

        let Some(document) = next else { break };
        target = document.checked_add(1);
        let mut found = Vec::new();
        if options.deleted.contains(&document)
            || !walk.matches(&query.expression, document, &mut found)
        {
            continue;
        }

        let length = segment.lengths.get(&document).copied().unwrap_or(0);
        let part = |phrase| {
            if found.contains(&phrase) {
                counts.score(phrase, walk.occurrences(phrase, document), length, options)
            } else {
                0.0
            }
        };
        let parts: Vec<f64> = (0..query.phrases.len()).map(part).collect();
        let score = parts.iter().sum();

        best_scores.insert(best_scores.partition_point(|better| *better >= score), score);
        best_scores.truncate(prune_to.unwrap_or(0));
        outcome.hits.push(Hit {
            document,
            score,
            parts,
            reads: outcome.reads.len() + walk.reads.len(),
        });
    }
    outcome.reads.append(&mut walk.reads);
}

/// Whether an expression has no operator but OR.
fn is_union(expression: &Expression) -> bool {
    match expression {
        Expression::Phrase(_) => true,
        Expression::Or(left, right) => is_union(left) && is_union(right),
        Expression::And(..) | Expression::Not(..) => false,
    }
}

/// The phrases of which a document needs at least one to beat `threshold` (MaxScore). The commonest
/// phrases are left out for as long as their highest possible scores add up to less.
fn essential(counts: &Counts, weighting: Weighting, threshold: f64) -> Vec<usize> {
    let mut phrases: Vec<usize> = (0..counts.holding.len()).collect();
    let mut highest_sum = 0.0;
    while let Some(&commonest) = phrases.iter().max_by_key(|phrase| counts.holding.get(**phrase)) {
        highest_sum += counts.weight(commonest, weighting) * (SATURATION + 1.0);
        if highest_sum >= threshold {
            break;
        }
        phrases.retain(|phrase| *phrase != commonest);
    }
    phrases
}
