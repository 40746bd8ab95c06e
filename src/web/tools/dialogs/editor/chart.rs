//! The section of the figure editor in which the author chooses a chart to show below the picture.
//! A chart shows how the answer to one of the topic's questions depends on one setting.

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
            .filter(|scale| scale.has_effect(state.run()))?;
        Some((question.chart_name(setting), scale.label))
    };
    question.charted_settings().filter_map(offer).collect()
}

#[component]
pub fn ChartChoice() -> impl IntoView {
    let editor = use_editor();
    let offered = editor.page.with_untracked(offered);
    // A reopened figure may have a chart that is not offered here. That gets a button too, which
    // stays after the chart has been switched off.
    let charts = Memo::new(move |previous: Option<&Vec<(String, String)>>| {
        let mut charts = previous.unwrap_or(&offered).clone();
        if let Some(chosen) = editor.draft.get().chart
            && charts.iter().all(|(name, _)| *name != chosen)
        {
            charts.push((chosen.clone(), chosen));
        }
        charts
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
        <section hidden=move || charts.with(Vec::is_empty)>
            <Heading title="Chart" remark="what one setting does" />
            <div class="editor-parts editor-charts">
                <For each=move || charts.get() key=|chart| chart.clone() children=button />
            </div>
        </section>
    }
}
