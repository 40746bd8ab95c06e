//! The dialog in which a teacher adds steps of the built-in lessons to a lecture, as slides.
//!
//! It has a search field and a choice of topics at the top, and below them the matching steps as
//! thumbnails, grouped by chapter. It stays open while the teacher adds steps.

use super::super::commands::add_slides;
use super::super::desk::use_desk;
use super::thumbnail::SlideThumbnail;
use crate::front::figures::HEADLINES;
use crate::learning::writing::Writing;
use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::loading::{Lazy, Missing, topics};
use crate::web::tools::drop_down::DropDown;
use crate::web::widgets::modal::{Modal, Sheet};
use crate::web::widgets::search;
use explainer::Entry;
use leptos::html;
use leptos::prelude::*;
use teaching::lesson::Outline;
use teaching::lesson::draft::DraftStep;
use teaching::{Lesson, StepName};

const TITLE: &str = "Add a step from any topic";
/// The search begins when the teacher has not typed for this many milliseconds.
const IDLE_MS: u32 = 250;

/// What the dialog lists.
#[derive(Clone, PartialEq)]
enum Listing {
    Topic(&'static str),
    Search(String),
}

/// Steps under one heading.
struct Group {
    title: String,
    /// Whether the steps belong together, so that one press adds them all.
    is_chapter: bool,
    steps: Vec<Candidate>,
}

/// A step that can be added to the lecture.
struct Candidate {
    step: DraftStep,
    /// The line under its thumbnail.
    about: &'static str,
}

/// A group for each lesson of a topic.
fn chapters_of(entry: &Entry) -> Vec<Group> {
    let outline = Outline::of(teaching::lessons_of(entry));
    outline.main.iter().chain(outline.in_short).chain(outline.deeper).map(chapter).collect()
}

fn chapter(lesson: &Lesson) -> Group {
    let mut steps = Vec::new();
    for built_in in lesson.steps {
        let about = match (&built_in.ask, &built_in.task) {
            (Some(_), _) => "With a question",
            (None, Some(_)) => "With a task",
            (None, None) => "",
        };
        steps.push(Candidate { step: DraftStep::referring_to(lesson, built_in), about });
    }
    Group { title: lesson.title.into(), is_chapter: true, steps }
}

/// The steps that answer a query best, and then the chapters of the best topic.
async fn search_steps(query: &str) -> Result<Vec<Group>, Missing> {
    let search = search::load().await?;
    let hits = search(query).hits;
    let links = hits
        .iter()
        .map(|hit| link::parse(&hit.link()).0)
        .filter(|link| topics::find(&link.slug).is_some());
    let mut steps = Vec::new();
    let mut best_topic = None;
    for link in links {
        let entry = use_desk().load_topic(&link.slug).await.ok_or(Missing)?;
        best_topic.get_or_insert(entry);
        let step = link.lesson.and_then(|(slug, number)| {
            let lesson = teaching::lessons_of(entry).iter().find(|lesson| lesson.slug == slug)?;
            // A hit for a whole lesson names step 1, which may be archived.
            let step = lesson.live_step(StepName(number)).or(lesson.steps.first())?;
            Some(DraftStep::referring_to(lesson, step))
        });
        steps.extend(step.map(|step| Candidate { step, about: entry.meta.title }));
    }
    let mut groups = best_topic.map(chapters_of).unwrap_or_default();
    if !steps.is_empty() {
        groups.insert(0, Group { title: "Best matches".into(), is_chapter: false, steps });
    }
    Ok(groups)
}

async fn groups_of(listing: Listing) -> Result<Vec<Group>, Missing> {
    match listing {
        Listing::Topic(slug) => use_desk().load_topic(slug).await.map(chapters_of).ok_or(Missing),
        Listing::Search(query) => search_steps(&query).await,
    }
}

#[component]
pub fn Picker(on_close: impl Fn() + Copy + Send + Sync + 'static) -> impl IntoView {
    let dialog = NodeRef::<html::Dialog>::new();
    effect(move || {
        if dialog.get().is_some_and(|dialog| dialog.show_modal().is_ok()) {
            browser::focus(".step-picker input");
        }
    });
    // Closing the `<dialog>`, unlike just removing it, returns the focus to where it was.
    let close = move || {
        if let Some(dialog) = dialog.get_untracked() {
            dialog.close();
        }
    };
    let closed = move || {
        close();
        on_close();
    };
    view! {
        <Modal node_ref=dialog label=TITLE on_close=closed>
            <Sheet title=TITLE on_close=close>
                <Finder on_done=close />
            </Sheet>
        </Modal>
    }
}

/// The content of the dialog.
#[component]
fn Finder(on_done: impl Fn() + 'static) -> impl IntoView {
    let topic = State::new(HEADLINES[0].figure.topic);
    let query = State::new(String::new());
    let outcome = State::new(None);
    let field = NodeRef::<html::Input>::new();
    let timer = Timer::new();
    let typed = move |event| {
        let text = event_target_value(&event);
        timer.start(IDLE_MS, move || _ = query.set(text.trim().into()));
    };
    // Choosing a topic ends the search. The entry “All topics” has an empty slug.
    let choose = move |slug: &'static str| {
        timer.cancel();
        if let Some(field) = field.get_untracked() {
            field.set_value("");
        }
        query.set(String::new());
        if !slug.is_empty() {
            topic.set(slug);
        }
    };

    // The slug of the listed topic, which is empty during a search.
    let chosen = move || if query.get().is_empty() { topic.get() } else { "" };
    let listing = Memo::new(move |_| {
        if chosen().is_empty() { Listing::Search(query.get()) } else { Listing::Topic(chosen()) }
    });
    let list = move |listing: Listing| {
        view! {
            <div class="picker-list">
                <Lazy load=move || groups_of(listing.clone()) let:groups>
                    <Groups groups outcome />
                </Lazy>
            </div>
        }
    };
    // The headline topics have a button each. All others are chosen in a drop-down list.
    let headlines = HEADLINES.iter().filter_map(|headline| topics::find(headline.figure.topic));
    let chip = |card: &'static topics::Card| {
        let is_pressed = move || (chosen() == card.slug).to_string();
        view! {
            <button type="button" aria-pressed=is_pressed on:click=move |_| choose(card.slug)>
                {card.label().title}
            </button>
        }
    };
    let mut options = vec![("", format!("All {} topics", topics::CARDS.len()))];
    options.extend(topics::CARDS.iter().map(|card| (card.slug, card.label().title.to_string())));
    let chosen_in_list = move || {
        let has_button = HEADLINES.iter().any(|headline| headline.figure.topic == chosen());
        if has_button { "" } else { chosen() }
    };
    view! {
        <div class="step-picker">
            <input
                class="text"
                type="search"
                aria-label="Search the steps"
                placeholder="Search: stale read, hot key, leader election…"
                autocomplete="off"
                node_ref=field
                on:input=typed
            />
            <div class="row" role="group" aria-label="Topics">
                {headlines.map(chip).collect_view()}
                <DropDown label="Any topic" options chosen=chosen_in_list on_choose=choose />
            </div>
            <Remount on=listing children=list />
            <div class="picker-foot">
                <Status outcome />
                <button type="button" class="primary" on:click=move |_| on_done()>"Done"</button>
            </div>
        </div>
    }
}

/// The message about the latest attempt to add or remove steps, if there was one.
type Outcome = State<Option<Result<String, String>>>;

#[component]
fn Status(outcome: Outcome) -> impl IntoView {
    let text = move || match outcome.get() {
        Some(Ok(text) | Err(text)) => text,
        None => "Press a step to add it. It comes with its question and its notes.".into(),
    };
    view! {
        <p
            role="status"
            class:warning=move || matches!(outcome.get(), Some(Err(_)))
            prop:textContent=text
        />
    }
}

#[component]
fn Groups(groups: Vec<Group>, outcome: Outcome) -> impl IntoView {
    let desk = use_desk();
    let is_empty = groups.is_empty();
    let section = |Group { title, is_chapter, steps }| {
        let all: Vec<_> =
            steps.iter().map(|candidate: &Candidate| candidate.step.clone()).collect();
        let label = (is_chapter && all.len() > 1).then(|| format!("Add all {}", all.len()));
        let add_all = move |_| _ = outcome.set(Some(add_slides(desk, all.clone())));
        view! {
            <section>
                <h3>{title}</h3>
                {label.map(|label| view! {
                    <button type="button" on:click=add_all>{label}</button>
                })}
                <ul class="bare">
                    {steps.into_iter().map(|candidate| view! {
                        <CandidateStep candidate outcome />
                    }).collect_view()}
                </ul>
            </section>
        }
    };
    view! {
        {is_empty.then(|| view! {
            <p class="soft">"No step matches. Try other words, or choose a topic."</p>
        })}
        {groups.into_iter().map(section).collect_view()}
    }
}

/// A press adds the step, and a second one takes it out again.
#[component]
fn CandidateStep(candidate: Candidate, outcome: Outcome) -> impl IntoView {
    let desk = use_desk();
    let Candidate { step, about } = candidate;
    let step = Memo::new(move |_| step.clone());
    // Finds the step in the lecture. A slide that the teacher has edited does not match, so that
    // this button never removes their own text.
    let is_same = move |slide: &DraftStep| {
        step.with(|step| *slide == DraftStep { line: slide.line, ..step.clone() })
    };
    let index = Memo::new(move |_| desk.with(|writing| writing.steps().iter().rposition(is_same)));
    let toggle = move |_| {
        let Some(index) = index.get_untracked() else {
            outcome.set(Some(add_slides(desk, vec![step.get_untracked()])));
            return;
        };
        desk.select(index);
        desk.restructure(Writing::remove_step);
        outcome.set(Some(Ok(format!("Removed slide {}.", index + 1))));
    };
    let caption =
        move || index.get().map_or(about.into(), |index| format!("✓ Slide {}", index + 1));
    view! {
        <li>
            <button
                type="button"
                class="picker-step"
                aria-pressed=move || index.get().is_some().to_string()
                on:click=toggle
            >
                <SlideThumbnail step />
                <span prop:textContent=caption />
            </button>
        </li>
    }
}
