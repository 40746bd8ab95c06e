//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Storage,
    map_link: Some((Component::Sessions, "Inside Redis")),
    thumbnail: Thumbnail {
        run: "do=0s:run(ZRANK%20board%20owl)&t=5",
        parts: &[],
        edges: [0, 20, 100, 94],
    },
    terms: "redis, valkey, redis internals, in-memory database, why is redis fast, redis-cli, \
            sorted set, skip list, leaderboard, RDB vs AOF",
};
