//! The chart of a question that the reader sees below the picture.

use super::inputs::Heading;
use super::state::use_editor;
use crate::web::state::PageState;
use leptos::prelude::*;
use questions::Scale;

/// The name and the label of each chart of the open question. Those of other questions would not
/// fit the run.
fn offered(state: &PageState) -> Vec<(String, String)> {
    let Some(question) = state.question() else { return Vec::new() };
    let offer = |setting| {
        let scale = Scale::of(question, setting, state.run(), None)
            .filter(|it| it.has_effect(state.run()))?;
        Some((question.chart_name(setting), scale.label))
    };
    question.charted_settings().filter_map(offer).collect()
}

#[component]
pub fn ChartChoice() -> impl IntoView {
    let editor = use_editor();
    let offered = editor.page.with_untracked(offered);
    // A figure that is edited again may have another chart. It keeps a button that removes it.
    let all = Memo::new(move |before: Option<&Vec<(String, String)>>| {
        let mut all = before.unwrap_or(&offered).clone();
        let other =
            editor.draft.get().chart.filter(|name| all.iter().all(|(known, _)| known != name));
        all.extend(other.map(|name| (name.clone(), name)));
        all
    });
    let button = move |(name, label): (String, String)| {
        let chart = Some(name);
        let wanted = chart.clone();
        let is_chosen = move || (editor.draft.get().chart == wanted).to_string();
        let toggle = move |_| {
            editor.edit(&|draft| {
                draft.chart = if draft.chart == chart { None } else { chart.clone() }
            })
        };
        view! { <button type="button" aria-pressed=is_chosen on:click=toggle>{label}</button> }
    };
    view! {
        <section hidden=move || all.with(Vec::is_empty)>
            <Heading title="Chart" remark="what one setting does" />
            <div class="editor-parts editor-charts">
                <For each=move || all.get() key=|it| it.clone() children=button />
            </div>
        </section>
    }
}
