//! Joins the lines of `redis-cli monitor` that a narrow terminal has wrapped.

use super::monitor;

/// Reassembles commands that were wrapped over several lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wrapped {
    /// The terminal width in characters. This equals the width in bytes, because Redis escapes
    /// multi-byte characters.
    width: usize,
    /// The current command, as reassembled so far. `last_length` is the length of its latest line.
    command: String,
    last_length: usize,
}

impl Wrapped {
    /// Detects line wrapping: looks for a multi-line command whose first line fills the terminal
    /// width and whose last line ends with a quotation mark.
    pub fn of(lines: &[&str]) -> Option<Wrapped> {
        let width = lines.iter().map(|line| line.len()).max()?;
        let is_wrapped = |parts: &[&str]| match parts {
            // The first line may be one character short, because copying from a terminal strips a
            // trailing space.
            [first, .., last] => {
                first.len() + 1 >= width && monitor::begins(first) && last.ends_with('"')
            }
            _ => false,
        };
        let mut commands = lines.chunk_by(|_, next| !monitor::begins(next));
        commands.any(is_wrapped).then(|| Wrapped { width, command: String::new(), last_length: 0 })
    }

    /// Adds a line. If the line starts a new command, returns the completed previous command.
    pub fn take(&mut self, line: &str) -> Option<String> {
        let line = line.trim_ascii_end();
        let previous_length = std::mem::replace(&mut self.last_length, line.len());
        if self.command.is_empty() || monitor::begins(line) {
            return Some(std::mem::replace(&mut self.command, line.into()))
                .filter(|before| !before.is_empty());
        }
        // Restore the trailing spaces that copying stripped from the previous line. If that line is
        // more than two characters short, assume that an editor wrapped it at a single space.
        let spaces = match self.width.saturating_sub(previous_length) {
            missing @ 0..=2 => missing,
            _ => 1,
        };
        self.command.extend([&" ".repeat(spaces), line]);
        None
    }

    /// Returns the last command.
    pub fn finish(&mut self) -> Option<String> {
        Some(std::mem::take(&mut self.command)).filter(|last| !last.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_are_the_same_at_every_width() {
        let commands = [
            r#"1339518083.107412 [0 127.0.0.1:60866] "get" "user:1""#,
            r#"1339518087.877697 [0 127.0.0.1:60866] "set" "user:1" "{\"name\": \"Ann  B.\"}""#,
            r#"1339518090.420270 [0 127.0.0.1:60866] "mget" "a b" "c" "d""#,
        ];
        // Below 20 columns, wrapping would split the timestamp prefix that identifies a new
        // command.
        for width in 20..60 {
            let parts: Vec<&[u8]> =
                commands.iter().flat_map(|command| command.as_bytes().chunks(width)).collect();
            let lines: Vec<&str> =
                parts.iter().map(|part| str::from_utf8(part).unwrap().trim_end()).collect();
            let mut wrapped = Wrapped::of(&lines).unwrap();
            let mut found: Vec<String> =
                lines.iter().filter_map(|line| wrapped.take(line)).collect();
            found.extend(wrapped.finish());
            assert_eq!(found, commands, "{width}");
        }
        assert_eq!(Wrapped::of(&commands), None);
    }
}
