//! Simulates one conversation: its devices, the servers that hold their connections, and its log.
//!
//! This file has the state, [`Talk`], and the event loop. `actions` applies what the reader does,
//! `network` carries packets, `protocol` handles them, and `judge` checks the screens.

mod actions;
mod judge;
mod network;
mod protocol;

pub use network::{Cargo, Flight, Packet, Place};

use super::Journal;
use crate::model::{Device, Directory, Log, Mark, MessageId};
use crate::settings::Settings;
use explainer::Tone;
use sim::network::InFlight;
use sim::{MS, Micros, Queue, SECOND};
use unique_ids::{Layout, Snowflake};

pub const USERS: [&str; 3] = ["A", "B", "C"];
pub const SERVERS: usize = 3;
/// The user and the name of each device.
const DEVICES: [(usize, &str); 4] = [(0, "A"), (1, "B"), (2, "C"), (1, "B’s tablet")];
/// The server whose clock is behind.
pub const LATE_SERVER: usize = 1;
/// How long a device waits for an ack before it sends a message again.
pub const RESEND_AFTER: Micros = SECOND;
/// How long after opening a connection a device sends what waits in its outbox: a round trip.
const HANDSHAKE: Micros = 2 * super::OUTER_DELAY;
/// How long a crashed server stays on the ring.
pub const DETECTION: Micros = 1_200 * MS;
/// What a correct clock shows at the start, in ms since the epoch of the ids.
const CLOCK_AT_START_MS: u64 = 10_000;
const ID_LAYOUT: Layout = Layout::TWITTER;

/// What a user has written. Its `MessageId` is its index.
#[derive(Clone, Hash)]
pub struct Message {
    pub text: String,
    pub user: usize,
    pub written: Micros,
    /// The last message of another user that was on the screen when this one was written.
    pub answers: Option<MessageId>,
    /// How many times it has been sent.
    pub tries: u32,
    /// When its sender first got an acknowledgement.
    pub acked: Option<Micros>,
    /// When a device of another user first showed it.
    pub first_shown: Option<Micros>,
}

/// A confirmation that a user's device has received a message, or that the user has read it.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Receipt {
    pub message: MessageId,
    pub user: usize,
    pub mark: Mark,
}

/// A device with the state of its connection.
#[derive(Clone, Hash)]
pub struct Client {
    pub user: usize,
    pub name: &'static str,
    pub device: Device,
    pub has_signal: bool,
    /// The server to which the device has last connected.
    pub server: usize,
    /// Whether that server has accepted the connection, and has not crashed since.
    pub is_attached: bool,
    /// Counts the connections. A packet of an earlier one is lost.
    connection: u32,
    pub unread: Vec<MessageId>,
    receipts: Vec<Receipt>,
    /// The sent messages that the device lacked when everything had come to rest.
    pub missing: Vec<MessageId>,
}

#[derive(Clone, Hash)]
pub struct Server {
    /// When it crashed. `None` while it runs.
    pub crashed: Option<Micros>,
    ids: Snowflake,
}

/// A scheduled event.
#[derive(Clone, Hash)]
enum Due {
    /// The earliest packet in flight arrives.
    Arrival,
    /// A device sends a message again, unless it has got an ack or has made another try since.
    Resend { client: usize, message: MessageId, tries: u32 },
    /// The servers notice a crash.
    Detection,
}

/// One step that a packet has made, which the picture highlights.
#[derive(Clone, Hash)]
pub struct Hop {
    pub from: Place,
    pub to: Place,
    /// `None` if the packet was a page of fetched messages.
    pub message: Option<MessageId>,
}

/// A device's catching up with the log.
#[derive(Clone, Copy, Hash)]
pub struct Fetch {
    pub client: usize,
    /// How many messages it fetched.
    pub messages: usize,
}

#[derive(Clone, Hash)]
pub struct Talk {
    pub settings: Settings,
    pub clients: Vec<Client>,
    pub servers: Vec<Server>,
    pub directory: Directory,
    pub log: Log,
    /// The receipts that are stored beside the log.
    receipts: Vec<Receipt>,
    pub messages: Vec<Message>,
    /// The packets under way, in the order of their arrival.
    pub flights: InFlight<Place, Cargo>,
    /// The latest packet that was lost on the way to each place.
    pub losses: Vec<Flight>,
    /// The hops that the latest message, or the latest answer with fetched messages, has made.
    pub trail: Vec<Hop>,
    /// The messages that the log has recognised as resends.
    pub recognised: Vec<MessageId>,
    /// How many users got another server when the ring last changed.
    pub moved_users: usize,
    /// The latest fetch, until a message is written or read, or the log recognises a resend.
    pub last_fetch: Option<Fetch>,
    /// The device or server of the user's latest action.
    pub acted_on: Option<Place>,
    pub journal: Journal,
    agenda: Queue<Due>,
    now: Micros,
}

/// The time in a Snowflake id, as the picture's clocks show it.
pub fn stamp_time(stamp: u64) -> Micros {
    ID_LAYOUT.split(stamp).unix_ms.saturating_sub(ID_LAYOUT.epoch_ms) * MS
}

impl Client {
    pub fn is_connected(&self) -> bool {
        self.has_signal && self.is_attached
    }
}

impl Talk {
    pub fn new(settings: &Settings) -> Talk {
        let users = &USERS[..settings.devices.min(USERS.len())];
        let directory = Directory::new(&[true; SERVERS], users);
        let client = |&(user, name): &(usize, &'static str)| Client {
            user,
            name,
            device: Device::new(settings.order_in_use(), settings.has_ids),
            has_signal: true,
            server: directory.server_of(user).unwrap_or(0),
            is_attached: true,
            connection: 0,
            unread: Vec::new(),
            receipts: Vec::new(),
            missing: Vec::new(),
        };

        let server =
            |index: usize| Server { crashed: None, ids: Snowflake::new(ID_LAYOUT, index as u64) };
        let mut journal = Journal::default();
        journal.record(
            0,
            Tone::Plain,
            None,
            "All devices are connected",
            "Each keeps a connection open to one server.",
        );
        Talk {
            settings: settings.clone(),
            clients: DEVICES.iter().take(settings.devices).map(client).collect(),
            servers: (0..SERVERS).map(server).collect(),
            directory,
            log: Log::new(settings.has_ids),
            receipts: Vec::new(),
            messages: Vec::new(),
            flights: InFlight::default(),
            losses: Vec::new(),
            trail: Vec::new(),
            recognised: Vec::new(),
            moved_users: 0,
            last_fetch: None,
            acted_on: None,
            journal,
            agenda: Queue::default(),
            now: 0,
        }
    }

    pub fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.agenda.pop(to) {
            self.now = at;
            match due {
                Due::Arrival => self.handle_arrival(),
                Due::Resend { client, message, tries } => self.resend(client, message, tries),
                Due::Detection => self.update_ring(),
            }
            self.check_for_missing_messages();
        }
    }

    /// When the last event will happen, found by running a copy to its end. There is an end,
    /// because a device without a signal does not retry.
    pub fn settled(&self) -> Micros {
        let mut ahead = self.clone();
        ahead.advance(sim::time::MAX);
        ahead.now
    }

    pub fn message(&self, message: MessageId) -> &Message {
        &self.messages[message as usize]
    }

    /// A message's text in quotation marks, cut to a length that suits a sentence.
    pub fn quoted(&self, message: MessageId) -> String {
        const MAX_QUOTE_LENGTH: usize = 16;
        let text = &self.message(message).text;
        let start: String = text.chars().take(MAX_QUOTE_LENGTH).collect();
        let ellipsis = if start.len() < text.len() { "…" } else { "" };
        format!("“{start}{ellipsis}”")
    }

    /// A message's id as its sender would make it: the sender's letter, and a count.
    pub fn id_of(&self, message: MessageId) -> String {
        let user = self.message(message).user;
        let so_far = self.messages.iter().take(message as usize + 1);
        let count = so_far.filter(|message| message.user == user).count();
        format!("{}{count}", USERS[user].to_ascii_lowercase())
    }

    /// What a server's clock shows.
    pub fn clock(&self, server: usize, at: Micros) -> Micros {
        let behind = if server == LATE_SERVER { self.settings.skew.micros() } else { 0 };
        (CLOCK_AT_START_MS * MS + at).saturating_sub(behind)
    }

    /// How far a message of the device's own user has come, as far as the device knows. The slowest
    /// recipient counts.
    pub fn mark(&self, client: &Client, message: MessageId) -> Mark {
        if client.device.outbox().contains(&message) {
            return Mark::Waiting;
        }
        let mark_of = |user: usize| {
            let receipts = client
                .receipts
                .iter()
                .filter(|receipt| receipt.message == message && receipt.user == user);
            receipts.map(|receipt| receipt.mark).max().unwrap_or(Mark::Sent)
        };
        (0..self.directory.users.len())
            .filter(|user| *user != client.user)
            .map(mark_of)
            .min()
            .unwrap_or(Mark::Sent)
    }
}
