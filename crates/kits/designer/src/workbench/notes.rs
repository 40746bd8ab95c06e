//! The page of the text editor: the design's text, with a result or an error beside each line.

use super::run::{Run, part_subject};
use crate::model::{GoalResult, Metric, Problem, Second, Standing, mermaid};
use crate::workbench::remarks::Remarks;
use explainer::{Note, Page, ParseError, Piece};

const HINT: &str = "One part on each line, such as “app: service machines=2 -> cache, db”. Also \
                    “goal p99 <= 200ms” and “fault at 3s: crash db machine 1”.";

pub fn page(run: &Run) -> Page {
    let recent = run.engine().recent();
    let goals = if run.engine().seconds().is_empty() { Vec::new() } else { run.goals() };
    let text = run.text_with_faults().unwrap_or_else(|_| run.text().into());

    let mut notes = Vec::new();
    for (number, line) in text.split('\n').enumerate() {
        let mut note = Note::default();
        if let Some(part) = run.written().parts.iter().position(|part| part.line == number) {
            note = part_note(run, part, &recent);
        } else if let Some(result) =
            goals.iter().find(|result| Some(result.goal.metric) == metric_of(line))
        {
            note.result = goal_result(result);
        }

        match run.problems().iter().find(|problem| problem.line == number) {
            Some(Problem { stops: true, range, sentence, .. }) => {
                note.error =
                    Some(ParseError { from: range.start, to: range.end, why: sentence.clone() });
            }
            Some(warning) => note.doubt = Some(warning.sentence.clone()),
            None => {}
        }
        notes.push(note);
    }

    let copies = vec![("Copy as Mermaid", mermaid(run.written()))];
    Page { text, notes, hint: HINT, copies, ..Page::default() }
}

/// The state of a part in the last second, and help on its options.
fn part_note(run: &Run, part: usize, recent: &Second) -> Note {
    let kind = run.written().parts[part].kind;
    let options: Vec<_> = kind.options().iter().map(|spec| spec.word).collect();
    let help = format!("{} Its options: {}.", kind.help(), options.join(", "));
    let figures = recent.parts.get(part).copied().unwrap_or_default();
    Note {
        result: run.remarks(part, &figures, Remarks::All).into_iter().next().unwrap_or_default(),
        working: vec![Piece { text: help, struck: false }],
        subject: Some(part_subject(part)),
        ..Note::default()
    }
}

fn goal_result(result: &GoalResult) -> String {
    let value = result.goal.metric.unit().show(result.value);
    let standing = match result.standing() {
        Standing::Meets => "met",
        Standing::TooClose => "too close to call",
        Standing::Misses => "missed",
    };
    format!("{standing}: {value}")
}

/// The metric of a line that is a goal.
fn metric_of(line: &str) -> Option<Metric> {
    let is_goal = line.trim_start().get(..4)?.eq_ignore_ascii_case("goal");
    if !is_goal {
        return None;
    }
    crate::model::read(line).design.goals.first().map(|goal| goal.metric)
}
