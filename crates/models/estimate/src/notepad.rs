//! The grammar of whole sheets: layout (headings, tables, continued lines), labels, and references
//! such as `total`. The calculators of the capacity and latency topics share it, and
//! `docs/notepad.md` describes it.
//!
//! Lists of words are written as one string with spaces, and matched in any case (`is_among`).

mod accents;
mod role;

pub use accents::with_composed_accents;
pub use role::{COLUMN_TAG, LineRole, SKIP_TAG, is_struck_out, split_tag, with_tag};

pub use crate::evaluate::{Term, calculate};
pub use crate::line::{CUT_OFF, Names, is_figure};
use crate::line::{after_bullet, without_remark};
pub use crate::numeral::{fraction, without_group_marks};
pub use crate::shorthand::{is_among, number_word};
use crate::{shorthand, units};

/// What a line is, judged by its marks and its neighbours.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Layout {
    Blank,
    /// Also a table's header.
    Heading,
    /// A comment with `//`, a rule, a fence around code or LaTeX, or a line that is struck out.
    Decoration,
    /// A row of the table whose header has this index.
    Row(usize),
    /// It begins with an operator, whose first operand is the line above.
    Continuation,
    #[default]
    Plain,
}

/// The layout of each line.
pub fn layout(lines: &[&str]) -> Vec<Layout> {
    let mut layouts = Vec::new();
    // The header of the current table, which ends at the first line that is no row of it.
    let mut header: Option<usize> = None;
    let mut first_with_sign = 0;
    for (index, line) in lines.iter().enumerate() {
        let sign_of = |line| leading_operator(line).map(|(sign, _)| sign);
        if sign_of(line) != sign_of(lines[first_with_sign]) {
            first_with_sign = index;
        }
        let text = line.trim_start_matches('\u{feff}').trim();
        header = header.filter(|header| is_row_under(lines[*header], text) || is_rule(text));
        layouts.push(if text.is_empty() {
            Layout::Blank
        } else if text.starts_with('#') && !is_numbering_column(text) {
            Layout::Heading
        } else if is_rule(text)
            || text.starts_with("//")
            || text.starts_with("```")
            || text == "$$"
            || is_struck_out(text)
        {
            Layout::Decoration
        } else if let Some(header) = header {
            Layout::Row(header)
        } else if is_header(line, &lines[index + 1..]) {
            header = Some(index);
            Layout::Heading
        } else if text.starts_with('#') {
            Layout::Heading
        } else if continues(lines, first_with_sign, index) {
            Layout::Continuation
        } else {
            Layout::Plain
        });
    }
    layouts
}

/// Whether a line has the cell separator of a table's header. A comma also occurs in numbers and in
/// prose, so a row of a CSV file must have as many cells as its header.
fn is_row_under(header: &str, line: &str) -> bool {
    let separator = cell_separator(header);
    if !CSV_SEPARATORS.contains(&separator) {
        return line.contains(separator);
    }
    cell_separator(line) == separator && cells(line).len() == cells(header).len()
}

/// Whether the `#` with which a line begins may be the title of a column, and no remark.
fn is_numbering_column(text: &str) -> bool {
    matches!(cells(text)[..], ["#", _, _, ..])
}

/// Markdown underlines a header. Any other header has no amounts, and either a title that explains
/// the figure below it, or several titles with a cell below each.
fn is_header(line: &str, below: &[&str]) -> bool {
    const MEASURES: &str = "time latency duration took budget avg mean median p50 p90 p95 p99 \
                            before after size cost value";
    if line.contains('|') && below.first().is_some_and(|next| is_rule(next) && next.contains('|')) {
        return true;
    }
    let separator = cell_separator(line);
    let is_csv = CSV_SEPARATORS.contains(&separator);
    let is_prose = is_csv && (line.contains(", ") || line.contains("; "));
    if !line.trim().contains(separator) || line.contains(['=', ':']) || is_prose {
        return false;
    }
    let Some(row) = below.iter().take(2).find(|row| !is_rule(row)) else { return false };
    let is_amount = |word: &str| is_figure(word) && !word.ends_with(['%', 'h']);
    if cell_separator(row) != separator
        || line.split([' ', '\t', '|', '(', ',', ';']).any(is_amount)
    {
        return false;
    }

    let titles = cells(line);
    let row = cells(row);
    let is_grid = !is_csv
        && titles.len() == row.len()
        && titles.iter().filter(|title| !title.is_empty()).count() > 2;
    let explains = |title: &str| {
        column_unit(title).is_some() || is_count_column(title) || says(title, MEASURES)
    };
    titles.iter().zip(row).any(|(title, cell)| is_figure(cell) && (is_grid || explains(title)))
}

/// Whether a line is a horizontal rule, such as `---` or `|---|---|`.
pub(crate) fn is_rule(text: &str) -> bool {
    text.len() > 2
        && text.chars().all(|letter| "-=_*~`|:+ ".contains(letter) || is_box_drawing(letter))
}

pub fn is_box_drawing(letter: char) -> bool {
    ('─'..='╿').contains(&letter)
}

/// The operator with which a line begins, and the text after it.
fn leading_operator(line: &str) -> Option<(&str, &str)> {
    const OPERATORS: &str = "*|×|/|÷|+|-|−|x|times |plus |minus |divided by |in |to ";
    let text = without_remark(line).trim();
    OPERATORS.split('|').find_map(|sign| Some((sign, text.strip_prefix(sign)?.trim_start())))
}

/// Whether a line continues the calculation above it, as `× 30 days` does.
///
/// `*`, `+` and `-` may also be bullets.
/// They are operators below a value, if no item of their list has a label. `first` is the first line
/// of that list, in which all lines begin with the same sign.
fn continues(lines: &[&str], first: usize, index: usize) -> bool {
    /// The first items of a list decide for all.
    const MOST_ITEMS: usize = 12;
    let Some((sign, operand)) = leading_operator(lines[index]) else { return false };
    let is_operand = |text: &str| {
        let is_name = !text.contains(char::is_numeric)
            && lines[..index].iter().any(|line| line.starts_with(text));
        let is_number = is_figure(text.trim_start_matches('('));
        let is_bold_or_labelled = text.starts_with('*') || text.contains(": ");
        (is_number || is_name) && !is_bold_or_labelled
    };

    let is_sibling = |line: &&&str| leading_operator(line).is_some_and(|(other, _)| other == sign);
    let above = lines[..first].last().map_or("", |line| without_remark(line).trim());
    let has_value = above.contains(|c: char| c.is_numeric() || "=*×/+".contains(c))
        || words(above).any(|word| Reference::at_start(word).is_some());
    let is_below_value = has_value && !above.ends_with([':', '*']);

    match sign {
        "in " | "to " => {
            is_below_value && operand.rsplit('/').next().and_then(shorthand::unit).is_some()
        }
        "+" | "plus " => is_below_value,
        "*" | "-" => {
            let mut items = lines[first..]
                .iter()
                .take_while(is_sibling)
                .take(MOST_ITEMS)
                .filter_map(|line| leading_operator(line));
            let is_sentence = |item: &str| sign == "-" && says(item, "is are of each per a");
            is_below_value && items.all(|(_, item)| is_operand(item) && !is_sentence(item))
        }
        "x" => {
            // `x86` is a processor.
            is_below_value
                && is_operand(operand)
                && !operand.starts_with("86")
                && !operand.is_empty()
        }
        _ => first > 0 && is_operand(operand),
    }
}

/// The start of a line that only indents it: spaces, and the lines of a tree up to its branch.
pub fn margin(line: &str) -> &str {
    const BRANCHES: [&str; 9] = ["├", "└", "┌", "╰", "↳", "|-", "`-", "+-", "\\-"];
    let is_trunk = |letter: char| letter.is_whitespace() || "│|".contains(letter);
    for (at, letter) in line.char_indices() {
        if let Some(branch) = BRANCHES.iter().find(|branch| line[at..].starts_with(**branch)) {
            return &line[..at + branch.len()];
        }
        if !is_trunk(letter) {
            break;
        }
    }
    &line[..line.len() - line.trim_start().len()]
}

/// The width of a line's `margin`, in spaces.
pub fn indent(line: &str) -> usize {
    margin(line).chars().map(|letter| if letter == '\t' { 4 } else { 1 }).sum()
}

/// Whether a line says that the one above includes it, as “of which db 50 ms” does.
pub fn begins_as_part(line: &str) -> bool {
    let mut words = words(line);
    match words.next() {
        Some(first) if is_among(first, "of") => words.next() == Some("which"),
        first => first.is_some_and(|first| is_among(first, "including includes incl thereof")),
    }
}

/// A trimmed line without its bullet or list number.
pub fn without_bullet(text: &str) -> &str {
    text.get(after_bullet(text, 0)..).unwrap_or(text)
}

/// Between the cells of a table that is only aligned by spaces.
pub const GAP: &str = "  ";

/// A file with semicolons may have decimal commas, so the semicolon comes first.
const CSV_SEPARATORS: [&str; 2] = [";", ","];

/// A bar in Markdown or a drawn table, a tab in what is copied from a spreadsheet, the separator of
/// a CSV file, or else `GAP`. Signs before the first word do not count: they may draw a tree, or
/// indent the row.
pub fn cell_separator(row: &str) -> &'static str {
    let from_first_word = &row[row.find(char::is_alphanumeric).unwrap_or(0)..];
    let has = |sign: &&str| from_first_word.contains(sign);
    let is_aligned = from_first_word.trim_end().contains(GAP);
    let in_csv = if is_aligned { None } else { CSV_SEPARATORS.into_iter().find(has) };
    ["|", "│", "\t"].into_iter().find(has).or(in_csv).unwrap_or(GAP)
}

pub fn cells(row: &str) -> Vec<&str> {
    cells_between(row, cell_separator(row))
}

pub(crate) fn cells_between<'a>(row: &'a str, separator: &str) -> Vec<&'a str> {
    let inner = row.trim().strip_prefix(separator).unwrap_or(row);
    let cells = inner.split(separator).map(|cell| cell.trim().trim_matches([' ', '*', '`', '"']));
    cells.filter(|cell| separator != GAP || !cell.is_empty()).collect()
}

/// The unit in a column's header, such as `Size (GB)`. As the first word, `Min` means the minimum.
pub fn column_unit(header: &str) -> Option<&str> {
    let is_unit = |word: &&str| word.split('/').all(|part| shorthand::unit(part).is_some());
    if header.contains("per ") {
        return None;
    }
    let parts = header
        .split([' ', '(', ')', '[', ']', '_'])
        .skip_while(|word| word.eq_ignore_ascii_case("min"));
    parts.filter(is_unit).last()
}

/// Whether a column says how many there are of a row's item.
pub fn is_count_column(header: &str) -> bool {
    says_only(header, "count n qty quantity times calls round trips rtts hops queries")
        && words(header).next().is_some()
}

pub fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Whether a text has one of the words of a list.
pub fn says(text: &str, list: &str) -> bool {
    words(text).any(|word| is_among(word, list))
}

/// Whether every word of a text is in `list`, whose words are separated by spaces.
pub fn says_only(text: &str, list: &str) -> bool {
    words(text).all(|word| is_among(word, list))
}

/// Whether a result that the user wrote is the calculated one, apart from rounding.
pub fn agrees(stated: f64, calculated: f64) -> bool {
    const ROUNDING: f64 = 0.02;
    (stated - calculated).abs() <= ROUNDING * calculated
}

/// Splits `row size 2 KB` into its label and its value. `None` for a calculation or a sentence.
pub fn split_label<'a>(text: &'a str, names: &Names) -> Option<(&'a str, &'a str)> {
    let mut word_starts = text.match_indices(' ').map(|(at, _)| at + 1);
    let start = word_starts.find(|at| begins_value(&text[*at..], names))?;
    let label = text[..start].trim_end_matches([' ', '.', '-', '–', '—']);
    let label = [" is", " are"].iter().find_map(|verb| label.strip_suffix(verb)).unwrap_or(label);
    if is_label(label) { Some((label, &text[start..])) } else { None }
}

/// Whether a text begins with a number, a function call, or a name and an operator.
fn begins_value(text: &str, names: &Names) -> bool {
    const OPERATORS: [&str; 6] = [" * ", " × ", " x ", " / ", " + ", "*"];
    let text = text.trim_start_matches('(');
    let name_length = match names.at_start(text) {
        Some((_, length)) => Some(length),
        None => Reference::at_start(text).map(|(_, length)| length),
    };
    let is_operand = name_length
        .is_some_and(|length| OPERATORS.iter().any(|sign| text[length..].starts_with(sign)));
    let is_call = text.split_once('(').is_some_and(|(name, _)| crate::call::named(name).is_some());
    let is_number = is_figure(text) && !text.starts_with('*');
    is_number || is_operand || is_call
}

fn is_label(text: &str) -> bool {
    const MOST_WORDS: usize = 5;
    const NOT_IN_LABELS: &str = "we i it that this is are was has have so need needs makes means \
                                 gives about around roughly approx approximately say convert x \
                                 times plus minus by the if";
    let Some(last_word) = words(text).last() else { return false };

    let is_shaped_like_name = text.starts_with(char::is_alphabetic)
        && text.ends_with(|c: char| c.is_alphanumeric() || c == ')');
    let has_operator =
        text.contains(['*', '×', '^', '=', ',']) || text.contains(" / ") || text.contains(" - ");
    let is_sentence = words(text).count() > MOST_WORDS || says(text, NOT_IN_LABELS);
    let is_unfinished = !text.contains('_')
        && is_among(last_word, "of at for over in to per every across with and or line");
    let is_unit = text.len() > 1 && units::is_reserved(text);
    is_shaped_like_name && !has_operator && !is_sentence && !is_unfinished && !is_unit
}

/// A word that refers to other lines, unless a line has it as its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reference {
    Previous,
    Total,
    /// The sum since the last total.
    Subtotal,
    /// By its index.
    Line(usize),
}

impl Reference {
    /// The reference with which a text begins, and its length in bytes.
    pub fn at_start(text: &str) -> Option<(Reference, usize)> {
        let word = text.split(|letter: char| !letter.is_alphabetic() && letter != '_').next()?;
        let rest = text[word.len()..].trim_start();
        if is_among(word, "line") {
            let digits = rest.split(|letter: char| !letter.is_ascii_digit()).next()?;
            let index = digits.parse::<usize>().ok()?.checked_sub(1)?;
            return Some((Reference::Line(index), text.len() - rest.len() + digits.len()));
        }
        let reference = if is_among(word, "prev previous ans") {
            Reference::Previous
        } else if is_among(word, "total sum") {
            Reference::Total
        } else if is_among(word, "subtotal") {
            Reference::Subtotal
        } else {
            return None;
        };
        // `sum(…)` is a function, and `total2` a name.
        let goes_on =
            text[word.len()..].starts_with(|letter: char| letter == '(' || letter.is_numeric());
        if goes_on { None } else { Some((reference, word.len())) }
    }

    /// The sum that a label such as `Total size` or `frontend subtotal` names.
    pub fn in_label(label: &str) -> Option<Reference> {
        let ends = [words(label).next()?, words(label).last()?];
        ends.into_iter()
            .filter_map(Reference::at_start)
            .map(|(found, _)| found)
            .find(|found| found.is_sum())
    }

    pub fn is_sum(self) -> bool {
        matches!(self, Reference::Total | Reference::Subtotal)
    }
}

/// Such as “line 2”, “lines 1–4” or “lines 1, 3”, for ascending indices.
pub fn line_numbers(lines: &[usize]) -> String {
    match lines {
        [only] => format!("line {}", only + 1),
        [first, .., last] if first + lines.len() == last + 1 => {
            format!("lines {}–{}", first + 1, last + 1)
        }
        _ => {
            let numbers: Vec<String> = lines.iter().map(|line| (line + 1).to_string()).collect();
            format!("lines {}", numbers.join(", "))
        }
    }
}
