//! An author's names for keys. Each has one short form, a literal piece of it: `48213` for
//! `merchant:48213`.

use crate::types::KeyId;
use explainer::Names;
use explainer::overlay::note_length;

pub const KEYS: &str = "keys";
const PLAIN_PREFIX: &str = "key:";
/// The length up to which a name or a piece of it suits a card.
const CARD_LETTERS: usize = 8;
/// How many letters stay before the “…” on a card that is too narrow for the short form.
const CUTS: [usize; 2] = [6, 3];

pub fn plain_key(key: KeyId) -> String {
    format!("{PLAIN_PREFIX}{}", key + 1)
}

pub struct KeyNames {
    names: Names,
    /// The first name after the author's list, if that list is continued.
    next: Option<String>,
}

impl KeyNames {
    /// `None` if the author has not named the keys.
    pub fn new(names: &Names) -> Option<KeyNames> {
        let listed = names.listed(KEYS);
        let next = names.get(KEYS, listed.len())?;
        let could_clash = listed.iter().any(|name| name.starts_with(PLAIN_PREFIX));
        let next = if could_clash || ends_in_pattern(listed, &next) { Some(next) } else { None };
        Some(KeyNames { names: names.clone(), next })
    }

    fn is_listed(&self, key: KeyId) -> bool {
        (key as usize) < self.names.listed(KEYS).len()
    }

    fn own(&self, key: KeyId) -> Option<String> {
        if self.is_listed(key) || self.next.is_some() {
            self.names.get(KEYS, key as usize)
        } else {
            None
        }
    }

    pub fn whole(&self, key: KeyId) -> String {
        self.own(key).unwrap_or_else(|| plain_key(key))
    }

    /// The names from which a key's short form must tell it apart.
    fn others(&self, key: KeyId) -> impl Iterator<Item = &String> {
        let all = self.names.listed(KEYS).iter().chain(&self.next);
        all.enumerate().filter(move |(index, _)| *index != key as usize).map(|(_, name)| name)
    }

    /// A piece that no other name has. A field between colons or slashes comes before other words,
    /// the last one first.
    pub fn short(&self, key: KeyId) -> String {
        let Some(name) = self.own(key) else { return plain_key(key) };
        let endings =
            name.match_indices(is_separator).filter_map(|(at, sign)| name.get(at + sign.len()..));
        let pieces = name
            .rsplit([':', '/'])
            .chain([name.as_str()])
            .chain(endings)
            .chain(name.rsplit(is_separator));
        let unique = pieces
            .filter(|piece| !piece.is_empty() && !self.others(key).any(|it| has_piece(it, piece)));
        unique.min_by_key(|piece| note_length(piece).max(CARD_LETTERS)).unwrap_or(&name).into()
    }

    /// What a key's card may say, the longest text first.
    pub fn forms(&self, key: KeyId) -> Vec<String> {
        let whole = self.whole(key);
        let short = self.short(key);
        let mut forms = Vec::new();
        if note_length(&whole) <= CARD_LETTERS {
            forms.push(whole);
        }
        forms.push(short.clone());
        for letters in CUTS {
            let start: String = short.chars().take(letters).collect();
            if self.is_listed(key)
                && start != short
                && !self.others(key).any(|other| other.contains(&start))
            {
                forms.push(start + "…");
            }
        }
        forms
    }
}

/// Whether `next` counts on from the last name, and the name before that, if any, begins in the
/// same way.
fn ends_in_pattern(listed: &[String], next: &str) -> bool {
    let Some((last, earlier)) = listed.split_last() else { return false };
    let shared: String =
        last.chars().zip(next.chars()).take_while(|(a, b)| a == b).map(|(a, _)| a).collect();
    let stem = shared.trim_end_matches(|letter: char| letter.is_ascii_digit());
    shared != *last && earlier.last().is_none_or(|name| name.starts_with(stem))
}

fn is_separator(letter: char) -> bool {
    letter.is_ascii() && !letter.is_ascii_alphanumeric()
}

/// Whether a name contains a piece as whole words.
fn has_piece(name: &str, piece: &str) -> bool {
    name.match_indices(piece).any(|(at, _)| {
        name[..at].chars().next_back().is_none_or(is_separator)
            && name[at + piece.len()..].chars().next().is_none_or(is_separator)
    })
}
