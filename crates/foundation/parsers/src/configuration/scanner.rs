//! Finds names with values in properties, YAML, JSON, XML, environment variables, directives, CQL
//! and code: `acks=all`, `acks: all`, `props.put("acks", "all")`.
//!
//! It does not decide which of these formats a text has. It takes each word as a possible name, and
//! asks `values` whether a value follows.

use super::CodeLine;
use super::values::NameInContext;
use explainer::own_data::{Span, Text, offset_in};
use std::collections::BTreeMap;

/// No setting has a longer name. The limit keeps the scan linear.
const MOST_NAME_BYTES: usize = 150;
const MOST_PARENTS: usize = 4;
const LINE_COMMENT_STARTS: [&str; 6] = ["#", "//", "-- ", ";", "!", "%% "];
const BLOCK_COMMENT_STARTS: [&str; 2] = ["/*", "<!--"];
/// The rest of a line after one of these is ignored. Most begin a comment. After `synonyms`,
/// kafka-configs.sh lists the values that are overridden.
const IGNORED_TAILS: [&str; 6] = [" #", "\t#", " //", " /* ", " <!--", " synonyms={"];

/// One of the two configurations in a diff. In any other text, they are the same.
#[derive(Clone, Copy, PartialEq)]
pub enum Version {
    Before,
    After,
}

/// A name with a value, which may or may not be a known setting.
pub struct Entry {
    /// The keys of the nearest enclosing blocks, the outermost first.
    pub parents: Vec<String>,
    pub name: String,
    pub value: String,
    /// Where the name is.
    pub at: Span,
    /// Whether the name is the first word of its line.
    pub begins_line: bool,
    /// Whether the name belongs to a method or program, as in `settings.put(…)`.
    pub is_call: bool,
    /// Whether the name names a placeholder, as `ACKS` does in `${ACKS:all}`.
    pub is_placeholder: bool,
    /// Whether the value cannot be a variable: it is a number, is quoted, or ends a line of
    /// properties or YAML.
    pub is_literal: bool,
}

/// The lines of one version, without comments and blank lines.
pub fn lines(text: &Text, version: Version) -> Vec<CodeLine<'_>> {
    // `text` lacks commands and the signs of a diff, but here they matter.
    let removed = text.commands.iter().chain(&text.diff_lines);
    let originals: BTreeMap<u32, &str> =
        removed.map(|(number, line)| (*number, line.as_str())).collect();
    let is_diff = is_diff(text);

    let mut code_lines = Vec::new();
    let mut is_in_block_comment = false;
    for pasted in text.lines() {
        let mut line = originals.get(&pasted.number).copied().unwrap_or(pasted.text);
        if is_diff {
            let Some(in_version) = line_in_version(line, version) else { continue };
            line = in_version;
        }

        is_in_block_comment |= begins_with_any(line, &BLOCK_COMMENT_STARTS);
        if is_in_block_comment {
            let ends_comment = line.contains("*/") || line.contains("-->");
            is_in_block_comment = !ends_comment;
        } else if !begins_with_any(line, &LINE_COMMENT_STARTS) && !line.trim().is_empty() {
            let tail_start = IGNORED_TAILS.iter().filter_map(|tail| line.find(tail)).min();
            let code = &line[..tail_start.unwrap_or(line.len())];
            code_lines.push((pasted.number, code.trim_end()));
        }
    }
    code_lines
}

/// A line of a diff without its sign, or `None` if it belongs to the other version.
fn line_in_version(line: &str, version: Version) -> Option<&str> {
    let (sign, opposite_sign) = match version {
        Version::Before => ('-', '+'),
        Version::After => ('+', '-'),
    };
    if line.starts_with(opposite_sign) {
        return None;
    }
    Some(line.strip_prefix(sign).unwrap_or(line))
}

fn begins_with_any(line: &str, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| line.trim_start().starts_with(prefix))
}

/// Whether a text is a diff. A leading `-` proves nothing, because it may be a list in YAML, and
/// `+-` is the border of a table.
pub fn is_diff(text: &Text) -> bool {
    !text.diff_lines.is_empty()
        || text.lines().any(|line| line.text.starts_with('+') && !line.text.starts_with("+-"))
}

/// The words of a line that could be names of settings.
pub fn names_in(line: &str) -> impl Iterator<Item = &str> {
    let ends_word = |letter: char| !letter.is_ascii_alphanumeric() && !"._-".contains(letter);
    let words = line.split(ends_word).map(|word| {
        // A row of dots leads to a value, as in `poolName....orders`.
        let before_dots = word.split("....").next().unwrap_or(word);
        // A final hyphen belongs to an arrow, as in `ACKS_CONFIG->"all"`.
        before_dots.trim_end_matches('-')
    });
    words.filter(|word| word.contains(char::is_alphabetic) && word.len() <= MOST_NAME_BYTES)
}

/// A line such as `kafka:` or `consumer {`, to which the more deeply indented lines below belong.
struct Block<'a> {
    indent: usize,
    key: &'a str,
}

/// Calls `visit` for each name that has a value.
pub fn scan(text: &Text, lines: &[CodeLine], mut visit: impl FnMut(Entry)) {
    let mut open_blocks: Vec<Block> = Vec::new();
    for (index, &(number, line)) in lines.iter().enumerate() {
        let indent = line.len() - line.trim_start().len();
        let still_open = open_blocks.partition_point(|block| block.indent < indent);
        open_blocks.truncate(still_open);
        let parents = &open_blocks[open_blocks.len().saturating_sub(MOST_PARENTS)..];

        let mut previous_word = "";
        for word in names_in(line) {
            let name = in_context(word, previous_word, line, &lines[index + 1..]);
            let begins_line = previous_word.is_empty();
            previous_word = word;
            let Some(value) = name.value() else { continue };

            let is_literal = value.starts_with(|letter: char| letter.is_ascii_digit())
                || (begins_line && line.ends_with(&value))
                || name.is_quoted_value(&value);
            let name_span = text.line(number).map(|pasted| pasted.span(name.word));
            visit(Entry {
                parents: parents.iter().map(|block| block.key.to_string()).collect(),
                name: name.word.into(),
                value,
                at: Span { line: number, ..name_span.unwrap_or_default() },
                begins_line,
                is_call: name.is_call(),
                is_placeholder: name.is_placeholder(),
                is_literal,
            });
        }

        if line.ends_with([':', '{']) {
            open_blocks.push(Block { indent, key: previous_word });
        }
    }
}

/// Gathers the text around `word`, which is a slice of `line`.
fn in_context<'a>(
    word: &'a str,
    previous_word: &str,
    line: &'a str,
    next_lines: &'a [CodeLine<'a>],
) -> NameInContext<'a> {
    let before = &line[..offset_in(line, word).unwrap_or(0)];
    let after = &line[before.len() + word.len()..];

    let is_option = word.starts_with("--");
    let begins_statement = previous_word.is_empty() || before.trim_end().ends_with(['>', '{', ';']);
    let follows_keyword =
        previous_word.eq_ignore_ascii_case("set") || previous_word.eq_ignore_ascii_case("env");
    let is_directive = is_option || begins_statement || follows_keyword;

    // Java takes a setting as `-Dname=value`.
    let word = word.trim_start_matches("-D").trim_matches(['-', '.']);
    NameInContext { word, before, after, next_lines, is_directive }
}
