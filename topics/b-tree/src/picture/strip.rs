//! Draws the pages of one level side by side as small *tiles*, each filled as high as it is full.

use super::{CACHED, QUIET, READ, add_box, bar_in};
use crate::model::PageId;
use crate::store::CachedTree;
use draw::scene::Ink;
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// Where there are more pages than fit at this size, each tile shows one of its pages.
const TILE_WIDTH: Em = Em(1.05);
pub const TILE_HEIGHT: Em = Em(1.35);
const MIN_FILLING_HEIGHT_PX: f32 = 2.0;
const MARK_SIZE: Em = Em(0.55);
const MAX_LEAF_WIDTH: Em = Em(2.2);
const MIN_LEAF_HEIGHT: Em = Em(2.2);

pub fn columns(em: f32, band: Area, pages: usize) -> usize {
    pages.min((band.w / (TILE_WIDTH * em)) as usize).max(1)
}

/// The column that stands for the page at this place of its level.
pub fn column_of(em: f32, band: Area, place: usize, pages: usize) -> Area {
    let columns = columns(em, band, pages);
    bar_in(band, place * columns / pages.max(1), columns)
}

/// Draws the pages of one level as tiles, in up to `rows` rows.
///
/// Returns two points to which a label can point: the bottom middle of the last uncached tile in
/// the lowest row, and the bottom middle of the last cached tile in that row.
pub fn draw_level(
    sketch: &mut Sketch,
    area: Area,
    tree: &CachedTree,
    pages: &[PageId],
    rows: usize,
    shows_cache: bool,
) -> [Option<Point>; 2] {
    const JOINT_PX: f32 = 3.0;
    // Indices into `paths` and `label_points`.
    const ONLY_ON_DISK: usize = 0;
    const IN_CACHE: usize = 1;
    let columns = columns(sketch.em, area, pages.len());
    let rows = rows.min(pages.len() / columns).max(1);

    // Each kind of tile has two paths: the backgrounds, and the fillings.
    let mut paths: [[Path; 2]; 2] = Default::default();
    let mut label_points = [None; 2];
    for tile in 0..columns * rows {
        // The tiles sample the pages evenly, from the first page to the last.
        let page_index = tile * pages.len().saturating_sub(1) / (columns * rows - 1).max(1);
        let Some(id) = pages.get(page_index) else { continue };
        let page = tree.tree.page(*id);
        let bounds = if page.is_leaf() { tree.tree.format.leaf } else { tree.tree.format.inner };
        let slot = bar_in(area, tile / rows, columns).grid(1, rows, JOINT_PX).cell(tile % rows);
        let kind = if shows_cache && tree.cache.holds(*id) { IN_CACHE } else { ONLY_ON_DISK };
        let [backgrounds, fillings] = &mut paths[kind];
        add_box(backgrounds, slot);
        add_box(
            fillings,
            slot.bottom_part(
                (slot.h * page.keys.len() as f32 / bounds.most as f32).max(MIN_FILLING_HEIGHT_PX),
            ),
        );
        let is_in_lowest_row = tile % rows + 1 == rows;
        if is_in_lowest_row {
            label_points[kind] = Some(slot.bottom_middle());
        }
    }

    for ([backgrounds, fillings], ink) in paths.iter().zip([QUIET, CACHED.into()]) {
        sketch.path(backgrounds, Style::filled(Ink { alpha: ink.alpha / 3, ..ink }));
        sketch.path(fillings, Style::filled(ink));
    }
    label_points
}

/// The indices in `leaves` of the leaves that the latest operations went to, each once.
pub fn recent_leaves(tree: &CachedTree, leaves: &[PageId]) -> Vec<usize> {
    let mut places = Vec::new();
    for leaf in tree.recent.iter().map(|key| tree.tree.descend(*key).end().page) {
        places.extend(
            leaves.iter().position(|other| *other == leaf).filter(|place| !places.contains(place)),
        );
    }
    places
}

/// A triangle that points down at a place.
pub fn mark(sketch: &mut Sketch, at: Point) {
    let size = MARK_SIZE * sketch.em;
    let area = Area::around(at.up(size / 2.0 + HAIRLINE), size, size);
    sketch.path(
        &Path::through([area.bottom_middle(), area.top_left(), area.top_right()]).close(),
        Style::filled(READ),
    );
}

/// Draws a small tree's leaves under its name, with a bar for each key. The keys of the latest
/// operations are highlighted. There is room for `slots` leaves.
pub fn draw_summary(sketch: &mut Sketch, area: Area, tree: &CachedTree, name: &str, slots: usize) {
    const KEY_BAR_HEIGHT_SHARE: f32 = 0.72;
    let em = sketch.em;
    let leaves = tree.tree.leaves();
    let recent = recent_leaves(tree, &leaves);
    let marks = Track::fixed(MARK_SIZE * em);
    let (title, rest) = area.split_top(em + sketch.space.tiny);
    let [_, strip, footer] = rest.rows(
        0.0,
        [marks, Track::rest().at_least(MIN_LEAF_HEIGHT * em), sketch.lines(1).optional()],
    );

    let size = format!("in {} {}", leaves.len(), if leaves.len() == 1 { "leaf" } else { "leaves" });
    let details = Text::soft(&tree.fill_words()).then(Text::soft(&size).optional());
    sketch.label(Text::name(name).small().then(details.optional()), Place::left_in(title));

    let strip = strip.left_part(MAX_LEAF_WIDTH * em * slots as f32);
    let capacity = tree.tree.format.leaf.most as usize;
    let [mut key_bars, mut recent_key_bars]: [Path; 2] = Default::default();
    for (place, id) in leaves.iter().enumerate() {
        let page = bar_in(strip, place, slots);
        let is_recent = recent.contains(&place);
        let outline =
            if is_recent { Style::line(READ, MEDIUM) } else { Style::line(WIRE, HAIRLINE) };
        sketch.rect(page, CELL_CORNER * em, outline);
        if is_recent {
            mark(sketch, page.top_middle());
        }
        for (slot, key) in tree.tree.page(*id).keys.iter().take(capacity).enumerate() {
            let row = page.inset((CELL_CORNER * em).min(page.w / 5.0)).row(slot, capacity);
            let bars = if tree.recent.contains(key) { &mut recent_key_bars } else { &mut key_bars };
            add_box(bars, row.flattened_to(KEY_BAR_HEIGHT_SHARE * row.h));
        }
    }

    sketch.path(&key_bars, Style::filled(QUIET));
    sketch.path(&recent_key_bars, Style::filled(READ));
    let latest = format!(
        "the last {} went to {}",
        count(tree.recent.len(), "key"),
        count(recent.len(), "page")
    );
    sketch.label(Text::soft(&latest).optional(), Place::aligned_in(footer, 0.0, 1.0));
}
