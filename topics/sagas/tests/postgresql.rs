//! Replays what `recorder/record.py` has seen PostgreSQL do, on the tables that the explainer runs.

use super::runs;
use sagas::model::tables::{Reader, Tables};
use serde_json::Value;
use testkit::Json;

/// Publishes every row that the reader finds, and returns their ids as a JSON array.
fn drain(tables: &mut Tables, reader: Reader) -> Value {
    let mut ids = Vec::new();
    while let Some(id) = tables.next(reader) {
        tables.confirm(reader, id);
        ids.push(id);
    }
    Value::from(ids)
}

#[test]
fn relays_find_the_rows_recorded_from_postgresql() {
    let mut polls = 0;
    let mut skips = 0;
    for case in runs::vectors("postgresql") {
        let mut tables = Tables::default();
        for step in case.list("steps") {
            let id = || step.u32("id");
            match step.text("do") {
                "insert" => assert_eq!(tables.insert(), id(), "{case}"),
                "commit" => tables.commit(id()),
                "rollback" => tables.roll_back(id()),
                // Any other step is a poll, by each of the three kinds of relay.
                _ => {
                    assert_eq!(drain(&mut tables, Reader::Unsent), step["unsent"], "{case}");
                    assert_eq!(drain(&mut tables, Reader::AboveLastId), step["last_id"], "{case}");
                    assert_eq!(drain(&mut tables, Reader::Log), step["log"], "{case}");
                    polls += 1;
                    if step["last_id"] != step["unsent"] {
                        skips += 1;
                    }
                }
            }
        }
    }

    assert!(skips > 0, "no poll by id has skipped a row");
    runs::agrees(
        "polls of an outbox: PostgreSQL 15, on the rows found as unsent, above the last id and by \
         logical decoding; crashes, sagas and event logs are left out",
        polls,
    );
}
