//! Anybody can put words into a link. On our own site, a notice says that they are not ours.

use crate::web::dom::{frame, host, site};
use crate::web::state::use_page;
use explainer::PlainPlayer;
use leptos::prelude::*;
use link::figure::{CAPTION_KEY, CONTROL_KEY};

const NOTICE: &str = "This link has its author’s own words: names, a note, labels or a caption. \
                      They are not by Moving Parts.";

fn has_authors_words(run: &dyn PlainPlayer) -> bool {
    run.overlay().has_own_words()
        || run.link().parts.iter().any(|(key, _)| key == CAPTION_KEY || key == CONTROL_KEY)
}

/// The notice. It is hidden where the author hosts the figure: embedded in their page, or as a
/// file.
#[component]
pub fn AuthorshipNotice() -> impl IntoView {
    let page = use_page();
    let is_hosted_by_author =
        (frame::embedded() && host::window().is_some()) || site::included_topics().is_some();
    let is_needed = move || {
        !is_hosted_by_author
            && page.sides().any(|side| page.run_on(side).with(has_authors_words) == Some(true))
    };
    view! {
        <div class="contents">
            <Show when=is_needed>
                <p class="authorship" role="note">{NOTICE}</p>
            </Show>
        </div>
    }
}
