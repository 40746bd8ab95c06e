//! Distinguishes the settings that a running program has printed, which are in force, from those
//! that somebody has written in a file or in code. A Kafka client prints its settings like this:
//!
//! ```text
//! INFO ConsumerConfig values:
//!     max.poll.records = 500
//! ```

use super::CodeLine;
use std::collections::BTreeSet;

/// The end of the heading under which Kafka's clients and brokers list their settings.
const LISTING_HEADING: &str = "Config values:";
/// Parts of a line in which a program reports a setting: log levels, librdkafka's `debug=conf`, and
/// kafka-configs.sh.
const LOG_MARKERS: [&str; 6] = ["INFO ", "DEBUG ", "[INFO]", "[DEBUG]", "|CONF|", " sensitive="];

/// The numbers of the lines that a program has printed. `lines` has no blank ones.
pub fn line_numbers(lines: &[CodeLine]) -> BTreeSet<u32> {
    let mut logged = BTreeSet::new();
    let mut is_in_listing = false;
    let mut previous_number = 0;
    for &(number, line) in lines {
        // A listing that was copied without its indentation ends at a blank line.
        let is_indented = line.starts_with([' ', '\t']);
        let follows_directly = number == previous_number + 1;
        let is_entry = line.contains(" =") && (is_indented || follows_directly);
        let continues_listing = is_in_listing && (is_entry || line.trim() == "...");
        is_in_listing = continues_listing || line.contains(LISTING_HEADING);

        let has_marker = LOG_MARKERS.iter().any(|marker| line.contains(marker));
        if is_in_listing || has_marker || is_reply_of_redis(line) {
            logged.insert(number);
        }
        previous_number = number;
    }
    logged
}

/// Holds for `1) "maxmemory-policy"` from CONFIG GET, and `maxmemory_policy:noeviction` from INFO.
fn is_reply_of_redis(line: &str) -> bool {
    let after_number = line.trim_start().trim_start_matches(|letter: char| letter.is_ascii_digit());
    let is_from_config_get = after_number.starts_with(") \"");
    let is_from_info = line.starts_with("maxmemory") && line.contains(':') && !line.contains(' ');
    is_from_config_get || is_from_info
}
