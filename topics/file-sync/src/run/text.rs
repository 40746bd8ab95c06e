//! A short text that the reader edits. The server keeps its first version.

use super::{Recorder, State};
use crate::model::cuts::{Cutter, WINDOW};
use crate::model::delta::{Delta, Source};
use crate::model::rolling;
use crate::settings::{Method, Settings};
use explainer::words::{count, within};
use sim::{MS, Micros};
use std::ops::Range;
use std::rc::Rc;
use steps::STEP;

pub const OLD: &str = "See you at the old tower at 8 on Tuesday";
pub const MOST_BYTES: usize = 80;
const SLIDE: Micros = 80 * MS;
const COMPARISON: Micros = 400 * MS;

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Phase {
    Edited,
    /// These bytes are being looked at.
    Comparing(Range<usize>),
    Uploading,
    Done,
}

#[derive(Clone, Hash)]
pub struct Editor {
    pub new: Rc<str>,
    /// For each byte, whether the reader has typed it.
    pub is_typed: Rc<[bool]>,
    pub delta: Rc<Delta>,
    pub phase: Phase,
    /// For how many bytes it is known whether they must be uploaded.
    pub decided: usize,
}

impl Editor {
    pub fn new(settings: &Settings) -> Editor {
        Editor::of(settings, OLD, &[false; OLD.len()])
    }

    fn of(settings: &Settings, text: &str, is_typed: &[bool]) -> Editor {
        let old = OLD.as_bytes();
        let new = text.as_bytes();
        let delta = match settings.method {
            Method::Whole => Delta::by_chunks(Cutter::Whole, old, new),
            Method::Fixed => Delta::by_chunks(Cutter::Fixed(settings.text_chunk), old, new),
            Method::Content => Delta::by_chunks(Cutter::Below(settings.cut_line), old, new),
            Method::Rsync => rolling::delta(settings.text_chunk, old, new),
        };
        Editor {
            new: text.into(),
            is_typed: is_typed.into(),
            delta: delta.into(),
            phase: Phase::Done,
            decided: new.len(),
        }
    }

    /// `position` and `deleted` count characters. Deleting stops at the end of the text.
    pub fn edited(
        &self,
        settings: &Settings,
        position: u32,
        deleted: u32,
        inserted: &str,
    ) -> Result<Editor, String> {
        within(position, 0..=self.new.chars().count() as u32, "the position in the text")?;
        let offset = |index: u32| {
            self.new.char_indices().nth(index as usize).map_or(self.new.len(), |(at, _)| at)
        };
        let start = offset(position);
        let end = offset(position.saturating_add(deleted));
        let text = [&self.new[..start], inserted, &self.new[end..]].concat();
        if text.len() > MOST_BYTES {
            return Err(format!(
                "the picture has room for {MOST_BYTES} bytes; delete some, or use “Your data”"
            ));
        }

        let is_typed =
            [&self.is_typed[..start], &vec![true; inserted.len()], &self.is_typed[end..]].concat();
        Ok(Editor::of(settings, &text, &is_typed))
    }

    /// What the reader has done, such as “6 bytes inserted”.
    pub fn change(&self) -> String {
        let typed = self.is_typed.iter().filter(|is_typed| **is_typed).count();
        match (typed, OLD.len() + typed - self.new.len()) {
            (0, 0) => String::new(),
            (0, deleted) => count(deleted, "byte") + " deleted",
            (_, 0) => count(typed, "byte") + " inserted",
            (_, deleted) => {
                count(typed, "byte") + if deleted == typed { " replaced" } else { " typed" }
            }
        }
    }

    pub fn has_uploaded(&self) -> bool {
        matches!(self.phase, Phase::Uploading | Phase::Done)
    }

    /// Animates the comparison of the two versions, window by window, and then the upload.
    pub fn play(mut self, recorder: &mut Recorder) {
        let Settings { method, text_chunk, .. } = recorder.run.settings;
        let note = match method {
            Method::Whole => "The laptop has a new version to save.",
            Method::Fixed => "The server looks for each chunk’s hash.",
            Method::Content => "A hash below the threshold makes a cut.",
            Method::Rsync => "The window slides until it matches an old chunk.",
        };
        self.phase = Phase::Edited;
        self.decided = 0;
        recorder.say(State::Text(self.clone()), STEP, "The file is saved", note);
        let delta = self.delta.clone();
        let length = self.new.len();
        let mut look = |window: Range<usize>, decided: usize, duration: Micros| {
            self.phase = Phase::Comparing(window);
            self.decided = decided;
            recorder.show(State::Text(self.clone()), duration);
        };
        for piece in &delta.pieces {
            let Range { start, end } = piece.bytes;
            match (method, piece.source) {
                (Method::Content, _) => {
                    // The window slides byte by byte, and the chunk is decided at its cut.
                    for at in WINDOW.max(start + 1)..=end {
                        look(at - WINDOW..at, if at == end { end } else { start }, SLIDE);
                    }
                }
                (Method::Rsync, Source::Upload) => {
                    for at in start..end {
                        look(at..length.min(at + text_chunk), start, COMPARISON);
                    }
                }
                _ => look(start..end, end, COMPARISON),
            }
        }

        self.phase = Phase::Uploading;
        self.decided = length;
        self.conclude(recorder, STEP);
    }

    /// Records the last step, which says what is uploaded.
    pub fn conclude(self, recorder: &mut Recorder, duration: Micros) {
        let sent = self.delta.uploaded_bytes();
        let pieces = &self.delta.pieces;
        let note = match recorder.run.settings.method {
            _ if sent == 0 => format!("{}, and nothing to upload.", count(pieces.len(), "chunk")),
            Method::Whole => format!("Uploaded: the whole file, {}.", count(sent, "byte")),
            Method::Rsync => format!("Uploaded: {sent} of {}.", count(self.new.len(), "byte")),
            Method::Fixed | Method::Content => format!(
                "Uploaded: {} of {}, or {sent} of {}.",
                self.delta.uploads().count(),
                count(pieces.len(), "chunk"),
                count(self.new.len(), "byte")
            ),
        };
        recorder.say(State::Text(self), duration, "The versions are compared", &note);
    }
}
