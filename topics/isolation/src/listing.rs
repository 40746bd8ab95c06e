//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Transactions,
    map_link: Some((Component::Database, "Isolation")),
    thumbnail: Thumbnail {
        run: "schedule=doctors&level=serializable&t=7.9",
        parts: &[],
        edges: [15, 0, 85, 88],
    },
    terms: "transaction isolation levels, ACID, MVCC, multi-version concurrency control, database \
            locks, row lock, concurrency anomalies, serializability, PostgreSQL, Postgres, MySQL, \
            MariaDB, InnoDB, SQL",
};
