//! One chart with its title and note.

use super::plot::Plot;
use crate::web::dom::owned::effect;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, frame};
use crate::web::paint::canvas::Fit;
use crate::web::state::{PageContext, Side, use_page};
use draw::chart::Chart;
use leptos::prelude::*;
use std::cell::OnceCell;
use teaching::handout;

/// Where a chart comes from.
#[derive(Clone, Copy, PartialEq)]
pub enum Source {
    /// A chart of a simulation run: (side in a comparison, chart index).
    Run(Side, usize),
    /// The chart of a long computation (`Study`), given by the computation's index.
    Study(usize),
    /// The chart with this key, from the run or from a computation.
    Named(&'static str),
}

fn find_chart(page: PageContext, from: Source) -> Option<Chart> {
    match from {
        Source::Run(side, index) => page
            .run_on(side)
            .extras()
            .with(|player| player.charts().into_iter().nth(index))
            .flatten(),
        Source::Study(index) => page.studies().with(index, |study| study.chart()),
        Source::Named(key) => {
            let of_run = page
                .extras()
                .with(|player| player.charts().into_iter().find(|chart| chart.key == key))
                .flatten();
            of_run.or_else(|| find_chart(page, Source::Study(study_index(page, key)?)))
        }
    }
}

/// The chart with this key at the end of the current step, computed in a run of its own.
fn chart_at_end_of_step(page: PageContext, key: &str) -> Option<Chart> {
    let charts = page.with_untracked(|state| {
        let step = state.lesson.step()?;
        Some(handout::run(state.entry_of(step)?, step).charts())
    });
    charts?.into_iter().find(|chart| chart.key == key)
}

/// The index of the long computation (`Study`) that produces the chart with this key.
fn study_index(page: PageContext, key: &str) -> Option<usize> {
    (0..page.studies().count())
        .find(|index| page.studies().with(*index, |study| study.chart().key == key) == Some(true))
}

/// The progress of an unfinished computation, from 0 to 1.
fn progress(page: PageContext, from: Source) -> Option<f64> {
    match from {
        Source::Study(index) => {
            page.studies().with(index, |study| study.progress()).filter(|progress| *progress < 1.0)
        }
        Source::Named(key) => progress(page, Source::Study(study_index(page, key)?)),
        Source::Run(..) => None,
    }
}

#[component]
pub fn ChartPanel(from: Source) -> impl IntoView {
    let page = use_page();
    let (chart, set_chart) = signal(None::<Chart>);
    let is_on_screen = State::new(true);
    // A step's text speaks of its chart, which the run may get only after some data. Until then,
    // the chart is the one with which the step ends, unless the reader has changed the run.
    let at_end = OnceCell::new();
    let stand_in = move || match from {
        Source::Named(key) if page.attempt().is_none() => {
            at_end.get_or_init(|| chart_at_end_of_step(page, key)).clone()
        }
        _ => None,
    };
    // Charts off the screen are not updated while the run plays.
    effect(move || {
        page.track_theme();
        // A chart that is still missing has no height, so the browser cannot say whether it is on
        // the screen.
        let is_away = !is_on_screen.get() && chart.with_untracked(Option::is_some);
        if !is_away || !page.is_playing() || browser::printing() {
            set_chart.set(find_chart(page, from).or_else(&stand_in));
        }
    });
    let title = Memo::new(move |_| {
        let title = chart.read().as_ref().map(|chart| chart.title.clone()).unwrap_or_default();
        match from {
            Source::Run(side, _) if page.is_comparing() => format!("{}: {title}", side.name()),
            _ => title,
        }
    });
    let note = Memo::new(move |_| {
        let note = chart.read().as_ref().map(|chart| chart.note.clone()).unwrap_or_default();
        match progress(page, from) {
            Some(progress) => format!("{note} · {}% measured", (progress * 100.0) as i64),
            None => note,
        }
    });
    // A lesson step's charts fit into the lower half of the picture area. Other charts set their
    // own height.
    let fit = match from {
        Source::Named(_) if !frame::embedded() => Fit::Place,
        _ => Fit::Width,
    };
    view! {
        <section class="panel" hidden=move || chart.read().is_none()>
            <h2 class="small" prop:textContent=move || title.get() />
            <p class="soft" prop:textContent=move || note.get() />
            <div class="contents">
                <Show when=move || progress(page, from).is_some()>
                    <StopButton />
                </Show>
            </div>
            <Plot chart fit is_on_screen />
        </section>
    }
}

#[component]
fn StopButton() -> impl IntoView {
    let studies = use_page().studies();
    let are_stopped = Memo::new(move |_| studies.are_stopped());
    view! {
        <button
            type="button"
            class="linkish"
            prop:textContent=move || {
                if are_stopped.get() { "Continue measuring" } else { "Stop measuring" }
            }
            on:click=move |_| studies.set_stopped(!are_stopped.get_untracked())
        />
    }
}
