//! The part of the logs that is in view. It scrolls with the longest log, and zooms out to keep the
//! slowest follower in view, so that a long lag looks long.

use super::layout::{Layout, Row};
use crate::World;
use crate::history::Sample;
use sim::{MS, SECOND};
use sketch::{Area, Em};

pub struct Window {
    /// The position in the logs at the left edge. Entry `i` lies between the positions `i` and
    /// `i + 1`.
    first: f32,
    /// The width of an entry with its gap, in pixels.
    pub pitch: f32,
    left: f32,
    right: f32,
}

/// The room beyond the longest log, in entries.
const MARGIN: f32 = 1.1;
// How many entries are in view while no follower lags.
const FEWEST_ENTRIES: f32 = 3.0;
/// The same for a run without automatic writes.
const FEWEST_QUIET_ENTRIES: f32 = 2.0;
const MOST_ENTRIES: f32 = 14.0;
const MAX_ENTRY_WIDTH: Em = Em(6.0);

impl Window {
    pub fn new(world: &World, layout: &Layout, em: f32) -> Window {
        let Area { x: left, w: width, .. } = layout.logs;
        let fitting = (width / (MAX_ENTRY_WIDTH * em) - MARGIN).round();
        let quiet = fitting.max(FEWEST_QUIET_ENTRIES) + MARGIN;
        let few = fitting.max(FEWEST_ENTRIES) + MARGIN;

        // How many entries are in view at the start, and once the logs have filled the window.
        let (fewest, usual) = if world.settings.writes_per_second > 0 {
            (few, (width / layout.usual_entry).max(few).min(MOST_ENTRIES))
        } else if world.settings.servers() == 2 {
            (FEWEST_ENTRIES + MARGIN, few)
        } else {
            (quiet.min(FEWEST_ENTRIES + MARGIN), quiet)
        };

        // The right edge follows the longest log. Averaging over one interval between writes makes
        // it move at an even pace.
        let interval = SECOND.checked_div(world.settings.writes_per_second).unwrap_or(0);
        let interval = interval.clamp(10 * MS, 40 * MS);
        let mean = |span, value: &dyn Fn(&Sample) -> u32| {
            world.record.history.mean(world.now, span, value)
        };
        let longest = |sample: &Sample| {
            sample.servers.iter().map(|server| server.received).max().unwrap_or(0)
        };
        let last = (mean(interval, &longest) + MARGIN).max(fewest);

        // The left edge moves out as far as is needed to show the last entry that all have applied.
        let spread = |sample: &Sample| longest(sample).saturating_sub(sample.least_applied);
        let needed = mean(50 * MS, &spread) + 1.0 + MARGIN;
        let first = (last - usual.max(needed)).max(0.0);
        Window { first, pitch: width / (last - first), left, right: left + width }
    }

    /// Where a position is. One that is out of view is at the nearest edge.
    pub fn x(&self, position: f32) -> f32 {
        (self.left + (position - self.first) * self.pitch).min(self.right).max(self.left)
    }

    /// The border between two columns that is nearest to `x`.
    pub fn nearest_border(&self, x: f32) -> f32 {
        self.x((self.first + (x - self.left) / self.pitch).round())
    }

    pub fn first_index(&self) -> usize {
        self.first as usize
    }

    /// The part of a row's log that the entries `from..to` take, as far as it is in view.
    pub fn run(&self, row: &Row, from: usize, to: usize) -> Option<Area> {
        const GAP_SHARE: f32 = 0.08;
        const MAX_GAP_PX: f32 = 5.0;
        let gap = (GAP_SHARE * self.pitch).min(MAX_GAP_PX);
        let left = self.x(from as f32) + gap;
        let right = self.x(to as f32) - gap;
        (right > left).then_some(Area { x: left, w: right - left, ..row.log })
    }

    pub fn cell(&self, row: &Row, index: usize) -> Option<Area> {
        self.run(row, index, index + 1)
    }

    /// The middle of an entry's column.
    pub fn middle(&self, index: usize) -> f32 {
        self.x(index as f32 + 0.5)
    }
}
