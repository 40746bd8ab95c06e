//! Displays charts. Each chart is a `Scene`, rendered by the same `Painter` as the simulation's
//! pictures.

mod panel;
mod plot;

use crate::web::dom::observers::was_seen;
use crate::web::dom::remount::Remount;
use crate::web::loading::Lazy;
use crate::web::state::{Phase, use_page};
use leptos::prelude::*;
use panel::{ChartPanel, Source};
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// The charts of each run, and then the charts of the studies, which are long computations.
#[component]
fn RunPanels() -> impl IntoView {
    let page = use_page();
    page.studies().keep_current();
    let count = page.input_memo(|state| state.extras().map_or(0, |run| run.charts().len()));
    let sources = Memo::new(move |_| {
        let of_runs = (0..count.get())
            .flat_map(|index| page.sides().map(move |side| Source::Run(side, index)));
        of_runs.chain((0..page.studies().count()).map(Source::Study)).collect::<Vec<_>>()
    });
    view! {
        <div class="charts">
            <Remount on=sources let:sources>
                {sources.into_iter().map(|from| view! { <ChartPanel from /> }).collect_view()}
            </Remount>
        </div>
    }
}

/// If the step asks a question, its charts appear with the answer.
#[component]
fn StepPanels() -> impl IntoView {
    let page = use_page();
    page.studies().keep_current();
    // The current step, once it is explained.
    let explained = Memo::new(move |_| {
        let place = page.place()?;
        (page.phase() == Phase::Explained).then_some(place)
    });
    let panel = |key| view! { <ChartPanel from=Source::Named(key) /> };
    let panels = move |explained: Option<_>| {
        if explained.is_some()
            && let Some(step) = page.with_untracked(|state| state.lesson.step())
        {
            step.charts.iter().map(|key| panel(key)).collect_view().into_any()
        } else {
            view! { <p class="soft coming">"The chart comes with the answer."</p> }.into_any()
        }
    };
    view! {
        <div class="step-charts">
            <Remount on=explained children=panels />
        </div>
    }
}

enum Scope {
    Run,
    Step,
}

#[wasm_split(charts, fallible)]
fn charts_module() -> Result<fn(Scope) -> AnyView, SplitLoaderError> {
    Ok(|scope| match scope {
        Scope::Run => view! { <RunPanels /> }.into_any(),
        Scope::Step => view! { <StepPanels /> }.into_any(),
    })
}

/// All charts of the run. They are loaded when they are scrolled into view.
#[component]
pub fn Charts() -> impl IntoView {
    let place = NodeRef::new();
    let was_seen = was_seen(place);
    // A calculator may have no charts, so its page reserves no room for them.
    let class = if use_page().with_untracked(|state| state.has_sliders()) {
        "charts-place still"
    } else {
        "charts-place"
    };
    view! {
        <div class=class node_ref=place>
            <Show when=move || was_seen.get()>
                <Lazy load=charts_module let:build>{build(Scope::Run)}</Lazy>
            </Show>
        </div>
    }
}

/// The charts of the current lesson step.
#[component]
pub fn StepCharts() -> impl IntoView {
    view! {
        <div class="contents">
            <Lazy load=charts_module let:build>{build(Scope::Step)}</Lazy>
        </div>
    }
}
