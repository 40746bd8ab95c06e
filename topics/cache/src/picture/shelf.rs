//! Draws a cache node as a shelf: a plank with a wall at its left end, and the node's name above.
//! `entries.rs` draws what is on it.
//!
//! If the eviction order is shown, the shelf has a section for each list of the policy, with
//! captions. A *ghost* list has keys that the policy remembers, but that are no longer cached. If
//! there is room, a *board* along the front shows the values as prices.

use super::{Extra, GLIDE, Picture, Shelved, entries, gestures, pieces, tiles};
use crate::model::{Mark, Policy, PolicyList};
use crate::settings::{CapacityUnit, WriteStrategy};
use crate::subjects;
use crate::types::{Node, NodeId};
use draw::motion::between;
use draw::scene::Token;
use explainer::words::{abbreviated, bytes, count, number, whole_percent};
use sketch::sizes::{CARD_CORNER, CELL_CORNER, ICON, MARK_ARM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Size, Sketch, Style, Text, Track, WIRE, faded, tint};

const BOARD_HEIGHT: Em = Em(2.3);
const PLANK: Em = Em(0.35);
/// Entries are drawn in one row, above their prices, if each gets this width.
const PRICED_WIDTH: Em = Em(2.2);
const LEAST_SECTION: Em = Em(4.4);
/// The room for a remembered key, as a share of that for an entry.
const GHOST_SHARE: f32 = 0.4;
/// More free places than this get as little room as remembered keys.
const FEW_FREE: usize = 4;
const MOST_ON_A_DIAL: usize = 16;
/// From this height on, several rows of products leave a line for a caption under the last one.
const ROOMY_SECTION: Em = Em(8.0);
const MIN_FALL_HEIGHT: Em = Em(4.0);

/// One list of a policy, and where its entries are drawn.
pub struct Section<'a> {
    pub list: &'a PolicyList,
    pub cells: Vec<Area>,
    /// The front of the shelf, if it has room for prices.
    pub board: Option<Area>,
}

/// Draws all cache nodes, and returns where each cached key is.
pub fn draw(sketch: &mut Sketch, picture: &Picture) -> Vec<Shelved> {
    let Picture { world, layout, .. } = picture;
    if world.has_tiles() {
        return tiles::draw(sketch, picture);
    }
    let mut shelved = Vec::new();
    if world.nodes.is_empty() {
        let gap = layout.application.in_row(layout.shelves);
        sketch.rect(gap, CARD_CORNER * sketch.em, Style::line(WIRE, THIN).dashed());
        sketch.label(Text::soft("no cache"), Place::inside(gap));
    }
    for (node, id) in world.nodes.iter().zip(0..) {
        sketch.hit_area(layout.shelf(id), subjects::node(id), &world.naming.cache(id));
        if world.nodes.len() > 1 {
            draw_shard_name(sketch, picture, node, id);
        } else {
            draw_name(sketch, picture, node);
        }
        draw_node(sketch, picture, node, layout.shelf(id), &mut shelved);
    }
    if let [node] = &world.nodes[..] {
        draw_evicted(sketch, picture, node, shelved.last().map(|placed| placed.cell));
    } else if world.nodes.len() > 1 {
        let text = Text::soft("shards: each key is on one").or("shards").wrapping();
        sketch.label(text.optional(), Place::inside(layout.drop));
    }
    shelved
}

/// Names one of several nodes, with its share of the reads.
fn draw_shard_name(sketch: &mut Sketch, picture: &Picture, node: &Node, id: NodeId) {
    let Picture { world, layout, .. } = picture;
    let lookups = |node: &Node| world.tally(node).hits + world.tally(node).misses;
    let all: u64 = world.nodes.iter().map(|node| lookups(node)).sum();
    let share = whole_percent(lookups(node) as f64 / all.max(1) as f64);
    let of = |base: &str| format!("{share} of {base}");
    let reads = match all {
        0 => Text::soft(""),
        _ => Text::soft(&of(&count(all, "read"))).or(&of(&abbreviated(all as f64))).or(&share),
    };

    let text = match world.naming.custom_caches.label(sketch, id.into(), layout.shelf(id).w) {
        Some(name) => name.then(reads.optional()),
        None => Text::name(&format!("Cache {}", id + 1)).or(&format!("{}:", id + 1)).then(reads),
    };
    sketch.label(text, Place::left_in(layout.shelf(id).in_row(layout.head)));
}

/// The words after the name of the only node, such as “holds 3 of 8, LRU, 1 load”.
fn state_of(picture: &Picture, node: &Node) -> String {
    let world = picture.world;
    let settings = world.settings();
    let mut state = if !node.up {
        "is down".into()
    } else if settings.capacity_unit == CapacityUnit::Kilobytes {
        format!("holds {} of {}", bytes(node.used), bytes(world.capacity))
    } else if node.used == world.capacity {
        format!("holds {}", number(world.capacity))
    } else {
        format!("holds {} of {}", number(node.used), number(world.capacity))
    };

    if picture.has(Extra::Order) {
        state += &format!(", {}", node.cache.rule().name());
        state += match settings.write {
            WriteStrategy::Through => ", write-through",
            WriteStrategy::Back => ", write-back",
            _ => "",
        };
    }

    if picture.has(Extra::Pending) {
        let unsaved = format!("unsaved {}", world.naming.value_noun());
        let pending = [
            (node.loads.len(), "load"),
            (node.leases.len(), "lease"),
            (node.pending_writes.len() + node.dirty.len(), unsaved.as_str()),
        ];
        for (many, what) in pending.into_iter().filter(|(many, _)| *many > 0) {
            state += &format!(", {}", count(many, what));
        }
    }
    state
}

/// Names the only node, and explains the rings around its entries.
fn draw_name(sketch: &mut Sketch, picture: &Picture, node: &Node) {
    let Picture { world, layout, .. } = picture;
    let custom_name = world.naming.custom_caches.label(sketch, 0, layout.shelves.w);
    let state = Text::soft(&state_of(picture, node)).optional();
    let name = custom_name.unwrap_or(Text::name("Cache")).then(state);
    let has_rings = !world.settings().ttl.is_zero();
    let ring = Text::soft(if has_rings { "ring: time to live" } else { "" }).optional();

    let row = layout.shelves.in_row(layout.head);
    if picture.is_open_above() {
        let name_row = if sketch.size == Size::Phone { layout.head } else { row };
        sketch.label(name, Place::right_in(name_row));
        sketch.label(ring, Place::left_in(row.right_part(0.82 * row.w)));
    } else {
        let ring_place = if picture.has(Extra::Order) && !world.naming.has_named_machines() {
            Place::inside(row).or(Place::right_in(row))
        } else {
            Place::right_in(row)
        };
        sketch.label(name, Place::left_in(layout.head));
        sketch.label(ring, ring_place);
    }
}

/// Draws one node's shelf with its entries, and adds their places to `shelved`.
pub fn draw_node(
    sketch: &mut Sketch,
    picture: &Picture,
    node: &Node,
    area: Area,
    shelved: &mut Vec<Shelved>,
) {
    let em = sketch.em;
    let is_ordered = picture.has(Extra::Order);
    let lists = if is_ordered { node.cache.lists() } else { vec![by_key(node)] };
    let free = match picture.world.settings().capacity_unit {
        CapacityUnit::Entries => picture.world.capacity.saturating_sub(node.used) as usize,
        CapacityUnit::Kilobytes => 0,
    };

    let places = node.entry_count as usize + free;
    let is_dial = is_ordered && node.cache.rule() == Policy::Clock && places <= MOST_ON_A_DIAL;
    let prefers_rows = picture.has(Extra::CloseUp) && !super::close_up::has_loop(picture.world);
    let is_priced = !is_dial
        && !prefers_rows
        && (places + lists.len() - 1) as f32 * (PRICED_WIDTH * em) <= area.w;

    let board = if is_priced { (BOARD_HEIGHT * em).min(0.38 * area.h) } else { PLANK * em };
    let captions =
        sketch.lines(1).only_if(is_ordered && !is_dial && !picture.world.settings().is_local());
    let [captions, room, board] = area.rows(0.0, [captions, Track::rest(), Track::fixed(board)]);
    let (wall, room) = room.split_left(PLANK * em);
    let (plank, front) = board.split_top(PLANK * em);
    let wood = Style::filled(if node.up { Token::Soft } else { Token::Line });
    sketch.card(board, CELL_CORNER * em, if node.up { Look::Plain } else { Look::Down });
    sketch.rect(plank, CELL_CORNER * em, wood);
    sketch.rect(
        wall.union(plank.left_part(wall.w)).split_top(sketch.space.small).1,
        CELL_CORNER * em,
        wood,
    );
    if !node.up {
        return sketch.cross(room.middle(), room.shorter_side() / 4.0);
    }

    // A chevron shows that the edge can be dragged.
    if is_ordered && gestures::has_edge(picture.world) {
        sketch.chevron(board.right_middle().right(sketch.em / 2.0), MARK_ARM * em, 0.25, WIRE);
    }

    // The free places belong to the last list that is not a ghost.
    let growing = lists.iter().rposition(|list| !list.ghost);
    let size =
        |index: usize| lists[index].entries.len() + if Some(index) == growing { free } else { 0 };
    let weight = |index: usize| {
        size(index).max(1) as f32 * if lists[index].ghost { GHOST_SHARE } else { 1.0 }
    };
    let tracks =
        (0..lists.len()).map(|index| Track::share(weight(index)).at_least(LEAST_SECTION * em));
    for (index, part) in
        room.columns_of(sketch.space.small, tracks.collect()).into_iter().enumerate()
    {
        let list = &lists[index];
        let size = size(index);
        let board = (is_priced && !list.ghost).then_some(front);
        let pack = |area: Area| {
            area.inset(sketch.space.tiny)
                .packed(size, 1.0, 0.0)
                .cells()
                .take(size)
                .collect::<Vec<_>>()
        };
        let has_bottom_line = board.is_none()
            && lists.len() == 1
            && !captions.is_empty()
            && part.h >= ROOMY_SECTION * em
            && has_several_rows(&pack(part));
        let [above, bottom_line] =
            part.rows(0.0, [Track::rest(), sketch.lines(1).only_if(has_bottom_line)]);

        let shrinks_free_places =
            picture.is_open_above() && picture.world.settings().rate == 0 && free > FEW_FREE;
        let cells = if is_dial {
            draw_dial(sketch, node, list, size, part)
        } else if board.is_none() {
            pack(above)
        } else if shrinks_free_places {
            let track =
                |place| Track::share(if place < list.entries.len() { 1.0 } else { GHOST_SHARE });
            part.columns_of(0.0, (0..size).map(track).collect())
        } else {
            part.grid(size, 1, 0.0).cells().take(size).collect()
        };

        let section = Section { list, cells, board };
        if lists.len() > 1 {
            let frame = Style::line(WIRE, THIN);
            sketch.rect(part, CELL_CORNER * em, if list.ghost { frame.dashed() } else { frame });
            sketch.label(Text::soft(list.name).optional(), Place::inside(part.in_row(captions)));
        } else if !captions.is_empty() {
            draw_captions(sketch, node.cache.rule(), &section, part.in_row(captions), bottom_line);
        }
        entries::draw(sketch, picture, node, &section, shelved);
    }
}

/// All entries in the order of their keys, so that they do not move while the eviction order is
/// hidden.
fn by_key(node: &Node) -> PolicyList {
    let held =
        node.entries.iter().zip(0..).filter_map(|(entry, key)| Some((entry.as_ref()?.size, key)));
    let entries =
        held.map(|(size, key)| crate::model::Entry { key, size, mark: Mark::None }).collect();
    PolicyList { name: "", ghost: false, room: None, entries, hand: None }
}

fn has_several_rows(cells: &[Area]) -> bool {
    cells.first().zip(cells.last()).is_some_and(|(first, last)| first.y < last.y)
}

/// Labels the two ends of a single list in `row`, and points at the policy's hand. If the list has
/// several rows, its last label goes into `bottom_line`, unless that area is empty.
fn draw_captions(
    sketch: &mut Sketch,
    policy: Policy,
    section: &Section,
    row: Area,
    bottom_line: Area,
) {
    if let Some(cell) = section.list.hand.and_then(|hand| section.cells.get(hand)) {
        sketch.rect(*cell, CARD_CORNER * sketch.em, Style::filled(tint(Token::Gold)));
        let pointer =
            Area::of_disc(cell.top_middle().up(MARK_ARM * sketch.em), MARK_ARM * sketch.em);
        sketch.path(
            &Path::in_area(pointer, &[(0.0, 0.0), (1.0, 0.0), (0.5, 1.2)]).close(),
            Style::filled(Token::Ink),
        );
        sketch.keep_clear(pointer);
        sketch.label(Text::name("hand").small().optional(), Place::left_of(pointer.in_row(row)));
    }

    let (first, last) = match policy {
        Policy::Lru => ("just used", "evicted next"),
        Policy::Fifo => ("newest", "oldest: evicted next"),
        Policy::Lifo => ("oldest", "newest: evicted next"),
        Policy::Mru => ("used long ago", "just used"),
        Policy::Lfu => ("most reads", "fewest: evicted next"),
        Policy::Random => ("any of them may go", ""),
        _ => ("newest", "oldest"),
    };
    let row = row.padded(sketch.space.medium, 0.0);
    sketch.label(Text::soft(first).optional(), Place::left_in(row));
    let text = Text::soft(last).optional();
    if !has_several_rows(&section.cells) {
        sketch.label(text, Place::right_in(row));
    } else if let Some(cell) = section.cells.last()
        && !bottom_line.is_empty()
        && !last.is_empty()
    {
        if section.list.entries.len() == section.cells.len() {
            sketch.rect(*cell, CELL_CORNER * sketch.em, Style::line(WIRE, THIN).dashed());
        }
        let below = Area::around(cell.middle(), sketch.width_of(&text) + sketch.space.small, 0.0)
            .in_row(bottom_line);
        sketch.label(text, Place::inside(below.moved_into(bottom_line)));
    }
}

/// CLOCK's ring and hand. Returns the places on it, in the order of the list.
fn draw_dial(
    sketch: &mut Sketch,
    node: &Node,
    list: &PolicyList,
    places: usize,
    room: Area,
) -> Vec<Area> {
    const OF_HEIGHT: f32 = 0.36;
    let size = (OF_HEIGHT * room.h).min(room.w / places.max(2) as f32);
    let ring =
        room.narrowed_to(room.h.max(size * places as f32 * 0.8).min(room.w)).inset(size / 2.0);

    // The model rotates its queue. Here the oldest entry keeps its place, so that the hand turns
    // instead.
    let age = |index: &usize| {
        let key = list.entries.get(*index)?.key;
        Some((node.entry(key).map(|entry| entry.stored_at), key))
    };
    let oldest = (0..list.entries.len()).min_by_key(age).unwrap_or(0);
    let place = |index: usize| {
        let unit = sketch::Point::new(0.5, 0.5)
            .on_circle(0.5, (oldest as f32 - index as f32) / places as f32);
        Area::around(ring.point(unit.x, unit.y), size, size)
    };
    sketch.path(&Path::default().arc(ring, 0.0, 1.0), Style::line(WIRE, THIN));
    sketch.circle(ring.middle(), THICK, Style::filled(Token::Ink));
    let tip = place(list.hand.unwrap_or(0)).middle().towards(ring.middle(), size / 2.0);
    sketch.arrow(ring.middle(), tip, Style::line(Token::Ink, THICK));
    (0..places).map(place).collect()
}

/// The latest evicted product falls off the shelf's end, beside the last product's cell.
fn draw_evicted(sketch: &mut Sketch, picture: &Picture, node: &Node, last: Option<Area>) {
    let latest = picture.world.tally(node).victims.back();
    let Some(victim) = latest.filter(|victim| node.up && node.entry(victim.key).is_none()) else {
        return;
    };

    let [air, name] = picture.layout.drop.rows(0.0, [Track::rest(), sketch.lines(1)]);
    let air = match last.filter(|cell| picture.has(Extra::Order) && cell.h < air.h / 2.0) {
        Some(cell) => air.bottom_part(cell.h.max(MIN_FALL_HEIGHT * sketch.em).min(air.h)),
        None => air,
    };
    let size = (ICON * sketch.em).max(air.h / 4.0).min(air.shorter_side() / 1.5);
    let start = air.point(0.05, 0.3);
    let end = air.point(0.62, 1.0).up(size / 2.0);
    let fall = |end| Path::at(start).bend_to(air.point(0.6, 0.3), end);
    sketch.path(&fall(end.up(0.7 * size)), Style::line(WIRE, THIN).dashed());
    let middle = fall(end).point_at(between(picture.at, victim.at, victim.at + GLIDE));
    if picture.world.is_absent(victim.key) {
        pieces::product(sketch, picture.world, victim.key, middle, size);
    } else {
        let ink = faded(picture.world.naming.colour(victim.key));
        pieces::sign(sketch, picture.world, victim.key, middle, size, ink);
    }
    sketch.label(
        Text::soft("evicted").or("out").optional(),
        Place::right_in(name.split_left(sketch.em).1),
    );
}
