//! Lessons on logs, groups and keys.

use crate::explainers::lesson::{ask, step};
use crate::explainers::{Fact, Lesson, Step};

pub const LOGS: Lesson = Lesson {
    slug: "logs",
    title: "A topic is a set of logs",
    steps: &[
        step(
            "A topic and its partitions",
            "The topic “orders” has six partitions, and each is a log: producers append records at its end, and reading does not remove them. A record’s index in its log is its offset. Each log counts from 0, so [partition 0](partition-1) and [partition 1](partition-2) both have a record with offset 3.",
            "consumers=1&rate=6&keys=200&process=60&t=3",
            8.0,
        ),
        Step {
            parts: &["offsets", "lag"],
            fact: Fact::Named("lag", "records of lag"),
            ..step(
                "Position, commit and lag",
                "One consumer reads all six partitions. In each partition, a triangle marks the consumer’s position: the next record that it will fetch. Every 5 s, the consumer commits its positions: it saves them on a broker (a Kafka server). A flag marks this committed offset, where reading resumes after a crash. The lag counts the records from the flags onwards: {lag} after 14 s.",
                "consumers=1&rate=6&keys=200&process=60&t=8",
                14.0,
            )
        },
        Step {
            ask: ask(
                "Each record has one of six keys. The record’s partition is the hash of this key modulo six, because there are six partitions. How many of the six partitions get records?",
                &[("all six", 6.0), ("fewer", 5.0)],
                "used",
            ),
            parts: &["keys"],
            fact: Fact::Named("used", "of 6 partitions get records"),
            ..step(
                "A key has its partition",
                "In this run, {used} of the six partitions get records. Two of the six keys hash to the same partition, just as two dice may show the same number. A key keeps its partition unless partitions are added. With thousands of keys, each partition gets a similar number of records. (Kafka’s producer hashes keys with murmur2.)",
                "consumers=1&rate=12&keys=6&process=40&t=0.3",
                12.0,
            )
        },
        Step {
            ask: ask(
                "A topic has six partitions, and four out of every five records have the same key. What share of all records ends up in the busiest partition?",
                &[("17%", 17.0), ("40%", 40.0), ("60%", 60.0), ("80%", 80.0)],
                "busiest",
            ),
            parts: &["keys"],
            fact: Fact::Named("busiest", "of all records are in one partition"),
            ..step(
                "A hot key",
                "The busiest partition gets {busiest} of all records. More partitions would not change that: all records with the same key go to one partition, and a partition has only one reader in a group. So one consumer has to process all records with the hot key.",
                "consumers=3&rate=12&keys=8&hot=80&t=0.3",
                12.0,
            )
        },
        step(
            "Records without a key",
            "These records have no keys. A producer fills a batch for one partition (16 KiB in Kafka, 16 records here), and then picks another partition at random. In the long run the load is even, but after 12 s it is still uneven. Kafka keeps the order only within a partition, so records in different partitions may be processed out of order.",
            "consumers=3&rate=20&keys=0&t=1",
            12.0,
        ),
    ],
};

pub const GROUP: Lesson = Lesson {
    slug: "group",
    title: "One group, many consumers",
    steps: &[
        Step {
            ask: ask(
                "Every second, 12 records arrive, and the group’s only consumer needs 150 ms for each record. How far behind is the group after 30 s?",
                &[
                    ("not at all", 0.0),
                    ("about 60 records", 60.0),
                    ("about 200 records", 200.0),
                    ("about 360 records", 360.0),
                ],
                "lag",
            ),
            fact: Fact::Named("lag", "records behind"),
            ..step(
                "One consumer, six partitions",
                "The consumer can process 6.7 records a second, but 12 arrive. After 30 s, it has processed {processed} of {produced} records. Even a processed record counts as lag until its offset is committed, so the group is {lag} records behind. No record is lost: all wait in their logs.",
                "consumers=1&span=30&t=2",
                30.0,
            )
        },
        step(
            "A second consumer",
            "In a group, a partition has only one reader at a time. So [C1](consumer-1) and [C2](consumer-2) share the work: each reads three partitions. Together they can process 13 records a second, and only 12 arrive. But most records arrive in C2’s partitions, so C2 falls behind.",
            "consumers=2&span=30&t=2",
            20.0,
        ),
        Step {
            ask: ask(
                "Two topics have three partitions each, and two consumers start. An assignor decides who reads what. In each topic, the range assignor gives every consumer a range of neighbouring partitions. How many partitions does the busier consumer get?",
                &[("3", 3.0), ("4", 4.0), ("5", 5.0)],
                "most",
            ),
            fact: Fact::Named("most", "of 6 partitions for the busier consumer"),
            ..step(
                "The range assignor",
                "The busier consumer gets {most} of the six partitions. The range assignor divides each topic separately: in both topics, the first consumer gets two of the three partitions. With ten such topics, the first consumer would have 20 partitions, and the second one only 10.",
                "topics=2&partitions=3&consumers=2&begin=empty&t=2",
                8.0,
            )
        },
        Step {
            ask: ask(
                "Two topics have three partitions each, and two consumers start. The round-robin assignor goes through the partitions of all topics, and gives them to the two consumers in turn. How many partitions does the busier consumer get?",
                &[("3", 3.0), ("4", 4.0)],
                "most",
            ),
            fact: Fact::Named("most", "of 6 partitions for the busier consumer"),
            ..step(
                "The round-robin assignor",
                "Each consumer gets {most} partitions. With the range assignor instead, the split would be less even, but it gives partition 0 of both topics to the same consumer. If the topics have the same keys and the same number of partitions (co-partitioned topics), this consumer can join their records.",
                "topics=2&partitions=3&consumers=2&assignor=roundrobin&begin=empty&t=2",
                8.0,
            )
        },
        Step {
            parts: &["coordinator"],
            ..step(
                "The leader of the group",
                "In Kafka’s default (“classic”) protocol, one of the consumers decides who reads which partition. The broker that coordinates the group makes this consumer the leader. The leader runs an algorithm, the assignor, and the broker passes the result on to all members without reading it. So you can write your own assignor.",
                "begin=empty&rate=4",
                8.0,
            )
        },
    ],
};

pub const IDLE: Lesson = Lesson {
    slug: "idle",
    title: "More consumers than partitions",
    steps: &[
        step(
            "Four consumers, four partitions",
            "The topic “orders” has four partitions, and each of the four consumers reads one of them. In a group, a partition has only one reader at a time.",
            "partitions=4&consumers=4&keys=200&t=2",
            4.0,
        ),
        Step {
            ask: ask(
                "The topic “orders” has four partitions. Six consumers have joined the group, which will now assign the partitions. How many of the six consumers will have nothing to read?",
                &[("0", 0.0), ("1", 1.0), ("2", 2.0), ("4", 4.0)],
                "idle",
            ),
            fact: Fact::Named("idle", "of 6 consumers have nothing to read"),
            ..step(
                "Six consumers, four partitions",
                "In a group, a partition has only one reader, so four partitions keep only four consumers busy. The other {idle}, [C5](consumer-5) and [C6](consumer-6), are spares. (Since Kafka 4.2 there are share groups, in which several consumers read one partition. But they do not process its records in order.)",
                "partitions=4&consumers=6&keys=200&begin=empty&t=2",
                9.0,
            )
        },
        Step {
            ask: ask(
                "Four of the six consumers read a partition each, and the other two are spares. Now C1, one of the readers, leaves the group. How many of the five other consumers will have nothing to read?",
                &[("0", 0.0), ("1", 1.0), ("2", 2.0)],
                "idle",
            ),
            fact: Fact::Named("idle", "of 5 consumers have nothing to read"),
            ..step(
                "A reader leaves",
                "After C1 leaves, {idle} of the five remaining members has nothing to read. Only C1’s partition had to move, but all {moved} partitions changed readers: the default rule, the range assignor, deals them all out again. Idle consumers have a cost: every such reassignment (a rebalance) waits for them, too.",
                "partitions=4&consumers=6&keys=200&do=1s:leave(1)&t=0.9",
                6.0,
            )
        },
        Step {
            ask: ask(
                "A group has six consumers, but its topic has only four partitions. Now the topic gets two more. Clients learn of new partitions within 5 s here (300 s by default). How many consumers have nothing to read in the end?",
                &[("0", 0.0), ("1", 1.0), ("2", 2.0)],
                "idle",
            ),
            fact: Fact::Named("idle", "of 6 consumers have nothing to read"),
            ..step(
                "More partitions",
                "After the topic grows to six partitions, {idle} of the six consumers have nothing to read. One of the consumers, the group’s leader, learns of the new partitions from a broker, and asks for a rebalance. Partitions can be added to a topic, but never removed. And new partitions change where keys go: see the lesson “Keys, order, and adding partitions”.",
                "partitions=4&consumers=6&keys=200&metadata=5&do=1s:grow(orders,2)&t=0.9",
                12.0,
            )
        },
        Step {
            fact: Fact::Named("lag", "records behind"),
            ..step(
                "A hot key in a large group",
                "In this run, 90% of all records have the same key, and so they all go to partition 1. The reader of this partition, C2, falls behind, while the other five consumers have little or nothing to do. After 30 s, the group is {lag} records behind. More consumers would not help, but more evenly spread keys would.",
                "partitions=4&consumers=6&hot=90&span=30&t=2",
                30.0,
            )
        },
    ],
};

pub const ORDER: Lesson = Lesson {
    slug: "order",
    title: "Keys, order, and adding partitions",
    steps: &[
        Step {
            parts: &["keys"],
            ..step(
                "Order within a partition",
                "All records with key 1 go to [partition 5](partition-6), and only [C3](consumer-3) reads that partition. So these records are processed in the order in which they were appended. Between two partitions there is no such order: a later record may be processed first.",
                "keys=6&rate=10&follow=key-1&t=0.8",
                10.0,
            )
        },
        Step {
            ask: ask(
                "This group uses the eager protocol: in a rebalance, every member gives up all its partitions. Offsets are committed automatically. Every few seconds, a consumer joins or leaves gracefully. How many records are processed a second time?",
                &[("0", 0.0), ("about 20", 20.0), ("about 100", 100.0)],
                "again",
            ),
            fact: Fact::Named("again", "records are processed twice"),
            ..step(
                "Order during a rebalance",
                "In this run, {again} records are processed twice, and the records of each key are processed in order. With automatic commits, a consumer using the eager protocol commits before it gives up a partition, and the next reader starts at the committed offset.",
                "keys=6&rate=10&do=2s:join;9s:leave(2);16s:join&t=1.5",
                24.0,
            )
        },
        Step {
            ask: ask(
                "The records have six different keys. A key’s partition is the hash of the key modulo the number of partitions. Now the topic grows from six partitions to nine. How many of the six keys go to another partition after that?",
                &[("0", 0.0), ("2", 2.0), ("4", 4.0), ("6", 6.0)],
                "rekeyed",
            ),
            breaks: &["order"],
            parts: &["keys"],
            fact: Fact::Named("rekeyed", "of 6 keys go to another partition"),
            ..step(
                "Keys and new partitions",
                "After the topic grows from six partitions to nine, {rekeyed} of the six keys go to another partition, while older records with these keys still wait in the old partition. So the reader of the new partition may process a later record before an earlier one. That happens in this run.",
                "keys=6&rate=16&process=180&metadata=3&do=8s:grow(orders,3)&t=7.5",
                24.0,
            )
        },
        Step {
            fact: Fact::Check("order"),
            ..step(
                "Adding partitions, keeping the order",
                "When a topic gets more partitions, Kafka does not move the old records. Here the order still holds, because the producers pause until all old records have been processed, and until every producer knows the new partitions. You have to arrange such a pause yourself. If order matters, it is easier to begin with more partitions than you need.",
                "keys=6&rate=8&process=60&span=40&metadata=3&do=8s:rate(0);12s:grow(orders,3);22s:rate(8)&t=7.5",
                34.0,
            )
        },
        Step {
            ask: ask(
                "Producers append 10 records a second for 20 s, and 8% of them cannot be processed. Such a record goes to a retry topic. After three failed attempts, it is set aside in a dead-letter topic. How many records end up in the dead-letter topic?",
                &[],
                "set-aside",
            ),
            breaks: &["order"],
            fact: Fact::Named("set-aside", "records are dead letters"),
            ..step(
                "A retry topic and the order",
                "After three attempts each, {set-aside} records are in the dead-letter topic. While a record waits in the retry topic, later records with the same key are processed. So with a retry topic, records with the same key may be processed out of order, as they are here.",
                "keys=6&rate=10&bad=8&fail=topics&span=20&t=1",
                24.0,
            )
        },
    ],
};
