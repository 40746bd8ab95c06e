//! The page on which a teacher chooses an exam's exercises.

use super::Head;
use super::card::ExamCard;
use crate::exam::{Exam, Page, minutes_for};
use crate::markup::address::topic_thumbnail;
use crate::web::dom::browser;
use crate::web::dom::owned::effect;
use crate::web::dom::signal::State;
use crate::web::dom::site::Thumbnail;
use crate::web::loading::topics;
use crate::web::tools::authoring::dropping::FileButton;
use explainer::words::count;
use leptos::html;
use leptos::prelude::*;
use practice::Exercise;
use practice::url::{self, PRACTICE};

#[component]
pub fn ChoicePage(exam: Exam, built_in: &'static [Exercise]) -> impl IntoView {
    // Only built-in exercises have an id.
    let own: Vec<_> =
        exam.exercises.iter().filter(|exercise| exercise.id().is_none()).cloned().collect();
    let exam = State::new(exam);
    effect(move || browser::replace_fragment(&exam.get().fragment(Page::Choice)));
    let by_topic = built_in.chunk_by(|exercise, next| exercise.topic == next.topic);
    let mut groups: Vec<_> =
        by_topic.map(|exercises| view! { <TopicGroup exam exercises /> }.into_any()).collect();
    // The teacher's own exercises come first if there are any, so that a file that was just dropped
    // on the page is in sight.
    let own_index = if own.is_empty() { groups.len() } else { 0 };
    groups.insert(own_index, view! { <OwnGroup exam exercises=own /> }.into_any());
    let card_heading = NodeRef::new();
    view! {
        <div class="exam-choice">
            <div>
                <Head kicker="For teachers" title="Make an exam">
                    <p class="exam-lead">
                        "Each student gets other numbers, and the real algorithm works out the key."
                    </p>
                </Head>
                <p class="kicker exam-rule">"Choose topics or single exercises"</p>
                {groups}
                <Shortcut exam card_heading />
            </div>
            <ExamCard exam heading=card_heading />
        </div>
    }
}

/// A button that jumps to the exam's card. On a phone, that card is below the long list.
#[component]
fn Shortcut(exam: State<Exam>, card_heading: NodeRef<html::H2>) -> impl IntoView {
    let size = Memo::new(move |_| exam.get().size());
    let go_on = move |_| {
        if let Some(heading) = card_heading.get_untracked() {
            let _ = heading.focus();
        }
    };
    view! {
        <div class="exam-shortcut" hidden=move || exam.get().exercises.is_empty()>
            <span prop:textContent=size />
            <button type="button" class="primary" on:click=go_on>"Go on ↓"</button>
        </div>
    }
}

#[component]
fn TopicGroup(exam: State<Exam>, exercises: &'static [Exercise]) -> impl IntoView {
    let topic = topics::find(&exercises.first()?.topic)?;
    let has_chosen = exam.get_untracked().exercises.iter().any(|chosen| exercises.contains(chosen));
    Some(view! {
        <section class="exam-topic" data-topic=topic.slug>
            <Thumbnail file=topic_thumbnail(topic.slug) />
            <div>
                <h2>
                    <label>
                        <Checkbox exam exercises=exercises.to_vec() />
                        {topic.label().title}
                    </label>
                </h2>
                <details open=has_chosen>
                    <summary>{count(exercises.len(), "exercise")}</summary>
                    <ExerciseList exam exercises=exercises.to_vec() />
                </details>
            </div>
        </section>
    })
}

#[component]
fn OwnGroup(exam: State<Exam>, exercises: Vec<Exercise>) -> impl IntoView {
    view! {
        <section class="exam-topic exam-own">
            <FileButton label="Add an exercise" />
            <div>
                <h2>"Your own"</h2>
                <ExerciseList exam exercises />
                <small>
                    "An exercise is a short Markdown file. Drop yours here, and it joins the exam."
                </small>
            </div>
        </section>
    }
}

#[component]
fn ExerciseList(exam: State<Exam>, exercises: Vec<Exercise>) -> impl IntoView {
    let rows = exercises.into_iter().map(|exercise| view! { <ExerciseRow exam exercise /> });
    view! { <ul class="bare">{rows.collect_view()}</ul> }
}

#[component]
fn ExerciseRow(exam: State<Exam>, exercise: Exercise) -> impl IntoView {
    let trial = link::write(&url::with_exercises(PRACTICE, [&exercise]));
    let trial_label = format!("Try “{}” in a new tab", exercise.title);
    let number = Memo::new({
        let exercise = exercise.clone();
        move |_| {
            let index = exam.get().exercises.iter().position(|chosen| *chosen == exercise);
            index.map_or(String::new(), |index| format!("Q{}", index + 1))
        }
    });
    view! {
        <li>
            <label>
                <Checkbox exam exercises=vec![exercise.clone()] />
                {exercise.title.clone()}
            </label>
            <b prop:textContent=number />
            <small>{format!("{} min", minutes_for(&exercise))}</small>
            <a class="exam-link" href=trial target="_blank" aria-label=trial_label>"Try"</a>
        </li>
    }
}

/// Adds or removes some exercises. It is half-checked while the exam has only a part of them.
#[component]
fn Checkbox(exam: State<Exam>, exercises: Vec<Exercise>) -> impl IntoView {
    let total = exercises.len();
    let chosen = Memo::new({
        let exercises = exercises.clone();
        move |_| exam.get().exercises.iter().filter(|exercise| exercises.contains(exercise)).count()
    });
    view! {
        <input
            type="checkbox"
            prop:checked=move || chosen.get() == total
            prop:indeterminate=move || (1..total).contains(&chosen.get())
            on:change=move |_| _ = exam.set(toggled(exam.get_untracked(), &exercises))
        />
    }
}

/// Adds these exercises to the end of the exam, or takes them out if it has them all.
fn toggled(mut exam: Exam, exercises: &[Exercise]) -> Exam {
    let missing: Vec<_> =
        exercises.iter().filter(|exercise| !exam.exercises.contains(exercise)).cloned().collect();
    if missing.is_empty() {
        exam.exercises.retain(|chosen| !exercises.contains(chosen));
    } else {
        exam.exercises.extend(missing);
    }
    exam
}
