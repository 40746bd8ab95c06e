//! PostgreSQL's table storage, the *heap*: the versions of the rows (*tuples*) in the order in
//! which they were written, and the transactions that wrote them.
//!
//! Commits are numbered, so a snapshot is just the number of commits before it was taken.

use crate::model::sql::{Cells, Record};
use crate::model::{Id, Mode, Session, Status};
use std::collections::BTreeMap;

/// An index into the list of all transactions.
pub type TransactionId = u32;
/// An index into the list of all tuples.
pub type VersionId = u32;
/// PostgreSQL's own number for a transaction, which it gets at its first write or row lock.
pub type Xid = u32;

#[derive(Clone, Debug, Hash)]
pub struct Tuple {
    pub id: Id,
    /// `None`: this only marks that its predecessor is deleted.
    pub value: Option<Cells>,
    /// `None` for the rows with which the table began.
    pub writer: Option<TransactionId>,
    pub predecessor: Option<VersionId>,
    /// Written by the latest update or delete, which may have been undone.
    successor: Option<VersionId>,
    /// Whether an entry of the index points here. An update adds none: a reader follows the
    /// successors.
    pub is_indexed: bool,
    pub lockers: Vec<(TransactionId, Mode)>,
}

/// Returned for a `VersionId` that does not exist, so that a lookup cannot panic.
static NO_TUPLE: Tuple = Tuple::new(0, None, None);

impl Tuple {
    const fn new(id: Id, value: Option<Cells>, writer: Option<TransactionId>) -> Tuple {
        Tuple {
            id,
            value,
            writer,
            predecessor: None,
            successor: None,
            is_indexed: false,
            lockers: Vec::new(),
        }
    }

    pub fn row(&self) -> Option<Record> {
        Some((self.id, self.value.clone()?))
    }
}

#[derive(Clone, Copy, Debug, Hash)]
struct Transaction {
    session: Session,
    status: Status,
    xid: Option<Xid>,
    /// Its place among all commits, from 1.
    commit: Option<u32>,
}

#[derive(Clone, Debug, Hash)]
pub struct Heap {
    tuples: Vec<Tuple>,
    transactions: Vec<Transaction>,
    commits: u32,
    next_xid: Xid,
}

impl Heap {
    pub fn new(rows: &[Record]) -> Heap {
        let tuple = |(id, cells): &Record| Tuple {
            is_indexed: true,
            ..Tuple::new(*id, Some(cells.clone()), None)
        };
        Heap {
            tuples: rows.iter().map(tuple).collect(),
            transactions: Vec::new(),
            commits: 0,
            next_xid: 0,
        }
    }

    pub fn tuples(&self) -> &[Tuple] {
        &self.tuples
    }

    pub fn tuple(&self, version: VersionId) -> &Tuple {
        self.tuples.get(version as usize).unwrap_or(&NO_TUPLE)
    }

    pub fn versions(&self) -> std::ops::Range<VersionId> {
        0..self.tuples.len() as VersionId
    }

    pub fn commits(&self) -> u32 {
        self.commits
    }

    pub fn next_xid(&self) -> Xid {
        self.next_xid
    }

    fn transaction(&self, id: TransactionId) -> Option<&Transaction> {
        self.transactions.get(id as usize)
    }

    pub fn session(&self, id: TransactionId) -> Session {
        self.transaction(id).map_or(0, |transaction| transaction.session)
    }

    pub fn xid(&self, id: TransactionId) -> Option<Xid> {
        self.transaction(id)?.xid
    }

    pub fn commit_number(&self, id: TransactionId) -> Option<u32> {
        self.transaction(id)?.commit
    }

    /// The rows with which the table began have no writer, and count as committed.
    pub fn status(&self, writer: Option<TransactionId>) -> Status {
        writer
            .and_then(|id| self.transaction(id))
            .map_or(Status::Committed, |transaction| transaction.status)
    }

    pub fn is_open(&self, id: TransactionId) -> bool {
        self.status(Some(id)) == Status::Open
    }

    /// The `xmin` of a snapshot that is taken now: all smaller xids have ended.
    pub fn oldest_running_xid(&self) -> Xid {
        let running =
            self.transactions.iter().filter(|transaction| transaction.status == Status::Open);
        running.filter_map(|transaction| transaction.xid).min().unwrap_or(self.next_xid)
    }

    pub fn begin(&mut self, session: Session) -> TransactionId {
        self.transactions.push(Transaction {
            session,
            status: Status::Open,
            xid: None,
            commit: None,
        });
        self.transactions.len() as TransactionId - 1
    }

    pub fn assign_xid(&mut self, id: TransactionId) {
        if let Some(transaction) = self.transactions.get_mut(id as usize)
            && transaction.xid.is_none()
        {
            transaction.xid = Some(self.next_xid);
            self.next_xid += 1;
        }
    }

    pub fn end(&mut self, id: TransactionId, status: Status) {
        let Some(transaction) = self.transactions.get_mut(id as usize) else { return };
        transaction.status = status;
        if status == Status::Committed {
            self.commits += 1;
            transaction.commit = Some(self.commits);
        }
    }

    /// Whether a writer was among the first `snapshot` commits.
    pub fn is_in_snapshot(&self, writer: Option<TransactionId>, snapshot: u32) -> bool {
        writer.is_none_or(|writer| {
            self.commit_number(writer).is_some_and(|commit| commit <= snapshot)
        })
    }

    /// The version that replaces or deletes this one, unless that change was undone.
    pub fn successor(&self, version: VersionId) -> Option<VersionId> {
        self.tuple(version)
            .successor
            .filter(|next| self.status(self.tuple(*next).writer) != Status::Undone)
    }

    /// Whether the reader sees the write that made this version, but not the one that replaced it.
    pub fn is_visible(&self, version: VersionId, reader: TransactionId, snapshot: u32) -> bool {
        let is_seen = |version: VersionId| {
            let writer = self.tuple(version).writer;
            writer == Some(reader) || self.is_in_snapshot(writer, snapshot)
        };
        self.tuple(version).value.is_some()
            && is_seen(version)
            && !self.successor(version).is_some_and(is_seen)
    }

    /// The newest version of each id after this many commits, in the order of the ids.
    pub fn newest_committed(&self, snapshot: u32) -> Vec<VersionId> {
        let mut newest = BTreeMap::new();
        for version in self.versions() {
            let tuple = self.tuple(version);
            if !self.is_in_snapshot(tuple.writer, snapshot) {
                continue;
            }
            // The order of the commits counts first: an insert that has waited for a delete is
            // written before it, but commits after it.
            let order = (tuple.writer.and_then(|writer| self.commit_number(writer)), version);
            let latest = newest.entry(tuple.id).or_insert(order);
            *latest = order.max(*latest);
        }
        newest.into_values().map(|(_, version)| version).collect()
    }

    /// The entries of the index, in its order.
    pub fn index(&self) -> Vec<VersionId> {
        self.sorted_by_id(self.versions().filter(|version| self.tuple(*version).is_indexed))
    }

    fn sorted_by_id(&self, versions: impl Iterator<Item = VersionId>) -> Vec<VersionId> {
        let mut sorted: Vec<VersionId> = Vec::new();
        for version in versions {
            let place =
                sorted.partition_point(|other| self.tuple(*other).id <= self.tuple(version).id);
            sorted.insert(place, version);
        }
        sorted
    }

    /// The versions of a row, from the one to which the index points.
    pub fn chain(&self, first: VersionId) -> impl Iterator<Item = VersionId> {
        let versions = std::iter::successors(Some(first), |version| self.successor(*version));
        versions.filter(|version| self.tuple(*version).value.is_some())
    }

    /// Writes a new row, which is not in the index yet.
    pub fn insert(&mut self, (id, value): Record, writer: TransactionId) -> VersionId {
        self.tuples.push(Tuple::new(id, Some(value), Some(writer)));
        self.versions().end - 1
    }

    /// Writes the successor of a version. Without a value, that deletes the row.
    pub fn replace(&mut self, old: VersionId, value: Option<Cells>, writer: TransactionId) {
        let new = self.versions().end;
        self.tuples.push(Tuple {
            predecessor: Some(old),
            ..Tuple::new(self.tuple(old).id, value, Some(writer))
        });
        self.change(old, |tuple| tuple.successor = Some(new));
    }

    pub fn change(&mut self, version: VersionId, change: impl FnOnce(&mut Tuple)) {
        if let Some(tuple) = self.tuples.get_mut(version as usize) {
            change(tuple);
        }
    }
}
