//! The simulation: a database of documents, and a search index that is kept up to date with it.
//!
//! A change is written to the database, is sent over a link to the index's buffer, and becomes
//! visible to searches when a *refresh* turns the buffer into a *segment* (an immutable inverted
//! index). Each operation runs at once, and records its steps for the `steps` kit to animate.

mod scanning;
mod searching;
mod writing;

pub use crate::readouts::{reads_before, reads_shown};
pub use scanning::Scan;
pub use searching::Search;

use crate::documents;
use crate::import::OwnDocuments;
use crate::model::{Segment, Token};
use crate::settings::{Action, Settings, Show};
use crate::shop::{self, Lookup};
use sim::Micros;
use std::rc::Rc;
use steps::{STEP, Story, Structure};

explainer::checks! {
    pub enum Invariant {
        Complete = (
            "complete",
            "A search finds every matching document of the database",
            "A search missed a matching document of the database",
        ),
        NoGhosts = (
            "no-ghosts",
            "A search finds no deleted document",
            "A search found a deleted document",
        ),
        SameOrder = (
            "same-order",
            "Shards rank the results as one index would",
            "Shards ranked the results differently from one index",
        ),
    }
}

/// A change of the database, with the number of its document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    Add(u32),
    Delete(u32),
}

impl Change {
    pub fn document(self) -> u32 {
        let (Change::Add(document) | Change::Delete(document)) = self;
        document
    }
}

/// Where a change is that the database has made, but searches do not see yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Holdup {
    /// In the index's memory, until the next refresh.
    Buffer,
    /// In the database's outbox, until the cut link is back.
    Outbox,
    /// Sent while the link was cut, and never sent again.
    Lost,
}

/// How far a new document has come: split into words, turned into terms, or sent to the index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Hash)]
pub enum Stage {
    Words,
    Terms,
    Sent,
}

/// What the picture is about.
#[derive(Clone, Hash)]
pub enum Focus {
    Index,
    Document(u32, Stage),
    /// A search that has read this many entries.
    Search {
        search: Rc<Search>,
        reads: usize,
        is_done: bool,
    },
    Scan(Scan),
    /// The shop in place of the documents, with its latest search.
    Shop(Option<Lookup>),
}

#[derive(Clone, Hash)]
pub struct Engine {
    pub settings: Settings,
    /// The text of every document that was ever written. The first has the number 1.
    pub texts: Rc<Vec<Rc<str>>>,
    /// The documents that the database has deleted.
    pub deleted: Vec<u32>,
    pub segments: Vec<Rc<Segment>>,
    /// The documents that the index knows to be deleted. They stay in their segments until a merge.
    pub tombstones: Vec<u32>,
    /// The changes that searches do not see.
    pub unseen: Vec<(Change, Holdup)>,
    /// Whether the link from the database to the index is cut.
    pub is_cut: bool,
    pub focus: Focus,
    /// Totals over all searches.
    pub postings_read: usize,
    pub matches_missed: usize,
}

impl Structure for Engine {
    type Settings = Settings;
    type Operation = Action;
    type Detail = ();
    type Data = OwnDocuments;

    fn new(settings: &Settings, seed: u64, own: &OwnDocuments) -> Engine {
        let texts =
            own.0.clone().unwrap_or_else(|| documents::generate(settings.documents, seed).into());

        // Each shard starts with one segment of consecutive documents.
        let numbered: Vec<(u32, &str)> = (1..).zip(texts.iter().map(|text| &**text)).collect();
        let per_shard = numbered.len().div_ceil(settings.shards.max(1) as usize).max(1);
        let shards = (0..).zip(numbered.chunks(per_shard));
        let segments = shards
            .map(|(shard, part)| Segment::of(shard, part, settings.tokenizer()).into())
            .collect();
        Engine {
            settings: settings.clone(),
            texts,
            deleted: Vec::new(),
            postings_read: 0,
            matches_missed: 0,
            segments,
            tombstones: Vec::new(),
            unseen: Vec::new(),
            is_cut: false,
            focus: if settings.show == Show::Documents { Focus::Index } else { Focus::Shop(None) },
        }
    }

    fn introduction(&self) -> (String, String) {
        if self.is_shop() {
            return ("A shop".into(), shop::introduction(self.settings.show).into());
        }
        (
            "An inverted index".into(),
            "Each term has a sorted posting list of the documents that hold it.".into(),
        )
    }

    fn work(&mut self, story: &mut Story<Engine>) {
        if self.is_refresh_due() {
            self.refresh(story);
        }
    }

    fn work_left(&self) -> Micros {
        if self.is_refresh_due() { STEP } else { 0 }
    }

    /// Estimates the bytes that this state does not share with an earlier one.
    fn bytes(&self, earlier: &Engine) -> usize {
        const PER_POSTING: usize = 120;
        const PER_READ: usize = 80;
        const PER_HANDLE: usize = 16;
        const FIXED: usize = 256;

        let is_new =
            |segment: &&Rc<Segment>| !earlier.segments.iter().any(|old| Rc::ptr_eq(segment, old));
        let new_segments = self.segments.iter().filter(is_new);
        let new_postings: usize = new_segments.map(|segment| posting_count(segment)).sum();

        let new_reads: usize = match (&self.focus, &earlier.focus) {
            (Focus::Search { search, .. }, Focus::Search { search: old, .. })
                if Rc::ptr_eq(search, old) =>
            {
                0
            }
            (Focus::Search { search, .. }, _) => search.lists.iter().map(Vec::len).sum(),
            _ => 0,
        };

        let texts = if Rc::ptr_eq(&self.texts, &earlier.texts) { 0 } else { self.texts.len() };
        let handles = texts + self.segments.len() + self.unseen.len() + self.deleted.len();
        new_postings * PER_POSTING + new_reads * PER_READ + handles * PER_HANDLE + FIXED
    }
}

impl Engine {
    pub fn is_shop(&self) -> bool {
        matches!(self.focus, Focus::Shop(_))
    }

    pub fn last_document(&self) -> u32 {
        self.texts.len() as u32
    }

    pub fn text(&self, document: u32) -> Option<&str> {
        self.texts.get((document as usize).checked_sub(1)?).map(|text| &**text)
    }

    /// The words of a document with their terms, or none if there is no such document.
    pub fn tokens_of(&self, document: u32) -> Vec<Token> {
        self.settings.tokenizer().tokens(self.text(document).unwrap_or_default())
    }

    /// Where a change is held up, or `None` if searches see it.
    pub fn holdup_of(&self, change: Change) -> Option<Holdup> {
        self.unseen.iter().find(|(unseen, _)| *unseen == change).map(|(_, place)| *place)
    }

    pub fn changes_in(&self, place: Holdup) -> impl Iterator<Item = Change> {
        self.unseen.iter().filter(move |(_, at)| *at == place).map(|(change, _)| *change)
    }

    /// A segment of the documents that these changes add. New documents go to the last shard.
    fn segment_of(&self, changes: impl Iterator<Item = Change>) -> Segment {
        let added = changes.filter(|change| matches!(change, Change::Add(_))).map(Change::document);
        let documents: Vec<(u32, &str)> =
            added.filter_map(|document| Some((document, self.text(document)?))).collect();
        Segment::of(self.settings.shards.saturating_sub(1), &documents, self.settings.tokenizer())
    }

    /// The terms with the longest lists in the first segment, the commonest first.
    pub fn common_terms(&self, most: usize) -> Vec<&str> {
        let mut common: Vec<(usize, &str)> = Vec::new();
        for (term, list) in self.segments.first().into_iter().flat_map(|segment| &segment.lists) {
            let rank = common.partition_point(|(length, _)| *length >= list.len());
            common.insert(rank, (list.len(), term));
            common.truncate(most);
        }
        common.into_iter().map(|(_, term)| term).collect()
    }
}

/// The total length of a segment's posting lists.
pub fn posting_count(segment: &Segment) -> usize {
    segment.lists.values().map(Vec::len).sum()
}
