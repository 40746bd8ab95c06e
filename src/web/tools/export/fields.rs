//! The kinds of field that the export panel's tabs share.

use super::state::{Field, use_export};
use crate::web::tools::drop_down::{DropDown, options_of};
use draw::theme::Theme;
use leptos::prelude::*;

#[component]
pub fn ListField<T: Copy + PartialEq + Send + 'static>(
    label: &'static str,
    options: Vec<(T, String)>,
    field: Field<T>,
) -> impl IntoView {
    let export = use_export();
    let on_choose = move |value| export.choose(field, value);
    view! {
        <label>
            <span>{label}</span>
            <DropDown label options chosen=move || export.chosen(field) on_choose />
        </label>
    }
}

#[component]
pub fn ColoursField() -> impl IntoView {
    let options = options_of(&[(Theme::Light, "Light"), (Theme::Dark, "Dark")]);
    view! { <ListField label="Colours" options field=|choices| &mut choices.theme /> }
}

#[component]
pub fn Checkbox(label: &'static str, field: Field<bool>) -> impl IntoView {
    let export = use_export();
    let toggle = move |event| export.choose(field, event_target_checked(&event));
    view! {
        <label class="tick">
            <input
                type="checkbox"
                aria-label=label
                prop:checked=move || export.chosen(field)
                on:change=toggle
            />
            {label}
        </label>
    }
}
