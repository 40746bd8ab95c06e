//! Lessons on the cost of rebalances, by protocol.

use crate::explainers::lesson::{ask, step};
use crate::explainers::{Fact, Lesson, Picture, Step};

const STOPPED: Fact = Fact::Named("stopped", "of 6 partitions had no reader for a while");
const MOVED: Fact = Fact::Named("moved", "of 9 partitions moved");
const LONGEST: Fact = Fact::Named("longest", "without a reader, at most");

pub const EAGER: Lesson = Lesson {
    slug: "eager",
    title: "Join and leave, the eager way",
    steps: &[
        Step {
            parts: &["coordinator"],
            ..step(
                "A fourth consumer",
                "[C4](consumer-4) finds the broker that coordinates the group, and sends it a request to join. Now the group has to rebalance: it reassigns its partitions and starts a new generation (a numbered version of the group). The other members do not know that yet, because a broker never calls a consumer: it only answers the consumer’s requests.",
                "do=2s:join&t=1.5",
                2.2,
            )
        },
        Step {
            ask: ask(
                "C4 has asked to join a group of three, so the group has to rebalance: to reassign its partitions. The members send a heartbeat to a broker every 3 s, and learn of the rebalance from the answer. How many of the six partitions have no reader for a while?",
                &[("1", 1.0), ("2", 2.0), ("6", 6.0)],
                "stopped",
            ),
            picture: Picture::Diagram,
            fact: STOPPED,
            ..step(
                "What a join stops",
                "When C4 joins, all {stopped} partitions have no reader for a while, as the hatched bars show. In a rebalance, every member has to join again. First it gives up all its partitions, even those that it gets back a moment later. This is Kafka’s default, called the eager protocol.",
                "do=2s:join&t=2.2",
                9.0,
            )
        },
        Step {
            ask: ask(
                "Four consumers read nine partitions. The range assignor gives the first partitions to C1, the next ones to C2, and so on. C2 leaves, and its two partitions need a new reader. How many of the nine partitions change readers?",
                &[("2", 2.0), ("3", 3.0), ("4", 4.0), ("6", 6.0)],
                "moved",
            ),
            fact: MOVED,
            ..step(
                "The range assignor when a member leaves",
                "When C2 leaves, the rebalance moves {moved} partitions, though {least} would have been enough. The range assignor does not remember who read what: it divides all partitions among the remaining members from scratch. So C3 gets C2’s partitions, but loses one of its own to C4.",
                "partitions=9&consumers=4&do=2s:leave(2)&t=1.5",
                9.0,
            )
        },
        Step {
            ask: ask(
                "Four consumers read nine partitions, divided as evenly as possible. C1 has the most. Now C2 leaves. The sticky assignor lets the other members keep their partitions, if possible. How many of the nine partitions get another reader?",
                &[("2", 2.0), ("3", 3.0), ("4", 4.0), ("9", 9.0)],
                "moved",
            ),
            fact: MOVED,
            ..step(
                "The sticky assignor when a member leaves",
                "When C2 leaves, only its {moved} partitions get a new reader. But the sticky assignor uses the eager protocol, too, in which each member first gives up all its partitions. So all {stopped} partitions had no reader for a while.",
                "partitions=9&consumers=4&assignor=sticky&do=2s:leave(2)&t=1.5",
                9.0,
            )
        },
        Step {
            parts: &["coordinator"],
            ..step(
                "A group begins",
                "Three consumers join an empty group. When the first one joins, the broker that coordinates the group waits 3 s for more (group.initial.rebalance.delay.ms). If another joins meanwhile, it waits 3 s longer. Only then are the partitions assigned. Without this delay, the three consumers might cause three rebalances.",
                "begin=empty&rate=4",
                9.0,
            )
        },
    ],
};

pub const STOP: Lesson = Lesson {
    slug: "stop",
    title: "Why everything stops",
    steps: &[
        Step {
            ask: ask(
                "This group uses the eager protocol: in a rebalance, every member gives up all its partitions and joins again. C2 starts on a record that takes 20 s, and C4 joins 2 s later. How long is a partition without a reader, at most?",
                &[("below 1 s", 0.6), ("about 3 s", 3.0), ("about 16 s", 16.0), ("about 45 s", 45.0)],
                "longest",
            ),
            picture: Picture::Diagram,
            fact: LONGEST,
            ..step(
                "Waiting for the slowest",
                "The partitions of C1 and C3 have no reader for up to {longest}. The partitions are reassigned only when all members have joined again. C1 and C3 soon give up their partitions and join. Then they have to wait for C2, which joins after it has finished its batch.",
                "do=2s:slow(2,20);4s:join&t=3.5",
                28.0,
            )
        },
        Step {
            ask: ask(
                "C2 starts on a record that takes 20 s. C4 joins 2 s later, and the rebalance waits for C2. But here a consumer has to leave the group after 10 s without polling for records (max.poll.interval.ms). How long is a partition without a reader, at most?",
                &[("below 1 s", 0.6), ("about 6 s", 6.0), ("about 16 s", 16.0)],
                "longest",
            ),
            picture: Picture::Diagram,
            fact: LONGEST,
            ..step(
                "A time limit for slow members",
                "The longest time without a reader is {longest}. After 10 s without a poll, C2 counts as stuck, and the group goes on without it. C3 gets C2’s partitions, and processes the record that stalled C2, this time at normal speed. By default, max.poll.interval.ms is 5 minutes, so a group with the eager protocol may stand still for that long.",
                "poll=10&do=2s:slow(2,20);4s:join&t=3.5",
                28.0,
            )
        },
        Step {
            picture: Picture::Diagram,
            fact: Fact::Named("took", "for one rebalance"),
            ..step(
                "Many records in a poll",
                "A consumer polls for a batch of records: up to 500 by default (max.poll.records). At 150 ms for each record, 75 s may pass until the consumer polls again, and only then can it join a rebalance. So this rebalance takes {took}. With smaller batches, members join again sooner.",
                "batch=500&rate=60&process=150&span=30&do=15s:join&t=14",
                86.0,
            )
        },
        Step {
            ask: ask(
                "Before a consumer gives up partitions, it runs a callback, onPartitionsRevoked. Here the callback writes results to a database, which takes 4 s. C4 joins, so the three other members give up their partitions. How long is a partition without a reader, at most?",
                &[("about 1 s", 1.0), ("about 4 s", 4.2), ("about 12 s", 12.0)],
                "longest",
            ),
            picture: Picture::Diagram,
            fact: LONGEST,
            ..step(
                "Work before giving up partitions",
                "The longest time without a reader is {longest}. All members run their 4 s onPartitionsRevoked callbacks at about the same time, so the group waits only once. But during that time, nobody reads any partition.",
                "revoke=4000&do=2s:join&t=1.5",
                12.0,
            )
        },
        Step {
            charts: &["unread", "moved"],
            fact: Fact::Named("unread", "without a reader, added up over all partitions"),
            ..step(
                "The price of one join",
                "Six consumers read sixty partitions, and a seventh consumer joins. Only {least} partitions have to move, but {moved} do. During the rebalance, all {stopped} go unread for up to {longest}. Added up over all partitions, that is {unread}. In a group with six partitions and three consumers, the sum is only 2 s. So the price of an eager rebalance grows with the group.",
                "partitions=60&consumers=6&rate=60&do=2s:join&t=1.5",
                12.0,
            )
        },
    ],
};

pub const COOPERATIVE: Lesson = Lesson {
    slug: "cooperative",
    title: "Cooperative rebalancing",
    steps: &[
        Step {
            ask: ask(
                "This group uses the cooperative-sticky assignor: its three members go on reading during a rebalance. C4 joins. How many of the six partitions have no reader for a while?",
                &[("1", 1.0), ("2", 2.0), ("6", 6.0)],
                "stopped",
            ),
            picture: Picture::Diagram,
            fact: STOPPED,
            ..step(
                "A cooperative join",
                "Only {stopped} of the six partitions is without a reader, for {longest}. Members give up only partitions that another member will read (KIP-429). C4 processes {again} records a second time, because C2 had not committed them. In a group as small as this, the default (eager) protocol is no worse: it stops all six partitions, but for half a second at most.",
                "assignor=cooperative-sticky&do=2s:join&t=1.5",
                9.0,
            )
        },
        Step {
            ask: ask(
                "A generation is a numbered version of a group, and each round of a rebalance begins a new one. This group uses the cooperative protocol, and is in generation 1 when C4 joins. In which generation does C4 get its partition?",
                &[("2", 2.0), ("3", 3.0), ("4", 4.0)],
                "generation",
            ),
            parts: &["coordinator"],
            fact: Fact::Named("generation", "is the group’s generation"),
            ..step(
                "The rounds of a cooperative join",
                "C4 gets its partition in generation {generation}, because one join takes two rounds. In the first round, C2 gives up a partition, and nobody gets it. Then C2 joins again, and the second round gives the partition to C4. So the partition never has two readers.",
                "assignor=cooperative-sticky&do=2s:join&t=1.5",
                9.0,
            )
        },
        Step {
            ask: ask(
                "This group uses the cooperative protocol: members give up only the partitions that move. C2 works on one record for 20 s, and C4 joins meanwhile. How many of the six partitions have no reader for a while?",
                &[("1", 1.0), ("3", 3.0), ("6", 6.0)],
                "stopped",
            ),
            picture: Picture::Diagram,
            fact: STOPPED,
            ..step(
                "A slow member in a cooperative group",
                "Only {stopped} of the six partitions is without a reader, for {longest}. The rebalance takes {took}, because all members have to join again, and C2 does so only after its slow record. But meanwhile the other members go on reading their partitions.",
                "assignor=cooperative-sticky&do=2s:slow(2,20);4s:join&t=3.5",
                36.0,
            )
        },
        Step {
            ask: ask(
                "Six consumers read sixty partitions, and C7 joins. The eager protocol stops all sixty, and their times without a reader add up to 54 s. With the cooperative protocol, what is the time without a reader, added up over all partitions?",
                &[("about 3 s", 3.0), ("about 20 s", 20.0), ("about 54 s", 54.0)],
                "unread",
            ),
            picture: Picture::Diagram,
            fact: Fact::Named("unread", "without a reader, added up over all partitions"),
            ..step(
                "A large cooperative group",
                "Added up over all partitions, the time without a reader is {unread}. Only {stopped} of the sixty partitions are ever without a reader, for {longest} at most. The more partitions keep their readers, the more the cooperative protocol saves.",
                "assignor=cooperative-sticky&partitions=60&consumers=6&rate=60&do=2s:join&t=1.5",
                12.0,
            )
        },
        Step {
            picture: Picture::Diagram,
            fact: STOPPED,
            ..step(
                "A member leaves a cooperative group",
                "C2 leaves a group that uses the cooperative protocol. C2’s partitions are free at once, so no other member has to give one up, and the rebalance needs only one round. C1 and C3 never stop reading. C2’s partitions have no reader until C1 and C3 have joined again: each does so after its next heartbeat and its current batch.",
                "assignor=cooperative-sticky&do=2s:leave(2)&t=1.5",
                9.0,
            )
        },
        Step {
            picture: Picture::Diagram,
            fact: STOPPED,
            ..step(
                "Kafka’s default assignors",
                "By default, a consumer has a list of two assignors: range and cooperative-sticky. While range is on the list, the consumer has to use the eager protocol: it gives up all its partitions in every rebalance. So when C4 joins, all {stopped} partitions have no reader for a while. To use the cooperative protocol, remove range from the list and restart the consumers one by one.",
                "do=2s:join&t=1.5",
                9.0,
            )
        },
    ],
};

pub const CRASH: Lesson = Lesson {
    slug: "crash",
    title: "When a consumer crashes",
    steps: &[
        Step {
            ask: ask(
                "C2 crashes without telling its group, which uses Kafka’s default timeouts. For how long does nobody read C2’s partitions?",
                &[("3 s", 3.0), ("10 s", 10.0), ("45 s", 45.0), ("300 s", 300.0)],
                "longest",
            ),
            picture: Picture::Diagram,
            fact: LONGEST,
            ..step(
                "A consumer crashes",
                "Nobody reads C2’s partitions for {longest}. The broker that coordinates the group waits until it has had no heartbeat from C2 for 45 s (session.timeout.ms). Only then does it remove C2 and begin a rebalance.",
                "do=5s:crash(2)&t=4.5",
                60.0,
            )
        },
        Step {
            fact: Fact::Named("lag", "records behind"),
            ..step(
                "The lag after a crash",
                "C2 has crashed, and records pile up in its two partitions. The group removes C2 only after 45 s without a heartbeat, and is now {lag} records behind, mostly in C2’s partitions. After a clean shutdown, there is no such wait: the consumer says that it is leaving, and the other members find out at their next heartbeats.",
                "do=5s:crash(2)&t=40",
                49.0,
            )
        },
        Step {
            ask: ask(
                "This group has a short session timeout: it removes a member after 6 s without a heartbeat. C2 crashes. For how long does nobody read C2’s partitions?",
                &[("about 2 s", 2.0), ("about 7 s", 7.0), ("about 45 s", 45.0)],
                "longest",
            ),
            picture: Picture::Diagram,
            fact: LONGEST,
            ..step(
                "A shorter session",
                "Nobody reads C2’s partitions for {longest}: until C2’s session has ended, and the other members have joined again. The session timeout is 6 s here. The default is 45 s (session.timeout.ms), and before Kafka 3.0 it was 10 s. The next step shows the price of a short session.",
                "session=6&heartbeat=2&do=5s:crash(2)&t=4.5",
                16.0,
            )
        },
        Step {
            ask: ask(
                "This group removes a member after 6 s without a heartbeat. C2 does not crash, but a garbage collection stops it for 15 s. How many rebalances does this pause cause?",
                &[("0", 0.0), ("1", 1.0), ("2", 2.0)],
                "rebalances",
            ),
            picture: Picture::Diagram,
            fact: Fact::Named("rebalances", "rebalances"),
            ..step(
                "Considered dead",
                "C2’s 15 s garbage collection pause causes {rebalances} rebalances: one when C2’s session ends, and one when C2 comes back. The other members process {again} of C2’s records again, because C2 had not committed them. When C2 wakes up and tries to commit these records, the coordinator refuses.",
                "session=6&heartbeat=2&do=5s:hang(2,15)&t=4.5",
                30.0,
            )
        },
        Step {
            parts: &["coordinator"],
            ..step(
                "The commit of a zombie",
                "A garbage collection stops C2 for 15 s. The session timeout here is 6 s, so the group goes on without C2. When C2 wakes up, it is a zombie: it acts as a member, but its member id is no longer valid. So the group’s coordinator refuses its heartbeat and its commit (UNKNOWN_MEMBER_ID). That protects the group’s offsets, but does not undo what C2 has done outside of Kafka. Then C2 joins again.",
                "session=6&heartbeat=2&do=5s:hang(2,15)&t=19",
                30.0,
            )
        },
    ],
};
