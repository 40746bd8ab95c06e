//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Network,
    map_link: Some((Component::Web, "Push")),
    thumbnail: Thumbnail { run: "ways=polls&gap=3&t=20", parts: &[], edges: [0, 0, 100, 94] },
    terms: "WebSocket, web socket, server-sent events, SSE, EventSource, long polling, short \
            polling, webhook, real-time updates, server push, C10K, event loop, epoll, socket.io",
};
