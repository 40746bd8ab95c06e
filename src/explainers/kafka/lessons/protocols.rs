//! Lessons on static membership and on the protocol of KIP-848.

use crate::explainers::lesson::{ask, step};
use crate::explainers::{Fact, Lesson, Picture, Step};

/// The metrics for comparing protocols: time without a reader, summed over all partitions (`UNREAD`) and for the worst
/// partition (`LONGEST`).
const UNREAD: Fact = Fact::Named("unread", "without a reader, added up over all partitions");
const LONGEST: Fact = Fact::Named("longest", "without a reader, at most");

pub const STATIC: Lesson = Lesson {
    slug: "static",
    title: "Static members and a rolling deploy",
    steps: &[
        Step {
            ask: ask(
                "Four consumers read three partitions each. They restart one after the other, and each is away for 4 s. Leaving or joining makes the group reassign its partitions. What is the time without a reader, added up over all partitions?",
                &[("about 12 s", 12.0), ("about 48 s", 48.0), ("about 150 s", 155.0)],
                "unread",
            ),
            picture: Picture::Diagram,
            fact: UNREAD,
            ..step(
                "A rolling deploy",
                "Added up over all partitions, the time without a reader is {unread}. The restarts alone would cause 48 s: twelve partitions for 4 s each. The rest comes from {rebalances} rebalances. In each of them, all members give up all their partitions, and then wait until the slowest member has finished its batch.",
                "consumers=4&partitions=12&rate=12&process=300&batch=20&do=2s:deploy&t=1.5",
                46.0,
            )
        },
        Step {
            ask: ask(
                "Four consumers restart one after the other. Each is a static member: it keeps its id (group.instance.id) across restarts. Each is back within the session timeout of 45 s. How many rebalances do the restarts cause?",
                &[("0", 0.0), ("1", 1.0), ("3", 3.0)],
                "rebalances",
            ),
            picture: Picture::Diagram,
            fact: Fact::Named("rebalances", "rebalances"),
            ..step(
                "Static members",
                "The restarts cause {rebalances} rebalances. A static member does not leave the group when it closes. When it comes back with the same id, it resumes reading its partitions, and the other members notice nothing. A partition goes unread only while its own consumer restarts. Added up over all partitions, that is {unread}.",
                "static=on&consumers=4&partitions=12&rate=12&process=300&batch=20&do=2s:deploy&t=1.5",
                30.0,
            )
        },
        Step {
            ask: ask(
                "C1 is a static member: it keeps its partitions if it is back within 45 s, before its session ends. But this restart takes 50 s. For how long does nobody read C1’s partitions?",
                &[("about 3 s", 3.0), ("about 47 s", 47.0), ("more than 50 s", 52.0)],
                "longest",
            ),
            picture: Picture::Diagram,
            fact: LONGEST,
            ..step(
                "A slow restart",
                "C1’s session ends before C1 is back, so the other members take over its partitions after {longest} without a reader. To avoid this rebalance, make the session timeout longer than a restart. But a long timeout has a price: if a consumer really crashes, the group notices that only when the session ends.",
                "static=on&restart=50&do=2s:restart(1)&t=1.5",
                65.0,
            )
        },
        Step {
            picture: Picture::Diagram,
            fact: LONGEST,
            ..step(
                "A static member that is gone",
                "C2 closes and will not come back. It is a static member (one with a fixed id), so the group keeps its place until the session timeout of 45 s. Nobody reads its partitions for {longest}. To remove a static member sooner, let it leave the group when it closes (since Kafka 4.1), or remove it with the admin client.",
                "static=on&do=2s:leave(2)&t=1.5",
                60.0,
            )
        },
        Step {
            picture: Picture::Diagram,
            fact: UNREAD,
            ..step(
                "Static members in a cooperative group",
                "Static members, which have fixed ids, also work with the cooperative-sticky assignor: their restarts cause no rebalance. A partition goes unread only while its own consumer restarts. Added up over all partitions, that time is {unread}. And if a member joins or leaves for good, only the partitions that move have no reader for a while.",
                "static=on&assignor=cooperative-sticky&consumers=4&partitions=12&rate=12&process=300&batch=20&do=2s:deploy&t=1.5",
                30.0,
            )
        },
    ],
};

pub const MODERN: Lesson = Lesson {
    slug: "kip-848",
    title: "The new protocol, KIP-848",
    steps: &[
        Step {
            ask: ask(
                "Kafka 4 has a new rebalance protocol, KIP-848, which consumers choose with group.protocol=consumer. C4 joins a group of three that uses this protocol. How many of the six partitions have no reader for a while?",
                &[("0", 0.0), ("1", 1.0), ("2", 2.0), ("6", 6.0)],
                "stopped",
            ),
            picture: Picture::Diagram,
            fact: Fact::Named("stopped", "of 6 partitions had no reader for a while"),
            ..step(
                "A join under KIP-848",
                "Only {stopped} of the six partitions is ever without a reader. Members do not have to join again: a member’s heartbeat says which partitions it reads, and the answer says which ones it should read. The assignment is computed by a broker, the group’s coordinator, and no longer by a consumer.",
                "assignor=uniform&do=2s:join&t=1.5",
                14.0,
            )
        },
        Step {
            parts: &["coordinator"],
            ..step(
                "Epochs and the target assignment",
                "C4 joins a group that uses the KIP-848 protocol. This raises the group’s epoch (its version number), and the coordinator computes a new assignment: the target. Members send a heartbeat every 5 s, and the answer tells them their part of the target. A member gives up the partitions outside its part, and then gets the new epoch. Only then do these partitions go to their new readers.",
                "assignor=uniform&do=2s:join&t=2",
                14.0,
            )
        },
        Step {
            ask: ask(
                "This group uses the protocol of KIP-848. C2 works on one record for 20 s, and C4 joins meanwhile. How long is a partition without a reader, at most?",
                &[("below 6 s", 3.0), ("20 s", 20.0), ("45 s", 45.0)],
                "longest",
            ),
            picture: Picture::Diagram,
            fact: LONGEST,
            ..step(
                "A slow member under KIP-848",
                "C2 keeps its partitions until its slow record is done. Then it gives one up, and the new member, C4, takes it {longest} later. No other partition waits for C2, because with KIP-848 members do not have to join again.",
                "assignor=uniform&do=2s:slow(2,20);4s:join&t=3.5",
                36.0,
            )
        },
        Step {
            ask: ask(
                "Four consumers read three partitions each, and restart one after the other. They are not static members. With the eager protocol, the time without a reader is 155 s, added up over all partitions. With KIP-848, what is the time without a reader, added up over all partitions?",
                &[("about 10 s", 10.0), ("about 75 s", 75.0), ("about 150 s", 150.0)],
                "unread",
            ),
            picture: Picture::Diagram,
            fact: UNREAD,
            ..step(
                "A rolling deploy under KIP-848",
                "Added up over all partitions, the time without a reader is {unread}. Only partitions that move have no reader for a while. Each waits up to 5 s for its new reader’s next heartbeat, so a single gap may be longer than with the eager protocol. Static membership avoids these moves under KIP-848, too.",
                "assignor=uniform&consumers=4&partitions=12&rate=12&process=300&batch=20&do=2s:deploy&t=1.5",
                70.0,
            )
        },
        Step {
            ask: ask(
                "Six consumers read sixty partitions, and C7 joins. With the eager protocol, the time without a reader is 54 s, added up over all partitions. With KIP-848, what is the time without a reader, added up over all partitions?",
                &[("about 2 s", 2.0), ("about 14 s", 14.0), ("about 54 s", 54.0)],
                "unread",
            ),
            picture: Picture::Diagram,
            fact: UNREAD,
            ..step(
                "A large group under KIP-848",
                "Added up over all partitions, the time without a reader is {unread}. Only {stopped} of the sixty partitions are ever without a reader, for {longest} at most. So the new protocol helps when few partitions move, or when one member is slow.",
                "assignor=uniform&partitions=60&consumers=6&rate=60&do=2s:join&t=1.5",
                12.0,
            )
        },
        Step {
            picture: Picture::Diagram,
            fact: LONGEST,
            ..step(
                "A crash under KIP-848",
                "C2 crashes, and nobody reads its partitions for {longest}: until C2’s session ends, and then until the other members send their next heartbeats. With KIP-848, the session timeout is a setting of the broker (group.consumer.session.timeout.ms), but it is still 45 s by default. No protocol can know at once whether a silent consumer is dead.",
                "assignor=uniform&do=5s:crash(2)&t=4.5",
                65.0,
            )
        },
    ],
};
