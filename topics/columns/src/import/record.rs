//! Reads one pasted JSON record, and says what each format makes of it.

use super::Data;
use crate::model::record::json::{self, Parsed};
use crate::model::record::{Format, Message, Role};
use crate::settings::Setting;
use crate::words::brief;
use explainer::own_data::{Finding, Fit, Imported, Reading, Rule, Span, Text, judge};
use explainer::words::{capitalised, count, listed, whole_percent};

pub const MOST_BYTES: usize = 16_000;
const RULES: &[Rule<Record>] = &[sizes, negative_numbers, largest_field, nulls];

struct Record {
    parsed: Parsed,
    negative_numbers: Vec<Span>,
}

pub fn parse(text: &str) -> Result<Parsed, String> {
    if text.len() > MOST_BYTES {
        return Err("a record may have at most 16 kB; paste a part of it, or paste many records \
                    as a table"
            .into());
    }
    let parsed = json::parse(text)?;
    if parsed.fields.is_empty() {
        Err("this object has no values; paste one that has some".into())
    } else {
        Ok(parsed)
    }
}

pub fn fit(text: &str) -> Fit {
    Fit::Possible.only_if(parse(text).is_ok())
}

pub fn read(text: &Text) -> Result<Reading, String> {
    // Skip any lines of prose before the object.
    let is_prose = |line: &&str| !line.contains(['{', '[', '"']);
    let start: usize = text.as_str().split_inclusive('\n').take_while(is_prose).map(str::len).sum();
    let json = text
        .as_str()
        .get(start..)
        .filter(|rest| rest.trim_start().starts_with('{'))
        .unwrap_or(text.as_str());
    let record = Record {
        parsed: parse(json).map_err(|why| capitalised(&why) + ".")?,
        negative_numbers: mark(text, json),
    };
    let mut findings = judge(&record, RULES);
    findings.push(Finding::limit(
        "The schema is guessed: whole numbers have 64 bits, dates stay text, and no object is a \
         map.",
    ));
    let imported =
        Imported::new("Your record", count(record.parsed.fields.len(), "field"), findings);
    let data = Data { table: None, record: Some(record.parsed.fields.into()) };
    Ok(Reading::Done(imported.playing(data, vec![(Setting::Show.key(), "formats".into())])))
}

/// Marks the names and values of valid JSON, and returns where negative whole numbers stand.
fn mark(text: &Text, json: &str) -> Vec<Span> {
    const PUNCTUATION: [char; 6] = ['{', '}', '[', ']', ',', ':'];
    let mut is_quoted = false;
    let mut is_escaped = false;
    let mut negative = Vec::new();

    // Split after each punctuation mark that is outside a string.
    let pieces = json.split_inclusive(|sign| {
        is_quoted ^= sign == '"' && !is_escaped;
        is_escaped = sign == '\\' && !is_escaped;
        !is_quoted && PUNCTUATION.contains(&sign)
    });
    for piece in pieces {
        let token = piece.trim_end_matches(PUNCTUATION).trim();
        let field = if piece.ends_with(':') {
            "name"
        } else if token.starts_with('"') {
            "text"
        } else if token.parse::<i64>().is_ok() {
            "whole number"
        } else if matches!(token, "true" | "false" | "null") {
            token
        } else {
            "fraction"
        };
        let at = text.mark(token, field);
        if token.parse().is_ok_and(i64::is_negative) {
            negative.push(at);
        }
    }
    negative
}

fn sizes(record: &Record) -> Option<Finding> {
    let messages = Format::ALL.map(|format| Message::of(&record.parsed.fields, format));
    let sizes = messages.each_ref().map(|message| {
        format!("{} as {}", count(message.bytes.len(), "byte"), message.format.name())
    });
    let [json, ..] = &messages;
    let names = whole_percent(json.bytes_for(Role::Name) as f64 / json.bytes.len() as f64);
    let reason = format!("That is without spacing or compression. Names are {names} of the JSON.");
    Some(Finding::note(format!("It takes {}.", listed(&sizes))).because(reason).on_field("name"))
}

fn negative_numbers(record: &Record) -> Option<Finding> {
    let finding = Finding::note("A negative number takes 10 bytes in Protobuf, plus its tag.")
        .because(
            "As int32 or int64, it is written with all 64 bits, seven in each byte. The ZigZag \
             encoding of sint64 writes −1 in one byte. That suits only a new field: if an \
             existing one changes its type, its values are silently misread.",
        );
    (!record.negative_numbers.is_empty()).then(|| finding.on(record.negative_numbers.clone()))
}

fn largest_field(record: &Record) -> Option<Finding> {
    let fields = &record.parsed.fields;
    let protobuf = Message::of(fields, Format::Protobuf);
    let (length, field) = (0..fields.len())
        .filter_map(|field| Some((protobuf.span_of(field)?.len(), field)))
        .max()?;
    let name = brief(&fields[field].name);
    let size = count(length, "byte");
    (fields.len() > 1)
        .then(|| Finding::note(format!("The largest field in Protobuf is “{name}”, with {size}.")))
}

fn nulls(record: &Record) -> Option<Finding> {
    let finding =
        Finding::note(format!("All sizes leave out {}.", count(record.parsed.nulls, "null")));
    (record.parsed.nulls > 0).then(|| {
        finding.because("A field that may be null costs Avro one more byte.").on_field("null")
    })
}
