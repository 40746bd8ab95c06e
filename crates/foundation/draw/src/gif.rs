//! A deterministic encoder for animated GIFs with one global palette. Each frame stores only the
//! rectangle that changed, with unchanged pixels left transparent.

use super::palette::{Palette, packed};
use gif::{DisposalMethod, Encoder, Frame, Repeat};
use std::borrow::Cow;

pub struct Gif {
    encoder: Encoder<Vec<u8>>,
    palette: Palette,
    width: u16,
    height: u16,
    /// The picture that was added last, as indices into the palette. Empty before the first one.
    previous: Vec<u8>,
    /// The latest frame, held back so that its delay can be extended if the next frame is
    /// identical.
    pending: Option<Frame<'static>>,
    frames: usize,
}

fn encoding_error(why: gif::EncodingError) -> String {
    format!("the film could not be written: {why}")
}

impl Gif {
    /// Starts an endlessly looping animation. Width and height are in pixels.
    pub fn new(width: u16, height: u16, palette: Palette) -> Result<Gif, String> {
        let colours = palette.colours.as_flattened();
        let mut encoder =
            Encoder::new(Vec::new(), width, height, colours).map_err(encoding_error)?;
        encoder.set_repeat(Repeat::Infinite).map_err(encoding_error)?;
        Ok(Gif { encoder, palette, width, height, previous: Vec::new(), pending: None, frames: 0 })
    }

    /// Adds an RGBA frame, ignoring alpha. `delay` is the frame's duration in hundredths of a
    /// second.
    pub fn add(&mut self, rgba: &[u8], delay: u16) -> Result<(), String> {
        let width = usize::from(self.width);
        let height = usize::from(self.height);
        if rgba.len() != width * height * 4 || width == 0 || height == 0 {
            return Err("a picture of the film has another size".into());
        }
        let picture = self.quantise(rgba);
        let is_first = self.previous.is_empty();
        let changed = if is_first {
            Some(Region { left: 0, top: 0, right: width, bottom: height })
        } else {
            changed_region(&self.previous, &picture, width)
        };
        let Some(region) = changed else {
            // Nothing changed, so extend the previous frame's delay.
            if let Some(pending) = &mut self.pending {
                pending.delay = pending.delay.saturating_add(delay);
            }
            return Ok(());
        };

        let frame = Frame {
            delay,
            dispose: DisposalMethod::Keep,
            transparent: if is_first { None } else { Some(self.transparent_index()) },
            needs_user_input: false,
            top: region.top as u16,
            left: region.left as u16,
            width: (region.right - region.left) as u16,
            height: (region.bottom - region.top) as u16,
            interlaced: false,
            palette: None,
            buffer: Cow::Owned(self.changed_pixels(&picture, region)),
        };
        self.previous = picture;
        self.flush()?;
        self.pending = Some(frame);
        Ok(())
    }

    /// The first index that the palette does not use.
    fn transparent_index(&self) -> u8 {
        self.palette.colours.len() as u8
    }

    /// Replaces each pixel by the index of its nearest colour in the palette.
    fn quantise(&mut self, rgba: &[u8]) -> Vec<u8> {
        // Most pixels have the same colour as the one before them, and need no lookup.
        let mut last_colour = None;
        let mut index = 0;
        let indices = rgba.as_chunks::<4>().0.iter().map(|pixel| {
            let colour = packed(pixel);
            if last_colour != Some(colour) {
                last_colour = Some(colour);
                index = self.palette.nearest(colour);
            }
            index
        });
        indices.collect()
    }

    /// The pixels of a region, in which those that equal the previous picture are transparent.
    fn changed_pixels(&self, picture: &[u8], region: Region) -> Vec<u8> {
        let Region { left, top, right, bottom } = region;
        let width = usize::from(self.width);
        let transparent = self.transparent_index();

        let mut pixels = Vec::with_capacity((right - left) * (bottom - top));
        for y in top..bottom {
            let row = y * width + left..y * width + right;
            let new_row = picture.get(row.clone()).unwrap_or_default();
            match self.previous.get(row) {
                Some(old_row) => {
                    let pairs = new_row.iter().zip(old_row);
                    pixels.extend(
                        pairs.map(|(new, old)| if new == old { transparent } else { *new }),
                    );
                }
                // This is the first picture.
                None => pixels.extend_from_slice(new_row),
            }
        }
        pixels
    }

    /// Writes the last frame, if it has not been written yet.
    pub fn flush(&mut self) -> Result<(), String> {
        let Some(frame) = self.pending.take() else { return Ok(()) };
        self.frames += 1;
        self.encoder.write_frame(&frame).map_err(encoding_error)
    }

    /// The number of bytes written so far.
    pub fn size(&self) -> usize {
        self.encoder.get_ref().len()
    }

    /// Ends the animation. Returns the GIF's bytes and its frame count.
    pub fn finish(mut self) -> Result<(Vec<u8>, usize), String> {
        self.flush()?;
        let frames = self.frames;
        let bytes = self
            .encoder
            .into_inner()
            .map_err(|why| format!("the film could not be written: {why}"))?;
        Ok((bytes, frames))
    }
}

/// A rectangle of pixels. `right` and `bottom` are excluded.
#[derive(Clone, Copy)]
struct Region {
    left: usize,
    top: usize,
    right: usize,
    bottom: usize,
}

/// The smallest rectangle that contains all differences between two pictures.
fn changed_region(old: &[u8], new: &[u8], width: usize) -> Option<Region> {
    let mut region: Option<Region> = None;
    let rows = old.chunks_exact(width).zip(new.chunks_exact(width));
    for (y, (old_row, new_row)) in rows.enumerate() {
        // Comparing whole rows is much faster than searching them.
        if old_row == new_row {
            continue;
        }
        let differs = |x: &usize| old_row[*x] != new_row[*x];
        let left = (0..width).find(differs)?;
        let right = (0..width).rfind(differs)? + 1;

        let region = region.get_or_insert(Region { left, top: y, right, bottom: y });
        region.left = region.left.min(left);
        region.right = region.right.max(right);
        region.bottom = y + 1;
    }
    region
}

#[cfg(test)]
mod tests {
    use super::super::palette::Counts;
    use super::*;
    use proptest::prelude::*;

    const WIDTH: usize = 16;
    const HEIGHT: usize = 12;

    fn encode(pictures: &[Vec<u8>], delays: &[u16]) -> Vec<u8> {
        let mut counts = Counts::default();
        for rgba in pictures {
            counts.add(rgba);
        }
        let mut gif = Gif::new(WIDTH as u16, HEIGHT as u16, Palette::of(&counts, &[])).unwrap();
        for (rgba, delay) in pictures.iter().zip(delays) {
            gif.add(rgba, *delay).unwrap();
        }
        let (file, _frames) = gif.finish().unwrap();
        file
    }

    /// Decodes a file into its pictures, each with its duration.
    fn decode(file: &[u8]) -> Vec<(Vec<u8>, u16)> {
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let mut decoder = options.read_info(file).expect("a gif");
        assert_eq!((usize::from(decoder.width()), usize::from(decoder.height())), (WIDTH, HEIGHT));

        // Each frame is painted over the ones before it, as in a viewer.
        let mut screen = vec![0; WIDTH * HEIGHT * 4];
        let mut pictures = Vec::new();
        while let Some(frame) = decoder.read_next_frame().expect("a frame") {
            for (index, pixel) in frame.buffer.as_chunks::<4>().0.iter().enumerate() {
                let x = usize::from(frame.left) + index % usize::from(frame.width);
                let y = usize::from(frame.top) + index / usize::from(frame.width);
                let is_transparent = pixel[3] == 0;
                if !is_transparent {
                    set_pixel(&mut screen, x, y, pixel);
                }
            }
            pictures.push((screen.clone(), frame.delay));
        }
        pictures
    }

    fn set_pixel(picture: &mut [u8], x: usize, y: usize, rgba: &[u8]) {
        let start = (y * WIDTH + x) * 4;
        picture[start..start + 4].copy_from_slice(rgba);
    }

    #[test]
    fn equal_pictures_become_one_longer_frame_and_only_changes_are_stored() {
        let white = vec![255; WIDTH * HEIGHT * 4];
        let mut dot = white.clone();
        set_pixel(&mut dot, 3, 5, &[200, 0, 0, 255]);
        let pictures = [white.clone(), white.clone(), dot.clone(), dot.clone(), white.clone()];

        let file = encode(&pictures, &[10, 10, 10, 50, 10]);

        assert_eq!(decode(&file), [(white.clone(), 20), (dot, 60), (white, 10)]);
        let mut decoder = gif::DecodeOptions::new().read_info(&file[..]).expect("a gif");
        let mut areas = Vec::new();
        while let Some(frame) = decoder.read_next_frame().expect("a frame") {
            areas.push((frame.left, frame.top, frame.width, frame.height));
        }
        assert_eq!(areas, [(0, 0, 16, 12), (3, 5, 1, 1), (3, 5, 1, 1)], "only what changed");
    }

    #[test]
    fn a_picture_of_another_size_is_refused() {
        let mut gif = Gif::new(2, 2, Palette::of(&Counts::default(), &[])).expect("a film");
        assert!(gif.add(&[0; 12], 1).is_err());
        assert!(gif.add(&[0; 16], 1).is_ok());
    }

    fn any_picture() -> impl Strategy<Value = Vec<u8>> {
        // Most pixels of these random pictures have one of three colours, so that two pictures have
        // many pixels in common.
        let pixel = prop_oneof![
            Just([255u8, 255, 255]),
            Just([0, 114, 178]),
            Just([29, 29, 32]),
            any::<[u8; 3]>()
        ];
        proptest::collection::vec(pixel, 12).prop_map(|colours| {
            // Spread the colours over the picture in an irregular pattern.
            let pixels = (0..WIDTH * HEIGHT).flat_map(|index| {
                let [r, g, b] = colours[(index / 7 + index % 5) % colours.len()];
                [r, g, b, 255]
            });
            pixels.collect()
        })
    }

    proptest! {
        /// Frames and durations survive an encode/decode round trip, and encoding is deterministic.
        #[test]
        fn decoding_gives_the_same_pictures_and_durations(
            pictures in proptest::collection::vec((any_picture(), 1u16..100), 1..8)
        ) {
            let (rgba, delays): (Vec<_>, Vec<_>) = pictures.into_iter().unzip();
            let file = encode(&rgba, &delays);
            // Equal pictures in a row are expected as one, with the sum of their delays.
            let mut expected: Vec<(Vec<u8>, u16)> = Vec::new();
            for (rgba, delay) in rgba.iter().zip(&delays) {
                match expected.last_mut() {
                    Some((last, total_delay)) if last == rgba => *total_delay += delay,
                    _ => expected.push((rgba.clone(), *delay)),
                }
            }
            prop_assert_eq!(decode(&file), expected);
            prop_assert_eq!(encode(&rgba, &delays), file);
        }
    }
}
