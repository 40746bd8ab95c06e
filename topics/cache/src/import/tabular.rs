//! Reads the key, the size and the operation of each request in a log, a table or JSON.
//!
//! The first lines are split into a `Sample` of fields, from which the role of each field is
//! guessed. A `Picker` lets the user override each guess.

use super::commands::operation_named;
use super::format::MAX_LINES;
use super::requests::{Requests, outcome};
use crate::model::trace::Op;
use explainer::own_data::{Line, Text};
use explainer::words::shortened;
use parsers::records::names::{self, COUNT, KEY, TIME};
use parsers::records::{
    Field, Filter, Format, Guess, Picker, Place, Records, Row, Sample, find, is_missing, log,
};
use quantity::Separators;
use sim::decimal;

pub const COUNTS: &str = "These are counts of each key, but the order of the requests matters: \
                          paste the requests themselves, one per line.";
const NO_KEY: &str =
    "No field has a name such as “key”, “url” or “path”: choose the field with the requested keys.";

/// Where the fields of a request are.
struct Fields {
    key: Place,
    size: Option<Place>,
    operation: Option<Place>,
    /// How often the request is repeated, as in CacheLib traces.
    repeats: Option<Place>,
    filter: Filter,
    /// Whether every record needs a key. A log also has lines that are no requests.
    is_table: bool,
    /// Consecutive requests often have the same operation, which is then looked up once.
    last_operation: (String, Op),
}

pub struct Tabular {
    pub records: Records,
    fields: Fields,
    /// Whether the log says of its requests that they were hits or misses.
    has_outcomes: bool,
}

/// Whether a table lists how often each key was requested, and not the requests.
fn has_totals(sample: &Sample, key: &Field) -> bool {
    let is_count = |field: &Field| {
        field.is_numeric() && names::words(&field.name).last().is_some_and(|word| COUNT.fits(word))
    };
    let has_rates = sample.fields.iter().any(|field| {
        field.is_numeric() && find::is_rate(field) && names::has_word(&field.name, "requests")
    });
    let has_unique_keys = sample.len() > 1 && key.distinct() == sample.len();
    let has_counts = || sample.fields.iter().any(is_count) || find::totals(sample).is_some();
    // A time, or CacheLib's count of repeats, shows that the rows are requests after all.
    let is_trace = sample.named("opcount").is_some()
        || sample.fields.iter().any(|field| TIME.fits(&field.name));
    has_rates || (has_unique_keys && has_counts() && !is_trace)
}

impl Tabular {
    /// Decides which fields have the key, the size and the operation.
    pub fn open(all: &Sample, text: &Text) -> Result<Tabular, String> {
        let mut picker = Picker::new(all, text);
        let filter = match (Filter::for_requests(all, "http_reqs"), find::key(all).key) {
            // An application may log the keys of its cache between its HTTP requests.
            (Filter::Having { marker, .. }, Some(key)) if marker != key.place => Filter::All,
            (filter, _) => filter,
        };
        let (sample, filter) = picker.filter(all, filter);

        let found = find::key(&sample);
        // One document with a field such as `name` is a configuration or a message.
        let is_document = |key: &&Field| {
            sample.layout.format.is_json() && sample.len() < 2 && !KEY.fits_well(&key.name)
        };
        let question = "No column has a name such as “key”. Is this one the requested key?";
        let guess = Guess::asking_if(
            found.is_doubtful,
            found.key.filter(|key| !is_document(key)),
            question,
        );
        let key = picker.field("key", &sample, guess).ok_or(NO_KEY)?;
        if has_totals(&sample, key) {
            return Err(COUNTS.into());
        }

        // Picks the field for a role other than the key's.
        let mut optional = |role, guess: Option<&Field>| {
            let guess = Guess::sure(guess.filter(|field| field.place != key.place));
            let field =
                if sample.fields.len() > 1 { picker.field(role, &sample, guess) } else { None };
            field.map(|field| field.place.clone())
        };
        // Spreadsheets write sizes such as “1 297”, which in other fields would be two numbers.
        let is_grouped = |text: &str| text.contains(char::is_whitespace) && size_of(text).is_some();
        let size =
            found.size.or_else(|| sample.best(&names::SIZE, |field| field.is_mostly(is_grouped)));
        let fields = Fields {
            key: key.place.clone(),
            size: optional("size", size),
            operation: optional("operation", found.operation),
            repeats: sample.named("opcount").and_then(|repeats| optional("count", Some(repeats))),
            filter,
            last_operation: (String::new(), Op::Read),
            is_table: matches!(sample.layout.format, Format::Table(_))
                && matches!(key.place, Place::Column(_)),
        };

        let has_outcomes =
            text.lines().take(MAX_LINES).filter_map(|line| outcome(line.text)).count() > 1;
        Ok(Tabular { records: Records::new(&sample.layout, picker.roles()), fields, has_outcomes })
    }

    pub fn line(&mut self, line: Line, requests: &mut Requests) -> Result<(), String> {
        let reads_before = requests.builder.reads;
        self.records.line(line, &mut |row| self.fields.read(row, requests))?;
        if self.has_outcomes && requests.builder.reads == reads_before + 1 {
            requests.add_outcome(line);
        }
        Ok(())
    }
}

/// The operation with this name. `last` remembers the previous name and its operation, so that a
/// repeated name is not looked up again.
fn op_named(name: &str, last: &mut (String, Op)) -> Result<Op, String> {
    let (last_name, last_op) = last;
    if name != last_name {
        let unknown =
            || format!("“{}” is not an operation such as get or set", shortened(name, 30));
        *last_op = operation_named(name).ok_or_else(unknown)?;
        last_name.replace_range(.., name);
    }
    Ok(*last_op)
}

impl Fields {
    fn read(&mut self, row: &Row, requests: &mut Requests) -> Result<(), String> {
        if !self.filter.keeps(row) {
            return Ok(());
        }
        let cell = row.find(&self.key);
        if row.is_total(Some(&self.key)) {
            row.skip("not a request for a key");
            return Ok(());
        }
        let key = match cell {
            None if self.is_table => {
                return Err("this row ends before the column with the key".into());
            }
            Some("") if self.is_table => return Err("the key is missing".into()),
            key => key.unwrap_or_default(),
        };
        if is_missing(key) {
            row.skip("not a request for a key");
            return Ok(());
        }

        let size = size_of(row.get(self.size.as_ref()));
        let repeats =
            self.repeats.as_ref().and_then(|place| size_of(row.find(place)?)).unwrap_or(1);
        for key in std::iter::once(key).chain(row.further(&self.key)) {
            // nginx logs a whole request line as one field: `GET /a HTTP/1.1`.
            let may_be_request_line = key.starts_with(|c: char| c.is_ascii_uppercase());
            let (key, operation) = if may_be_request_line && let Some(request) = log::request(key) {
                (request.target, request.method)
            } else {
                (key, row.get(self.operation.as_ref()))
            };

            let op = op_named(operation, &mut self.last_operation)?;
            for _ in 0..repeats {
                requests.add(op, key.as_bytes(), size, || row.span(&self.key))?;
                if requests.has_more || op == Op::Delete {
                    break;
                }
            }
        }
        Ok(())
    }
}

/// Parses a field as a size in bytes. `None` if it is not a size.
fn size_of(text: &str) -> Option<u32> {
    // Bytes have no fractions, so both 1.024 and 1,024 mean 1024.
    let bytes = quantity::integer(text, Separators::Typed)
        .map(|bytes| bytes as f64)
        .or_else(|| decimal::parse(text));
    Some(bytes.filter(|bytes| (0.0..=4e9).contains(bytes))? as u32)
}
