//! A parallel job that counts by key, with checkpoints by barriers (Carbone and others, 2015). It
//! moves in steps.
//!
//! Views of videos are read from the partitions of a log. Each goes through a channel to the worker
//! that counts its video, and the worker writes to a database.
//!
//! A checkpoint notes the read position in each partition, and sends a marker, the barrier, down
//! every channel. A worker saves its counts once it has the barrier of all its channels. If it
//! *aligns* them, it takes nothing from a channel whose barrier has come until the others have come
//! too. Then the saved counts match the saved positions, and the job can restart from both.

use std::collections::VecDeque;
use std::ops::Range;

pub const VIDEOS: [&str; 4] = ["cake", "jazz", "cats", "dogs"];
pub const PARTITIONS: usize = 2;
pub const LOG_LENGTH: u32 = 20;
/// How many views fit into a channel. A full one stops the reading of its partition.
pub const CHANNEL_CAPACITY: usize = 6;
/// For each partition, how many steps an item needs to reach a worker.
pub const TRANSIT: [u32; PARTITIONS] = [8, 24];

// These durations are in steps.
const APPEND_EVERY: u32 = 8;
const READ_EVERY: u32 = 4;
const COUNTING_TAKES: u32 = 6;
const RESTART_TAKES: u32 = 12;

explainer::choice! {
    pub enum Saves {
        Aligned = ("aligned", "Counts, at aligned barriers"),
        NoWaiting = ("no-waiting", "Counts, without waiting at a barrier"),
        Positions = ("positions", "Only the offsets"),
        Nothing = ("nothing", "Nothing"),
    }
}

explainer::choice! {
    pub enum Sink {
        Overwrite = ("overwrite", "Set the total"),
        Add = ("add", "Add 1"),
        Transaction = ("transaction", "Add 1, in a transaction"),
    }
}

/// A number of views for each video.
pub type Counts = [u32; VIDEOS.len()];

/// Flink's rule: Java's hash of the key, mixed by Murmur3, gives a key group, and each worker has a
/// range of groups.
pub fn worker_of(key: &str, workers: usize) -> usize {
    const KEY_GROUPS: usize = 128;
    let java_hash =
        key.encode_utf16().fold(0u32, |hash, unit| hash.wrapping_mul(31).wrapping_add(unit.into()));
    let mixed = hashes::murmur3_x86_32(&java_hash.to_le_bytes(), 0) as i32;
    mixed.unsigned_abs() as usize % KEY_GROUPS * workers / KEY_GROUPS
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Item {
    /// A view of the video with this index.
    View(u8),
    Barrier,
}

#[derive(Clone, Default, Hash)]
pub struct Channel {
    /// Each item with the step in which it reaches the worker.
    pub items: VecDeque<(u32, Item)>,
    /// Whether this channel's barrier has reached the worker, and another channel's has not.
    pub has_barrier: bool,
}

#[derive(Clone, Default, Hash)]
pub struct Worker {
    pub channels: [Channel; PARTITIONS],
    busy_until: u32,
}

#[derive(Clone, Copy, Default, Hash)]
pub struct Checkpoint {
    /// Counted from 1. Number 0 is the empty start.
    pub number: u32,
    pub positions: [u32; PARTITIONS],
    /// `None` for a video whose count has not been saved.
    pub counts: [Option<u32>; VIDEOS.len()],
    /// The additions that the database commits when this checkpoint is complete.
    prepared: Counts,
}

/// What a step reports.
#[derive(Clone, Copy)]
pub enum Progress {
    BarriersSent,
    Saved,
    Restored,
    Done,
}

#[derive(Clone, Hash)]
pub struct Dataflow {
    pub saves: Saves,
    pub sink: Sink,
    /// The steps from the start of one checkpoint to the next.
    interval: u32,
    next_checkpoint: u32,
    pub step: u32,
    /// For each partition, the video of every view of the run, including those still to come.
    pub logs: [Vec<u8>; PARTITIONS],
    /// How many views have been read from each partition.
    pub positions: [u32; PARTITIONS],
    /// The part of each log that the latest restart reads again.
    pub rewound: [Range<u32>; PARTITIONS],
    pub workers: Vec<Worker>,
    /// Each count is in the memory of its video's worker.
    pub counts: Counts,
    /// With `Sink::Transaction`, the additions that belong to no checkpoint yet.
    open_transaction: Counts,
    pub database: Counts,
    /// The latest complete checkpoint.
    pub saved: Checkpoint,
    /// The checkpoint whose barriers are under way.
    pub saving: Option<Checkpoint>,
    /// The worker that has crashed, and the step in which the job starts again.
    pub crashed: Option<(usize, u32)>,
    /// How many views all restarts together have gone back in the log.
    pub read_again: u32,
    pub is_done: bool,
}

impl Dataflow {
    pub fn new(
        logs: [Vec<u8>; PARTITIONS],
        workers: usize,
        saves: Saves,
        interval: u32,
        sink: Sink,
    ) -> Dataflow {
        Dataflow {
            saves,
            sink,
            interval,
            next_checkpoint: interval,
            step: 0,
            logs,
            positions: [0; PARTITIONS],
            rewound: Default::default(),
            workers: vec![Worker::default(); workers],
            counts: Counts::default(),
            open_transaction: Counts::default(),
            database: Counts::default(),
            saved: Checkpoint::default(),
            saving: None,
            crashed: None,
            read_again: 0,
            is_done: false,
        }
    }

    pub fn take_step(&mut self) -> Option<Progress> {
        self.step += 1;
        if let Some((_, restart)) = self.crashed {
            return if self.step >= restart { Some(self.restore()) } else { None };
        }

        for worker in 0..self.workers.len() {
            self.work(worker);
        }
        if self.step.is_multiple_of(READ_EVERY) {
            for partition in 0..PARTITIONS {
                self.read(partition);
            }
        }

        let has_all_counts = |saving: &mut Checkpoint| saving.counts.iter().all(Option::is_some);
        if let Some(complete) = self.saving.take_if(has_all_counts) {
            return Some(self.complete(complete));
        }
        if self.saving.is_some() {
            return None;
        }

        let has_read_all = self.positions == [LOG_LENGTH; PARTITIONS];
        if has_read_all {
            return if self.backlog() == 0 { Some(self.finish()) } else { None };
        }
        let is_checkpoint_due = self.saves != Saves::Nothing && self.step >= self.next_checkpoint;
        if is_checkpoint_due { Some(self.begin_checkpoint()) } else { None }
    }

    /// Moves the next view of a partition into the channel to its worker, unless the channel is
    /// full.
    fn read(&mut self, partition: usize) {
        let position = self.positions[partition];
        let Some(&video) = self.appended(partition).get(position as usize) else { return };
        let owner = self.owner(video.into());
        let items = &mut self.workers[owner].channels[partition].items;
        if items.len() < CHANNEL_CAPACITY {
            items.push_back((self.step + TRANSIT[partition], Item::View(video)));
            self.positions[partition] += 1;
        }
    }

    /// Lets a worker take one item: of those that it can take now, the one that arrived first.
    fn work(&mut self, index: usize) {
        let worker = &mut self.workers[index];
        let is_free = worker.busy_until <= self.step;
        let ready = worker.channels.iter_mut().filter_map(|channel| {
            let &(due, item) = channel.items.front()?;
            let is_blocked = channel.has_barrier && self.saves == Saves::Aligned;
            // A barrier takes no time, so even a busy worker accepts it.
            let can_take = due <= self.step && (item == Item::Barrier || is_free);
            if can_take && !is_blocked { Some((due, channel)) } else { None }
        });
        let Some((_, channel)) = ready.min_by_key(|(due, _)| *due) else { return };

        if let Some((_, Item::View(video))) = channel.items.pop_front() {
            worker.busy_until = self.step + COUNTING_TAKES;
            self.count(video.into());
            return;
        }

        // The item was a barrier.
        channel.has_barrier = true;
        if worker.channels.iter().all(|channel| channel.has_barrier) {
            for channel in &mut worker.channels {
                channel.has_barrier = false;
            }
            self.snapshot(index);
        }
    }

    fn count(&mut self, video: usize) {
        self.counts[video] += 1;
        match self.sink {
            Sink::Overwrite => self.database[video] = self.counts[video],
            Sink::Add => self.database[video] += 1,
            Sink::Transaction => self.open_transaction[video] += 1,
        }
    }

    fn begin_checkpoint(&mut self) -> Progress {
        self.next_checkpoint = self.step + self.interval;
        let begun = Checkpoint {
            number: self.saved.number + 1,
            positions: self.positions,
            ..Checkpoint::default()
        };
        if self.saves == Saves::Positions {
            let prepared = std::mem::take(&mut self.open_transaction);
            return self.complete(Checkpoint { prepared, ..begun });
        }

        for worker in &mut self.workers {
            for (channel, transit) in worker.channels.iter_mut().zip(TRANSIT) {
                channel.items.push_back((self.step + transit, Item::Barrier));
            }
        }
        self.saving = Some(begun);
        Progress::BarriersSent
    }

    /// Adds a worker's counts and uncommitted writes to the checkpoint that is being saved.
    fn snapshot(&mut self, worker: usize) {
        let videos = self.videos_of(worker);
        let Some(saving) = &mut self.saving else { return };
        for video in videos {
            saving.counts[video] = Some(self.counts[video]);
            saving.prepared[video] = std::mem::take(&mut self.open_transaction[video]);
        }
    }

    fn complete(&mut self, checkpoint: Checkpoint) -> Progress {
        self.saved = checkpoint;
        self.commit(checkpoint.prepared);
        Progress::Saved
    }

    fn commit(&mut self, additions: Counts) {
        for (total, addition) in self.database.iter_mut().zip(additions) {
            *total += addition;
        }
    }

    fn finish(&mut self) -> Progress {
        let last = std::mem::take(&mut self.open_transaction);
        self.commit(last);
        self.is_done = true;
        Progress::Done
    }

    /// One crash stops the whole job, because every partition feeds every worker.
    pub fn crash(&mut self, worker: usize) {
        self.crashed = Some((worker, self.step + RESTART_TAKES));
        self.workers.fill(Worker::default());
        self.counts = Counts::default();
        self.open_transaction = Counts::default();
        self.saving = None;
    }

    /// Restarts the job from the latest complete checkpoint.
    fn restore(&mut self) -> Progress {
        self.read_again +=
            self.positions.iter().sum::<u32>() - self.saved.positions.iter().sum::<u32>();
        self.rewound = std::array::from_fn(|partition| {
            self.saved.positions[partition]..self.positions[partition]
        });
        self.positions = self.saved.positions;
        self.counts = self.saved.counts.map(Option::unwrap_or_default);
        self.crashed = None;
        self.next_checkpoint = self.step + self.interval;
        Progress::Restored
    }

    pub fn owner(&self, video: usize) -> usize {
        worker_of(VIDEOS[video], self.workers.len())
    }

    pub fn videos_of(&self, worker: usize) -> Vec<usize> {
        (0..VIDEOS.len()).filter(|video| self.owner(*video) == worker).collect()
    }

    /// The views that a partition has by now. The partitions get them in turn.
    pub fn appended(&self, partition: usize) -> &[u8] {
        let head_start = if partition == 0 { APPEND_EVERY / 2 } else { 0 };
        let length = ((self.step + head_start) / APPEND_EVERY).min(LOG_LENGTH);
        &self.logs[partition][..length as usize]
    }

    /// What a batch job counts in the log.
    pub fn batch(&self) -> Counts {
        let mut counts = Counts::default();
        for partition in 0..PARTITIONS {
            for &video in self.appended(partition) {
                counts[usize::from(video)] += 1;
            }
        }
        counts
    }

    /// How many views are unread, or in a channel.
    pub fn backlog(&self) -> u32 {
        let items = self
            .workers
            .iter()
            .flat_map(|worker| &worker.channels)
            .flat_map(|channel| &channel.items);
        let unread = self.batch().iter().sum::<u32>() - self.positions.iter().sum::<u32>();
        unread + items.filter(|(_, item)| *item != Item::Barrier).count() as u32
    }

    pub fn uncommitted(&self, video: usize) -> u32 {
        self.open_transaction[video] + self.saving.map_or(0, |saving| saving.prepared[video])
    }
}
