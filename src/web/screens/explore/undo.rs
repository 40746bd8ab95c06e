//! The controls in Explore's action bar that take something back: Undo and Redo, and the button
//! that clears the selection in the picture.

use crate::web::dom::bind;
use crate::web::dom::owned::listen;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::keys::undo_direction;
use explainer::player::HistoryDirection;
use leptos::ev;
use leptos::prelude::*;

/// A button with the name of the selected element, which clears the selection. Before it may be a
/// button that shows that element's timeline.
#[component]
pub fn StopFollowing() -> impl IntoView {
    let page = use_page();
    let label = page.memo(|state| {
        if state.has_form() || state.has_text() {
            return String::new();
        }
        let name = state.run().followed().and_then(|subject| state.run().subject_name(subject));
        name.map_or_else(String::new, |name| format!("✕ {name}"))
    });
    let is_diagram_offered =
        page.memo(|state| state.is_diagram_offered && state.run().followed().is_some());
    let show_diagram = move |_| page.update(|state| state.follow(state.run().followed()));
    view! {
        <button
            type="button"
            class="to-diagram"
            hidden=move || !is_diagram_offered.get()
            on:click=show_diagram
        >
            "Timeline"
        </button>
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

/// Handles the keyboard shortcuts for Undo and Redo, unless the topic has a form, which has its
/// own.
pub fn listen_for_undo() {
    let page = use_page();
    if page.with_untracked(PageState::has_form) {
        return;
    }
    listen(&window(), ev::keydown, move |event| {
        let with_own_undo = "textarea, dialog, input:not([type=range], [type=radio], .knob *)";
        let is_taken =
            bind::target_of(&event, with_own_undo).is_some() || event.default_prevented();
        if !is_taken && let Some(direction) = undo_direction(&event) {
            event.prevent_default();
            page.update(|state| state.revert(direction));
        }
    });
}

/// The Undo or Redo button. It uses `aria-disabled`, so that it keeps the focus when there is
/// nothing left to undo.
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
    Some(view! {
        <button type="button" class="history" title=keys aria-disabled=is_disabled on:click=revert>
            {label}
        </button>
    })
}
