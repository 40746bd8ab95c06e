//! Decides for each line whether it begins a result, belongs to the open one, or ends it.

use super::json::{self, Json};
use super::{LONGEST_NAME, MOST_CELLS, Row, Table, field_name};
use crate::cells::Separator;
use crate::records::{is_remark, is_rule, row_count};
use explainer::own_data::{Line, Span, Text};
use explainer::words::shortened;

/// The columns of a row that has no header above it, if its values show them.
pub type ImpliedHeader = fn(&[&str]) -> Option<Vec<&'static str>>;

/// The results in a text, in their order. Their known cells are marked.
pub fn tables(text: &Text, implied: ImpliedHeader) -> Vec<Table> {
    let mut scanner = Scanner::default();
    for line in text.lines() {
        scanner.read(line, implied);
    }
    if scanner.json.is_open() {
        scanner.table.gaps.push(Span::whole_line(text.line_count()));
    }
    scanner.begin(None);
    scanner.finished
}

#[derive(Clone, Copy, PartialEq)]
enum Layout {
    Headed(Separator),
    Implied(Separator),
    Expanded(Separator),
    Json,
}

#[derive(Default)]
struct Scanner {
    finished: Vec<Table>,
    table: Table,
    /// `None` between results.
    layout: Option<Layout>,
    json: Json,
    is_in_query: bool,
}

fn is_underlined(line: Line) -> bool {
    line.paste
        .line(line.number + 1)
        .is_some_and(|next| next.text.contains(['-', '─']) && is_rule(next.text))
}

fn has_figures(cells: &[&str]) -> bool {
    cells.iter().any(|cell| cell.starts_with(|first: char| first.is_ascii_digit()))
}

impl Scanner {
    fn begin(&mut self, layout: Option<Layout>) {
        let table = std::mem::take(&mut self.table);
        if !table.rows.is_empty() || !table.gaps.is_empty() {
            self.finished.push(table);
        }
        self.layout = layout;
    }

    fn read(&mut self, line: Line, implied: ImpliedHeader) {
        let text = line.text.trim();
        if text.starts_with("{\"level\"") {
            line.skip("a line of the tool’s log");
        } else if self.json.is_open() || json::begins(text) {
            self.read_json(line);
        } else if self.is_query(text) || (is_remark(text) && !text.contains('|')) {
            line.skip("a query, or a remark of the client");
            self.begin(None);
        } else if let Some(stated) = row_count(text) {
            self.read_footer(line, stated);
        } else if text.contains("[ RECORD ") {
            line.mark(text, "RECORD");
            if text.contains("[ RECORD 1 ]") {
                self.begin(Some(Layout::Expanded(Separator::Bar)));
            }
        } else if text.is_empty() {
            // Mail programs put empty lines between the rows of a drawn table.
            if !matches!(self.layout, Some(Layout::Headed(Separator::Bar) | Layout::Expanded(_))) {
                self.begin(None);
            }
        } else if text.contains(char::is_alphanumeric) {
            let is_read =
                self.read_header(line) || self.read_pair(line) || self.read_implied(line, implied);
            if !is_read {
                self.read_row(line);
            }
        }
    }

    /// The lines from SELECT to FROM would look like headers.
    fn is_query(&mut self, text: &str) -> bool {
        let position = |keyword: &str| {
            text.split_whitespace().position(|word| word.eq_ignore_ascii_case(keyword))
        };
        let is_query = (self.is_in_query || matches!(position("select"), Some(0 | 1)))
            && !text.contains(" | ");
        self.is_in_query =
            is_query && !text.is_empty() && !text.contains(';') && position("from").is_none();
        is_query
    }

    fn read_json(&mut self, line: Line) {
        if self.layout != Some(Layout::Json) || (!self.json.is_open() && line.text.starts_with('['))
        {
            self.begin(Some(Layout::Json));
        }
        if self.json.read(line, &mut self.table).is_none() {
            self.table.gaps.push(line.whole());
            self.json = Json::default();
        }
    }

    /// Only a footer proves that a result is empty, and not cut off.
    fn read_footer(&mut self, line: Line, stated: usize) {
        if self.layout.take().is_some() || stated == 0 {
            let at = line.mark(line.text, "row count");
            self.table.gaps.extend((stated > self.table.rows.len()).then_some(at));
            self.finished.push(std::mem::take(&mut self.table));
        }
    }

    fn read_header(&mut self, line: Line) -> bool {
        let column = |heading: &str| field_name(line.paste, heading);
        let gap = line.text.contains("  ").then_some(Separator::Gap);
        // A single column counts as CSV.
        let single = (!line.text.contains(',')).then_some(Separator::Byte(b','));
        let candidates =
            gap.into_iter().chain(Separator::signs_in(line.text)).chain(single).map(|separator| {
                let cells = separator.split(line.text);
                let known = if has_figures(&cells) {
                    0
                } else {
                    cells.iter().filter_map(|cell| column(cell)).count()
                };
                (known, separator, cells)
            });
        let Some((known @ 1.., separator, cells)) = candidates.max_by_key(|(known, ..)| *known)
        else {
            return false;
        };
        let is_header = match self.layout {
            None => known > 1 || cells.len() == 1 || is_underlined(line),
            Some(Layout::Expanded(_)) => known > 1 && cells.len() > 2,
            Some(_) => known > 1,
        };
        if is_header {
            self.begin(Some(Layout::Headed(separator)));
            for heading in cells {
                let name = column(heading).unwrap_or(heading);
                line.paste.mark_heading(line.span(heading), name);
                self.table.header.push(shortened(name, LONGEST_NAME));
            }
        }
        is_header
    }

    fn read_pair(&mut self, line: Line) -> bool {
        for separator in Separator::signs_in(line.text) {
            let [name, value] = separator.split(line.text)[..] else { continue };
            let expanded = Some(Layout::Expanded(separator));
            if self.layout.is_none() && field_name(line.paste, name).is_some() {
                self.begin(expanded);
            }
            if self.layout == expanded {
                self.table.push_pair(line, name, value);
                return true;
            }
        }
        false
    }

    fn read_implied(&mut self, line: Line, implied: ImpliedHeader) -> bool {
        let open = self.layout;
        for separator in
            Separator::signs_in(line.text).filter(|sign| open != Some(Layout::Headed(*sign)))
        {
            let values = separator.split(line.text);
            let Some(header) = implied(&values) else { continue };
            if open != Some(Layout::Implied(separator)) {
                self.begin(Some(Layout::Implied(separator)));
            }
            self.table.rows.push(Row::marked(line, &header, &values));
            self.table.header = header.into_iter().map(String::from).collect();
            return true;
        }
        false
    }

    fn read_row(&mut self, line: Line) {
        let Some(Layout::Headed(separator) | Layout::Implied(separator)) = self.layout else {
            return;
        };
        let values = separator.split(line.text);
        let Table { header, rows, gaps } = &mut self.table;
        // Editors trim the tabs before empty cells at the end.
        let is_trimmed =
            separator == Separator::Byte(b'\t') && (2..header.len()).contains(&values.len());
        let is_prose = values.len() < 2 || (separator != Separator::Bar && values[0].contains(' '));
        if values.len() == header.len() || is_trimmed {
            let row = Row::marked(line, header, &values);
            // A long cell goes on in a framed row whose first cell is empty.
            let goes_on = line.text.trim().starts_with(['|', '│'])
                && values[0].is_empty()
                && !has_figures(&values);
            match rows.last_mut().filter(|last| goes_on && last.cells.len() < MOST_CELLS) {
                Some(last) => {
                    last.cells.extend(row.cells.into_iter().filter(|cell| !cell.text.is_empty()))
                }
                None => rows.push(row),
            }
        } else if is_underlined(line)
            && !rows.is_empty()
            && !line.text.contains(|it: char| it.is_ascii_digit())
        {
            self.begin(None);
        } else if !is_prose {
            line.reject(format!(
                "this row has {} cells, but {} were expected",
                values.len(),
                header.len()
            ));
            gaps.push(line.whole());
        }
    }
}
