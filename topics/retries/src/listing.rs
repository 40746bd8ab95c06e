//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Traffic,
    map_link: Some((Component::Web, "Retries")),
    thumbnail: Thumbnail {
        run: "rate=1&arrivals=steady&work=400&timeout=800&retries=4&service=constant&slots=1&\
              breaker=opossum&do=7s:stall(3000)&t=11.45",
        parts: &[],
        edges: WHOLE,
    },
    terms: "retry, retry storm, timeout, resilience, cascading failure, idempotency key, hedged \
            requests, tail latency",
};
