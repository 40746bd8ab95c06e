//! Choosing a database: one small social site is stored in seven layouts, from tables to a search
//! index, and the same queries and writes show what each layout makes cheap.
//!
//! `model` has the layouts, `stores` runs operations on all seven as animation steps of the `steps`
//! kit, `choice` recommends one, and `picture` draws them.

mod actions;
mod choice;
mod form;
mod import;
mod listing;
pub mod model;
mod picture;
mod readouts;
mod rules;
mod settings;
mod stores;
mod subjects;
mod words;

use explainer::{Explainer, Meta, Related, Source, Workbench};
use settings::Settings;
use sim::SECOND;
use stores::Stores;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Stores>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "databases",
        title: "Choosing a database",
        question: "Which kind of database fits these access patterns?",
        claim: "Each layout keeps together what one access pattern needs. Indexes and \
                denormalisation speed up other queries, and writes pay for them.",
        pace: SECOND,
        first: "show=tables&beside=documents&posts=6&users=3\
                &do=0.3s:profile(A);5s:post(5);10s:total&play=1",
        opening: "do=0s:total&t=2.4",
        sources: &[
            Source {
                what: "MongoDB: embedded data or references",
                url: "https://mongodb.com/docs/manual/data-modeling/concepts/embedding-vs-references/",
            },
            Source {
                what: "Cassandra: tables that are designed for queries",
                url: "https://cassandra.apache.org/doc/latest/data_modeling/intro.html",
            },
            Source {
                what: "Elasticsearch: an update indexes the document anew",
                url: "https://www.elastic.co/guide/en/elasticsearch/guide/current/_partial_updates_to_a_document.html",
            },
            Source {
                what: "SQLite: the full-text index FTS5",
                url: "https://www.sqlite.org/fts5.html",
            },
            Source {
                what: "MongoDB: transactions",
                url: "https://mongodb.com/docs/v7.0/core/transactions/",
            },
            Source {
                what: "Redis: operations on several keys",
                url: "https://redis.io/docs/latest/develop/using-commands/multi-key-operations",
            },
            Source {
                what: "Cassandra: batches within and across partitions",
                url: "https://docs.datastax.com/en/cql-oss/3.3/cql/cql_reference/cqlBatch.html",
            },
            Source {
                what: "ClickHouse: transactions",
                url: "https://clickhouse.com/docs/en/concepts/features/operations/insert/transactions",
            },
            Source {
                what: "Neo4j: nodes and edges stay in one shard",
                url: "https://neo4j.com/docs/operations-manual/current/scalability/sharded-property-databases/overview",
            },
            Source {
                what: "Elasticsearch: near real-time search",
                url: "https://elastic.co/docs/manage-data/data-store/near-real-time-search",
            },
        ],
        simplified: &[
            "The seven layouts are kinds, not products. Most products offer several: PostgreSQL \
             has JSON documents and a word index, and search engines keep columns for sums. Each \
             layout has one plausible schema here; another schema gives other counts.",
            "Cells and seeks are counted, not timed. Every cell counts as one, whatever its size, \
             and once in an operation. Real stores read pages, cache them and compress them, which \
             helps columns most.",
            "Finding a key counts as one seek, as does following a pointer. In a large table, a \
             key takes a few steps down a tree, so a graph’s edges save more than they do here.",
            "Rows, documents and values are read whole. Indexes are used whenever they exist. They \
             hold only ids, except for the tables’ index of likes, which covers the sum. There are \
             no stored sums.",
            "Documents and partitions grow without a limit here; real ones must stay small. The \
             table of posts is always sorted by id. A clustered key of author and id would keep a \
             user’s posts together, as a partition does.",
            "A write changes cells in place, whereas PostgreSQL writes a new version of the whole \
             row. Real column stores, wide-column stores and search indexes append, and merge \
             later, so a single write to a column store looks cheaper here than it is. Logs are \
             left out.",
            "Costs are counted on one machine, with one operation at a time, whatever size you \
             give. Transactions, sharding and replication are not run: the choice takes them from \
             the manual of one product of each kind. Others differ: DynamoDB is a key-value store \
             with transactions across machines. Cassandra is judged without Accord, its new \
             protocol for transactions across partitions.",
            "The choice prefers tables, and its margins are our rule of thumb. It names one store, \
             although large sites combine several. It leaves out failures, prices, what your team \
             knows, the speed of memory, long paths in graphs, and the freedom of documents to \
             differ in shape.",
            "Answers are compared with real databases, and the rows that the tables visit with \
             SQLite. The counts of the other layouts were not compared with products.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("B-trees: when an index helps", "#/b-tree?lesson=indexes.1"),
        ("LSM trees: how a wide-column store writes", "#/lsm-tree"),
        ("Search: inside the index of words", "#/search"),
        ("Sharding: joins and copies across machines", "#/sharding?lesson=join.1"),
        ("Isolation: what transactions promise", "#/isolation"),
        ("Columns: why a report reads little of a file", "#/columns?lesson=layout.1"),
        ("Inside Redis", "#/redis"),
        ("Graph queries", "#/news-feed?lesson=graph.1"),
    ];
    const WORKBENCH: Option<&'static dyn Workbench<Self>> = Some(&form::MixForm);
}

#[cfg(test)]
#[path = "../tests/main.rs"]
mod suite;
