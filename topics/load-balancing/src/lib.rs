//! The explainer of load balancing: balancers spread requests over servers, by the policies of
//! nginx and HAProxy, and the run shows what that does to queues, errors and sessions.
//!
//! The crate `flow` supplies the requests, the servers' queues and the event loop, and `model` has
//! the balancing algorithms. Two policies can run side by side on the same requests, each in its
//! own *lane*. This crate adds:
//!
//! - `pool`: the state of one lane. `routing` and `health` hold more of its methods.
//! - `policy`: one balancer, which connects a policy to its algorithm.
//! - `fleet` and `import`: the servers' configuration, which a user can paste.
//! - `trail`: the history that only the picture needs.
//! - `picture`, `readouts`, `subjects`, `actions` and `settings`: what the user sees and does.

mod actions;
pub mod fleet;
mod health;
pub mod import;
mod listing;
mod picture;
mod policy;
pub mod pool;
mod readouts;
mod routing;
pub mod settings;
mod subjects;
mod trail;

pub use traffic_control::balancing as model;

use explainer::{Correction, Explainer, Meta, Related, SharedInput, Source, Studies};
use pool::Pool;
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = flow::World<Pool>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "load-balancing",
        title: "Load balancing",
        question: "Which server should take the next request?",
        claim: "Equal numbers of requests are not equal load. A look at how busy the servers are \
                shortens the queues, even if it is only at two of them.",
        pace: SECOND,
        first: "policy=two&servers=6&rate=5&work=950&span=120&do=0s:slow(2,2)&t=34.82&play=1",
        opening: "policy=two&servers=6&rate=5&work=950&span=120&do=0s:slow(2,2)&t=34.82",
        sources: &[
            Source {
                what: "nginx 1.22.1, whose recorded choices this model repeats",
                url: "https://nginx.org/en/docs/http/ngx_http_upstream_module.html",
            },
            Source {
                what: "HAProxy 2.6.12, whose recorded choices this model repeats",
                url: "https://docs.haproxy.org/2.6/configuration.html#4.2-balance",
            },
        ],
        simplified: &[
            "The network and the balancer take no time. A request is drawn on its way to a server \
             just after it has arrived there.",
            "A failed request is not tried on another server. nginx does that by default if a \
             connection fails.",
            "A request with a sticky session or an open connection goes to its server even if \
             that has reached its limit.",
            "At layer 4, servers always do the TLS handshake, although some real balancers can \
             take it over. Least connections counts open requests at both layers; a real layer 4 \
             balancer counts connections, even idle ones.",
            "Least response time and least bandwidth follow no particular product.",
            "Every policy can be combined with every kind of health check and with slow start. \
             Real balancers allow less.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[
            Correction {
                what: "with HAProxy’s first, requests wait in the balancer when all servers are \
                       full",
                touches: &["policy=haproxy-first", "beside=haproxy-first"],
            },
            Correction {
                what: "the passive check counts only failed connections, as nginx does by default",
                touches: &["health=passive"],
            },
            Correction {
                what: "utilisation and requests in flight are exact averages, not samples",
                touches: &[],
            },
        ],
    };
    const RELATED: &'static [Related] = &[
        ("How a consistent hash works", "#/hash-ring"),
        ("Steering clients with DNS", "#/dns?lesson=routing.1"),
        ("How a balancer learns which servers there are", "#/services?lesson=discovery.1"),
    ];
    const STUDIES: Option<&'static dyn Studies<Self>> = Some(&readouts::Sweeps);
    const SHARED_INPUT: Option<SharedInput> = Some(flow::SHARED_TRAFFIC);
}
