//! The screen that is shown while the run of a heavy link is computed.

use crate::markup::top_bar::{Depth, topic_bar};
use crate::markup::{address, handle};
use crate::web::dom::markup::markup;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, frame, site};
use crate::web::loading::{Lazy, topics};
use crate::web::widgets::computing::ProgressBar;
use crate::web::widgets::top_bar::{all_topics, bind_topic_bar, listed};
use leptos::prelude::*;
use link::frame::Kind;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// `topic` is the link's slug. It is empty for a teacher's own lesson that names no topic.
#[component]
pub fn OpeningScreen(topic: &'static str, percent: State<Option<u8>>) -> impl IntoView {
    let bar = move || view! { <Lazy load=opening_bar_module let:bar>{bar(topic)}</Lazy> };
    // Leaving the screen ends its work. The browser's Back button still leads to the link.
    let cancel = move |_| browser::go_to(&format!("#/{topic}"));
    view! {
        <div class="contents">{(frame::kind() == Kind::Page).then(bar)}</div>
        <main class="opening">
            <label>"Computing this run…" <ProgressBar percent=move || percent.get() /></label>
            <button type="button" on:click=cancel>"Cancel"</button>
        </main>
    }
}

/// Builds the top bar of the topic with this slug.
type BuildBar = fn(&str) -> AnyView;

/// An embedded figure has no top bar, and does not download its code.
#[wasm_split(screens, fallible)]
fn opening_bar_module() -> Result<BuildBar, SplitLoaderError> {
    Ok(top_bar_without_run)
}

/// The topic's top bar, without the commands that need a run.
fn top_bar_without_run(topic: &str) -> AnyView {
    let Some(card) = topics::find(topic) else { return ().into_any() };
    let html = topic_bar(&all_topics(), listed(card), Depth::Explore, &address::article(card.slug));
    markup(html, |bar| {
        site::bind_local_links(bar);
        bar.find(handle::TO_SHARE).remove();
        bind_topic_bar(bar, || ());
    })
}
