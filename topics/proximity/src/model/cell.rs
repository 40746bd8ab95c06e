//! The cells of geohash, and three ways to number them.

use super::earth::{BITS, Position, Rect, WORLD};

const ALPHABET: &[u8; 32] = b"0123456789bcdefghjkmnpqrstuvwxyz";
pub const BITS_PER_CHARACTER: u32 = 5;

/// What is left of the world after halving it `bits` times: first by longitude, then by latitude,
/// and so on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Cell {
    bits: u32,
    column: i64,
    row: i64,
}

/// The width and the height of a cell, in the units of a `Position`.
pub fn size(bits: u32) -> (i64, i64) {
    let bits = bits.min(2 * BITS);
    (WORLD >> bits.div_ceil(2), WORLD >> (bits / 2))
}

impl Cell {
    pub fn of(position: Position, bits: u32) -> Cell {
        let (width, height) = size(bits);
        Cell {
            bits: bits.min(2 * BITS),
            column: position.x.rem_euclid(WORLD) / width,
            row: position.y / height,
        }
    }

    pub fn area(self) -> Rect {
        let (width, height) = size(self.bits);
        let west = self.column * width;
        let south = self.row * height;
        Rect { west, south, east: west + width, north: south + height }
    }

    /// The cells around this one, also across the date line. A cell at a pole has five.
    pub fn neighbours(self) -> impl Iterator<Item = Cell> {
        let (width, height) = size(self.bits);
        let offsets = [(-1, -1), (0, -1), (1, -1), (-1, 0), (1, 0), (-1, 1), (0, 1), (1, 1)];
        let beside = move |(east, north): (i64, i64)| Cell {
            column: (self.column + east).rem_euclid(WORLD / width),
            row: self.row + north,
            ..self
        };
        offsets.into_iter().map(beside).filter(move |cell| (0..WORLD / height).contains(&cell.row))
    }

    /// The cell's number, counted row by row.
    pub fn row_key(self) -> u64 {
        ((self.row << self.bits.div_ceil(2)) | self.column) as u64
    }

    /// The cell's number in Z-order: the bits of its column and its row in turn.
    pub fn z_key(self) -> u64 {
        let Rect { west, south, .. } = self.area();
        (0..self.bits).fold(0, |key, bit| {
            let coordinate = if bit % 2 == 0 { west } else { south };
            let next = (coordinate >> (BITS - 1 - bit / 2)) & 1;
            (key << 1) | next as u64
        })
    }

    /// The cell's number along a Hilbert curve through the smallest square that holds all cells.
    pub fn hilbert_key(self) -> u64 {
        let mut column = self.column;
        let mut row = self.row;
        let mut key = 0;
        for level in (0..self.bits.div_ceil(2)).rev() {
            let quadrant = ((column >> level) & 1, (row >> level) & 1);
            // The curve enters the first and the last quadrant mirrored, so that its pieces join.
            let (rank, turned) = match quadrant {
                (0, 0) => (0, (row, column)),
                (0, _) => (1, (column, row)),
                (_, 1) => (2, (column, row)),
                _ => (3, (!row, !column)),
            };
            (column, row) = turned;
            key = (key << 2) | rank;
        }
        key
    }

    /// The geohash, if the cell's bits make whole characters.
    pub fn geohash(self) -> Option<String> {
        let key = self.z_key();
        let character = |place: u32| {
            char::from(ALPHABET[((key >> (place * BITS_PER_CHARACTER)) & 31) as usize])
        };
        let places = (0..self.bits / BITS_PER_CHARACTER).rev();
        self.bits.is_multiple_of(BITS_PER_CHARACTER).then(|| places.map(character).collect())
    }
}
