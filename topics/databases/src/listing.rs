//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Storage,
    map_link: None,
    thumbnail: Thumbnail {
        run: "show=documents&beside=tables&users=3&posts=6&do=0s:profile(A)&t=3",
        parts: &["lean"],
        edges: [0, 11, 100, 92],
    },
    terms: "which database, SQL vs NoSQL, relational, document store, key-value store, \
            wide-column, column store, graph database, data model, access pattern, polyglot \
            persistence, rules of thumb, cheat sheet",
};
