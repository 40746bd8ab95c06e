//! Divides an area into rows, columns or a grid.
//!
//! Each row or column is described by a [`Track`], which has a weight, a minimum size and a maximum
//! size. Much as in CSS's flexbox, the tracks grow in proportion to their weights, each within its
//! limits, until together they fill the area.

use crate::Area;

/// The size that a row or a column asks for. `min` and `max` are in pixels.
#[derive(Clone, Copy, Debug)]
pub struct Track {
    min: f32,
    max: f32,
    weight: f32,
    presence: Presence,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Presence {
    Always,
    IfRoom,
    Never,
}

impl Track {
    pub fn fixed(pixels: f32) -> Track {
        Track::content(pixels, pixels)
    }

    /// Room for something that needs `min` pixels, and is best with `max`. Its weight is so high
    /// that it reaches `max` before shares get any noticeable room.
    pub fn content(min: f32, max: f32) -> Track {
        const HIGH_WEIGHT: f32 = 1000.0;
        Track::share(HIGH_WEIGHT).at_least(min).at_most(max)
    }

    /// A share of the room that is left, in proportion to its weight.
    pub fn share(weight: f32) -> Track {
        Track { min: 0.0, max: f32::MAX, weight, presence: Presence::Always }
    }

    /// All the room that is left, or an equal share of it.
    pub fn rest() -> Track {
        Track::share(1.0)
    }

    pub fn at_least(self, pixels: f32) -> Track {
        Track { min: pixels, ..self }
    }

    /// Lowers the maximum, but never raises it. The minimum takes precedence over it.
    pub fn at_most(self, pixels: f32) -> Track {
        Track { max: self.max.min(pixels), ..self }
    }

    /// The track is left out if the tracks cannot all have their minimum, the last such track
    /// first. Its area is then empty.
    pub fn optional(self) -> Track {
        if self.is_present() { Track { presence: Presence::IfRoom, ..self } } else { self }
    }

    /// The track is left out, with its gap, unless the condition holds.
    pub fn only_if(self, is_wanted: bool) -> Track {
        Track { presence: if is_wanted { self.presence } else { Presence::Never }, ..self }
    }

    fn is_present(&self) -> bool {
        self.presence != Presence::Never
    }

    fn size(&self, pixels_per_weight: f32) -> f32 {
        if !self.is_present() {
            return 0.0;
        }
        (self.weight * pixels_per_weight).min(self.max).max(self.min)
    }
}

/// The pixels that the tracks take together, with the gaps between them.
fn total_size(tracks: &[Track], gap: f32, pixels_per_weight: f32) -> f32 {
    let present = tracks.iter().filter(|track| track.is_present());
    let with_gap_after_each: f32 = present.map(|track| track.size(pixels_per_weight) + gap).sum();
    (with_gap_after_each - gap).max(0.0)
}

/// The most pixels for each unit of weight with which the tracks still fit, by binary search.
fn largest_fitting_scale(tracks: &[Track], gap: f32, available: f32) -> f32 {
    const HALVINGS: u32 = 40;

    let mut pixels_per_weight = 0.0;
    let mut step = 1e6;
    for _ in 0..HALVINGS {
        step /= 2.0;
        if total_size(tracks, gap, pixels_per_weight + step) <= available {
            pixels_per_weight += step;
        }
    }
    pixels_per_weight
}

/// Divides an area from top to bottom, and writes one row for each track into `rows`.
fn distribute_rows(area: Area, gap: f32, tracks: &mut [Track], rows: &mut [Area]) {
    // Drop optional tracks, the last first, until the minimum sizes fit.
    while total_size(tracks, gap, 0.0) > area.h
        && let Some(optional) = tracks.iter_mut().rfind(|track| track.presence == Presence::IfRoom)
    {
        optional.presence = Presence::Never;
    }

    let pixels_per_weight = largest_fitting_scale(tracks, gap, area.h);
    let used = total_size(tracks, gap, pixels_per_weight);
    // If even the minimum sizes do not fit, all tracks and gaps shrink alike.
    let shrink_factor = if used > area.h { area.h / used } else { 1.0 };

    let mut y = area.y + (area.h - used * shrink_factor) / 2.0;
    for (track, row) in tracks.iter().zip(rows) {
        let h = track.size(pixels_per_weight) * shrink_factor;
        *row = Area { y: y.min(area.bottom()), h, ..area };
        if track.is_present() {
            y += h + gap * shrink_factor;
        }
    }
}

/// Columns are the rows of the area with x and y swapped.
fn distribute_columns(area: Area, gap: f32, tracks: &mut [Track], columns: &mut [Area]) {
    let transposed = |Area { x, y, w, h }| Area { x: y, y: x, w: h, h: w };
    distribute_rows(transposed(area), gap, tracks, columns);
    for column in columns {
        *column = transposed(*column);
    }
}

impl Area {
    /// One row for each track, from the top. If they do not need all the room, they are centred.
    pub fn rows<const N: usize>(self, gap: f32, mut tracks: [Track; N]) -> [Area; N] {
        let mut rows = [self; N];
        distribute_rows(self, gap, &mut tracks, &mut rows);
        rows
    }

    /// One column for each track, from the left.
    pub fn columns<const N: usize>(self, gap: f32, mut tracks: [Track; N]) -> [Area; N] {
        let mut columns = [self; N];
        distribute_columns(self, gap, &mut tracks, &mut columns);
        columns
    }

    /// Like `rows`, for a number of tracks that is known only at run time.
    pub fn rows_of(self, gap: f32, mut tracks: Vec<Track>) -> Vec<Area> {
        let mut rows = vec![self; tracks.len()];
        distribute_rows(self, gap, &mut tracks, &mut rows);
        rows
    }

    /// Like `columns`, for a number of tracks that is known only at run time.
    pub fn columns_of(self, gap: f32, mut tracks: Vec<Track>) -> Vec<Area> {
        let mut columns = vec![self; tracks.len()];
        distribute_columns(self, gap, &mut tracks, &mut columns);
        columns
    }

    /// Equal cells that fill the area.
    pub fn grid(self, columns: usize, rows: usize, gap: f32) -> Grid {
        Grid { area: self, columns: columns.max(1), rows: rows.max(1), gap }
    }

    /// The grid in which `count` items are largest, if the width of each is `aspect` times its
    /// height.
    pub fn packed(self, count: usize, aspect: f32, gap: f32) -> Grid {
        let with_columns = |columns: usize| self.grid(columns, count.div_ceil(columns), gap);
        let item_width = |grid: Grid| grid.cell(0).fitted(aspect).w;

        let mut best = with_columns(1);
        for grid in (2..=count).map(with_columns) {
            if item_width(grid) > item_width(best) {
                best = grid;
            }
        }
        best
    }
}

/// Equal cells with gaps between them.
#[derive(Clone, Copy, Debug)]
pub struct Grid {
    pub area: Area,
    pub columns: usize,
    pub rows: usize,
    gap: f32,
}

impl Grid {
    pub fn at(&self, column: usize, row: usize) -> Area {
        // Every cell is inset by half a gap. Growing the area first cancels that at its edges.
        let half_gap = self.gap / 2.0;
        self.area.grown(half_gap).column(column, self.columns).row(row, self.rows).inset(half_gap)
    }

    /// Cells are counted row by row.
    pub fn cell(&self, index: usize) -> Area {
        self.at(index % self.columns.max(1), index / self.columns.max(1))
    }

    pub fn cells(self) -> impl Iterator<Item = Area> {
        (0..self.columns * self.rows).map(move |index| self.cell(index))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Lays out rows in an area of this height, with gaps of 10 pixels.
    fn tops_and_heights<const N: usize>(height: f32, tracks: [Track; N]) -> [(f32, f32); N] {
        Area { x: 0.0, y: 0.0, w: 50.0, h: height }
            .rows(10.0, tracks)
            .map(|row| (row.y.round(), row.h.round()))
    }

    #[test]
    fn shares_divide_what_content_leaves() {
        let tracks = [Track::content(10.0, 40.0), Track::share(2.0), Track::rest()];
        assert_eq!(tops_and_heights(150.0, tracks), [(0.0, 40.0), (50.0, 60.0), (120.0, 30.0)]);
        let tracks = [Track::content(10.0, 40.0), Track::rest().at_least(100.0)];
        assert_eq!(tops_and_heights(130.0, tracks), [(0.0, 20.0), (30.0, 100.0)]);
    }

    #[test]
    fn tracks_that_need_less_than_the_area_are_centred() {
        assert_eq!(
            tops_and_heights(100.0, [Track::fixed(20.0), Track::rest().at_most(30.0)]),
            [(20.0, 20.0), (50.0, 30.0)]
        );
    }

    #[test]
    fn a_limit_does_not_widen_content() {
        assert_eq!(
            tops_and_heights(100.0, [Track::content(10.0, 20.0).at_most(50.0), Track::rest()]),
            [(0.0, 20.0), (30.0, 70.0)]
        );
    }

    #[test]
    fn the_last_optional_track_is_dropped_first_along_with_its_gap() {
        let tracks = [
            Track::fixed(20.0).optional(),
            Track::rest().at_least(50.0),
            Track::fixed(20.0).optional(),
        ];
        assert_eq!(tops_and_heights(110.0, tracks), [(0.0, 20.0), (30.0, 50.0), (90.0, 20.0)]);
        assert_eq!(tops_and_heights(100.0, tracks), [(0.0, 20.0), (30.0, 70.0), (100.0, 0.0)]);
        assert_eq!(tops_and_heights(60.0, tracks), [(0.0, 0.0), (0.0, 60.0), (60.0, 0.0)]);
        assert_eq!(
            tops_and_heights(60.0, [Track::rest().only_if(false).optional(), Track::rest()]),
            [(0.0, 0.0), (0.0, 60.0)]
        );
    }

    #[test]
    fn tracks_never_leave_their_area() {
        assert_eq!(
            tops_and_heights(55.0, [Track::fixed(40.0), Track::fixed(60.0)]),
            [(0.0, 20.0), (25.0, 30.0)]
        );
        assert_eq!(tops_and_heights(0.0, [Track::fixed(40.0), Track::rest()]), [(0.0, 0.0); 2]);
    }

    #[test]
    fn a_packed_grid_has_the_largest_cells() {
        let grid = Area { x: 0.0, y: 0.0, w: 320.0, h: 210.0 }.packed(6, 1.0, 10.0);
        assert_eq!((grid.columns, grid.rows), (3, 2));
        assert_eq!(grid.cell(4), Area { x: 110.0, y: 110.0, w: 100.0, h: 100.0 });
    }
}
