//! Imports the reader's own documents: one in each line, or one field of a table or of JSON.
//! `fields` guesses which of these a paste is, and `rules` comments on the result.

mod fields;
mod rules;

use crate::model::Tokenizer;
use crate::settings::Setting;
use explainer::SettingSpec;
use explainer::own_data::{
    Import, Imported, InputMode, Line, OwnData, Reading, Rows, Span, Text, judge,
};
use explainer::words::count;
use parsers::records::{self, Picker, Place, Records};
use std::any::Any;
use std::rc::Rc;

const MOST_DOCUMENTS: usize = 2_000;
const MOST_TEXT_BYTES: usize = 200_000;
const MOST_FILE_BYTES: usize = 16 << 20;
const MAX_LENGTH_IN_LINK: usize = 4_000;

/// The imported texts, or `None` while the generated documents are used.
#[derive(Clone, Default)]
pub struct OwnDocuments(pub Option<Rc<Vec<Rc<str>>>>);

impl OwnData for OwnDocuments {
    const IMPORTS: &'static [Import] = &[Import {
        key: "texts",
        kind: "documents",
        title: "Your documents",
        hint: "Paste one document in each line, a table with a header, or JSON, such as a reply \
               of Elasticsearch or Solr. Up to 2,000 documents with 200 kB of text are indexed.",
        example: "Restart the worker when its queue is full\n\
                  The queue drains after a restart\n\
                  Rotate the keys of the workers\n",
        fit: |text| records::fit(text, |_, lines| fields::fit(lines)),
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: MOST_FILE_BYTES,
        read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(documents) = made.downcast::<OwnDocuments>() {
            *self = *documents;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match self.0.as_ref().map(|texts| texts.join("\n")) {
            None => (Vec::new(), None),
            Some(lines) if lines.len() > MAX_LENGTH_IN_LINK => {
                (Vec::new(), Some("your documents".into()))
            }
            Some(lines) => (vec![("texts", lines)], None),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "texts" {
            return None;
        }
        if value.len() > MAX_LENGTH_IN_LINK {
            let why = "documents in a link may have at most 4,000 bytes; paste them instead";
            return Some(Err(why.into()));
        }

        let texts: Vec<Rc<str>> = value.lines().filter_map(document).collect();
        if texts.is_empty() {
            return Some(Err("there is no word; write one document in each line".into()));
        }
        self.0 = Some(texts.into());
        Some(Ok(()))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        self.0.is_some() && setting.is(Setting::Documents)
    }
}

/// A text as a document, if it has a word.
fn document(text: &str) -> Option<Rc<str>> {
    if Tokenizer::Unicode61.tokens(text).is_empty() {
        return None;
    }
    Some(text.replace(char::is_control, " ").trim().into())
}

/// The documents that have been read so far.
#[derive(Default)]
struct Collection {
    texts: Vec<Rc<str>>,
    bytes: usize,
    /// The first document with HTML tags.
    markup: Option<Span>,
    /// The labels of the other fields that have text.
    unindexed: Vec<String>,
}

impl Collection {
    fn is_too_large(&self) -> bool {
        self.texts.len() > MOST_DOCUMENTS || self.bytes > MOST_TEXT_BYTES
    }

    fn push(&mut self, text: &str, at: Span) -> Result<(), String> {
        if text.contains("</") || text.contains("<br") {
            self.markup.get_or_insert(at);
        }
        self.bytes = self.bytes.saturating_add(text.len());
        if !self.is_too_large() {
            self.texts.push(
                document(text).ok_or("this document has no letters or digits, and is left out")?,
            );
        }
        Ok(())
    }
}

/// Reads a paste line by line.
#[derive(Default)]
struct Documents {
    /// The parser of the records, and the field that has the text. `None` if each line is a
    /// document.
    table: Option<(Records, Place)>,
    /// Whether the next line is the name of the only column.
    is_at_title: bool,
    collection: Collection,
}

/// Whether a line is blank, a rule, or an end of a list in a program: `docs = [`.
fn is_decoration(line: &str) -> bool {
    records::is_margin(line) || line.ends_with("= [") || ["", "]", "];"].contains(&line)
}

fn read(text: &Text) -> Result<Reading, String> {
    let lines = &records::first_lines(text)?;
    if fields::is_only_a_header(lines) {
        return Err("This is the header of a table, without rows: paste its rows too.".into());
    }

    let Some(mut sample) = fields::records(lines) else {
        let is_at_title = matches!(lines[..], [first, _, ..] if fields::is_title(first));
        return Ok(Reading::Rows(Box::new(Documents { is_at_title, ..Documents::default() })));
    };
    let mut picker = Picker::new(&sample, text);
    if sample.is_empty() {
        return Err("This result is empty: paste one that has documents.".into());
    }

    sample.fields.retain(fields::is_whole);
    let Some(field) = picker.field("text", &sample, fields::text(&sample)) else {
        return Err("No field with text was found: choose one, or export the documents with \
                    their text."
            .into());
    };
    let others =
        sample.fields.iter().filter(|other| other.place != field.place && fields::has_text(other));
    let unindexed = others.map(|other| other.label.clone()).collect();
    let collection = Collection { unindexed, ..Collection::default() };
    let table = Some((Records::new(&sample.layout, picker.roles()), field.place.clone()));
    Ok(Reading::Rows(Box::new(Documents { table, is_at_title: false, collection })))
}

impl Rows for Documents {
    fn line(&mut self, line: Line) -> Result<(), String> {
        match &mut self.table {
            Some((records, place)) => records.line(line, &mut |row| {
                // A field can have several values, which together make one document.
                let parts: Vec<_> =
                    [row.get(Some(place))].into_iter().chain(row.further(place)).collect();
                if parts == [""] {
                    return Err("the indexed field is empty, so this document is left out".into());
                }
                self.collection.push(&parts.join(" "), row.span(place))
            })?,
            None if is_decoration(line.text.trim()) => {}
            None if self.is_at_title => {
                self.is_at_title = false;
                line.skip("a heading");
            }
            None => self.collection.push(line.text, line.mark(line.text, "text"))?,
        }
        Ok(())
    }

    fn has_stopped(&self) -> bool {
        self.collection.is_too_large()
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let Documents { table, collection, .. } = *self;
        if collection.is_too_large() {
            return Err("These are more than 2,000 documents or 200 kB of text: paste a part of \
                        them."
                .into());
        } else if collection.texts.is_empty() {
            return Err("No word was found: paste one document in each line.".into());
        }

        let summary = count(collection.texts.len(), "document")
            + if table.is_none() { ", one in each line" } else { "" };
        let mut findings = judge(&collection, rules::RULES);
        findings.extend(table.and_then(|(records, _)| records.shortfall()));
        let data = OwnDocuments(Some(collection.texts.into()));
        Ok(Imported::new("Your documents", summary, findings)
            .playing(data, vec![(Setting::Show.key(), "documents".into())]))
    }
}
