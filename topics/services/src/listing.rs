//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Services,
    map_link: None,
    thumbnail: Thumbnail {
        run: "show=shop&build=services&do=2s:crash(3)&t=4",
        parts: &[],
        edges: [0, 13, 100, 100],
    },
    terms: "monolith, microservices, monolith vs microservices, strangler, TLS termination, \
            reverse proxy, service discovery, service registry, zero-downtime deployment",
};
