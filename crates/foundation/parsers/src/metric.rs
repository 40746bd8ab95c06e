//! Recognises a metric whose value is 0, such as `UnderMinIsrPartitionCount 0.0`. Its name may name
//! an error, but the line says that this error did not happen.

const SEPARATORS: [char; 7] = [' ', '\t', ':', '=', '|', ',', '"'];
/// The attributes of a JMX bean, which are printed between its name and the number.
const JMX_ATTRIBUTES: [&str; 5] = ["value", "count", "oneminuterate", "fiveminuterate", "meanrate"];
/// Seconds since 1970 have at least this many digits.
const TIMESTAMP_DIGITS: usize = 10;

/// Splits a text into what precedes its last word, and that word.
fn split_last_word(text: &str) -> (&str, &str) {
    let text = text.trim_end_matches(SEPARATORS);
    text.rsplit_once(SEPARATORS).unwrap_or(("", text))
}

fn is_timestamp(word: &str) -> bool {
    word.len() >= TIMESTAMP_DIGITS && word.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_zero(word: &str) -> bool {
    word.starts_with('0') && word.chars().all(|letter| letter == '0' || letter == '.')
}

/// If a line ends with a name and the value 0, as Prometheus, JMX and Redis's `INFO` print it,
/// returns that name with its labels.
pub fn name_at_zero(line: &str) -> Option<&str> {
    // The line is read from its end: a timestamp, the value, an attribute, the labels, the name.
    let (mut before, mut value) = split_last_word(line);
    if is_timestamp(value) {
        (before, value) = split_last_word(before);
    }
    if !is_zero(value) {
        return None;
    }

    let (before_word, word) = split_last_word(before);
    if JMX_ATTRIBUTES.iter().any(|attribute| word.eq_ignore_ascii_case(attribute)) {
        before = before_word;
    }
    let before = before.trim_end_matches(SEPARATORS);

    // Labels in braces may contain spaces, so the name's start is looked for before them.
    let labels_start = if before.ends_with('}') { before.rfind('{') } else { None };
    let name_end = labels_start.unwrap_or(before.len());
    let name_start = before[..name_end].rfind([' ', '\t']).map_or(0, |space| space + 1);
    Some(&before[name_start..])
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
