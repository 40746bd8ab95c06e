//! Turns imported requests into the arrivals of a run.

use super::MAX_DURATION_MS;
use crate::arrivals::ImportedArrivals;
use crate::traffic::MOST_REQUESTS;
use explainer::words::count;
use std::cmp::Reverse;
use std::rc::Rc;

/// At most this many requests are read.
pub const MOST_READ: usize = 2_000_000;

/// The time of a request in ms, and its user.
type Request = (u64, u32);

pub struct Requests {
    /// Sorted by time.
    pub all: Vec<Request>,
    /// A sentence that says how times were spread. Empty if they were not.
    pub note: &'static str,
}

impl Requests {
    /// Requests that have a row each. `lacks_seconds`: their times have only hours and minutes.
    pub fn single(mut all: Vec<Request>, lacks_seconds: bool) -> Requests {
        all.sort_by_key(|(at, _)| *at);
        let (step_ms, note) = if lacks_seconds {
            (
                60_000,
                "The times have no seconds, so the run spreads the requests of each minute evenly.",
            )
        } else {
            (
                1_000,
                "The times are whole seconds, so the run spreads the requests of each second \
                 evenly.",
            )
        };
        let is_coarse = all.iter().all(|(at, _)| at.is_multiple_of(step_ms));
        let has_equal_times = gaps(&all).any(|gap| gap == 0);
        if !is_coarse || !has_equal_times {
            return Requests { all, note: "" };
        }
        spread(&mut all, step_ms);
        Requests { all, note }
    }

    /// Requests that are counted for each interval. With `is_rate`, the counts are requests per
    /// second.
    pub fn counted(rows: Vec<Request>, counts: &[f64], is_rate: bool) -> Result<Requests, String> {
        let mut starts = rows.clone();
        starts.sort_by_key(|(at, _)| *at);
        let step_ms = gaps(&starts).filter(|gap| *gap > 0).min().unwrap_or(1_000);
        let scale = if is_rate { step_ms as f64 / 1e3 } else { 1.0 };

        let mut all = Vec::new();
        let mut sum = 0.0;
        for (row, requests) in rows.into_iter().zip(counts) {
            // Fractions add up from row to row.
            sum += requests * scale;
            if sum > MOST_READ as f64 {
                return Err(format!(
                    "These rows count more than {}: paste a shorter period.",
                    count(MOST_READ, "request")
                ));
            }
            // Append copies of the row until the total is the rounded sum.
            all.resize((sum + 0.5) as usize, row);
        }
        if all.is_empty() {
            return Err("These rows count no requests.".into());
        }
        all.sort_by_key(|(at, _)| *at);
        spread(&mut all, step_ms);
        Ok(Requests {
            all,
            note: "Each row counts requests, which the run spreads evenly until the next row.",
        })
    }

    /// The part of the requests that a run plays, and the user who sends the most of those.
    pub fn arrivals(&self, users: usize) -> (ImportedArrivals, u32) {
        let played = busiest(&self.all, MAX_DURATION_MS - 1_000);
        let played = &played[..played.len().min(MOST_REQUESTS)];

        // Users are numbered by how much they send, so that user 1 is the busiest.
        let mut sent = vec![0u64; users];
        for (_, user) in played {
            sent[*user as usize] += 1;
        }
        let mut by_rank: Vec<u32> = (0..users as u32).collect();
        by_rank.sort_by_key(|user| Reverse(sent[*user as usize]));
        let mut ranks = vec![0; by_rank.len()];
        for (rank, user) in by_rank.iter().enumerate() {
            ranks[*user as usize] = u16::try_from(rank).unwrap_or(u16::MAX);
        }

        let start = played.first().map_or(0, |(at, _)| at / 1_000 * 1_000);
        let arrivals =
            played.iter().map(|(at, user)| ((at - start) as u32, ranks[*user as usize])).collect();
        (Rc::new(arrivals), by_rank.first().copied().unwrap_or(0))
    }

    /// The most requests within a second. Times that were spread only count within the second that
    /// they came from.
    pub fn busiest_second(&self) -> usize {
        let was_spread = !self.note.is_empty();
        if !was_spread {
            return busiest(&self.all, 1_000).len();
        }
        let seconds = self.all.chunk_by(|(a, _), (b, _)| a / 1_000 == b / 1_000);
        seconds.map(<[Request]>::len).max().unwrap_or(0)
    }
}

/// The time from each of these sorted requests to the next.
fn gaps(requests: &[Request]) -> impl Iterator<Item = u64> {
    requests.iter().zip(requests.iter().skip(1)).map(|((earlier, _), (later, _))| later - earlier)
}

/// Spreads sorted requests that have the same time evenly over the following `step_ms`.
fn spread(requests: &mut [Request], step_ms: u64) {
    for same in requests.chunk_by_mut(|(a, _), (b, _)| a == b) {
        let each_ms = step_ms as f64 / same.len() as f64;
        for (nth, (at, _)) in same.iter_mut().enumerate() {
            *at += (nth as f64 * each_ms) as u64;
        }
    }
}

/// Returns the requests in the busiest window of `length` ms.
fn busiest(requests: &[Request], length: u64) -> &[Request] {
    let mut best = 0..0;
    let mut from = 0;
    for (last, (end, _)) in requests.iter().enumerate() {
        from += requests[from..].iter().take_while(|(at, _)| at + length <= *end).count();
        if last + 1 - from > best.len() {
            best = from..last + 1;
        }
    }
    &requests[best]
}
