//! Rows, columns and grids that share out an area.

use crate::Area;

/// What a row or a column asks for.
#[derive(Clone, Copy, Debug)]
pub struct Track {
    least: f32,
    most: f32,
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

    /// Room for something that needs `least` pixels, and is best with `most`. It is served before
    /// all shares.
    pub fn content(least: f32, most: f32) -> Track {
        const FIRST_SERVED: f32 = 1000.0;
        Track::share(FIRST_SERVED).at_least(least).at_most(most)
    }

    /// A share of the room that is left, in proportion to its weight.
    pub fn share(weight: f32) -> Track {
        Track { least: 0.0, most: f32::MAX, weight, presence: Presence::Always }
    }

    /// All the room that is left, or an equal share of it.
    pub fn rest() -> Track {
        Track::share(1.0)
    }

    pub fn at_least(self, pixels: f32) -> Track {
        Track { least: pixels, ..self }
    }

    /// It never widens a track, and the track's least goes before it.
    pub fn at_most(self, pixels: f32) -> Track {
        Track { most: self.most.min(pixels), ..self }
    }

    /// It is left out if the tracks cannot all have their least, the last such track first. Its
    /// area is then empty.
    pub fn optional(self) -> Track {
        Track {
            presence: if self.presence == Presence::Never {
                Presence::Never
            } else {
                Presence::IfRoom
            },
            ..self
        }
    }

    /// It is left out, with its gap, unless the condition holds.
    pub fn only_if(self, is_wanted: bool) -> Track {
        Track { presence: if is_wanted { self.presence } else { Presence::Never }, ..self }
    }

    /// Its size when each unit of weight gets this many pixels.
    fn size(&self, unit: f32) -> f32 {
        if self.presence == Presence::Never {
            0.0
        } else {
            (self.weight * unit).min(self.most).max(self.least)
        }
    }
}

/// The pixels that the tracks take with their gaps, when each unit of weight gets `unit` pixels.
fn total(tracks: &[Track], gap: f32, unit: f32) -> f32 {
    let present = tracks.iter().filter(|track| track.presence != Presence::Never);
    (present.map(|track| track.size(unit) + gap).sum::<f32>() - gap).max(0.0)
}

/// Divides an area from top to bottom, and writes one row for each track.
fn share_out(area: Area, gap: f32, tracks: &mut [Track], rows: &mut [Area]) {
    const HALVINGS: u32 = 40;
    while total(tracks, gap, 0.0) > area.h
        && let Some(spare) = tracks.iter_mut().rfind(|track| track.presence == Presence::IfRoom)
    {
        spare.presence = Presence::Never;
    }
    let mut unit = 0.0;
    let mut step = 1e6;
    for _ in 0..HALVINGS {
        step /= 2.0;
        if total(tracks, gap, unit + step) <= area.h {
            unit += step;
        }
    }
    let used = total(tracks, gap, unit);
    // Where even the least does not fit, everything shrinks alike.
    let shrunk = if used > area.h { area.h / used } else { 1.0 };
    let mut y = area.y + (area.h - used * shrunk) / 2.0;
    for (track, row) in tracks.iter().zip(rows) {
        *row = Area { y: y.min(area.bottom()), h: track.size(unit) * shrunk, ..area };
        if track.presence != Presence::Never {
            y += row.h + gap * shrunk;
        }
    }
}

fn share_out_across(area: Area, gap: f32, tracks: &mut [Track], columns: &mut [Area]) {
    let turned = |Area { x, y, w, h }| Area { x: y, y: x, w: h, h: w };
    share_out(turned(area), gap, tracks, columns);
    columns.iter_mut().for_each(|column| *column = turned(*column));
}

impl Area {
    /// One row for each track, from the top. If they do not need all the room, they stand in its
    /// middle.
    pub fn rows<const N: usize>(self, gap: f32, mut tracks: [Track; N]) -> [Area; N] {
        let mut rows = [self; N];
        share_out(self, gap, &mut tracks, &mut rows);
        rows
    }

    /// One column for each track, from the left.
    pub fn columns<const N: usize>(self, gap: f32, mut tracks: [Track; N]) -> [Area; N] {
        let mut columns = [self; N];
        share_out_across(self, gap, &mut tracks, &mut columns);
        columns
    }

    /// Like `rows`, for a number of tracks that only the run knows.
    pub fn rows_of(self, gap: f32, mut tracks: Vec<Track>) -> Vec<Area> {
        let mut rows = vec![self; tracks.len()];
        share_out(self, gap, &mut tracks, &mut rows);
        rows
    }

    /// Like `columns`, for a number of tracks that only the run knows.
    pub fn columns_of(self, gap: f32, mut tracks: Vec<Track>) -> Vec<Area> {
        let mut columns = vec![self; tracks.len()];
        share_out_across(self, gap, &mut tracks, &mut columns);
        columns
    }

    /// Equal cells that fill the area.
    pub fn grid(self, columns: usize, rows: usize, gap: f32) -> Grid {
        Grid { area: self, columns: columns.max(1), rows: rows.max(1), gap }
    }

    /// The grid in which `count` things are largest, if the width of each is `aspect` times its
    /// height.
    pub fn packed(self, count: usize, aspect: f32, gap: f32) -> Grid {
        let with_columns = |columns: usize| self.grid(columns, count.div_ceil(columns), gap);
        let width_in = |grid: Grid| grid.cell(0).fitted(aspect).w;
        let larger =
            |best: Grid, next: Grid| if width_in(next) > width_in(best) { next } else { best };
        (2..=count).map(with_columns).fold(with_columns(1), larger)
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

    fn spans<const N: usize>(height: f32, tracks: [Track; N]) -> [(f32, f32); N] {
        Area { x: 0.0, y: 0.0, w: 50.0, h: height }
            .rows(10.0, tracks)
            .map(|row| (row.y.round(), row.h.round()))
    }

    #[test]
    fn shares_divide_what_content_leaves() {
        let tracks = [Track::content(10.0, 40.0), Track::share(2.0), Track::rest()];
        assert_eq!(spans(150.0, tracks), [(0.0, 40.0), (50.0, 60.0), (120.0, 30.0)]);
        let tracks = [Track::content(10.0, 40.0), Track::rest().at_least(100.0)];
        assert_eq!(spans(130.0, tracks), [(0.0, 20.0), (30.0, 100.0)]);
    }

    #[test]
    fn room_that_nobody_wants_lies_at_both_ends() {
        assert_eq!(
            spans(100.0, [Track::fixed(20.0), Track::rest().at_most(30.0)]),
            [(20.0, 20.0), (50.0, 30.0)]
        );
    }

    #[test]
    fn a_limit_does_not_widen_content() {
        assert_eq!(
            spans(100.0, [Track::content(10.0, 20.0).at_most(50.0), Track::rest()]),
            [(0.0, 20.0), (30.0, 70.0)]
        );
    }

    #[test]
    fn the_last_optional_track_goes_first_and_takes_its_gap_along() {
        let tracks = [
            Track::fixed(20.0).optional(),
            Track::rest().at_least(50.0),
            Track::fixed(20.0).optional(),
        ];
        assert_eq!(spans(110.0, tracks), [(0.0, 20.0), (30.0, 50.0), (90.0, 20.0)]);
        assert_eq!(spans(100.0, tracks), [(0.0, 20.0), (30.0, 70.0), (100.0, 0.0)]);
        assert_eq!(spans(60.0, tracks), [(0.0, 0.0), (0.0, 60.0), (60.0, 0.0)]);
        assert_eq!(
            spans(60.0, [Track::rest().only_if(false).optional(), Track::rest()]),
            [(0.0, 0.0), (0.0, 60.0)]
        );
    }

    #[test]
    fn tracks_never_leave_their_area() {
        assert_eq!(
            spans(55.0, [Track::fixed(40.0), Track::fixed(60.0)]),
            [(0.0, 20.0), (25.0, 30.0)]
        );
        assert_eq!(spans(0.0, [Track::fixed(40.0), Track::rest()]), [(0.0, 0.0); 2]);
    }

    #[test]
    fn a_packed_grid_has_the_largest_cells() {
        let grid = Area { x: 0.0, y: 0.0, w: 320.0, h: 210.0 }.packed(6, 1.0, 10.0);
        assert_eq!((grid.columns, grid.rows), (3, 2));
        assert_eq!(grid.cell(4), Area { x: 110.0, y: 110.0, w: 100.0, h: 100.0 });
    }
}
