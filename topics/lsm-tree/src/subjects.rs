//! The things that the reader can follow, and the picture in words.

use crate::{Settings, World};
use draw::scene::Subject;
use explainer::words::{count, entries};
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Log = "log",
        Memtable = "memtable",
        Table = "table",
        Compaction = "compaction",
        Replica = "replica",
        Key = "key",
    }
}

pub const LOG: Subject = SubjectKind::Log.subject(1);
pub const MEMTABLE: Subject = SubjectKind::Memtable.subject(1);
pub const COMPACTION: Subject = SubjectKind::Compaction.subject(1);
pub const REPLICA: Subject = SubjectKind::Replica.subject(2);
/// Up to this many keys, each can be touched on the axis.
pub const MOST_TOUCHABLE_KEYS: u64 = 64;
const FOLLOWABLE_OF_A_KIND: usize = 6;

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let store = self.shown();
        let tables = store
            .lsm
            .tables()
            .iter()
            .map(|table| table_subject(table.id))
            .take(FOLLOWABLE_OF_A_KIND);
        let keys = (0..store.key_range())
            .step_by((store.key_range() as usize).div_ceil(FOLLOWABLE_OF_A_KIND));
        [MEMTABLE]
            .into_iter()
            .chain(store.replica.map(|_| REPLICA))
            .chain(tables)
            .chain(keys.map(key_subject))
            .collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let store = self.shown();
        let lsm = &store.lsm;
        let id = subject.id;
        let (name, state) = match subject {
            LOG => (
                "The log".into(),
                format!("{} since the last flush", count(lsm.log().len(), "write")),
            ),
            MEMTABLE => ("The memtable".into(), entries(lsm.memtable().len() as u64)),
            COMPACTION => {
                let merging = lsm
                    .compaction()
                    .map(|running| format!("merges {}", count(running.inputs.len(), "SSTable")));
                ("The compaction".into(), merging.unwrap_or("idle".into()))
            }
            REPLICA => {
                let replica = store.replica?;
                let state =
                    if replica.is_repaired { "has sent" } else { "has missed the delete of" };
                ("Replica B".into(), format!("{state} key {}", replica.kept.key))
            }
            table if SubjectKind::Table.includes(table) => {
                let table = lsm.tables().iter().find(|table| table.id == id)?;
                let state = format!(
                    "{}, keys {} to {}",
                    entries(table.size()),
                    table.first_key,
                    table.last_key
                );
                (format!("SSTable {id}"), state)
            }
            key if SubjectKind::Key.includes(key) && u64::from(id) < store.key_range() => {
                let state = match store.latest_writes.latest(id.into()) {
                    None => "never written".into(),
                    Some(entry) if entry.is_tombstone => {
                        format!("deleted by write {}", entry.sequence)
                    }
                    Some(entry) if lsm.is_value(&entry) => {
                        format!("set by write {}", entry.sequence)
                    }
                    Some(_) => "expired".into(),
                };
                (format!("Key {id}"), state)
            }
            _ => return None,
        };
        Some(SubjectInfo { name, state })
    }

    fn describe(&self, _at: Micros) -> String {
        let in_memory = entries(self.shown().lsm.memtable().len() as u64);
        let layout = "Keys run from left to right, and newer SSTables lie above older ones.";
        format!("{layout} The memtable at the top has {in_memory}. {}", self.shown().summary())
    }
}

pub fn table_subject(id: u32) -> Subject {
    SubjectKind::Table.subject(id)
}

pub fn key_subject(key: u64) -> Subject {
    SubjectKind::Key.subject(key as u32)
}
