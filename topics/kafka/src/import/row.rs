//! Splits a row of a pasted table into a field for each column of its header.
//!
//! ```text
//! GROUP  CONSUMER-ID  GROUP-INSTANCE-ID  HOST        CLIENT-ID   #PARTITIONS
//! shop   app-6f1d…                       /10.1.0.11  my client   3
//! ```
//!
//! Fields may be blank or contain spaces, and the alignment may have been lost. So several ways to
//! split are tried, and the first counts in which every field is plausible for its column.

use super::columns::{Column, Header, Listing, missing, number};
use super::described::is_complete_id;
use link::shorten;
use parsers::cells::{Separator, column_of};

impl Header {
    /// Reads the fields of a row. An error says what was expected.
    pub fn row<'a>(&self, line: &'a str) -> Result<Row<'a>, String> {
        let words: Vec<_> = line.split_whitespace().collect();
        self.by_cells(line)
            .filter(Row::is_sound)
            .or_else(|| self.by_places(line).filter(Row::is_sound))
            .or_else(|| self.by_words(line, &words))
            .or_else(|| self.with_other_end(&words))
            .or_else(|| self.without_blank_fields(&words))
            .ok_or_else(|| self.expected(&words))
    }

    /// Reads a row in which each column has exactly one word.
    pub fn exact_row<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let words: Vec<_> = line.split_whitespace().collect();
        // The coordinator has two words: its address and its id.
        let expected = self.columns.len() + if self.has(Column::Coordinator) { 1 } else { 0 };
        // A list such as “orders(0,1), payments(2)” counts as one word.
        let list_items = words.iter().rev().skip(1).filter(|word| word.ends_with("),")).count();
        if words.len() - list_items != expected {
            return None;
        }
        self.by_words(line, &words)
    }

    /// Says why these words are no row.
    fn expected(&self, words: &[&str]) -> String {
        let columns = self.columns.len();
        if words.len() == columns
            && let Some(field) = self.filled(words).not_a_number()
        {
            return format!("“{}” stands where a number belongs", shorten(field));
        }
        format!("the header has {columns} fields, but here there are {}", words.len())
    }

    /// The row with these cells in its first columns.
    fn filled<'a>(&self, cells: &[&'a str]) -> Row<'a> {
        let columns = self.columns.iter().map(|(column, _)| *column);
        Row { fields: columns.zip(cells.iter().copied()).collect() }
    }

    /// Reads the fields between tabs, commas or bars.
    fn by_cells<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let cells = match self.separator {
            Separator::Spaces if line.contains('\t') => Separator::Byte(b'\t').split(line),
            Separator::Spaces => return None,
            separator => separator.split(line),
        };

        // A line may lack the blank cells at its end.
        let fewest = if self.separator == Separator::Spaces {
            self.needed()
        } else {
            let partition =
                self.columns.iter().position(|(column, _)| *column == Column::Partition);
            partition.unwrap_or(0) + 1
        };
        let allowed = fewest.max(2)..=self.columns.len() + 1;
        if allowed.contains(&cells.len()) { Some(self.filled(&cells)) } else { None }
    }

    /// The minimum number of fields in a row: up to the last partition, offset or lag column.
    fn needed(&self) -> usize {
        let is_required = |(column, _): &(Column, usize)| {
            matches!(column, Column::Partition | Column::Committed | Column::End | Column::Lag)
        };
        self.columns.iter().rposition(is_required).map_or(self.columns.len(), |last| last + 1)
    }

    /// Reads fields of one word each. Some may be blank, and the last one may have several words.
    fn by_words<'a>(&self, line: &'a str, words: &[&'a str]) -> Option<Row<'a>> {
        // Without column padding, blank fields are invisible. So also try parsing the row with a
        // blank instance id or assignor.
        let blanks = [None, Some(Column::Instance), Some(Column::Strategy)];
        let mut rows =
            blanks.into_iter().filter_map(|blank| self.by_words_without(line, words, blank));
        rows.find(Row::is_sound)
    }

    /// Gives each column the next word, except for the column that is assumed to be `blank`.
    fn by_words_without<'a>(
        &self,
        line: &'a str,
        words: &[&'a str],
        blank: Option<Column>,
    ) -> Option<Row<'a>> {
        let mut fields = Vec::new();
        let mut words = words.iter();
        for (index, &(column, _)) in self.columns.iter().enumerate() {
            if Some(column) == blank {
                fields.push((column, ""));
                continue;
            }

            let word = words.next()?;
            let is_last = index + 1 == self.columns.len();
            let may_have_spaces = matches!(
                column,
                Column::Client | Column::Assignment | Column::Error | Column::Other
            );
            let field = if column == Column::Coordinator {
                // This is two words, as in “broker-2:9092 (2)”, separated by one or two spaces.
                let id = words.next()?;
                let end = column_of(line, id) + id.chars().count();
                between(line, column_of(line, word), Some(end))
            } else if is_last && may_have_spaces {
                between(line, column_of(line, word), None).trim_end()
            } else {
                word
            };
            fields.push((column, field));

            if is_last && !may_have_spaces && words.next().is_some() {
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
        if self.listing != Listing::Offsets || words.len() < self.needed() || has_more_numbers {
            return None;
        }
        Some(self.filled(words)).filter(Row::is_sound)
    }

    /// Parses a row whose committed offset and lag are blank, so that it has two words fewer than
    /// the header has columns.
    fn without_blank_fields<'a>(&self, words: &[&'a str]) -> Option<Row<'a>> {
        let offsets = [Column::Committed, Column::End, Column::Lag];
        if self.listing != Listing::Offsets || !offsets.iter().all(|column| self.has(*column)) {
            return None;
        }
        if words.len() + 2 != self.columns.len() {
            return None;
        }

        let mut words = words.iter().copied();
        let mut fields = Vec::new();
        for &(column, _) in &self.columns {
            let is_blank = matches!(column, Column::Committed | Column::Lag);
            let field = if is_blank { "" } else { words.next().unwrap_or_default() };
            fields.push((column, field));
        }
        Some(Row { fields }).filter(|row| row.get(Column::End).is_some() && row.is_sound())
    }

    /// Parses a fixed-width row using the header's column positions. An overlong field shifts later
    /// fields to the right.
    fn by_places<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let mut fields = Vec::new();
        let &(_, mut from) = self.columns.first()?;
        for (index, &(column, position)) in self.columns.iter().enumerate() {
            let next_column = self.columns.get(index + 1);
            let rest = between(line, from, None);
            let field = match next_column.map(|(_, next)| next.saturating_sub(position)) {
                None | Some(0) => rest,
                Some(column_width) => {
                    let width = field_width(rest, column_width)?;
                    from += width;
                    between(rest, 0, Some(width))
                }
            };

            let is_blank = field.trim().is_empty();
            let may_be_blank =
                matches!(column, Column::Instance | Column::Client | Column::Strategy);
            let starts_late = field.starts_with(char::is_whitespace) && !is_blank;
            if starts_late || (is_blank && !may_be_blank) {
                return None;
            }

            // If the header line was truncated, a last field that reaches the same width may be
            // truncated too. Ignore such a field unless it is a member id.
            let may_be_cut = next_column.is_none()
                && self.cut_at.is_some_and(|end| from + field.chars().count() >= end);
            let is_ignored = may_be_cut && column != Column::Member;
            fields.push((column, if is_ignored { "" } else { field.trim_end() }));
        }
        Some(Row { fields })
    }
}

/// The width of the field with which `text` begins, including its padding. If no space precedes the
/// next column, the field has overflowed and ends at the next space.
fn field_width(text: &str, column_width: usize) -> Option<usize> {
    let fits = between(text, column_width - 1, Some(column_width)).trim().is_empty();
    if fits { Some(column_width) } else { Some(text.chars().position(char::is_whitespace)? + 1) }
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
    pub fn get(&self, wanted: Column) -> Option<&'a str> {
        let (_, field) =
            self.fields.iter().find(|(column, field)| *column == wanted && !missing(field))?;
        Some(field)
    }

    /// Whether the row ends in the middle of a member id.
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
