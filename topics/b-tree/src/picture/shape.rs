//! Draws a tree that is too large to show its keys: a *band* of small pages for each level, joined
//! by pale cones, and the path of the current operation through them.

use super::header::draw_title;
use super::{BAR_CORNER, CHANGED, QUIET, READ, add_box, bar_in, strip};
use crate::model::{PageId, Tree};
use crate::readouts::HUGE;
use crate::store::{CachedTree, Rival, Store, Task, written};
use crate::subjects;
use draw::scene::{Ink, Token};
use explainer::words::{count, number};
use sketch::sizes::{LINE_HEIGHT, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, faded, tint};

const ROOT_WIDTH: Em = Em(3.0);
const MAX_PAGE_WIDTH: Em = Em(4.0);
const MAX_INNER_BAND_HEIGHT: Em = Em(2.0);
const MAX_LEAF_BAND_HEIGHT: Em = Em(9.0);
/// The least height that a note leaves to the tree.
const TREE_OVER_NOTE: Em = Em(17.5);

/// The band of each level, the root first, and the line of text under them.
struct Bands {
    levels: Vec<Area>,
    footer: Area,
    /// Whether the levels are too many for each to have its labels.
    is_crowded: bool,
}

impl Bands {
    /// `widths` has the number of pages of each level. A band's width grows with the logarithm of
    /// that number.
    fn new(sketch: &Sketch, area: Area, widths: &[u64]) -> Bands {
        /// The leaves' share of the height of an average level, and the most that an inner band has
        /// of their width.
        const LEAVES_SHARE: f32 = 0.9;
        const INNER_SHARE: f32 = 0.85;
        let em = sketch.em;
        let (tree, footer) = area.split_bottom(LINE_HEIGHT * em);
        let pitch = tree.h / widths.len().max(2) as f32;
        let (upper, leaf_row) =
            tree.split_bottom((LEAVES_SHARE * pitch).min(MAX_LEAF_BAND_HEIGHT * em));
        let leaves = widths.last().copied().unwrap_or(1);
        let band = |(depth, pages): (usize, &u64)| {
            let spread = (tree.w - ROOT_WIDTH * em) * pages.max(&1).ilog2() as f32
                / leaves.max(2).ilog2() as f32;
            let row = upper.row(depth, widths.len() - 1);
            let is_inner = depth + 1 < widths.len();
            let band = if is_inner {
                row.top_part((row.h / 2.0).min(MAX_INNER_BAND_HEIGHT * em))
                    .narrowed_to(ROOT_WIDTH * em + INNER_SHARE * spread)
            } else {
                leaf_row.narrowed_to(ROOT_WIDTH * em + spread)
            };
            band.narrowed_to(MAX_PAGE_WIDTH * em * *pages as f32)
        };
        Bands {
            levels: widths.iter().enumerate().map(band).collect(),
            footer,
            is_crowded: pitch < PILL_HEIGHT * em,
        }
    }

    fn page(&self, em: f32, levels: &[Vec<PageId>], id: PageId) -> Option<Area> {
        self.levels.iter().zip(levels).find_map(|(band, pages)| {
            let place = pages.iter().position(|page| *page == id)?;
            Some(strip::column_of(em, *band, place, pages.len()))
        })
    }

    /// Draws the cones between the bands, and writes the number of pages beside each inner one.
    fn draw_outline(&self, sketch: &mut Sketch, widths: &[u64]) {
        const CONE: Ink = Ink::with_alpha(Token::Soft, 20);
        for (depth, (pair, pages)) in self.levels.windows(2).zip(widths).enumerate() {
            let [band, below] = *pair else { continue };
            draw_cone(sketch, band, below, CONE);
            let text = match depth {
                0 => Text::soft("root"),
                _ => Text::soft(&count(*pages as usize, "page")).or(&number(*pages as usize)),
            };
            let room = band.x - sketch.space.medium;
            sketch.label(text.optional_if(self.is_crowded), Place::left_of(band).within(room));
        }
    }

    /// A tag beside a page that is read. A tag that is moved into the picture would cover its page.
    fn tag_read(&self, sketch: &mut Sketch, page: Area, text: Text) {
        let frame = sketch.frame().inset(sketch.space.medium);
        // The tag covers no pages: it stands beside a narrow band, and else over the band if there
        // is room.
        let own =
            self.levels.iter().find(|band| band.contains(page.middle()) && band.w < frame.w / 2.0);
        if let Some(band) = own {
            let place = Place::right_of(*band).within(frame.right() - band.right() - sketch.em);
            return sketch.label(text.optional_if(self.is_crowded), place);
        }

        let above = self.levels.iter().rfind(|band| band.y < page.y);
        let is_lifted =
            above.is_some_and(|band| page.y - band.bottom() > 2.0 * (PILL_HEIGHT * sketch.em));
        let page = if is_lifted {
            page.top_part(0.0).moved(0.0, -sketch.em).padded(-sketch.space.large, 0.0)
        } else {
            page
        };
        let place = Place::right_of(page).within(frame.right() - page.right());
        sketch.label(
            text.optional_if(self.is_crowded),
            place.or(Place::left_of(page).within(page.x - frame.x)),
        );
    }
}

/// The pale cone from a page, or a whole level, to the pages below it.
fn draw_cone(sketch: &mut Sketch, from: Area, to: Area, ink: Ink) {
    let corners = [from.bottom_left(), from.bottom_right(), to.top_right(), to.top_left()];
    sketch.path(&Path::through(corners).close(), Style::filled(ink));
}

/// Draws all levels, and the paths of the workload's latest operations. Returns two points for a
/// note to aim at: the bottom of a leaf that is only on the disk, and of one in the cache.
fn draw_tree(
    sketch: &mut Sketch,
    bands: &Bands,
    tree: &CachedTree,
    shows_cache: bool,
    has_workload: bool,
) -> [Option<Point>; 2] {
    bands.draw_outline(sketch, &tree.tree.widths());
    let levels = tree.tree.levels();
    let mut label_points = [None; 2];
    for (band, pages) in bands.levels.iter().zip(&levels) {
        let rows =
            if has_workload { (band.h / (strip::TILE_HEIGHT * sketch.em)) as usize } else { 1 };
        label_points = strip::draw_level(sketch, *band, tree, pages, rows, shows_cache);
    }

    let recent_keys = if has_workload { &tree.recent[..] } else { &[] };
    for key in recent_keys {
        for pair in tree.tree.descend(*key).path.windows(2) {
            let [from, to] = pair else { continue };
            let [Some(from), Some(to)] =
                [from, to].map(|step| bands.page(sketch.em, &levels, step.page))
            else {
                continue;
            };
            let way = Path::at(from.bottom_middle())
                .sweep_upright_to(to.top_middle().up(sketch.space.small));
            sketch.path(&way, Style::line(READ, MEDIUM));
            strip::mark(sketch, to.top_middle());
        }
    }

    let leaves = tree.tree.leaf_count();
    let size = format!(
        "{} {}, {}",
        number(leaves),
        if leaves == 1 { "leaf" } else { "leaves" },
        tree.fill_words()
    );
    let rows = count(tree.tree.key_count(), "row");
    let text =
        Text::soft(&format!("{rows} in {size}")).or(if has_workload { &size } else { &rows });
    sketch.label(text, Place::aligned_in(bands.footer.column(0, 2), 0.0, 1.0));
    label_points
}

pub fn draw(sketch: &mut Sketch, area: Area, store: &Store, motion: f32, shows_cache: bool) {
    let activity = &store.activity;
    let note = sketch.note_row(1).optional().only_if(store.operations == 0 || shows_cache);
    let [area, note] = area.rows(
        sketch.space.large + MEDIUM,
        [Track::rest().at_least(TREE_OVER_NOTE * sketch.em), note],
    );
    let bands = Bands::new(sketch, area, &store.main.tree.widths());

    if store.rival.is_some() || store.operations > 0 {
        let shows_traffic = shows_cache || matches!(store.rival, Some(Rival::Lsm(_)));
        draw_title(
            sketch,
            area,
            store,
            store.names().0,
            shows_traffic.then_some(store.main.cache.traffic),
        );
    }

    if let Some((root, leaves)) = bands.levels.first().zip(bands.levels.last()) {
        sketch.hit_area(*root, subjects::ROOT, "The root");
        sketch.hit_area(*leaves, subjects::LEAVES, "The leaves");
    }
    let label_points = draw_tree(
        sketch,
        &bands,
        &store.main,
        shows_cache,
        activity.task.is_none() && store.operations > 0,
    );
    let Some(task) = activity.task else {
        return draw_cache_note(sketch, note, store, label_points);
    };

    let levels = store.main.tree.levels();
    let em = sketch.em;
    let place = |id: PageId| bands.page(em, &levels, id);
    draw_way(sketch, &bands, store, task, motion, &place);
    if let Some((words, page)) =
        activity.note.as_ref().and_then(|(words, id)| Some((words, place(*id)?)))
    {
        sketch.note(note, Text::note(words).optional_if(note.is_empty()), page.bottom_middle());
    }
}

fn draw_cache_note(
    sketch: &mut Sketch,
    row: Area,
    store: &Store,
    [on_disk, cached]: [Option<Point>; 2],
) {
    let done = store.operations_done();
    let (fate, leaf) = if store.main.cache.traffic.reads > done / 10 {
        ("keep fetching leaves from the disk", on_disk)
    } else {
        ("find their leaves in the cache", cached)
    };
    if let Some(leaf) = leaf
        && done > 0
        && !row.is_empty()
    {
        sketch.note(
            row,
            Text::note(&format!("The {}s {fate}.", store.operation_noun())).optional(),
            leaf,
        );
    }
}

/// The pages that an operation has read, each with the part of the tree that is left to it.
fn draw_way(
    sketch: &mut Sketch,
    bands: &Bands,
    store: &Store,
    task: Task,
    motion: f32,
    place: &dyn Fn(PageId) -> Option<Area>,
) {
    let tree = &store.main.tree;
    let activity = &store.activity;
    let span = |first: PageId, last: PageId| Some(place(first)?.union(place(last)?));
    let leaf_of = |key| tree.descend(key).end().page;
    if let Some(found) =
        activity.last_found.and_then(|last| span(leaf_of(task.key()), leaf_of(last)))
    {
        sketch.rect(found, BAR_CORNER, Style::filled(faded(READ)));
    }

    let path = tree.descend(task.key()).path;
    let mut previous: Option<Point> = None;
    for (depth, step) in path.iter().enumerate().take(activity.seen.len()) {
        let Some(area) = place(step.page) else { continue };
        let children = &tree.page(step.page).children;
        if let Some(below) =
            children.first().zip(children.last()).and_then(|(first, last)| span(*first, *last))
        {
            draw_cone(sketch, area, below, tint(READ));
        }

        if let Some(from) = previous.replace(area.bottom_middle()) {
            let share = if depth + 1 == activity.seen.len() && activity.note.is_none() {
                motion
            } else {
                1.0
            };
            sketch.arrow(from, from.along(area.top_middle(), share), Style::line(READ, MEDIUM));
        }

        sketch.rect(area, BAR_CORNER, Style::filled(READ));
        let read = nth_read(depth);
        let text = Text::tag(&format!("{read}: {}", choices(tree, step.page)), Look::Tinted(READ));
        bands.tag_read(sketch, area, text.or(&read));
    }

    for area in activity.written.iter().filter_map(|id| place(*id)) {
        sketch.rect(area, BAR_CORNER, Style::filled(CHANGED));
    }
}

fn nth_read(depth: usize) -> String {
    format!("read {}", depth + 1)
}

fn choices(tree: &Tree, id: PageId) -> String {
    match (tree.page(id).children.len(), &tree.page(id).keys[..]) {
        (0, [first, .., last]) => format!("rows {} to {}", written(*first), written(*last)),
        (0, keys) => count(keys.len(), "row"),
        (children, _) => format!("picks 1 of {children}"),
    }
}

pub fn draw_rival(
    sketch: &mut Sketch,
    area: Area,
    store: &Store,
    other: &CachedTree,
    shows_cache: bool,
) {
    let bands = Bands::new(sketch, area, &other.tree.widths());
    draw_title(sketch, area, store, store.names().1, shows_cache.then_some(other.cache.traffic));
    draw_tree(sketch, &bands, other, shows_cache, store.operations_done() > 0);
}

/// The tree of a hundred million keys, by arithmetic, with the way of a lookup.
pub fn draw_huge(sketch: &mut Sketch, area: Area, store: &Store) {
    /// Where in each level the lookup reads.
    const WAY_SHARE: f32 = 0.6;
    let widths = store.huge_levels();
    let bands = Bands::new(sketch, area, &widths);
    let leaves = written(widths.last().copied().unwrap_or(0)) + " leaves";
    draw_title(sketch, area, store, &(written(HUGE) + " rows"), None);
    sketch.label(Text::soft(&leaves), Place::aligned_in(bands.footer, 0.0, 1.0));
    sketch.label(Text::soft("computed, not built"), Place::aligned_in(bands.footer, 1.0, 1.0));
    bands.draw_outline(sketch, &widths);
    let mut previous: Option<Point> = None;
    for (depth, (band, pages)) in bands.levels.iter().zip(&widths).enumerate() {
        let columns = strip::columns(sketch.em, *band, *pages as usize);
        let mut boxes = Path::default();
        (0..columns).for_each(|column| add_box(&mut boxes, bar_in(*band, column, columns)));
        sketch.path(&boxes, Style::filled(QUIET));
        let page = bar_in(*band, (WAY_SHARE * columns as f32) as usize, columns);

        sketch.rect(page, BAR_CORNER, Style::filled(READ));
        if let Some(from) = previous.replace(page.bottom_middle()) {
            sketch.line(from, page.top_middle(), Style::line(READ, MEDIUM));
        }
        bands.tag_read(sketch, page, Text::tag(&nth_read(depth), Look::Tinted(READ)));
    }
}
