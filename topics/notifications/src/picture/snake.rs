//! The shape of a queue: a pipe that winds through an area, with a place for each batch.

use sketch::{Area, Em, Path, Point};
use std::f32::consts::PI;

const MIN_PITCH_PX: f32 = 0.8;
const MAX_PITCH: Em = Em(3.6);
/// The room that the walls and the gap between two rows take.
const WALLS_PX: f32 = 7.0;
/// The least distance from one row to the next, in widths of the pipe and without the walls.
const ROW_SPACING: f32 = 1.18;
/// How much the rows may move apart, to fill the area.
const MOST_STRETCH: f32 = 1.3;
/// How far the first row reaches beyond the others, in row pitches: as far as the bends do.
const LEAD: f32 = 0.6;

/// A pipe whose head is at the top right, and which winds downwards.
pub struct Snake {
    area: Area,
    rows: usize,
    /// The distance from one row to the next.
    row_pitch: f32,
    /// The distance from one tag to the next.
    pitch: f32,
}

impl Snake {
    /// The widest pipe that fits into the area and has places for `capacity` tags. A tag is the
    /// icon of a batch.
    pub fn holding(capacity: usize, area: Area, em: f32) -> Snake {
        let with_pitch = |pitch: f32| {
            let row_pitch = ROW_SPACING * pitch + WALLS_PX;
            let most_rows = ((area.h / row_pitch) as usize).max(1);
            let row_pitch = (area.h / most_rows as f32).min(MOST_STRETCH * row_pitch);
            Snake { area, rows: most_rows, row_pitch, pitch }
        };

        let mut pitch = (MAX_PITCH * em).min(area.w / 5.0).min(area.h - WALLS_PX).max(MIN_PITCH_PX);
        while pitch > MIN_PITCH_PX && with_pitch(pitch).capacity() < capacity {
            pitch *= 0.97;
        }
        with_pitch(pitch)
    }

    /// The length of the straight part of a row.
    fn straight(&self) -> f32 {
        (self.area.w - 2.0 * self.row_pitch).max(1.0)
    }

    /// The length of the half circle between two rows.
    fn bend(&self) -> f32 {
        PI * self.row_pitch / 2.0
    }

    /// The extra length of the first row, at the head.
    fn lead(&self) -> f32 {
        LEAD * self.row_pitch
    }

    fn length(&self) -> f32 {
        self.lead() + self.rows as f32 * (self.straight() + self.bend()) - self.bend()
    }

    pub fn capacity(&self) -> usize {
        (self.length() / self.pitch) as usize
    }

    /// The point at a distance from the head.
    fn point(&self, distance: f32) -> Point {
        let straight = self.straight();
        let radius = self.row_pitch / 2.0;
        let distance = distance.min(self.length()) - self.lead();
        let row = ((distance / (straight + self.bend())).max(0.0) as usize).min(self.rows - 1);
        let within = distance - row as f32 * (straight + self.bend());
        let left = self.area.top_left().moved(self.row_pitch, self.row_pitch * (row as f32 + 0.5));
        let turn = 0.5 * (within - straight) / self.bend();

        let runs_left = row.is_multiple_of(2);
        if within <= straight {
            left.right(if runs_left { straight - within } else { within })
        } else if runs_left {
            left.down(radius).on_circle(radius, -turn)
        } else {
            left.moved(straight, radius).on_circle(radius, turn)
        }
    }

    pub fn head(&self) -> Point {
        self.point(0.0)
    }

    pub fn tail(&self) -> Point {
        self.point(self.length())
    }

    /// The width within the walls.
    pub fn width(&self) -> f32 {
        self.pitch + 2.0
    }

    /// The middle and the tip of the tag with this index. Tags point towards the head.
    pub fn place(&self, index: usize) -> [Point; 2] {
        let distance = (index as f32 + 0.5) * self.pitch;
        let middle = self.point(distance);
        let ahead = self.point(distance - 1.0);
        [middle, middle.on_circle(0.45 * self.pitch, middle.turn_to(ahead))]
    }

    /// A point in the pipe that is far enough behind the first `index` tags not to cover them.
    pub fn middle_at(&self, index: usize) -> Point {
        self.point(index as f32 * self.pitch + 0.6 * self.width())
    }

    /// The centre line of the pipe, from the outlet to the tail.
    pub fn route(&self, outlet: Point) -> Path {
        let radius = self.row_pitch / 2.0;
        let mut path = Path::at(outlet);
        for row in 0..self.rows {
            let row_start = self.lead() + row as f32 * (self.straight() + self.bend());
            let end = self.point(row_start + self.straight());
            path = path.line_to(end);
            if row + 1 < self.rows {
                let turn = if row.is_multiple_of(2) { -0.5 } else { 0.5 };
                path = path.arc(Area::of_disc(end.down(radius), radius), 0.0, turn);
            }
        }
        path
    }
}
