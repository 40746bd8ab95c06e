//! The row of a calculator's templates: the example sheets that the reader can start from.

use crate::web::state::{PageState, Tab, use_page};
use leptos::prelude::*;

/// How many templates have a button. The others are in a list.
const BUTTONS: i64 = 6;
/// The template that the reader has to fill in.
const EMPTY: &str = "empty";

/// The index of the setting that chooses the template. A worksheet has examples of its own.
fn template_setting(state: &PageState) -> Option<usize> {
    if state.has_worksheet() {
        return None;
    }
    questions::example_setting(state.extras()?)
}

#[component]
pub fn Templates() -> impl IntoView {
    let page = use_page();
    let index = page.with_untracked(template_setting)?;
    let spec = page.with_untracked(|state| state.run().schema().get(index))?;
    let is_hidden = page.memo(|state| {
        let is_about_one_sheet = state.question().is_some_and(|it| !it.takes_any_sheet);
        is_about_one_sheet || state.runs.are_compared()
    });
    // No template is marked once the reader has changed its text.
    let chosen = page.input_memo(move |state| {
        let run = state.run();
        (!run.has_own_data()).then(|| run.setting_value(index))
    });
    let choose = move |value| {
        page.commit_setting(index, value);
        if spec.write(value) == EMPTY {
            page.update(|state| state.show_tab(Tab::Text));
        }
    };

    let button = move |value| {
        let is_pressed = move || (chosen.get() == Some(value)).to_string();
        view! {
            <button type="button" aria-pressed=is_pressed on:click=move |_| choose(value)>
                {spec.show(value)}
            </button>
        }
    };
    let option =
        move |value: i64| view! { <option value=value.to_string()>{spec.show(value)}</option> };
    let listed = move || chosen.get().filter(|value| *value >= BUTTONS);
    let (_, last_value) = spec.range();
    Some(view! {
        <div class="templates" role="group" aria-label="Templates" hidden=is_hidden>
            {(0..BUTTONS).map(button).collect_view()}
            <select
                aria-label="More templates"
                data-chosen=move || listed().is_some()
                prop:value=move || listed().map(|value| value.to_string()).unwrap_or_default()
                on:change=move |event| _ = event_target_value(&event).parse().map(choose)
            >
                <option value="" disabled selected>"More"</option>
                {(BUTTONS..=last_value).map(option).collect_view()}
            </select>
        </div>
    })
}
