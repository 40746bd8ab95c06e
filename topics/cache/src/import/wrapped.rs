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
