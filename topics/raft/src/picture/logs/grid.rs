//! The geometry of the table of logs: which indexes have a column, where each cell is, and which
//! cells are highlighted because the picture's note is about them.

use crate::World;
use crate::lock;
use crate::model::Entry;
use crate::picture::Frame;
use crate::picture::layout::Table;
use crate::picture::note::Target;
use cluster::NodeId;
use sketch::{Area, Em, Sketch};
use std::ops::Range;

const MAX_COLUMNS: u32 = 10;
/// The choices for the least width of a column.
const NARROW_COLUMN: Em = Em(2.8);
const MEDIUM_COLUMN: Em = Em(3.7);
const WIDE_COLUMN: Em = Em(4.2);
/// From these sizes on, a table counts as wide and a row as high.
const WIDE_TABLE: Em = Em(16.0);
const HIGH_ROW: Em = Em(4.0);
/// The gap between cells, as a share of a row's height.
const GAP_SHARE_OF_ROW: f32 = 0.12;

pub struct Grid {
    pub table: Table,
    servers: usize,
    /// The log indexes that have a column.
    pub indexes: Range<u32>,
    /// The index and the entry that the note is about.
    highlighted: Option<(u32, Entry)>,
    target: Target,
    /// The distance between two cells.
    gap: f32,
}

impl Grid {
    pub fn new(
        sketch: &Sketch,
        frame: &Frame,
        table: Table,
        target: Target,
        longest_log: u32,
    ) -> Grid {
        let servers = frame.world.count();
        let row = table.rows.row(0, servers);
        let is_wide = row.w > WIDE_TABLE * sketch.em;
        let is_high = row.h > HIGH_ROW * sketch.em;
        // The entries of the lock have longer texts.
        let has_long_texts = frame.shown.lock;
        let min_width = if is_wide && (has_long_texts || is_high) {
            WIDE_COLUMN
        } else if is_wide || has_long_texts {
            MEDIUM_COLUMN
        } else {
            NARROW_COLUMN
        };
        let columns = ((row.w / (min_width * sketch.em)) as u32).clamp(1, MAX_COLUMNS);

        // Show the end of the logs, with a free column unless there are only a few. Scroll back if
        // the note is about an earlier entry.
        let free_columns = if columns > 4 { 1 } else { 0 };
        let last = (longest_log + free_columns).max(columns);
        let first_at_end = last + 1 - columns;
        let first = target.index().map_or(first_at_end, |index| index.min(first_at_end));

        let max_gap = if is_wide { sketch.space.medium } else { sketch.space.small };
        Grid {
            table,
            servers,
            indexes: first..first + columns,
            highlighted: highlighted_entry(frame.world, target),
            target,
            gap: (row.h * GAP_SHARE_OF_ROW).min(max_gap),
        }
    }

    pub fn column(&self, index: u32) -> Area {
        let position = index.saturating_sub(self.indexes.start) as usize;
        self.table.rows.column(position, self.indexes.len())
    }

    /// A server's part of an area that spans all rows.
    pub fn row_of(&self, all_rows: Area, id: NodeId) -> Area {
        all_rows.row(id.into(), self.servers)
    }

    pub fn cell(&self, id: NodeId, index: u32) -> Area {
        self.row_of(self.column(index), id).inset(self.gap / 2.0)
    }

    /// The entry that the note is about, if it has this index.
    pub fn highlighted_at(&self, index: u32) -> Option<Entry> {
        let (highlighted_index, entry) = self.highlighted?;
        if highlighted_index == index { Some(entry) } else { None }
    }

    /// Whether the note is about this entry of this server.
    pub fn is_highlighted(&self, id: NodeId, index: u32, entry: Entry) -> bool {
        match self.target {
            Target::Tail { server, index: first } => server == id && index >= first,
            _ => self.highlighted_at(index) == Some(entry),
        }
    }
}

/// A note about the lock highlights the request of the client that holds it.
fn highlighted_entry(world: &World, target: Target) -> Option<(u32, Entry)> {
    match target {
        Target::Entry { server, index } => Some((index, world.node(server)?.entry_at(index)?)),
        Target::Lock(_) => {
            let index = lock::holder(&world.record.committed)?.token;
            Some((index, world.record.committed_entry(index)?))
        }
        Target::Server(_) | Target::Tail { .. } => None,
    }
}
