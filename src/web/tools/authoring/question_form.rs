//! The part of a lesson step's form in which the author asks the reader for a prediction.
//!
//! A question asks for the value of a readout (a number that the simulation reports) at the step's
//! end. Readers type a number or pick a choice. Each choice has a label and a numeric value, and
//! the one nearest to the computed value is right, so the author never marks the right answer.

use super::desk::{Desk, NewField, use_desk};
use super::fields::{SelectField, TextArea, focused_if_new, named_readouts, readout_option};
use crate::web::dom::signal::State;
use explainer::lesson::draft::{Choice, DraftStep, Question};
use explainer::lesson::{StepRun, authoring, nearest, own};
use explainer::{Fact, Readout, prose};
use leptos::prelude::*;
use leptos::{ev, html};
use quantity::{Number, Separators};
use sim::decimal;
use std::rc::Rc;

/// Changes the question of the selected step, and builds the form anew.
fn edit_question(desk: Desk, change: impl FnOnce(&mut Question)) {
    desk.edit_step(|step| {
        if let Some(question) = &mut step.question {
            change(question);
        }
    });
}

/// Changes an answer while the author types in its field `name`.
fn edit_choice(desk: Desk, index: usize, name: &'static str, change: impl FnOnce(&mut Choice)) {
    let change_step = |step: &mut DraftStep| {
        if let Some(question) = &mut step.question
            && let Some(choice) = question.choices.get_mut(index)
        {
            change(choice);
        }
    };
    desk.update(|writing| writing.edit_step(Some(name), change_step));
}

fn suggested_choices(desk: Desk, readout: &Readout) -> Vec<Choice> {
    // The length of the text varies the position of the right choice from question to question.
    let variation = desk.with_untracked(|writing| writing.text().len());
    authoring::choices_around(readout, variation)
}

/// The readout that the step shows, or else the first plain number, or else the first of all.
fn suggested_readout(run: &StepRun, step: &DraftStep) -> Option<Readout> {
    let readouts = named_readouts(run, "");
    let shown = readouts
        .iter()
        .find(|readout| matches!(&step.fact, Fact::Readout(key) if key == readout.key));
    let first_number = readouts.iter().find(|readout| authoring::is_plain_number(readout));
    shown.or(first_number).or(readouts.first()).cloned()
}

#[component]
pub fn QuestionForm(run: Rc<StepRun>, step: DraftStep) -> impl IntoView {
    if let Some(question) = step.question {
        view! { <QuestionFields run question /> }.into_any()
    } else if let Some(readout) = suggested_readout(&run, &step) {
        view! { <AskButton readout /> }.into_any()
    } else {
        view! { <p class="soft">"This run has no readout yet that a question could ask for."</p> }
            .into_any()
    }
}

#[component]
fn AskButton(readout: Readout) -> impl IntoView {
    let desk = use_desk();
    let ask = move |_| {
        let question = Question {
            text: String::new(),
            choices: suggested_choices(desk, &readout),
            readout: readout.key.into(),
        };
        desk.edit_step(|step| step.question = Some(question));
        desk.request_focus(NewField::Question);
    };
    view! {
        <div class="row">
            <button type="button" on:click=ask>"Ask a question"</button>
        </div>
    }
}

#[component]
fn QuestionFields(run: Rc<StepRun>, question: Question) -> impl IntoView {
    let desk = use_desk();
    let readouts = named_readouts(&run, &question.readout);
    let options = readouts.iter().map(readout_option).collect();
    let answer = readouts.iter().find(|readout| readout.key == question.readout).cloned();
    let answers = answer.map(|answer| {
        if question.choices.is_empty() {
            view! { <NoChoices answer /> }.into_any()
        } else {
            view! { <Choices choices=question.choices answer /> }.into_any()
        }
    });
    let set_text = desk.step_setter("question", |step, text| {
        if let Some(question) = &mut step.question {
            question.text = text;
        }
    });
    let set_readout = Callback::new(move |key: String| {
        let Some(readout) = readouts.iter().find(|readout| readout.key == key) else { return };
        let choices = suggested_choices(desk, readout);
        edit_question(desk, |question| {
            question.readout = key;
            if !question.choices.is_empty() {
                question.choices = choices;
            }
        });
    });
    let remove = move |_| desk.edit_step(|step| step.question = None);
    view! {
        <div class="asking">
            <TextArea
                label="Question. Earlier sentences introduce it"
                value=question.text
                on_input=set_text
                rows="2"
                node_ref=focused_if_new(NewField::Question)
            />
            <SelectField
                id="answer-figure"
                label="The model’s answer is this readout"
                options
                chosen=question.readout
                on_change=set_readout
            />
            {answers}
            <button type="button" class="linkish" on:click=remove>"Remove the question"</button>
        </div>
    }
}

#[component]
fn NoChoices(answer: Readout) -> impl IntoView {
    let desk = use_desk();
    let offer = move |_| {
        let choices = suggested_choices(desk, &answer);
        edit_question(desk, |question| question.choices = choices);
    };
    view! {
        <p class="soft">"Readers type a number."</p>
        <button type="button" class="linkish" on:click=offer>"Offer answers instead"</button>
    }
}

#[component]
fn Choices(choices: Vec<Choice>, answer: Readout) -> impl IntoView {
    let desk = use_desk();
    let truth = answer.value.unwrap_or(0.0);
    let is_number = authoring::is_plain_number(&answer);
    let has_room = choices.len() < own::MOST_CHOICES;
    let right = Memo::new(move |_| {
        let question = desk.with(|writing| writing.step()?.question)?;
        nearest(question.choices.iter().map(|choice| choice.value), truth)
    });
    let row = |(index, choice)| view! { <ChoiceRow index choice is_number right /> };
    let add = move |_| {
        edit_question(desk, |question| {
            // A new choice starts with a value well above all others.
            let largest = question.choices.iter().map(|choice| choice.value).fold(0.0, f64::max);
            let value = largest * 2.0 + 1.0;
            question.choices.push(Choice { value, ..Choice::default() });
        })
    };
    let clear = move |_| edit_question(desk, |question| question.choices.clear());
    let mut computed = prose::with_unit(&answer);
    if !is_number {
        computed += &format!(", which stands for {}", decimal::trimmed(truth, 9));
    }
    let how = format!(
        "The model computes {computed}. The answer that stands for the nearest number is right."
    );
    view! {
        <div class="choice soft">
            <span>"Answers"</span>
            <span>"stands for"</span>
        </div>
        <div class="contents">{choices.into_iter().enumerate().map(row).collect_view()}</div>
        <p class="soft">{how}</p>
        <div class="row">
            {has_room.then(|| view! {
                <button type="button" class="linkish" on:click=add>"Add an answer"</button>
            })}
            <button type="button" class="linkish" on:click=clear>
                "Let readers type a number"
            </button>
        </div>
    }
}

#[component]
fn ChoiceRow(
    index: usize,
    choice: Choice,
    /// Whether the readout is a plain number, which an answer's words can name.
    is_number: bool,
    /// The index of the right answer.
    right: Memo<Option<usize>>,
) -> impl IntoView {
    let desk = use_desk();
    let value_field = NodeRef::<html::Input>::new();
    // `None` until the author has typed a value.
    let is_invalid = State::new(None::<bool>);
    let set_label = move |event| {
        let label = event_target_value(&event);
        edit_choice(desk, index, "answer", |choice| {
            // The value follows the number in the label, unless the author has set another value.
            let follows = is_number
                && authoring::number_in(&choice.label).is_none_or(|number| number == choice.value);
            if follows
                && let Some(value) = authoring::number_in(&label)
                && let Some(field) = value_field.try_get_untracked().flatten()
            {
                choice.value = value;
                field.set_value(&authoring::value_text(choice));
            }
            choice.label = label;
        });
    };
    let set_value = move |event| {
        let value = typed_value(&event);
        is_invalid.set(Some(value.is_none()));
        if let Some(value) = value {
            edit_choice(desk, index, "value", |choice| choice.value = value);
        }
    };
    // When the author leaves a field that holds no number, an empty edit rebuilds the form, which
    // shows the last valid value again.
    let restore_value = move |_| {
        if is_invalid.get_untracked() == Some(true) {
            desk.edit_step(|_| {});
        }
    };
    let set_remark = move |event| {
        edit_choice(desk, index, "remark", |choice| choice.remark = event_target_value(&event))
    };
    let remove = move |_| {
        edit_question(desk, |question| {
            if index < question.choices.len() {
                question.choices.remove(index);
            }
        })
    };
    let mark = move || if right.get() == Some(index) { "✓ right" } else { "" };
    let number = index + 1;
    let value = authoring::value_text(&choice);
    view! {
        <div class="choice">
            <input
                class="text"
                aria-label=format!("Answer {number}")
                value=choice.label
                on:input=set_label
            />
            <input
                class="text"
                aria-label=format!("Answer {number} stands for")
                aria-invalid=move || is_invalid.get().map(|flag| flag.to_string())
                inputmode="decimal"
                value=value
                node_ref=value_field
                on:input=set_value
                on:change=restore_value
            />
            <span class="right" prop:textContent=mark />
            <button type="button" aria-label=format!("Remove answer {number}") on:click=remove>
                "✕"
            </button>
            <input
                class="text remark"
                aria-label=format!("Reply to answer {number}")
                placeholder="Your reply to it, if any"
                value=choice.remark
                on:input=set_remark
            />
        </div>
    }
}

fn typed_value(event: &ev::Event) -> Option<f64> {
    Number::parse(&event_target_value(event), Separators::Typed).ok().map(|number| number.value)
}
