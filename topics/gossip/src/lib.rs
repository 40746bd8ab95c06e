//! The explainer of gossip and failure detection: how the nodes of a cluster find out that one of
//! them has failed, and how news spreads without a central server.
//!
//! The crate `cluster` supplies the simulated network, its faults and the event loop. This crate
//! adds:
//!
//! - `model`: the membership algorithms, SWIM and heartbeat counters.
//! - `member`: a simulated node, which connects an algorithm to timers and messages.
//! - `record`: measurements, the event log and the invariant checks.
//! - `trace`: the history that only the picture needs.
//! - `picture`, `readouts`, `subjects`, `actions` and `settings`: what the user sees and does.

mod actions;
mod listing;
pub mod member;
pub mod model;
mod picture;
mod readouts;
mod record;
pub mod settings;
mod subjects;
mod trace;

use explainer::{Correction, Diagram, Explainer, Meta, Source, Strokes, Studies};
use settings::Settings;
use sim::MS;

explainer::register!(World, listing::LISTING);

pub type World = cluster::World<Rules>;
type Context<'a> = cluster::Context<'a, Rules>;

/// The type on which this topic implements the traits of `cluster`.
#[derive(Clone, Hash)]
pub struct Rules;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "gossip",
        title: "Gossip and failure detection",
        question: "How does a cluster of a thousand notice that one machine is gone, without \
                   asking a central server?",
        claim: "Each node checks one other node per second and passes on what it hears. News \
                reaches all nodes in about log n rounds, but a slow node looks just like a dead \
                one.",
        pace: 500 * MS,
        first: "nodes=7&seed=2&do=0s:crash(4)&t=2.6&play=1",
        opening: "nodes=300&do=0s:crash(150)&t=6.6",
        sources: &[
            Source {
                what: "Das, Gupta & Motivala, SWIM: Scalable Weakly-consistent Infection-style \
                       Process Group Membership Protocol, 2002",
                url: "https://www.cs.cornell.edu/projects/Quicksilver/public_pdfs/SWIM.pdf",
            },
            Source {
                what: "The crate foca 2.0.0, with whose recorded distributions this SWIM agrees",
                url: "https://docs.rs/foca/2.0.0",
            },
            Source {
                what: "Apache Cassandra’s FailureDetector, for the formula and the threshold of \
                       phi",
                url: "https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/gms/FailureDetector.java",
            },
            Source {
                what: "Akka’s PhiAccrualFailureDetector, which assumes a normal distribution",
                url: "https://doc.akka.io/api/akka/current/akka/remote/PhiAccrualFailureDetector.html",
            },
        ],
        simplified: &[
            "Messages take 80 ms, so that you can see them. In a data centre they take less than \
             one.",
            "As in foca, only a node whose own probe has failed times a suspicion. In the SWIM \
             paper and in HashiCorp’s memberlist, every node that hears of it does.",
            "Heartbeat counters are only pushed, and time out after a fixed time. Cassandra also \
             pulls, and uses a phi accrual detector.",
            "Phi is computed with Cassandra’s formula from the last 32 heartbeats, not 1,000. It \
             is only shown, and decides nothing.",
            "SWIM’s retransmissions and suspicion timeout do not grow with the cluster here, and \
             nodes do not regularly compare their whole lists (anti-entropy). So a rumour can \
             miss a node for good.",
            "Only SWIM was compared with a real system, in clusters of up to 30 nodes.",
            "The central monitor is one node. A coordination service is a few nodes that run \
             consensus.",
            "A key belongs to one node. If that one is not listed, the next listed node stands in \
             for it.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[
            Correction {
                what: "a suspicion time of 1 s ends just before the next ping, which then carries \
                       the verdict",
                touches: &["suspicion=1"],
            },
            Correction {
                what: "a node that refutes a suspicion tells as many others as it would ask for \
                       an indirect probe",
                touches: &["indirect=1", "indirect=2", "indirect=4", "indirect=5"],
            },
            Correction {
                what: "a new SWIM node sends its first ping one second after it has joined",
                touches: &["join"],
            },
        ],
    };
    const STUDIES: Option<&'static dyn Studies<Self>> = Some(&readouts::Sweeps);
    const DIAGRAM: Option<&'static dyn Diagram<Self>> = Some(&cluster::Sequence);
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&cluster::Cutting(picture::places));
}
