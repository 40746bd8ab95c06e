//! One partition on its brokers: the replicas' logs, the high watermark, and the acknowledgements
//! for the producer.

use super::{Cells, Shade, draw_slot, sized, warning};
use crate::observer::messages::MessageKind;
use crate::picture::Picture;
use crate::picture::notes::note_text;
use crate::queries::PartitionView;
use crate::settings::Acks;
use crate::subjects;
use crate::system::cluster::Disk;
use crate::system::cluster::{ClusterMessage, LinkId};
use crate::system::network::Message;
use crate::system::producer::{PendingRecord, SendState};
use crate::types::{BrokerId, PartitionId, RecordId};
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::words::{count, number};
use sketch::sizes::{
    BADGE_RADIUS, CARD_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, PILL_HEIGHT, THICK, THIN,
};
use sketch::{
    Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, WIRE, faded, tint,
};

/// The widths of the columns, on a desk and on a phone.
const BROKERS_WIDTH: [Em; 2] = [Em(10.0), Em(4.6)];
const ROAD_WIDTH: [Em; 2] = [Em(5.0), Em(1.3)];
const PRODUCER_WIDTH: [Em; 2] = [Em(7.0), Em(4.9)];
const LOWEST_ROWS: Em = Em(15.0);
const HIGHEST_ROWS: Em = Em(24.0);
const WAITS_HEIGHT: Em = Em(6.2);
const FEWEST_CELLS: u64 = 8;
const HATCH_STEP_PX: f32 = 7.0;

struct Replica {
    broker: BrokerId,
    records: Vec<RecordId>,
    cells: Cells,
    /// The line above the cells, for the marks of acknowledgements.
    marks: Area,
}

impl Replica {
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
        let rows = Track::rest().at_most(HIGHEST_ROWS * sketch.em);
        let rows = if is_wide { rows.at_least(LOWEST_ROWS * sketch.em) } else { rows };
        let is_about_waits = self.world.settings().idempotent && partition.min_isr == 1;
        let waits =
            Track::fixed(WAITS_HEIGHT * sketch.em).optional().only_if(is_wide && is_about_waits);
        let [heading, rows, foot, note, waits] = sketch.stage().rows(
            if is_wide { sketch.space.medium } else { sketch.space.small },
            [pill, rows, pill, sketch.note_row(2), waits],
        );
        let fixed = |widths| Track::fixed(sized(sketch, widths));
        let [brokers, logs, road, producer] = rows.columns(
            0.0,
            [fixed(BROKERS_WIDTH), Track::rest(), fixed(ROAD_WIDTH), fixed(PRODUCER_WIDTH)],
        );

        let places =
            (partition.end() + 1).max(self.world.observer.fates.len() as u64).max(FEWEST_CELLS);
        let mut replicas = Vec::new();
        for (index, &broker) in partition.replicas.iter().enumerate() {
            let row = logs.row(index, partition.replicas.len());
            if partition.isr.contains(&broker) {
                let ground = brokers.union(road).in_row(row).padded(0.0, HAIRLINE);
                sketch.rect(
                    ground,
                    CARD_CORNER * sketch.em,
                    Style::filled(Ink::with_alpha(Token::Wash, 130)),
                );
            }
            let line = LINE_HEIGHT * sketch.em;
            let cells = Cells::new(row.split_top(line).1.padded(0.0, sketch.space.small), places);
            let marks = Area { y: cells.first.y - line - sketch.space.tiny, h: line, ..row };
            self.draw_broker(sketch, brokers.in_row(marks.union(cells.first)), partition, broker);
            replicas.push(Replica {
                broker,
                records: partition.stored_records(index),
                cells,
                marks,
            });
        }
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
        if let Some(leader) =
            replicas.iter().find(|it| Some(it.broker) == partition.leader).or(replicas.first())
        {
            let x = leader.cells.at(partition.high_watermark).x;
            let live =
                replicas.iter().find(|it| partition.isr.contains(&it.broker)).unwrap_or(leader);
            draw_watermark(sketch, Point::new(x, live.cells.first.y - THICK), foot);
            self.draw_fetches(sketch, leader, &replicas, road.point(0.7, 0.0).x);
            let is_on_top = partition.replicas.first() == Some(&leader.broker);
            self.draw_sender(
                sketch,
                producer,
                leader,
                if is_on_top { heading } else { leader.marks },
            );
        }
        sketch.label(self.replicas_note(id, partition), Place::inside(note));
        if !waits.is_empty() {
            draw_waits(sketch, waits, self.world.settings().acks);
        }
    }

    fn draw_broker(&self, sketch: &mut Sketch, area: Area, partition: PartitionView, id: BrokerId) {
        let is_up = self.world.cluster().brokers.get(id.index()).is_some_and(|it| it.up);
        let leads = partition.leader == Some(id);
        let role = match (is_up, leads) {
            _ if self.world.cluster().broker(id).disk == Disk::Lost => warning("no disk"),
            (false, _) => warning("crashed"),
            (true, true) => Text::name("leader"),
            (true, false) => Text::soft("follower"),
        };
        let name = format!("broker {}", id.number());
        let line = LINE_HEIGHT * sketch.em;
        let ((rack, caption), text) = match sketch.size {
            Size::Phone => (area.split_bottom(line), role),
            _ => (
                area.split_top(line / 2.0).1.split_left(area.w / 2.0),
                role.over(Text::soft(&name)),
            ),
        };
        let rack = rack.bottom_part(0.8 * rack.h).narrowed_to(0.7 * rack.w).fitted(1.2);
        sketch.hit_area(area, subjects::broker(id), &name);
        sketch.server(rack, if is_up { Look::Plain } else { Look::Down });
        if leads {
            sketch.crown(rack.point(0.5, -0.25), rack.w / 2.0, Token::Ink);
        }
        self.broker_handle(sketch, rack, id);
        sketch.label(text, Place::inside(caption));
    }

    fn draw_replica(&self, sketch: &mut Sketch, partition: PartitionView, replica: &Replica) {
        let is_up = self.world.cluster().serves(replica.broker);
        let leads = partition.leader == Some(replica.broker);
        let lost =
            if self.world.settings().acks == Acks::None { "lost" } else { "acked, but lost" };
        let has_acks = leads && self.world.settings().acks != Acks::None;
        let mut faulty: Option<(Area, &str)> = None;
        let erased = partition
            .replica(replica.broker)
            .map_or(&[][..], |place| partition.history.erased(place));
        for (index, &record) in replica.records.iter().chain(erased).enumerate() {
            let cell = replica.cells.at(index as u64);
            let fate = self.fate(record);
            let is_duplicate = replica.records.iter().take(index).any(|it| *it == record);
            let shade = match is_up {
                _ if fate.lost || is_duplicate => Shade::Faulty,
                _ if !erased.is_empty() => Shade::Missing,
                true => Shade::Fresh,
                false => Shade::Done,
            };
            self.draw_record(sketch, cell, record, shade);
            let mark = cell.in_row(replica.marks);
            if fate.lost || (is_duplicate && !has_acks) {
                let words = if fate.lost { lost } else { "duplicates" };
                faulty = Some((faulty.map_or(mark, |(marks, _)| marks.union(mark)), words));
            } else if has_acks {
                // The producer has retried because the earlier copy got no ack.
                let is_last_copy = !replica.records.iter().skip(index + 1).any(|it| *it == record);
                draw_ack_mark(sketch, mark.middle(), is_last_copy && self.is_acknowledged(record));
            }
        }
        if let Some((marks, words)) = faulty {
            let place = Place::starting_at(marks.left_middle().right(THICK));
            sketch.label(
                warning(words),
                place.or(Place::ending_at(marks.right_middle().left(2.0 * THICK))),
            );
        }
        if is_up {
            draw_slot(sketch, replica.slot());
        }
    }

    /// Records that were sent to a dead leader with acks=0. They stand behind the end of its log.
    fn draw_dropped(&self, sketch: &mut Sketch, replicas: &[Replica]) {
        let Some(dead) = replicas.iter().find(|it| {
            !self.world.cluster().serves(it.broker)
                && self.world.cluster().broker(it.broker).disk == Disk::InUse
        }) else {
            return;
        };
        let mut cell = dead.slot();
        for (record, fate) in (0..).zip(self.world.observer.fates.iter()) {
            if fate.lost && !replicas.iter().any(|it| it.records.contains(&record)) {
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

    fn pending(&self) -> impl Iterator<Item = &PendingRecord> {
        self.world.system.producers.all.iter().flat_map(|it| &it.queues).flat_map(|it| &it.records)
    }

    fn is_acknowledged(&self, record: RecordId) -> bool {
        self.fate(record).acked
            || self.pending().any(|it| it.record.id == record && it.state == SendState::Acking)
    }

    fn draw_travelling(&self, sketch: &mut Sketch, middle: Point, cells: Cells, record: RecordId) {
        let card = Area::around(middle, cells.first.w, cells.first.h).scaled(0.65);
        self.draw_record(sketch, card, record, Shade::Fresh);
    }

    /// The roads from the leader to its followers, which turn at `turn_x`.
    fn draw_fetches(
        &self,
        sketch: &mut Sketch,
        leader: &Replica,
        replicas: &[Replica],
        turn_x: f32,
    ) {
        let world = self.world;
        let start = leader.slot().point(1.0, 0.95);
        let follows = |it: &&Replica| {
            it.broker != leader.broker
                && world.cluster().serves(it.broker)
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
            let answer = ClusterMessage::Fetched(LinkId {
                leader: leader.broker,
                follower: follower.broker,
            });
            let due = world
                .system
                .net
                .queue
                .iter()
                .find(|(_, message)| matches!(message, Message::Cluster(it) if *it == answer));
            if let Some(((arrives, _), record)) =
                due.zip(leader.records.get(follower.records.len()))
            {
                let share =
                    between(self.at, arrives.saturating_sub(world.settings().latency()), arrives);
                self.draw_travelling(sketch, corner.along(end, share), leader.cells, *record);
            }
        }
    }

    /// The producer stands level with the leader. Its acknowledgements come along `lane`.
    fn draw_sender(&self, sketch: &mut Sketch, column: Area, leader: &Replica, lane: Area) {
        let acks = self.world.settings().acks;
        let person = column.in_row(leader.slot()).scaled(0.85).fitted(1.0);
        self.draw_person(sketch, person, 0);
        let name = Text::name("Producer")
            .small()
            .over(Text::name(acks.property()).small().ink(Token::Green));
        let below = Area { y: person.bottom(), h: 2.0 * (PILL_HEIGHT * sketch.em), ..column };
        sketch.label(name, Place::inside(below));
        let unsent: Vec<_> =
            self.pending().filter(|it| it.is_retry || it.state == SendState::Queued).collect();
        let pile = below.moved(0.0, below.h);
        if !unsent.is_empty() && pile.bottom() < column.bottom() {
            for (cell, pending) in pile.scaled(0.9).grid(unsent.len(), 1, THIN).cells().zip(&unsent)
            {
                self.draw_record(sketch, cell.fitted(1.0), pending.record.id, Shade::Fresh);
            }
            sketch.label(Text::soft("to retry").optional(), Place::below(pile));
        }
        let tip = leader.slot().right_middle().right(THIN);

        let turn = Point::new(person.middle().x, lane.middle().y);
        let is_refusing = self
            .world
            .in_flight(self.at)
            .any(|it| it.kind == MessageKind::ProduceAck && !it.error.is_empty());
        let back = if lane.y < leader.marks.y {
            // The road begins at the newest tick, but right of the heading. A refusal comes from
            // the empty slot.
            let newest =
                leader.records.iter().rposition(|it| self.is_acknowledged(*it)).unwrap_or(0).max(1);
            let start = if is_refusing {
                leader.slot().top_middle()
            } else {
                leader.cells.at(newest as u64).in_row(leader.marks).top_middle()
            };
            Path::rounded(
                &[start, Point::new(start.x, turn.y), turn, person.top_middle()],
                sketch.space.medium,
            )
        } else {
            Path::rounded(
                &[Point::new(tip.x + sketch.em, turn.y), turn, person.top_middle()],
                sketch.space.small,
            )
        };
        if self.world.cluster().serves(leader.broker) {
            sketch.arrow(person.left_middle(), tip, Style::line(WIRE, THIN));
            if acks != Acks::None {
                sketch.arrow_along(
                    &back,
                    Style::line(if is_refusing { Token::Red } else { Token::Green }, MEDIUM),
                );
            }
        }
        for sent in self.world.in_flight(self.at) {
            let share = between(self.at, sent.sent, sent.arrives);
            let answer_at = Point::new(leader.slot().x, turn.y).along(turn, share);
            match (sent.kind, sent.record) {
                (MessageKind::Produce, Some(record)) => {
                    self.draw_travelling(
                        sketch,
                        person.left_middle().along(tip, share),
                        leader.cells,
                        record,
                    );
                }
                (MessageKind::ProduceAck, _) if sent.error.is_empty() => {
                    sketch.message(answer_at, "ack", Look::Solid(Token::Green))
                }
                (MessageKind::ProduceAck, _) => {
                    sketch.message(answer_at, "refused", Look::Solid(Token::Red))
                }
                _ => {}
            }
        }
    }

    fn replicas_note(&self, id: PartitionId, partition: PartitionView) -> Text {
        let world = self.world;
        let least = partition.min_isr;
        let acks = world.settings().acks;
        let newest_safe =
            partition.high_watermark.checked_sub(1).and_then(|offset| partition.record(offset));
        let (head, detail) = if world.observer.stats.lost > 0 {
            (
                format!("The crash has cost {}.", count(world.observer.stats.lost, "record")),
                "The producer does not know.",
            )
        } else if world.cluster().brokers.iter().any(|it| it.disk == Disk::Lost)
            && acks != Acks::None
        {
            ("A disk is gone.".into(), "No acknowledged record is lost so far.")
        } else if world.cluster().leader(id).is_none() {
            ("The leader is down.".into(), "Nobody can write, or read.")
        } else if world.observer.stats.copies > 0 {
            (
                format!("Retries have left {}.", count(world.observer.stats.copies, "duplicate")),
                "Only the acks were missing.",
            )
        } else if partition.isr.len() < least {
            let detail = if acks == Acks::All {
                "The leader refuses new records."
            } else {
                "Nothing new can be read."
            };
            (format!("Fewer than {} replicas are in sync.", number(least)), detail)
        } else if partition.isr.len() == 1 {
            ("Only the leader is in sync.".into(), "New records are on a single disk.")
        } else if partition.leader_epoch > 0 && acks != Acks::None {
            ("No acknowledged record is lost.".into(), "Records without an ack are sent again.")
        } else {
            match (acks, newest_safe) {
                (Acks::None, _) => {
                    ("The producer waits for nobody.".into(), "Sent counts as written.")
                }
                (Acks::Leader, _) => {
                    ("The leader acknowledges at once.".into(), "The followers fetch later.")
                }
                (Acks::All, None) => {
                    ("The leader holds back each ack.".into(), "It waits for the followers.")
                }
                (Acks::All, Some(record)) => (
                    format!("Every in-sync replica has the {}.", self.product_name(record.id)),
                    "Only then does its ack leave.",
                ),
            }
        };
        note_text(&head, detail)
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

/// The stages of a record's way, and how far the producer waits under each setting.
fn draw_waits(sketch: &mut Sketch, area: Area, chosen: Acks) {
    const ON_LEADER: f32 = 0.35;
    const STAGES: [(Acks, f32, &str); 3] = [
        (Acks::None, 0.0, "sent"),
        (Acks::Leader, ON_LEADER, "on the leader"),
        (Acks::All, 1.0, "on all in-sync replicas"),
    ];
    let (names, bars) = area.split_left(sized(sketch, PRODUCER_WIDTH));
    let row = |index| bars.row(index, STAGES.len() + 1);
    for (index, (acks, share, stage)) in (1..).zip(STAGES) {
        let bar = row(index).padded(0.0, THIN);
        let (waiting, at_risk) = bar.split_left(share * bar.w);
        sketch.label(Text::soft(stage), Place::aligned_in(row(0), share, 0.5));
        sketch.rect(waiting, THIN, Style::filled(tint(Token::Green)));
        if acks != Acks::All {
            sketch.rect(at_risk, THIN, Style::line(faded(Token::Red), HAIRLINE));
            sketch.hatch(at_risk, HATCH_STEP_PX, Style::line(faded(Token::Red), HAIRLINE));
        }
        let name =
            if acks == chosen { Text::name(acks.property()) } else { Text::soft(acks.property()) };
        sketch.label(name, Place::left_in(names.in_row(row(index))));
        match acks {
            Acks::None => {}
            Acks::Leader => sketch.label(
                warning("a crash can lose it unnoticed").on_patch(),
                Place::at(at_risk.middle()),
            ),
            Acks::All => {
                sketch.label(Text::new("the producer waits").small(), Place::at(waiting.middle()))
            }
        }
    }
}
