//! CRDTs and editing together: replicas that accept edits apart, and become the same again.

mod actions;
mod listing;
pub mod model;
mod network;
mod picture;
mod readouts;
pub mod replica;
mod settings;
mod story;
mod subjects;
pub mod words;
mod workload;
mod world;

use explainer::{Explainer, Meta, Related, Source};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "crdt",
        title: "CRDTs and editing together",
        question: "How do replicas that changed apart converge, without a leader?",
        claim: "If order and repetition make no difference to a merge, replicas with the same \
                edits agree, though not always on what their users meant.",
        pace: SECOND,
        first: "do=0:offline(3);200ms:edit(1,4,0,big%20);600ms:edit(2,7,0,s);1.2s:edit(3,0,3,my);5s:online(3)&t=1.3&play=1",
        opening: "start=cat&do=0:offline(3);200ms:edit(2,3,0,s);400ms:edit(3,0,1,);1s:edit(1,2,0,r);4s:online(3)&t=3.1",
        sources: &[
            Source {
                what: "Shapiro, Preguiça, Baquero and Zawirski: A comprehensive study of CRDTs \
                       (2011)",
                url: "https://haslab.uminho.pt/sites/default/files/cbm/files/techreport.pdf",
            },
            Source {
                what: "Yjs: internals",
                url: "https://github.com/yjs/yjs/blob/main/INTERNALS.md",
            },
            Source {
                what: "ot-text-unicode",
                url: "https://www.npmjs.com/package/ot-text-unicode",
            },
            Source {
                what: "Operational transformation, with Jupiter and the properties TP1 and TP2",
                url: "https://en.wikipedia.org/wiki/Operational_transformation",
            },
            Source {
                what: "Automerge: conflicts",
                url: "https://automerge.org/docs/documents/conflicts",
            },
            Source {
                what: "Redis: sets in Active-Active databases",
                url: "https://docs.redis.com/latest/rs/databases/active-active/develop/data-types/sets/",
            },
            Source {
                what: "Balegas and others: a bounded counter for numeric invariants (2015)",
                url: "https://arxiv.org/abs/1503.09052",
            },
        ],
        simplified: &[
            "Every edit is sent straight to all other replicas, or to the server. Messages wait, \
             but are never lost.",
            "Counters, registers and sets send their whole state. Real systems often send only \
             what has changed.",
            "The OR-set keeps a tombstone for each removed tag. Riak’s keeps a version vector \
             instead, and no tombstones.",
            "Moving text is a delete and an insert. Some list CRDTs have a move of their own.",
            "The text is one line without formatting. A run takes 2,000 characters, deleted ones \
             included.",
            "Each character is stored by itself. Yjs joins a run of characters into one item, and \
             drops deleted content.",
            "OT follows Jupiter: a client sends each edit at once, and does not wait for an \
             acknowledgement.",
            "OT without a server is the naive kind, which transforms between each pair of \
             replicas. Correct kinds exist.",
            "The shares of a counter are fixed. A real bounded counter lets replicas hand them \
             over.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Which edit came first: clocks and order", "#/clocks"),
        ("Accept or refuse during a partition: CAP", "#/cap"),
        ("Concurrent writes in a quorum store", "#/quorum?lesson=concurrent.1"),
        ("Spreading state to many replicas: gossip", "#/gossip?lesson=rumour.1"),
        ("File sync keeps both versions", "#/file-sync?lesson=conflict.1"),
    ];
}
