//! The three decisions of the news feed: its API, its keys and a deep dive.
//!
//! Each approach is judged by running a small design. That is the `text` of the `rig`, with the
//! approach's `text` in place of `{}`, and the `values` of the interviewer's answer (a `Case`) in
//! place of `$1` and `$2`. In these texts, `; ` separates lines, and `readers` and `writers` are
//! clients that only read or only write. `effort=4` makes a request four times as costly, and
//! `keys=1` sends all requests to one row and so to one shard.

use super::*;

pub const CONTENT: ProblemContent = ProblemContent {
    decisions: [API, KEYS, DIVE],
    asides: ["Which reactions can a post get?", "Does the feed have a dark mode?"],
};

const API: Decision = Decision {
    title: "How does GET /feed paginate?",
    given: "Users fetch 200 pages a second. One read goes through 20 posts.",
    rig: ONE_DATABASE,
    question: "How far do people scroll?",
    note_label: "are read",
    cases: [
        Case { answer: "They read one page or two.", note: "2 pages", values: &["1.5"] },
        Case {
            answer: "Far. The average request is for page 10.",
            note: "Many pages",
            values: &["10"],
        },
    ],
    approaches: [
        Approach {
            name: "By offset: ?page=N",
            words: "The database counts off the earlier pages, and skips them.",
            text: "pages: readers rate=200 effort=$1 -> app",
        },
        Approach {
            name: "By cursor: ?before=ID",
            words: "The database starts at the last post that the user has seen.",
            text: "pages: readers rate=200 -> app",
        },
        Approach {
            name: "No pages",
            words: "Each response has the latest 500 posts.",
            text: "pages: readers rate=200 effort=25 -> app",
        },
    ],
    moral: "An offset costs more with each page. A cursor costs the same at any depth, but cannot \
            jump to a page.",
};

const KEYS: Decision = Decision {
    title: "By which key are posts sharded?",
    given: "400 posts arrive a second. A profile lists the posts of one author.",
    rig: FOUR_SHARDS,
    question: "How often are profiles opened?",
    note_label: "profile views",
    cases: [
        Case { answer: "Seldom: 50 times a second.", note: "50/s", values: &["50"] },
        Case { answer: "All the time: 600 times a second.", note: "600/s", values: &["600"] },
    ],
    approaches: [
        Approach {
            name: "By author",
            words: "A profile is on one shard.",
            text: "posts: writers rate=400 -> app; profiles: readers rate=$1 -> app",
        },
        Approach {
            name: "By post id",
            words: "A profile queries every shard.",
            text: "posts: writers rate=400 -> app; profiles: readers rate=$1 effort=4 -> app",
        },
        Approach {
            name: "By day",
            words: "The posts of a day share a shard, and a profile queries every shard.",
            text: "posts: writers rate=400 keys=1 -> app; profiles: readers rate=$1 effort=4 -> \
                   app",
        },
    ],
    moral: "Shard by what the frequent query names. A rare query can afford to query every shard.",
};

const DIVE: Decision = Decision {
    title: "How does a post reach its followers?",
    given: "Users open 100 feeds a second, each with 20 authors. Ordinary posts go to 200 \
            followers a second in all.",
    rig: Rig {
        words: "The database does 500 writes or 1,000 reads a second.",
        text: "{}; db: database slots=4",
    },
    question: "Do some authors have huge audiences?",
    note_label: "among authors",
    cases: [
        Case {
            answer: "No. The number of followers is limited.",
            note: "No celebrities",
            values: &["200"],
        },
        Case {
            answer: "Yes. Celebrities’ posts go to 600 more followers a second.",
            note: "Celebrities",
            values: &["800"],
        },
    ],
    approaches: [
        Approach {
            name: "Pull",
            words: "Opening a feed takes one read for each author.",
            text: "feeds: readers rate=100 effort=20 -> app; app: service work=1ms -> db",
        },
        Approach {
            name: "Push",
            words: "Workers write each post into each follower’s feed.",
            text: "feeds: readers rate=100 -> app; copies: writers rate=$1 -> app; app: service \
                   -> db for copies -> queue; queue: queue -> workers; workers: workers work=1ms \
                   -> db",
        },
        Approach {
            name: "Push, but pull celebrities",
            words: "Celebrities’ posts are not copied, so a feed takes a second read.",
            text: "feeds: readers rate=100 effort=2 -> app; copies: writers rate=200 -> app; app: \
                   service -> db for copies -> queue; queue: queue -> workers; workers: workers \
                   work=1ms -> db",
        },
    ],
    moral: "Fan-out on write (push) costs a write for each follower, and fan-out on read (pull) a \
            read for each author. Mix them if a few authors have most followers.",
};
