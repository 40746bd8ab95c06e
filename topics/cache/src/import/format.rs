//! Recognises the format of a pasted request trace by its first lines, or says why the text is not
//! a trace. The string constants are those messages.

use super::commands::usage;
use super::counters::are_counters;
use super::monitor;
use super::tabular::{COUNTS, Tabular};
use super::wrapped::Wrapped;
use crate::model::trace::Op;
use explainer::own_data::{Fit, Text};
use parsers::cells::bare_key;
use parsers::records::{self, Operation, Part, Place, Sample, find};
use std::collections::BTreeSet;

/// How many lines format detection examines.
pub const MAX_LINES: usize = 200;

pub enum Format {
    /// A list with one key per line.
    Keys,
    /// A log, a table or JSON.
    Tabular(Box<Tabular>),
    /// What `redis-cli monitor` prints. A narrow terminal may have wrapped its lines.
    Monitor(Option<Wrapped>),
    /// What `varnishlog` prints, with the method of the current request.
    Varnish(Op),
    /// A command and its key in each line: `get user:1`.
    Commands,
}

const NOT_REQUESTS: &str = "This text is not a list of requests: paste one key per line, a \
    table with a column of keys, an access log, or what “redis-cli monitor” prints. MONITOR can \
    halve Redis’s throughput, so run it for seconds only.";
const IS_REPLY: &str = "This is a reply of redis-cli, not a list of requests: paste what \
    “redis-cli monitor” prints. MONITOR can halve Redis’s throughput, so run it for seconds \
    only.";
const IS_APPEND_ONLY_FILE: &str = "This is an append-only file of Redis, which has no reads: \
    paste what “redis-cli monitor” prints. MONITOR can halve Redis’s throughput, so run it for \
    seconds only.";
const IS_SQL_DUMP: &str =
    "This is an SQL dump: export the table of requests as CSV, and paste that.";
const IS_MEMCACHED_DUMP: &str = "These are the entries that memcached holds, not requests: \
    paste what its command “watch fetchers mutations” prints.";
const IS_SOURCE_CODE: &str = "This is the source of a page or a program, not a list of \
    requests: paste one key per line, a table with a column of keys, or an access log.";

/// The command in a line of `memcached -vv`: `<31 get user:1`.
fn verbose(line: &str) -> Option<&str> {
    let (connection, command) = line.strip_prefix('<')?.split_once(' ')?;
    connection.parse::<u32>().ok().map(|_| command)
}

/// Extracts the command from a line. `None` for server replies and log messages.
pub fn command_of(line: &str) -> Option<&str> {
    Some(verbose(line).unwrap_or(line)).filter(|line| is_command(line))
}

/// Whether a line is a command with its key: `get user:1`.
fn is_command(line: &str) -> bool {
    let words: Vec<_> = line.split_ascii_whitespace().collect();
    let [first, second, ..] = words[..] else { return false };
    let is_among =
        |word: &str, all: &[&str]| all.iter().any(|known| known.eq_ignore_ascii_case(word));
    let is_plain =
        |word: &&str| word.bytes().all(|byte| byte.is_ascii_alphabetic()) || word.ends_with('.');
    // A sentence such as “Add some salt and pepper” is not a command.
    let is_prose = words.len() > 3 && words.iter().all(is_plain);
    let is_sql = is_among(second, &["from", "into", "*"])
        || (words.len() > 3 && is_among(first, &["select", "update"]));
    (usage(first).is_some() || Operation::named(first).is_some()) && !is_prose && !is_sql
}

/// How sure it is that a paste is a request trace. Even `redis-cli monitor` is not certain, because
/// the topics about traffic can read its times, too.
pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
    let is_named = |key: &records::Field| {
        key.place == Place::Part(Part::Path) || records::names::KEY.fits_well(&key.name)
    };
    let is_cache_log = share(lines, |line| records::names::has_word(line, "get hit miss")) >= 0.5;
    if are_counters(lines) {
        return Fit::Likely;
    }
    match Format::of(lines, &Text::default()) {
        Ok(Format::Monitor(_) | Format::Varnish(_) | Format::Commands) => Fit::Likely,
        Ok(Format::Tabular(_)) if find::key(sample).key.is_some_and(is_named) => Fit::Likely,
        Ok(Format::Tabular(_)) if sample.layout.format == records::Format::Log && is_cache_log => {
            Fit::Likely
        }
        Ok(Format::Tabular(_) | Format::Keys) => Fit::Possible.only_if(sample.len() > 1),
        Err(_) => Fit::No,
    }
}

/// The fraction of the lines for which a test holds.
fn share(lines: &[&str], holds: impl Fn(&str) -> bool) -> f64 {
    lines.iter().filter(|line| holds(line)).count() as f64 / lines.len().max(1) as f64
}

impl Format {
    /// Detects the format from the first lines that are not blank.
    pub fn of(lines: &[&str], text: &Text) -> Result<Format, String> {
        let first: Vec<_> =
            lines.iter().take(MAX_LINES).map(|line| line.trim_ascii_end()).collect();
        let is_unmistakable = |line: &&str| {
            monitor::begins(line) && monitor::is_monitor_line(line) && line.contains("] \"")
        };
        if share(&first, monitor::is_monitor_line) >= 0.25
            || first.iter().any(is_unmistakable)
            || first.iter().take(2).any(|line| monitor::begins(line))
        {
            return Ok(Format::Monitor(Wrapped::of(&first)));
        }

        let sample = Sample::of(lines);
        let format = &sample.layout.format;
        let key = find::key(&sample).key;

        // These are logs or tables, whatever else they resemble.
        let is_sure = format.is_json()
            || format.is_printed()
            || key.is_some_and(|key| key.place == Place::Part(Part::Path));
        if !is_sure && let Some(format) = Format::of_tool(&first)? {
            return Ok(format);
        }
        let has_totals = || format.header().is_empty() && find::totals(&sample).is_some();
        if !is_sure && (are_counted(&first) || has_totals()) {
            return Err(COUNTS.into());
        }

        // In a list of keys that are numbers, a first key that is a word looks like a header, but
        // is not.
        let is_list = matches!(format.header(), [name] if !records::names::KEY.fits(name));
        if is_sure || (!is_list && (key.is_some() || !format.header().is_empty())) {
            return Ok(Format::Tabular(Box::new(Tabular::open(&sample, text)?)));
        }
        Ok(Format::keys(&first)?)
    }

    /// Recognises what the tools of caches and databases print.
    fn of_tool(lines: &[&str]) -> Result<Option<Format>, &'static str> {
        // The Redis protocol puts “*3” or “$5” before each array and string.
        let is_length = |line: &str| {
            line.strip_prefix(['*', '$']).is_some_and(|length| length.parse::<u64>().is_ok())
        };
        // memcached's `lru_crawler metadump`.
        let is_dump = |line: &str| ["key=", " exp=", " la="].iter().all(|part| line.contains(part));

        if lines.len() > 2 && share(lines, is_length) >= 0.4 {
            Err(IS_APPEND_ONLY_FILE)
        } else if lines.iter().any(|line| line.starts_with("INSERT INTO ")) {
            Err(IS_SQL_DUMP)
        } else if lines.iter().any(|line| line.contains(" ReqURL ")) {
            Ok(Some(Format::Varnish(Op::Read)))
        } else if share(lines, |line| line.contains("(integer)")) >= 0.5 || lines.contains(&"(nil)")
        {
            Err(IS_REPLY)
        } else if share(lines, is_command) >= 0.9
            || lines.iter().any(|line| verbose(line).is_some_and(is_command))
        {
            Ok(Some(Format::Commands))
        } else if share(lines, is_dump) >= 0.5 {
            Err(IS_MEMCACHED_DUMP)
        } else {
            Ok(None)
        }
    }

    /// The fallback format: one key per line, unless the input looks like prose, source code or
    /// configuration.
    fn keys(lines: &[&str]) -> Result<Format, &'static str> {
        let is_query = |line: &str| {
            line.trim().get(..7).is_some_and(|start| start.eq_ignore_ascii_case("select "))
        };
        let is_code = |line: &str| {
            line.trim() == "}" || ((line.ends_with(';') || line.ends_with(" {")) && !is_query(line))
        };
        if share(lines, |line| line.trim().starts_with('<')) >= 0.5
            || (lines.len() > 2 && share(lines, is_code) >= 0.5)
        {
            return Err(IS_SOURCE_CODE);
        }
        // A setting is a line such as `CACHE_TTL=60`.
        let is_setting = |line: &str| {
            line.trim_start_matches(|c| matches!(c, 'A'..='Z' | '0'..='9' | '_')).starts_with('=')
        };

        let spaced: Vec<_> =
            lines.iter().map(|line| bare_key(line)).filter(|line| line.contains(' ')).collect();
        // In a list of requests, keys are repeated. In prose, sentences are not.
        let distinct: BTreeSet<_> = spaced.iter().collect();
        let repeats = (spaced.len() - distinct.len()) * 5 >= spaced.len();
        let is_prose =
            spaced.len() * 2 >= lines.len().max(1) && !repeats && share(&spaced, is_query) < 1.0;
        if is_prose || share(lines, is_setting) > 0.5 {
            Err(NOT_REQUESTS)
        } else {
            Ok(Format::Keys)
        }
    }

    /// Names the format at the end of the import's summary. Logs and tables need no words, since
    /// their fields are labelled in the pasted text.
    pub fn in_words(&self) -> &'static str {
        match self {
            Format::Tabular(_) => "",
            Format::Monitor(_) => ", from redis-cli monitor",
            Format::Varnish(_) => ", from varnishlog",
            Format::Commands => ", read as one command per line",
            Format::Keys => ", read as one key per line",
        }
    }
}

/// Detects per-key totals, as printed by `uniq -c`: each line has a number and a unique key.
/// Ascending numbers do not qualify, because they may be timestamps.
fn are_counted(lines: &[&str]) -> bool {
    let mut known = BTreeSet::new();
    let mut counts = Vec::new();
    for line in lines {
        let Some((count, key)) = line.trim().split_once(' ') else { return false };
        let Ok(count) = count.parse::<u64>() else { return false };
        let key = key.trim();
        if key.contains(' ') || !known.insert(key) {
            return false;
        }
        counts.push(count);
    }
    !counts.is_sorted()
}
