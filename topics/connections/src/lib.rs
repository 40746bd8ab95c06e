//! Connections: what TCP, TLS, QUIC and UDP promise, and how many round trips that costs.

mod actions;
pub mod import;
mod listing;
pub mod model;
mod picture;
mod pool;
mod readouts;
mod round_trip;
pub mod settings;
mod story;
mod subjects;
pub mod transfer;
mod world;

use explainer::{Explainer, Meta, Related, Source, Strokes};
use sim::MS;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "connections",
        title: "Connections: TCP, TLS and QUIC",
        question: "Why does a small page take five round trips, and why does one lost packet \
                   stall all the others?",
        claim: "A connection pays for trust, caution and order in round trips, and more bandwidth \
                does not shorten them.",
        pace: 140 * MS,
        first: "lose=40&t=400ms&play=1",
        opening: "lose=40&t=600ms",
        sources: &[
            Source {
                what: "RFC 5681: TCP congestion control",
                url: "https://www.rfc-editor.org/rfc/rfc5681",
            },
            Source {
                what: "RFC 6937: proportional rate reduction",
                url: "https://www.rfc-editor.org/rfc/rfc6937",
            },
            Source {
                what: "RFC 8985: loss detection by RACK-TLP",
                url: "https://www.rfc-editor.org/rfc/rfc8985",
            },
            Source { what: "RFC 8446: TLS 1.3", url: "https://www.rfc-editor.org/rfc/rfc8446" },
            Source { what: "RFC 9000: QUIC", url: "https://www.rfc-editor.org/rfc/rfc9000" },
            Source {
                what: "Linux: the settings of TCP",
                url: "https://docs.kernel.org/networking/ip-sysctl.html",
            },
        ],
        simplified: &[
            "The sender is Reno, without pacing. Linux usually runs CUBIC, which starts alike but \
             keeps 70% of its window after a loss, or BBR.",
            "Every segment is full, and is acknowledged at once. Real receivers often acknowledge \
             several together, and resize their buffers.",
            "Only data is lost, never an ack or a handshake. Nothing is reordered, no timer runs \
             out too early, and timeouts do not back off.",
            "DNS, the bytes of handshakes and headers, resumed TLS sessions and TLS 1.2’s False \
             Start are left out.",
            "A segment is delivered by itself. Real TLS waits for a whole record, of up to 16 kB.",
            "The window shrinks in a pause before the page, but not in one between its files.",
            "QUIC has its own handshake and streams here, but TCP’s sender and packet size.",
            "All files are known from the start, and share one connection. With HTTP/1.1, \
             browsers open up to six.",
            "The cipher is real, but its key comes from the seed, and a certificate is simply \
             trusted or not.",
            "The router’s queue, the slow reader, the turns of files, the call and the pool were \
             not compared with a real system.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Latency: how long a round trip takes", "#/latency"),
        ("DNS: before the first handshake", "#/dns"),
        ("CDN: a server nearby", "#/cdn"),
        ("Polling, SSE and WebSockets", "#/push"),
        ("Load balancing", "#/load-balancing"),
    ];
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::Distance);
}
