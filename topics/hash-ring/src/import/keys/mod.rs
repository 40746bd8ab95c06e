//! Reads lists of keys from files and from the output of Redis and memcached clients.

mod notation;
mod rules;

use super::{ImportedData, KeyList, is_mostly, list_names, refusal, separator};
use explainer::own_data::{Fit, Imported, Line, Reading, Rows, Span, Text, judge};
use explainer::words::count;
use notation::{is_footer, is_message, is_rule, key_in, without_number};
use parsers::cells::{Separator, bare_key};
use std::rc::Rc;

/// Only this many lines are searched for a header, and for signs of another command's output.
const HEAD_LINES: usize = 6;
const MARKED_LINES: u32 = 200;
const NO_KEY_COLUMN: &str =
    "No column of this table is called “key”: rename the column with the keys, or paste it alone.";

#[derive(Default)]
struct Keys {
    list: KeyList,
    /// The number of the header's line, or 0.
    header: u32,
    column: Option<(usize, Separator)>,
    /// Whether the text is a list of memcached’s entries, which ends with “END”.
    is_dump: bool,
}

fn other_output(text: &str) -> Option<&'static str> {
    let mut head = text.lines().filter(|line| !line.trim().is_empty()).take(HEAD_LINES);
    head.find_map(|line| refusal(line, include_str!("refusals.tsv")))
}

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
    Fit::Likely
        .only_if(is_mostly(text, |line| has_prefix(line) || is_dumped(line)))
        .max(Fit::Possible.only_if(is_mostly(text, is_word)))
        .only_if(other_output(text).is_none())
}

pub fn read(text: &Text) -> Result<Reading, String> {
    if let Some(why) = other_output(text.as_str()) {
        return Err(why.into());
    }
    let mut keys = Keys {
        is_dump: text.as_str().contains(" s]\n") || text.as_str().contains(" exp="),
        ..Keys::default()
    };
    keys.find_header(
        &text
            .lines()
            .filter(|line| !line.text.trim().is_empty())
            .take(HEAD_LINES + 1)
            .collect::<Vec<_>>(),
    )?;
    Ok(Reading::Rows(Box::new(keys)))
}

/// SCAN prints a list of two entries: its cursor, and the list of keys.
fn is_cursor(line: Line) -> bool {
    let number = line
        .text
        .trim_start()
        .strip_prefix("1) ")
        .and_then(|it| it.trim().trim_matches('"').parse::<u64>().ok());
    // The next line is not known far into a long text. There, a list that begins again is a further
    // reply of SCAN.
    let is_list = |next: Line| {
        without_number(next.text)
            .is_some_and(|it| it.starts_with('(') || without_number(it).is_some())
    };
    number.is_some() && line.paste.line(line.number + 1).map_or(line.number > MARKED_LINES, is_list)
}

impl Keys {
    /// A header names a column “key”, or has a border below it.
    fn find_header(&mut self, head: &[Line]) -> Result<(), String> {
        let is_query = |line: &Line| {
            line.text.split_whitespace().any(|word| word.eq_ignore_ascii_case("select"))
        };
        for (index, (line, next)) in head.iter().zip(head.iter().skip(1)).enumerate() {
            let sign = separator(line.text);
            let cells = sign.unwrap_or(Separator::None).split(line.text);
            let named = cells
                .iter()
                .position(|cell| line.paste.field(cell.trim_end_matches(':')).is_some());
            let named = if index == 0 || sign.is_some() { named } else { None };
            let is_underlined = is_rule(next.text) && !is_query(line);
            if named.is_none() && is_underlined && cells.len() > 1 {
                return Err(NO_KEY_COLUMN.into());
            }
            let is_first = head[..index].iter().all(|it| is_rule(it.text))
                || head[..index].iter().any(is_query);
            if named.is_some() || (is_underlined && is_first) {
                let column = named.unwrap_or(0);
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
        if line.number <= self.header || matches!(text, "" | "[" | "]") || is_rule(text) {
            return Ok(());
        }
        let entry =
            std::iter::successors(Some(text), |it| without_number(it)).last().unwrap_or(text);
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
                .try_for_each(|it| self.add(line, it, &key_in(it))),
            None => self.add(line, entry, &key_in(entry)),
        }
    }

    fn has_stopped(&self) -> bool {
        self.list.is_full
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let keys = &self.list.keys;
        let (shown, joint) =
            if keys.len() > 3 { (1, ", the first of them") } else { (keys.len() as u32, ":") };
        let first: Vec<_> = (0..shown).map(|id| keys.text(id)).collect();
        let names = list_names(first.iter().map(String::as_str)).ok_or("No keys were found.")?;
        let summary = format!("{}{joint} {names}", count(keys.len(), "key"));
        let imported = Imported::new("Your keys", summary, judge(&self.list, rules::RULES));
        Ok(imported.playing(ImportedData::Keys(Rc::new(self.list.keys)), Vec::new()))
    }
}
