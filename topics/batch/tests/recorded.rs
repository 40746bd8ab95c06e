//! Compares our `Plan` with the jobs that `recorder/record.py` has run on a real Spark: every
//! result row must come from the same splits, and be written by the same task.

use super::runs;
use batch::model::{File, Operation, Origin, Plan, Query, Record, sum_by_key};
use serde_json::{Value, json};
use testkit::Json;

/// The split that a record comes from, once for each of the file's records that it represents.
fn splits_of(record: &Record) -> Vec<usize> {
    match record.origin {
        Origin::Split(split) => vec![split; record.count],
        Origin::Table => Vec::new(),
    }
}

/// The results in the recorder's form: key, splits, count or joined row, and task.
fn rows(plan: &Plan, file: &File) -> Vec<Value> {
    let mut rows = Vec::new();
    let is_same = |one: &Record, other: &Record| (one.key, one.salt) == (other.key, other.salt);
    for (task, input) in plan.inputs(plan.writing_stage()).iter().enumerate() {
        // A count has one row for each key.
        if plan.table.is_empty() {
            for sum in sum_by_key(input) {
                let splits: Vec<_> = input
                    .iter()
                    .filter(|record| is_same(record, &sum))
                    .flat_map(splits_of)
                    .collect();
                rows.push(json!([
                    Some(sum.salted_key(file)).filter(|key| !key.is_empty()),
                    splits,
                    sum.count,
                    task
                ]));
            }
        }

        // A join has one row for each record that matches a row of the table.
        let at_hand = if plan.operation == Operation::BroadcastJoin { &plan.table } else { input };
        for row in at_hand.iter().filter(|record| record.origin == Origin::Table) {
            let matches = input
                .iter()
                .filter(|record| record.origin != Origin::Table && is_same(record, row));
            rows.extend(matches.map(|record| {
                json!([record.salted_key(file), splits_of(record), file.name(row.key), task])
            }));
        }
    }
    rows
}

fn sorted(rows: &[Value]) -> Vec<String> {
    let mut rows: Vec<_> = rows.iter().map(Value::to_string).collect();
    rows.sort();
    rows
}

#[test]
fn every_result_comes_from_the_recorded_tasks_of_spark() {
    let mut compared = 0;
    for case in runs::vectors("spark") {
        let file = File::of_words(
            &case.list("words").iter().map(|word| word.as_str().unwrap()).collect::<Vec<_>>(),
        );
        let operation = match case.text("job") {
            "count" => Operation::Count,
            "combine" => Operation::CombinedCount,
            "join" => Operation::ShuffleJoin,
            _ => Operation::BroadcastJoin,
        };

        let [splits, reducers, salts] =
            ["splits", "reducers", "salts"].map(|name| case.usize(name));
        let plan = Plan::new(&file, Query { operation, splits, reducers, salts, table_rows: 0 });
        assert_eq!(sorted(&rows(&plan, &file)), sorted(case.list("rows")), "{case}");
        assert_eq!(plan.shuffled(), case.usize("shuffled"), "{case}");
        compared += case.list("rows").len();
    }

    runs::agrees(
        "result rows: Spark 4.0 in local mode, for counts, combiners, salted keys and both joins, \
         with each row’s splits and partition and each shuffle’s size; no times or faults",
        compared,
    );
}
