//! The pages for building the design, and for predicting how it breaks.

use super::{go_on, marked};
use crate::model::facts::Facts;
use crate::model::goals::Goal;
use crate::model::record::{Record, Seen, Step};
use crate::model::trial::{Harm, Outcome, Trial};
use crate::run::Run;
use designer::model::{Standing, Unit};
use designer::workbench;
use draw::scene::Subject;
use explainer::form::{Button, Control, TextStyle};

fn known_goals(record: &Record, facts: &Facts) -> impl Iterator<Item = Goal> {
    Goal::all(facts)
        .into_iter()
        .filter(|goal| goal.question().is_none_or(|question| record.has_asked(question)))
}

fn verdict(demand: &str, (standing, measured): (Standing, String)) -> Control {
    let (text_style, measured) = marked(standing, &measured);
    text_style.text(&format!("{demand}: {}.", measured.trim_end_matches('.')))
}

/// `ended` is the same run at its end, so that the form stays as it is while the run plays.
pub fn build(
    record: &Record,
    facts: &Facts,
    run: &Run,
    ended: &workbench::Run,
    follow: Option<Subject>,
) -> Vec<Control> {
    let mut controls = workbench::status(ended);
    let reads = Unit::Count.show(facts.peak_reads());
    let writes = Unit::Count.show(facts.peak_writes());
    controls.push(TextStyle::Soft.text(&format!(
        "This is the peak of {reads} reads and {writes} writes a second, without a fault. Faults \
         come in the next step."
    )));
    controls.extend(workbench::overview(&run.live, follow));
    controls.push(Control::Heading("The goals that you know".into()));
    let peak = Outcome::of(ended.engine());
    for goal in known_goals(record, facts) {
        let result = match goal {
            Goal::Job if !run.objections.is_empty() => {
                Some((Standing::Misses, run.objections.join(" ")))
            }
            _ if run.objections.is_empty() => goal.judge_at_peak(facts, &peak),
            _ => None,
        };
        controls.push(match result {
            Some(result) => verdict(&goal.demand(facts), result),
            None => TextStyle::Soft.text(&(goal.demand(facts) + ".")),
        });
    }
    controls
        .push(TextStyle::Soft.text("A goal that you have not asked for is not shown, but holds."));
    controls.push(Control::Buttons(vec![go_on(Step::Break, "Go on to break it")]));
    controls
}

pub fn predict(record: &Record, facts: &Facts, run: &Run) -> Vec<Control> {
    if let Some(objection) = run.objections.first() {
        return vec![
            TextStyle::Doubtful.text(&format!("The design is not finished. {objection}")),
            Control::Buttons(vec![go_on(Step::Build, "Go back to build")]),
        ];
    }
    let choose = |trial: Trial, label: &str| Button::new(&format!("trial/{}", trial.key()), label);
    let trials = Trial::ALL
        .map(|trial| choose(trial, trial.words(facts.problem).0).switch(trial == record.trial));
    let (name, story) = record.trial.words(facts.problem);
    let mut controls = vec![
        Control::Buttons(trials.into()),
        Control::Heading(name.into()),
        TextStyle::Plain.text(&format!("{story} This begins 2 s into a run of 10 s at the peak.")),
    ];
    let Some(prediction) = record.prediction(record.trial) else {
        let button = |harm: Harm| {
            let label =
                format!("{} fail: {}", explainer::words::capitalised(harm.key()), harm.range());
            Button::new(&format!("predict/{}", harm.key()), &label)
        };
        controls.push(TextStyle::Strong.text("How many of the run’s requests will fail?"));
        controls.push(Control::Menu(Harm::ALL.map(button).into()));
        controls.push(TextStyle::Soft.text(match record.seen() {
            Seen::Report => {
                "Your answer starts the run. It does not count, because you have seen the report."
            }
            _ => "Your answer starts the run.",
        }));
        return controls;
    };
    let predicted = prediction.harm.range();
    let failed = Unit::Share.show(run.failed());
    controls.push(match (run.is_over(), &prediction.earlier_design) {
        (false, None) => TextStyle::Plain
            .text(&format!("You predicted {predicted}. So far, {failed} have failed…")),
        (false, Some(_)) => {
            TextStyle::Plain.text(&format!("With the changed design, {failed} have failed so far…"))
        }
        (true, Some(_)) => TextStyle::Plain.text(&format!(
            "With the changed design, {failed} failed. Your prediction is still judged by the \
             design that it was about."
        )),
        (true, None) => {
            let is_right = prediction.harm.fits(&run.totals());
            let remark = if is_right && Harm::of(&run.totals()) != prediction.harm {
                " That is near enough."
            } else {
                ""
            };
            let text_style = if is_right { TextStyle::Good } else { TextStyle::Bad };
            text_style.text(&format!("You predicted {predicted}, and {failed} failed.{remark}"))
        }
    });
    let next = match Trial::ALL.into_iter().find(|trial| record.prediction(*trial).is_none()) {
        Some(trial) => Button::new(&format!("next/{}", trial.key()), "Next prediction").primary(),
        None => go_on(Step::Report, "Finish, and see the report"),
    };
    let mend = Button::new("on/build", "Mend the design");
    controls.push(Control::Buttons(vec![next, Button::new("again", "Watch again"), mend]));
    // Below the buttons, so that they do not move when the run ends.
    if run.is_over() {
        controls.extend(findings(record, facts, &Outcome::of(run.live.engine())));
    }
    controls
}

/// Why a trial went as it did, and whether it met the goals that the reader knows.
fn findings(record: &Record, facts: &Facts, outcome: &Outcome) -> Vec<Control> {
    let mut controls = vec![Control::Heading("What this run shows".into())];
    controls.push(TextStyle::Plain.text(&match outcome.cause {
        Some(_) => outcome.why(),
        None => "No part was in lasting trouble.".into(),
    }));
    if record.trial == Trial::Tenfold {
        controls.push(TextStyle::Soft.text("No goal asks the design to carry this load."));
        return controls;
    }
    let goals = known_goals(record, facts).filter(|goal| Goal::UNDER_FAULTS.contains(goal));
    controls.extend(goals.map(|goal| {
        let demand = match goal {
            Goal::Failures => format!("At most {}% of the requests may fail", facts.failed_percent),
            _ => goal.demand(facts),
        };
        verdict(&demand, goal.judge_under_fault(facts, outcome))
    }));
    controls
}
