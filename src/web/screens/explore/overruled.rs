//! The line that says what a story or a question's control had to take away, with Undo.

use crate::state::explore::story;
use crate::web::dom::browser;
use crate::web::state::use_page;
use explainer::player::HistoryDirection;
use leptos::prelude::*;

#[component]
pub fn OverruledNotice() -> impl IntoView {
    let page = use_page();
    let notice = page.memo(story::overruled_notice);
    let undo = move |_| {
        page.update(|state| state.revert(HistoryDirection::Back));
        // This button disappears with the notice.
        browser::focus(".action-end .history");
    };
    view! {
        <p class="overruled" data-shown=move || notice.with(Option::is_some)>
            <span role="status" prop:textContent=move || notice.get().unwrap_or_default() />
            <button type="button" hidden=move || notice.with(Option::is_none) on:click=undo>
                "Undo"
            </button>
        </p>
    }
}
