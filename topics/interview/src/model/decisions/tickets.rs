//! The three decisions of the ticket shop: its API, its keys and a deep dive.
//!
//! Each approach is judged by running a small design. That is the `text` of the `rig`, with the
//! approach's `text` in place of `{}`, and the `values` of the interviewer's answer (a `Case`) in
//! place of `$1` and `$2`. In these texts, `; ` separates lines, and `readers` and `writers` are
//! clients that only read or only write. `effort=4` makes a request four times as costly, and
//! `keys=1` sends all requests to one row and so to one shard.

use super::*;

pub const CONTENT: ProblemContent = ProblemContent {
    decisions: [API, KEYS, DIVE],
    asides: ["What does a printed ticket look like?", "Which kinds of music do we sell?"],
};

const API: Decision = Decision {
    title: "Which calls buy a ticket?",
    given: "50 people buy a second. No seat may be sold twice.",
    rig: Rig {
        words: "The database can have 8 transactions open.",
        text: "buyers: writers rate=50 keys=500 timeout=5s -> app; app: service timeout=5s -> db; \
               {}; goal clashes <= 0",
    },
    question: "How long does a payment take?",
    note_label: "to pay",
    cases: [
        Case { answer: "50 ms: buyers have credit with us.", note: "50 ms", values: &["50ms"] },
        Case {
            answer: "2 s: the buyer’s bank may run an extra check.",
            note: "2 s",
            values: &["2s"],
        },
    ],
    approaches: [
        Approach {
            name: "POST /orders, locked",
            words: "One transaction locks the seat, waits for the payment, and marks it sold.",
            text: "db: database hold=$1 guard=lock",
        },
        Approach {
            name: "POST /holds, then /orders",
            words: "Two transactions of 5 ms: one reserves, and one confirms after the payment.",
            text: "db: database hold=5ms guard=lock; confirms: writers rate=50 keys=500 -> app",
        },
        Approach {
            name: "POST /orders, unlocked",
            words: "One transaction checks the seat, waits for the payment, and marks it sold.",
            text: "db: database hold=$1",
        },
    ],
    moral: "Do not keep a transaction open during a slow call. Store a reservation instead, and \
            let it expire if nobody pays.",
};

const KEYS: Decision = Decision {
    title: "What gets a row in the database?",
    given: "A stadium has 50,000 seats in 10 stands.",
    rig: Rig {
        words: "A purchase locks its row for 20 ms.",
        text: "buyers: writers rate=$1 keys={} -> app; app: service -> db; db: database slots=64 \
               hold=20ms guard=lock",
    },
    question: "How fast does the biggest concert sell?",
    note_label: "for one concert",
    cases: [
        Case {
            answer: "100 tickets a second. That is rare, so leave it out of the peak.",
            note: "100/s",
            values: &["100"],
        },
        Case {
            answer: "800 tickets a second. That is rare, so leave it out of the peak.",
            note: "800/s",
            values: &["800"],
        },
    ],
    approaches: [
        Approach { name: "A concert", words: "One row counts all free seats.", text: "1" },
        Approach {
            name: "A stand",
            words: "Each stand has a row that counts its free seats.",
            text: "10",
        },
        Approach { name: "A seat", words: "Each seat has a row.", text: "50000" },
    ],
    moral: "A row that is locked for 20 ms takes 50 writes a second, on any hardware. Finer keys \
            let more buyers work at once.",
};

const DIVE: Decision = Decision {
    title: "What prevents double booking?",
    given: "100 people buy a second. No seat may be sold twice.",
    rig: Rig {
        words: "Each block of seats has a row in the database. A purchase reads its next free \
                seat, and marks it sold 20 ms later.",
        text: "buyers: writers rate=100 keys=$1 -> app; app: service retries=1 backoff=fixed -> \
               db; db: database slots=32 hold=20ms guard={}; goal clashes <= 0",
    },
    question: "Do all buyers want the same seats?",
    note_label: "are wanted",
    cases: [
        Case { answer: "No, they spread over 100 blocks.", note: "100 blocks", values: &["100"] },
        Case { answer: "Yes, the 4 blocks at the stage.", note: "4 blocks", values: &["4"] },
    ],
    approaches: [
        Approach {
            name: "Check, then write",
            words: "The server makes sure that the seat is free before it writes.",
            text: "none",
        },
        Approach {
            name: "Pessimistic locking",
            words: "Other buyers of that block wait until the write is done.",
            text: "lock",
        },
        Approach {
            name: "Optimistic locking",
            words: "The write fails if the row has changed, and is retried once.",
            text: "version",
        },
    ],
    moral: "A check alone is out of date by the time of the write. Optimistic locking suits rare \
            conflicts, and pessimistic locking frequent ones.",
};
