//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Replication,
    map_link: Some((Component::SecondSite, "CAP")),
    thumbnail: Thumbnail {
        run: "traffic=on&spread=constant&do=700ms:cut(3)&t=1400ms",
        parts: &[],
        edges: [0, 8, 100, 74],
    },
    terms: "CAP theorem, Brewer, PACELC, CP or AP, consistency vs availability, network \
            partition, consistency models, strong vs eventual consistency, multi-region, \
            geo-replication, active-active, BASE",
};
