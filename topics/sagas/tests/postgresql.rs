//! Replays what `recorder/record.py` has seen PostgreSQL do, on the tables that the explainer runs.

use super::runs;
use sagas::model::tables::{Reader, Tables};
use serde_json::Value;
use testkit::Json;

fn drain(tables: &mut Tables, reader: Reader) -> Value {
    Value::from_iter(std::iter::from_fn(|| {
        tables.next(reader).inspect(|id| tables.confirm(reader, *id))
    }))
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
                _ => {
                    assert_eq!(drain(&mut tables, Reader::Unsent), step["unsent"], "{case}");
                    assert_eq!(drain(&mut tables, Reader::AboveLastId), step["last_id"], "{case}");
                    assert_eq!(drain(&mut tables, Reader::Log), step["log"], "{case}");
                    polls += 1;
                    skips += usize::from(step["last_id"] != step["unsent"]);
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
