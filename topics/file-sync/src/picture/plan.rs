//! The second picture: the requirements, the estimate, and the map of all parts.

use crate::run::devices::{LAPTOP, PHONE};
use crate::run::{Run, State};
use crate::subjects::device;
use blueprint::{Block, Brief, Estimate, Heap, Map, Plan, Sign, icons};
use explainer::words::count;

pub const ESTIMATE: Estimate = Estimate {
    sheet: include_str!("../estimate.txt"),
    results: include_str!("../estimate.results"),
    heaps: [
        Heap {
            line: "whole_files",
            words: "as whole files",
            icon: icons::page,
            each: (1_157_400_000.0, "each sheet is 1 MB of every save"),
        },
        Heap {
            line: "one_chunk",
            words: "as chunks",
            icon: icons::page,
            each: (1_157_400_000.0, ""),
        },
    ],
    rule: "A save changes only 1 MB of 20",
};

const BRIEF: Brief = Brief {
    does: &[
        "Save a file, and find it on each device",
        "Edit while offline",
        "Go back to an earlier version",
    ],
    promises: &[
        (icons::crowd, "Ten million users a day"),
        (icons::stopwatch, "A small edit arrives in seconds"),
        (icons::shield, "No edit is silently lost"),
    ],
    leaves_out: &["Typing together, live", "Sharing and permissions"],
};

pub fn plan(run: &Run) -> Plan {
    let (versions, chunks, [up, down]) = match &run.state {
        State::Devices(all) => (
            count(all.service.newest.0, "version"),
            count(all.service.store.chunks.len(), "chunk"),
            all.service.devices.each_ref().map(|device| f64::from(device.is_online)),
        ),
        _ => ("versions".into(), "by hash".into(), [1.0; 2]),
    };

    let with_door = |sign, name, detail: &str, link: &str| Block {
        door: Some(link.into()),
        ..Block::new(sign, name, detail)
    };
    let seats = &[["Users", "Chunk store", "Phone"], ["Sync service", "Metadata", "Notifications"]];
    let mut map = Map { seats, ..Map::default() };
    let laptop = map.add(Block {
        subject: Some(device(LAPTOP)),
        ..Block::new(Sign::People, "You", "save files")
    });
    let service =
        map.add(with_door(Sign::Server, "Sync service", "checks hashes", "#/load-balancing"));
    let metadata =
        map.add(with_door(Sign::Database, "Metadata", &versions, "#/sharding?by=hash&key=user"));
    let store = map.add(with_door(Sign::Cloud, "Chunk store", &chunks, "#/object-storage"));
    let notifier = map.add(with_door(Sign::Server, "Notifications", "tell devices", "#/push"));
    let phone = map.add(Block {
        subject: Some(device(PHONE)),
        ..Block::new(Sign::Phone, "Phone", "joins chunks")
    });
    map.join(laptop, service, up);
    map.join(laptop, store, up);
    map.join(service, metadata, up);
    map.join(metadata, notifier, up);
    map.join(notifier, phone, down);
    map.join(store, phone, down);
    Plan { brief: &BRIEF, estimate: &ESTIMATE, map }
}
