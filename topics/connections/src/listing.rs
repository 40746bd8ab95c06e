//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Network,
    map_link: None,
    thumbnail: Thumbnail { run: "lose=40&t=600ms", parts: &[], edges: [0, 7, 100, 84] },
    terms: "TCP, TLS, SSL, HTTPS, encryption, UDP, QUIC, HTTP/2, HTTP/3, handshake, slow start, \
            packet loss, keep-alive, connection pool, congestion control, time to first byte, \
            TTFB, curl timings, HAR",
};
