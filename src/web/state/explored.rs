//! Remembers the reader's latest run on each topic's Explore screen, in the tab's storage. They get
//! it back when they return from the article.

use super::{Host, PageState};
use crate::state::explore::demonstration;
use crate::web::dom::storage::Store;
use explainer::revision::names_run;
use link::Link;

fn storage_key(slug: &str) -> String {
    format!("moving-parts.explored.1.{slug}")
}

/// The run to open in place of a link that only names the topic.
pub fn instead_of(link: &Link) -> Option<Link> {
    if names_run(link) || link.lesson.is_some() || link.versus.is_some() || link.follow.is_some() {
        return None;
    }
    Store::Tab.get(&storage_key(&link.slug)).map(|fragment| link::parse(&fragment).0)
}

/// Stores the current run, if this is the Explore screen.
pub fn remember(state: &PageState) {
    let is_explore_screen = state.environment.host == Host::Window && state.lesson.place.is_none();
    if !is_explore_screen {
        return;
    }
    let key = storage_key(state.topic.meta().slug);
    let mut link = state.own_address();
    // For a prepared question that the reader has not touched, only its name is kept, so that it
    // plays from the start again.
    if state.question().is_some() && demonstration::is_first_view(state) {
        link.parts.retain(|(parameter, _)| parameter == link::QUESTION_KEY);
        link = Link { slug: link.slug, parts: link.parts, ..Link::default() };
    }
    // The storage also has room for a text that is too long for a shared link.
    let fragment = state.with_long_text(link.clone()).unwrap_or_else(|| link::write(&link));
    // An earlier run must not come back in place of one that the store has no room for.
    if !Store::Tab.set(&key, &fragment) {
        Store::Tab.remove(&key);
    }
}
