//! The card that asks one question of an exercise: its text, a picture, and the form for the
//! answer.
//!
//! `HomeworkCard` only records the answer. `PracticeCard` marks it at once, replaces the still
//! picture by a running simulation, and shows the explanation.

mod answering;
mod explanation;
mod input;
mod outcome;
mod still;

use super::terms;
use crate::markup::{ARROW, icon};
use crate::web::dom::bind::Bound;
use crate::web::dom::markup::markup;
use crate::web::dom::observers::Target;
use crate::web::dom::owned::Timer;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, frame};
use answering::{Answering, Marking};
use explainer::Entry;
use explanation::{EXPLANATION_ID, Explanation, bring_into_view};
use input::AnswerForm;
use leptos::prelude::*;
use leptos::{ev, html};
use outcome::Outcome;
use practice::{Answer, Exercise, QuestionKind, Variant};
use std::sync::Arc;
use still::Still;

/// A question with more characters, or with options, is set in smaller type.
const LONG_QUESTION: usize = 150;
const QUESTION_ID: &str = "question";

/// An exercise with its topic, and the variant of it that is asked.
pub struct Question {
    pub exercise: Exercise,
    pub entry: &'static Entry,
    pub variant: Variant,
}

/// A question whose answer is only noted, and can be changed.
#[component]
pub fn HomeworkCard(
    question: Arc<Question>,
    given: Option<Answer>,
    on_answer: Callback<Option<Answer>>,
) -> impl IntoView {
    let answering = Answering::new(question, Marking::Later, given, on_answer);
    let figure = move || {
        view! {
            <Figure>
                <Still answering />
            </Figure>
        }
    };
    view! {
        <div class="exercise">
            <div class="exercise-asks">
                <QuestionText answering />
                <AnswerForm answering />
            </div>
            {answering.has_still().then(figure)}
        </div>
    }
}

/// A question that is marked at once.
#[component]
pub fn PracticeCard(
    question: Arc<Question>,
    /// Set if the reader has answered before, or given up.
    earlier: Option<Option<Answer>>,
    /// Gets `None` if the reader gives up.
    on_answer: Callback<Option<Answer>>,
    next: Next,
    /// The links under the explanation.
    children: ChildrenFn,
) -> impl IntoView {
    let is_marked = State::new(earlier.is_some());
    let playing = State::new(earlier.flatten());
    let text = NodeRef::new();
    let input = NodeRef::new();
    let verdict = NodeRef::<html::P>::new();
    let explanation = NodeRef::<html::Div>::new();
    take_focus(text, input);

    let after_render = Timer::new();
    let reveal = move || {
        if let Some(form) = verdict.get_untracked().and_then(|verdict| verdict.parent_element())
            && let Some(explanation) = explanation.get_untracked()
        {
            bring_into_view(&form, &explanation);
        }
    };
    // Only the first answer counts. Later ones are just run.
    let answered = Callback::new(move |answer| {
        playing.set(answer);
        let is_first_answer = is_marked.set(true);
        if is_first_answer {
            on_answer.run(answer);
            after_render.start(0, reveal);
        }
    });
    let answering = Answering::new(
        question.clone(),
        Marking::AtOnce { is_marked },
        earlier.flatten(),
        answered,
    );
    let give_up = move |_| answering.give(None);
    let next_on_enter = move |event: ev::KeyboardEvent| {
        if event.key() == "Enter" && event.target() == event.current_target() {
            event.prevent_default();
            next.go.run(());
        }
    };
    view! {
        <div class="exercise">
            <div class="exercise-asks">
                <QuestionText answering id=QUESTION_ID node_ref=text />
                <AnswerForm answering input verdict />
                <button
                    type="button"
                    class="exercise-link give-up"
                    hidden=move || is_marked.get()
                    on:click=give_up
                >
                    "I don’t know"
                </button>
            </div>
            <Figure>
                <Show when=move || is_marked.get() fallback=move || view! { <Still answering /> }>
                    <Outcome answering playing />
                </Show>
            </Figure>
            <div
                node_ref=explanation
                class="exercise-explains"
                role="group"
                aria-label="Explanation"
                aria-describedby=EXPLANATION_ID
                tabindex="-1"
                hidden=move || !is_marked.get()
                on:keydown=next_on_enter
            >
                <Show when=move || is_marked.get()>
                    <Explanation question=question.clone() given=answering.given.get_untracked() />
                    {children()}
                </Show>
            </div>
            <div class="exercise-next" hidden=move || !is_marked.get()>
                <NextButton next />
                <span>"or press Enter"</span>
            </div>
        </div>
    }
}

/// Focuses the input on a wide screen, so that the reader can type at once. On a phone, whose
/// keyboard would cover the picture, it focuses the question. An embedded figure must not take the
/// focus from its host.
fn take_focus(text: NodeRef<html::P>, input: NodeRef<html::Input>) {
    if frame::embedded() {
        return;
    }
    Timer::new().start(0, move || {
        browser::scroll_to(0.0);
        if !browser::is_narrow()
            && let Some(input) = input.get_untracked()
        {
            let _ = input.focus();
        } else if let Some(text) = text.get_untracked() {
            let _ = text.focus();
        }
    });
}

#[component]
fn QuestionText(
    answering: Answering,
    #[prop(optional)] id: Option<&'static str>,
    #[prop(optional)] node_ref: NodeRef<html::P>,
) -> impl IntoView {
    let Question { variant, entry, .. } = &*answering.question();
    let is_long = teaching::prose::plain(&variant.question, &[]).chars().count() > LONG_QUESTION
        || variant.question_kind == QuestionKind::Choice;
    let html = answering.html_of(&variant.question);
    node_ref.with_element(Box::new(|text| terms::bind_terms(&Bound::from(text))));
    view! {
        <p class="kicker">{entry.meta.title}</p>
        <p
            node_ref=node_ref
            id=id
            class="exercise-question"
            data-long=is_long
            tabindex="-1"
            inner_html=html
        />
    }
}

#[component]
fn Figure(children: Children) -> impl IntoView {
    view! {
        <div class="exercise-stage" role="figure" aria-label="The picture for this question">
            {children()}
        </div>
    }
}

/// The button that leads on after a question: its label, and what it does.
#[derive(Clone, Copy)]
pub struct Next {
    pub label: Signal<&'static str>,
    pub go: Callback<()>,
}

#[component]
pub fn NextButton(next: Next) -> impl IntoView {
    view! {
        <button type="button" class="primary" on:click=move |_| next.go.run(())>
            <span prop:textContent=move || next.label.get() />
            {markup(icon(ARROW), |_| ())}
        </button>
    }
}
