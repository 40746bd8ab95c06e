//! The explainer of B-trees and indexes, built on the steps kit.

mod actions;
pub mod database;
mod listing;
pub mod model;
mod picture;
mod readouts;
pub mod settings;
mod shop;
pub mod store;
mod subjects;

use database::Database;
use explainer::{Explainer, Meta, Related, Source};
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Database>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "b-tree",
        title: "B-trees and indexes",
        question: "Why is one row among a hundred million found with four page reads, and why do \
                   random keys slow inserts down?",
        claim: "With a fanout of hundreds, a B-tree has only a few levels. What costs time is the \
                number of different pages that reads and writes touch.",
        pace: SECOND,
        first: "keys=30&ops=24&pace=steps&play=1",
        opening: "keys=40&beside=order&do=0s:insert(57)&t=4.6",
        sources: &[
            Source {
                what: "SQLite: the file format, with its B-tree pages",
                url: "https://www.sqlite.org/fileformat2.html",
            },
            Source {
                what: "MySQL: the physical structure of an InnoDB index",
                url: "https://dev.mysql.com/doc/refman/8.0/en/innodb-physical-structure.html",
            },
            Source {
                what: "PostgreSQL: index types",
                url: "https://www.postgresql.org/docs/current/indexes-types.html",
            },
            Source {
                what: "PostgreSQL: multicolumn indexes",
                url: "https://www.postgresql.org/docs/current/indexes-multicolumn.html",
            },
        ],
        simplified: &[
            "All rows of a tree have the same size, and none overflows its page. The page sizes \
             are those of three databases, but the layout of a page is always SQLite’s. \
             PostgreSQL keeps only its indexes in B-trees, and its rows in an unsorted file.",
            "Deletes borrow and merge as in textbooks or in SQLite. PostgreSQL never merges \
             partly filled pages, so its indexes can stay large after deletes. That bloat is not \
             modelled.",
            "A UUID is stood in for by its rank among all keys, because only the order of keys \
             decides where they go. UUIDv7 keys of one millisecond come in any order here; some \
             generators keep them in order.",
            "The tree of a hundred million keys is computed from the capacity and the fill of \
             pages. It is not built. Where a level has more pages than fit, the picture shows a \
             sample, and those of the latest operations.",
            "The cache evicts the least recently used page. A changed page counts as one disk \
             write for each stay in the cache. The write-ahead log, locks and the operating \
             system’s cache are left out.",
            "The LSM tree uses leveled compaction. Its memtable gets the memory of the B-tree’s \
             cache, up to 10,000 rows, and is flushed at most about 200 times. Its Bloom filters \
             and sparse indexes are in memory for free, and it caches no blocks. Rows in the \
             memtable count as written. Its compactions always copy, although RocksDB just moves \
             a table that overlaps no other. Range scans run only on the B-tree.",
            "Disk accesses are counted, not timed. A full scan and an LSM tree access pages in \
             sequence, which is cheaper than at random.",
            "Queries count the leaves of the table, and every page of the index. A page counts \
             each time that a query returns to it, even if a cache would hold it. They were not \
             compared with a real database. The planner knows the true costs, which a real one \
             estimates; it uses a bitmap scan only if you ask for one, and has no skip scan.",
            "An index that is built afterwards is sorted in memory. The hash index has a fixed \
             number of buckets.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("LSM trees never change a page", "#/lsm-tree"),
        ("Unique ids that sort by time", "#/ids?lesson=sortable.1"),
        ("An index for words", "#/search"),
        ("An index for two dimensions", "#/proximity"),
        ("Caching: how a scan empties a cache", "#/cache?lesson=scan.2"),
        ("Latency: what a disk read costs", "#/latency?lesson=gaps.2"),
        ("Capacity: does it fit in memory?", "#/capacity?lesson=memory.1"),
    ];
    const SHARED_INPUT: Option<explainer::SharedInput> = Some(storage::import::SHARED);
}
