//! Removes the comment sign or the log prefix before a tool's output.
//!
//! In other data, `#` and a timestamp have a meaning, so only a reader that knows its own lines can
//! remove them.

const LONGEST_PREFIX: usize = 120;

#[derive(Default)]
pub struct Margin {
    prefix: String,
}

fn is_prefix(text: &str) -> bool {
    let is_comment = ["#", "//", "///", "//!"].contains(&text);
    let is_timed = text.trim_start_matches('[').starts_with(|first: char| first.is_ascii_digit());
    let is_logcat = ["V/", "D/", "I/"].iter().any(|level| text.starts_with(level));
    let is_progress_meter = text.contains("--:--");
    is_comment || ((is_timed || is_logcat) && text.contains(':') && !is_progress_meter)
}

impl Margin {
    /// Learns the prefix from a line whose rest `is_output`. In later lines, the prefix may have
    /// other digits.
    pub fn strip<'a>(&mut self, line: &'a str, is_output: fn(&str) -> bool) -> &'a str {
        self.after_known(line).or_else(|| self.learn(line, is_output)).unwrap_or(line)
    }

    fn after_known<'a>(&self, line: &'a str) -> Option<&'a str> {
        let (start, rest) = line.split_at_checked(self.prefix.len())?;
        let is_alike = |(one, other): (u8, u8)| {
            one == other || (one.is_ascii_digit() && other.is_ascii_digit())
        };
        let is_known = !start.is_empty() && start.bytes().zip(self.prefix.bytes()).all(is_alike);
        is_known.then(|| rest.strip_prefix(' ').unwrap_or(rest))
    }

    fn learn<'a>(&mut self, line: &'a str, is_output: fn(&str) -> bool) -> Option<&'a str> {
        let spaces = line.match_indices(' ').take_while(|(index, _)| *index <= LONGEST_PREFIX);
        let mut splits =
            spaces.filter_map(|(index, _)| line.get(..index).zip(line.get(index + 1..)));
        let (prefix, rest) =
            splits.find(|(prefix, rest)| is_prefix(prefix.trim()) && is_output(rest))?;
        self.prefix = prefix.into();
        Some(rest)
    }
}
