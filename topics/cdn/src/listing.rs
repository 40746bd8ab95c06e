//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Network,
    map_link: Some((Component::Cdn, "Edge caches")),
    thumbnail: Thumbnail {
        run: "collapse=on&do=0s:crowd(25)&t=1.1",
        parts: &["cities", "distance"],
        edges: [0, 0, 100, 86],
    },
    terms: "CDN, content delivery network, HTTP caching, edge cache, point of presence, PoP, \
            Cache-Control, browser cache, CloudFront, Cloudflare, Fastly, Akamai, nginx \
            proxy_cache, reverse proxy, curl -I, response headers, static assets",
};
