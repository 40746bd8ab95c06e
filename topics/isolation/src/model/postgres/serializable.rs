//! Serializable snapshot isolation. Reads leave marks that block nobody. A conflict leads from a
//! reader to a concurrent writer of what it has read. Two conflicts in a row abort a transaction,
//! if the last of the three commits first.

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

/// A serializable transaction. It is watched from its snapshot on, and after its commit while
/// others overlap with it.
#[derive(Clone, Debug, Default, Hash)]
struct Watched {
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
    number: u32,
    /// The next xid at that moment.
    finished_before: Xid,
    /// Whether it had a conflict with a writer that committed before it.
    follows_earlier_writer: bool,
}

impl Watched {
    fn commit(&self) -> Option<u32> {
        self.committed.map(|committed| committed.number)
    }

    /// Only the commit shows that a transaction writes nothing.
    fn is_read_only(&self) -> bool {
        self.committed.is_some() && !self.has_written
    }

    /// Whether it can be the first of three, of which the last has this commit.
    fn can_lead(&self, last_commit: u32) -> bool {
        self.commit().is_none_or(|commit| commit >= last_commit)
            && (!self.is_read_only() || self.snapshot >= last_commit)
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Watch {
    watched: BTreeMap<TransactionId, Watched>,
    /// Oldest first. A write finds its readers in this order, which can decide who of two pivots is
    /// doomed.
    marks: Vec<(TransactionId, Granule)>,
    /// Each is a reader and a writer.
    conflicts: Vec<(TransactionId, TransactionId)>,
}

impl Watch {
    pub fn begin(&mut self, id: TransactionId, heap: &Heap) {
        self.watched.insert(
            id,
            Watched {
                snapshot: heap.commits(),
                xmin: heap.oldest_running_xid(),
                ..Watched::default()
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

    pub fn lock(&mut self, reader: TransactionId, granule: Granule) {
        let is_covered =
            self.marks.iter().any(|&(owner, mark)| owner == reader && mark.covers(granule));
        if is_covered || !self.watched.contains_key(&reader) {
            return;
        }
        self.marks.retain(|&(owner, mark)| owner != reader || !granule.covers(mark));
        self.marks.push((reader, granule));
        let versions = self
            .marks
            .iter()
            .filter(|&&(owner, mark)| owner == reader && matches!(mark, Granule::Version(_)));
        if versions.count() > MOST_MARKED_VERSIONS {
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
        if !self.is_watched(me)? {
            return Ok(());
        }
        let is_alive = |writer: &TransactionId| {
            self.watched.get(writer).is_some_and(|writer| !writer.is_doomed)
        };
        match writer.filter(|writer| *writer != me && is_alive(writer)) {
            Some(writer) => self.add_conflict(me, writer, me, heap),
            None => Ok(()),
        }
    }

    pub fn before_write(
        &mut self,
        me: TransactionId,
        touched: &[Granule],
        heap: &Heap,
    ) -> Result<(), Failure> {
        self.is_watched(me)?;
        let Some(writer) = self.watched.get_mut(&me) else { return Ok(()) };
        writer.has_written = true;
        // Its row lock now protects the version better than its own mark does.
        self.marks.retain(|(owner, mark)| {
            !(*owner == me && matches!(mark, Granule::Version(_)) && touched.contains(mark))
        });
        let xmin = writer.xmin;
        let is_concurrent = |reader: &Watched| {
            !reader.is_doomed
                && reader.committed.is_none_or(|committed| xmin < committed.finished_before)
        };
        let marks = touched
            .iter()
            .flat_map(|granule| self.marks.iter().filter(move |(_, mark)| mark == granule));
        let readers = marks.map(|&(reader, _)| reader);
        let readers: Vec<_> = readers
            .filter(|id| *id != me && self.watched.get(id).is_some_and(is_concurrent))
            .collect();
        readers.into_iter().try_for_each(|reader| self.add_conflict(reader, me, me, heap))
    }

    /// Fails for a transaction that is doomed.
    fn is_watched(&self, id: TransactionId) -> Result<bool, Failure> {
        match self.watched.get(&id) {
            Some(watched) if watched.is_doomed => Err(Failure::Dependencies),
            found => Ok(found.is_some()),
        }
    }

    fn readers_before(
        &self,
        writer: TransactionId,
    ) -> impl Iterator<Item = (TransactionId, &Watched)> {
        let readers = self.conflicts.iter().filter(move |conflict| conflict.1 == writer);
        readers.filter_map(|&(reader, _)| Some((reader, self.watched.get(&reader)?)))
    }

    fn writers_after(&self, reader: TransactionId) -> impl Iterator<Item = &Watched> {
        let writers = self.conflicts.iter().filter(move |conflict| conflict.0 == reader);
        writers.filter_map(|(_, writer)| self.watched.get(writer))
    }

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
            match self.watched.get_mut(&writer) {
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
            (self.watched.get(&reader_id), self.watched.get(&writer_id))
        else {
            return false;
        };
        let commits_first = |last: u32| {
            reader.can_lead(last) && writer.commit().is_none_or(|commit| last <= commit)
        };
        let is_writer_pivot =
            writer.committed.is_some_and(|committed| committed.follows_earlier_writer)
                || self.writers_after(writer_id).filter_map(Watched::commit).any(commits_first);
        let is_reader_pivot =
            writer.commit().filter(|_| !reader.is_read_only()).is_some_and(|last| {
                self.readers_before(reader_id)
                    .any(|(_, first)| !first.is_doomed && first.can_lead(last))
            });
        is_writer_pivot || is_reader_pivot
    }

    /// A transaction that commits dooms each open reader before it that has an open reader before
    /// itself.
    pub fn prepare(&mut self, me: TransactionId) -> Result<(), Failure> {
        self.is_watched(me)?;
        let is_alive = |watched: &Watched| watched.committed.is_none() && !watched.is_doomed;
        for near in self
            .readers_before(me)
            .filter(|(_, near)| is_alive(near))
            .map(|(id, _)| id)
            .collect::<Vec<_>>()
        {
            let is_pivot = self.readers_before(near).any(|(_, far)| is_alive(far));
            self.watched.entry(near).and_modify(|near| near.is_doomed = is_pivot);
        }
        Ok(())
    }

    /// Called when the heap has recorded the end of a transaction.
    pub fn end(&mut self, me: TransactionId, heap: &Heap) {
        let has_committed_writer = self.writers_after(me).any(|writer| writer.committed.is_some());
        let Some(watched) = self.watched.get_mut(&me) else { return };
        watched.committed = heap.commit_number(me).map(|number| Committed {
            number,
            finished_before: heap.next_xid(),
            follows_earlier_writer: has_committed_writer && watched.has_written,
        });
        if watched.committed.is_none() {
            self.watched.remove(&me);
        }
        let oldest = self
            .watched
            .values()
            .filter(|watched| watched.committed.is_none())
            .map(|open| open.xmin)
            .min();
        let overlaps =
            |committed: Committed| oldest.is_some_and(|oldest| oldest < committed.finished_before);
        self.watched.retain(|_, watched| watched.committed.is_none_or(overlaps));
        self.marks.retain(|(owner, _)| self.watched.contains_key(owner));
        let is_open =
            |id: &TransactionId| self.watched.get(id).map(|watched| watched.committed.is_none());
        self.conflicts.retain(|(reader, writer)| {
            is_open(reader).zip(is_open(writer)).is_some_and(|(a, b)| a || b)
        });
    }
}
