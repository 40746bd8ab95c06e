//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Storage,
    map_link: None,
    thumbnail: Thumbnail { run: "t=5", parts: &[], edges: [22, 12, 100, 92] },
    terms: "Parquet, ORC, columnar storage, file formats, data lake, serialization, Protobuf, \
            Protocol Buffers, Avro, Thrift, schema evolution",
};
