//! Finds the row of the table that some words mean, in any order, in the plural, or through
//! synonyms.
//! A name matches whole or not at all.

use super::phrase::text_of;
use super::token::{Kind, Token, has, span_of};
use super::value::Value;
use super::vocabulary::{MOBILE_NETWORKS, PARALLEL, is_among};
use crate::model::numbers::{MEASUREMENTS, NumberSet};
use crate::model::path::Distribution;
use crate::model::table::{self, NUMBERS};
use estimate::notepad::says;
use sim::spelling::Lowercase;
use std::sync::LazyLock;

/// Each word stands for the first of its row.
const SYNONYMS: &[&str] = &[
    "read reading reference ref access lookup fetch hit get load scan io i/o getitem getobject",
    "memory ram dram mem",
    "disk hdd hard spinning",
    "ssd flash nvme",
    "trip roundtrip rtt hop ping packet",
    "datacenter datacentre dc center centre lan",
    "ocean intercontinental transoceanic",
    "atlantic transatlantic",
    "mispredict misprediction mispredicted",
    "database db sql",
    "query queries",
    "redis memcached memcache valkey",
    "blob s3 gcs",
    "lock unlock lock/unlock",
    "california ca us-west-1",
    "compress compression zippy snappy",
    "send receive transfer",
    "write put putitem putobject",
    "cross across inter between",
    "zone az",
    "ebs gp3",
    "4g lte",
    "fibre fiber",
    "postgres postgresql mysql",
    "dynamodb dynamo",
    "node nodejs node.js",
    "virginia us-east-1",
    "oregon us-west-2",
    "ireland eu-west-1",
    "london eu-west-2",
    "frankfurt eu-central-1",
    "tokyo ap-northeast-1",
    "singapore ap-southeast-1",
    "sydney ap-southeast-2",
];
const IGNORED: &str = "a an the one from to of in on over within inside intra same and back with \
                       round main data drive store random randomly sequential sequentially seq \
                       serial series each do op operation at time availability storage aws";

/// The key of a row, and the sets of words that mean it besides its names.
const MEANINGS: [(&str, &str); 13] = [
    ("l1", "l1 read"),
    ("l2", "l2 read"),
    ("mutex", "mutex lock"),
    ("mispredict", "branch miss"),
    ("ssd", "ssd seek"),
    ("fsync", "ssd fsync"),
    ("seek", "seek"),
    ("datacenter", "datacenter call,datacenter network trip"),
    ("coasts", "coast,coast trip,country trip,us east west trip"),
    (
        "ocean",
        "ocean trip,atlantic,atlantic trip,atlantic ocean trip,california netherlands trip,send \
         trip california netherlands",
    ),
    ("proxy", "proxy trip"),
    ("query", "database query,redis read,redis call"),
    ("commit", "database commit"),
];
/// The same for the rows that give the time for a size, with that size in bytes.
const PER_SIZE: [(&str, &str, f64); 6] = [
    ("memory-mb", "memory,memory read", 1e6),
    ("ssd-mb", "ssd,ssd read", 1e6),
    ("disk-mb", "disk,disk read", 1e6),
    ("net-mb", "network,network read,network send,network download,network upload", 1e6),
    ("compress", "compress", 1e3),
    ("hash", "hash", 64.0),
];
/// Below this many bytes, finding the data on a drive takes longer than reading it.
const SMALLEST_SEQUENTIAL_READ: f64 = 100e3;
/// The sizes in bytes for which the sources give the time of a random read.
const PAGE_SIZES: std::ops::RangeInclusive<f64> = 4_000.0..=8_192.0;

fn is_form_of(word: &str, stem: &str) -> bool {
    matches!(word.strip_prefix(stem), Some("" | "s" | "es"))
}

fn meaningful_words(text: &str) -> Vec<&str> {
    let is_in = |word: &str, list: &str| list.split(' ').any(|stem| is_form_of(word, stem));
    let stem = |word| {
        SYNONYMS
            .iter()
            .find(|row| is_in(word, row))
            .and_then(|row| row.split(' ').next())
            .unwrap_or(word)
    };
    let mut words = Vec::new();
    for compound in text.split(' ') {
        for word in stem(compound).split(['-', '–']) {
            if word.contains(char::is_alphanumeric)
                && !is_in(word, IGNORED)
                && !is_among(word, PARALLEL)
            {
                words.push(stem(word));
            }
        }
    }
    // “Across zones” is another trip than “in a zone”, but “across the ocean” is the same as “over
    // the ocean”.
    if !words.iter().any(|word| is_in(word, "zone region datacenter"))
        || text.contains("across the d")
    {
        words.retain(|word| *word != "cross");
    }
    words
}

fn means(words: &[&str], stems: &[&str]) -> bool {
    words.iter().all(|word| stems.iter().any(|stem| is_form_of(word, stem)))
        && stems.iter().all(|stem| words.iter().any(|word| is_form_of(word, stem)))
}

struct Spelling {
    set: NumberSet,
    row: usize,
    stems: Vec<&'static str>,
}

static SPELLINGS: LazyLock<Vec<Spelling>> = LazyLock::new(|| {
    let mut all = Vec::new();
    let mut add = |set, row, name: &str| {
        all.push(Spelling { set, row, stems: meaningful_words(name.lowercase().leak()) })
    };
    for (row, number) in NUMBERS.iter().enumerate() {
        for name in number.names {
            add(NumberSet::Classic, row, name);
        }
        if let Some((_, names)) = MEANINGS.iter().find(|(key, _)| *key == number.key) {
            names.split(',').for_each(|name| add(NumberSet::Classic, row, name));
        }
    }
    for measurement in MEASUREMENTS.iter() {
        for name in measurement.names.split(';') {
            add(NumberSet::Today, measurement.row, name);
            if measurement.conditions == "round trip" {
                add(NumberSet::Today, measurement.row, &format!("{name} trip"));
            }
        }
    }
    all
});

fn row_in(set: NumberSet, words: &[&str]) -> Option<usize> {
    SPELLINGS.iter().find(|it| it.set == set && means(words, &it.stems)).map(|it| it.row)
}

/// Whether the text is a name that only today's set has. Sheets that are older than this set use
/// such words as labels, except for “S3 GET”, which they already knew.
pub fn is_new_name(text: &str) -> bool {
    let text = text.lowercase();
    let words = meaningful_words(&text);
    row_in(NumberSet::Classic, &words).is_none()
        && row_in(NumberSet::Today, &words).is_some()
        && !means(&words, &["blob", "read"])
        && !means(&words, &["blob", "request"])
}

/// The row with exactly this name.
pub fn named(text: &str) -> Option<usize> {
    let measured = MEASUREMENTS
        .iter()
        .find(|it| it.names.split(';').any(|name| name.eq_ignore_ascii_case(text)));
    table::named(text).or(measured.map(|it| it.row))
}

/// The time that the words among `name` mean, for the size among them if there is one. `term` also
/// has their remarks.
fn lookup(line: &str, name: &[Token], term: &[Token], numbers: NumberSet) -> Option<Value> {
    let find = |tokens: &[Token], with_remarks: bool| {
        let is_word = |it: &&Token| it.is_word() || (with_remarks && it.kind == Kind::Name);
        let text = tokens
            .iter()
            .filter(is_word)
            .map(|it| it.text)
            .collect::<Vec<_>>()
            .join(" ")
            .lowercase();
        meant(&meaningful_words(&text), name, numbers)
    };
    let is_elsewhere =
        |it: &Token| says(it.text, "cross inter io2") || is_among(it.text, MOBILE_NETWORKS);
    match table::named(text_of(line, name)) {
        Some(row) if name.iter().any(Token::is_size) => Value::of_row(row, numbers),
        // A remark may complete the name, as in “fsync (EBS)”.
        _ if term.iter().any(|it| it.kind == Kind::Name && is_elsewhere(it)) => find(term, true),
        row => {
            find(term, true).or_else(|| find(name, false)).or_else(|| Value::of_row(row?, numbers))
        }
    }
}

fn meant(words: &[&str], tokens: &[Token], numbers: NumberSet) -> Option<Value> {
    let row = [numbers, NumberSet::Classic, NumberSet::Today]
        .into_iter()
        .find_map(|set| row_in(set, words));
    let mut sizes = tokens.iter().filter(|it| it.is_size());
    let Some(size) = sizes.next().map(Token::amount) else { return Value::of_row(row?, numbers) };
    if sizes.next().is_some() {
        return None;
    }
    let measured = |row: Option<usize>| {
        let measurement = numbers.measurement(row?)?;
        let time = Distribution::Fixed(measurement.ns_for(size)?);
        Some(Value { known: row, ..Value::time(time, measurement.name.into()) })
    };
    let of_key =
        |key: &str| Value::of_row(NUMBERS.iter().position(|number| number.key == key)?, numbers);
    let is_meant = |names: &str| names.split(',').any(|name| means(words, &meaningful_words(name)));
    let Some(&(key, _, bytes)) = PER_SIZE.iter().find(|(_, names, _)| is_meant(names)) else {
        return measured(row);
    };
    if key == "net-mb" && numbers == NumberSet::Today {
        return measured(named("zone send"));
    }
    if has(tokens, "random randomly")
        || (is_among(key, "ssd-mb disk-mb") && size < SMALLEST_SEQUENTIAL_READ)
    {
        return of_key("ssd")
            .filter(|_| key == "ssd-mb" && PAGE_SIZES.contains(&size))
            .or_else(|| measured(row));
    }
    Value::calculated(
        "",
        &[("", &Value::count(size / bytes)), (" × ", &of_key(key)?)],
        &span_of(tokens),
    )
    .ok()
}

/// The tokens with an operand in place of the words that name a row. Words before a count may be
/// the step's name.
pub fn resolved<'a>(
    line: &'a str,
    tokens: &[Token<'a>],
    numbers: NumberSet,
) -> Option<Vec<Token<'a>>> {
    let is_part = |token: &Token| token.is_word() || token.is_size();
    let after_colon = tokens
        .iter()
        .rposition(|it| it.is(": =") && it.span.end < line.len())
        .map_or(0, |index| index + 1);
    let after_count =
        tokens.iter().rposition(|it| it.is_count() || it.kind == Kind::Times).unwrap_or(0);
    [after_colon, after_count.max(after_colon)].into_iter().find_map(|from| {
        let first = from + tokens[from..].iter().position(is_part)?;
        let last = tokens.iter().rposition(is_part)?;
        let name = &tokens[first..=last];
        let operand =
            Token::operand(line, span_of(name), lookup(line, name, &tokens[first..], numbers)?);
        let place =
            if name.iter().any(Token::is_count) && after_count < last { last } else { first };
        let mut result = Vec::new();
        for (index, token) in tokens.iter().enumerate() {
            if index == place {
                result.push(operand.clone());
            }
            if index < first || !is_part(token) || token.is(PARALLEL) {
                result.push(token.clone());
            }
        }
        Some(result)
    })
}
