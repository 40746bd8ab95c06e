//! The line in the terminal that says how far a build is.

use std::io::{self, IsTerminal, Write};
use std::time::{Duration, Instant};

use crate::stopwatch::minutes_and_seconds;

/// How often the line is printed where it cannot be overwritten, such as in a log.
const LOG_INTERVAL: Duration = Duration::from_secs(15);

pub struct ProgressLine {
    started: Instant,
    last_logged: Option<Instant>,
    /// The length of the text on the screen, which the next one has to cover.
    width: usize,
}

impl ProgressLine {
    pub fn new() -> Self {
        ProgressLine { started: Instant::now(), last_logged: None, width: 0 }
    }

    pub fn show(&mut self, text: &str) {
        let line = format!("{text} ({})", minutes_and_seconds(self.started.elapsed()));
        if io::stdout().is_terminal() {
            self.overwrite(&line);
        } else if self.last_logged.is_none_or(|last| last.elapsed() >= LOG_INTERVAL) {
            println!("{line}");
            self.last_logged = Some(Instant::now());
        }
    }

    /// Leaves the cursor at the start of the line, so that a message of the compiler begins there.
    fn overwrite(&mut self, line: &str) {
        print!("{line:width$}\r", width = self.width);
        self.width = line.len();
        let _ = io::stdout().flush();
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if self.width > 0 {
            self.overwrite("");
        }
    }
}
