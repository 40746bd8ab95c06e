//! The second picture: the requirements, the estimate, and the map of all parts.

use crate::model::{Fanout, Order, Status};
use crate::world::channel::{self, Channel};
use crate::world::presence::Presence;
use crate::world::talk::Talk;
use crate::world::{Stage, World};
use blueprint::{Block, Brief, Estimate, Heap, Look, Map, Plan, Sign, icons};
use draw::scene::Token;
use explainer::words::count;
use sim::SECOND;

pub const RING_DOOR: &str = "#/hash-ring?servers=3&vnodes=1&hash=xxhash64";
pub const IDS_DOOR: &str = "#/ids?scheme=snowflake&machines=3";
pub const NOTIFICATIONS_DOOR: &str = "#/notifications";
const CONNECTIONS_DOOR: &str = "#/push";
const STORE_DOOR: &str = "#/lsm-tree";
const PRESENCE_DOOR: &str = "#/gossip?lesson=dead.1";
const QUEUE_DOOR: &str = "#/queues?lesson=backlog.1";

const BRIEF: Brief = Brief {
    does: &[
        "Write to one person, a group or a channel",
        "Use several devices, often offline",
        "See what has arrived, and who is online",
    ],
    promises: &[
        (icons::shield, "No message is lost or shown twice"),
        (icons::envelope, "All devices show the same order"),
        (icons::crowd, "Room for 50 million users a day"),
    ],
    leaves_out: &["Pictures, calls and search", "End-to-end encryption"],
};

pub const ESTIMATE: Estimate = Estimate {
    sheet: include_str!("../estimate.txt"),
    results: include_str!("../estimate.results"),
    heaps: [
        Heap {
            line: "users",
            words: "a day",
            icon: icons::person,
            each: (1_000_000.0, "each figure is a million"),
        },
        Heap {
            line: "servers",
            words: "hold the connections",
            icon: icons::server,
            each: (5.0, "each box is five"),
        },
    ],
    rule: "A fifth are online; a server holds 80,000",
};

pub fn of(world: &World) -> Plan {
    let map = match &world.stage {
        Stage::Talk(talk) => map_of_talk(talk),
        Stage::Channel(channel) => map_of_channel(channel),
        Stage::Presence(presence) => map_of_presence(presence),
    };
    Plan { brief: &BRIEF, estimate: &ESTIMATE, map }
}

fn with_door(sign: Sign, name: &str, detail: &str, door: &str) -> Block {
    Block { door: Some(door.into()), ..Block::new(sign, name, detail) }
}

/// A part of the design that does not run in this stage.
fn standing_by(block: Block) -> Block {
    Block { look: Look::Ghost(Token::Soft), ..block }
}

fn map_of_talk(talk: &Talk) -> Map {
    let seats = &[["Devices", "Connections", "Log"], ["Hash ring", "Presence", "Notifications"]];
    let mut map = Map { seats, ..Map::default() };
    let connected = talk.clients.iter().filter(|client| client.is_connected()).count();
    let running = talk.servers.iter().filter(|server| server.crashed.is_none()).count();
    let rate = if talk.messages.is_empty() { 0.0 } else { 1.0 };
    let devices = map.add(Block::new(Sign::Phone, "Devices", &format!("{connected} connected")));
    let servers = map.add(with_door(
        Sign::Server,
        "Connections",
        &count(running, "server"),
        CONNECTIONS_DOOR,
    ));

    let ring = map.add(with_door(
        Sign::Ring,
        "Hash ring",
        &count(talk.directory.points.len(), "server"),
        RING_DOOR,
    ));
    map.join(devices, servers, rate);
    map.join(servers, ring, rate);
    if talk.settings.order_in_use() == Order::Clock {
        let ids = map.add(with_door(Sign::Keys, "Ids by clock", "Snowflake", IDS_DOOR));
        map.join(servers, ids, rate);
    }

    if talk.settings.has_log() {
        let log = map.add(with_door(
            Sign::Database,
            "Log",
            &count(talk.log.entries().len(), "message"),
            STORE_DOOR,
        ));
        map.join(servers, log, rate);
        let waking = map.add(standing_by(with_door(
            Sign::Cloud,
            "Notifications",
            "wake a phone",
            NOTIFICATIONS_DOOR,
        )));
        map.join(log, waking, 0.0);
    }

    let presence =
        map.add(standing_by(with_door(Sign::Cache, "Presence", "who is online", PRESENCE_DOOR)));
    map.join(servers, presence, 0.0);
    map
}

fn map_of_channel(channel: &Channel) -> Map {
    let mut map = Map::default();
    let settings = &channel.settings;
    let rate = f64::from(settings.rate);
    let slowest = channel.servers.iter().map(|server| server.round_time).max().unwrap_or(0) as f64
        / SECOND as f64;
    let rounds = if settings.fanout == Fanout::Batch { rate.min(1.0 / slowest) } else { rate };
    let load = Some((rounds * slowest) as f32);
    let authors =
        map.add(Block::new(Sign::People, "Authors", &format!("{} a second", settings.rate)));
    let servers = with_door(
        Sign::Server,
        "Connections",
        &count(channel::SERVERS, "server"),
        CONNECTIONS_DOOR,
    );

    let (store, servers) = match settings.fanout {
        Fanout::Inbox => (
            Block { load, ..with_door(Sign::Queue, "Inboxes", "one per reader", QUEUE_DOOR) },
            servers,
        ),
        _ => {
            (with_door(Sign::Database, "Log", "one for all", STORE_DOOR), Block { load, ..servers })
        }
    };

    let store = map.add(store);
    let servers = map.add(servers);
    let crowd = map.add(Block::new(
        Sign::Phone,
        "Readers",
        &explainer::words::number(settings.readers as usize),
    ));
    map.join(authors, store, rate);
    map.join(
        store,
        servers,
        rate * f64::from(settings.fanout.writes(settings.readers).max(channel::SERVERS as u32)),
    );
    map.join(servers, crowd, rounds * f64::from(settings.readers));
    map
}

fn map_of_presence(presence: &Presence) -> Map {
    let mut map = Map::default();
    let is_online = presence.tracker.status() == Status::Online;
    let rate = if presence.has_signal() { 1.0 } else { 0.0 };
    let phone = map.add(Block::new(
        Sign::Phone,
        "B’s phone",
        if presence.has_signal() { "has a signal" } else { "no signal" },
    ));
    let server = map.add(with_door(Sign::Server, "Connections", "B’s server", CONNECTIONS_DOOR));
    let status = with_door(
        Sign::Cache,
        "Presence",
        if is_online { "B is online" } else { "B is offline" },
        PRESENCE_DOOR,
    );

    let status = map.add(Block {
        look: if is_online { Look::Tinted(Token::Green) } else { Look::Plain },
        ..status
    });
    let friends =
        map.add(Block::new(Sign::People, "Friends", &count(presence.updates(), "update")));
    map.join(phone, server, rate);
    map.join(server, status, rate);
    map.join(status, friends, 0.0);
    map
}
