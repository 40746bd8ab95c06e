//! The written report at the end of an interview. It has a section for each step, mostly a table,
//! and can be printed.

use super::{decisions, marked, start_anew, table};
use crate::model::advice::{Advice, advice};
use crate::model::estimates::{Estimate, Grade};
use crate::model::facts::{Facts, is_factor};
use crate::model::question::Question;
use crate::model::record::{LENGTH_S, Record, Seen};
use crate::model::reference;
use crate::model::report::{Report, TrialResult, not_judged, time_taken};
use crate::model::trial::Outcome;
use explainer::form::{Cell, Control, TextStyle};

pub fn controls(record: &Record, facts: &Facts, report: &Report) -> Vec<Control> {
    let mut controls = vec![TextStyle::Strong.text(&report.summary())];
    if record.has_changed_after_report {
        controls.push(
            TextStyle::Doubtful.text("You changed the design after you had seen this report."),
        );
    }
    controls.extend([
        TextStyle::Soft.text(&format!(
            "Variant {}. “{}”",
            facts.variant,
            facts.problem.profile().prompt
        )),
        Control::PrintAndShare,
    ]);
    let sections = [
        ("Lessons to take next", vec![lessons(facts, report)]),
        ("Questions", questions(record, facts, report)),
        ("Estimates", estimates(record, &report.estimates, facts)),
        ("Decisions", decisions::results(facts, report)),
        ("Goals", goals(record, facts, report)),
        ("Predictions", predictions(facts, report)),
        ("Time", time(record)),
        (
            "What this page cannot judge",
            not_judged(facts.rules).map(|words| TextStyle::Plain.text(words)).into(),
        ),
    ];
    for (heading, section) in sections.into_iter().filter(|(_, section)| !section.is_empty()) {
        controls.push(Control::Heading(heading.into()));
        controls.extend(section);
    }
    controls.push(Control::Buttons(start_anew().into()));
    controls
}

fn questions(record: &Record, facts: &Facts, report: &Report) -> Vec<Control> {
    let row = |question: Question| {
        let state = match record.seen_when_asked(question) {
            None => TextStyle::Bad.cell("missed"),
            Some(Seen::Report) => TextStyle::Bad.cell("asked only after the report"),
            Some(Seen::Estimates) if is_factor(question) => {
                TextStyle::Doubtful.cell("asked after the estimates")
            }
            Some(_) => TextStyle::Good.cell("asked"),
        };
        vec![
            TextStyle::Plain.cell(&question.words(facts.problem)),
            TextStyle::Plain.cell(&question.answer(facts)),
            state,
        ]
    };
    let mut controls = vec![table(
        &["Question", "Answer", "You"],
        Question::useful(facts.rules).map(row).collect(),
    )];
    if !report.missed.is_empty() {
        controls.push(TextStyle::Plain.text(
            "What you did not ask held all the same: estimates and design are judged by it.",
        ));
    }
    if !report.of_little_use.is_empty() {
        let asked = report.of_little_use.iter();
        let words: Vec<_> = asked.map(|question| question.words(facts.problem)).collect();
        let words = words.join(" ");
        controls.push(
            TextStyle::Doubtful
                .text(&format!("You also asked these, which fix no requirement: {words}")),
        );
    }
    controls
}

pub fn estimates(record: &Record, estimates: &[Estimate], facts: &Facts) -> Vec<Control> {
    let row = |estimate: &Estimate| {
        let text_style = match estimate.grade() {
            Grade::Good => TextStyle::Good,
            Grade::Rough => TextStyle::Doubtful,
            Grade::Wrong | Grade::Missing => TextStyle::Bad,
        };
        vec![
            TextStyle::Plain.cell(estimate.quantity.label()),
            TextStyle::Plain.cell(&estimate.result()),
            TextStyle::Plain.cell(&estimate.quantity.shown(estimate.truth)),
            text_style.cell(&estimate.verdict()),
        ]
    };
    let working = |estimate: &Estimate| {
        format!("{} = {}", estimate.quantity.key(), estimate.quantity.working(facts))
    };
    let workings: Vec<_> = estimates.iter().map(working).collect();
    let mut controls = vec![
        table(&["Quantity", "You", "True", "Difference"], estimates.iter().map(row).collect()),
        TextStyle::Soft.text(
            "A good estimate has the right unit, and is within a factor of 3. The true values \
             come from:",
        ),
        TextStyle::Code.text(&workings.join("\n")),
    ];
    if !record.sheet.trim().is_empty() {
        controls.extend([
            TextStyle::Soft.text("Your sheet:"),
            TextStyle::Code.text(record.sheet.trim()),
        ]);
    }
    controls
}

fn goals(record: &Record, facts: &Facts, report: &Report) -> Vec<Control> {
    let rows = report.findings.iter().map(|finding| {
        let remark = if report.is_unasked(finding.goal) { " (you did not ask)" } else { "" };
        let (text_style, measured) = match finding.standing {
            Some(standing) => marked(standing, &finding.measured),
            None => (TextStyle::Soft, finding.measured.clone()),
        };
        vec![
            TextStyle::Plain.cell(&(finding.goal.demand(facts) + remark)),
            text_style.cell(&measured),
        ]
    });
    let mut controls = vec![
        table(&["Goal", "Your final design"], rows.collect()),
        TextStyle::Soft.text("Your final design:"),
        TextStyle::Code.text(record.design_text().trim_end()),
    ];
    if report.goals_met() < report.findings.len() {
        controls.push(TextStyle::Soft.text("For comparison, our design for these requirements:"));
        controls.push(TextStyle::Code.text(reference::text(facts).trim_end()));
    }
    controls
}

/// What the reader predicted for a trial, in green if it was right and in red if not.
fn predicted(result: &TrialResult) -> Cell {
    let Some(prediction) = &result.prediction else { return TextStyle::Soft.cell("no prediction") };
    let range = prediction.harm.range();
    match result.was_right() {
        Some(true) => TextStyle::Good.cell(range),
        Some(false) => TextStyle::Bad.cell(range),
        None if prediction.is_late => TextStyle::Soft.cell(&format!("{range}, made too late")),
        None => TextStyle::Soft.cell(range),
    }
}

/// How many requests failed in a trial, and why. If the design has changed since the prediction,
/// it gives both results.
fn what_happened(result: &TrialResult) -> String {
    let failed =
        |outcome: &Option<Outcome>| outcome.as_ref().map_or("not run".into(), Outcome::failed);
    let has_changed =
        result.prediction.as_ref().is_some_and(|prediction| prediction.earlier_design.is_some());

    let mut text = failed(&result.watched);
    if has_changed {
        text += " with the design at that time";
    }
    if let Some(outcome) = &result.watched
        && outcome.cause.is_some()
    {
        text += &format!(". {}", outcome.why());
    }
    if has_changed {
        let earlier = text.trim_end_matches('.');
        text = format!("{earlier}. With your final design: {}", failed(&result.last));
    }
    text
}

fn predictions(facts: &Facts, report: &Report) -> Vec<Control> {
    let row = |result: &TrialResult| {
        vec![
            TextStyle::Plain.cell(result.trial.name(facts.problem)),
            predicted(result),
            TextStyle::Plain.cell(&what_happened(result)),
        ]
    };
    vec![
        table(
            &["Run", "You predicted", "Requests that failed"],
            report.trials.iter().map(row).collect(),
        ),
        TextStyle::Soft.text(
            "From 0.5% to 2%, and from 40% to 60%, the predictions on both sides of the border \
             are right.",
        ),
    ]
}

fn time(record: &Record) -> Vec<Control> {
    if record.total_s() == 0 {
        return vec![TextStyle::Soft.text("No time was recorded.")];
    }
    let row = |name: &str, spent: u64, planned: u64| {
        [name, &time_taken(spent), &time_taken(planned)]
            .map(|words| TextStyle::Plain.cell(words))
            .to_vec()
    };

    let mut rows: Vec<_> = record
        .times()
        .map(|(step, spent)| {
            row(step.title(), spent.into(), 60 * step.planned_minutes(record.rules))
        })
        .collect();
    rows.push(row("In all", record.total_s(), LENGTH_S));
    let mut controls = vec![table(&["Step", "You took", "We suggest"], rows)];
    let overtime = record.total_s().saturating_sub(LENGTH_S);
    if overtime > 0 {
        controls
            .push(TextStyle::Doubtful.text(&format!("You were {} over.", time_taken(overtime))));
    }
    controls
}

fn lessons(facts: &Facts, report: &Report) -> Control {
    let row = |Advice { lesson: (title, link), reason }| {
        vec![Cell::Links(vec![(title.into(), link.into())]), TextStyle::Plain.cell(&reason)]
    };
    table(&["Lesson", "Why"], advice(report, facts.problem).into_iter().map(row).collect())
}
