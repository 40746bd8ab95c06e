//! Names the anomaly of a run that equals no serial order, from the versions that its transactions
//! read and wrote.

use super::{Beat, Names, Run};
use crate::model::sql::Verb;
use crate::model::{Fate, Id, IfLocked, Version};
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
        let versions = &self.inside(self.beats.len()).versions[..];
        let committed = self.committed();
        let write = |(number, version): (u32, &Version)| {
            let origin = self.origin(number).filter(|_| version.fate == Fate::Committed)?;
            let beat = self
                .beats
                .iter()
                .take(origin + 1)
                .rfind(|beat| Some(beat.session) == version.writer)?;
            Some(Write { number, id: version.id, by: beat.transaction? })
        };
        let writes = (0..).zip(versions).filter_map(write).collect();
        let search = Search { run: self, names, versions, committed, writes };
        let tests = [
            Search::dirty_read,
            Search::lost_update,
            Search::changed_read,
            Search::read_skew,
            Search::write_skew,
            Search::stale_decision,
            Search::read_only,
            Search::skipped_row,
        ];
        let found =
            tests.iter().find_map(|test| search.committed.iter().find_map(|it| test(&search, *it)));
        found.or_else(|| {
            finding(
                Anomaly::Other,
                None,
                "No order of the transactions gives these answers.".into(),
            )
        })
    }
}

fn finding(anomaly: Anomaly, version: Option<u32>, why: String) -> Option<Finding> {
    Some(Finding { anomaly, why, version })
}

impl Search<'_> {
    fn name(&self, transaction: u32) -> &str {
        self.run.transactions.get(transaction as usize).map_or("", |it| &it.name)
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
            .rfind(|it| it.id == write.id && it.fate != Fate::Undone)
    }

    /// Whether a read has not seen another transaction's write that would have changed its answer.
    fn has_missed(&self, beat: &Beat, write: Write) -> bool {
        let (Some(read), Some(plan)) = (beat.read(), &beat.plan) else { return false };
        if beat.transaction == Some(write.by) {
            return false;
        }
        if let Some((_, number)) = read.iter().find(|(row, _)| row.0 == write.id) {
            let is_read = |column| plan.query.output.is_empty() || plan.query.names(column);
            return *number < write.number
                && !self.differ_elsewhere(*number, write.number, &is_read);
        }
        let is_covered =
            |version: u32| self.run.cells(version).is_some_and(|cells| plan.matches(cells));
        let is_behind_limit =
            read.iter().filter(|(row, _)| row.0 < write.id).count() >= plan.most_rows();
        let mut visible = (0..).zip(&beat.inside.versions).skip(write.number as usize + 1);
        let is_gone_again = visible.any(|(number, it)| {
            it.id == write.id && it.fate != Fate::Undone && !is_covered(number)
        });
        is_covered(write.number) && !is_behind_limit && !is_gone_again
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

    fn dirty_read(&self, reader: u32) -> Option<Finding> {
        self.reads(reader).into_iter().find_map(|beat| {
            let is_dirty = |it: &Version| it.fate == Fate::Open && it.writer != Some(beat.session);
            let is_dirty =
                |number: u32| beat.inside.versions.get(number as usize).is_some_and(is_dirty);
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

    fn lost_update(&self, writer: u32) -> Option<Finding> {
        self.run.beats_of(writer).filter(|beat| beat.matched() > Some(0)).find_map(|beat| {
            let blind = beat.query()?.assignments().iter().filter(|(_, value)| !value.has_column());
            let overwritten = Some(blind.map(|(column, _)| *column).collect::<Vec<_>>())
                .filter(|it| !it.is_empty())?;
            let own = |id: Id| {
                self.writes.iter().find(|it| it.id == id && beat.written.contains(&it.number))
            };
            self.writes.iter().filter(|lost| lost.by != writer).find_map(|lost| {
                // MariaDB makes no version for a value that is already there.
                let is_matched =
                    beat.plan.as_ref()?.matches(self.run.cells(lost.number).map_or(&[], |it| it));
                let is_unchanged =
                    is_matched && (lost.number as usize) < beat.inside.versions.len();
                let is_overwritten =
                    own(lost.id).map_or(is_unchanged, |own| own.number > lost.number);
                let earlier = self
                    .reads(writer)
                    .into_iter()
                    .filter(|read| read.turn <= beat.turn && read.step < beat.step);
                let (_, number) =
                    earlier.filter_map(Beat::read).flatten().rfind(|(row, _)| row.0 == lost.id)?;
                let is_kept = self.differ_elsewhere(*number, lost.number, &|column| {
                    overwritten.contains(&column)
                });
                if !is_overwritten || is_kept || *number >= lost.number {
                    return None;
                }
                let writer = self.name(writer);
                let loser = self.name(lost.by);
                let seen = self.content(*number);
                let why = format!(
                    "{writer} relied on the {seen} that it had read, and overwrote {loser}’s \
                     change."
                );
                finding(Anomaly::LostUpdate, Some(own(lost.id).unwrap_or(lost).number), why)
            })
        })
    }

    /// A later read shows a write that an earlier read has missed.
    fn changed_read(&self, reader: u32) -> Option<Finding> {
        let reads = self.reads(reader);
        let name = self.name(reader);
        let pairs =
            reads.iter().flat_map(|first| reads.iter().map(move |second| (*first, *second)));
        pairs.filter(|(first, second)| first.step < second.step).find_map(|(first, second)| {
            self.writes.iter().filter(|write| self.has_missed(first, **write)).find_map(|write| {
                let value = |beat: &Beat| {
                    beat.read()?
                        .iter()
                        .find(|(row, _)| row.0 == write.id)
                        .map(|it| self.content(it.1))
                };
                let row = self.names.row(write.id);
                let version = Some(write.number);
                let has_removed =
                    self.writes.iter().any(|own| own.by == reader && own.id == write.id);
                match (value(first), value(second)) {
                    (Some(old), Some(new)) if old != new && self.has_read(second, *write) => {
                        let why = format!("{name}’s two reads of {row} gave {old} and then {new}.");
                        finding(Anomaly::NonRepeatableRead, version, why)
                    }
                    (None, Some(_)) if self.has_read(second, *write) => finding(
                        Anomaly::Phantom,
                        version,
                        format!("Between {name}’s two reads, {row} appeared."),
                    ),
                    (Some(_), None)
                        if first.query()?.filter == second.query()?.filter && !has_removed =>
                    {
                        finding(
                            Anomaly::Phantom,
                            version,
                            format!("Between {name}’s two reads, {row} vanished."),
                        )
                    }
                    _ => None,
                }
            })
        })
    }

    fn read_skew(&self, reader: u32) -> Option<Finding> {
        let reads = self.reads(reader);
        self.missed(reader).into_iter().find_map(|missed| {
            let is_seen = |write: &&Write| {
                write.by == missed.by && reads.iter().any(|it| self.has_read(it, **write))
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

    /// A transaction has missed a write, and its own write has then met the result of the same
    /// transaction.
    fn stale_decision(&self, reader: u32) -> Option<Finding> {
        self.missed(reader).into_iter().find_map(|missed| {
            let mut theirs = self.writes.iter().filter(|write| write.by == missed.by);
            theirs.find_map(|their| {
                let own = self
                    .writes
                    .iter()
                    .find(|it| it.by == reader && it.id == their.id && it.number > their.number);
                let is_in_vain = |it: &Beat| it.matched() == Some(0) && it.id() == Some(their.id);
                let shown = own.or(self.run.beats_of(reader).any(is_in_vain).then_some(their))?;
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

    fn read_only(&self, reader: u32) -> Option<Finding> {
        let missed = *self
            .missed(reader)
            .first()
            .filter(|_| self.writes.iter().all(|write| write.by != reader))?;
        self.run.order_of(
            &self.committed.iter().copied().filter(|other| *other != reader).collect::<Vec<_>>(),
        )?;
        let why = format!(
            "The writers alone have a serial order, but {} saw a state outside it.",
            self.name(reader)
        );
        finding(Anomaly::ReadOnly, Some(missed.number), why)
    }

    fn skipped_row(&self, reader: u32) -> Option<Finding> {
        let skips = |beat: &&Beat| {
            matches!(beat.query().map(|it| &it.verb), Some(Verb::Lock(_, IfLocked::Skip)))
        };
        let version =
            self.reads(reader).into_iter().find(skips)?.read()?.first().map(|(_, number)| *number);
        let why = format!(
            "{} passed over a locked row, which it would have got alone.",
            self.name(reader)
        );
        finding(Anomaly::SkippedRow, version, why)
    }
}
