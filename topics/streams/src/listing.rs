//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Messaging,
    map_link: None,
    thumbnail: Thumbnail { run: "t=43s", parts: &[], edges: [4, 8, 100, 90] },
    terms: "stream processing, streaming, real-time analytics, Flink, Beam, Dataflow, Kafka \
            Streams, Spark Structured Streaming, view counter, ad click aggregation",
};
