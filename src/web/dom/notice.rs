//! A message or dialog that belongs to no screen.

use super::{bind, browser, owned};
use leptos::prelude::*;

thread_local! {
    /// The owner of what is shown. It has no parent, so a notice outlasts the screen that has
    /// caused it. It is not a context, because tasks announce too.
    static OWNER: Owner = Owner::default();
}

/// Shows a message above whatever screen is open, in place of an earlier one.
pub fn announce(text: &str) {
    let text = text.to_string();
    mount(|| {
        view! {
            <div class="announced" role="alert">
                <div class="note">
                    <p>{text}</p>
                    <button type="button" on:click=|_| browser::after_ms(0, dismiss)>"Dismiss"</button>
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
