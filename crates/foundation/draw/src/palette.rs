//! Colour quantisation for animated GIFs. Theme colours are kept exactly, so only anti-aliased edge
//! pixels are approximated.

use std::cmp::Reverse;

/// The maximum palette size: GIF allows 256 entries, and one is reserved for transparent
/// (unchanged) pixels.
pub const MOST: usize = 255;

/// The size of the hash table that counts colours; a power of two.
const SLOTS: usize = 1 << 16;
/// To keep probing fast, new colours are ignored once this many slots are in use.
const MAX_USED_SLOTS: usize = SLOTS / 4 * 3;
/// Marks an empty slot. No packed colour has this value, because colours have only 24 bits.
const NO_COLOUR: u32 = u32::MAX;

/// A packed colour, and how many pixels have it.
#[derive(Clone, Copy)]
struct Tally {
    colour: u32,
    pixels: u32,
}

impl Tally {
    const EMPTY: Tally = Tally { colour: NO_COLOUR, pixels: 0 };
}

/// A histogram of the colours in an animation, as a hash table with linear probing.
pub struct Counts {
    slots: Vec<Tally>,
    used_slots: usize,
}

impl Default for Counts {
    fn default() -> Counts {
        Counts { slots: vec![Tally::EMPTY; SLOTS], used_slots: 0 }
    }
}

/// Packs the colour of an RGBA canvas pixel into a `u32`.
pub fn packed(pixel: &[u8]) -> u32 {
    match *pixel {
        [r, g, b, ..] => u32::from_be_bytes([0, r, g, b]),
        _ => 0,
    }
}

fn unpacked(colour: u32) -> [u8; 3] {
    let [_, r, g, b] = colour.to_be_bytes();
    [r, g, b]
}

/// Hashes a colour to an index, by Fibonacci hashing. `table_size` is a power of two.
fn slot_of(colour: u32, table_size: usize) -> usize {
    (colour.wrapping_mul(0x9e37_79b1) >> 8) as usize & (table_size - 1)
}

fn total_pixels(tallies: &[Tally]) -> u64 {
    tallies.iter().map(|tally| u64::from(tally.pixels)).sum()
}

impl Counts {
    /// Counts the pixels of a picture.
    pub fn add(&mut self, rgba: &[u8]) {
        // Most pixels have the same colour as the pixel before them, so each run of equal pixels is
        // counted at once.
        let mut run = Tally::EMPTY;
        for pixel in rgba.as_chunks::<4>().0 {
            let colour = packed(pixel);
            if colour != run.colour {
                self.add_run(run);
                run = Tally { colour, pixels: 0 };
            }
            run.pixels += 1;
        }
        self.add_run(run);
    }

    fn add_run(&mut self, run: Tally) {
        if run.pixels == 0 {
            return;
        }
        let mut index = slot_of(run.colour, SLOTS);
        while let Some(slot) = self.slots.get_mut(index) {
            if slot.colour == run.colour {
                slot.pixels = slot.pixels.saturating_add(run.pixels);
                return;
            }
            if slot.colour == NO_COLOUR {
                if self.used_slots < MAX_USED_SLOTS {
                    *slot = run;
                    self.used_slots += 1;
                }
                return;
            }
            index = (index + 1) % SLOTS;
        }
    }

    /// Every colour with its count, sorted by colour.
    fn tallies(&self) -> Vec<Tally> {
        let mut used: Vec<Tally> =
            self.slots.iter().copied().filter(|slot| slot.colour != NO_COLOUR).collect();
        used.sort_by_key(|tally| tally.colour);
        used
    }
}

/// A palette of up to `MOST` colours, with nearest-colour lookup.
pub struct Palette {
    pub colours: Vec<[u8; 3]>,
    /// Packed colours that were looked up, each with the index of its nearest colour in the
    /// palette. A colour replaces any other with the same hash.
    cache: Vec<(u32, u8)>,
}

const CACHE_SLOTS: usize = 1 << 13;

impl Palette {
    /// Chooses a palette for the counted colours. If there are too many to keep them all, those in
    /// `kept` stay exact and the others are approximated.
    pub fn of(counts: &Counts, kept: &[[u8; 3]]) -> Palette {
        let mut tallies = counts.tallies();
        let mut colours: Vec<[u8; 3]> = Vec::new();
        if tallies.len() <= MOST {
            colours.extend(tallies.iter().map(|tally| unpacked(tally.colour)));
        } else {
            tallies.retain(|tally| !kept.contains(&unpacked(tally.colour)));
            let approximated = median_cut(tallies, MOST.saturating_sub(kept.len()));
            for colour in kept.iter().chain(&approximated) {
                if !colours.contains(colour) && colours.len() < MOST {
                    colours.push(*colour);
                }
            }
        }
        if colours.is_empty() {
            colours.push([0, 0, 0]);
        }
        Palette { colours, cache: vec![(NO_COLOUR, 0); CACHE_SLOTS] }
    }

    /// The index of the palette entry nearest to `colour`. Ties go to the lowest index.
    pub fn nearest(&mut self, colour: u32) -> u8 {
        let slot = slot_of(colour, CACHE_SLOTS);
        if let Some((cached_colour, index)) = self.cache.get(slot)
            && *cached_colour == colour
        {
            return *index;
        }

        let wanted = unpacked(colour);
        let nearest =
            (0..self.colours.len()).min_by_key(|index| difference(wanted, self.colours[*index]));
        let index = nearest.unwrap_or(0) as u8;
        if let Some(entry) = self.cache.get_mut(slot) {
            *entry = (colour, index);
        }
        index
    }
}

/// How different two colours look. The eye is most sensitive to green and least to blue.
fn difference(a: [u8; 3], b: [u8; 3]) -> i32 {
    let squared = |channel: usize| (i32::from(a[channel]) - i32::from(b[channel])).pow(2);
    squared(RED) * 3 + squared(GREEN) * 4 + squared(BLUE) * 2
}

// The indices of the channels in a colour.
const RED: usize = 0;
const GREEN: usize = 1;
const BLUE: usize = 2;

/// Median-cut quantisation: repeatedly splits the highest-priority group of colours into two, up to
/// `max_groups`. Returns each group's mean colour.
fn median_cut(tallies: Vec<Tally>, max_groups: usize) -> Vec<[u8; 3]> {
    let mut groups = vec![Group::new(tallies)];
    while groups.len() < max_groups {
        // Of equal priorities, the first is taken. A group of one colour cannot be split.
        let splittable = (0..groups.len()).filter(|index| groups[*index].priority > 0);
        let Some(index) = splittable.min_by_key(|index| Reverse(groups[*index].priority)) else {
            break;
        };
        let halves = groups.swap_remove(index).split_at_median();
        groups.extend(halves);
    }
    groups.iter().filter(|group| !group.tallies.is_empty()).map(Group::mean).collect()
}

/// Colours that will share one entry of the palette.
struct Group {
    tallies: Vec<Tally>,
    /// The RGB channel with the widest range of values in this group.
    widest_channel: usize,
    priority: u64,
}

impl Group {
    fn new(tallies: Vec<Tally>) -> Group {
        let mut lowest = [255u8; 3];
        let mut highest = [0u8; 3];
        for tally in &tallies {
            for (channel, value) in unpacked(tally.colour).into_iter().enumerate() {
                lowest[channel] = lowest[channel].min(value);
                highest[channel] = highest[channel].max(value);
            }
        }
        let range_of = |channel: usize| u64::from(highest[channel].saturating_sub(lowest[channel]));
        let widest_channel = [GREEN, RED, BLUE]
            .into_iter()
            .max_by_key(|channel| range_of(*channel))
            .unwrap_or(GREEN);

        // Groups with a wide colour range and many pixels are split first. The range is squared so
        // that rare outlier colours are not lost.
        let range = range_of(widest_channel);
        Group { priority: range * range * total_pixels(&tallies), widest_channel, tallies }
    }

    /// Splits along the widest channel, so that each half has about half of the pixels, and at
    /// least one colour.
    fn split_at_median(self) -> [Group; 2] {
        let mut sorted = self.tallies;
        sorted.sort_by_key(|tally| unpacked(tally.colour)[self.widest_channel]);
        let total = total_pixels(&sorted);

        let mut lower_len = 0;
        let mut lower_pixels = 0;
        for tally in &sorted {
            lower_len += 1;
            lower_pixels += u64::from(tally.pixels);
            let is_one_left = lower_len + 1 == sorted.len();
            if lower_pixels * 2 >= total || is_one_left {
                break;
            }
        }
        let (lower, upper) = sorted.split_at(lower_len);
        [Group::new(lower.to_vec()), Group::new(upper.to_vec())]
    }

    /// The mean colour of the group's pixels, rounded.
    fn mean(&self) -> [u8; 3] {
        let total = total_pixels(&self.tallies).max(1);
        [RED, GREEN, BLUE].map(|channel| {
            let mut sum = 0;
            for tally in &self.tallies {
                sum += u64::from(unpacked(tally.colour)[channel]) * u64::from(tally.pixels);
            }
            ((sum + total / 2) / total) as u8
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn counts_of(colours: impl Iterator<Item = [u8; 3]>) -> Counts {
        let mut counts = Counts::default();
        let rgba: Vec<u8> = colours.flat_map(|[r, g, b]| [r, g, b, 255]).collect();
        counts.add(&rgba);
        counts
    }

    fn nearest_colour(palette: &mut Palette, colour: [u8; 3]) -> [u8; 3] {
        let index = palette.nearest(packed(&colour));
        palette.colours[usize::from(index)]
    }

    #[test]
    fn colours_that_fit_into_the_palette_stay_exact() {
        let colours: Vec<[u8; 3]> = (0..=254u8).map(|red| [red, 255 - red, red / 2]).collect();

        let mut palette = Palette::of(&counts_of(colours.iter().copied()), &[[1, 2, 3]]);

        assert_eq!(palette.colours.len(), 255);
        for colour in colours {
            assert_eq!(nearest_colour(&mut palette, colour), colour);
        }
    }

    #[test]
    fn a_palette_is_never_empty() {
        assert_eq!(Palette::of(&Counts::default(), &[]).colours.len(), 1);
    }

    #[test]
    fn of_too_many_colours_the_kept_ones_stay_exact_and_the_rest_are_close() {
        let blue = [0, 114, 178];
        let white = [255, 255, 255];
        // Many pixels of one colour, and one pixel each of more colours than a palette can hold.
        let mixtures = (0..=255u8).flat_map(|i| [[i, i, i], [i, 114, 178], [255, i, 255 - i]]);
        let counts = counts_of(std::iter::repeat_n(blue, 5_000).chain(mixtures.clone()));

        let mut palette = Palette::of(&counts, &[blue, white]);

        let size = palette.colours.len();
        assert!(size <= MOST && size > 200, "{size}");
        assert_eq!(packed(&blue), 0x0072b2);
        assert_eq!(nearest_colour(&mut palette, blue), blue);
        for colour in mixtures {
            let found = nearest_colour(&mut palette, colour);
            let is_close = (0..3).all(|channel| colour[channel].abs_diff(found[channel]) <= 6);
            assert!(is_close, "{colour:?} became {found:?}");
        }
    }

    proptest! {
        /// `nearest` stays correct on both cache hits and cache collisions.
        #[test]
        fn no_colour_of_the_palette_is_nearer_than_the_one_found(
            colours in proptest::collection::vec(any::<[u8; 3]>(), 1..40),
            other in any::<[u8; 3]>(),
        ) {
            let mut palette = Palette::of(&counts_of(colours.iter().copied()), &[]);
            let distance = |a: [u8; 3], b: [u8; 3]| {
                let squared = |channel: usize| i32::from(a[channel].abs_diff(b[channel])).pow(2);
                squared(0) * 3 + squared(1) * 4 + squared(2) * 2
            };

            // `other` is looked up twice, so that the second answer comes from the cache.
            for wanted in colours.iter().copied().chain([other, other]) {
                let found = nearest_colour(&mut palette, wanted);
                let least = palette.colours.iter().map(|colour| distance(*colour, wanted)).min();
                prop_assert_eq!(Some(distance(found, wanted)), least);
            }
        }
    }
}
