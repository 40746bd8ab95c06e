//! What the reader can set and do.

use crate::model::{Operation, Query};
use explainer::{Assignment, Kind, Millis, Percent, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

pub const MOST_SALTS: usize = 8;

explainer::choice! {
    pub enum Job {
        Count = ("count", "Count by key"),
        Join = ("join", "Shuffle join"),
        Broadcast = ("broadcast", "Broadcast join"),
        Convert = ("convert", "Convert each record"),
        Alone = ("alone", "Count on one machine"),
        Apart = ("apart", "Count each split by itself"),
    }
}

explainer::choice! {
    pub enum Input {
        Orders = ("orders", "A shop’s orders"),
        Words = ("words", "A sentence"),
    }
}

explainer::choice! {
    pub enum Output {
        Commit = ("commit", "When the task ends"),
        Direct = ("direct", "Record by record"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// How many machines share the job. Each runs one task at a time.
        #[setting("workers", "Workers", Kind::log(1, 1_000))]
        workers: usize = 4,
        /// The share of the orders that are for tea. Tea never has fewer orders than another
        /// product.
        #[setting("hot", "Tea orders, at least", Kind::linear(0, 100))]
        hot: Percent = 0,
        /// Whether a task that takes much longer than the others is also started on a second worker
        /// (speculative execution).
        #[setting("backups", "Backup tasks")]
        backups: bool = false,
        /// What the job computes. A join gives each record its row of a price table.
        #[setting("job", "Job")]
        job: Job = Job::Count,
        /// Whether each map task adds up its own records before the shuffle.
        #[setting("combiner", "Combiner")]
        combiner: bool = false,
        /// Into how many keys the most frequent key is split at first. 1 leaves it whole. “Salt the
        /// hot key” adds one more.
        #[setting("salts", "Salts at the start", Kind::linear(1, MOST_SALTS as i64))]
        salts: usize = 1,
        /// What the file contains.
        #[setting("input", "File")]
        input: Input = Input::Orders,
        /// How many orders the file has.
        #[setting("records", "Orders", Kind::log(4, 4_000))]
        records: usize = 48,
        /// How many different products can be ordered. The product is an order’s key.
        #[setting("keys", "Products", Kind::log(1, 4_000))]
        keys: usize = 4,
        /// Into how many splits the file is cut. 0 means one for each worker.
        #[setting("splits", "Map tasks", Kind::linear(0, 200))]
        splits: usize = 0,
        /// How many tasks share the keys. 0 means one for each worker.
        #[setting("reducers", "Reducers", Kind::linear(0, 200))]
        reducers: usize = 0,
        /// The size of a join’s price table. It has at least one row for each key of the file.
        #[setting("table", "Rows in the price table", Kind::linear(1, 96))]
        table: usize = 4,
        /// The chance that a task runs five times slower.
        #[setting("stragglers", "Slow tasks", Kind::linear(0, 50))]
        stragglers: Percent = 0,
        /// When worker D crashes, in seconds after the start of the job. 0 means never.
        #[setting("crash-at", "Worker D crashes after", Kind::linear(0, 120))]
        crash_at: Seconds = 0,
        /// Whether a task commits all its results at its end, or adds each record to a database at
        /// once.
        #[setting("output", "Output is committed")]
        output: Output = Output::Commit,
        /// Whether a free worker prefers a split that is on its own disk. Otherwise it takes any.
        #[setting("locality", "Data locality")]
        locality: bool = true,
        /// How long the coordinator needs to start a task, in ms. It starts one at a time.
        #[setting("launch", "Time to start a task", Kind::linear(0, 1_000))]
        launch: Millis = 0,
    }
}

impl Settings {
    /// These settings, without those that a program on one machine does not have.
    pub fn effective(&self) -> Settings {
        match self.job {
            Job::Alone => Settings { workers: 1, splits: 1, launch: Millis(0), ..self.clone() },
            _ => self.clone(),
        }
    }

    pub fn query(&self) -> Query {
        let operation = match self.job {
            Job::Count if self.combiner => Operation::CombinedCount,
            Job::Count => Operation::Count,
            Job::Join => Operation::ShuffleJoin,
            Job::Broadcast => Operation::BroadcastJoin,
            Job::Convert | Job::Alone | Job::Apart => Operation::MapOnly,
        };
        let or_one_per_worker = |tasks| if tasks == 0 { self.workers } else { tasks };
        let splits = or_one_per_worker(self.splits);
        let reducers = or_one_per_worker(self.reducers);
        Query { operation, splits, reducers, salts: self.salts, table_rows: self.table }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Keys,
        Setting::Splits,
        Setting::Reducers,
        Setting::Table,
        Setting::Stragglers,
        Setting::CrashAt,
        Setting::Output,
        Setting::Locality,
        Setting::Launch,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Combiner.to(true)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Hot | Setting::Records | Setting::Keys => self.input == Input::Orders,
            Setting::Combiner => self.job == Job::Count,
            Setting::Salts | Setting::Reducers => matches!(self.job, Job::Count | Job::Join),
            Setting::Table => matches!(self.job, Job::Join | Job::Broadcast),
            Setting::CrashAt => self.effective().workers > crate::run::DOOMED_WORKER,
            Setting::Workers
            | Setting::Backups
            | Setting::Splits
            | Setting::Locality
            | Setting::Launch => self.job != Job::Alone,
            _ => true,
        }
    }
}

/// Workers are counted from 1. A fault after the end of the job runs the job again, with that
/// fault.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Slows down the task that a worker is running.
    Slow(u32),
    Crash(u32),
    /// Runs the job again, with one more salt.
    Salt,
    /// Runs the job on the words of a text.
    Count(String),
    Again,
}

impl explainer::LinkAction for Action {}
