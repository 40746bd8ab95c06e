//! The watermark: the guess that no event before this time is still to come.

use super::Ms;

#[derive(Clone, Copy, Hash)]
pub struct Partition {
    /// `Ms::MIN` until its first event.
    pub watermark: Ms,
    pub is_idle: bool,
}

#[derive(Clone, Hash)]
pub struct Watermarks {
    /// How far a partition's watermark stays behind its newest event time.
    lag: Ms,
    pub partitions: Vec<Partition>,
    /// The job's watermark, which never falls.
    pub combined: Ms,
}

impl Watermarks {
    pub fn new(partitions: usize, lag: Ms) -> Watermarks {
        let partitions = vec![Partition { watermark: Ms::MIN, is_idle: false }; partitions];
        Watermarks { lag, partitions, combined: Ms::MIN }
    }

    pub fn observe(&mut self, partition: usize, time: Ms) {
        let partition = &mut self.partitions[partition];
        *partition =
            Partition { watermark: partition.watermark.max(time - self.lag), is_idle: false };
        self.combine();
    }

    pub fn mark_idle(&mut self, partition: usize) {
        self.partitions[partition].is_idle = true;
        self.combine();
    }

    /// Raises the job's watermark to the lowest one among the active partitions or, if all are
    /// idle, to the highest one.
    fn combine(&mut self) {
        let lowest = self
            .partitions
            .iter()
            .filter(|partition| !partition.is_idle)
            .map(|partition| partition.watermark)
            .min();
        let highest = self.partitions.iter().map(|partition| partition.watermark).max();
        self.combined = self.combined.max(lowest.or(highest).unwrap_or(Ms::MIN));
    }
}
