//! Reads lists of keys from files and from the output of Redis and memcached clients.
//!
//! A key may be alone on its line (`user:1`), in a numbered reply (`1) "user:1"`), in a list from
//! source code, or in the column “key” of a table.

mod notation;
mod rules;

use super::{ImportedData, KeyList, is_mostly, list_names, refusal, separator};
use explainer::own_data::{Fit, Imported, Line, Reading, Rows, Span, Text, judge};
use explainer::words::count;
use notation::{is_border, is_footer, is_message, key_in, without_number};
use parsers::cells::{Separator, bare_key};
use std::rc::Rc;

/// Only this many lines are searched for a header, and for signs of another command's output.
const HEAD_LINES: usize = 6;
/// Keys are highlighted in the pasted text only up to this line.
const MARKED_LINES: u32 = 200;
const NO_KEY_COLUMN: &str =
    "No column of this table is called “key”: rename the column with the keys, or paste it alone.";

/// Collects the keys while the text is read line by line.
#[derive(Default)]
struct Keys {
    list: KeyList,
    /// The number of the header's line, or 0.
    header: u32,
    /// If the text is a table: the index of the key column, and what separates the columns.
    column: Option<(usize, Separator)>,
    /// Whether the text is a list of memcached’s entries, which ends with “END”.
    is_dump: bool,
}

/// If the text is the output of a command that lists no keys, returns the message that says so.
fn other_output(text: &str) -> Option<&'static str> {
    let mut head = text.lines().filter(|line| !line.trim().is_empty()).take(HEAD_LINES);
    head.find_map(|line| refusal(line, include_str!("refusals.tsv")))
}

/// How sure it is that the text is a list of keys.
pub fn fit(text: &str) -> Fit {
    let is_word = |line: &str| !bare_key(line).contains([' ', '\t', ',', ';', '|']);
    let has_prefix = |line: &str| {
        is_word(line)
            && line.contains(':')
            && !line.contains(['.', '/'])
            && bare_key(line).starts_with(|c: char| c.is_ascii_alphabetic())
            && !line.ends_with(':')
    };
    let is_dumped = |line: &str| {
        line.starts_with("ITEM ") || (line.starts_with("key=") && line.contains(" exp="))
    };
    if other_output(text).is_some() {
        Fit::No
    } else if is_mostly(text, |line| has_prefix(line) || is_dumped(line)) {
        Fit::Likely
    } else {
        Fit::Possible.only_if(is_mostly(text, is_word))
    }
}

pub fn read(text: &Text) -> Result<Reading, String> {
    if let Some(why) = other_output(text.as_str()) {
        return Err(why.into());
    }
    let mut keys = Keys {
        is_dump: text.as_str().contains(" s]\n") || text.as_str().contains(" exp="),
        ..Keys::default()
    };
    let head: Vec<_> =
        text.lines().filter(|line| !line.text.trim().is_empty()).take(HEAD_LINES + 1).collect();
    keys.find_header(&head)?;
    Ok(Reading::Rows(Box::new(keys)))
}

/// SCAN prints a list of two entries: its cursor, and the list of keys.
fn is_cursor(line: Line) -> bool {
    let first_entry = line.text.trim_start().strip_prefix("1) ");
    let is_number = |entry: &str| entry.trim().trim_matches('"').parse::<u64>().is_ok();
    if !first_entry.is_some_and(is_number) {
        return false;
    }

    match line.paste.line(line.number + 1) {
        // The list of keys follows: `2) 1) "user:1"` or `2) (empty array)`.
        Some(next) => without_number(next.text)
            .is_some_and(|entry| entry.starts_with('(') || without_number(entry).is_some()),
        // Far into a long text, the next line is not available. There, a list that starts again
        // at 1 is taken for a further reply of SCAN.
        None => line.number > MARKED_LINES,
    }
}

impl Keys {
    /// Looks for a table's header among the first lines. A header names a column “key”, or has a
    /// border below it.
    fn find_header(&mut self, head: &[Line]) -> Result<(), String> {
        let is_query = |line: &Line| {
            line.text.split_whitespace().any(|word| word.eq_ignore_ascii_case("select"))
        };
        for (index, (line, next)) in head.iter().zip(head.iter().skip(1)).enumerate() {
            let sign = separator(line.text);
            let cells = sign.unwrap_or(Separator::None).split(line.text);
            let key_column = cells
                .iter()
                .position(|cell| line.paste.field(cell.trim_end_matches(':')).is_some());
            let key_column = if index == 0 || sign.is_some() { key_column } else { None };

            let is_underlined = is_border(next.text) && !is_query(line);
            if key_column.is_none() && is_underlined && cells.len() > 1 {
                return Err(NO_KEY_COLUMN.into());
            }
            let is_first = head[..index].iter().all(|above| is_border(above.text))
                || head[..index].iter().any(is_query);
            if key_column.is_some() || (is_underlined && is_first) {
                let column = key_column.unwrap_or(0);
                line.paste.mark_heading(line.span(cells[column]), "Key");
                self.header = line.number;
                self.column = sign.map(|sign| (column, sign));
                break;
            }
        }
        Ok(())
    }

    fn add(&mut self, line: Line, cell: &str, key: &[u8]) -> Result<(), String> {
        if line.number > MARKED_LINES {
            line.paste.end_marks(Span::whole_line(line.number));
        }
        line.mark(cell, "Key");
        self.list.add(key)
    }
}

impl Rows for Keys {
    fn line(&mut self, line: Line) -> Result<(), String> {
        let text = line.text.trim_ascii();
        if line.number <= self.header || matches!(text, "" | "[" | "]") || is_border(text) {
            return Ok(());
        }
        // Nested lists have several numbers: `2) 1) "user:1"`.
        let mut entry = text;
        while let Some(rest) = without_number(entry) {
            entry = rest;
        }
        if is_message(entry)
            || is_footer(text)
            || is_cursor(line)
            || (self.is_dump && text == "END")
        {
            line.skip("a message of the client");
            return Ok(());
        }

        if let Some((column, separator)) = self.column {
            return separator
                .split(text)
                .get(column)
                .map_or(Ok(()), |cell| self.add(line, cell, cell.as_bytes()));
        }

        // A list from source code: `["user:1", "user:2"]`.
        let list =
            text.trim_end_matches(',').strip_prefix('[').and_then(|list| list.strip_suffix(']'));
        match list.filter(|list| list.contains(['"', '\''])) {
            Some(list) => Separator::Byte(b',')
                .split(list)
                .iter()
                .try_for_each(|item| self.add(line, item, &key_in(item))),
            None => self.add(line, entry, &key_in(entry)),
        }
    }

    fn has_stopped(&self) -> bool {
        self.list.is_full
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let keys = &self.list.keys;
        let is_long = keys.len() > 3;
        let shown = if is_long { 1 } else { keys.len() as u32 };
        let joint = if is_long { ", the first of them" } else { ":" };
        let first: Vec<_> = (0..shown).map(|id| keys.text(id)).collect();
        let names = list_names(first.iter().map(String::as_str)).ok_or("No keys were found.")?;
        let summary = format!("{}{joint} {names}", count(keys.len(), "key"));
        let imported = Imported::new("Your keys", summary, judge(&self.list, rules::RULES));
        Ok(imported.playing(ImportedData::Keys(Rc::new(self.list.keys)), Vec::new()))
    }
}
