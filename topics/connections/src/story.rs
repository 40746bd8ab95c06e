//! The events of a scene in words, and the checks that they break.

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
const MOST_TOLD: usize = 12;

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Beat {
    pub event: Event,
    /// A claim is mostly words. The digest has the violation that it causes.
    #[derive_where(skip)]
    pub breaks: Option<Invariant>,
}

struct Story(Vec<Beat>);

pub fn of(world: &World) -> Vec<Beat> {
    let mut story = Story(Vec::new());
    let took = format!("It took {}.", milliseconds(world.length()));
    match world.settings.show {
        Show::Page => {
            story.page(world);
            story.tell(world.length(), "The page is complete", &took, None);
        }
        Show::Call => story.call(world),
        Show::Pool => {
            story.tell(
                0,
                &format!("{REQUESTS} requests begin"),
                "Each needs a free connection.",
                None,
            );
            story.tell(world.length(), "All requests are answered", &took, None);
        }
        Show::Stranger => story.stranger(world),
    }
    story.0
}

impl Story {
    fn tell(&mut self, at: Micros, head: &str, text: &str, breaks: Option<Invariant>) {
        let tone = if breaks.is_some() { Tone::Bad } else { Tone::Plain };
        let event = Event { at, head: head.into(), text: text.into(), tone, subject: None };
        self.0.insert(self.0.partition_point(|beat| beat.event.at <= at), Beat { event, breaks });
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
            self.tell(trip * world.settings.rtt.micros(), head, text, None);
        }

        for at in &world.transfer.requests {
            self.tell(
                *at,
                "The phone asks",
                "The server will send as much as its window allows.",
                None,
            );
        }

        self.losses(world);
        let mut file_whole_at = vec![0; world.settings.files as usize];
        for (number, segment) in (1..).zip(&world.transfer.segments) {
            let whole_at = &mut file_whole_at[segment.file as usize];
            *whole_at = segment.arrives.max(*whole_at);
            if segment.in_order > *whole_at {
                let head = format!("Segment {number} waits for another file");
                return self.tell(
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
        for packet in
            packets.iter().filter(|it| it.fate == Fate::Lost || it.is_repeat).take(MOST_TOLD)
        {
            let (what, why) = match (packet.is_repeat, packet.silence_since) {
                (false, _) => ("is lost", "The network tells nobody."),
                (true, None) => {
                    ("is retransmitted", "Later ones were acknowledged, but this one was not.")
                }
                (true, Some(_)) => ("is retransmitted", "No ack came, and a timer ran out."),
            };
            let head =
                format!("{} {} {what}", capitalised(world.settings.unit()), packet.segment + 1);
            self.tell(packet.leaves, &head, why, None);
        }

        if let Some(packet) = packets.iter().find(|it| it.fate == Fate::Dropped) {
            let text = format!("It drops segment {}.", packet.segment + 1);
            self.tell(
                packet.leaves,
                "The router’s queue is full",
                &text,
                Some(Invariant::NoOverflow),
            );
        }
    }

    fn call(&mut self, world: &World) {
        self.tell(0, "Somebody speaks", "The server sends the sound in small packets.", None);
        self.losses(world);
        for (number, piece) in (1..).zip(&world.transfer.segments) {
            if (piece.arrives..piece.handed).contains(&world.due(piece)) {
                let head = format!("Packet {number} misses its turn");
                self.tell(
                    world.due(piece),
                    &head,
                    "It has arrived, but waits behind a gap.",
                    Some(Invariant::Played),
                );
            }
        }
        self.tell(world.length(), "The sound ends", "Every packet has had its turn.", None);
    }

    fn stranger(&mut self, world: &World) {
        let exchange = &world.exchange;
        self.tell(
            0,
            "The phone has a message",
            "Its way to the server leads past an attacker.",
            None,
        );
        if !exchange.is_sent() {
            return self.tell(
                KEYS_AGREED,
                "The phone hangs up",
                "No trusted authority signed this certificate.",
                None,
            );
        }

        match exchange.is_read {
            true => self.tell(
                AT_STRANGER,
                "The attacker reads the message",
                "Neither end notices.",
                Some(Invariant::Private),
            ),
            false => self.tell(
                AT_STRANGER,
                "The attacker sees only noise",
                "Reading it takes the key.",
                None,
            ),
        }

        if exchange.is_forged() {
            self.tell(
                AT_SERVER,
                "The server accepts a changed message",
                "Nothing reveals the change.",
                Some(Invariant::Unchanged),
            );
        } else if exchange.accepted.is_none() {
            self.tell(
                AT_SERVER,
                "The server refuses the message",
                "The authentication tag does not fit the changed byte.",
                None,
            );
        }
    }
}
