//! Messages about the reader's input and link.

use crate::state::readouts::limits_of;
use crate::web::dom::remount::Remount;
use crate::web::state::use_page;
use leptos::prelude::*;
use link::Complaint;

/// The maximum number of messages shown at once. Further messages are collapsed.
const MAX_MESSAGES: usize = 4;

/// A message for each rejected input, with the reason.
#[component]
pub fn Notes() -> impl IntoView {
    let page = use_page();
    let notes = Memo::new(move |_| page.messages());
    let on_dismiss = move || page.update(|state| state.messages.clear());
    view! {
        <div
            class="notes"
            role="alert"
            data-refusal=move || page.with(|state| state.messages.is_only_refusal())
        >
            <Remount on=notes let:complaints>
                <Messages complaints on_dismiss />
            </Remount>
        </div>
    }
}

/// What was wrong in the address of a page that has no run.
#[component]
pub fn AddressNotes(bad: Vec<Complaint>) -> impl IntoView {
    let is_shown = RwSignal::new(true);
    view! {
        <Show when=move || is_shown.get()>
            <div class="notes" role="alert">
                <Messages complaints=bad.clone() on_dismiss=move || is_shown.set(false) />
            </div>
        </Show>
    }
}

#[component]
fn Messages(complaints: Vec<Complaint>, on_dismiss: impl Fn() + 'static) -> impl IntoView {
    if complaints.is_empty() {
        return None;
    }
    let mut lines = complaints.into_iter().map(|complaint| view! { <Message complaint /> });
    let first = lines.by_ref().take(MAX_MESSAGES).collect_view();
    let more = lines.len();
    let rest = (more > 0).then(|| {
        view! {
            <details>
                <summary>{format!("… and {more} more")}</summary>
                {lines.collect_view()}
            </details>
        }
    });
    Some(view! {
        <div class="note">
            <div>{first} {rest}</div>
            <button type="button" on:click=move |_| on_dismiss()>"Dismiss"</button>
        </div>
    })
}

#[component]
fn Message(complaint: Complaint) -> impl IntoView {
    let Complaint { part, why } = complaint;
    let end = if why.ends_with(['.', '?', '!']) { "" } else { "." };
    view! { <p><b>{part}</b> {format!(": {why}{end}")}</p> }
}

/// Says which of the simulator's own limits touch the results of the page's runs. Explore has that
/// among its `Caveats`.
#[component]
pub fn SimulatorLimits() -> impl IntoView {
    let text = use_page().input_memo(|state| limits_of(state.runs.iter()).join(" "));
    view! {
        <p
            class="earlier-model simulator-limits"
            role="status"
            hidden=move || text.with(String::is_empty)
            prop:textContent=text
        />
    }
}

/// The quiet line above a run whose link was made with another revision of the model.
#[component]
pub fn EarlierModel() -> impl IntoView {
    let page = use_page();
    view! {
        <div class="contents">
            <Show when=move || page.earlier_model().is_some()>
                <p
                    class="earlier-model"
                    role="status"
                    prop:textContent=move || page.earlier_model().unwrap_or_default()
                />
            </Show>
        </div>
    }
}
