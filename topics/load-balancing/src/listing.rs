//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Traffic,
    map_link: Some((Component::Balancer, "Balancing")),
    thumbnail: Thumbnail {
        run: "policy=two&servers=4&rate=5&work=720&span=120&do=0s:slow(2,2)&t=34.3",
        parts: &[],
        edges: [10, 12, 100, 100],
    },
    terms: "load balancer algorithms, reverse proxy, nginx, HAProxy, L4, L7, distribute traffic, \
            load balancing, round robin, least connections, sticky sessions, health checks, ALB, \
            NLB, ELB, Envoy",
};
