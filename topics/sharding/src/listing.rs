//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Placement,
    map_link: Some((Component::Shards, "Sharding")),
    thumbnail: Thumbnail { run: "t=8s", parts: &[], edges: [0, 10, 100, 95] },
    terms: "database sharding, horizontal partitioning, how to choose a shard key, partition key, \
            distribution column, split a table, multi-tenant, PostgreSQL partitioning, Citus, \
            Vitess, MongoDB, DynamoDB",
};
