//! An interactive explainer of Paxos: how one value is chosen, and how Multi-Paxos fills a log.
//!
//! Start with [`model`], which has the algorithm and explains it. `world` runs it in simulated
//! time, `actions` lets the user interfere, and `picture` draws it. This file has the title, the
//! sources and the opening runs, which are written as the queries of links.

mod actions;
mod listing;
pub mod model;
pub mod names;
mod picture;
mod readouts;
mod settings;
mod subjects;
mod world;

use explainer::{Explainer, Meta, Related, Source};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "paxos",
        title: "Paxos",
        question: "How can servers agree on one answer, although some crash and messages get lost?",
        claim: "Any two majorities share an acceptor, so a later ballot always hears of a chosen \
                value and proposes it again.",
        pace: SECOND,
        first: "do=0:propose(1);4.5s:propose(2)&t=5&play=1",
        // A and B choose P1's value. Then P2 gets promises from B and C, and hears of that value.
        opening: "network=hand&do=0:propose(1);1s:only(1,12);3s:only(1,12);\
                  5s:propose(2);6s:only(2,23);9s:only(2,23)&t=8.5",
        sources: &[
            Source {
                what: "Lamport: Paxos Made Simple",
                url: "https://lamport.azurewebsites.net/pubs/paxos-simple.pdf",
            },
            Source {
                what: "Lamport’s specification of Paxos in TLA+",
                url: "https://github.com/tlaplus/Examples/tree/master/specifications/PaxosHowToWinATuringAward",
            },
            Source {
                what: "Chandra, Griesemer and Redstone: Paxos Made Live",
                url: "https://research.google.com/archive/paxos_made_live.pdf",
            },
            Source {
                what: "Howard, Malkhi and Spiegelman: Flexible Paxos",
                url: "https://arxiv.org/abs/1608.06696",
            },
            Source {
                what: "Howard and Mortier: Paxos vs Raft",
                url: "https://arxiv.org/abs/2004.05074",
            },
        ],
        simplified: &[
            "Proposers and acceptors are separate servers, and only proposers learn what is \
             chosen. Real servers usually play all roles.",
            "A message takes about a second, and an accept half a second more. No message arrives \
             twice.",
            "The search tries ballots 1 to 3, and at most one lost disk.",
            "The log has eight slots. A new leader proposes all reported slots again, and nobody \
             detects that a leader has failed.",
            "A command that is proposed again can land in two slots. Real systems recognise it by \
             its number and apply it once.",
            "The set of acceptors never changes, so one that has lost its disk is not replaced.",
            "There are no leases, and a read is a command like any other. Of the many quorums that \
             Flexible Paxos allows, the model has one pair for each number of acceptors.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Raft: a log with a strong leader", "#/raft?lesson=commit.1"),
        ("Quorums: reads and writes that overlap", "#/quorum"),
        ("Atomic commit: all or nothing", "#/two-phase-commit"),
    ];
}
