//! The three decisions of the notification service: its API, its keys and a deep dive.
//!
//! Each approach is judged by running a small design. That is the `text` of the `rig`, with the
//! approach's `text` in place of `{}`, and the `values` of the interviewer's answer (a `Case`) in
//! place of `$1` and `$2`. In these texts, `; ` separates lines, and `readers` and `writers` are
//! clients that only read or only write. `effort=4` makes a request four times as costly, and
//! `keys=1` sends all requests to one row and so to one shard.

use super::*;

pub const CONTENT: ProblemContent = ProblemContent {
    decisions: [API, KEYS, DIVE],
    asides: ["Which sound does a notification make?", "Who writes the texts?"],
};

const API: Decision = Decision {
    title: "When does POST /notifications answer?",
    given: "50 arrive a second. Their senders retry for less than a second.",
    rig: Rig {
        words: "The provider is down for 3 s. If there is a queue, it restarts in that time.",
        text: "senders: writers rate=50 retries=3 backoff=exponential -> app; app: service -> {}; \
               provider: outside work=50ms; fault at 2s: crash provider for 3s; $1",
    },
    question: "What do the notifications say?",
    note_label: "are sent",
    cases: [
        Case {
            answer: "That a friend is online. A restart may drop some.",
            note: "Hints",
            values: &[""],
        },
        Case {
            answer: "That a bill is due. A restart must not drop any.",
            note: "Bills",
            values: &["goal lost <= 0"],
        },
    ],
    approaches: [
        Approach {
            name: "200 when it is sent",
            words: "The request waits for the provider.",
            text: "provider",
        },
        Approach {
            name: "202 when it is on disk",
            words: "Workers send it from a durable queue.",
            text: "queue; queue: queue -> workers; workers: workers -> provider; fault at 4s: \
                   crash queue for 100ms",
        },
        Approach {
            name: "202 when it is in memory",
            words: "Workers send it from a queue without a disk.",
            text: "queue; queue: queue durable=off -> workers; workers: workers -> provider; \
                   fault at 4s: crash queue for 100ms",
        },
    ],
    moral: "“202 Accepted” frees the sender from the provider’s outages. From then on, you hold \
            the only copy.",
};

const KEYS: Decision = Decision {
    title: "By which key are notifications sharded?",
    given: "A campaign writes 350 a second. A look-up without the key queries every shard.",
    rig: FOUR_SHARDS,
    question: "How are notifications looked up?",
    note_label: "look-ups",
    cases: [
        Case {
            answer: "600 times a second by user, and 20 times by id.",
            note: "By user",
            values: &["600", "20"],
        },
        Case {
            answer: "600 times a second by id, and 20 times by user.",
            note: "By id",
            values: &["20", "600"],
        },
    ],
    approaches: [
        Approach {
            name: "By campaign",
            words: "A campaign’s notifications share a shard.",
            text: "campaign: writers rate=350 keys=1 -> app; by-user: readers rate=$1 effort=4 -> \
                   app; by-id: readers rate=$2 effort=4 -> app",
        },
        Approach {
            name: "By id",
            words: "Each notification has a random id.",
            text: "campaign: writers rate=350 -> app; by-user: readers rate=$1 effort=4 -> app; \
                   by-id: readers rate=$2 -> app",
        },
        Approach {
            name: "By user",
            words: "A user’s notifications share a shard.",
            text: "campaign: writers rate=350 -> app; by-user: readers rate=$1 -> app; by-id: \
                   readers rate=$2 effort=4 -> app",
        },
    ],
    moral: "The frequent look-up chooses the key. If both are frequent, put the user into the id, \
            or keep a secondary index.",
};

const DIVE: Decision = Decision {
    title: "How do login codes get past a campaign?",
    given: "Usually, 50 adverts and 4 login codes arrive a second. A code must go out within a \
            second.",
    rig: Rig {
        words: "The provider sends 200 a second.",
        text: "codes: writers rate=4 -> app; adverts: writers rate=50 -> {}; provider: outside \
               work=50ms slots=10; fault at 2s: load x$1 for 2s",
    },
    question: "How sudden is a campaign?",
    note_label: "in a campaign",
    cases: [
        Case { answer: "All traffic doubles for 2 s.", note: "2 × traffic", values: &["2"] },
        Case {
            answer: "All traffic is ten times as high for 2 s.",
            note: "10 × traffic",
            values: &["10"],
        },
    ],
    approaches: [
        Approach {
            name: "Queue the adverts",
            words: "Workers send 120 a second, and codes go straight out.",
            text: "app; app: service -> provider for adverts -> queue; queue: queue -> workers; \
                   workers: workers work=1ms slots=6 -> provider",
        },
        Approach {
            name: "Send all at once",
            words: "Adverts and codes go straight to the provider.",
            text: "app; app: service -> provider",
        },
        Approach {
            name: "Limit the adverts",
            words: "Beyond 60 a second, they are refused.",
            text: "limiter; limiter: limiter limit=60 burst=10 -> app; app: service -> provider",
        },
    ],
    moral: "If a burst exceeds what the provider takes, let the work that can wait do so, and \
            keep room for the urgent work.",
};
