//! The lessons about running a cluster: failures and changes of its members.

use crate::explainers::lesson::{ask, step};
use crate::explainers::{Fact, Lesson, Picture, Step};

pub const RETURN: Lesson = Lesson {
    slug: "return",
    title: "A server that comes back and disturbs",
    steps: &[
        Step {
            ask: ask(
                "C is in term 1 and is cut off for a second. It hears no leader, so it starts an election every 150 to 300 ms. Each election begins a new term. In which term is C after that second?",
                &[("still in term 1", 1.0), ("in term 5", 5.0), ("in term 50", 50.0)],
                "term",
            ),
            parts: &["table"],
            fact: Fact::Named("term", "is C’s term"),
            ..step(
                "Alone with its timer",
                "C is in term {term}. It has raised its term for each election and won none, because its messages reach no other server. A and B do not notice: B is still the leader of term 1.",
                "do=400ms:cut(3)&t=399ms",
                1.39,
            )
        },
        Step {
            ask: ask(
                "C was cut off for a second and kept starting elections, each with a higher term number. Meanwhile B has been a healthy leader, with A as its follower. Now C is connected again. Does B stay the leader?",
                &[("yes, it is healthy", 1.0), ("no", 0.0)],
                "leaders",
            ),
            parts: &["table"],
            fact: Fact::Named("leaders", "servers lead now"),
            ..step(
                "A higher term",
                "C answers B’s heartbeat with its higher term. A leader that hears of a newer term steps down, so a healthy cluster has no leader until the next election. C causes this outage although it has no new log entries.",
                "do=400ms:cut(3);1400ms:heal&t=1399ms",
                1.5,
            )
        },
        Step {
            ask: ask(
                "With pre-vote, a server first asks whether it could win an election, and raises its term only if a majority says yes. During the first term, C is cut off for a second. In which term is C afterwards?",
                &[("in term 1", 1.0), ("in term 5", 5.0), ("in term 50", 50.0)],
                "term",
            ),
            parts: &["table"],
            fact: Fact::Named("term", "is the highest term"),
            ..step(
                "Asking first",
                "C is still in term {term}. No server answers its pre-vote request, so it never starts an election. When it is connected again, it simply follows B.",
                "pre-vote=on&do=400ms:cut(3);1400ms:heal&t=399ms",
                1.48,
            )
        },
        Step {
            picture: Picture::Diagram,
            parts: &["table"],
            fact: Fact::Named("leader", "leads now"),
            ..step(
                "What pre-vote does not stop",
                "With pre-vote, a server asks whether it could win before it starts an election. Here the election timer of [C](node-3) fires although leader B is healthy. C’s log is up to date, so in etcd’s Raft, A and B say yes, and C replaces B. The setting “Check quorum” prevents this: with it, servers ignore requests for votes while they still hear from their leader.",
                "pre-vote=on&do=412ms:elect(3)&t=411ms",
                0.48,
            )
        },
    ],
};

pub const FAILURES: Lesson = Lesson {
    slug: "failures",
    title: "How many crashes three, four and five survive",
    steps: &[
        Step {
            parts: &["table"],
            fact: Fact::Named("committed", "values are committed"),
            ..step(
                "Three servers, one crash",
                "Server A crashes, and then a client writes a value. B and C are two of three servers, a majority, so the value is committed. A cluster of three survives one crash.",
                "do=400ms:crash(1);420ms:write&t=399ms",
                0.48,
            )
        },
        Step {
            ask: ask(
                "Now the cluster has four servers. Two of the four crash, and the leader is not one of them. A client writes a value. Will it be committed?",
                &[("yes, half of them are left", 1.0), ("no", 0.0)],
                "committed",
            ),
            parts: &["table"],
            fact: Fact::Named("committed", "values are committed"),
            ..step(
                "Four servers, two crashes",
                "The value is not committed, because two of four servers are not a majority. Four servers survive only one crash, just as three do, and the fourth is one more machine that can fail. That is why clusters have an odd number of servers.",
                "servers=4&do=400ms:crash(1);400ms:crash(3);420ms:write&t=399ms",
                0.52,
            )
        },
        Step {
            ask: ask(
                "There are five servers, and two followers crash. A client writes a value. Will it be committed?",
                &[("yes", 1.0), ("no", 0.0)],
                "committed",
            ),
            parts: &["table"],
            fact: Fact::Named("committed", "values are committed"),
            ..step(
                "Five servers, two crashes",
                "The value is committed, because three of five servers are a majority. Five servers survive two crashes. Surviving one more crash takes two more servers, and the leader has to send them every entry, too.",
                "servers=5&do=400ms:crash(1);400ms:crash(3);420ms:write&t=399ms",
                0.5,
            )
        },
        Step {
            parts: &["table"],
            fact: Fact::Named("leaders", "servers lead"),
            ..step(
                "Five servers in two regions",
                "A, B and C are in one region, D and E in another. Now the first region fails. D and E are not a majority, so they cannot elect a leader. However you divide the servers between two regions, there is one region that the cluster cannot do without.",
                "servers=5&regions=2&do=400ms:outage(1)&t=399ms",
                0.9,
            )
        },
        Step {
            ask: ask(
                "Five servers are spread over three regions: two regions have two servers each, and the third has one. The leader’s region fails. Do the remaining servers elect a new leader?",
                &[("yes", 1.0), ("no", 0.0)],
                "leaders",
            ),
            parts: &["table"],
            fact: Fact::Named("leaders", "servers lead"),
            ..step(
                "Five servers in three regions",
                "Three of five servers are left, so they elect a new leader. No region has more than two servers, so any single region may fail. The price is that every commit waits for a round trip to another region.",
                "servers=5&regions=3&do=400ms:outage(1)&t=399ms",
                0.65,
            )
        },
        Step {
            parts: &["table"],
            fact: Fact::Named("stranded", "committed values are on no running server"),
            ..step(
                "If the majority never returns",
                "A, B and C in region 1 commit v1 while D and E in region 2 are cut off. Then region 1 is lost for good. An operator can start a new cluster from D’s data, as etcd’s --force-new-cluster does. That gives up Raft’s promise: v1 was committed, and no survivor has it.",
                "servers=5&regions=2&do=380ms:cut(45);400ms:write;450ms:outage(1);451ms:heal&t=399ms",
                0.6,
            )
        },
    ],
};

pub const MEMBERS: Lesson = Lesson {
    slug: "members",
    title: "Adding, removing and catching up",
    steps: &[
        Step {
            ask: ask(
                "A cluster of three gets a fourth server while it runs. How many servers must then store an entry before it is committed?",
                &[("2", 2.0), ("3", 3.0), ("4", 4.0)],
                "majority",
            ),
            parts: &["table"],
            fact: Fact::Named("majority", "servers are a majority"),
            ..step(
                "A new server",
                "A majority is now {majority} of four. The list of members is an entry of the log, and the new server D gets the whole log from the leader. Servers are added or removed one at a time, so every old majority shares a server with every new one.",
                "do=300ms:write;400ms:add(4)&t=399ms",
                0.49,
            )
        },
        Step {
            ask: ask(
                "In a cluster of three, C is dead. An operator adds D to replace it, but D fails as it starts. A and B are still healthy. Is the next value committed?",
                &[("yes", 1.0), ("no", 0.0)],
                "committed",
            ),
            parts: &["table"],
            fact: Fact::Named("committed", "values are committed"),
            ..step(
                "Replacing a dead server",
                "The value is not committed. A and B were two of three members, a majority. With D added, they are only two of four. They cannot even remove D again, because a membership change needs a majority, too.",
                "do=350ms:crash(3);400ms:add(4);401ms:crash(4);420ms:write&t=399ms",
                0.52,
            )
        },
        Step {
            ask: ask(
                "In a cluster of three, C is dead. An operator first removes C and then adds D, but D fails as it starts. A and B are still healthy. Is the next value committed?",
                &[("yes", 1.0), ("no", 0.0)],
                "committed",
            ),
            parts: &["table"],
            fact: Fact::Named("committed", "values are committed"),
            ..step(
                "Remove first, then add",
                "The value is committed. The members are now A, B and D, so A and B are still a majority. Remove a dead server before you add its replacement.",
                "do=350ms:crash(3);360ms:remove(3);400ms:add(4);401ms:crash(4);420ms:write&t=359ms",
                0.5,
            )
        },
        Step {
            parts: &["table"],
            fact: Fact::Named("snapshots", "snapshots were sent and installed"),
            ..step(
                "A server that is far behind",
                "A log cannot grow for ever, so each server saves its state in a snapshot and drops the entries before it, shown in grey. C was down and needs some of those entries. The leader sends it the snapshot instead, and then the rest of the log.",
                "snapshot=4&do=250ms:crash(3);260ms:write;290ms:write;320ms:write;350ms:write;420ms:restart(3)&t=419ms",
                0.515,
            )
        },
    ],
};
