//! The earlier versions of one item in the list of the user's work.

use crate::web::dom::notice;
use crate::web::state::work::change_work;
use crate::web::widgets::work::date_of;
use crate::work::Item;
use explainer::words::count;
use leptos::prelude::*;

#[component]
pub fn Versions(versions: Vec<Item>) -> impl IntoView {
    let summary = count(versions.len(), "earlier version");
    view! {
        <details class="versions">
            <summary>{summary}</summary>
            {versions.into_iter().map(|version| view! { <Version version /> }).collect_view()}
        </details>
    }
}

#[component]
fn Version(version: Item) -> impl IntoView {
    // A name would be the same for all versions.
    let title = Item { name: String::new(), ..version.clone() }.title();
    let date = date_of(&version).unwrap_or_default();
    let what = format!("“{}” of {date}", link::shorten(&title));
    let label = format!("Restore {what}");
    let preview_label = format!("Preview of {what}");
    let preview = version.content();
    let restore = move |_| {
        change_work(|store| store.restore_version(&version));
        notice::confirm(&format!("Restored {what}. What it replaced is now an earlier version."));
    };
    view! {
        <p>
            <span>{title} <small>{date}</small></span>
            <button type="button" aria-label=label on:click=restore>
                "Restore"
            </button>
        </p>
        <pre tabindex="0" role="group" aria-label=preview_label>{preview}</pre>
    }
}
