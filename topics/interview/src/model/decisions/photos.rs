//! The three decisions of the photo service: its API, its keys and a deep dive.
//!
//! Each approach is judged by running a small design. That is the `text` of the `rig`, with the
//! approach's `text` in place of `{}`, and the `values` of the interviewer's answer (a `Case`) in
//! place of `$1` and `$2`. In these texts, `; ` separates lines, and `readers` and `writers` are
//! clients that only read or only write. `effort=4` makes a request four times as costly, and
//! `keys=1` sends all requests to one row and so to one shard.

use super::*;

pub const CONTENT: ProblemContent = ProblemContent {
    decisions: [API, KEYS, DIVE],
    asides: ["Which filters do we offer?", "Is the gallery a grid or a list?"],
};

const API: Decision = Decision {
    title: "Where does an upload go?",
    given: "40 photos arrive a second.",
    rig: Rig {
        words: "The server has 16 cores, and its network carries 125 MB a second.",
        text: "uploads: writers rate=40 size=$1 timeout=5s -> {}; files: store",
    },
    question: "Do phones shrink a photo before they upload it?",
    note_label: "per upload",
    cases: [
        Case { answer: "Yes, to 2 MB.", note: "2 MB", values: &["2MB"] },
        Case { answer: "No. They send 8 MB, and we shrink it.", note: "8 MB", values: &["8MB"] },
    ],
    approaches: [
        Approach {
            name: "POST /photos",
            words: "The server passes the bytes on to the store.",
            text: "app; app: service bandwidth=1Gbit/s -> files",
        },
        Approach {
            name: "POST /photos, and convert",
            words: "The server also converts the photo first, which takes a core 1 s.",
            text: "app; app: service work=1s bandwidth=1Gbit/s -> files",
        },
        Approach {
            name: "PUT to a presigned URL",
            words: "The server only signs a URL, and the phone uploads to the store.",
            text: "files; links: readers rate=40 -> app; app: service bandwidth=1Gbit/s",
        },
    ],
    moral: "Multiply the rate by the size. If the bytes do not fit through your servers, send \
            them past.",
};

const KEYS: Decision = Decision {
    title: "What is the key of a photo’s file?",
    given: "Users view 400 photos a second. At most 1% of the views may show an old version.",
    rig: Rig {
        words: "The store answers 200 requests a second.",
        text: "users: clients rate=400 writes=2% keys=1000 {}; files: store slots=6; goal stale \
               <= 1%",
    },
    question: "Can a photo be edited?",
    note_label: "photos",
    cases: [
        Case { answer: "No, it stays as it was uploaded.", note: "Fixed", values: &["immutable"] },
        Case {
            answer: "Yes, people crop and rotate all the time.",
            note: "Editable",
            values: &["changing"],
        },
    ],
    approaches: [
        Approach {
            name: "Its id, cached",
            words: "A CDN keeps /photos/17 for a day.",
            text: "data=$1 -> cdn; cdn: cdn ttl=24h -> files",
        },
        Approach {
            name: "A hash of its bytes, cached",
            words: "A CDN keeps /photos/9f3c for a day.",
            text: "data=immutable -> cdn; cdn: cdn ttl=24h -> files",
        },
        Approach {
            name: "Its id, not cached",
            words: "Each view of /photos/17 goes to the store.",
            text: "data=$1 -> files",
        },
    ],
    moral: "If each version has its own key, no copy of a file is ever stale. Only the page that \
            names the key must be fresh.",
};

const DIVE: Decision = Decision {
    title: "When are thumbnails made?",
    given: "Users view 100 thumbnails a second.",
    rig: Rig {
        words: "The resizer makes 40 thumbnails a second.",
        text: "uploads: writers rate=$1 -> {}; resizer: service work=100ms slots=4 -> files; \
               files: store",
    },
    question: "Whose thumbnails do people look at?",
    note_label: "are viewed",
    cases: [
        Case {
            answer: "The same 100 on the front page, while 80 uploads come a second.",
            note: "Top photos",
            values: &["80", "100"],
        },
        Case {
            answer: "Their own, each about once, while 10 uploads come a second.",
            note: "Own photos",
            values: &["10", "100M"],
        },
    ],
    approaches: [
        Approach {
            name: "At the upload",
            words: "Every photo gets one, which is stored.",
            text: "resizer; views: readers rate=100 keys=$2 -> files",
        },
        Approach {
            name: "At each view",
            words: "No thumbnail is kept.",
            text: "files; views: readers rate=100 keys=$2 -> resizer",
        },
        Approach {
            name: "At the first view",
            words: "A CDN keeps it for later views.",
            text: "files; views: readers rate=100 keys=$2 -> cdn; cdn: cdn size=1000 ttl=24h -> \
                   resizer",
        },
    ],
    moral: "Do the work at the event that is rarer at the peak: the upload, or the view that \
            misses the cache.",
};
