//! The steps of a test run, and its summary. A step that fails does not stop the others.

use std::time::Instant;

use anyhow::{Result, bail};

use crate::stopwatch::minutes_and_seconds;

#[derive(Default)]
pub struct Steps {
    /// A line of the summary for each step.
    summary: Vec<String>,
    failed: Vec<String>,
}

impl Steps {
    /// Returns the step's result, or `None` if it has failed.
    pub fn run<T>(&mut self, name: &str, step: impl FnOnce() -> Result<T>) -> Option<T> {
        println!("\n=== {name}");
        let started = Instant::now();
        let result = step();
        let time = minutes_and_seconds(started.elapsed());
        let line = match &result {
            Ok(_) => format!("passed   {name} ({time})"),
            Err(error) => {
                format!("FAILED   {name} ({time}): {error:#}").replace('\n', "\n           ")
            }
        };
        println!("=== {line}");
        self.summary.push(line);
        if result.is_err() {
            self.failed.push(name.into());
        }
        result.ok()
    }

    pub fn skip(&mut self, name: &str, why: &str) {
        self.summary.push(format!("not run  {name}: {why}"));
    }

    /// Prints the summary, and fails if a step has.
    pub fn finish(self) -> Result<()> {
        println!("\n{}", self.summary.join("\n"));
        if !self.failed.is_empty() {
            bail!("these steps failed: {}", self.failed.join("; "));
        }
        Ok(())
    }
}

/// What a line of output says has failed: a pure test or a browser test.
pub fn failed_test(line: &str) -> Option<&str> {
    let in_cargo = || line.strip_prefix("---- ")?.strip_suffix(" stdout ----");
    let in_browser = || Some(line.strip_prefix("test ")?.split_once(" ... FAILED (")?.0);
    in_cargo().or_else(in_browser)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_stops_no_later_step_and_fails_the_run() {
        let mut steps = Steps::default();
        assert_eq!(steps.run("first", || -> Result<u8> { bail!("broken") }), None);
        assert_eq!(steps.run("second", || Ok(2)), Some(2));
        assert_eq!(steps.finish().unwrap_err().to_string(), "these steps failed: first");
    }

    #[test]
    fn failed_tests_are_found_in_the_output() {
        let output =
            ["test a::b ... ok (12.5 s)", "test c ... FAILED (1.0 s)", "---- suite::d stdout ----"];
        assert_eq!(output.map(failed_test), [None, Some("c"), Some("suite::d")]);
    }
}
