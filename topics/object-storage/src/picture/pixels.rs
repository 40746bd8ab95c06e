//! Draws bytes as pixels: the photo, its shards, and their damage.

use crate::model::photo::{COLUMNS, MOUNTAIN, ROWS, SKY, SUN};
use crate::store::Store;
use draw::scene::{Ink, Token};
use sketch::sizes::THIN;
use sketch::{Area, Look, Path, Sketch, Style};

pub const PHOTO_ASPECT: f32 = COLUMNS as f32 / ROWS as f32;
pub const DATA: Token = Token::Blue;
pub const PARITY: Token = Token::Orange;
pub const CORNER_PX: f32 = 2.0;
/// A cross's arm, as a share of the shorter side of what is gone.
const CROSS_SHARE: f32 = 0.28;
/// The opacity of light and dark pixels.
const INTACT_ALPHAS: [u8; 2] = [110, 215];
const DAMAGED_ALPHAS: [u8; 2] = [130, 255];

pub fn shard_aspect(store: &Store) -> f32 {
    PHOTO_ASPECT / store.object.code.data as f32
}

pub fn colour(store: &Store, shard: usize) -> Token {
    let data = store.object.code.data as usize;
    if data == 1 || shard < data { DATA } else { PARITY }
}

/// The columns of the photo from `first` on.
pub fn columns(store: &Store, first: u32, count: u32) -> &[u8] {
    store.photo.get((first * ROWS) as usize..((first + count) * ROWS) as usize).unwrap_or_default()
}

/// Bytes that differ from `original` are red.
pub fn draw_compared(
    sketch: &mut Sketch,
    area: Area,
    bytes: &[u8],
    original: &[u8],
    colour: Token,
) {
    // Indices into `inks`.
    const LIGHT: u8 = 0;
    const DARK: u8 = 1;
    const FIRST_RED: u8 = 2;
    let inks = [
        INTACT_ALPHAS.map(|alpha| (colour, alpha)),
        DAMAGED_ALPHAS.map(|alpha| (Token::Red, alpha)),
    ]
    .concat();
    let ink_of = |(byte, original): (&u8, &u8)| {
        if byte != original {
            return Some(FIRST_RED + byte % 2);
        }
        match *byte {
            SKY => None,
            SUN => Some(LIGHT),
            MOUNTAIN => Some(DARK),
            // The bytes of parity look like noise.
            mixed => [None, Some(LIGHT), Some(DARK)][usize::from(mixed % 3)],
        }
    };

    // To keep the scene small, each ink has one path, with a rectangle for each run of its pixels.
    let pixels: Vec<_> = bytes.iter().zip(original).map(ink_of).collect();
    let rows = ROWS as usize;
    let mut paths: [Option<Path>; 4] = Default::default();
    for (index, column) in pixels.chunks(rows).enumerate() {
        let strip = area.column(index, pixels.len() / rows);
        let mut row = 0;
        for run in column.chunk_by(|one, next| one == next) {
            let cell = strip.row(row, rows).union(strip.row(row + run.len() - 1, rows));
            row += run.len();
            if let Some(path) = run[0].map(|ink| &mut paths[usize::from(ink)]) {
                let begun = path
                    .take()
                    .unwrap_or_default()
                    .jump_to(cell.top_left())
                    .line_to(cell.top_right());
                *path =
                    Some(begun.line_to(cell.bottom_right()).line_to(cell.bottom_left()).close());
            }
        }
    }

    sketch.card(area, CORNER_PX, Look::Tinted(colour));
    for (path, (token, alpha)) in paths.iter().zip(inks) {
        if let Some(path) = path {
            sketch.path(path, Style::filled(Ink::with_alpha(token, alpha)));
        }
    }
}

pub fn draw(sketch: &mut Sketch, area: Area, bytes: &[u8]) {
    draw_compared(sketch, area, bytes, bytes, DATA);
}

/// A shard as it was written.
pub fn draw_shard(sketch: &mut Sketch, area: Area, store: &Store, shard: usize) {
    draw_compared(sketch, area, &store.written[shard], &store.written[shard], colour(store, shard));
}

pub fn draw_empty(sketch: &mut Sketch, area: Area) {
    sketch.rect(area, CORNER_PX, Style::line(sketch::WIRE, THIN).dashed());
}

pub fn draw_gone(sketch: &mut Sketch, area: Area) {
    draw_empty(sketch, area);
    sketch.cross(area.middle(), CROSS_SHARE * area.shorter_side());
}
