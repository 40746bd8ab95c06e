//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Planning,
    map_link: Some((Component::Users, "Capacity")),
    thumbnail: Thumbnail {
        run: "preset=photo-sharing&show=quantities",
        parts: &[],
        edges: [0, 0, 100, 100],
    },
    terms: "back of the envelope calculation, capacity planning, estimate, napkin math, sizing, \
            cloud bill, egress price, system design interview",
};
