//! The explainer of sagas, the transactional outbox and event sourcing.
//!
//! [`model`] has the three mechanisms. `shop` runs the chosen one on the `steps` crate, which plays
//! a simulation as a series of captioned steps. `captions` words them, and `picture` draws them.

mod actions;
mod captions;
mod faults;
mod listing;
pub mod model;
mod picture;
mod readouts;
mod settings;
mod shop;
mod subjects;
mod words;

use explainer::{Explainer, Meta, Related, Source};
use settings::Settings;
use shop::Shop;
use sim::SECOND;

explainer::register!(World, listing::LISTING, faults: Some(faults::plan));

pub type World = steps::World<Shop>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "sagas",
        title: "Sagas, outbox and event logs",
        question: "How does an order over several services end well without a common transaction?",
        claim: "Each service commits alone. The order still ends well if every step is recorded, \
                is idempotent, and can be compensated or comes last.",
        pace: SECOND,
        first: "orders=3&flaw=address&t=5&play=1",
        opening: "orders=3&flaw=address&t=9",
        sources: &[
            Source {
                what: "The saga pattern",
                url: "https://microservices.io/patterns/data/saga.html",
            },
            Source {
                what: "Debezium: the outbox event router",
                url: "https://github.com/debezium/debezium/blob/main/documentation/modules/ROOT/pages/transformations/outbox-event-router.adoc",
            },
            Source {
                what: "PostgreSQL: logical decoding",
                url: "https://www.postgresql.org/docs/15/logicaldecoding-explanation.html",
            },
            Source {
                what: "EventStore: the expected version",
                url: "https://hexdocs.pm/eventstore/0.16.0/usage.html",
            },
            Source { what: "CQRS", url: "https://microservices.io/patterns/data/cqrs.html" },
        ],
        simplified: &[
            "Only the rows that a relay finds are compared with a real system, PostgreSQL. Sagas, \
             dual writes, the relay’s crashes and event sourcing are theory: no workflow engine, \
             broker or event store was run. For small cases, every placement of a few faults is \
             tried against the checks.",
            "Time passes in beats of one second, in which each message makes one hop. Faults fall \
             between beats, and the run pauses while your action is shown.",
            "A crashed part restarts after five beats, and keeps its disk. The broker never fails. \
             Timeouts have no backoff, and idempotency keys never expire.",
            "A service of a saga commits its change, the key and its outgoing message together, as \
             an outbox would. A message in a choreography has one listener.",
            "The steps of a saga run one after the other, and take no semantic locks. Shipping can \
             never be undone.",
            "One relay publishes one event at a time. Outbox rows are never deleted, and no disk \
             fills up.",
            "The event log holds one account, and has no snapshots. Commands overlap only in “Two \
             withdrawals at once”, and one that fails for its expected version is not tried again. \
             The read model stores its balance and its position in one transaction. A new query \
             replaces one that waits.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Atomic commit: one transaction over several databases", "#/two-phase-commit"),
        ("Isolation: what a transaction may see", "#/isolation"),
        ("Queues: why a message comes twice", "#/queues?lesson=delivery.1"),
        ("Kafka: a log with many readers", "#/kafka"),
        ("Services: why a shop has several databases", "#/services"),
    ];
}
