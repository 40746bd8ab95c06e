//! The author's sentence, the curves or rows, and what they are typical of.

use super::Charted;
use super::computation::Computation;
use super::dragging::drag_dot;
use super::rows::Rows;
use crate::markup::question_chart::curves;
use crate::web::dom::markup::markup;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::use_page;
use leptos::prelude::*;
use link::figure::CHART_KEY;
use questions::{Chart, Plan, Question, Scale};

const LEFT_CHART: &str = "The chart does not cover your last action. Undo it, or move a setting.";

#[component]
pub fn NamedPanel(name: String) -> impl IntoView {
    let page = use_page();
    let with_settings = |question: &'static Question| {
        question.settings.iter().filter(|it| it.has_chart()).map(move |it| (question, it))
    };
    let all: Vec<_> =
        questions::with_retired(page.entry()?).iter().flat_map(with_settings).collect();
    let names: Vec<_> =
        all.iter().map(|(question, setting)| question.chart_name(setting)).collect();
    let Some((question, setting)) =
        names.iter().position(|known| *known == name).map(|index| all[index])
    else {
        let part = format!("{CHART_KEY}={}", link::shorten(&name));
        page.update(|state| {
            state.messages.say(&part, &format!("this topic’s charts are: {}", names.join(", ")))
        });
        return None;
    };
    let charted = Memo::new(move |before: Option<&Option<Charted>>| {
        let before = before.and_then(Option::as_ref).map(|it| &it.scale);
        Some(Charted {
            question,
            setting,
            scale: page.with(|state| Scale::of(question, setting, state.run(), before))?,
        })
    });
    Some(view! { <Panel charted /> })
}

#[component]
pub fn Panel(charted: Memo<Option<Charted>>) -> impl IntoView {
    let page = use_page();
    let plan = watch_plan(charted);
    let computation = Computation::new();
    effect(move || {
        if let Some((entry, plan)) = page.entry().zip(plan.get()) {
            computation.begin(entry, &plan);
        }
    });
    let chart = State::new(None);
    effect(move || _ = chart.set(plan.get().and_then(|plan| computation.chart(&plan))));
    let position = page.memo(move |state| plan.get()?.scale.position(state.edited_run()));
    // An author's figure has actions of its own, and its author has chosen the chart for them.
    let dot = page.memo(move |state| match state.question() {
        Some(_) => plan.get()?.scale.dot(state.edited_run()),
        None => position.get(),
    });
    let has_left_chart = Memo::new(move |_| position.get().is_some() && dot.get().is_none());

    let heading = Memo::new(move |_| heading(chart.get()));
    let note = move || {
        if has_left_chart.get() {
            LEFT_CHART.into()
        } else {
            plan.get().map(|it| it.note).unwrap_or_default()
        }
    };
    let progress = Memo::new(move |_| chart.get().map_or(100, |it| (100.0 * it.progress) as u8));
    let is_complete = move || progress.get() == 100;
    // The rows are radio buttons, so they outlive their numbers.
    let choice = Memo::new(move |_| {
        chart.get().map(|it| (it.setting, it.scale)).filter(|(_, it)| it.is_choice())
    });
    let drawn = Memo::new(move |_| {
        chart.get().filter(|it| !it.scale.is_choice()).map(|it| (it, dot.get()))
    });
    let spoken =
        Memo::new(move |_| Some(chart.get().filter(Chart::is_complete)?.values_at(dot.get()?)));
    let body = NodeRef::new();
    drag_dot(body, plan, dot);
    view! {
        <h2>
            <Remount on=heading children=emphasised />
        </h2>
        <div class="chart-body" aria-busy=move || (!is_complete()).to_string() data-left=has_left_chart node_ref=body>
            <Remount on=choice let:choice>{choice.map(|(_, scale)| view! { <Rows scale chart position /> })}</Remount>
            <Remount on=drawn let:drawn>{drawn.map(|(chart, dot)| markup(curves(&chart, dot), |_| ()))}</Remount>
            <progress aria-label="Computing the chart" max="100" value=move || progress.get().to_string() hidden=is_complete />
        </div>
        <p class="chart-note" prop:textContent=note />
        <p class="heard" aria-live="polite" prop:textContent=move || spoken.get().unwrap_or_default() />
    }
}

fn watch_plan(charted: Memo<Option<Charted>>) -> State<Option<Plan>> {
    let page = use_page();
    // A heavy run has its new settings long before it is computed, and actions change numbers and
    // quantities later.
    let other_inputs = Memo::new(move |_| {
        let numbers =
            page.with(|state| (state.edited_run().sliders(), state.edited_run().present_values()));
        (page.percent_computed().is_some(), numbers)
    });
    let plan = State::new(None);
    effect(move || {
        other_inputs.with(|_| ());
        let charted = charted.get();
        plan.set(page.with_input(|state| {
            charted.and_then(|it| Plan::new(it.question, it.setting, it.scale, state.edited_run()))
        }));
    });
    plan
}

fn heading(chart: Option<Chart>) -> String {
    let Some(chart) = chart else { return "This chart does not apply to your settings.".into() };
    let label = &chart.scale.label;
    if !chart.is_complete() {
        return format!("**{label}:** computing its effect…");
    }
    chart.sentence().unwrap_or_else(|| format!("What **{label}** changes"))
}

fn emphasised(text: String) -> impl IntoView {
    let piece = |(text, is_bold): (&str, bool)| {
        let text = text.to_string();
        if is_bold { view! { <b>{text}</b> }.into_any() } else { text.into_any() }
    };
    text.split("**").zip([false, true].into_iter().cycle()).map(piece).collect_view()
}
