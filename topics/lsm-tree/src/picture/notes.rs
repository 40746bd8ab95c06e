//! Chooses and draws the *note*: one sentence on what the tree is doing, with a line to the place.

use super::Picture;
use super::bands::Focus;
use super::layout::short;
use crate::settings::Strategy;
use crate::store::{Detail, Get};
use explainer::words::{count, entries};
use sim::decimal::grouped;
use sketch::{Area, Place, Point, Text};
use storage::lsm::strategy::Reason;
use storage::lsm::{Answer, Entry};

/// With this many tables in level 0, they matter more than the running compaction.
const LEAST_BACKLOG: usize = 8;

/// The sentence, and the point that its line leads to.
type Note = (String, Point);

impl Picture<'_> {
    pub(super) fn draw_note(&mut self) {
        let Some((words, target)) = self.note() else { return };
        let band = self.bands.note;
        let text = Text::note(&words);
        if let Some(key) = self.key_of_get()
            && self.bands.focus == Focus::Everything
        {
            // The note stands beside the get's tag, whose arrow does the pointing.
            let tag = self.tag_area(key).grown(self.sketch.space.small);
            let place = if tag.middle().x > band.middle().x {
                Place::aligned_in(band.left_part(tag.x - band.x), 1.0, 0.0)
            } else {
                Place::aligned_in(band.right_part(band.right() - tag.right()), 0.0, 0.0)
            };
            return self.sketch.label(text, place);
        }

        // A note that fits on one line keeps to one.
        let height = self.sketch.height_of(&text, band.w);
        self.sketch.note(band.top_part(height), text, target);
    }

    fn in_memtable(&self, entry: &Entry) -> Point {
        self.memtable_slot(entry).bottom_middle()
    }

    /// The middle of the edge that faces the note.
    fn edge(&self, area: Area) -> Point {
        if area.y < self.bands.note.y { area.bottom_middle() } else { area.top_middle() }
    }

    fn note(&self) -> Option<Note> {
        let store = self.store;
        let memtable = self.bands.memtable;
        let is_asked_for = self.moment.operation().is_some();
        let (words, target) = match self.detail {
            Detail::Get => return self.note_on_get(self.get()?),
            Detail::Write(entry) if entry.is_tombstone => {
                ("A delete is a write: a tombstone.".into(), self.in_memtable(entry))
            }
            Detail::Write(entry) if is_asked_for || store.lsm.tables().is_empty() => {
                ("The memtable keeps the keys sorted.".into(), self.in_memtable(entry))
            }
            Detail::Flush(table) => return self.note_on_flush(*table),
            Detail::Scan if self.moment.motion() < 1.0 => {
                ("The read looks for the first value.".into(), self.scan_end(store.last_scan?))
            }
            Detail::Scan => {
                let scan = store.last_scan?;
                let result = if scan.found.is_some() { "the first value" } else { "the end" };
                let passed = store.dead_entries(scan.tombstones.into());
                (format!("The read passes {passed} before {result}."), self.scan_end(scan))
            }
            Detail::Merged => return self.note_on_merged(),
            Detail::Crash(_) => {
                ("Only what is on the disk survives.".into(), memtable.bottom_middle())
            }
            Detail::Replay(lost) if lost.is_empty() => {
                ("The log rebuilds the memtable.".into(), memtable.bottom_middle())
            }
            Detail::Replay(lost) => {
                let has_log = store.lsm.config().sync_every.is_some();
                let cell = if has_log { self.log_cell(store.lsm.log().len()) } else { None };
                (
                    format!("Not on the disk, and lost: {}.", entries(lost.len() as u64)),
                    cell.unwrap_or(memtable).bottom_middle(),
                )
            }
            Detail::Repair(entry) => {
                ("The repair brings the old value.".into(), self.in_memtable(entry))
            }
            Detail::Write(_) | Detail::Merging | Detail::Other => return self.note_on_compaction(),
        };
        Some((words, target))
    }

    fn note_on_get(&self, get: &Get) -> Option<Note> {
        let words = if get.is_answered {
            self.outcome_of(get)
        } else if self.moment.operation().is_some() && self.bands.focus == Focus::Everything {
            "The newest data is searched first.".into()
        } else {
            return None;
        };
        let place = self.find_place(get).unwrap_or(self.bands.disk);
        Some((words, self.at(get.lookup.key, place).bottom_middle()))
    }

    /// What is most worth saying about a get that has been answered.
    fn outcome_of(&self, get: &Get) -> String {
        let probes = get.lookup.probes.iter();
        let misses = probes.filter(|probe| matches!(probe.answer, Answer::Missing { .. })).count();
        let words = match get.lookup.newest {
            Some(_) if get.is_wrong && get.lookup.value.is_some() => "An old value has come back.",
            _ if get.is_wrong => "The write is lost.",
            Some(entry) if entry.is_tombstone => "The tombstone says: deleted.",
            Some(_) if get.lookup.value.is_none() => "This value has expired.",
            Some(_) if get.lookup.probes.is_empty() => "Found without the disk.",
            Some(_) if misses > 0 && self.store.settings.bloom_bits == 0 => {
                &format!("Found, after {}.", count(misses, "wasted read"))
            }
            Some(_) if misses > 0 => "A false positive costs a read.",
            Some(_) if self.bands.focus == Focus::Bottom && self.store.settings.bloom_bits > 0 => {
                "Only a “maybe” costs a read."
            }
            Some(_) if get.lookup.blocks_read() < get.lookup.probes.len() => {
                "Each “no” saves a read."
            }
            Some(_) => "The newest entry wins.",
            None => "No SSTable has this key.",
        };
        words.into()
    }

    fn note_on_flush(&self, id: u32) -> Option<Note> {
        let start = self.places.area(&id)?.left_part(2.0 * self.scale.pitch());
        Some(match self.shadowed_by(id) {
            Some(old) => ("The old value stays, but is shadowed.".into(), self.edge(old)),
            None => ("The memtable has become a file on disk.".into(), self.edge(start)),
        })
    }

    fn note_on_merged(&self) -> Option<Note> {
        let merged = self.store.last_merge?;
        let made = self.store.lsm.tables().iter().filter(|table| merged.has_made(table.id));
        let area = self.around(&mut made.map(|table| table.id)).unwrap_or(self.bands.disk);
        let words = match (merged.reason, merged.purged) {
            (Reason::Expired, _) => {
                format!("{} deleted, and never read.", count(merged.inputs, "expired SSTable"))
            }
            (_, 0) => {
                format!("{} in, {} out.", entries(merged.entries_in), short(merged.entries_out))
            }
            (_, purged) => {
                format!("The compaction has dropped {}.", self.store.dead_entries(purged))
            }
        };
        Some((words, self.edge(area)))
    }

    fn note_on_compaction(&self) -> Option<Note> {
        if let Some(needed) = self.store.room_needed {
            let words = format!(
                "Compaction needs room for {}; {} fit.",
                entries(needed),
                grouped(self.store.free_entries() as i64)
            );
            let mut tables = self.store.lsm.tables().iter().map(|table| table.id);
            return Some((words, self.around(&mut tables)?.top_middle()));
        }

        if self.store.expired_tables > 0 && *self.detail == Detail::Other {
            let oldest = self.places.area(&self.store.lsm.tables().last()?.id)?;
            let words = format!(
                "{} deleted, and never read.",
                count(self.store.expired_tables as usize, "expired SSTable")
            );
            return Some((
                words,
                Point::new((oldest.x - self.sketch.em).max(self.bands.disk.x), oldest.middle().y),
            ));
        }

        let waiting = self.store.level_zero_tables();
        if self.store.settings.strategy == Strategy::Leveled && waiting >= LEAST_BACKLOG {
            let newest = self.places.area(&self.store.lsm.tables().first()?.id)?;
            return Some((
                format!("{} wait in level 0.", count(waiting, "SSTable")),
                newest.top_middle(),
            ));
        }

        let running = self.store.lsm.compaction()?;
        let words = match running.reason {
            Reason::Expired => "Everything in here has expired.".into(),
            _ if self.bands.focus == Focus::Bottom => match &running.inputs[..] {
                [new, _] if new.size() == 1 => "To add one entry, all are written again.".into(),
                _ => "Only the newest entry of each key is kept.".into(),
            },
            _ => {
                format!(
                    "A compaction merges {} into {}.",
                    count(running.inputs.len(), "SSTable"),
                    running.outputs.len()
                )
            }
        };
        Some((words, self.edge(self.compaction_area()?)))
    }
}
