//! Pictures of runs that are small enough to follow each record, and the pieces that they share.
//!
//! A step of a lesson asks for one of them: a `Story`. Each has its own file. If the run does not
//! suit the story, the usual picture of the whole cluster is drawn instead.

mod ack_modes;
mod commits;
mod hot_key;
mod key_order;
mod poison;
mod replicas;

use super::consumers::Seat;
use super::records::PROCESSED_ALPHA;
use super::{Length, MAX_NAMES_SHARE, Picture};
use crate::names::{TOPICS, colour_of};
use crate::observer::records::RecordStatus;
use crate::queries::PartitionView;
use crate::subjects;
use crate::types::{ConsumerId, PartitionId, RecordId};
use draw::scene::{Ink, Token};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Size, Sketch, Style, Text, WIRE, faded, tint};

/// The most records of a run in which each has a cell.
const MOST_RECORDS: usize = 12;
const LARGEST_GEAR: Em = Em(4.6);
/// The width of the column with the rows' names.
const NAMES_WIDTH: Length = Length { wide: Em(7.0), phone: Em(4.2) };
/// A cell's height, at most, as a multiple of its width.
const TALLEST_CELL: f32 = 1.2;

#[derive(Clone, Copy)]
pub enum Story {
    Replicas,
    Commits,
    KeyOrder,
    Poison,
    HotKey,
}

/// How a record is drawn.
#[derive(Clone, Copy, PartialEq)]
enum Shade {
    /// In full colour.
    Fresh,
    /// Pale, because it is processed or no longer matters.
    Done,
    /// In red.
    Faulty,
    /// The record should be here, but is not.
    Missing,
}

/// A row of equal cells, one for each offset from 0 on.
#[derive(Clone, Copy)]
struct Cells {
    first: Area,
}

impl Cells {
    fn new(area: Area, count: u64) -> Cells {
        let width = area.w / count.max(1) as f32;
        Cells { first: area.left_part(width).flattened_to(TALLEST_CELL * width) }
    }

    fn at(self, offset: u64) -> Area {
        self.first.moved(offset as f32 * self.first.w, 0.0)
    }

    fn span(self, start: u64, end: u64) -> Area {
        Area { w: end.saturating_sub(start) as f32 * self.first.w, ..self.at(start) }
    }
}

fn warning(text: &str) -> Text {
    Text::name(text).small().ink(Token::Red)
}

/// The place of the next record.
fn draw_slot(sketch: &mut Sketch, cell: Area) {
    sketch.rect(
        cell.padded(THIN, 0.0),
        CELL_CORNER * sketch.em,
        Style::line(WIRE, HAIRLINE).dashed(),
    );
}

impl Picture<'_> {
    /// Draws the whole cluster instead if the run is too large for the story.
    pub(super) fn draw_story(&self, sketch: &mut Sketch, story: Story) {
        let world = self.world;
        if world.setup.is_pasted || world.entry_size().is_some() {
            return self.draw(sketch);
        }
        let Some(&(id, partition)) = self.rows.first() else { return self.draw(sketch) };

        let is_short =
            world.observer.fates.len() <= MOST_RECORDS && world.observer.journal.is_complete();
        let is_one_log = is_short && world.cluster().source_partition_count() == 1;
        match story {
            Story::Replicas if is_one_log => self.draw_replicas(sketch, id, partition),
            Story::Commits if is_one_log && self.fits_commits() => {
                self.draw_commits(sketch, id, partition)
            }
            Story::KeyOrder if is_short && self.fits_key_order() => self.draw_key_order(sketch),
            Story::Poison if is_one_log && world.consumers().len() == 1 => {
                self.draw_poison(sketch, id, partition)
            }
            Story::HotKey if sketch.size == Size::Phone => self.draw_hot_key(sketch),
            _ => self.draw(sketch),
        }
    }

    /// The width of the column before a log. It grows for names that the user has chosen.
    fn names_width(&self, sketch: &Sketch) -> f32 {
        let most = MAX_NAMES_SHARE * sketch.stage().w;
        let topic = self.world.setup.names.get(TOPICS, 0);
        let topic_width = topic.map_or(0.0, |name| sketch.width_of(&Text::name(&name)));
        let widest = self.custom_names_width(sketch, most).max(topic_width.min(most));
        NAMES_WIDTH.px(sketch).max(widest + sketch.space.medium)
    }

    fn status_of(&self, record: RecordId) -> RecordStatus {
        self.world.observer.fates.get(record as usize).copied().unwrap_or_default()
    }

    fn product_name(&self, record: RecordId) -> &'static str {
        self.world
            .naming()
            .product_of(self.status_of(record).key)
            .map_or("record", |product| product.name())
    }

    /// A record without its cell: the icon of its key, or its number.
    fn draw_icon(&self, sketch: &mut Sketch, area: Area, record: RecordId, shade: Shade) {
        let key = self.status_of(record).key;
        let ink: Ink = match shade {
            Shade::Fresh => self.record_colour(key).into(),
            Shade::Done => Ink::with_alpha(self.record_colour(key), PROCESSED_ALPHA),
            Shade::Faulty => Token::Red.into(),
            Shade::Missing => faded(Token::Red),
        };
        // Copies of a plain record have other offsets, so its number identifies it.
        let name = Text::name(&format!("#{}", record + 1)).optional();
        if self.shows_offsets() && sketch.width_of(&name).max(sketch.em) <= area.shorter_side() {
            let colour = match shade {
                Shade::Fresh => Token::Ink,
                Shade::Done => Token::Soft,
                Shade::Faulty | Shade::Missing => Token::Red,
            };
            return sketch.label(name.ink(colour), Place::at(area.middle()));
        }
        self.draw_key(sketch, area, key, ink);
    }

    fn draw_record(&self, sketch: &mut Sketch, cell: Area, record: RecordId, shade: Shade) {
        let style = match shade {
            Shade::Fresh => Style::filled(Token::Card).outlined(WIRE, HAIRLINE),
            Shade::Done => Style::filled(Token::Wash).outlined(WIRE, HAIRLINE),
            Shade::Faulty => Style::filled(tint(Token::Red)).outlined(Token::Red, MEDIUM),
            Shade::Missing => Style::filled(Token::Card).outlined(Token::Red, THIN).dashed(),
        };
        sketch.hit_area(cell, subjects::record(record), self.product_name(record));
        sketch.rect(cell, 0.0, style);
        self.draw_icon(sketch, cell, record, shade);
    }

    /// The result of processing a record: a shipping label with its product and a bar code.
    fn draw_result(
        &self,
        sketch: &mut Sketch,
        cell: Area,
        record: RecordId,
        who: ConsumerId,
        shade: Shade,
    ) {
        const PAPER: [(f32, f32); 5] =
            [(0.0, 0.0), (0.75, 0.0), (1.0, 0.2), (1.0, 1.0), (0.0, 1.0)];
        const BARS: [f32; 7] = [0.2, 0.27, 0.4, 0.47, 0.6, 0.73, 0.8];
        let paper = cell.scaled(0.84);
        let ink = if shade == Shade::Fresh { colour_of(who).into() } else { faded(colour_of(who)) };
        sketch.path(
            &Path::in_area(paper, &PAPER).close(),
            Style::filled(Token::Card).outlined(ink, MEDIUM),
        );
        if self.world.naming().is_plain() {
            return self.draw_icon(sketch, paper, record, shade);
        }
        self.draw_icon(sketch, paper.top_part(0.72 * paper.h), record, shade);
        for x in BARS {
            sketch.line(paper.point(x, 0.73), paper.point(x, 0.9), Style::line(ink, THIN));
        }
    }

    /// Draws a frame around the record that the partition's consumer reads next.
    /// Returns the frame of the read head, if somebody reads the partition.
    fn draw_head(
        &self,
        sketch: &mut Sketch,
        cells: Cells,
        id: PartitionId,
        partition: PartitionView,
    ) -> Option<Area> {
        let who = partition.holder().reader()?;
        let frame = cells.at(self.world.read_head(id)).grown(THICK);
        sketch.rect(frame, frame.h / 7.0, Style::line(colour_of(who), THICK));
        Some(frame)
    }

    /// Draws a consumer in an area, above its name.
    fn draw_seated(&self, sketch: &mut Sketch, area: Area, who: ConsumerId) -> Seat {
        let seat = Seat::over_name(sketch, area, LARGEST_GEAR);
        if let Some(consumer) = self.world.consumer(who) {
            self.draw_consumer(sketch, consumer, &seat);
        }
        seat
    }
}
