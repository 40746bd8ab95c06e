//! The atomic commit explainer, built on the shared cluster simulation in `cluster`.

mod actions;
mod captions;
mod choices;
mod faults;
mod import;
mod listing;
pub mod model;
mod picture;
mod readouts;
pub mod record;
mod server;
pub mod settings;
mod subjects;
mod tracing;

use explainer::{Diagram, Explainer, Meta, Related, Source, Strokes};
use settings::Settings;
use sim::MS;

explainer::register!(World, listing::LISTING, faults: Some(faults::plan));

pub type World = cluster::World<Rules>;
type Context<'a> = cluster::Context<'a, Rules>;

#[derive(Clone, Hash)]
pub struct Rules;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "two-phase-commit",
        title: "Atomic commit",
        question: "How do several databases commit together, or not at all?",
        claim: "In two-phase commit (2PC), a participant that votes yes gives up its right to \
                decide. It keeps its locks until it learns the outcome, so the outcome has to be \
                stored where it can be reached.",
        pace: 50 * MS,
        first: "rate=40&delay=80&spread=constant&t=130ms&play=1",
        opening: "crash=told-one&spread=constant&t=380ms",
        sources: &[
            Source {
                what: "Mohan, Lindsay and Obermarck, Transaction Management in the R* Distributed \
                       Database Management System (1986): logging, recovery and Presumed Abort",
                url: "https://doi.org/10.1145/7239.7266",
            },
            Source {
                what: "PostgreSQL 15 manual: PREPARE TRANSACTION",
                url: "https://www.postgresql.org/docs/15/sql-prepare-transaction.html",
            },
            Source {
                what: "Gray and Lamport, Consensus on Transaction Commit: Paxos commit, and the \
                       specification TwoPhase",
                url: "https://arxiv.org/abs/cs/0408036",
            },
            Source {
                what: "Skeen, Nonblocking Commit Protocols (1981): three-phase commit",
                url: "https://doi.org/10.1145/582318.582339",
            },
            Source {
                what: "Peng and Dabek, Large-scale Incremental Processing Using Distributed \
                       Transactions and Notifications: Percolator",
                url: "https://storage.googleapis.com/pub-tools-public-publication-data/pdf/36726.pdf",
            },
        ],
        simplified: &[
            "One transaction runs at a time, and changes one row in each database. The \
             transactions behind it arrive at a steady rate, never give up, and take no time once \
             the lock is free.",
            "The coordinator repeats its decision until all have acknowledged it, and those \
             acknowledgements count as messages. It does not force an abort to its log. The \
             protocol Presumed Abort goes further, and needs no acknowledgements of an abort.",
            "A database confirms a repeated decision. PostgreSQL answers that the prepared \
             transaction does not exist. It also never asks for an outcome: its transaction \
             manager has to come back to it.",
            "Three-phase commit is Skeen’s version of 1981, without quorums. The new coordinator \
             asks all databases for their states, and waits a whole timeout for each round of \
             answers. If all databases restart while in doubt, they stay blocked here.",
            "In Paxos commit, the coordinators are the acceptors. Each stores all yes votes in \
             one write, so one ballot serves all votes. The leader aborts on a no, without a \
             ballot. Votes go to all coordinators, and confirmations count, so there are more \
             messages than in the paper.",
            "Percolator has only its commit and recovery: timestamps are fixed, rows are not \
             replicated, and there are no snapshot reads or write conflicts. A rollback leaves a \
             record, as in TiKV.",
            "A reader in Percolator asks the primary only after a lock has expired. In TiKV it \
             asks at once, so a committed transaction holds it up only briefly. TiKV also lets a \
             running client extend a lock’s time.",
            "Each database is one server. Two-phase commit between replicated shards, as in \
             Spanner, is only sketched.",
            "Three-phase commit, Paxos commit and Percolator were not compared with a running \
             system.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Isolation: what locks keep apart", "#/isolation"),
        ("Sagas: without a common transaction", "#/sagas"),
        ("Paxos: how one value is chosen", "#/paxos?lesson=choose.1"),
        ("Raft: a log that survives a crash", "#/raft?lesson=commit.1"),
    ];
    const DIAGRAM: Option<&'static dyn Diagram<Self>> = Some(&cluster::Sequence);
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&cluster::Cutting(picture::places));
}
