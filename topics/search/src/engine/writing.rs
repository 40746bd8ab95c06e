//! Changes on their way from the database into segments.

use super::{Change, Engine, Focus, Place, Stage, entries};
use crate::model::Segment;
use crate::settings::{Delivery, Refresh};
use crate::subjects::document_subject;
use explainer::Tone;
use explainer::words::{count, no_such};
use sim::{MS, Micros};
use std::rc::Rc;
use steps::{Step, Story, Touch};

const MOST_CHARACTERS: usize = 250;
const SENDING: Micros = 1_800 * MS;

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
        story.tell(self, step().saying(format!("The database stores document {document}"), split));
        self.focus = Focus::Document(document, Stage::Terms);
        story.tell(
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

    fn send(&mut self, change: Change, story: &mut Story<Engine>) {
        let (place, fate, why, tone) = match (self.is_cut, self.settings.delivery) {
            (false, _) => (
                Place::Buffer,
                "is in the buffer",
                "The change is in memory, and not yet in a segment.",
                Tone::Plain,
            ),
            (true, Delivery::Outbox) => (
                Place::Outbox,
                "waits in the outbox",
                "It is sent when the link is back.",
                Tone::Warn,
            ),
            (true, Delivery::Dual) => (
                Place::Lost,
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
        let written = if place == Place::Buffer {
            entries(&self.segment_of([change].into_iter()))
        } else {
            0
        };
        let step =
            Step::new(Touch::Written, ()).times(written as u32).lasting(SENDING).in_tone(tone);
        story.tell(self, step.saying(head, why).about(document_subject(change.document())));
    }

    pub fn has_buffer(&self) -> bool {
        self.changes_in(Place::Buffer).next().is_some()
    }

    pub fn is_refresh_due(&self) -> bool {
        self.settings.refresh == Refresh::Auto && self.has_buffer()
    }

    pub fn refresh(&mut self, story: &mut Story<Engine>) {
        let changes: Vec<Change> = self.changes_in(Place::Buffer).collect();
        let segment = self.segment_of(changes.iter().copied());
        let written = entries(&segment);
        self.segments.extend((written > 0).then(|| segment.into()));
        self.tombstones.extend(
            changes.iter().filter(|it| matches!(it, Change::Delete(_))).map(|it| it.document()),
        );
        self.unseen.retain(|(_, place)| *place != Place::Buffer);
        if !matches!(self.focus, Focus::Document(..)) {
            self.focus = Focus::Index;
        }

        let text = match changes.len() {
            0 => "The buffer is empty, so nothing changes.".into(),
            changes => {
                format!("Searches now see what was in the buffer: {}.", count(changes, "change"))
            }
        };
        story.tell(
            self,
            Step::new(Touch::Written, ()).times(written as u32).saying("The index refreshes", text),
        );
    }

    pub fn merge(&mut self, story: &mut Story<Engine>) {
        let mut merged = Vec::new();
        let mut written = 0;
        for shard in self.segments.chunk_by(|one, other| one.shard == other.shard) {
            match shard {
                [only] if !self.tombstones.iter().any(|it| only.lengths.contains_key(it)) => {
                    merged.push(only.clone())
                }
                [first, ..] => {
                    let mut whole = Segment { shard: first.shard, ..Segment::default() };
                    shard.iter().for_each(|segment| whole.absorb(segment, &self.tombstones));
                    written += entries(&whole);
                    merged.extend((!whole.lengths.is_empty()).then(|| whole.into()));
                }
                [] => {}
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
        story.tell(self, step.saying("The segments are merged", text));
    }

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
        for (_, place) in self.unseen.iter_mut().filter(|(_, place)| *place == Place::Outbox) {
            *place = Place::Buffer;
        }
        story.tell(self, Step::new(Touch::Moved, ()).saying(head, text));
        Ok(())
    }
}
