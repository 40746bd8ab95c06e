//! Compares the model with a real Redis 7.4, whose replies `recorder/record.py` has recorded.
//! `runs::truth` loads the recording, and `runs::agrees` states how many cases were compared.

use super::runs;
use redis::model::protocol::{Reply, split};
use redis::model::server::{DEFAULT_MOST_PACKED, Server};
use redis::model::value::Value as Stored;
use serde_json::{Value, json};
use testkit::Json;

fn as_json(reply: Reply) -> Value {
    match reply {
        Reply::Nil => Value::Null,
        Reply::Status(status) => json!({ "status": status }),
        Reply::Error(why) => json!({ "error": why }),
        Reply::Integer(value) => json!(value),
        Reply::Bulk(bytes) => json!(bytes.into_iter().map(char::from).collect::<String>()),
        Reply::List(items) => items.into_iter().map(as_json).collect(),
    }
}

/// Sorts a reply whose order Redis leaves open.
fn comparable(reply: &Value, line: &str, server: &Server) -> Value {
    let words = split(line).unwrap();
    let is_table = words
        .get(1)
        .and_then(|key| server.peek(key))
        .is_some_and(|value| value.encoding() == "hashtable");
    let name = words[0].to_ascii_lowercase();
    if name.ends_with(b"scan")
        && let Some(items) = reply[1].as_array()
    {
        let has_pairs = matches!(&name[..], b"hscan" | b"zscan") && !line.ends_with("novalues");
        return json!([reply[0], sorted_groups(items, if has_pairs { 2 } else { 1 })]);
    }
    let (items, group_size) = match (reply.as_array(), &name[..]) {
        (Some(items), b"keys" | b"sinter" | b"sunion" | b"sdiff") => (items, 1),
        (Some(items), b"smembers" | b"hkeys" | b"hvals") if is_table => (items, 1),
        (Some(items), b"hgetall") if is_table => (items, 2),
        _ => return reply.clone(),
    };
    sorted_groups(items, group_size)
}

fn sorted_groups(items: &[Value], group_size: usize) -> Value {
    let mut groups: Vec<_> =
        items.chunks(group_size).map(|group| json!(group).to_string()).collect();
    groups.sort();
    json!(groups)
}

#[test]
fn replies_and_encodings_are_the_recorded_ones() {
    let mut count = 0;
    let mut differences = Vec::new();
    for script in runs::truth("commands").list("scripts") {
        let mut server = Server::new(script.usize("packed"), count as u64);
        for step in script.list("steps") {
            // A step is the command, its time, the reply, and the key's encoding afterwards.
            let line = step.text(0);
            server.now_ms = step.i64(1);
            let reply = as_json(server.run(line).expect(line));
            let encoding =
                as_json(server.run(&format!("object encoding {}", script.text("key"))).unwrap());
            if comparable(&reply, line, &server) != comparable(&step[2], line, &server)
                || encoding != step[3]
            {
                differences.push(format!("{step}, but the model has {reply} and {encoding}"));
                break;
            }
            count += 1;
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    runs::agrees(
        "commands: Redis 7.4, in replies, errors, ranks, lifetimes and encodings; unordered \
         replies in any order",
        count,
    );
}

#[test]
fn no_recorded_command_is_called_unknown() {
    for name in runs::truth("commands").list("names") {
        let reply = Server::new(0, 0).run(&name.as_str().unwrap().replace('|', " "));
        assert!(!reply.is_ok_and(|reply| reply.text().contains("unknown")), "{name}");
    }
}

#[test]
fn sorted_sets_take_the_recorded_memory() {
    let truth = runs::truth("commands");
    for case in truth.list("memory") {
        let mut server = Server::new(DEFAULT_MOST_PACKED, 1);
        for number in 0..case.u64("count") {
            server
                .run(&format!(
                    "zadd board {} {}{number}",
                    number * case.u64("step"),
                    case.text("prefix")
                ))
                .unwrap();
        }
        let Some(Stored::Sorted(set)) = server.peek(b"board") else { panic!("{case}") };
        let model = set.memory(b"board");
        let real = case.usize("bytes");
        let tolerance = if set.is_unpacked { real * 6 / 100 } else { 0 };
        assert!(model.abs_diff(real) <= tolerance, "{case}: {model}");
    }
    let what = "sizes: MEMORY USAGE of sorted sets in Redis 7.4; exact if packed, and within 6% \
                with random heights";
    runs::agrees(what, truth.list("memory").len());
}

#[test]
fn a_scan_finds_the_recorded_keys_in_about_as_many_calls() {
    let truth = runs::truth("commands");
    for case in truth.list("scans") {
        let mut server = Server::new(DEFAULT_MOST_PACKED, 1);
        for number in 0..case.u64("keys") {
            server.run(&format!("set user:{number} 1")).unwrap();
        }
        let mut cursor = "0".to_owned();
        let mut calls = 0;
        let mut found = Vec::new();
        while calls == 0 || cursor != "0" {
            let reply =
                as_json(server.run(&format!("scan {cursor} {}", case.text("options"))).unwrap());
            found.extend_from_slice(reply.list(1));
            cursor = reply.text(0).into();
            calls += 1;
        }
        assert_eq!(sorted_groups(&found, 1), sorted_groups(case.list("found"), 1));
        assert!(case.usize("calls").abs_diff(calls) <= 2 + calls / 10, "{case}: {calls}");
    }
    let what = "scans: SCAN of Redis 7.4 to its end; the same keys, and as many calls to within \
                10% plus two";
    runs::agrees(what, truth.list("scans").len());
}
