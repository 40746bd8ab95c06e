//! PostgreSQL's serializable snapshot isolation (Ports & Grittner, 2012).
//!
//! Reads leave *marks* (SIREAD locks) that block nobody. A *conflict* leads from a reader to a
//! concurrent writer of what it has read. Every anomaly needs two conflicts in a row,
//! `first → pivot → last`, in which `last` commits before the other two. When that pattern appears,
//! one transaction is aborted: at once if it is the one that is running (`me`), or else it is
//! *doomed* to fail later.

use super::heap::{Heap, TransactionId, VersionId, Xid};
use crate::model::{Conflict, Failure};
use std::collections::BTreeMap;

/// With more marks on single versions, a transaction marks their page (`max_pred_locks_per_page`).
const MOST_MARKED_VERSIONS: usize = 2;

/// What a read can mark (an SIREAD lock).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Granule {
    Version(VersionId),
    /// Conflicts with every update and delete.
    TablePage,
    /// Conflicts with every write.
    Table,
    /// Conflicts with every insert.
    IndexPage,
}

impl Granule {
    fn covers(self, other: Granule) -> bool {
        match (self, other) {
            (Granule::Table, Granule::TablePage)
            | (Granule::Table | Granule::TablePage, Granule::Version(_)) => true,
            _ => self == other,
        }
    }
}

/// A serializable transaction. It is tracked from its snapshot on, and after its commit while
/// others overlap with it.
#[derive(Clone, Debug, Default, Hash)]
struct Tracked {
    /// The number of commits before its snapshot.
    snapshot: u32,
    /// The oldest xid that was running at its snapshot.
    xmin: Xid,
    has_written: bool,
    /// It has been chosen to fail, and will at its next read, write or commit.
    is_doomed: bool,
    committed: Option<Committed>,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Committed {
    /// Its place among all commits.
    number: u32,
    /// The next xid at that moment.
    finished_before: Xid,
    /// Whether it had a conflict with a writer that committed before it.
    follows_earlier_writer: bool,
}

impl Tracked {
    fn commit(&self) -> Option<u32> {
        self.committed.map(|committed| committed.number)
    }

    /// Only the commit shows that a transaction writes nothing.
    fn is_read_only(&self) -> bool {
        self.committed.is_some() && !self.has_written
    }

    /// Whether it can be `first` in the dangerous pattern, if `last` has this commit number.
    fn can_lead(&self, last_commit: u32) -> bool {
        self.commit().is_none_or(|commit| commit >= last_commit)
            && (!self.is_read_only() || self.snapshot >= last_commit)
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub struct ConflictTracker {
    tracked: BTreeMap<TransactionId, Tracked>,
    /// Oldest first. A write finds its readers in this order, which can decide who of two pivots is
    /// doomed.
    marks: Vec<(TransactionId, Granule)>,
    /// Each is a reader and a writer.
    conflicts: Vec<(TransactionId, TransactionId)>,
}

impl ConflictTracker {
    pub fn begin(&mut self, id: TransactionId, heap: &Heap) {
        self.tracked.insert(
            id,
            Tracked {
                snapshot: heap.commits(),
                xmin: heap.oldest_running_xid(),
                ..Tracked::default()
            },
        );
    }

    pub fn conflicts(&self, heap: &Heap) -> Vec<Conflict> {
        let conflict = |&(reader, writer)| Conflict {
            reader: heap.session(reader),
            writer: heap.session(writer),
        };
        self.conflicts.iter().map(conflict).collect()
    }

    /// Marks what a serializable transaction has read. A coarser mark replaces those that it
    /// covers.
    pub fn lock(&mut self, reader: TransactionId, granule: Granule) {
        let is_covered =
            self.marks.iter().any(|&(owner, mark)| owner == reader && mark.covers(granule));
        if is_covered || !self.tracked.contains_key(&reader) {
            return;
        }
        self.marks.retain(|&(owner, mark)| owner != reader || !granule.covers(mark));
        self.marks.push((reader, granule));

        let own_marks = self.marks.iter().filter(|(owner, _)| *owner == reader);
        let on_versions = own_marks.filter(|(_, mark)| matches!(mark, Granule::Version(_)));
        if on_versions.count() > MOST_MARKED_VERSIONS {
            self.lock(reader, Granule::TablePage);
        }
    }

    /// A reader has looked at a version. `writer` has changed that row outside the reader's
    /// snapshot.
    pub fn after_read(
        &mut self,
        me: TransactionId,
        writer: Option<TransactionId>,
        heap: &Heap,
    ) -> Result<(), Failure> {
        if !self.is_tracked(me)? {
            return Ok(());
        }
        let is_alive = |writer: &TransactionId| {
            self.tracked.get(writer).is_some_and(|writer| !writer.is_doomed)
        };
        match writer.filter(|writer| *writer != me && is_alive(writer)) {
            Some(writer) => self.add_conflict(me, writer, me, heap),
            None => Ok(()),
        }
    }

    /// Adds a conflict from each concurrent reader that has marked one of the touched granules.
    pub fn before_write(
        &mut self,
        me: TransactionId,
        touched: &[Granule],
        heap: &Heap,
    ) -> Result<(), Failure> {
        self.is_tracked(me)?;
        let Some(writer) = self.tracked.get_mut(&me) else { return Ok(()) };
        writer.has_written = true;
        // Its row lock now protects the version better than its own mark does.
        self.marks.retain(|(owner, mark)| {
            !(*owner == me && matches!(mark, Granule::Version(_)) && touched.contains(mark))
        });
        let xmin = writer.xmin;
        let is_concurrent = |reader: &Tracked| {
            !reader.is_doomed
                && reader.committed.is_none_or(|committed| xmin < committed.finished_before)
        };

        let mut readers = Vec::new();
        for granule in touched {
            for &(reader, mark) in &self.marks {
                let is_other_reader = mark == *granule && reader != me;
                if is_other_reader && self.tracked.get(&reader).is_some_and(is_concurrent) {
                    readers.push(reader);
                }
            }
        }
        for reader in readers {
            self.add_conflict(reader, me, me, heap)?;
        }
        Ok(())
    }

    /// Whether a transaction is serializable. Fails if it is doomed.
    fn is_tracked(&self, id: TransactionId) -> Result<bool, Failure> {
        match self.tracked.get(&id) {
            Some(tracked) if tracked.is_doomed => Err(Failure::Dependencies),
            found => Ok(found.is_some()),
        }
    }

    /// The transactions from which a conflict leads to this writer.
    fn readers_before(
        &self,
        writer: TransactionId,
    ) -> impl Iterator<Item = (TransactionId, &Tracked)> {
        let readers = self.conflicts.iter().filter(move |(_, to)| *to == writer);
        readers.filter_map(|&(reader, _)| Some((reader, self.tracked.get(&reader)?)))
    }

    /// The transactions to which a conflict leads from this reader.
    fn writers_after(&self, reader: TransactionId) -> impl Iterator<Item = &Tracked> {
        let writers = self.conflicts.iter().filter(move |(from, _)| *from == reader);
        writers.filter_map(|(_, writer)| self.tracked.get(writer))
    }

    /// Records a conflict. If it is dangerous, the writer is doomed; if the writer is `me` or has
    /// ended, `me` fails instead.
    fn add_conflict(
        &mut self,
        reader: TransactionId,
        writer: TransactionId,
        me: TransactionId,
        heap: &Heap,
    ) -> Result<(), Failure> {
        if self.conflicts.contains(&(reader, writer)) {
            return Ok(());
        }
        if self.is_dangerous(reader, writer) {
            match self.tracked.get_mut(&writer) {
                Some(pivot) if writer != me && heap.is_open(writer) => pivot.is_doomed = true,
                _ => return Err(Failure::Dependencies),
            }
        }
        self.conflicts.push((reader, writer));
        Ok(())
    }

    /// Whether a new conflict makes two in a row, with the writer or the reader in the middle.
    fn is_dangerous(&self, reader_id: TransactionId, writer_id: TransactionId) -> bool {
        let (Some(reader), Some(writer)) =
            (self.tracked.get(&reader_id), self.tracked.get(&writer_id))
        else {
            return false;
        };

        // The pattern is: reader → writer → a transaction that has committed.
        let commits_first = |last: u32| {
            reader.can_lead(last) && writer.commit().is_none_or(|commit| last <= commit)
        };
        let is_writer_pivot =
            writer.committed.is_some_and(|committed| committed.follows_earlier_writer)
                || self.writers_after(writer_id).filter_map(Tracked::commit).any(commits_first);

        // The pattern is: some transaction → reader → writer, which has committed.
        let follows_a_first = |last: u32| {
            let mut firsts = self.readers_before(reader_id);
            firsts.any(|(_, first)| !first.is_doomed && first.can_lead(last))
        };
        let is_reader_pivot =
            !reader.is_read_only() && writer.commit().is_some_and(follows_a_first);
        is_writer_pivot || is_reader_pivot
    }

    /// Called before a commit. The transaction becomes `last`, so each open pivot before it is
    /// doomed.
    pub fn prepare(&mut self, me: TransactionId) -> Result<(), Failure> {
        self.is_tracked(me)?;
        let is_alive = |tracked: &Tracked| tracked.committed.is_none() && !tracked.is_doomed;
        let live_readers = self.readers_before(me).filter(|(_, reader)| is_alive(reader));
        let candidates: Vec<TransactionId> = live_readers.map(|(id, _)| id).collect();
        for candidate in candidates {
            let is_pivot = self.readers_before(candidate).any(|(_, first)| is_alive(first));
            self.tracked.entry(candidate).and_modify(|tracked| tracked.is_doomed = is_pivot);
        }
        Ok(())
    }

    /// Called when the heap has recorded the end of a transaction.
    pub fn end(&mut self, me: TransactionId, heap: &Heap) {
        let has_committed_writer = self.writers_after(me).any(|writer| writer.committed.is_some());
        let Some(tracked) = self.tracked.get_mut(&me) else { return };
        tracked.committed = heap.commit_number(me).map(|number| Committed {
            number,
            finished_before: heap.next_xid(),
            follows_earlier_writer: has_committed_writer && tracked.has_written,
        });
        if tracked.committed.is_none() {
            self.tracked.remove(&me);
        }
        self.forget_finished();
    }

    /// Forgets the committed transactions that overlap with no open one, with their marks, and the
    /// conflicts in which neither side is open.
    fn forget_finished(&mut self) {
        let open = self.tracked.values().filter(|tracked| tracked.committed.is_none());
        let oldest = open.map(|tracked| tracked.xmin).min();
        let overlaps =
            |committed: Committed| oldest.is_some_and(|oldest| oldest < committed.finished_before);
        self.tracked.retain(|_, tracked| tracked.committed.is_none_or(overlaps));
        self.marks.retain(|(owner, _)| self.tracked.contains_key(owner));

        self.conflicts.retain(|(reader, writer)| {
            match (self.tracked.get(reader), self.tracked.get(writer)) {
                (Some(reader), Some(writer)) => {
                    reader.committed.is_none() || writer.committed.is_none()
                }
                _ => false,
            }
        });
    }
}
