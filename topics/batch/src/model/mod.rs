//! MapReduce's data flow: which record goes to which task. `run` then schedules these tasks.
//!
//! To spread one large file over many machines, it is cut into *splits*, and each is read by one
//! map task. The *shuffle* then sends every record to the reducer that the hash of its key names,
//! so equal keys meet in one *partition*, where they can be counted or joined.
//!
//! A very frequent key overloads its reducer. There are three remedies. A *combiner* adds up each
//! split before the shuffle. *Salting* turns `tea` into `tea#0`, `tea#1` and so on, and a last task
//! merges their counts. A *broadcast* copies a join's table to every worker, and needs no shuffle.
//!
//! Invariants: each record is in exactly one split, and all records with the same salted key are in
//! the same partition. Keys are hashed as Spark SQL hashes strings. Unlike in Spark, a join's table
//! needs no map tasks, and has exactly one match for each key, even for NULL.

mod file;
mod partitioner;

pub use file::{File, HOTTEST};
pub use partitioner::reducer_of;
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Count,
    /// A count in which each map task adds up its own records first.
    CombinedCount,
    ShuffleJoin,
    BroadcastJoin,
    MapOnly,
}

#[derive(Clone, Copy, Debug)]
pub struct Query {
    pub operation: Operation,
    pub splits: usize,
    pub reducers: usize,
    /// Into how many keys the most frequent key is turned.
    pub salts: usize,
    /// The size of a join's other table. It has at least a row for each key of the file.
    pub table_rows: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Origin {
    Table,
    Split(usize),
}

#[derive(Clone, Copy, Debug)]
pub struct Record {
    /// The number of its key in the `File`.
    pub key: usize,
    pub salt: Option<usize>,
    /// How many of the file's records this one represents: more than 1 after combining, and 0 for
    /// a row of the table.
    pub count: usize,
    pub origin: Origin,
}

impl Record {
    /// The text that is hashed, such as `tea#2`.
    pub fn salted_key(&self, file: &File) -> String {
        self.salt
            .map_or_else(|| file.name(self.key), |salt| format!("{}#{salt}", file.name(self.key)))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    Map,
    Reduce,
    /// Adds up the partial counts of a salted key.
    Merge,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Task {
    pub stage: Stage,
    pub index: usize,
}

/// The input of every task.
pub struct Plan {
    pub operation: Operation,
    pub table: Vec<Record>,
    pub splits: Vec<Vec<Record>>,
    /// What each reducer gets, in the order of origin.
    pub partitions: Vec<Vec<Record>>,
    /// The input of the one task that merges a salted key, or nothing if there is no such task.
    pub merges: Vec<Vec<Record>>,
}

impl Plan {
    pub fn new(file: &File, query: Query) -> Plan {
        let operation = query.operation;
        let shuffles = !matches!(operation, Operation::BroadcastJoin | Operation::MapOnly);
        let joins = matches!(operation, Operation::BroadcastJoin | Operation::ShuffleJoin);
        let salts = if shuffles { query.salts } else { 1 };
        let splits = split(file, query.splits, salts);
        let table =
            if joins { table(query.table_rows.max(file.keys()), salts) } else { Vec::new() };

        let mut partitions = Vec::new();
        if shuffles {
            partitions.resize(query.reducers, Vec::new());
            let combines = operation == Operation::CombinedCount;
            let mapped = splits
                .iter()
                .flat_map(|split| if combines { sum_by_key(split) } else { split.clone() });
            for record in table.iter().copied().chain(mapped) {
                partitions[reducer_of(&record.salted_key(file), query.reducers)].push(record);
            }
        }

        let mut merges = Vec::new();
        if salts > 1 && !joins {
            let salted: Vec<_> = partitions
                .iter()
                .flatten()
                .copied()
                .filter(|record| record.salt.is_some())
                .collect();
            merges.push(sum_by_key(&salted));
        }
        Plan { operation, table, splits, partitions, merges }
    }

    pub fn inputs(&self, stage: Stage) -> &[Vec<Record>] {
        match stage {
            Stage::Map => &self.splits,
            Stage::Reduce => &self.partitions,
            Stage::Merge => &self.merges,
        }
    }

    pub fn input(&self, task: Task) -> &[Record] {
        self.inputs(task.stage).get(task.index).map_or(&[], Vec::as_slice)
    }

    pub fn tasks(&self, stage: Stage) -> impl Iterator<Item = Task> + use<> {
        (0..self.inputs(stage).len()).map(move |index| Task { stage, index })
    }

    /// The stage whose tasks write the results.
    pub fn writing_stage(&self) -> Stage {
        if self.partitions.is_empty() { Stage::Map } else { Stage::Reduce }
    }

    /// How many records the shuffle moves.
    pub fn shuffled(&self) -> usize {
        self.partitions.iter().map(Vec::len).sum()
    }

    pub fn largest_partition(&self) -> usize {
        self.partitions.iter().map(Vec::len).max().unwrap_or(0)
    }

    /// Whether a reducer gets more than twice the average.
    pub fn is_skewed(&self) -> bool {
        self.largest_partition() * self.partitions.len() > 2 * self.shuffled()
    }
}

/// Cuts the file into nearly equal pieces. The records of the most frequent key get the salts in
/// turn.
fn split(file: &File, splits: usize, salts: usize) -> Vec<Vec<Record>> {
    let mut turns = (0..salts).cycle();
    let start = |split: usize| split * file.records.len() / splits;
    let piece = |split| {
        file.records[start(split)..start(split + 1)]
            .iter()
            .map(|&key| {
                let salt = if key == HOTTEST && salts > 1 { turns.next() } else { None };
                Record { key, salt, count: 1, origin: Origin::Split(split) }
            })
            .collect::<Vec<_>>()
    };
    (0..splits).map(piece).collect()
}

/// The rows of a join's table. A salted key needs a copy of its row for each salt.
fn table(rows: usize, salts: usize) -> Vec<Record> {
    let row = |key, salt| Record { key, salt, count: 0, origin: Origin::Table };
    let copies = (0..salts).map(|salt| row(HOTTEST, (salts > 1).then_some(salt)));
    copies.chain((1..rows).map(|key| row(key, None))).collect()
}

/// One record for each salted key, with the sum of its counts. Combiners and reducers both do this.
pub fn sum_by_key(records: &[Record]) -> Vec<Record> {
    let mut sums = BTreeMap::new();
    for record in records {
        let sum = sums.entry((record.key, record.salt)).or_insert(Record { count: 0, ..*record });
        sum.count += record.count;
    }
    sums.into_values().collect()
}
