//! The numbered records of one key: the partitions that they go to, and the order in which they are
//! processed.

use super::{Cells, NAMES_WIDTH, Shade, draw_slot, sized};
use crate::names::{colour_of, key_colour};
use crate::picture::notes::note_text;
use crate::picture::{Picture, previous_owner};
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
/// On a desk and on a phone.
const ROAD_WIDTH: [Em; 2] = [Em(11.0), Em(3.4)];
const SWITCH_WIDTH: [Em; 2] = [Em(6.0), Em(3.9)];
const STRIP_HEIGHT: [Em; 2] = [Em(6.0), Em(4.0)];
const NUMBER_RADIUS: [Em; 2] = [Em(0.85), Em(0.65)];
const STRIP_NAMES_WIDTH: Em = Em(6.4);
const WIDEST_STRIP: Em = Em(30.0);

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
            sized(sketch, NUMBER_RADIUS),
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
            && world.observer.fates.iter().filter(|it| it.key == KEY).count() <= EVENTS.len()
    }

    fn numbered_records(&self) -> Vec<Numbered> {
        let mut all: Vec<Numbered> = Vec::new();
        let events = if self.world.naming().is_plain() { PLAIN_EVENTS } else { EVENTS };
        for ((id, _), event) in
            (0..).zip(self.world.observer.fates.iter()).filter(|(_, it)| it.key == KEY).zip(events)
        {
            let processed = self
                .world
                .observer
                .journal
                .attempts
                .iter()
                .find(|it| it.fetched.record == id)
                .map(|it| it.at);
            let overtaken = processed
                .and_then(|at| all.iter().find(|it| it.processed.is_none_or(|older| at < older)));
            let overtook = overtaken.map(|it| it.event);
            all.push(Numbered { id, number: all.len() + 1, event, processed, overtook });
        }
        all
    }

    pub(super) fn draw_key_order(&self, sketch: &mut Sketch) {
        let fixed = |lengths| Track::fixed(sized(sketch, lengths));
        let [rows, strip, note] = sketch
            .stage()
            .rows(sketch.space.medium, [Track::rest(), fixed(STRIP_HEIGHT), sketch.note_row(2)]);
        let [seats, logs, road, producer] = rows.columns(
            sketch.space.medium,
            [fixed(NAMES_WIDTH), Track::rest(), fixed(ROAD_WIDTH), fixed(SWITCH_WIDTH)],
        );
        let records = self.numbered_records();
        let settings = self.world.settings();
        let [old, new] = [settings.partitions, self.rows.len() as u32]
            .map(|all| (all, settings.partition_for(KEY, all)));
        let has_key = |partition: PartitionView| {
            partition.number == new.1 || partition.log.iter().any(|it| it.key == KEY)
        };
        let shows_all = sketch.size != Size::Phone || self.rows.len() <= 2;
        let shown: Vec<_> =
            self.rows.iter().filter(|(_, partition)| shows_all || has_key(*partition)).collect();
        let places =
            shown.iter().map(|(_, partition)| partition.end() + 1).fold(FEWEST_CELLS, u64::max);
        let switch = producer.fitted(1.0);
        for (index, &&(id, partition)) in shown.iter().enumerate() {
            let row = logs.row(index, shown.len());
            let cells =
                Cells::new(row.padded(0.0, LINE_HEIGHT * sketch.em + sketch.space.small), places);
            self.draw_numbered_log(sketch, seats.in_row(row), cells, (id, partition), &records);
            let Some((all, home)) =
                [new, old].into_iter().find(|(_, home)| *home == partition.number)
            else {
                continue;
            };
            let tip = cells.at(partition.end()).right_middle().right(2.0 * THICK);
            let is_level = (tip.y - switch.middle().y).abs() < THICK;
            let bend = Point::new(switch.middle().x, tip.y);
            let route = if is_level {
                Path::through([bend, tip])
            } else {
                Path::rounded(&[switch.middle(), bend, tip], sketch.em)
            };
            let style = if home == new.1 {
                Style::line(key_colour(KEY), THICK)
            } else {
                Style::line(Token::Soft, THIN).dashed()
            };
            sketch.arrow_along(&route, style);
            let sum = format!("mod {all} = {home}");
            let words = if home == new.1 {
                Text::name(&format!("hash {sum}"))
            } else {
                Text::soft(&format!("before: {sum}"))
            };
            let width = if sketch.size == Size::Phone { road.union(producer).w } else { road.w };
            let beside = Point::new(road.x + width / 2.0, tip.y);
            let place = if is_level && sketch.size == Size::Phone {
                Place::below(beside.down(switch.h / 2.0))
            } else if tip.y > switch.middle().y + THICK {
                Place::below(beside)
            } else {
                Place::above(beside)
            };
            sketch.label(words.or(&sum).small(), place.within(width));
        }
        self.draw_switch(sketch, producer, switch);
        sketch.label(key_order_note(&records, old.1 != new.1), Place::inside(note));
        let first_after_pause = records
            .iter()
            .position(|it| self.fate(it.id).made >= self.world.observer.journal.producers_resumed);
        draw_sequence(sketch, strip, &records, first_after_pause);
    }

    fn draw_switch(&self, sketch: &mut Sketch, column: Area, switch: Area) {
        const DIAMOND: [(f32, f32); 4] = [(0.5, 0.0), (1.0, 0.5), (0.5, 1.0), (0.0, 0.5)];
        sketch.path(&Path::in_area(switch, &DIAMOND).close(), Style::filled(Token::Card));
        sketch.path(&Path::in_area(switch, &DIAMOND).close(), Look::Plain.style());
        sketch.hit_area(switch, crate::subjects::key(KEY), "the key");
        self.draw_key(sketch, switch.scaled(0.55), KEY, key_colour(KEY).into());
        if sketch.size != Size::Phone {
            let (name, rest) = column.split_top(LINE_HEIGHT * sketch.em);
            let person = rest.top_part(((switch.y - rest.y) / 2.0).min(column.w / 2.0)).fitted(1.0);
            sketch.label(Text::name("Producer"), Place::inside(name));
            self.draw_person(sketch, person, 0);
            sketch.arrow(
                person.bottom_middle(),
                switch.top_middle(),
                Style::line(Token::Soft, THIN),
            );
        }
    }

    fn draw_numbered_log(
        &self,
        sketch: &mut Sketch,
        seat: Area,
        cells: Cells,
        (id, partition): (PartitionId, PartitionView),
        records: &[Numbered],
    ) {
        let all = cells.span(0, partition.end() + 1);
        self.partition_thing(sketch, all, id, partition);
        let is_new = partition.number >= self.world.settings().partitions;
        let name = self.partition_label(id) + if is_new { " is new" } else { "" };
        let wire_y = all.bottom() + sketch.space.medium + THICK;
        let under = Point::new(all.x, wire_y + LINE_HEIGHT * sketch.em / 2.0);
        let rise = LINE_HEIGHT * sketch.em / 2.0 + THICK;
        let place = match sketch.size {
            Size::Phone => Place::starting_at(under),
            _ if is_new => {
                Place::starting_at(all.top_right().moved(sketch.space.medium, sketch.space.small))
            }
            _ => Place::starting_at(all.top_left().up(rise).left(sketch.space.large)),
        };
        sketch.label(Text::soft(&name), place);
        draw_slot(sketch, cells.at(partition.end()));
        for (offset, record) in (0..).zip(partition.log.iter()) {
            let cell = cells.at(offset);
            let Some(it) = records.iter().find(|it| it.id == record.id) else {
                self.draw_record(sketch, cell, record.id, Shade::Done);
                continue;
            };
            sketch.rect(
                cell.inset(THIN / 2.0),
                0.0,
                Style::filled(tint(it.colour())).outlined(it.colour(), MEDIUM),
            );
            let digit = Text::name(&number(it.number));
            if self.world.naming().is_plain() {
                sketch.label(digit, Place::at(cell.middle()));
            } else {
                self.draw_key(sketch, cell.scaled(1.15), KEY, it.colour().into());
                sketch.label(
                    digit.ink(Look::Solid(it.colour()).text()),
                    Place::at(cell.point(0.43, 0.5)),
                );
            }
            let flush = Place::starting_at(cell.top_left().up(rise));
            let shifted = Place::starting_at(cell.top_middle().up(rise));
            let place = if offset == 0 { flush } else { Place::at(cell.top_middle().up(rise)) };
            sketch
                .label(Text::name(it.event).small().ink(it.colour()).optional(), place.or(shifted));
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
}

/// The records in the order of sending, over the same in the order of processing.
fn draw_sequence(
    sketch: &mut Sketch,
    area: Area,
    records: &[Numbered],
    first_after_pause: Option<usize>,
) {
    let radius = sized(sketch, NUMBER_RADIUS);
    let area = area.narrowed_to(WIDEST_STRIP * sketch.em).padded(0.0, radius);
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
    for (index, it) in records.iter().enumerate() {
        let sent = lines.column(index, EVENTS.len()).top_middle();
        if let Some(at) = it.processed {
            let earlier = records
                .iter()
                .filter(|other| other.processed.is_some_and(|then| (then, other.id) < (at, it.id)));
            let done = lines.column(earlier.count(), EVENTS.len()).bottom_middle();
            let style = Style::line(it.colour(), if it.overtook.is_some() { THICK } else { THIN });
            sketch.arrow(sent.towards(done, radius), done.towards(sent, radius), style);
            it.draw_number(sketch, done);
        }
        it.draw_number(sketch, sent);
    }
}

fn key_order_note(records: &[Numbered], has_moved: bool) -> Text {
    let detail = if has_moved {
        "The key has moved to another partition."
    } else {
        "One key, one partition, one consumer."
    };
    match records.iter().find_map(|it| Some((it.event, it.overtook?))) {
        Some((event, older)) => {
            note_text(&format!("{} before it was {older}.", capitalised(event)), detail)
        }
        None if records.iter().any(|it| it.processed.is_some()) => {
            note_text("Processed in the order of sending.", detail)
        }
        None => note_text("The key’s hash picks the partition.", detail),
    }
}
