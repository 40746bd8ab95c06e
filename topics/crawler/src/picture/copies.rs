//! The picture of near-duplicates: a page at the top, its slightly changed copy at the bottom, and
//! between them their 64-bit fingerprints, with the differing bits marked in red. Beside each page
//! is how its fingerprint is computed: by one hash, or by SimHash, where the words vote on each
//! bit.

use super::heading;
use crate::model::simhash::{BITS, is_set, votes};
use crate::settings::Fingerprint;
use crate::world::copies::{Copies, Document, SHORT};
use draw::scene::{Ink, Token};
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, Track, WIRE, faded, tint};

const MARGIN_WIDTH: Em = Em(5.8);
const WORDS_IN_LINE: usize = 10;

/// `progress`, from 0 to 1, says how much of the copy's fingerprint has been computed.
pub fn draw(sketch: &mut Sketch, stage: Area, copies: &Copies, method: Fingerprint, progress: f32) {
    let line = sketch.lines(1);
    let rest = Track::rest();
    let [upper_title, upper, upper_bits, between, lower_bits, lower, lower_title] =
        stage.rows(sketch.space.small, [line, rest, line, line, line, rest, line]);
    let [margin, bits] =
        stage.columns(sketch.space.medium, [Track::fixed(MARGIN_WIDTH * sketch.em), rest]);

    let words = copies.original.hashes.len();
    sketch.label(heading("Original", &count(words, "word")), Place::left_in(upper_title));
    sketch.label(
        heading("Copy", &format!("{} changed", count(copies.copy.changed, "word"))),
        Place::left_in(lower_title),
    );
    let explanation = match method {
        Fingerprint::Hash => "one hash of the whole text",
        Fingerprint::SimHash if words == SHORT => "a hash of each word",
        Fingerprint::SimHash => "votes: up for 1, down for 0",
    };
    sketch.label(Text::soft(explanation), Place::right_in(upper_title));

    if progress >= 1.0 {
        sketch
            .label(Text::soft("different").ink(Token::Red), Place::left_in(margin.in_row(between)));
        let differing = (0..BITS).filter(|bit| is_set(copies.difference(), *bit));
        for column in differing.map(|bit| bits.column(bit, BITS)) {
            if method == Fingerprint::SimHash {
                sketch.rect(
                    column.in_row(upper.union(lower)),
                    0.0,
                    Style::filled(tint(Token::Red)),
                );
            }
            let gap = column.in_row(between);
            sketch.line(gap.top_middle(), gap.bottom_middle(), Style::line(Token::Red, MEDIUM));
        }
    }

    // The original is complete from the start. Only the copy is animated.
    for (page, row, strip, progress) in
        [(&copies.original, upper, upper_bits, 1.0), (&copies.copy, lower, lower_bits, progress)]
    {
        let sheet = margin.in_row(row);
        let work = bits.in_row(row);
        let counted = (progress * words as f32) as usize;
        match method {
            Fingerprint::SimHash if words == SHORT => {
                draw_words(sketch, sheet, work, page, counted)
            }
            Fingerprint::SimHash => {
                draw_sheet(sketch, sheet, page);
                draw_votes(sketch, work, page, counted);
            }
            Fingerprint::Hash => {
                draw_sheet(sketch, sheet, page);
                draw_hash_arrow(sketch, work, strip, progress);
            }
        }

        sketch.label(Text::name("fingerprint").small(), Place::left_in(margin.in_row(strip)));
        draw_bits(
            sketch,
            bits.in_row(strip),
            if progress >= 1.0 { page.fingerprint } else { 0 },
            Token::Blue.into(),
        );
    }
}

/// An arrow from the page to the strip of its fingerprint, with a label that moves along it.
fn draw_hash_arrow(sketch: &mut Sketch, area: Area, strip: Area, progress: f32) {
    let end = if strip.y > area.y { area.bottom_middle() } else { area.top_middle() };
    let route = Path::rounded(&[area.left_middle(), area.middle(), end], sketch.em);
    sketch.arrow_along(&route, Style::line(WIRE, MEDIUM));
    sketch.message(area.point(0.15 + 0.15 * progress, 0.5), "hash", sketch::Look::Plain);
}

/// A row of cells, one for each bit, which is filled if the bit is set.
fn draw_bits(sketch: &mut Sketch, strip: Area, hash: u64, ink: Ink) {
    for bit in 0..BITS {
        let fill = if is_set(hash, bit) { ink } else { tint(Token::Soft) };
        sketch.rect(
            strip.column(bit, BITS).padded(HAIRLINE / 2.0, 0.0),
            HAIRLINE,
            Style::filled(fill),
        );
    }
}

/// A page with a dash for each word.
fn draw_sheet(sketch: &mut Sketch, area: Area, page: &Document) {
    sketch.rect(area, CELL_CORNER * sketch.em, Style::line(WIRE, THIN));
    let lines = page.hashes.len().div_ceil(WORDS_IN_LINE).max(WORDS_IN_LINE);
    let grid = area.inset(sketch.space.small + THIN).grid(WORDS_IN_LINE, lines, 0.0);
    let mut dashes = Path::default();
    for (word, cell) in grid.cells().take(page.hashes.len()).enumerate() {
        if word < page.changed {
            sketch.rect(cell, HAIRLINE, Style::filled(Token::Orange));
        } else {
            dashes = dashes.jump_to(cell.point(0.2, 0.5)).line_to(cell.point(0.8, 0.5));
        }
    }
    sketch.path(&dashes, Style::line(WIRE, HAIRLINE));
}

/// A row for each word of a short page. The first `counted` words show the bits of their hash.
fn draw_words(sketch: &mut Sketch, names: Area, strips: Area, page: &Document, counted: usize) {
    for (index, (word, hash)) in page.first_words.iter().zip(&page.hashes).enumerate() {
        let ink = if index < page.changed { Token::Orange } else { Token::Soft };
        sketch.label(Text::soft(word).ink(ink), Place::left_in(names.row(index, SHORT)));
        let row = strips.row(index, SHORT);
        let strip = row.flattened_to((LINE_HEIGHT * sketch.em).min(0.7 * row.h));
        draw_bits(sketch, strip, if index < counted { *hash } else { 0 }, ink.into());
    }
}

/// A bar for each bit: the lead of 1 or of 0 among the words that are counted so far.
fn draw_votes(sketch: &mut Sketch, area: Area, page: &Document, counted: usize) {
    // A lead is rarely more than three standard deviations.
    let longest = 3.0 * (page.hashes.len() as f32).sqrt();
    let leads = votes(&page.hashes[..counted]);
    for (bit, lead) in leads.into_iter().enumerate().filter(|(_, lead)| *lead != 0) {
        let column = area.column(bit, BITS).padded(HAIRLINE / 2.0, 0.0);
        let tip = column.point(1.0, (0.5 - 0.5 * lead as f32 / longest).clamp(0.0, 1.0));
        let ink = if lead > 0 { Token::Blue.into() } else { faded(Token::Soft) };
        sketch.rect(Area::between(column.left_middle(), tip), 0.0, Style::filled(ink));
    }
    sketch.line(area.left_middle(), area.right_middle(), Style::line(WIRE, HAIRLINE));
}
