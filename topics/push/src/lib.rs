//! Polling, SSE and WebSockets: how events reach a client, and what open connections cost a browser
//! and a server.

mod actions;
mod import;
mod listing;
pub mod model;
mod picture;
mod readouts;
mod settings;
mod stage;
mod subjects;
mod world;

use explainer::{Explainer, Meta, Related, Source};
use sim::MS;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "push",
        title: "Polling, SSE and WebSockets",
        question: "How does a server tell a client that something has happened?",
        claim: "An open connection delivers at once, but it needs ids to resume, heartbeats to \
                stay open, and a server that waits cheaply.",
        pace: 1_500 * MS,
        first: "t=18s&play=1",
        opening: "t=19s",
        sources: &[
            Source {
                what: "HTML standard: server-sent events",
                url: "https://html.spec.whatwg.org/multipage/server-sent-events.html",
            },
            Source {
                what: "RFC 6455: The WebSocket Protocol",
                url: "https://www.rfc-editor.org/rfc/rfc6455",
            },
            Source {
                what: "nginx: WebSocket proxying",
                url: "https://nginx.org/en/docs/http/websocket.html",
            },
            Source {
                what: "Socket.IO: the Redis Streams adapter",
                url: "https://socket.io/docs/v4/redis-streams-adapter",
            },
            Source {
                what: "select(2)",
                url: "https://man7.org/linux/man-pages/man2/select.2.html",
            },
            Source { what: "epoll(7)", url: "https://man7.org/linux/man-pages/man7/epoll.7.html" },
        ],
        simplified: &[
            "Bytes are those of HTTP/1.1 without compression. The bytes and round trips of TCP \
             and TLS are left out.",
            "Both ends notice a broken connection at once. In a real network, only a heartbeat \
             may reveal it.",
            "A server that resumes keeps every event. Real ones keep a limited history.",
            "The timing of polls and webhooks, the deploy and the threads follow their \
             descriptions here; no real system was compared.",
            "Handlers take 200 ms, so that they can be seen. The checks of select and poll are \
             counted, but take no time.",
            "The memory for a thread and for a connection are settings, not measurements. Threads \
             share one core and are not preempted.",
            "The proxy passes each event on at once; nginx can buffer SSE. Only the server sends \
             heartbeats, although a client’s messages also keep a WebSocket through nginx open.",
            "The broker between two servers follows the manual of Socket.IO’s Redis adapters, and \
             was not compared with them. Its stream keeps every message, and a message that has \
             left the broker always arrives.",
            "A run ends after five minutes.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Retries, backoff and jitter", "#/retries"),
        ("Load balancing", "#/load-balancing"),
        ("Queues: delivery at least once", "#/queues"),
        ("CDN and HTTP caching", "#/cdn"),
        ("Chat: a whole design around open connections", "#/chat"),
        ("Connections: why opening one takes so long", "#/connections"),
    ];
}
