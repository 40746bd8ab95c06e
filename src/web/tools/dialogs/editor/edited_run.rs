//! Runs the simulation of the figure that is being edited in this page itself. The live preview
//! runs in iframes, which exports and the still preview cannot read from.

use super::state::use_editor;
use crate::export::draft::Content;
use crate::web::dom::signal::State;
use crate::web::loading::{Lazy, Missing};
use crate::web::state::{Host, PageContext, PaneKind, Side, provide_page};
use explainer::Parts;
use leptos::prelude::*;
use link::Link;
use teaching::snapshots::Screen;

/// Computes the run of the current draft, and provides it as the page of its children.
#[component]
pub fn EditedRun(children: ChildrenFn) -> impl IntoView {
    let editor = use_editor();
    let source = editor.source.get();
    let progress = State::new(None);
    let figure = editor.valid.get().figure(&source.figure);
    let link = if editor.content() == Content::Lesson {
        Link { back: None, ..source.run }
    } else {
        editor.link()
    };
    let load = move || {
        let link = link.clone();
        async move { editor.compute(&link, progress).await.ok_or(Missing) }
    };
    let content = move |opened| {
        let page = PageContext::new(opened, Host::Article);
        if let Some(keys) = &figure.parts {
            let keys: Vec<_> = keys.iter().map(String::as_str).collect();
            page.update(|state| state.set_parts(Parts::named(state.run().parts(), &keys)));
        }
        // No canvas gives this page a size, so it takes the size of a figure in an article.
        let view = Screen::ARTICLE.view();
        page.pane(Side::First, PaneKind::Stage).resize(view.width, view.height);
        if page.with_untracked(|state| state.has_diagram()) {
            page.pane(Side::First, PaneKind::Diagram).resize(view.width, view.height);
        }
        provide_page(page);
        children()
    };
    view! {
        <div class="contents">
            <Lazy load children=content />
        </div>
    }
}
