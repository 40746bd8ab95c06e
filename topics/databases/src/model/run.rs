//! The only way in which an operation reaches cells, so that none is touched without being counted.

use super::site::{Field, Value};
use super::store::{Copies, Layout, Place, Records, Shelf, Store};
use std::collections::BTreeMap;
use std::ops::Range;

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

pub(super) struct Run<'a> {
    store: &'a mut Store,
    touches: Vec<Touch>,
    /// The index in `touches` of each touched cell.
    known: BTreeMap<Place, usize>,
    /// The record of the latest touch.
    at: Option<(Shelf, u32)>,
    /// Whether the next record is reached by reading on.
    is_scanning: bool,
}

impl<'a> Run<'a> {
    pub fn new(store: &'a mut Store) -> Run<'a> {
        Run { store, touches: Vec::new(), known: BTreeMap::new(), at: None, is_scanning: false }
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

    pub fn has(&self, shelf: Shelf) -> bool {
        self.store.has(shelf)
    }

    pub fn length(&self, shelf: Shelf) -> u32 {
        self.store.records(shelf).len() as u32
    }

    /// The positions of the wanted cells in a record. Like finding a key, finding them is not
    /// counted.
    pub fn positions(
        &self,
        shelf: Shelf,
        record: u32,
        is_wanted: &dyn Fn(Value) -> bool,
    ) -> Vec<u32> {
        let cells = self.store.records(shelf).get(record as usize).into_iter().flatten();
        (0..).zip(cells).filter(|(_, value)| is_wanted(**value)).map(|(cell, _)| cell).collect()
    }

    fn touch(&mut self, place: Place, is_write: bool) {
        let record = Some((place.shelf, place.record));
        let is_jump = self.at != record && !self.is_scanning;
        self.at = record;
        let index = *self.known.entry(place).or_insert(self.touches.len());
        match self.touches.get_mut(index) {
            Some(earlier) => earlier.is_write |= is_write,
            None => self.touches.push(Touch { place, is_write, is_jump }),
        }
    }

    pub fn cell(&mut self, shelf: Shelf, record: u32, cell: u32) -> Option<Value> {
        let place = Place { shelf, record, cell };
        let value = self.store.value(place)?;
        self.touch(place, false);
        Some(value)
    }

    pub fn record(&mut self, shelf: Shelf, record: u32) -> Vec<Value> {
        (0..).map_while(|cell| self.cell(shelf, record, cell)).collect()
    }

    /// Reads the cells of a record that have one of these fields.
    pub fn fields(&mut self, shelf: Shelf, record: u32, fields: &[Field]) -> Vec<Value> {
        let cells = self.positions(shelf, record, &|value| fields.contains(&value.field));
        cells.into_iter().filter_map(|cell| self.cell(shelf, record, cell)).collect()
    }

    /// Reads neighbouring records with one jump, until one of them is the last that is needed.
    pub fn read_on(
        &mut self,
        shelf: Shelf,
        range: Range<u32>,
        is_last: &dyn Fn(&[Value]) -> bool,
    ) -> Records {
        let mut records = Records::new();
        for record in range {
            records.push(self.record(shelf, record));
            self.is_scanning = true;
            if records.last().is_some_and(|cells| is_last(cells)) {
                break;
            }
        }
        self.is_scanning = false;
        records
    }

    pub fn scan(&mut self, shelf: Shelf) -> Records {
        self.read_on(shelf, 0..self.length(shelf), &|_| false)
    }

    /// The records with this key.
    pub fn range(&self, shelf: Shelf, key: Value) -> Range<u32> {
        let records = self.store.records(shelf);
        let start = records.partition_point(|cells| cells.first() < Some(&key));
        start as u32..records.partition_point(|cells| cells.first() <= Some(&key)) as u32
    }

    /// Reads the cells of all records with this key.
    pub fn get(&mut self, shelf: Shelf, key: Value) -> Vec<Value> {
        self.read_on(shelf, self.range(shelf, key), &|_| false).concat()
    }

    fn records_mut(&mut self, shelf: Shelf) -> Option<&mut Records> {
        self.store.shelves.iter_mut().find(|(known, _)| *known == shelf).map(|(_, records)| records)
    }

    /// Writes a cell, or adds it at the end of its record. Like all writes, it does nothing if the
    /// store has no such shelf.
    pub fn write(&mut self, shelf: Shelf, record: u32, cell: u32, value: Value) {
        let Some(cells) =
            self.records_mut(shelf).and_then(|records| records.get_mut(record as usize))
        else {
            return;
        };
        match cells.get_mut(cell as usize) {
            Some(old) => *old = value,
            None => cells.push(value),
        }
        self.touch(Place { shelf, record, cell }, true);
    }

    /// Overwrites the cell of a record that has the field of `value`.
    pub fn set(&mut self, shelf: Shelf, record: u32, value: Value) {
        if let Some(cell) = self.positions(shelf, record, &|old| old.field == value.field).first() {
            self.write(shelf, record, *cell, value);
        }
    }

    pub fn add_like(&mut self, shelf: Shelf, record: u32, cell: u32) {
        if let Some(likes) = self.cell(shelf, record, cell) {
            self.write(shelf, record, cell, Field::Likes.of(likes.number + 1));
        }
    }

    pub fn append(&mut self, shelf: Shelf, record: u32, values: &[Value]) {
        let end = self.store.records(shelf).get(record as usize).map_or(0, Vec::len) as u32;
        (end..).zip(values).for_each(|(cell, value)| self.write(shelf, record, cell, *value));
    }

    pub fn insert(&mut self, shelf: Shelf, values: &[Value]) {
        let record = self.length(shelf);
        self.records_mut(shelf).into_iter().for_each(|records| records.push(Vec::new()));
        self.append(shelf, record, values);
    }
}
