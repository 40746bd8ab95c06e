//! Turns an upload into all qualities: one job for each piece and quality, the longest first, to
//! the next free worker.

use super::LADDER;
use sim::{Micros, SECOND};

/// The work for the whole film in the lowest quality. It grows with the bitrate.
const LEAST_WORK: Micros = 8 * SECOND;
/// Each job first fetches its piece and starts the encoder.
pub const SETUP: Micros = SECOND;
const SLOWDOWN: u64 = 3;

#[derive(Clone, Copy, Hash)]
pub struct Job {
    pub rung: usize,
    pub piece: usize,
    pub worker: usize,
    pub begins: Micros,
    pub ends: Micros,
}

/// `is_slow` has an entry for each worker.
pub fn schedule(pieces: usize, is_slow: &[bool]) -> Vec<Job> {
    let mut free_at = vec![0; is_slow.len()];
    let mut jobs = Vec::new();
    for (rung, bitrate) in LADDER.iter().enumerate().rev() {
        for piece in 0..pieces {
            let Some((begins, worker)) = free_at.iter().copied().zip(0..is_slow.len()).min() else {
                break;
            };
            let work = LEAST_WORK * u64::from(bitrate / LADDER[0]) / pieces as u64;
            let ends = begins + SETUP + if is_slow[worker] { SLOWDOWN * work } else { work };
            free_at[worker] = ends;
            jobs.push(Job { rung, piece, worker, begins, ends });
        }
    }
    jobs
}
