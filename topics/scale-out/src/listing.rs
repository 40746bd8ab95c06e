//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Planning,
    map_link: None,
    thumbnail: Thumbnail {
        run: "users=2000000&t=2",
        parts: &["files", "jobs", "sessions"],
        edges: WHOLE,
    },
    terms: "scalability, scale from zero to millions of users, system design, web app \
            architecture, outgrow a single server, viral growth, what breaks first, scale up or \
            scale out",
};
