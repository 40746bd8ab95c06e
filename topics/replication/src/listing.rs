//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Replication,
    map_link: Some((Component::Database, "Failover")),
    thumbnail: Thumbnail {
        run: "commit=on&rate=30&disk=33&replay=20&delay=30&spread=constant&do=400ms:slow(3,3)&\
              t=710ms",
        parts: &[],
        edges: WHOLE,
    },
    terms: "database replication, primary and standby, master slave, leader follower, PostgreSQL, \
            Postgres, MySQL, high availability, replica lag",
};
