//! The overview of the design: its requirements, a capacity estimate, and a map of its components.
//!
//! The `blueprint` crate draws it. A block of the map may link to the explainer of that component,
//! and the wire between two blocks carries a rate of traffic.

use crate::model::{Fanout, Order, Status};
use crate::world::channel::{self, Channel};
use crate::world::presence::Presence;
use crate::world::talk::Talk;
use crate::world::{Stage, World};
use blueprint::{Block, Brief, Estimate, Heap, Look, Map, Plan, Sign, icons};
use draw::scene::Token;
use explainer::words::count;
use sim::SECOND;

pub const RING_LINK: &str = "#/hash-ring?servers=3&vnodes=1&hash=xxhash64";
pub const IDS_LINK: &str = "#/ids?scheme=snowflake&machines=3";
pub const NOTIFICATIONS_LINK: &str = "#/notifications";
const CONNECTIONS_LINK: &str = "#/push";
const STORE_LINK: &str = "#/lsm-tree";
const PRESENCE_LINK: &str = "#/gossip?lesson=dead.1";
const QUEUE_LINK: &str = "#/queues?lesson=backlog.1";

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

/// A block that links to another explainer.
fn linked_block(sign: Sign, name: &str, detail: &str, link: &str) -> Block {
    Block { door: Some(link.into()), ..Block::new(sign, name, detail) }
}

/// Greys out a component that is part of the design, but is not being simulated.
fn greyed_out(block: Block) -> Block {
    Block { look: Look::Ghost(Token::Soft), ..block }
}

fn map_of_talk(talk: &Talk) -> Map {
    // The positions of the blocks, row by row.
    let seats = &[["Devices", "Connections", "Log"], ["Hash ring", "Presence", "Notifications"]];
    let mut map = Map { seats, ..Map::default() };
    let rate = if talk.messages.is_empty() { 0.0 } else { 1.0 };

    let connected = talk.clients.iter().filter(|client| client.is_connected()).count();
    let running = talk.servers.iter().filter(|server| server.crashed.is_none()).count();
    let running = count(running, "server");
    let on_ring = count(talk.directory.points.len(), "server");
    let devices = map.add(Block::new(Sign::Phone, "Devices", &format!("{connected} connected")));
    let servers = map.add(linked_block(Sign::Server, "Connections", &running, CONNECTIONS_LINK));
    let ring = map.add(linked_block(Sign::Ring, "Hash ring", &on_ring, RING_LINK));
    map.join(devices, servers, rate);
    map.join(servers, ring, rate);

    if talk.settings.order_in_use() == Order::Clock {
        let ids = map.add(linked_block(Sign::Keys, "Ids by clock", "Snowflake", IDS_LINK));
        map.join(servers, ids, rate);
    }

    if talk.settings.has_log() {
        let stored = count(talk.log.entries().len(), "message");
        let log = map.add(linked_block(Sign::Database, "Log", &stored, STORE_LINK));
        map.join(servers, log, rate);

        let block = linked_block(Sign::Cloud, "Notifications", "wake a phone", NOTIFICATIONS_LINK);
        let notifications = map.add(greyed_out(block));
        map.join(log, notifications, 0.0);
    }

    let presence =
        map.add(greyed_out(linked_block(Sign::Cache, "Presence", "who is online", PRESENCE_LINK)));
    map.join(servers, presence, 0.0);
    map
}

fn map_of_channel(channel: &Channel) -> Map {
    let mut map = Map::default();
    let settings = &channel.settings;
    let rate = f64::from(settings.rate);

    // In a round, a server pushes once to each of its readers. Batches save rounds.
    let slowest_round = channel.servers.iter().map(|server| server.round_time).max().unwrap_or(0);
    let round_seconds = slowest_round as f64 / SECOND as f64;
    let rounds =
        if settings.fanout == Fanout::Batch { rate.min(1.0 / round_seconds) } else { rate };
    let load = Some((rounds * round_seconds) as f32);

    // The load is shown on the bottleneck: the inboxes if there are any, or else the servers.
    let server_count = count(channel::SERVERS, "server");
    let mut servers = linked_block(Sign::Server, "Connections", &server_count, CONNECTIONS_LINK);
    let store = if settings.fanout == Fanout::Inbox {
        Block { load, ..linked_block(Sign::Queue, "Inboxes", "one per reader", QUEUE_LINK) }
    } else {
        servers.load = load;
        linked_block(Sign::Database, "Log", "one for all", STORE_LINK)
    };

    let authors =
        map.add(Block::new(Sign::People, "Authors", &format!("{} a second", settings.rate)));
    let store = map.add(store);
    let servers = map.add(servers);
    let readers = explainer::words::number(settings.readers as usize);
    let crowd = map.add(Block::new(Sign::Phone, "Readers", &readers));

    let copies = settings.fanout.writes(settings.readers).max(channel::SERVERS as u32);
    map.join(authors, store, rate);
    map.join(store, servers, rate * f64::from(copies));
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
    let server = map.add(linked_block(Sign::Server, "Connections", "B’s server", CONNECTIONS_LINK));
    let status = linked_block(
        Sign::Cache,
        "Presence",
        if is_online { "B is online" } else { "B is offline" },
        PRESENCE_LINK,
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
