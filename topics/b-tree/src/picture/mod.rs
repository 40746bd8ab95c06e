//! The pictures: a small tree with every key, the shape of a large one, and a table with its
//! indexes.

mod header;
mod heap;
mod indexes;
mod layout;
mod lsm;
mod pages;
mod shape;
mod strip;

use crate::database::Database;
use crate::store::{Rival, Store};
use crate::{Settings, World, subjects};
use draw::scene::{Ink, Scene, Token};
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Path, Sketch, Style, Text, Track};
use steps::Moment;

/// The colours of what an operation reads, of what it changes, and of the pages in the cache.
const READ: Token = Token::Blue;
const CHANGED: Token = Token::Orange;
const CACHED: Token = Token::Green;
/// The colour of rows that nothing happens to.
const QUIET: Ink = Ink::with_alpha(Token::Soft, 90);
/// The corner radius of a bar that stands for a page or a row, in pixels.
const BAR_CORNER: f32 = 2.0;

/// The height of the summaries of two small trees.
const MIN_SUMMARY_HEIGHT: Em = Em(3.7);
const MAX_SUMMARY_HEIGHT: Em = Em(6.8);
/// The height of any other second tree, as a share of the first one's: if the first shows its keys,
/// and if it does not.
const UNDER_KEYS: f32 = 0.62;
const UNDER_SHAPE: f32 = 0.95;

explainer::parts! {
    pub enum Extra {
        Cache = Part::button("cache", "Page cache").shown_first(),
        Huge = Part::button("huge", "A hundred million keys"),
        Heap = Part::button("heap", "Rows in a heap"),
        HideUnreadKeys = Part::for_steps("hide-unread-keys"),
        HideRival = Part::for_steps("hide-rival"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let mut sketch = Sketch::new(view);
        match moment.after {
            Database::Tree(store) => draw_trees(&mut sketch, store, moment, view),
            Database::Indexes(shop) => indexes::draw(&mut sketch, shop, moment.motion()),
        }
        sketch.finish()
    }
}

/// The operation, the tree, and under a rule another tree to compare it with.
fn draw_trees(sketch: &mut Sketch, store: &Store, moment: &Moment<Database>, view: &View) {
    let shows_cache = view.parts.has(Extra::Cache);
    let shows_huge = view.parts.has(Extra::Huge);
    let shows_keys = store.has_buttons_for_keys();
    let hides_rival = shows_huge || view.parts.has(Extra::HideRival);
    let rival = if hides_rival { None } else { store.rival.as_ref() };
    let shows_heap = view.parts.has(Extra::Heap) && rival.is_none() && !shows_huge && !shows_keys;
    let second = if shows_heap {
        Track::fixed(heap::HEIGHT * sketch.em)
    } else if shows_keys && matches!(rival, Some(Rival::Tree(_))) {
        Track::share(0.25)
            .at_least(MIN_SUMMARY_HEIGHT * sketch.em)
            .at_most(MAX_SUMMARY_HEIGHT * sketch.em)
    } else {
        let share = if shows_keys { UNDER_KEYS } else { UNDER_SHAPE };
        Track::share(share).only_if(rival.is_some() || shows_huge)
    };
    let tracks = [header::track(sketch, store, shows_cache), Track::rest(), second];
    let [header, first, second] = sketch.stage().rows(sketch.space.small, tracks);

    header::draw(sketch, header, store, shows_cache);
    if shows_keys {
        pages::draw(sketch, first, store, moment, view);
    } else {
        shape::draw(sketch, first, store, moment.motion(), shows_cache);
    }

    if second.is_empty() {
        return;
    }
    if shows_heap {
        return heap::draw(sketch, second);
    }

    sketch.line(second.top_left(), second.top_right(), Style::line(Token::Line, HAIRLINE));
    let (_, second) = second.split_top(sketch.space.small);
    let (name, other_name) = store.names();
    match rival {
        Some(Rival::Tree(other)) if shows_keys => {
            let [left, right] = second.columns(sketch.space.large, [Track::rest(); 2]);
            let slots = store.main.tree.leaf_count().max(other.tree.leaf_count());
            sketch.hit_area(right, subjects::RIVAL, other_name);
            strip::draw_summary(sketch, left, &store.main, name, slots);
            strip::draw_summary(sketch, right, other, other_name, slots);
        }
        Some(Rival::Tree(other)) => {
            sketch.hit_area(second, subjects::RIVAL, other_name);
            shape::draw_rival(sketch, second, store, other, shows_cache);
        }
        Some(Rival::Lsm(other)) => lsm::draw(sketch, second, store, other),
        None => shape::draw_huge(sketch, second, store),
    }
}

/// Adds a rectangle to a path, so that many are one shape.
fn add_box(path: &mut Path, area: Area) {
    let top = std::mem::take(path).jump_to(area.top_left()).line_to(area.top_right());
    *path = top.line_to(area.bottom_right()).line_to(area.bottom_left()).close();
}

/// The left part of one of many slots in a row, which leaves a gap to the next.
fn bar_in(row: Area, index: usize, count: usize) -> Area {
    const GAP_SHARE: f32 = 0.2;
    const MAX_GAP_PX: f32 = 4.0;
    let slot = row.column(index, count);
    slot.left_part(slot.w - (GAP_SHARE * slot.w).min(MAX_GAP_PX))
}

/// The operation or the statement that plays.
fn headline(words: &str) -> Text {
    const SCALE: f32 = 1.15;
    Text::name(words).scaled(SCALE).ink(READ).shrinking()
}
