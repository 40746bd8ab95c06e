//! The facts that a paste states about its consumer groups, each with its place in the paste (a
//! `Span`), so that a finding can point there.
//!
//! The parser makes a `Snapshot` of each table. A paste may have several runs of the tool, so a
//! `Group` joins its tables into the first state, the latest state, and each partition's history.

use super::columns::{Column, Listing};
use super::described::{DescribedMember, GroupState};
use explainer::own_data::{Located, Span};
use std::collections::{BTreeMap, BTreeSet};

/// A topic and the number of one of its partitions.
pub type Key = (String, u32);

/// A row with offsets.
#[derive(Clone)]
pub struct Partition {
    pub topic: String,
    pub number: u32,
    pub start: Option<u64>,
    pub committed: Option<u64>,
    pub end: Option<u64>,
    /// `None` if it is unknown or negative.
    pub lag: Option<u64>,
    /// The id of the member that reads it.
    pub reader: Option<String>,
    /// Without such a column, it is unknown whether anybody reads.
    pub has_reader_column: bool,
    /// Without their columns, an offset that is `None` says nothing about the group.
    pub has_committed_column: bool,
    pub has_end_column: bool,
    /// False if the row has only a lag. `committed` then counts as 0.
    pub has_offsets: bool,
    /// Where each of its fields is in the paste.
    pub cells: Vec<(Column, Span)>,
}

impl Partition {
    /// Where a field is in the paste. The span is empty if the row has no such field.
    pub fn at(&self, wanted: Column) -> Span {
        self.cells
            .iter()
            .find(|(column, _)| *column == wanted)
            .map(|(_, span)| *span)
            .unwrap_or_default()
    }

    /// Whether it has a reader, or the paste does not say.
    pub fn may_be_read(&self) -> bool {
        self.reader.is_some() || !self.has_reader_column
    }

    /// The end of the log, unless it was made up for a row that has only a lag.
    pub fn real_end(&self) -> Option<u64> {
        if self.has_offsets { self.end } else { None }
    }

    pub fn has_other_reader_than(&self, other: &Partition) -> bool {
        self.has_reader_column && other.has_reader_column && self.reader != other.reader
    }
}

#[derive(Clone)]
pub struct Member {
    pub described: DescribedMember,
    pub at: Span,
    /// What `--members` counts. `None` if it does not list this member.
    pub partition_count: Option<u64>,
}

/// One table with the lines above it, or several such tables that fit together.
#[derive(Clone, Default)]
pub struct Snapshot {
    pub group: Option<String>,
    /// Whether only the warning of a rebalance names the group.
    pub is_named_by_warning: bool,
    pub listing: Option<Listing>,
    /// Whether the rows follow the rows of an earlier run under the same header.
    pub shares_header: bool,
    pub partitions: BTreeMap<Key, Partition>,
    pub members: BTreeMap<String, Member>,
    /// The readers according to `--members`. Kafka 3.7 to 3.9 leave the topic empty.
    pub assigned: BTreeMap<Key, Located<String>>,
    pub state: Option<Located<GroupState>>,
    /// The state that a sentence above a table implies.
    pub message: Option<Located<GroupState>>,
    pub strategy: Option<String>,
    pub coordinator: Option<i32>,
    pub epoch: Option<i32>,
    pub member_count: Option<Located<u64>>,
    pub total_lag: Option<Located<u64>>,
    pub has_cut_ids: bool,
    /// A member id that an earlier row has with another host or client id.
    pub shared_id: Option<Span>,
    /// Whether a listing of members was left out, because it lacks a reader.
    pub omits_members: bool,
    /// Whether a table was left out, because it is of another moment.
    pub omits_table: bool,
}

impl Snapshot {
    /// Joins the tables that fit the first. A mixture of before and after a rebalance would be a
    /// group that never was.
    fn of(tables: &[&Snapshot]) -> Snapshot {
        let mut joined = Snapshot::default();
        // Once a table of another moment has come, those after it are of that moment, too. They can
        // only supply offsets, if there are none yet.
        let mut is_other_moment = false;
        for table in tables {
            let has_first_offsets = joined.partitions.is_empty() && !table.partitions.is_empty();
            if joined.is_contradicted_by(table) {
                joined.omits_table = true;
                is_other_moment |= !table.shares_header;
            } else if !is_other_moment || has_first_offsets {
                joined.absorb(table);
            }
        }

        let has_unlisted_member =
            joined.members.values().any(|member| member.partition_count.is_none());
        if joined.lists_members() && !joined.has_cut_ids && has_unlisted_member {
            let others: Vec<_> =
                tables.iter().copied().filter(|table| !table.lists_members()).collect();
            return Snapshot { omits_members: true, ..Snapshot::of(&others) };
        }
        joined
    }

    /// Whether it has the output of `--members`.
    pub fn lists_members(&self) -> bool {
        self.listing == Some(Listing::Members)
    }

    fn is_contradicted_by(&self, table: &Snapshot) -> bool {
        let says_empty = table.message.is_some_and(|message| message.value == GroupState::Empty);
        let has_new_reader = table.partitions.iter().any(|(key, row)| {
            self.partitions.get(key).is_some_and(|known| known.has_other_reader_than(row))
        });
        let has_new_member = table.members.keys().any(|id| !self.members.contains_key(id));
        let is_reassigned = table
            .assigned
            .iter()
            .any(|(key, id)| self.assigned.get(key).is_some_and(|known| known.value != id.value));
        let both_list_members = self.lists_members() && table.lists_members();

        (says_empty && !self.members.is_empty())
            || has_new_reader
            || (both_list_members && (has_new_member || is_reassigned))
    }

    /// Adds what is not known yet.
    fn absorb(&mut self, table: &Snapshot) {
        let is_another_run = table.partitions.keys().any(|key| self.partitions.contains_key(key));
        if !is_another_run {
            self.message = self.message.or(table.message);
        }
        if table.lists_members() {
            self.listing = table.listing;
        }
        if self.group.is_none() && !table.is_named_by_warning {
            self.group.clone_from(&table.group);
        }

        add_missing(&mut self.partitions, &table.partitions);
        add_missing(&mut self.assigned, &table.assigned);
        for member in table.members.values() {
            self.add_member(member);
        }

        self.state = self.state.or(table.state);
        self.strategy = self.strategy.take().or(table.strategy.clone());
        self.coordinator = self.coordinator.or(table.coordinator);
        self.epoch = self.epoch.or(table.epoch);
        self.member_count = self.member_count.or(table.member_count);
        self.total_lag = self.total_lag.or(table.total_lag);
        self.shared_id = self.shared_id.or(table.shared_id);
        self.has_cut_ids |= table.has_cut_ids;
    }

    /// Adds a member, or fills in what was not known about it.
    pub fn add_member(&mut self, member: &Member) {
        let known =
            self.members.entry(member.described.id.clone()).or_insert_with(|| member.clone());
        known.partition_count = known.partition_count.or(member.partition_count);
        let known = &mut known.described;
        let new = &member.described;
        if known.client.is_empty() {
            known.client.clone_from(&new.client);
        }
        if known.host.is_empty() {
            known.host.clone_from(&new.host);
        }
        known.instance = known.instance.take().or(new.instance.clone());
        known.epoch = known.epoch.or(new.epoch);
    }

    /// Where the paste says that the group is rebalancing, if it does.
    pub fn rebalance(&self) -> Option<Span> {
        let settled = [GroupState::Stable, GroupState::Empty, GroupState::Dead];
        let mut states = self.state.into_iter().chain(self.message);
        states.find(|state| !settled.contains(&state.value)).map(|state| state.at)
    }

    /// The number of consumers: the count that the paste states, or the number of members that it
    /// lists, whichever is larger.
    pub fn consumers(&self) -> u64 {
        self.member_count.map_or(0, |count| count.value).max(self.members.len() as u64)
    }

    /// Whether the paste shows that the group is empty. It is not enough that it names no members.
    pub fn has_no_members(&self) -> bool {
        let mut states = self.state.into_iter().chain(self.message);
        let says_empty =
            states.any(|state| matches!(state.value, GroupState::Empty | GroupState::Dead));
        let would_show_members = self.member_count.is_some()
            || self.partitions.values().any(|row| row.has_reader_column);
        (says_empty || would_show_members) && self.consumers() == 0 && self.rebalance().is_none()
    }
}

fn add_missing<T: Clone>(known: &mut BTreeMap<Key, T>, more: &BTreeMap<Key, T>) {
    for (key, value) in more {
        known.entry(key.clone()).or_insert_with(|| value.clone());
    }
}

pub type Rows<'a> = Vec<&'a Partition>;

#[derive(Default)]
pub struct Group {
    pub name: String,
    /// The group according to its first tables. The simulation starts from this.
    pub first: Snapshot,
    /// The group according to its last tables. The findings are about this.
    pub now: Snapshot,
    /// Each partition's rows, one for each run of the tool.
    pub history: BTreeMap<Key, Vec<Partition>>,
    /// Whether the paste has errors, or rows that could not be read.
    pub is_doubtful: bool,
}

impl Group {
    /// In the order of the paste. A table without a name belongs to the group that was named last,
    /// or else first.
    pub fn all_in(tables: &[Snapshot], is_doubtful: bool) -> Vec<Group> {
        let mut name = tables.iter().find_map(|table| table.group.as_deref()).unwrap_or_default();
        let mut by_name: BTreeMap<&str, Vec<&Snapshot>> = BTreeMap::new();
        let mut names = Vec::new();
        for table in tables {
            name = table.group.as_deref().unwrap_or(name);
            names.push(name);
            by_name.entry(name).or_default().push(table);
        }

        // `remove` finds each name only the first time.
        names
            .into_iter()
            .filter_map(|name| Some(Group::new(name, by_name.remove(name)?, is_doubtful)))
            .collect()
    }

    fn new(name: &str, mut tables: Vec<&Snapshot>, is_doubtful: bool) -> Group {
        let mut history: BTreeMap<Key, Vec<Partition>> = BTreeMap::new();
        for (key, row) in tables.iter().flat_map(|table| &table.partitions) {
            history.entry(key.clone()).or_default().push(row.clone());
        }
        let first = Snapshot::of(&tables);
        tables.reverse();
        Group { name: name.into(), first, now: Snapshot::of(&tables), history, is_doubtful }
    }

    /// How many runs of the tool the paste has.
    pub fn runs(&self) -> usize {
        self.history.values().map(Vec::len).max().unwrap_or(0)
    }

    /// The latest row of each partition.
    pub fn rows(&self) -> Rows<'_> {
        self.history.values().filter_map(|rows| rows.last()).collect()
    }

    /// `None` if there is no such row.
    pub fn rows_where(&self, matches: impl Fn(&Partition) -> bool) -> Option<Rows<'_>> {
        let rows: Rows = self.rows().into_iter().filter(|row| matches(row)).collect();
        if rows.is_empty() { None } else { Some(rows) }
    }

    pub fn by_reader(&self) -> BTreeMap<&str, Rows<'_>> {
        let mut by_reader = BTreeMap::<_, Rows>::new();
        for row in self.now.partitions.values() {
            if let Some(reader) = row.reader.as_deref() {
                by_reader.entry(reader).or_default().push(row);
            }
        }
        by_reader
    }

    /// How many partitions each member reads.
    pub fn loads(&self) -> BTreeMap<&str, u64> {
        let mut loads: BTreeMap<_, _> =
            self.by_reader().into_iter().map(|(id, rows)| (id, rows.len() as u64)).collect();
        for (id, member) in &self.now.members {
            loads.entry(id).or_insert(member.partition_count.unwrap_or(0));
        }
        loads
    }
}

pub fn lag(rows: &[&Partition]) -> u64 {
    rows.iter().filter_map(|row| row.lag).fold(0, u64::saturating_add)
}

/// How many records were ever written to these partitions.
pub fn written(rows: &[&Partition]) -> u64 {
    rows.iter().filter_map(|row| row.real_end()).fold(0, u64::saturating_add)
}

pub fn readers<'a>(rows: &[&'a Partition]) -> BTreeSet<&'a str> {
    rows.iter().filter_map(|row| row.reader.as_deref()).collect()
}

/// Splits rows that are sorted by topic.
pub fn by_topic<'a, 'b>(rows: &'b [&'a Partition]) -> impl Iterator<Item = &'b [&'a Partition]> {
    rows.chunk_by(|row, next| row.topic == next.topic)
}
