//! Tells a count of errors that is 0 from an error.

const SEPARATORS: [char; 7] = [' ', '\t', ':', '=', '|', ',', '"'];
/// The attributes of a JMX bean, which stand between its name and the number.
const ATTRIBUTES: [&str; 5] = ["value", "count", "oneminuterate", "fiveminuterate", "meanrate"];
/// Seconds since 1970 have at least this many digits.
const TIMESTAMP_DIGITS: usize = 10;

/// Splits off the last word.
fn last_word(text: &str) -> (&str, &str) {
    let text = text.trim_end_matches(SEPARATORS);
    text.rsplit_once(SEPARATORS).unwrap_or(("", text))
}

/// If a line ends with a name and the value 0, as Prometheus, JMX and INFO print it: that name,
/// with its labels.
pub fn name_at_zero(line: &str) -> Option<&str> {
    let (mut before, mut value) = last_word(line);
    if value.len() >= TIMESTAMP_DIGITS && value.bytes().all(|it| it.is_ascii_digit()) {
        (before, value) = last_word(before);
    }
    if !value.starts_with('0') || value.contains(|it| it != '0' && it != '.') {
        return None;
    }
    let (rest, word) = last_word(before);
    if ATTRIBUTES.iter().any(|it| word.eq_ignore_ascii_case(it)) {
        before = rest;
    }
    let before = before.trim_end_matches(SEPARATORS);
    let labels = before.rfind('{').filter(|_| before.ends_with('}')).unwrap_or(before.len());
    let start = before[..labels].rfind([' ', '\t']).map_or(0, |space| space + 1);
    Some(&before[start..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_found_only_before_a_zero() {
        for (line, name) in [
            ("UnderMinIsrPartitionCount 0.0", Some("UnderMinIsrPartitionCount")),
            (
                "manager{name=\"UnderMinIsr\", pod=\"a\"} 0 1700000000000",
                Some("manager{name=\"UnderMinIsr\", pod=\"a\"}"),
            ),
            ("kafka.server:name=UnderMinIsr Value=0", Some("kafka.server:name=UnderMinIsr")),
            ("  \"evicted_keys\": 0,", Some("\"evicted_keys")),
            ("NOT_ENOUGH_REPLICAS, retries left: 0", Some("left")),
            ("UnderMinIsrPartitionCount 0.5", None),
            ("UnderMinIsrPartitionCount 10", None),
        ] {
            assert_eq!(name_at_zero(line), name, "{line}");
        }
    }
}
