//! The chart of “Your simulation”: one of the run's key results over time.

use super::computation::{PAUSE_MS, SLICE_MS};
use super::drawing::Drawing;
use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::signal::Trigger;
use crate::web::state::use_page;
use explainer::KeyResult;
use leptos::prelude::*;
use questions::OverTime;
use sim::Micros;

/// The chart is computed once the user has changed nothing for this long.
const REST_MS: u32 = 150;

#[derive(Clone, Copy)]
struct Sampling {
    samples: StoredValue<Option<OverTime>, LocalStorage>,
    changed: Trigger,
    timer: Timer,
}

impl Sampling {
    fn work(self) {
        let deadline = browser::now_ms() + SLICE_MS;
        let has_more = self.samples.try_update_value(|samples| {
            samples.as_mut().is_some_and(|samples| {
                samples.work(&|| browser::now_ms() >= deadline);
                !samples.is_done()
            })
        });
        if has_more == Some(true) {
            self.timer.start(PAUSE_MS, move || self.work());
        } else {
            self.changed.notify();
        }
    }
}

/// `result` is the one to draw, at the present moment.
#[component]
pub fn Panel(result: Memo<Option<KeyResult>>) -> impl IntoView {
    let page = use_page();
    let samples = StoredValue::new_local(None);
    let sampling = Sampling { samples, changed: Trigger::new(), timer: Timer::new() };
    let is_busy = Memo::new(move |_| page.percent_computed().is_some());
    // A run may play on after it has settled. The chart catches up with that at a pause.
    let last_moment = Memo::new(move |before: Option<&Micros>| {
        let held = before.copied().filter(|_| page.is_playing());
        held.unwrap_or_else(|| page.with(|state| state.run().settled_at()))
    });
    effect(move || {
        page.with_input(|_| ());
        last_moment.with(|_| ());
        // Until a heavy change is computed, the chart stays that of the old run, as the picture does.
        if is_busy.get() {
            return;
        }
        samples.set_value(page.with_untracked(|state| OverTime::begin(state.extras()?)));
        sampling.changed.notify();
        sampling.timer.start(REST_MS, move || sampling.work());
    });
    let is_computing = move || {
        sampling.changed.track();
        samples.with_value(|samples| samples.as_ref().is_some_and(|it| !it.is_done()))
    };
    let draw = move |layer: &mut _, area| {
        let now = page.with(|state| state.runs.now());
        let result = result.get().filter(|_| !is_computing());
        samples.with_value(|samples| {
            let Some((samples, result)) = samples.as_ref().zip(result) else {
                return String::new();
            };
            samples.draw(layer, &result, now, area);
            samples.describe(&result)
        })
    };
    view! {
        <div class="chart-body" aria-busy=move || is_computing().to_string()>
            <Drawing draw />
            <progress aria-label="Computing the chart" hidden=move || !is_computing() />
        </div>
    }
}
