//! What a verdict on Cassandra rests on, and the remedies that Cassandra has, in the spelling of
//! the user's driver.

use super::quorum_sizes;
use crate::model::level::Level;
use crate::settings::{Driver, ReadRepair, Setting, Settings};
use explainer::faults::{Instruction, Premise, Remedy};
use explainer::words::count;

/// The key of the premise that a replica has a write on disk when it acknowledges. It is no setting
/// of the model.
pub const COMMIT_LOG: &str = "commit-log";
/// The least with which a quorum survives the restart of a node.
const SAFE_FACTOR: usize = 3;
const LEVELS_MANUAL: &str =
    "https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html";

/// The replicas of a key in each data centre.
fn local_factor(settings: &Settings) -> usize {
    settings.replication_factor() / settings.data_centres
}

/// Durability does not depend on reads, and `with_reads` leaves them out.
pub fn premises(settings: &Settings, with_reads: bool) -> Vec<Premise> {
    let [w, r] = quorum_sizes(settings);
    let level = |level, count: u8| {
        if matches!(level, Level::Count(_)) { count.to_string() } else { level.name().into() }
    };
    let replicas = count(settings.replication_factor(), "replica");
    let mut all = vec![
        Premise::new(
            Setting::WriteLevel,
            format!("writes at {}", level(settings.level_of_writes(), w)),
        ),
        if with_reads {
            Premise::new(
                Setting::ReadLevel,
                format!("reads at {}", level(settings.level_of_reads(), r)),
            )
        } else {
            Premise { key: COMMIT_LOG, words: "no power cut on several replicas at once".into() }
        },
        Premise::new(
            Setting::DataCentres,
            format!("{replicas} in {}", count(settings.data_centres, "data centre")),
        ),
        Premise::new(
            Setting::ClockSkew,
            if settings.clock_skew.is_zero() { "clocks that agree" } else { "" },
        ),
    ];
    all.extend(
        [Setting::Replicas, Setting::ReplicasPerDc, Setting::ConflictResolution]
            .map(|it| Premise::new(it, "")),
    );
    all
}

/// Why the model cannot say whether an acknowledged write survives.
pub fn doubt_about_durability(settings: &Settings) -> Option<String> {
    let [w, _] = quorum_sizes(settings);
    let why = "only one node has the write when it is acknowledged, and by default Cassandra \
               syncs its commit log every 10 s. A power cut there can lose the write, and the \
               model has none";
    (w == 1 && settings.driver != Driver::None).then(|| why.into())
}

/// Why the model cannot say what one client sees over time. LOCAL_QUORUM promises that only within
/// a data centre.
pub fn doubt_about_sessions(settings: &Settings) -> Option<String> {
    let reads_locally =
        settings.data_centres > 1 && settings.level_of_reads() == Level::LocalQuorum;
    let why = "it depends on whether a user’s next request can reach another data centre, and \
               here a client stays in its own";
    (reads_locally && settings.driver != Driver::None).then(|| why.into())
}

/// The candidates, the cheapest first. ALL is none of them: with it, every restart of a node stops
/// requests.
pub fn remedies(settings: &Settings) -> Vec<Remedy> {
    let uses_quorum =
        [settings.level_of_writes(), settings.level_of_reads()].contains(&Level::Quorum);
    let usual =
        if uses_quorum && settings.data_centres == 1 { Level::Quorum } else { Level::LocalQuorum };
    let mut targets = vec![[usual, usual]];
    if settings.data_centres > 2 {
        targets.push([Level::Quorum, Level::Quorum]);
    }
    if settings.data_centres > 1 {
        targets.push([Level::EachQuorum, Level::LocalQuorum]);
    }
    let raised = targets.into_iter().filter_map(|target| raised_levels(settings, target));
    match local_factor(settings) {
        // New replicas are empty, so a quorum of them could miss all data.
        0 | 1 => Vec::new(),
        SAFE_FACTOR.. => raised.collect(),
        _ => raised
            .map(|it| {
                Remedy::together(format!("3 replicas, {}", it.name), &[it, third_replica(settings)])
            })
            .collect(),
    }
}

/// Reads are monotonic if they overlap each other, and each repairs its quorum before it returns.
pub fn monotonic_remedies(settings: &Settings) -> Vec<Remedy> {
    if settings.read_repair == ReadRepair::Blocking {
        return remedies(settings);
    }
    let repair =
        Remedy::new("blocking read repair", vec![Setting::ReadRepair.to(ReadRepair::Blocking)])
            .in_product(
                vec![Instruction::lines("ALTER TABLE <table> WITH read_repair = 'BLOCKING';")],
                "A read that finds replicas apart waits until it has repaired them.",
                "A read repairs only the rows that it selects, so a write to several rows of a \
                 partition can be seen in part.",
            );
    let with_repair = |it: Remedy| {
        Remedy::together(format!("{}, with read repair", it.name), &[it, repair.clone()])
    };
    [repair.clone()].into_iter().chain(remedies(settings).into_iter().map(with_repair)).collect()
}

/// Raises the levels of writes and reads to the target's. `None` if both are that high already.
fn raised_levels(settings: &Settings, [write, read]: [Level; 2]) -> Option<Remedy> {
    let rank = |level| Level::NAMED.iter().position(|it| *it == level);
    let raises_writes = rank(settings.level_of_writes()) < rank(write);
    let raises_reads = rank(settings.level_of_reads()) < rank(read);
    let name = match (raises_writes, raises_reads) {
        (false, false) => return None,
        (true, false) => format!("writes at {}", write.name()),
        (false, true) => format!("reads at {}", read.name()),
        (true, true) if write == read => format!("reads and writes at {}", read.name()),
        (true, true) => format!("writes at {}, reads at {}", write.name(), read.name()),
    };
    let changes =
        [write.for_writes().filter(|_| raises_writes), read.for_reads().filter(|_| raises_reads)];
    let mut instructions = Vec::new();
    if raises_reads || write == read {
        instructions.push(set_default_level(settings.driver, read));
    }
    if write != read {
        instructions.push(set_write_level(settings.driver, write));
    }
    let (cost, risk) = match write {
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
    };
    let cost = format!(
        "{cost} A statement or profile that sets a lower level keeps it, until you raise that, too."
    );
    Some(Remedy::new(name, changes.into_iter().flatten().collect()).in_product(
        instructions,
        cost,
        risk,
    ))
}

fn third_replica(settings: &Settings) -> Remedy {
    let change = match settings.replicas_per_dc {
        0 => Setting::Replicas.to(SAFE_FACTOR * settings.data_centres),
        _ => Setting::ReplicasPerDc.to(SAFE_FACTOR),
    };
    let instruction = Instruction::manual(
        "Then raise each replication factor of 2 to 3 with ALTER KEYSPACE, keeping the class and every data centre’s \
         name. After that, run a full repair of the keyspace on each node in turn.",
        "https://cassandra.apache.org/doc/latest/cassandra/developing/cql/ddl.html#alter-keyspace-statement",
    );
    Remedy::new("", vec![change]).in_product(
        vec![instruction],
        "A third replica needs three nodes in each data centre, and half as much disk again.",
        "It is empty until the repair has ended, so a read at ONE or LOCAL_ONE can then find no \
         row.",
    )
}

/// gocql writes `LOCAL_QUORUM` as `LocalQuorum`.
fn go_name(level: Level) -> String {
    level
        .name()
        .split('_')
        .map(|word| [&word[..1], &word[1..].to_ascii_lowercase()].concat())
        .collect()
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
            "# For the session that Spring Boot creates. In Boot 2, the prefix is spring.data.cassandra.\n\
             spring.cassandra.request.consistency={name}"
        )),
        // The driver refuses a mixture of the two ways, so no line suits every program.
        Driver::Python => Instruction::manual(
            format!(
                "Set consistency_level to {name} in the ExecutionProfile for \
                 EXEC_PROFILE_DEFAULT. If you use no profiles, set the session’s \
                 default_consistency_level instead."
            ),
            "https://docs.datastax.com/en/developer/python-driver/latest/execution_profiles.html",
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
            "// For each write:\nstatement = statement.setConsistencyLevel(ConsistencyLevel.{name});"
        )),
        // Version 3 changes the statement itself, and returns it as a plain `Statement`.
        Driver::Java3 => Instruction::lines(format!(
            "// For each write:\nstatement.setConsistencyLevel(ConsistencyLevel.{name});"
        )),
        Driver::Spring => Instruction::manual(
            format!(
                "Give each write the level {name}: in the WriteOptions of a template’s call, or with @Consistency on a \
                 repository’s query method."
            ),
            "https://docs.spring.io/spring-data/cassandra/reference/cassandra/repositories/query-methods.html",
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
