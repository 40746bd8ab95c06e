//! Writes the event log (the "story") of a whole scene in advance, from its computed outcome. The
//! world then reveals the events as time passes, and records the checks that they violate.

use crate::pool::REQUESTS;
use crate::readouts::Invariant;
use crate::settings::{Handshake, Show};
use crate::transfer::Fate;
use crate::world::{AT_SERVER, AT_STRANGER, KEYS_AGREED, World};
use derive_where::derive_where;
use explainer::words::{capitalised, milliseconds};
use explainer::{Event, Tone};
use sim::Micros;

/// The log names this many losses and repairs.
const MAX_LOGGED_LOSSES: usize = 12;

#[derive(Clone)]
#[derive_where(Hash)]
pub struct StoryEvent {
    pub event: Event,
    /// The check that this event violates. It is not hashed, because the world's violations are.
    #[derive_where(skip)]
    pub breaks: Option<Invariant>,
}

/// Events in the order of time.
struct Story(Vec<StoryEvent>);

pub fn of(world: &World) -> Vec<StoryEvent> {
    let mut story = Story(Vec::new());
    let took = format!("It took {}.", milliseconds(world.length()));
    match world.settings.show {
        Show::Page => {
            story.page(world);
            story.add(world.length(), "The page is complete", &took, None);
        }
        Show::Call => story.call(world),
        Show::Pool => {
            story.add(
                0,
                &format!("{REQUESTS} requests begin"),
                "Each needs a free connection.",
                None,
            );
            story.add(world.length(), "All requests are answered", &took, None);
        }
        Show::Stranger => story.stranger(world),
    }
    story.0
}

impl Story {
    fn add(&mut self, at: Micros, head: &str, text: &str, breaks: Option<Invariant>) {
        let tone = if breaks.is_some() { Tone::Bad } else { Tone::Plain };
        let event = Event { at, head: head.into(), text: text.into(), tone, subject: None };
        let index = self.0.partition_point(|entry| entry.event.at <= at);
        self.0.insert(index, StoryEvent { event, breaks });
    }

    fn page(&mut self, world: &World) {
        for (trip, handshake) in (0..).zip(world.settings.handshakes()) {
            let (head, text) = match handshake {
                Handshake::Connect => {
                    ("The phone connects", "It sends SYN, and waits for the server’s SYN-ACK.")
                }
                Handshake::Keys => ("Both ends agree on keys", "This is the handshake of TLS."),
                Handshake::Both => {
                    ("The phone connects by QUIC", "The same handshake agrees on keys.")
                }
            };
            self.add(trip * world.settings.rtt.micros(), head, text, None);
        }

        for at in &world.transfer.requests {
            self.add(
                *at,
                "The phone asks",
                "The server will send as much as its window allows.",
                None,
            );
        }

        self.losses(world);
        self.head_of_line_blocking(world);
    }

    /// Reports the first segment that waits although all before it in its own file have arrived.
    fn head_of_line_blocking(&mut self, world: &World) {
        // For each file, when all its segments so far have arrived.
        let mut file_whole_at = vec![0; world.settings.files as usize];
        for (number, segment) in (1..).zip(&world.transfer.segments) {
            let whole_at = &mut file_whole_at[segment.file as usize];
            *whole_at = segment.arrives.max(*whole_at);
            if segment.in_order > *whole_at {
                let head = format!("Segment {number} waits for another file");
                return self.add(
                    *whole_at,
                    &head,
                    "TCP keeps one order for all files.",
                    Some(Invariant::Independent),
                );
            }
        }
    }

    fn losses(&mut self, world: &World) {
        let packets = &world.transfer.packets;
        let lost_or_repeated =
            packets.iter().filter(|packet| packet.fate == Fate::Lost || packet.is_repeat);
        for packet in lost_or_repeated.take(MAX_LOGGED_LOSSES) {
            let (what, why) = match (packet.is_repeat, packet.silence_since) {
                (false, _) => ("is lost", "The network tells nobody."),
                (true, None) => {
                    ("is retransmitted", "Later ones were acknowledged, but this one was not.")
                }
                (true, Some(_)) => ("is retransmitted", "No ack came, and a timer ran out."),
            };
            let head =
                format!("{} {} {what}", capitalised(world.settings.unit()), packet.segment + 1);
            self.add(packet.leaves, &head, why, None);
        }

        if let Some(packet) = packets.iter().find(|packet| packet.fate == Fate::Dropped) {
            let text = format!("It drops segment {}.", packet.segment + 1);
            self.add(
                packet.leaves,
                "The router’s queue is full",
                &text,
                Some(Invariant::NoOverflow),
            );
        }
    }

    fn call(&mut self, world: &World) {
        self.add(0, "Somebody speaks", "The server sends the sound in small packets.", None);
        self.losses(world);
        for (number, piece) in (1..).zip(&world.transfer.segments) {
            if (piece.arrives..piece.delivered).contains(&world.due(piece)) {
                let head = format!("Packet {number} misses its turn");
                self.add(
                    world.due(piece),
                    &head,
                    "It has arrived, but waits behind a gap.",
                    Some(Invariant::Played),
                );
            }
        }
        self.add(world.length(), "The sound ends", "Every packet has had its turn.", None);
    }

    fn stranger(&mut self, world: &World) {
        let exchange = &world.exchange;
        self.add(
            0,
            "The phone has a message",
            "Its way to the server leads past an attacker.",
            None,
        );
        if !exchange.is_sent() {
            return self.add(
                KEYS_AGREED,
                "The phone hangs up",
                "No trusted authority signed this certificate.",
                None,
            );
        }

        if exchange.is_read {
            let head = "The attacker reads the message";
            self.add(AT_STRANGER, head, "Neither end notices.", Some(Invariant::Private));
        } else {
            let head = "The attacker sees only noise";
            self.add(AT_STRANGER, head, "Reading it takes the key.", None);
        }

        if exchange.is_forged() {
            self.add(
                AT_SERVER,
                "The server accepts a changed message",
                "Nothing reveals the change.",
                Some(Invariant::Unchanged),
            );
        } else if exchange.accepted.is_none() {
            self.add(
                AT_SERVER,
                "The server refuses the message",
                "The authentication tag does not fit the changed byte.",
                None,
            );
        }
    }
}
