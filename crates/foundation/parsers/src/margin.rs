//! Removes a comment sign or a log's prefix from the start of each line of a tool's output, as in
//! `# HTTP/1.1 200 OK` or `10:00:01 D/OkHttp: HTTP/1.1 200 OK`.
//!
//! In other data, `#` and a timestamp have a meaning, so this is not done for every paste. Only a
//! parser that can recognise its own lines can tell where the prefix ends.

/// In bytes.
const LONGEST_PREFIX: usize = 120;

/// Remembers the prefix from one line to the next.
#[derive(Default)]
pub struct Margin {
    /// Empty until one has been found.
    prefix: String,
}

impl Margin {
    /// Returns the line without its prefix. The prefix is learnt from a line whose rest the parser
    /// recognises, as `is_output` says. In later lines, it may have other digits.
    pub fn strip<'a>(&mut self, line: &'a str, is_output: fn(&str) -> bool) -> &'a str {
        self.strip_known_prefix(line).or_else(|| self.learn_prefix(line, is_output)).unwrap_or(line)
    }

    fn strip_known_prefix<'a>(&self, line: &'a str) -> Option<&'a str> {
        let (start, rest) = line.split_at_checked(self.prefix.len())?;
        if self.prefix.is_empty() || !is_same_apart_from_digits(start, &self.prefix) {
            return None;
        }
        Some(rest.strip_prefix(' ').unwrap_or(rest))
    }

    /// Tries each space as the end of the prefix. Returns the rest of the line.
    fn learn_prefix<'a>(&mut self, line: &'a str, is_output: fn(&str) -> bool) -> Option<&'a str> {
        for (space, _) in line.match_indices(' ') {
            if space > LONGEST_PREFIX {
                break;
            }
            let prefix = &line[..space];
            let rest = &line[space + 1..];
            if looks_like_prefix(prefix.trim()) && is_output(rest) {
                self.prefix = prefix.into();
                return Some(rest);
            }
        }
        None
    }
}

fn looks_like_prefix(text: &str) -> bool {
    if ["#", "//", "///", "//!"].contains(&text) {
        return true;
    }
    let begins_with_time =
        text.trim_start_matches('[').starts_with(|first: char| first.is_ascii_digit());
    let is_android_log = ["V/", "D/", "I/"].iter().any(|level| text.starts_with(level));
    let is_curl_progress_meter = text.contains("--:--");
    (begins_with_time || is_android_log) && text.contains(':') && !is_curl_progress_meter
}

/// Compares two texts of the same length.
fn is_same_apart_from_digits(left: &str, right: &str) -> bool {
    let mut pairs = left.bytes().zip(right.bytes());
    pairs.all(|(left, right)| left == right || (left.is_ascii_digit() && right.is_ascii_digit()))
}
