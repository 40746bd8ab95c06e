//! Draws each partition's log as a row of cells, with the oldest record on the left.
//!
//! - The *read head* is a frame around the record that the consumer reads next. A wire leads from
//!   it to that consumer.
//! - The *bookmark* is a ribbon at the committed offset.
//! - A bracket from the bookmark to the high watermark shows the lag.
//! - A dashed *slot* at the right end is where the next record will go.
//!
//! `log_layout.rs` computes the positions, and `records.rs` fills the cells.

use super::consumers::Seat;
use super::log_layout::{Log, TORN_EDGE};
use super::{Extra, Picture, held_since, previous_owner};
use crate::names::colour_of;
use crate::queries::PartitionView;
use crate::types::ConsumerId;
use draw::scene::Token;
use explainer::words::number;
use sim::{Micros, SECOND};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, WIRE, faded};

const BOOKMARK_HEIGHT: Em = Em(1.15);
/// The least length of a lag bracket that must show beside its label. A shorter one is left out.
const BRACKET_ARMS: Em = Em(2.6);
/// The corners of a frame without its left side, where it meets a read head.
const OPEN_FRAME: [(f32, f32); 4] = [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)];
/// For how long after a move a partition is labelled with its previous owner.
pub const MOVE_IS_NEWS: Micros = 8 * SECOND;

impl Picture<'_> {
    /// Draws the logs, or tiles if `logs` is empty because they do not fit.
    pub(super) fn draw_partitions(
        &self,
        sketch: &mut Sketch,
        area: Area,
        logs: &[Log],
        seats: &[Seat],
    ) {
        if logs.is_empty() {
            return self.draw_crowd(sketch, area);
        }
        for log in logs {
            self.draw_name(sketch, log);
        }
        let keyless = self.keyless();
        for log in logs.iter().filter(|log| keyless.contains(&log.id)) {
            let label = Text::soft("no key goes here").or("no key").on_patch().optional();
            sketch.label(label, Place::at(log.band.middle()).within(log.band.w / 2.0));
        }

        // On a phone, the second log's bracket takes the room of the first read head's label.
        let has_bracket = |log: &Log| self.shows(Extra::Lag) || log.is_squeezed();
        let is_tight = sketch.size == Size::Phone && logs.get(1).is_some_and(has_bracket);
        for (index, log) in logs.iter().enumerate() {
            let whole = Area::between(log.name.top_left(), log.slot().bottom_right());
            self.partition_hit_area(sketch, whole, log.id, log.partition);
            draw_background(sketch, log);
            self.draw_records(sketch, log);
            self.outline_unread_records(sketch, log);
            if !self.world.cluster().is_read(&log.partition) {
                continue;
            }

            // Only the first log has labels that explain the marks.
            let is_first = index == 0;
            self.draw_cut_wire(sketch, log, seats);
            self.draw_read_head(sketch, log, seats, is_first && !is_tight);
            self.draw_lag(sketch, log);
            if self.shows(Extra::CommittedOffsets) {
                draw_bookmark(sketch, log, is_first && !self.shows(Extra::CloseUp));
            }
        }
    }

    /// Draws a red frame around the waiting records, if nobody reads the partition.
    fn outline_unread_records(&self, sketch: &mut Sketch, log: &Log) {
        let has_head = self.head_owner(log.partition).is_some();
        let under_head = if has_head { log.read_head().w - MEDIUM } else { 0.0 };
        if self.is_unread(log.partition) && log.waiting().w > under_head {
            let (_, beyond_head) = log.waiting().split_left(under_head);
            let open = Path::in_area(beyond_head, &OPEN_FRAME);
            let frame = if under_head > 0.0 { open } else { open.close() };
            sketch.path(&frame, Style::line(Token::Red, THICK));
        }
    }

    /// `None` if there is no room for a name.
    fn log_name(&self, log: &Log) -> Option<String> {
        if self.is_one_log() && !self.world.setup.is_pasted && !self.shows(Extra::CloseUp) {
            // The bracket of a squeezed log takes the room of its name.
            if log.is_squeezed() {
                return None;
            }
            Some(self.world.naming().topic_heading().unwrap_or("log".into()))
        } else if self.world.cluster().is_read(&log.partition) {
            Some(self.partition_label(log.id))
        } else {
            Some("dead letters".into())
        }
    }

    /// “from C1” if the partition has recently moved to another reader. Otherwise it is empty.
    fn previous_owner_tag(&self, partition: PartitionView) -> Text {
        let is_recent =
            !self.shows(Extra::NewcomerNote) && self.at < held_since(partition) + MOVE_IS_NEWS;
        if is_recent
            && let Some(previous) = previous_owner(partition)
            && partition.holder().reader().is_some_and(|reader| reader != previous)
        {
            let tag = format!("from {}", self.consumer_name(previous));
            return Text::name(&tag).small().ink(colour_of(previous)).optional();
        }
        Text::new("")
    }

    fn draw_name(&self, sketch: &mut Sketch, log: &Log) {
        let Some(name) = self.log_name(log) else { return };
        let name = self.or_shorter(Text::soft(&name), log.partition).optional();
        let tag = self.previous_owner_tag(log.partition);

        // In a low row, the name is on the left of the cells, and the tag on their right.
        if !log.is_roomy {
            let name_end = log.name.right_middle().left(THICK);
            sketch.label(name, Place::ending_at(name_end).within(log.name.w));
            let slot = log.slot().grown(THICK);
            let after_slot = Place::right_of(slot).within(log.band.right() - slot.right());
            return sketch.label(tag.on_patch(), after_slot.or(Place::inside(log.band)));
        }

        // Otherwise both are above the cells, and have to avoid the bookmark and the lag bracket.
        let start = log.name.point(0.0, 0.4).right(THICK);
        let bookmark_left = log.bookmark_top().x - TORN_EDGE * sketch.em;
        let has_bracket = self.shows(Extra::Lag) && !self.shows(Extra::CloseUp);
        let place = if has_bracket && bookmark_left > start.x + sketch.em {
            Place::starting_at(start).within(bookmark_left - start.x)
        } else {
            let after_bookmark =
                Point::new(log.bookmark_top().x, start.y).right(TORN_EDGE * sketch.em + THICK);
            Place::starting_at(start).or(Place::starting_at(after_bookmark))
        };
        sketch.label(name.then(tag), place);
    }

    /// Whose read head is on a partition: the partition's owner, or else the consumer who is about
    /// to get it from a running consumer.
    fn head_owner(&self, partition: PartitionView) -> Option<ConsumerId> {
        if let Some(owner) = partition.holder().owner() {
            return Some(owner);
        }
        if self.released_by(partition)?.is_running() { self.next_owner } else { None }
    }

    /// A faded wire that ends in a cross, from the consumer that has just given up the partition.
    fn draw_cut_wire(&self, sketch: &mut Sketch, log: &Log, seats: &[Seat]) {
        // A phone has no room for it beside the wire of the next owner.
        if sketch.size == Size::Phone && self.next_owner.is_some() {
            return;
        }
        let Some(giver) = self.released_by(log.partition).filter(|giver| giver.is_running()) else {
            return;
        };
        let Some(socket) = seats.get(giver.id.index()).and_then(Seat::socket) else { return };

        // It begins a little closer to the log than the consumer's other wires do.
        let from = socket.down(sketch.space.medium.copysign(log.wire_y - socket.y));
        let arm = (MARK_ARM * sketch.em).min(log.band.h / 5.0);
        let cut = Point::new(log.name.x - arm, log.band.middle().y);
        let ink = faded(colour_of(giver.id));
        let wire = Path::at(from).line_to(neck(sketch, log, from)).sweep_to(cut.left(arm));
        sketch.path(&wire, Style::line(ink, THIN).dashed());
        sketch.path(&Path::default().with_cross(cut, arm), Style::line(ink, MEDIUM));
    }

    /// The read head with its wire. Both are dashed while their consumer does not read.
    fn draw_read_head(&self, sketch: &mut Sketch, log: &Log, seats: &[Seat], is_labelled: bool) {
        let Some(who) = self.head_owner(log.partition) else { return };
        let style = Style::line(colour_of(who), if log.is_roomy { THICK } else { MEDIUM });
        let style = if self.is_unread(log.partition) { style.dashed() } else { style };
        let head = log.read_head();
        sketch.rect(head, head.h / 7.0, style);

        let corner = Point::new(head.middle().x, log.wire_y);
        let seat = seats.get(who.index());
        if self.is_one_log()
            && let Some(seat) = seat
        {
            // The consumer is below the log.
            let neck = seat.top().up(sketch.space.medium);
            sketch.path(&Path::at(head.bottom_middle()).sweep_upright_to(neck), style);
            sketch.arrow(neck, seat.top(), style);
            // A wire that runs to the right takes the room of the label.
            if corner.x < neck.x {
                return;
            }
        } else if let Some(socket) = seat.and_then(Seat::socket) {
            // The consumer is on the left, so the wire runs back under the log.
            let route = [head.bottom_middle(), corner, Point::new(log.name.x, log.wire_y)];
            let neck = neck(sketch, log, socket);
            sketch.path(&Path::rounded(&route, log.wire_y - head.bottom()).sweep_to(neck), style);
            sketch.arrow(neck, socket, style);
        }

        if is_labelled && log.is_roomy && !self.shows(Extra::Readers) {
            let place = if self.shows(Extra::CloseUp) {
                Place::below(corner.down(sketch.em))
            } else {
                Place::right_of(corner.moved(THICK, sketch.space.small))
                    .within(sketch.stage().right() - corner.x)
                    .or(Place::below(corner))
                    .or(Place::above(head))
            };
            sketch.label(Text::soft("position").ink(colour_of(who)).optional(), place);
        }
    }

    /// A bracket as long as the lag. If the lag is hidden, a squeezed log still gets one that
    /// counts its waiting records.
    fn draw_lag(&self, sketch: &mut Sketch, log: &Log) {
        let is_squeezed = log.is_squeezed();
        let lag = log.partition.lag();
        let (span, label) = if lag > 0 && self.shows(Extra::Lag) {
            let span = log.cells(log.partition.done_to(), log.partition.high_watermark);
            (span, format!("lag {}", number(lag)))
        } else if is_squeezed && !self.shows(Extra::NewcomerNote) {
            (log.waiting(), format!("{} waiting", number(self.world.waiting_in(log.id))))
        } else {
            return;
        };
        let (text, style) = if self.is_unread(log.partition) {
            (Text::name(&label).small().ink(Token::Red), Style::line(Token::Red, MEDIUM))
        } else {
            (Text::soft(&label), Style::line(Token::Soft, THIN))
        };

        // If the bracket is too short for its label, only the label is drawn.
        let end = span.top_right().up(0.62 * log.above.h);
        let bookmark = Area::of_disc(end.left(span.w), TORN_EDGE * sketch.em);
        if log.is_roomy && span.w < sketch.width_of(&text) + BRACKET_ARMS * sketch.em {
            let after = Place::right_of(bookmark).within(log.band.right() - bookmark.right());
            return sketch.label(text.optional(), after.or(Place::left_of(bookmark)));
        }

        let arm = log.above.h / 5.0;
        sketch.line(end.up(arm), end.down(arm), style);
        let is_from_bookmark = self.shows(Extra::CommittedOffsets) && self.shows(Extra::Lag);
        let gap = if is_from_bookmark { bookmark.w / 2.0 } else { 0.0 };
        sketch.line_behind_labels(end.left((span.w - gap).max(0.0)), end, style);

        if log.is_roomy {
            let on_bracket =
                |share: f32| Place::at(end.left(share * span.w)).within(span.w - sketch.em);
            let place = on_bracket(0.47)
                .or(on_bracket(0.25))
                .or(Place::right_of(end))
                .or(Place::left_of(bookmark));
            sketch.label(text.optional(), place);
        } else if is_squeezed || self.world.setup.is_pasted {
            let place = if span.w > log.band.w / 2.0 {
                Place::at(span.middle())
            } else {
                Place::left_of(span.grown(THICK))
            };
            sketch.label(text.on_patch().optional(), place);
        }
    }
}

/// Where a wire to a socket begins to run straight, so that it keeps clear of the consumers' names.
fn neck(sketch: &Sketch, log: &Log, socket: Point) -> Point {
    socket.right(
        (log.name.x - socket.x - sketch.space.huge - sketch.space.medium).max(sketch.space.medium),
    )
}

/// The paper under the records, which is torn where older ones are left out, and the slot for the
/// next.
fn draw_background(sketch: &mut Sketch, log: &Log) {
    const TEETH: u8 = 6;
    let all = log.cells(log.first, log.partition.end());
    let is_torn = log.first > 0;
    // The points of the left edge. A torn edge is a zigzag.
    let tooth = |index: u8| {
        let x = if is_torn {
            log.band.x + f32::from(index % 2) * (TORN_EDGE * sketch.em) / 2.0
        } else {
            all.x
        };
        Point::new(x, all.y + all.h * f32::from(index) / f32::from(TEETH))
    };
    let outline = Path::through((0..=TEETH).map(tooth))
        .line_to(all.bottom_right())
        .line_to(all.top_right())
        .close();

    sketch.path(&outline, Style::filled(Token::Wash));
    sketch.rect(log.waiting(), 0.0, Style::filled(Token::Card));
    sketch.path(&outline, Style::line(WIRE, THIN));
    sketch.rect(
        log.slot().padded(THIN, 0.0),
        CELL_CORNER * sketch.em,
        Style::line(WIRE, HAIRLINE).dashed(),
    );
}

/// A bookmark's ribbon, which hangs down from a point. Returns its area.
pub fn draw_ribbon(sketch: &mut Sketch, top: Point, height: f32, colour: Token) -> Area {
    const RIBBON: [(f32, f32); 5] = [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.5, 0.7), (0.0, 1.0)];
    let ribbon = Area::around(top.down(height / 2.0), 0.7 * height, height);
    sketch.keep_clear(ribbon);
    sketch.path(&Path::in_area(ribbon, &RIBBON).close(), Style::filled(colour));
    ribbon
}

fn draw_bookmark(sketch: &mut Sketch, log: &Log, is_labelled: bool) {
    let height = (BOOKMARK_HEIGHT * sketch.em).min(1.3 * log.above.h);
    let top = log.bookmark_top();
    sketch.line(
        top.down(height / 2.0),
        Point::new(top.x, log.band.bottom()),
        Style::line(Token::Ink, MEDIUM),
    );
    let ribbon = draw_ribbon(sketch, top, height, Token::Ink);
    if is_labelled && log.is_roomy {
        sketch.label(
            Text::new("committed").small().optional(),
            Place::left_of(ribbon).within(ribbon.x - log.band.x).or(Place::right_of(ribbon)),
        );
    }
}
