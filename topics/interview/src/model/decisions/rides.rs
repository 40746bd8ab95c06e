//! The three decisions of the ride-hailing service: its API, its keys and a deep dive.
//!
//! Each approach is judged by running a small design. That is the `text` of the `rig`, with the
//! approach's `text` in place of `{}`, and the `values` of the interviewer's answer (a `Case`) in
//! place of `$1` and `$2`. In these texts, `; ` separates lines, and `readers` and `writers` are
//! clients that only read or only write. `effort=4` makes a request four times as costly, and
//! `keys=1` sends all requests to one row and so to one shard.

use super::*;

pub const CONTENT: ProblemContent = ProblemContent {
    decisions: [API, KEYS, DIVE],
    asides: ["Which colour are the cars on the map?", "Can riders choose the music?"],
};

const API: Decision = Decision {
    title: "What does PUT /position do?",
    given: "Each car keeps reporting where it is. The stored position may be 4 s old.",
    rig: Rig {
        words: "The database does 250 writes a second, and a store in memory 20,000.",
        text: "drivers: writers {} slots=2",
    },
    question: "How many drivers are online in one city?",
    note_label: "in one city",
    cases: [
        Case { answer: "About 500.", note: "500 cars", values: &["500", "125"] },
        Case { answer: "About 1,600.", note: "1,600 cars", values: &["1600", "400"] },
    ],
    approaches: [
        Approach {
            name: "Each second, to disk",
            words: "Each car reports every second, and the database stores it.",
            text: "rate=$1 -> app; app: service work=1ms -> db; db: database",
        },
        Approach {
            name: "Every 4 s, to memory",
            words: "A crash loses the positions until the next ones come.",
            text: "rate=$2 -> app; app: service work=1ms -> memory; memory: database \
                   write-work=0.1ms",
        },
        Approach {
            name: "Every 4 s, to disk",
            words: "Each car reports a quarter as often, and the database stores it.",
            text: "rate=$2 -> app; app: service work=1ms -> db; db: database",
        },
    ],
    moral: "The API sets the load: drivers divided by the interval. A value that is replaced in \
            seconds seldom needs a disk.",
};

const KEYS: Decision = Decision {
    title: "By which key are positions sharded?",
    given: "Each second brings 400 positions, and 450 searches for nearby cars.",
    rig: FOUR_SHARDS,
    question: "Is one city much larger than the others?",
    note_label: "in one city",
    cases: [
        Case {
            answer: "No. The largest has 10% of the cars.",
            note: "10% of cars",
            values: &["40", "360"],
        },
        Case {
            answer: "Yes. The capital has 90% of the cars.",
            note: "90% of cars",
            values: &["360", "40"],
        },
    ],
    approaches: [
        Approach {
            name: "By map cell",
            words: "Cells are 1 km wide. Every other search needs a second shard.",
            text: "capital: writers rate=$1 -> app; towns: writers rate=$2 -> app; searches: \
                   readers rate=450 effort=1.5 -> app",
        },
        Approach {
            name: "By driver",
            words: "A search queries every shard.",
            text: "capital: writers rate=$1 -> app; towns: writers rate=$2 -> app; searches: \
                   readers rate=450 effort=4 -> app",
        },
        Approach {
            name: "By city",
            words: "A search asks one shard.",
            text: "capital: writers rate=$1 keys=1 -> app; towns: writers rate=$2 -> app; \
                   searches: readers rate=450 -> app",
        },
    ],
    moral: "A search names a place, so shard by place. Make the places small enough that none \
            outgrows a shard.",
};

const DIVE: Decision = Decision {
    title: "How does a driver get only one rider?",
    given: "40 riders a second are matched with 100 free drivers. No two riders may get the same \
            car.",
    rig: Rig {
        words: "The database can have 8 transactions open.",
        text: "riders: writers rate=40 keys=100 timeout=5s -> app; app: service timeout=5s {}; \
               goal clashes <= 0",
    },
    question: "Must a driver accept a ride?",
    note_label: "to accept",
    cases: [
        Case { answer: "No. The phone confirms within 50 ms.", note: "50 ms", values: &["50ms"] },
        Case { answer: "Yes, which takes 3 s.", note: "3 s", values: &["3s"] },
    ],
    approaches: [
        Approach {
            name: "Ask, then write",
            words: "Read a free driver, wait for the phone, and write the match. No transaction \
                    stays open.",
            text: "-> db; db: database slots=256 hold=$1",
        },
        Approach {
            name: "Lock, then ask",
            words: "The driver’s row stays locked until the phone answers.",
            text: "-> db; db: database hold=$1 guard=lock",
        },
        Approach {
            name: "Claim, then ask",
            words: "Write “offered” if the row is unchanged, or else try again. Then ask the \
                    phone.",
            text: "retries=2 backoff=fixed -> db; db: database hold=5ms guard=version",
        },
    ],
    moral: "Claim the driver in one short write, and wait for people outside the transaction. The \
            claim needs a time limit.",
};
