//! Draws a replica's entries as tiles, on its phone or on the slip of paper that shows the result
//! of a merge. A counter is drawn as hearts, a set as groceries, and a text or a register as cards.

use super::entries::{Entry, Status};
use super::{colour, signs, slips};
use crate::model::Author;
use crate::replica::Replica;
use crate::world::World;
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, CELL_CORNER, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track, tint};

/// Of a longer text, only the part around the latest change is drawn.
const MOST_TILES: usize = 240;
const MOST_HEARTS: i64 = 60;
const MIN_WIDTH_IN_ONE_ROW: Em = Em(0.95);
const MIN_LETTER_SIZE: Em = Em(0.9);
const MIN_LINE_HEIGHT: Em = Em(1.1);
const MAX_TEXT_SCALE: f32 = 3.0;
/// A line through a text that has to stay legible.
const STRIKE: Ink = Ink::with_alpha(Token::Red, 96);

#[derive(Clone, Copy, PartialEq)]
/// What the tiles are drawn on.
pub enum Surface {
    Phone(Author),
    Slip(Author),
    SharedSlip,
    /// A phone in the picture without slips.
    Present,
}

/// The entries of one state, each with its place.
pub struct TileGroup {
    pub surface: Surface,
    pub frame: Area,
    pub tiles: Vec<(Entry, Area)>,
    pub highlighted: Option<Area>,
}

impl TileGroup {
    /// Lays out the entries in `room`, which lies inside the phone's or slip's `frame`: in one row
    /// if they fit, or else in a grid. `highlighted` is an index into `entries`.
    pub fn new(
        sketch: &Sketch,
        surface: Surface,
        frame: Area,
        room: Area,
        entries: Vec<Entry>,
        highlighted: Option<usize>,
    ) -> TileGroup {
        let centred_start = highlighted.unwrap_or(0).saturating_sub(MOST_TILES / 2);
        let first = centred_start.min(entries.len().saturating_sub(MOST_TILES));
        let count = entries.len().clamp(1, MOST_TILES);

        let fits_one_row = room.w / count as f32 >= MIN_WIDTH_IN_ONE_ROW * sketch.em;
        let grid = if fits_one_row {
            let aspect = if entries.iter().any(|entry| entry.amount.is_some()) { 4.0 } else { 1.8 };
            let widest_tile = aspect * room.h.max(3.0 * (MIN_LINE_HEIGHT * sketch.em));
            room.narrowed_to(widest_tile * count as f32).grid(count, 1, 0.0)
        } else {
            room.packed(count, 1.0, 0.0)
        };

        let highlighted = highlighted.map(|index| grid.cell(index.saturating_sub(first)));
        TileGroup {
            surface,
            frame,
            highlighted,
            tiles: entries.into_iter().skip(first).zip(grid.cells()).collect(),
        }
    }

    pub fn is_one_row(&self) -> bool {
        self.tiles.first().map(|(_, tile)| tile.y) == self.tiles.last().map(|(_, tile)| tile.y)
    }

    pub fn draw(&self, sketch: &mut Sketch, world: &World) {
        /// The margin of a tile, as a share of its shorter side.
        const MARGIN: f32 = 0.07;
        let is_phone = matches!(self.surface, Surface::Phone(_));
        if let Some(tile) = self.highlighted {
            let hue = if slips::is_wrong(world) { Token::Red } else { Token::Green };
            sketch.rect(
                tile,
                CARD_CORNER * sketch.em,
                Style::filled(tint(hue)).outlined(hue, THIN),
            );
        }

        if self.tiles.is_empty() && is_phone {
            sketch.label(Text::soft("empty").optional(), Place::inside(self.frame));
        }
        for (entry, tile) in &self.tiles {
            let tile = tile.inset(MARGIN * tile.shorter_side());
            let foot = Track::rest()
                .at_least(MIN_LINE_HEIGHT * sketch.em)
                .at_most(PILL_HEIGHT * sketch.em)
                .optional();
            let body = Track::share(2.0).at_least(MIN_LINE_HEIGHT * sketch.em).at_most(tile.w);
            let [body, foot] = tile.rows(sketch.space.tiny, [body, foot]);
            let body = if foot.is_empty() { tile } else { body };

            let [long, short] = &entry.captions;
            let mut caption = Text::soft(long).or(short);
            match world.replica(Author::A) {
                Replica::Counter(_) => {
                    draw_amount(sketch, world, body, entry, is_phone);
                    caption = Text::name(&format!("{long} {}", entry.body))
                        .or(&format!("{short}{}", entry.body))
                        .or(&entry.body)
                        .small();
                }
                Replica::Set(_) => {
                    draw_item(sketch, body, foot, entry);
                    continue;
                }
                Replica::Register(_) => draw_word(sketch, body, entry),
                Replica::Sequence(_) | Replica::Positions(_) => {
                    draw_word(sketch, body.narrowed_to(body.h), entry);
                    let is_starting_text = entry.author.is_none();
                    let captions_all =
                        matches!(self.surface, Surface::SharedSlip | Surface::Present);
                    if is_starting_text && !captions_all {
                        continue;
                    }
                }
            }

            sketch.label(
                caption.ink(entry.author.map_or(Token::Soft, colour)).optional(),
                Place::inside(foot),
            );
        }
    }
}

fn look(entry: &Entry) -> Look {
    match (entry.status, entry.author.map(colour)) {
        (Status::Live, hue) => hue.map_or(Look::Plain, Look::Solid),
        (Status::Waiting, hue) => Look::Ghost(hue.unwrap_or(Token::Soft)),
        (Status::Tombstone, _) => Look::Ghost(Token::Soft),
    }
}

/// A card with the entry's text, or only a block of colour if it is too small to read.
fn draw_word(sketch: &mut Sketch, area: Area, entry: &Entry) {
    /// The text's height, as a share of the card's shorter side.
    const OF_SIDE: f32 = 0.62;
    let is_tombstone = entry.status == Status::Tombstone;
    if area.h < MIN_LETTER_SIZE * sketch.em {
        let fill =
            if is_tombstone { Token::Line } else { entry.author.map_or(Token::Soft, colour) };
        return sketch.rect(area, THIN, Style::filled(fill));
    }

    sketch.card(area, CELL_CORNER * sketch.em, look(entry));
    if is_tombstone {
        sketch.line(area.bottom_left(), area.top_right(), Style::line(STRIKE, MEDIUM));
    }
    let text = Text::name(&entry.body).ink(look(entry).text());
    let widest = area.w / (sketch.width_of(&text) + sketch.space.small);
    let scale = (OF_SIDE * area.shorter_side() / sketch.em).min(widest).min(MAX_TEXT_SCALE);
    sketch.label(text.scaled(scale).optional(), Place::inside(area));
}

/// An item of a set, over its tag or its name.
fn draw_item(sketch: &mut Sketch, body: Area, foot: Area, entry: &Entry) {
    let [tag, _] = &entry.captions;
    let is_tombstone = entry.status == Status::Tombstone;
    let is_too_small = body.h < sketch.em;
    let drew_icon =
        !is_too_small && signs::grocery(sketch, body.fitted(1.0), &entry.body, is_tombstone);
    if !drew_icon {
        draw_word(sketch, body, entry);
    } else if tag.is_empty() {
        sketch.label(
            Text::soft(if is_tombstone { "tombstone" } else { &entry.body }).optional(),
            Place::inside(foot),
        );
    }

    if !tag.is_empty() && !foot.is_empty() {
        sketch.price_tag(
            foot.narrowed_to(sketch.price_tag_at(foot.middle(), tag).w),
            tag,
            look(entry),
        );
    }
}

/// A heart for each like, or a box for each item of a stock. Likes that a total has lost or doubled
/// are hollow.
fn draw_amount(sketch: &mut Sketch, world: &World, area: Area, entry: &Entry, is_phone: bool) {
    const FEWEST_PLACES: usize = 3;
    let amount = entry.amount.unwrap_or(0);
    let is_total = !is_phone && entry.author.is_none() && world.settings.stock == 0;
    let expected =
        if is_total { world.expected_if_wrong().map_or(amount, Replica::size) } else { amount };
    let count = amount.max(expected).clamp(1, MOST_HEARTS) as usize;
    let grid = area.packed(count.max(FEWEST_PLACES), 1.0, 0.0);
    let side = grid.cell(0).shorter_side();
    let columns = grid.columns.min(count).max(1);
    let rows = count.div_ceil(columns);
    let pile = Area::around(area.middle(), side * columns as f32, side * rows as f32);
    for (nth, cell) in (0..count as i64).zip(pile.grid(columns, rows, 0.0).cells()) {
        let hue = entry.author.map_or(Token::Pink, colour);
        let is_counted = nth < amount;
        let is_expected = nth < expected;
        let style = match (is_counted, is_expected) {
            (true, true) => Style::filled(hue),
            (true, false) => Style::filled(Token::Card).outlined(Token::Red, MEDIUM),
            (false, true) => Style::line(Token::Red, MEDIUM).dashed(),
            (false, false) => Style::line(hue, THIN).dashed(),
        };
        match world.settings.stock {
            0 => signs::heart(sketch, cell, style),
            _ => sketch.rect(cell.inset(side / 8.0), side / 8.0, style),
        }
    }
}
