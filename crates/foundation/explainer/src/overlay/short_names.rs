//! Shorter forms of a group's names that still tell its members apart.

use crate::words::shortened;
use draw::pen::is_wide;

/// The lengths at which names are cut with “…”, if they stay distinct.
const CUTS: [usize; 2] = [14, 9];
/// How many letters of each word an abbreviation keeps.
const ABBREVIATION: usize = 3;

/// The names of a group at several lengths: `sessions-fra-01`, `fra-01`, `f01`, `#1`.
#[derive(Clone, Debug, Default)]
pub struct ShortNames {
    /// The whole names, then ever shorter forms. No level after the first has a form twice.
    levels: Vec<Vec<String>>,
}

impl ShortNames {
    pub fn of(names: Vec<String>) -> ShortNames {
        let mut short = ShortNames { levels: vec![names.clone()] };
        let all: Vec<_> = names.iter().map(|name| words(name)).collect();
        let (prefix, suffix) = common_words(&all);
        let from = |index: usize, start: usize| &all[index][start..all[index].len() - suffix];
        let core = |index: usize| from(index, prefix);
        short.add(&|index| joined(from(index, 0), usize::MAX));
        // A bare number or letter says little, so the word before it stays while there is room.
        let is_bare = (0..all.len()).all(|index| core(index).len() == 1);
        let start = prefix.saturating_sub(usize::from(is_bare));
        short.add(&|index| joined(from(index, start_of_compound(&all[index], start)), usize::MAX));
        short.add(&|index| joined(core(index), usize::MAX));
        // A whole word reads better than a cut.
        let first_word = |index: usize| joined(&core(index)[..1], usize::MAX);
        let needs_a_cut = short.levels.last().is_some_and(|level| longest(level) > CUTS[1]);
        if needs_a_cut
            && (0..all.len()).all(|index| first_word(index).chars().count() > ABBREVIATION)
        {
            short.add(&first_word);
        }
        for letters in CUTS {
            short.add(&|index| shortened(&joined(core(index), usize::MAX), letters));
        }
        short.add(&|index| joined(core(index), ABBREVIATION));
        short.add(&|index| {
            joined(core(index), 1).chars().filter(|letter| !is_separator(*letter)).collect()
        });
        short.add(&|index| format!("#{}", index + 1));
        short
    }

    /// For unrelated names, such as a sheet's lines: a form that tells a name from those of `all`
    /// that begin alike. A name stays whole if it fits, or if its start is enough to know it by.
    pub fn among_alike(name: &str, all: &[String], fits: &dyn Fn(&str) -> bool) -> String {
        const START_LETTERS: usize = 8;
        if fits(name) {
            return name.into();
        }
        let mut starts = name.char_indices().map(|(at, _)| &name[..at]);
        let start = starts.find(|start| super::note_length(start) >= START_LETTERS).unwrap_or(name);
        let mut alike = Vec::new();
        for other in all {
            if other.starts_with(start) && !alike.contains(other) {
                alike.push(other.clone());
            }
        }
        let Some(index) = alike.iter().position(|it| it == name).filter(|_| alike.len() > 1) else {
            return name.into();
        };
        let levels = ShortNames::of(alike).levels;
        let level = levels.iter().find(|level| level.iter().all(|form| fits(form)));
        level.and_then(|level| level.get(index)).map_or(name, String::as_str).into()
    }

    /// Adds a level, if it is distinct and shorter than the last one.
    fn add(&mut self, form: &dyn Fn(usize) -> String) {
        let Some(last) = self.levels.last() else { return };
        let level: Vec<_> = (0..last.len()).map(form).collect();
        let mut digests: Vec<_> = level.iter().map(|form| (sim::digest(form), 0)).collect();
        sim::order::sort(&mut digests);
        let is_distinct = digests.windows(2).all(|pair| pair[0] != pair[1]);
        if is_distinct && !level.iter().any(String::is_empty) && longest(&level) < longest(last) {
            self.levels.push(level);
        }
    }

    /// The forms of all members at each length, the whole names first.
    pub fn levels(&self) -> &[Vec<String>] {
        &self.levels
    }

    /// The forms of one member, its whole name first.
    pub fn forms(&self, index: usize) -> impl Iterator<Item = &str> {
        self.levels.iter().filter_map(move |level| level.get(index)).map(String::as_str)
    }

    /// A member's whole name if it has at most this many letters. Otherwise its form at the first
    /// level at which all do, or else its shortest.
    pub fn within(&self, index: usize, letters: usize) -> &str {
        let level =
            self.levels.iter().find(|level| longest(level) <= letters).or(self.levels.last());
        let Some(level) = level else { return "" };
        let fits = |name: &&str| {
            super::note_length(name) <= letters && level.iter().all(|form| form != name)
        };
        self.forms(index)
            .next()
            .filter(fits)
            .or(level.get(index).map(String::as_str))
            .unwrap_or_default()
    }
}

fn longest(level: &[String]) -> usize {
    level.iter().map(|form| super::note_length(form)).max().unwrap_or(0)
}

fn is_separator(letter: char) -> bool {
    letter.is_ascii() && !letter.is_ascii_alphanumeric()
}

/// Splits a name into words and numbers, each with the separators after it: `web`, `01.`, `fra`.
fn words(name: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    for (before, (at, letter)) in name.chars().zip(name.char_indices().skip(1)) {
        let changes_kind = before.is_ascii_digit() != letter.is_ascii_digit()
            || (before.is_ascii_lowercase() && letter.is_ascii_uppercase());
        if !is_separator(letter) && (is_separator(before) || is_wide(letter) || changes_kind) {
            words.push(&name[start..at]);
            start = at;
        }
    }
    words.push(&name[start..]);
    words
}

/// Goes back from a word to the start of a run of letters and digits, such as `euw1a`.
fn start_of_compound(words: &[&str], word: usize) -> usize {
    let continues = |nth: usize| {
        words[nth - 1].ends_with(|it: char| it.is_ascii_alphanumeric())
            && !words[nth].starts_with(char::is_uppercase)
    };
    (1..=word).rfind(|nth| !continues(*nth)).unwrap_or(0)
}

/// How many words all names share at their start and at their end. Each keeps at least one.
fn common_words(all: &[Vec<&str>]) -> (usize, usize) {
    let [first, _, ..] = all else { return (0, 0) };
    let spare = all.iter().map(Vec::len).min().unwrap_or(1) - 1;
    let prefix =
        (0..spare).take_while(|nth| all.iter().all(|words| words[*nth] == first[*nth])).count();
    let ends_alike =
        |nth: &usize| all.iter().all(|words| words[words.len() - nth] == first[first.len() - nth]);
    (prefix, (1..=spare - prefix).take_while(ends_alike).count())
}

/// Joins words, each cut to so many letters. Numbers stay whole.
fn joined(words: &[&str], letters: usize) -> String {
    let mut text = String::new();
    for word in words {
        for (nth, letter) in word.chars().enumerate() {
            if nth < letters || letter.is_ascii_digit() || is_separator(letter) {
                text.push(letter);
            }
        }
    }
    text.trim_end_matches(|letter| is_separator(letter) && letter != ')').into()
}
