//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Network,
    map_link: Some((Component::Dns, "Lookups")),
    thumbnail: Thumbnail {
        run: "ttl=300&resolvers=40&do=10s:move&t=150s",
        parts: &["overview", "focus"],
        edges: [0, 0, 100, 89],
    },
    terms: "domain name system, how DNS works, DNS lookup, DNS propagation, recursive resolver, \
            name server, nameserver, dig, nslookup, Route 53, Unbound",
};
