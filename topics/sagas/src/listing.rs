//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Transactions,
    map_link: Some((Component::Queue, "Sagas")),
    thumbnail: Thumbnail { run: "orders=3&flaw=address&t=9", parts: &[], edges: WHOLE },
    terms: "saga pattern, microservices, compensating transaction, orchestration, choreography, \
            transactional outbox, dual write, change data capture, CDC, Debezium, event sourcing, \
            CQRS, projection, read model",
};
