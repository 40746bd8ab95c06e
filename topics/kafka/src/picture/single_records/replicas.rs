//! Shows how one partition is replicated, and when the producer gets its acknowledgements (acks).
//!
//! Each broker with a replica has a row with its copy of the log. Rows that are in sync (the ISR)
//! have a grey background, and a vertical line marks the high watermark. Blue arrows lead from the
//! leader to its followers. The producer is on the right, level with the leader. Above each of the
//! leader's records, a tick shows that its ack has left. `ack_modes.rs` has the texts below.

use super::ack_modes::draw_ack_modes;
use super::{Cells, Shade, draw_slot, warning};
use crate::observer::messages::MessageKind;
use crate::picture::{Length, Picture};
use crate::queries::PartitionView;
use crate::settings::Acks;
use crate::subjects;
use crate::system::cluster::{ClusterMessage, Disk, LinkId};
use crate::system::network::Message;
use crate::system::producer::{PendingRecord, SendState};
use crate::types::{BrokerId, PartitionId, RecordId};
use draw::motion::between;
use draw::scene::{Ink, Token};
use sim::Micros;
use sketch::sizes::{
    BADGE_RADIUS, CARD_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, PILL_HEIGHT, THICK, THIN,
};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, WIRE};

const BROKERS_WIDTH: Length = Length { wide: Em(10.0), phone: Em(4.6) };
const ARROWS_WIDTH: Length = Length { wide: Em(5.0), phone: Em(1.3) };
pub const PRODUCER_WIDTH: Length = Length { wide: Em(7.0), phone: Em(4.9) };
const MIN_ROWS_HEIGHT: Em = Em(15.0);
const MAX_ROWS_HEIGHT: Em = Em(24.0);
const ACK_MODES_HEIGHT: Em = Em(6.2);
const FEWEST_CELLS: u64 = 8;

/// One broker's copy of the log, and where it is drawn.
struct Replica {
    broker: BrokerId,
    records: Vec<RecordId>,
    cells: Cells,
    /// The line above the cells, for the marks of acknowledgements.
    marks: Area,
}

impl Replica {
    /// The cell of the next record.
    fn slot(&self) -> Area {
        self.cells.at(self.records.len() as u64)
    }
}

impl Picture<'_> {
    pub(super) fn draw_replicas(
        &self,
        sketch: &mut Sketch,
        id: PartitionId,
        partition: PartitionView,
    ) {
        let is_wide = sketch.size != Size::Phone;
        let pill = Track::fixed(PILL_HEIGHT * sketch.em);
        let rows = Track::rest().at_most(MAX_ROWS_HEIGHT * sketch.em);
        let rows = if is_wide { rows.at_least(MIN_ROWS_HEIGHT * sketch.em) } else { rows };
        let compares_ack_modes =
            is_wide && self.world.settings().idempotent && partition.min_isr == 1;
        let ack_modes =
            Track::fixed(ACK_MODES_HEIGHT * sketch.em).optional().only_if(compares_ack_modes);
        let [heading, rows, foot, note, ack_modes] = sketch.stage().rows(
            if is_wide { sketch.space.medium } else { sketch.space.small },
            [pill, rows, pill, sketch.note_row(2), ack_modes],
        );
        let fixed = |width: Length| Track::fixed(width.px(sketch));
        let [brokers, logs, arrows, producer] = rows.columns(
            0.0,
            [fixed(BROKERS_WIDTH), Track::rest(), fixed(ARROWS_WIDTH), fixed(PRODUCER_WIDTH)],
        );

        let replicas = self.draw_broker_rows(sketch, [brokers, logs, arrows], partition);
        let in_sync = format!("{} of {}", partition.isr.len(), partition.replicas.len());
        let title =
            Text::name(if is_wide { "In sync (ISR):" } else { "ISR:" }).then(Text::new(&in_sync));
        sketch.label(title, Place::left_in(heading));
        for replica in &replicas {
            self.draw_replica(sketch, partition, replica);
        }
        if self.world.settings().acks == Acks::None {
            self.draw_dropped(sketch, &replicas);
        }

        // Without a leader, the rest is drawn around the first replica.
        let leader = replicas.iter().find(|replica| Some(replica.broker) == partition.leader);
        if let Some(leader) = leader.or(replicas.first()) {
            let first_in_sync =
                replicas.iter().find(|replica| partition.isr.contains(&replica.broker));
            let x = leader.cells.at(partition.high_watermark).x;
            let y = first_in_sync.unwrap_or(leader).cells.first.y - THICK;
            draw_watermark(sketch, Point::new(x, y), foot);
            self.draw_fetches(sketch, leader, &replicas, arrows.point(0.7, 0.0).x);

            let is_on_top = partition.replicas.first() == Some(&leader.broker);
            let ack_lane = if is_on_top { heading } else { leader.marks };
            let person = self.draw_producer_beside(sketch, producer, leader);
            self.draw_produce_traffic(sketch, person, leader, ack_lane);
        }

        sketch.label(self.replicas_note(id, partition), Place::inside(note));
        if !ack_modes.is_empty() {
            draw_ack_modes(sketch, ack_modes, self.world.settings().acks);
        }
    }

    /// Draws the background and the broker of each row, and lays out its log.
    fn draw_broker_rows(
        &self,
        sketch: &mut Sketch,
        [brokers, logs, arrows]: [Area; 3],
        partition: PartitionView,
    ) -> Vec<Replica> {
        let records_made = self.world.observer.fates.len() as u64;
        let cell_count = (partition.end() + 1).max(records_made).max(FEWEST_CELLS);
        let mut replicas = Vec::new();
        for (index, &broker) in partition.replicas.iter().enumerate() {
            let row = logs.row(index, partition.replicas.len());
            if partition.isr.contains(&broker) {
                let background = brokers.union(arrows).in_row(row).padded(0.0, HAIRLINE);
                let grey = Style::filled(Ink::with_alpha(Token::Wash, 130));
                sketch.rect(background, CARD_CORNER * sketch.em, grey);
            }

            let line = LINE_HEIGHT * sketch.em;
            let (_, below_marks) = row.split_top(line);
            let cells = Cells::new(below_marks.padded(0.0, sketch.space.small), cell_count);
            let marks = Area { y: cells.first.y - line - sketch.space.tiny, h: line, ..row };
            self.draw_broker(sketch, brokers.in_row(marks.union(cells.first)), partition, broker);
            replicas.push(Replica {
                broker,
                records: partition.stored_records(index),
                cells,
                marks,
            });
        }
        replicas
    }

    fn draw_broker(&self, sketch: &mut Sketch, area: Area, partition: PartitionView, id: BrokerId) {
        let broker = self.world.cluster().broker(id);
        let leads = partition.leader == Some(id);
        let role = if broker.disk == Disk::Lost {
            warning("no disk")
        } else if !broker.up {
            warning("crashed")
        } else if leads {
            Text::name("leader")
        } else {
            Text::soft("follower")
        };

        // On a phone the caption is below the server, and otherwise on its right.
        let name = format!("broker {}", id.number());
        let line = LINE_HEIGHT * sketch.em;
        let is_phone = sketch.size == Size::Phone;
        let (rack, caption) = if is_phone {
            area.split_bottom(line)
        } else {
            let (_, lower) = area.split_top(line / 2.0);
            lower.split_left(area.w / 2.0)
        };
        let text = if is_phone { role } else { role.over(Text::soft(&name)) };
        let rack = rack.bottom_part(0.8 * rack.h).narrowed_to(0.7 * rack.w).fitted(1.2);

        sketch.hit_area(area, subjects::broker(id), &name);
        sketch.server(rack, if broker.up { Look::Plain } else { Look::Down });
        if leads {
            sketch.crown(rack.point(0.5, -0.25), rack.w / 2.0, Token::Ink);
        }
        self.broker_handle(sketch, rack, id);
        sketch.label(text, Place::inside(caption));
    }

    /// Draws a replica's records, and above each its ack, or a warning that it is lost or repeated.
    fn draw_replica(&self, sketch: &mut Sketch, partition: PartitionView, replica: &Replica) {
        let is_up = self.world.cluster().serves(replica.broker);
        let uses_acks = self.world.settings().acks != Acks::None;
        let sends_acks = uses_acks && partition.leader == Some(replica.broker);
        let lost_label = if uses_acks { "acked, but lost" } else { "lost" };
        // What the replica had on a disk that is lost now.
        let erased = match partition.replica(replica.broker) {
            Some(index) => partition.history.erased(index),
            None => &[],
        };

        // All faulty records share one label. This has the area above them, and that label.
        let mut faulty: Option<(Area, &str)> = None;
        for (index, &record) in replica.records.iter().chain(erased).enumerate() {
            let cell = replica.cells.at(index as u64);
            let is_lost = self.status_of(record).lost;
            let is_duplicate = replica.records.iter().take(index).any(|earlier| *earlier == record);
            let shade = if is_lost || is_duplicate {
                Shade::Faulty
            } else if !erased.is_empty() {
                Shade::Missing
            } else if is_up {
                Shade::Fresh
            } else {
                Shade::Done
            };
            self.draw_record(sketch, cell, record, shade);

            let mark = cell.in_row(replica.marks);
            if is_lost || (is_duplicate && !sends_acks) {
                let label = if is_lost { lost_label } else { "duplicates" };
                faulty = Some((faulty.map_or(mark, |(marks, _)| marks.union(mark)), label));
            } else if sends_acks {
                // The producer has retried because the earlier copy got no ack.
                let is_last_copy =
                    !replica.records.iter().skip(index + 1).any(|later| *later == record);
                draw_ack_mark(sketch, mark.middle(), is_last_copy && self.is_acknowledged(record));
            }
        }

        if let Some((marks, label)) = faulty {
            let place = Place::starting_at(marks.left_middle().right(THICK));
            sketch.label(
                warning(label),
                place.or(Place::ending_at(marks.right_middle().left(2.0 * THICK))),
            );
        }
        if is_up {
            draw_slot(sketch, replica.slot());
        }
    }

    /// Records that were sent to a dead leader with acks=0. They are drawn after the end of its
    /// log.
    fn draw_dropped(&self, sketch: &mut Sketch, replicas: &[Replica]) {
        let cluster = self.world.cluster();
        let has_crashed =
            |broker| !cluster.serves(broker) && cluster.broker(broker).disk == Disk::InUse;
        let Some(dead) = replicas.iter().find(|replica| has_crashed(replica.broker)) else {
            return;
        };

        let mut cell = dead.slot();
        for (record, status) in (0..).zip(self.world.observer.fates.iter()) {
            if status.lost && !replicas.iter().any(|replica| replica.records.contains(&record)) {
                self.draw_record(sketch, cell.scaled(0.85), record, Shade::Missing);
                cell = cell.moved(cell.w, 0.0);
            }
        }
        if cell.x > dead.slot().x {
            sketch.label(
                warning("never arrived").wrapping().optional(),
                Place::left_in(Area { w: sketch.stage().right() - cell.x, ..cell }),
            );
        }
    }

    /// The records that producers still hold.
    fn pending(&self) -> impl Iterator<Item = &PendingRecord> {
        let queues = self.world.system.producers.all.iter().flat_map(|producer| &producer.queues);
        queues.flat_map(|queue| &queue.records)
    }

    /// Whether a record's ack has arrived, or is on its way.
    fn is_acknowledged(&self, record: RecordId) -> bool {
        self.status_of(record).acked
            || self
                .pending()
                .any(|pending| pending.record.id == record && pending.state == SendState::Acking)
    }

    fn draw_travelling(&self, sketch: &mut Sketch, middle: Point, cells: Cells, record: RecordId) {
        let card = Area::around(middle, cells.first.w, cells.first.h).scaled(0.65);
        self.draw_record(sketch, card, record, Shade::Fresh);
    }

    /// The arrows from the leader to its followers, which turn at `turn_x`.
    fn draw_fetches(
        &self,
        sketch: &mut Sketch,
        leader: &Replica,
        replicas: &[Replica],
        turn_x: f32,
    ) {
        let world = self.world;
        let start = leader.slot().point(1.0, 0.95);
        let follows = |replica: &&Replica| {
            replica.broker != leader.broker
                && world.cluster().serves(replica.broker)
                && world.cluster().serves(leader.broker)
        };
        for (index, follower) in replicas.iter().filter(follows).enumerate() {
            let end = follower.slot().right_middle().right(THIN);
            let corner = Point::new(turn_x, end.y);
            let route = Path::rounded(
                &[start, Point::new(turn_x, start.y), corner, end],
                sketch.space.medium,
            );
            sketch.arrow_along(&route, Style::line(Token::Blue, THIN));
            if index == 0 {
                let above = Point::new(turn_x - sketch.space.medium, follower.marks.middle().y);
                sketch.label(
                    Text::soft("fetch").ink(Token::Blue).optional(),
                    Place::ending_at(above).within(above.x - leader.slot().x - THICK),
                );
            }

            if let Some(arrives) = self.fetch_response_arrival(leader, follower)
                && let Some(&next_record) = leader.records.get(follower.records.len())
            {
                let sent = arrives.saturating_sub(world.settings().latency());
                let position = corner.along(end, between(self.at, sent, arrives));
                self.draw_travelling(sketch, position, leader.cells, next_record);
            }
        }
    }

    /// When the leader's response to a fetch will reach the follower, if one is due.
    fn fetch_response_arrival(&self, leader: &Replica, follower: &Replica) -> Option<Micros> {
        let link = LinkId { leader: leader.broker, follower: follower.broker };
        let response = ClusterMessage::Fetched(link);
        let mut queue = self.world.system.net.queue.iter();
        let (arrives, _) = queue
            .find(|(_, message)| matches!(message, Message::Cluster(due) if *due == response))?;
        Some(arrives)
    }

    /// Draws the producer level with the leader, above the records that it has to send again.
    /// Returns the area of the person.
    fn draw_producer_beside(&self, sketch: &mut Sketch, column: Area, leader: &Replica) -> Area {
        let person = column.in_row(leader.slot()).scaled(0.85).fitted(1.0);
        self.draw_person(sketch, person, 0);
        let acks = Text::name(self.world.settings().acks.property()).small().ink(Token::Green);
        let below = Area { y: person.bottom(), h: 2.0 * (PILL_HEIGHT * sketch.em), ..column };
        sketch.label(Text::name("Producer").small().over(acks), Place::inside(below));

        let is_unsent =
            |pending: &&PendingRecord| pending.is_retry || pending.state == SendState::Queued;
        let unsent: Vec<_> = self.pending().filter(is_unsent).collect();
        let pile = below.moved(0.0, below.h);
        if !unsent.is_empty() && pile.bottom() < column.bottom() {
            let grid = pile.scaled(0.9).grid(unsent.len(), 1, THIN);
            for (cell, pending) in grid.cells().zip(&unsent) {
                self.draw_record(sketch, cell.fitted(1.0), pending.record.id, Shade::Fresh);
            }
            sketch.label(Text::soft("to retry").optional(), Place::below(pile));
        }
        person
    }

    /// The arrows between the producer and the leader, and the messages on them. Records go
    /// straight to the leader, and the responses return along `ack_lane`.
    fn draw_produce_traffic(
        &self,
        sketch: &mut Sketch,
        person: Area,
        leader: &Replica,
        ack_lane: Area,
    ) {
        let tip = leader.slot().right_middle().right(THIN);
        let turn = Point::new(person.middle().x, ack_lane.middle().y);
        let mut in_flight = self.world.in_flight(self.at);
        let is_refusing =
            in_flight.any(|sent| sent.kind == MessageKind::ProduceAck && !sent.error.is_empty());

        let is_lane_above_marks = ack_lane.y < leader.marks.y;
        let ack_route = if is_lane_above_marks {
            let start =
                if is_refusing { leader.slot().top_middle() } else { self.newest_tick(leader) };
            let corners = [start, Point::new(start.x, turn.y), turn, person.top_middle()];
            Path::rounded(&corners, sketch.space.medium)
        } else {
            let corners = [Point::new(tip.x + sketch.em, turn.y), turn, person.top_middle()];
            Path::rounded(&corners, sketch.space.small)
        };
        if self.world.cluster().serves(leader.broker) {
            sketch.arrow(person.left_middle(), tip, Style::line(WIRE, THIN));
            if self.world.settings().acks != Acks::None {
                let colour = if is_refusing { Token::Red } else { Token::Green };
                sketch.arrow_along(&ack_route, Style::line(colour, MEDIUM));
            }
        }

        for sent in self.world.in_flight(self.at) {
            let progress = between(self.at, sent.sent, sent.arrives);
            if sent.kind == MessageKind::Produce
                && let Some(record) = sent.record
            {
                let position = person.left_middle().along(tip, progress);
                self.draw_travelling(sketch, position, leader.cells, record);
            } else if sent.kind == MessageKind::ProduceAck {
                let position = Point::new(leader.slot().x, turn.y).along(turn, progress);
                let (label, colour) = if sent.error.is_empty() {
                    ("ack", Token::Green)
                } else {
                    ("refused", Token::Red)
                };
                sketch.message(position, label, Look::Solid(colour));
            }
        }
    }

    /// The top of the tick over the newest acknowledged record. It is never over the first cell,
    /// where an arrow would cross the heading.
    fn newest_tick(&self, leader: &Replica) -> Point {
        let newest = leader.records.iter().rposition(|record| self.is_acknowledged(*record));
        let offset = newest.unwrap_or(0).max(1);
        leader.cells.at(offset as u64).in_row(leader.marks).top_middle()
    }
}

/// A tick for an acknowledgement that has left, or an empty ring for one that has not.
fn draw_ack_mark(sketch: &mut Sketch, middle: Point, has_left: bool) {
    let radius = BADGE_RADIUS * sketch.em;
    if has_left {
        sketch.circle(middle, radius, Style::filled(Token::Card).outlined(Token::Green, THIN));
        sketch.tick(middle, radius / 2.0);
    } else {
        sketch.circle(middle, radius, Style::line(Token::Green, THIN).dashed());
    }
}

fn draw_watermark(sketch: &mut Sketch, top: Point, foot: Area) {
    let name = Text::tag("high watermark", Look::Solid(Token::Ink));
    let tag = sketch.area_of(&name, Point::new(top.x, foot.middle().y)).moved_into(sketch.stage());
    sketch.line(top, Point::new(top.x, tag.y), Style::line(Token::Ink, THICK));
    sketch.label(name, Place::at(tag.middle()));
    let meaning = Text::soft("consumers read only up to this line").optional();
    sketch.label(
        meaning,
        Place::right_of(tag.grown(THICK))
            .within(foot.right() - tag.right() - sketch.em)
            .or(Place::left_of(tag).within(tag.x - sketch.em)),
    );
}
