//! `Run` is the only way in which an operation reaches the cells of a store, so that none is
//! touched without being counted.
//!
//! A store consists of collections (tables, columns or indexes), a collection of records, and a
//! record of cells. Going to another record is a *jump* (a seek), unless a scan simply reads on.

use super::site::{Field, Value};
use super::store::{Collection, Copies, Layout, Place, Records, Store};
use std::collections::BTreeMap;
use std::ops::Range;

/// A read or a write of one cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Touch {
    pub place: Place,
    pub is_write: bool,
    /// Whether the operation came here by a key, a position or a pointer, and not by reading on.
    pub is_jump: bool,
}

/// What an operation did in one store. A cell is listed once, however often it was touched.
#[derive(Clone, Debug, Default, Hash)]
pub struct Trace {
    pub touches: Vec<Touch>,
    pub answer: Vec<Value>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Cost {
    pub cells: u32,
    /// How many of the cells were written.
    pub written: u32,
    pub jumps: u32,
}

impl Cost {
    pub fn add(&mut self, touches: &[Touch]) {
        for touch in touches {
            self.cells += 1;
            self.written += u32::from(touch.is_write);
            self.jumps += u32::from(touch.is_jump);
        }
    }

    /// The cost as one number, if a jump costs as much as `jump_price` cells.
    pub fn total(self, jump_price: u32) -> u32 {
        self.cells + jump_price * self.jumps
    }
}

/// One operation's access to a store, with the cells that it has touched so far.
pub(super) struct Run<'a> {
    store: &'a mut Store,
    touches: Vec<Touch>,
    /// The index in `touches` of each touched cell.
    touch_index: BTreeMap<Place, usize>,
    /// The record of the latest touch.
    at: Option<(Collection, u32)>,
    /// Whether the next record is reached by reading on.
    is_scanning: bool,
}

impl<'a> Run<'a> {
    pub fn new(store: &'a mut Store) -> Run<'a> {
        Run {
            store,
            touches: Vec::new(),
            touch_index: BTreeMap::new(),
            at: None,
            is_scanning: false,
        }
    }

    pub fn finish(self, answer: Vec<Value>) -> Trace {
        Trace { touches: self.touches, answer }
    }

    pub fn layout(&self) -> Layout {
        self.store.layout
    }

    pub fn copies(&self) -> Copies {
        self.store.copies
    }

    pub fn has(&self, collection: Collection) -> bool {
        self.store.has(collection)
    }

    pub fn length(&self, collection: Collection) -> u32 {
        self.store.records(collection).len() as u32
    }

    /// The positions of the wanted cells in a record. Like finding a key, finding them is not
    /// counted.
    pub fn positions(
        &self,
        collection: Collection,
        record: u32,
        is_wanted: &dyn Fn(Value) -> bool,
    ) -> Vec<u32> {
        let cells = self.store.records(collection).get(record as usize).into_iter().flatten();
        (0..).zip(cells).filter(|(_, value)| is_wanted(**value)).map(|(cell, _)| cell).collect()
    }

    fn touch(&mut self, place: Place, is_write: bool) {
        let record = Some((place.collection, place.record));
        let is_jump = self.at != record && !self.is_scanning;
        self.at = record;
        let index = *self.touch_index.entry(place).or_insert(self.touches.len());
        match self.touches.get_mut(index) {
            Some(earlier) => earlier.is_write |= is_write,
            None => self.touches.push(Touch { place, is_write, is_jump }),
        }
    }

    /// Reads one cell.
    pub fn cell(&mut self, collection: Collection, record: u32, cell: u32) -> Option<Value> {
        let place = Place { collection, record, cell };
        let value = self.store.value(place)?;
        let is_write = false;
        self.touch(place, is_write);
        Some(value)
    }

    /// Reads a whole record.
    pub fn record(&mut self, collection: Collection, record: u32) -> Vec<Value> {
        (0..).map_while(|cell| self.cell(collection, record, cell)).collect()
    }

    /// Reads the cells of a record that have one of these fields.
    pub fn fields(&mut self, collection: Collection, record: u32, fields: &[Field]) -> Vec<Value> {
        let cells = self.positions(collection, record, &|value| fields.contains(&value.field));
        cells.into_iter().filter_map(|cell| self.cell(collection, record, cell)).collect()
    }

    /// Reads neighbouring records with one jump, until one of them is the last that is needed.
    pub fn read_on(
        &mut self,
        collection: Collection,
        range: Range<u32>,
        is_last: &dyn Fn(&[Value]) -> bool,
    ) -> Records {
        let mut records = Records::new();
        for record in range {
            records.push(self.record(collection, record));
            self.is_scanning = true;
            if records.last().is_some_and(|cells| is_last(cells)) {
                break;
            }
        }
        self.is_scanning = false;
        records
    }

    pub fn scan(&mut self, collection: Collection) -> Records {
        self.read_range(collection, 0..self.length(collection))
    }

    /// Reads neighbouring records with one jump.
    pub fn read_range(&mut self, collection: Collection, range: Range<u32>) -> Records {
        self.read_on(collection, range, &|_| false)
    }

    /// Scans a collection, and adds up the likes in it.
    pub fn total_likes(&mut self, collection: Collection) -> Value {
        let cells = self.scan(collection).concat();
        Field::Likes.of(Field::Likes.all(&cells).iter().sum())
    }

    /// Scans the posts, and returns the ids of those that contain the word.
    pub fn scan_posts_for(&mut self, word: u32) -> Vec<Value> {
        let posts = self.scan(Collection::Posts);
        let matching = posts.iter().filter(|post| post.iter().any(|cell| cell.has_word(word)));
        matching.filter_map(|post| post.first()).copied().collect()
    }

    /// The records with this key.
    pub fn range(&self, collection: Collection, key: Value) -> Range<u32> {
        let records = self.store.records(collection);
        let start = records.partition_point(|cells| cells.first() < Some(&key));
        let end = records.partition_point(|cells| cells.first() <= Some(&key));
        start as u32..end as u32
    }

    /// Reads the cells of all records with this key.
    pub fn get(&mut self, collection: Collection, key: Value) -> Vec<Value> {
        self.read_range(collection, self.range(collection, key)).concat()
    }

    fn records_mut(&mut self, collection: Collection) -> Option<&mut Records> {
        self.store
            .collections
            .iter_mut()
            .find(|(listed, _)| *listed == collection)
            .map(|(_, records)| records)
    }

    /// Writes a cell, or adds it at the end of its record. Like all writes, it does nothing if the
    /// store has no such collection.
    pub fn write(&mut self, collection: Collection, record: u32, cell: u32, value: Value) {
        let Some(cells) =
            self.records_mut(collection).and_then(|records| records.get_mut(record as usize))
        else {
            return;
        };
        match cells.get_mut(cell as usize) {
            Some(old) => *old = value,
            None => cells.push(value),
        }
        let is_write = true;
        self.touch(Place { collection, record, cell }, is_write);
    }

    /// Overwrites the cell of a record that has the field of `value`.
    pub fn set(&mut self, collection: Collection, record: u32, value: Value) {
        if let Some(cell) =
            self.positions(collection, record, &|old| old.field == value.field).first()
        {
            self.write(collection, record, *cell, value);
        }
    }

    pub fn add_like(&mut self, collection: Collection, record: u32, cell: u32) {
        if let Some(likes) = self.cell(collection, record, cell) {
            self.write(collection, record, cell, Field::Likes.of(likes.number + 1));
        }
    }

    /// Adds cells at the end of a record.
    pub fn append(&mut self, collection: Collection, record: u32, values: &[Value]) {
        let end = self.store.records(collection).get(record as usize).map_or(0, Vec::len) as u32;
        for (cell, value) in (end..).zip(values) {
            self.write(collection, record, cell, *value);
        }
    }

    /// Adds a record at the end of a collection.
    pub fn insert(&mut self, collection: Collection, values: &[Value]) {
        let record = self.length(collection);
        if let Some(records) = self.records_mut(collection) {
            records.push(Vec::new());
        }
        self.append(collection, record, values);
    }
}
