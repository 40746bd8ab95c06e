//! Finds names with values in properties, YAML, JSON, XML, environment variables, directives, CQL
//! and code.

use super::CodeLine;
use super::values::Name;
use explainer::own_data::{Span, Text, offset_in};
use std::collections::BTreeMap;

/// Longer names are not those of settings. The limit keeps the scan linear.
const MOST_NAME_BYTES: usize = 150;
const MOST_PARENTS: usize = 4;
/// What ends the settings in a line. After `synonyms`, kafka-configs.sh lists the values that are
/// overridden.
const LINE_ENDS: [&str; 6] = [" #", "\t#", " //", " /* ", " <!--", " synonyms={"];

/// One of the two configurations in a diff. In any other text, they are the same.
#[derive(Clone, Copy, PartialEq)]
pub enum Version {
    Before,
    After,
}

pub struct Entry {
    /// The keys of the nearest enclosing blocks, the outermost first.
    pub parents: Vec<String>,
    pub name: String,
    pub value: String,
    pub at: Span,
    pub begins_line: bool,
    /// As in `settings.put(…)`.
    pub is_call: bool,
    /// As `ACKS` in `${ACKS:all}`.
    pub is_placeholder: bool,
    /// Whether the value cannot be a variable: it is a number, is quoted, or ends a line of
    /// properties or YAML.
    pub is_literal: bool,
}

/// The lines of one version, with their numbers and without comments.
pub fn lines(text: &Text, version: Version) -> Vec<(u32, &str)> {
    let unwrapped: BTreeMap<_, _> =
        text.commands.iter().chain(&text.diff_lines).map(|(at, line)| (*at, &**line)).collect();
    let all = text
        .lines()
        .map(|line| (line.number, unwrapped.get(&line.number).copied().unwrap_or(line.text)));
    let is_diff = is_diff(text);
    let (own, other) = if version == Version::Before { ('-', '+') } else { ('+', '-') };
    let mut kept = Vec::new();
    let mut is_in_comment = false;
    for (number, line) in all.filter(|(_, line)| !(is_diff && line.starts_with(other))) {
        let line = line.strip_prefix(own).filter(|_| is_diff).unwrap_or(line);
        let begins_with =
            |signs: &[&str]| signs.iter().any(|sign| line.trim_start().starts_with(sign));
        is_in_comment |= begins_with(&["/*", "<!--"]);
        if is_in_comment || begins_with(&["#", "//", "-- ", ";", "!", "%% "]) {
            is_in_comment &= !line.contains("*/") && !line.contains("-->");
        } else if !line.trim().is_empty() {
            let end = LINE_ENDS.iter().filter_map(|sign| line.find(sign)).min();
            kept.push((number, line[..end.unwrap_or(line.len())].trim_end()));
        }
    }
    kept
}

/// A leading `-` alone may be a list in YAML, and `+-` is the border of a table.
pub fn is_diff(text: &Text) -> bool {
    !text.diff_lines.is_empty()
        || text.lines().any(|line| line.text.starts_with('+') && !line.text.starts_with("+-"))
}

/// The words of a line that could be names of settings.
pub fn names_in(line: &str) -> impl Iterator<Item = &str> {
    let words = line.split(|it: char| !it.is_ascii_alphanumeric() && !"._-".contains(it));
    // A final hyphen belongs to an arrow, as in `ACKS_CONFIG->"all"`, and a row of dots leads to a
    // value.
    words
        .map(|it| it.split("....").next().unwrap_or(it).trim_end_matches('-'))
        .filter(|it| it.contains(char::is_alphabetic) && it.len() <= MOST_NAME_BYTES)
}

pub fn scan(text: &Text, lines: &[CodeLine], mut visit: impl FnMut(Entry)) {
    let mut blocks: Vec<(usize, &str)> = Vec::new();
    for (index, (number, line)) in lines.iter().copied().enumerate() {
        let indent = line.len() - line.trim_start().len();
        blocks.truncate(blocks.partition_point(|(outer, _)| *outer < indent));
        let mut previous = "";
        for word in names_in(line) {
            let before = &line[..offset_in(line, word).unwrap_or(0)];
            let rest = &line[before.len() + word.len()..];
            let is_directive = word.starts_with("--")
                || ["", "set", "env"].iter().any(|it| previous.eq_ignore_ascii_case(it))
                || before.trim_end().ends_with(['>', '{', ';']);
            let word_alone = word.trim_start_matches("-D").trim_matches(['-', '.']);
            let name = Name {
                word: word_alone,
                before,
                rest,
                following: &lines[index + 1..],
                is_directive,
            };
            if let Some(value) = name.value() {
                let begins_line = previous.is_empty();
                let is_literal = value.starts_with(|it: char| it.is_ascii_digit())
                    || (begins_line && line.ends_with(&value))
                    || name.is_quoted_value(&value);
                visit(Entry {
                    parents: blocks
                        .iter()
                        .rev()
                        .take(MOST_PARENTS)
                        .rev()
                        .map(|(_, key)| key.to_string())
                        .collect(),
                    name: name.word.into(),
                    at: Span {
                        line: number,
                        ..text.line(number).map(|it| it.span(name.word)).unwrap_or_default()
                    },
                    begins_line,
                    is_call: name.is_call(),
                    is_placeholder: name.is_placeholder(),
                    is_literal,
                    value,
                });
            }
            previous = word;
        }
        if line.ends_with([':', '{']) {
            blocks.push((indent, previous));
        }
    }
}
