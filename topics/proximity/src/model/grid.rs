//! The part of the world that holds the places, divided into equal cells.

use super::cell::{self, Cell};
use super::earth::{Position, Rect, WORLD};

const ROWS: i64 = 4;
/// Cells get narrower towards the poles, so a map there has more columns.
const FEWEST_COLUMNS: f64 = 8.0;
const MOST_COLUMNS: f64 = 32.0;
/// The bits of a map's cells range from those of the whole world to those of a few houses.
const COARSEST: u32 = 5;
const FINEST: u32 = 41;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Grid {
    pub area: Rect,
    /// The bits of each cell.
    pub bits: u32,
}

impl Grid {
    /// The smallest map of four rows of cells that holds all positions. It may cross the date line.
    pub fn around(positions: &[Position]) -> Grid {
        let west = west_end(positions);
        let taken = Rect::around(positions.iter().map(|position| east_of(west, *position)));
        let world =
            Grid { area: Rect { west: 0, south: 0, east: WORLD, north: WORLD }, bits: COARSEST };
        let mut finest_first = (COARSEST + 2..=FINEST).rev().step_by(2);
        finest_first.find_map(|bits| Grid::centred_on(taken, bits)).unwrap_or(world)
    }

    /// The map with cells of this size that has `taken` in its middle, unless that does not fit.
    fn centred_on(taken: Rect, bits: u32) -> Option<Grid> {
        let (width, height) = cell::size(bits);
        let columns = FEWEST_COLUMNS / libm::cos(taken.middle().latitude()) + 0.5;
        let columns = (columns.clamp(FEWEST_COLUMNS, MOST_COLUMNS) as i64).min(WORLD / width);

        let first_column = taken.west / width;
        let first_row = taken.south / height;
        let needed_columns = (taken.east - 1) / width - first_column + 1;
        let needed_rows = (taken.north - 1) / height - first_row + 1;
        if needed_columns > columns || needed_rows > ROWS {
            return None;
        }

        let west = ((first_column - (columns - needed_columns) / 2) * width).rem_euclid(WORLD);
        let south =
            ((first_row - (ROWS - needed_rows) / 2) * height).clamp(0, WORLD - ROWS * height);
        let area = Rect { west, south, east: west + columns * width, north: south + ROWS * height };
        Some(Grid { area, bits })
    }

    /// The same place on Earth, with the `x` that it has on this map.
    pub fn place(self, position: Position) -> Position {
        east_of(self.area.west, position)
    }

    /// The same map with each cell split into four, this many times.
    pub fn finer(self, splits: u32) -> Grid {
        Grid { bits: self.bits + 2 * splits, ..self }
    }

    pub fn cell(self, position: Position) -> Cell {
        Cell::of(position, self.bits)
    }

    /// The areas of all cells, row by row.
    pub fn cells(self) -> impl Iterator<Item = Rect> {
        let (width, height) = cell::size(self.bits);
        let columns = move || (self.area.west..self.area.east).step_by(width as usize);
        let row = move |south| {
            columns().map(move |west| Rect {
                west,
                south,
                east: west + width,
                north: south + height,
            })
        };
        (self.area.south..self.area.north).step_by(height as usize).flat_map(row)
    }

    /// The distance from the map's south edge to its north edge.
    pub fn height_metres(self) -> f64 {
        self.area.at(0.0, 0.0).metres_to(self.area.at(0.0, 1.0))
    }
}

fn east_of(west: i64, position: Position) -> Position {
    Position { x: west + (position.x - west).rem_euclid(WORLD), ..position }
}

/// The longitude at which the widest stretch without positions ends.
fn west_end(positions: &[Position]) -> i64 {
    let sorted = super::index::sorted(0..positions.len() as u32, |id| {
        positions[id as usize].x.rem_euclid(WORLD) as u64
    });
    let before = sorted.last().into_iter().chain(&sorted);
    let gaps = before
        .zip(&sorted)
        .map(|((west, _), (east, _))| ((*east as i64 - *west as i64).rem_euclid(WORLD), *east));
    gaps.max().map_or(0, |(_, east)| east as i64)
}
