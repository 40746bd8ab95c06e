//! Compares the balancers with the recorded choices of nginx and HAProxy, request by request.
//!
//! A recording (*vector*) has `servers`, a script of `events`, and the `choices` that the real
//! balancer made. An event is a list that starts with its kind: "req" is a request that ends at
//! once, "hold" is one that stays open until its "release", and others change a server or let time
//! pass.

use super::runs::{agrees, vectors};
use load_balancing::model::best_of;
use load_balancing::model::haproxy::{self, Backend, Placement, Queue};
use load_balancing::model::nginx::{self, Peer, Upstream};
use serde_json::{Value, json};
use sim::random::stream;
use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use testkit::Json;

/// What a hash policy reads from a request: the client's address, or its key.
fn key(event: &Value) -> Vec<u8> {
    let client = event.items().last().expect("a word");
    match client["ip"].as_str().map(|ip| ip.parse().expect("an address")) {
        Some(IpAddr::V4(ip)) => ip.octets().into(),
        Some(IpAddr::V6(ip)) => ip.octets().into(),
        None => client["key"].as_str().unwrap_or("").into(),
    }
}

/// Plays a script through the model of nginx, and returns its choice for each request.
fn nginx_choices(vector: &Value) -> Vec<Value> {
    let servers = vector.list("servers");
    let method = match vector["algorithm"].as_str() {
        Some("least_conn") => nginx::Method::LeastConn,
        Some("ip_hash") => nginx::Method::IpHash,
        Some("hash") => nginx::Method::Hash,
        Some("hash_consistent") => nginx::Method::ConsistentHash,
        _ => nginx::Method::RoundRobin,
    };
    let peer = |server: &Value| {
        let number = |key: &str, default| server[key].as_i64().unwrap_or(default);
        let mut peer = Peer::new(number("weight", 1));
        peer.is_down = server["down"] == true;
        peer.is_backup = server["backup"] == true;
        peer.max_fails = number("max_fails", 1);
        peer.max_conns = number("max_conns", 0);
        peer.fail_timeout = number("fail_timeout_s", 10) as u64;
        peer
    };
    let address = |index: usize| servers[index].text("address").to_string();
    let mut upstream = Upstream::new(method, servers.iter().map(peer).collect(), &address);

    let mut now = 1_000_000;
    let mut refusing = BTreeSet::new();
    let mut held: BTreeMap<_, usize> = BTreeMap::new();
    let mut choices = Vec::new();
    for event in vector.list("events") {
        match event.text(0) {
            "down" => _ = refusing.insert(event[1].as_str()),
            "up" => _ = refusing.remove(&event[1].as_str()),
            "wait" => now += event.f64(1).ceil() as u64,
            "release" => {
                if let Some(index) = held.remove(&event[1].as_u64()) {
                    upstream.peers[index].connections -= 1;
                    upstream.report(index, false, now);
                }
            }
            kind => {
                let (choice, answered_by) =
                    try_servers(&mut upstream, servers, &refusing, event, now);
                choices.push(choice);
                match answered_by {
                    Some(index) if kind == "hold" => {
                        held.insert(event[1].as_u64(), index);
                        upstream.peers[index].connections += 1;
                    }
                    Some(index) => upstream.report(index, false, now),
                    None => {}
                }
            }
        }
    }
    choices
}

/// Tries servers as nginx does, until one accepts the request. Returns the choice in the form of
/// the recording, and the index of the server that has accepted.
fn try_servers(
    upstream: &mut Upstream,
    servers: &[Value],
    refusing: &BTreeSet<Option<&str>>,
    event: &Value,
    now: u64,
) -> (Value, Option<usize>) {
    let mut tried_mask = 0;
    let mut names = Vec::new();
    while let Some(index) = upstream.choose(&key(event), tried_mask, now) {
        let name = &servers[index]["name"];
        names.push(name);
        if !refusing.contains(&name.as_str()) {
            let choice = if names.len() == 1 { json!(name) } else { json!(names) };
            return (choice, Some(index));
        }
        tried_mask |= 1 << index;
        upstream.report(index, true, now);
    }
    (json!({ "status": 502, "tried": names }), None)
}

fn backend(vector: &Value) -> Backend {
    let hash = vector["hash_type"].as_str().unwrap_or("");
    let method = match vector.text("algorithm") {
        "roundrobin" => haproxy::Method::RoundRobin,
        "static-rr" => haproxy::Method::StaticRr,
        "leastconn" => haproxy::Method::LeastConn,
        "first" => haproxy::Method::First,
        "source" if hash.starts_with("consistent") => haproxy::Method::ConsistentSource,
        "source" => haproxy::Method::Source(hash.contains("avalanche")),
        word => haproxy::Method::Random(if word == "random(1)" { 1 } else { 2 }),
    };
    let declared = vector.list("servers").iter().map(|server| haproxy::ServerConfig {
        weight: server.i64("weight"),
        max_connections: server["maxconn"].as_i64().unwrap_or(0),
        is_backup: server["backup"] == true,
    });
    let backend = Backend::new(method, &declared.collect::<Vec<_>>());
    if vector["allbackups"] == true { backend.with_all_backups() } else { backend }
}

/// Plays a script through the model of HAProxy, and returns its choice for each request.
fn haproxy_choices(vector: &Value) -> Vec<Value> {
    let servers = vector.list("servers");
    let events = vector.list("events");
    let mut backend = backend(vector);
    let mut weights: Vec<i64> = servers.iter().map(|server| server.i64("weight")).collect();
    let mut is_ready = vec![true; servers.len()];
    // A request is known by the index of its event.
    let mut held = BTreeMap::new();
    let mut queue = Queue::default();
    let mut choices = BTreeMap::new();
    let open = |held: &BTreeMap<_, usize>, index| {
        held.values().filter(|server| **server == index).count() as i64
    };
    // After the recorded events, release all requests that are still held, in order.
    let rest: Vec<Value> = events
        .iter()
        .filter(|event| event[0] == "hold")
        .map(|event| json!(["release", event[1]]))
        .collect();
    for (nth, event) in events.iter().chain(&rest).enumerate() {
        // Each event affects one server, and may bring a new request for it.
        let (index, mut request) = match event.text(0) {
            "req" | "hold" => {
                match queue.place(&mut backend, nth, &key(event), &mut stream(0, "unused")) {
                    Placement::Server(index) => (index, Some(nth)),
                    Placement::Refused => {
                        choices.insert(nth, json!({ "status": 503 }));
                        continue;
                    }
                    Placement::Queued => {
                        choices.insert(nth, Value::Null);
                        continue;
                    }
                }
            }
            "release" => {
                let Some(index) = held.remove(&event[1].as_u64()) else { continue };
                backend.set_connections(index, open(&held, index));
                (index, None)
            }
            "noop" => continue,
            word => {
                let index =
                    servers.iter().position(|server| server["name"] == event[1]).expect("a server");
                // The event either gives a new weight, or names the server's new state.
                match event[2].as_i64() {
                    Some(weight) => weights[index] = weight,
                    None => is_ready[index] = word == "ready",
                }
                backend.set_weight(index, if is_ready[index] { weights[index] } else { 0 });
                (index, None)
            }
        };

        // That server takes the new request, and then as many waiting ones as it has room for.
        while let Some(asked) = request.take().or_else(|| queue.take_for(&backend, index)) {
            let name = &servers[index]["name"];
            let at = if nth < events.len() { nth as i64 } else { -1 };
            let late = json!({ "queued": true, "then": name, "at_event": at });
            choices.insert(asked, if asked == nth { name.clone() } else { late });

            // Every request opens a connection, and only a held one keeps it.
            backend.set_connections(index, open(&held, index) + 1);
            if events[asked][0] == "hold" {
                held.insert(events[asked][1].as_u64(), index);
            }
            backend.set_connections(index, open(&held, index));
        }
    }
    choices.into_values().collect()
}

/// Replays the scripts of these files, and returns their number.
fn replay(files: &[String], model: fn(&Value) -> Vec<Value>) -> usize {
    let mut scripts = 0;
    let mut wrong = Vec::new();
    for file in files {
        for (line, vector) in vectors(file).iter().enumerate() {
            let choices = model(vector);
            let recorded = vector.list("choices");
            let mut requests = 0..choices.len().max(recorded.len());
            if let Some(nth) = requests.find(|&nth| choices.get(nth) != recorded.get(nth)) {
                let found = json!(choices.get(nth));
                let wanted = json!(recorded.get(nth));
                wrong.push(format!("{file}, script {line}, request {nth}: {found}, not {wanted}"));
            }
            scripts += 1;
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    scripts
}

#[test]
fn choices_are_those_of_nginx_and_haproxy() {
    let nginx = ["round_robin", "least_conn", "ip_hash", "hash"]
        .map(|name| format!("traffic/nginx_{name}"));
    let haproxy = ["roundrobin", "static_rr", "leastconn", "first", "source"]
        .map(|name| format!("traffic/haproxy_{name}"));
    agrees(
        "scripts of requests and failures: nginx 1.22, on every server that a request tries",
        replay(&nginx, nginx_choices),
    );
    agrees(
        "scripts of requests and changing weights: HAProxy 2.6, on the server of every request",
        replay(&haproxy, haproxy_choices),
    );
}

#[test]
fn choices_are_those_recorded_from_haproxy() {
    let scripts = replay(&["haproxy".into()], haproxy_choices);
    agrees(
        "random scripts with backups and connection limits: HAProxy 2.6, on the server of every \
         request, and on when it leaves the queue",
        scripts,
    );
}

#[test]
fn choices_are_those_recorded_from_nginx() {
    let scripts = replay(&["nginx".into()], nginx_choices);
    agrees(
        "random scripts with backups and connection limits: nginx 1.22, on every server that a \
         request tries",
        scripts,
    );
}

/// Only requests that stay open give the second draw something to compare.
#[test]
fn held_requests_spread_as_recorded_from_haproxy() {
    const ROUNDS: usize = 2_000;
    let vectors = vectors("haproxy_held");
    for vector in &vectors {
        let weights: Vec<_> =
            vector.list("servers").iter().map(|server| server.f64("weight")).collect();
        let fresh = backend(vector);
        let mut random = stream(1, "test");
        let round = |_| {
            let mut backend = fresh.clone();
            let mut loads = vec![0.0; weights.len()];
            for _ in 0..vector.u64("held") {
                let index = backend.choose(&[], &mut random).expect("a server");
                loads[index] += 1.0;
                backend.set_connections(index, loads[index] as i64);
            }
            loads
        };
        let modelled: Vec<_> = (0..ROUNDS).map(round).collect();
        let recorded: Vec<Vec<f64>> = vector.list_of("loads");

        // The load of each server, and then how far the loads are from following the weights.
        for measure in 0..=weights.len() {
            let unevenness = |loads: &Vec<f64>| {
                loads.iter().zip(&weights).map(|(load, weight)| load * load / weight).sum()
            };
            let value =
                |loads: &Vec<f64>| loads.get(measure).copied().unwrap_or_else(|| unevenness(loads));
            let mean =
                |rounds: &[Vec<f64>]| rounds.iter().map(value).sum::<f64>() / rounds.len() as f64;
            let found = mean(&modelled);
            let wanted = mean(&recorded);
            let variance = modelled
                .iter()
                .map(|loads| (value(loads) - found) * (value(loads) - found))
                .sum::<f64>()
                / ROUNDS as f64;
            let tolerance = 5.0 * (variance / recorded.len() as f64).sqrt();
            assert!(
                (found - wanted).abs() <= tolerance,
                "{}, {measure}: {found}, not {wanted}",
                vector["algorithm"]
            );
        }
    }
    agrees(
        "setups with requests held open: HAProxy 2.6, on the servers’ mean loads after one or two \
         random draws, within five standard errors; single draws are left out",
        vectors.len(),
    );
}

#[test]
fn random_draws_have_the_shares_of_haproxy() {
    let vectors = vectors("traffic/haproxy_random");
    for vector in &vectors {
        let mut backend = backend(vector);
        let mut random = stream(1, "test");
        let draws: Vec<_> = (0..20_000).map(|_| backend.choose(&[], &mut random)).collect();
        for (index, wanted) in vector.object("ring_share").values().enumerate() {
            let share = draws.iter().filter(|draw| **draw == Some(index)).count() as f64
                / draws.len() as f64;
            assert!((share - wanted.to::<f64>()).abs() < 0.014, "{share}, not {wanted}");
        }
    }
    agrees(
        "setups with random draws: the shares that follow from the ring of HAProxy 2.6, on each \
         server’s share of 20,000 draws, within 1.4 percentage points; single draws are left out",
        vectors.len(),
    );
}

#[test]
fn more_choices_lower_the_highest_load_as_recorded() {
    let vectors = vectors("traffic/choices_max_load");
    for vector in &vectors {
        let [servers, requests] = ["n", "m"].map(|key| vector.usize(key));
        for (draws, name) in (1..).zip(["one", "two", "three"]) {
            let trials = 50_000usize.div_ceil(requests);
            let mut random = stream(1, name);
            let highest = (0..trials).map(|_| {
                let mut loads = vec![0; servers];
                for _ in 0..requests {
                    let chosen = best_of(draws, servers, &mut random, |server| loads[server])
                        .expect("a server");
                    loads[chosen] += 1;
                }
                loads.into_iter().max().expect("a server") as f64
            });
            let found = highest.sum::<f64>() / trials as f64;
            let [mean, sd, error] =
                ["mean", "sd", "standard_error"].map(|key| vector[name].f64(key));
            assert!(
                (found - mean).abs() <= 4.0 * (sd * sd / trials as f64 + error * error).sqrt(),
                "{servers} {requests} {name}: {found}"
            );
        }
    }
    agrees(
        "combinations of server and request counts: a separate simulation, on the mean highest \
         load with one, two or three random choices, within four standard errors; no real \
         balancer took part",
        vectors.len(),
    );
}
