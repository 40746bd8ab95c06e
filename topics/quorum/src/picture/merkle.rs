//! Draws the comparison of two nodes' Merkle trees as one tree, with the keys under its leaves.
//! Each circle is a hash: red if the two nodes differ, green if they are equal, and grey if it was
//! not compared.
//!
//! Hashes are numbered as in a binary heap: the root is 1, and the children of n are 2n and 2n + 1.

use super::looks;
use super::shown::Shown;
use crate::subjects;
use crate::types::KeyId;
use crate::world::World;
use draw::scene::Token;
use sim::{MS, Micros};
use sketch::sizes::{LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Key, Look, Place, Size, Sketch, Style, Text};

const LEVELS: u32 = 5;
const LEAVES: u32 = 1 << (LEVELS - 1);
/// The comparison is shown from the root down, one level in this time.
const LEVEL_TIME: Micros = 2 * MS;

/// Whether the comparison is still being revealed.
pub fn is_unfolding(world: &World, at: Micros) -> bool {
    world.stats().hashes.is_some()
        && at < world.stats().compared_at + Micros::from(LEVELS) * LEVEL_TIME
}

/// `differs` is `None` for a hash that has not been compared.
fn look(differs: Option<bool>) -> Look {
    match differs {
        Some(true) => Look::Solid(Token::Red),
        Some(false) => Look::Tinted(Token::Green),
        None => Look::Down,
    }
}

/// Draws “=”, with a slash through it if the hashes differ.
fn draw_comparison_sign(sketch: &mut Sketch, disc: Area, differs: bool) {
    let style = Style::line(look(Some(differs)).text(), MEDIUM);
    sketch.line(disc.point(0.28, 0.4), disc.point(0.72, 0.4), style);
    sketch.line(disc.point(0.28, 0.6), disc.point(0.72, 0.6), style);
    if differs {
        sketch.line(disc.point(0.6, 0.24), disc.point(0.4, 0.76), style);
    }
}

pub fn draw(sketch: &mut Sketch, shown: &Shown, area: Area) {
    let stats = shown.world.stats();
    let row = |level: u32| area.row(level as usize, LEVELS as usize + 1);
    let cell = |hash: u32| {
        let level = hash.ilog2();
        let hashes_in_level = 1 << level;
        row(level).column(hash as usize - hashes_in_level, hashes_in_level)
    };
    let differs = |hash: u32| {
        let is_reached = shown.at >= stats.compared_at + Micros::from(hash.ilog2()) * LEVEL_TIME;
        let (_, differs) = stats.compared.iter().find(|(compared, _)| *compared == hash)?;
        is_reached.then_some(*differs)
    };

    let radius = 0.36 * cell(LEAVES).shorter_side();
    for hash in (1..2 * LEAVES).rev() {
        let disc = Area::of_disc(cell(hash).middle(), radius);
        let found = differs(hash);
        if hash > 1 {
            let style = found.map_or(Style::line(Token::Line, THIN), |_| {
                Style::line(look(found).colour(), THICK)
            });
            sketch.line(disc.middle(), cell(hash / 2).middle(), style);
        }
        sketch.card(disc, radius, look(found));
        if let Some(differs) = found {
            draw_comparison_sign(sketch, disc, differs);
        }
    }

    for key in 0..shown.world.setup.replicas.len() as KeyId {
        let leaf = LEAVES + u32::from(key);
        let icon = cell(leaf).in_row(row(LEVELS)).fitted(1.0).scaled(0.8);
        sketch.hit_area(icon, subjects::key(key), &shown.world.naming.key(key));
        looks::key(
            sketch,
            &shown.world.naming,
            icon.middle(),
            icon.h,
            key,
            if differs(leaf) == Some(true) { Token::Red } else { Token::Soft },
        );
    }

    // The title and the legend are on either side of the root.
    let (left, right) = row(0).split_left(area.w / 2.0);
    sketch.label(Text::name("Merkle tree"), Place::starting_at(left.left_middle()));
    if sketch.size != Size::Phone {
        let keys = [("differs", Some(true)), ("equal", Some(false)), ("not compared", None)];
        let keys = Vec::from(
            keys.map(|(name, found)| Key::dot(Text::soft(name).optional(), look(found).style())),
        );
        let room = right.right_part(sketch.width_of_legend(&keys).min(right.w - 3.0 * radius));
        sketch.legend(room.top_part(LINE_HEIGHT * sketch.em).moved(0.0, -sketch.space.small), keys);
    }
}
