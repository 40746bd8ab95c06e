//! The explainer of replication and failover: a leader copies its log of writes to followers, and
//! one of them takes over when it dies. The run shows what each commit mode costs and can lose.
//!
//! The crate `cluster` supplies the simulated network, its faults and the event loop, and `model`
//! has the rules of the log. This crate adds:
//!
//! - `server`, `failover` and `clients`: the simulated machines.
//! - `record` and `history`: measurements, the event log and the invariant checks.
//! - `import`: reads the status of a user's own PostgreSQL cluster.
//! - `faults`: the plan for the automatic search for failures.
//! - `picture`, `readouts`, `subjects`, `actions` and `settings`: what the user sees and does.

mod actions;
mod clients;
mod failover;
mod faults;
mod history;
mod import;
mod listing;
mod picture;
mod readouts;
mod record;
mod server;
mod settings;
mod subjects;

pub use replicated_log as model;

use explainer::{Correction, Diagram, Explainer, Meta, Related, Source, Strokes};
use settings::Settings;
use sim::MS;

explainer::register!(World, listing::LISTING, faults: Some(faults::plan));

type World = cluster::World<Rules>;
type Context<'a> = cluster::Context<'a, Rules>;

/// The type on which this topic implements the traits of `cluster`.
#[derive(Clone, Hash)]
pub struct Rules;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "replication",
        title: "Replication and failover",
        question: "What does a replica protect, and what is lost when the leader dies?",
        claim: "A failover keeps only what has reached the new leader. Synchronous replication \
                adds latency; asynchronous replication can lose the last writes.",
        pace: 40 * MS,
        first: "commit=on&rate=15&disk=20&delay=30&spread=constant&t=710ms&play=1",
        opening: "commit=on&rate=30&disk=33&replay=20&delay=30&spread=constant&\
                  do=400ms:slow(3,3)&t=710ms",
        sources: &[
            Source {
                what: "PostgreSQL 15 manual, 20.5.1, synchronous_commit: what each value waits for",
                url: "https://www.postgresql.org/docs/15/runtime-config-wal.html#GUC-SYNCHRONOUS-COMMIT",
            },
            Source {
                what: "PostgreSQL 15 manual, 27.2.8.4: commits that never complete, and commits \
                       after a restart",
                url: "https://www.postgresql.org/docs/15/warm-standby.html#SYNCHRONOUS-REPLICATION-HA",
            },
            Source {
                what: "PostgreSQL 15 manual, 27.3: what a failover needs besides PostgreSQL",
                url: "https://www.postgresql.org/docs/15/warm-standby-failover.html",
            },
            Source {
                what: "MySQL 8.4 manual, 19.4.10.2: the wait points, the timeout and the number \
                       of replicas",
                url: "https://dev.mysql.com/doc/refman/8.4/en/replication-semisync-interface.html",
            },
            Source {
                what: "MySQL 8.4 manual, sync_relay_log: when a replica syncs what it has received",
                url: "https://dev.mysql.com/doc/refman/8.4/en/replication-options-replica.html#sysvar_sync_relay_log",
            },
        ],
        simplified: &[
            "PostgreSQL was recorded with crashes of its processes, up to the first promotion. \
             Power failures, cut networks and MySQL’s modes follow the manuals.",
            "There is one key, but writes take no lock on it. A crash is a power failure: it \
             loses what was not flushed.",
            "Any followers may confirm, as with ANY in synchronous_standby_names. With FIRST or a \
             plain list, PostgreSQL waits for particular ones.",
            "A new level also applies to the writes that already wait. In PostgreSQL, each commit \
             keeps the level with which it began to wait.",
            "Failover, fencing and the old leader’s return are automatic here. PostgreSQL does \
             none of them: other software must promote a follower, stop the old leader, and \
             rewind it with pg_rewind or copy it anew.",
            "In MySQL’s modes, a follower flushes each write soon after confirming it. By \
             default, MySQL syncs its relay log only after 10,000 events.",
            "Timeouts are short here, and a crash closes connections at once. Real timeouts are \
             seconds, and a real follower must finish its replay before it leads.",
            "Failover managers listen for heartbeats. Redis Sentinel asks by PING, and does not \
             fence followers before it promotes one.",
            "The leader keeps its whole log. A real one deletes old parts, so a follower that is \
             too far behind must be copied anew.",
            "Clients find a new leader at once. In a partition, client 1 is with the first node \
             and client 2 with the last.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[
            Correction {
                what: "a MySQL follower confirms a write before it is on its disk",
                touches: &["commit=after-sync", "commit=after-commit"],
            },
            Correction {
                what: "PostgreSQL’s modes no longer count the confirmation of a follower that has \
                       crashed",
                touches: &["confirm=2", "confirm=3", "confirm=4"],
            },
            Correction {
                what: "a follower that restarts applies what it has stored, even before it hears \
                       from a leader",
                touches: &["restart"],
            },
        ],
    };
    const RELATED: &'static [Related] = &[
        ("CAP: refuse, or risk being wrong", "#/cap"),
        ("CRDTs: merging what two leaders wrote", "#/crdt"),
        ("Outages that really happened", "#/outages"),
        ("Parity in place of copies", "#/object-storage?lesson=parity"),
    ];
    const DIAGRAM: Option<&'static dyn Diagram<Self>> = Some(&cluster::Sequence);
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&cluster::Cutting(picture::places));
}

#[cfg(test)]
#[path = "../tests/main.rs"]
mod suite;
