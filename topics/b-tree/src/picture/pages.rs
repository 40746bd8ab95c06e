//! Draws a small tree with every page and every key. Pages that the current operation has read are
//! blue, and those that it has changed are orange. During a split or merge, keys *glide* from their
//! old places to their new ones. A *handle* is a row that the reader can click.

use super::layout::{self, Spot};
use super::{BAR_CORNER, CHANGED, Extra, QUIET, READ};
use crate::database::Database;
use crate::model::{Key, PageId, Splits};
use crate::settings::Action;
use crate::store::{Store, Task};
use crate::subjects;
use draw::motion::lerp;
use draw::scene::{Ink, Token};
use explainer::View;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, tint};
use steps::{Glide, Moment, Touch};
use storage::workload::Operation;

const PAGE_CORNER: Em = Em(0.4);
/// The room under the leaves, in which the row that does not fit hangs.
const MOST_OVERFLOW: Em = Em(3.2);
/// The height of a row that holds a key, and of one that holds it in ordinary size.
const MIN_KEY_HEIGHT: Em = Em(0.85);
const LARGE_KEY: Em = Em(1.5);
/// The ground of a row or a pointer that nothing happens to.
const GROUND: Ink = Ink::with_alpha(Token::Soft, 28);
/// A handle reaches this many pixels beyond its area.
const HANDLE_REACH: f32 = 5.0;

struct Picture<'a> {
    store: &'a Store,
    before: &'a Store,
    glide: Glide<Spot>,
    motion: f32,
    /// The width of the longest key as text.
    key_width: f32,
    shows_cache: bool,
    hides_unread_keys: bool,
    /// Whether the playing step reads a page.
    is_reading: bool,
    /// Rows can be clicked only when the animation has caught up with the tree.
    has_handles: bool,
}

pub fn draw(
    sketch: &mut Sketch,
    area: Area,
    store: &Store,
    moment: &Moment<Database>,
    view: &View,
) {
    let em = sketch.em;
    let tree = &store.main.tree;
    let overflow = Track::rest().at_most(MOST_OVERFLOW * em);
    let [_, stage, overflow, note] =
        area.rows(0.0, [Track::share(0.2), Track::share(9.0), overflow, sketch.note_row(1)]);
    let levels = tree.levels();
    let leaves = levels.last().map_or(&[][..], |leaves| leaves);
    let largest = leaves.last().and_then(|leaf| tree.page(*leaf).keys.last()).copied().unwrap_or(0);
    let key_width = sketch.width_of(&Text::name(&largest.max(10).to_string()).small());

    let layout =
        |state: &Database| layout::layout(state.store().unwrap_or(store), stage, em, key_width);
    let mut picture = Picture {
        store,
        before: moment.before.store().unwrap_or(store),
        glide: moment.glide(layout),
        motion: moment.motion(),
        key_width,
        shows_cache: view.parts.has(Extra::Cache),
        hides_unread_keys: view.parts.has(Extra::HideUnreadKeys),
        is_reading: moment.step().is_some_and(|step| step.touch == Touch::Visited),
        has_handles: moment.is_last_step(),
    };
    picture.set_origins();

    if let (Some(first), Some(last)) = (picture.page(leaves.first()), picture.page(leaves.last())) {
        sketch.hit_area(first.union(last), subjects::LEAVES, "The leaves");
    }
    picture.draw_disk(sketch, leaves);
    picture.draw_links(sketch, leaves);
    levels.iter().flatten().for_each(|id| picture.draw_pointers(sketch, *id));
    levels.iter().flatten().for_each(|id| picture.draw_page(sketch, *id));
    picture.draw_traveller(sketch);

    // The keys that move get their room first.
    for is_changed in [true, false] {
        let pages =
            levels.iter().flatten().filter(|id| store.activity.written.contains(id) == is_changed);
        pages.for_each(|id| picture.draw_keys(sketch, *id));
    }
    picture.draw_names(sketch);
    picture.draw_choices(sketch);
    picture.draw_note(sketch, area, overflow, note);
}

pub fn cached_style() -> Style {
    Style::filled(Token::Card).outlined(Token::Soft, THIN)
}

pub fn disk_style() -> Style {
    Style::filled(Token::Wash).outlined(WIRE, THIN).dashed()
}

impl Picture<'_> {
    fn page(&self, id: Option<&PageId>) -> Option<Area> {
        self.glide.area(&Spot::Page(*id?))
    }

    fn is_seen(&self, id: PageId) -> bool {
        self.store.activity.seen.iter().any(|seen| seen.page == id)
    }

    fn is_on_disk(&self, id: PageId) -> bool {
        self.shows_cache && !self.store.main.cache.holds(id) && !self.is_seen(id)
    }

    /// A new page comes out of its neighbour, and a new signpost out of the row whose key it
    /// copies.
    fn set_origins(&mut self) {
        let Some(change) = &self.store.activity.change else { return };
        if let (Some(new), Some(old)) = (change.after.last(), self.page(change.before.last())) {
            self.glide.enter_from(Spot::Page(*new), old);
        }
        for key in &change.signposts {
            if let Some(row) = self.glide.area(&Spot::Row(*key)) {
                self.glide.enter_from(Spot::Signpost(*key), row);
            }
        }
    }

    /// A grey ground under each run of leaves that are not in the cache.
    fn draw_disk(&self, sketch: &mut Sketch, leaves: &[PageId]) {
        let runs = leaves.chunk_by(|left, right| self.is_on_disk(*left) == self.is_on_disk(*right));
        for run in runs.filter(|run| self.is_on_disk(run[0])) {
            let (Some(first), Some(last)) = (self.page(run.first()), self.page(run.last())) else {
                continue;
            };
            let ground = first
                .union(last)
                .padded(-first.w * layout::LEAF_GAP_SHARE / 2.0, -sketch.space.small);
            sketch.rect(ground, CARD_CORNER * sketch.em, Style::filled(Token::Wash));
        }
    }

    fn draw_links(&self, sketch: &mut Sketch, leaves: &[PageId]) {
        const MIN_LINK_LENGTH_PX: f32 = 5.0;
        const HEIGHT_SHARE: f32 = 0.9;
        // Only the textbook's leaves are linked.
        if self.store.main.tree.format.splits != Splits::Textbook {
            return;
        }

        for pair in leaves.windows(2) {
            let (Some(left), Some(right)) = (self.page(pair.first()), self.page(pair.last()))
            else {
                continue;
            };
            let is_followed =
                pair.iter().all(|id| self.is_seen(*id)) && self.store.activity.change.is_none();
            let style =
                if is_followed { Style::line(READ, THICK) } else { Style::line(WIRE, HAIRLINE) };
            if right.x - left.right() > MIN_LINK_LENGTH_PX {
                sketch.arrow(left.point(1.0, HEIGHT_SHARE), right.point(0.0, HEIGHT_SHARE), style);
            }
        }
    }

    /// How many keys an internal page shows room for.
    fn slots(&self, id: PageId) -> usize {
        let tree = &self.store.main.tree;
        (tree.format.inner.most as usize).max(tree.page(id).keys.len())
    }

    /// The area of a pointer in a page, and the top of the child that it leads to.
    fn way(&self, id: PageId, slot: usize) -> Option<(Area, Point)> {
        let page = self.store.main.tree.page(id);
        let pointer = layout::pointer(self.page(Some(&id))?, slot, self.slots(id));
        Some((pointer, self.page(page.children.get(slot))?.top_middle()))
    }

    /// The colour of the pointer to a child, if the operation has followed it or made it.
    fn pointer_colour(&self, id: PageId, child: PageId) -> Option<Token> {
        let tree = &self.store.main.tree;
        let activity = &self.store.activity;
        if activity.new_pages.contains(&child) {
            return Some(CHANGED);
        }
        let is_linked = tree.format.splits == Splits::Textbook && tree.page(child).is_leaf();
        let first_leaf =
            activity.seen.iter().find(|seen| tree.page(seen.page).is_leaf()).map(|seen| seen.page);
        // A scan reaches later leaves by their links, and not through this pointer.
        let came_by_link = is_linked && first_leaf != Some(child);
        (self.is_seen(id) && self.is_seen(child) && !came_by_link).then_some(READ)
    }

    fn draw_pointers(&self, sketch: &mut Sketch, id: PageId) {
        const MAX_NECK_LENGTH_PX: f32 = 8.0;
        for (slot, child) in self.store.main.tree.page(id).children.iter().enumerate() {
            let Some((pointer, end)) = self.way(id, slot) else { continue };
            let style = self
                .pointer_colour(id, *child)
                .map_or(Style::line(WIRE, HAIRLINE), |colour| Style::line(colour, THICK));
            let neck = end.up(((end.y - pointer.bottom()) / 3.0).min(MAX_NECK_LENGTH_PX));
            sketch.path(&Path::at(pointer.bottom_middle()).sweep_upright_to(neck), style);
            sketch.arrow(neck, end, style);
        }
    }

    fn draw_page(&self, sketch: &mut Sketch, id: PageId) {
        let tree = &self.store.main.tree;
        let activity = &self.store.activity;
        let page = tree.page(id);
        let Some(area) = self.page(Some(&id)) else { return };
        if id == tree.root() {
            sketch.hit_area(area, subjects::ROOT, "The root");
        }

        if id != tree.root() || page.is_leaf() {
            sketch.hit_area(area, subjects::page(id), &format!("Page {}", id + 1));
        }
        let style = if activity.written.contains(&id) {
            cached_style().outlined(CHANGED, THICK)
        } else if self.is_seen(id) {
            cached_style().outlined(READ, THICK)
        } else if self.is_on_disk(id) {
            disk_style()
        } else {
            cached_style()
        };
        sketch.rect(area, (PAGE_CORNER * sketch.em).min(area.w / 5.0), style);
        if !page.is_leaf() {
            self.draw_pointer_slots(sketch, area, id);
        } else if area.w > sketch.em {
            self.draw_free_rows(sketch, area, id);
        }
    }

    fn draw_pointer_slots(&self, sketch: &mut Sketch, area: Area, id: PageId) {
        const MAX_DOT_RADIUS_PX: f32 = 2.4;
        for slot in 0..=self.slots(id) {
            let pointer = layout::pointer(area, slot, self.slots(id));
            let child = self.store.main.tree.page(id).children.get(slot);
            let colour = child.and_then(|child| self.pointer_colour(id, *child));
            sketch.rect(
                pointer.padded(0.0, HAIRLINE),
                BAR_CORNER,
                Style::filled(colour.map_or(GROUND, Ink::from)),
            );
            if child.is_some() {
                let dot = Style::filled(colour.map_or(Token::Soft, |_| Token::Card));
                sketch.circle(pointer.middle(), (pointer.w / 3.0).min(MAX_DOT_RADIUS_PX), dot);
            }
        }
    }

    /// The first free row is a handle that inserts a key.
    fn draw_free_rows(&self, sketch: &mut Sketch, leaf: Area, id: PageId) {
        let capacity = self.store.main.tree.format.leaf.most as usize;
        let used = self.store.main.tree.page(id).keys.len();
        for slot in used..capacity {
            let row = layout::row(leaf, slot, capacity);
            sketch.rect(row, CELL_CORNER * sketch.em, Style::line(Token::Line, HAIRLINE));
            if self.has_handles
                && slot == used
                && let Some(key) = self.store.free_key(id)
            {
                sketch.action_button(
                    row.inset(HANDLE_REACH),
                    &format!("Insert {key}"),
                    &Action::Insert(key),
                );
            }
        }
    }

    fn row_look(&self, key: Key, id: PageId) -> Option<Look> {
        let activity = &self.store.activity;
        let is_found = activity
            .task
            .zip(activity.last_found)
            .is_some_and(|(task, last)| (task.key()..=last).contains(&key));
        let is_inserted =
            activity.task == Some(Task::One(Operation::Put(key))) && !activity.written.is_empty();
        let has_moved = activity.change.as_ref().is_some_and(|change| change.after.contains(&id))
            && !self.before.main.tree.page(id).keys.contains(&key);
        if is_found || is_inserted {
            Some(Look::Solid(READ))
        } else if has_moved {
            Some(Look::Tinted(CHANGED))
        } else {
            None
        }
    }

    fn draw_keys(&self, sketch: &mut Sketch, id: PageId) {
        const SIGNPOST_SHARE: f32 = 0.8;
        let tree = &self.store.main.tree;
        let page = tree.page(id);
        let is_entry = page.is_leaf() || tree.format.has_inner_entries();
        for key in &page.keys {
            let spot = if page.is_leaf() { Spot::Row(*key) } else { Spot::inner(self.store, *key) };
            let Some(area) = self.glide.area(&spot) else { continue };
            let has_risen = self
                .store
                .activity
                .change
                .iter()
                .any(|change| change.parent == id && change.signposts.contains(key));

            let row_look = if is_entry { self.row_look(*key, id) } else { None };
            let look = row_look.or(has_risen.then_some(Look::Tinted(CHANGED)));
            let ink =
                look.map_or(if self.is_on_disk(id) { Token::Soft } else { Token::Ink }, Look::text);
            let is_hidden =
                self.hides_unread_keys && page.is_leaf() && !self.is_seen(id) && look.is_none();
            let all_fit = page
                .keys
                .last()
                .is_some_and(|last| self.key_text(sketch, area, *last, id).is_some());
            let is_readable = all_fit && !is_hidden;
            let text = if is_readable { self.key_text(sketch, area, *key, id) } else { None };
            let bar =
                if page.is_leaf() { area } else { area.flattened_to(SIGNPOST_SHARE * area.h) };
            let corner = CELL_CORNER * sketch.em;
            match look {
                Some(look) => sketch.card(bar, corner, look),
                None if is_hidden => {
                    sketch.rect(bar.scaled(SIGNPOST_SHARE).row(2, 5), THIN, Style::filled(QUIET))
                }
                None if text.is_none() => sketch.rect(bar, BAR_CORNER, Style::filled(QUIET)),
                None if !page.is_leaf() => {}
                None => sketch.rect(
                    bar,
                    corner,
                    Style::filled(if self.is_seen(id) { tint(READ) } else { GROUND }),
                ),
            }

            if page.is_leaf()
                && self.has_handles
                && let Ok(key) = u32::try_from(*key)
            {
                sketch.action_button(
                    area.inset(HANDLE_REACH),
                    &format!("Find {key}"),
                    &Action::Find(key),
                );
            }
            if let Some(text) = text {
                let room =
                    if page.is_leaf() { self.draw_rest_of_row(sketch, area, ink) } else { area };
                sketch.label(text.ink(ink).optional(), Place::inside(room));
            }
        }
    }

    /// `None` for a key that is drawn as a grey bar, because its page is too small to be read.
    fn key_text(&self, sketch: &Sketch, area: Area, key: Key, id: PageId) -> Option<Text> {
        let text = Text::new(&key.to_string());
        let text = if self.is_on_disk(id) { text } else { text.bold() };
        let is_large =
            area.h > LARGE_KEY * sketch.em && sketch.width_of(&text) + sketch.space.small < area.w;
        let text = if is_large { text } else { text.small() };
        (sketch.width_of(&text) <= area.w + 1.0 && area.h >= MIN_KEY_HEIGHT * sketch.em)
            .then_some(text)
    }

    /// In a wide row, a line stands for what follows the key. Returns the room for the key.
    fn draw_rest_of_row(&self, sketch: &mut Sketch, row: Area, ink: Token) -> Area {
        const LINE_SHARE: f32 = 0.78;
        let (key, rest) = row.split_left(self.key_width + sketch.space.large.min(sketch.em));
        if rest.w < MIN_KEY_HEIGHT * sketch.em {
            return row;
        }
        sketch.line(
            rest.left_middle(),
            rest.point(LINE_SHARE, 0.5),
            Style::line(Ink { token: ink, ..QUIET }, MEDIUM),
        );
        key
    }

    /// The key on its way to the page that is being read. It keeps clear of both pages.
    fn draw_traveller(&self, sketch: &mut Sketch) {
        let activity = &self.store.activity;
        let (Some(task), [.., from, to]) = (activity.task, &activity.seen[..]) else { return };
        let children = &self.store.main.tree.page(from.page).children;
        let Some(slot) = children.iter().position(|child| *child == to.page) else { return };
        if self.is_reading
            && let Some((pointer, end)) = self.way(from.page, slot)
        {
            let wire = Path::at(pointer.bottom_middle()).sweep_upright_to(end);
            let at = wire.point_at(lerp(0.15, 0.75, self.motion));
            sketch.message(at, &task.key().to_string(), Look::Solid(READ));
        }
    }

    /// A tree of two levels leaves room beside it to say what its parts hold.
    fn draw_names(&self, sketch: &mut Sketch) {
        let tree = &self.store.main.tree;
        let activity = &self.store.activity;
        let beside = |sketch: &Sketch, page: Area| {
            let head = page
                .top_part(layout::MAX_INNER_PAGE_HEIGHT * sketch.em)
                .moved(sketch.space.small, 0.0);
            Place::right_of(head).within(sketch.stage().right() - head.right())
        };
        if let Some(root) = self.page(Some(&tree.root())) {
            let name = if tree.depth() == 2 && activity.change.is_none() {
                "root, with separator keys"
            } else {
                "root"
            };
            sketch.label(Text::soft(name).or("root"), beside(sketch, root));
        }

        if let Some(last) = self.page(Some(&tree.last_leaf()))
            && tree.depth() == 2
        {
            sketch.label(
                Text::soft("leaves, with rows").or("leaves").optional(),
                beside(sketch, last),
            );
        }
        for id in activity.new_pages.iter().filter(|id| tree.page(**id).is_leaf()) {
            let Some(page) = self.page(Some(id)) else { continue };
            sketch.label(Text::soft("new").optional(), beside_arrow(sketch, page, Side::Right));
        }
    }

    /// The comparison by which the operation has chosen a pointer, at each internal page on its
    /// way.
    fn draw_choices(&self, sketch: &mut Sketch) {
        let activity = &self.store.activity;
        let root_id = self.store.main.tree.root();
        if activity.change.is_some() {
            return;
        }

        let Some((task, root)) = activity.task.zip(self.page(Some(&root_id))) else { return };
        for seen in &activity.seen {
            let choice = self.store.choice(seen.page, task.key());
            let Some((choice, page)) = choice.zip(self.page(Some(&seen.page))) else { continue };
            let text = Text::new(&choice).small().ink(READ);
            if seen.page == root_id {
                sketch.label(text, Place::left_of(page.moved(-sketch.space.small, 0.0)));
            } else {
                // The pointer to the page comes from the middle of the picture, so the outer side
                // is free.
                let side = if page.middle().x < root.x { Side::Left } else { Side::Right };
                sketch.label(text.optional(), beside_arrow(sketch, page, side));
            }
        }
    }

    /// The line of a note crosses no leaf. So a note about an internal page stands beside the root,
    /// or has no line.
    fn draw_note(&self, sketch: &mut Sketch, area: Area, overflow: Area, row: Area) {
        /// How far from a page's side the line ends, as a share of its width.
        const INDENT: f32 = 0.12;
        const ROOT_NAME: Em = Em(4.0);
        const MIN_CORNER_WIDTH: Em = Em(13.0);
        const MIN_TREE_HEIGHT: Em = Em(22.0);
        let tree = &self.store.main.tree;
        let is_full = |id: &PageId| tree.page(*id).keys.len() == tree.format.leaf.most as usize;
        let is_idle = self.store.activity.task.is_none() && self.store.operations == 0;
        let last_leaf = tree.last_leaf();
        let idle =
            (is_idle && is_full(&last_leaf)).then(|| ("This leaf is full.".into(), last_leaf));
        let Some((words, id)) = self.store.activity.note.as_ref().or(idle.as_ref()) else { return };
        let Some((page, root)) = self.page(Some(id)).zip(self.page(Some(&tree.root()))) else {
            return;
        };
        let text = Text::note(words);

        // A long note comes after a split, when no row hangs under a leaf.
        let lines = sketch.height_of(&text.clone().small(), row.w) + sketch.space.tiny;
        let row = overflow.union(row).bottom_part(row.h.max(lines));
        if tree.page(*id).is_leaf() {
            return sketch.note(row, text, page.point(1.0 - INDENT, 1.0));
        }

        let [top, _] = Area { y: area.y.max(root.y - sketch.em), ..area }
            .rows(0.0, [sketch.note_row(2), Track::rest()]);
        let (corner, indent) = if page.middle().x > root.right() {
            (top.right_part(top.right() - root.right() - ROOT_NAME * sketch.em), 1.0 - INDENT)
        } else {
            (top.left_part(root.x - sketch.em - top.x), INDENT)
        };
        let has_room =
            corner.w >= MIN_CORNER_WIDTH * sketch.em && area.h >= MIN_TREE_HEIGHT * sketch.em;
        if has_room && sketch.height_of(&text, corner.w) <= corner.h {
            sketch.note(corner, text, page.point(indent, if page.y > root.y { 0.0 } else { 1.0 }));
        } else {
            sketch.label(text, Place::inside(row));
        }
    }
}

enum Side {
    Left,
    Right,
}

/// Above a page, beside the arrow that leads to it.
fn beside_arrow(sketch: &Sketch, page: Area, side: Side) -> Place {
    let neck =
        Area::around(page.top_middle().up(LINE_HEIGHT * sketch.em / 2.0), sketch.space.medium, 0.0);
    match side {
        Side::Left => Place::left_of(neck),
        Side::Right => Place::right_of(neck),
    }
}
