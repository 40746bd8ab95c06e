//! The picture of a search by name: the products in alphabetical order, in columns. A word that
//! names no product is shown as a gap at the place where it would be sorted.

use super::layout::Layout;
use super::{MISSED, RESULT, result_colour};
use crate::shop::catalogue::{PRODUCTS, product_named};
use crate::shop::{Lookup, Origin};
use crate::subjects::product_subject;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, THIN};
use sketch::{Em, Key, Place, Sketch, Style, Text, tint};

const COLUMNS: usize = 5;
/// How many names are spelt out on each side of the query. Most others are bars.
const CONTEXT: usize = 3;
const LETTER_WIDTH: Em = Em(0.5);
const BAR_HEIGHT: Em = Em(0.35);

pub fn draw(sketch: &mut Sketch, layout: &Layout, lookup: Option<&Lookup>) {
    let wanted = match lookup.map(|lookup| &lookup.origin) {
        Some(Origin::Word(word)) => Some(word.as_str()),
        _ => None,
    };

    // All names and the wanted word, sorted and without duplicates.
    let mut words = Vec::new();
    for word in PRODUCTS.iter().map(|(name, _)| *name).chain(wanted) {
        if let Err(index) = words.binary_search(&word) {
            words.insert(index, word);
        }
    }

    let query = words.iter().position(|word| Some(*word) == wanted);
    let rows = words.len().div_ceil(COLUMNS);
    let em = sketch.em;
    let pages = layout.map.union(layout.storage).grid(COLUMNS, 1, sketch.space.small);
    pages.cells().for_each(|page| sketch.rect(page, CARD_CORNER * em, Style::filled(Token::Wash)));
    let gap = Style::filled(Token::Card).outlined(Token::Ink, THIN).dashed();
    let marked = |colour: Token| Style::filled(tint(colour)).outlined(colour, THIN);
    for (index, word) in words.iter().enumerate() {
        let slot = pages.cell(index / rows).row(index % rows, rows);
        let place = Place::at(slot.middle());
        let Some(product) = product_named(word) else {
            sketch.rect(slot, CELL_CORNER * em, gap);
            sketch.label(Text::name(word).small(), place);
            continue;
        };
        sketch.hit_area(slot, product_subject(product), word);
        if let Some(colour) = result_colour(lookup, product) {
            sketch.rect(slot, CELL_CORNER * em, marked(colour));
            sketch.label(Text::name(word).small().ink(colour), place);
        } else if index % rows == 0 || query.is_some_and(|query| query.abs_diff(index) <= CONTEXT) {
            sketch.label(Text::soft(word).optional(), place);
        } else {
            let bar = slot
                .narrowed_to(word.len() as f32 * (LETTER_WIDTH * em))
                .flattened_to(BAR_HEIGHT * em);
            sketch.rect(bar, THIN, Style::filled(Token::Line));
        }
    }

    let keys =
        [("no entry", gap), ("result", marked(RESULT)), ("similar, but missed", marked(MISSED))];
    sketch.legend(
        layout.legend,
        keys.map(|(words, style)| Key::square(Text::soft(words), style)).into(),
    );
}
