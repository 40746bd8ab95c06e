//! A lesson step's question and the feedback on the answer. The right answer is never hard-coded:
//! it comes from a readout at the end of the step.

use super::typed_answer::{AnswerReading, TypedAnswer};
use super::words::{Paragraph, about_run};
use crate::markup::{Words, handle, prompts, tag};
use crate::state::steps::playing;
use crate::web::loading::Lazy;
use crate::web::state::{Answer, PageContext, PageState, Phase, use_page};
use explainer::Readout;
use leptos::ev;
use leptos::prelude::*;
use practice::typed::Field;
use teaching::Predict;
use teaching::description::proper_names;
use teaching::fact::is_close;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// The field for a typed answer is loaded on demand, because it needs the parser for numbers.
#[wasm_split(prediction, fallible)]
fn prediction_module() -> Result<fn(&'static Predict) -> AnyView, SplitLoaderError> {
    Ok(|ask| view! { <TypedPrediction ask /> }.into_any())
}

#[component]
pub fn Question(ask: &'static Predict) -> impl IntoView {
    let page = use_page();
    let answers = if ask.options.is_empty() {
        view! {
            <div class="contents">
                <Lazy load=prediction_module let:build>{build(ask)}</Lazy>
            </div>
        }
        .into_any()
    } else {
        view! { <Options ask /> }.into_any()
    };
    let (_introduction, question) = ask.parts();
    view! {
        <div class="guess" data-phase=move || phase_word(page.phase())>
            <Paragraph text=question class="ask" />
            {answers}
        </div>
    }
}

#[component]
fn Options(ask: &'static Predict) -> impl IntoView {
    let page = use_page();
    let names = page.run().with_untracked(|player| proper_names(player)).unwrap_or_default();
    about_run(&[], &|_| prompts::options(ask, &names), &|root| {
        for (index, option) in root.find_all(handle::CHOICE).iter().enumerate() {
            let answer = Answer { option: Some(index), number: None };
            option
                .attr("class", move || option_class(page, ask, index).map(String::from))
                .attr("aria-disabled", move || page.given_answer().map(|_| "true".into()))
                .on(ev::click, move |_| page.update(|state| state.answer(answer)));
        }
    })
}

/// The CSS class of an option. `None` until the reader has answered.
fn option_class(page: PageContext, ask: &Predict, index: usize) -> Option<&'static str> {
    let is_chosen = page.given_answer()?.option == Some(index);
    if page.phase() != Phase::Explained {
        return Some(if is_chosen { "chosen" } else { "past" });
    }

    let truth = ask.correct_answer(&page.with_untracked(playing::outcome))?;
    if truth.right == Some(index) {
        Some("right")
    } else if is_chosen {
        Some("wrong")
    } else {
        Some("past")
    }
}

#[component]
fn TypedPrediction(ask: &'static Predict) -> impl IntoView {
    let page = use_page();
    let typed = TypedAnswer::empty();
    let is_answered = move || page.given_answer().is_some();
    let field = move || Field::of_prediction(ask, &page.with_untracked(playing::outcome));
    let answer = move |number| page.update(|state| take_number(state, ask, number));
    let text = move || typed.input.get_untracked().map(|input| input.value()).unwrap_or_default();
    let edit = move |_| _ = typed.preview(&text(), &field());
    let submit = move || match typed.finish(&text(), &field()) {
        Some(number) => answer(number),
        None => typed.point_at_choices(),
    };
    let submit_on_enter = move |event: ev::KeyboardEvent| {
        if event.key() == "Enter" {
            submit();
        }
    };
    view! {
        <div class="answers typed">
            <input
                class="text"
                aria-label="Your guess"
                inputmode="decimal"
                autocomplete="off"
                placeholder=ask.guess.map_or("a number", |guess| guess.hint)
                readonly=is_answered
                aria-invalid=move || typed.is_unsettled().to_string()
                node_ref=typed.input
                on:input=edit
                on:keydown=submit_on_enter
            />
            <button
                type="button"
                aria-disabled=move || is_answered().then_some("true")
                on:click=move |_| submit()
            >
                "Guess"
            </button>
            <AnswerReading typed on_choice=answer hidden=is_answered />
        </div>
    }
}

/// Answers the open question with a typed number. A guess is also kept for the lesson's summary.
fn take_number(state: &mut PageState, ask: &Predict, number: f64) {
    if state.open_question().is_none() {
        return;
    }
    if ask.guess.is_some()
        && let Some(truth) = ask.correct_answer(&playing::outcome(state))
    {
        state.lesson.add_guess(number, truth.value);
    }
    state.answer(Answer { option: None, number: Some(number) });
}

/// The verdict on the reader's answer, and the lesson's remark on that answer.
#[component]
pub fn Reply(ask: &'static Predict) -> impl IntoView {
    let page = use_page();
    let answer = page.given_answer()?;
    let outcome = page.with_untracked(playing::outcome);
    let verdict = verdict(ask, answer, &outcome)?;
    let remark = answer.option.and_then(|option| ask.remarks.get(option));
    let write = |words: Words| {
        let verdict = tag("b").class("verdict").text(&verdict);
        let remark = remark.map(|text| words.line(text));
        tag("p").class("replied").child(verdict).text(" ").children(remark)
    };
    Some(about_run(&outcome, &write, &|_| ()))
}

/// The style sheet's name for the phase of a question (`data-phase`).
pub fn phase_word(phase: Phase) -> &'static str {
    match phase {
        Phase::Unanswered => "asked",
        Phase::PlayingAnswer => "shown",
        Phase::Explained => "told",
    }
}

/// The verdict on the reader's answer, with the right answer.
fn verdict(ask: &Predict, answer: Answer, outcome: &[Readout]) -> Option<String> {
    let truth = ask.correct_answer(outcome)?;
    let shown = &truth.shown;
    let right = truth
        .right
        .and_then(|right| ask.options.get(right))
        .map_or(shown.as_str(), |(label, _)| label);
    Some(match (answer.option, answer.number) {
        (Some(option), _) if Some(option) == truth.right => format!("Right: {right}."),
        // The remark that follows is about the chosen answer.
        (Some(option), _) if !ask.remarks.get(option)?.is_empty() => {
            let (label, _) = ask.options.get(option)?;
            format!("Not “{label}”.")
        }
        (Some(_), _) => format!("The answer is “{right}”."),
        (None, Some(guess)) => match ask.guess {
            Some(how) => format!("{} The answer is {shown}.", (how.judge)(guess, truth.value)),
            None => {
                let end = if is_close(guess, truth.value) { " Close." } else { "" };
                format!("You said {}; the answer is {shown}.{end}", draw::chart::figure(guess))
            }
        },
        // There is no answer to judge: the reader only wanted to see the right one, or a class gave
        // its answer aloud.
        (None, None) => format!("The answer is “{right}”."),
    })
}

/// A summary of the guesses in a lesson, after its last question.
#[component]
pub fn SumOfGuesses(ask: &'static Predict) -> impl IntoView {
    let page = use_page();
    let how = ask.guess?;
    let place = page.place()?;
    let order = place.lesson.order_around(place.step);
    let after = order.iter().skip_while(|name| **name != place.step).skip(1);
    let mut questions_after = after.filter_map(|name| place.lesson.step(*name)?.ask.as_ref());
    let is_last = questions_after.all(|ask| ask.guess.is_none());
    if !is_last {
        return None;
    }
    let guesses = page.with_untracked(|state| state.lesson.guesses());
    let sum = (how.sum)(&guesses)?;
    Some(view! { <p class="soft">{sum}</p> })
}
