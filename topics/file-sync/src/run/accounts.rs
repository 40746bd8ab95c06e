//! Deduplication between two accounts, and what it gives away.

use super::{Recorder, State};
use crate::model::store::{ChunkHash, Store};
use crate::readouts::Invariant;
use crate::settings::Scope;
use explainer::words::count;
use sim::{MS, Micros};
use steps::STEP;

pub const FILE: [&str; 4] = ["your", "door", "code", "4715"];
const GUESSES: [&str; 6] = ["4711", "4712", "4713", "4714", "4715", "4716"];
const QUESTION: Micros = 500 * MS;

#[derive(Clone, Hash)]
pub struct Accounts {
    /// The first has your file. The other user's chunks go to the last, which may be the same.
    pub stores: Vec<Store>,
    pub is_guessing: bool,
    /// For each of the other user's chunks so far, whether the server had it.
    pub answers: Vec<bool>,
}

impl Accounts {
    pub fn new(scope: Scope) -> Accounts {
        let mut stores = vec![Store::default(); if scope == Scope::All { 1 } else { 2 }];
        for chunk in FILE {
            stores[0].put(chunk);
        }
        Accounts { stores, is_guessing: false, answers: Vec::new() }
    }

    /// The other user's chunks.
    pub fn offered(&self) -> &'static [&'static str] {
        if self.is_guessing { &GUESSES } else { &FILE }
    }

    pub fn stored(&self) -> usize {
        self.stores.iter().map(|store| store.chunks.len()).sum()
    }

    pub fn duplicate(mut self, recorder: &mut Recorder) {
        self.ask_for_each("Another user saves the same file.", recorder);
        let note =
            format!("The server stores {} for the two files.", count(self.stored(), "chunk"));
        recorder.say(State::Accounts(self), STEP, "Both files are saved", &note);
    }

    pub fn guess(mut self, recorder: &mut Recorder) {
        self.is_guessing = true;
        self.ask_for_each("Another user offers the hash of each guess.", recorder);
        let Some(found) = self.answers.iter().position(|was_there| *was_there) else {
            return recorder.say(
                State::Accounts(self),
                STEP,
                "Nothing leaks",
                "Every guess gets the same answer.",
            );
        };
        let note = format!("The other user now knows that somebody has stored {}.", GUESSES[found]);
        recorder.fail(State::Accounts(self), Invariant::Private, "The answer leaks", &note);
    }

    fn ask_for_each(&mut self, note: &str, recorder: &mut Recorder) {
        recorder.say(State::Accounts(self.clone()), STEP, "A second account", note);
        for chunk in self.offered() {
            let Some(store) = self.stores.last_mut() else { return };
            self.answers.push(store.has(ChunkHash::of(chunk.as_bytes())));
            // A guesser wants only the answer, and uploads nothing.
            if !self.is_guessing {
                store.put(chunk);
            }
            recorder.show(State::Accounts(self.clone()), QUESTION);
        }
    }
}
