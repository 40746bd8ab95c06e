//! The panel of a question's chart, which shows how results depend on one setting.
//!
//! It has a heading that sums up the result, the chart, and a note on how it was computed. A
//! numeric setting gets curves, with a dot at its current value. A setting with options gets a row
//! for each.

use super::Charted;
use super::computation::Computation;
use super::dragging::drag_dot;
use super::drawing::Drawing;
use super::rows::Rows;
use super::with_bold_spans;
use crate::state::own_figure::chart_named;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::use_page;
use leptos::prelude::*;
use link::figure::{CHART_KEY, RESULT_KEY};
use questions::{Chart, Plan, Scale, curves};

const NO_CHART: &str = "This run has nothing to chart.";
const OUTSIDE_CHART_NOTE: &str =
    "The chart does not cover your actions. Moving a control below removes them.";

/// The panel of the chart with this name. If there is none, a message lists the valid names.
#[component]
pub fn NamedPanel(name: String, mut results: Vec<String>) -> impl IntoView {
    let page = use_page();
    let entry = page.entry()?;
    let Some((question, setting)) = chart_named(entry, &name) else {
        let charts = questions::charts(questions::of(entry));
        let names: Vec<String> = charts.map(|(chart, ..)| chart).collect();
        let part = format!("{CHART_KEY}={}", link::shorten(&name));
        let why = format!("this topic’s charts are: {}", names.join(", "));
        page.update(|state| state.messages.say(&part, &why));
        return None;
    };

    let known: Vec<&str> =
        setting.metrics().into_iter().map(|index| question.metrics[index].name).collect();
    for unknown in results.extract_if(.., |result| !known.contains(&result.as_str())) {
        let part = format!("{RESULT_KEY}={}", link::shorten(&unknown));
        let why = format!("this chart’s results are: {}", known.join(", "));
        page.update(|state| state.messages.say(&part, &why));
    }

    let charted = page.memo(move |state| {
        Some(Charted { question, setting, scale: Scale::of(question, setting, state.extras()?)? })
    });
    Some(view! { <Panel charted results /> })
}

/// `results` names the results to draw. Empty means all.
#[component]
pub fn Panel(
    charted: Memo<Option<Charted>>,
    #[prop(optional)] results: Vec<String>,
) -> impl IntoView {
    let page = use_page();
    let plan = watch_plan(charted);
    let computation = Computation::new();
    effect(move || {
        if let Some((entry, plan)) = page.entry().zip(plan.get()) {
            computation.begin(entry, &plan);
        }
    });
    let chart = State::new(None);
    let heading = State::new(String::new());
    effect(move || {
        let mut computed =
            plan.get().and_then(|plan| computation.chart(&plan)).filter(|it| !it.is_empty());
        heading.set(computed.as_ref().map_or(NO_CHART.into(), Chart::heading));
        if let Some(computed) = &mut computed {
            computed.keep_results(&results);
        }
        chart.set(computed);
    });
    // `position` is the index of the setting's current value on the scale. The dot is there too,
    // unless the reader has taken an action that the chart does not cover.
    let position = page.memo(move |state| plan.get()?.scale.position(state.edited_extras()?));
    let dot = page.memo(move |state| match state.question() {
        Some(_) => plan.get()?.dot(state.edited_extras()?),
        // Without a question, this is an author's figure, whose chart was chosen for its actions.
        None => position.get(),
    });
    let is_outside_chart = Memo::new(move |_| position.get().is_some() && dot.get().is_none());

    let heading = Memo::new(move |_| heading.get());
    let note = move || {
        if is_outside_chart.get() {
            OUTSIDE_CHART_NOTE.into()
        } else {
            plan.get().map(|plan| plan.note).unwrap_or_default()
        }
    };
    let progress =
        Memo::new(move |_| chart.get().map_or(100, |chart| (100.0 * chart.progress) as u8));
    let is_complete = move || progress.get() == 100;
    // The rows are radio buttons, which must keep the focus. So they are rebuilt only for other
    // results or another scale, and not for new numbers.
    let choice = Memo::new(move |_| {
        let chart = chart.get()?;
        let titles: Vec<_> = chart.series.iter().map(|series| series.title()).collect();
        chart.scale.is_choice().then_some((titles, chart.scale))
    });
    let has_curves = Memo::new(move |_| chart.get().is_some_and(|it| !it.scale.is_choice()));
    let screen_reader_text =
        Memo::new(move |_| Some(chart.get().filter(Chart::is_complete)?.values_at(dot.get()?)));
    view! {
        <h2>
            <Remount on=heading children=with_bold_spans />
        </h2>
        <div
            class="chart-body"
            aria-busy=move || (!is_complete()).to_string()
            data-left=is_outside_chart
        >
            <Remount on=choice let:choice>
                {choice.map(|(_, scale)| view! { <Rows scale chart position /> })}
            </Remount>
            <Show when=move || has_curves.get()>
                <Curves chart dot />
            </Show>
            <progress
                aria-label="Computing the chart"
                max="100"
                value=move || progress.get().to_string()
                hidden=is_complete
            />
        </div>
        <p class="chart-note" prop:textContent=note />
        <p
            class="heard"
            aria-live="polite"
            prop:textContent=move || screen_reader_text.get().unwrap_or_default()
        />
    }
}

#[component]
fn Curves(chart: State<Option<Chart>>, dot: Memo<Option<usize>>) -> impl IntoView {
    let place = NodeRef::new();
    let xs_of_stops = StoredValue::new(Vec::new());
    drag_dot(place, chart, xs_of_stops, dot);
    let draw = move |layer: &mut _, area| {
        let Some(chart) = chart.get() else { return String::new() };
        xs_of_stops.set_value(curves::draw(layer, &chart, dot.get(), area));
        chart.series.iter().map(|series| chart.describe(series)).collect::<Vec<_>>().join(" ")
    };
    view! { <Drawing place draw /> }
}

/// The plan of the chart's computation, kept up to date with the run's input.
fn watch_plan(charted: Memo<Option<Charted>>) -> State<Option<Plan>> {
    let page = use_page();
    // Two things change without counting as input: a heavy run finishes computing long after its
    // settings have changed, and actions change the run's current values while it plays.
    let other_inputs = Memo::new(move |_| {
        let numbers = page
            .with(|state| state.edited_extras().map(|run| (run.sliders(), run.present_values())));
        (page.percent_computed().is_some(), numbers)
    });
    let plan = State::new(None);
    effect(move || {
        // Subscribes the effect to these inputs, whose values it does not need.
        other_inputs.with(|_| ());
        let charted = charted.get();
        plan.set(page.with_input(|state| {
            let Charted { question, setting, scale } = charted?;
            Plan::new(question, setting, scale, state.edited_extras()?)
        }));
    });
    plan
}
