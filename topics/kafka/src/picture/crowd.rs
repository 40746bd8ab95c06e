//! Partitions that are too many for a log each: a tile in the reader's colour, with the lag as a
//! length.

use super::Picture;
use crate::names::colour_of;
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Place, Sketch, Style, Text, faded, tint};

const TILE_ASPECT: f32 = 5.0;
/// The least lag that fills a tile.
const SMALLEST_SCALE: u64 = 16;
/// With more partitions of one made-up topic, their numbers would hide the pattern of the bars.
const MOST_NUMBERED_TILES: usize = 48;

impl Picture<'_> {
    pub(super) fn draw_crowd(&self, sketch: &mut Sketch, area: Area) {
        let (heading, area) = area.split_top(LINE_HEIGHT * sketch.em + sketch.space.small);
        let most =
            self.rows.iter().map(|(_, partition)| partition.lag()).fold(SMALLEST_SCALE, u64::max);
        let scale = most.checked_next_power_of_two().unwrap_or(most);
        let bar = format!("a full bar is a lag of {}", number(scale));
        let keyless = self.keyless();
        let legend = if keyless.is_empty() {
            Text::soft(&bar).or("and their lag")
        } else {
            let unused = format!("{} get no key", number(keyless.len()));
            let why =
                format!("{unused} (dashed): only {}", count(self.world.settings().keys, "key"));
            Text::soft(&format!("{why}; {bar}"))
                .or(&format!("{why}; bars: lag"))
                .or(&format!("{unused}; bars: lag"))
                .or(&unused)
        };
        let mut keyless = keyless.iter().peekable();
        sketch.label(
            Text::name(&count(self.rows.len(), "partition")).then(legend.optional()).optional(),
            Place::left_in(heading),
        );
        let grid = area.packed(self.rows.len(), TILE_ASPECT, 0.0);
        let has_names = self.world.setup.is_pasted
            || self.world.cluster().topics.len() > 1
            || self.rows.len() <= MOST_NUMBERED_TILES;
        for (index, &(id, partition)) in self.rows.iter().enumerate() {
            let cell = grid.at(index / grid.rows, index % grid.rows);
            let tile = cell.inset(cell.shorter_side() / 10.0);
            self.partition_thing(sketch, tile.padded(tile.w / 8.0, tile.h / 2.0), id, partition);
            let is_keyless = keyless.next_if_eq(&&id).is_some();
            let (colour, ground) = match partition.holder().reader().map_or(Token::Soft, colour_of)
            {
                _ if self.is_unread(partition) && is_keyless => {
                    (Token::Red, Style::line(Token::Red, THIN).dashed())
                }
                colour if is_keyless => (colour, Style::line(colour, HAIRLINE).dashed()),
                _ if self.is_unread(partition) => (Token::Red, Style::line(Token::Red, THIN)),
                colour => (colour, Style::filled(tint(colour))),
            };
            sketch.rect(tile, HAIRLINE, ground);
            let lag = tile.left_part(tile.w * (partition.lag() as f32 / scale as f32));
            if has_names && tile.h >= sketch.em {
                sketch.rect(lag, HAIRLINE, Style::filled(tint(colour)));
                let name = self.or_shorter(Text::new(&self.partition_label(id)), partition);
                let lag = if is_keyless {
                    Text::soft("no key")
                } else {
                    Text::name(&format!("lag {}", number(partition.lag())))
                };
                sketch.label(
                    name.then(lag.optional()).small().optional(),
                    Place::left_in(tile.padded(sketch.space.small, 0.0)),
                );
            } else {
                sketch.rect(lag, HAIRLINE, Style::filled(faded(colour)));
            }
        }
    }
}
