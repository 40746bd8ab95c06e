//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Replication,
    map_link: Some((Component::SecondSite, "CRDTs")),
    thumbnail: Thumbnail {
        run: "type=set&replicas=2&do=0:put(1,milk);3s:remove(1,milk);3.4s:put(2,eggs)&t=6",
        parts: &[],
        edges: [0, 0, 100, 90],
    },
    terms: "crdt, conflict-free replicated data type, collaborative editing, multiplayer, offline \
            first, local-first, active-active, multi-leader, strong eventual consistency, merge \
            conflict, design google docs",
};
