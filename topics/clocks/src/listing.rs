//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Messaging,
    map_link: Some((Component::SecondSite, "Clocks")),
    thumbnail: Thumbnail {
        run: "stamps=lamport&t=100ms",
        parts: &["cones"],
        edges: [0, 3, 100, 92],
    },
    terms: "clock skew, clock drift, clock synchronization, time sync, logical clock, Lamport \
            timestamp, vector clock, hybrid logical clock, HLC, NTP, chrony, TrueTime, happens \
            before, causality, event ordering, space-time diagram",
};
