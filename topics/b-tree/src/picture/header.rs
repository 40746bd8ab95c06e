//! Draws the line above a tree: the legend of the page cache on the left, the current operation in
//! the middle, and its cost in pages on the right.

use super::{CACHED, CHANGED, QUIET, READ, headline, pages};
use crate::model::cache::Traffic;
use crate::store::{Rival, Store, Task};
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::{Area, Em, Key, Place, Size, Sketch, Style, Text, Track};

/// From one line of the disk's traffic to the next.
pub const TRAFFIC_LINE: Em = Em(1.15);
const TRAFFIC_BAR_WIDTH: Em = Em(8.0);
const TRAFFIC_BAR_HEIGHT: Em = Em(0.55);

/// A large tree has room for the disk's traffic beside its root, and a small one does not.
fn shows_traffic(store: &Store) -> bool {
    store.has_buttons_for_keys() && matches!(store.rival, Some(Rival::Lsm(_)))
}

pub fn track(sketch: &Sketch, store: &Store, shows_cache: bool) -> Track {
    let has_details = shows_cache && store.has_buttons_for_keys() && sketch.size == Size::Desk;
    sketch.lines(if has_details || shows_traffic(store) { 2 } else { 1 })
}

pub fn draw(sketch: &mut Sketch, area: Area, store: &Store, shows_cache: bool) {
    let is_started = store.operations_done() > 0;
    let operation = match store.activity.task.map(Task::words) {
        Some(words) => headline(&words),
        None if is_started => {
            let all = count(store.operations as usize, store.operation_noun());
            let done = store.operations_done();
            headline(&if done == store.operations {
                all
            } else {
                format!("{} of {all}", number(done as usize))
            })
        }
        None => Text::new(""),
    };

    // On a phone the operation stands on the left, and the cache is explained only while no cost is
    // shown.
    let is_centred = sketch.size != Size::Phone;
    let operation = if is_centred { operation } else { operation.scaled(1.0) };
    let middle = Track::fixed(sketch.width_of(&operation));
    let [left, middle, right] = area
        .columns(sketch.space.small, [Track::rest().only_if(is_centred), middle, Track::rest()]);
    sketch.label(operation, Place::inside(middle));

    let mut keys = if shows_cache { cache_keys(store, is_centred) } else { Vec::new() };
    if store.activity.task.is_some() {
        sketch.label(cost(store, shows_cache), Place::right_in(right));
    } else if is_started && shows_traffic(store) {
        draw_traffic(sketch, area, store, store.main.cache.traffic);
    } else {
        let last: Vec<_> = keys.pop().into_iter().collect();
        sketch.legend(right.right_part(sketch.width_of_legend(&last)), last);
    }

    if is_centred {
        sketch.legend(left, keys);
    }
}

fn cost(store: &Store, shows_cache: bool) -> Text {
    let activity = &store.activity;
    let reads = format!("reads {}", count(activity.reads as usize, "page"));
    let cost = match activity.written.len() {
        0 => Text::name(&reads),
        pages => Text::name(&format!("{reads}, changes {pages}")),
    };
    let from_disk = if shows_cache {
        number(activity.disk_reads as usize) + " from the disk"
    } else {
        String::new()
    };
    cost.small().over(Text::soft(&from_disk).optional())
}

fn cache_keys(store: &Store, has_details: bool) -> Vec<Key<'static>> {
    const CACHED_NAME: &str = "in the cache";
    let (cached_style, disk_style) = if store.has_buttons_for_keys() {
        (pages::cached_style(), pages::disk_style())
    } else {
        (Style::filled(CACHED), Style::filled(QUIET))
    };
    if !has_details {
        return vec![Key::square(Text::soft(CACHED_NAME), cached_style)];
    }

    let all = count(store.main.tree.page_count(), "page");
    let cached =
        Text::soft(&format!("{CACHED_NAME}: {} of {all}", number(store.main.cache.page_count())));
    vec![
        Key::square(cached.or(CACHED_NAME), cached_style),
        Key::square(Text::soft("on disk only").optional(), disk_style),
    ]
}

/// A tree's name in the top left corner of its area, and in the other corner what the disk has done
/// for it.
pub fn draw_title(
    sketch: &mut Sketch,
    area: Area,
    store: &Store,
    name: &str,
    traffic: Option<Traffic>,
) {
    /// The room in the middle for the root and its name.
    const ROOT_ROOM: Em = Em(8.4);
    let place = Place::starting_at(area.top_part(TRAFFIC_LINE * sketch.em).left_middle());
    sketch
        .label(Text::name(name).shrinking(), place.within((area.w - ROOT_ROOM * sketch.em) / 2.0));
    if let Some(traffic) = traffic {
        draw_traffic(sketch, area, store, traffic);
    }
}

/// Draws disk reads and writes as two bars, on a scale that both compared trees share.
fn draw_traffic(sketch: &mut Sketch, area: Area, store: &Store, traffic: Traffic) {
    let own = store.main.cache.traffic;
    let other = store.rival.as_ref().map(Rival::traffic).unwrap_or_default();
    let most =
        own.reads.max(own.writes).max(other.reads).max(other.writes).max(store.operations).max(1);
    let lines: [(u32, &str, Token); 2] =
        [(traffic.reads, "disk read", READ), (traffic.writes, "disk write", CHANGED)];
    let bar = Track::fixed(TRAFFIC_BAR_WIDTH * sketch.em)
        .only_if(matches!(sketch.size, Size::Desk | Size::Post));
    let mut row = area.top_part(TRAFFIC_LINE * sketch.em);
    for (pages, noun, colour) in lines {
        let [words, bar] = row.columns(sketch.space.small, [Track::rest(), bar]);
        sketch.label(
            Text::name(&count(pages as usize, noun)).small(),
            Place::ending_at(words.right_middle()),
        );
        if !bar.is_empty() {
            sketch.meter(
                bar.flattened_to(TRAFFIC_BAR_HEIGHT * sketch.em),
                pages as f32 / most as f32,
                colour,
            );
        }
        row = row.moved(0.0, row.h);
    }
}
