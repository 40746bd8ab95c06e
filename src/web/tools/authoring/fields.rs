//! The labelled fields of the lesson editor. Their text is set once, so that the caret stays where
//! it is while the author types. It is their `defaultValue`, because Leptos sets `value` only a
//! moment later, which would move a caret that has just been restored.

use super::desk::{NewField, use_desk};
use crate::web::dom::owned::Timer;
use explainer::Readout;
use leptos::html::{self, ElementType};
use leptos::prelude::*;
use teaching::lesson::StepRun;
use teaching::prose;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};

#[component]
pub fn TextField(
    #[prop(into)] label: String,
    value: String,
    on_input: Callback<String>,
    #[prop(optional)] node_ref: NodeRef<html::Input>,
) -> impl IntoView {
    let typed = move |event| _ = on_input.try_run(event_target_value(&event));
    let identity = use_desk().field_identity(&label);
    view! {
        <label class="field">
            <span>{label}</span>
            <input
                class="text"
                autocomplete="off"
                data-field=identity
                prop:defaultValue=value
                node_ref=node_ref
                on:input=typed
            />
        </label>
    }
}

#[component]
pub fn TextArea(
    label: &'static str,
    value: String,
    on_input: Callback<String>,
    #[prop(optional)] rows: Option<&'static str>,
    #[prop(optional)] placeholder: Option<&'static str>,
    #[prop(optional)] node_ref: NodeRef<html::Textarea>,
) -> impl IntoView {
    let typed = move |event| _ = on_input.try_run(event_target_value(&event));
    let identity = use_desk().field_identity(label);
    view! {
        <label class="field">
            <span>{label}</span>
            <textarea
                class="text"
                autocomplete="off"
                data-field=identity
                rows=rows
                placeholder=placeholder
                prop:defaultValue=value
                node_ref=node_ref
                on:input=typed
            />
        </label>
    }
}

#[component]
pub fn SelectField(
    label: &'static str,
    options: Vec<(String, String)>,
    #[prop(into)] chosen: String,
    on_change: Callback<String>,
    #[prop(optional)] id: Option<&'static str>,
) -> impl IntoView {
    view! {
        <label class="field">
            <span>{label}</span>
            <select id=id on:change=move |event| _ = on_change.try_run(event_target_value(&event))>
                <Options options chosen />
            </select>
        </label>
    }
}

/// The `(value, label)` options of a list. The list is blank if none has the chosen value.
#[component]
pub fn Options(options: Vec<(String, String)>, #[prop(into)] chosen: String) -> impl IntoView {
    let is_blank = options.iter().all(|(value, _)| *value != chosen);
    let option = |(value, label): (String, String)| {
        let is_chosen = value == chosen;
        view! { <option value=value prop:selected=is_chosen>{label}</option> }
    };
    view! {
        {is_blank.then(|| view! { <option hidden disabled selected /> })}
        {options.into_iter().map(option).collect_view()}
    }
}

/// A `NodeRef` whose element takes the keyboard focus if the author has just added this field.
pub fn focused_if_new<E: ElementType<Output: JsCast + Clone> + 'static>(
    field: NewField,
) -> NodeRef<E> {
    let desk = use_desk();
    let node_ref = NodeRef::<E>::new();
    Timer::new().start(0, move || {
        if desk.take_focus_request(field)
            && let Some(element) = node_ref.get_untracked()
        {
            let element = element.unchecked_into::<HtmlElement>();
            let _ = element.focus();
            // Typing replaces the title that a new slide comes with.
            if let Some(input) = element.dyn_ref::<HtmlInputElement>() {
                input.select();
            }
        }
    });
    node_ref
}

/// The readouts (the numbers that a simulation reports) that have a label, and a value at the end
/// of the step. The one with the key `always_included` is listed in any case.
pub fn named_readouts(run: &StepRun, always_included: &str) -> Vec<Readout> {
    let mut readouts = run.player.readouts();
    readouts.retain(|readout| {
        let is_usable = readout.value.is_some() && !readout.label.is_empty();
        is_usable || readout.key == always_included
    });
    readouts
}

/// A readout as an option of a list: its key, and its value with what it measures.
pub fn readout_option(readout: &Readout) -> (String, String) {
    let label =
        readout.label.split(';').next().filter(|label| !label.is_empty()).unwrap_or(readout.key);
    (readout.key.into(), format!("{} {}", prose::with_unit(readout), link::shorten(label)))
}
