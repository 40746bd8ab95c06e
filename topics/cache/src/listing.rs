//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Placement,
    map_link: Some((Component::Cache, "Caching")),
    thumbnail: Thumbnail {
        run: "seed=100580&write=around&capacity=4&rate=80&ttl=200&clients=2&span=600&skew=120&\
              warm=12&bound=200&t=0.236&keys=10",
        parts: &[],
        edges: [0, 0, 100, 100],
    },
    terms: "cache, Redis, memcached, read-through",
};
