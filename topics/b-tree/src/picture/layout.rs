//! Places the pages and keys of a small tree. Leaves are columns of rows along the bottom. Inner
//! pages are wide boxes of pointers and separator keys (*signposts*), centred above their children.

use crate::model::{Key, PageId};
use crate::store::Store;
use sketch::{Area, Em};
use steps::Layout;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Spot {
    Page(PageId),
    Row(Key),
    Signpost(Key),
}

/// The share of an inner page's width that its pointers take.
const POINTERS_SHARE: f32 = 0.22;
const LEAF_PADDING_PX: f32 = 3.0;
const READABLE_ROW: Em = Em(1.02);
const MAX_ROW_HEIGHT: Em = Em(2.7);
const MAX_LEAF_WIDTH: Em = Em(12.0);
const MAX_INNER_PAGE_WIDTH: Em = Em(14.5);
const READABLE_INNER_PAGE: Em = Em(1.1);
pub const MAX_INNER_PAGE_HEIGHT: Em = Em(2.4);
/// The distance from one inner level to the next.
const LEAST_PITCH: Em = Em(1.6);
const MOST_PITCH: Em = Em(11.0);
/// The room that a key needs beside its digits.
const AROUND_ROW_KEY: Em = Em(0.6);
const AROUND_SIGNPOST: Em = Em(0.25);
/// The gap between two pages, as a share of the room of one.
pub const LEAF_GAP_SHARE: f32 = 0.14;
const INNER_GAP_SHARE: f32 = 0.08;

impl Spot {
    /// The spot of a key in an inner page. If it is an entry itself, it keeps its spot when it
    /// moves up or down.
    pub fn inner(store: &Store, key: Key) -> Spot {
        if store.main.tree.format.has_inner_entries() {
            Spot::Row(key)
        } else {
            Spot::Signpost(key)
        }
    }
}

/// A row of a leaf. The row that does not fit hangs under the page.
pub fn row(leaf: Area, slot: usize, capacity: usize) -> Area {
    const JOINT_PX: f32 = 1.4;
    let row = leaf.padded(LEAF_PADDING_PX.min(leaf.w / 8.0), LEAF_PADDING_PX).row(slot, capacity);
    let drop = if slot < capacity { 0.0 } else { 2.0 * LEAF_PADDING_PX };
    row.flattened_to((row.h - JOINT_PX).max(0.5)).moved(0.0, drop)
}

/// A pointer of an inner page that has room for this many keys.
pub fn pointer(page: Area, slot: usize, slots: usize) -> Area {
    let w = POINTERS_SHARE * page.w / (slots + 1) as f32;
    Area { x: page.x + (page.w - w) * slot as f32 / slots.max(1) as f32, w, ..page }
}

fn cell(page: Area, slot: usize, slots: usize) -> Area {
    Area::between(
        pointer(page, slot, slots).top_right(),
        pointer(page, slot + 1, slots).bottom_left(),
    )
}

/// Widths that fill at most `room`. If the pages are too many to be read, those in focus stay
/// readable.
fn widths(in_focus: &[bool], room: f32, readable: f32, widest: f32) -> Vec<f32> {
    const MOST_FOR_FOCUS: f32 = 0.72;
    let all = in_focus.len() as f32;
    let focused = in_focus.iter().filter(|is| **is).count() as f32;
    let even = (room / all).min(widest);
    let wide = readable.min(MOST_FOR_FOCUS * room / focused.max(1.0)).max(even);
    let narrow = ((room - wide * focused) / (all - focused).max(1.0)).min(even);
    in_focus.iter().map(|is| if *is { wide } else { narrow }).collect()
}

/// The leaves get room for readable rows first, and then a share of the rest.
fn leaf_height(room: f32, em: f32, rows: f32, inner_levels: f32) -> f32 {
    /// An inner level's height, as a share of the leaves' height.
    const INNER_WEIGHT: f32 = 0.55;
    const LEAST_SHARE: f32 = 0.3;
    let readable = (READABLE_ROW * em * rows + 2.0 * LEAF_PADDING_PX)
        .min(room - LEAST_PITCH * em * inner_levels);
    (room / (1.0 + INNER_WEIGHT * inner_levels))
        .max(readable)
        .min(MAX_ROW_HEIGHT * em * rows)
        .max(LEAST_SHARE * room)
}

/// An inner page takes half of its level, and up to three quarters to be readable.
fn inner_height(pitch: f32, em: f32) -> f32 {
    (READABLE_INNER_PAGE * em).min(0.75 * pitch).max(pitch / 2.0).min(MAX_INNER_PAGE_HEIGHT * em)
}

/// The areas of all pages and keys. `key_width` is the width of the longest key as text.
pub fn layout(store: &Store, stage: Area, em: f32, key_width: f32) -> Layout<Spot> {
    let tree = &store.main.tree;
    let activity = &store.activity;
    let leaf_slots = tree.format.leaf.most as usize;
    let inner_slots = tree.format.inner.most as usize;
    let levels = tree.levels();
    let inner_levels = (levels.len() - 1) as f32;
    let leaf_height = leaf_height(stage.h, em, leaf_slots as f32, inner_levels);
    let pitch = ((stage.h - leaf_height) / inner_levels.max(1.0)).min(MOST_PITCH * em);
    let top = stage.flattened_to(leaf_height + pitch * inner_levels).y;
    let readable_leaf =
        (key_width + AROUND_ROW_KEY * em + LEAF_PADDING_PX) / (1.0 - LEAF_GAP_SHARE);
    let readable_inner = (key_width + AROUND_SIGNPOST * em) * inner_slots as f32
        / (1.0 - POINTERS_SHARE)
        / (1.0 - INNER_GAP_SHARE);

    let mut spots = Layout::new();
    for (depth, level) in levels.iter().enumerate().rev() {
        let is_leaf = depth + 1 == levels.len();
        let is_in_focus = |id: &PageId| {
            activity.written.contains(id) || activity.seen.iter().any(|seen| seen.page == *id)
        };
        let in_focus: Vec<_> = level.iter().map(is_in_focus).collect();
        let widths = if is_leaf {
            widths(&in_focus, stage.w, readable_leaf, MAX_LEAF_WIDTH * em)
        } else {
            widths(
                &in_focus,
                stage.w,
                readable_inner,
                readable_inner.max(MAX_INNER_PAGE_WIDTH * em),
            )
        };
        let h = if is_leaf { leaf_height } else { inner_height(pitch, em) };
        let mut rest: f32 = widths.iter().sum();
        let mut left = if is_leaf { stage.narrowed_to(rest).x } else { stage.x };
        for (id, w) in level.iter().zip(widths) {
            let page = tree.page(*id);
            let middle = |child: Option<&PageId>| {
                spots.get(&Spot::Page(*child?)).map(|area: &Area| area.middle().x)
            };

            // Above the middle of its children, but clear of its neighbours on both sides.
            let children = middle(page.children.first()).zip(middle(page.children.last()));
            let x = children
                .map_or(left, |(first, last)| (first + last - w) / 2.0)
                .min(stage.right() - rest)
                .max(left);
            left = x + w;
            rest -= w;
            let gap = w * if is_leaf { LEAF_GAP_SHARE } else { INNER_GAP_SHARE };
            let area = Area { x, y: top + pitch * depth as f32, w, h }.narrowed_to(w - gap);
            spots.insert(Spot::Page(*id), area);
            for (slot, key) in page.keys.iter().enumerate() {
                if is_leaf {
                    spots.insert(Spot::Row(*key), row(area, slot, leaf_slots));
                } else {
                    let slots = inner_slots.max(page.keys.len());
                    spots.insert(Spot::inner(store, *key), cell(area, slot, slots));
                }
            }
        }
    }
    spots
}
