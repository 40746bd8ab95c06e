//! `raft-recorder SEED COUNT` prints random schedules, and the states that the crate `raft` reaches
//! in them.

mod cluster;

use cluster::{Cluster, Event, Id, Options, State};
use fastrand::Rng;
use serde_json::{Map, Value, json};

/// In how many other orders of delivery each schedule is run, to find the steps whose result
/// depends on the order.
const OTHER_ORDERS: usize = 48;

/// Picks an event that is likely to do something. Links that work in one direction only are
/// frequent, because they show what a leader sends without an answer.
fn pick_event(random: &mut Rng, cluster: &Cluster, options: Options, value: u8) -> Event {
    let nodes = |test: &dyn Fn(Id) -> bool| -> Vec<Id> {
        (1..=options.nodes).filter(|id| test(*id)).collect()
    };
    let any = random.u64(1..=options.nodes);
    let leader = random.choice(nodes(&|id| cluster.leads(id)));
    let crashed = random.choice(nodes(&|id| cluster.is_down(id)));
    match (random.u8(..100), leader, crashed) {
        (0..24, Some(leader), _) => Event::Propose(leader, value),
        (24..26, ..) => Event::Propose(any, value),
        (26..36, Some(leader), _) => Event::Heartbeat(leader),
        (36..43, ..) => Event::Cut(
            (0..random.u64(1..=options.nodes / 2))
                .map(|nth| (any + nth) % options.nodes + 1)
                .collect(),
        ),
        (43..51, ..) => Event::Mute(any),
        (51..54, ..) => Event::Deaf(any),
        (54..63, ..) => Event::Heal,
        (63..70, ..) => Event::Crash(any),
        (70..80, _, Some(crashed)) => Event::Restart(crashed),
        (80..90, ..) if options.check_quorum => Event::Pass,
        _ => Event::Campaign(any),
    }
}

fn event_json(event: &Event) -> Value {
    match event {
        Event::Campaign(id) => json!(["campaign", id]),
        Event::Propose(id, value) => json!(["propose", id, value]),
        Event::Heartbeat(id) => json!(["heartbeat", id]),
        Event::Cut(side) => json!(["cut", side]),
        Event::Mute(id) => json!(["mute", [id]]),
        Event::Deaf(id) => json!(["deaf", [id]]),
        Event::Heal => json!(["heal"]),
        Event::Crash(id) => json!(["crash", id]),
        Event::Restart(id) => json!(["restart", id]),
        Event::Pass => json!(["pass"]),
    }
}

/// The states that differ from those before, by node.
fn changes(before: &[State], after: &[State]) -> Map<String, Value> {
    let changed =
        (1..).zip(before.iter().zip(after)).filter(|(_, (before, after))| before != after);
    changed.map(|(id, (_, after)): (Id, _)| (id.to_string(), after.to_json())).collect()
}

/// Makes and runs one schedule. It ends before the first event whose result depends on the order of
/// delivery.
fn record(id: String, random: &mut Rng) -> Value {
    let options =
        Options { nodes: random.u64(2..=7), pre_vote: random.bool(), check_quorum: random.bool() };
    let mut cluster = Cluster::new(options, None);
    let mut others: Vec<Cluster> =
        (0..OTHER_ORDERS).map(|_| Cluster::new(options, Some(random.fork()))).collect();
    let mut steps = Vec::new();
    for value in 1..=random.u8(12..=30) {
        let event = pick_event(random, &cluster, options, value);
        let before = cluster.states();
        let is_taken = cluster.act(&event);
        let after = cluster.states();
        if !others.iter_mut().all(|other| other.act(&event) == is_taken && other.states() == after)
        {
            break;
        }
        let mut step = json!({ "do": event_json(&event), "after": changes(&before, &after) });
        if !is_taken {
            step["refused"] = json!(true);
        }
        steps.push(step);
    }
    let Options { nodes, pre_vote, check_quorum } = options;
    let options =
        json!({ "pre_vote": pre_vote, "check_quorum": check_quorum, "as_shipped": false });
    json!({ "id": id, "nodes": nodes, "options": options, "steps": steps })
}

fn main() {
    let numbers: Vec<u64> =
        std::env::args().skip(1).map(|word| word.parse().expect("a number")).collect();
    let [seed, count] = numbers[..] else { panic!("usage: raft-recorder SEED COUNT") };
    let mut random = Rng::with_seed(seed);
    let vectors: Vec<String> = (1..=count)
        .map(|nth| record(format!("seed-{seed}-{nth}"), &mut random.fork()).to_string())
        .collect();
    println!(
        r#"{{"source": "crate raft 0.7.0", "what": "random schedules, Raft as in the paper", "seed": {seed}, "vectors": ["#
    );
    println!("{}\n]}}", vectors.join(",\n"));
}
