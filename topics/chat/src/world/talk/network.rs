//! Carries packets between the devices, the servers and the log, with fixed delays.
//!
//! A packet is lost if, when it arrives, its server has crashed or its connection has closed.

use super::{Due, Hop, Receipt, Talk};
use crate::model::{Cursor, Entry, MessageId};
use crate::world::{INNER_DELAY, OUTER_DELAY, device_subject, server_name, server_subject};
use explainer::Tone;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Place {
    Client(usize),
    Server(usize),
    Log,
}

/// Identifies one connection of one device, so that an answer can be sent back on it.
#[derive(Clone, Copy, Hash)]
pub struct Caller {
    pub client: usize,
    pub connection: u32,
}

#[derive(Clone, Hash)]
pub enum Packet {
    /// A device sends a message to its server.
    Send(MessageId),
    /// A server asks the log to store a message.
    Append(Caller, Entry),
    /// The message is accepted. The log says so to the server, and the server to the device.
    Ack(Caller, Entry),
    /// A message for the devices of a server. It leaves out the device that wrote it.
    Deliver { author: usize, entry: Entry },
    /// Opens a connection if none is open, and asks for everything after the cursor.
    Sync(Caller, Cursor),
    /// The answer to `Sync`: the entries after the cursor, and all stored receipts.
    Page(Caller, Vec<Entry>, Vec<Receipt>),
    /// Delivery or read receipts on their way to the authors of the messages.
    Receipts(Vec<Receipt>),
}

pub type Flight = sim::network::Flight<Place, Cargo>;

#[derive(Clone, Hash)]
pub struct Cargo {
    pub packet: Packet,
    /// The connection on which it travels, if one end is a device.
    link: Option<Caller>,
}

impl Talk {
    pub(super) fn caller(&self, client: usize) -> Caller {
        Caller { client, connection: self.clients[client].connection }
    }

    pub(super) fn is_open(&self, caller: Caller) -> bool {
        let client = &self.clients[caller.client];
        client.has_signal && client.connection == caller.connection
    }

    pub(super) fn send(&mut self, from: Place, to: Place, packet: Packet) {
        let link = match (from, to) {
            (Place::Client(client), _) | (_, Place::Client(client)) => Some(self.caller(client)),
            _ => None,
        };
        let arrives = self.now + if link.is_some() { OUTER_DELAY } else { INNER_DELAY };
        self.flights.send(Flight {
            from,
            to,
            left: self.now,
            arrives,
            cargo: Cargo { packet, link },
        });
        self.agenda.schedule(arrives, Due::Arrival);
    }

    /// Sends a packet from a device to its server, if the device has a signal.
    pub(super) fn send_to_server(&mut self, client: usize, packet: Packet) {
        if self.clients[client].has_signal {
            self.send(Place::Client(client), Place::Server(self.clients[client].server), packet);
        }
    }

    /// Hands the packet that arrives now to its receiver, or loses it.
    pub(super) fn handle_arrival(&mut self) {
        let Some(flight) = self.flights.take_arrival(self.now) else { return };
        let is_to_crashed =
            matches!(flight.to, Place::Server(server) if self.servers[server].crashed.is_some());
        let is_connection_closed = flight.cargo.link.is_some_and(|link| !self.is_open(link));
        if is_to_crashed || is_connection_closed {
            return self.lose(flight);
        }
        self.losses.retain(|lost| lost.to != flight.to);
        self.extend_trail(&flight);
        match flight.to {
            Place::Client(client) => self.client_receives(client, flight.cargo.packet),
            Place::Server(server) => self.server_receives(server, flight.from, flight.cargo.packet),
            Place::Log => self.log_receives(flight.from, flight.cargo.packet),
        }
    }

    /// Records a hop of the latest message for the picture. A packet with messages that comes from
    /// a device or from the log begins a new trail.
    fn extend_trail(&mut self, flight: &Flight) {
        let message = match &flight.cargo.packet {
            Packet::Send(message) => Some(*message),
            Packet::Append(_, entry) | Packet::Deliver { entry, .. } => Some(entry.message),
            Packet::Page(_, entries, _) if !entries.is_empty() => None,
            _ => return,
        };
        let is_start = matches!(flight.from, Place::Client(_) | Place::Log);
        if is_start {
            self.trail.clear();
        }
        let continues_trail = self.trail.first().is_some_and(|hop| hop.message == message);
        if is_start || continues_trail {
            self.trail.push(Hop { from: flight.from, to: flight.to, message });
        }
    }

    /// Reports a lost message or ack, and keeps it for the picture. Other packets vanish silently.
    fn lose(&mut self, flight: Flight) {
        let what = match &flight.cargo.packet {
            Packet::Send(message) | Packet::Deliver { entry: Entry { message, .. }, .. } => {
                self.quoted(*message)
            }
            Packet::Ack(..) => "The ack".into(),
            _ => return,
        };
        let (subject, name) = match flight.to {
            Place::Client(client) => (device_subject(client), self.clients[client].name.into()),
            Place::Server(server) => (server_subject(server), server_name(server)),
            Place::Log => return,
        };
        let head = format!("{what} does not arrive");
        self.journal.record(
            self.now,
            Tone::Warn,
            Some(subject),
            &head,
            &format!("{name} cannot be reached."),
        );
        self.losses.retain(|lost| lost.to != flight.to);
        self.losses.push(flight);
    }
}
