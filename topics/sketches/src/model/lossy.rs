//! Lossy counting (Manku and Motwani 2002): a table of counts that forgets rare items at the end of
//! each window.

use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct Entry {
    /// How often the item has come since it got this entry.
    pub count: u32,
    /// How often it may have come before: once for each window that had ended.
    pub missed: u32,
}

impl Entry {
    /// The most that the true count can be.
    pub fn at_most(self) -> u32 {
        self.count + self.missed
    }
}

#[derive(Clone, Debug, Hash)]
pub struct Lossy {
    window: u32,
    /// How many items the open window has.
    filled: u32,
    ended: u32,
    entries: BTreeMap<Rc<str>, Entry>,
}

impl Lossy {
    /// A table whose counts are too low by at most one for every `window` items of the stream.
    pub fn new(window: u32) -> Self {
        Lossy { window: window.max(1), filled: 0, ended: 0, entries: BTreeMap::new() }
    }

    pub fn add(&mut self, item: &str) {
        self.note(item);
        self.end_full_window();
    }

    /// The first half of `add`.
    pub fn note(&mut self, item: &str) {
        self.filled += 1;
        match self.entries.get_mut(item) {
            Some(entry) => entry.count += 1,
            None => _ = self.entries.insert(item.into(), Entry { count: 1, missed: self.ended }),
        }
    }

    /// The second half of `add`. If the window is full, drops the items that have come at most once
    /// per window, and returns their number.
    pub fn end_full_window(&mut self) -> Option<usize> {
        if self.filled < self.window {
            return None;
        }
        self.filled = 0;
        self.ended += 1;
        let before = self.entries.len();
        self.entries.retain(|_, entry| entry.at_most() > self.ended);
        Some(before - self.entries.len())
    }

    pub fn entry(&self, item: &str) -> Option<Entry> {
        self.entries.get(item).copied()
    }

    pub fn estimate(&self, item: &str) -> u32 {
        self.entry(item).map_or(0, |entry| entry.count)
    }

    pub fn entries(&self) -> impl ExactSizeIterator<Item = (&str, Entry)> {
        self.entries.iter().map(|(item, entry)| (&**item, *entry))
    }

    pub fn window(&self) -> u32 {
        self.window
    }

    pub fn filled(&self) -> u32 {
        self.filled
    }

    /// How many windows have ended. No estimate is too low by more.
    pub fn ended(&self) -> u32 {
        self.ended
    }
}
