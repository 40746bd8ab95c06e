//! Checks an imported history for linearizability, and presents the result as text and as a
//! timeline.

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
const SLICE: u64 = 4_000;
/// The maximum number of register values listed in the result text.
const LISTED: usize = 4;
const MARKED_RECORDS: usize = 200;

pub fn read(_: &Text) -> Result<Reading, String> {
    Ok(Reading::Rows(Box::new(HistoryReader(jepsen::Reader::default()))))
}

/// Whether a text contains records of operations, so that it can be checked as a history.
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
    let of = |outcome| history.ops.iter().filter(|op| op.outcome == outcome).count() as u64;
    let lines = if read.ignored == 1 { "line is" } else { "lines are" };
    let reads = if read.unread == 1 { "read" } else { "reads" };
    for (number, what) in [
        (of(Outcome::Fail), "failed"),
        (of(Outcome::Info), "with an unknown outcome"),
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
    /// Without its history.
    read: Read,
}

impl HistoryCheck {
    /// The values that registers held, in words: “the register held 4”, “register x held 4 and
    /// register y held nil”.
    fn held(&self, held: &[(u32, u32)]) -> String {
        let one = |(key, value): &(u32, u32)| {
            let many = self.history.keys.len() > 1;
            let name = if many {
                format!("register {}", self.history.key(*key))
            } else {
                "the register".into()
            };
            format!("{name} held {}", self.history.value(*value))
        };
        let mut all: Vec<String> = held.iter().take(LISTED).map(one).collect();
        if held.len() > LISTED {
            all.push(format!(
                "{} other registers held the value that was first read from them",
                grouped((held.len() - LISTED) as i64)
            ));
        }
        listed(&all)
    }

    fn is_midway(&self) -> bool {
        self.history.before == Before::Midway
    }

    /// Whether a write that is missing from the history may explain a violation of linearizability.
    /// That is possible if a record was not understood, or if records are missing and no known
    /// operation wrote the value.
    fn may_lack_write(&self, violation: &Violation) -> bool {
        let ops = || self.history.ops.iter().filter(|op| op.key == violation.key);
        let needs = ops().find(|op| op.id == violation.stuck).and_then(Op::needs);
        self.read.lost > 0
            || ((self.read.missing > 0 || self.is_midway())
                && !ops().any(|op| op.id != violation.stuck && op.gives() == needs))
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
        let more = self.checker.step(SLICE);
        if !more {
            self.verdict = self.checker.verdict();
        }
        more
    }

    fn progress(&self) -> f64 {
        self.checker.progress()
    }

    fn findings(&self) -> Vec<Finding> {
        self.verdict
            .as_ref()
            .map(|verdict| match verdict {
                Verdict::Linearizable => self.linearizable(""),
                Verdict::If(held) => {
                    let index = self
                        .read
                        .first_index
                        .map_or(String::new(), |index| format!(" (index {index})"));
                    self.linearizable(&format!(
                        ", if {} before the first event{index}",
                        self.held(held)
                    ))
                }
                Verdict::Broken(violation) => {
                    let finding = if self.may_lack_write(violation) {
                        self.no_verdict(violation)
                    } else {
                        self.broken(violation)
                    };
                    let records =
                        self.read.lines.iter().filter(|(op, _)| {
                            *op == violation.stuck || violation.against.contains(op)
                        });
                    finding
                        .lesson("quorum/linearizable.3")
                        .on(records.flat_map(|(_, lines)| lines.clone()).map(Span::whole_line))
                }
                Verdict::Undecided(steps) => Finding::note(format!(
                    "Not decided: {} on one key were not enough.",
                    count(*steps, "step")
                ))
                .because("No violation was found on other keys.")
                .remedy("Try a shorter part of the history, or one with fewer unknown outcomes."),
            })
            .into_iter()
            .collect()
    }

    fn scene(&self, width: f32) -> Scene {
        let is_sure = |verdict: &&Verdict| !matches!(verdict, Verdict::Broken(found) if self.may_lack_write(found));
        timeline::scene(&self.history, self.verdict.as_ref().filter(is_sure), width)
    }
}
