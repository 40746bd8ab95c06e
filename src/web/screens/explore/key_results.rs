//! The key results of the reader's own simulation, and a chart of one of them over time.

use crate::state::explore::own_simulation;
use crate::web::dom::rows::bind_rows;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::question_chart::ChartOverTime;
use explainer::KeyResult;
use explainer::words::capitalised;
use leptos::html;
use leptos::prelude::*;

/// How many are always in sight. The chart offers all of them.
const IN_SIGHT: usize = 4;

/// The results that the run has now, and those that it will have, which have no value yet.
fn key_results(state: &PageState) -> Vec<KeyResult> {
    let Some(run) = state.extras() else { return Vec::new() };
    let present = run.key_results();
    let at_present = |at_end: KeyResult| {
        let found = present.iter().find(|result| result.id() == at_end.id()).cloned();
        found.unwrap_or(KeyResult { value: None, text: "–".into(), ..at_end })
    };
    run.final_results().into_iter().map(at_present).collect()
}

/// A calculator and a form show their results themselves, and so does a comparison.
#[component]
pub fn KeyResults() -> impl IntoView {
    let page = use_page();
    if page.with_untracked(|state| state.has_sliders() || state.has_worksheet() || state.has_form())
    {
        return None;
    }
    let results = page.memo(key_results);
    let in_sight = Memo::new(move |_| results.get().into_iter().take(IN_SIGHT).collect::<Vec<_>>());
    let list = NodeRef::<html::Dl>::new();
    bind_rows(list, in_sight, |KeyResult { name, value, text, unit, .. }| {
        let unit =
            value.map(|_| if matches!(unit, "%" | "×") { unit.into() } else { format!(" {unit}") });
        view! { <div><dt>{capitalised(&name)}</dt> <dd>{text} <small>{unit}</small></dd></div> }
    });

    let has_time =
        page.input_memo(|state| state.run().is_playable() && state.run().settled_at() > 0);
    let has_chart_of_link = page.memo(|state| state.charted_question().is_some());
    Some(view! {
        <section
            class="key-results"
            aria-label="Main readouts"
            hidden=move || page.is_comparing() || in_sight.with(Vec::is_empty)
        >
            <dl node_ref=list />
            <Show when=move || has_time.get() && !has_chart_of_link.get() && !page.is_comparing()>
                <ResultOverTime results />
            </Show>
        </section>
    })
}

#[component]
fn ResultOverTime(results: Memo<Vec<KeyResult>>) -> impl IntoView {
    let page = use_page();
    let chosen_id = page.memo(|state| own_simulation::charted_result(state).to_string());
    let result = Memo::new(move |_| {
        // `false` is less than `true`, so this finds the chosen result, or else the first.
        results.get().into_iter().min_by_key(|result| result.id() != chosen_id.get())
    });
    let options = Memo::new(move |_| {
        let option = |result: &KeyResult| (result.id().to_string(), capitalised(&result.name));
        results.with(|results| results.iter().map(option).collect::<Vec<_>>())
    });
    let list = NodeRef::<html::Select>::new();
    bind_rows(list, options, move |(id, name)| {
        let value = id.clone();
        let is_chosen = move || result.get().is_some_and(|result| result.id() == id);
        view! { <option value=value prop:selected=is_chosen>{name}</option> }
    });
    let choose = move |event| {
        page.update(|state| own_simulation::chart_result(state, &event_target_value(&event)))
    };
    view! {
        <label>"Over time" <select node_ref=list on:change=choose /></label>
        <ChartOverTime result />
    }
}
