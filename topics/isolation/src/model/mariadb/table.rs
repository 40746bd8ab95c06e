//! The records of the primary key, each with its chain of versions.
//!
//! A deleted row stays as a delete-marked record, which can be locked and which bounds a gap.
//! InnoDB purges such records in the background, at no fixed time. Here that time never comes.

use crate::model::sql::{self, Cells, value_of};
use crate::model::{Id, Session, Status, Version};

/// What a record lock is attached to. A gap belongs to the place after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Place {
    Record(Id),
    /// The mark after the last record.
    Supremum,
}

/// The numbers of the versions that were the newest committed ones at some moment.
pub type ReadView = Vec<u32>;

#[derive(Clone, Debug, Hash)]
pub struct Table {
    /// Every version that was ever written. Its index is its number.
    pub versions: Vec<Version>,
    /// The cells of each version.
    pub contents: Vec<Option<Cells>>,
    /// In the order of the ids.
    records: Vec<Record>,
}

#[derive(Clone, Debug, Hash)]
struct Record {
    id: Id,
    /// The numbers of the versions that have not been undone, oldest first.
    chain: Vec<u32>,
}

impl Table {
    pub fn new(rows: &[sql::Record]) -> Self {
        let mut table = Self { versions: Vec::new(), contents: Vec::new(), records: Vec::new() };
        for (id, cells) in rows {
            table.push(*id, Some(cells.clone()), None);
        }
        table
    }

    pub fn ids(&self) -> impl DoubleEndedIterator<Item = Id> {
        self.records.iter().map(|record| record.id)
    }

    /// The number of rows as the optimizer knows it, with uncommitted changes.
    pub fn rows(&self) -> usize {
        let newest = self.ids().filter_map(|id| self.newest(id));
        newest.filter(|(_, version)| version.value.is_some()).count()
    }

    pub fn cells(&self, number: u32) -> Option<Cells> {
        self.contents.get(number as usize)?.clone()
    }

    pub fn committed_cells(&self, id: Id) -> Option<Cells> {
        let (number, _) = self.newest_committed(id)?;
        self.cells(number)
    }

    pub fn after(&self, id: Id) -> Place {
        self.ids().find(|&other| other > id).map_or(Place::Supremum, Place::Record)
    }

    pub fn before(&self, place: Place) -> Option<Id> {
        match place {
            Place::Record(id) => self.ids().rfind(|&other| other < id),
            Place::Supremum => self.ids().next_back(),
        }
    }

    /// The newest version of a record that passes the test, with its number.
    pub fn newest_where(
        &self,
        id: Id,
        test: &dyn Fn(u32, Version) -> bool,
    ) -> Option<(u32, Version)> {
        let record = self.records.iter().find(|record| record.id == id)?;
        let numbered = |&number: &u32| Some((number, *self.versions.get(number as usize)?));
        let mut newest_first = record.chain.iter().rev().filter_map(numbered);
        newest_first.find(|&(number, version)| test(number, version))
    }

    pub fn newest(&self, id: Id) -> Option<(u32, Version)> {
        self.newest_where(id, &|_, _| true)
    }

    pub fn newest_committed(&self, id: Id) -> Option<(u32, Version)> {
        self.newest_where(id, &|_, version| version.status == Status::Committed)
    }

    /// The open transaction that has written the record. That alone locks it, without an entry in
    /// the lock queue.
    pub fn implicit_holder(&self, id: Id) -> Option<Session> {
        let (_, version) = self.newest(id)?;
        if version.status == Status::Open { version.writer } else { None }
    }

    pub fn read_view(&self) -> ReadView {
        self.ids().filter_map(|id| self.newest_committed(id)).map(|(number, _)| number).collect()
    }

    pub fn write(&mut self, session: Session, id: Id, cells: Option<Cells>) {
        self.push(id, cells, Some(session));
    }

    fn push(&mut self, id: Id, cells: Option<Cells>, writer: Option<Session>) {
        let number = self.versions.len() as u32;
        let status = if writer.is_some() { Status::Open } else { Status::Committed };
        self.versions.push(Version { id, value: cells.as_deref().map(value_of), writer, status });
        self.contents.push(cells);
        let position = self.records.partition_point(|record| record.id < id);
        match self.records.get_mut(position) {
            Some(record) if record.id == id => record.chain.push(number),
            _ => self.records.insert(position, Record { id, chain: vec![number] }),
        }
    }

    /// The length of the undo log of the session's transaction.
    pub fn changes(&self, session: Session) -> u32 {
        self.versions.iter().filter(|version| is_open_by(version, session)).count() as u32
    }

    pub fn commit(&mut self, session: Session) {
        for version in self.versions.iter_mut().filter(|version| is_open_by(version, session)) {
            version.status = Status::Committed;
        }
    }

    /// Undoes the session's last change. Returns the id of the record if the record is gone with
    /// the change.
    pub fn undo_last(&mut self, session: Session) -> Option<Id> {
        let version = self.versions.iter_mut().rfind(|version| is_open_by(version, session))?;
        version.status = Status::Undone;
        let id = version.id;
        let record = self.records.iter_mut().find(|record| record.id == id)?;
        record.chain.pop();
        let is_gone = record.chain.is_empty();
        self.records.retain(|record| !record.chain.is_empty());
        is_gone.then_some(id)
    }
}

/// Whether the session has written this version, and has neither committed nor undone it.
pub fn is_open_by(version: &Version, session: Session) -> bool {
    version.status == Status::Open && version.writer == Some(session)
}
