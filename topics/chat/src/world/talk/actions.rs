//! Applies the reader's actions to a conversation: writing and reading messages, taking devices
//! offline, and crashing servers. An impossible action changes nothing, and returns the reason.

use super::{DETECTION, Due, Message, Packet, Place, Receipt, SERVERS, Talk};
use crate::model::{Mark, MessageId};
use crate::settings::Action;
use crate::world::{belongs_elsewhere, server_name, server_subject};
use explainer::Tone;
use explainer::words::{count, no_such};
use sim::Micros;

const MOST_MESSAGES: usize = 40;
/// Every reconnection sends a whole outbox again, so the messages alone do not limit the work of a
/// run.
const MOST_TRIES: u32 = 120;
const MAX_TEXT_LENGTH: usize = 60;
const SMALL_TALK: [&str; 12] = [
    "Lunch?", "Yes!", "Where?", "Park", "When?", "At 1", "Good", "Pizza?", "Soup", "Fine", "Bye",
    "Ciao",
];

/// Turns the number of a device or server, from 1 to `of`, into its index.
fn index_of(what: &str, number: u32, of: usize) -> Result<usize, String> {
    (number as usize)
        .checked_sub(1)
        .filter(|index| *index < of)
        .ok_or_else(|| no_such(what, number, of))
}

impl Talk {
    pub fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        if self.is_over() {
            return Err(format!(
                "a conversation ends after {MOST_TRIES} sends and retries here; start again"
            ));
        }

        let devices = self.clients.len();
        let device = |number: &u32| index_of("device", *number, devices);
        let server = |number: &u32| index_of("server", *number, SERVERS);
        let before = std::mem::replace(&mut self.now, at);
        let result = match action {
            Action::Send(text) => self.write(0, text),
            Action::Reply(text) => self.write(1, text),
            Action::Say(number) => device(number).and_then(|client| {
                self.write(client, SMALL_TALK[self.messages.len() % SMALL_TALK.len()])
            }),
            Action::Read(number) => device(number).and_then(|client| self.read(client)),
            Action::Offline(number) => {
                device(number).and_then(|client| self.set_signal(client, false))
            }
            Action::Online(number) => {
                device(number).and_then(|client| self.set_signal(client, true))
            }
            Action::Crash(number) => server(number).and_then(|server| self.crash(server)),
            Action::Restart(number) => server(number).and_then(|server| self.restart(server)),
            Action::Post(_) | Action::Flap(_) => Err(belongs_elsewhere(action)),
        };
        if result.is_err() {
            self.now = before;
            return result;
        }
        self.acted_on = match action {
            Action::Send(_) => Some(Place::Client(0)),
            Action::Reply(_) => Some(Place::Client(1)),
            Action::Say(number) | Action::Offline(number) => device(number).ok().map(Place::Client),
            Action::Crash(number) | Action::Restart(number) => {
                server(number).ok().map(Place::Server)
            }
            _ => None,
        };
        Ok(())
    }

    pub fn is_over(&self) -> bool {
        self.messages.iter().map(|message| message.tries).sum::<u32>() >= MOST_TRIES
    }

    pub fn is_full(&self) -> bool {
        self.messages.len() >= MOST_MESSAGES
    }

    /// Whether the server runs, and is not the last one that does.
    pub fn can_crash(&self, server: usize) -> bool {
        let is_running = |server: &usize| self.servers[*server].crashed.is_none();
        is_running(&server) && (0..SERVERS).filter(is_running).count() > 1
    }

    fn write(&mut self, index: usize, text: &str) -> Result<(), String> {
        let text = text.trim();
        let length = text.chars().count();
        if length == 0 {
            return Err("the message is empty; type a few words".into());
        }

        if length > MAX_TEXT_LENGTH {
            return Err(format!(
                "the message has {length} characters; shorten it to {MAX_TEXT_LENGTH}"
            ));
        }

        if text.contains(char::is_control) {
            return Err(
                "the message has a line break or another control character; remove it".into()
            );
        }

        if self.is_full() {
            return Err(format!(
                "a conversation has at most {MOST_MESSAGES} messages here; start again"
            ));
        }

        let client = &self.clients[index];
        let message = self.messages.len() as MessageId;
        let user = client.user;
        let has_signal = client.has_signal;
        let answers = client
            .device
            .entries()
            .map(|entry| entry.message)
            .filter(|shown| self.message(*shown).user != user)
            .last();

        self.messages.push(Message {
            text: text.into(),
            user,
            written: self.now,
            answers,
            tries: 0,
            acked: None,
            first_shown: None,
        });
        self.clients[index].device.write(message);
        self.last_fetch = None;

        let text = if has_signal {
            "It waits for the ack."
        } else {
            "The message waits on the device for a signal."
        };
        self.record_about(index, Tone::Plain, &format!("writes {}", self.quoted(message)), text);
        self.try_to_send(index, message);
        self.mark_read(index);
        Ok(())
    }

    fn read(&mut self, client: usize) -> Result<(), String> {
        let name = self.clients[client].name;
        let unread = self.clients[client].unread.len();
        if unread == 0 {
            return Err(format!("{name} has no unread message; send one first"));
        }
        let text = if self.clients[client].has_signal {
            "A receipt goes back."
        } else {
            "No receipt can leave."
        };
        self.record_about(
            client,
            Tone::Plain,
            &format!("reads {}", count(unread, "message")),
            text,
        );
        self.last_fetch = None;
        self.mark_read(client);
        Ok(())
    }

    fn mark_read(&mut self, client: usize) {
        let user = self.clients[client].user;
        let receipt = |message| Receipt { message, user, mark: Mark::Read };
        let receipts: Vec<_> = self.clients[client].unread.drain(..).map(receipt).collect();
        if !receipts.is_empty() {
            self.send_to_server(client, Packet::Receipts(receipts));
        }
    }

    fn set_signal(&mut self, client: usize, has_signal: bool) -> Result<(), String> {
        if self.clients[client].has_signal == has_signal {
            let state = if has_signal { "online" } else { "offline" };
            return Err(format!(
                "{} is {state} already; choose another device",
                self.clients[client].name
            ));
        }

        self.clients[client].has_signal = has_signal;
        if has_signal {
            self.losses.retain(|lost| lost.to != Place::Client(client));
            self.record_about(
                client,
                Tone::Plain,
                "has a signal again",
                "It opens a new connection.",
            );
            self.connect(client);
        } else {
            self.record_about(client, Tone::Warn, "goes offline", "Its server does not notice.");
        }
        Ok(())
    }

    fn crash(&mut self, server: usize) -> Result<(), String> {
        if !self.can_crash(server) {
            let why = if self.servers[server].crashed.is_some() {
                "has crashed already"
            } else {
                "is the last one"
            };
            return Err(format!("server {} {why}; restart a server first", server + 1));
        }

        self.servers[server].crashed = Some(self.now);
        for client in self.clients.iter_mut().filter(|client| client.server == server) {
            client.is_attached = false;
        }
        self.agenda.schedule(self.now + DETECTION, Due::Detection);
        let head = server_name(server) + " crashes";
        let text = "It stays on the ring until the crash is noticed.";
        self.journal.record(self.now, Tone::Bad, Some(server_subject(server)), &head, text);
        Ok(())
    }

    fn restart(&mut self, server: usize) -> Result<(), String> {
        if self.servers[server].crashed.take().is_none() {
            return Err(format!("server {} is running; choose one that has crashed", server + 1));
        }
        self.losses.retain(|lost| lost.to != Place::Server(server));
        let head = server_name(server) + " runs again";
        self.journal.record(
            self.now,
            Tone::Plain,
            Some(server_subject(server)),
            &head,
            "Its users connect to it anew.",
        );
        for index in 0..self.clients.len() {
            if self.clients[index].has_signal && self.clients[index].server == server {
                self.connect(index);
            }
        }
        self.update_ring();
        Ok(())
    }
}
