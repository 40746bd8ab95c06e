//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Storage,
    map_link: Some((Component::Database, "Indexes")),
    thumbnail: Thumbnail {
        run: "keys=30&do=0.5s:range(30,70)&t=12",
        parts: &[],
        edges: [0, 5, 100, 94],
    },
    terms: "b-tree, btree, b+ tree, b plus tree, database index, indexing, indices, primary key, \
            clustered index, secondary index, storage engine, SQLite, InnoDB, MySQL, PostgreSQL, \
            slow query",
};
