//! Prints each link among the arguments as one line of JSON, for `script.py`. It has inputs only,
//! and no results.

mod inputs;

use explainer::{Actions, LinkAction, SettingsSchema, Simulation};
use inputs::Inputs;
use kafka::{Consumer, Data, ENTRY, MessageKind, Partition, Place, Settings, World};
use serde_json::{Map, Value, json};
use sim::{MS, Micros, SECOND};
use std::process::ExitCode;

/// How much longer than the model the real system gets to finish.
const GRACE: Micros = 5 * SECOND;
/// Above the longest heartbeat interval.
const HEARTBEAT_SEARCH: Micros = 125 * SECOND;

fn main() -> ExitCode {
    for link in std::env::args().skip(1) {
        match script(&link) {
            Ok(script) => println!("{script}"),
            Err(why) => {
                eprintln!("{link} cannot be run on Kafka:\n  {why}");
                return ExitCode::FAILURE;
            }
        }
    }
    ExitCode::SUCCESS
}

fn script(link: &str) -> Result<Value, String> {
    let Inputs { settings, seed, actions } = Inputs::of(link)?;
    let start = World::new(&settings, seed, &Data::default());
    let mut world = start.clone();
    for (at, action) in &actions {
        world.act(*at, action)?;
    }
    let end = (ENTRY.open)(&link::parse(link).0).0.end();
    world.advance(end);

    let values = Settings::SCHEMA.iter().enumerate();
    let values =
        values.map(|(index, spec)| (spec.key.into(), spec.write(settings.get(index)).into()));
    let records = world.observer.fates.iter().enumerate().map(|(id, record)| {
        let topic = &*world.cluster().topics[usize::from(record.topic)].name;
        json!({ "id": id, "at": record.made / MS, "producer": record.producer.index(), "topic": topic, "key": record.key })
    });
    let replicas = world.cluster().topics.iter().map(|topic| {
        (
            topic.name.to_string(),
            topic.partitions.iter().map(|id| brokers(world.cluster().partition(*id))).collect(),
        )
    });
    let timers = start.consumers().iter().filter(|it| it.is_running()).map(|consumer| {
        json!({ "heartbeat": first_heartbeat(&start, consumer) / MS, "commit": consumer.process.next_commit / MS })
    });
    Ok(json!({
        "link": link,
        "until": (end + GRACE) / MS,
        "settings": Map::from_iter(values),
        "actions": Vec::from_iter(actions.iter().map(|(at, action)| (at / MS, action.to_link()))),
        "records": Vec::from_iter(records),
        "replicas": Map::from_iter(replicas),
        "coordinators": brokers(&start.cluster().offsets_partition),
        "timers": Vec::from_iter(timers),
    }))
}

fn brokers(partition: &Partition) -> Value {
    partition.replicas.iter().map(|id| id.number()).collect()
}

fn first_heartbeat(start: &World, consumer: &Consumer) -> Micros {
    let mut world = start.clone();
    while world.now < HEARTBEAT_SEARCH {
        world.advance(world.now + 10 * MS);
        let mut sent =
            world.observer.messages.iter().filter(|it| it.from == Place::Consumer(consumer.id));
        if let Some(heartbeat) =
            sent.find(|it| matches!(it.kind, MessageKind::Heartbeat | MessageKind::GroupHeartbeat))
        {
            return heartbeat.sent;
        }
    }
    0
}
