//! Hill climbing for the size of W-TinyLFU's window, with the constants of Caffeine 3.3.
//!
//! The window is the list that new keys enter, and its best size depends on the workload. After
//! each *sample* of requests, the window grows or shrinks by one step. It reverses if the hit ratio
//! has fallen, and its steps get shorter while that ratio is steady.

/// Above this capacity, Caffeine steers by another method, which is not modelled. The window then
/// keeps its size.
pub const LARGEST_ADAPTIVE_CAPACITY: u64 = 4_096;
/// Up to this capacity, the window grows first, steps shrink more slowly, and samples lengthen as
/// the steps shrink.
const SMALL_CAPACITY: u64 = 512;
/// The largest factor by which a small cache's samples lengthen.
const MAX_SAMPLE_STRETCH: f32 = 4.0;
/// The length of a full step, as a share of the capacity.
const FULL_STEP_SHARE: f32 = 1.0 / 16.0;
const MIN_FULL_STEP: f32 = 2.0;
/// The factor by which a step is shorter than the one before.
const STEP_DECAY: f32 = 0.98;
const SMALL_CACHE_STEP_DECAY: f32 = 0.995;
/// A change of the hit ratio by this much means a new workload, so steps get their full length
/// again.
const NEW_WORKLOAD_CHANGE: f32 = 0.05;

#[derive(Clone, Copy, PartialEq)]
pub enum Lookup {
    Hit,
    Miss,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Climber {
    capacity: u64,
    /// The hits among the `requests` of the current sample.
    hits: u32,
    requests: u32,
    previous_hit_ratio: f32,
    /// Positive if the window is growing.
    step: f32,
}

impl std::hash::Hash for Climber {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        // An unused climber, as under every other policy, adds nothing to the cache's state.
        if *self != Climber::new(self.capacity) {
            (self.hits, self.requests, self.previous_hit_ratio.to_bits(), self.step.to_bits())
                .hash(state);
        }
    }
}

impl Climber {
    pub fn new(capacity: u64) -> Climber {
        let direction = if capacity <= SMALL_CAPACITY { 1.0 } else { -1.0 };
        Climber { capacity, step: direction * full_step(capacity), ..Climber::default() }
    }

    /// Counts a request. At the end of a sample, returns by how much the window should grow.
    /// `sketch_period` is the number of requests after which the sketch ages, or 0 while there is
    /// no sketch.
    pub fn record(&mut self, lookup: Lookup, sketch_period: u32) -> Option<i64> {
        if self.capacity > LARGEST_ADAPTIVE_CAPACITY || sketch_period == 0 {
            return None;
        }
        self.requests += 1;
        if lookup == Lookup::Hit {
            self.hits += 1;
        }
        if !self.is_sample_complete(sketch_period) {
            return None;
        }

        let hit_ratio = self.hits as f32 / self.requests as f32;
        let change = hit_ratio - self.previous_hit_ratio;
        let growth = if change < 0.0 { -self.step } else { self.step };
        let next_step = if change.abs() >= NEW_WORKLOAD_CHANGE {
            full_step(self.capacity).copysign(growth)
        } else if self.capacity <= SMALL_CAPACITY {
            growth * SMALL_CACHE_STEP_DECAY
        } else {
            growth * STEP_DECAY
        };

        *self = Climber {
            capacity: self.capacity,
            hits: 0,
            requests: 0,
            previous_hit_ratio: hit_ratio,
            step: next_step,
        };
        Some(growth as i64)
    }

    fn is_sample_complete(&self, sketch_period: u32) -> bool {
        self.requests >= sketch_period
            && self.requests >= (sketch_period as f32 * self.sample_stretch()) as u32
    }

    /// The length of a sample, in periods of the sketch.
    fn sample_stretch(&self) -> f32 {
        if self.capacity > SMALL_CAPACITY {
            return 1.0;
        }
        (self.capacity as f32 * FULL_STEP_SHARE / self.step.abs()).min(MAX_SAMPLE_STRETCH)
    }
}

fn full_step(capacity: u64) -> f32 {
    (capacity as f32 * FULL_STEP_SHARE).max(MIN_FULL_STEP)
}
