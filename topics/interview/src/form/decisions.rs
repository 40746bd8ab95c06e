//! The form's page for the step “Decide”, in which the reader picks an approach to each of three
//! decisions (the API, the keys and a deep dive), and its section of the report.

use super::{go_on, table};
use crate::model::decisions::{DecisionKind, Pick, Verdict};
use crate::model::facts::Facts;
use crate::model::record::{Record, Step};
use crate::model::report::{DecisionResult, Report};
use crate::run::Run;
use explainer::form::{Button, Cell, Control, TextStyle};

fn text_style(verdict: &Verdict) -> TextStyle {
    if verdict.works() { TextStyle::Good } else { TextStyle::Bad }
}

/// The page of the current decision. `run` is the run of the picked approach, once there is one.
pub fn decide(record: &Record, facts: &Facts, run: Option<&Run>) -> Vec<Control> {
    let decision_kind = record.decision_kind;
    let decision = record.decision_kind.decision(facts.problem);
    let tab = |other: DecisionKind| {
        Button::new(&format!("decision/{}", other.key()), other.title())
            .switch(other == decision_kind)
    };
    let approach_button = |pick: Pick| {
        let approach = decision_kind.approach(facts.problem, pick);
        let button = Button::new(
            &format!("pick/{}", pick.key()),
            &format!("{}. {}", approach.name, approach.words),
        );
        if record.shown_pick() == Some(pick) { button.switch(true) } else { button }
    };
    let exchange = format!("{} “{}”", decision.question, decision_kind.case(facts).answer);
    let mut controls = vec![
        Control::Buttons(DecisionKind::ALL.map(tab).into()),
        Control::Heading(decision.title.into()),
        TextStyle::Plain.text(&format!(
            "{} {} At most 1% of each kind of request may fail, and no work may pile up.",
            decision.given, decision.rig.words
        )),
        match (record.has_asked(decision_kind.question()), run) {
            (true, _) => TextStyle::Strong.text(&exchange),
            (false, Some(_)) => TextStyle::Doubtful.text(&format!("You did not ask: {exchange}")),
            (false, None) => TextStyle::Doubtful
                .text("This depends on an answer that you lack. You can go back and ask."),
        },
        Control::Menu(Pick::ALL.map(approach_button).into()),
        TextStyle::Soft.text(
            "Use these numbers, and not your estimates. Your first choice counts, and more than \
             one may work. Afterwards you can run the others.",
        ),
    ];
    let Some(run) = run else { return controls };
    let undecided = DecisionKind::ALL.into_iter().find(|other| record.choice(*other).is_none());
    let onward = match undecided {
        Some(next) => Button::new(&format!("next/{}", next.key()), "Next decision").primary(),
        None => go_on(Step::Build, "Go on to build"),
    };
    controls.push(Control::Buttons(vec![onward]));
    if let Some(verdict) = run.verdict(facts) {
        controls.extend([
            Control::Heading("What this run shows".into()),
            text_style(&verdict).text(&verdict.sentence()),
            TextStyle::Plain.text(decision.moral),
            TextStyle::Soft.text("The design that ran:"),
            TextStyle::Code.text(run.live.text().trim_end()),
        ]);
    }
    controls
}

/// The report's section, which is empty for an interview without decisions.
pub fn results(facts: &Facts, report: &Report) -> Vec<Control> {
    if report.decisions.is_empty() {
        return Vec::new();
    }
    let row = |result: &DecisionResult| {
        let decision = result.decision_kind.decision(facts.problem);
        vec![
            TextStyle::Plain.cell(decision.title),
            choice_cell(facts, result),
            TextStyle::Plain.cell(decision.moral),
        ]
    };
    let rows = report.decisions.iter().map(row).collect();
    vec![table(&["Decision", "You chose", "What matters"], rows)]
}

/// The approach that the reader chose, and how its run went.
fn choice_cell(facts: &Facts, result: &DecisionResult) -> Cell {
    let Some((choice, verdict)) = &result.chosen else { return TextStyle::Soft.cell("no choice") };
    let name = result.decision_kind.approach(facts.problem, choice.pick).name;
    let sentence = verdict.sentence();
    if choice.is_late {
        TextStyle::Soft.cell(&format!("{name}, chosen too late. {sentence}"))
    } else {
        text_style(verdict).cell(&format!("{name}. {sentence}"))
    }
}
