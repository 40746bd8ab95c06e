//! Batch jobs: map, shuffle and reduce on a cluster with hot keys, slow tasks and crashes.

mod actions;
mod import;
mod listing;
pub mod model;
mod picture;
mod readouts;
pub mod run;
pub mod settings;
mod subjects;
mod world;

use explainer::{Explainer, Meta, Related, Source};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "batch",
        title: "Batch jobs",
        question: "How do a thousand machines work through one large file, although some are slow \
                   and some die?",
        claim: "MapReduce cuts a job into tasks that can be retried. The job is only as fast as \
                the slowest of them.",
        pace: 4 * SECOND,
        first: "hot=50&backups=on&t=13&play=1",
        opening: "hot=67&t=40",
        sources: &[
            Source {
                what: "Dean and Ghemawat: MapReduce (2004)",
                url: "https://research.google.com/archive/mapreduce-osdi04.pdf",
            },
            Source {
                what: "Spark: configuration",
                url: "https://spark.apache.org/docs/4.0.1/configuration.html",
            },
            Source {
                what: "Spark SQL: joins, partitions and skew",
                url: "https://spark.apache.org/docs/4.0.1/sql-performance-tuning.html",
            },
            Source {
                what: "Spark: publishing results in S3 and similar stores",
                url: "https://spark.apache.org/docs/4.0.1/cloud-integration.html",
            },
            Source {
                what: "McSherry, Isard and Murray: Scalability! But at what COST? (2015)",
                url: "https://www.usenix.org/conference/hotos15/workshop-program/presentation/mcsherry",
            },
        ],
        simplified: &[
            "Times are made up: 1 s to process a record, and 0.5 s to fetch it, also from the same \
             worker’s map output. Scheduling, backups and crashes are not compared with a real \
             cluster.",
            "A worker runs one task at a time, which fetches all its input first. Memory and the \
             network never fill up, and sorting is free.",
            "Reducers start when all map tasks are done, as in Spark. Hadoop begins to fetch \
             earlier.",
            "Backups use the thresholds of Spark 3, without its test of how fast a task processes \
             records.",
            "A crash is noticed at once. The coordinator never fails, and the file and the \
             reducers’ results stay readable however many workers crash.",
            "Keys are hashed as Spark SQL hashes strings, without adaptive execution. Spark hashes \
             numbers, dates and the keys of RDDs differently.",
            "A join’s table needs no map tasks of its own, and has exactly one match for each key, \
             even for NULL.",
            "The time of one machine alone counts only the file’s records, not the loading of a \
             join’s table.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Stream processing: results while the data arrives", "#/streams"),
        ("Columns and encodings: reading less of the file", "#/columns"),
        ("Sharding: hot keys in a database", "#/sharding?lesson=hot.1"),
        ("Sketches: summaries that can be combined", "#/sketches?lesson=merging.1"),
        ("Object storage", "#/object-storage"),
    ];
}
