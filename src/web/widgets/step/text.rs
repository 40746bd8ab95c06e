//! The column beside a lesson's picture: the step's title and text, its question or task, and the
//! navigation. A step's explanation stays hidden until its question is answered or its task solved.

use super::navigation::{LessonList, Navigation};
use crate::markup::run_marks::Described;
use crate::markup::{self, Words, prompts, tag};
use crate::state::steps::described;
use crate::state::steps::navigation;
use crate::state::steps::playing;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::{browser, frame};
use crate::web::state::{Dialog, Leaf, Phase, Place, use_page};
use crate::web::widgets::algorithm::{Algorithm, Extent};
use crate::web::widgets::alternatives::AlternativesTable;
use crate::web::widgets::controls;
use crate::web::widgets::question::{Question, Reply, SumOfGuesses};
use crate::web::widgets::run_marks::{self, AboutRun, MarkAnnouncer};
use crate::web::widgets::words::{Prose, about_run, language_of};
use leptos::html::Div;
use leptos::prelude::*;
use teaching::{Lesson, Predict, Step};

/// The lesson's text, its question, and the buttons that lead to other steps.
#[component]
pub fn LessonText() -> impl IntoView {
    let page = use_page();
    let shown = Memo::new(move |_| (page.place(), page.leaf(), page.is_altered()));
    let content = |(place, leaf, is_altered): (Option<Place>, Leaf, bool)| {
        match place.zip(place.and_then(|place| place.get())) {
            Some((place, step)) => view! { <LeafText place step leaf is_altered /> }.into_any(),
            // Outside a lesson, an embed with all panels enabled shows the list of lessons.
            None => LessonList().into_any(),
        }
    };
    view! {
        <article class="lesson" aria-label="Lesson" tabindex="-1" data-lands="">
            <Remount on=shown children=content />
        </article>
    }
}

/// A lesson's opening, one of its steps, or its recap.
#[component]
fn LeafText(place: Place, step: &'static Step, leaf: Leaf, is_altered: bool) -> impl IntoView {
    if !frame::embedded() {
        // On a phone, the step before may have been longer than the screen.
        browser::scroll_to(0.0);
    }
    let lesson = place.lesson;
    let column = NodeRef::new();
    let heading = NodeRef::new();
    let explanation = NodeRef::new();
    let (title, text) = if is_altered {
        (step.title, view! { <AlteredNotice place /> }.into_any())
    } else {
        match leaf {
            Leaf::Opening => (lesson.title, view! { <Prose text=lesson.opening /> }.into_any()),
            Leaf::Step => (step.title, view! { <StepText step column explanation /> }.into_any()),
            Leaf::Recap => {
                let has_recap = !lesson.recap.is_empty();
                let title = if has_recap { lesson.recap_title } else { lesson.in_practice_title };
                let text = view! { <Prose text=lesson.recap /> <Prose text=lesson.in_practice /> };
                (title, text.into_any())
            }
        }
    };

    let prompt = || match &step.ask {
        Some(ask) => view! { <Question ask /> }.into_any(),
        None => view! { <Task step /> }.into_any(),
    };
    let language = language_of(lesson);
    let byline = if leaf == Leaf::Step { lesson.byline_of(step) } else { lesson.byline() };
    view! {
        <div class="tell" node_ref=column>
            <LessonName lesson />
            {byline.map(|byline| view! { <p class="where byline">{byline}</p> })}
            <h1
                node_ref=heading
                lang=language
                dir=language.and(Some("auto"))
                tabindex="-1"
                data-landing=""
            >
                {title}
            </h1>
            {text}
        </div>
        <div class="do">
            {(leaf == Leaf::Step && !is_altered).then(prompt)}
            <Navigation place leaf heading />
        </div>
    }
}

#[component]
fn LessonName(lesson: &'static Lesson) -> impl IntoView {
    let page = use_page();
    let name = format!("Lesson: {}", lesson.title);
    if frame::embedded() {
        return view! { <p class="where">{name}</p> }.into_any();
    }
    let open = move |_| page.open_dialog(Dialog::Lessons);
    view! { <button type="button" class="where" title="All lessons" on:click=open>{name}</button> }
        .into_any()
}

/// The premise, which stays, and the explanation, which waits for the answer or the solution.
#[component]
fn StepText(step: &'static Step, column: NodeRef<Div>, explanation: NodeRef<Div>) -> impl IntoView {
    let page = use_page();
    let is_explained = Memo::new(move |_| {
        page.phase() == Phase::Explained && (step.task.is_none() || page.is_solved())
    });
    let has_prompt = !step.prompt().is_empty();
    let timer = Timer::new();
    effect(move || {
        if has_prompt && is_explained.get() {
            timer.start(0, move || scroll_to_explanation(column, explanation));
        }
    });
    let told = move || {
        view! {
            <div class="told" aria-live="polite" node_ref=explanation>
                <Show when=move || is_explained.get()>
                    {step.ask.as_ref().map(|ask| view! { <Reply ask /> })}
                    <Explanation step />
                    {step.ask.as_ref().map(|ask| view! { <SumOfGuesses ask /> })}
                </Show>
            </div>
        }
    };
    let about_solution =
        || view! { <AboutRun step described=Described::Solution>{told()}</AboutRun> };
    view! {
        <AboutRun step described=Described::Start>
            <div class="premise" data-past=move || has_prompt && is_explained.get()>
                <Prose text=step.lead readouts=page.with_untracked(playing::outcome) />
                {step.ask.as_ref().map(|ask| view! { <Introduction ask /> })}
            </div>
            <Show when=move || page.phase() == Phase::Explained>
                <AlternativesTable step />
            </Show>
            {step.task.is_none().then(told)}
        </AboutRun>
        {step.task.is_some().then(about_solution)}
        <MarkAnnouncer is_marked=page.memo(described::has_left_start) />
    }
}

#[component]
fn Explanation(step: &'static Step) -> impl IntoView {
    if step.rules().is_some() {
        // The values change all the time, and the stepper announces them in its own words.
        return view! {
            <div aria-live="off"><Algorithm step extent=Extent::WholeText /></div>
        }
        .into_any();
    }
    let readouts = use_page().with_untracked(playing::outcome);
    view! { <Prose text=step.text readouts /> }.into_any()
}

/// In a low window, the premise may have pushed the explanation out of sight. Only the text
/// scrolls.
fn scroll_to_explanation(column: NodeRef<Div>, explanation: NodeRef<Div>) {
    if let (Some(column), Some(explanation)) = (column.get_untracked(), explanation.get_untracked())
    {
        let below =
            explanation.get_bounding_client_rect().top() - column.get_bounding_client_rect().top();
        column.set_scroll_top(column.scroll_top() + below as i32);
    }
}

/// The words that lead up to a question, and the question as the explanation recalls it.
#[component]
fn Introduction(ask: &'static Predict) -> impl IntoView {
    let write = |words: Words| {
        let recalled = tag("span").class("recalled").text(&format!(" {}", ask.asked()));
        let (introduction, _question) = ask.parts();
        tag("p").child(words.line(introduction)).child(recalled)
    };
    about_run(&[], &write, &|_| ())
}

#[component]
fn Task(step: &'static Step) -> impl IntoView {
    let page = use_page();
    let task = step.task.as_ref()?;
    let write = |words: Words| {
        markup::div("step-task")
            .children([prompts::task(task, words), prompts::task_help(task, words)])
    };
    let outcome = page.with_untracked(playing::outcome);
    Some(about_run(&outcome, &write, &|card| {
        controls::bind_task(card, page);
        run_marks::bind(card, page, step);
    }))
}

/// Replaces a step's text when the URL has altered the step's settings or actions, so that the text
/// no longer applies.
#[component]
fn AlteredNotice(place: Place) -> impl IntoView {
    let page = use_page();
    view! {
        <p>
            "This link opens the step with settings or actions that are not the lesson’s. \
            The lesson’s text would not fit them, so only the picture is shown."
        </p>
        <div class="row">
            <button
                type="button"
                class="primary"
                on:click=move |_| page.update(|state| state.enter(place))
            >
                "Show the lesson’s run"
            </button>
            <button type="button" on:click=move |_| page.update(navigation::explore_a_copy)>
                "Explore this run"
            </button>
        </div>
    }
}
