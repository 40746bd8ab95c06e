//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Placement,
    map_link: Some((Component::Shards, "Hash ring")),
    thumbnail: Thumbnail {
        run: "names=shop&servers=3&vnodes=2&keys=12&do=0s:lookup(mug:9151);3.3s:add&t=4.15",
        parts: &["colours"],
        edges: [0, 0, 100, 100],
    },
    terms: "hash ring, sharding, partitioning, shard key, distribute keys across servers, ketama, \
            memcached, Redis Cluster, hash slots, Cassandra token ring, nodetool ring",
};
