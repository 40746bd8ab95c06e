//! The state of the picture of near-duplicates: a made-up page, a copy with a few changed words,
//! and their fingerprints.

use crate::model::simhash::{fingerprint, hash};
use crate::settings::{Fingerprint, Settings};
use sim::random::stream;

/// The first words of the original, and what the copy may have in their place. All further words
/// are made up.
const FIRST_WORDS: [[&str; 2]; SHORT] = [["fresh", "cheap"], ["green", "black"], ["tea", "rice"]];
/// A page of this many words is shown word by word.
pub const SHORT: usize = 3;

#[derive(Clone, Hash)]
pub struct Document {
    pub first_words: Vec<String>,
    /// The hash of each word.
    pub hashes: Vec<u64>,
    /// How many of the first words are changed.
    pub changed: usize,
    pub fingerprint: u64,
}

#[derive(Clone, Hash)]
pub struct Copies {
    pub original: Document,
    pub copy: Document,
}

impl Document {
    /// The page of this seed, with its first `changed` words replaced.
    fn new(settings: &Settings, seed: u64, changed: usize) -> Document {
        let mut random = stream(seed, "words");
        let mut words = Vec::new();
        for index in 0..settings.words {
            let version = if index < changed { 1 } else { 0 };
            // Every word draws a number, including the first ones, which do not use it.
            let number = random.next_u32();
            words.push(match FIRST_WORDS.get(index) {
                Some(versions) => versions[version].into(),
                None => format!("{number}-{version}"),
            });
        }

        let hashes: Vec<_> = words.iter().map(|word| hash(word)).collect();
        let fingerprint = match settings.fingerprint {
            Fingerprint::Hash => hash(&words.join(" ")),
            Fingerprint::SimHash => fingerprint(&hashes),
        };
        words.truncate(SHORT);
        Document { first_words: words, hashes, changed, fingerprint }
    }
}

impl Copies {
    pub fn new(settings: &Settings, seed: u64) -> Copies {
        let changed = settings.changed.min(settings.words);
        Copies {
            original: Document::new(settings, seed, 0),
            copy: Document::new(settings, seed, changed),
        }
    }

    /// A 1 for each bit in which the fingerprints differ.
    pub fn difference(&self) -> u64 {
        self.original.fingerprint ^ self.copy.fingerprint
    }
}
