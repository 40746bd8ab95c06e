//! A sender and a receiver in simulated time, with a link between them. A transfer is computed
//! whole, and then played.
//!
//! The sender is a server, and the receiver a phone. A *segment* is a piece of the data, and a
//! *packet* is one attempt to send it. A *flight* is the packets of one round trip.

use crate::model::PACKET_BITS;
use crate::model::receiver::Receiver;
use crate::model::sender::Sender;
use crate::round_trip::Estimate;
use crate::settings::{Connection, Http, Settings, Show};
use explainer::SettingsSchema;
use sim::queue::Queue;
use sim::{MS, Micros};

pub const NEVER: Micros = Micros::MAX;
/// The sound in one packet of a call.
pub const SOUND_PER_PACKET: Micros = 20 * MS;

#[derive(Clone, Copy, Hash, PartialEq)]
pub enum Fate {
    Arrives,
    Lost,
    /// The router's queue was full.
    Dropped,
}

/// One sending of a segment.
#[derive(Clone, Hash)]
pub struct Packet {
    pub segment: u32,
    /// When it has passed the slowest link, which is next to the server.
    pub leaves: Micros,
    pub fate: Fate,
    pub is_repeat: bool,
    /// If a timer caused this packet: when that timer started.
    pub silence_since: Option<Micros>,
    /// An ack for a packet of one flight releases packets of the next. The first is 1.
    pub flight: u32,
    /// How many acks the server had received when it sent this packet.
    pub acks_before: u32,
}

#[derive(Clone, Hash)]
pub struct Segment {
    pub file: u32,
    pub place_in_file: u32,
    pub flight: u32,
    /// When it arrives unless it is lost.
    pub expected: Micros,
    pub arrives: Micros,
    /// When it and all before it in its stream have arrived.
    pub in_order: Micros,
    /// When the phone's application has read it.
    pub delivered: Micros,
}

/// The sender's windows at one moment, in segments.
#[derive(Clone, Copy, Hash)]
pub struct Windows {
    pub at: Micros,
    pub congestion: u32,
    pub receive: u32,
    pub in_flight: u32,
}

#[derive(Clone, Default, Hash)]
pub struct Transfer {
    /// When the phone asks.
    pub requests: Vec<Micros>,
    pub packets: Vec<Packet>,
    pub segments: Vec<Segment>,
    pub windows: Vec<Windows>,
    /// When the timer for overtaken segments was due to run out.
    pub loss_deadlines: Vec<Micros>,
    pub ends: Micros,
}

impl Transfer {
    /// `lost` counts segments from 1.
    pub fn new(settings: &Settings, lost: &[u32]) -> Transfer {
        let mut estimate = Estimate::after_handshake(settings.rtt.micros());
        if settings.is_call() {
            let call = Settings {
                show: Show::Call,
                rtt: settings.rtt,
                transport: settings.transport,
                ..Settings::new()
            };
            // The call has been going on, so its window is large enough.
            return Network::run(&call, lost, Sender::new(call.segments_per_file()), estimate)
                .transfer;
        }

        let mut sender = Sender::new(settings.initial);
        if settings.connection == Connection::Kept {
            // A kept connection has loaded the same page before, and starts with what it learned.
            let earlier = Network::run(settings, &[], sender, estimate);
            let pause = settings.idle.micros() + earlier.one_way + settings.work.micros();
            let last_sent = earlier.sent_at.iter().copied().max().unwrap_or(0);
            let silence = earlier.transfer.ends.saturating_sub(last_sent) + pause;
            let timeouts = if settings.restart { silence / earlier.estimate.timeout() } else { 0 };
            sender = earlier.sender.reused(settings.initial, timeouts as u32);
            estimate = earlier.estimate.reused();
        }
        Network::run(settings, lost, sender, estimate).transfer
    }

    pub fn flights(&self) -> u32 {
        self.packets.iter().map(|packet| packet.flight).max().unwrap_or(0)
    }

    pub fn file_ends(&self, file: u32) -> Micros {
        self.segments
            .iter()
            .filter(|segment| segment.file == file)
            .map(|segment| segment.delivered)
            .max()
            .unwrap_or(0)
    }
}

enum NetworkEvent {
    /// The server's application has written data.
    Written { file: u32, segments: u32, flight: u32 },
    /// A packet reaches the phone.
    Arrives { segment: u32, flight: u32, sent: Micros },
    /// An ack reaches the server. The phone has room for the segments before `room_until`.
    Ack { segment: u32, flight: u32, sent: Micros, room_until: u32 },
    /// A window update reaches the server: the phone has room for the segments before `until`.
    Room { until: u32 },
    /// The timer for overtaken segments runs out. It is void if another ack has come since.
    Overdue { acks: u32 },
    /// The probe or retransmission timer runs out. It is void if anything has happened since.
    Silence { since: Micros },
}

/// The discrete-event simulation that computes a `Transfer`.
struct Network<'a> {
    settings: &'a Settings,
    lost: &'a [u32],
    one_way: Micros,
    sender: Sender,
    receiver: Receiver,
    agenda: Queue<NetworkEvent>,
    transfer: Transfer,
    /// For each file, how many segments the server's application has written.
    written: Vec<u32>,
    /// For each file, how many segments have been sent.
    sent: Vec<u32>,
    /// When the phone's application reads each segment, in that order.
    reads: Vec<Micros>,
    /// The end of the receive window, as far as the server knows.
    room_until: u32,
    /// When the slowest link has sent all that is in its queue.
    link_free: Micros,
    estimate: Estimate,
    /// When each segment was last sent.
    sent_at: Vec<Micros>,
    /// When the server last sent a packet or received an ack.
    last_activity: Micros,
    flight: u32,
    acks: u32,
    acks_to_come: u32,
    has_probed: bool,
}

impl<'a> Network<'a> {
    fn run(
        settings: &'a Settings,
        lost: &'a [u32],
        sender: Sender,
        estimate: Estimate,
    ) -> Network<'a> {
        let rtt = settings.rtt.micros();
        let mut network = Network {
            settings,
            lost,
            one_way: rtt / 2,
            sender,
            receiver: Receiver::default(),
            agenda: Queue::default(),
            transfer: Transfer::default(),
            written: vec![0; settings.files as usize],
            sent: vec![0; settings.files as usize],
            reads: Vec::new(),
            room_until: settings.buffer,
            link_free: 0,
            estimate,
            sent_at: vec![0; (settings.files * settings.segments_per_file()) as usize],
            last_activity: 0,
            flight: 1,
            acks: 0,
            acks_to_come: 0,
            has_probed: false,
        };
        if settings.is_call() {
            for piece in 0..Micros::from(settings.segments_per_file()) {
                network.agenda.schedule(
                    piece * SOUND_PER_PACKET,
                    NetworkEvent::Written { file: 0, segments: 1, flight: 1 },
                );
            }
        } else {
            let at_once = if settings.http == Http::One { 1 } else { settings.files };
            network.ask(settings.handshakes().len() as Micros * rtt, 0..at_once, 1);
        }

        while let Some((at, event)) = network.agenda.pop(NEVER) {
            network.handle(at, event);
        }
        network
    }

    /// The first segment that cannot be sent yet, for lack of data or of room in the phone.
    fn limit(&self) -> u32 {
        self.room_until.min(self.written.iter().sum())
    }

    /// The stream within which a segment keeps its order. UDP keeps none, so each has its own.
    fn stream(&self, segment: u32, file: u32) -> usize {
        if self.settings.is_udp() {
            segment as usize
        } else if self.settings.is_quic() {
            file as usize
        } else {
            0
        }
    }

    /// The phone sends a request for these files.
    fn ask(&mut self, at: Micros, files: std::ops::Range<u32>, flight: u32) {
        self.transfer.requests.push(at);
        for file in files {
            let work = if file == 0 { self.settings.work.micros() } else { 0 };
            let segments = self.settings.segments_per_file();
            self.agenda.schedule(
                at + self.one_way + work,
                NetworkEvent::Written { file, segments, flight },
            );
        }
    }

    fn handle(&mut self, at: Micros, event: NetworkEvent) {
        let mut silence_since = None;
        match event {
            NetworkEvent::Arrives { segment, flight, sent } => {
                return self.arrive(at, segment, flight, sent);
            }
            NetworkEvent::Written { file, segments, flight } => {
                self.written[file as usize] += segments;
                self.flight = self.flight.max(flight);
                // Files that are ready at the same moment take turns from their first segment on.
                return self.agenda.schedule(at, NetworkEvent::Room { until: self.room_until });
            }
            NetworkEvent::Room { until } => self.room_until = self.room_until.max(until),
            NetworkEvent::Ack { segment, flight, sent, room_until } => {
                self.acknowledge(at, segment, sent);
                self.flight = flight + 1;
                self.room_until = self.room_until.max(room_until);
            }
            NetworkEvent::Overdue { acks } if acks == self.acks => {
                self.sender.give_up_on_overtaken()
            }
            NetworkEvent::Silence { since }
                if since == self.last_activity && self.acks_to_come == 0 =>
            {
                silence_since = Some(since);
                self.flight = self.transfer.flights() + 1;
                if !self.may_probe() {
                    self.sender.time_out();
                } else if let Some(segment) = self.sender.probe(self.limit()) {
                    self.has_probed = true;
                    self.transmit(at, segment, silence_since);
                }
            }
            NetworkEvent::Overdue { .. } | NetworkEvent::Silence { .. } => return,
        }

        self.send(at, silence_since);
    }

    /// Handles the ack for a segment that was sent at `sent`.
    fn acknowledge(&mut self, at: Micros, segment: u32, sent: Micros) {
        // An overtaken segment may take a quarter of a round trip longer than this one did.
        let grace = |overtaken: u32| {
            (self.sent_at[overtaken as usize] + self.one_way / 2).saturating_sub(sent)
        };
        self.sender.acknowledge(segment, |overtaken| grace(overtaken) == 0);
        if let Some(latest) = self.sender.overtaken().last() {
            let deadline = at + grace(*latest);
            self.transfer.loss_deadlines.push(deadline);
            self.agenda.schedule(deadline, NetworkEvent::Overdue { acks: self.acks + 1 });
        }

        self.acks += 1;
        self.acks_to_come -= 1;
        self.last_activity = at;
        self.has_probed = false;
        self.estimate.measure(at - sent, self.sender.first_unacked..self.sender.next);
    }

    /// Sends what the windows allow, records the windows, and starts a timer if no ack will come.
    fn send(&mut self, at: Micros, silence_since: Option<Micros>) {
        for segment in self.sender.send(self.written.iter().sum(), self.limit()) {
            self.transmit(at, segment, silence_since);
        }

        let receive = self.room_until - self.sender.first_unacked;
        let congestion = self.sender.window;
        let in_flight = self.sender.in_flight();
        self.transfer.windows.push(Windows { at, congestion, receive, in_flight });

        let is_all_lost = self.acks_to_come == 0 && in_flight > 0;
        if is_all_lost && self.last_activity == at && !self.settings.is_udp() {
            let wait = if self.may_probe() {
                self.estimate.probe_timeout(self.sender.outstanding())
            } else {
                self.estimate.timeout()
            };
            self.agenda.schedule(at + wait, NetworkEvent::Silence { since: at });
        }
    }

    fn may_probe(&self) -> bool {
        self.sender.is_open() && !self.has_probed
    }

    /// Puts a packet into the router's queue, and decides what becomes of it.
    fn transmit(&mut self, at: Micros, segment: u32, silence_since: Option<Micros>) {
        let is_repeat = (segment as usize) < self.transfer.segments.len();
        let on_link = PACKET_BITS / u64::from(self.settings.megabits);
        let queued = self.link_free.saturating_sub(at) / on_link;
        let fate = if queued >= u64::from(self.settings.queue) {
            Fate::Dropped
        } else {
            self.link_free = self.link_free.max(at) + on_link;
            if !is_repeat && self.lost.contains(&(segment + 1)) {
                Fate::Lost
            } else {
                Fate::Arrives
            }
        };

        let leaves = self.link_free;
        let flight = self.flight;
        let acks_before = self.acks;
        if !is_repeat {
            self.fill(segment, leaves + self.one_way);
        }

        if fate == Fate::Arrives {
            self.acks_to_come += 1;
            self.agenda.schedule(
                leaves + self.one_way,
                NetworkEvent::Arrives { segment, flight, sent: at },
            );
        }

        self.sent_at[segment as usize] = at;
        self.last_activity = at;
        self.transfer.packets.push(Packet {
            segment,
            leaves,
            fate,
            is_repeat,
            silence_since,
            flight,
            acks_before,
        });
    }

    /// Fills a new segment from the next file, in turn, that has data.
    fn fill(&mut self, segment: u32, expected: Micros) {
        let files = self.settings.files;
        let after = self.transfer.segments.last().map_or(0, |segment| segment.file + 1);
        let has_data = |file: &u32| self.sent[*file as usize] < self.written[*file as usize];
        let file = (after..after + files).map(|file| file % files).find(has_data).unwrap_or(0);
        let place_in_file = self.sent[file as usize];
        let flight = self.flight;
        self.sent[file as usize] += 1;
        self.receiver.assign(self.stream(segment, file), segment);

        self.transfer.segments.push(Segment {
            file,
            place_in_file,
            flight,
            expected,
            arrives: NEVER,
            in_order: NEVER,
            delivered: NEVER,
        });
    }

    /// The phone receives a packet, delivers all that is now in order, and sends an ack.
    fn arrive(&mut self, at: Micros, segment: u32, flight: u32, sent: Micros) {
        let settings = self.settings;
        self.transfer.segments[segment as usize].arrives = at;
        let file = self.transfer.segments[segment as usize].file;
        for ready in self.receiver.receive(self.stream(segment, file), segment) {
            let delivered = self.transfer.ends.max(at) + settings.reading.micros();
            let ready = &mut self.transfer.segments[ready as usize];
            ready.in_order = at;
            ready.delivered = delivered;
            self.transfer.ends = delivered;
            let ends_file = ready.place_in_file + 1 == settings.segments_per_file();
            self.reads.push(delivered);

            // A segment that is read later frees its room later, which takes a message of its own.
            if delivered > at {
                let until = self.reads.len() as u32 + settings.buffer;
                self.agenda.schedule(delivered + self.one_way, NetworkEvent::Room { until });
            }
            // HTTP/1.1 asks for the next file only when the previous one is complete.
            if ends_file && settings.http == Http::One && file + 1 < settings.files {
                self.ask(delivered, file + 1..file + 2, flight + 1);
            }
        }

        if !settings.is_udp() {
            let room_until =
                self.reads.partition_point(|read| *read <= at) as u32 + settings.buffer;
            self.agenda.schedule(
                at + self.one_way,
                NetworkEvent::Ack { segment, flight, sent, room_until },
            );
        }
    }
}
