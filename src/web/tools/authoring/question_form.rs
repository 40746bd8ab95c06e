//! The editor of a slide's question: its words, and its answers.
//!
//! A question with answers asks for a readout (a number that the simulation reports) at the step's
//! end. Readers type a number or pick a choice. Each choice has a label and a numeric value, and
//! the one nearest to the computed value is right, so the author never marks the right answer.

use super::checker::Checker;
use super::desk::{Desk, NewField, use_desk};
use super::fields::{SelectField, TextArea, focused_if_new, named_readouts, readout_option};
use crate::learning::writing::question;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use explainer::Readout;
use leptos::prelude::*;
use leptos::{ev, html};
use quantity::{Number, Separators};
use sim::decimal;
use teaching::Fact;
use teaching::lesson::draft::{Choice, DraftStep, Question};
use teaching::lesson::{authoring, nearest, own};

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
fn suggested_readout(readouts: &[Readout], fact: &Fact<String>) -> Option<Readout> {
    let shown = readouts.iter().find(
        |readout| matches!(fact, Fact::Readout(key) | Fact::Named(key, _) if key == readout.key),
    );
    let first_number = readouts.iter().find(|readout| authoring::is_plain_number(readout));
    shown.or(first_number).or(readouts.first()).cloned()
}

/// All fields are there before the step's run has been computed, so that none moves afterwards.
#[component]
pub fn QuestionForm(step: DraftStep) -> impl IntoView {
    let checker = expect_context::<Checker>();
    let key = step.question.as_ref().map(|question| question.readout.clone()).unwrap_or_default();
    let readouts = Memo::new(move |_| {
        checker.selected().map(|(run, _)| named_readouts(&run, &key)).unwrap_or_default()
    });
    let words = view! { <Words step=step.clone() /> };
    let answers = match (step.question, step.task) {
        (Some(question), _) => view! { <Answers question readouts /> }.into_any(),
        (None, Some(_)) => ().into_any(),
        (None, None) => view! { <AddAnswers fact=step.fact readouts /> }.into_any(),
    };
    view! { <div class="asking">{words} {answers}</div> }
}

#[component]
fn Words(step: DraftStep) -> impl IntoView {
    let desk = use_desk();
    let checker = expect_context::<Checker>();
    let second_wording = Memo::new(move |_| {
        // Once the run is there, so are the topic's built-in wordings.
        checker.selected()?;
        desk.with(|writing| {
            let step = writing.step()?;
            let full = question::second_wording(&step, &[writing.entry(&step.topic)?])?;
            Some(format!("Handouts have your other wording, which typing here replaces: “{full}”"))
        })
    });
    view! {
        <TextArea
            label=if step.task.is_some() { "Task" } else { "Question" }
            value=question::words(&step).to_string()
            on_input=desk.step_setter("question", question::set_words)
            rows="4"
            placeholder="Ask the room something, if you like"
            node_ref=focused_if_new(NewField::Question)
        />
        <p
            class="soft"
            hidden=move || second_wording.get().is_none()
            prop:textContent=move || second_wording.get().unwrap_or_default()
        />
    }
}

#[component]
fn AddAnswers(fact: Fact<String>, readouts: Memo<Vec<Readout>>) -> impl IntoView {
    let desk = use_desk();
    let suggested = Memo::new(move |_| suggested_readout(&readouts.get(), &fact));
    let add = move |_| {
        let Some(readout) = suggested.get_untracked() else { return };
        let choices = suggested_choices(desk, &readout);
        let answers = Question { choices, readout: readout.key.into(), ..Question::default() };
        desk.edit_step(|step| question::set_answers(step, Some(answers)));
        desk.request_focus(NewField::Question);
    };
    let is_impossible = move || suggested.get().is_none();
    view! {
        <button type="button" class="linkish" disabled=is_impossible on:click=add>
            "Add answers from the simulation"
        </button>
    }
}

#[component]
fn Answers(question: Question, readouts: Memo<Vec<Readout>>) -> impl IntoView {
    let desk = use_desk();
    let Question { choices, readout: key, .. } = question;
    let chosen = key.clone();
    let answer = Memo::new(move |_| readouts.get().into_iter().find(|readout| readout.key == key));
    let set_readout = Callback::new(move |key: String| {
        let readouts = readouts.get_untracked();
        let Some(readout) = readouts.iter().find(|readout| readout.key == key) else { return };
        let choices = suggested_choices(desk, readout);
        edit_question(desk, |question| {
            question.readout = key;
            if !question.choices.is_empty() {
                question.choices = choices;
            }
        });
    });
    let readout_list = move |readouts: Vec<Readout>| {
        view! {
            <SelectField
                id="answer-figure"
                label="The simulation’s answer is this readout"
                options=readouts.iter().map(readout_option).collect()
                chosen=chosen.clone()
                on_change=set_readout
            />
        }
    };
    let choices = if choices.is_empty() {
        view! { <NoChoices answer /> }.into_any()
    } else {
        view! { <Choices choices answer /> }.into_any()
    };
    view! {
        {choices}
        <div class="contents">
            <Remount on=readouts children=readout_list />
        </div>
    }
}

#[component]
fn RemoveAnswers() -> impl IntoView {
    let desk = use_desk();
    let remove = move |_| desk.edit_step(|step| question::set_answers(step, None));
    view! { <button type="button" class="linkish" on:click=remove>"Ask without answers"</button> }
}

#[component]
fn NoChoices(answer: Memo<Option<Readout>>) -> impl IntoView {
    let desk = use_desk();
    let offer = move |_| {
        let Some(answer) = answer.get_untracked() else { return };
        let choices = suggested_choices(desk, &answer);
        edit_question(desk, |question| question.choices = choices);
    };
    let is_impossible = move || answer.get().is_none();
    view! {
        <p class="soft">"Readers type a number."</p>
        <div class="row">
            <button type="button" class="linkish" disabled=is_impossible on:click=offer>
                "Offer answers instead"
            </button>
            <RemoveAnswers />
        </div>
    }
}

#[component]
fn Choices(choices: Vec<Choice>, answer: Memo<Option<Readout>>) -> impl IntoView {
    let desk = use_desk();
    let has_room = choices.len() < own::MOST_CHOICES;
    let right = Memo::new(move |_| {
        let truth = answer.get()?.value?;
        let question = desk.with(|writing| writing.step()?.question)?;
        nearest(question.choices.iter().map(|choice| choice.value), truth)
    });
    let row = |(index, choice)| view! { <ChoiceRow index choice answer right /> };
    let add = move |_| {
        edit_question(desk, |question| {
            // A new choice starts with a value well above all others.
            let largest = question.choices.iter().map(|choice| choice.value).fold(0.0, f64::max);
            let value = largest * 2.0 + 1.0;
            question.choices.push(Choice { value, ..Choice::default() });
        })
    };
    let clear = move |_| edit_question(desk, |question| question.choices.clear());
    let how = move || {
        let truth = answer.get().and_then(|answer| answer.value);
        let truth = truth.map_or("…".into(), |truth| decimal::trimmed(truth, 9));
        format!("The answer nearest to the simulation’s {truth} is right.")
    };
    view! {
        <div class="choice soft">
            <span>"Answers"</span>
            <span>"stands for"</span>
        </div>
        <div class="contents">{choices.into_iter().enumerate().map(row).collect_view()}</div>
        <p class="soft" prop:textContent=how />
        <div class="row">
            {has_room.then(|| view! {
                <button type="button" class="linkish" on:click=add>"Add an answer"</button>
            })}
            <button type="button" class="linkish" on:click=clear>
                "Let readers type a number"
            </button>
            <RemoveAnswers />
        </div>
    }
}

#[component]
fn ChoiceRow(
    index: usize,
    choice: Choice,
    /// The readout that the question asks for.
    answer: Memo<Option<Readout>>,
    /// The index of the right answer.
    right: Memo<Option<usize>>,
) -> impl IntoView {
    let desk = use_desk();
    let value_field = NodeRef::<html::Input>::new();
    // `None` until the author has typed a value.
    let is_invalid = State::new(None::<bool>);
    let set_label = move |event| {
        let label = event_target_value(&event);
        let is_number = answer.get_untracked().as_ref().is_some_and(authoring::is_plain_number);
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
    let identity = |field: &str| desk.field_identity(&format!("{field} {number}"));
    let value = authoring::value_text(&choice);
    view! {
        <div class="choice">
            <input
                class="text"
                aria-label=format!("Answer {number}")
                data-field=identity("answer")
                value=choice.label
                on:input=set_label
            />
            <input
                class="text"
                aria-label=format!("Answer {number} stands for")
                data-field=identity("value")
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
                data-field=identity("reply")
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
