//! Saving the reader's progress as a file.

use crate::web::dom::{browser, notice};
use crate::web::state::progress::read_progress;
use leptos::prelude::*;

pub fn save() {
    if !browser::save("moving-parts-progress.txt", "text/plain", &read_progress().write()) {
        notice::announce("The browser did not allow the download.");
    }
}

/// The button is shown beside the date of the next review, which may come after the browser has
/// erased its storage.
#[component]
pub fn SaveProgress() -> impl IntoView {
    view! {
        <div class="save-progress">
            <button type="button" on:click=|_| save()>"Save progress as a file"</button>
            "Safari can erase it after seven days without a visit. Open the file under Courses to \
             restore it."
        </div>
    }
}
