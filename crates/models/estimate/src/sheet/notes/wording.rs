//! Takes the prose out of a calculation. It becomes spaces, so that all else keeps its place in the
//! line.

use super::stated::{is_among, words};
use crate::dim::singular;
use crate::line::{Names, is_figure};
use crate::notepad::Reference;
use crate::{call, shorthand, units};

/// With `=` for `~=`, for a `~` between two amounts, and for the bar between a calculation and its
/// result.
pub fn with_plain_signs(line: &str) -> String {
    let mut plain = String::new();
    for (at, letter) in line.char_indices() {
        let follows_amount = || {
            let before = plain.trim_end();
            let link = before.rsplit(['=', ':', '~']).next().unwrap_or_default();
            before.ends_with(|it: char| it.is_alphanumeric() || it == ')')
                && link.contains(char::is_numeric)
        };
        let is_equals = match letter {
            '~' => {
                line[at..].starts_with("~=") || (line[at..].starts_with("~ ") && follows_amount())
            }
            '|' => {
                is_figure(&line[at + 1..])
                    && line[..at]
                        .rsplit('|')
                        .next()
                        .is_some_and(|it| is_figure(it) && calculates(it))
            }
            _ => false,
        };
        plain.push(if is_equals { '=' } else { letter });
    }
    plain
}

pub fn calculates(text: &str) -> bool {
    ["*", "×", " x ", "+", " / ", "% of"]
        .iter()
        .any(|sign| text.trim_matches(['*', ' ']).contains(sign))
}

/// As in `× 365 × 3`, which goes on from the result before it.
pub fn lacks_first_operand(text: &str) -> bool {
    let lead = text.split(char::is_numeric).next().unwrap_or_default();
    lead.split_whitespace()
        .find(|it| !is_among(it, "and then"))
        .is_some_and(|it| is_among(it, "× x * + / ÷ times plus"))
}

/// Whether `text` counts something that `before` does not, as `reads` after `writes`.
pub fn has_other_noun(text: &str, before: &str) -> bool {
    words(text)
        .iter()
        .any(|word| singular(word) != *word && !is_unit(word) && !before.contains(word))
}

/// Splits `35 GB/s (280 Gbps)` or `115/s, or 350 at the peak` after the first amount.
pub fn split_aside(link: &str) -> (&str, &str) {
    let start = [" (", ", ", "; ", " or "].iter().filter_map(|sign| link.find(sign)).min();
    let goes_on = |at: usize| {
        link[at..].split_once(')').is_some_and(|(_, rest)| rest.contains(['*', '×', '/', '+']))
    };
    let is_amount = |text: &str| {
        is_figure(text) && !text.ends_with(['*', '×', '/', '+', 'x', '-']) && !calculates(text)
    };
    link.split_at(start.filter(|at| is_amount(&link[..*at]) && !goes_on(*at)).unwrap_or(link.len()))
}

/// The numbers in prose, each with the word after it.
pub fn amounts(text: &str) -> Vec<&str> {
    let begins_word = |at: &usize| {
        *at == 0
            || text[..*at].ends_with([' ', '(', '~', '×'])
            || text[..*at].rsplit([' ', '(']).next() == Some("x")
    };
    let starts =
        text.match_indices(|it: char| it.is_ascii_digit()).map(|it| it.0).filter(begins_word);
    let amount = |at: usize| {
        let after = text[at..]
            .trim_start_matches(|it: char| it.is_ascii_digit() || ".,%".contains(it))
            .trim_start();
        &text[at..text.len() - after.len() + first_word(after).len()]
    };
    starts.map(amount).collect()
}

/// Whether the first `B` means billions and the second bytes, as in `1B * 100B`.
pub fn multiplies_b_by_b(text: &str) -> bool {
    let has_b = |factor: &&str| {
        factor
            .trim()
            .strip_suffix('B')
            .is_some_and(|it| it.chars().all(|it| it.is_numeric() || it == '.'))
    };
    text.split(['*', '×', 'x']).filter(has_b).count() == 2
}

fn first_word(text: &str) -> &str {
    text.split(|letter: char| !letter.is_alphabetic() && letter != '_').next().unwrap_or_default()
}

fn is_unit(word: &str) -> bool {
    shorthand::unit(word).is_some()
}

/// Only the numbers, units, operators and names of lines.
pub fn bare(text: &str, names: &Names) -> String {
    let mut kept = String::new();
    while let Some(rest) = text.get(kept.len()..).filter(|rest| !rest.is_empty()) {
        let before = kept.trim_end();
        let word = first_word(rest);
        let follows_value = before.ends_with(|it: char| it.is_alphanumeric() || ")%".contains(it));
        let name =
            names.phrase(rest).map(|it| it.1).or(names.find_in_any_case(word).map(|_| word.len()));
        let name = name.or(Reference::at_start(rest).filter(|it| !it.0.is_sum()).map(|it| it.1));
        let name = name.filter(|bytes| *bytes > 0 && !follows_value);
        let token =
            &rest[..name.unwrap_or(word.len()).max(rest.chars().next().map_or(1, char::len_utf8))];
        let after = rest[token.len()..].trim_start();
        let next = first_word(after);
        let is_noun_next = next.len() > 1 && next != "per" && !is_unit(next);
        let dropped = match token {
            _ if name.is_some() => 0,
            "'" | "’" if before.is_empty() => token.len(),
            "`" | "\\" | "_" | "\"" => 1,
            "*" if rest.starts_with("**")
                && !(follows_value && rest[2..].starts_with(char::is_numeric)) =>
            {
                2
            }
            "*" if !follows_value || after.is_empty() => 1,
            "(" if follows_value
                && call::named(before.rsplit(' ').next().unwrap_or_default()).is_none() =>
            {
                rest.find(')')
                    .filter(|end| rest[..*end].contains(char::is_alphabetic))
                    .map_or(0, |end| end + 1)
            }
            "-" | "–" | "—" | "," | "." | ";" | "for" | "or"
                if follows_value && begins_remark(token, after, names) =>
            {
                rest.len()
            }
            "/" | "per" if is_noun_next && !rest.starts_with("/ ") => token.len(),
            _ if word.is_empty() || has_meaning(word, before, after) => 0,
            _ => word.len(),
        };
        kept += &match token {
            _ if dropped > 0 => " ".repeat(dropped),
            "B" if is_noun_next || multiplies_b_by_b(rest) => "G".into(),
            "m" | "mil" => "M  "[..token.len()].into(),
            _ => token.into(),
        };
    }
    kept
}

fn begins_remark(sign: &str, after: &str, names: &Names) -> bool {
    let is_operand = is_figure(after) || after.starts_with('(') || names.phrase(after).is_some();
    let is_operand = is_operand
        || (!after.is_empty() && names.find(first_word(after)).is_some() && !after.contains(' '));
    (["for", "or"].contains(&sign) || !is_operand)
        && !after.contains(['×', '+'])
        && !after.contains(" * ")
}

fn has_meaning(word: &str, before: &str, after: &str) -> bool {
    let is_scale = |word| units::scale(word).is_some();
    let previous = before.rsplit(|letter: char| !letter.is_alphabetic()).next().unwrap_or_default();
    match word {
        "x" | "X" | "per" | "m" | "mil" => {
            !before.is_empty() && (word.starts_with('m') || !after.is_empty())
        }
        "e" | "E" | "to" => after.starts_with(|it: char| it.is_ascii_digit() || "+-".contains(it)),
        "of" => before.ends_with('%'),
        "a" | "an" | "each" | "every" => is_unit(first_word(after)),
        _ if call::named(word).is_some() && after.starts_with('(') => true,
        // An unknown operand has to stay, so that the calculation fails.
        _ if before.ends_with(['*', '×', '/', '+'])
            || (before.is_empty() && after.starts_with('*')) =>
        {
            true
        }
        _ => !before.is_empty() && (is_scale(word) || (is_unit(word) && !is_unit(previous))),
    }
}
