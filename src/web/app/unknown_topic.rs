//! What an embedded figure shows if its topic is mistyped.

use crate::web::loading::{Lazy, topics};
use leptos::prelude::*;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// How alike two names have to be, from 0 to 1.
const LEAST_SIMILARITY: f32 = 0.5;

#[wasm_split(unknown_topic, fallible)]
fn unknown_topic_module() -> Result<fn(&str) -> String, SplitLoaderError> {
    Ok(message)
}

#[component]
pub fn UnknownTopic(slug: String) -> impl IntoView {
    view! {
        <div class="contents">
            <Lazy load=unknown_topic_module let:message>
                <div class="note inside" role="alert">{message(&slug)}</div>
            </Lazy>
        </div>
    }
}

fn message(slug: &str) -> String {
    let slug = link::shorten(slug);
    let typed = slug.to_lowercase().replace(' ', "-");
    // An author may also have typed a topic's title.
    let names = |card: &topics::Card| {
        [card.slug.into(), card.label().title.to_lowercase().replace(' ', "-")]
    };
    let all: Vec<String> = topics::CARDS.iter().flat_map(names).collect();
    let all: Vec<&str> = all.iter().map(String::as_str).collect();
    let nearest = similar::get_close_matches(&*typed, &all, 1, LEAST_SIMILARITY);
    let meant = topics::CARDS
        .iter()
        .find(|card| names(card).iter().any(|name| nearest.contains(&name.as_str())));
    let advice = match meant {
        Some(card) => format!("Did you mean “{}”?", card.slug),
        None => "Copy the figure’s code from Share.".into(),
    };
    format!("Moving Parts has no topic “{slug}”. {advice}")
}
