//! “See it run”: the dialog that opens a simulator at the sizes of an estimate, and the note on the
//! simulator's page that says where its sizes come from.

use crate::state::explore::sizing::choice::{self, Estimate};
use crate::state::explore::sizing::{self, Origin, SIMULATORS, Simulator};
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::site;
use crate::web::state::use_page;
use crate::web::widgets::modal::{Modal, Sheet};
use explainer::page::{Amount, Meaning};
use leptos::html;
use leptos::prelude::*;

const TITLE: &str = "See it run";

#[component]
pub fn SeeItRun() -> impl IntoView {
    let page = use_page();
    // A saved figure has no other topics.
    if !page.with_untracked(Estimate::is_open) || site::included_topics().is_some() {
        return None;
    }
    let is_open = State::new(false);
    let shown = Memo::new(move |_| is_open.get());
    let dialog = NodeRef::<html::Dialog>::new();
    let open = move |_| _ = is_open.set(true);
    let on_close = move || {
        if let Some(dialog) = dialog.get_untracked() {
            dialog.close();
        }
        is_open.set(false);
    };
    let content = move |is_open: bool| {
        is_open.then_some(())?;
        // As an effect of the content, this runs when there is something to focus.
        effect(move || _ = dialog.get_untracked().map(|dialog| dialog.show_modal()));
        Some(view! { <Sheet title=TITLE on_close><Simulators /></Sheet> })
    };
    Some(view! {
        <button type="button" aria-haspopup="dialog" on:click=open>{TITLE}</button>
        <Modal node_ref=dialog label=TITLE on_close>
            <Remount on=shown children=content />
        </Modal>
    })
}

#[component]
fn Simulators() -> impl IntoView {
    let estimate = use_page().input_memo(Estimate::of);
    let row = move |simulator| view! { <SimulatorRow simulator estimate /> };
    view! {
        <div class="sheet-body see-it-run">
            <p class="soft">
                "Open a simulator at the sizes of your sheet. Pick the line for each input; the "
                "simulator assumes the rest, and says so."
            </p>
            {SIMULATORS.iter().map(row).collect_view()}
        </div>
    }
}

#[component]
fn SimulatorRow(simulator: &'static Simulator, estimate: Memo<Estimate>) -> impl IntoView {
    let href = Memo::new(move |_| estimate.read().link(simulator));
    let picker = move |meaning| view! { <LinePicker simulator meaning estimate /> };
    view! {
        <section aria-label=simulator.title>
            <h3><a href=href>{simulator.title}</a></h3>
            <small hidden=move || href.with(Option::is_some)>"Pick a line first."</small>
            <div class="pickers">{simulator.inputs().map(picker).collect_view()}</div>
        </section>
    }
}

#[component]
fn LinePicker(
    simulator: &'static Simulator,
    meaning: Meaning,
    estimate: Memo<Estimate>,
) -> impl IntoView {
    let page = use_page();
    let chosen = Memo::new(move |_| {
        estimate.read().line(meaning).map(|line| line.name.clone()).unwrap_or_default()
    });
    let option = move |name: String, text: String| {
        let value = name.clone();
        view! { <option value=value prop:selected=move || chosen.get() == name>{text}</option> }
    };
    let line = |line: &Amount| option(line.name.clone(), format!("{}: {}", line.name, line.text));
    let lines: Vec<_> = estimate.read_untracked().candidates(meaning).map(line).collect();
    let without_line = match (simulator.needs.contains(&meaning), lines.is_empty()) {
        (false, _) => "Not in my sheet",
        (true, false) => "Pick a line",
        (true, true) => "No line has this unit",
    };
    let pick = move |event| {
        page.update(|state| choice::pick(state, simulator, meaning, &event_target_value(&event)))
    };
    view! {
        <label>
            {sizing::label(meaning)}
            <select on:change=pick>{option(String::new(), without_line.into())} {lines}</select>
        </label>
    }
}

/// Which sizes of the run come from the reader's estimate, with the way back to it.
#[component]
pub fn FromEstimate() -> impl IntoView {
    let origin = use_page().memo(sizing::origin);
    let paragraph = |head: &'static str, text: String| {
        (!text.is_empty()).then(|| view! { <p><b>{head}</b> " " {text}</p> })
    };
    let note = move |origin: Option<Origin>| {
        let Origin { back, given, assumed, scaled, is_changed } = origin?;
        let head =
            if is_changed { "Before your changes, from your sheet:" } else { "From your sheet:" };
        Some(view! {
            <section class="door from-estimate" aria-label="From your estimate">
                {paragraph(head, given)}
                {paragraph("Assumed:", assumed)}
                {paragraph("Scaled:", scaled)}
                {back.map(|href| view! { <a href=href>"← Back to your sheet"</a> })}
            </section>
        })
    };
    view! {
        <div class="contents">
            <Remount on=origin children=note />
        </div>
    }
}
