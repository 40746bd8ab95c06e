//! Splits an input line into name, calculation and result. Accepts forms such as
//! `peak = 2 × 3,500 = 7,000`, `- Daily active users: 10 M # a comment`, and table rows.

mod names;

use super::notepad::is_box_drawing;
use super::units;
pub use names::{Names, joined_name};
use std::borrow::Cow;
use std::ops::Range;

/// The byte ranges of the name, the calculation and the result within a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Parts {
    /// The name before “=”. The range is empty if the name is missing; `None` if the line needs no
    /// name.
    pub name: Option<Range<usize>>,
    pub calculation: Range<usize>,
    /// The result that the user wrote after a second `=`, such as the 6 in `a = 2 × 3 = 6`.
    pub result: Option<Range<usize>>,
}

impl Parts {
    /// Whether the line has nothing to calculate, because it is empty, a comment or a heading.
    pub fn is_blank(&self) -> bool {
        self.name.is_none() && self.calculation.is_empty()
    }
}

/// The last line of a `clipped` text. It is read as an error, because all results are incomplete.
pub const CUT_OFF: &str = "# The rest was left out: the text is too long to be a sheet";

/// Truncates oversized input and appends a notice, so that a large file pasted by mistake cannot
/// freeze the page.
pub fn clipped(text: &str, most_lines: usize, most_bytes: usize) -> Cow<'_, str> {
    let mut end = text.len().min(most_bytes);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    let end = text[..end].match_indices('\n').nth(most_lines - 1).map_or(end, |(at, _)| at);
    match text.get(..end) {
        // Dropping only a trailing newline does not count as truncation.
        Some(kept) if end + 1 < text.len() => Cow::Owned(format!("{}\n{CUT_OFF}", kept.trim_end())),
        _ => Cow::Borrowed(text),
    }
}

/// The byte offset at which a line's comment begins: at `#`, at `//` after a space, or at its tag.
pub fn remark_at(line: &str) -> usize {
    let (line, _) = crate::notepad::split_tag(line);
    let follows_space =
        |at: &usize| line[..*at].chars().next_back().is_none_or(char::is_whitespace);
    let slashes = line.match_indices("//").map(|(at, _)| at).find(follows_space);
    let hash = line.find('#');
    hash.unwrap_or(line.len()).min(slashes.unwrap_or(line.len()))
}

/// Strips the trailing comment from a line.
pub fn without_remark(line: &str) -> &str {
    line.get(..remark_at(line)).unwrap_or(line)
}

/// Whether a character is whitespace, or one of the invisible characters often found in pasted
/// text.
fn is_gap(letter: char) -> bool {
    letter.is_whitespace() || ['\u{feff}', '\u{200b}', '\u{200e}'].contains(&letter)
}

/// Narrows a byte range of `line` to exclude leading and trailing whitespace.
fn trim_range(line: &str, range: Range<usize>) -> Range<usize> {
    let text = line.get(range.clone()).unwrap_or_default();
    let from = range.start + text.len() - text.trim_start_matches(is_gap).len();
    from..(from + text.trim_matches(is_gap).len())
}

/// If a line begins with a bullet (`-`, `•`), a number (`1.`, `2)`) or a checkbox (`[x]`), finds
/// where the text after it begins.
pub fn after_bullet(line: &str, from: usize) -> usize {
    const BULLETS: [&str; 18] = [
        "-", "*", "+", "•", "·", "◦", "▪", "‣", "–", "—", ">", "[", "[]", "[x]", "[X]", "]", "☐",
        "☑",
    ];
    // A bullet may be followed by another one, as in `- [x]`.
    let skip =
        |length: usize| after_bullet(line, trim_range(line, from + length..line.len()).start);

    let rest = line.get(from..).unwrap_or_default();
    let word = rest.split(char::is_whitespace).next().unwrap_or_default();
    let after_word = &rest[word.len()..];
    // In `2. × 3`, the number is an operand.
    let is_numbered = is_list_number(word) && !begins_with_operation(after_word);
    if (is_numbered || BULLETS.contains(&word)) && !after_word.is_empty() {
        return skip(word.len());
    }

    // Signs such as `•` and the branches of a tree are bullets, even without a space after them.
    match rest.chars().next() {
        Some(sign) if "•◦▪‣☐☑".contains(sign) => skip(sign.len_utf8()),
        Some(sign) if is_box_drawing(sign) => {
            skip(rest.len() - rest.trim_start_matches(is_box_drawing).len())
        }
        _ => from,
    }
}

/// Whether a word is like `1.`, `2)` or `[3]`.
fn is_list_number(word: &str) -> bool {
    let Some(number) = word.trim_start_matches(['(', '[']).strip_suffix(['.', ')', ']']) else {
        return false;
    };
    (1..=3).contains(&number.len()) && number.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a text begins with an operator, a space and a number.
fn begins_with_operation(text: &str) -> bool {
    let operand = text.trim_start().strip_prefix(['*', '×', '/', '+', '-', 'x', '@']);
    operand.is_some_and(|operand| {
        operand.starts_with(' ') && is_figure(operand.trim_start_matches([' ', '(', '-']))
    })
}

/// The separators accepted between a name, its calculation and the result.
const EQUALS: [&str; 7] = ["=>", "->", "=", "≈", "≅", "→", "⇒"];

/// Before a unit, these ask for a conversion, as `in` does.
pub const CONVERSION_SIGNS: [&str; 4] = ["->", "→", "=>", "= ?"];

/// Whether the text is an open question such as `=`, `= ?` or `-> GB`, and so gives no value.
fn is_question(text: &str) -> bool {
    let target = CONVERSION_SIGNS.iter().find_map(|sign| text.strip_prefix(sign));
    let is_unit = |target: &str| target.trim().split('/').all(|word| units::unit(word).is_some());
    text.trim_matches(['=', '?', ' ']).is_empty() || target.is_some_and(is_unit)
}

/// The start and end offsets of every separator such as `=` or `→` in `text`.
pub fn equals(text: &str) -> Vec<(usize, usize)> {
    let mut found: Vec<(usize, usize)> = Vec::new();
    for (at, _) in text.char_indices().filter(|(_, letter)| "=-≈≅→⇒".contains(*letter)) {
        let sign = EQUALS.iter().find(|sign| text[at..].starts_with(**sign));
        let overlaps_previous = found.last().is_some_and(|(_, end)| at < *end);
        if let Some(sign) = sign
            && !overlaps_previous
        {
            found.push((at, at + sign.len()));
        }
    }
    found
}

/// Finds the colon between a name and its calculation. Ignores the colons in `100:1`,
/// `read:write ratio` and URLs.
pub fn colon(text: &str) -> Option<usize> {
    text.match_indices(':').map(|(at, _)| at).find(|&at| {
        let Some(next) = text[at + 1..].chars().next() else { return true };
        let begins_number = next.is_ascii_digit() || "~$€*".contains(next);
        let follows_digit = text[..at].ends_with(|c: char| c.is_ascii_digit());
        next.is_whitespace() || (begins_number && !follows_digit)
    })
}

/// Whether a text begins with a number, perhaps after signs such as `~` or `$`.
pub fn is_figure(text: &str) -> bool {
    text.trim_start_matches([' ', '*', '~', '<', '$', '€', '.'])
        .starts_with(|letter: char| letter.is_ascii_digit())
}

/// Whether the text before `=` is a calculation rather than a name, as in `10 M × 20 = 200 M` or
/// `1 day = 86,400 s`.
fn is_calculation(text: &str, result: &str) -> bool {
    let text = text.trim_matches(['*', ' ', '`']);
    let divides = text.split('/').skip(1).any(is_figure);
    if text.contains(['*', '×', '÷', '^']) || divides {
        return true;
    }
    let after_number = text.trim_start_matches(|c: char| c.is_ascii_digit() || ",. ".contains(c));
    let is_amount =
        after_number.len() < text.len() && after_number.chars().all(char::is_alphabetic);
    is_amount && is_figure(result) && !result.contains(['*', '×', '÷', '^', '+'])
}

/// Finds the name, the calculation and the result in a line.
pub fn parts(line: &str) -> Parts {
    let content = trim_range(line, 0..remark_at(line));
    let text = line.get(content.clone()).unwrap_or_default();
    if text.is_empty() || crate::notepad::is_rule(text) {
        return Parts { calculation: content.end..content.end, ..Parts::default() };
    }
    let from = after_bullet(line, content.start).min(content.end);
    let text = line.get(from..content.end).unwrap_or_default();

    // After a calculation, a final `= ?` or `-> GB` asks for the result and separates nothing.
    let mut signs = equals(text);
    if signs.len() > 1 || is_figure(text) || is_calculation(text, "") || text.contains(['+', '/']) {
        signs.pop_if(|(at, _)| is_question(&text[*at..]));
    }
    let in_text = match signs.first() {
        Some(&(first_sign, _)) => with_equals(text, first_sign, &signs),
        None => with_colon(text)
            .or_else(|| table_row(text))
            .unwrap_or(Parts { calculation: 0..text.len(), ..Parts::default() }),
    };

    let in_line = |range: Range<usize>| without_markup(line, range.start + from..range.end + from);
    Parts {
        name: in_text.name.map(in_line),
        calculation: in_line(in_text.calculation),
        result: in_text.result.map(in_line).filter(|result| !result.is_empty()),
    }
}

/// Splits a text at `signs`, the spans of its separators. The first one begins at `first_sign`.
fn with_equals(text: &str, first_sign: usize, signs: &[(usize, usize)]) -> Parts {
    // Collect the segment after each separator such as `=`, skipping empty segments as in `a == 5`.
    let starts = signs.iter().map(|&(_, sign_end)| sign_end);
    let ends = signs.iter().skip(1).map(|&(sign_start, _)| sign_start).chain([text.len()]);
    let mut segments = starts
        .zip(ends)
        .map(|(start, end)| start..end)
        .filter(|segment| !text[segment.clone()].trim().is_empty());
    let second = segments.next().unwrap_or(text.len()..text.len());
    let last = segments.last();

    // The text before the first sign is a calculation or a name, perhaps after a label.
    let before = &text[..first_sign];
    let Some(colon) = colon(before) else {
        return if is_calculation(before, &text[second.clone()]) {
            Parts { name: None, calculation: 0..first_sign, result: last.or(Some(second)) }
        } else {
            Parts { name: Some(0..first_sign), calculation: second, result: last }
        };
    };
    let after_colon = colon + 1..first_sign;
    if is_calculation(&text[after_colon.clone()], "") {
        // `Total: 2 × 3 = 6`
        Parts { name: Some(0..colon), calculation: after_colon, result: last.or(Some(second)) }
    } else if text[after_colon.clone()].trim().is_empty() {
        // `a := 5`
        Parts { name: Some(0..colon), calculation: second, result: last }
    } else {
        // `Assumption: dau = 10M`
        Parts { name: Some(after_colon), calculation: second, result: last }
    }
}

/// Splits a line such as `dau: 10 M` at its colon. If nothing follows the colon, the line is a
/// heading.
fn with_colon(text: &str) -> Option<Parts> {
    let at = colon(text)?;
    let is_heading = text[at + 1..].trim_matches(['*', ' ', '`']).is_empty();
    if is_heading {
        return Some(Parts { name: None, calculation: at..at, result: None });
    }
    Some(Parts { name: Some(0..at), calculation: at + 1..text.len(), result: None })
}

/// Finds the name and the calculation in a line that is a row of a table. Bars, tabs or several
/// spaces separate the cells.
fn table_row(text: &str) -> Option<Parts> {
    let separator = ["|", "│", "\t", "  "].into_iter().find(|sign| text.contains(sign))?;
    let mut from = 0;
    let all_cells = text.split(separator).map(|cell| {
        let range = trim_range(text, from..from + cell.len());
        from += cell.len() + separator.len();
        range
    });
    let mut cells = all_cells.filter(|cell| !cell.is_empty());
    let name = cells.next()?;
    let mut amount = cells.next();

    // The unit of an amount may have a cell of its own.
    if let Some(amount) = &mut amount
        && let Some(next) = cells.next()
        && begins_with_unit(&text[next.clone()])
        && !text[amount.clone()].contains(char::is_alphabetic)
    {
        amount.end = next.end;
    }

    let is_markdown = ["|", "│"].contains(&separator);
    let is_value = |cell: &str| {
        let has_operator = [" * ", " × ", " / ", " + "].iter().any(|sign| cell.contains(sign));
        is_figure(cell) || (is_markdown && has_operator)
    };
    let Some(amount) = amount.filter(|amount| is_value(&text[amount.clone()])) else {
        // The header row of a table has no figures, so there is nothing to calculate.
        let is_header = is_markdown && !text.contains(|c: char| c.is_ascii_digit());
        return is_header.then(Parts::default);
    };
    if !is_row_name(&text[name.clone()], separator) {
        return None;
    }
    Some(Parts { name: Some(name), calculation: amount, result: None })
}

fn begins_with_unit(cell: &str) -> bool {
    let word = cell.split('/').next().unwrap_or_default();
    units::unit(word).is_some() || units::scale(word).is_some()
}

/// Whether a row's first cell is a name, and not the start of a widely spaced calculation.
fn is_row_name(cell: &str, separator: &str) -> bool {
    let begins_like_name = cell.starts_with(|c: char| c.is_alphabetic() || c == '*');
    let last_word = cell.split_whitespace().next_back();
    let ends_in_operator = matches!(last_word, Some("x" | "X" | "per" | "in" | "of" | "to" | "as"));
    let has_sign = cell.contains(['+', '-', '−', '/', '÷', '×', '^', '(']) || cell.ends_with(" *");
    let is_spaced_calculation = separator == "  " && has_sign;
    begins_like_name && !ends_in_operator && !is_spaced_calculation
}

/// Narrows a byte range of `line` to exclude Markdown bold or code markers, and a trailing comma or
/// full stop.
fn without_markup(line: &str, range: Range<usize>) -> Range<usize> {
    let range = trim_range(line, range);
    let text = line.get(range.clone()).unwrap_or_default();
    let has_bold = line.contains("**") && line.matches("**").count().is_multiple_of(2);
    let has_code = line.matches('`').count() > 1;
    let is_marker = |c: char| (has_bold || has_code) && (c == '*' || c == '`');

    let after_markers = text.trim_start_matches(is_marker);
    let from = range.start + text.len() - after_markers.len();
    let mut kept = after_markers.trim_end_matches(is_marker).trim_end();
    // Only a single mark is punctuation: `..` belongs to a range.
    if let Some(shorter) = kept.strip_suffix([',', ';', '.'])
        && !shorter.ends_with(['.', ',', ';'])
    {
        kept = shorter;
    }
    trim_range(line, from..from + kept.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_split_into_name_calculation_and_result() {
        // The name "-" stands for a line that needs none.
        for (line, name, calculation, result) in [
            ("a = 5 # b = 7", "a", "5", ""),
            ("dau: 10 M", "dau", "10 M", ""),
            ("dau:10M", "dau", "10M", ""),
            ("Daily active users = 10 M", "Daily active users", "10 M", ""),
            ("- dau = 10M", "dau", "10M", ""),
            ("  • dau: 10M,", "dau", "10M", ""),
            ("1. dau = 10M", "dau", "10M", ""),
            ("- [x] dau = 10M", "dau", "10M", ""),
            ("**DAU**: 10M", "DAU", "10M", ""),
            ("**DAU:** 10M", "DAU", "10M", ""),
            ("rps = 10 M * 20 / 86400 = 2300", "rps", "10 M * 20 / 86400", "2300"),
            ("a = 2 × 3 = 6 = ~5 // about", "a", "2 × 3", "~5"),
            ("Total: 2 × 3 = 6", "Total", "2 × 3", "6"),
            ("Assumption: dau = 10M", "dau", "10M", ""),
            ("10M * 20 = 200M", "-", "10M * 20", "200M"),
            ("dau / 86400 = 115", "-", "dau / 86400", "115"),
            ("1 day = 86,400 s", "-", "1 day", "86,400 s"),
            ("5 year storage = 100 TB", "5 year storage", "100 TB", ""),
            ("Read:write ratio = 100:1", "Read:write ratio", "100:1", ""),
            ("storage ≈ 5 TB", "storage", "5 TB", ""),
            ("a := 5", "a", "5", ""),
            ("\u{feff}> a = 5", "a", "5", ""),
            ("| DAU | 10 M | daily |", "DAU", "10 M", ""),
            ("DAU\t10,000", "DAU", "10,000", ""),
            ("Photo size\t2\tMB", "Photo size", "2\tMB", ""),
            ("| Photo size | 2 | MB |", "Photo size", "2 | MB", ""),
            ("DAU     10M", "DAU", "10M", ""),
            ("3 × 4", "-", "3 × 4", ""),
            ("= 5", "", "5", ""),
        ] {
            let found = parts(line);
            let of = |range: &Range<usize>| line.get(range.clone()).unwrap();
            assert_eq!(found.name.as_ref().map_or("-", of), name, "{line}");
            assert_eq!(of(&found.calculation), calculation, "{line}");
            assert_eq!(found.result.as_ref().map_or("", of), result, "{line}");
        }
        for line in [
            "",
            "  # note",
            "Assumptions:",
            "---",
            "|---|---|",
            "| Metric | Value |",
            "=====",
            "// note",
        ] {
            assert!(parts(line).is_blank(), "{line}: {:?}", parts(line));
        }
    }

    #[test]
    fn files_are_clipped() {
        let lines = "\n".repeat(1_000_000);
        assert!(clipped(&lines, 500, 10_000).starts_with("\n# The rest"));
        assert_eq!(clipped(&"é".repeat(600), 500, 1_001).lines().next().map(str::len), Some(1_000));
        assert_eq!(clipped("a\nb\n", 2, 4), "a\nb\n");
    }

    #[test]
    fn names_of_several_words_are_found() {
        let names = Names::new(&[
            ("Daily active users", 0),
            ("dau", 1),
            ("QPS (peak)", 2),
            ("reads/writes", 3),
        ]);
        assert_eq!(names.phrase("daily active users × 2"), Some(("Daily_active_users", 18)));
        assert_eq!(names.phrase("QPS (peak) × 2"), Some(("QPS_peak", 10)));
        assert_eq!(
            (names.phrase("daily active usersx"), names.phrase("reads / writes")),
            (None, None)
        );
        assert_eq!((names.find("Daily_active_users"), names.find("DAU")), (Some(0), None));
        assert_eq!(names.find_in_any_case("DAU"), Some("dau"));
    }
}
