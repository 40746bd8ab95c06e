//! Recognises the form of a printed table from its first lines. There is one function for each
//! form, which returns `None` unless the lines have that form.
//!
//! A *rule* is a horizontal line such as `----+----`, and a *footer* a line such as `(2 rows)`. An
//! *index* is the column of row labels that pandas and R print on the left.

use super::{Grid, Stage, unquoted};
use crate::cells::aligned::{Cut, inside_frame, width, word_ends};
use crate::cells::{BARS, MOST_COLUMNS, between_gaps};
use crate::records::names;
use crate::records::printed::MOST_LINES_ABOVE;
use crate::records::printed::margin::{
    is_box_drawing, is_ellipsis, is_footer, is_remark, is_rule, row_count,
};
use crate::records::table::is_number_or_time;

/// Polars prints names, dashes and types above its rule.
const MOST_HEADER_LINES: usize = 3;

impl Grid {
    /// Recognises a table by the first lines of a text.
    pub fn of(lines: &[&str]) -> Option<Grid> {
        for (index, line) in lines.iter().enumerate().take(MOST_LINES_ABOVE) {
            // Lines above a table are skipped, so they must not be data themselves.
            if begins_with_digit(line) && !is_remark(line) {
                break;
            }
            let from_here = &lines[index..];
            let forms = [boxed, overlined, tibble, underlined, data_frame];
            if let Some(grid) = forms.iter().find_map(|form| form(from_here)) {
                return Some(grid);
            }
        }
        series(lines).or_else(|| unaligned(lines)).or_else(|| right_aligned(lines))
    }

    fn new(cut: Cut) -> Grid {
        Grid { cut, ..Grid::default() }
    }

    /// Completes a grid with its header, whose first line gives the names unless they are known.
    /// Returns `None` if none of them is a word, or if most rows have another number of cells.
    fn checked_with(mut self, header: &[&str], rows: &[&str]) -> Option<Grid> {
        self.header_lines = header.iter().map(|line| line.trim_ascii().into()).collect();
        if self.names.is_empty()
            && let Some(first) = header.first()
        {
            self.names = self.cells(first).into_iter().map(|name| unquoted(name).into()).collect();
        }

        let is_word =
            |name: &String| name.contains(char::is_alphabetic) && !is_number_or_time(name);
        let fitting_rows = rows.iter().filter(|row| self.cells(row).len() == self.names.len());
        let is_table = self.names.iter().any(is_word)
            && self.names.len() <= MOST_COLUMNS
            && fitting_rows.count() * 2 >= rows.len();
        is_table.then_some(self)
    }
}

fn begins_with_digit(line: &str) -> bool {
    line.trim_start_matches(['[', ' ']).starts_with(|first: char| first.is_ascii_digit())
}

fn is_whole_number(text: &str) -> bool {
    text.parse::<u64>().is_ok()
}

fn words_of(line: &str) -> Vec<String> {
    line.split_ascii_whitespace().map(String::from).collect()
}

/// The lines with data, up to the footer or Python's next prompt.
fn data_rows<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let above_footer =
        lines.iter().copied().take_while(|line| !is_footer(line) && !line.starts_with(">>> "));
    above_footer.filter(|line| !is_rule(line) && !is_remark(line) && !is_ellipsis(line)).collect()
}

/// A table in a box, from MySQL, DuckDB, Polars, Spark or ClickHouse.
fn boxed(lines: &[&str]) -> Option<Grid> {
    let (top, below_top) = lines.split_first()?;
    let has_corner = top.trim_start().starts_with(['+', '┌', '╭', '┏', '╒']);
    if !has_corner || inside_frame(below_top.first()?).is_none() {
        return None;
    }
    let grid = Grid::new(Cut::Frame);

    if !is_rule(top) {
        // ClickHouse writes the names into the top border: `┌─id─┬─ware─┐`.
        let names = top.trim().split('┬').map(|name| name.trim_matches(is_box_drawing).into());
        return Grid { names: names.collect(), ..grid }.checked_with(&[top], &data_rows(below_top));
    }

    let ends_section =
        |line: &&str| inside_frame(line).is_none() || line.trim_start().starts_with("|-");
    let (first_section, rest) = below_top.split_at(below_top.iter().position(ends_section)?);
    let does_box_go_on =
        rest.get(1).is_some_and(|line| inside_frame(line).is_some() || is_rule(line));
    if first_section.len() <= MOST_HEADER_LINES && does_box_go_on {
        // JavaScript's `console.table` numbers its rows.
        let has_index = first_section.iter().any(|line| line.contains("│ (index) │"));
        return Grid { has_index, ..grid }.checked_with(first_section, &data_rows(rest));
    }

    // The box has no header, so its first section is the rows.
    is_rule(rest.first()?).then_some(Grid { stage: Stage::Rows, ..grid })
}

/// A header above a rule, from psql, cqlsh, Markdown, sqlite, sqlcmd or SQL*Plus.
fn underlined(lines: &[&str]) -> Option<Grid> {
    let [header, rule, below @ ..] = lines else { return None };
    let is_underline = is_rule(rule.trim()) && rule.contains(['-', '─']);
    if !is_underline || is_rule(header) || header.starts_with(['#', '-']) {
        return None;
    }

    let rows = data_rows(below);
    let cut = if header.contains(BARS) {
        let is_framed = header.trim_start().starts_with(BARS) && !rule.starts_with('-');
        if is_framed { Cut::Frame } else { Cut::Bars }
    } else {
        cut_without_bars(header, rule, below, &rows)?
    };

    let is_psql = are_indented(&rows) && matches!(cut, Cut::Bars | Cut::OneColumn);
    let psql_width = is_psql.then(|| width(rule));
    Grid { psql_width, ..Grid::new(cut) }.checked_with(&[header], &rows)
}

/// psql puts a space before each row.
fn are_indented(rows: &[&str]) -> bool {
    rows.iter().all(|row| row.starts_with(' '))
}

/// Finds the columns below an underlined header without bars. `rows` are the lines of `below` that
/// have data.
fn cut_without_bars(header: &str, rule: &str, below: &[&str], rows: &[&str]) -> Option<Cut> {
    if !rule.chars().all(|letter| "-─ ".contains(letter)) {
        return None;
    }
    // Each name may have a rule of its own: `--  ----`.
    let gaps_in_rule = word_ends(rule);
    if !gaps_in_rule.is_empty() {
        return Some(Cut::At(gaps_in_rule));
    }

    // One rule may also underline several names at once, or the title of a text.
    let has_several_names = between_gaps(header).count() != 1 || header.contains([',', ';']);
    if has_several_names {
        return None;
    }
    let is_one_word = |line: &str| !line.trim().contains([' ', ',', ';', '\t']);
    let has_only_single_words = is_one_word(header) && rows.iter().all(|row| is_one_word(row));
    let do_rows_fit_rule =
        !header.trim().contains(' ') && rows.iter().all(|row| width(row) <= width(rule));
    let is_like_psql = header.starts_with(' ') && are_indented(rows);
    let has_footer = below.iter().any(|line| is_footer(line));
    let is_column = has_only_single_words || do_rows_fit_rule || is_like_psql || has_footer;
    is_column.then_some(Cut::OneColumn)
}

/// reStructuredText has the same rule of `=` above the header, below it, and at the end.
fn overlined(lines: &[&str]) -> Option<Grid> {
    let [top, header, rule, below @ ..] = lines else { return None };
    let has_three_rules = top == rule && below.last() == Some(rule);
    if !has_three_rules || !rule.starts_with('=') || !is_rule(rule) {
        return None;
    }
    Grid::new(Cut::At(word_ends(rule))).checked_with(&[header], &data_rows(below))
}

/// R's tibbles have a type such as `<chr>` below each name.
fn tibble(lines: &[&str]) -> Option<Grid> {
    let [header, types, below @ ..] = lines else { return None };
    let is_type = |word: &str| word.starts_with('<') && word.ends_with('>') && word.is_ascii();
    let has_types = types.starts_with(' ') && types.split_ascii_whitespace().all(is_type);
    if !has_types || header.contains('<') {
        return None;
    }

    let rows = data_rows(below);
    let mut is_always_space = vec![true; types.len()];
    for line in rows.iter().chain([header, types]).filter(|line| !line.starts_with('#')) {
        for (is_space, letter) in is_always_space.iter_mut().zip(line.chars()) {
            *is_space &= letter == ' ';
        }
    }

    // A column begins at the last position before its type that is a space in every line.
    let mut positions = Vec::new();
    for (type_start, _) in types.match_indices('<').take(MOST_COLUMNS) {
        positions.push(is_always_space[..type_start].iter().rposition(|is_space| *is_space)?);
    }
    Grid { has_index: true, ..Grid::new(Cut::At(positions)) }.checked_with(&[header, types], &rows)
}

/// pandas and R align names and values on the right, and number the rows.
fn data_frame(lines: &[&str]) -> Option<Grid> {
    let (header, below) = lines.split_first()?;
    if !header.starts_with("  ") || header.contains(BARS) {
        return None;
    }
    let rows = data_rows(below);
    let index_width = widest_row_number(&rows)?;
    let above_index = header.get(..=index_width)?;
    if !above_index.trim().is_empty() {
        return None;
    }

    let is_aligned = rows.iter().all(|row| width(row) == width(header));
    let grid = if is_aligned {
        // A column ends wherever a word ends in every line.
        let mut positions = word_ends(header);
        for row in &rows {
            let ends = word_ends(row);
            positions.retain(|position| ends.binary_search(position).is_ok());
        }
        positions.insert(0, index_width);
        Grid::new(Cut::At(positions))
    } else {
        Grid { names: words_of(header), ..Grid::new(Cut::Gaps) }
    };
    Grid { has_index: true, ..grid }.checked_with(&[header], &rows)
}

/// The most digits of a row's number. `None` unless there are rows, and each begins with a number.
fn widest_row_number(rows: &[&str]) -> Option<usize> {
    let mut widest = None;
    for row in rows {
        let (number, _) = row.split_once(' ')?;
        if !is_whole_number(number) {
            return None;
        }
        widest = widest.max(Some(number.len()));
    }
    widest
}

/// A data frame without an index, or with an index whose name has a line of its own below the
/// header.
fn right_aligned(lines: &[&str]) -> Option<Grid> {
    let lines = data_rows(lines);
    let [first, second, ..] = lines[..] else { return None };
    let index_name = second.trim_end();
    let has_named_index = first.starts_with("  ") && !index_name.contains(' ');
    let (header, rows) = lines.split_at(if has_named_index { 2 } else { 1 });

    let mut names = words_of(first);
    if has_named_index {
        names.insert(0, index_name.into());
    }
    let is_identifier =
        |name: &String| name.chars().all(|letter| letter.is_alphabetic() || letter == '_');
    let is_header = first.contains("  ")
        && names.iter().all(is_identifier)
        && names.iter().any(|name| names::is_known(name));

    let mut positions = word_ends(first);
    let is_aligned = |row: &&str| {
        let ends = word_ends(row);
        width(row) == width(first)
            && positions.iter().all(|position| ends.binary_search(position).is_ok())
    };
    if !is_header || rows.len() < 2 || !rows.iter().all(is_aligned) {
        return None;
    }

    if has_named_index {
        let labels = rows.iter().filter_map(|row| row.split_once("  "));
        let index_end = labels.map(|(label, _)| width(label)).max()?;
        if positions.first().is_some_and(|first_column_end| index_end >= *first_column_end) {
            return None;
        }
        positions.insert(0, index_end);
    }
    Grid { names, ..Grid::new(Cut::At(positions)) }.checked_with(header, rows)
}

/// A single column of pandas, which has its name in the footer: `Name: ware, dtype: object`.
fn series(lines: &[&str]) -> Option<Grid> {
    let footer = lines.iter().find(|line| is_footer(line) && row_count(line).is_none())?;
    let name = footer.split(", ").find_map(|part| part.strip_prefix("Name: ")).unwrap_or("value");

    // The index may have its name in a line of its own.
    let lines = data_rows(lines);
    let header_length = lines.iter().take_while(|line| between_gaps(line).count() == 1).count();
    let (header, rows) = lines.split_at(header_length);

    // Row numbers are dropped. Any other index is data, and so is the index of `value_counts()`.
    let are_numbered = rows.iter().all(|row| row.split(' ').next().is_some_and(is_whole_number));
    let has_index = are_numbered && name != "count";
    let mut names = vec![name.to_string()];
    if !has_index {
        names.insert(0, header.last().map_or("index", |line| line.trim()).into());
    }
    Grid { has_index, names, stage: Stage::Rows, ..Grid::new(Cut::Gaps) }.checked_with(header, rows)
}

/// `psql -A` prints no rule, but its count of rows shows that the first line is a header.
fn unaligned(lines: &[&str]) -> Option<Grid> {
    let [header, rows @ .., footer] = lines else { return None };
    if row_count(footer)? != rows.len() || header.contains([',', ';', '\t', ' ']) {
        return None;
    }
    let cut = if header.contains('|') { Cut::Bars } else { Cut::OneColumn };
    Grid::new(cut).checked_with(&[header], rows)
}
