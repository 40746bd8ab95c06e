//! Compares the seven layouts with recordings of real databases. A recorded call is a list of its
//! name and arguments, such as `["move", user, city]`.

use super::runs;
use crate::model::{
    Collection, Copies, Field, Indexes, Layout, Operation, Post, Site, Store, Trace, User, WORDS,
};
use explainer::settings::Choice;
use testkit::{Json, Value};

fn word(word: &str) -> u32 {
    WORDS.iter().position(|listed| *listed == word).expect("a known word") as u32
}

fn operation(call: &Value) -> Operation {
    match call.text(0) {
        "publish" => {
            let (first, second) = call.text(4).split_once(' ').unwrap();
            let post = Post {
                author: call.u32(2),
                likes: call.u32(3),
                words: [word(first), word(second)],
            };
            Operation::Publish { id: call.u32(1), post }
        }
        "like" => Operation::Like(call.u32(1)),
        "move" => Operation::Move { user: call.u32(1), city: call.u32(2) },
        "post" => Operation::Post(call.u32(1)),
        "profile" => Operation::Profile(call.u32(1)),
        "total" => Operation::Total,
        "word" => Operation::Word(word(call.text(1))),
        "friends" => Operation::Friends(call.u32(1)),
        other => panic!("no operation {other}"),
    }
}

/// What each operation of a case does in one store.
fn replay(case: &Value, layout: Layout, copies: Copies) -> Vec<Trace> {
    let mut site = Site { users: Vec::new(), posts: Vec::new() };
    for call in case.list("load") {
        match call.text(0) {
            "user" => site.users.push(User { city: call.u32(2), follows: Vec::new() }),
            "follow" => site.users[call.usize(1)].follows.push(call.u32(2)),
            _ => drop(site.run(operation(call))),
        }
    }
    let indexes = Indexes::all().find(|indexes| case["indexes"] == indexes.word()).unwrap();
    let mut store = Store::new(layout, &site, indexes, copies);
    case.list("operations").iter().map(|call| store.run(operation(call))).collect()
}

#[test]
fn every_layout_gives_the_recorded_answers() {
    let as_recorded = |cell: &crate::model::Value| match cell.field {
        Field::Text => Value::from(cell.label()),
        _ => Value::from(cell.number),
    };
    let mut queries = 0;
    for case in runs::vectors("stores") {
        for (layout, copies) in
            Layout::all().flat_map(|layout| [(layout, Copies::None), (layout, Copies::Updated)])
        {
            for (index, trace) in replay(&case, layout, copies).iter().enumerate() {
                let answer: Vec<_> = trace.answer.iter().map(as_recorded).collect();
                for program in ["sqlite", "duckdb", "kuzu"] {
                    let call = &case["operations"][index];
                    assert_eq!(
                        answer,
                        case[program].list(index),
                        "{layout:?}, {copies:?}, {program}: {call}"
                    );
                }
            }
        }
        let is_write = |operation| {
            matches!(
                operation,
                Operation::Publish { .. } | Operation::Like(_) | Operation::Move { .. }
            )
        };
        queries += case.list("operations").iter().filter(|call| !is_write(operation(call))).count();
    }
    runs::agrees(
        "queries: SQLite 3.40 with FTS5, DuckDB 2.0 and Kuzu 0.11, on the answer, which every \
         layout must give with and without copies; cells and jumps are not compared",
        queries,
    );
}

#[test]
fn the_tables_visit_the_recorded_number_of_posts() {
    let mut operations = 0;
    for case in runs::vectors("stores") {
        for (index, trace) in replay(&case, Layout::Tables, Copies::None).iter().enumerate() {
            let keys = trace.touches.iter().filter(|touch| {
                touch.place.collection == Collection::Posts && touch.place.cell == 0
            });
            let visited = keys.filter(|touch| !touch.is_write).count() as u32;
            assert_eq!(visited, case["visits"].u32(index), "{}", case["operations"][index]);
            operations += 1;
        }
    }
    runs::agrees(
        "queries and writes: SQLite 3.40, on how many rows of posts the tables visit, with and \
         without indexes; the other layouts and the index of likes are left out",
        operations,
    );
}
