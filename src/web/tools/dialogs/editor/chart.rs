//! The section of the figure editor in which the author chooses a chart to show below the picture,
//! and which of its results. A chart shows how the answer to one of the topic's questions depends on
//! one setting.

use super::inputs::{Heading, Toggle};
use super::state::use_editor;
use crate::export::chart_choice::{self, OfferedChart};
use crate::export::draft::Draft;
use leptos::prelude::*;

#[component]
pub fn ChartChoice() -> impl IntoView {
    let editor = use_editor();
    let chosen = editor.draft.get_untracked().chart;
    let offered =
        editor.page.with_untracked(|state| chart_choice::offered_charts(state, chosen.as_deref()));
    // A reopened figure may have a chart that is not offered here. That gets a button too, which
    // stays after the chart has been switched off.
    let charts = Memo::new(move |previous: Option<&Vec<OfferedChart>>| {
        let mut charts = previous.unwrap_or(&offered).clone();
        if let Some(name) = editor.draft.get().chart
            && charts.iter().all(|chart| chart.name != name)
        {
            charts.push(OfferedChart { label: name.clone(), name, ..OfferedChart::default() });
        }
        charts
    });
    // The chosen chart with each of its results, if there is more than one to choose from.
    let results = move || {
        let chosen = editor.draft.get().chart;
        let chart = charts.get().into_iter().find(|chart| Some(&chart.name) == chosen.as_ref());
        let Some(chart) = chart.filter(|chart| chart.results.len() > 1) else { return Vec::new() };
        (0..chart.results.len()).map(|index| (chart.clone(), index)).collect()
    };

    let chart_button = move |chart: OfferedChart| {
        let label = chart.label.clone();
        let name = Some(chart.name.clone());
        let is_on = move |draft: &Draft| draft.chart == name;
        view! { <Toggle label is_on toggle=move |draft| chart.toggle(draft) /> }
    };
    let result_button = move |(chart, index): (OfferedChart, usize)| {
        let (name, label) = chart.results[index];
        let is_on = move |draft: &Draft| draft.shows_result(name);
        view! { <Toggle label is_on toggle=move |draft| chart.toggle_result(name, draft) /> }
    };
    view! {
        <section hidden=move || charts.with(Vec::is_empty)>
            <Heading title="Chart" remark="what one setting does" />
            <div class="editor-parts editor-charts">
                <For each=move || charts.get() key=|chart| chart.name.clone() children=chart_button />
            </div>
        </section>
        <section hidden=move || results().is_empty()>
            <Heading title="Curves in the chart" remark="at least one" />
            <div class="editor-parts editor-chart-results">
                <For
                    each=results
                    key=|(chart, index)| (chart.name.clone(), *index)
                    children=result_button
                />
            </div>
        </section>
    }
}
