//! Draws a close-up of the Bloom filter. Its bits are a strip at the bottom. Above it, two keys
//! that do not exist are looked up: on the left one that the filter stops, and on the right a false
//! positive. Arrows lead from each key to enlarged copies of the bits that it hashes to (its
//! *probes*).

use super::pieces;
use crate::model::Bloom;
use crate::types::KeyId;
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::View;
use explainer::words::{count, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, THIN};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track, faded};

const LARGEST_SIGN: Em = Em(5.0);
const MAX_BITS_HEIGHT: Em = Em(2.6);
/// A larger filter is drawn by a sample of its bits.
const MOST_BITS: usize = 600;
const MOST_EXAMPLES: usize = 16;

/// The rows in which one key is looked up.
struct Rows {
    verdict: Area,
    key: Area,
    probes: Area,
    bits: Area,
}

pub fn scene(world: &World, filter: &Bloom, view: &View) -> Scene {
    let mut sketch = Sketch::new(view);
    let sign = Track::rest().at_most(LARGEST_SIGN * sketch.em);
    let gap = Track::share(0.6).at_most(LARGEST_SIGN * sketch.em);
    let strip = Track::share(0.5).at_most(MAX_BITS_HEIGHT * sketch.em);
    let tracks =
        [sketch.note_row(2), sketch.lines(2), sign, gap, sign, gap, strip, sketch.lines(1)];
    let [note, verdict, key, _, probes, _, bits, name] =
        sketch.stage().rows(sketch.space.small, tracks);

    draw_bits(&mut sketch, filter, bits);
    let noun = world.naming.key_noun();
    let size = format!("{}, set by {}", count(filter.bits(), "bit"), count(world.setup.keys, noun));
    sketch.label(
        Text::name("Bloom filter").ink(Token::Blue).then(Text::soft(&size).optional()),
        Place::left_in(name),
    );

    for (index, passes) in [false, true].into_iter().enumerate() {
        let [verdict, key, probes] = [verdict, key, probes].map(|row| row.column(index, 2));
        // Lines cross least if a key's bits lie under its half of the picture.
        let middle = filter.bits() * (1 + 2 * index as u64) / 4;
        let reach = |unknown: &KeyId| {
            positions_of(world, *unknown).iter().map(|bit| bit.abs_diff(middle)).max()
        };
        let examples = (world.setup.keys..world.all_keys())
            .filter(|unknown| filter.may_have(*unknown) == passes);
        match examples.take(MOST_EXAMPLES).min_by_key(reach) {
            Some(unknown) => draw_lookup(
                &mut sketch,
                world,
                filter,
                unknown,
                &Rows { verdict, key, probes, bits },
            ),
            None => {
                let words = if passes { "no false positive" } else { "nothing is stopped" };
                sketch.label(Text::soft(words), Place::inside(verdict));
            }
        }
    }

    let words = match world.stats().filtered + world.stats().false_positives {
        0 => format!("An unknown {noun} passes if real {noun}s have set all its bits."),
        all => format!(
            "Of {} of unknown {noun}s, {} got past.",
            count(all, "read"),
            number(world.stats().false_positives)
        ),
    };
    sketch.label(Text::note(&words), Place::left_in(note));
    sketch.finish()
}

fn draw_bits(sketch: &mut Sketch, filter: &Bloom, row: Area) {
    let all = filter.bits() as usize;
    for bit in (0..all).step_by(all.div_ceil(MOST_BITS)).filter(|bit| filter.is_set(*bit as u64)) {
        let cell = row.column(bit, all);
        sketch.rect(cell.narrowed_to(0.8 * cell.w), 0.0, Style::filled(faded(Token::Blue)));
    }
    sketch.rect(row, 0.0, Style::line(Token::Blue, HAIRLINE));
}

/// A filter of the run's size in which only this key's bits are set.
fn bits_of(world: &World, key: KeyId) -> Bloom {
    let mut filter = Bloom::new(world.setup.keys.into(), world.settings().bloom_bits_per_key);
    filter.add(key);
    filter
}

fn positions_of(world: &World, key: KeyId) -> Vec<u64> {
    let own = bits_of(world, key);
    (0..own.bits()).filter(|bit| own.is_set(*bit)).collect()
}

/// Draws an unknown key above its enlarged bits. A bit that is set shows a real key that has set
/// it.
fn draw_lookup(sketch: &mut Sketch, world: &World, filter: &Bloom, unknown: KeyId, rows: &Rows) {
    let (verdict, reason, colour) = if filter.may_have(unknown) {
        ("false positive", "others set all its bits", Token::Red)
    } else {
        ("stopped", "a bit is not set", Token::Ink)
    };
    sketch.label(
        Text::name(verdict).ink(colour).over(Text::soft(reason)),
        Place::inside(rows.verdict),
    );
    pieces::bubble(sketch, world, unknown, rows.key, colour);

    let positions = positions_of(world, unknown);
    let style = Style::line(colour, THIN);
    for (index, bit) in positions.iter().copied().enumerate() {
        let room = rows.probes.padded(sketch.em, 0.0).column(index, positions.len());
        let card = room.inset(sketch.space.tiny).fitted(1.5);
        let cell = rows.bits.column(bit as usize, filter.bits() as usize);
        sketch.arrow(rows.key.bottom_middle(), card.top_middle(), style);
        sketch.line(card.bottom_middle(), cell.top_middle(), style);
        sketch.rect(cell, 0.0, style);
        if let Some(setter) = (0..world.setup.keys).find(|key| bits_of(world, *key).is_set(bit)) {
            let (digit, product) = card.split_left(0.4 * card.w);
            sketch.card(card, CELL_CORNER * sketch.em, Look::Tinted(Token::Blue));
            sketch.label(Text::name("1").optional(), Place::inside(digit));
            pieces::product(sketch, world, setter, product.middle(), 0.75 * product.shorter_side());
        } else {
            sketch.card(card, CELL_CORNER * sketch.em, Look::Ghost(Token::Soft));
            sketch.label(Text::name("0").optional(), Place::inside(card));
        }
    }
}
