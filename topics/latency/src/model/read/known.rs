//! Finds the known latency number that some words mean, as in `30 disk seeks` or `read 5 MB from
//! SSD`. A number is identified by its *row* (see `model::numbers`).
//!
//! Both the typed words and the known names are reduced to sets of stems: filler words are dropped,
//! and synonyms are replaced. The sets must be equal, so order and plurals do not matter, but a
//! name never matches in part.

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

/// Each word is replaced by the first one of its line.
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
/// Filler words, which do not change the meaning of a name.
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
const MIN_SEQUENTIAL_READ_BYTES: f64 = 100e3;
/// The sizes in bytes for which the sources give the time of a random read.
const PAGE_SIZES: std::ops::RangeInclusive<f64> = 4_000.0..=8_192.0;

/// Whether `word` is `stem` or its plural.
fn is_form_of(word: &str, stem: &str) -> bool {
    matches!(word.strip_prefix(stem), Some("" | "s" | "es"))
}

/// The words of a lower-case text, without fillers and with synonyms replaced.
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

/// Whether the words and the stems are the same set, apart from plurals.
fn means(words: &[&str], stems: &[&str]) -> bool {
    words.iter().all(|word| stems.iter().any(|stem| is_form_of(word, stem)))
        && stems.iter().all(|stem| words.iter().any(|word| is_form_of(word, stem)))
}

/// One way to name a row in one set of numbers.
struct Spelling {
    set: NumberSet,
    row: usize,
    stems: Vec<&'static str>,
}

static SPELLINGS: LazyLock<Vec<Spelling>> = LazyLock::new(|| {
    let mut spellings = Vec::new();
    let mut add = |set, row, name: &str| {
        spellings.push(Spelling { set, row, stems: meaningful_words(name.lowercase().leak()) })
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
    spellings
});

fn row_in(set: NumberSet, words: &[&str]) -> Option<usize> {
    SPELLINGS
        .iter()
        .find(|spelling| spelling.set == set && means(words, &spelling.stems))
        .map(|spelling| spelling.row)
}

/// Whether the text is a name that only today's set has. Requests that were written before this set
/// existed use such words as mere labels, except for “S3 GET”, which was already known.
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
    let measured = MEASUREMENTS.iter().find(|measurement| {
        measurement.names.split(';').any(|name| name.eq_ignore_ascii_case(text))
    });
    table::named(text).or(measured.map(|measurement| measurement.row))
}

/// The time of the known number that the tokens of `name` mean. `term` has the same tokens,
/// followed by any remarks in brackets.
fn lookup(line: &str, name: &[Token], term: &[Token], numbers: NumberSet) -> Option<Value> {
    let find = |tokens: &[Token], with_remarks: bool| {
        let is_word =
            |token: &&Token| token.is_word() || (with_remarks && token.kind == Kind::Name);
        let text = tokens
            .iter()
            .filter(is_word)
            .map(|token| token.text)
            .collect::<Vec<_>>()
            .join(" ")
            .lowercase();
        meant(&meaningful_words(&text), name, numbers)
    };
    let is_elsewhere = |token: &Token| {
        says(token.text, "cross inter io2") || is_among(token.text, MOBILE_NETWORKS)
    };
    let exact_row = table::named(text_of(line, name));
    if let Some(row) = exact_row
        && name.iter().any(Token::is_size)
    {
        return Value::of_row(row, numbers);
    }
    // A remark in brackets may complete the name, as in “fsync (EBS)”. Some remarks rule out the
    // plain name: “round trip (cross-AZ)” is no trip within a datacenter.
    if term.iter().any(|token| token.kind == Kind::Name && is_elsewhere(token)) {
        return find(term, true);
    }
    find(term, true).or_else(|| find(name, false)).or_else(|| Value::of_row(exact_row?, numbers))
}

/// The time of the row that `words` mean, scaled to the size among `tokens` if there is one. The
/// chosen set of numbers is searched first.
fn meant(words: &[&str], tokens: &[Token], numbers: NumberSet) -> Option<Value> {
    let row = [numbers, NumberSet::Classic, NumberSet::Today]
        .into_iter()
        .find_map(|set| row_in(set, words));
    let mut sizes = tokens.iter().filter(|token| token.is_size());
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
    let is_small_drive_read = is_among(key, "ssd-mb disk-mb") && size < MIN_SEQUENTIAL_READ_BYTES;
    if has(tokens, "random randomly") || is_small_drive_read {
        // The time of a random read does not scale with its size.
        let is_ssd_page = key == "ssd-mb" && PAGE_SIZES.contains(&size);
        return if is_ssd_page { of_key("ssd") } else { measured(row) };
    }
    Value::calculated(
        "",
        &[("", &Value::count(size / bytes)), (" × ", &of_key(key)?)],
        &span_of(tokens),
    )
    .ok()
}

/// Replaces the words that name a known number with one operand, which has its time. `None` if they
/// name none. The name is tried from the label's colon on, and then from the last count on, because
/// the words before a count may be the step's own name.
pub fn resolved<'a>(
    line: &'a str,
    tokens: &[Token<'a>],
    numbers: NumberSet,
) -> Option<Vec<Token<'a>>> {
    let is_name_part = |token: &Token| token.is_word() || token.is_size();
    let after_colon = tokens
        .iter()
        .rposition(|token| token.is(": =") && token.span.end < line.len())
        .map_or(0, |index| index + 1);
    let after_count =
        tokens.iter().rposition(|token| token.is_count() || token.kind == Kind::Times).unwrap_or(0);
    [after_colon, after_count.max(after_colon)].into_iter().find_map(|from| {
        let first = from + tokens[from..].iter().position(is_name_part)?;
        let last = tokens.iter().rposition(is_name_part)?;
        let name = &tokens[first..=last];
        let operand =
            Token::operand(line, span_of(name), lookup(line, name, &tokens[first..], numbers)?);

        // If a count is inside the name, as in “read 3 blocks”, the operand must follow it.
        let operand_index =
            if name.iter().any(Token::is_count) && after_count < last { last } else { first };
        let mut result = Vec::new();
        for (index, token) in tokens.iter().enumerate() {
            if index == operand_index {
                result.push(operand.clone());
            }
            if index < first || !is_name_part(token) || token.is(PARALLEL) {
                result.push(token.clone());
            }
        }
        Some(result)
    })
}
