//! Shapes that glide from one layout to the next.

use sketch::Area;
use std::collections::BTreeMap;

/// The place of each shape in one state, by a key that stays the same from state to state.
pub type Layout<Key> = BTreeMap<Key, Area>;

pub struct Glide<Key> {
    from: Layout<Key>,
    to: Layout<Key>,
    /// From 0 at the old layout to 1 at the new one.
    motion: f32,
}

/// A shape on its way.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Gliding {
    pub area: Area,
    /// Rises from 0 to 1 for a new shape, and falls for one that goes. It is 1 for all others.
    pub presence: f32,
}

impl<Key: Ord> Glide<Key> {
    pub fn new(from: Layout<Key>, to: Layout<Key>, motion: f32) -> Glide<Key> {
        Glide { from, to, motion }
    }

    /// `None` for a shape that is in neither layout, or has gone.
    pub fn get(&self, key: &Key) -> Option<Gliding> {
        let motion = self.motion;
        match (self.from.get(key), self.to.get(key)) {
            (Some(from), Some(to)) => {
                Some(Gliding { area: from.blended(*to, motion), presence: 1.0 })
            }
            (None, Some(new)) => Some(Gliding { area: *new, presence: motion }),
            (Some(old), None) if motion < 1.0 => {
                Some(Gliding { area: *old, presence: 1.0 - motion })
            }
            _ => None,
        }
    }

    pub fn area(&self, key: &Key) -> Option<Area> {
        self.get(key).map(|shape| shape.area)
    }

    /// Lets a new shape come from this place, such as the page from which it splits off.
    pub fn enter_from(&mut self, key: Key, origin: Area) {
        self.from.entry(key).or_insert(origin);
    }
}
