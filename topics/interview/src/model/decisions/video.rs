//! The three decisions of the video service: its API, its keys and a deep dive.
//!
//! Each approach is judged by running a small design. That is the `text` of the `rig`, with the
//! approach's `text` in place of `{}`, and the `values` of the interviewer's answer (a `Case`) in
//! place of `$1` and `$2`. In these texts, `; ` separates lines, and `readers` and `writers` are
//! clients that only read or only write. `effort=4` makes a request four times as costly, and
//! `keys=1` sends all requests to one row and so to one shard.

use super::*;

pub const CONTENT: ProblemContent = ProblemContent {
    decisions: [API, KEYS, DIVE],
    asides: ["What does the play button look like?", "Do we show the number of likes?"],
};

const API: Decision = Decision {
    title: "What does the player fetch first?",
    given: "A long clip has 30 MB. In full quality, 2 s of it have 1 MB, which is 8 Mbit.",
    rig: Rig {
        words: "A viewer who sees no picture within 3 s gives up. The part “lines” stands for the \
                viewers’ connections, whose speeds vary widely.",
        text: "viewers: readers rate=10 timeout=3s size={} -> lines; lines: service slots=500 \
               threads=0 bandwidth=$1 -> files; files: store",
    },
    question: "How fast are the viewers’ connections?",
    note_label: "per viewer",
    cases: [
        Case {
            answer: "They watch at home, with about 50 Mbit/s.",
            note: "50 Mbit/s",
            values: &["25Gbit/s", "1MB"],
        },
        Case {
            answer: "They watch on the train, with about 2 Mbit/s.",
            note: "2 Mbit/s",
            values: &["1Gbit/s", "100kB"],
        },
    ],
    approaches: [
        Approach { name: "The whole clip", words: "It plays once it has arrived.", text: "30MB" },
        Approach {
            name: "2 s, at an adaptive bitrate",
            words: "Each clip is stored in several renditions, down to a tenth.",
            text: "$2",
        },
        Approach {
            name: "2 s, in full quality",
            words: "Each clip is stored once, in segments.",
            text: "1MB",
        },
    ],
    moral: "Segments let a clip start early. If connections are slower than the video, it also \
            needs smaller renditions.",
};

const KEYS: Decision = Decision {
    title: "Under which key does the CDN keep a segment?",
    given: "A CDN is a cache near the viewers. They fetch 400 segments of clips a second, on 40 \
            models of phone. Each URL ends in a token that proves who is watching.",
    rig: Rig {
        words: "The CDN holds 5,000 keys, and the store answers 200 requests a second.",
        text: "viewers: readers rate=400 keys={} -> cdn; cdn: cdn size=5000 ttl=24h -> files; \
               files: store slots=6",
    },
    question: "How many segments are in demand at a time?",
    note_label: "hot segments",
    cases: [
        Case {
            answer: "About 50: everybody watches the same.",
            note: "50",
            values: &["50", "2000"],
        },
        Case { answer: "About 2,000.", note: "2,000", values: &["2000", "80000"] },
    ],
    approaches: [
        Approach {
            name: "Its path",
            words: "The path names clip, rendition and segment. The viewer’s token is checked \
                    separately.",
            text: "$1",
        },
        Approach {
            name: "Its whole URL",
            words: "That includes the viewer’s token.",
            text: "100M",
        },
        Approach {
            name: "Its path and the phone",
            words: "Each model of phone has its own copy.",
            text: "$2",
        },
    ],
    moral: "Everything in a cache key multiplies the copies. Put in only what changes the bytes.",
};

const DIVE: Decision = Decision {
    title: "How are uploads encoded in a spike?",
    given: "Usually 10 clips arrive a second, and in a spike 60. A phone waits 3 s for its answer.",
    rig: Rig {
        words: "A clip takes 1 s to encode, and a machine encodes 8 at a time.",
        text: "uploads: writers rate=10 timeout=3s -> app; app: service {} -> files; files: \
               store; fault at 2s: load x6 $1",
    },
    question: "How long does a spike of uploads last?",
    note_label: "spikes",
    cases: [
        Case {
            answer: "Only 2 s. Uploads may use six machines in all.",
            note: "Short",
            values: &["for 2s; goal machines <= 6"],
        },
        Case { answer: "For hours.", note: "Long", values: &[""] },
    ],
    approaches: [
        Approach {
            name: "In the request",
            words: "Three servers encode before they answer.",
            text: "machines=3 work=1s slots=8",
        },
        Approach {
            name: "A queue, and 3 encoders",
            words: "The server answers at once.",
            text: "-> queue; queue: queue -> encoders; encoders: workers machines=3 work=1s \
                   slots=8",
        },
        Approach {
            name: "A queue, and 12 encoders",
            words: "The server answers at once.",
            text: "-> queue; queue: queue -> encoders; encoders: workers machines=12 work=1s \
                   slots=8",
        },
    ],
    moral: "A queue spreads a short spike over the quiet time after it. In a long spike it only \
            hides that the workers are too few.",
};
