//! Chooses the consistency levels to simulate from those in a pasted configuration or program.
//!
//! A paste can have many levels, but the simulation has one for writes and one for reads. The
//! weakest is taken, because it decides what is guaranteed. Each `Statement` is a level that
//! `scopes.rs` has found, named after the requests that it applies to (`DEFAULT`, `READS`, …). A
//! `Conversion` tells the user what became of it.

use super::scopes::*;
use super::signs::{BARE_CLUSTER_CONFIG, DOWNGRADING, OWN_SPRING_SESSION};
use crate::model::level::Level;
use crate::settings::{Driver, Setting};
use explainer::Assignment;
use parsers::configuration::{Conversion, Statement};

const LEVELS: [Setting; 2] = [Setting::WriteLevel, Setting::ReadLevel];

/// The levels of all statements with this name.
fn named<'a>(all: &'a [Statement], name: &'a str) -> impl Iterator<Item = Level> + 'a {
    all.iter().filter(move |statement| statement.name == name).filter_map(level_of)
}

pub fn level_of(statement: &Statement) -> Option<Level> {
    Level::NAMED.into_iter().find(|level| level.name() == statement.value)
}

/// `Level::NAMED` is ordered from weak to strong.
fn weakest(levels: impl Iterator<Item = Level>) -> Option<Level> {
    levels.min_by_key(|level| Level::NAMED.iter().position(|candidate| candidate == level))
}

pub fn waits_for_one(level: Level) -> bool {
    matches!(level, Level::Any | Level::One | Level::LocalOne)
}

/// Whether a level waits for as much as another, in every keyspace.
pub fn is_at_least(level: Level, other: Level) -> bool {
    use Level::*;
    let is_wider = matches!(
        (level, other),
        (All, _) | (Quorum | EachQuorum, LocalQuorum) | (EachQuorum, Quorum)
    );
    level == other || waits_for_one(other) || is_wider
}

/// The name of the statements whose level applies to requests that have none of their own.
fn fallback_name(all: &[Statement], driver: Driver) -> &'static str {
    let has = |name| Statement::last(all, name).is_some();
    if has(DEFAULT) || has(READS) || has(WRITES) {
        DEFAULT
    } else if has(SOME_REQUESTS) {
        SOME_REQUESTS
    } else if driver == Driver::Unknown {
        SHELL
    } else {
        DEFAULT
    }
}

/// The level that is simulated for writes, or for reads.
struct Simulated {
    level: Level,
    /// The names of the statements from which it was chosen.
    sources: [&'static str; 2],
}

/// Returns the choice for writes, and then that for reads.
fn simulated_levels(all: &[Statement], driver: Driver) -> [Simulated; 2] {
    let fallback = fallback_name(all, driver);
    let default = weakest(named(all, fallback)).unwrap_or(driver.default_level());

    let choose = |explicit: &'static str, without_level: &str| {
        let some_have_no_level = Statement::last(all, without_level).is_some();
        match weakest(named(all, explicit)) {
            Some(level) if !some_have_no_level => Simulated { level, sources: [explicit; 2] },
            level => {
                let level = weakest(level.into_iter().chain([default])).unwrap_or(default);
                Simulated { level, sources: [explicit, fallback] }
            }
        }
    };
    [choose(WRITES, PLAIN_WRITE), choose(READS, PLAIN_READ)]
}

/// `None` if the statement is not about consistency levels.
pub fn convert(statement: &Statement, all: &[Statement], driver: Driver) -> Option<Conversion> {
    let simulated = simulated_levels(all, driver);

    // For statements that may lower the level without the paste showing it.
    let in_doubt = |why: &str| {
        if simulated.iter().all(|chosen| waits_for_one(chosen.level)) {
            Conversion::Unused("the simulated levels wait for only one replica anyway".into())
        } else {
            Conversion::unmodelled(&LEVELS, why)
        }
    };
    let unused = |why: &str| Conversion::Unused(why.into());

    Some(match statement.name {
        VARIABLE => Conversion::unmodelled(&LEVELS, "the paste does not show its value"),
        DOWNGRADING => in_doubt("it repeats a failed request at a lower level"),
        OLD_SPRING_NAME => in_doubt("it has an effect in Spring Boot 2, but none since 3.0"),
        BARE_CLUSTER_CONFIG if Statement::last(all, DEFAULT).is_none() => {
            in_doubt("it lacks the driver’s defaults")
        }
        BARE_CLUSTER_CONFIG => unused("it states its level"),
        OWN_SPRING_SESSION if driver == Driver::Spring => {
            in_doubt("its session ignores Spring Boot’s properties")
        }
        OWN_SPRING_SESSION => unused("it sets no level"),
        PLAIN_READ | PLAIN_WRITE => unused("it gets the default level"),
        DISCARDED => unused("it returns a new statement, and leaves the old one as it is"),
        SHELL if fallback_name(all, driver) != SHELL => {
            unused("it applies to cqlsh, not to your program")
        }
        DEFAULT | READS | WRITES | SHELL | PROFILE | SOME_REQUESTS => {
            convert_level(statement, &simulated)?
        }
        _ => return None,
    })
}

/// Converts a statement that sets a level, by comparing that level with the simulated ones.
fn convert_level(statement: &Statement, simulated: &[Simulated; 2]) -> Option<Conversion> {
    let name = statement.name;
    let level = level_of(statement)?;
    let mut assignments: Vec<Assignment> = Vec::new();
    let mut is_weaker = false;
    for (chosen, assignment) in simulated.iter().zip([level.for_writes(), level.for_reads()]) {
        let is_source = chosen.sources.contains(&name);
        if is_source && level == chosen.level {
            assignments.extend(assignment);
        } else if is_source || matches!(name, PROFILE | SOME_REQUESTS) {
            is_weaker |= !is_at_least(level, chosen.level);
        }
    }
    Some(if is_weaker {
        Conversion::unmodelled(
            &LEVELS,
            "the requests that use it can wait for fewer replicas than the simulated ones",
        )
    } else if assignments.is_empty() && name == PROFILE {
        Conversion::Unused("it applies only to requests that name the profile".into())
    } else if assignments.is_empty() {
        Conversion::Unused("other levels decide the guarantees".into())
    } else if name != SOME_REQUESTS {
        Conversion::Exact(assignments)
    } else if waits_for_one(level) {
        Conversion::Approximate(assignments, "the paste does not show which requests use it".into())
    } else {
        Conversion::Clamped(assignments, "the paste does not show which requests use it".into())
    })
}
