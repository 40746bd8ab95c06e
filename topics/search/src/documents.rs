//! The documents that an index starts with.

use std::rc::Rc;

pub const SAMPLES: [&str; 12] = [
    "The cat sat on the warm roof",
    "A dog runs after the cat",
    "The dog ran home",
    "Cats chase cats, and cats nap",
    "News from the university café",
    "A hot dog with mustard",
    "The dog is hot after running",
    "A new map of the universe",
    "On a long walk by the river we saw boats, two geese and one wet cat",
    "Learn C++ by the river",
    "Vitamin C for a dog",
    "The heron waits in the river",
];

const ADJECTIVES: &[&str] = &["old", "small", "wet", "grey", "young", "hungry", "quiet"];
const ANIMALS: &[&str] =
    &["dog", "bird", "horse", "cat", "fox", "goat", "duck", "owl", "otter", "heron"];
const VERBS: &[&str] = &["sleeps", "runs", "waits", "hides", "plays", "eats"];
const PLACES: &[&str] =
    &["at home", "in a field", "by the river", "on a roof", "near a mill", "under a bridge"];

/// The samples, and after them generated sentences.
pub fn generate(count: u32, seed: u64) -> Vec<Rc<str>> {
    let mut random = sim::random::stream(seed, "documents");
    // The smaller of two draws makes early words common and late words rare, as in real text.
    let mut pick = |words: &[&'static str]| {
        let index = random.below(words.len() as u32).min(random.below(words.len() as u32));
        words.get(index as usize).copied().unwrap_or_default()
    };
    let sentences = std::iter::repeat_with(|| {
        ["The", pick(ADJECTIVES), pick(ANIMALS), pick(VERBS), pick(PLACES)].join(" ").into()
    });
    SAMPLES.into_iter().map(Rc::from).chain(sentences).take(count as usize).collect()
}
