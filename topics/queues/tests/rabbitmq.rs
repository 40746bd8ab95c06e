//! Replays what `recorder/record.py` has seen RabbitMQ do, on the world that the explainer runs. No
//! time passes: the recorded steps say when a worker acknowledges or rejects a message.

use super::runs;
use explainer::{Actions, Percent, SettingsSchema, Simulation};
use flow::{Lane, Outcome, Place, Request, RequestKind, Topic, World};
use queues::broker::{Broker, Timer};
use queues::settings::{Action, Settings};
use serde_json::Value;
use std::collections::BTreeMap;
use testkit::Json;

fn settings(recorded: &Value) -> Settings {
    let mut settings = Settings::new();
    settings.pattern = flow::Pattern::Manual;
    for (key, value) in recorded.entries() {
        let text = match value {
            Value::Bool(is_on) => String::from(if *is_on { "on" } else { "off" }),
            Value::String(text) => text.clone(),
            number => number.to_string(),
        };
        let index = Settings::SCHEMA.iter().position(|spec| spec.key == key).expect(key);
        settings.set(index, Settings::SCHEMA[index].read(&text).expect(key));
    }
    settings
}

fn worker_number(letter: &str) -> u32 {
    u32::from(letter.as_bytes()[0] - b'A') + 1
}

/// The unacknowledged message with this id at the worker with this letter.
fn held(broker: &Broker, letter: &str, id: &str) -> Request {
    let unacked = &broker.unacked[worker_number(letter) as usize - 1];
    *unacked
        .iter()
        .find(|request| request.id.to_string() == id)
        .expect("a message that the worker has")
}

/// Takes a recorded step, such as `publish`, `ack A 3` or `crash B`.
fn take_step(world: &mut World<Broker>, step: &str) {
    let Lane { topic: broker, system } = &mut world.lanes[0];
    let words: Vec<_> = step.split(' ').collect();
    let action = match words[..] {
        ["ack", worker, id] => {
            return broker.timer(system, Timer::SendAck, held(broker, worker, id));
        }
        ["nack", worker, id] => {
            let request = held(broker, worker, id);
            return broker.served(system, request.tag as usize, request, Outcome::Failed);
        }
        ["publish", ..] => {
            broker.settings.urgent_share = Percent(if step.ends_with("urgent") { 100 } else { 0 });
            Action::Burst(1)
        }
        ["add"] => Action::Add,
        ["crash", worker] => Action::Crash(worker_number(worker)),
        ["restart", worker] => Action::Restart(worker_number(worker)),
        _ => panic!("unknown step: {step}"),
    };
    world.act(world.now(), &action).expect(step);
}

/// Takes a step, and says what has happened in the recorder's words. `A=3*,4 ready=2` means that
/// worker A got message 3 again and message 4 for the first time, and that two still wait.
fn answer(world: &mut World<Broker>, step: &str) -> String {
    world.lanes[0].system.hops.clear();
    let dead_before: Vec<usize> =
        world.first().topic.queues.iter().map(|queue| queue.dead_letters.len()).collect();
    take_step(world, step);

    let Lane { topic: broker, system } = world.first();
    let mut lists: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for hop in &system.hops {
        let id = hop.request.id;
        match (hop.from, hop.to) {
            (Place::Gate(_), Place::Station(worker)) => {
                let again = if hop.request.kind == RequestKind::Retry { "*" } else { "" };
                lists.entry(Place::letter(worker).into()).or_default().push(format!("{id}{again}"));
            }
            (Place::Gate(_), Place::Gate(_)) => {
                lists.insert("refused".into(), vec![id.to_string()]);
            }
            _ => {}
        }
    }
    for (index, queue) in broker.queues.iter().enumerate() {
        for request in queue.dead_letters.iter().skip(dead_before[index]) {
            lists.entry(format!("dead{}", index + 1)).or_default().push(request.id.to_string());
        }
    }
    let ready = broker.queues.iter().map(|queue| queue.ready.len().to_string()).collect();
    let lists = lists.into_iter().chain([("ready".into(), ready)]);
    lists.map(|(name, items)| format!("{name}={}", items.join(","))).collect::<Vec<_>>().join(" ")
}

/// The messages of each queue after a restart of the broker, before any worker has connected again.
fn after_restart(world: &mut World<Broker>) -> Value {
    let Lane { topic: broker, system } = &mut world.lanes[0];
    broker.restart(system);
    let sorted_ids = broker.queues.iter().map(|queue| {
        let mut ids: Vec<u32> = queue.ready.iter().map(|request| request.id).collect();
        ids.sort_unstable();
        ids
    });
    sorted_ids.collect()
}

/// Replays a case. The error is its transcript up to the first answer that differs.
fn replay(case: &Value) -> Result<(), String> {
    let mut world = World::<Broker>::new(&settings(&case["settings"]), 1, &Default::default());
    let mut transcript = case["settings"].to_string();
    for pair in case.list("steps") {
        let step = pair.text(0);
        let recorded = pair.text(1);
        transcript += &format!("\n{step}: {recorded}");
        let found = answer(&mut world, step);
        if found != recorded {
            return Err(format!("{transcript}, but the model says {found}"));
        }
    }
    match case.get("after_restart").map(|recorded| (recorded, after_restart(&mut world))) {
        Some((recorded, found)) if found != *recorded => {
            Err(format!("{transcript}\nafter a restart: {recorded}, but the model says {found}"))
        }
        _ => Ok(()),
    }
}

#[test]
fn queues_do_what_was_recorded_with_rabbitmq() {
    assert!(
        runs::truth("rabbitmq")["version"]
            .as_str()
            .is_some_and(|version| version.starts_with("4.2."))
    );
    let cases = runs::vectors("rabbitmq");
    let mut differences: Vec<String> = cases.iter().filter_map(|case| replay(case).err()).collect();
    differences.sort_by_key(String::len);
    let shortest = differences[..differences.len().min(5)].join("\n\n");
    assert!(
        differences.is_empty(),
        "{} of {} cases differ. The shortest:\n{shortest}",
        differences.len(),
        cases.len()
    );
    runs::agrees(
        "sequences of publishes, acks and crashes: classic and quorum queues of RabbitMQ 4.2, on \
         which worker gets which message, refusals, dead letters and queue lengths after each \
         step; timing, clusters and SQS are left out",
        cases.len(),
    );
}
