//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Messaging,
    map_link: None,
    thumbnail: Thumbnail { run: "hot=67&t=60", parts: &[], edges: [0, 9, 100, 100] },
    terms: "batch processing, MapReduce, map reduce, Hadoop, Spark, PySpark, HDFS, ETL, big data, \
            data pipeline",
};
