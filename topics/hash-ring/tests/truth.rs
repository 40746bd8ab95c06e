//! Compares where keys are placed with the answers of real implementations. The `source` of each
//! file in `tests/truth/` names the program that gave these answers. A *vector* is one recorded
//! case, and `runs::agrees` registers a passed comparison for the documentation.

use super::runs;
use hash_ring::model::*;
use serde_json::Value;
use sha2::{Digest, Sha256};
use testkit::Json;

/// Loads `tests/truth/NAME.json`.
macro_rules! truth {
    ($name:literal) => {
        serde_json::from_str::<Value>(include_str!(concat!("truth/", $name, ".json"))).expect($name)
    };
}

fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}

fn servers<'a>(names: impl IntoIterator<Item = &'a str>) -> Vec<Server> {
    names
        .into_iter()
        .map(|name| Server { name: name.to_string(), weight: 100, tokens: Vec::new() })
        .collect()
}

/// Checks each `[key, name]` of a list with all functions that find an owner. Returns the length of
/// the list.
fn assert_lookup(placement: &Placement, servers: &[Server], lookup: &Value) -> usize {
    for pair in lookup.items() {
        let key = pair.text(0).as_bytes();
        let expected = pair.text(1);
        let owner = placement.owner(key).expect("an owner");
        assert_eq!(servers[owner as usize].name, expected, "{key:?}");
        if !placement.needs_key() {
            assert_eq!(placement.owner_at(placement.position(key)), Some(owner));
        }
    }
    lookup.items().len()
}

/// The points of a ring in libmemcached's form: a 32-bit value and the name of the server.
fn continuum<'a>(placement: &Placement, servers: &'a [Server]) -> Vec<(u64, &'a str)> {
    let points = placement.points().iter();
    points
        .map(|point| (point.position >> 32, servers[point.server as usize].name.as_str()))
        .collect()
}

fn pairs(value: &Value) -> Vec<(u64, &str)> {
    value.items().iter().map(|pair| (pair.u64(0), pair.text(1))).collect()
}

/// Compares a ring with its recording: the first and last points, and a checksum of all.
fn assert_continuum(placement: &Placement, servers: &[Server], expected: &Value) {
    let all = continuum(placement, servers);
    assert_eq!(all.len() as u64, expected.u64("points"));
    let first = pairs(&expected["continuum_first"]);
    assert_eq!(all[..first.len()], first);
    if let Some(last) = expected.get("continuum_last") {
        let last = pairs(last);
        assert_eq!(all[all.len() - last.len()..], last);
    }
    let lines: String = all.iter().map(|(value, name)| format!("{value} {name}\n")).collect();
    assert_eq!(sha256(lines.as_bytes()), expected.text("continuum_sha256"));
}

#[test]
fn ketama_matches_the_reference() {
    let file = truth!("ketama");
    let vectors = file.list("vectors");
    for vector in vectors {
        let mut given =
            servers(vector.list("servers").iter().map(|server| server.text("hashed_name")));
        for (server, given) in vector.list("servers").iter().zip(&mut given) {
            let host = server.text("host");
            let port = server.u64("port");
            assert_eq!(
                given.name,
                if port == 11211 { host.to_string() } else { format!("{host}:{port}") }
            );
            given.weight = server.u32("weight") * 100;
        }
        let weighted = Placement::build(&Method::KetamaWeighted, &given);
        assert_continuum(&weighted, &given, vector);
        assert_eq!(assert_lookup(&weighted, &given, &vector["lookup"]), 100);
        let keys = vector.list("lookup").iter().map(|pair| pair.text(0));

        let plain = Placement::build(&Method::Ketama, &given);
        let expected = &vector["unweighted_100pt"];
        assert_continuum(&plain, &given, expected);
        assert_eq!(expected.list("lookup").len(), 100);
        for (key, expected) in keys.zip(expected.list_of::<&str>("lookup")) {
            let owner = plain.owner(key.as_bytes()).expect("an owner");
            assert_eq!(given[owner as usize].name, expected, "{key}");
        }
    }
    runs::agrees(
        "sets of servers: Ketama in libmemcached 1.1.4, with and without weights, on every point \
         of the ring and the owners of 100 keys each",
        vectors.len(),
    );
}

#[test]
fn groupcache_matches_the_reference() {
    let file = truth!("groupcache_consistenthash");
    let vectors = file.list("vectors");
    for vector in vectors {
        let given = servers(vector.list_of::<&str>("nodes"));
        let replicas = vector.u32("replicas");
        let placement = Placement::build(&Method::Groupcache { replicas }, &given);
        assert_eq!(placement.points().len(), given.len() * replicas as usize);
        assert_eq!(assert_lookup(&placement, &given, &vector["lookup"]), 50);
        let first = vector["lookup"][0].text(0).as_bytes();
        assert_eq!(HashFn::Crc32.hash(first), vector.u64("crc32_of_first_key"));
        assert_eq!(placement.position(first) >> 32, vector.u64("crc32_of_first_key"));
        assert_eq!(
            placement.format_key_hash(first),
            format!("{:#010x}", vector.u64("crc32_of_first_key"))
        );
    }
    runs::agrees(
        "rings: the Go library groupcache of January 2020, on the owners of 50 keys each",
        vectors.len(),
    );
}

/// Checks that `place` puts each recorded key into its bucket. Returns the number of keys.
fn assert_buckets(file: &Value, place: fn(u64, u32) -> u32) -> usize {
    for vector in file.list("vectors") {
        let key: u64 = vector.text("key").parse().expect("a key");
        let buckets = vector.u32("buckets");
        let bucket = vector.u32("bucket");
        assert_eq!(place(key, buckets), bucket, "{key} in {buckets}");
    }
    file.list("vectors").len()
}

#[test]
fn jump_hash_matches_the_reference() {
    let keys = assert_buckets(&truth!("jump_hash"), jump);
    let file = truth!("hash_load");
    let mut seen = 0;
    for vector in file["jump_vectors"].list("vectors") {
        let key: u64 = vector.text("key").parse().expect("a key");
        for (buckets, bucket) in vector.object("buckets") {
            assert_eq!(
                u64::from(jump(key, buckets.parse().expect("a count"))),
                bucket.to::<u64>(),
                "{key} in {buckets}"
            );
            seen += 1;
        }
    }
    assert_eq!(seen, 31 * 13);

    let example = &file["jump_vectors"]["reference_example"];
    let key = example.u64("key");
    let buckets = example.u32("buckets");
    assert_eq!(u64::from(jump(key, buckets)), example.u64("result"));
    runs::agrees("keys: the package jump-consistent-hash 3.6.0, on their buckets", keys);
}

#[test]
fn guava_hash_matches_the_reference() {
    let keys = assert_buckets(&truth!("guava_consistent_hash"), guava);
    runs::agrees(
        "keys: the package guavahash 1.0.2, on their buckets under Guava’s variant of jump hash",
        keys,
    );
}

#[test]
fn rendezvous_matches_the_reference() {
    let file = truth!("rendezvous_clandestined");
    let vectors = file.list("vectors");
    for vector in vectors {
        let given = servers(vector.list_of::<&str>("nodes"));
        let seed = vector.u32("seed");
        let placement = Placement::build(&Method::Rendezvous { seed }, &given);
        assert_eq!(assert_lookup(&placement, &given, &vector["lookup"]), 20);
        let first = vector["lookup"][0].text(0).as_bytes();

        // The replicas are the servers in descending order of their scores.
        let mut ranked = Vec::new();
        for (server, pair) in given.iter().zip(vector.list("scores_of_first_key")) {
            assert_eq!(server.name, pair.text(0));
            assert_eq!(u64::from(rendezvous_score(&server.name, first, seed)), pair.u64(1));
            let joined = [server.name.as_bytes(), b"-", first].concat();
            assert_eq!(u64::from(murmur3_x86_32(&joined, seed)), pair.u64(1));
            ranked.push((pair.u64(1), server.name.as_str()));
        }
        ranked.sort_unstable();
        let mut replicas = Vec::new();
        placement.replicas(first, given.len(), &mut replicas);
        assert!(
            replicas
                .iter()
                .map(|&server| given[server as usize].name.as_str())
                .eq(ranked.iter().rev().map(|(_, name)| *name))
        );
    }
    runs::agrees(
        "sets of servers: the Python package clandestined 1.1.0, on the owners of 20 keys each \
         under rendezvous hashing",
        vectors.len(),
    );
}

fn table_sha256(table: &[u32]) -> String {
    let text: String = table.iter().map(|server| format!("{server},")).collect();
    sha256(text.as_bytes())
}

fn counts(table: &[u32], servers: usize) -> Vec<u32> {
    let mut counts = vec![0; servers];
    table.iter().for_each(|&server| counts[server as usize] += 1);
    counts
}

#[test]
fn maglev_siphash_matches_the_reference() {
    let file = truth!("maglev_siphash");
    let vectors = file.list("vectors");
    for vector in vectors {
        let size = vector.u32("M");
        let offsets_and_skips: Vec<_> = vector
            .list_of::<u32>("offsets")
            .into_iter()
            .zip(vector.list_of::<u32>("skips"))
            .collect();

        // A hand-made case with three servers and no names. Without server 1, index 1 means server
        // 2.
        if vector.get("case").is_some() {
            assert_eq!(maglev_table(&offsets_and_skips, size), vector.list_of::<u32>("lookup"));
            let without: Vec<u32> =
                maglev_table(&[offsets_and_skips[0], offsets_and_skips[2]], size)
                    .into_iter()
                    .map(|server| server * 2)
                    .collect();
            assert_eq!(without, vector.list_of::<u32>("lookup_without_1"));
            continue;
        }
        let names = vector.list_of::<&str>("names");
        let permutations: Vec<_> =
            names.iter().map(|name| maglev_sip_permutation(name, size)).collect();
        assert_eq!(permutations, offsets_and_skips);

        let mut given = servers(names.iter().copied());
        let placement = Placement::build(&Method::MaglevSip { size }, &given);
        let table = placement.table().expect("a table");
        assert_eq!(table, maglev_table(&permutations, size));
        let dead = vector.usize("dead");
        given[dead].weight = 0;
        let placement_without = Placement::build(&Method::MaglevSip { size }, &given);
        let without = placement_without.table().expect("a table");
        // Above, the dead server stays in the list with a weight of 0. If it is removed from the
        // list instead, the table is the same, apart from the indices of the servers.
        given.remove(dead);
        let removed = Placement::build(&Method::MaglevSip { size }, &given);
        let with_old_indices = removed
            .table()
            .expect("a table")
            .iter()
            .map(|&server| server + u32::from(server as usize >= dead));
        assert!(with_old_indices.eq(without.iter().copied()));

        for (table, suffix) in [(table, ""), (without, "_without_dead")] {
            match vector.get(format!("lookup{suffix}")) {
                Some(all) => assert_eq!(table, all.to::<Vec<u32>>()),
                None => {
                    let first = vector.list_of::<u32>(format!("lookup_first{suffix}"));
                    assert_eq!(table[..first.len()], first);
                }
            }
            assert_eq!(table_sha256(table), vector.text(format!("sha256{suffix}")));
            assert_eq!(
                counts(table, names.len()),
                vector.list_of::<u32>(format!("counts{suffix}"))
            );
        }

        let moved = table
            .iter()
            .zip(without)
            .filter(|&(&before, after)| before as usize != dead && before != *after);
        assert_eq!(moved.count() as u64, vector.u64("moved_though_alive"));
    }
    runs::agrees(
        "lookup tables: the Go library dgryski/go-maglev at 8961b9b, on every entry, before and \
         after a server leaves",
        vectors.len(),
    );
}

#[test]
fn maglev_xxhash_matches_the_reference() {
    let file = truth!("maglev_xxhash");
    let vectors = file.list("vectors");
    for vector in vectors {
        let size = vector.u32("M");
        let names = vector.list_of::<&str>("names");
        let sorted = vector.list_of::<&str>("sorted");
        let expected: Vec<&str> = vector
            .list_of::<u32>("lookup")
            .into_iter()
            .map(|server| sorted[server as usize])
            .collect();
        // The order of the servers does not matter, because they take turns in the order of their
        // names.
        let reversed = names.iter().rev().copied();
        for given in [servers(names.iter().copied()), servers(reversed)] {
            let placement = Placement::build(&Method::MaglevXx { size }, &given);
            let table = placement.table().expect("a table");
            assert!(
                table
                    .iter()
                    .map(|&server| given[server as usize].name.as_str())
                    .eq(expected.iter().copied())
            );
            assert_eq!(assert_lookup(&placement, &given, &vector["get"]), 30);
        }
    }
    runs::agrees(
        "lookup tables: the Go library kkdai/maglev at 750c761, on every entry, and on the owners \
         of 30 keys each",
        vectors.len(),
    );
}

#[test]
fn redis_key_slots_match_the_reference() {
    let thirds = slots_create(3);
    let given = servers(["a", "b", "c"]);
    let placement = Placement::build(&Method::RedisSlots { owner: thirds.clone().into() }, &given);
    let file = truth!("redis_key_slot");
    let vectors = file.list("vectors");
    for vector in vectors {
        let key = vector.text("key").as_bytes();
        let slot = vector.u64("slot");
        assert_eq!(u64::from(key_slot(key)), slot, "{key:?}");
        assert_eq!(placement.format_key_hash(key), format!("slot {slot}"));
        assert_eq!(placement.owner(key), Some(u32::from(thirds[slot as usize])));
    }
    runs::agrees("keys: the Python package redis-py 8.1.0, on their slots", vectors.len());
}

/// For each slot of a real Redis Cluster: the index of the master that has the slot.
fn slot_table(masters: &Value) -> Vec<u16> {
    let mut owner = vec![u16::MAX; SLOTS as usize];
    // The ports of the masters in the order in which they joined the cluster. The servers at 7604
    // to 7606 were replicas.
    let ports = ["7601", "7602", "7603", "7607", "7608"];
    for (port, ranges) in masters.entries() {
        let index = ports.iter().position(|known| known == port).expect("a known port") as u16;
        for range in ranges.to::<Vec<&str>>() {
            let (from, to) = range.split_once('-').unwrap_or((range, range));
            let slot = |text: &str| text.parse::<usize>().expect("a slot");
            owner[slot(from)..=slot(to)].fill(index);
        }
    }
    owner
}

#[test]
fn slots_move_as_in_a_real_redis_cluster() {
    let truth = truth!("redis_cluster");
    let created = slots_create(3);
    let four = slots_join(&created, 4);
    let five = slots_join(&four, 5);
    let tables = [("create", created), ("join_4", four), ("join_5", five)];
    for (step, table) in &tables {
        assert_eq!(*table, slot_table(&truth[step]), "{step}");
    }
    for pair in truth.list("keyslot") {
        assert_eq!(u64::from(key_slot(pair.text(0).as_bytes())), pair.u64(1), "{pair}");
    }
    runs::agrees(
        "keys and slot tables: a running Redis Cluster 7.0.15, on the slot of each key, and on \
         the master of every slot with three, four and five masters; the removal of a master is \
         left out",
        tables.len() + truth.list("keyslot").len(),
    );
}

#[test]
fn cassandra_tokens_match_the_reference() {
    let file = truth!("cassandra_murmur3_tokens");
    let vectors = file.list("vectors");
    for vector in vectors {
        let hex = vector.text("hex").as_bytes();
        let key: Vec<u8> = hex
            .chunks(2)
            .map(|pair| {
                u8::from_str_radix(std::str::from_utf8(pair).expect("ASCII"), 16).expect("hex")
            })
            .collect();
        if let Some(as_text) = vector.get("key") {
            assert_eq!(as_text.to::<&str>().as_bytes(), key);
        }
        let token: i64 = vector.text("token").parse().expect("a token");
        assert_eq!(cassandra_token(&key), token, "{key:?}");
        // A node owns a key whose token is equal to its own, but not one whose token is greater by
        // 1.
        let node = |tokens| Server { name: String::new(), weight: 100, tokens };
        let placement = Placement::build(
            &Method::Cassandra,
            &[node(vec![token - 1]), node(vec![token, i64::MAX])],
        );
        assert_eq!(placement.owner(&key), Some(1));
        assert_eq!(placement.format_key_hash(&key), format!("token {token}"));
    }
    runs::agrees(
        "keys: the Python package cassandra-driver 3.30.1, on their tokens",
        vectors.len(),
    );
}

/// The root mean square of the load spread over several rings.
fn mean_spread(hash: HashFn, servers: u32, vnodes: u32, rings: u32) -> f64 {
    let squares: f64 = (0..rings)
        .map(|ring| spread(hash, servers, vnodes, ring))
        .map(|spread| spread * spread)
        .sum();
    (squares / f64::from(rings)).sqrt()
}

/// The spread of loads matches the published values, within the sampling error.
#[test]
fn ring_load() {
    let file = truth!("hash_load");
    let mut cases = 0;

    // V is the number of points for each server.
    for row in file["published"]["ring_load"].list("rows") {
        let points = row.u32("V");
        let published = row.f64("standard_error");
        let (servers, rings) = if points == 1000 { (100, 4) } else { (100, 20) };
        for hash in [HashFn::Murmur3, HashFn::XxHash64, HashFn::SipHash, HashFn::Md5] {
            let measured = mean_spread(hash, servers, points, rings);
            // With 100 servers, the spread of one ring has an error of about 1/√200 = 7%. With one
            // point for each server, the error is larger, because the shares have a long tail. The
            // tolerance is four times the error of the mean over all rings, plus 1%, because the
            // published rows are for n → ∞.
            let tolerance =
                0.01 + 4.0 * if points == 1 { 0.14 } else { 0.075 } / f64::from(rings).sqrt();
            assert!(
                (measured / published - 1.0).abs() < tolerance,
                "{hash:?} V={points}: {measured} vs {published}"
            );
            cases += 1;
        }
    }
    for row in
        file["checks"]["ring_closed_form"].list("rows").iter().filter(|row| row.u64("V") <= 100)
    {
        let points = row.u32("V");
        let expected = row["N10"].f64("sd");
        let measured = mean_spread(HashFn::XxHash64, 10, points, 100);
        assert!((measured / expected - 1.0).abs() < 0.12, "V={points}: {measured} vs {expected}");
        cases += 1;
    }
    runs::agrees(
        "kinds of ring: the figures of Lamping and Veach, and probability theory, on the standard \
         deviation of the servers’ loads, within 8% to 16%, depending on the sample",
        cases,
    );
}

/// With 160 points for each server, Ketama spreads the load as evenly as the library uhashring.
#[test]
fn ketama_load() {
    let file = truth!("hash_load");
    let rows = file["uhashring_ketama"].list("rows");
    let row = rows
        .iter()
        .find(|row| row["points_per_node"].as_f64() == Some(160.0))
        .expect("a row for 160 points");
    let expected = row.f64("sd_mean");
    let rings = 100;
    let spreads = (0..rings).map(|ring| {
        let names: Vec<String> =
            (0..10).map(|server| format!("ring{ring}-{server}:11212")).collect();
        let given = servers(names.iter().map(String::as_str));
        let shares = Placement::build(&Method::KetamaWeighted, &given).shares(10);
        (shares.iter().map(|share| (share * 10.0 - 1.0) * (share * 10.0 - 1.0)).sum::<f64>() / 10.0)
            .sqrt()
    });
    let measured = spreads.sum::<f64>() / f64::from(rings);
    // The value recorded with uhashring is a mean over 20 rings of 10 servers, so it has an error
    // of about 24%/√20 = 5%.
    assert!((measured / expected - 1.0).abs() < 0.15, "{measured} vs {expected}");
    runs::agrees(
        "average over rings of ten servers: the Python package uhashring 2.5, on the standard \
         deviation of load with Ketama, within 15%; the owners of keys are left out",
        1,
    );
}

/// When a bucket is added, jump hash moves the ideal share of keys, and only to the new bucket.
#[test]
fn jump_movement() {
    let file = truth!("hash_load");
    let rows = file["jump_vectors"].list("movement");
    for row in rows {
        let from = row.u32("from");
        let to = row.u32("to");
        let keys = 20_000;
        let mut moved = 0;
        for key in (0..keys).map(|key: u32| HashFn::XxHash64.hash(&key.to_le_bytes())) {
            let before = jump(key, from);
            let after = jump(key, to);
            assert!(before == after || after >= from);
            moved += u32::from(before != after);
        }
        let fraction = f64::from(moved) / f64::from(keys);
        let ideal = row.f64("ideal");
        assert!((fraction / ideal - 1.0).abs() < 0.25, "{from} -> {to}: {fraction} vs {ideal}");
    }
    runs::agrees(
        "changes of the number of buckets: theory, on the share of 20,000 keys that jump hash \
         moves, within 25%",
        rows.len(),
    );
}
