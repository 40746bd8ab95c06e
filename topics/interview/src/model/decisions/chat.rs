//! The three decisions of the chat: its API, its keys and a deep dive.
//!
//! Each approach is judged by running a small design. That is the `text` of the `rig`, with the
//! approach's `text` in place of `{}`, and the `values` of the interviewer's answer (a `Case`) in
//! place of `$1` and `$2`. In these texts, `; ` separates lines, and `readers` and `writers` are
//! clients that only read or only write. `effort=4` makes a request four times as costly, and
//! `keys=1` sends all requests to one row and so to one shard.

use super::*;

pub const CONTENT: ProblemContent = ProblemContent {
    decisions: [API, KEYS, DIVE],
    asides: ["Which emoji do we support?", "Can users choose a wallpaper?"],
};

const API: Decision = Decision {
    title: "How does a phone learn of a message?",
    given: "50 messages arrive a second, and each must be shown within about a second.",
    rig: ONE_DATABASE,
    question: "How many phones are online for each database?",
    note_label: "online",
    cases: [
        Case { answer: "About 200.", note: "200 phones", values: &["200"] },
        Case { answer: "About 1,000.", note: "1,000 phones", values: &["1000"] },
    ],
    approaches: [
        Approach {
            name: "GET /messages",
            words: "Each second, a phone fetches its whole history: ten reads.",
            text: "messages: writers rate=50 -> app; polls: readers rate=$1 effort=10 -> app",
        },
        Approach {
            name: "GET /messages?after=ID",
            words: "Each second, a phone asks for what is new: one read.",
            text: "messages: writers rate=50 -> app; polls: readers rate=$1 -> app",
        },
        Approach {
            name: "A WebSocket",
            words: "The server says when there is a message, and the phone reads it.",
            text: "messages: writers rate=50 -> app; fetches: readers rate=50 -> app",
        },
    ],
    moral: "Polling costs by the phone, and pushing by the message. Open connections also cost \
            memory, which this run leaves out.",
};

const KEYS: Decision = Decision {
    title: "By which key are messages sharded?",
    given: "Small chats send 300 messages a second. A history lists one conversation.",
    rig: FOUR_SHARDS,
    question: "What is the largest group like?",
    note_label: "in one group",
    cases: [
        Case {
            answer: "It sends 30 messages a second. Users open 500 histories a second.",
            note: "30/s",
            values: &["30", "500"],
        },
        Case {
            answer: "It sends 350 messages a second. Users open 20 histories a second.",
            note: "350/s",
            values: &["350", "20"],
        },
    ],
    approaches: [
        Approach {
            name: "By message id",
            words: "A history queries every shard.",
            text: "chats: writers rate=300 -> app; group: writers rate=$1 -> app; histories: \
                   readers rate=$2 effort=4 -> app",
        },
        Approach {
            name: "By conversation",
            words: "All messages of a conversation share a shard.",
            text: "chats: writers rate=300 -> app; group: writers rate=$1 keys=1 -> app; \
                   histories: readers rate=$2 -> app",
        },
        Approach {
            name: "By day",
            words: "All messages of a day share a shard.",
            text: "chats: writers rate=300 keys=1 -> app; group: writers rate=$1 keys=1 -> app; \
                   histories: readers rate=$2 keys=1 -> app",
        },
    ],
    moral: "Keep together what is read together, unless one key gets more writes than a shard can \
            take. Then split that key.",
};

const DIVE: Decision = Decision {
    title: "What if a message is not acknowledged?",
    given: "Phones send 100 messages a second.",
    rig: Rig {
        words: "One acknowledgement in seven comes after the phone has given up.",
        text: "phones: writers rate=100 timeout=200ms {} write-work=100ms slots=50; $1",
    },
    question: "May a message appear twice?",
    note_label: "duplicates",
    cases: [
        Case { answer: "Yes, that is better than an error.", note: "Allows", values: &[""] },
        Case { answer: "No, never.", note: "Forbids", values: &["goal duplicates <= 0"] },
    ],
    approaches: [
        Approach {
            name: "Resend with the same id",
            words: "The phone names the message, and the database keeps each id once.",
            text: "retries=4 -> app; app: service work=1ms -> db; db: database idempotent=on",
        },
        Approach {
            name: "Resend",
            words: "The server gives an id to each message that arrives.",
            text: "retries=4 -> app; app: service work=1ms -> db; db: database",
        },
        Approach {
            name: "Show an error",
            words: "The phone sends each message once.",
            text: "-> app; app: service work=1ms -> db; db: database",
        },
    ],
    moral: "A sender cannot tell a lost message from a late acknowledgement. Only an id that the \
            sender chose makes a retry idempotent.",
};
