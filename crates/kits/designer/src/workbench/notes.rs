//! The design as a text, with a result or a fault beside each line.

use super::run::{Run, part_subject};
use crate::model::{Metric, Problem, Standing, mermaid};
use crate::workbench::remarks::Remarks;
use explainer::{Note, Page, ParseError, Piece};

const HINT: &str = "One part on each line, such as “app: service machines=2 -> cache, db”. Also \
                    “goal p99 <= 200ms” and “fault at 3s: crash db machine 1”.";

pub fn page(run: &Run) -> Page {
    let recent = run.engine().recent();
    let goals = if run.engine().seconds().is_empty() { Vec::new() } else { run.goals() };
    let note = |(number, line): (usize, &str)| {
        let mut note = Note::default();
        if let Some(index) = run.written().parts.iter().position(|part| part.line == number) {
            let kind = run.written().parts[index].kind;
            let options =
                kind.options().iter().map(|spec| spec.word).collect::<Vec<_>>().join(", ");
            let remarks = run.remarks(
                index,
                &recent.parts.get(index).copied().unwrap_or_default(),
                Remarks::All,
            );
            note.result = remarks.into_iter().next().unwrap_or_default();
            note.working = vec![Piece {
                text: format!("{} Its options: {options}.", kind.help()),
                struck: false,
            }];
            note.subject = Some(part_subject(index));
        } else if let Some(result) =
            goals.iter().find(|result| Some(result.goal.metric) == metric_of(line))
        {
            let value = result.goal.metric.unit().show(result.value);
            let standing = match result.standing() {
                Standing::Meets => "met: ",
                Standing::TooClose => "too close to call: ",
                Standing::Misses => "missed: ",
            };
            note.result = [standing, &value].concat();
        }
        match run.problems().iter().find(|problem| problem.line == number) {
            Some(Problem { stops: true, range, sentence, .. }) => {
                note.error =
                    Some(ParseError { from: range.start, to: range.end, why: sentence.clone() });
            }
            problem => note.doubt = problem.map(|problem| problem.sentence.clone()),
        }
        note
    };
    let text = run.text_with_faults().unwrap_or_else(|_| run.text().into());
    let notes = text.split('\n').enumerate().map(note).collect();
    Page {
        text,
        notes,
        hint: HINT,
        copies: vec![("Copy as Mermaid", mermaid(run.written()))],
        ..Page::default()
    }
}

/// The metric of a line that is a goal.
fn metric_of(line: &str) -> Option<Metric> {
    let is_goal = line.trim_start().get(..4)?.eq_ignore_ascii_case("goal");
    is_goal.then(|| crate::model::read(line).design.goals.first().map(|goal| goal.metric))?
}
