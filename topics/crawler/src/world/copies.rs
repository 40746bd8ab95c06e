//! A page and its slightly changed copy.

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

impl Copies {
    pub fn new(settings: &Settings, seed: u64) -> Copies {
        let document = |changed: usize| {
            let mut random = stream(seed, "words");
            let mut words: Vec<_> = (0..settings.words)
                .map(|index| {
                    let version = usize::from(index < changed);
                    FIRST_WORDS
                        .get(index)
                        .map_or(format!("{}-{version}", random.next_u32()), |word| {
                            word[version].into()
                        })
                })
                .collect();

            let hashes: Vec<_> = words.iter().map(|word| hash(word)).collect();
            let fingerprint = match settings.fingerprint {
                Fingerprint::Hash => hash(&words.join(" ")),
                Fingerprint::SimHash => fingerprint(&hashes),
            };
            words.truncate(SHORT);
            Document { first_words: words, hashes, changed, fingerprint }
        };
        Copies { original: document(0), copy: document(settings.changed.min(settings.words)) }
    }

    /// A 1 for each bit in which the fingerprints differ.
    pub fn difference(&self) -> u64 {
        self.original.fingerprint ^ self.copy.fingerprint
    }
}
