//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Transactions,
    map_link: Some((Component::Functions, "Atomic commit")),
    thumbnail: Thumbnail {
        run: "crash=told-one&spread=constant&t=380ms",
        parts: &[],
        edges: WHOLE,
    },
    terms: "two-phase commit, 2PC, 3PC, distributed transaction, XA, JTA, prepared transaction, \
            in-doubt transaction, transaction manager, Paxos commit, Percolator, TiDB, TiKV",
};
