//! A button that copies a text, and says whether that has worked.

use crate::web::dom::browser;
use crate::web::dom::owned::Tasks;
use crate::web::dom::signal::State;
use leptos::prelude::*;

#[component]
pub fn CopyButton(label: &'static str, text: String) -> impl IntoView {
    let label = State::new(label);
    let tasks = Tasks::new();
    let copy = move |_| {
        let copied = browser::copy(text.clone());
        tasks.spawn(async move {
            label.set(if copied.await { "Copied" } else { "The browser refuses to copy" });
        });
    };
    let label = move || label.get();
    view! {
        <button
            type="button"
            class="linkish"
            aria-live="polite"
            prop:textContent=label
            on:click=copy
        />
    }
}
