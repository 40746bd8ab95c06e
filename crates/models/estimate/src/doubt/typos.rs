//! Finds nouns that are probably misspelt, such as `usres` beside `users`.
//!
//! Any noun is a valid unit, so a typo causes no error. It only makes a new unit, which fails to
//! cancel with the intended one.

use super::{RULES, TEXTS};
use crate::dim::{plural, singular};
use crate::sheet::Sheet;
use crate::units::is_counted;
use std::cmp::Reverse;

/// Common words that resemble other common words and must never be flagged as typos.
const OTHER_COMMON_NOUNS: &[&str] = &[
    "page", "note", "code", "core", "cell", "call", "file", "tile", "item", "image", "like",
    "line", "cache",
];
const TIMES: [&str; 7] = ["second", "minute", "hour", "day", "week", "month", "year"];

/// A noun of the sheet, in the singular.
struct Noun<'a> {
    word: &'a str,
    /// The lines that use it, once for each use.
    lines: Vec<usize>,
}

/// How likely a noun is to be spelt correctly. The fields are compared in this order.
#[derive(PartialEq, PartialOrd)]
struct Trust {
    is_common: bool,
    names_a_line: bool,
    uses: usize,
    position: Reverse<usize>,
}

/// The index of each line with a misspelt noun, and a warning.
pub(super) fn misspelt_nouns(sheet: &Sheet) -> Vec<(usize, String)> {
    let nouns = nouns_of(sheet);
    let trusts: Vec<Trust> =
        nouns.iter().enumerate().map(|(position, noun)| trust(sheet, noun, position)).collect();

    let mut warnings = Vec::new();
    for (noun, trust) in nouns.iter().zip(&trusts) {
        if trust.is_common {
            continue;
        }
        let more_trusted = nouns.iter().zip(&trusts).filter(|(_, other)| *other > trust);
        let mut candidates = more_trusted.map(|(other, _)| other.word).chain(TIMES);
        let meant = candidates
            .find(|candidate| is_typo(noun.word, candidate))
            .or_else(|| nouns_of_rules().find(|common| is_transposition(noun.word, common)));
        let Some(meant) = meant else { continue };

        let mut lines = noun.lines.clone();
        lines.dedup();
        for line in lines {
            warnings.push((line, warning(&sheet.lines[line].text, noun.word, meant)));
        }
    }
    warnings
}

fn nouns_of(sheet: &Sheet) -> Vec<Noun<'_>> {
    let mut nouns: Vec<Noun> = Vec::new();
    for (line, literal) in &sheet.literals {
        for (word, _) in literal.unit.words.iter().filter(|(word, _)| is_counted(word)) {
            match nouns.iter_mut().find(|noun| noun.word == word) {
                Some(noun) => noun.lines.push(*line),
                None => nouns.push(Noun { word, lines: vec![*line] }),
            }
        }
    }
    nouns
}

fn nouns_of_rules() -> impl Iterator<Item = &'static str> {
    RULES.iter().flat_map(|rule| rule.of.iter().chain(rule.per)).chain(TEXTS).copied()
}

fn trust(sheet: &Sheet, noun: &Noun, position: usize) -> Trust {
    let word = noun.word;
    let mut names = sheet.lines.iter().filter_map(|line| line.name.as_deref());
    Trust {
        is_common: nouns_of_rules().any(|common| common == word)
            || OTHER_COMMON_NOUNS.contains(&word),
        names_a_line: names.any(|name| singular(name) == word),
        uses: noun.lines.len(),
        position: Reverse(position),
    }
}

/// Quotes both nouns in the singular or the plural, whichever the line uses.
fn warning(line: &str, misspelt: &str, meant: &str) -> String {
    let in_plural = plural(misspelt);
    let uses_plural = line.split(|c: char| !c.is_alphanumeric()).any(|word| word == in_plural);
    let (typed, meant) = if uses_plural {
        (in_plural, plural(meant))
    } else {
        (misspelt.to_string(), meant.to_string())
    };
    format!("“{typed}” is counted as something of its own: did you mean “{meant}”?")
}

/// Whether two words differ only by a swap of adjacent letters.
fn is_transposition(a: &str, b: &str) -> bool {
    let a: Vec<char> = a.chars().collect();
    let b: Vec<char> = b.chars().collect();
    let common_prefix = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    match (&a[common_prefix..], &b[common_prefix..]) {
        ([a1, a2, a_rest @ ..], [b1, b2, b_rest @ ..]) => a1 == b2 && a2 == b1 && a_rest == b_rest,
        _ => false,
    }
}

/// Whether `word` is probably a typo for `meant`. Transposed letters always count. Otherwise the
/// first letters must match, with at most one edit for words of four to seven letters, or two edits
/// for longer words.
fn is_typo(word: &str, meant: &str) -> bool {
    if word == meant {
        return false;
    }
    if is_transposition(word, meant) {
        return true;
    }
    // “writer” is not a typo for “write”, nor “tier1” for “tier2”.
    let adds_r = |long: &str, short: &str| long.strip_suffix('r') == Some(short);
    let has_digit = |text: &str| text.contains(|c: char| c.is_ascii_digit());
    if adds_r(word, meant) || adds_r(meant, word) || has_digit(word) || has_digit(meant) {
        return false;
    }

    let a: Vec<char> = word.chars().collect();
    let b: Vec<char> = meant.chars().collect();
    let max_edits = match a.len().min(b.len()) {
        0..=3 => 0,
        4..=7 => 1,
        _ => 2,
    };
    a.first() == b.first()
        && a.len().abs_diff(b.len()) <= max_edits
        && edit_distance(&a, &b) <= max_edits
}

/// The least number of letters to add, leave out or change (Levenshtein distance).
fn edit_distance(a: &[char], b: &[char]) -> usize {
    // Entry j is the distance from the letters of `a` so far to the first j letters of `b`.
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, letter_a) in a.iter().enumerate() {
        let mut diagonal = i;
        row[0] = i + 1;
        for (j, letter_b) in b.iter().enumerate() {
            let distance = if letter_a == letter_b {
                diagonal
            } else {
                diagonal.min(row[j]).min(row[j + 1]) + 1
            };
            diagonal = std::mem::replace(&mut row[j + 1], distance);
        }
    }
    row[b.len()]
}
