//! Splits an input line into name, calculation and result. Accepts forms such as
//! `peak = 2 × 3,500 = 7,000`, `- Daily active users: 10 M # a comment`, and table rows.

use super::units;
use sim::spelling::Lowercase;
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
        Some(kept) if end + 1 < text.len() => {
            let why = "# The rest was left out: the text is too long to be a sheet";
            Cow::Owned(format!("{}\n{why}", kept.trim_end()))
        }
        _ => Cow::Borrowed(text),
    }
}

/// The byte offset at which a line's comment begins: at `#`, or at `//` after a space.
pub fn remark_at(line: &str) -> usize {
    let slashes =
        |(at, _): &(usize, &str)| line[..*at].chars().next_back().is_none_or(char::is_whitespace);
    let slashes = line.match_indices("//").find(slashes).map_or(line.len(), |(at, _)| at);
    line.find('#').unwrap_or(line.len()).min(slashes)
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
fn trimmed(line: &str, range: Range<usize>) -> Range<usize> {
    let text = line.get(range.clone()).unwrap_or_default();
    let from = range.start + text.len() - text.trim_start_matches(is_gap).len();
    from..(from + text.trim_matches(is_gap).len())
}

/// If a line begins with a bullet (`-`, `•`), a number (`1.`, `2)`) or a checkbox (`[x]`), finds
/// where the text after it begins.
pub fn after_bullet(line: &str, from: usize) -> usize {
    let rest = line.get(from..).unwrap_or_default();
    let word = rest.split(char::is_whitespace).next().unwrap_or_default();
    let number =
        word.trim_start_matches(['(', '[']).strip_suffix(['.', ')', ']']).unwrap_or_default();
    let numbered =
        (1..=3).contains(&number.len()) && number.bytes().all(|byte| byte.is_ascii_digit());
    let bullet = [
        "-", "*", "+", "•", "·", "◦", "▪", "‣", "–", "—", ">", "[", "[]", "[x]", "[X]", "]", "☐",
        "☑",
    ]
    .contains(&word);
    let is_operand = rest[word.len()..]
        .trim_start()
        .strip_prefix(['*', '×', '/', '+', '-', 'x', '@'])
        .is_some_and(|next| {
            next.starts_with(' ') && is_figure(next.trim_start_matches([' ', '(', '-']))
        });
    if ((numbered && !is_operand) || bullet) && word.len() < rest.len() {
        return after_bullet(line, trimmed(line, from + word.len()..line.len()).start);
    }
    // Signs such as `•` are always bullets, even without a space after them.
    let sign = rest.chars().next().filter(|sign| "•◦▪‣☐☑".contains(*sign));
    sign.map_or(from, |sign| {
        after_bullet(line, trimmed(line, from + sign.len_utf8()..line.len()).start)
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
        if let Some(sign) = sign.filter(|_| found.last().is_none_or(|(_, end)| *end <= at)) {
            found.push((at, at + sign.len()));
        }
    }
    found
}

/// Finds the colon between a name and its calculation. Ignores the colons in `100:1`,
/// `read:write ratio` and URLs.
pub fn colon(text: &str) -> Option<usize> {
    let stands = |(at, _): &(usize, &str)| {
        let before = text[..*at].chars().next_back();
        let after = text[at + 1..].chars().next();
        let figure = |letter: char| letter.is_ascii_digit() || "~$€*".contains(letter);
        after.is_none_or(|after| {
            after.is_whitespace() || (figure(after) && !before.is_some_and(|b| b.is_ascii_digit()))
        })
    };
    text.match_indices(':').find(stands).map(|(at, _)| at)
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
    let digits =
        text.trim_start_matches(|letter: char| letter.is_ascii_digit() || ",. ".contains(letter));
    let amount = digits.len() < text.len() && digits.chars().all(char::is_alphabetic);
    amount && is_figure(result) && !result.contains(['*', '×', '÷', '^', '+'])
}

/// Finds the name, the calculation and the result in a line.
pub fn parts(line: &str) -> Parts {
    let all = trimmed(line, 0..remark_at(line));
    let text = line.get(all.clone()).unwrap_or_default();
    if text.is_empty() || crate::notepad::is_rule(text) {
        return Parts { calculation: all.end..all.end, ..Parts::default() };
    }
    let from = after_bullet(line, all.start).min(all.end);
    let text = line.get(from..all.end).unwrap_or_default();
    let mut signs = equals(text);
    if signs.len() > 1 || is_figure(text) || is_calculation(text, "") || text.contains(['+', '/']) {
        signs.pop_if(|(at, _)| is_question(&text[*at..]));
    }
    let mut found = match signs.first() {
        Some(first) => with_equals(text, *first, &signs),
        None => with_colon(text)
            .or_else(|| cells(text))
            .unwrap_or(Parts { calculation: 0..text.len(), ..Parts::default() }),
    };
    let moved = |range: Range<usize>| range.start + from..range.end + from;
    found.name = found.name.map(|name| without_markup(line, moved(name)));
    found.calculation = without_markup(line, moved(found.calculation));
    found.result = found
        .result
        .map(|result| without_markup(line, moved(result)))
        .filter(|result| !result.is_empty());
    found
}

fn with_equals(text: &str, first: (usize, usize), signs: &[(usize, usize)]) -> Parts {
    let before = &text[..first.0];
    // Collect the segment after each separator such as `=`, skipping empty segments as in `a == 5`.
    let ends = signs.iter().skip(1).map(|sign| sign.0).chain([text.len()]);
    let mut behind = signs.iter().map(|sign| sign.1).zip(ends).map(|(from, to)| from..to);
    let mut filled = behind.by_ref().filter(|part| !text[part.clone()].trim().is_empty());
    let next = filled.next();
    let last = filled.last();
    let next = next.unwrap_or(text.len()..text.len());
    let last_of = |last: Option<Range<usize>>| last.or(Some(next.clone()));
    if let Some(at) = colon(before) {
        let between = &before[at + 1..];
        if is_calculation(between, "") {
            return Parts {
                name: Some(0..at),
                calculation: at + 1..first.0,
                result: last_of(last),
            };
        }
        if !between.trim().is_empty() {
            return Parts { name: Some(at + 1..first.0), calculation: next, result: last };
        }
        return Parts { name: Some(0..at), calculation: next, result: last };
    }
    if is_calculation(before, &text[next.clone()]) {
        return Parts { name: None, calculation: 0..first.0, result: last_of(last) };
    }
    Parts { name: Some(0..first.0), calculation: next, result: last }
}

/// Splits a line such as `dau: 10 M` at its colon. If nothing follows the colon, the line is a
/// heading.
fn with_colon(text: &str) -> Option<Parts> {
    let at = colon(text)?;
    let empty = text[at + 1..].trim_matches(['*', ' ', '`']).is_empty();
    let name = (!empty).then_some(0..at);
    Some(Parts { name, calculation: if empty { at..at } else { at + 1..text.len() }, result: None })
}

/// Finds the name and the calculation in a line that is a row of a table. Bars, tabs or several
/// spaces separate the cells.
fn cells(text: &str) -> Option<Parts> {
    let between = ["|", "\t", "  "].into_iter().find(|sign| text.contains(sign))?;
    let mut from = 0;
    let mut all = text.split(between).map(|cell| {
        let place = trimmed(text, from..from + cell.len());
        from += cell.len() + between.len();
        place
    });
    let mut filled = all.by_ref().filter(|cell| !cell.is_empty());
    let name = filled.next()?;
    let amount = filled.next();
    let named =
        text[name.clone()].starts_with(|letter: char| letter.is_alphabetic() || letter == '*');
    let operator = ["x", "X", "per", "in", "of", "to", "as"];
    let joined = text[name.clone()]
        .split_whitespace()
        .next_back()
        .is_some_and(|word| operator.contains(&word));
    let calculates = between == "  "
        && (text[name.clone()].contains(['+', '-', '−', '/', '÷', '×', '^', '('])
            || text[name.clone()].ends_with(" *"));
    // In a table, the unit of an amount may have a cell of its own.
    let is_unit = |cell: &Range<usize>| {
        let word = text[cell.clone()].split('/').next().unwrap_or_default();
        units::unit(word).is_some() || units::scale(word).is_some()
    };
    let amount = amount.map(|amount| match filled.next().filter(is_unit) {
        Some(unit) if !text[amount.clone()].contains(char::is_alphabetic) => amount.start..unit.end,
        _ => amount,
    });
    let is_value = |cell: &str| {
        is_figure(cell)
            || (between == "|" && [" * ", " × ", " / ", " + "].iter().any(|it| cell.contains(it)))
    };
    match amount.filter(|amount| is_value(&text[amount.clone()])) {
        Some(amount) if named && !joined && !calculates => {
            Some(Parts { name: Some(name), calculation: amount, result: None })
        }
        // The header row of a table has no figures, so there is nothing to calculate.
        None if between == "|" && !text.contains(|letter: char| letter.is_ascii_digit()) => {
            Some(Parts::default())
        }
        _ => None,
    }
}

/// Narrows a byte range of `line` to exclude Markdown bold or code markers, and a trailing comma or
/// full stop.
fn without_markup(line: &str, range: Range<usize>) -> Range<usize> {
    let range = trimmed(line, range);
    let text = line.get(range.clone()).unwrap_or_default();
    let marked = (line.contains("**") && line.matches("**").count().is_multiple_of(2))
        || line.matches('`').count() > 1;
    let signs = |letter: char| marked && (letter == '*' || letter == '`');
    let start = text.trim_start_matches(signs);
    let from = range.start + text.len() - start.len();
    let mut end = start.trim_end_matches(signs).trim_end();
    if let Some(short) =
        end.strip_suffix([',', ';', '.']).filter(|short| !short.ends_with(['.', ',', ';']))
    {
        end = short;
    }
    trimmed(line, from..from + end.len())
}

/// Joins the words of a name: `Daily active users` becomes `Daily_active_users`.
pub fn joined_name(typed: &str) -> String {
    let is_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    if typed.chars().all(is_word) {
        return typed.to_string();
    }
    let words = typed.split(|letter| !is_word(letter)).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("_")
}

/// The names of a sheet's lines.
#[derive(Clone, Debug, Default)]
pub struct Names {
    /// All names in alphabetical order, each with the index of the first line that has this name.
    lines: Vec<(String, usize)>,
    /// Each name in lower case, together with the name as it was written. If several names differ
    /// only in case, the first one is kept.
    small: Vec<(String, String)>,
    /// Multi-word names as (lower-case words, name joined with underscores), sorted by descending
    /// word count.
    phrases: Vec<(Vec<String>, String)>,
}

impl Names {
    /// Collects the names of a sheet's lines as they were typed, each with the index of its line.
    pub fn new(typed: &[(&str, usize)]) -> Names {
        // `Daily active users (DAU)` also answers to both of its parts.
        let mut typed = typed.to_vec();
        for (name, line) in typed.clone() {
            let Some((long, short)) = name.strip_suffix(')').and_then(|it| it.split_once(" ("))
            else {
                continue;
            };
            let is_acronym = short.chars().all(|letter| letter.is_ascii_uppercase())
                && !units::is_reserved(short);
            for alias in [long, short].into_iter().take(1 + usize::from(is_acronym)) {
                let is_taken = |(other, at): &(&str, usize)| {
                    *at != line
                        && other.split(" (").next().is_some_and(|it| it.eq_ignore_ascii_case(alias))
                };
                if !typed.iter().any(is_taken) {
                    typed.push((alias, line));
                }
            }
        }
        let mut names = Names::default();
        typed.iter().for_each(|(name, line)| names.add(name, *line));
        names
    }

    pub(crate) fn add(&mut self, typed: &str, line: usize) {
        let name = joined_name(typed);
        let small = name.lowercase();
        if name != typed {
            let words: Vec<_> = small.split('_').map(String::from).collect();
            let place = self.phrases.partition_point(|(other, _)| other.len() >= words.len());
            self.phrases.insert(place, (words, name.clone()));
        }
        match self.small.binary_search_by(|(known, _)| known.cmp(&small)) {
            Ok(place) if name < self.small[place].1 => self.small[place].1.clone_from(&name),
            Ok(_) => {}
            Err(place) => self.small.insert(place, (small, name.clone())),
        }
        if let Err(place) = self.lines.binary_search_by(|(known, _)| known.cmp(&name)) {
            self.lines.insert(place, (name, line));
        }
    }

    /// The first line that has this name.
    pub fn find(&self, name: &str) -> Option<usize> {
        let place = self.lines.binary_search_by(|(known, _)| known.as_str().cmp(name)).ok()?;
        self.lines.get(place).map(|(_, line)| *line)
    }

    /// Finds the name of a line, ignoring upper and lower case.
    pub fn find_in_any_case(&self, name: &str) -> Option<&str> {
        let name = name.lowercase();
        let place = self.small.binary_search_by(|(known, _)| known.cmp(&name)).ok()?;
        self.small.get(place).map(|(_, name)| name.as_str())
    }

    /// The line with whose name a text begins, and the length of that name in bytes.
    pub fn at_start(&self, text: &str) -> Option<(usize, usize)> {
        let word = text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').next()?;
        let (name, length) = self.phrase(text).unwrap_or((word, word.len()));
        Some((self.find(name).or_else(|| self.find(self.find_in_any_case(name)?))?, length))
    }

    /// If `text` starts with a multi-word line name, returns that name and the length of the match
    /// in bytes.
    pub fn phrase(&self, text: &str) -> Option<(&str, usize)> {
        self.phrases
            .iter()
            .find_map(|(words, name)| Some((name.as_str(), begins_with(text, words)?)))
    }
}

/// If `text` starts with `words`, returns the length of the match in bytes.
fn begins_with(text: &str, words: &[String]) -> Option<usize> {
    let mut at = 0;
    let mut open = 0;
    for (i, word) in words.iter().enumerate() {
        if i > 0 {
            let rest = text.get(at..)?;
            // Punctuation can also join the words of a name, as in “Posts per user (peak)”,
            // “read-heavy” and “requests/day”. But in `reads / writes`, the slash is a division.
            let after_abbreviation = rest.strip_prefix(". ").unwrap_or(rest);
            let spaces =
                rest.len() - after_abbreviation.trim_start_matches([' ', '\u{a0}', '_', '(']).len();
            let gap = if spaces > 0 {
                spaces
            } else {
                rest.chars().next().filter(|sign| "-/.’'&:".contains(*sign))?.len_utf8()
            };
            open += rest.get(..gap)?.matches('(').count();
            at += gap;
        }
        let rest = text.get(at..)?;
        let end = rest.find(|letter: char| !letter.is_alphanumeric()).unwrap_or(rest.len());
        let typed = rest.get(..end)?;
        if typed.len() > 4 * word.len() || typed.lowercase() != *word {
            return None;
        }
        at += end;
    }
    for _ in 0..open {
        at += usize::from(text.get(at..)?.starts_with(')'));
    }
    (!text.get(at..)?.starts_with(|letter: char| letter.is_alphanumeric() || letter == '_'))
        .then_some(at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_of_a_line() {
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
