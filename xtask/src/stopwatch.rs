//! How long the person at the terminal has waited.

use std::fs;
use std::process::{self, Command};
use std::time::{Duration, Instant};

/// Linux gives a process's start time in clock ticks.
const TICKS_PER_SECOND: f64 = 100.0;

pub struct Stopwatch {
    since: Instant,
    /// The time in which Cargo compiled this tool. `None` if the system does not tell it.
    before: Option<Duration>,
}

impl Stopwatch {
    /// On Unix, `cargo run` turns into the program that it has compiled. So this process began with
    /// the typed command.
    pub fn since_the_command() -> Stopwatch {
        let before = if cfg!(unix) { age_from_proc().or_else(age_from_ps) } else { None };
        Stopwatch { since: Instant::now(), before }
    }

    pub fn in_words(&self) -> String {
        let time = minutes_and_seconds(self.before.unwrap_or_default() + self.since.elapsed());
        if self.before.is_some() { time } else { time + " and the time to compile this tool" }
    }
}

fn age_from_proc() -> Option<Duration> {
    let uptime: f64 = fs::read_to_string("/proc/uptime").ok()?.split(' ').next()?.parse().ok()?;
    // The start is the 22nd field, and the 20th after the program's name in brackets.
    let status = fs::read_to_string("/proc/self/stat").ok()?;
    let start: f64 = status.rsplit_once(") ")?.1.split(' ').nth(19)?.parse().ok()?;
    Duration::try_from_secs_f64((uptime - start / TICKS_PER_SECOND).max(0.0)).ok()
}

fn age_from_ps() -> Option<Duration> {
    let output = Command::new("ps")
        .args(["-o", "etime=", "-p", &process::id().to_string()])
        .output()
        .ok()?;
    clock_time(String::from_utf8(output.stdout).ok()?.trim())
}

/// Reads `[HH:]MM:SS`.
fn clock_time(text: &str) -> Option<Duration> {
    text.split(':')
        .try_fold(0, |sum, part| Some(sum * 60 + part.parse::<u64>().ok()?))
        .map(Duration::from_secs)
}

pub fn minutes_and_seconds(time: Duration) -> String {
    match (time.as_secs() / 60, time.as_secs() % 60) {
        (0, seconds) => format!("{seconds} s"),
        (minutes, seconds) => format!("{minutes} min {seconds} s"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_before_the_tool_ran_is_counted() {
        let stopwatch = Stopwatch { since: Instant::now(), before: clock_time("01:02:30") };
        assert!(stopwatch.in_words().starts_with("62 min "), "{}", stopwatch.in_words());
        assert_eq!(clock_time(""), None);
    }
}
