//! Tells the values that a running program has reported from those that somebody has written.

use super::CodeLine;
use std::collections::BTreeSet;

/// Kafka's clients and brokers list their settings under a heading such as
/// `ConsumerConfig values:`.
const HEADING: &str = "Config values:";
/// Parts of a line in which a program reports a setting: log levels, librdkafka's `debug=conf`, and
/// kafka-configs.sh.
const SIGNS: [&str; 6] = ["INFO ", "DEBUG ", "[INFO]", "[DEBUG]", "|CONF|", " sensitive="];

/// The numbers of the lines that a program has printed.
pub fn lines_in(lines: &[CodeLine]) -> BTreeSet<u32> {
    let mut logged = BTreeSet::new();
    let mut is_in_listing = false;
    let mut previous = 0;
    for (number, line) in lines {
        // A listing that was copied without its indentation ends at an empty line.
        let continues_listing =
            line.contains(" =") && (line.starts_with([' ', '\t']) || *number == previous + 1);
        is_in_listing = line.contains(HEADING)
            || (is_in_listing && (continues_listing || line.trim() == "..."));
        if is_in_listing || is_reply_of_redis(line) || SIGNS.iter().any(|sign| line.contains(sign))
        {
            logged.insert(*number);
        }
        previous = *number;
    }
    logged
}

/// As `1) "maxmemory-policy"` from CONFIG GET, or `maxmemory_policy:noeviction` from INFO.
fn is_reply_of_redis(line: &str) -> bool {
    let is_numbered =
        line.trim_start().trim_start_matches(|it: char| it.is_ascii_digit()).starts_with(") \"");
    is_numbered || (line.starts_with("maxmemory") && line.contains(':') && !line.contains(' '))
}
