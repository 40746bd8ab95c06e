//! Replays schedules that were recorded on real PostgreSQL and MariaDB servers, and compares the
//! models' answers, waits and final rows with the recordings.
//!
//! A recorded step has its `session` (from 1), what it does (`do`, such as `read_range`), the
//! answer that it `got`, and, if it had to wait, the step `until` which it did.

use super::runs;
use isolation::model::sql::{Datum, Record};
use isolation::model::{
    Answer, Engine, Failure, IfLocked, Level, MariaDb, Mode, Postgres, Row, Rows, Statement,
};
use isolation::schedule::{Product, Run, read};
use serde_json::json;
use std::collections::BTreeMap;
use testkit::{Json, Value};

fn rows(value: &Value) -> Vec<Row> {
    serde_json::from_value(value.clone()).expect("rows")
}

fn statement(step: &Value) -> Statement {
    let name = step.text("do");
    let (verb, which) = name.split_once('_').unwrap_or((name, ""));
    let rows = || match which {
        "" => Rows::Id(step.i32("row")),
        "if" => Rows::IdAndValue(step.i32("row"), step.i32("was")),
        "range" => Rows::Between(step.i32("from"), step.i32("to")),
        "where" => Rows::ValueAtLeast(step.i32("min")),
        "first" => Rows::First,
        _ => panic!("unknown step {step}"),
    };
    match verb {
        "begin" => Statement::Begin(match step.text("level") {
            "read uncommitted" => Level::ReadUncommitted,
            "read committed" => Level::ReadCommitted,
            "repeatable read" => Level::RepeatableRead,
            "serializable" => Level::Serializable,
            _ => panic!("unknown level in {step}"),
        }),
        "read" => Statement::Read(rows()),
        "lock" => {
            let if_locked = match step["wait"].as_str() {
                Some("nowait") => IfLocked::Fail,
                Some("skip") => IfLocked::Skip,
                _ => IfLocked::Wait,
            };
            Statement::Lock(
                rows(),
                if step["mode"] == "share" { Mode::Share } else { Mode::Update },
                if_locked,
            )
        }
        "set" => Statement::Set(rows(), step.i32("value")),
        "add" => Statement::Add(rows(), step.i32("by")),
        "insert" => Statement::Insert(step.i32("row"), step.i32("value")),
        "delete" => Statement::Delete(rows()),
        "commit" => Statement::Commit,
        "rollback" => Statement::Rollback,
        "timeout" => Statement::Timeout,
        _ => panic!("unknown step {step}"),
    }
}

/// An answer as the recordings write it.
fn written(answer: &Answer) -> Value {
    match answer {
        Answer::Begun => Value::Null,
        Answer::Rows(rows) => {
            json!({ "rows": rows.iter().map(|(row, _)| row).collect::<Vec<_>>() })
        }
        Answer::Changed { changed, matched } if matched == changed => json!({ "changed": changed }),
        Answer::Changed { changed, matched } => json!({ "changed": changed, "matched": matched }),
        Answer::Committed => json!("committed"),
        Answer::RolledBack => json!("rolled back"),
        Answer::Failed(failure) => json!({ "error": match failure {
            Failure::ConcurrentUpdate => "serialization: concurrent",
            Failure::Dependencies => "serialization: read/write",
            Failure::Deadlock => "deadlock",
            Failure::LockTimeout => "lock timeout",
            Failure::NoWait => "nowait",
            Failure::DuplicateKey => "duplicate key",
            Failure::OutOfRange => "out of range",
            Failure::Aborted => "transaction aborted",
        }}),
    }
}

/// A recorded answer without the details that the model does not have.
fn without_details(got: &Value) -> Value {
    match (got["error"].as_str(), got["why"].as_str().and_then(|why| why.split(' ').next())) {
        (Some(error), Some(why)) => json!({ "error": format!("{error}: {why}") }),
        (Some(error), None) => json!({ "error": error }),
        (None, _) => got.clone(),
    }
}

/// The first difference between the model and a recorded schedule.
fn difference<E: Engine>(new: fn(&[Row]) -> E, schedule: &Value) -> Option<String> {
    let mut engine = new(&rows(&schedule["rows"]));
    let steps = schedule.list("steps");
    // For each session, the step whose answer has not come yet.
    let mut unanswered = BTreeMap::new();
    for (now, step) in steps.iter().enumerate() {
        let session = step.u8("session") - 1;
        let statement = statement(step);
        if statement != Statement::Timeout && unanswered.insert(session, now).is_some() {
            return Some(format!("step {now}: the model's session is still waiting"));
        }
        for (session, answer) in engine.execute(session, statement) {
            let sent = unanswered.remove(&session).expect("an answer follows a statement");
            let until = steps[sent]["until"].as_u64().map_or(sent, |until| until as usize);
            if (until, without_details(&steps[sent]["got"])) != (now, written(&answer)) {
                return Some(format!(
                    "step {sent}: the model answers {} after step {now}",
                    written(&answer)
                ));
            }
        }

        // The engine reports a wait for exactly the sessions without an answer.
        let waiting: Vec<_> = engine.state().waits.iter().map(|wait| wait.session).collect();
        assert!(waiting.iter().all(|session| unanswered.contains_key(session)));
        assert!(unanswered.keys().all(|session| waiting.contains(session)));
    }

    let end = engine.committed_rows();
    if !unanswered.is_empty() || end != rows(&schedule["end"]) {
        return Some(format!("ends with {end:?}, {unanswered:?} waiting"));
    }
    None
}

/// Replays the files with these names, and returns the number of schedules.
fn replay<E: Engine>(new: fn(&[Row]) -> E, names: impl IntoIterator<Item = String>) -> usize {
    let mut schedules = 0;
    let mut differences = Vec::new();
    for name in names {
        for schedule in runs::truth(&name).list("vectors") {
            schedules += 1;
            differences
                .extend(difference(new, schedule).map(|why| format!("{name}, {why}\n{schedule}")));
        }
    }
    assert_none(&differences, schedules);
    schedules
}

fn assert_none(differences: &[String], cases: usize) {
    let first = differences.iter().take(6).cloned().collect::<Vec<_>>().join("\n\n");
    assert!(differences.is_empty(), "{} of {cases} differ:\n{first}", differences.len());
}

const POSTGRESQL_LEVELS: [&str; 3] = ["read-committed", "repeatable-read", "serializable"];

#[test]
fn postgresql_answers_as_in_the_collected_schedules() {
    let schedules =
        replay(Postgres::new, POSTGRESQL_LEVELS.map(|level| format!("postgresql-{level}")));
    runs::agrees(
        "written and random schedules: PostgreSQL 15 at three levels, on answers, waits and final \
         rows; errors are compared by kind only",
        schedules,
    );
}

const MARIADB_LEVELS: [&str; 4] =
    ["read-uncommitted", "read-committed", "repeatable-read", "serializable"];

#[test]
fn mariadb_answers_as_in_the_collected_schedules() {
    let schedules = replay(MariaDb::new, MARIADB_LEVELS.map(|level| format!("mariadb-{level}")));
    runs::agrees(
        "written and random schedules: MariaDB 10.11 at four levels, on answers, waits and final \
         rows; errors are compared by kind only",
        schedules,
    );
}

#[test]
fn mariadb_weighs_the_transactions_in_a_deadlock_as_the_server_does() {
    let mut deadlocks = 0;
    let mut differences = Vec::new();
    for name in MARIADB_LEVELS
        .iter()
        .flat_map(|level| [format!("mariadb-{level}"), format!("recorded-mariadb-{level}")])
    {
        for schedule in runs::truth(&name).list("vectors") {
            let mut engine = MariaDb::new(&rows(&schedule["rows"]));
            let steps = schedule.list("steps");
            for (now, step) in steps.iter().enumerate() {
                engine.execute(step.u8("session") - 1, statement(step));

                // The steps that are answered now: earlier ones that have waited until now, and
                // this one unless it waits.
                let mut answered: Vec<_> =
                    steps.iter().filter(|other| other["until"] == now).collect();
                if step["until"].is_null() {
                    answered.push(step);
                }
                // The server reports only its latest deadlock, so two in one step cannot be told
                // apart.
                let reports: Vec<_> =
                    answered.iter().filter_map(|step| step["got"].get("weights")).collect();
                let [reported] = reports[..] else { continue };

                let weights = engine.latest_deadlock().iter().map(|weight| {
                    ((weight.session + 1).to_string(), json!([weight.lock_structs, weight.changes]))
                });
                let weights = Value::Object(weights.collect());
                deadlocks += 1;
                if weights != *reported {
                    differences.push(format!(
                        "{name}, step {now}: the model weighs {weights}\n{schedule}"
                    ));
                }
            }
        }
    }
    assert!(deadlocks > 0);
    assert_none(&differences, deadlocks);
}

#[test]
fn mariadb_answers_as_in_the_newly_recorded_schedules() {
    let schedules =
        replay(MariaDb::new, MARIADB_LEVELS.map(|level| format!("recorded-mariadb-{level}")));
    runs::agrees(
        "random schedules: MariaDB 10.11, on answers, waits and final rows; those that vary from \
         run to run are left out, and in larger recordings a few others differ",
        schedules,
    );
}

#[test]
fn postgresql_answers_as_in_the_newly_recorded_schedules() {
    let schedules = replay(
        Postgres::new,
        POSTGRESQL_LEVELS.map(|level| format!("recorded-postgresql-{level}")),
    );
    runs::agrees(
        "random schedules: PostgreSQL 15, on answers, waits and final rows; those that vary from \
         run to run are left out, and in larger recordings a few others differ",
        schedules,
    );
}

#[test]
fn both_answer_as_in_the_schedules_that_need_rare_rules() {
    assert!(replay(MariaDb::new, ["rare-mariadb".into()]) > 0);
    assert!(replay(Postgres::new, ["rare-postgresql".into()]) > 0);
}

/// A recorded script as text, in one of three ways to name the sessions.
fn script_text(script: &Value, style: usize) -> String {
    let mut text: String = script
        .list("setup")
        .iter()
        .map(|sql| format!("{};\n", sql.as_str().expect("SQL")))
        .collect();
    for step in script.list("steps") {
        let sql = match step.text("do") {
            "sql" => step.text("sql").replace(" WHERE", "\nWHERE").replace(" SET", "\nSET"),
            "begin" => format!("BEGIN ISOLATION LEVEL {}", step.text("level")),
            verb => verb.into(),
        };
        let session = step.u8("session");
        text += &match style % 3 {
            0 => format!("s{session}> {sql};\n"),
            1 => format!("{sql}; -- T{session}\n"),
            _ => format!("-- Session {session}\n{sql};\n"),
        };
    }
    text
}

/// Whether the rows are the same in any order, with numbers to three decimal places.
fn are_same_rows(model: &[Record], recorded: &[Value]) -> bool {
    let own = |cell: &Datum| {
        cell.millionths().map_or(cell.to_string(), |number| format!("{:.3}", number as f64 / 1e6))
    };
    let real = |cell: &Value| match cell.as_f64().or(cell.as_bool().map(f64::from)) {
        Some(number) => format!("{number:.3}"),
        None => cell.as_str().unwrap_or("NULL").into(),
    };
    let mut model: Vec<_> =
        model.iter().map(|(_, cells)| cells.iter().map(own).collect::<Vec<_>>()).collect();
    let mut recorded: Vec<_> =
        recorded.iter().map(|row| row.items().iter().map(real).collect::<Vec<_>>()).collect();
    model.sort();
    recorded.sort();
    model == recorded
}

/// The first difference between the model and a recorded SQL script, whose text is `text`.
fn script_difference(text: &str, script: &Value, product: Product) -> Option<String> {
    let schedule = read(text).for_server(product, Level::ReadCommitted);
    let steps = script.list("steps");
    assert_eq!(schedule.faults, [], "{text}");
    let run = Run::new(&schedule, product, Level::ReadCommitted);
    for beat in &run.beats {
        let Some(answer) = beat.answer() else { continue };
        // The model gives a timeout the answer of the step that has waited.
        let step = beat.step as usize;
        let sent = if steps[step]["do"] == "timeout" { step - 1 } else { step };
        let got = &steps[sent]["got"];
        let until = steps[sent]["until"].as_u64().unwrap_or(sent as u64);
        let is_same = match (got["rows"].as_array(), answer) {
            (Some(rows), Answer::Rows(_) | Answer::Changed { .. }) => {
                are_same_rows(&beat.result, rows)
            }
            _ => without_details(got) == written(answer),
        };
        if !is_same || until != u64::from(beat.turn) {
            return Some(format!(
                "step {sent}: the model answers {} after step {}",
                written(answer),
                beat.turn
            ));
        }
    }
    let end = &run.beats.last().expect("steps").committed_rows;
    if !run.unsent.is_empty() || !are_same_rows(end, script.list("end")) {
        return Some(format!("ends with {end:?}"));
    }
    None
}

fn replay_scripts(product: Product, names: &[String]) -> usize {
    let mut scripts = 0;
    let mut differences = Vec::new();
    for name in names {
        for script in runs::truth(name).list("vectors") {
            scripts += 1;
            let difference = script_difference(&script_text(script, scripts), script, product);
            differences.extend(difference.map(|why| format!("{name}, {why}\n{script}")));
        }
    }
    assert_none(&differences, scripts);
    scripts
}

#[test]
fn mariadb_answers_as_in_the_recorded_scripts() {
    let scripts = replay_scripts(
        Product::MariaDb,
        &MARIADB_LEVELS.map(|level| format!("scripts-mariadb-{level}")),
    );
    runs::agrees(
        "random SQL scripts: MariaDB 10.11, with five columns, aggregates and combined \
         conditions; in larger recordings a few differ",
        scripts,
    );
}

#[test]
fn postgresql_answers_as_in_the_recorded_scripts() {
    let scripts = replay_scripts(
        Product::Postgres,
        &POSTGRESQL_LEVELS.map(|level| format!("scripts-postgresql-{level}")),
    );
    runs::agrees(
        "random SQL scripts: PostgreSQL 15, with five columns, aggregates and combined \
         conditions; in larger recordings a few differ",
        scripts,
    );
}
