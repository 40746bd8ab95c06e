//! What “Try to break it” says if the settings describe Cassandra:
//!
//! - the *premises* of a verdict, which are the settings that it depends on;
//! - why a guarantee cannot be judged;
//! - the *remedies* that Cassandra has, with lines of code for the user's driver.

use super::{read_quorum, write_quorum};
use crate::model::level::Level;
use crate::settings::{Driver, ReadRepair, Setting, Settings};
use explainer::faults::{Instruction, Premise, Remedy};
use explainer::words::count;

/// The key of the premise that a replica has a write on disk when it acknowledges. It is no setting
/// of the model.
pub const COMMIT_LOG: &str = "commit-log";
/// The smallest replication factor with which a quorum survives the restart of a node.
const SAFE_FACTOR: usize = 3;

const LEVELS_MANUAL: &str =
    "https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html";
const ALTER_KEYSPACE_MANUAL: &str = "https://cassandra.apache.org/doc/latest/cassandra/developing/cql/ddl.html#alter-keyspace-statement";
const PYTHON_PROFILES_MANUAL: &str =
    "https://docs.datastax.com/en/developer/python-driver/latest/execution_profiles.html";
const SPRING_QUERIES_MANUAL: &str = "https://docs.spring.io/spring-data/cassandra/reference/cassandra/repositories/query-methods.html";

pub fn premises_of_reads(settings: &Settings) -> Vec<Premise> {
    let level = level_or_count(settings.level_of_reads(), read_quorum(settings));
    premises_with(settings, Premise::new(Setting::ReadLevel, format!("reads at {level}")))
}

pub fn premises_of_durability(settings: &Settings) -> Vec<Premise> {
    let words = "no power cut on several replicas at once".into();
    premises_with(settings, Premise { key: COMMIT_LOG, words })
}

/// The premises that all verdicts share, and one more. A verdict does not show a premise whose text
/// is empty.
fn premises_with(settings: &Settings, specific: Premise) -> Vec<Premise> {
    let write_level = level_or_count(settings.level_of_writes(), write_quorum(settings));
    let replicas = count(settings.replication_factor(), "replica");
    let centres = count(settings.data_centres, "data centre");
    let clocks = if settings.clock_skew.is_zero() { "clocks that agree" } else { "" };
    vec![
        Premise::new(Setting::WriteLevel, format!("writes at {write_level}")),
        specific,
        Premise::new(Setting::DataCentres, format!("{replicas} in {centres}")),
        Premise::new(Setting::ClockSkew, clocks),
        Premise::new(Setting::Replicas, ""),
        Premise::new(Setting::ReplicasPerDc, ""),
        Premise::new(Setting::ConflictResolution, ""),
    ]
}

fn level_or_count(level: Level, quorum: usize) -> String {
    if matches!(level, Level::Count(_)) { quorum.to_string() } else { level.name().into() }
}

/// Why the model cannot say whether an acknowledged write survives; `None` if it can.
pub fn doubt_about_durability(settings: &Settings) -> Option<String> {
    if settings.driver == Driver::None || write_quorum(settings) != 1 {
        return None;
    }
    let why = "only one node has the write when it is acknowledged, and by default Cassandra \
               syncs its commit log every 10 s. A power cut there can lose the write, and the \
               model has none";
    Some(why.into())
}

/// Why the model cannot say what one client sees over time; `None` if it can. LOCAL_QUORUM promises
/// that only within a data centre.
pub fn doubt_about_sessions(settings: &Settings) -> Option<String> {
    let reads_locally =
        settings.data_centres > 1 && settings.level_of_reads() == Level::LocalQuorum;
    if settings.driver == Driver::None || !reads_locally {
        return None;
    }
    let why = "it depends on whether a user’s next request can reach another data centre, and \
               here a client stays in its own";
    Some(why.into())
}

/// The remedies against missed and lost writes, the cheapest first. The level ALL is not among
/// them, because with it, every restart of a node stops requests.
pub fn remedies(settings: &Settings) -> Vec<Remedy> {
    let centres = settings.data_centres;
    let uses_quorum =
        settings.level_of_writes() == Level::Quorum || settings.level_of_reads() == Level::Quorum;
    let usual = if uses_quorum && centres == 1 { Level::Quorum } else { Level::LocalQuorum };

    let mut higher_levels = Vec::new();
    higher_levels.extend(raise_levels(settings, usual, usual));
    if centres > 2 {
        higher_levels.extend(raise_levels(settings, Level::Quorum, Level::Quorum));
    }
    if centres > 1 {
        higher_levels.extend(raise_levels(settings, Level::EachQuorum, Level::LocalQuorum));
    }

    let with_third_replica = |remedy: Remedy| {
        let name = format!("3 replicas, {}", remedy.name);
        Remedy::together(name, &[remedy, third_replica(settings)])
    };
    let replicas_per_dc = settings.replication_factor() / centres;
    match replicas_per_dc {
        // Two new replicas would be empty, so a quorum of them could miss all data.
        0 | 1 => Vec::new(),
        2 => higher_levels.into_iter().map(with_third_replica).collect(),
        SAFE_FACTOR.. => higher_levels,
    }
}

/// Reads are monotonic if their quorums overlap each other, and each read repairs its quorum before
/// it returns.
pub fn monotonic_remedies(settings: &Settings) -> Vec<Remedy> {
    if settings.read_repair == ReadRepair::Blocking {
        return remedies(settings);
    }

    let mut with_repair = vec![blocking_read_repair()];
    for remedy in remedies(settings) {
        let name = format!("{}, with read repair", remedy.name);
        with_repair.push(Remedy::together(name, &[remedy, blocking_read_repair()]));
    }
    with_repair
}

fn blocking_read_repair() -> Remedy {
    let change = Setting::ReadRepair.to(ReadRepair::Blocking);
    let instruction = Instruction::lines("ALTER TABLE <table> WITH read_repair = 'BLOCKING';");
    let cost = "A read that finds replicas apart waits until it has repaired them.";
    let risk = "A read repairs only the rows that it selects, so a write to several rows of a \
                partition can be seen in part.";
    Remedy::new("blocking read repair", vec![change]).in_product(vec![instruction], cost, risk)
}

/// Raises the levels of writes and reads to these. `None` if both are that high already.
fn raise_levels(settings: &Settings, write: Level, read: Level) -> Option<Remedy> {
    // A count has no rank, and so is lower than any named level.
    let rank = |level| Level::NAMED.iter().position(|named| *named == level);
    let raises_writes = rank(settings.level_of_writes()) < rank(write);
    let raises_reads = rank(settings.level_of_reads()) < rank(read);
    let name = match (raises_writes, raises_reads) {
        (false, false) => return None,
        (true, false) => format!("writes at {}", write.name()),
        (false, true) => format!("reads at {}", read.name()),
        (true, true) if write == read => format!("reads and writes at {}", read.name()),
        (true, true) => format!("writes at {}, reads at {}", write.name(), read.name()),
    };

    let mut changes = Vec::new();
    if raises_writes {
        changes.extend(write.for_writes());
    }
    if raises_reads {
        changes.extend(read.for_reads());
    }

    // A driver has one default level. It becomes the level of reads, and writes override it if they
    // need another.
    let mut instructions = Vec::new();
    if raises_reads || write == read {
        instructions.push(set_default_level(settings.driver, read));
    }
    if write != read {
        instructions.push(set_write_level(settings.driver, write));
    }

    let (cost, risk) = cost_and_risk(settings, write);
    let cost = format!(
        "{cost} A statement or profile that sets a lower level keeps it, until you raise that, too."
    );
    Some(Remedy::new(name, changes).in_product(instructions, cost, risk))
}

/// What a remedy with this level of writes costs every day, and the worst that it can do.
fn cost_and_risk(settings: &Settings, write: Level) -> (&'static str, &'static str) {
    match write {
        Level::EachQuorum => (
            "Each write waits for a majority in every data centre.",
            "While one data centre is down or cut off, all writes fail. If each key is used from \
             only one data centre, LOCAL_QUORUM is enough.",
        ),
        Level::Quorum if settings.data_centres > 1 => (
            "Each request waits for another data centre.",
            "In a data centre that is cut off from the others, all requests fail.",
        ),
        _ => (
            "Each request waits for a majority of replicas, and reads load more of them.",
            "Requests fail while half of a key’s replicas are down. With a replication factor of \
             2, that is every restart, so check yours first.",
        ),
    }
}

/// It has no name, because it is only offered together with higher levels.
fn third_replica(settings: &Settings) -> Remedy {
    let change = if settings.replicas_per_dc == 0 {
        Setting::Replicas.to(SAFE_FACTOR * settings.data_centres)
    } else {
        Setting::ReplicasPerDc.to(SAFE_FACTOR)
    };
    let instruction = Instruction::manual(
        "Then raise each replication factor of 2 to 3 with ALTER KEYSPACE, keeping the class and \
         every data centre’s name. After that, run a full repair of the keyspace on each node in \
         turn.",
        ALTER_KEYSPACE_MANUAL,
    );
    let cost =
        "A third replica needs three nodes in each data centre, and half as much disk again.";
    let risk = "It is empty until the repair has ended, so a read at ONE or LOCAL_ONE can then \
                find no row.";
    Remedy::new("", vec![change]).in_product(vec![instruction], cost, risk)
}

/// gocql writes `LOCAL_QUORUM` as `LocalQuorum`.
fn go_name(level: Level) -> String {
    let mut name = String::new();
    for word in level.name().split('_') {
        let (initial, rest) = word.split_at(1);
        name += initial;
        name += &rest.to_ascii_lowercase();
    }
    name
}

fn set_default_level(driver: Driver, level: Level) -> Instruction {
    let name = level.name();
    match driver {
        Driver::Java => {
            Instruction::lines(format!("datastax-java-driver.basic.request.consistency = {name}"))
        }
        Driver::Java3 => Instruction::lines(format!(
            "cluster.getConfiguration().getQueryOptions().setConsistencyLevel(ConsistencyLevel.\
             {name});"
        )),
        Driver::Spring => Instruction::lines(format!(
            "# For the session that Spring Boot creates. In Boot 2, the prefix is \
             spring.data.cassandra.\n\
             spring.cassandra.request.consistency={name}"
        )),
        // The driver refuses a mixture of profiles and session defaults, so no line of code suits
        // every program.
        Driver::Python => Instruction::manual(
            format!(
                "Set consistency_level to {name} in the ExecutionProfile for \
                 EXEC_PROFILE_DEFAULT. If you use no profiles, set the session’s \
                 default_consistency_level instead."
            ),
            PYTHON_PROFILES_MANUAL,
        ),
        Driver::Gocql => Instruction::lines(format!(
            "// Before CreateSession:\ncluster.Consistency = gocql.{}",
            go_name(level)
        )),
        Driver::None | Driver::Unknown => Instruction::manual(
            format!("Set your driver’s default consistency level to {name}."),
            LEVELS_MANUAL,
        ),
    }
}

fn set_write_level(driver: Driver, level: Level) -> Instruction {
    let name = level.name();
    match driver {
        Driver::Java => Instruction::lines(format!(
            "// For each write:\n\
             statement = statement.setConsistencyLevel(ConsistencyLevel.{name});"
        )),
        // Version 3 changes the statement itself, and returns it as a plain `Statement`.
        Driver::Java3 => Instruction::lines(format!(
            "// For each write:\nstatement.setConsistencyLevel(ConsistencyLevel.{name});"
        )),
        Driver::Spring => Instruction::manual(
            format!(
                "Give each write the level {name}: in the WriteOptions of a template’s call, or \
                 with @Consistency on a repository’s query method."
            ),
            SPRING_QUERIES_MANUAL,
        ),
        Driver::Python => Instruction::lines(format!(
            "# For each write:\nstatement.consistency_level = ConsistencyLevel.{name}"
        )),
        Driver::Gocql => Instruction::lines(format!(
            "// For each write:\nquery = query.Consistency(gocql.{})",
            go_name(level)
        )),
        Driver::None | Driver::Unknown => Instruction::manual(
            format!("Give each write the consistency level {name}."),
            LEVELS_MANUAL,
        ),
    }
}
