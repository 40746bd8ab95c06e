//! Draws the "ladder": a sequence diagram in which time runs to the right, with the server's line
//! at the top, the phone's at the bottom, and a slanted line for each message between them.
//!
//! Handshakes come first, then the request, then the data packets. A *flight* is the packets that
//! the server sends within one round trip. Labels go in a row above the server's line.

use super::{FILES, Lower, Picture, file_colour, signs};
use crate::settings::Handshake;
use crate::subjects::SubjectKind;
use crate::subjects::{PHONE, SERVER};
use crate::transfer::{Fate, Packet};
use draw::motion::between;
use draw::scene::Token;
use explainer::words::{count, number};
use sim::Micros;
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, DOT_RADIUS, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, faded, tint};

const MAX_SIGN_SIZE: Em = Em(2.3);
const MAX_DEVICE_SIZE: Em = Em(2.9);
/// A narrower round trip has no room for words and acks.
const MIN_LABELLED_TRIP_WIDTH: Em = Em(2.2);
/// Over narrower round trips, the flights share one label.
const MIN_NAMED_FLIGHT_WIDTH: Em = Em(7.0);
/// The share of its way that a lost segment travels.
const LOST_AT: f32 = 0.45;
/// The share of its way that a segment travels if the router drops it.
const DROPPED_AT: f32 = 0.18;
const MAX_SOLID_LINES: usize = 20;
const MAX_BADGES: usize = 40;

impl Picture<'_> {
    pub(super) fn draw_ladder(&self, sketch: &mut Sketch) {
        let settings = &self.world.settings;
        signs::axis(sketch, self.scale, self.axis);
        self.draw_handshakes(sketch);
        self.draw_packets(sketch);
        self.draw_requests(sketch);
        if self.has_room_for_words(sketch) {
            self.draw_repair(sketch);
            if !settings.is_call() && settings.files == 1 && self.lower != Lower::Windows {
                self.draw_flights(sketch);
            }
        }

        self.draw_ends(sketch);
        if !settings.is_call() {
            self.draw_round_trip(sketch);
        }
    }

    fn trip_width(&self) -> f32 {
        self.scale.x(2 * self.one_way) - self.scale.plot.x
    }

    fn has_room_for_words(&self, sketch: &Sketch) -> bool {
        self.trip_width() >= MIN_LABELLED_TRIP_WIDTH * sketch.em
    }

    /// The share of its way that a message has travelled by now, from 0 to 1.
    fn progress(&self, leaves: Micros) -> f32 {
        between(self.now, leaves, leaves + self.one_way)
    }

    /// A point on the line of a message from the phone to the server.
    fn way_up(&self, leaves: Micros, share: f32) -> Point {
        self.phone(leaves).along(self.server(leaves + self.one_way), share)
    }

    /// Whether a packet has reached the phone, or the point at which it is lost.
    fn has_ended(&self, packet: &Packet) -> bool {
        self.progress(packet.leaves) >= reach(packet)
    }

    /// Where a packet is now, or where its way has ended.
    fn tip(&self, packet: &Packet) -> Point {
        self.way_down(packet.leaves, self.progress(packet.leaves).min(reach(packet)))
    }

    /// A point on the line of a message from the server to the phone.
    fn way_down(&self, leaves: Micros, share: f32) -> Point {
        self.server(leaves).along(self.phone(leaves + self.one_way), share)
    }

    /// A message from the phone, with words at a share of its way.
    fn draw_upward(
        &self,
        sketch: &mut Sketch,
        leaves: Micros,
        style: Style,
        words: Option<(Text, f32)>,
    ) {
        let progress = self.progress(leaves);
        if progress > 0.0 {
            sketch.arrow(self.phone(leaves), self.way_up(leaves, progress), style);
        }
        if let Some((text, share)) = words
            && progress > share
            && self.has_room_for_words(sketch)
        {
            sketch.label(text.on_patch().optional(), Place::at(self.way_up(leaves, share)));
        }
    }

    /// The place for a label above the server's line.
    fn head(&self, at: Micros) -> Place {
        Place::at(self.scale.point(at, self.heads))
    }

    /// The server and the phone, each with its line.
    fn draw_ends(&self, sketch: &mut Sketch) {
        let plot = self.scale.plot;
        let line = LINE_HEIGHT * sketch.em;
        let size =
            (MAX_DEVICE_SIZE * sketch.em).min(plot.h - 2.0 * line).min(plot.h / 3.0).max(sketch.em);
        let device = |y| Area::around(Point::new(self.names.middle().x, y), size, size);
        let server = device(plot.y);
        let phone = device(plot.bottom());
        for area in [server, phone] {
            sketch.line(
                area.middle(),
                Point::new(plot.right(), area.middle().y),
                Style::line(Token::Ink, MEDIUM),
            );
        }

        sketch.hit_area(server, SERVER, "The server");
        sketch.server(server, Look::Plain);
        sketch.label(Text::name("server"), Place::below(server).or(Place::above(server)));
        sketch.hit_area(phone, PHONE, "The phone");
        sketch.phone(phone.fitted(signs::PHONE_ASPECT), Token::Soft);
        sketch.label(Text::name("phone"), Place::above(phone).or(Place::below(phone)));
    }

    /// Marks the first round trip on the phone's line, with a knob that can be dragged.
    fn draw_round_trip(&self, sketch: &mut Sketch) {
        let start = self.phone(0);
        let knob = self.phone(2 * self.one_way);
        let radius = DOT_RADIUS * sketch.em + THIN;
        sketch.line(start, knob, Style::line(Token::Ink, 2.0 * MEDIUM));
        sketch.circle(knob, radius, Style::filled(Token::Card).outlined(Token::Ink, MEDIUM));
    }

    /// A bar under each finished round trip.
    pub(super) fn draw_trips(&self, sketch: &mut Sketch) {
        for trip in 0..self.finished_trips().min(MAX_BADGES) {
            let handshake = self.world.settings.handshakes().get(trip);
            let colour = handshake.map_or(Token::Blue, |handshake| signs::colour(*handshake));
            let bar = self.trip_bar(trip);
            let look = Look::Solid(colour);
            let nth = number(trip + 1);
            sketch.card(bar, CELL_CORNER * sketch.em, look);
            let text = Text::name(&format!("round trip {nth}"))
                .or(&format!("trip {nth}"))
                .or(&nth)
                .small()
                .ink(look.text());
            sketch.label(text.optional(), Place::inside(bar.padded(sketch.em / 2.0, 0.0)));
        }
    }

    pub(super) fn finished_trips(&self) -> usize {
        (self.now / self.world.settings.rtt.micros()).min(self.world.round_trips() as Micros)
            as usize
    }

    pub(super) fn trip_bar(&self, trip: usize) -> Area {
        let [begins, ends] = [trip, trip + 1].map(|trips| 2 * self.one_way * trips as Micros);
        self.scale.during(begins, ends, self.strip).narrowed_to(0.96 * self.trip_width())
    }

    fn draw_handshakes(&self, sketch: &mut Sketch) {
        for (id, &handshake) in (1..).zip(self.world.settings.handshakes()) {
            let ends = 2 * Micros::from(id) * self.one_way;
            let turns = ends - self.one_way;
            let begins = turns - self.one_way;
            let area = self.scale.during(begins, ends, self.scale.plot);
            let colour = signs::colour(handshake);
            sketch.hit_area(area, SubjectKind::Handshake.subject(id), "A handshake");
            if self.now >= ends {
                let triangle =
                    Path::through([self.phone(begins), self.server(turns), self.phone(ends)])
                        .close();
                sketch.path(&triangle, Style::filled(tint(colour)));
                let size = (MAX_SIGN_SIZE * sketch.em).min(area.shorter_side() / 2.5);
                signs::handshake(sketch, Area::around(area.point(0.5, 0.7), size, size), handshake);
            }

            self.draw_upward(sketch, begins, Style::line(colour, MEDIUM), None);
            if self.now > turns {
                sketch.arrow(
                    self.server(turns),
                    self.way_down(turns, self.progress(turns)),
                    Style::line(colour, MEDIUM),
                );
            }

            let text = match handshake {
                Handshake::Connect => Text::name("TCP: connect").or("connect").or("TCP"),
                Handshake::Keys => Text::name("TLS: agree on keys").or("TLS: keys").or("TLS"),
                Handshake::Both => Text::name("QUIC: connect and keys").or("QUIC"),
            };
            if self.now >= begins {
                sketch.label(text.ink(colour).optional(), self.head(turns).within(area.w));
            }
        }
    }

    fn draw_requests(&self, sketch: &mut Sketch) {
        let requests = &self.world.transfer.requests;
        for at in requests {
            self.draw_upward(
                sketch,
                *at,
                Style::line(Token::Ink, MEDIUM),
                Some((Text::new("request").small(), 0.5)),
            );
        }

        if let Some(begins) = requests.first().map(|at| at + self.one_way) {
            let text = if self.world.settings.files > 1 {
                "works on the data"
            } else {
                "the server works"
            };
            self.draw_wait(
                sketch,
                begins,
                begins + self.world.settings.work.micros(),
                Text::soft(text).or("works"),
            );
        }
    }

    /// A bar on the server's line.
    fn draw_wait(&self, sketch: &mut Sketch, from: Micros, until: Micros, text: Text) {
        if self.now.min(until) > from {
            let line = Area::around(self.server(from), 0.0, 2.0 * THICK).moved(0.0, THICK);
            sketch.rect(
                self.scale.during(from, until.min(self.now), line),
                0.0,
                Style::filled(Token::Soft),
            );
            let width = self.scale.during(from, until, line).w;
            sketch.label(text.optional(), self.head(from.midpoint(until)).within(width * 0.8));
        }
    }

    /// Red for a loss or retransmission, orange for a packet that had to wait behind a gap, and
    /// otherwise the colour of its file.
    fn colour_of(&self, packet: &Packet) -> Token {
        let segment = &self.world.transfer.segments[packet.segment as usize];
        let has_waited = if self.world.settings.is_call() {
            self.is_held(segment)
        } else {
            segment.in_order > segment.arrives && self.now >= segment.arrives
        };
        let is_gone = packet.fate != Fate::Arrives && self.has_ended(packet);
        if packet.is_repeat || is_gone {
            Token::Red
        } else if packet.fate == Fate::Arrives && has_waited {
            Token::Orange
        } else {
            file_colour(segment)
        }
    }

    fn draw_packets(&self, sketch: &mut Sketch) {
        let packets = &self.world.transfer.packets;
        let sent = &packets[..packets.partition_point(|packet| packet.leaves < self.now)];
        if packets.len() == 1
            && let [answer] = sent
        {
            let style = Style::line(Token::Blue, THICK);
            sketch.arrow(self.server(answer.leaves), self.tip(answer), style);
            return;
        }

        let file_colours = FILES.map(|(_, colour)| colour);
        for colour in file_colours.into_iter().chain([Token::Orange, Token::Red]) {
            self.draw_packets_of_colour(sketch, sent, colour);
        }
        if packets.iter().any(|packet| packet.fate == Fate::Dropped) {
            self.draw_router(sketch);
        }
        self.draw_loss_badges(sketch, sent);
    }

    /// The distance between the lines of the first two packets.
    fn packet_spacing(&self) -> Option<f32> {
        let [first, second] = self.world.transfer.packets.first_chunk()?;
        Some(self.scale.x(second.leaves) - self.scale.x(first.leaves))
    }

    /// Draws all packets of one colour as a single path, with a dot for each that still travels.
    fn draw_packets_of_colour(&self, sketch: &mut Sketch, sent: &[Packet], colour: Token) {
        let packets: Vec<_> =
            sent.iter().filter(|packet| self.colour_of(packet) == colour).collect();
        if packets.is_empty() {
            return;
        }

        let mut lines = Path::default();
        for packet in &packets {
            lines = lines.jump_to(self.server(packet.leaves)).line_to(self.tip(packet));
        }
        let width = if colour == Token::Red && self.has_room_for_words(sketch) {
            THICK
        } else {
            self.packet_spacing().map_or(THICK, line_width)
        };
        let is_band = colour != Token::Red && self.world.transfer.packets.len() > MAX_SOLID_LINES;
        let ink = if is_band { faded(colour) } else { colour.into() };
        sketch.path(&lines, Style::line(ink, width));

        let travelling = packets.into_iter().filter(|packet| !self.has_ended(packet));
        sketch.dots(travelling.map(|packet| self.tip(packet)), THICK, colour);
    }

    /// A badge where each lost packet ends, unless it would cover the previous badge.
    fn draw_loss_badges(&self, sketch: &mut Sketch, sent: &[Packet]) {
        let between_lines = self.packet_spacing().unwrap_or(0.0) - THICK;
        let radius = BADGE_RADIUS * sketch.em;
        let radius = if between_lines > THICK { radius.min(between_lines) } else { radius };

        let gone =
            sent.iter().filter(|packet| packet.fate != Fate::Arrives && self.has_ended(packet));
        let mut free_from = 0.0;
        for packet in gone.take(MAX_BADGES) {
            let at = self.tip(packet);
            if at.x >= free_from {
                sketch.failure_badge(at, radius);
                sketch.keep_clear(Area::of_disc(at, radius));
                free_from = at.x + radius;
            }
        }
    }

    /// The line on which dropped segments end.
    fn draw_router(&self, sketch: &mut Sketch) {
        let along = |share| self.scale.plot.point(share, DROPPED_AT);
        sketch.line(along(0.0), along(1.0), Style::line(Token::Ink, THIN));
        sketch.label(Text::name("router").on_patch().optional(), Place::at(along(0.7)));
    }

    /// The size of each flight, and the first of the acks that release the next one.
    fn draw_flights(&self, sketch: &mut Sketch) {
        let transfer = &self.world.transfer;

        let is_narrow =
            self.trip_width() < MIN_NAMED_FLIGHT_WIDTH * sketch.em && transfer.segments.len() > 1;
        if is_narrow {
            self.name_all_flights(sketch);
        }

        // The first packet of the previous flight that arrived.
        let mut acked: Option<&Packet> = None;
        for flight in transfer.packets.chunk_by(|a, b| a.flight == b.flight) {
            if !flight[0].is_repeat
                && let Some(acked) = acked
            {
                self.draw_releasing_ack(sketch, acked);
            }
            acked = flight.iter().find(|packet| packet.fate == Fate::Arrives);
            if !is_narrow {
                self.name_flight(sketch, flight);
            }
        }
    }

    /// The ack for `acked`, which lets the next flight leave. Only the very first has a label.
    fn draw_releasing_ack(&self, sketch: &mut Sketch, acked: &Packet) {
        let is_labelled =
            acked.flight == 1 && self.world.lost.is_empty() && self.lower == Lower::Segments;
        let words = if is_labelled { Some((Text::soft("acks"), 0.55)) } else { None };
        let style = Style::line(Token::Soft, THIN).dashed();
        self.draw_upward(sketch, acked.leaves + self.one_way, style, words);
    }

    /// Says how many packets of a flight have left, unless all of them are retransmissions.
    fn name_flight(&self, sketch: &mut Sketch, flight: &[Packet]) {
        let sent = flight.iter().filter(|packet| packet.leaves < self.now).count();
        if sent == 0 || flight.iter().all(|packet| packet.is_repeat) {
            return;
        }

        let first = &flight[0];
        let last = &flight[flight.len() - 1];
        let segments = self.world.transfer.segments.len();
        // In slow start, the window doubles with each flight.
        let window = u64::from(self.world.settings.initial).checked_shl(first.flight - 1);
        let is_whole_window =
            window == Some(sent as u64) && flight.len() < segments && self.world.lost.is_empty();
        let text = if is_whole_window {
            Text::name(&format!("window {sent}")).or(&number(sent))
        } else if segments == 1 {
            Text::name("response")
        } else if first.flight == 1 {
            Text::name(&count(sent, "segment")).or(&number(sent))
        } else {
            Text::name(&number(sent))
        };
        let place = self.head(first.leaves.midpoint(last.leaves)).within(self.trip_width());
        sketch.label(text.ink(Token::Blue).optional(), place);
    }

    /// One label such as "10 + 20 + 40 segments", for the flights before any retransmission.
    fn name_all_flights(&self, sketch: &mut Sketch) {
        let packets = &self.world.transfer.packets;
        let sent = packets
            .split(|packet| packet.is_repeat || packet.leaves >= self.now)
            .next()
            .unwrap_or_default();
        let [first, .., last] = sent else { return };
        let sizes: Vec<_> =
            sent.chunk_by(|a, b| a.flight == b.flight).map(|flight| number(flight.len())).collect();
        let text = Text::name(&(sizes.join(" + ") + " segments")).or(&count(sent.len(), "segment"));
        let start = self.scale.point(first.leaves, self.heads).left(sketch.em);
        let place = self.head(first.leaves.midpoint(last.leaves)).or(Place::starting_at(start));
        sketch.label(text.small().ink(Token::Blue).optional(), place);
    }

    /// Labels the first retransmission, and shows the ack or the timer that caused it.
    fn draw_repair(&self, sketch: &mut Sketch) {
        let packets = &self.world.transfer.packets;
        let Some(repeat) = packets.iter().find(|packet| packet.is_repeat) else { return };
        if self.now > repeat.leaves {
            let text = Text::name("retransmit").or("resend").ink(Token::Red).optional();
            let until_arrival = self.scale.during(0, repeat.leaves + self.one_way, self.heads);
            sketch.label(text, self.head(repeat.leaves).or(Place::right_in(until_arrival)));
        }

        let last_acked = packets
            .iter()
            .filter(|packet| packet.fate == Fate::Arrives)
            .take(repeat.acks_before as usize)
            .last();
        if let Some(since) = repeat.silence_since {
            self.draw_wait(sketch, since, repeat.leaves, Text::soft("a timer runs").or("timer"));
        }

        if let Some(acked) =
            last_acked.filter(|packet| self.progress(packet.leaves + self.one_way) > LOST_AT)
        {
            let words = match repeat.silence_since {
                Some(_) => format!("ack for {}", acked.segment + 1),
                None => format!("ack: {} is missing", repeat.segment + 1),
            };
            let text = Text::soft(&words);
            let fits = sketch.width_of(&text) < self.trip_width() * 0.6;
            let style = Style::line(Token::Ink, THIN).dashed();
            self.draw_upward(
                sketch,
                acked.leaves + self.one_way,
                style,
                fits.then_some((text, 0.6)),
            );
        }
    }
}

/// Lines that are too close to tell apart merge into a band.
fn line_width(gap: f32) -> f32 {
    if gap < 2.0 * THICK { gap + THIN } else { THICK }
}

/// The share of its way that a packet travels.
fn reach(packet: &Packet) -> f32 {
    match packet.fate {
        Fate::Arrives => 1.0,
        Fate::Lost => LOST_AT,
        Fate::Dropped => DROPPED_AT,
    }
}
