//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Storage,
    map_link: Some((Component::Monitoring, "Counting")),
    thumbnail: Thumbnail {
        run: "bits=24&mix=turn&items=12&start=6&do=0s:ask(guava)&t=2",
        parts: &[],
        edges: [14, 0, 100, 92],
    },
    terms: "probabilistic data structures, sketch, streaming algorithms, approximate counting, \
            Bloom filter, count-min sketch, HyperLogLog, lossy counting, frugal streaming, \
            analytics",
};
