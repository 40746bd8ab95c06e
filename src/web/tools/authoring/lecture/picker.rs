//! The dialog in which a teacher finds our steps, by the site's search or by topic. It stays open
//! while they add.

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
use explainer::lesson::draft::DraftStep;
use explainer::lesson::{Outline, authoring};
use explainer::{Entry, Lesson};
use leptos::html;
use leptos::prelude::*;

const TITLE: &str = "Add a step from any topic";
/// The search begins when the teacher has not typed for this many milliseconds.
const CALM_MS: u32 = 250;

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
    steps: Vec<Offer>,
}

struct Offer {
    step: DraftStep,
    /// The line under its thumbnail.
    about: &'static str,
}

fn chapters_of(entry: &Entry) -> Vec<Group> {
    let outline = Outline::of((entry.lessons)());
    let group = |lesson: &Lesson| {
        let offer = |(step, (_, ours)): (DraftStep, (usize, &explainer::Step))| match (
            &ours.ask, &ours.task,
        ) {
            (Some(_), _) => Offer { step, about: "With a question" },
            (None, Some(_)) => Offer { step, about: "With a task" },
            (None, None) => Offer { step, about: "" },
        };
        let steps = authoring::draft_of(lesson)
            .steps
            .into_iter()
            .zip(lesson.reading_order())
            .map(offer)
            .collect();
        Group { title: lesson.title.into(), is_chapter: true, steps }
    };
    outline.main.iter().chain(outline.in_short).chain(outline.offered()).map(group).collect()
}

/// The steps that answer a query best, and then the chapters of the best topic.
async fn search_steps(query: &str) -> Result<Vec<Group>, Missing> {
    let hits = search::load().await?(query).hits;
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
            let lesson = (entry.lessons)().iter().find(|lesson| lesson.slug == slug)?;
            DraftStep::referring_to(lesson, number.checked_sub(1)?)
        });
        steps.extend(step.map(|step| Offer { step, about: entry.meta.title }));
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
    // Closing the dialog itself gives the focus back.
    let close = move || dialog.get_untracked().iter().for_each(|dialog| dialog.close());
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

#[component]
fn Finder(on_done: impl Fn() + 'static) -> impl IntoView {
    let topic = State::new(HEADLINES[0].figure.topic);
    let query = State::new(String::new());
    let outcome = State::new(None);
    let field = NodeRef::<html::Input>::new();
    let timer = Timer::new();
    let typed = move |event| {
        let text = event_target_value(&event);
        timer.start(CALM_MS, move || _ = query.set(text.trim().into()));
    };
    let choose = move |slug: &'static str| {
        timer.cancel();
        field.get_untracked().iter().for_each(|field| field.set_value(""));
        query.set(String::new());
        topic.set(if slug.is_empty() { topic.get_untracked() } else { slug });
    };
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
    let headlines = HEADLINES.iter().filter_map(|headline| topics::find(headline.figure.topic));
    let chip = |card: &'static topics::Card| {
        let is_pressed = move || (chosen() == card.slug).to_string();
        view! { <button type="button" aria-pressed=is_pressed on:click=move |_| choose(card.slug)>{card.title}</button> }
    };
    let mut options = vec![("", format!("All {} topics", topics::CARDS.len()))];
    options.extend(topics::CARDS.iter().map(|card| (card.slug, card.title.to_string())));
    let in_list =
        move || if HEADLINES.iter().any(|it| it.figure.topic == chosen()) { "" } else { chosen() };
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
                <DropDown label="Any topic" options chosen=in_list on_choose=choose />
            </div>
            <Remount on=listing children=list />
            <div class="picker-foot">
                <Status outcome />
                <button type="button" class="primary" on:click=move |_| on_done()>"Done"</button>
            </div>
        </div>
    }
}

/// What came of the latest press, if there was one.
type Outcome = State<Option<Result<String, String>>>;

#[component]
fn Status(outcome: Outcome) -> impl IntoView {
    let text = move || match outcome.get() {
        Some(Ok(text) | Err(text)) => text,
        None => "Press a step to add it. It comes with its question and its notes.".into(),
    };
    view! { <p role="status" class:warning=move || matches!(outcome.get(), Some(Err(_))) prop:textContent=text /> }
}

#[component]
fn Groups(groups: Vec<Group>, outcome: Outcome) -> impl IntoView {
    let desk = use_desk();
    let is_empty = groups.is_empty();
    let section = |Group { title, is_chapter, steps }| {
        let all: Vec<_> = steps.iter().map(|offer: &Offer| offer.step.clone()).collect();
        let label = (is_chapter && all.len() > 1).then(|| format!("Add all {}", all.len()));
        let add_all = move |_| _ = outcome.set(Some(add_slides(desk, all.clone())));
        view! {
            <section>
                <h3>{title}</h3>
                {label.map(|label| view! { <button type="button" on:click=add_all>{label}</button> })}
                <ul class="bare">{steps.into_iter().map(|offer| view! { <OfferedStep offer outcome /> }).collect_view()}</ul>
            </section>
        }
    };
    view! {
        {is_empty.then(|| view! { <p class="soft">"No step matches. Try other words, or choose a topic."</p> })}
        {groups.into_iter().map(section).collect_view()}
    }
}

/// A press adds the step, and a second one takes it out again.
#[component]
fn OfferedStep(offer: Offer, outcome: Outcome) -> impl IntoView {
    let desk = use_desk();
    let Offer { step, about } = offer;
    let step = Memo::new(move |_| step.clone());
    // A slide that the teacher has edited does not count, so that no press here can remove their
    // words.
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
            <button type="button" class="picker-step" aria-pressed=move || index.get().is_some().to_string() on:click=toggle>
                <SlideThumbnail step />
                <span prop:textContent=caption />
            </button>
        </li>
    }
}
