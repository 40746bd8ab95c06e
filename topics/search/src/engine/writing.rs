//! The operations that change the index. An added or deleted document is first sent to the buffer,
//! a refresh turns the buffer into a segment, and a merge joins segments. While the link to the
//! index is cut, a change waits in the outbox or is lost.

use super::{Change, Engine, Focus, Holdup, Stage, posting_count};
use crate::model::Segment;
use crate::settings::{Delivery, Refresh};
use crate::subjects::document_subject;
use explainer::Tone;
use explainer::words::{count, no_such};
use sim::{MS, Micros};
use std::rc::Rc;
use steps::{Step, Story, Touch};

const MOST_CHARACTERS: usize = 250;
const SENDING_TIME: Micros = 1_800 * MS;

impl Engine {
    pub fn add(&mut self, text: &str, story: &mut Story<Engine>) -> Result<(), String> {
        if text.chars().count() > MOST_CHARACTERS {
            return Err(format!(
                "a typed document may have at most {MOST_CHARACTERS} characters; paste longer ones"
            ));
        }

        let words = self.settings.tokenizer().tokens(text).len();
        if words == 0 {
            return Err("the document has no letters or digits; write a few words".into());
        }
        Rc::make_mut(&mut self.texts).push(text.replace(char::is_control, " ").into());
        let document = self.last_document();

        let step = || Step::new(Touch::Moved, ()).about(document_subject(document));
        self.focus = Focus::Document(document, Stage::Words);
        let split = format!("It is split into {}.", count(words, "word"));
        story
            .record(self, step().saying(format!("The database stores document {document}"), split));

        self.focus = Focus::Document(document, Stage::Terms);
        story.record(
            self,
            step().saying("Words become terms", "Every query will be changed in the same way."),
        );

        self.focus = Focus::Document(document, Stage::Sent);
        self.send(Change::Add(document), story);
        Ok(())
    }

    pub fn delete(&mut self, document: u32, story: &mut Story<Engine>) -> Result<(), String> {
        self.text(document).ok_or_else(|| no_such("document", document, self.texts.len()))?;
        if self.deleted.contains(&document) {
            return Err(format!("document {document} is already deleted; choose another"));
        }
        self.deleted.push(document);
        self.focus = Focus::Index;
        self.send(Change::Delete(document), story);
        Ok(())
    }

    /// Sends a change of the database towards the index.
    fn send(&mut self, change: Change, story: &mut Story<Engine>) {
        let (place, fate, why, tone) = match (self.is_cut, self.settings.delivery) {
            (false, _) => (
                Holdup::Buffer,
                "is in the buffer",
                "The change is in memory, and not yet in a segment.",
                Tone::Plain,
            ),
            (true, Delivery::Outbox) => (
                Holdup::Outbox,
                "waits in the outbox",
                "It is sent when the link is back.",
                Tone::Warn,
            ),
            (true, Delivery::Dual) => (
                Holdup::Lost,
                "never reaches the index",
                "Only the database has the change.",
                Tone::Bad,
            ),
        };
        self.unseen.push((change, place));

        let head = match change {
            Change::Add(document) => format!("Document {document} {fate}"),
            Change::Delete(document) => format!("The deletion of document {document} {fate}"),
        };
        let written = if place == Holdup::Buffer {
            posting_count(&self.segment_of([change].into_iter()))
        } else {
            0
        };
        let step =
            Step::new(Touch::Written, ()).times(written as u32).lasting(SENDING_TIME).in_tone(tone);
        story.record(self, step.saying(head, why).about(document_subject(change.document())));
    }

    pub fn has_buffer(&self) -> bool {
        self.changes_in(Holdup::Buffer).next().is_some()
    }

    pub fn is_refresh_due(&self) -> bool {
        self.settings.refresh == Refresh::Auto && self.has_buffer()
    }

    /// Makes the buffered changes visible: new documents form a segment, and deletions become
    /// tombstones.
    pub fn refresh(&mut self, story: &mut Story<Engine>) {
        let changes: Vec<Change> = self.changes_in(Holdup::Buffer).collect();
        let segment = self.segment_of(changes.iter().copied());
        let written = posting_count(&segment);
        if written > 0 {
            self.segments.push(segment.into());
        }
        for change in &changes {
            if let Change::Delete(document) = *change {
                self.tombstones.push(document);
            }
        }
        self.unseen.retain(|(_, place)| *place != Holdup::Buffer);
        if !matches!(self.focus, Focus::Document(..)) {
            self.focus = Focus::Index;
        }

        let text = match changes.len() {
            0 => "The buffer is empty, so nothing changes.".into(),
            changes => {
                format!("Searches now see what was in the buffer: {}.", count(changes, "change"))
            }
        };
        story.record(
            self,
            Step::new(Touch::Written, ()).times(written as u32).saying("The index refreshes", text),
        );
    }

    /// Rewrites each shard's segments as one, without the deleted documents.
    pub fn merge(&mut self, story: &mut Story<Engine>) {
        let mut merged = Vec::new();
        let mut written = 0;
        for segments in self.segments.chunk_by(|left, right| left.shard == right.shard) {
            let Some(first) = segments.first() else { continue };
            let is_in_first = |document| first.lengths.contains_key(document);
            let is_already_merged = segments.len() == 1 && !self.tombstones.iter().any(is_in_first);
            if is_already_merged {
                merged.push(first.clone());
                continue;
            }

            let mut whole = Segment { shard: first.shard, ..Segment::default() };
            for segment in segments {
                whole.absorb(segment, &self.tombstones);
            }
            written += posting_count(&whole);
            if !whole.lengths.is_empty() {
                merged.push(whole.into());
            }
        }

        self.segments = merged;
        self.tombstones = Vec::new();
        self.focus = Focus::Index;
        let step = Step::new(Touch::Written, ()).times(written as u32);
        let text = match self.settings.shards {
            1 => "At most one segment is left, without tombstones.",
            _ => "Each shard has at most one segment, without tombstones.",
        };
        story.record(self, step.saying("The segments are merged", text));
    }

    /// Cuts or restores the link. The outbox empties into the buffer when it is restored.
    pub fn set_cut(&mut self, is_cut: bool, story: &mut Story<Engine>) -> Result<(), String> {
        let (head, text) = match (self.is_cut, is_cut) {
            (true, true) => return Err("the link is already cut; heal it first".into()),
            (false, false) => return Err("the link is not cut; cut it first".into()),
            (false, true) => (
                "The link to the index is cut",
                "The database still takes writes, and searches still run.",
            ),
            (true, false) => ("The link to the index is back", "Changes reach the buffer again."),
        };
        self.is_cut = is_cut;
        self.focus = Focus::Index;
        for (_, place) in self.unseen.iter_mut().filter(|(_, place)| *place == Holdup::Outbox) {
            *place = Holdup::Buffer;
        }
        story.record(self, Step::new(Touch::Moved, ()).saying(head, text));
        Ok(())
    }
}
