//! A row on each line, below a header that is underlined, framed, or indented past an index.

use super::MOST_LINES_ABOVE;
use super::margin::{BARS, is_box, is_ellipsis, is_footer, is_remark, is_rule, row_count};
use crate::records::names::is_known;
use crate::records::row::Texts;
use crate::records::table::is_figure;

/// Polars prints names, dashes and types above its rule.
const MOST_HEADER_LINES: usize = 3;
const MOST_COLUMNS: usize = 500;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Cut {
    #[default]
    OneColumn,
    Bars,
    /// Bars between the cells and around them.
    Frame,
    /// The positions of the spaces between columns, in characters.
    At(Vec<usize>),
    /// Two or more spaces.
    Gaps,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Stage {
    #[default]
    Above,
    Rows,
    Below,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grid {
    pub names: Vec<String>,
    cut: Cut,
    /// Whether each row begins with a data frame's index, which is no column.
    has_index: bool,
    /// The lines of the header, without the spaces around them.
    header: Vec<String>,
    /// The width of psql's rule. A `+` at this position, or before a bar, says that the cell goes
    /// on in the next line.
    psql_width: Option<usize>,
    stage: Stage,
    unfinished: Vec<String>,
}

fn width(line: &str) -> usize {
    line.trim_ascii_end().chars().count()
}

fn is_whole_number(text: &str) -> bool {
    text.parse::<u64>().is_ok()
}

/// A framed row, without the number that ClickHouse puts before it.
fn framed(line: &str) -> Option<&str> {
    let inner = line
        .trim_start_matches(|c: char| c.is_ascii_digit() || ". ".contains(c))
        .strip_prefix(BARS)?
        .trim_end();
    Some(inner.strip_suffix(BARS).unwrap_or(inner))
}

/// The lines with data up to the footer.
fn rows<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let above_footer =
        lines.iter().copied().take_while(|line| !is_footer(line) && !line.starts_with(">>> "));
    above_footer.filter(|line| !is_rule(line) && !is_remark(line) && !is_ellipsis(line)).collect()
}

/// The positions of the spaces that end words, except the last word.
fn word_ends(line: &str) -> Vec<usize> {
    let line = line.trim_ascii_end();
    let pairs = line.chars().zip(line.chars().skip(1)).zip(1..);
    pairs
        .filter(|((before, c), _)| *before != ' ' && *c == ' ')
        .map(|it| it.1)
        .take(MOST_COLUMNS)
        .collect()
}

/// `None`: a word lies across one of the positions.
fn cut_at<'a>(line: &'a str, positions: &[usize]) -> Option<Vec<&'a str>> {
    let mut cells = Vec::new();
    let mut rest = line;
    let mut passed = 0;
    for position in positions {
        let (cell, after) = rest.split_at(
            rest.char_indices().nth(position.checked_sub(passed)?).map_or(rest.len(), |it| it.0),
        );
        if after.starts_with(|c| c != ' ') || cell.contains('\t') {
            return None;
        }
        cells.push(cell);
        rest = after;
        passed = *position;
    }
    cells.push(rest);
    Some(cells)
}

fn between_gaps(line: &str) -> Vec<&str> {
    line.split("  ").flat_map(|it| it.split('\t')).filter(|cell| !cell.trim().is_empty()).collect()
}

/// Splits at bars, except at Markdown's `\|` and, in a box, at plain ones.
fn between_bars(line: &str, is_boxed: bool) -> Vec<&str> {
    let mut before = ' ';
    line.split(|c| {
        std::mem::replace(&mut before, c) != '\\' && BARS.contains(&c) && (c == '|') != is_boxed
    })
    .collect()
}

fn bare(cell: &str) -> &str {
    let cell = cell.trim();
    ['"', '\'', '`']
        .iter()
        .find_map(|quote| cell.strip_prefix(*quote)?.strip_suffix(*quote))
        .unwrap_or(cell)
}

impl Grid {
    pub fn of(lines: &[&str]) -> Option<Grid> {
        let below = |at: usize| {
            let lines = &lines[at..];
            Grid::boxed(lines)
                .or_else(|| Grid::overlined(lines))
                .or_else(|| Grid::tibble(lines))
                .or_else(|| Grid::underlined(lines))
                .or_else(|| Grid::data_frame(lines))
        };
        // Lines above a table are skipped, so they must not be data themselves.
        let is_data = |line: &&&str| {
            line.trim_start_matches(['[', ' ']).starts_with(|c: char| c.is_ascii_digit())
        };
        let above = lines
            .iter()
            .take(MOST_LINES_ABOVE)
            .take_while(|line| !is_data(line) || is_remark(line))
            .count();
        (0..above)
            .find_map(below)
            .or_else(|| Grid::series(lines))
            .or_else(|| Grid::unaligned(lines))
            .or_else(|| Grid::right_aligned(lines))
    }

    /// Takes the names from the first line of a header, if most rows have as many cells.
    fn headed(mut self, header: &[&str], rows: &[&str]) -> Option<Grid> {
        self.header = header.iter().map(|line| line.trim_ascii().into()).collect();
        if let Some(first) = header.first().filter(|_| self.names.is_empty()) {
            self.names = self.cells(first).into_iter().map(|name| bare(name).into()).collect();
        }
        let alike = rows.iter().filter(|row| self.cells(row).len() == self.names.len()).count();
        let has_name =
            self.names.iter().any(|name| name.contains(char::is_alphabetic) && !is_figure(name));
        (has_name && self.names.len() <= MOST_COLUMNS && alike * 2 >= rows.len()).then_some(self)
    }

    /// MySQL, DuckDB, Polars, Spark and ClickHouse.
    fn boxed(lines: &[&str]) -> Option<Grid> {
        let (top, rest) = lines
            .split_first()
            .filter(|it| it.0.trim_start().starts_with(['+', '┌', '╭', '┏', '╒']))?;
        framed(rest.first()?)?;
        let grid = Grid { cut: Cut::Frame, ..Grid::default() };
        if !is_rule(top) {
            let names =
                top.trim().split('┬').map(|name| name.trim_matches(is_box).into()).collect();
            return Grid { names, ..grid }.headed(&[top], &rows(rest));
        }
        let height = rest
            .iter()
            .position(|line| framed(line).is_none() || line.trim_start().starts_with("|-"))?;
        let (header, below) = rest.split_at(height);
        if height <= MOST_HEADER_LINES
            && below.get(1).is_some_and(|line| framed(line).is_some() || is_rule(line))
        {
            let has_index = header.iter().any(|line| line.contains("│ (index) │"));
            return Grid { has_index, ..grid }.headed(header, &rows(below));
        }
        is_rule(below.first()?).then_some(Grid { stage: Stage::Rows, ..grid })
    }

    /// psql, cqlsh, Markdown, sqlite, sqlcmd and SQL*Plus.
    fn underlined(lines: &[&str]) -> Option<Grid> {
        let [header, rule, below @ ..] = lines else { return None };
        if !is_rule(rule.trim())
            || !rule.contains(['-', '─'])
            || is_rule(header)
            || header.starts_with(['#', '-'])
        {
            return None;
        }
        let rows = rows(below);
        let gaps = word_ends(rule);
        let are_indented = rows.iter().all(|row| row.starts_with(' '));
        let cut = if header.contains(BARS) {
            if header.trim_start().starts_with(BARS) && !rule.starts_with('-') {
                Cut::Frame
            } else {
                Cut::Bars
            }
        } else if !rule.chars().all(|c| "-─ ".contains(c)) {
            return None;
        } else if !gaps.is_empty() {
            Cut::At(gaps)
        } else {
            // A title may be underlined too, and so may several names at once.
            let are_words =
                !rows.iter().chain([header]).any(|row| row.trim().contains([' ', ',', ';', '\t']));
            let is_name =
                !header.trim().contains(' ') && rows.iter().all(|row| width(row) <= width(rule));
            let is_result = (are_indented && header.starts_with(' '))
                || below.iter().any(|line| is_footer(line));
            let is_one = between_gaps(header).len() == 1 && !header.contains([',', ';']);
            (is_one && (are_words || is_name || is_result)).then_some(Cut::OneColumn)?
        };
        let is_psql = are_indented && matches!(cut, Cut::Bars | Cut::OneColumn);
        Grid { cut, psql_width: is_psql.then(|| width(rule)), ..Grid::default() }
            .headed(&[header], &rows)
    }

    /// reStructuredText has the same rule above the header, below it, and at the end.
    fn overlined(lines: &[&str]) -> Option<Grid> {
        let [top, header, rule, below @ ..] = lines else { return None };
        let is_table =
            top == rule && rule.starts_with('=') && is_rule(rule) && below.last() == Some(rule);
        Grid { cut: Cut::At(is_table.then(|| word_ends(rule))?), ..Grid::default() }
            .headed(&[header], &rows(below))
    }

    /// R's tibbles have a type such as `<chr>` below each name. A column begins after the last gap
    /// before its type.
    fn tibble(lines: &[&str]) -> Option<Grid> {
        let [header, types, below @ ..] = lines else { return None };
        let is_type = |word: &str| word.starts_with('<') && word.ends_with('>') && word.is_ascii();
        (types.starts_with(' ')
            && !header.contains('<')
            && types.split_ascii_whitespace().all(is_type))
        .then_some(())?;
        let rows = rows(below);
        let mut is_gap = vec![true; types.len()];
        for line in rows.iter().chain([header, types]).filter(|line| !line.starts_with('#')) {
            is_gap.iter_mut().zip(line.chars()).for_each(|(is_gap, c)| *is_gap &= c == ' ');
        }
        let starts = types.match_indices('<').take(MOST_COLUMNS);
        let positions =
            starts.map(|(at, _)| is_gap[..at].iter().rposition(|it| *it)).collect::<Option<_>>()?;
        Grid { cut: Cut::At(positions), has_index: true, ..Grid::default() }
            .headed(&[header, types], &rows)
    }

    /// pandas and R align names and values on the right, and number the rows.
    fn data_frame(lines: &[&str]) -> Option<Grid> {
        let (header, below) =
            lines.split_first().filter(|it| it.0.starts_with("  ") && !it.0.contains(BARS))?;
        let rows = rows(below);
        let index = |row: &&str| {
            row.split_once(' ').filter(|it| is_whole_number(it.0)).map(|it| it.0.len())
        };
        let index_width = rows.iter().map(index).collect::<Option<Vec<_>>>()?.into_iter().max()?;
        header.get(..=index_width).filter(|start| start.trim().is_empty())?;
        let grid = Grid { has_index: true, ..Grid::default() };
        if rows.iter().any(|row| width(row) != width(header)) {
            let names = header.split_ascii_whitespace().map(String::from).collect();
            return Grid { cut: Cut::Gaps, names, ..grid }.headed(&[header], &rows);
        }
        let mut positions = word_ends(header);
        for ends in rows.iter().map(|row| word_ends(row)) {
            positions.retain(|position| ends.binary_search(position).is_ok());
        }
        positions.insert(0, index_width);
        Grid { cut: Cut::At(positions), ..grid }.headed(&[header], &rows)
    }

    /// A data frame without an index, or with one whose name has a line of its own.
    fn right_aligned(lines: &[&str]) -> Option<Grid> {
        let all = rows(lines);
        let [first, second, ..] = all[..] else { return None };
        let index =
            Some(second.trim_end()).filter(|name| !name.contains(' ') && first.starts_with("  "));
        let (header, rows) = all.split_at(1 + usize::from(index.is_some()));
        let mut positions = word_ends(first);
        let ends_alike = |row: &&str| {
            let ends = word_ends(row);
            width(row) == width(first)
                && positions.iter().all(|position| ends.binary_search(position).is_ok())
        };
        let names: Vec<_> =
            index.into_iter().chain(first.split_ascii_whitespace()).map(String::from).collect();
        let is_name = |name: &String| name.chars().all(|c| c.is_alphabetic() || c == '_');
        let is_header = first.contains("  ")
            && names.iter().all(is_name)
            && names.iter().any(|name| is_known(name));
        (is_header && rows.len() > 1 && rows.iter().all(ends_alike)).then_some(())?;
        if index.is_some() {
            let end = rows.iter().filter_map(|row| Some(width(row.split_once("  ")?.0))).max()?;
            positions.insert(
                0,
                Some(end).filter(|end| positions.first().is_none_or(|next| end < next))?,
            );
        }
        Grid { cut: Cut::At(positions), names, ..Grid::default() }.headed(header, rows)
    }

    /// One column of pandas has its name in the footer. The index of `value_counts()` holds the
    /// values.
    fn series(lines: &[&str]) -> Option<Grid> {
        let footer = lines.iter().find(|line| is_footer(line) && row_count(line).is_none())?;
        let name =
            footer.split(", ").find_map(|part| part.strip_prefix("Name: ")).unwrap_or("value");
        let all = rows(lines);
        let (header, rows) =
            all.split_at(all.iter().take_while(|row| between_gaps(row).len() == 1).count());
        let are_numbered =
            rows.iter().all(|row| row.split(' ').next().is_some_and(is_whole_number));
        let has_index = are_numbered && name != "count";
        let index = (!has_index).then(|| header.last().map_or("index", |line| line.trim()));
        let names = index.into_iter().chain([name]).map(String::from).collect();
        Grid { cut: Cut::Gaps, has_index, names, stage: Stage::Rows, ..Grid::default() }
            .headed(header, rows)
    }

    /// `psql -A` prints no rule, but its count of rows shows that the first line is none.
    fn unaligned(lines: &[&str]) -> Option<Grid> {
        let [header, rows @ .., footer] = lines else { return None };
        row_count(footer)
            .filter(|count| *count == rows.len() && !header.contains([',', ';', '\t', ' ']))?;
        Grid {
            cut: if header.contains('|') { Cut::Bars } else { Cut::OneColumn },
            ..Grid::default()
        }
        .headed(&[header], rows)
    }

    fn cells<'a>(&self, line: &'a str) -> Vec<&'a str> {
        let mut cells = match &self.cut {
            Cut::OneColumn => vec![line],
            Cut::Bars => between_bars(line, line.contains('│')),
            Cut::Frame => framed(line)
                .map_or_else(Vec::new, |it| between_bars(it, !line.trim_start().starts_with('|'))),
            Cut::Gaps => between_gaps(line),
            Cut::At(positions) => cut_at(line, positions)
                .or_else(|| Some(between_gaps(line)).filter(|cells| cells.len() > positions.len()))
                .unwrap_or_else(|| line.split_ascii_whitespace().collect()),
        };
        if self.has_index && !cells.is_empty() {
            cells.remove(0);
        }
        cells
    }

    pub fn line(&mut self, line: &str, take: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        let trimmed = line.trim_ascii();
        let cells = self.cells(line);
        let may_be_renamed = self.stage == Stage::Below || self.names.len() > 1;
        let has_names = may_be_renamed && cells.iter().map(|cell| bare(cell)).eq(&self.names);
        if has_names || self.header.iter().any(|header| header == trimmed) {
            self.stage = Stage::Rows;
            return Ok(());
        }
        if self.stage == Stage::Above
            || is_rule(trimmed)
            || trimmed.starts_with('┌')
            || is_remark(line)
        {
            return Ok(());
        }
        if (is_footer(trimmed) && cells.len() < 2) || (is_footer(line) && !line.contains(BARS)) {
            self.stage = Stage::Below;
            return Ok(());
        }
        if self.stage == Stage::Below && trimmed.contains(" shown)") {
            Ok(())
        } else if self.stage == Stage::Below || cells.is_empty() {
            Err("this line is outside the table, and is left out".into())
        } else if is_ellipsis(trimmed) {
            Err("the tool has left out rows here; export the table as CSV to get them all".into())
        } else if cells.len() > self.names.len() && !self.names.is_empty() {
            Err("this row has more cells than the header, and is left out; export the table as CSV"
                .into())
        } else {
            self.row(line, &cells, take);
            Ok(())
        }
    }

    fn row(&mut self, line: &str, cells: &[&str], take: &mut dyn FnMut(&Texts)) {
        let goes_on = self.psql_width.is_some_and(|full| {
            line.contains("+|") || (line.ends_with('+') && width(line) == full)
        });
        if !goes_on && self.unfinished.is_empty() {
            let is_missing = |cell: &str| {
                self.has_index && matches!(cell, "NaN" | "NaT" | "None" | "<NA>" | "...")
            };
            return take(
                &cells
                    .iter()
                    .map(|cell| bare(cell))
                    .map(|it| if is_missing(it) { "" } else { it })
                    .collect(),
            );
        }
        self.unfinished.resize(self.names.len(), String::new());
        for (whole, part) in self.unfinished.iter_mut().zip(cells) {
            whole.extend([" ", part.strip_suffix('+').filter(|_| goes_on).unwrap_or(part).trim()]);
        }
        if !goes_on {
            take(&std::mem::take(&mut self.unfinished).iter().map(|cell| cell.trim()).collect());
        }
    }
}
