//! Tests that wide output of `redis-cli` and `nodetool` is imported the same after a terminal or a
//! mail program has wrapped its lines.

use super::imports::{adopted, read};
use testkit::tier;

/// Wraps a line as a terminal does, even within a word.
fn anywhere(line: &str, width: usize) -> Vec<String> {
    line.chars().collect::<Vec<_>>().chunks(width).map(String::from_iter).collect()
}

/// Most terminals leave the spaces at the end of a line out of a copy.
fn anywhere_trimmed(line: &str, width: usize) -> Vec<String> {
    anywhere(line, width).iter().map(|part| part.trim_end().into()).collect()
}

/// Wraps a line as a mail program does.
fn between_words(line: &str, width: usize) -> Vec<String> {
    let mut parts = vec![String::new()];
    for word in line.split_inclusive(' ') {
        match parts.last_mut() {
            Some(part) if part.len() + word.trim_end().len() <= width || word == " " => {
                *part += word
            }
            _ => parts.push(word.into()),
        }
    }
    parts
        .iter()
        .map(|part| part.trim_end().into())
        .filter(|part: &String| !part.is_empty())
        .collect()
}

fn assert_same_at_every_width(key: &str, text: &str) {
    let meaning = |text: &str| {
        let imported = read(key, text);
        assert!(
            imported.text.rejected().lines.is_empty()
                && imported.result.as_ref().is_ok_and(|imported| imported.data.is_some()),
            "{:?} {:?}\n{text}",
            imported.text.rejected().lines,
            imported.words()
        );
        (imported.words(), adopted(imported).1)
    };
    let whole = meaning(text);
    for width in tier::sample(40..=140) {
        for wrap in [anywhere, anywhere_trimmed, between_words] {
            let lines: Vec<String> =
                text.lines().map(|line| wrap(line, width).join("\n")).collect();
            let wrapped = lines.join("\n");
            assert_eq!(meaning(&wrapped), whole, "{width} columns:\n{wrapped}");
        }
    }
}

#[test]
fn wrapped_redis_listings_are_read_the_same() {
    let scattered =
        |first: u32| (first..400).step_by(2).map(|slot| format!(" {slot}")).collect::<String>();
    let fragmented = format!(
        "{} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected{}\n\
         {} 10.0.0.2:6379@16379 master - 0 0 2 connected{} 401-16383",
        "a1".repeat(20),
        scattered(0),
        "b2".repeat(20),
        scattered(1),
    );
    for text in [
        include_str!("fixtures/cluster_nodes_created.txt"),
        include_str!("fixtures/cluster_nodes_migrating.txt"),
        include_str!("fixtures/cluster_nodes_lost_master.txt"),
        include_str!("pastes/redis/valkey-hostnames.txt"),
        include_str!("pastes/redis/nodes-conf.txt"),
        &fragmented,
    ] {
        assert_same_at_every_width("redis", text);
    }
    let check = include_str!("pastes/redis/cluster-check.txt");
    let check = check[check.find(">>>").expect("a report")..]
        .replace("[0-8191]", "[0-818],[819-2183],[2184-7645],[7646-8191]");
    assert_same_at_every_width("redis", &check);
}

#[test]
fn wrapped_cassandra_listings_are_read_the_same() {
    for text in [
        super::imports::import("nodetool").example,
        include_str!("pastes/cassandra/two-centres.txt"),
        include_str!("pastes/cassandra/old-two-centres.txt"),
        include_str!("pastes/cassandra/random-partitioner.txt"),
        include_str!("pastes/cassandra/status-5.txt"),
        include_str!("pastes/cassandra/status-without-vnodes.txt"),
        include_str!("pastes/cassandra/scylla-status.txt"),
        include_str!("pastes/cassandra/scylla-status-tablets.txt"),
    ] {
        assert_same_at_every_width("nodetool", text);
    }
}

#[test]
fn a_line_that_continues_nothing_is_named_by_its_number() {
    let lines = include_str!("fixtures/cluster_nodes_created.txt")
        .lines()
        .flat_map(|line| anywhere(line, 80));
    let imported =
        read("redis", lines.chain(["is this balanced?".into()]).collect::<Vec<_>>().join("\n"));
    assert!(imported.words().contains("All 16,384 slots have a master"), "{}", imported.words());
    assert_eq!(
        parsers::paste::echo::Echo::new(&imported, &[]).unjudged_lines().collect::<Vec<_>>(),
        [13]
    );
}

#[test]
fn words_above_a_row_do_not_become_a_part_of_its_address() {
    let imported = read("nodetool", "my cluster\n10.0.0.1 r1 Up Normal 99.10 KiB 100.00% 0");
    assert!(imported.words().contains("1. 10.0.0.1 is the only node"), "{}", imported.words());
}
