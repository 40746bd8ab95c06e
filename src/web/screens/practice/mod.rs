//! The screen `#/practice`, where the reader answers exercises.
//!
//! An exercise and a random seed give a *variant*: a question with concrete numbers. The screen
//! shows either a *round* of several questions, or a single variant that the link names.

mod embedded;
mod overview;
mod round;
mod share;
mod turn;

use crate::learning::round::{Round, Turn, worth_asking};
use crate::markup::tag;
use crate::markup::top_bar::Slots;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, frame};
use crate::web::loading::Lazy;
use crate::web::loading::exercises::load_exercises;
use crate::web::state::progress::{now, read_progress};
use crate::web::widgets::exercise::Next;
use crate::web::widgets::top_bar::TopBar;
use leptos::prelude::*;
use link::{Complaint, Link};
use overview::StartPage;
use practice::{Exercise, url};
use round::RoundPage;
use turn::{ANOTHER, TurnView};
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// The number of different seeds. A seed appears in links, so it is kept short.
const SEEDS: f64 = 1e6;

type Build = fn(Link, Vec<Complaint>) -> AnyView;

#[wasm_split(practice, fallible)]
fn practice_module() -> Result<Build, SplitLoaderError> {
    Ok(|link, bad| {
        view! {
            <div class="contents">
                <Lazy load=load_exercises let:built_in>
                    <PracticePage link=link.clone() bad=bad.clone() built_in />
                </Lazy>
            </div>
        }
        .into_any()
    })
}

#[component]
pub fn PracticeScreen(link: Link, bad: Vec<Complaint>) -> impl IntoView {
    frame::set_screen(url::PRACTICE);
    view! {
        <div class="contents">
            <Lazy load=practice_module let:build>{build(link.clone(), bad.clone())}</Lazy>
        </div>
    }
}

#[component]
fn PracticePage(link: Link, bad: Vec<Complaint>, built_in: &'static [Exercise]) -> impl IntoView {
    browser::set_title("Practice · Moving Parts");
    // A link to one exercise begins a round too, unless it names a seed, the exercise is a
    // teacher's own (which has no id), or the page is embedded.
    let content = match exercises_in_link(&link, &bad, built_in).as_deref() {
        Err(why) => view! { <StartPage built_in refusal=why.clone() /> }.into_any(),
        Ok([exercise]) if link.seed.is_some() || exercise.id().is_none() || frame::embedded() => {
            let seed = link.seed.unwrap_or_else(fresh_seed);
            view! { <SingleExercise exercise=exercise.clone() seed /> }.into_any()
        }
        Ok(named) => {
            let round = round_of(&link, named, built_in);
            if round.turns.is_empty() {
                view! { <StartPage built_in /> }.into_any()
            } else {
                view! { <RoundPage link round built_in /> }.into_any()
            }
        }
    };
    let page = NodeRef::new();
    embedded::serve_host(page);
    view! { <div node_ref=page class="practice-page">{content}</div> }
}

/// The exercises that the link names, which may be none, or what is wrong with the link.
fn exercises_in_link(
    link: &Link,
    bad: &[Complaint],
    built_in: &[Exercise],
) -> Result<Vec<Exercise>, String> {
    if let Some(Complaint { part, why }) = bad.first() {
        return Err(format!("{part}: {why}"));
    }
    let known = [url::TOPICS, url::OURS, url::OWN];
    match link.parts.iter().find(|(key, _)| !known.contains(&key.as_str())) {
        Some((key, _)) => Err(format!(
            "it has “{}”, but practice knows only {} and seed",
            link::shorten(key),
            known.join(", ")
        )),
        None => url::named(link, built_in),
    }
}

/// Resumes this link's round, or plans a new one. If the link names no exercises, a new round has
/// those that the reader should be asked now.
fn round_of(link: &Link, named: &[Exercise], built_in: &[Exercise]) -> Round {
    let pool = if named.is_empty() { built_in } else { named };
    round::resumed(link, pool).unwrap_or_else(|| {
        let progress = read_progress();
        let chosen = if named.is_empty() {
            worth_asking(built_in, &progress, now())
        } else {
            named.to_vec()
        };
        Round::plan(chosen, &progress, now(), link.seed.unwrap_or_else(fresh_seed))
    })
}

/// One exercise outside of a round. The URL always has the current seed. The answer does not count
/// towards the reader's progress, because they may have seen this variant before.
#[component]
fn SingleExercise(exercise: Exercise, seed: u64) -> impl IntoView {
    let seed = State::new(seed);
    let next = Next {
        label: Signal::stored(ANOTHER),
        go: Callback::new(move |()| _ = seed.set(fresh_seed())),
    };
    let ask = move |seed| {
        browser::replace_fragment(&link::write(&url::of_variant(&exercise, seed)));
        let turn = Turn { exercise: exercise.clone(), seed, reply: None };
        view! { <TurnView turn next /> }
    };
    view! {
        <TopBar slots=bar_slots()>
            <a class="way-out" href="#/practice">"More practice"</a>
        </TopBar>
        <main>
            <Remount on=Memo::new(move |_| seed.get()) children=ask />
        </main>
    }
}

fn fresh_seed() -> u64 {
    (js_sys::Math::random() * SEEDS) as u64
}

/// What the top bar has on every page of practice.
fn bar_slots() -> Slots {
    Slots { place: tag("span").class("hide").text("Practice"), ..Slots::default() }
}
