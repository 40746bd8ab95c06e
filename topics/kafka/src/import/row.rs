//! Finds the field of each column in a row. Fields may be blank, or contain spaces.

use super::columns::{Column, Header, Listing, missing, number};
use super::described::is_complete_id;
use link::shorten;
use parsers::cells::{Separator, column_of};

impl Header {
    /// Reads the fields of a row. An error says what was expected.
    pub fn row<'a>(&self, line: &'a str) -> Result<Row<'a>, String> {
        let words: Vec<_> = line.split_whitespace().collect();
        let row = self.by_cells(line).filter(Row::is_sound);
        let row = row.or_else(|| self.by_places(line).filter(Row::is_sound));
        let row = row.or_else(|| self.by_words(line, &words));
        let row = row
            .or_else(|| self.with_other_end(&words))
            .or_else(|| self.without_blank_fields(&words));
        row.ok_or_else(|| self.expected(&words))
    }

    /// Reads a row in which each column has exactly one word.
    pub fn exact_row<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let words: Vec<_> = line.split_whitespace().collect();
        // The coordinator has two words: its address and its id.
        let expected = self.columns.len() + usize::from(self.has(Column::Coordinator));
        // A list such as “orders(0,1), payments(2)” counts as one word.
        let found =
            words.len() - words.iter().rev().skip(1).filter(|word| word.ends_with("),")).count();
        let row = (found == expected).then(|| self.by_words(line, &words))?;
        row.filter(Row::is_sound)
    }

    fn expected(&self, words: &[&str]) -> String {
        match self.filled(words).not_a_number().filter(|_| words.len() == self.columns.len()) {
            Some(field) => format!("“{}” stands where a number belongs", shorten(field)),
            None => format!(
                "the header has {} fields, but here there are {}",
                self.columns.len(),
                words.len()
            ),
        }
    }

    fn filled<'a>(&self, cells: &[&'a str]) -> Row<'a> {
        Row { fields: self.columns.iter().map(|it| it.0).zip(cells.iter().copied()).collect() }
    }

    /// Reads the fields between tabs, commas or bars.
    fn by_cells<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let separator = match self.separator {
            Separator::Spaces if line.contains('\t') => Separator::Byte(b'\t'),
            separator => separator,
        };
        let cells = if separator == Separator::Spaces { Vec::new() } else { separator.split(line) };
        // A line may lack the blank cells at its end.
        let partition =
            self.columns.iter().position(|(column, _)| *column == Column::Partition).unwrap_or(0);
        let needed =
            if self.separator == Separator::Spaces { self.needed() } else { partition + 1 };
        let enough =
            cells.len() > 1 && needed <= cells.len() && cells.len() <= self.columns.len() + 1;
        enough.then(|| self.filled(&cells))
    }

    /// The minimum number of fields in a row: up to the last partition, offset or lag column.
    fn needed(&self) -> usize {
        let last = |(column, _): &(Column, usize)| {
            matches!(column, Column::Partition | Column::Committed | Column::End | Column::Lag)
        };
        self.columns.iter().rposition(last).map_or(self.columns.len(), |last| last + 1)
    }

    /// Reads fields of one word each. Some may be blank, and the last one may have several words.
    fn by_words<'a>(&self, line: &'a str, words: &[&'a str]) -> Option<Row<'a>> {
        // Without column padding, blank fields are invisible. So also try parsing the row with a
        // blank instance id or assignor.
        let ways = [None, Some(Column::Instance), Some(Column::Strategy)];
        let mut rows =
            ways.into_iter().filter_map(|blank| self.by_words_without(line, words, blank));
        rows.find(Row::is_sound)
    }

    fn by_words_without<'a>(
        &self,
        line: &'a str,
        words: &[&'a str],
        blank: Option<Column>,
    ) -> Option<Row<'a>> {
        let mut fields = Vec::new();
        let mut next = words.iter();
        for (i, (column, _)) in self.columns.iter().enumerate() {
            if Some(*column) == blank {
                fields.push((*column, ""));
                continue;
            }
            let word = next.next()?;
            let last = i + 1 == self.columns.len();
            let open = matches!(
                column,
                Column::Client | Column::Assignment | Column::Error | Column::Other
            );
            let mut field = if last && open {
                between(line, column_of(line, word), None).trim_end()
            } else {
                *word
            };
            // The coordinator field is two words, as in “broker-2:9092 (2)”, separated by one or
            // two spaces.
            if *column == Column::Coordinator {
                let id = next.next()?;
                field = between(
                    line,
                    column_of(line, word),
                    Some(column_of(line, id) + id.chars().count()),
                );
            }
            fields.push((*column, field));
            if last && !open && next.next().is_some() {
                return None;
            }
        }
        Some(Row { fields })
    }

    /// Parses a row that ends early, after its offsets, or that goes on with a remark such as “<--
    /// stuck”.
    fn with_other_end<'a>(&self, words: &[&'a str]) -> Option<Row<'a>> {
        let has_more_numbers =
            words.get(self.columns.len()).is_some_and(|word| word.starts_with(char::is_numeric));
        let fits =
            self.listing == Listing::Offsets && words.len() >= self.needed() && !has_more_numbers;
        fits.then(|| self.filled(words)).filter(Row::is_sound)
    }

    /// Parses a row whose committed offset and lag are blank, so that it has two words fewer than
    /// the header has columns.
    fn without_blank_fields<'a>(&self, words: &[&'a str]) -> Option<Row<'a>> {
        let offsets = [Column::Committed, Column::End, Column::Lag];
        if self.listing != Listing::Offsets || !offsets.iter().all(|column| self.has(*column)) {
            return None;
        }
        let blank = |column: &Column| matches!(column, Column::Committed | Column::Lag);
        let mut next = words.iter();
        let field = |(column, _): &(Column, usize)| {
            let word = if blank(column) { "" } else { next.next().map_or("", |word| *word) };
            (*column, word)
        };
        let row = Row { fields: self.columns.iter().map(field).collect() };
        (row.get(Column::End).is_some() && words.len() + 2 == self.columns.len())
            .then_some(row)
            .filter(Row::is_sound)
    }

    /// Parses a fixed-width row using the header's column positions. An overlong field shifts later
    /// fields to the right.
    fn by_places<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let mut fields = Vec::new();
        let mut from = self.columns.first()?.1;
        for (i, (column, at)) in self.columns.iter().enumerate() {
            let rest = between(line, from, None);
            let field = match self.columns.get(i + 1).map(|next| next.1.saturating_sub(*at)) {
                None | Some(0) => rest,
                Some(wide) => {
                    // If no space precedes the next column, this field has overflowed and ends at
                    // the next space.
                    let fits = between(rest, wide - 1, Some(wide)).trim().is_empty();
                    let spaces = || rest.chars().position(char::is_whitespace);
                    let wide = if fits { wide } else { spaces()? + 1 };
                    from += wide;
                    between(rest, 0, Some(wide))
                }
            };
            let may_be_blank =
                matches!(column, Column::Instance | Column::Client | Column::Strategy);
            let starts_late = field.starts_with(char::is_whitespace) && !field.trim().is_empty();
            if starts_late || (field.trim().is_empty() && !may_be_blank) {
                return None;
            }
            // If the header line was truncated, a last field that reaches the same width may be
            // truncated too. Ignore such a field unless it is a member id.
            let whole = self
                .cut_at
                .is_none_or(|end| i + 1 < self.columns.len() || from + field.chars().count() < end);
            fields.push((
                *column,
                if whole || *column == Column::Member { field.trim_end() } else { "" },
            ));
        }
        Some(Row { fields })
    }
}

/// Slices `line` by character positions `at..to`, clamped to its length.
fn between(line: &str, at: usize, to: Option<usize>) -> &str {
    let byte = |place: usize| line.char_indices().nth(place).map_or(line.len(), |(byte, _)| byte);
    line.get(byte(at)..to.map_or(line.len(), byte)).unwrap_or_default()
}

/// One row of a table.
#[derive(Clone, Debug, PartialEq)]
pub struct Row<'a> {
    pub fields: Vec<(Column, &'a str)>,
}

impl<'a> Row<'a> {
    /// The field in a column. `None`: there is no such column, or its field is blank.
    pub fn get(&self, column: Column) -> Option<&'a str> {
        self.fields
            .iter()
            .find(|(one, field)| *one == column && !missing(field))
            .map(|(_, field)| *field)
    }

    pub fn ends_in_cut_id(&self) -> bool {
        self.fields
            .last()
            .is_some_and(|(column, id)| *column == Column::Member && !is_complete_id(id))
    }

    /// The first non-numeric field in a numeric column.
    fn not_a_number(&self) -> Option<&'a str> {
        let wrong = |(column, field): &&(Column, &str)| {
            column.is_number() && !missing(field) && number(field).is_none()
        };
        self.fields.iter().find(wrong).map(|(_, field)| *field)
    }

    /// Whether every field is a plausible value for its column.
    fn is_sound(&self) -> bool {
        self.not_a_number().is_none()
            && self.fields.iter().all(|(column, field)| match column {
                Column::State => missing(field) || field.chars().all(char::is_alphabetic),
                // Kafka allows no spaces in topic names, instance ids, hosts and names of
                // assignors.
                Column::Topic | Column::Instance | Column::Host | Column::Strategy => {
                    !field.contains(char::is_whitespace)
                }
                Column::Member => !field.contains("  ") && !field.contains(" /"),
                _ => true,
            })
    }
}
