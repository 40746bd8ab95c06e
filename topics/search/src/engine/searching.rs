//! Runs a search, and replays the postings that it has read as the steps of an animation. The last
//! step compares the results with the database, to report what the index has got wrong.

use super::{Engine, Focus};
use crate::engine::Invariant;
use crate::model::{Hit, Options, Outcome, Query, Segment, Word, best, search};
use crate::settings::Counting;
use explainer::Tone;
use explainer::words::{count, shortened};
use sim::{MS, Micros, SECOND};
use std::rc::Rc;
use steps::{STEP, Step, Story, Touch};

/// The walk through the lists takes at most this long, and this many steps.
const MAX_WALK_DURATION: Micros = 4 * SECOND;
const MOST_STEPS: usize = 40;
const CONCLUSION_TIME: Micros = 1_500 * MS;

/// A finished search, with all that the picture and the checks need.
#[derive(Hash)]
pub struct Search {
    pub text: String,
    pub query: Query,
    /// For each word, the documents of its lists in all segments.
    pub lists: Vec<Vec<u32>>,
    pub outcome: Outcome,
    /// The documents of the database that match, but are in no segment.
    pub missed: Vec<u32>,
    /// The documents that were found, although the database has deleted them.
    pub ghosts: Vec<u32>,
    /// The best results by the counts of all shards, if the shards have used their own.
    pub best_overall: Option<Vec<Hit>>,
}

impl Search {
    /// The documents that are scored after this many reads.
    pub fn hits(&self, reads: usize) -> &[Hit] {
        let hits = &self.outcome.hits;
        hits.get(..hits.partition_point(|hit| hit.reads <= reads)).unwrap_or_default()
    }
}

impl Engine {
    /// Searches the index, without animating it.
    fn run(&self, text: &str) -> Result<Search, String> {
        let settings = &self.settings;
        let top = self.settings.top as usize;
        let query = Query::parse(text, settings.tokenizer())?;
        let segments: Vec<&Segment> = self.segments.iter().map(|segment| &**segment).collect();
        let options = Options {
            weighting: settings.weighting,
            length_penalty: settings.length_penalty.0 as f64 / 100.0,
            skip: settings.skip as usize,
            prune_to: settings.prunes.then_some(top),
            counts_per_shard: settings.shards > 1 && settings.counting == Counting::Local,
            deleted: &self.tombstones,
        };

        let outcome = search(&query, &segments, &options);
        let best_overall = options.counts_per_shard.then(|| {
            let overall =
                search(&query, &segments, &Options { counts_per_shard: false, ..options });
            best(&overall.hits, top).into_iter().cloned().collect()
        });

        // What the index misses is what the query finds in the documents that have not reached it.
        let unseen = self.segment_of(self.unseen.iter().map(|(change, _)| *change));
        let missed =
            search(&query, &[&unseen], &Options { deleted: &self.deleted, ..Options::default() });
        let missed = missed.hits.iter().map(|hit| hit.document).collect();
        let found = outcome.hits.iter().map(|hit| hit.document);
        let ghosts = found.filter(|document| self.deleted.contains(document)).collect();

        let lists = query.words.iter().map(|word| self.documents_with(word)).collect();
        Ok(Search {
            text: text.replace(char::is_control, " "),
            query,
            lists,
            outcome,
            missed,
            ghosts,
            best_overall,
        })
    }

    /// The documents in a word's posting lists, over all segments.
    pub fn documents_with(&self, word: &Word) -> Vec<u32> {
        let mut documents = Vec::new();
        for segment in &self.segments {
            documents.extend(segment.list(word).iter().map(|posting| posting.document));
        }
        documents
    }

    pub fn search(&mut self, text: &str, story: &mut Story<Engine>) -> Result<(), String> {
        let search = Rc::new(self.run(text)?);
        let focus = |reads, is_done| Focus::Search { search: search.clone(), reads, is_done };
        self.focus = focus(0, false);
        let head = format!("Searching: {}", shortened(&search.text, 40));
        let lookup = "Each word is looked up among the sorted terms. Its list is then read from \
                      left to right.";
        story.record(self, Step::new(Touch::Moved, ()).saying(head, lookup));

        let reads = &search.outcome.reads;
        let batches = reads.chunks(reads.len().div_ceil(MOST_STEPS).max(1));
        let duration = STEP.min(MAX_WALK_DURATION / batches.len().max(1) as Micros);
        let mut read = 0;
        for batch in batches {
            read += batch.len();
            self.focus = focus(read, false);
            story.record(
                self,
                Step::new(Touch::Visited, ()).times(batch.len() as u32).lasting(duration),
            );
        }

        self.focus = focus(read, true);
        self.postings_read += read;
        self.matches_missed += search.missed.len();
        self.conclude(&search, story);
        Ok(())
    }

    /// Adds the last step, which shows the ranking or the first fault.
    fn conclude(&self, search: &Search, story: &mut Story<Engine>) {
        let hits = &search.outcome.hits;
        let best = best(hits, self.settings.top as usize);
        let faults = faults(search, &best);

        let (head, text, tone) = match faults.first() {
            Some((Invariant::SameOrder, why)) => {
                ("The order is wrong".into(), why.clone(), Tone::Bad)
            }
            Some((Invariant::Complete, why)) => {
                ("A result is missing".into(), why.clone(), Tone::Bad)
            }
            Some((_, why)) => ("A result is out of date".into(), why.clone(), Tone::Bad),
            None => (
                format!("The search has scored {}", count(hits.len(), "document")),
                ranking(hits, &best),
                Tone::Plain,
            ),
        };
        for (claim, why) in faults {
            story.violate(claim, why);
        }

        let step = Step::new(Touch::Compared, ())
            .times(hits.len() as u32)
            .lasting(CONCLUSION_TIME)
            .in_tone(tone);
        story.record(self, step.saying(head, text));
    }
}

/// The checks that a search violates, each with the reason. `best` are the results that it returns.
fn faults(search: &Search, best: &[&Hit]) -> Vec<(Invariant, String)> {
    let mut faults = Vec::new();
    if let Some(document) = search.missed.first() {
        let why = format!("Document {document} matches, but is in no segment.");
        faults.push((Invariant::Complete, why));
    }
    if let Some(document) = search.ghosts.first() {
        let why = format!("Document {document} is found, but the database has deleted it.");
        faults.push((Invariant::NoGhosts, why));
    }

    let ranks = best.iter().zip(search.best_overall.iter().flatten());
    let mut documents = ranks.map(|(here, overall)| (here.document, overall.document));
    if let Some((here, overall)) = documents.find(|(here, overall)| here != overall) {
        let why = format!("Document {here} stands where one index would put document {overall}.");
        faults.push((Invariant::SameOrder, why));
    }
    faults
}

/// Says which document has the best score, and whether all results are returned.
fn ranking(hits: &[Hit], best: &[&Hit]) -> String {
    let Some(first) = best.first() else { return "Nothing in the index matches.".into() };
    let leader = match hits.iter().filter(|hit| hit.score == first.score).count() {
        1 => format!("Document {} leads.", first.document),
        tied => format!("First place is a tie of {tied}."),
    };
    if best.len() < hits.len() {
        format!("It returns the best {}. {leader}", best.len())
    } else {
        leader
    }
}
