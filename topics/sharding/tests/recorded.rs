//! Replays what PostgreSQL answered to `recorder/record.py`.

use super::runs;
use serde_json::Value;
use sharding::model::{Condition, Key, Scheme};
use testkit::Json;

fn key(value: &Value) -> Key {
    value
        .as_i64()
        .map(Key::Integer)
        .or(value.as_str().map(|text| Key::Text(text.into())))
        .unwrap_or(Key::Null)
}

fn keys(value: &Value) -> Vec<Key> {
    value.items().iter().map(key).collect()
}

fn scheme(table: &Value) -> Scheme {
    match (table["modulus"].as_u64(), table["default"].as_bool()) {
        (Some(modulus), _) => Scheme::Hash { modulus: modulus as u32 },
        (_, Some(has_default)) => {
            Scheme::List { lists: table.list("lists").iter().map(keys).collect(), has_default }
        }
        _ => Scheme::Range { borders: keys(&table["borders"]) },
    }
}

fn condition(kind: &str, keys: Vec<Key>) -> Condition {
    match kind {
        "equals" | "in" => Condition::OneOf(keys),
        "between" => Condition::Between(keys[0].clone(), keys[1].clone()),
        "at-least" => Condition::AtLeast(keys[0].clone()),
        "below" => Condition::Below(keys[0].clone()),
        "expression" => Condition::Unknown,
        other => panic!("no condition {other}"),
    }
}

#[test]
fn rows_go_to_the_recorded_partitions() {
    let mut cases = 0;
    for table in runs::vectors("postgresql") {
        let scheme = scheme(&table);
        for route in table.list("routes") {
            assert_eq!(
                scheme.route(&key(&route[0])).map(u64::from),
                route[1].as_u64(),
                "{route} in {scheme:?}"
            );
            cases += 1;
        }
    }
    runs::agrees(
        "inserted rows: PostgreSQL 15, on which range, list or hash partition takes the row, if \
         any; only keys of one column, and all partitions on one machine",
        cases,
    );
}

#[test]
fn queries_scan_the_recorded_partitions() {
    let mut cases = 0;
    for table in runs::vectors("postgresql") {
        let scheme = scheme(&table);
        for plan in table.list("plans") {
            let condition = condition(plan.text(0), keys(&plan[1]));
            assert_eq!(Value::from(scheme.prune(&condition)), plan[2], "{plan} in {scheme:?}");
            cases += 1;
        }
    }
    runs::agrees(
        "query plans: PostgreSQL 15, on which partitions the query scans; joins, indexes and \
         moves are not compared",
        cases,
    );
}
