//! The file that is stored: a small picture with one byte for each pixel, column by column.

pub const COLUMNS: u32 = 60;
pub const ROWS: u32 = 24;
/// Each column stands for one megabyte.
pub const MEGABYTES: u32 = COLUMNS;

pub const SKY: u8 = 20;
pub const SUN: u8 = 111;
pub const MOUNTAIN: u8 = 201;

/// Columns and rows.
const PEAKS: [(u32, u32); 4] = [(8, 12), (23, 8), (37, 4), (52, 15)];
const SUN_CENTRE: (u32, u32) = (53, 6);
const SUN_RADIUS_SQUARED: u32 = 10;
/// How many pixels the damage reaches from its middle.
const DAMAGE_REACH: u32 = 3;

pub fn bytes() -> Vec<u8> {
    (0..COLUMNS * ROWS).map(|index| pixel(index / ROWS, index % ROWS)).collect()
}

fn pixel(column: u32, row: u32) -> u8 {
    let is_mountain = PEAKS.iter().any(|(x, y)| row >= y + column.abs_diff(*x));
    let (sun_x, sun_y) = SUN_CENTRE;
    let is_sun = column.abs_diff(sun_x).pow(2) + row.abs_diff(sun_y).pow(2) <= SUN_RADIUS_SQUARED;
    if is_mountain {
        MOUNTAIN
    } else if is_sun {
        SUN
    } else {
        SKY
    }
}

/// The same columns with noise in a patch in their middle.
pub fn with_noise_patch(bytes: &[u8]) -> Vec<u8> {
    let columns = bytes.len() as u32 / ROWS;
    let is_hit = |index: u32| {
        (index / ROWS).abs_diff(columns / 2).max((index % ROWS).abs_diff(ROWS / 2)) <= DAMAGE_REACH
    };
    let noise = |index: u32| hashes::crc32(&index.to_le_bytes()) as u8;
    (0..).zip(bytes).map(|(index, byte)| if is_hit(index) { noise(index) } else { *byte }).collect()
}
