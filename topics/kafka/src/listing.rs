//! The topic's entry on the front page: its category, thumbnail and search terms.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Messaging,
    map_link: Some((Component::Workers, "Kafka")),
    thumbnail: Thumbnail {
        run: "assignor=uniform&partitions=3&consumers=2&rate=4&process=200&copies=1&every=1000&\
              session=12&net=250&span=120&even=on&do=13s:join&t=19",
        parts: &[],
        edges: [0, 0, 100, 100],
    },
    terms: "event streaming, partition assignment, rebalance, consumer lag, consumer lagging",
};
