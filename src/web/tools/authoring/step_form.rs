//! The form of a slide's run, with its question, its controls and its text.

use super::checker::WithRun;
use super::controls_form::ControlsForm;
use super::desk::use_desk;
use super::fields::{SelectField, TextArea, named_readouts, readout_option};
use super::insertions::Insertions;
use super::moments::Moments;
use super::question_form::QuestionForm;
use leptos::prelude::*;
use std::rc::Rc;
use teaching::lesson::StepRun;
use teaching::lesson::draft::DraftStep;
use teaching::{Fact, Picture};

#[component]
pub fn StepForm(step: DraftStep) -> impl IntoView {
    let desk = use_desk();
    let words = NodeRef::new();
    let label = match (&step.question, &step.task) {
        (Some(_), _) => "Your words, after the answer",
        (_, Some(_)) => "Your words, after the solution",
        _ => "Your words",
    };
    let set_words = desk.step_setter("words", |step, text| step.text = text);
    let set_lead = desk.step_setter("lead", |step, text| step.lead = text);
    let has_lead = !step.lead.is_empty();
    let until = step.until.max(step.begins());
    let question = view! { <QuestionForm step=step.clone() /> };
    view! {
        <div class="step-form">
            <Moments topic=step.topic until />
            <TextArea label value=step.text on_input=set_words rows="4" node_ref=words />
            <WithRun let:run let:step>
                <Insertions run=run.clone() area=words on_input=set_words />
                <ShownReadout run=run.clone() fact=step.fact />
                <ShownPicture run picture=step.picture />
            </WithRun>
            {question}
            <WithRun let:run let:step>
                <ControlsForm run step />
            </WithRun>
            <details open=has_lead>
                <summary>"Words before"</summary>
                <TextArea label="Words that come first" value=step.lead on_input=set_lead />
            </details>
        </div>
    }
}

/// The list in which the author chooses the readout or check that the step shows with its picture.
#[component]
fn ShownReadout(run: Rc<StepRun>, fact: Fact<String>) -> impl IntoView {
    // An option's value is empty for the automatic choice, `NONE`, the key of a readout, or `CHECK`
    // followed by the key of a check.
    const NONE: &str = "-";
    const CHECK: &str = "check ";
    let chosen = match &fact {
        Fact::Auto => String::new(),
        Fact::None => NONE.into(),
        Fact::Readout(key) | Fact::Named(key, _) => key.clone(),
        Fact::Check(key) => format!("{CHECK}{key}"),
    };
    let mut options = vec![
        (String::new(), "The answer, or the first in my words".into()),
        (NONE.into(), "None".into()),
    ];
    options.extend(named_readouts(&run, &chosen).iter().map(readout_option));
    for check in run.player.checks() {
        options.push((format!("{CHECK}{}", check.key), format!("Check: {}", check.claim)));
    }
    let on_change = use_desk().step_setter("readout", |step, value| {
        step.fact = match (&*value, value.strip_prefix(CHECK)) {
            ("", _) => Fact::Auto,
            (NONE, _) => Fact::None,
            (_, Some(check)) => Fact::Check(check.into()),
            (readout, None) => Fact::Readout(readout.into()),
        }
    });
    view! { <SelectField label="Readout under the picture" options chosen on_change /> }
}

/// A step has room for one picture. If the topic has two, the author chooses.
#[component]
fn ShownPicture(run: Rc<StepRun>, picture: Picture) -> impl IntoView {
    const DIAGRAM: &str = "diagram";
    let options =
        vec![(String::new(), "The main picture".into()), (DIAGRAM.into(), "The diagram".into())];
    let chosen = if picture == Picture::Diagram { DIAGRAM } else { "" };
    let on_change = use_desk().step_setter("picture", |step, value| {
        step.picture = if value == DIAGRAM { Picture::Diagram } else { Picture::Stage }
    });
    let has_two = run.player.has_diagram() && !run.player.diagram_placeholder().is_empty();
    has_two.then(|| view! { <SelectField label="The step shows" options chosen on_change /> })
}
