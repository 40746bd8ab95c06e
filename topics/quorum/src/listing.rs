//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Replication,
    map_link: Some((Component::Replicas, "Quorums")),
    thumbnail: Thumbnail {
        run: "n=5&w=3&r=3&delay=worst&do=0:write(1,x);100ms:write(1,x);135ms:read(2,x)&t=162ms",
        parts: &[],
        edges: WHOLE,
    },
    terms: "Dynamo, Cassandra, Riak, leaderless replication, tunable consistency level, key-value \
            store",
};
