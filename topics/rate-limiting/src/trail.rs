//! The recent past, kept for the picture. No decision depends on it.
//!
//! The `Trail` has the latest decisions one by one (`Verdict`), and for a longer time the number of
//! passed and refused requests in each tick of 100 ms (`Track`).

use flow::TICK;
use sim::{CowVec, Micros};

/// How many users have a track of their own. All others share one more.
pub const TRACKED_USERS: usize = 4;
/// It is more than the largest burst, even after `CowVec` has dropped a chunk.
const MOST_VERDICTS: usize = 640;

/// What a gateway has decided about one request.
#[derive(Clone, Copy, Hash)]
pub struct Verdict {
    pub at: Micros,
    pub user: u16,
    pub retries: u8,
    /// Whether it was sent by hand or as a retry, so that `World::upcoming` did not announce it.
    pub is_sudden: bool,
    pub gateway: usize,
    /// How many more requests the counter would let pass afterwards.
    pub left: usize,
    /// If the request found a token bucket full: how far the next token had come, in per cent. The
    /// refill begins anew.
    pub wasted_refill: Option<u8>,
    /// `None` if the request was admitted.
    pub refusal: Option<Refusal>,
}

#[derive(Clone, Copy, Hash)]
pub struct Refusal {
    /// The value of the `Retry-After` header, in seconds.
    pub retry_after: u32,
    /// Whether the user has kept to the limit.
    pub is_unfair: bool,
}

/// The requests of one tick.
#[derive(Clone, Copy, Hash)]
pub struct Batch {
    /// The moment of the first request.
    pub at: Micros,
    pub count: u32,
}

/// The moments at which requests passed, or those at which they were refused.
#[derive(Clone, Default, Hash)]
pub struct Marks {
    /// How many there were in the whole run.
    pub total: u32,
    batches: CowVec<Batch>,
}

impl Marks {
    fn add(&mut self, now: Micros, kept_for: Micros) {
        self.total += 1;
        let last = self.batches.len().saturating_sub(1);
        match self.batches.get_mut(last).filter(|batch| batch.at / TICK == now / TICK) {
            Some(batch) => batch.count += 1,
            None => {
                self.batches.push(Batch { at: now, count: 1 });
                self.batches.drop_front_if(|batch| batch.at + kept_for < now);
            }
        }
    }

    /// The batches from a moment on, the oldest first.
    pub fn since(&self, from: Micros) -> impl DoubleEndedIterator<Item = Batch> {
        self.batches.from(self.batches.partition_point(|batch| batch.at < from)).copied()
    }

    pub fn count_since(&self, from: Micros) -> u32 {
        self.since(from).map(|batch| batch.count).sum()
    }
}

#[derive(Clone, Default, Hash)]
pub struct Track {
    /// When requests reached the service.
    pub passed: Marks,
    pub refused: Marks,
}

impl Track {
    pub fn is_empty(&self) -> bool {
        self.passed.total == 0 && self.refused.total == 0
    }
}

#[derive(Clone, Default, Hash)]
pub struct Trail {
    pub everyone: Track,
    pub by_user: [Track; TRACKED_USERS + 1],
    pub counters_lost_at: Option<Micros>,
    verdicts: CowVec<Verdict>,
    kept_for: Micros,
}

impl Trail {
    pub fn new(kept_for: Micros) -> Trail {
        Trail { kept_for, ..Trail::default() }
    }

    pub fn add_verdict(&mut self, verdict: Verdict) {
        self.verdicts.push(verdict);
        let has_too_many = self.verdicts.len() > MOST_VERDICTS;
        self.verdicts.drop_front_if(|_| has_too_many);
        if verdict.refusal.is_some() {
            let row = usize::from(verdict.user).min(TRACKED_USERS);
            self.everyone.refused.add(verdict.at, self.kept_for);
            self.by_user[row].refused.add(verdict.at, self.kept_for);
        }
    }

    /// Marks the latest verdicts as those on a burst that was sent by hand.
    pub fn mark_burst(&mut self, size: usize) {
        for index in self.verdicts.len().saturating_sub(size)..self.verdicts.len() {
            if let Some(verdict) = self.verdicts.get_mut(index) {
                verdict.is_sudden = true;
            }
        }
    }

    pub fn add_passed(&mut self, now: Micros, user: u16) {
        self.everyone.passed.add(now, self.kept_for);
        self.by_user[usize::from(user).min(TRACKED_USERS)].passed.add(now, self.kept_for);
    }

    /// The latest verdicts from a moment on, the newest first.
    pub fn verdicts_since(&self, from: Micros) -> impl Iterator<Item = &Verdict> {
        self.verdicts.iter().rev().take_while(move |verdict| verdict.at >= from)
    }
}
