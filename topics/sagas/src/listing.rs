//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Transactions,
    map_link: Some((Component::Queue, "Sagas")),
    thumbnail: Thumbnail { run: "orders=3&flaw=address&t=9", parts: &[], edges: [0, 0, 100, 100] },
    terms: "saga pattern, microservices, compensating transaction, orchestration, choreography, \
            transactional outbox, dual write, change data capture, CDC, Debezium, event sourcing, \
            CQRS, projection, read model",
};
