//! Draws the cache alone, for lesson steps about what it holds: the most popular keys
//! (*bestsellers*), a scan, a loop, or entries that expire together. A note is at the top. If the
//! keys are read in a loop, they are drawn in a ring to the left of the cache.

use super::{Extra, Picture, Shelved, foot, gestures, pieces, shelf};
use crate::settings::KeyPattern;
use crate::types::KeyId;
use crate::wording::rounded_time;
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::View;
use explainer::words::{count, entries};
use sim::Micros;
use sketch::sizes::{MEDIUM, THICK};
use sketch::{Area, Path, Place, Sketch, Style, Text, WIRE};

/// Under Zipf's law, this many of the most popular keys count as bestsellers.
const BESTSELLERS: KeyId = 10;
const LONGEST_DRAWN_LOOP: KeyId = 6;
/// The diameter of a product in the loop, as a share of the loop's.
const IN_LOOP: f32 = 0.24;
/// From the middle of a product to the end of an arrow, in turns.
const ARROW_GAP: f32 = 0.06;

pub fn has_loop(world: &World) -> bool {
    world.settings().key_pattern == KeyPattern::Loop && world.setup.keys <= LONGEST_DRAWN_LOOP
}

pub fn is_bestseller(world: &World, key: KeyId) -> bool {
    if world.is_absent(key) {
        return false;
    }
    match world.settings().key_pattern {
        KeyPattern::Zipf | KeyPattern::Scan => key < BESTSELLERS,
        KeyPattern::HotSpot => {
            let (first, last) = world.hot_spot();
            steps_between(world, first, key) <= steps_between(world, first, last)
        }
        KeyPattern::Uniform | KeyPattern::Loop => false,
    }
}

/// How far `to` lies after `from`, if the first key follows the last.
fn steps_between(world: &World, from: KeyId, to: KeyId) -> KeyId {
    (to + world.all_keys() - from) % world.setup.keys
}

pub fn scene(world: &World, at: Micros, view: &View) -> Scene {
    let mut sketch = Sketch::new(view);
    let picture = Picture::new(&sketch, world, at, view);
    let shelved = shelf::draw(&mut sketch, &picture);
    if has_loop(world) {
        draw_loop(&mut sketch, &picture);
    }
    foot::draw(&mut sketch, &picture);
    sketch.label(Text::note(&note(&picture, &shelved)), Place::left_in(picture.layout.note));
    gestures::draw_dragged_edge(&mut sketch, &picture);
    sketch.finish()
}

/// Draws the keys in a ring of arrows, with a pointer to the one that is read next.
fn draw_loop(sketch: &mut Sketch, Picture { world, layout, recent, .. }: &Picture) {
    let room = layout.cycle.fitted(1.0);
    let size = IN_LOOP * room.w;
    let ring = room.inset(size / 2.0);
    let turn = |key: KeyId| key as f32 / world.setup.keys as f32;
    let place = |key: KeyId| ring.middle().on_circle(ring.w / 2.0, turn(key));
    for key in 0..world.setup.keys {
        let onward = Path::default().arc(ring, turn(key) + ARROW_GAP, turn(key + 1) - ARROW_GAP);
        sketch.arrow_along(&onward, Style::line(WIRE, MEDIUM));
        pieces::bubble(sketch, world, key, Area::around(place(key), size, size), Token::Line);
    }

    let next =
        place(recent.iter().find(|request| !request.is_open()).map_or(0, |latest| latest.key + 1));
    let style = Style::line(Token::Ink, THICK);
    sketch.circle(next, size / 2.0, style);
    sketch.arrow(ring.middle(), next.towards(ring.middle(), size / 2.0 + THICK), style);
    let name = Text::name("next read").or("next").small().on_patch();
    sketch.label(name.optional(), Place::at(ring.middle()).within(ring.w / 2.0));
}

fn note(picture: &Picture, shelved: &[Shelved]) -> String {
    let world = picture.world;
    if has_loop(world) {
        loop_note(picture).unwrap_or_else(|| {
            format!("The loop reads {} in turn.", count(world.setup.keys, world.naming.key_noun()))
        })
    } else if picture.has(Extra::Bestsellers) {
        let held = shelved.iter().filter(|placed| is_bestseller(world, placed.key)).count();
        let all = (0..world.setup.keys).filter(|key| is_bestseller(world, *key)).count();
        let popular = if world.naming.is_plain { "hottest keys" } else { "bestsellers" };
        format!("The cache holds {held} of the {all} {popular}, marked with a crown.")
    } else if world.settings().key_pattern == KeyPattern::Scan {
        let scanned = shelved.iter().filter(|placed| picture.is_from_scan(placed.key)).count();
        format!(
            "The scan’s {}s, in grey, take {scanned} of {}.",
            world.naming.key_noun(),
            count(shelved.len(), "place")
        )
    } else {
        expiry_note(world, shelved)
    }
}

/// Says how soon the loop needs the key that was evicted last.
fn loop_note(Picture { world, recent, .. }: &Picture) -> Option<String> {
    let victim = world.tally(world.node(0)?).victims.back()?.key;
    if world.entry(victim).is_some() {
        return None;
    }
    let latest_read = recent.iter().find(|request| !request.is_open())?;
    let when = match steps_between(world, latest_read.key, victim) {
        0 => "now".into(),
        1 => "next".into(),
        reads => format!("only after {}", count(reads - 1, "other read")),
    };
    Some(format!(
        "{} was evicted, and the loop needs it {when}.",
        world.naming.brief_key_capitalised(victim)
    ))
}

fn expiry_note(world: &World, shelved: &[Shelved]) -> String {
    let held = entries(shelved.len() as u64);
    let expiries = shelved.iter().filter_map(|placed| world.entry(placed.key)?.expires);
    match expiries.clone().min().zip(expiries.max()) {
        Some((first, last)) if first < last => {
            format!(
                "These {held} will expire within {} of each other.",
                rounded_time((last - first) as f64)
            )
        }
        _ => format!("The cache holds {held}."),
    }
}
