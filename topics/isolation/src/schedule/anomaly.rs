//! Names the anomaly of a run that equals no serial order, from the row versions that its
//! transactions read and wrote.
//!
//! `Search` has a detector for each kind of anomaly, which is tried on every committed transaction.
//! Most rest on *missed* writes: committed writes that a read did not see, and that would have
//! changed its answer. Transactions and versions are given by their numbers; versions are numbered
//! in the order of writing. A *beat* is one statement with its answer.

use super::{Beat, Names, Run};
use crate::model::sql::Verb;
use crate::model::{Id, IfLocked, Status, Version};
use derive_where::derive_where;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Anomaly {
    DirtyRead,
    LostUpdate,
    NonRepeatableRead,
    Phantom,
    ReadSkew,
    WriteSkew,
    PhantomWriteSkew,
    ReadOnly,
    StaleDecision,
    SkippedRow,
    Other,
}

impl Anomaly {
    pub fn name(self) -> &'static str {
        match self {
            Anomaly::DirtyRead => "dirty read",
            Anomaly::LostUpdate => "lost update",
            Anomaly::NonRepeatableRead => "non-repeatable read",
            Anomaly::Phantom => "phantom",
            Anomaly::ReadSkew => "read skew",
            Anomaly::WriteSkew => "write skew",
            Anomaly::PhantomWriteSkew => "write skew by inserts",
            Anomaly::ReadOnly => "read-only anomaly",
            Anomaly::StaleDecision => "stale read before a write",
            Anomaly::SkippedRow => "skipped row",
            Anomaly::Other => "serialization anomaly",
        }
    }
}

#[derive(Clone, Debug)]
#[derive_where(Hash)]
pub struct Finding {
    pub anomaly: Anomaly,
    /// One sentence about this run.
    #[derive_where(skip)]
    pub why: String,
    /// The version that shows it best.
    pub version: Option<u32>,
}

/// A version, with the committed transaction that wrote it.
#[derive(Clone, Copy)]
struct Write {
    number: u32,
    id: Id,
    by: u32,
}

struct Search<'a> {
    run: &'a Run,
    names: &'a Names,
    versions: &'a [Version],
    committed: Vec<u32>,
    writes: Vec<Write>,
}

impl Run {
    /// `None` if the run equals a serial order. Of several anomalies, the simplest is named.
    pub fn finding(&self, names: &Names) -> Option<Finding> {
        if self.serial_order().is_some() {
            return None;
        }
        let versions = &self.state_after(self.beats.len()).versions[..];
        let committed = self.committed();
        let write = |(number, version): (u32, &Version)| {
            if version.status != Status::Committed {
                return None;
            }
            let until_written = self.beats.iter().take(self.origin(number)? + 1);
            let beat = until_written.rev().find(|beat| Some(beat.session) == version.writer)?;
            Some(Write { number, id: version.id, by: beat.transaction? })
        };
        let writes = (0..).zip(versions).filter_map(write).collect();
        let search = Search { run: self, names, versions, committed, writes };

        let detectors = [
            Search::dirty_read,
            Search::lost_update,
            Search::changed_read,
            Search::read_skew,
            Search::write_skew,
            Search::stale_decision,
            Search::read_only,
            Search::skipped_row,
        ];
        for detect in detectors {
            for transaction in &search.committed {
                if let Some(finding) = detect(&search, *transaction) {
                    return Some(finding);
                }
            }
        }
        finding(Anomaly::Other, None, "No order of the transactions gives these answers.".into())
    }
}

fn finding(anomaly: Anomaly, version: Option<u32>, why: String) -> Option<Finding> {
    Some(Finding { anomaly, why, version })
}

impl Search<'_> {
    fn name(&self, transaction: u32) -> &str {
        self.run.transactions.get(transaction as usize).map_or("", |transaction| &transaction.name)
    }

    fn content(&self, version: u32) -> String {
        self.run.cells(version).map(|cells| self.names.content(cells)).unwrap_or_default()
    }

    /// Whether two versions differ, but in none of these columns.
    fn differ_elsewhere(&self, one: u32, other: u32, matters: &dyn Fn(usize) -> bool) -> bool {
        let (Some(one), Some(other)) = (self.run.cells(one), self.run.cells(other)) else {
            return false;
        };
        one != other
            && (0..one.len()).all(|column| !matters(column) || one.get(column) == other.get(column))
    }

    fn reads(&self, transaction: u32) -> Vec<&Beat> {
        self.run.beats_of(transaction).filter(|beat| beat.read().is_some()).collect()
    }

    fn has_read(&self, beat: &Beat, write: Write) -> bool {
        beat.read().unwrap_or_default().iter().any(|(_, number)| *number == write.number)
    }

    /// The version of the same row that a write has replaced.
    fn replaced(&self, write: Write) -> Option<&Version> {
        self.versions
            .iter()
            .take(write.number as usize)
            .rfind(|version| version.id == write.id && version.status != Status::Undone)
    }

    /// Whether a read has not seen another transaction's write that would have changed its answer.
    fn has_missed(&self, beat: &Beat, write: Write) -> bool {
        let (Some(read), Some(plan)) = (beat.read(), &beat.plan) else { return false };
        if beat.transaction == Some(write.by) {
            return false;
        }

        // The read has returned the row: was it an older version, with other values that matter?
        if let Some((_, number)) = read.iter().find(|((id, _), _)| *id == write.id) {
            let is_read = |column| plan.query.output.is_empty() || plan.query.mentions(column);
            return *number < write.number
                && !self.differ_elsewhere(*number, write.number, &is_read);
        }

        // The read has not returned the row: would it have returned the written version?
        let is_match =
            |version: u32| self.run.cells(version).is_some_and(|cells| plan.matches(cells));
        let rows_before = read.iter().filter(|((id, _), _)| *id < write.id).count();
        let is_beyond_limit = rows_before >= plan.most_rows();
        let mut newer = (0..).zip(&beat.state.versions).skip(write.number as usize + 1);
        let is_gone_again = newer.any(|(number, version)| {
            version.id == write.id && version.status != Status::Undone && !is_match(number)
        });
        is_match(write.number) && !is_beyond_limit && !is_gone_again
    }

    /// The writes of others that a transaction has missed.
    fn missed(&self, transaction: u32) -> Vec<Write> {
        let reads = self.reads(transaction);
        self.writes
            .iter()
            .copied()
            .filter(|write| reads.iter().any(|beat| self.has_missed(beat, *write)))
            .collect()
    }

    /// The reader has seen a version that another transaction had not committed.
    fn dirty_read(&self, reader: u32) -> Option<Finding> {
        self.reads(reader).into_iter().find_map(|beat| {
            let is_dirty = |number: u32| {
                beat.state.versions.get(number as usize).is_some_and(|version| {
                    version.status == Status::Open && version.writer != Some(beat.session)
                })
            };
            let ((id, _), number) = beat.read()?.iter().find(|(_, number)| is_dirty(*number))?;
            let reader = self.name(reader);
            let row = self.names.row(*id);
            let value = self.content(*number);
            finding(
                Anomaly::DirtyRead,
                Some(*number),
                format!("{reader} saw {value} in {row}, which was not committed."),
            )
        })
    }

    /// The transaction has read a row, another has changed it, and the first has overwritten that
    /// change with a value that does not depend on the row.
    fn lost_update(&self, writer: u32) -> Option<Finding> {
        for update in self.run.beats_of(writer).filter(|beat| beat.matched() > Some(0)) {
            let Some(query) = update.query() else { continue };
            let blind = query.assignments().iter().filter(|(_, value)| !value.has_column());
            let columns: Vec<usize> = blind.map(|(column, _)| *column).collect();
            if columns.is_empty() {
                continue;
            }
            for lost in self.writes.iter().filter(|write| write.by != writer) {
                if let Some(finding) = self.overwrite(writer, update, &columns, lost) {
                    return Some(finding);
                }
            }
        }
        None
    }

    /// The lost update, if `writer`'s `update` of these columns has overwritten the write `lost`.
    fn overwrite(
        &self,
        writer: u32,
        update: &Beat,
        columns: &[usize],
        lost: &Write,
    ) -> Option<Finding> {
        let is_own = |write: &&Write| write.id == lost.id && update.written.contains(&write.number);
        let own = self.writes.iter().find(is_own);
        let is_overwritten = match own {
            Some(own) => own.number > lost.number,
            // MariaDB makes no version for a value that is already there.
            None => {
                let lost_cells = self.run.cells(lost.number).map_or(&[][..], |cells| cells);
                let existed = (lost.number as usize) < update.state.versions.len();
                update.plan.as_ref()?.matches(lost_cells) && existed
            }
        };

        // The version of the row that the writer had read last before its update.
        let reads = self.reads(writer).into_iter();
        let earlier = reads.filter(|read| read.turn <= update.turn && read.step < update.step);
        let (_, seen) =
            earlier.filter_map(Beat::read).flatten().rfind(|((id, _), _)| *id == lost.id)?;
        let survives =
            self.differ_elsewhere(*seen, lost.number, &|column| columns.contains(&column));
        if !is_overwritten || survives || *seen >= lost.number {
            return None;
        }

        let writer = self.name(writer);
        let loser = self.name(lost.by);
        let seen = self.content(*seen);
        let why = format!(
            "{writer} relied on the {seen} that it had read, and overwrote {loser}’s change."
        );
        finding(Anomaly::LostUpdate, Some(own.unwrap_or(lost).number), why)
    }

    /// A later read shows a write that an earlier read has missed.
    fn changed_read(&self, reader: u32) -> Option<Finding> {
        let reads = self.reads(reader);
        for first in &reads {
            for second in reads.iter().filter(|second| first.step < second.step) {
                let mut missed = self.writes.iter().filter(|write| self.has_missed(first, **write));
                let found =
                    missed.find_map(|write| self.compare_reads(reader, first, second, *write));
                if found.is_some() {
                    return found;
                }
            }
        }
        None
    }

    /// The non-repeatable read or phantom, if two reads differ in the row of this write.
    fn compare_reads(
        &self,
        reader: u32,
        first: &Beat,
        second: &Beat,
        write: Write,
    ) -> Option<Finding> {
        let value_in = |beat: &Beat| {
            let (_, version) = beat.read()?.iter().find(|((id, _), _)| *id == write.id)?;
            Some(self.content(*version))
        };
        let name = self.name(reader);
        let row = self.names.row(write.id);
        let sees_write = self.has_read(second, write);
        let has_changed_row = self.writes.iter().any(|own| own.by == reader && own.id == write.id);

        let (anomaly, why) = match (value_in(first), value_in(second)) {
            (Some(old), Some(new)) if old != new && sees_write => {
                let why = format!("{name}’s two reads of {row} gave {old} and then {new}.");
                (Anomaly::NonRepeatableRead, why)
            }
            (None, Some(_)) if sees_write => {
                (Anomaly::Phantom, format!("Between {name}’s two reads, {row} appeared."))
            }
            (Some(_), None)
                if first.query()?.filter == second.query()?.filter && !has_changed_row =>
            {
                (Anomaly::Phantom, format!("Between {name}’s two reads, {row} vanished."))
            }
            _ => return None,
        };
        finding(anomaly, Some(write.number), why)
    }

    /// The reader has missed one write of a transaction, but has seen another of its writes.
    fn read_skew(&self, reader: u32) -> Option<Finding> {
        let reads = self.reads(reader);
        self.missed(reader).into_iter().find_map(|missed| {
            let is_seen = |write: &&Write| {
                write.by == missed.by && reads.iter().any(|beat| self.has_read(beat, **write))
            };
            let seen = self.writes.iter().find(is_seen)?;
            let reader = self.name(reader);
            let writer = self.name(seen.by);
            let old = self.names.row(missed.id);
            let new = self.names.row(seen.id);
            let why = format!("{reader} saw {old} before {writer}’s change, and {new} after it.");
            finding(Anomaly::ReadSkew, Some(seen.number), why)
        })
    }

    /// A ring of two or three transactions, each of which has missed a write of the next.
    fn write_skew(&self, first: u32) -> Option<Finding> {
        let closing = |last: u32| self.missed(last).into_iter().find(|write| write.by == first);
        self.missed(first).into_iter().find_map(|write| {
            let a = self.name(first);
            let b = self.name(write.by);
            let why = if closing(write.by).is_some() {
                format!("{a} and {b} each changed what the other had read.")
            } else {
                let third =
                    self.missed(write.by).into_iter().find(|next| closing(next.by).is_some())?;
                format!("{a}, {b} and {} each changed what another had read.", self.name(third.by))
            };
            let is_insert = self.replaced(write).is_none_or(|version| version.value.is_none());
            finding(
                if is_insert { Anomaly::PhantomWriteSkew } else { Anomaly::WriteSkew },
                Some(write.number),
                why,
            )
        })
    }

    /// The reader has missed a write of another transaction. Its own write has then replaced a
    /// version of that transaction, or has matched nothing in a row that it had changed.
    fn stale_decision(&self, reader: u32) -> Option<Finding> {
        self.missed(reader).into_iter().find_map(|missed| {
            let mut theirs = self.writes.iter().filter(|write| write.by == missed.by);
            theirs.find_map(|their| {
                let own = self.writes.iter().find(|own| {
                    own.by == reader && own.id == their.id && own.number > their.number
                });
                let matches_nothing =
                    |beat: &Beat| beat.matched() == Some(0) && beat.id() == Some(their.id);
                if own.is_none() && !self.run.beats_of(reader).any(matches_nothing) {
                    return None;
                }

                let shown = own.unwrap_or(their);
                let reader = self.name(reader);
                let writer = self.name(their.by);
                let row = self.names.row(their.id);
                let why = format!(
                    "{writer}’s change came between {reader}’s read and {reader}’s write to {row}."
                );
                finding(Anomaly::StaleDecision, Some(shown.number), why)
            })
        })
    }

    /// A transaction that writes nothing has seen a state that no serial order of the others has.
    fn read_only(&self, reader: u32) -> Option<Finding> {
        if self.writes.iter().any(|write| write.by == reader) {
            return None;
        }
        let missed = *self.missed(reader).first()?;
        let others: Vec<u32> =
            self.committed.iter().copied().filter(|other| *other != reader).collect();
        // Without the reader, there must be a serial order.
        self.run.order_of(&others)?;
        self.run.order_of(
            &self.committed.iter().copied().filter(|other| *other != reader).collect::<Vec<_>>(),
        )?;
        let why = format!(
            "The writers alone have a serial order, but {} saw a state outside it.",
            self.name(reader)
        );
        finding(Anomaly::ReadOnly, Some(missed.number), why)
    }

    /// The transaction has used `SKIP LOCKED`.
    fn skipped_row(&self, reader: u32) -> Option<Finding> {
        let skips = |beat: &&Beat| {
            matches!(beat.query().map(|query| &query.verb), Some(Verb::Lock(_, IfLocked::Skip)))
        };
        let skipping_read = self.reads(reader).into_iter().find(skips)?;
        let version = skipping_read.read()?.first().map(|(_, number)| *number);
        let why = format!(
            "{} passed over a locked row, which it would have got alone.",
            self.name(reader)
        );
        finding(Anomaly::SkippedRow, version, why)
    }
}
