//! The three decisions of the URL shortener: its API, its keys and a deep dive.
//!
//! Each approach is judged by running a small design. That is the `text` of the `rig`, with the
//! approach's `text` in place of `{}`, and the `values` of the interviewer's answer (a `Case`) in
//! place of `$1` and `$2`. In these texts, `; ` separates lines, and `readers` and `writers` are
//! clients that only read or only write. `effort=4` makes a request four times as costly, and
//! `keys=1` sends all requests to one row and so to one shard.

use super::*;

pub const CONTENT: ProblemContent = ProblemContent {
    decisions: [API, KEYS, DIVE],
    asides: ["What is the short domain called?", "Should the start page show a QR code?"],
};

const API: Decision = Decision {
    title: "What does GET /x7Kq answer?",
    given: "Users open 800 links a second, and are 100 ms away from the servers.",
    rig: Rig {
        words: "The database does 500 reads a second.",
        text: "users: clients rate=800 writes=1% keys=1000 distance=100ms data=$1 -> {}; db: \
               database slots=2; goal $2",
    },
    question: "Can the target of a link be changed?",
    note_label: "link targets",
    cases: [
        Case {
            answer: "Never. But half of the redirects must take under 50 ms.",
            note: "Fixed",
            values: &["immutable", "p50 <= 50ms"],
        },
        Case {
            answer: "Yes, and at most 5% of redirects may use the old one.",
            note: "Editable",
            values: &["changing", "stale <= 5%"],
        },
    ],
    approaches: [
        Approach {
            name: "301, cached nearby",
            words: "A CDN near the user keeps the redirect for a day.",
            text: "cdn; cdn: cdn ttl=24h -> app; app: service -> db",
        },
        Approach {
            name: "302, from the database",
            words: "Nobody keeps the redirect.",
            text: "app; app: service -> db",
        },
        Approach {
            name: "302, from our cache",
            words: "Only our own cache keeps it, and a change deletes it there.",
            text: "app; app: service -> cache, db; cache: cache",
        },
    ],
    moral: "A response that others may cache is fast, but hard to invalidate. Allow it for data \
            that does not change.",
};

const KEYS: Decision = Decision {
    title: "What is the key of a link?",
    given: "A partner creates 500 links a second.",
    rig: FOUR_SHARDS,
    question: "Must one long link always get the same code?",
    note_label: "per long link",
    cases: [
        Case { answer: "No. Each request may get a new code.", note: "Many codes", values: &["1"] },
        Case { answer: "Yes. Look for an existing code first.", note: "One code", values: &["3"] },
    ],
    approaches: [
        Approach {
            name: "A counter",
            words: "Each shard holds one range of the numbers.",
            text: "links: writers rate=500 keys=1 effort=$1 -> app",
        },
        Approach {
            name: "A random code",
            words: "Finding a row by its long link takes a read on every shard.",
            text: "links: writers rate=500 effort=$1 -> app",
        },
        Approach {
            name: "A hash of the long link",
            words: "The insert itself finds out whether the code exists.",
            text: "links: writers rate=500 -> app",
        },
    ],
    moral: "Rising keys in ranges send every insert to the last shard. Hashes spread them, but \
            you must handle collisions.",
};

const DIVE: Decision = Decision {
    title: "How are the clicks of a viral link counted?",
    given: "Every click must be counted.",
    rig: Rig {
        words: "Raising a counter locks its row for 5 ms.",
        text: "clicks: writers rate=$1 keys=1 -> app; app: service -> {}; $2",
    },
    question: "How often is the most popular link opened?",
    note_label: "on one link",
    cases: [
        Case {
            answer: "50 times a second. Counting may use two machines.",
            note: "50/s",
            values: &["50", "goal machines <= 2"],
        },
        Case { answer: "Up to 600 times a second.", note: "600/s", values: &["600", ""] },
    ],
    approaches: [
        Approach {
            name: "Count at once",
            words: "The server raises the link’s counter in the database.",
            text: "db; db: database hold=5ms guard=lock",
        },
        Approach {
            name: "Queue, then append",
            words: "Workers append each click to a log, which is summed later.",
            text: "queue; queue: queue -> workers; workers: workers work=1ms -> log; log: database",
        },
        Approach {
            name: "Queue, then count",
            words: "Workers raise the link’s counter, click by click.",
            text: "queue; queue: queue -> workers; workers: workers work=1ms -> db; db: database \
                   hold=5ms guard=lock",
        },
    ],
    moral: "A row that is locked for 5 ms takes 200 writes a second. A queue does not raise that \
            limit, but appending avoids it.",
};
