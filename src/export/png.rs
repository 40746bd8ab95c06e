//! PNG files with a palette. A browser writes only full colour, which is several times larger.

use draw::palette::{Counts, Palette, packed};
use draw::scene::Token;
use draw::theme::Theme;

const SIGNATURE: &[u8] = b"\x89PNG\r\n\x1a\n";
/// Eight bits for each pixel, indexed colour, Deflate, the standard filters, and no interlacing.
const PIXEL_FORMAT: [u8; 5] = [8, 3, 0, 0, 0];
const NO_FILTER: u8 = 0;
const COMPRESSION: u8 = 7;
const RGBA_BYTES: usize = 4;

/// Encodes the opaque pixels of a canvas. The theme's colours stay exact.
pub fn write(rgba: &[u8], width: u32, height: u32, theme: Theme) -> Vec<u8> {
    let mut counts = Counts::default();
    counts.add(rgba);
    let mut palette = Palette::of(&counts, &Token::ALL.map(|token| theme.rgb(token)));
    let mut rows = Vec::new();
    for row in rgba.chunks_exact(width.max(1) as usize * RGBA_BYTES) {
        rows.push(NO_FILTER);
        let (pixels, _) = row.as_chunks::<RGBA_BYTES>();
        rows.extend(pixels.iter().map(|pixel| palette.nearest(packed(pixel))));
    }
    let header = [&width.to_be_bytes()[..], &height.to_be_bytes(), &PIXEL_FORMAT].concat();
    let data = miniz_oxide::deflate::compress_to_vec_zlib(&rows, COMPRESSION);
    let colours = palette.colours.as_flattened();
    [
        SIGNATURE,
        &chunk(b"IHDR", &header),
        &chunk(b"PLTE", colours),
        &chunk(b"IDAT", &data),
        &chunk(b"IEND", &[]),
    ]
    .concat()
}

/// A PNG chunk: the data's length, the kind, the data, and a checksum of the last two.
fn chunk(kind: &[u8], data: &[u8]) -> Vec<u8> {
    let body = [kind, data].concat();
    [&(data.len() as u32).to_be_bytes()[..], &body, &rawzip::crc32(&body).to_be_bytes()].concat()
}
