//! Shows how added partitions can break the order of one key's records.
//!
//! The key has up to three records, numbered 1 to 3. From right to left, the picture has the
//! producer with a diamond for its partitioner, an arrow to the key's partition (and a dashed one
//! to its former partition), the logs, and their consumers. A strip below compares the order of
//! sending with the order of processing.

use super::{Cells, NAMES_WIDTH, Shade, draw_slot};
use crate::names::{colour_of, key_colour};
use crate::picture::notes::note_text;
use crate::picture::{Length, Picture, previous_owner};
use crate::queries::PartitionView;
use crate::types::{KeyId, PartitionId, RecordId};
use draw::scene::Token;
use explainer::words::{capitalised, number};
use sim::Micros;
use sketch::sizes::{LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, tint};

const KEY: KeyId = 1;
/// What the key's records say about an order, one after the other.
const EVENTS: [&str; 3] = ["placed", "paid", "cancelled"];
const PLAIN_EVENTS: [&str; 3] = ["created", "updated", "deleted"];
const MOST_PARTITIONS: usize = 4;
const FEWEST_CELLS: u64 = 6;
const ARROWS_WIDTH: Length = Length { wide: Em(11.0), phone: Em(3.4) };
const PRODUCER_WIDTH: Length = Length { wide: Em(6.0), phone: Em(3.9) };
const STRIP_HEIGHT: Length = Length { wide: Em(6.0), phone: Em(4.0) };
const NUMBER_RADIUS: Length = Length { wide: Em(0.85), phone: Em(0.65) };
const STRIP_NAMES_WIDTH: Em = Em(6.4);
const MAX_STRIP_WIDTH: Em = Em(30.0);

/// Where the key's hash leads, with a certain number of partitions.
#[derive(Clone, Copy)]
struct Destination {
    partition_count: u32,
    partition: u32,
}

/// A record with the key.
struct Numbered {
    id: RecordId,
    number: usize,
    event: &'static str,
    processed: Option<Micros>,
    /// The event of the first older record that still waited when this one was processed.
    overtook: Option<&'static str>,
}

impl Numbered {
    fn colour(&self) -> Token {
        if self.overtook.is_some() { Token::Red } else { key_colour(KEY) }
    }

    fn draw_number(&self, sketch: &mut Sketch, middle: Point) {
        sketch.circle(
            middle,
            NUMBER_RADIUS.px(sketch),
            Style::filled(Token::Card).outlined(self.colour(), MEDIUM),
        );
        sketch.label(Text::name(&number(self.number)).small().important(), Place::at(middle));
    }
}

impl Picture<'_> {
    pub(super) fn fits_key_order(&self) -> bool {
        let world = self.world;
        self.rows.len() <= MOST_PARTITIONS
            && world.cluster().topics.len() == 1
            && world.settings().keys >= KEY
            && world.observer.fates.iter().filter(|status| status.key == KEY).count()
                <= EVENTS.len()
    }

    fn numbered_records(&self) -> Vec<Numbered> {
        let observer = &self.world.observer;
        let events = if self.world.naming().is_plain() { PLAIN_EVENTS } else { EVENTS };
        let with_key = (0..).zip(observer.fates.iter()).filter(|(_, status)| status.key == KEY);

        let mut records: Vec<Numbered> = Vec::new();
        for ((id, _), event) in with_key.zip(events) {
            let attempt =
                observer.journal.attempts.iter().find(|attempt| attempt.fetched.record == id);
            let processed = attempt.map(|attempt| attempt.at);
            let overtaken = processed.and_then(|at| {
                records.iter().find(|older| older.processed.is_none_or(|older_at| at < older_at))
            });
            let overtook = overtaken.map(|older| older.event);
            records.push(Numbered { id, number: records.len() + 1, event, processed, overtook });
        }
        records
    }

    fn destination_among(&self, partition_count: u32) -> Destination {
        let partition = self.world.settings().partition_for(KEY, partition_count);
        Destination { partition_count, partition }
    }

    pub(super) fn draw_key_order(&self, sketch: &mut Sketch) {
        let fixed = |length: Length| Track::fixed(length.px(sketch));
        let [rows, strip, note] = sketch
            .stage()
            .rows(sketch.space.medium, [Track::rest(), fixed(STRIP_HEIGHT), sketch.note_row(2)]);
        let [seats, logs, arrows, producer] = rows.columns(
            sketch.space.medium,
            [fixed(NAMES_WIDTH), Track::rest(), fixed(ARROWS_WIDTH), fixed(PRODUCER_WIDTH)],
        );
        let records = self.numbered_records();
        let former = self.destination_among(self.world.settings().partitions);
        let present = self.destination_among(self.rows.len() as u32);

        // A phone may have room only for the partitions that concern the key.
        let has_key = |partition: PartitionView| {
            partition.number == present.partition
                || partition.log.iter().any(|record| record.key == KEY)
        };
        let shows_all = sketch.size != Size::Phone || self.rows.len() <= 2;
        let shown: Vec<_> =
            self.rows.iter().filter(|(_, partition)| shows_all || has_key(*partition)).collect();
        let cell_count =
            shown.iter().map(|(_, partition)| partition.end() + 1).fold(FEWEST_CELLS, u64::max);

        for (index, &&(id, partition)) in shown.iter().enumerate() {
            let row = logs.row(index, shown.len());
            let cells = Cells::new(
                row.padded(0.0, LINE_HEIGHT * sketch.em + sketch.space.small),
                cell_count,
            );
            self.draw_numbered_log(sketch, seats.in_row(row), cells, (id, partition), &records);

            let is_present = partition.number == present.partition;
            if is_present || partition.number == former.partition {
                let destination = if is_present { present } else { former };
                let tip = cells.at(partition.end()).right_middle().right(2.0 * THICK);
                draw_hash_arrow(sketch, [arrows, producer], tip, destination, is_present);
            }
        }

        self.draw_partitioner(sketch, producer);
        let has_moved = former.partition != present.partition;
        sketch.label(key_order_note(&records, has_moved), Place::inside(note));
        let resumed = self.world.observer.journal.producers_resumed;
        let first_after_pause =
            records.iter().position(|record| self.status_of(record.id).made >= resumed);
        draw_sequence(sketch, strip, &records, first_after_pause);
    }

    /// The diamond with the key in the middle of the column, and the producer above it.
    fn draw_partitioner(&self, sketch: &mut Sketch, column: Area) {
        const DIAMOND: [(f32, f32); 4] = [(0.5, 0.0), (1.0, 0.5), (0.5, 1.0), (0.0, 0.5)];
        let diamond = column.fitted(1.0);
        sketch.path(&Path::in_area(diamond, &DIAMOND).close(), Style::filled(Token::Card));
        sketch.path(&Path::in_area(diamond, &DIAMOND).close(), Look::Plain.style());
        sketch.hit_area(diamond, crate::subjects::key(KEY), "the key");
        self.draw_key(sketch, diamond.scaled(0.55), KEY, key_colour(KEY).into());

        if sketch.size != Size::Phone {
            let (name, rest) = column.split_top(LINE_HEIGHT * sketch.em);
            let person =
                rest.top_part(((diamond.y - rest.y) / 2.0).min(column.w / 2.0)).fitted(1.0);
            sketch.label(Text::name("Producer"), Place::inside(name));
            self.draw_person(sketch, person, 0);
            sketch.arrow(
                person.bottom_middle(),
                diamond.top_middle(),
                Style::line(Token::Soft, THIN),
            );
        }
    }

    /// One partition: its name, its records, and its consumer in `seat`, with a wire between them.
    fn draw_numbered_log(
        &self,
        sketch: &mut Sketch,
        seat: Area,
        cells: Cells,
        (id, partition): (PartitionId, PartitionView),
        records: &[Numbered],
    ) {
        let all = cells.span(0, partition.end() + 1);
        self.partition_hit_area(sketch, all, id, partition);

        let is_new = partition.number >= self.world.settings().partitions;
        let name = self.partition_label(id) + if is_new { " is new" } else { "" };
        let wire_y = all.bottom() + sketch.space.medium + THICK;
        let under = Point::new(all.x, wire_y + LINE_HEIGHT * sketch.em / 2.0);
        let place = if sketch.size == Size::Phone {
            Place::starting_at(under)
        } else if is_new {
            Place::starting_at(all.top_right().moved(sketch.space.medium, sketch.space.small))
        } else {
            Place::starting_at(all.top_left().up(label_rise(sketch)).left(sketch.space.large))
        };
        sketch.label(Text::soft(&name), place);

        draw_slot(sketch, cells.at(partition.end()));
        for (offset, record) in (0..).zip(partition.log.iter()) {
            match records.iter().find(|numbered| numbered.id == record.id) {
                Some(numbered) => self.draw_numbered_record(sketch, cells, offset, numbered),
                None => self.draw_record(sketch, cells.at(offset), record.id, Shade::Done),
            }
        }

        let Some(who) = partition.holder().owner().or(previous_owner(partition)) else { return };
        let socket = self.draw_seated(sketch, seat, who).flank();
        if let Some(head) = self.draw_head(sketch, cells, id, partition) {
            let corners = [
                head.bottom_middle(),
                Point::new(head.middle().x, wire_y),
                Point::new(all.x, wire_y),
            ];
            let wire = Path::rounded(&corners, sketch.space.medium).sweep_to(socket.right(THICK));
            sketch.path(&wire, Style::line(colour_of(who), MEDIUM));
        }
    }

    /// A cell with the record's number, under the name of its event.
    fn draw_numbered_record(
        &self,
        sketch: &mut Sketch,
        cells: Cells,
        offset: u64,
        record: &Numbered,
    ) {
        let cell = cells.at(offset);
        let colour = record.colour();
        sketch.rect(
            cell.inset(THIN / 2.0),
            0.0,
            Style::filled(tint(colour)).outlined(colour, MEDIUM),
        );

        let digit = Text::name(&number(record.number));
        if self.world.naming().is_plain() {
            sketch.label(digit, Place::at(cell.middle()));
        } else {
            self.draw_key(sketch, cell.scaled(1.15), KEY, colour.into());
            sketch.label(digit.ink(Look::Solid(colour).text()), Place::at(cell.point(0.43, 0.5)));
        }

        let rise = label_rise(sketch);
        let above = cell.top_middle().up(rise);
        let place = if offset == 0 {
            Place::starting_at(cell.top_left().up(rise))
        } else {
            Place::at(above)
        };
        let event = Text::name(record.event).small().ink(colour).optional();
        sketch.label(event, place.or(Place::starting_at(above)));
    }
}

/// How far above a log the middle of a label is.
fn label_rise(sketch: &Sketch) -> f32 {
    LINE_HEIGHT * sketch.em / 2.0 + THICK
}

/// The arrow from the partitioner to the end of a log, at `tip`, labelled with the calculation that
/// leads there. It is dashed if the key no longer goes there.
fn draw_hash_arrow(
    sketch: &mut Sketch,
    [arrows, producer]: [Area; 2],
    tip: Point,
    destination: Destination,
    is_present: bool,
) {
    let diamond = producer.fitted(1.0);
    let is_level = (tip.y - diamond.middle().y).abs() < THICK;
    let bend = Point::new(diamond.middle().x, tip.y);
    let route = if is_level {
        Path::through([bend, tip])
    } else {
        Path::rounded(&[diamond.middle(), bend, tip], sketch.em)
    };
    let modulo = format!("mod {} = {}", destination.partition_count, destination.partition);
    let (style, label) = if is_present {
        (Style::line(key_colour(KEY), THICK), Text::name(&format!("hash {modulo}")))
    } else {
        (Style::line(Token::Soft, THIN).dashed(), Text::soft(&format!("before: {modulo}")))
    };
    sketch.arrow_along(&route, style);

    let is_phone = sketch.size == Size::Phone;
    let width = if is_phone { arrows.union(producer).w } else { arrows.w };
    let on_arrow = Point::new(arrows.x + width / 2.0, tip.y);
    let place = if is_level && is_phone {
        Place::below(on_arrow.down(diamond.h / 2.0))
    } else if tip.y > diamond.middle().y + THICK {
        Place::below(on_arrow)
    } else {
        Place::above(on_arrow)
    };
    sketch.label(label.or(&modulo).small(), place.within(width));
}

/// The records in the order of sending, over the same in the order of processing.
fn draw_sequence(
    sketch: &mut Sketch,
    area: Area,
    records: &[Numbered],
    first_after_pause: Option<usize>,
) {
    let radius = NUMBER_RADIUS.px(sketch);
    let area = area.narrowed_to(MAX_STRIP_WIDTH * sketch.em).padded(0.0, radius);
    let (names, lines) = area.split_left(STRIP_NAMES_WIDTH * sketch.em);
    for (name, y_share) in [("Sent", 0.0), ("Processed", 1.0)] {
        sketch.label(Text::name(name).small(), Place::starting_at(names.point(0.0, y_share)));
        sketch.arrow(
            lines.point(0.0, y_share),
            lines.point(1.0, y_share),
            Style::line(Token::Line, THIN),
        );
    }

    if let Some(index @ 1..) = first_after_pause {
        let gap = lines.column(index, EVENTS.len()).top_left();
        sketch.label(Text::tag("pause", Look::Solid(Token::Ink)), Place::at(gap));
    }

    for (index, record) in records.iter().enumerate() {
        let sent = lines.column(index, EVENTS.len()).top_middle();
        if let Some(at) = record.processed {
            let earlier = records.iter().filter(|other| {
                other.processed.is_some_and(|other_at| (other_at, other.id) < (at, record.id))
            });
            let done = lines.column(earlier.count(), EVENTS.len()).bottom_middle();
            let style =
                Style::line(record.colour(), if record.overtook.is_some() { THICK } else { THIN });
            sketch.arrow(sent.towards(done, radius), done.towards(sent, radius), style);
            record.draw_number(sketch, done);
        }
        record.draw_number(sketch, sent);
    }
}

fn key_order_note(records: &[Numbered], has_moved: bool) -> Text {
    let detail = if has_moved {
        "The key has moved to another partition."
    } else {
        "One key, one partition, one consumer."
    };
    match records.iter().find_map(|record| Some((record.event, record.overtook?))) {
        Some((event, older)) => {
            note_text(&format!("{} before it was {older}.", capitalised(event)), detail)
        }
        None if records.iter().any(|record| record.processed.is_some()) => {
            note_text("Processed in the order of sending.", detail)
        }
        None => note_text("The key’s hash picks the partition.", detail),
    }
}
