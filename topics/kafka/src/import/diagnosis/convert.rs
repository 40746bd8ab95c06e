//! Turns the pasted settings of a client or a broker into the simulator's.
//!
//! A `Statement` is one pasted setting, such as `enable.auto.commit=false`, under its canonical
//! name from `spellings.rs`. Its `Conversion` is exact, approximate, unused (it has no effect on
//! the run) or unmodelled (it matters, but cannot be simulated). The texts tell the user why. Each
//! function here handles one family of settings, and returns `None` for the others.

use super::producer::Producer;
use crate::client::Client;
use crate::settings::{AssignorChoice, Commit, OffsetReset, Setting, Settings};
use explainer::{Assignment, Millis, Seconds};
use parsers::configuration::{Conversion, HANDLER, Statement, switch};

const AUTO_COMMIT: &str = "enable.auto.commit";
const AUTO_STORE: &str = "enable.auto.offset.store";
const ACK_MODE: &str = "listener.ack-mode";
/// With a shorter retention, an ordinary outage of the consumers can outlast it.
const SHORT_RETENTION_MS: i64 = 3_600_000;

/// `all` are the statements of the paste, and `defaults` are the client's. `None` means that the
/// statement needs no conversion, because it is a plain value of its setting.
pub fn convert(
    statement: &Statement,
    all: &[Statement],
    defaults: &Settings,
) -> Option<Conversion> {
    let client = defaults.client;
    Producer { all, defaults }
        .convert(statement)
        .or_else(|| commit_interval(statement, client))
        .or_else(|| commits(statement, all, client))
        .or_else(|| topic(statement, all))
        .or_else(|| offsets(statement, all))
        .or_else(|| protocol(statement, all))
        .or_else(|| group(statement, client))
}

fn unused(why: &str) -> Conversion {
    Conversion::Unused(why.into())
}

fn exactly(assignment: Assignment) -> Conversion {
    Conversion::of(Some(assignment))
}

/// Whether the value has a word. `choose` ignores case and punctuation.
fn has_word(statement: &Statement, word: &str) -> bool {
    statement.choose(&[(word, ())]).is_some()
}

/// Whether the value is neither empty nor null.
pub fn is_set(statement: &Statement) -> bool {
    !["", "null", "None", "nil"].contains(&&*statement.value)
}

pub fn is_exactly_once(statement: &Statement) -> bool {
    has_word(statement, "exactlyonce")
}

/// What decides when offsets are committed.
fn commits(statement: &Statement, all: &[Statement], client: Client) -> Option<Conversion> {
    let exactly = |commit: Commit| exactly(Setting::Commit.to(commit));
    let assuming = |commit: Commit, why: &str| {
        Conversion::Approximate(vec![Setting::Commit.to(commit)], why.into())
    };
    let by_hand =
        || assuming(Commit::AfterBatch, "it assumes that your code commits only finished work");
    let when_marked = || {
        assuming(Commit::Periodic, "it assumes that your code marks a record only when it is done")
    };
    let unreadable =
        || Conversion::unmodelled(&[Setting::Commit], "the value is a variable, or unknown here");
    let is_on = |name| Statement::last(all, name).and_then(|last| switch(&last.value));
    let has_store = matches!(client, Client::Librdkafka | Client::Unknown);

    Some(match statement.name {
        AUTO_COMMIT if client == Client::Streams => {
            unused("Kafka Streams always commits by itself")
        }
        AUTO_COMMIT => match (switch(&statement.value), client) {
            (None, _) => unreadable(),
            (Some(false), _) if Statement::last(all, ACK_MODE).is_some() => {
                unused("the ack-mode decides")
            }
            (Some(false), Client::Spring) | (Some(true), Client::KafkaJs) => {
                exactly(Commit::AfterBatch)
            }
            (Some(false), _) => by_hand(),
            (Some(true), Client::Sarama) => when_marked(),
            (Some(true), _) if has_store && is_on(AUTO_STORE) == Some(false) => when_marked(),
            (Some(true), _) => exactly(Commit::Auto),
        },
        AUTO_STORE if !has_store => unused("only librdkafka has this setting"),
        AUTO_STORE if is_on(AUTO_COMMIT) == Some(false) => {
            unused("your code decides what is committed")
        }
        AUTO_STORE => match switch(&statement.value) {
            Some(true) => exactly(Commit::Auto),
            Some(false) => when_marked(),
            None => unreadable(),
        },
        ACK_MODE if is_on(AUTO_COMMIT) == Some(true) => {
            unused("it counts only without automatic commits")
        }
        ACK_MODE if has_word(statement, "batch") => exactly(Commit::AfterBatch),
        ACK_MODE if has_word(statement, "manual") => by_hand(),
        ACK_MODE if ["record", "time", "count"].iter().any(|mode| has_word(statement, mode)) => {
            assuming(Commit::AfterBatch, "this mode also commits only finished work")
        }
        "processing.guarantee" if is_exactly_once(statement) => exactly(Commit::Transaction),
        "processing.guarantee" if has_word(statement, "atleastonce") => exactly(Commit::Periodic),
        ACK_MODE | "processing.guarantee" => unreadable(),
        "DisableAutoCommit" => by_hand(),
        "AutoCommitMarks" => when_marked(),
        "GreedyAutoCommit" => {
            assuming(Commit::BeforeBatch, "records can be committed as soon as they are polled")
        }
        HANDLER => Conversion::unmodelled(
            &[Setting::Processing],
            "code is not analysed, and may commit a record before its work is done",
        ),
        "async-acks" => unused("Spring still commits in order"),
        _ => return None,
    })
}

fn commit_interval(statement: &Statement, client: Client) -> Option<Conversion> {
    Some(match statement.name {
        "auto.commit.interval.ms" if client == Client::Streams => {
            unused("Kafka Streams uses commit.interval.ms")
        }
        "auto.commit.interval.ms" if client == Client::KafkaJs => {
            unused("it only adds commits within a batch")
        }
        "auto.commit.interval.ms"
            if client == Client::Librdkafka && statement.millis() == Some(0) =>
        {
            Conversion::unmodelled(
                &[Setting::CommitInterval],
                "in librdkafka, 0 turns the periodic commit off",
            )
        }
        "commit.interval.ms" if client != Client::Streams => {
            unused("only Kafka Streams has this setting")
        }
        "commit.interval.ms" => match statement.millis() {
            Some(millis) => exactly(Setting::CommitInterval.to(Millis(millis.unsigned_abs()))),
            None => Conversion::unmodelled(&[Setting::CommitInterval], "the value is a variable"),
        },
        _ => return None,
    })
}

/// The replication factor of a topic that code or a manifest creates.
fn topic(statement: &Statement, all: &[Statement]) -> Option<Conversion> {
    let is_beside_partitions = |replicas: &Statement| {
        all.iter().any(|other| {
            other.name == "num.partitions" && other.at.line.abs_diff(replicas.at.line) <= 1
        })
    };
    let states_own_factor = all.iter().any(|other| match other.name {
        "replication.factor" => other.count().is_some(),
        "replicas" => is_beside_partitions(other),
        _ => false,
    });

    // Java creates a topic with `new NewTopic(name, partitions, (short) replicas)`.
    let arguments: Vec<_> = statement.value.split(',').collect();
    let replicas = match (statement.name, arguments.as_slice()) {
        ("default.replication.factor", _) if states_own_factor => {
            return Some(unused("the topic’s own replication factor counts"));
        }
        ("replication.factor", _) => statement.count(),
        ("replicas", _) if is_beside_partitions(statement) => statement.count(),
        ("replicas", _) => {
            return Some(unused("without partitions beside it, it may count pods"));
        }
        ("NewTopic", [_, _, last]) if !last.contains('=') => {
            last.replace("(short)", "").trim().parse().ok()
        }
        ("NewTopic", _) => return Some(unused("only three plain arguments are read")),
        _ => return None,
    };
    Some(match replicas.and_then(|count| usize::try_from(count).ok()) {
        Some(count) => exactly(Setting::ReplicationFactor.to(count)),
        None => Conversion::unmodelled(&[Setting::ReplicationFactor], "the value is a variable"),
    })
}

/// What decides where a consumer begins.
fn offsets(statement: &Statement, all: &[Statement]) -> Option<Conversion> {
    let may_skip = |why| Conversion::unmodelled(&[Setting::Reset], why);
    Some(match statement.name {
        "auto.offset.reset" if Statement::last(all, "ConsumeStartOffset").is_some() => {
            unused("ConsumeStartOffset decides where a new partition is begun")
        }
        "auto.offset.reset" | "ConsumeStartOffset" => {
            let to_first =
                ["earliest", "smallest", "beginning", "oldest", "true", "atstart", "firstoffset"];
            let to_last = ["latest", "largest", "newest", "false", "end", "lastoffset"];
            let earliest = statement.choose(&to_first.map(|word| (word, OffsetReset::Earliest)));
            let latest = statement.choose(&to_last.map(|word| (word, OffsetReset::Latest)));
            match earliest.or(latest) {
                Some(reset) => exactly(Setting::Reset.to(reset)),
                None => may_skip("the simulator knows only earliest and latest"),
            }
        }
        "offsets.topic.replication.factor"
            if statement.count().is_none_or(|replicas| replicas < 2) =>
        {
            may_skip(
                "with one replica, a lost disk takes the group’s offsets with it, which the model \
                 leaves out",
            )
        }
        "retention.ms" if statement.millis().is_some_and(|millis| millis < SHORT_RETENTION_MS) => {
            may_skip("so short a retention can delete unread records, which the model leaves out")
        }
        "offsets.topic.replication.factor" | "offsets.commit.required.acks" => {
            unused("the model never loses offsets")
        }
        "retention.ms" => unused("no run lasts that long"),
        _ => return None,
    })
}

/// What depends on whether the group uses KIP-848.
fn protocol(statement: &Statement, all: &[Statement]) -> Option<Conversion> {
    let says = |name, word| Statement::last(all, name).is_some_and(|last| has_word(last, word));
    let is_modern = says("group.protocol", "consumer")
        || Statement::last(all, "kgo.ServerSideBalancer").is_some();
    let is_range = says("group.remote.assignor", "range");
    let modern_assignor =
        if is_range { AssignorChoice::ServerRange } else { AssignorChoice::Uniform };
    let modern = || exactly(Setting::Assignor.to(modern_assignor));

    Some(match statement.name {
        "partition.assignment.strategy" | "session.timeout.ms" | "heartbeat.interval.ms"
            if is_modern =>
        {
            unused(
                "with group.protocol=consumer, the broker decides this, and a client must not set \
                 it",
            )
        }
        "group.protocol" | "kgo.ServerSideBalancer" if is_modern => modern(),
        "group.protocol" => unused("only “consumer” changes the protocol"),
        "group.consumer.session.timeout.ms" if !is_modern => {
            unused("it counts only with group.protocol=consumer")
        }
        "group.remote.assignor" if is_modern && is_range => modern(),
        "group.remote.assignor" => {
            unused("only “range” with group.protocol=consumer changes the assignor")
        }
        _ => return None,
    })
}

/// The settings of the group's membership and timeouts.
fn group(statement: &Statement, client: Client) -> Option<Conversion> {
    Some(match statement.name {
        "session.timeout.ms" => in_seconds(statement, Setting::SessionTimeout)?,
        "heartbeat.interval.ms" => in_seconds(statement, Setting::HeartbeatInterval)?,
        "partition.assignment.strategy" if client == Client::Streams => {
            unused("Kafka Streams has its own assignor")
        }
        "partition.assignment.strategy" => assignor(statement),
        "group.instance.id" => exactly(Setting::StaticMembership.to(is_set(statement))),
        "max.poll.records" if client == Client::Librdkafka => {
            unused("librdkafka’s poll returns one record")
        }
        "max.poll.records" if !client.has_max_poll_records() => {
            unused("this client has no such setting")
        }
        "max.poll.interval.ms" if !client.has_poll_limit() => {
            unused("this client has no such setting")
        }
        "rebalanceTimeout" if client.has_poll_limit() => {
            unused("this client uses max.poll.interval.ms instead")
        }
        "rebalanceTimeout" => match statement.millis() {
            Some(millis) => {
                exactly(Setting::MaxPollInterval.to(Seconds(millis.unsigned_abs().div_ceil(1_000))))
            }
            None => Conversion::unmodelled(&[Setting::MaxPollInterval], "the value is a variable"),
        },
        "maxSurge" => {
            let surge: u32 = statement.value.trim_end_matches('%').parse().ok()?;
            Conversion::Approximate(
                vec![Setting::Surge.to(surge > 0)],
                "it replaces one consumer at a time".into(),
            )
        }
        "client.id" => unused("one id does not tell whether all consumers share it"),
        "partitioner.class" | "group.consumer.heartbeat.interval.ms" => {
            unused("the simulator keeps Kafka’s default")
        }
        _ => return None,
    })
}

/// ruby-kafka's `session_timeout: 30` is in seconds, unlike the `sessionTimeout` of KafkaJS.
fn in_seconds(statement: &Statement, setting: Setting) -> Option<Conversion> {
    let is_ruby_name = ["session_timeout", "heartbeat_interval"]
        .iter()
        .any(|name| statement.written.ends_with(name));
    if !is_ruby_name {
        return None;
    }
    let seconds = statement.value.parse::<i64>().ok().filter(|number| *number < 1_000)?;
    Some(Conversion::Exact(vec![Assignment::new(setting, seconds)]))
}

/// The first assignor of a list is used. It is cooperative only if all of the list are.
fn assignor(statement: &Statement) -> Conversion {
    use AssignorChoice::*;
    let options = [
        ("cooperativesticky", CooperativeSticky),
        ("sticky", Sticky),
        ("roundrobin", RoundRobin),
        ("range", Range),
    ];
    match statement.choose(&options) {
        Some(CooperativeSticky) if statement.value.contains(',') => Conversion::Approximate(
            vec![Setting::Assignor.to(Sticky)],
            "an eager assignor in the list keeps the Java client eager".into(),
        ),
        first => Conversion::of(first.map(|assignor| Setting::Assignor.to(assignor))),
    }
}
