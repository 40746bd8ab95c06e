//! “Try to break it”: the search for failures, which takes over the side column. It is a module of
//! its own.

mod faults;
mod marks;
mod panel;
mod recipe;
mod story;

pub use marks::{PictureMarks, TimelineMarks};

use crate::web::dom::signal::State;
use crate::web::loading::Lazy;
use crate::web::state::use_page;
use explainer::faults::Planner;
use leptos::prelude::*;
use marks::Mark;
use panel::Panel;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

macro_rules! planners {
    ($($topic:ident + $extras:ident,)*) => {
        /// In the order of `CARDS`. Only the search's own module may refer to this list, which has
        /// the plans' code.
        static PLANNERS: &[Option<Planner>] = &[$(::$topic::REGISTRATION.faults),*];
        static HAS_PLANNER: &[bool] = &[$(::$topic::REGISTRATION.faults.is_some()),*];
    };
}

every_topic!(planners);

fn of_topic<T: Copy>(list: &[T]) -> Option<T> {
    let slug = use_page().topic();
    list.get(crate::web::loading::topics::CARDS.iter().position(|card| card.slug == slug)?).copied()
}

/// What the search shares with the rest of Explore.
#[derive(Clone, Copy)]
pub struct Breaking {
    pub is_open: State<bool>,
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

/// Is left out in a topic that declares no faults.
#[component]
pub fn BreakButton() -> impl IntoView {
    let page = use_page();
    let breaking = use_context::<Breaking>().filter(|_| of_topic(HAS_PLANNER) == Some(true))?;
    let open = move |_| _ = breaking.is_open.set(true);
    Some(view! {
        <button type="button" class="to-breaking" hidden=move || page.is_comparing() on:click=open>"Try to break it"</button>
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
