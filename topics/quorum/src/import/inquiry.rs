//! Checks an imported history for linearizability, and presents the result as text and as a
//! timeline.
//!
//! A *history* is a record of clients' reads and writes on keys (*registers*). It is *linearizable*
//! if the operations can be put into one order that respects real time, and in which every read
//! returns the latest write. `histories::jepsen` parses the paste, and the checker then runs in
//! small steps so that the page stays responsive.

use crate::picture::timeline;
use draw::scene::Scene;
use explainer::grouped;
use explainer::own_data::{Finding, ImportAnalysis, Imported, Line, Reading, Rows, Span, Text};
use explainer::words::{count, listed};
use histories::history::{Before, History, Op, Outcome};
use histories::jepsen::{self, Read};
use histories::linear::{Checker, STEPS, Verdict, Violation};
use std::rc::Rc;

/// How many steps the linearizability checker does in one call. This many take about a millisecond
/// in a browser.
const STEPS_PER_CALL: u64 = 4_000;
/// The maximum number of register values listed in the result text.
const LISTED: usize = 4;
const MARKED_RECORDS: usize = 200;

pub fn read(_: &Text) -> Result<Reading, String> {
    Ok(Reading::Rows(Box::new(HistoryReader(jepsen::Reader::default()))))
}

/// Whether a text has more than twice as many operations as unreadable lines.
pub fn is_history(text: &str) -> bool {
    let read = jepsen::read(text);
    read.history.ops.len() as u64 > 2 * (read.bad.len() as u64 + read.more)
}

struct HistoryReader(jepsen::Reader);

impl Rows for HistoryReader {
    fn line(&mut self, line: Line) -> Result<(), String> {
        self.0.push(line.text.as_bytes());
        self.0.push(b"\n");
        Ok(())
    }

    fn finish(self: Box<Self>, text: &Text) -> Result<Imported, String> {
        let mut read = self.0.finish();
        if let Some(why) = read.instead {
            return Err(why);
        }

        // `bad` has the first unreadable lines, and `more` only counts the rest.
        read.bad.iter().for_each(|(line, why)| text.reject(*line as u32, why));
        (0..read.more).for_each(|_| text.reject(0, ""));
        if read.history.ops.is_empty() {
            return Err("No operations were found.".into());
        }
        mark_records(text, &read);
        let imported = Imported::new("Your history", summary(&read), Vec::new());
        let history = Rc::new(std::mem::take(&mut read.history));
        Ok(imported.analysing(HistoryCheck {
            checker: Checker::new(Rc::clone(&history), STEPS),
            history,
            verdict: None,
            read,
        }))
    }
}

/// Highlights the first records, and the keywords in them, in the pasted text.
fn mark_records(text: &Text, read: &Read) {
    let mut numbers: Vec<_> =
        read.lines.iter().take(MARKED_RECORDS).flat_map(|(_, lines)| lines.clone()).collect();
    numbers.dedup();
    for line in numbers.into_iter().filter_map(|number| text.line(number)) {
        line.mark(line.text, "Record");
        // INFO is the level of a log's line, not an outcome.
        for word in line
            .text
            .split(|c: char| !c.is_alphanumeric())
            .filter(|word| !matches!(*word, "" | "INFO"))
        {
            line.mark(word, word);
        }
    }
    if let Some((_, lines)) = read.lines.get(MARKED_RECORDS) {
        text.end_marks(Span::whole_line(*lines.start()));
    }
}

fn summary(read: &Read) -> String {
    let history = &read.history;
    let mut summary = format!(
        "{} by {} on {}",
        count(history.ops.len(), "operation"),
        count(history.clients.len(), "client"),
        count(history.keys.len(), "key")
    );
    let count_with = |outcome| history.ops.iter().filter(|op| op.outcome == outcome).count() as u64;
    let lines = if read.ignored == 1 { "line is" } else { "lines are" };
    let reads = if read.unread == 1 { "read" } else { "reads" };
    for (number, what) in [
        (count_with(Outcome::Fail), "failed"),
        (count_with(Outcome::Info), "with an unknown outcome"),
        (read.headless, "without a start time, because the :invoke line is missing"),
        (read.unread, &format!("{reads} without a value")),
        (read.ignored, &format!("{lines} about something else")),
    ] {
        if number > 0 {
            summary += &format!("; {} {what}", grouped(number as i64));
        }
    }
    summary
}

pub struct HistoryCheck {
    history: Rc<History>,
    checker: Checker,
    verdict: Option<Verdict>,
    /// What the parser has reported. Its history has been moved into `history`.
    read: Read,
}

impl HistoryCheck {
    /// The values that registers held, in words: “the register held 4”, “register x held 4 and
    /// register y held nil”.
    fn held(&self, held: &[(u32, u32)]) -> String {
        let describe = |(key, value): &(u32, u32)| {
            let many = self.history.keys.len() > 1;
            let name = if many {
                format!("register {}", self.history.key(*key))
            } else {
                "the register".into()
            };
            format!("{name} held {}", self.history.value(*value))
        };
        let mut all: Vec<String> = held.iter().take(LISTED).map(describe).collect();
        if held.len() > LISTED {
            all.push(format!(
                "{} other registers held the value that was first read from them",
                grouped((held.len() - LISTED) as i64)
            ));
        }
        listed(&all)
    }

    /// Whether the history begins in the middle of a test, so that earlier writes are unknown.
    fn is_midway(&self) -> bool {
        self.history.before == Before::Midway
    }

    /// Whether a write that is missing from the history may explain a violation of linearizability.
    /// That is possible if a record was not understood, or if records are missing and no known
    /// operation wrote the value.
    fn may_lack_write(&self, violation: &Violation) -> bool {
        if self.read.lost > 0 {
            return true;
        }
        let ops = || self.history.ops.iter().filter(|op| op.key == violation.key);
        // `stuck` is the operation that fits into no order.
        let needed_value = ops().find(|op| op.id == violation.stuck).and_then(Op::needs);
        let is_written = ops().any(|op| op.id != violation.stuck && op.gives() == needed_value);
        let is_incomplete = self.read.missing > 0 || self.is_midway();
        is_incomplete && !is_written
    }

    fn linearizable(&self, condition: &str) -> Finding {
        let operations = if self.history.keys.len() > 1 {
            "The operations on each key"
        } else {
            "The operations"
        };
        let read = if self.read.lost > 0 { " as far as it could be read" } else { "" };
        let proviso = if condition.is_empty() { "" } else { ", on one condition" };
        Finding::note(format!("Linearizable{read}{proviso}.")).because(format!(
            "{operations} can be put into an order in which every read finds the value written \
             last{condition}. That holds for this run; another may still find a violation."
        ))
    }

    /// The finding for a violation that a missing write could explain.
    fn no_verdict(&self, violation: &Violation) -> Finding {
        let why = match (self.read.lost, self.read.missing) {
            (0, 0) => "the history begins midway, and an earlier write may still have been under \
                       way"
            .into(),
            (0, missing) => {
                format!(
                    "the indexes show a gap of {}, so a write may be missing",
                    count(missing, "record")
                )
            }
            (lost, _) => {
                format!("{} could not be read, so a write may be missing", count(lost, "record"))
            }
        };
        Finding::risk(format!("No verdict: {why}.")).because(format!(
            "Without such a write, the history is not linearizable: {}",
            violation.words
        ))
    }

    fn finding(&self, verdict: &Verdict) -> Finding {
        match verdict {
            Verdict::Linearizable => self.linearizable(""),
            Verdict::If(initial_values) => {
                let held = self.held(initial_values);
                let index = match self.read.first_index {
                    Some(index) => format!(" (index {index})"),
                    None => String::new(),
                };
                self.linearizable(&format!(", if {held} before the first event{index}"))
            }
            Verdict::Broken(violation) => {
                let finding = if self.may_lack_write(violation) {
                    self.no_verdict(violation)
                } else {
                    self.broken(violation)
                };
                let is_involved = |op| op == violation.stuck || violation.against.contains(&op);
                let records = self.read.lines.iter().filter(|(op, _)| is_involved(*op));
                let lines = records.flat_map(|(_, lines)| lines.clone());
                finding.lesson("quorum/linearizable.3").on(lines.map(Span::whole_line))
            }
            Verdict::Undecided(steps) => {
                let steps = count(*steps, "step");
                Finding::note(format!("Not decided: {steps} on one key were not enough."))
                    .because("No violation was found on other keys.")
                    .remedy(
                        "Try a shorter part of the history, or one with fewer unknown outcomes.",
                    )
            }
        }
    }

    fn broken(&self, violation: &Violation) -> Finding {
        let key = link::shorten(&self.history.key(violation.key));
        let on = if self.history.keys.len() > 1 { format!(" on {key}") } else { String::new() };
        let unless = match violation.unless {
            Some(value) => {
                format!(", unless {} before the first event", self.held(&[(violation.key, value)]))
            }
            None if self.is_midway() => ", unless an earlier write was still under way".into(),
            None => String::new(),
        };
        Finding::fault(format!("Not linearizable{on}{unless}."))
            .because(format!("The {}", violation.words))
            .check(
                "Look up whether the test’s consistency level promises linearizability. Clocks \
                 that differ between clients, or timeouts recorded as failures, can also cause \
                 this verdict.",
            )
    }
}

impl ImportAnalysis for HistoryCheck {
    fn step(&mut self) -> bool {
        let more = self.checker.step(STEPS_PER_CALL);
        if !more {
            self.verdict = self.checker.verdict();
        }
        more
    }

    fn progress(&self) -> f64 {
        self.checker.progress()
    }

    fn findings(&self) -> Vec<Finding> {
        self.verdict.iter().map(|verdict| self.finding(verdict)).collect()
    }

    fn scene(&self, width: f32) -> Scene {
        // A violation is drawn only if it is certain.
        let verdict = match &self.verdict {
            Some(Verdict::Broken(violation)) if self.may_lack_write(violation) => None,
            verdict => verdict.as_ref(),
        };
        timeline::scene(&self.history, verdict, width)
    }
}
