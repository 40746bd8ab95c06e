//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Traffic,
    map_link: Some((Component::Balancer, "Rate limits")),
    thumbnail: Thumbnail { run: "burst=12&arrivals=steady&rate=4&t=1.6", parts: &[], edges: WHOLE },
    terms: "rate limiter, rate limit exceeded, throttling, API quota, 429 too many requests, \
            requests per second",
};
