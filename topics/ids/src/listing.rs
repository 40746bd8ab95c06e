//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Messaging,
    map_link: Some((Component::Shards, "Unique ids")),
    thumbnail: Thumbnail { run: "t=6ms", parts: &[], edges: [20, 32, 100, 93] },
    terms: "unique id generator, distributed id, primary key, Snowflake id, UUID, GUID, ULID, \
            auto-increment, decode a Snowflake id, Discord id to date, tweet id timestamp, UUID \
            to timestamp",
};
