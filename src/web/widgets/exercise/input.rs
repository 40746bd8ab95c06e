//! The field, the slider or the options with which a reader answers an exercise's question.
//!
//! In practice, a button submits the answer and a verdict appears at once. In homework, every
//! change is recorded and nothing is marked. A `Variant` is the question with its concrete numbers,
//! and its candidates are the options or the positions of the slider.

use super::QUESTION_ID;
use super::answering::Answering;
use crate::web::dom::browser;
use crate::web::dom::signal::State;
use crate::web::widgets::typed_answer::{AnswerReading, TypedAnswer};
use leptos::prelude::*;
use leptos::{ev, html};
use practice::{Answer, Candidate, QuestionKind, Variant, formatting};

#[component]
pub fn AnswerForm(
    answering: Answering,
    /// The field or the slider. Options leave it empty.
    #[prop(optional)]
    input: NodeRef<html::Input>,
    #[prop(optional)] verdict: NodeRef<html::P>,
) -> impl IntoView {
    let status = move || {
        view! {
            <p node_ref=verdict class="exercise-verdict" role="status">
                <Show when=move || answering.is_marked()>
                    <Verdict answering />
                </Show>
            </p>
        }
    };
    match answering.question().variant.question_kind {
        QuestionKind::Choice => view! { <Options answering>{status()}</Options> }.into_any(),
        QuestionKind::Slider => {
            view! { <SliderForm answering input>{status()}</SliderForm> }.into_any()
        }
        QuestionKind::Number => {
            view! { <NumberForm answering input>{status()}</NumberForm> }.into_any()
        }
    }
}

/// The value of a form's `data-verdict`.
fn verdict_name(answering: Answering) -> impl Fn() -> Option<&'static str> {
    let question = answering.question();
    move || {
        let is_right = answering.given.get().is_some_and(|answer| question.variant.accepts(answer));
        answering.is_marked().then_some(if is_right { "right" } else { "wrong" })
    }
}

/// The input's `aria-describedby`. In practice on a wide screen, the focus starts in the input, so
/// a screen reader has to read the question with it.
fn described_by(answering: Answering) -> Option<&'static str> {
    if answering.is_homework() || browser::is_narrow() { None } else { Some(QUESTION_ID) }
}

#[component]
fn CheckButton(answering: Answering, label: &'static str) -> impl IntoView {
    view! {
        <button class="primary check-answer" hidden=move || answering.is_marked()>{label}</button>
    }
}

#[component]
fn NumberForm(
    answering: Answering,
    input: NodeRef<html::Input>,
    children: Children,
) -> impl IntoView {
    let question = answering.question();
    let Variant { label, unit, .. } = &question.variant;
    let mut typed = TypedAnswer::empty();
    typed.input = input;
    let draft = State::new(match answering.given.get_untracked() {
        Some(Answer::Number(value)) => formatting::exact(value),
        _ => String::new(),
    });
    let give = move |value| answering.give(Some(Answer::Number(value)));
    let edit = {
        let question = question.clone();
        move |event| {
            draft.set(event_target_value(&event));
            let value = typed.preview(&draft.get_untracked(), &question.variant.field());
            if answering.is_homework() {
                answering.give(value.map(Answer::Number));
            }
        }
    };
    // Homework has no button, so leaving the field is what reports an unreadable number.
    let leave = {
        let question = question.clone();
        move |_| {
            if !answering.is_homework() {
                return;
            }
            let text = draft.get_untracked();
            // Homework may leave a question blank.
            if text.trim().is_empty() {
                typed.preview(&text, &question.variant.field());
            } else if answering.given.get_untracked().is_none() {
                typed.finish(&text, &question.variant.field());
            }
        }
    };
    let submit = {
        let question = question.clone();
        move |event: ev::SubmitEvent| {
            event.prevent_default();
            match typed.finish(&draft.get_untracked(), &question.variant.field()) {
                Some(value) => give(value),
                None => typed.point_at_choices(),
            }
        }
    };
    let beside =
        |words: &String| (!words.is_empty()).then(|| view! { <span>{words.clone()}</span> });
    let has_given_up = move || answering.is_marked() && answering.given.get().is_none();
    view! {
        <form class="exercise-form" data-verdict=verdict_name(answering) on:submit=submit>
            <div class="exercise-field">
                {beside(label)}
                <input
                    node_ref=input
                    class="text"
                    aria-label=format!("Your answer {label} {unit}").trim().to_string()
                    aria-describedby=described_by(answering)
                    aria-invalid=move || typed.is_unsettled().to_string()
                    inputmode="decimal"
                    autocomplete="off"
                    readonly=move || answering.is_marked()
                    value=draft.get_untracked()
                    on:input=edit
                    on:blur=leave
                />
                {beside(unit)}
            </div>
            {(!answering.is_homework()).then(|| view! { <CheckButton answering label="Check" /> })}
            <AnswerReading typed on_choice=give hidden=has_given_up />
            {children()}
        </form>
    }
}

#[component]
fn SliderForm(
    answering: Answering,
    input: NodeRef<html::Input>,
    children: Children,
) -> impl IntoView {
    let Variant { candidates, label, .. } = &answering.question().variant;
    let given = answering.given;
    let earlier_position =
        candidates.iter().position(|candidate| Some(candidate.answer) == given.get_untracked());
    let position = State::new(earlier_position.unwrap_or(0));
    let answers: Vec<_> = candidates.iter().map(|candidate| candidate.answer).collect();
    let chosen = Memo::new(move |_| answers.get(position.get()).copied());
    let question = answering.question();
    let value = Memo::new(move |_| {
        chosen.get().map(|answer| question.variant.in_words(answer)).unwrap_or_default()
    });
    let hand_in = move || answering.give(chosen.try_get_untracked().flatten());
    // In practice, only the first answer needs the button. Later positions are run on release.
    let release = move |_| {
        if answering.is_marked() || answering.is_homework() {
            hand_in();
        }
    };
    let submit = move |event: ev::SubmitEvent| {
        event.prevent_default();
        hand_in();
    };
    // A slider has a value before it is moved, but that is no answer yet.
    let confirm = if answering.is_homework() {
        let has_answer = move || given.get().is_some();
        view! {
            <button type="button" hidden=has_answer on:click=move |_| hand_in()>
                "Take this value"
            </button>
        }
        .into_any()
    } else {
        view! { <CheckButton answering label="Run it" /> }.into_any()
    };
    view! {
        <form class="exercise-form" data-verdict=verdict_name(answering) on:submit=submit>
            <label class="control">
                <span>{label.clone()}</span>
                <b class="value" prop:textContent=value />
                <input
                    node_ref=input
                    type="range"
                    max=candidates.len().saturating_sub(1)
                    value=position.get_untracked()
                    aria-valuetext=value
                    aria-describedby=described_by(answering)
                    on:input=move |event| {
                        _ = position.set(event_target_value(&event).parse().unwrap_or(0))
                    }
                    on:change=release
                />
            </label>
            {confirm}
            {children()}
        </form>
    }
}

#[component]
fn Options(answering: Answering, children: Children) -> impl IntoView {
    let variant = &answering.question().variant;
    let option = |candidate: &Candidate| {
        let answer = candidate.answer;
        let is_right = variant.accepts(answer);
        view! {
            <button
                type="button"
                aria-pressed=move || (answering.given.get() == Some(answer)).to_string()
                data-right=move || is_right && answering.is_marked()
                inner_html=answering.html_of(&candidate.words)
                on:click=move |_| answering.give(Some(answer))
            />
        }
    };
    view! {
        <div class="exercise-form" data-verdict=verdict_name(answering)>
            <div
                class="exercise-options"
                role="group"
                aria-label="Answers"
                data-things=variant.is_pointed_at()
            >
                {variant.candidates.iter().map(option).collect_view()}
            </div>
            {children()}
        </div>
    }
}

/// Says whether the answer is right, and gives the right one unless it reads the same.
#[component]
fn Verdict(answering: Answering) -> impl IntoView {
    let variant = &answering.question().variant;
    let right = variant.in_words(variant.right.answer);
    let lead = if variant.tolerance > 0.0 { "The run gives " } else { "The answer is " };
    let word = match answering.given.get_untracked() {
        Some(answer) if !variant.accepts(answer) => "Not quite. ",
        Some(answer) if variant.in_words(answer) == right => {
            return view! { <strong>"Right."</strong> }.into_any();
        }
        Some(_) => "Right. ",
        None => "",
    };
    let right = if variant.question_kind == QuestionKind::Choice {
        format!("“{right}”")
    } else {
        right
    };
    view! {
        <strong>{word}</strong>
        <span>{lead} <b>{right}</b> "."</span>
    }
    .into_any()
}
