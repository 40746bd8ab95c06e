//! All methods on one large file, which is made from the seed or is the reader's own.

use super::{Recorder, State};
use crate::import::Versions;
use crate::model::cuts::{Cutter, FastCdc};
use crate::model::delta::Delta;
use crate::model::rolling;
use crate::settings::{Change, Settings, Stage};
use derive_where::derive_where;
use explainer::words::{bytes, count, number};
use sim::random::stream;
use std::ops::Range;
use std::rc::Rc;
use steps::STEP;

const FILE_BYTES: usize = 100_000;
const LINE: &[u8] = b"One more line.\n";
const LINE_POSITION: usize = 25_000;
const SCATTERED_BYTES: usize = 50;

/// What one method does with the file.
#[derive_where(Hash)]
pub struct Outcome {
    /// The key of its readout.
    pub key: &'static str,
    #[derive_where(skip)]
    pub name: &'static str,
    pub delta: Delta,
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Large {
    #[derive_where(skip)]
    pub title: String,
    #[derive_where(skip)]
    pub conclusion: String,
    /// The size of the new version.
    pub length: usize,
    /// Where the made-up file was edited.
    pub edits: Rc<[Range<usize>]>,
    pub outcomes: Rc<[Outcome]>,
    /// How many outcomes have been played.
    pub shown: usize,
    /// Whether the reader has given an old version, but no new one yet.
    pub is_waiting: bool,
}

impl Outcome {
    /// The smallest and the largest chunk. The last is left out, because the file's end has cut it.
    pub fn extremes(&self) -> (usize, usize) {
        (self.sizes().min().unwrap_or(0), self.sizes().max().unwrap_or(0))
    }

    pub fn sizes(&self) -> impl Iterator<Item = usize> {
        let pieces = &self.delta.pieces;
        pieces.iter().take(pieces.len().max(2) - 1).map(|piece| piece.bytes.len())
    }
}

pub fn compare(chunk: usize, old: &[u8], new: &[u8]) -> Vec<Outcome> {
    let cut = |cutter| Delta::by_chunks(cutter, old, new);
    vec![
        Outcome { key: "whole", name: "whole file", delta: cut(Cutter::Whole) },
        Outcome { key: "fixed", name: "fixed chunks", delta: cut(Cutter::Fixed(chunk)) },
        Outcome {
            key: "fastcdc",
            name: "FastCDC",
            delta: cut(Cutter::Fast(FastCdc::around(chunk))),
        },
        Outcome { key: "rsync", name: "rsync", delta: rolling::delta(chunk, old, new) },
    ]
}

fn compare_sizes(chunk: usize, file: &[u8]) -> Vec<Outcome> {
    let cut = |cutter| Delta::by_chunks(cutter, &[], file);
    vec![
        Outcome {
            key: "smallest-plain",
            name: "chance alone",
            delta: cut(Cutter::Unlimited(chunk as u32)),
        },
        Outcome {
            key: "smallest",
            name: "FastCDC",
            delta: cut(Cutter::Fast(FastCdc::around(chunk))),
        },
    ]
}

fn noise(seed: u64, purpose: &str, length: usize) -> Vec<u8> {
    let mut random = stream(seed, purpose);
    let mut noise = Vec::new();
    while noise.len() < length {
        noise.extend_from_slice(&random.next_u64().to_le_bytes());
    }
    noise.truncate(length);
    noise
}

/// The old and the new version, and where the new one was edited.
fn made_up(change: Change, seed: u64) -> ([Rc<[u8]>; 2], Vec<Range<usize>>) {
    let mut old = noise(seed, "file", FILE_BYTES);
    let mut new = old.clone();
    let mut edits = Vec::new();
    if change == Change::Scatter {
        let gap = FILE_BYTES / SCATTERED_BYTES;
        for at in (gap / 2..FILE_BYTES).step_by(gap) {
            new[at] = !new[at];
            edits.push(at..at + 1);
        }
    } else {
        let at = if change == Change::Append { FILE_BYTES } else { LINE_POSITION };
        new = [&old[..at], LINE, &old[at..]].concat();
        edits.push(at..at + LINE.len());
    }

    if change == Change::Encrypt {
        for (file, nonce) in [(&mut old, "old key stream"), (&mut new, "new key stream")] {
            let key_stream = noise(seed, nonce, file.len());
            file.iter_mut().zip(key_stream).for_each(|(byte, key)| *byte ^= key);
        }
    }
    ([old.into(), new.into()], edits)
}

impl Large {
    pub fn new(settings: &Settings, seed: u64, data: &Versions) -> Large {
        let is_about_sizes = settings.stage == Stage::Sizes;
        let is_waiting = data.is_waiting() && !is_about_sizes;
        let change = if is_about_sizes { Change::Append } else { settings.change };
        let ([old, new], edits) =
            data.pair().map_or_else(|| made_up(change, seed), |pair| (pair, Vec::new()));
        let what = match change {
            Change::Insert => "one line inserted".into(),
            Change::Append => "one line appended".into(),
            Change::Scatter => format!("{SCATTERED_BYTES} bytes replaced"),
            Change::Encrypt => "one line inserted, then encrypted".into(),
        };

        let chunk = settings.large_chunk;
        let outcomes =
            if is_about_sizes { compare_sizes(chunk, &new) } else { compare(chunk, &old, &new) };
        let reuses_nothing =
            outcomes.iter().all(|outcome| outcome.delta.uploaded_bytes() == new.len());
        let conclusion = if is_about_sizes {
            format!("Each bar is a chunk. Both rules aim at {}.", count(chunk, "byte"))
        } else if is_waiting {
            "One more step: the new version is still missing.".into()
        } else if old == new {
            "Your two versions are equal, so only hashes are sent.".into()
        } else if new.len() <= chunk {
            "The new version fits into one chunk. Try a larger file.".into()
        } else if reuses_nothing {
            "No chunk can be reused, so every method sends the whole file.".into()
        } else {
            let best = outcomes.iter().min_by_key(|outcome| outcome.delta.total_bytes());
            let name = best.map_or("", |outcome| outcome.name);
            format!("Chunks of {}. The least traffic: {name}.", count(chunk, "byte"))
        };

        let title = match data.pair() {
            Some(_) => {
                format!("Your file: {}, now {}", count(old.len(), "byte"), number(new.len()))
            }
            None => format!("A file of {}: {what}", bytes(new.len() as u64)),
        };
        Large {
            title,
            conclusion,
            length: new.len(),
            edits: edits.into(),
            shown: if is_waiting { 0 } else { outcomes.len() },
            is_waiting,
            outcomes: outcomes.into(),
        }
    }

    pub fn play(mut self, recorder: &mut Recorder) {
        if self.is_waiting {
            return recorder.say(
                State::Large(self.clone()),
                STEP,
                "Nothing to compare yet",
                &self.conclusion,
            );
        }

        // The first outcome is the one to beat, so it is there from the start.
        self.shown = 1;
        let note = format!(
            "The same file, in chunks of {}.",
            count(recorder.run.settings.large_chunk, "byte")
        );
        recorder.say(State::Large(self.clone()), STEP, "The file is saved", &note);
        while self.shown < self.outcomes.len() {
            self.shown += 1;
            recorder.show(State::Large(self.clone()), STEP);
        }
        recorder.say(
            State::Large(self.clone()),
            STEP,
            "The methods are compared",
            &self.conclusion,
        );
    }
}
