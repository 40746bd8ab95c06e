//! Shows one message or dialog above the current screen. It stays when the screen changes.

use super::{bind, browser, owned};
use leptos::prelude::*;

thread_local! {
    /// The owner of what is shown. It has no parent, so a notice outlasts the screen that has
    /// caused it. It is not a context, because async tasks, which have none, show notices too.
    static OWNER: Owner = Owner::default();
}

/// Shows a message above whatever screen is open, in place of an earlier one.
pub fn announce(text: &str) {
    show(text, "announced", None);
}

/// Like `announce`, for a message that reports no problem.
pub fn confirm(text: &str) {
    show(text, "announced done", None);
}

/// Like `confirm`, for a message that is soon out of date, and so leaves by itself.
pub fn mention(text: &str) {
    const SHOWN_MS: u32 = 12_000;
    show(text, "announced done", Some(SHOWN_MS));
}

fn show(text: &str, class: &'static str, shown_ms: Option<u32>) {
    let text = text.to_string();
    // Dismissing drops the click handler, so it must wait until that handler has returned.
    let dismiss_soon = |_| browser::after_ms(0, dismiss);
    mount(move || {
        if let Some(ms) = shown_ms {
            owned::Timer::new().start(ms, dismiss);
        }
        view! {
            <div class=class role="alert">
                <div class="note">
                    <p>{text}</p>
                    <button type="button" on:click=dismiss_soon>"Dismiss"</button>
                </div>
            </div>
        }
    });
}

/// Adds a view to the page until `dismiss`, in place of an earlier one.
pub fn mount<V: IntoView + 'static>(view: impl FnOnce() -> V) {
    dismiss();
    OWNER.with(|owner| owner.with(|| bind::body().mount(view)));
}

pub fn dismiss() {
    OWNER.with(owned::clear);
}
