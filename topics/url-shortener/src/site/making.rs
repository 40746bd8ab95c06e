//! A shortens an address.

use super::{Site, Stage, brief, say};
use crate::model::{Attempt, Candidate, Guard, Key, Scheme, Verdict};
use crate::site::Invariant;
use explainer::Tone;
use hashes::bloom::Bloom;
use sim::decimal::grouped;
use sim::{MS, Micros};
use std::rc::Rc;
use steps::{STEP, Story};

const DIVISION: Micros = 400 * MS;
/// Of a longer row of collisions, only the first ones and the success are told.
const MOST_TOLD: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// This many characters of the key are known, from the right.
    Spelling(u8),
    Filtered,
    Judged,
}

#[derive(Clone, Hash)]
pub struct Making {
    pub address: Rc<str>,
    pub earlier: Vec<Attempt>,
    pub attempt: Attempt,
    pub phase: Phase,
    /// The keys that were in stock when the request came.
    pub stock: Vec<Candidate>,
    /// The Bloom filter before the write.
    pub filter: Rc<Bloom>,
}

impl Making {
    /// Whether the latest key has turned out to be another link's.
    pub fn is_contested(&self) -> bool {
        self.phase == Phase::Judged
            && matches!(self.attempt.verdict, Verdict::Taken | Verdict::Overwrote)
    }

    /// The latest key that has collided.
    pub fn contested(&self) -> Option<Key> {
        let attempt = if self.is_contested() { Some(&self.attempt) } else { self.earlier.last() };
        attempt.map(|attempt| attempt.candidate.key)
    }

    pub fn known_characters(&self) -> usize {
        match self.phase {
            Phase::Spelling(known) => known.into(),
            Phase::Filtered | Phase::Judged => self.attempt.candidate.key.text().len(),
        }
    }
}

impl Site {
    pub(super) fn make_first_link(&mut self) {
        let address = self.example_address();
        let stock = self.service.maker().stock().to_vec();
        let filter = self.service.filter().clone();
        let mut earlier = self.service.shorten(&address, self.now).unwrap_or_default();
        if let Some(attempt) = earlier.pop() {
            self.adopt(attempt.candidate.key);
            self.stage = Stage::Making(Making {
                address: address.into(),
                earlier,
                attempt,
                phase: Phase::Judged,
                stock,
                filter,
            });
        }
    }

    pub fn shorten(&mut self, address: &str, story: &mut Story<Site>) -> Result<(), String> {
        let mut after = self.service.clone();
        let attempts = after.shorten(address, self.now)?;
        let stock = self.service.maker().stock().to_vec();
        for (retry, attempt) in attempts.iter().copied().enumerate() {
            if retry >= MOST_TOLD && attempt.verdict == Verdict::Taken {
                continue;
            }
            let earlier = attempts[..retry].to_vec();
            let making = Making {
                address: address.into(),
                earlier,
                attempt,
                phase: Phase::Judged,
                stock: stock.clone(),
                filter: self.service.filter().clone(),
            };
            self.tell_key(&making, story);
            if attempt.verdict != Verdict::Taken {
                self.service = after.clone();
                self.adopt(attempt.candidate.key);
            }
            self.tell_verdict(making, story);
        }
        Ok(())
    }

    fn tell_key(&mut self, making: &Making, story: &mut Story<Site>) {
        let stage = |phase| Stage::Making(Making { phase, ..making.clone() });
        let Candidate { key, number } = making.attempt.candidate;
        let length = key.text().len() as u8;
        let (head, text) = match (self.settings.scheme, making.earlier.len()) {
            (Scheme::Counter, _) => (
                format!("The counter gives {}", grouped(number as i64)),
                "Each division by 62 leaves a remainder, which picks one character.".into(),
            ),
            (Scheme::Hash, 0) => (
                "The URL is hashed".into(),
                format!("The key is the last {length} characters of its MD5."),
            ),
            (Scheme::Hash, retry) => {
                ("A retry".into(), format!("With #{retry} appended, the URL has another hash."))
            }
            (Scheme::Stock, _) => {
                ("A key is taken from the pool".into(), "It was drawn at random beforehand.".into())
            }
        };
        self.tell(story, stage(Phase::Spelling(0)), STEP, say(Tone::Plain, head, text));
        match self.settings.scheme {
            Scheme::Counter => (1..=length)
                .for_each(|known| self.tell(story, stage(Phase::Spelling(known)), DIVISION, None)),
            Scheme::Hash | Scheme::Stock => {
                self.tell(story, stage(Phase::Spelling(length)), STEP, None)
            }
        }

        if self.settings.guard == Guard::Filter {
            let caption = match making.attempt.was_looked_up {
                true => say(
                    Tone::Plain,
                    "The Bloom filter says “maybe taken”",
                    "All bits of the key are set, so the server asks the database.",
                ),
                false => say(
                    Tone::Plain,
                    "The Bloom filter says “free”",
                    "A bit of the key is not set, so no lookup is needed.",
                ),
            };
            self.tell(story, stage(Phase::Filtered), STEP, caption);
        }
    }

    fn tell_verdict(&mut self, making: Making, story: &mut Story<Site>) {
        let key = making.attempt.candidate.key;
        let key = key.text();
        let address = brief(&making.address);
        let caption = match making.attempt.verdict {
            Verdict::Stored => say(
                Tone::Plain,
                format!("A gets {}", self.short_link()),
                format!("The database stores {address} under this key."),
            ),
            Verdict::Known => say(
                Tone::Plain,
                format!("A gets {} again", self.short_link()),
                "This key already leads to the URL, so no row is added.",
            ),
            Verdict::Taken => say(
                Tone::Warn,
                format!("A collision: {key} is taken"),
                "Another link has this key.",
            ),
            Verdict::Overwrote => {
                let why = format!("Somebody else’s link {key} now leads to {address}.");
                story.violate(Invariant::SamePage, why.clone());
                say(Tone::Bad, "A link is overwritten", why)
            }
        };
        self.tell(story, Stage::Making(making), STEP, caption);
    }
}
