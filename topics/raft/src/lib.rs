//! An interactive explainer of the Raft consensus algorithm, simulated message by message.
//!
//! Start with [`model`], which has the algorithm and explains it. The `cluster` crate supplies the
//! network, the clocks and the faults, and the other modules connect the two:
//!
//! - `server` runs the model's timers and sends its messages. `regions` delays some of them.
//! - `clients` write and read values, and `lock` builds a lock service on the log.
//! - `record` observes the whole cluster and checks Raft's guarantees. `recent` keeps the part of
//!   the past that [`picture`] draws.
//! - `tracing` reports a server's variables to the chapter “The algorithm”.
//! - `faults` plans a search for runs that break a guarantee.
//! - [`import`] judges the status of a real etcd cluster, which the user pastes.

mod actions;
mod clients;
mod faults;
pub mod import;
mod listing;
mod lock;
pub mod model;
pub mod picture;
mod readouts;
mod recent;
mod record;
mod regions;
mod server;
mod settings;
mod subjects;
mod tracing;

use explainer::{Correction, Diagram, Explainer, Meta, Related, Source, Strokes};
use settings::Settings;
use sim::MS;

explainer::register!(World, listing::LISTING, faults: Some(faults::plan));

type World = cluster::World<Rules>;
type Context<'a> = cluster::Context<'a, Rules>;

/// The type that implements the traits of the `cluster` crate for Raft. All state is in `World`.
#[derive(Clone, Debug, Hash)]
pub struct Rules;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "raft",
        title: "Consensus with Raft",
        question: "How do servers agree on one order of events, although some of them crash?",
        claim: "The servers elect a leader, and the leader decides the order. A log entry is \
                committed once a majority has stored it, so no later leader can lose it.",
        pace: 40 * MS,
        first: "servers=5&do=230ms:write;245ms:write;285ms:hand-over(3);345ms:write;450ms:write;\
                600ms:write;750ms:write;900ms:write&t=440ms&play=1",
        opening: "servers=5&do=200ms:write;270ms:hand-over(3);330ms:write;400ms:hand-over(1);\
                  460ms:cut(45);470ms:write;600ms:write;650ms:write&t=630ms",
        sources: &[
            Source {
                what: "Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm, \
                       USENIX ATC 2014",
                url: "https://raft.github.io/raft.pdf",
            },
            Source {
                what: "Ongaro, Consensus: Bridging Theory and Practice, dissertation, Stanford \
                       2014 (pre-vote: 9.6)",
                url: "https://github.com/ongardie/dissertation",
            },
            Source { what: "etcd’s Raft library", url: "https://github.com/etcd-io/raft" },
        ],
        simplified: &[
            "A client’s request reaches any server at once, even across a partition. The answer \
             to a write takes as long as a message.",
            "Servers store entries and snapshots without delay, and a snapshot travels as fast as \
             any message.",
            "A new server votes from the start. In etcd, it can first catch up as a learner, \
             without a vote.",
            "As in the paper, a leader repeats a follower’s unconfirmed entries with each new \
             entry and each heartbeat. etcd sends an entry once, and again only when it finds \
             that the follower lacks it.",
            "Pre-vote and check quorum are off unless you choose them. etcd always checks the \
             quorum, and uses pre-vote by default since version 3.5.",
            "All regions are equally far from each other, and clients are near every server.",
            "The lock’s lease is always 200 ms, and a holder never releases the lock by itself. \
             Redlock is drawn with the timing of this lock, and is not simulated.",
            "Members change one at a time. There is no joint consensus.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[
            Correction {
                what: "a leader repeats all unconfirmed entries with each new entry and each \
                       heartbeat",
                touches: &[],
            },
            Correction {
                what: "messages between regions take longer",
                touches: &["regions=2", "regions=3"],
            },
            Correction {
                what: "a run no longer ends before a long election timeout expires",
                touches: &["timeout"],
            },
        ],
    };
    const RELATED: &'static [Related] = &[
        ("Paxos: how one value is chosen", "#/paxos?lesson=choose.1"),
        ("A lock in Redis", "#/redis?lesson=lock"),
    ];
    const DIAGRAM: Option<&'static dyn Diagram<Self>> = Some(&cluster::Sequence);
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&cluster::Cutting(picture::places));
}
