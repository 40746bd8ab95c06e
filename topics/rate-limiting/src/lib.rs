//! The rate limiting explainer, built on the request simulator in `flow`.
//!
//! The algorithms are in [`model`]. `gateways` applies them to requests, `trail` keeps the recent
//! decisions, and `picture` draws both. `tracing` reports them to a lesson's rules. `import`
//! reads an nginx configuration.

mod actions;
mod gateways;
mod import;
mod listing;
mod picture;
mod readouts;
mod settings;
mod subjects;
mod tracing;
mod trail;

pub use traffic_control::limiting as model;

use explainer::{Correction, Explainer, Meta, SharedInput, Source};
use gateways::Gateways;
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = flow::World<Gateways>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "rate-limiting",
        title: "Rate limiting",
        question: "How do you turn away what is too much, and let bursts through that do no harm?",
        claim: "A token bucket lets a short burst pass and holds the average. A fixed window is \
                simpler, but lets twice its limit through at its boundary.",
        pace: SECOND,
        first: "arrivals=steady&rate=6&t=9.95&play=1",
        opening: "burst=12&users=2&heavy=90&arrivals=steady&rate=4&t=9.45",
        sources: &[
            Source {
                what: "Go’s x/time/rate, whose recorded decisions the token bucket repeats",
                url: "https://pkg.go.dev/golang.org/x/time/rate",
            },
            Source {
                what: "The crate governor, whose recorded decisions GCRA repeats",
                url: "https://docs.rs/governor",
            },
            Source {
                what: "pyrate-limiter 4.5, whose recorded decisions the fixed window and the \
                       sliding log repeat",
                url: "https://pypi.org/project/pyrate-limiter/",
            },
            Source {
                what: "Python’s limits 5.8, for the sliding windows. Its “fixed window” is the \
                       window from first request",
                url: "https://limits.readthedocs.io/en/stable/strategies.html",
            },
            Source {
                what: "RateLimit header fields for HTTP, draft 11",
                url: "https://datatracker.ietf.org/doc/html/draft-ietf-httpapi-ratelimit-headers-11",
            },
            Source {
                what: "nginx’s limit_req, which you can paste",
                url: "https://nginx.org/en/docs/http/ngx_http_limit_req_module.html",
            },
        ],
        simplified: &[
            "The service behind the limiter answers at once, so all latency is waiting in the \
             limiter or between attempts.",
            "Where the picture has no room for every counter, it shows those of the first users, \
             at the first gateway.",
            "The RateLimit headers follow version 11 of an IETF draft, which still changes. Many \
             services send X-RateLimit-Limit, -Remaining and -Reset.",
            "Memory counts eight bytes for each stored number, without the client’s name and the \
             store’s overhead.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[
            Correction {
                what: "a request from before the counters were lost no longer frees the slot of a \
                       later one",
                touches: &["algorithm=connections", "beside=connections"],
            },
            Correction {
                what: "the number of requests in flight is an exact average, not a sample",
                touches: &["algorithm=leaky-queue", "reaction=hammer", "reaction=wait"],
            },
        ],
    };
    const SHARED_INPUT: Option<SharedInput> = Some(flow::SHARED_TRAFFIC);
}
