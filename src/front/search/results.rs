//! Chooses the results of a query from the scores of topics, pages and passages.

use super::query::Query;
use super::ranking::Scores;
use super::{Hit, Index, Kind, PHRASE_SEPARATOR, Page, Passage, Place, words};

const MOST_RESULTS: usize = 7;
/// A result scores at least this share of the highest score, before any boost.
const LEAST_SHARE: f64 = 0.6;
/// A topic is a match if it has half the words of a query, or this many.
const ENOUGH_WORDS: f64 = 2.0;

/// The weights of the scores of a page's topic and of the whole page, relative to the score of its
/// best passage.
const TOPIC_WEIGHT: f64 = 0.7;
const PAGE_WEIGHT: f64 = 0.5;
/// Added for two words in a row that a title, search term or reader's question has in a row, too.
const PAIR_BONUS: f64 = 2.0;
/// The factor for a page whose title is the whole query, and for a topic whose slug is.
const TITLE_BOOST: f64 = 2.0;
/// The factor for a page of the front page's topics whose title or search term is the whole query.
/// They have the most thorough articles, and win where several topics teach a term.
const FEATURED_BOOST: f64 = 1.3;
/// Each result multiplies its topic's score by this for the next, so that one topic does not fill
/// the list.
const REPEAT_DISCOUNT: f64 = 0.5;
/// An opening, a recap or a table of real systems touches on much. It is the answer only if it
/// beats each step clearly.
const SUMMARY_DISCOUNT: f64 = 0.5;

struct Candidate<'a> {
    hit: Hit<'a>,
    /// The score without the topic's.
    own_score: f64,
    boost: f64,
    /// The whole query is the page's title or one of its search terms.
    is_named: bool,
}

impl Candidate<'_> {
    /// The score with the topic's, before any boost.
    fn plain_score(&self, topic_scores: &[f64]) -> f64 {
        self.own_score + TOPIC_WEIGHT * topic_scores[self.hit.page.topic_number]
    }
}

/// The pages that the query names come first, and then the others by their scores.
pub fn ranked<'a>(index: &'a Index<'a>, query: &Query<'a>) -> Vec<Hit<'a>> {
    let scores = index.ranker.scores(&query.terms);
    let mut candidates = candidates(index, query, &scores);
    let mut topic_scores = scores.topics;
    let plain_scores = candidates.iter().map(|candidate| candidate.plain_score(&topic_scores));
    let least = LEAST_SHARE * plain_scores.fold(0.0, f64::max);
    candidates
        .retain(|candidate| candidate.is_named || candidate.plain_score(&topic_scores) >= least);

    // Each pick lowers its topic's score, so the rest is scored again each time.
    let mut hits = Vec::new();
    while hits.len() < MOST_RESULTS {
        let has_named = candidates.iter().any(|candidate| candidate.is_named);
        let score = |candidate: &Candidate| {
            let must_wait = has_named && !candidate.is_named;
            if must_wait { 0.0 } else { candidate.boost * candidate.plain_score(&topic_scores) }
        };
        let Some((best, _)) = highest(candidates.iter().map(score)) else { break };
        let hit = candidates.remove(best).hit;
        topic_scores[hit.page.topic_number] *= REPEAT_DISCOUNT;
        hits.push(hit);
    }
    hits
}

/// The first of the highest scores, with its index. `None` if none is positive.
pub fn highest(scores: impl Iterator<Item = f64>) -> Option<(usize, f64)> {
    scores
        .enumerate()
        .filter(|(_, score)| *score > 0.0)
        .reduce(|best, next| if next.1 > best.1 { next } else { best })
}

/// Adds the article of the first result's topic, if it is missing.
pub fn offer_topic<'a>(index: &'a Index<'a>, hits: &mut Vec<Hit<'a>>) {
    let Some(first) = hits.first().map(|hit| hit.page).filter(|page| page.kind != Kind::Other)
    else {
        return;
    };
    let is_article = |page: &Page| page.kind == Kind::Topic && page.topic == first.topic;
    if !hits.iter().any(|hit| is_article(hit.page)) {
        hits.extend(index.pages.iter().find(|page| is_article(page)).map(Hit::whole));
    }
}

fn candidates<'a>(index: &'a Index<'a>, query: &Query, scores: &Scores) -> Vec<Candidate<'a>> {
    let stems: Vec<_> = query.terms.iter().map(|term| term.stem).collect();
    let word_count =
        query.terms.iter().map(|term| term.certainty).sum::<f64>() + query.unknown.len() as f64;
    let least_words = f64::min(word_count / 2.0, ENOUGH_WORDS);
    let mut passage_scores = &scores.passages[..];
    let mut candidates = Vec::new();
    for (page, page_score) in index.pages.iter().zip(&scores.pages) {
        let (in_page, later) = passage_scores.split_at(page.passages.len());
        passage_scores = later;
        // An error's words count for its topic, but the error itself is offered only if the query
        // quotes it.
        if page.kind == Kind::Error || scores.words_in_topics[page.topic_number] < least_words {
            continue;
        }
        let Some((_, passage_score)) = highest(in_page.iter().copied()) else { continue };
        let phrases: Vec<_> = page.passages.iter().flat_map(phrases).collect();
        let is_named = query.unknown.is_empty() && phrases.contains(&stems);
        let is_slug = page.kind == Kind::Topic && words::stems(page.topic) == stems;
        let title_boost =
            if is_named && (phrases[0] == stems || is_slug) { TITLE_BOOST } else { 1.0 };
        let has_pair = |pair: &&[&str]| {
            let mut fields = page.passages.iter().flat_map(|it| [it.names, it.questions]);
            fields.any(|field| has_in_a_row(field, pair))
        };
        let pairs = stems.windows(2).filter(has_pair).count();
        candidates.push(Candidate {
            hit: Hit { page, passage: best_passage(page, in_page, &stems) },
            own_score: passage_score + PAGE_WEIGHT * page_score + PAIR_BONUS * pairs as f64,
            boost: if is_named && index.is_featured[page.topic_number] {
                FEATURED_BOOST * title_boost
            } else {
                title_boost
            },
            is_named,
        });
    }
    candidates
}

/// Whether a field has two stems one after the other. A separator keeps two phrases apart.
fn has_in_a_row(field: &str, pair: &[&str]) -> bool {
    // Most fields lack one of them, which is quicker to find out than to split them.
    if !pair.iter().all(|stem| field.contains(stem)) {
        return false;
    }
    let stems = field.split(' ');
    stems.clone().zip(stems.skip(1)).any(|(first, second)| [first, second] == pair)
}

/// The stems of each title and search term.
fn phrases<'a>(passage: &Passage<'a>) -> impl Iterator<Item = Vec<&'a str>> + use<'a> {
    passage.names.split(PHRASE_SEPARATOR).map(|phrase| phrase.split_ascii_whitespace().collect())
}

/// The passage to open. A lesson's title asks for the whole lesson, and a term of the glossary for
/// the step that teaches it.
fn best_passage<'a>(page: &'a Page<'a>, scores: &[f64], stems: &[&str]) -> Option<&'a Passage<'a>> {
    let (first, others) = page.passages.split_first()?;
    if page.kind == Kind::Lesson && phrases(first).next()? == stems {
        return None;
    }
    if let Some(named) =
        others.iter().find(|passage| phrases(passage).any(|phrase| phrase == stems))
    {
        return Some(named);
    }
    let as_answer = |(passage, score): (&Passage, &f64)| match passage.place {
        Place::Names => 0.0,
        Place::Summary | Place::RealSystems => SUMMARY_DISCOUNT * score,
        Place::Step(_) | Place::Question => *score,
    };
    highest(page.passages.iter().zip(scores).map(as_answer)).map(|(best, _)| &page.passages[best])
}
