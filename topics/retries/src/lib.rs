//! The explainer of retries, timeouts and circuit breakers: how retries can keep a system
//! overloaded after a fault is over, and which defences prevent that.
//!
//! A *request* is what a client wants done, and an *attempt* is one sending of it. The crate `flow`
//! supplies the requests, the servers' queues and the event loop, and `model` has the backoff
//! formulas and the circuit breakers. Variants of the system can run on the same requests, each in
//! its own *lane*. This crate adds:
//!
//! - `calls`: the simulation of one lane.
//! - `recovery`: judges whether the system recovers after a fault.
//! - `records`: the history that only the picture needs.
//! - `picture`, `readouts`, `subjects`, `actions` and `settings`: what the user sees and does.

mod actions;
mod calls;
mod listing;
mod picture;
mod readouts;
mod records;
mod recovery;
mod settings;
mod subjects;

pub use traffic_control::retrying as model;

use calls::Calls;
use explainer::{Correction, Explainer, Meta, Related, SharedInput, Source};
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = flow::World<Calls>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "retries",
        title: "Retries and circuit breakers",
        question: "Why does a system stay down after its cause is gone?",
        claim: "Retries multiply the load just when a server is behind, and keep it busy with \
                responses that nobody waits for. It recovers only if something limits that work.",
        pace: SECOND,
        first: "rate=1&arrivals=steady&work=400&timeout=800&retries=4&service=constant&slots=1&\
                do=7s:stall(3000)&t=7.45&play=1",
        opening: "rate=1&arrivals=steady&work=400&timeout=800&retries=4&service=constant&slots=1&\
                  breaker=opossum&do=7s:stall(3000)&t=11.45",
        sources: &[
            Source {
                what: "AWS’ backoff simulator, whose formulas the waits follow",
                url: "https://github.com/aws-samples/aws-arch-backoff-simulator",
            },
            Source {
                what: "opossum 9.0.0, whose recorded traces this breaker repeats",
                url: "https://www.npmjs.com/package/opossum",
            },
            Source {
                what: "cockatiel 3.2.1, whose recorded traces this breaker repeats",
                url: "https://www.npmjs.com/package/cockatiel",
            },
            Source {
                what: "pybreaker 1.4.1, whose recorded traces this breaker repeats",
                url: "https://pypi.org/project/pybreaker/",
            },
        ],
        simplified: &[
            "The network takes no time, and each attempt of a request is the same amount of work.",
            "Refusing or skipping an attempt costs a server nothing. A server never notices that \
             a client has hung up.",
            "Every failure is retried. Real clients should not retry errors that will only \
             repeat, such as a wrong password.",
            "All clients share one breaker, and all layers one budget. A call that the breaker \
             refuses is not retried.",
            "pybreaker holds a lock during each call, so calls through it never overlap.",
            "Inner layers have no timeouts and no queues of their own. The copy that loses a \
             hedge is not cancelled.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[
            Correction {
                what: "opossum no longer needs five calls before it may open, because its \
                       volumeThreshold is 0 by default",
                touches: &["breaker=opossum", "beside=breakers"],
            },
            Correction {
                what: "a fault is not over while the servers are still stalled",
                touches: &["restart", "slow"],
            },
            Correction {
                what: "utilisation and requests in flight are exact averages, not samples",
                touches: &[],
            },
        ],
    };
    const RELATED: &'static [Related] = &[
        ("Everybody reconnects after a deploy", "#/push?lesson=deploy.1"),
        ("Outages that really happened", "#/outages"),
        ("APIs: what may safely be sent twice", "#/apis?lesson=twice.1"),
    ];
    const SHARED_INPUT: Option<SharedInput> = Some(flow::SHARED_TRAFFIC);
}
