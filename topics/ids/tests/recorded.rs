//! Replays what real programs have answered, on the generators that the explainer runs. A recorded
//! *burst* is a time and a number of requests, and a *call* is a time and random bits in
//! hexadecimal.

use super::runs;
use ids::model::{
    AutoIncrement, Id, Layout, Order, Overflow, Parts, Rollback, Snowflake, TicketServer, Ulid,
    UuidV7, javascript, uuid,
};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use testkit::Json;

/// Numbers beyond 53 bits are stored as texts.
fn large_number(case: &Value, key: &str) -> u64 {
    case[key].as_u64().unwrap_or_else(|| case.text(key).parse().expect(key))
}

fn bits(hexadecimal: &str) -> u128 {
    u128::from_str_radix(hexadecimal, 16).expect("hexadecimal digits")
}

fn order(case: &Value) -> Order {
    if case["monotonic"] == true { Order::Monotonic } else { Order::Random }
}

fn layout(case: &Value) -> Layout {
    match case.text("epoch") {
        "twitter" => Layout::TWITTER,
        "discord" => Layout::DISCORD,
        _ => Layout::new(41, 10, 12, large_number(case, "epoch")).expect("63 bits"),
    }
}

/// The entries of a case's list, each with its answer.
fn with_answers<'a>(case: &'a Value, key: &str) -> impl Iterator<Item = (&'a Value, &'a Value)> {
    assert_eq!(case.list(key).len(), case.list("answer").len());
    case.list(key).iter().zip(case.list("answer"))
}

#[test]
fn stored_ids_have_twitters_layout() {
    let cases = runs::vectors("snowflake_twitter");
    for case in &cases {
        let [unix_ms, machine, sequence, id] =
            ["unix_ms", "machine10", "sequence", "id"].map(|key| large_number(case, key));
        let parts = Parts { unix_ms, machine, sequence };
        assert_eq!((Layout::TWITTER.compose(parts), Layout::TWITTER.split(id)), (Ok(id), parts));
    }
    runs::agrees(
        "ids in Twitter’s layout: the npm package @sapphire/snowflake 3.5, on the id and its \
         three fields; Twitter’s own generator was not run",
        cases.len(),
    );
}

#[test]
fn an_unguarded_snowflake_gives_the_recorded_ids_and_duplicates() {
    let mut cases = 0;
    for case in runs::vectors("sapphire") {
        let layout = layout(&case);
        let mut generator = Snowflake::new(layout, case.u64("machine"))
            .with_rules(Overflow::Wrap, Rollback::Ignore);
        let mut different = BTreeSet::new();
        for (burst, answer) in with_answers(&case, "bursts") {
            let ids: Vec<_> = (0..burst.u64(1))
                .map(|_| generator.generate(burst.u64(0)).expect("an id"))
                .collect();
            different.extend(ids.iter().copied());
            let last = ids[ids.len() - 1];
            let parts = layout.split(ids[ids.len() - 1]);
            let rounded: BTreeSet<_> = ids.iter().map(|id| javascript::rounded(*id)).collect();
            let ours = json!({
                "ids": [ids[0].to_string(), last.to_string()],
                "parts": [parts.unix_ms, parts.machine, parts.sequence],
                "different": different.len(),
                "as_numbers": rounded.len(),
            });
            assert_eq!(ours, *answer, "{case}");
            cases += 1;
        }
    }

    runs::agrees(
        "bursts of Snowflake ids: the npm package @sapphire/snowflake 3.5, on the first and last \
         id and how many differ, as the sequence wraps and the clock goes back; the ids in \
         between are only counted",
        cases,
    );
}

#[test]
fn a_guarded_snowflake_gives_the_recorded_ids_and_refusals() {
    let mut cases = 0;
    for case in runs::vectors("snowflake_id") {
        let mut generator = Snowflake::new(layout(&case), case.u64("machine"));
        for (burst, answer) in with_answers(&case, "bursts") {
            let ids: Vec<_> =
                (0..burst.u64(1)).filter_map(|_| generator.generate(burst.u64(0)).ok()).collect();
            assert_eq!(json!([ids.len(), ids.last().map(u64::to_string)]), *answer, "{case}");
            cases += 1;
        }
    }

    runs::agrees(
        "bursts of requests for Snowflake ids: Python’s snowflake-id 1.0, on how many get an id, \
         and on the last id, as the sequence runs out and the clock goes back; waiting is not \
         compared",
        cases,
    );
}

#[test]
fn uuids_are_the_recorded_ones() {
    let version_4 = runs::vectors("uuid4");
    let gregorian = runs::vectors("gregorian");
    let mut cases = version_4.len() + gregorian.len();
    for case in version_4 {
        assert_eq!(uuid::text(uuid::v4(bits(case.text("random")))), case["answer"]);
    }

    for case in gregorian {
        for id in case.list_of::<&str>("answer") {
            assert_eq!(Id::parse(id).expect("a UUID").unix_ms(None), case["ms"].as_i64(), "{case}");
        }
    }

    for case in runs::vectors("uuid7") {
        let mut generator = UuidV7::new(order(&case));
        for (call, answer) in with_answers(&case, "calls") {
            let id = Id::Uuid(generator.generate(call.u64(0), bits(call.text(1))).expect("an id"));
            assert_eq!(
                (id.text().as_str(), Id::parse(answer.to::<&str>())),
                (answer.to::<&str>(), Ok(id)),
                "{case}"
            );
            cases += 1;
        }
    }

    runs::agrees(
        "inputs for UUIDs: the npm package uuid 14, on the whole UUIDv4 or UUIDv7 from the same \
         time and random bits; of versions 1 and 6, only the time is read",
        cases,
    );
}

#[test]
fn ulids_are_the_recorded_ones() {
    let mut cases = 0;
    for case in runs::vectors("ulid") {
        let mut generator = Ulid::new(order(&case));
        for (call, answer) in with_answers(&case, "calls") {
            let id = generator.generate(call.u64(0), bits(call.text(1))).ok().map(Id::Ulid);
            assert_eq!(json!(id.map(|id| (id.text(), id.unix_ms(None)))), *answer, "{case}");
            assert_eq!(answer[0].as_str().and_then(|text| Id::parse(text).ok()), id);
            cases += 1;
        }
    }

    runs::agrees(
        "requests for a ULID: the npm package ulid 3.0, plain and monotonic, on the id or the \
         overflow from the same time and random bits",
        cases,
    );
}

#[test]
fn numbers_are_rounded_and_printed_as_recorded() {
    let cases = runs::vectors("javascript");
    for case in &cases {
        let id = large_number(case, "id");
        assert_eq!(
            json!([javascript::rounded(id).to_string(), javascript::printed(id).to_string()]),
            case["answer"]
        );
    }
    runs::agrees(
        "integers: Node.js, on how JSON.parse rounds them and how JSON.stringify prints them",
        cases.len(),
    );
}

#[test]
fn counters_give_the_recorded_ids() {
    let mut cases = 0;
    for case in runs::vectors("mariadb") {
        let mut column = AutoIncrement::new(1, 1);
        let mut server = None;
        let mut ids = Vec::new();
        for line in case.list("script") {
            match line.text(0) {
                "series" => column = column.with_series(line.u16(1), line.u16(2)),
                "insert" => column.insert(line.u64(1)),
                "generate" => ids.extend(column.generate()),
                _ => ids.extend(
                    server
                        .get_or_insert(TicketServer::new(line.u16(1), line.u16(2), 1))
                        .take()
                        .expect("a block"),
                ),
            }
        }
        assert_eq!(json!(ids), case["answer"], "{case}");
        cases += ids.len();
    }

    runs::agrees(
        "ids from a counter: MariaDB 10.11, on each value of AUTO_INCREMENT with steps and \
         offsets, and as a ticket server; blocks, crashes and rollbacks are not compared",
        cases,
    );
}
