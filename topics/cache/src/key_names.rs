//! The names that a link's author has given to keys (`names.keys=…`), and shorter forms of them for
//! the small cards on which the picture draws keys.
//!
//! A short form is a literal piece of the name that no other key has: `48213` for `merchant:48213`.
//! Keys after the end of the author's list continue its numbering (`user:42`, `user:43`) if it has
//! one. Otherwise they get plain names, such as `key:4`.

use crate::types::KeyId;
use explainer::Names;
use explainer::overlay::note_length;

/// The group of names for keys.
pub const KEYS: &str = "keys";
const PLAIN_PREFIX: &str = "key:";
/// The length up to which a name or a piece of it suits a card.
const CARD_LETTERS: usize = 8;
/// How many letters stay before the “…” on a card that is too narrow for the short form.
const TRUNCATED_LENGTHS: [usize; 2] = [6, 3];

pub fn plain_key(key: KeyId) -> String {
    format!("{PLAIN_PREFIX}{}", key + 1)
}

pub struct KeyNames {
    names: Names,
    /// The first name after the author's list, if that list is continued.
    continuation: Option<String>,
}

impl KeyNames {
    /// `None` if the author has not named the keys.
    pub fn new(names: &Names) -> Option<KeyNames> {
        let listed = names.listed(KEYS);
        let next = names.get(KEYS, listed.len())?;
        let could_clash_with_plain = listed.iter().any(|name| name.starts_with(PLAIN_PREFIX));
        let is_continued = could_clash_with_plain || ends_in_numbering(listed, &next);
        Some(KeyNames { names: names.clone(), continuation: is_continued.then_some(next) })
    }

    fn is_listed(&self, key: KeyId) -> bool {
        (key as usize) < self.names.listed(KEYS).len()
    }

    /// The key's name in the author's list or its continuation.
    fn custom_name(&self, key: KeyId) -> Option<String> {
        if self.is_listed(key) || self.continuation.is_some() {
            self.names.get(KEYS, key as usize)
        } else {
            None
        }
    }

    pub fn full_name(&self, key: KeyId) -> String {
        self.custom_name(key).unwrap_or_else(|| plain_key(key))
    }

    /// The names from which a key's short form must tell it apart.
    fn other_names(&self, key: KeyId) -> impl Iterator<Item = &String> {
        let names = self.names.listed(KEYS).iter().chain(&self.continuation);
        names.enumerate().filter(move |(index, _)| *index != key as usize).map(|(_, name)| name)
    }

    /// A piece of the key's name that no other name has, or the whole name if there is none.
    pub fn short_name(&self, key: KeyId) -> String {
        let Some(name) = self.custom_name(key) else { return plain_key(key) };

        // The candidates, best first. Fields and words are taken from the end of the name.
        let fields = name.rsplit([':', '/']);
        let suffixes = name
            .match_indices(is_separator)
            .filter_map(|(start, separator)| name.get(start + separator.len()..));
        let words = name.rsplit(is_separator);
        let pieces = fields.chain([name.as_str()]).chain(suffixes).chain(words);

        let is_unique = |piece: &str| !self.other_names(key).any(|other| has_words(other, piece));
        let unique_pieces = pieces.filter(|piece| !piece.is_empty() && is_unique(piece));
        // All pieces that fit on a card tie, so the first of them wins. Else the shortest does.
        let best = unique_pieces.min_by_key(|piece| note_length(piece).max(CARD_LETTERS));
        best.unwrap_or(&name).into()
    }

    /// What a key's card may say, the longest text first.
    pub fn labels(&self, key: KeyId) -> Vec<String> {
        let full = self.full_name(key);
        let short = self.short_name(key);
        let mut labels = Vec::new();
        if note_length(&full) <= CARD_LETTERS {
            labels.push(full);
        }
        labels.push(short.clone());

        if self.is_listed(key) {
            for letters in TRUNCATED_LENGTHS {
                let start: String = short.chars().take(letters).collect();
                let is_ambiguous = self.other_names(key).any(|other| other.contains(&start));
                if start != short && !is_ambiguous {
                    labels.push(start + "…");
                }
            }
        }
        labels
    }
}

/// Whether a list ends in numbered names, such as `user:41, user:42`. `next` is the name that
/// `Names` suggests after it.
fn ends_in_numbering(listed: &[String], next: &str) -> bool {
    let Some((last, earlier)) = listed.split_last() else { return false };
    let common_prefix: String =
        last.chars().zip(next.chars()).take_while(|(a, b)| a == b).map(|(a, _)| a).collect();
    let stem = common_prefix.trim_end_matches(|letter: char| letter.is_ascii_digit());

    // If the last name has nothing to count up, `next` only appends to it.
    let counts_up = common_prefix != *last;
    counts_up && earlier.last().is_none_or(|name| name.starts_with(stem))
}

fn is_separator(letter: char) -> bool {
    letter.is_ascii() && !letter.is_ascii_alphanumeric()
}

/// Whether a name contains a piece as whole words.
fn has_words(name: &str, piece: &str) -> bool {
    name.match_indices(piece).any(|(start, _)| {
        let before = name[..start].chars().next_back();
        let after = name[start + piece.len()..].chars().next();
        before.is_none_or(is_separator) && after.is_none_or(is_separator)
    })
}
