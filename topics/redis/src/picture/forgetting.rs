//! Draws the two ways in which Redis deletes keys by itself: expiry and eviction.

use super::{draw_cell, draw_chip, draw_tile, make_clickable};
use crate::lab::console::Console;
use crate::lab::items::Item;
use crate::model::eviction::FullMemory;
use crate::model::protocol::printable;
use crate::model::server::EXPIRY_SAMPLE;
use crate::settings::Action;
use crate::subjects::MEMORY;
use draw::scene::Token;
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, THICK, THIN};
use sketch::{Area, Em, Key, Look, Place, Point, Sketch, Style, Text, Track};

const LIVE: Look = Look::Tinted(Token::Green);
const EXPIRED: Look = Look::Solid(Token::Orange);
const DELETED: Look = Look::Ghost(Token::Soft);
const SAMPLED: Look = Look::Solid(Token::Blue);
const REMEMBERED: Look = Look::Tinted(Token::Blue);
const NEW_KEY_WIDTH: Em = Em(5.4);

/// A grid of keys, coloured as live, expired or deleted, in which each row is one sample.
pub fn draw_expiry(sketch: &mut Sketch, body: Area, console: &Console, items: &[Item]) {
    let [field, legend, history] = body.rows(
        sketch.space.medium,
        [Track::rest().at_most(body.w / 2.0), sketch.lines(1), sketch.lines(1)],
    );
    if !console.samples.is_empty() {
        let counts: Vec<_> =
            console.samples.iter().map(|sample| sample.expired.to_string()).collect();
        let counts = counts.join(", ");
        let text = sketch.clipped(Text::new(&format!("deleted per sample: {counts}")), history.w);
        sketch.label(text, Place::left_in(history));
    }

    let cells = draw_chip(sketch, field).grid(
        EXPIRY_SAMPLE,
        console.sessions.len().div_ceil(EXPIRY_SAMPLE),
        0.0,
    );
    let outline = Style::line(Token::Blue, THICK);
    for (area, key) in cells.cells().zip(console.sessions.iter()) {
        let look = match console.server.keys.get(key) {
            None => DELETED,
            Some(_) if console.server.is_expired(key) => EXPIRED,
            Some(_) => LIVE,
        };
        let slot = area.padded(THICK, sketch.space.medium);
        make_clickable(sketch, slot, items, key);
        draw_tile(sketch, slot, look);
        if *key == console.key && console.samples.is_empty() {
            sketch.label(
                Text::new(&printable(key)).small().ink(look.text()).optional(),
                Place::inside(slot),
            );
        }
        let is_outlined = match console.samples.last() {
            Some(sample) => sample.keys.contains(key),
            None => *key == console.key,
        };
        if is_outlined {
            sketch.rect(slot, CELL_CORNER * sketch.em, outline);
        }
    }

    let expired = format!("{} expired", console.expired());
    let outlined = if console.samples.is_empty() { "read" } else { "sample" };
    let keys = [
        ("live key", LIVE.style()),
        (&expired, EXPIRED.style()),
        ("deleted", DELETED.style()),
        (outlined, outline),
    ];
    sketch.legend(legend, keys.map(|(name, style)| Key::square(Text::soft(name), style)).into());
}

/// A bar for each key, as high as it has been idle, and on the right a new key that needs room.
/// Returns the top of the evicted key's bar.
pub fn draw_eviction(
    sketch: &mut Sketch,
    body: Area,
    memory: &FullMemory,
    is_refused: bool,
) -> Option<Point> {
    let [field, axis, legend] =
        body.rows(sketch.space.small, [Track::rest(), sketch.lines(1), sketch.lines(1)]);
    let [bars, entrance] = field
        .columns(sketch.space.medium, [Track::rest(), Track::fixed(NEW_KEY_WIDTH * sketch.em)]);
    sketch.hit_area(bars, MEMORY, "The memory");
    let bars = draw_chip(sketch, bars);
    let longest = memory.idle.iter().copied().max().unwrap_or(1);
    let mut target = None;

    let columns = bars.grid(memory.idle.len(), 1, THICK);
    for ((slot, idle), column) in (0..).zip(&memory.idle).zip(columns.cells()) {
        let bar = column.bottom_part(column.h * *idle as f32 / longest as f32);
        let unsampled = if memory.pool.contains(&slot) { REMEMBERED } else { Look::Plain };
        draw_tile(sketch, bar, if memory.sample.contains(&slot) { SAMPLED } else { unsampled });
        if memory.victim == Some(slot) {
            target = Some(bar.top_middle());
        }
    }
    if let Some(top) = target {
        // The bars above this line are the keys that exact LRU would have evicted first.
        let level = bars.bottom_part(bars.y + bars.h - top.y);
        sketch.line(
            level.point(0.0, 0.0),
            level.point(1.0, 0.0),
            Style::line(Token::Soft, THIN).dashed(),
        );
        sketch.failure_badge(top.down(sketch.em), BADGE_RADIUS * sketch.em);
    }

    let new_key = entrance.flattened_to(entrance.w / 2.0);
    draw_cell(sketch, new_key, LIVE, "new key");
    sketch.action_button(new_key, "Add a key", &Action::Add);
    if is_refused {
        sketch.label(Text::name("refused").ink(Token::Red), Place::below(new_key));
        sketch.failure_badge(new_key.top_middle().up(sketch.em), BADGE_RADIUS * sketch.em);
    } else if target.is_some() {
        sketch.label(Text::name("stored").ink(Token::Green), Place::below(new_key));
    }
    sketch.label(
        Text::soft(&format!("Each bar is a key. The highest has been idle for {longest} s.")),
        Place::left_in(axis),
    );
    if !memory.sample.is_empty() {
        let sample =
            Key::square(Text::soft(&format!("sample of {}", memory.sample.len())), SAMPLED.style());
        let mut keys = vec![sample, Key::cross(Text::soft("evicted"))];
        if memory.pool.iter().any(|slot| !memory.sample.contains(slot)) {
            keys.push(Key::square(Text::soft("remembered"), REMEMBERED.style()));
        }
        sketch.legend(legend, keys);
    }
    target
}
