//! Links to related topics, and to those that can run with the same input.

use crate::web::dom::rows::bind_rows;
use crate::web::dom::site::{self, SiteLink};
use crate::web::loading::topics::{self, CARDS, Card, current_fragment};
use crate::web::state::{PageState, use_page};
use explainer::RelatedLink;
use leptos::html;
use leptos::prelude::*;
use link::Link;

#[component]
pub fn RelatedTopics() -> impl IntoView {
    let page = use_page();
    let with_same_input = page.input_memo(links_with_same_input);
    let links = Memo::new(move |_| {
        let related =
            page.extras().with(|run| run.related()).into_iter().flatten().flat_map(links_to);
        let mut links = with_same_input.get();
        links.extend(related);
        links
    });
    // Without the whole site, there is nothing to link to.
    site::whole_site("")?;
    let list = NodeRef::<html::Div>::new();
    bind_rows(list, links, |(text, fragment)| view! { <SiteLink fragment>{text}</SiteLink> });
    Some(view! {
        <nav
            class="neighbours"
            aria-label="Related topics"
            hidden=move || links.with(Vec::is_empty)
        >
            <div class="contents" node_ref=list />
        </nav>
    })
}

/// The text and the URL fragment of a link to each other topic that can run with this run's input.
fn links_with_same_input(state: &PageState) -> Vec<(String, String)> {
    let slug = state.topic.meta().slug;
    let Some(input) = topics::find(slug).and_then(|card| card.label().shared_input) else {
        return Vec::new();
    };
    let parts = state.extras().map(|run| run.shared_parameters()).unwrap_or_default();
    if parts.is_empty() {
        return Vec::new();
    }
    let seed = state.run().link().seed;
    let link_to = |card: &Card| {
        let link = Link { slug: card.slug.into(), parts: parts.clone(), seed, ..Link::default() };
        (format!("The same {input} in “{}”", card.label().title), current_fragment(link))
    };
    CARDS
        .iter()
        .filter(|card| card.label().shared_input == Some(input) && card.slug != slug)
        .map(link_to)
        .collect()
}

/// The text and the URL fragment of each link to a neighbour.
fn links_to(neighbour: RelatedLink) -> Vec<(String, String)> {
    match neighbour {
        RelatedLink::Link(text, to) => vec![(text, current_fragment(link::parse(&to).0))],
        RelatedLink::Component(component) => {
            // Some topics declare that they explain this component of a system.
            let link_to = |card: &Card| {
                let (_, name) =
                    card.label().map_link.filter(|(explained, _)| *explained == component)?;
                Some((format!("{}: {name}", component.names()[0]), format!("#/{}", card.slug)))
            };
            CARDS.iter().filter_map(link_to).collect()
        }
    }
}
