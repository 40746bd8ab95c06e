//! User A shortens an address. The model tries keys until one is free, and each attempt becomes
//! animation steps: the key is spelled out, perhaps tested in the Bloom filter, and stored or
//! refused.

use super::{Site, Stage, abbreviate, say};
use crate::model::{Attempt, Candidate, Guard, Key, Scheme, Verdict};
use crate::site::Invariant;
use explainer::Tone;
use hashes::bloom::Bloom;
use sim::decimal::grouped;
use sim::{MS, Micros};
use std::rc::Rc;
use steps::{STEP, Story};

/// How long the step for one division by 62 lasts.
const DIVISION: Micros = 400 * MS;
/// Of a longer row of collisions, only the first ones and the success are shown.
const MOST_SHOWN: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// This many characters of the key are known, from the right.
    Spelling(u8),
    /// The Bloom filter has been asked.
    Filtered,
    /// The database has accepted or refused the key.
    Judged,
}

#[derive(Clone, Hash)]
/// One attempt to find a key for an address, as the picture shows it.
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
    /// Gives A the link that exists when the run starts, without any animation.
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
        // The model runs on a copy, so that the new row appears only with the successful attempt.
        let mut after = self.service.clone();
        let attempts = after.shorten(address, self.now)?;
        let stock = self.service.maker().stock().to_vec();
        for (retry, attempt) in attempts.iter().copied().enumerate() {
            if retry >= MOST_SHOWN && attempt.verdict == Verdict::Taken {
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
            self.show_key(&making, story);
            if attempt.verdict != Verdict::Taken {
                self.service = after.clone();
                self.adopt(attempt.candidate.key);
            }
            self.show_verdict(making, story);
        }
        Ok(())
    }

    fn show_key(&mut self, making: &Making, story: &mut Story<Site>) {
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
        self.show_step(story, stage(Phase::Spelling(0)), STEP, say(Tone::Plain, head, text));
        match self.settings.scheme {
            Scheme::Counter => {
                for known in 1..=length {
                    self.show_step(story, stage(Phase::Spelling(known)), DIVISION, None);
                }
            }
            Scheme::Hash | Scheme::Stock => {
                self.show_step(story, stage(Phase::Spelling(length)), STEP, None)
            }
        }

        if self.settings.guard == Guard::Filter {
            let caption = if making.attempt.was_looked_up {
                say(
                    Tone::Plain,
                    "The Bloom filter says “maybe taken”",
                    "All bits of the key are set, so the server asks the database.",
                )
            } else {
                say(
                    Tone::Plain,
                    "The Bloom filter says “free”",
                    "A bit of the key is not set, so no lookup is needed.",
                )
            };
            self.show_step(story, stage(Phase::Filtered), STEP, caption);
        }
    }

    fn show_verdict(&mut self, making: Making, story: &mut Story<Site>) {
        let key = making.attempt.candidate.key;
        let key = key.text();
        let address = abbreviate(&making.address);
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
        self.show_step(story, Stage::Making(making), STEP, caption);
    }
}
