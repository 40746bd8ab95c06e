//! What the user waits for: a heavy computation, or the result of their action.

use crate::web::state::use_page;
use leptos::prelude::*;

/// The progress bar of a computation, and the notice that playback is fast-forwarding. Both lie
/// over the picture.
#[component]
pub fn Computing() -> impl IntoView {
    let page = use_page();
    let percent = move || page.percent_computed();
    let awaited = page.memo(|state| match &state.playback.hurry {
        None => String::new(),
        // The notice is short where it shares a row with a question's title.
        Some(_) if state.question().is_some() => "Fast-forward".into(),
        Some(hurry) => format!("Fast-forward to: {}", hurry.awaited),
    });
    view! {
        <div class="contents">
            <Show when=move || percent().is_some()>
                <label class="computing">"Computing…" <ProgressBar percent /></label>
            </Show>
            <p class="hurry" prop:textContent=move || awaited.get() />
        </div>
    }
}

#[component]
pub fn ProgressBar(percent: impl Fn() -> Option<u8> + Send + 'static) -> impl IntoView {
    view! { <progress max="100" value=move || percent().map(|percent| percent.to_string()) /> }
}
