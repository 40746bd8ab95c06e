//! Lessons about the number of replicas, and how many of them an operation waits for.

use super::{ask, step, versions};
use crate::explainers::{Fact, Lesson, Step};

pub const ONE_COPY: Lesson = Lesson {
    slug: "one-copy",
    title: "One replica, and its loss",
    steps: &[
        Step {
            fact: Fact::Named("answer", "is what client 2 reads"),
            ..step(
                "A key on one node",
                "Key x is stored on [A](node-1) and nowhere else. Client 1 writes v1, the first version of x. Client 2 reads x through [B](node-2), which has to ask A. Each node that stores a key is a replica. With a single replica, there are no copies that could disagree.",
                "n=1&w=1&r=1&do=1ms:write(1,x);40ms:read(2,x)",
                75,
            )
        },
        Step {
            ask: ask(
                "Key x is stored on A and nowhere else. Client 1 has written v1. Now A crashes, and then client 2 reads x. Which succeeds, the write or the read?",
                &[("both", 100.0), ("only the write", 50.0), ("neither", 0.0)],
                "available",
            ),
            fact: Fact::Named("available", "of the operations succeed"),
            ..step(
                "A crash",
                "The read fails, because no other node has x. Client 2 asks B, which waits 100 ms for A and then gives up. The client gets a timeout after {read-took}. The data is safe on A’s disk, but of no use to anyone until A is back.",
                "n=1&w=1&r=1&do=1ms:write(1,x);40ms:crash(1);50ms:read(2,x)&t=39ms",
                160,
            )
        },
        Step {
            breaks: &["durable", "strong", "linearizable"],
            ..step(
                "A lost disk",
                "Key x is stored on A and nowhere else. Client 1’s write of v1 has been acknowledged. Then A loses its disk and comes back with an empty one, so no node has v1. No protocol brings back what is stored nowhere.",
                "n=1&w=1&r=1&do=1ms:write(1,x);40ms:wipe(1);50ms:read(2,x)&t=39ms",
                90,
            )
        },
        Step {
            ask: ask(
                "Now x is stored on three nodes: A, B and C. Client 1 has written v1, and all three have it. Then A loses its disk. How many replicas will still have v1?",
                &[("none", 0.0), ("1", 1.0), ("2", 2.0), ("3", 3.0)],
                "copies",
            ),
            fact: Fact::Named("copies", "of 3 replicas have v1"),
            ..step(
                "Three replicas",
                "B and C still have v1, but A has lost its copy. Client 2 then reads x and takes the first answer: v1, from C. If A had answered first, client 2 would have got nothing.",
                "w=1&r=1&do=1ms:write(1,x);40ms:wipe(1);50ms:read(2,x)&t=39ms",
                90,
            )
        },
        Step {
            breaks: &["overlap", "durable", "strong", "linearizable"],
            fact: Fact::Check("durable"),
            ..step(
                "Waiting for one acknowledgement",
                "Client 1’s write is meant for three replicas, but reaches only A, which is cut off from B and C. The write succeeds, because it waits for just one acknowledgement (W = 1). Then A loses its disk, and an acknowledged write is lost. You can count only on the copies you waited for, not on all that you asked for.",
                "w=1&r=1&do=1ms:cut(1);2ms:write(1,x);40ms:wipe(1);45ms:heal;50ms:read(2,x)",
                90,
            )
        },
    ],
};

pub const FASTEST: Lesson = Lesson {
    slug: "one-answer",
    title: "Three replicas, and one answer is enough",
    steps: &[
        Step {
            fact: Fact::Named("read-took", "until client 2 has its answer"),
            ..step(
                "W = 1, R = 1",
                "Key x is stored on A, B and C. With W = 1, a write is done at the first acknowledgement. With R = 1, a read is done at the first answer. As in Dynamo, every request still goes to all three replicas, but the client waits for only one of them.",
                "w=1&r=1&do=1ms:write(1,x);40ms:read(2,x)",
                80,
            )
        },
        Step {
            ask: versions(
                "Client 1 has written v2. So far only B has acknowledged v2, which is enough with W = 1. Now client 2 reads x and takes the first answer, from A. Which version does client 2 get?",
            ),
            breaks: &["overlap", "strong", "linearizable"],
            fact: Fact::Named("answer", "is what client 2 gets"),
            ..step(
                "A read right after a write",
                "Client 2 gets {answer}. Node A was the first to answer, and at that moment A had not stored v2 yet. Nothing failed here: the read overtook the write.",
                "w=1&r=1&delay=lnkd-disk&do=1ms:write(1,x);60ms:write(1,x);66ms:read(2,x)&t=65ms",
                70,
            )
        },
        Step {
            ask: ask(
                "Two clients send 60 operations a second each, half of them reads. Operations wait for one of three replicas. Messages take as long as on LinkedIn’s servers with spinning disks. A read is stale if it misses a write that was acknowledged before the read began. What percentage of the reads will be stale?",
                &[("about 1%", 1.0), ("about 13%", 13.0), ("about 50%", 50.0)],
                "stale",
            ),
            breaks: &["overlap", "read-your-writes", "strong", "linearizable"],
            fact: Fact::Named("stale", "of the reads are stale"),
            ..step(
                "How often reads are stale",
                "Of all reads, {stale} miss a write that had been acknowledged before the read began. Sometimes a client does not even see its own latest write.",
                "w=1&r=1&delay=lnkd-disk&load=60&span=2000",
                2_100,
            )
        },
        Step {
            breaks: &["overlap", "read-your-writes", "strong", "linearizable"],
            charts: &["staleness"],
            fact: Fact::Named("copies", "of 3 replicas have the newest version"),
            ..step(
                "Eventual consistency",
                "A moment after the last write, all {copies} replicas have the newest version. “Eventually consistent” promises only that all replicas will agree, not when. The chart shows how likely a read is to see a write, depending on the time since the write was acknowledged.",
                "w=1&r=1&delay=lnkd-disk&load=60&span=2000",
                2_100,
            )
        },
        Step {
            ask: ask(
                "Two clients send 60 operations a second each. Operations wait for one of three replicas. With the delays of LinkedIn’s spinning disks, about 13% of the reads are stale: they miss an acknowledged write. Now the servers have solid-state disks. What percentage of the reads will be stale?",
                &[("less than 5%", 1.0), ("about 15%", 15.0), ("about 40%", 40.0)],
                "stale",
            ),
            breaks: &["overlap"],
            charts: &["staleness"],
            fact: Fact::Named("stale", "of the reads are stale"),
            ..step(
                "Solid-state disks",
                "Now {stale} of the reads are stale. A read can overtake a write only if some messages are slower than others. With solid-state disks, the differences are small.",
                "w=1&r=1&delay=lnkd-ssd&load=60&span=2000",
                2_100,
            )
        },
    ],
};

pub const MAJORITY: Lesson = Lesson {
    slug: "majority",
    title: "Majorities for reads and writes",
    steps: &[
        Step {
            parts: &["rule"],
            fact: Fact::Check("overlap"),
            ..step(
                "W = 2, R = 2",
                "Key x has three replicas (N = 3). A write waits for two of them (W = 2), and so does a read (R = 2). The two that acknowledge a write and the two that answer a read have at least one replica in common. So every read reaches a replica that has the last acknowledged write. This is what R + W > N means: here 2 + 2 > 3.",
                "do=1ms:write(1,x);40ms:read(2,x)",
                80,
            )
        },
        Step {
            ask: ask(
                "Two clients send 60 operations a second each, half of them reads. A write waits for two of the three replicas, and so does a read: W = R = 2. Messages take as long as on servers with spinning disks. A read is stale if it misses an acknowledged write. What percentage of the reads will be stale?",
                &[("0%", 0.0), ("about 5%", 5.0), ("about 13%", 13.0)],
                "stale",
            ),
            breaks: &["linearizable"],
            fact: Fact::Named("stale", "of the reads are stale"),
            ..step(
                "Stale reads and majorities",
                "Not a single read is stale, and this is not luck. Any two replicas that answer a read include one that has the last acknowledged write, however slow messages are. Even so, the store does not always behave like a single copy: it is not linearizable. The lesson “Linearizability takes more than R + W > N” shows why.",
                "delay=lnkd-disk&load=60&span=2000",
                2_100,
            )
        },
        Step {
            breaks: &["linearizable"],
            charts: &["grid"],
            fact: Fact::Named("write-median", "for the median write"),
            ..step(
                "The price of a majority",
                "Here a write waits for two replicas (W = 2), and so does a read (R = 2). The median write takes {write-median}; waiting for one replica would be faster. The grid repeats this run with every R and W. Each cell shows how many reads are stale, and the 99th percentile latency of reads and of writes.",
                "delay=lnkd-disk&load=60&span=2000",
                2_100,
            )
        },
        Step {
            ask: ask(
                "C crashes. After that, client 1 writes x, client 2 reads x, and client 2 writes x. Each operation waits for two of the three replicas. How many of these operations will succeed?",
                &[("all of them", 100.0), ("only the read", 50.0), ("none of them", 25.0)],
                "available",
            ),
            fact: Fact::Named("available", "of the operations succeed"),
            ..step(
                "One replica down",
                "Both writes and the read succeed: A and B are still up, and no operation needs more than two replicas. This is why clusters with three replicas usually wait for two.",
                "do=1ms:write(1,x);40ms:crash(3);45ms:write(1,x);90ms:read(2,x);130ms:write(2,x)&t=39ms",
                170,
            )
        },
        Step {
            ask: ask(
                "Now a write waits for all three replicas (W = 3), and a read for one (R = 1). Every read still sees the last acknowledged write, and reads are as fast as they can be. C crashes, and then client 1 writes v2. What does client 1 get?",
                &[("an acknowledgement", 30.0), ("a timeout", 102.0)],
                "write-took",
            ),
            fact: Fact::Named("write-took", "until client 1 hears back"),
            ..step(
                "W = 3, R = 1",
                "The write times out after {write-took}: all three replicas must acknowledge it, so with one down, no write is acknowledged. Reads go on, because any replica can answer them. R and W decide which operation pays for a failure.",
                "w=3&r=1&do=1ms:write(1,x);50ms:crash(3);55ms:write(1,x);170ms:read(2,x)&t=49ms",
                210,
            )
        },
    ],
};
