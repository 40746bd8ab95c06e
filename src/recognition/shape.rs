//! Tells error messages, logs and configurations from data. The parsers of lists and tables accept
//! almost any lines, so their success is no evidence for such text.

use parsers::records::{Sample, log, names};
use std::collections::BTreeSet;

const EXAMINED_LINES: usize = 120;
const FAILURE_WORDS: &str = "error err exception fatal panic panicked traceback fault failed \
                             failure refused denied exceeded unable cannot unavailable invalid \
                             timed warn warning killed backing backoff retrying";
const LOG_LEVELS: [&str; 8] =
    ["TRACE", "DEBUG", "INFO", "NOTICE", "LOG", "WARN", "WARNING", "ERROR"];

#[derive(Clone, Copy, PartialEq)]
pub enum Shape {
    /// Mostly error messages and stack frames.
    Failure,
    /// A program's messages, among which there may be records.
    Messages,
    Configuration,
    Other,
}

impl Shape {
    pub fn of(text: &str) -> Shape {
        let lines =
            text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
        let lines: Vec<_> = lines.take(EXAMINED_LINES).collect();
        let Some(first) = lines.first() else { return Shape::Other };
        let are_most = |holds: fn(&str) -> bool| {
            2 * lines.iter().filter(|line| holds(line)).count() >= lines.len()
        };
        // JSON, or a table with a column that we know, is data.
        let format = Sample::of(&lines).layout.format;
        let is_data_column = |name: &str| names::is_known(name) && !reports_failure(name);
        if format.is_json() || format.header().iter().any(|name| is_data_column(name)) {
            return Shape::Other;
        }
        if are_most(|line| reports_failure(line) || is_stack_frame(line)) {
            return Shape::Failure;
        }
        if is_configuration(&lines) {
            return Shape::Configuration;
        }

        let is_log = are_most(has_log_level)
            || reports_failure(first)
            || lines.iter().any(|line| is_stack_frame(line));
        // A log with HTTP requests is data, too.
        if is_log && lines.iter().all(|line| log::request(line).is_none()) {
            Shape::Messages
        } else {
            Shape::Other
        }
    }
}

/// A failed HTTP request is still a record, and `jobs:failed` is a key.
fn reports_failure(line: &str) -> bool {
    let is_message = line.contains(' ') || line.ends_with("Error") || line.ends_with("Exception");
    is_message && names::has_word(line, FAILURE_WORDS) && log::request(line).is_none()
}

fn is_stack_frame(line: &str) -> bool {
    (line.starts_with("at ") && line.contains(['(', ':']))
        || line.starts_with("File \"")
        || line.contains(" +0x")
}

fn has_log_level(line: &str) -> bool {
    line.split([' ', '\t', '[', ']', ':', '|']).any(|word| LOG_LEVELS.contains(&word))
}

/// The name and the value in a line of properties, YAML, XML or environment variables.
fn setting(line: &str) -> Option<(&str, &str)> {
    if let Some(element) = line.strip_prefix('<') {
        // Elements with attributes tend to be records.
        return element.split_once('>').filter(|(name, _)| !name.contains('='));
    }
    let line = line.trim_start_matches("- ").trim_start_matches("export ");
    let (name, rest) =
        line.split_at(line.find(|sign: char| !sign.is_alphanumeric() && !"._-".contains(sign))?);
    let value = match rest.trim_start().split_at_checked(1)? {
        // Base64 ends in “=”, and `user:7` is a key.
        ("=", value) if !matches!(value, "" | "=") => value,
        (":", value) if value.is_empty() || value.starts_with(' ') => value,
        _ => return None,
    };
    name.starts_with(char::is_alphabetic).then_some((name, value.trim()))
}

/// Whether more than half of the lines set distinct names. Records repeat their names, and a tally
/// such as `apples: 12` has only plain names and numbers.
fn is_configuration(lines: &[&str]) -> bool {
    let settings: Vec<_> = lines.iter().filter_map(|line| setting(line)).collect();
    let is_tally = settings
        .iter()
        .all(|(name, value)| !name.contains(['.', '_']) && value.parse::<f64>().is_ok());
    let distinct_names: BTreeSet<_> = settings.iter().map(|(name, _)| name).collect();
    !is_tally && 2 * distinct_names.len() > lines.len()
}
