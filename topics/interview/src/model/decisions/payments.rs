//! The three decisions of the payment service: its API, its keys and a deep dive.
//!
//! Each approach is judged by running a small design. That is the `text` of the `rig`, with the
//! approach's `text` in place of `{}`, and the `values` of the interviewer's answer (a `Case`) in
//! place of `$1` and `$2`. In these texts, `; ` separates lines, and `readers` and `writers` are
//! clients that only read or only write. `effort=4` makes a request four times as costly, and
//! `keys=1` sends all requests to one row and so to one shard.

use super::*;

pub const CONTENT: ProblemContent = ProblemContent {
    decisions: [API, KEYS, DIVE],
    asides: ["Which logo is on the receipt?", "What does the pay button say?"],
};

const API: Decision = Decision {
    title: "What does POST /payments promise?",
    given: "In a sale, shops send 50 payments a second, and retry each after a second of silence. \
            No card may be charged twice.",
    rig: Rig {
        words: "One response of the bank in seven takes over a second.",
        text: "shops: writers rate=50 retries=4 -> app; app: service -> {} work=500ms; goal \
               duplicates <= 0",
    },
    question: "Does the bank recognise a repeated charge?",
    note_label: "at the bank",
    cases: [
        Case { answer: "Yes, if it has the same idempotency key.", note: "Keys", values: &["on"] },
        Case { answer: "No. It carries out every call.", note: "No keys", values: &["off"] },
    ],
    approaches: [
        Approach {
            name: "Charged, with a key",
            words: "Each attempt calls the bank with the shop’s idempotency key.",
            text: "bank; bank: outside idempotent=$1",
        },
        Approach {
            name: "Charged, without a key",
            words: "Each attempt calls the bank with card and amount.",
            text: "bank; bank: outside",
        },
        Approach {
            name: "Accepted, the result follows",
            words: "It is queued under its key, and a worker waits for the bank however long it \
                    takes.",
            text: "queue; queue: queue -> workers; workers: workers slots=64 timeout=60s -> bank; \
                   bank: outside idempotent=$1",
        },
    ],
    moral: "A key helps only where it is checked. A queue avoids these timeouts, but after a \
            crash you must still ask the bank what it did.",
};

const KEYS: Decision = Decision {
    title: "How is a shop’s balance stored?",
    given: "Every payment changes the balance of its shop. A yearly sale is too rare to count in \
            your estimates.",
    rig: Rig {
        words: "The database reads 4,000 rows a second, and a write locks its row for 10 ms.",
        text: "{} -> app; app: service work=0.1ms -> db; db: database slots=16 hold=10ms \
               guard=lock",
    },
    question: "How busy is a shop’s yearly sale?",
    note_label: "in a rare sale",
    cases: [
        Case {
            answer: "20 payments and 300 balance reads a second, on top of the usual peak.",
            note: "20 paid/s",
            values: &["20", "300"],
        },
        Case {
            answer: "200 payments and 5 balance reads a second, on top of the usual peak.",
            note: "200 paid/s",
            values: &["200", "5"],
        },
    ],
    approaches: [
        Approach {
            name: "A row for each shop",
            words: "A payment updates it, and a balance reads it.",
            text: "payments: writers rate=$1 keys=1 -> app; balances: readers rate=$2",
        },
        Approach {
            name: "A row for each payment",
            words: "A balance adds the 25 rows since the last subtotal.",
            text: "payments: writers rate=$1 -> app; balances: readers rate=$2 effort=25",
        },
        Approach {
            name: "A row for each day",
            words: "A payment updates today’s row, and a balance adds 30 rows.",
            text: "payments: writers rate=$1 keys=1 -> app; balances: readers rate=$2 effort=30",
        },
    ],
    moral: "A running total is cheap to read, but its writers take turns. Entries are the \
            opposite. An audit needs the entries in any case.",
};

const DIVE: Decision = Decision {
    title: "What if the bank is slow?",
    given: "In a sale, 100 payments and 100 views arrive a second. Views need only the database, \
            and give up after a second.",
    rig: Rig {
        words: "The server has 200 threads, and each request holds one until it is answered.",
        text: "views: readers rate=100 -> app; payments: writers rate=100 timeout=60s -> {}; db: \
               database; bank: outside work=$1 slots=2000",
    },
    question: "How slow is the bank on a bad day?",
    note_label: "on a bad day",
    cases: [
        Case { answer: "It takes half a second on average.", note: "0.5 s", values: &["500ms"] },
        Case { answer: "It takes 5 s on average.", note: "5 s", values: &["5s"] },
    ],
    approaches: [
        Approach {
            name: "Wait for it",
            words: "Payments and views share the server.",
            text: "app; app: service timeout=60s -> db for payments -> bank",
        },
        Approach {
            name: "A short timeout",
            words: "A call to the bank ends after 300 ms.",
            text: "app; app: service timeout=300ms -> db for payments -> bank",
        },
        Approach {
            name: "A bulkhead for payments",
            words: "They get their own server, with 1,000 threads.",
            text: "payer; app: service -> db; payer: service threads=1000 timeout=60s -> bank",
        },
    ],
    moral: "Threads in use are rate times waiting time (Little’s law). If a partner can take them \
            all, even requests that never call it fail.",
};
