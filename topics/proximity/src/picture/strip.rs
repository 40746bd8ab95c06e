//! The strip under the map, which shows the places in the order in which they are stored: a pile of
//! dots for each cell, leaf or shard. A bar under the piles is coloured where the search has read.
//! A line above them (the "jump") shows how far the nearest place is stored from the reader's cell.

use super::Picture;
use super::map::cell_name;
use super::marks::{Mark, draw_marks, draw_ring, draw_star};
use crate::model::Method;
use crate::settings::Sharding;
use crate::subjects::{INDEX, SHARD_NAMES, shard};
use crate::town::SHARDS;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{
    BADGE_RADIUS, CELL_CORNER, DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM, PILL_HEIGHT,
};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, Track, WIRE, hue};
use std::ops::Range;

/// Places without cells are stacked in this many piles.
const PILES: u32 = 32;
/// The share of its column that a pile fills.
const PILE_WIDTH: f32 = 0.9;
/// With more cells than this, a close-up shows only which stretches of the index are read.
const MOST_BARS: usize = 64;
const MOST_PER_ROW: usize = 200;
const MAX_PITCH: Em = Em(1.1);
/// The radius of a dot, as a share of the distance to the next.
const DOT_TO_PITCH: f32 = 0.42;
const MIN_DOT_RADIUS_PX: f32 = 0.9;
const MAX_THIN_PILE_DOT_RADIUS_PX: f32 = 2.0;
/// The bar has names if each pile has this width: for a letter of a geohash, or for a rank of two
/// digits.
const LETTER_WIDTH: Em = Em(0.8);
const RANK_WIDTH: Em = Em(1.3);
const PLAIN_BAR_HEIGHT: Em = Em(0.6);
/// The height of the piles, as a multiple of the row for the jump over them, where room is short.
const PILES_TO_JUMP: f32 = 3.0;

/// How the dots of a pile are stacked.
#[derive(Clone, Copy)]
struct Packing {
    /// The distances between the dots of a row, and between rows.
    pitch: f32,
    rise: f32,
    per_row: usize,
}

/// The widest spacing at which this many dots fit into an area.
fn packing(area: Area, count: usize, largest: f32) -> Packing {
    let pitch = |per_row: usize| {
        (area.w / per_row as f32).min(area.h / count.div_ceil(per_row).max(1) as f32).min(largest)
    };
    let per_row = (2..=MOST_PER_ROW)
        .fold(1, |best, other| if pitch(other) > pitch(best) { other } else { best });
    let rise = (area.h / count.div_ceil(per_row).max(1) as f32).min(largest);
    Packing { pitch: pitch(per_row), rise, per_row }
}

impl Packing {
    fn radius(self) -> f32 {
        // Thin piles are mostly empty, so their dots may be wider than they are.
        let least = if self.per_row == 1 {
            (DOT_TO_PITCH * self.rise).min(MAX_THIN_PILE_DOT_RADIUS_PX)
        } else {
            0.0
        };
        (DOT_TO_PITCH * self.pitch).max(least).max(MIN_DOT_RADIUS_PX)
    }
}

impl Picture<'_> {
    fn pile(
        &self,
        area: Area,
        Packing { pitch, rise, per_row }: Packing,
        ids: &[u32],
    ) -> Vec<(Point, Mark)> {
        let first = area.bottom_middle().left(pitch * (per_row - 1) as f32 / 2.0).up(rise / 2.0);
        let at = |rank: usize| {
            first.right(pitch * (rank % per_row) as f32).up(rise * (rank / per_row) as f32)
        };
        ids.iter().enumerate().map(|(rank, id)| (at(rank), self.marks[*id as usize])).collect()
    }

    pub(super) fn draw_strip(&mut self) {
        if self.town.settings.sharding != Sharding::None {
            return self.draw_shards();
        }
        let em = self.sketch.em;
        let strip = self.layout.strip;
        let index = &self.town.index;
        self.sketch.hit_area(strip, INDEX, "The stored places");
        let mut piles: Vec<Range<u32>> = index.leaves().map(|leaf| leaf.slots.clone()).collect();
        if piles.is_empty() {
            let count = PILES.min(index.order.len() as u32).max(1);
            let edge = |pile: u32| index.order.len() as u32 * pile / count;
            piles = (0..count).map(|pile| edge(pile)..edge(pile + 1)).collect();
        }

        let name_width = if index.method == Method::Geohash { LETTER_WIDTH } else { RANK_WIDTH };
        let has_names = self.names_cells()
            && index.method.has_cells()
            && strip.w / piles.len() as f32 > name_width * em;
        let jump = Track::rest()
            .at_most(LINE_HEIGHT * em)
            .only_if(index.method.has_cells() && self.layout.is_whole());
        let bar = Track::fixed(if has_names { LINE_HEIGHT } else { PLAIN_BAR_HEIGHT } * em);
        let [jump, room, bar] =
            strip.rows(self.sketch.space.tiny, [jump, Track::share(PILES_TO_JUMP), bar]);

        if !self.layout.is_whole() && (piles.len() > MOST_BARS || !index.method.has_cells()) {
            return self.draw_keys(strip.flattened_to(PILL_HEIGHT * em), false);
        }
        let column = |pile: usize| room.column(pile, piles.len());
        let fullest = piles.iter().map(|slots| slots.len()).max().unwrap_or(0);
        let packing =
            packing(column(0).narrowed_to(PILE_WIDTH * column(0).w), fullest, MAX_PITCH * em);
        let dots = piles
            .iter()
            .enumerate()
            .flat_map(|(pile, slots)| self.pile(column(pile), packing, index.ids(slots)));
        let dots: Vec<_> = dots.collect();
        for ((slot, mark), id) in dots.iter().zip(&index.order) {
            if self.is_short_scan() && matches!(mark, Mark::Found(_)) {
                let place = self.layout.point(index.position(*id));
                let thread = Path::at(place)
                    .line_to(Point { y: self.layout.map.bottom(), ..place })
                    .sweep_upright_to(*slot);
                self.sketch.path(&thread, Style::line(Token::Blue, MEDIUM));
            }
        }

        if self.layout.is_whole() {
            draw_marks(&mut self.sketch, &dots, packing.radius());
        } else {
            let colours =
                index.nodes.iter().zip(self.node_colours()).filter(|(node, _)| node.below == 0);
            for (pile, (leaf, colour)) in colours.enumerate() {
                let bar = column(pile)
                    .bottom_part(room.h * leaf.slots.len() as f32 / fullest.max(1) as f32);
                self.sketch.rect(
                    bar.narrowed_to(PILE_WIDTH * bar.w),
                    HAIRLINE,
                    Style::filled(colour.unwrap_or(Token::Line)),
                );
            }
        }
        self.draw_keys(bar, has_names);
        self.draw_jump(jump, bar);
    }

    /// The bar under the piles, coloured where the search has read.
    fn draw_keys(&mut self, keys: Area, has_names: bool) {
        let town = self.town;
        let index = &town.index;
        let corner = CELL_CORNER * self.sketch.em;
        self.sketch.rect(keys, corner, Style::filled(Token::Wash));
        for (number, read) in town.opened().iter().enumerate() {
            if index.nodes.is_empty() {
                let x = |slot: u32| keys.w * slot as f32 / index.order.len().max(1) as f32;
                let range =
                    Area { x: keys.x + x(read.slots.start), w: x(read.slots.len() as u32), ..keys };
                self.sketch.rect(range, corner, Style::filled(hue(number)));
                if !self.layout.is_whole() {
                    self.sketch.label(
                        Text::name("read").ink(hue(number).text_on()).optional(),
                        Place::inside(range),
                    );
                }
            }
        }

        let count = index.leaves().count();
        let leaves =
            index.nodes.iter().zip(self.node_colours()).filter(|(node, _)| node.below == 0);
        for (rank, (leaf, colour)) in leaves.enumerate() {
            let area = keys.column(rank, count);
            if let Some(colour) = colour {
                self.sketch.rect(area, HAIRLINE, Style::filled(colour));
            }
            let is_named = has_names && (self.names_all_cells || colour.is_some());
            if is_named && let Some(name) = cell_name(town, rank, leaf) {
                let ink = colour.map_or(Token::Soft, Token::text_on);
                self.sketch.label(
                    Text::soft(&name).ink(ink).optional_if(colour.is_none()),
                    Place::inside(area),
                );
            }
        }
    }

    /// Marks the reader's cell and the nearest place's cell above their piles, and joins them.
    fn draw_jump(&mut self, row: Area, keys: Area) {
        let index = &self.town.index;
        let sketch = &mut self.sketch;
        let Some(search) = self.town.answer() else { return };
        if row.is_empty() {
            return;
        }
        let over =
            |position| Some(row.column(index.rank(position)? as usize, index.nodes.len()).middle());
        let nearest = search
            .nearest
            .filter(|id| search.truly_nearest == Some(*id))
            .and_then(|id| over(index.position(id)));
        let Some((you, nearest)) =
            over(search.circle.centre).zip(nearest).filter(|(you, nearest)| you != nearest)
        else {
            return;
        };
        for end in [you, nearest] {
            sketch.line(end, Point { y: keys.y, ..end }, Style::line(WIRE, HAIRLINE).dashed());
        }

        sketch.line(you, nearest, Style::line(Token::Ink, HAIRLINE));
        let star = BADGE_RADIUS * sketch.em;
        draw_ring(sketch, you, DOT_RADIUS * sketch.em);
        draw_star(sketch, nearest, star);

        let jump = Area::between(you, nearest);
        let ends = jump.grown(star);
        let words = format!("{} apart", count(search.cells_apart(index).unwrap_or(0), "cell"));
        let on_line = Place::at(jump.middle()).within(jump.padded(sketch.em, 0.0).w);
        let after = Place::right_of(ends).within(row.right() - ends.right() - star);
        sketch.label(Text::soft(&words).on_patch(), on_line.or(after).or(Place::left_of(ends)));
    }

    fn draw_shards(&mut self) {
        let town = self.town;
        let fullest = town.shard_sizes().into_iter().max().unwrap_or(0);
        let columns = self.layout.strip.grid(SHARDS, 1, self.sketch.space.medium);
        for (number, (name, area)) in SHARD_NAMES.into_iter().zip(columns.cells()).enumerate() {
            let sketch = &mut self.sketch;
            let [room, pill] = area
                .rows(sketch.space.tiny, [Track::rest(), Track::fixed(PILL_HEIGHT * sketch.em)]);
            let look = if town.asks(number) { Look::Solid(hue(number)) } else { Look::Plain };
            let state = if town.asks(number) { ": asked" } else { "" };
            sketch.hit_area(area, shard(number), &format!("Shard {name}"));
            sketch.pill(
                pill,
                look,
                Text::new(&format!("Shard {name}{state}")).or(&format!("{name}{state}")).or(name),
            );

            let ids: Vec<u32> = town
                .index
                .order
                .iter()
                .copied()
                .filter(|id| town.shard_of(*id) == number)
                .collect();
            let packing = packing(room, fullest, MAX_PITCH * sketch.em);
            let dots = self.pile(room, packing, &ids);
            draw_marks(&mut self.sketch, &dots, packing.radius());
        }
    }
}
