//! The page for choosing an API and keys, and for the deep dive.

use super::{go_on, table};
use crate::model::decisions::{Matter, Pick, Verdict};
use crate::model::facts::Facts;
use crate::model::record::{Record, Step};
use crate::model::report::{DecisionResult, Report};
use crate::run::Run;
use explainer::form::{Button, Control, TextStyle};

fn text_style(verdict: &Verdict) -> TextStyle {
    if verdict.works() { TextStyle::Good } else { TextStyle::Bad }
}

/// There is a run once the reader has chosen.
pub fn decide(record: &Record, facts: &Facts, run: Option<&Run>) -> Vec<Control> {
    let matter = record.matter;
    let decision = record.matter.decision(facts.problem);
    let tab = |it: Matter| {
        Button::new(&format!("decision/{}", it.key()), it.title()).switch(it == matter)
    };
    let offer = |pick: Pick| {
        let approach = matter.approach(facts.problem, pick);
        let button = Button::new(
            &format!("pick/{}", pick.key()),
            &format!("{}. {}", approach.name, approach.words),
        );
        if record.shown_pick() == Some(pick) { button.switch(true) } else { button }
    };
    let exchange = format!("{} “{}”", decision.question, matter.case(facts).answer);
    let mut controls = vec![
        Control::Buttons(Matter::ALL.map(tab).into()),
        Control::Heading(decision.title.into()),
        TextStyle::Plain.text(&format!(
            "{} {} At most 1% of each kind of request may fail, and no work may pile up.",
            decision.given, decision.rig.words
        )),
        match (record.has_asked(matter.question()), run) {
            (true, _) => TextStyle::Strong.text(&exchange),
            (false, Some(_)) => TextStyle::Doubtful.text(&format!("You did not ask: {exchange}")),
            (false, None) => TextStyle::Doubtful
                .text("This depends on an answer that you lack. You can go back and ask."),
        },
        Control::Menu(Pick::ALL.map(offer).into()),
        TextStyle::Soft.text(
            "Use these numbers, and not your estimates. Your first choice counts, and more than \
             one may work. Afterwards you can run the others.",
        ),
    ];
    let Some(run) = run else { return controls };
    controls.push(Control::Buttons(vec![match Matter::ALL
        .into_iter()
        .find(|it| record.choice(*it).is_none())
    {
        Some(next) => Button::new(&format!("next/{}", next.key()), "Next decision").primary(),
        None => go_on(Step::Build, "Go on to build"),
    }]));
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
    let row = |result: &DecisionResult| {
        let decision = result.matter.decision(facts.problem);
        let chosen = result.chosen.as_ref().map_or(
            TextStyle::Soft.cell("no choice"),
            |(choice, verdict)| {
                let name = result.matter.approach(facts.problem, choice.pick).name;
                let (text_style, remark) = if choice.is_late {
                    (TextStyle::Soft, ", chosen too late")
                } else {
                    (text_style(verdict), "")
                };
                text_style.cell(&format!("{name}{remark}. {}", verdict.sentence()))
            },
        );
        vec![TextStyle::Plain.cell(decision.title), chosen, TextStyle::Plain.cell(decision.moral)]
    };
    let rows: Vec<_> = report.decisions.iter().map(row).collect();
    (!rows.is_empty())
        .then(|| table(&["Decision", "You chose", "What matters"], rows))
        .into_iter()
        .collect()
}
