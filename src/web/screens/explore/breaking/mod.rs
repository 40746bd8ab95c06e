//! “Try to break it”: the user interface of the search for failures (see the crate
//! `failure_search`).
//!
//! The search injects random faults until one of the topic's guarantees breaks, and then shows the
//! shortest sequence of steps that it has found. Its panel takes over Explore's side column. Its
//! code is a separate WebAssembly module, which is loaded when the panel opens.

mod counterexample;
mod faults;
mod marks;
mod panel;
mod recipe;

pub use marks::{PictureMarks, TimelineMarks};

use crate::web::dom::signal::State;
use crate::web::loading::Lazy;
use crate::web::loading::topics::CARDS;
use crate::web::state::use_page;
use explainer::faults::Planner;
use leptos::prelude::*;
use marks::Mark;
use panel::Panel;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

macro_rules! planners {
    ($($topic:ident + $extras:ident,)*) => {
        /// Each topic's function that plans faults, in the order of `CARDS`. Only
        /// `breaking_module` may use this list, or every page would download those functions.
        /// Other code uses `HAS_PLANNER`.
        static PLANNERS: &[Option<Planner>] = &[$(::$topic::REGISTRATION.faults),*];
        static HAS_PLANNER: &[bool] = &[$(::$topic::REGISTRATION.faults.is_some()),*];
    };
}

every_topic!(planners);

/// The current topic's element of a list that is in the order of `CARDS`.
fn of_topic<T: Copy>(list: &[T]) -> Option<T> {
    let slug = use_page().topic();
    let index = CARDS.iter().position(|card| card.slug == slug)?;
    list.get(index).copied()
}

/// What the search shares with the rest of Explore.
#[derive(Clone, Copy)]
pub struct Breaking {
    pub is_open: State<bool>,
    /// The badges for the steps of the counterexample that is shown.
    marks: State<Vec<Mark>>,
}

impl Breaking {
    pub fn provide() -> Breaking {
        let is_open = use_page().layout.breaking;
        on_cleanup(move || _ = is_open.set(false));
        let breaking = Breaking { is_open, marks: State::new(Vec::new()) };
        provide_context(breaking);
        breaking
    }
}

/// The button that opens the panel. It is left out if the topic declares no faults.
#[component]
pub fn BreakButton() -> impl IntoView {
    let page = use_page();
    let breaking = use_context::<Breaking>()?;
    if of_topic(HAS_PLANNER) != Some(true) {
        return None;
    }
    let open = move |_| _ = breaking.is_open.set(true);
    Some(view! {
        <button type="button" class="to-breaking" hidden=move || page.is_comparing() on:click=open>
            "Try to break it"
        </button>
    })
}

#[wasm_split(breaking, fallible)]
fn breaking_module() -> Result<fn(Breaking) -> AnyView, SplitLoaderError> {
    Ok(|breaking| {
        of_topic(PLANNERS).flatten().map(|planner| view! { <Panel breaking planner /> }).into_any()
    })
}

#[component]
pub fn FailureSearch(breaking: Breaking) -> impl IntoView {
    view! {
        <div class="contents">
            <Show when=move || breaking.is_open.get()>
                <Lazy load=breaking_module let:build>{build(breaking)}</Lazy>
            </Show>
        </div>
    }
}
