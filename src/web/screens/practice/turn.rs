//! Shows one practice question (a `Turn`) with the links below it, after loading its topic.

use super::share::Share;
use crate::learning::round::{Reply, Turn};
use crate::markup::address;
use crate::web::dom::frame;
use crate::web::dom::site::SiteLink;
use crate::web::loading::{Lazy, topics};
use crate::web::widgets::exercise::{Next, NextButton, PracticeCard, Question};
use explainer::Entry;
use leptos::prelude::*;
use practice::{Answer, Exercise};
use std::sync::Arc;

pub const ANOTHER: &str = "Another like it";

/// What ties a question to its round.
#[derive(Clone, Copy)]
pub struct InRound {
    pub on_reply: Callback<Reply>,
    pub ask_another: Callback<()>,
    /// Whether the exercise comes again in this round.
    pub returns: Memo<bool>,
}

#[component]
pub fn TurnView(
    turn: Turn,
    next: Next,
    #[prop(optional)] in_round: Option<InRound>,
) -> impl IntoView {
    let content = match topics::find(&turn.exercise.topic) {
        Some(topic) => view! {
            <div class="contents">
                <Lazy load=move || topic.load_whole() let:entry>
                    <LoadedTurn turn=turn.clone() entry next in_round />
                </Lazy>
            </div>
        }
        .into_any(),
        None => {
            let why = format!("There is no topic “{}”.", link::shorten(&turn.exercise.topic));
            view! { <Mistake title=turn.exercise.title why next /> }.into_any()
        }
    };
    view! {
        <h1 class="heard">"Practice"</h1>
        {content}
    }
}

#[component]
fn LoadedTurn(
    turn: Turn,
    entry: &'static Entry,
    next: Next,
    in_round: Option<InRound>,
) -> impl IntoView {
    let Turn { exercise, seed, reply } = turn;
    let question = match exercise.variant(entry, seed) {
        Ok(variant) => Arc::new(Question { exercise, entry, variant }),
        Err((line, why)) => {
            let why = format!("Line {line}, with seed {seed}: {why}.");
            return view! { <Mistake title=exercise.title why next /> }.into_any();
        }
    };
    let judged = question.clone();
    let on_answer = Callback::new(move |answer: Option<Answer>| {
        if let Some(round) = in_round {
            let is_right = answer.is_some_and(|answer| judged.variant.accepts(answer));
            round.on_reply.run(Reply { answer, is_right });
        }
    });
    view! {
        <PracticeCard
            question=question.clone()
            earlier=reply.map(|reply| reply.answer)
            on_answer
            next
        >
            <Links exercise=question.exercise.clone() seed in_round />
        </PracticeCard>
    }
    .into_any()
}

#[component]
fn Links(exercise: Exercise, seed: u64, in_round: Option<InRound>) -> impl IntoView {
    let is_own = exercise.id().is_none();
    let another = |round: InRound| {
        let ask = move |_| round.ask_another.run(());
        view! { <button type="button" class="exercise-link" on:click=ask>{ANOTHER}</button> }
    };
    let disclaimer =
        || view! { <p class="soft">"Words by this exercise’s author, not by Moving Parts."</p> };
    let returns = move || in_round.is_some_and(|round| round.returns.get());
    view! {
        <div class="exercise-ways">
            <ReadAgain exercise=exercise.clone() />
            {in_round.map(another)}
            {(!frame::embedded()).then(|| view! { <Share exercise seed /> })}
            {is_own.then(disclaimer)}
            <p class="soft" hidden=move || !returns()>
                "This one returns at the end of the round."
            </p>
        </div>
    }
}

/// A link to the step that teaches an exercise, if it names one.
#[component]
pub fn ReadAgain(exercise: Exercise) -> impl IntoView {
    let (lesson, step) = exercise.taught_in.as_ref()?;
    let fragment = format!("#{}", address::id(&exercise.topic, &address::step_name(lesson, *step)));
    Some(view! { <SiteLink class="exercise-link" fragment>"Read this again"</SiteLink> })
}

#[component]
fn Mistake(title: String, why: String, next: Next) -> impl IntoView {
    view! {
        <div class="practice-overview">
            <h2>{format!("“{}” has a mistake", link::shorten(&title))}</h2>
            <p role="alert">{why}</p>
            <div class="row">
                <NextButton next />
            </div>
        </div>
    }
}
