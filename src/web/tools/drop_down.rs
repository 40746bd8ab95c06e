//! A drop-down list of typed values.

use leptos::prelude::*;

#[component]
pub fn DropDown<T: Copy + PartialEq + Send + 'static>(
    label: &'static str,
    /// Each value with its name.
    options: Vec<(T, String)>,
    chosen: impl Fn() -> T + Copy + Send + 'static,
    on_choose: impl Fn(T) + 'static,
) -> impl IntoView {
    let values: Vec<_> = options.iter().map(|(value, _)| *value).collect();
    let choose = move |event| {
        if let Ok(index) = event_target_value(&event).parse::<usize>()
            && let Some(value) = values.get(index)
        {
            on_choose(*value);
        }
    };
    let option = |(index, (value, name)): (usize, (T, String))| {
        view! { <option value=index prop:selected=move || chosen() == value>{name}</option> }
    };
    view! {
        <select aria-label=label on:change=choose>
            {options.into_iter().enumerate().map(option).collect_view()}
        </select>
    }
}

/// The options for a table of constants.
pub fn options_of<T: Copy>(table: &[(T, &str)]) -> Vec<(T, String)> {
    table.iter().map(|&(value, name)| (value, name.into())).collect()
}
