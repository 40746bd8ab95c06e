//! The buttons that lead back from a selection or from an edit.

use crate::web::dom::bind;
use crate::web::dom::owned::listen;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::keys::undo_direction;
use explainer::player::HistoryDirection;
use leptos::ev;
use leptos::prelude::*;

#[component]
pub fn StopFollowing() -> impl IntoView {
    let page = use_page();
    let label = page.memo(|state| {
        let subject = state.run().followed().filter(|_| !state.has_form() && !state.has_text());
        let name = subject.and_then(|subject| state.run().subject_name(subject));
        name.map_or_else(String::new, |name| format!("✕ {name}"))
    });
    let is_diagram_offered =
        page.memo(|state| state.is_diagram_offered && state.run().followed().is_some());
    let show_diagram = move |_| page.update(|state| state.follow(state.run().followed()));
    view! {
        <button type="button" class="to-diagram" hidden=move || !is_diagram_offered.get() on:click=show_diagram>"Timeline"</button>
        <button
            type="button"
            class="stop-following"
            title="Clear the selection"
            aria-label=move || format!("{}: clear the selection", label.get())
            hidden=move || label.with(String::is_empty)
            prop:textContent=label
            on:click=move |_| page.update(|state| state.follow(None))
        />
    }
}

/// A form has its own Undo.
pub fn listen_for_undo() {
    let page = use_page();
    if page.with_untracked(PageState::has_form) {
        return;
    }
    listen(&window(), ev::keydown, move |event| {
        let with_own_undo = "textarea, dialog, input:not([type=range], [type=radio], .knob *)";
        let is_taken =
            bind::target_of(&event, with_own_undo).is_some() || event.default_prevented();
        if let Some(direction) = undo_direction(&event).filter(|_| !is_taken) {
            event.prevent_default();
            page.update(|state| state.revert(direction));
        }
    });
}

/// It keeps its place and the focus when there is nothing left to undo.
#[component]
pub fn HistoryButton(
    direction: HistoryDirection,
    label: &'static str,
    keys: &'static str,
) -> impl IntoView {
    let page = use_page();
    if page.with_untracked(PageState::has_form) {
        return None;
    }
    let is_disabled = page.memo(move |state| (!state.can_revert(direction)).to_string());
    let revert = move |_| page.update(|state| state.revert(direction));
    Some(
        view! { <button type="button" class="history" title=keys aria-disabled=is_disabled on:click=revert>{label}</button> },
    )
}
