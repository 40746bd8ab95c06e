//! Components that show the reader's progress: links that suggest what to do next, the list of
//! missed predictions, and buttons to save and erase it all.
//!
//! A *prediction* is a question within a lesson. One that the reader has got wrong is asked again
//! some days later, when it is *due*. The exercises of the practice screen become due in a similar
//! way.

use crate::learning::progress::{DAY, DAYS_UNTIL_ASKED_AGAIN, Missed, Progress, Visit};
use crate::web::state::progress::{is_progress_kept, now, read_progress};
use crate::web::state::way_back::{self, WayBack};
use crate::web::state::work::Durability;
use crate::web::tools::authoring::dropping::FileButton;
use crate::web::widgets::courses::lesson_href;
use crate::web::widgets::work::{BackupButton, delete};
use crate::work::Id;
use explainer::words::count;
use leptos::prelude::*;
use practice::url::{PRACTICE, REVISE};

pub const OVERVIEW: &str = "#/courses";

/// A link that suggests what to do next. The constructors return `None` if theirs does not apply.
struct Suggestion {
    href: String,
    label: String,
}

impl Suggestion {
    fn unfinished_lesson(progress: &Progress) -> Option<Suggestion> {
        let visit = progress.unfinished()?;
        let label = format!("Continue: {}, step {}", link::shorten(&visit.title), visit.step);
        Some(Suggestion { href: lesson_href(&visit.lesson, visit.step), label })
    }

    fn course(progress: &Progress) -> Option<Suggestion> {
        let (title, fragment) = progress.course.as_ref()?;
        Some(Suggestion {
            href: fragment.clone(),
            label: format!("Your course: {}", link::shorten(title)),
        })
    }

    fn due_predictions(progress: &Progress) -> Option<Suggestion> {
        let due = progress.missed().filter(|(_, missed)| missed.due <= now()).count();
        let label = format!("Try {} again", count(due, "missed prediction"));
        (due > 0).then(|| Suggestion { href: OVERVIEW.into(), label })
    }

    fn due_questions(progress: &Progress) -> Option<Suggestion> {
        let due = progress.memories().filter(|memory| memory.is_due(now())).count();
        let label = format!("Practise: {} due", count(due, "question"));
        (due > 0).then(|| Suggestion { href: fragment_of(PRACTICE), label })
    }
}

fn fragment_of(page: &str) -> String {
    format!("#/{page}")
}

/// “3 lessons”.
fn finished_lessons(progress: &Progress) -> String {
    count(progress.lessons.iter().filter(|visit| visit.is_finished).count(), "lesson")
}

#[component]
fn SuggestionLink(suggestion: Option<Suggestion>) -> impl IntoView {
    suggestion.map(|Suggestion { href, label }| view! { <a href=href>{label}</a> })
}

/// The links from the page of all courses to practice and revision.
#[component]
pub fn PracticeLinks() -> impl IntoView {
    let label = Suggestion::due_questions(&read_progress())
        .map_or("Practise with fresh numbers".into(), |due| due.label);
    view! {
        <div class="course-start">
            <a href=fragment_of(PRACTICE) class="go-on">{label}</a>
            <a href=fragment_of(REVISE)>"Revise the things to remember"</a>
        </div>
    }
}

/// The links at the top of the front page, for a reader who has been here before.
#[component]
pub fn WhereYouWere() -> impl IntoView {
    let progress = read_progress();
    let due =
        Suggestion::due_questions(&progress).or_else(|| Suggestion::due_predictions(&progress));
    let summary = format!("Your progress: {} finished", finished_lessons(&progress));
    view! {
        <nav class="onward returning" aria-label="Where you were">
            <SuggestionLink suggestion=Suggestion::unfinished_lesson(&progress) />
            <SuggestionLink suggestion=Suggestion::course(&progress) />
            <SuggestionLink suggestion=due />
            <a href=OVERVIEW>{summary}</a>
        </nav>
    }
}

/// The line on a course's page, if questions or predictions are due.
#[component]
pub fn Reminder() -> impl IntoView {
    let progress = read_progress();
    view! {
        <div class="onward">
            <SuggestionLink suggestion=Suggestion::due_questions(&progress) />
            <SuggestionLink suggestion=Suggestion::due_predictions(&progress) />
        </div>
    }
}

#[component]
pub fn MissedPredictions() -> impl IntoView {
    let progress = read_progress();
    let (due, later): (Vec<_>, Vec<_>) =
        progress.missed().partition(|(_, missed)| missed.due <= now());
    if due.is_empty() && later.is_empty() {
        return view! { <div /> }.into_any();
    }
    let about =
        format!("Each is asked again after {DAYS_UNTIL_ASKED_AGAIN} days, until you get it right.");
    let rows =
        due.into_iter().chain(later).map(|(visit, missed)| view! { <MissedRow visit missed /> });
    view! {
        <section>
            <h2>"Predictions that you missed"</h2>
            <p class="soft">{about}</p>
            <ul class="bare course-lessons missed">{rows.collect_view()}</ul>
        </section>
    }
    .into_any()
}

#[component]
fn MissedRow<'a>(visit: &'a Visit, missed: &'a Missed) -> impl IntoView + use<> {
    let when = match missed.due.saturating_sub(now()).div_ceil(DAY) {
        0 => "try it again now".into(),
        days => format!("asked again in {}", count(days as usize, "day")),
    };
    let lesson = visit.lesson.clone();
    let step = missed.step;
    let is_guess = missed.is_guess();
    let href = if is_guess { lesson_href(&lesson, step) } else { lesson.fragment(step) };
    // After that one step, the reader returns to this list. An article has no “Next” for that.
    let set_way_back = move |_| {
        if is_guess {
            return;
        }
        way_back::set(Some(WayBack {
            lesson: lesson.clone(),
            step: Some(step),
            fragment: OVERVIEW.into(),
        }));
    };
    view! {
        <li>
            <a href=href on:click=set_way_back>
                <span>{missed.question.clone()} <small>{visit.title.clone()}</small></span>
                <small>{when}</small>
            </a>
        </li>
    }
}

/// Says where the progress is kept, and offers to save, erase or restore it.
#[component]
pub fn StoredProgress() -> impl IntoView {
    let progress = read_progress();
    let practised = match progress.memories().count() {
        0 => String::new(),
        exercises => format!(" and practised {}", count(exercises, "exercise")),
    };
    let place = if is_progress_kept() {
        Durability::current().explanation()
    } else {
        "The browser’s storage is full or blocked, so your progress ends with this tab unless \
         you save it."
    };
    let finished = finished_lessons(&progress);
    view! {
        <section class="teachers">
            <h2>"Your progress"</h2>
            <p>{format!("You have finished {finished}{practised}. {place}")}</p>
            <div class="row">
                <FileButton label="Open saved progress, or a course" />
                {(!progress.is_empty()).then(SaveOrErase)}
            </div>
        </section>
    }
}

#[component]
fn SaveOrErase() -> impl IntoView {
    view! {
        <BackupButton />
        <button type="button" on:click=|_| delete(Id::PROGRESS)>"Erase"</button>
    }
}
