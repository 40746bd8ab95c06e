//! The explainer of CAP, PACELC and consistency guarantees, built on the cluster kit.

mod actions;
mod clients;
mod listing;
pub mod model;
mod picture;
pub mod readouts;
mod record;
pub mod replicas;
pub mod settings;
mod subjects;
pub mod verdicts;

use explainer::{Diagram, Explainer, Meta, Related, Source, Strokes};
use settings::Settings;
use sim::MS;

explainer::register!(World, listing::LISTING);

pub type World = cluster::World<Rules>;
type Context<'a> = cluster::Context<'a, Rules>;

#[derive(Clone, Hash)]
pub struct Rules;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "cap",
        title: "CAP and consistency",
        question: "When the network splits, do you refuse or risk being wrong, and what does \
                   consistency cost when it does not?",
        claim: "In a network partition, a replica must give up either availability or consistency. \
                Without a partition, consistency costs latency.",
        pace: 80 * MS,
        first: "traffic=on&spread=constant&t=1200ms&play=1",
        opening: "traffic=on&spread=constant&do=700ms:cut(3)&t=1400ms",
        sources: &[
            Source {
                what: "Gilbert and Lynch, Brewer’s Conjecture, 2002: the definitions and the proof",
                url: "https://doi.org/10.1145/564585.564601",
            },
            Source {
                what: "Brewer, CAP Twelve Years Later, 2012: why “two of three” misleads",
                url: "https://www.infoq.com/articles/cap-twelve-years-later-how-the-rules-have-changed/",
            },
            Source {
                what: "Abadi, Consistency Tradeoffs in Modern Distributed Database System Design, \
                       2012: PACELC",
                url: "https://www.cs.umd.edu/~abadi/papers/abadi-pacelc.pdf",
            },
            Source {
                what: "van Renesse and Schneider, Chain Replication, 2004",
                url: "https://www.cs.cornell.edu/home/rvr/papers/OSDI04.pdf",
            },
            Source {
                what: "Attiya, Bar-Noy and Dolev, Sharing Memory Robustly, 1995: a register on a \
                       majority",
                url: "https://doi.org/10.1145/200836.200869",
            },
            Source {
                what: "Bouajjani and others, On Verifying Causal Consistency, 2017: the definition \
                       that is checked",
                url: "https://arxiv.org/abs/1611.00580",
            },
            Source {
                what: "etcd’s API guarantees: linearizable and serializable reads",
                url: "https://etcd.io/docs/v3.5/learning/api_guarantees/",
            },
            Source {
                what: "napkin-math: round trips between cloud regions",
                url: "https://github.com/sirupsen/napkin-math",
            },
        ],
        simplified: &[
            "Only the majority design was compared with a real system. The other designs and all \
             latencies rest on the published algorithms.",
            "The majority has no leader, so a write takes two round trips. So does a read that \
             must write its value back before it answers; a quorum without that step is not \
             linearizable. etcd uses Raft: its leader needs one, and a partition may start an \
             election. The comparison waits until that election is over.",
            "The leader and the chain never change. Real chain replication has a master that \
             removes failed servers, and it assumes that failures can be detected.",
            "Only the way between regions takes time. The round trip from San Francisco to \
             Frankfurt is the sum of the other two. Slowing a replica multiplies the message \
             delay, but not the distance.",
            "A check judges this run, not the design. The two session guarantees use the replicas’ \
             order of versions, and count as broken only in a history that is not causal.",
            "The search for an order of the requests has a limit. A guarantee that it leaves \
             undecided has a question mark in the picture, and is not listed among the checks.",
            "The theorem lets an answer take any finite time. Here, a request counts as unanswered \
             after the client’s timeout.",
            "The only conditional write is a claim, which expects the value 0. The majority runs \
             no consensus, so two claims can both succeed there; in etcd they cannot. The \
             guarantees below linearizable treat a successful claim as a plain write, except that \
             two on one key break the sequential order.",
            "A read with a bound on staleness needs the single leader, and clocks that agree. A \
             follower dates its copy by the last write that it has applied. Real leaders also send \
             their time while nobody writes.",
            "Each replica resends only what it has sent itself. A replica with a wiped disk is not \
             filled again.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Quorums: check a history of your own", "#/quorum?lesson=linearizable.7"),
        ("Replication: when the leader is replaced", "#/replication?lesson=split-brain.1"),
        ("Raft: a majority with a leader", "#/raft?lesson=partition.1"),
        ("CRDTs: merge writes instead of losing one", "#/crdt"),
        ("Clocks: which write was the last?", "#/clocks"),
        ("Latency: why distance takes time", "#/latency?lesson=light.1"),
    ];
    const DIAGRAM: Option<&'static dyn Diagram<Self>> = Some(&cluster::Sequence);
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&cluster::Cutting(picture::places));
}
