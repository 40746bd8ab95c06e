//! One row of a topic's settings form: a setting's name, control and help.

use super::number::{LastInput, NumberControls};
use crate::state::explore::demonstration;
use crate::web::dom::signal::State;
use crate::web::state::use_page;
use crate::web::widgets::field::bind_value;
use explainer::{Kind, Player, SettingSpec};
use leptos::ev;
use leptos::prelude::*;

#[derive(Clone, PartialEq)]
pub struct Row {
    pub index: usize,
    spec: &'static SettingSpec,
    /// See `SettingRules::limit`.
    pub limit: Option<i64>,
    help: &'static str,
    /// What real systems call the setting.
    real_names: Vec<&'static str>,
}

impl Row {
    pub fn new(run: &dyn Player, index: usize) -> Option<Row> {
        let spec = run.schema().get(index)?;
        let of_setting = run.real_names().into_iter().filter(|real| real.key == spec.key);
        let real_names = of_setting.map(|real| real.name).collect();
        Some(Row {
            index,
            spec,
            limit: run.setting_limit(index),
            help: run.setting_help(index),
            real_names,
        })
    }
}

pub fn control_id(spec: &SettingSpec) -> String {
    format!("knob-{}", spec.key)
}

#[component]
pub fn SettingRow(row: Row, last_input: State<Option<LastInput>>) -> impl IntoView {
    let Row { index, spec, limit, help, real_names } = row;
    let names = (!real_names.is_empty())
        .then(|| view! { <small class="real-names">{real_names.join(", ")}</small> });
    let controls = match spec.kind {
        Kind::Choice(options) => view! { {names} <ChoiceList index spec options /> }.into_any(),
        Kind::Number { unit, .. } => {
            view! { <NumberControls index spec limit unit last_input>{names}</NumberControls> }
                .into_any()
        }
    };
    let remark = use_page().memo(move |state| state.remark_on_setting(index).unwrap_or_default());
    view! {
        <div class="knob">
            <Labelled id=control_id(spec) label=spec.label help remark>{controls}</Labelled>
        </div>
    }
}

/// A label with a “?” button before the children, and the help that it opens after them. A tooltip
/// would not open by touch or keyboard.
#[component]
fn Labelled(
    #[prop(into)] id: String,
    label: &'static str,
    help: &'static str,
    #[prop(optional)] remark: Option<Memo<String>>,
    children: Children,
) -> impl IntoView {
    let is_open = State::new(false);
    view! {
        <span class="name">
            <label for=id>{label}</label>
            <button
                type="button"
                class="why"
                aria-label=format!("What is “{label}”?")
                aria-expanded=move || is_open.get().to_string()
                on:click=move |_| _ = is_open.set(!is_open.get_untracked())
            >
                "?"
            </button>
            {remark.map(|text| view! {
                <small class="setting-remark" title=text prop:textContent=text />
            })}
        </span>
        {children()}
        <p class="help" hidden=move || !is_open.get()>{help}</p>
    }
}

/// The drop-down list of a setting with options. In a calculator the options are example texts, and
/// the list shows “Custom” while the reader's own text replaces them, so that any can be chosen
/// again.
#[component]
fn ChoiceList(
    index: usize,
    spec: &'static SettingSpec,
    options: &'static [(&'static str, &'static str)],
) -> impl IntoView {
    let page = use_page();
    let has_text = page.with_untracked(|state| !state.run().text_label().is_empty());
    let is_custom = Memo::new(move |_| {
        has_text
            && page.run_on(page.edited_side()).with_editor(|run| run.is_setting_overridden(index))
                == Some(true)
    });
    let option = move |(value, &(_, label)): (i64, &(&str, &'static str))| {
        let is_chosen = move || {
            !is_custom.get()
                && page.with_input(|state| state.edited_run().setting_value(index)) == value
        };
        view! { <option value=value.to_string() prop:selected=is_chosen>{label}</option> }
    };
    let is_selected = move || is_custom.get();
    let custom =
        || view! { <option value="" hidden disabled prop:selected=is_selected>"Custom"</option> };
    let choose = move |event: ev::Event| {
        page.commit_setting(index, event_target_value(&event).parse().unwrap_or(0))
    };
    view! {
        <select id=control_id(spec) on:change=choose>
            {(0..).zip(options).map(option).collect_view()}
            {has_text.then(custom)}
        </select>
    }
}

#[component]
pub fn SeedRow() -> impl IntoView {
    const HELP: &str =
        "The starting value for all random numbers of the run. The same seed gives the same run.";
    const REFUSAL: &str = "must be a whole number from 0 to 2^64 − 1; the old seed stays";

    let page = use_page();
    let field = NodeRef::new();
    let seed = page.input_memo(|state| state.run().seed().to_string());
    let set_seed = move |text: String| {
        page.update(|state| match text.trim().parse() {
            Ok(seed) => state.set_seed(seed),
            Err(_) => state.messages.say(&link::typed("Seed", &text), REFUSAL),
        });
    };
    bind_value(field, move || seed.get(), set_seed);
    view! {
        <div
            class="knob inline"
            hidden=move || page.with_input(|state| !demonstration::has_use_for(state, "seed"))
        >
            <Labelled id="seed" label="Seed" help=HELP>
                <input id="seed" class="text" inputmode="numeric" node_ref=field />
            </Labelled>
        </div>
    }
}
