//! Replays the recorded answers of Yjs, ot-text-unicode and Automerge. `recorder/drive.cjs`
//! describes the sessions.

use super::runs;
use crdt::model::Author;
use crdt::model::counter::{Counter, CounterRule};
use crdt::model::ot::{Edit, Operation, Site, Step, Tie};
use crdt::model::register::{Register, RegisterRule};
use crdt::model::sequence::Sequence;
use crdt::model::set::{Set, SetRule};
use serde_json::{Value, json};
use std::collections::VecDeque;
use testkit::Json;

/// Reads ot-text-unicode's format: `[2, "x", {"d": 1}]` keeps 2, inserts “x” and deletes 1.
fn operation(steps: &Value) -> Operation {
    let step = |step: &Value| match step {
        Value::String(inserted) => Step::Insert(inserted.as_str().into()),
        Value::Number(_) => Step::Keep(step.to::<u32>()),
        _ => Step::Delete(step.u32("d")),
    };
    Operation(steps.items().iter().map(step).collect())
}

#[test]
fn the_sequence_has_the_recorded_text_of_yjs_after_every_step() {
    let sessions = runs::vectors("yjs");
    for session in &sessions {
        let mut replicas = Author::REPLICAS.map(|_| Sequence::new(session.text("start")));
        let mut updates = Vec::new();
        // A step is `["edit", replica, position, deleted, inserted, text afterwards]`, or else it
        // delivers the update whose index is its third field.
        for step in session.list("steps") {
            let author = Author::REPLICAS[step.usize(1)];
            let replica = &mut replicas[step.usize(1)];
            match step.text(0) {
                "edit" => {
                    updates.push(replica.edit(author, step.usize(2), step.usize(3), step.text(4)))
                }
                _ => replica.apply(&updates[step.usize(2)]),
            }
            assert_eq!(Some(&json!(replica.text())), step.items().last(), "{step} of {session}");
        }
        assert!(replicas.iter().all(|replica| replica.items == replicas[0].items), "{session}");
    }

    runs::agrees(
        "editing sessions: Yjs 13.6, on the text after each edit and delivery, with reordered and \
         repeated updates; only plain text",
        sessions.len(),
    );
}

#[test]
fn operations_are_transformed_as_recorded() {
    let cases = runs::vectors("ot_transform");
    for case in &cases {
        let tie = if case["side"] == "left" { Tie::First } else { Tie::Second };
        let result = operation(&case["operation"]).transformed(&operation(&case["other"]), tie);
        assert_eq!(result, operation(&case["result"]), "{case}");
    }
    runs::agrees(
        "pairs of edits: the npm package ot-text-unicode 4.0, on how one is transformed against \
         the other",
        cases.len(),
    );
}

#[test]
fn the_server_and_its_clients_have_the_recorded_texts() {
    let sessions = runs::vectors("ot_server");
    for session in &sessions {
        let start = session.text("start");
        let mut server = Site::new(Author::Server, start, &Author::REPLICAS);
        let mut clients = Author::REPLICAS.map(|own| Site::new(own, start, &[Author::Server]));
        // For each client, the messages on their way up to the server and down from it.
        let mut up: [VecDeque<Edit>; 3] = Default::default();
        let mut down: [VecDeque<Edit>; 3] = Default::default();
        for step in session.list("steps") {
            let client = step.usize(1);
            let changed = match step.text(0) {
                "edit" => {
                    let edit = Operation::edit(step.u32(2), step.u32(3), step.text(4));
                    up[client].push_back(clients[client].edit(edit));
                    &clients[client]
                }
                "up" => {
                    for applied in server.receive(&up[client].pop_front().expect("a message")) {
                        (0..3)
                            .filter(|other| *other != client)
                            .for_each(|other| down[other].push_back(applied.edit.clone()));
                    }
                    &server
                }
                _ => {
                    clients[client].receive(&down[client].pop_front().expect("a message"));
                    &clients[client]
                }
            };
            assert_eq!(Some(&json!(changed.text())), step.items().last(), "{step} of {session}");
        }
        assert!(clients.iter().all(|client| client.text() == server.text()), "{session}");
    }

    runs::agrees(
        "editing sessions with a server: the npm package ot-text-unicode 4.0, on the text after \
         each step; the protocol is our recorder’s, because the package has none",
        sessions.len(),
    );
}

#[test]
fn counter_register_and_set_have_the_recorded_values_of_automerge() {
    let sessions = runs::vectors("automerge");
    for session in &sessions {
        let empty = (
            Counter::new(CounterRule::Pn, 0),
            Register::new(RegisterRule::Multi),
            Set::new(SetRule::ObservedRemove),
        );
        let mut replicas = Author::REPLICAS.map(|_| empty.clone());
        for step in session.list("steps") {
            let author = Author::REPLICAS[step.usize(1)];
            let argument = &step[2];
            let others = replicas.clone();
            let (counter, register, set) = &mut replicas[author.index()];
            match step.text(0) {
                "add" => counter.add(author, argument.to::<u32>()),
                "subtract" => counter.subtract(author, argument.to::<u32>()),
                "write" => drop(register.write(author, &argument.to_string(), 0)),
                "put" => drop(set.add(author, argument.to::<&str>())),
                "remove" => set.remove(argument.to::<&str>()),
                _ => {
                    let (other_counter, other_register, other_set) =
                        &others[argument.to::<usize>()];
                    counter.merge(other_counter);
                    register.merge(other_register);
                    set.merge(other_set);
                }
            }

            let mut values = register.values();
            values.sort_unstable();
            assert_eq!(
                [json!(counter.value()), json!(values), json!(set.items())],
                step.items()[3..],
                "{step} of {session}"
            );
        }
    }

    runs::agrees(
        "sessions of edits and merges: Automerge 3.5, on the values of a PN-counter, a \
         multi-value register and an OR-set after each step; last write wins, the 2P-set and \
         shares are not compared",
        sessions.len(),
    );
}
