//! Computes where each partition's log is drawn, and which of its records are visible.
//!
//! A log is a row of cells that ends with the newest record. Records that are done scroll out on
//! the left, where the log has a torn edge. Those that still wait always stay visible: if there are
//! too many, the cells are squeezed. `logs.rs` does the drawing, and describes the marks.

use super::{Extra, Picture, second_group};
use crate::queries::PartitionView;
use crate::types::PartitionId;
use draw::motion::{between, ease};
use sim::{MS, Micros};
use sketch::sizes::{LINE_HEIGHT, MEDIUM, THICK};
use sketch::{Area, Em, Point, Size, Sketch};

/// Below this height of a row, partitions are drawn as tiles.
const MIN_ROW_HEIGHT: Em = Em(1.15);
/// From this height on, a row has a line for labels above its cells.
const ROOMY_ROW: Em = Em(3.1);
const MAX_CELL_HEIGHT: Em = Em(5.0);
/// A cell's width, as a share of its height.
const CELL_ASPECT: f32 = 0.78;
/// How many cells a log has room for at least.
const FEWEST_CELLS: f32 = 14.0;
const FEWEST_CELLS_IF_NARROW: f32 = 10.0;
const FEWEST_CELLS_IN_CLOSE_UP: f32 = 8.5;
const NARROW_LOG: Em = Em(24.0);
pub const TORN_EDGE: Em = Em(0.5);
/// How far below the cells the wire to the consumer runs, at most.
const WIRE_DROP: Em = Em(0.85);
/// The room for names beside low rows: for a number, and for a name with its topic.
const SHORT_NAME_WIDTH: Em = Em(1.6);
const LONG_NAME_WIDTH: Em = Em(6.6);
/// How long the cells take to slide left when a record is appended to a full row.
const SLIDE: Micros = 180 * MS;

/// The layout of one partition's log.
pub struct Log<'a> {
    pub id: PartitionId,
    pub partition: PartitionView<'a>,
    /// The room for the cells and for the slot at their end.
    pub band: Area,
    /// The room under the cells for the second group.
    pub second_lane: Area,
    /// The offset of the first record that is drawn.
    pub first: u64,
    /// The offset of the read head: the record that the consumer reads next.
    pub head: u64,
    /// The width of a record.
    pub pitch: f32,
    /// Whether its cells show their offsets.
    pub has_offsets: bool,
    /// Where the first record begins. While it slides out, that is left of `left_x`, where it is
    /// cut off.
    first_x: f32,
    left_x: f32,
    /// The room for the bookmark and the lag.
    pub above: Area,
    /// The room for the partition's name.
    pub name: Area,
    /// Where the wire to the consumer runs under the cells.
    pub wire_y: f32,
    /// Whether `above` is high enough for labels.
    pub is_roomy: bool,
}

impl Log<'_> {
    /// The left edge of a record's cell.
    fn x(&self, offset: u64) -> f32 {
        let x = self.first_x + offset.saturating_sub(self.first) as f32 * self.pitch;
        x.max(self.left_x).min(self.band.right())
    }

    /// The cells from one offset up to another.
    pub fn cells(&self, from: u64, to: u64) -> Area {
        Area { x: self.x(from), w: (self.x(to) - self.x(from)).max(0.0), ..self.band }
    }

    /// The place of the next record.
    pub fn slot(&self) -> Area {
        let x = self.x(self.partition.end());
        Area { x, w: (CELL_ASPECT * self.band.h).min(self.band.right() - x), ..self.band }
    }

    /// The cells of the records that have not been read yet.
    pub fn waiting(&self) -> Area {
        self.cells(self.head, self.partition.end())
    }

    /// Whether so many records wait that their cells are too narrow to count.
    pub fn is_squeezed(&self) -> bool {
        self.pitch < self.band.h / 2.0 && self.waiting().w > self.band.w / 4.0
    }

    /// The top of the mark at the committed offset.
    pub fn bookmark_top(&self) -> Point {
        Point::new(self.x(self.partition.done_to()), self.above.y)
    }

    pub fn read_head(&self) -> Area {
        let cell = if self.head < self.partition.end() {
            self.cells(self.head, self.head + 1)
        } else {
            self.slot()
        };
        cell.grown(MEDIUM)
    }
}

impl<'a> Picture<'a> {
    /// One log for each partition, or none if they do not fit, or have no single records to show.
    pub(super) fn logs(&self, sketch: &Sketch, area: Area) -> Vec<Log<'a>> {
        let row_height = area.h / self.rows.len().max(1) as f32;
        if row_height < MIN_ROW_HEIGHT * sketch.em || self.world.entry_size().is_some() {
            return Vec::new();
        }

        // From the top, a row has labels, the cells, the second group's lane, and the wire.
        let lane_height = if self.has_second_group() {
            (second_group::LANE_HEIGHT * sketch.em).min(0.35 * row_height)
        } else {
            0.0
        };
        let row_height = row_height - lane_height;
        let is_roomy = row_height >= ROOMY_ROW * sketch.em;
        let name_width = if is_roomy { 0.0 } else { self.name_width(sketch, area) };
        let (names, area) = area.split_left(name_width.min(area.w / 2.0));
        let labels_height = if is_roomy { LINE_HEIGHT * sketch.em } else { 0.2 * row_height };
        let cell_height = self.cell_height(sketch, area.w, row_height - labels_height);
        let wire_drop =
            (0.6 * (row_height - labels_height - cell_height)).min(WIRE_DROP * sketch.em);
        let used_height = labels_height + cell_height + lane_height + wire_drop;

        // The cells lie between the torn edge and the slot.
        let edge_width = TORN_EDGE * sketch.em;
        let cells_width = (area.w - edge_width - CELL_ASPECT * cell_height).max(1.0);
        let offset_width = self.offset_width(sketch, cell_height);
        let narrowest_cell = offset_width.map_or(1.0, |width| width + THICK);
        let usual_pitch = (CELL_ASPECT * cell_height).max(narrowest_cell);
        let usual_cells = (cells_width / usual_pitch).max(1.0) as u64;
        let fewest_cells = usual_cells.max(self.cells_for_whole_logs());

        let mut logs = Vec::new();
        for (index, &(id, partition)) in self.rows.iter().enumerate() {
            let row = area.row(index, self.rows.len()).flattened_to(used_height);
            let (above, rest) = row.split_top(labels_height);
            let band = rest.top_part(cell_height);
            let (_, below_cells) = rest.split_top(cell_height);

            let head = self.world.read_head(id);
            let cells = self.cells_needed(partition, head).max(fewest_cells);
            let pitch = cells_width / cells as f32;
            let mut first = partition.end().saturating_sub(cells);
            let left_x = band.x + edge_width;
            let mut first_x = left_x;

            // Just after an append, the record before `first` is still sliding out.
            let is_scrolling = first > 0 && cells == usual_cells;
            let slide = if is_scrolling { self.remaining_slide(partition) } else { 0.0 };
            if slide > 0.0 {
                first -= 1;
                first_x = left_x - (1.0 - slide) * pitch;
            }

            logs.push(Log {
                id,
                partition,
                band,
                second_lane: below_cells.top_part(lane_height),
                first,
                head,
                pitch,
                has_offsets: offset_width.is_some_and(|width| width <= pitch),
                first_x,
                left_x,
                above,
                name: if is_roomy { above } else { names.in_row(band) },
                wire_y: rest.bottom(),
                is_roomy,
            });
        }
        logs
    }

    /// The width of the column of names on the left of low rows.
    fn name_width(&self, sketch: &Sketch, area: Area) -> f32 {
        let has_room = sketch.size != Size::Phone && area.w > sketch.frame().w / 2.0;
        let has_several_topics = self.world.cluster().topics.len() > 1;
        let width = if has_several_topics || has_room { LONG_NAME_WIDTH } else { SHORT_NAME_WIDTH };
        width * sketch.em
    }

    fn cell_height(&self, sketch: &Sketch, log_width: f32, available_height: f32) -> f32 {
        let fewest_cells = if self.shows(Extra::CloseUp) {
            FEWEST_CELLS_IN_CLOSE_UP
        } else if log_width < NARROW_LOG * sketch.em {
            FEWEST_CELLS_IF_NARROW
        } else {
            FEWEST_CELLS
        };
        let widest_cell = log_width / fewest_cells;
        (0.7 * available_height).min(MAX_CELL_HEIGHT * sketch.em).min(widest_cell / CELL_ASPECT)
    }

    /// The length of the longest log if logs are shown from their beginning, and otherwise 0.
    fn cells_for_whole_logs(&self) -> u64 {
        if !self.shows(Extra::WholeLogs) && !self.has_second_group() {
            return 0;
        }
        self.rows.iter().map(|(_, partition)| partition.log.len() as u64).max().unwrap_or(0)
    }

    /// The number of cells that keeps the read head visible, and also the committed offset where it
    /// is shown, with one record before them.
    fn cells_needed(&self, partition: PartitionView, head: u64) -> u64 {
        let shows_commit = self.shows(Extra::CommittedOffsets) || self.shows(Extra::Lag);
        let oldest = if shows_commit { head.min(partition.done_to()) } else { head };
        (partition.end() - oldest).saturating_add(1)
    }

    /// How far the cells still have to slide after the latest append, from 1 cell down to 0.
    fn remaining_slide(&self, partition: PartitionView) -> f32 {
        let Some(newest) = partition.log.last() else { return 0.0 };
        1.0 - ease(between(self.at, newest.at, newest.at + SLIDE))
    }
}
