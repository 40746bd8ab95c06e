//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Storage,
    map_link: Some((Component::Database, "LSM trees")),
    thumbnail: Thumbnail {
        run: "preload=154&speed=4&do=0ms:get(46)&t=4.5",
        parts: &[],
        edges: [12, 0, 100, 90],
    },
    terms: "LSM, LSMT, log-structured merge tree, storage engine, SSTable, memtable, compaction, \
            Cassandra, ScyllaDB, RocksDB, LevelDB, HBase, key-value store, write-heavy database",
};
