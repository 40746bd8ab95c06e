//! The chat protocol: what devices, servers and the log do with each packet.
//!
//! A device sends a message to its server, and retries until it gets an ack. The server appends the
//! message to the log, acknowledges it, and routes it to the servers of the recipients, which push
//! it to their devices. Those answer with receipts. A device that reconnects, or sees a gap in the
//! sequence numbers, catches up by asking the log for everything after its cursor.

use super::network::Caller;
use super::{
    DETECTION, Due, Fetch, HANDSHAKE, ID_LAYOUT, Packet, Place, RESEND_AFTER, Receipt, SERVERS,
    Talk, USERS, stamp_time,
};
use crate::model::{Appended, Directory, Entry, Mark, MessageId, Order};
use crate::world::{device_subject, server_name};
use explainer::Tone;
use explainer::words::{count, seconds};
use sim::MS;

/// Adds the receipts that are not known yet.
fn remember(known: &mut Vec<Receipt>, receipts: &[Receipt]) {
    for receipt in receipts {
        if !known.contains(receipt) {
            known.push(*receipt);
        }
    }
}

impl Talk {
    /// Logs an event about a device. The headline is the device's name, followed by `does`.
    pub(super) fn record_about(&mut self, client: usize, tone: Tone, does: &str, text: &str) {
        let head = format!("{} {does}", self.clients[client].name);
        self.journal.record(self.now, tone, Some(device_subject(client)), &head, text);
    }

    pub(super) fn try_to_send(&mut self, client: usize, message: MessageId) {
        if !self.clients[client].has_signal {
            return;
        }
        self.messages[message as usize].tries += 1;
        let tries = self.message(message).tries;
        self.send_to_server(client, Packet::Send(message));
        self.agenda.schedule(self.now + RESEND_AFTER, Due::Resend { client, message, tries });
    }

    /// Handles the retry timer that was set when the message had been sent `tries` times.
    pub(super) fn resend(&mut self, client: usize, message: MessageId, tries: u32) {
        let sender = &self.clients[client];
        let awaits_ack = sender.device.outbox().contains(&message);
        let is_latest_timer = self.message(message).tries == tries;
        if !(sender.has_signal && awaits_ack && is_latest_timer) {
            return;
        }

        let sends = format!("sends {}", self.quoted(message));
        if tries == 0 {
            self.record_about(
                client,
                Tone::Plain,
                &sends,
                "The message has waited for a connection.",
            );
        } else {
            self.record_about(client, Tone::Warn, &(sends + " again"), "No ack has come.");
        }
        self.try_to_send(client, message);
    }

    /// Opens a new connection to the user's server, catches up, and sends what waits in the outbox.
    pub(super) fn connect(&mut self, index: usize) {
        let client = &mut self.clients[index];
        client.server = self.directory.server_of(client.user).unwrap_or(client.server);
        client.connection += 1;
        client.is_attached = false;
        self.catch_up(index);
        for message in self.clients[index].device.outbox().to_vec() {
            let tries = self.message(message).tries;
            self.agenda
                .schedule(self.now + HANDSHAKE, Due::Resend { client: index, message, tries });
        }
    }

    fn catch_up(&mut self, client: usize) {
        self.send_to_server(
            client,
            Packet::Sync(self.caller(client), self.clients[client].device.cursor()),
        );
    }

    /// Takes the servers off the ring whose crash is known by now, and moves the devices whose
    /// server has changed.
    pub(super) fn update_ring(&mut self) {
        let is_member = |server: &super::Server| {
            server.crashed.is_none_or(|since| self.now < since + DETECTION)
        };
        let members: Vec<_> = self.servers.iter().map(is_member).collect();
        let directory = Directory::new(&members, &USERS[..self.directory.users.len()]);
        let before = std::mem::replace(&mut self.directory, directory);
        if before.points == self.directory.points {
            return;
        }

        self.moved_users =
            before.users.iter().zip(&self.directory.users).filter(|(old, new)| old != new).count();
        let text = format!("That changes the server of {}.", count(self.moved_users, "user"));
        let head = format!("The ring now has {}", count(self.directory.points.len(), "server"));
        self.journal.record(self.now, Tone::Plain, None, &head, &text);
        for index in 0..self.clients.len() {
            let client = &self.clients[index];
            if client.has_signal && self.directory.server_of(client.user) != Some(client.server) {
                self.connect(index);
            }
        }
    }

    pub(super) fn server_receives(&mut self, server: usize, from: Place, packet: Packet) {
        let here = Place::Server(server);
        match (from, packet) {
            (Place::Client(client), Packet::Send(message)) => {
                let clock_ms = ID_LAYOUT.epoch_ms + self.clock(server, self.now) / MS;
                // If the generator refuses, no ack comes, and the device tries again.
                let Ok(stamp) = self.servers[server].ids.generate(clock_ms) else { return };
                let caller = self.caller(client);
                let entry = Entry { message, stamp, number: None };
                if self.settings.has_log() {
                    self.send(here, Place::Log, Packet::Append(caller, entry));
                } else {
                    self.accept(server, caller, entry);
                }
            }
            (Place::Client(client), Packet::Sync(caller, cursor)) => {
                if !self.clients[client].is_attached {
                    self.clients[client].is_attached = true;
                    let text = format!("{} holds its connection.", server_name(server));
                    self.record_about(client, Tone::Plain, "is connected", &text);
                }
                if self.settings.has_log() {
                    self.send(here, Place::Log, Packet::Sync(caller, cursor));
                }
            }
            (Place::Client(_), Packet::Receipts(receipts)) => {
                if self.settings.has_log() {
                    remember(&mut self.receipts, &receipts);
                }
                self.route(server, &Packet::Receipts(receipts));
            }
            (_, Packet::Ack(caller, entry)) => self.accept(server, caller, entry),
            (_, page @ Packet::Page(caller, ..)) => self.answer(server, caller, page),
            (_, packet) => self.push(server, &packet),
        }
    }

    /// Acknowledges a message and passes it on. It passes a resend on too: the first try's server
    /// may have crashed.
    fn accept(&mut self, server: usize, caller: Caller, entry: Entry) {
        self.answer(server, caller, Packet::Ack(caller, entry));
        self.route(server, &Packet::Deliver { author: caller.client, entry });
    }

    /// Sends a packet back to a device, unless the device has opened another connection since it
    /// asked.
    fn answer(&mut self, server: usize, caller: Caller, packet: Packet) {
        if self.clients[caller.client].connection == caller.connection {
            self.send(Place::Server(server), Place::Client(caller.client), packet);
        }
    }

    /// Whether the device is among the packet's recipients.
    fn is_for(&self, client: usize, packet: &Packet) -> bool {
        match packet {
            Packet::Deliver { author, .. } => client != *author,
            Packet::Receipts(receipts) => {
                let user = self.clients[client].user;
                receipts.iter().any(|receipt| self.message(receipt.message).user == user)
            }
            _ => false,
        }
    }

    /// Sends a packet once to each server that the ring names for one of its recipients.
    fn route(&mut self, server: usize, packet: &Packet) {
        self.push(server, packet);
        for other in (0..SERVERS).filter(|other| *other != server) {
            let is_there =
                |client: usize| self.directory.server_of(self.clients[client].user) == Some(other);
            let has_recipient = (0..self.clients.len())
                .any(|client| is_there(client) && self.is_for(client, packet));
            if has_recipient {
                self.send(Place::Server(server), Place::Server(other), packet.clone());
            }
        }
    }

    /// Sends a packet to its recipients on this server. The server does not know if a device has
    /// lost its signal, and pushes into the dead connection.
    fn push(&mut self, server: usize, packet: &Packet) {
        for index in 0..self.clients.len() {
            let client = &self.clients[index];
            if client.server == server && client.is_attached && self.is_for(index, packet) {
                self.send(Place::Server(server), Place::Client(index), packet.clone());
            }
        }
    }

    pub(super) fn log_receives(&mut self, server: Place, packet: Packet) {
        match packet {
            Packet::Append(caller, Entry { message, stamp, .. }) => {
                let stored = self.append_to_log(message, stamp);
                self.send(Place::Log, server, Packet::Ack(caller, stored));
            }
            Packet::Sync(caller, cursor) => {
                let page = Packet::Page(caller, self.log.after(cursor), self.receipts.clone());
                self.send(Place::Log, server, page);
            }
            _ => {}
        }
    }

    /// Stores a message unless the log recognises it as a resend, and returns its entry.
    fn append_to_log(&mut self, message: MessageId, stamp: u64) -> Entry {
        let Appended { entry, is_duplicate } = self.log.append(message, stamp);
        let quoted = self.quoted(message);
        let place = match self.settings.order_in_use() {
            Order::Clock => format!("the time {}", seconds(stamp_time(entry.stamp))),
            Order::Number | Order::Arrival => {
                debug_assert!(entry.number.is_some(), "the log numbers every entry");
                format!("number {}", entry.number.unwrap_or(0))
            }
        };

        let (head, text) = if is_duplicate {
            self.recognised.push(message);
            self.last_fetch = None;
            (
                format!("The log knows {quoted}"),
                format!("It keeps {place}, and is not stored again."),
            )
        } else {
            (format!("The log stores {quoted}"), format!("It goes in under {place}."))
        };
        self.journal.record(self.now, Tone::Plain, None, &head, &text);
        entry
    }

    pub(super) fn client_receives(&mut self, client: usize, packet: Packet) {
        match packet {
            Packet::Ack(_, entry) => {
                self.clients[client].device.acknowledge(entry);
                self.messages[entry.message as usize].acked.get_or_insert(self.now);
                self.record_about(
                    client,
                    Tone::Plain,
                    "gets the ack",
                    &format!("{} needs no retry.", self.quoted(entry.message)),
                );
                self.after_change(client);
            }
            Packet::Deliver { entry, .. } => {
                if self.show_entries(client, &[entry]) > 0 {
                    let server = server_name(self.clients[client].server).to_ascii_lowercase();
                    let does = format!("shows {}", self.quoted(entry.message));
                    self.record_about(
                        client,
                        Tone::Plain,
                        &does,
                        &format!("It came through {server}."),
                    );
                }
                self.after_change(client);
            }
            Packet::Page(_, entries, receipts) => {
                self.show_entries(client, &entries);
                self.last_fetch = Some(Fetch { client, messages: entries.len() });
                remember(&mut self.clients[client].receipts, &receipts);
                let text =
                    format!("The log had {} after its cursor.", count(entries.len(), "message"));
                self.record_about(client, Tone::Plain, "has caught up", &text);
                self.check_screen(client);
            }
            Packet::Receipts(receipts) => self.take_receipts(client, &receipts),
            _ => {}
        }
    }

    pub fn is_catching_up(&self, client: usize) -> bool {
        self.flights.iter().any(|flight| match &flight.cargo.packet {
            Packet::Sync(caller, _) | Packet::Page(caller, ..) => caller.client == client,
            _ => false,
        })
    }

    /// After a screen has changed: catches up if the numbers have a gap, and checks the invariants.
    fn after_change(&mut self, client: usize) {
        if self.clients[client].device.has_gap() && !self.is_catching_up(client) {
            self.record_about(
                client,
                Tone::Plain,
                "sees a gap in the numbers",
                "It asks for everything after its cursor.",
            );
            self.catch_up(client);
        }
        self.check_screen(client);
    }

    /// Shows the entries that are new, and sends receipts for the entries of other users. Returns
    /// how many were new.
    fn show_entries(&mut self, index: usize, entries: &[Entry]) -> usize {
        let mut shown = 0;
        let mut receipts = Vec::new();
        let client = &mut self.clients[index];
        for entry in entries {
            if !client.device.receive(*entry) {
                continue;
            }
            shown += 1;
            client.missing.retain(|message| *message != entry.message);
            let message = &mut self.messages[entry.message as usize];
            if message.user != client.user {
                message.first_shown.get_or_insert(self.now);
                client.unread.push(entry.message);
                receipts.push(Receipt {
                    message: entry.message,
                    user: client.user,
                    mark: Mark::Delivered,
                });
            }
        }

        if !receipts.is_empty() {
            self.send_to_server(index, Packet::Receipts(receipts));
        }
        shown
    }

    /// Stores receipts on a device, and logs an event if they advance the delivery status of the
    /// last of the user's messages that they name.
    fn take_receipts(&mut self, client: usize, receipts: &[Receipt]) {
        let user = self.clients[client].user;
        let Some(last) =
            receipts.iter().rfind(|receipt| self.message(receipt.message).user == user)
        else {
            return;
        };
        let before = self.mark(&self.clients[client], last.message);
        remember(&mut self.clients[client].receipts, receipts);
        let after = self.mark(&self.clients[client], last.message);
        if after > before {
            let text =
                format!("{} is {}.", self.quoted(last.message), crate::readouts::mark_name(after));
            self.record_about(client, Tone::Plain, "gets a receipt", &text);
        }
    }
}
