//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Storage,
    map_link: None,
    thumbnail: Thumbnail { run: "do=0s:crash(3)&t=1.6", parts: &[], edges: [0, 0, 100, 89] },
    terms: "object storage, object store, blob storage, s3, design s3, minio, ceph, hdfs, erasure \
            coding, reed solomon, durability, eleven nines",
};
