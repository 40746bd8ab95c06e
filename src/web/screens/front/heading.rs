//! The heading of a page about courses.

use crate::web::dom::browser;
use leptos::prelude::*;

/// Also sets the title of the tab.
#[component]
pub fn Heading(#[prop(into)] title: String, children: Children) -> impl IntoView {
    browser::set_title(&format!("{title} · Moving Parts"));
    view! {
        <div class="question">
            <h1 tabindex="-1" data-landing="">{title}</h1>
            {children()}
        </div>
    }
}
