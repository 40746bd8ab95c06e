//! The explainer of columnar files, and of the formats in which records travel.

mod actions;
pub mod import;
mod listing;
pub mod model;
pub mod picture;
mod readouts;
pub mod settings;
mod store;
pub mod subjects;
mod words;
pub mod world;

use explainer::{Explainer, Meta, Related, Source, Strokes};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "columns",
        title: "Columns and encodings",
        question: "Why does a report read only a hundredth of the file?",
        claim: "The order of the bytes decides what a reader can skip: columns and row groups in a \
                file, and unknown fields in a record.",
        pace: SECOND,
        first: "t=2&play=1",
        opening: "t=4.9",
        sources: &[
            Source {
                what: "Apache Parquet: the file format",
                url: "https://parquet.apache.org/docs/file-format/",
            },
            Source {
                what: "Apache Parquet: encodings",
                url: "https://parquet.apache.org/docs/file-format/data-pages/encodings/",
            },
            Source {
                what: "DuckDB: Parquet tips",
                url: "https://duckdb.org/docs/stable/data/parquet/tips",
            },
            Source {
                what: "Protocol Buffers: encoding",
                url: "https://protobuf.dev/programming-guides/encoding/",
            },
            Source {
                what: "Protocol Buffers: field presence",
                url: "https://protobuf.dev/programming-guides/field_presence/",
            },
            Source {
                what: "Apache Thrift: the compact protocol",
                url: "https://github.com/apache/thrift/blob/master/doc/specs/thrift-compact-protocol.md",
            },
            Source {
                what: "Apache Avro: specification",
                url: "https://avro.apache.org/docs/1.12.0/specification/",
            },
            Source {
                what: "Confluent: schema evolution and compatibility",
                url: "https://docs.confluent.io/platform/current/schema-registry/fundamentals/schema-evolution.html",
            },
        ],
        simplified: &[
            "The twelve sales and their three encodings are made for counting by hand: a number \
             has four bytes, and minimums and maximums cost nothing. They were not compared with a \
             real system.",
            "Parquet files have numbers, dates, timestamps, texts and nulls, but no nested values. \
             By default, pyarrow also compresses them, adds an Arrow schema, and lets every column \
             hold nulls.",
            "In your own table, true, false and times without a date are texts. Dates count from \
             the earliest one instead of from 1970, which saves a few bytes with delta encoding.",
            "Deltas are used only for whole numbers. Parquet can also store what a text shares \
             with the one before.",
            "A query reads exactly each footer and the column chunks that it needs, with one \
             request each. Real readers fetch more in order to save requests, and some also skip \
             by page indexes, Bloom filters or dictionaries.",
            "A very small column or footer is drawn larger than its share, so that it can be seen.",
            "The file by rows has no index, and its reader does not know that it is sorted.",
            "Whole numbers in records are int64 in proto3, i64 in Thrift’s compact protocol, and \
             long in Avro. There are no maps, enums, aliases or required fields. Avro has a union \
             only for a field that some items of a list lack.",
            "The reader of JSON ignores names that it does not know. Some libraries refuse them.",
            "In your own record, a number with a fraction and more than 15 digits, or a large \
             exponent, may differ in its last bits.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Databases: when to choose a column store", "#/databases?lesson=columns.1"),
        ("Batch jobs: many machines read one large file", "#/batch"),
        ("B-trees: finding one row by an index", "#/b-tree"),
        ("LSM trees: merging small sorted files", "#/lsm-tree"),
        ("Kafka: records that outlive the code that wrote them", "#/kafka"),
    ];
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::Headings);
}
