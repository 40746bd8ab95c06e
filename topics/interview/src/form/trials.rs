//! The form's pages for the steps “Build” and “Break”. In “Break”, the reader predicts how many
//! requests a fault will fail, and then watches that run, which is called a *trial*.

use super::{go_on, marked};
use crate::model::facts::Facts;
use crate::model::goals::Goal;
use crate::model::record::{Prediction, Record, Seen, Step};
use crate::model::trial::{Harm, Outcome, Trial};
use crate::run::Run;
use designer::model::{Standing, Unit};
use designer::workbench;
use draw::scene::Subject;
use explainer::form::{Button, Control, TextStyle};

/// The goals that the reader has asked for, or that go without saying.
fn known_goals(record: &Record, facts: &Facts) -> impl Iterator<Item = Goal> {
    Goal::all(facts)
        .into_iter()
        .filter(|goal| goal.question().is_none_or(|question| record.has_asked(question)))
}

fn verdict(demand: &str, (standing, measured): (Standing, String)) -> Control {
    let (text_style, measured) = marked(standing, &measured);
    text_style.text(&format!("{demand}: {}.", measured.trim_end_matches('.')))
}

/// The page “Build”. `ended` is the same run at its end, so that the form does not change while the
/// run plays.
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
        let result = if run.objections.is_empty() {
            goal.judge_at_peak(facts, &peak)
        } else if goal == Goal::Job {
            Some((Standing::Misses, run.objections.join(" ")))
        } else {
            None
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

/// The page “Break”: a tab for each trial, and either the request for a prediction or its result.
pub fn predict(record: &Record, facts: &Facts, run: &Run) -> Vec<Control> {
    if let Some(objection) = run.objections.first() {
        return vec![
            TextStyle::Doubtful.text(&format!("The design is not finished. {objection}")),
            Control::Buttons(vec![go_on(Step::Build, "Go back to build")]),
        ];
    }

    let tab = |trial: Trial| {
        Button::new(&format!("trial/{}", trial.key()), trial.name(facts.problem))
            .switch(trial == record.trial)
    };
    let (name, story) = record.trial.words(facts.problem);
    let mut controls = vec![
        Control::Buttons(Trial::ALL.map(tab).into()),
        Control::Heading(name.into()),
        TextStyle::Plain.text(&format!("{story} This begins 2 s into a run of 10 s at the peak.")),
    ];
    let Some(prediction) = record.prediction(record.trial) else {
        controls.extend(ask_for_prediction(record));
        return controls;
    };

    controls.push(compare(prediction, run));
    let next = match Trial::ALL.into_iter().find(|trial| record.prediction(*trial).is_none()) {
        Some(trial) => Button::new(&format!("next/{}", trial.key()), "Next prediction").primary(),
        None => go_on(Step::Report, "Finish, and see the report"),
    };
    let mend = Button::new("on/build", "Mend the design");
    controls.push(Control::Buttons(vec![next, Button::new("again", "Watch again"), mend]));

    // The findings go below the buttons, so that those do not move when the run ends.
    if run.is_over() {
        controls.extend(findings(record, facts, &Outcome::of(run.live.engine())));
    }
    controls
}

fn ask_for_prediction(record: &Record) -> [Control; 3] {
    let button = |harm: Harm| {
        let label = format!("{} fail: {}", explainer::words::capitalised(harm.key()), harm.range());
        Button::new(&format!("predict/{}", harm.key()), &label)
    };
    let hint = match record.seen() {
        Seen::Report => {
            "Your answer starts the run. It does not count, because you have seen the report."
        }
        _ => "Your answer starts the run.",
    };
    [
        TextStyle::Strong.text("How many of the run’s requests will fail?"),
        Control::Menu(Harm::ALL.map(button).into()),
        TextStyle::Soft.text(hint),
    ]
}

/// A sentence that compares a prediction with the run so far.
fn compare(prediction: &Prediction, run: &Run) -> Control {
    let predicted = prediction.harm.range();
    let failed = Unit::Share.show(run.failed());
    let has_changed = prediction.earlier_design.is_some();
    if !run.is_over() {
        return TextStyle::Plain.text(&if has_changed {
            format!("With the changed design, {failed} have failed so far…")
        } else {
            format!("You predicted {predicted}. So far, {failed} have failed…")
        });
    }
    if has_changed {
        return TextStyle::Plain.text(&format!(
            "With the changed design, {failed} failed. Your prediction is still judged by the \
             design that it was about."
        ));
    }

    let totals = run.totals();
    let is_right = prediction.harm.fits(&totals);
    let is_only_near = is_right && Harm::of(&totals) != prediction.harm;
    let remark = if is_only_near { " That is near enough." } else { "" };
    let style = if is_right { TextStyle::Good } else { TextStyle::Bad };
    style.text(&format!("You predicted {predicted}, and {failed} failed.{remark}"))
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
