//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Planning,
    map_link: Some((Component::Cdn, "Latency")),
    thumbnail: Thumbnail {
        run: "request=trips&show=journey&t=0.5",
        parts: &[],
        edges: [27, 0, 100, 60],
    },
    terms: "latency numbers every programmer should know, response time, latency budget",
};
