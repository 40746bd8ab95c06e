//! The explainer of log-structured merge trees. It runs the engine `storage::lsm` on the steps kit.

mod actions;
mod listing;
mod picture;
mod readouts;
mod settings;
mod store;
mod subjects;

use explainer::{Explainer, Meta, Related, Source};
use settings::Settings;
use sim::SECOND;
use store::Store;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Store>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "lsm-tree",
        title: "LSM trees",
        question: "Why do Cassandra and RocksDB never change a file, and what does that cost \
                   later?",
        claim: "Writes are cheap because they only add files. The compaction strategy then sets \
                the trade-off between read, write and space amplification.",
        pace: SECOND,
        first: "strategy=size-tiered&keys=24&preload=30&speed=3&reads=0&deletes=0&days=0&play=1",
        opening: "preload=154&speed=4&do=0ms:get(46)&t=4.5",
        sources: &[
            Source {
                what: "O’Neil, Cheng, Gawlick and O’Neil: The log-structured merge-tree (1996)",
                url: "https://doi.org/10.1007/s002360050048",
            },
            Source {
                what: "Cassandra: tombstones, the grace period and zombies",
                url: "https://cassandra.apache.org/doc/latest/cassandra/managing/operating/compaction/tombstones.html",
            },
            Source {
                what: "Cassandra: the source of its compaction strategies",
                url: "https://github.com/apache/cassandra/tree/a03424ef95559c9df2bb7f86e1ac1edca1436058/src/java/org/apache/cassandra/db/compaction",
            },
            Source {
                what: "RocksDB: write stalls",
                url: "https://github.com/facebook/rocksdb/wiki/Write-Stalls",
            },
        ],
        simplified: &[
            "No running Cassandra was compared. The size-tiered choices come from its functions, \
             run alone. The leveled ones come from its targets and a transcription of its \
             selection loop. Time windows, TTL and the grace period follow its source and manual.",
            "RocksDB confirms reads, the replay of the log, and the entries that flushes and \
             compactions keep, except for a few tombstones that hide nothing. It chooses its \
             compactions by other rules: in 30 workloads, the leveled strategy here wrote 7% to \
             33% more. Read amplification and the costs of the other strategies were not compared.",
            "All entries have the same size, and nothing is compressed or cached. A real memtable \
             and a real SSTable hold many megabytes.",
            "Keys are sorted by their value, as in RocksDB or within one partition of Cassandra. \
             Cassandra sorts its partitions by a hash of their key.",
            "One compaction runs at a time, and a flush takes no time. Writes are never slowed \
             down, as they are in RocksDB.",
            "A compaction waits if the disk has no room for its whole input. Cassandra first tries \
             to leave out the largest SSTables.",
            "An SSTable with many tombstones is rewritten alone only if it overlaps no other; \
             Cassandra estimates how much overlaps. Only the time-window strategy deletes expired \
             SSTables unread here. Cassandra 5’s unified strategy (UCS) is not modelled.",
            "Bloom filters hold whole keys. RocksDB builds none by default, and can also filter by \
             a prefix, which helps a range scan within that prefix.",
            "A get stops once no other SSTable can have a newer entry. Cassandra may have to go \
             on, to collect the other columns of a row.",
            "A periodic log is synced twice for each memtable here, and not by the clock. A repair \
             copies one value, in one direction, and through the memtable, as Cassandra’s read \
             repair does. There are no hints.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("B-trees: changing pages in place", "#/b-tree"),
        (
            "Both trees on one workload",
            "#/b-tree?keys=20000&pages=4k&cache=50&beside=lsm&ops=20000&reads=50&play=1",
        ),
        ("Sketches: how a Bloom filter works", "#/sketches"),
        ("Quorums: replicas and repair", "#/quorum"),
    ];
    const STROKES: Option<&'static dyn explainer::Strokes<Self>> = Some(&picture::DraggedGet);
    const SHARED_INPUT: Option<explainer::SharedInput> = Some(storage::import::SHARED);
}
