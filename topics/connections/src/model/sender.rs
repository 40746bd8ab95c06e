//! A TCP sender: Reno (RFC 5681) with selective acks and proportional rate reduction (RFC 6937), as
//! Linux runs it.
//!
//! The congestion window limits the segments in flight. It doubles in each round trip up to a
//! threshold (slow start), and then grows by one per round trip. A segment is *overtaken* when a
//! later one is acknowledged first, and *lost* when the sender stops waiting for it. A loss halves
//! the window gradually, and a timeout sets it to 1.

use std::collections::{BTreeSet, VecDeque};

/// How many segments must arrive behind a hole before the sender stops hoping that the missing one
/// is merely late.
const PROOF_OF_LOSS: u32 = 3;
const LEAST_THRESHOLD: u32 = 2;

#[derive(Clone, Copy, Default)]
enum Phase {
    /// No loss is being repaired.
    #[default]
    Open,
    /// The window shrinks ack by ack, until all segments before `until` have arrived.
    Recovery { until: u32, window_before: u32, delivered: u32, sent: u32 },
    /// Slow start after a timeout. While `is_doubted`, the first ack releases new data before
    /// further repeats, to find out whether the timeout was a false alarm (F-RTO, RFC 5682).
    TimedOut { until: u32, is_doubted: bool },
}

/// How much of the window the latest round trip has used. A window that is not used does not grow.
#[derive(Clone, Copy, Default)]
struct Usage {
    was_full: bool,
    most_outstanding: u32,
    /// The round trip ends when all segments before this one are acknowledged.
    until: u32,
}

#[derive(Clone, Default)]
pub struct Sender {
    /// The congestion window.
    pub window: u32,
    /// The first segment that has never been sent.
    pub next: u32,
    /// The window at which slow start ends.
    threshold: u32,
    acks_towards_growth: u32,
    phase: Phase,
    usage: Usage,
    pub first_unacked: u32,
    acked_behind_hole: BTreeSet<u32>,
    /// The segments in flight that are not overtaken, in the order in which they were sent.
    travelling: VecDeque<u32>,
    /// Segments without an ack, although one that was sent later has its ack.
    overtaken: Vec<u32>,
    /// The segments that wait to be sent again.
    lost: BTreeSet<u32>,
}

impl Sender {
    pub fn new(initial_window: u32) -> Sender {
        Sender { window: initial_window, threshold: u32::MAX, ..Sender::default() }
    }

    /// The same connection, for its next response. The window halves for each timeout that has
    /// passed in silence.
    pub fn reused(&self, initial_window: u32, silent_timeouts: u32) -> Sender {
        let halved = self.window.checked_shr(silent_timeouts).unwrap_or(0);
        let window = halved.max(initial_window.min(self.window));
        // After a pause, slow start may go on at least to three quarters of the old window.
        let remembered = if silent_timeouts > 0 { self.window / 2 + self.window / 4 } else { 0 };
        Sender { window, threshold: self.threshold.max(remembered), ..Sender::default() }
    }

    pub fn in_flight(&self) -> u32 {
        (self.travelling.len() + self.overtaken.len()) as u32
    }

    /// The number of segments from the first unacknowledged one to the last that was sent.
    pub fn outstanding(&self) -> u32 {
        self.next - self.first_unacked
    }

    pub fn is_open(&self) -> bool {
        matches!(self.phase, Phase::Open)
    }

    pub fn overtaken(&self) -> &[u32] {
        &self.overtaken
    }

    /// The segments that may leave now. There is data up to `written`, and room for it at the
    /// receiver up to `limit`.
    pub fn send(&mut self, written: u32, limit: u32) -> Vec<u32> {
        let has_backlog = self.next < written;
        let has_new_data = self.next < limit;
        let is_testing_timeout = match &mut self.phase {
            Phase::TimedOut { is_doubted, .. } if self.window > 1 => {
                std::mem::take(is_doubted) && has_new_data
            }
            _ => false,
        };

        let mut leaving = Vec::new();
        while self.in_flight() < self.window {
            let repeat = if is_testing_timeout { None } else { self.lost.pop_first() };
            let Some(segment) = repeat.or_else(|| self.take_new(limit)) else { break };
            self.travelling.push_back(segment);
            leaving.push(segment);
        }

        if let Phase::Recovery { sent, .. } = &mut self.phase {
            *sent += leaving.len() as u32;
        }

        let was_full = self.in_flight() >= self.window;
        let is_limited_by_window = has_backlog && was_full;
        let is_new_peak = !self.usage.was_full && self.outstanding() > self.usage.most_outstanding;
        let is_new_round = self.first_unacked >= self.usage.until;
        if is_limited_by_window || (has_new_data && (is_new_peak || is_new_round)) {
            self.usage = Usage { was_full, most_outstanding: self.outstanding(), until: self.next };
        }
        leaving
    }

    fn take_new(&mut self, limit: u32) -> Option<u32> {
        if self.next >= limit {
            return None;
        }
        let segment = self.next;
        self.next += 1;
        Some(segment)
    }

    /// `is_overdue` says whether an overtaken segment was sent too long before this one to be
    /// merely out of order.
    pub fn acknowledge(&mut self, segment: u32, is_overdue: impl Fn(u32) -> bool) {
        let Some(position) = self.travelling.iter().position(|sent| *sent == segment) else {
            return;
        };
        self.overtaken.extend(self.travelling.drain(..position));
        self.travelling.pop_front();

        let has_advanced = segment == self.first_unacked;
        self.acked_behind_hole.insert(segment);
        while self.acked_behind_hole.remove(&self.first_unacked) {
            self.first_unacked += 1;
        }

        match self.phase {
            Phase::Recovery { until, .. } if self.first_unacked >= until => {
                self.phase = Phase::Open;
                self.window = self.threshold;
            }
            Phase::TimedOut { until, .. } if self.first_unacked >= until => {
                self.phase = Phase::Open
            }
            _ => {}
        }

        let is_proven = !self.is_open() || self.acked_behind_hole.len() as u32 >= PROOF_OF_LOSS;
        let finds_loss = self.declare_lost(|overtaken| is_proven || is_overdue(overtaken));
        if matches!(self.phase, Phase::Recovery { .. }) {
            self.shrink(has_advanced && !finds_loss);
        } else if has_advanced {
            self.grow();
        }
    }

    /// The overtaken segments are too late to be merely out of order (RACK, RFC 8985).
    pub fn give_up_on_overtaken(&mut self) {
        let was_open = self.is_open();
        if self.declare_lost(|_| true) && was_open {
            self.shrink(false);
        }
    }

    /// The tail loss probe: when no acks come, one more segment is sent to provoke one. It is a new
    /// segment, or else the last one again.
    pub fn probe(&mut self, limit: u32) -> Option<u32> {
        let segment = self.take_new(limit).or_else(|| self.travelling.pop_back())?;
        self.travelling.push_back(segment);
        Some(segment)
    }

    pub fn time_out(&mut self) {
        if self.is_open() {
            self.threshold = (self.window / 2).max(LEAST_THRESHOLD);
        }
        self.lost.extend(self.travelling.drain(..));
        self.lost.extend(std::mem::take(&mut self.overtaken));
        self.phase = Phase::TimedOut { until: self.next, is_doubted: self.is_open() };
        self.window = 1;
        self.acks_towards_growth = 0;
    }

    /// Marks overtaken segments as lost, and returns whether there were any. The first loss begins
    /// a recovery.
    fn declare_lost(&mut self, is_lost: impl Fn(u32) -> bool) -> bool {
        let lost_before = self.lost.len();
        self.lost.extend(self.overtaken.iter().filter(|segment| is_lost(**segment)));
        self.overtaken.retain(|segment| !is_lost(*segment));
        let finds_loss = self.lost.len() > lost_before;
        if finds_loss && self.is_open() {
            self.threshold = (self.window / 2).max(LEAST_THRESHOLD);
            self.acks_towards_growth = 0;
            self.phase = Phase::Recovery {
                until: self.next,
                window_before: self.window.max(1),
                delivered: 0,
                sent: 0,
            };
        }
        finds_loss
    }

    /// Proportional rate reduction: sets the window after an ack during recovery. `is_healing` says
    /// that the ack closed a hole and revealed no new loss.
    fn shrink(&mut self, is_healing: bool) {
        let in_flight = self.in_flight();
        let Phase::Recovery { window_before, delivered, sent, .. } = &mut self.phase else {
            return;
        };
        *delivered += 1;

        let allowed = if in_flight > self.threshold {
            // Send a share of what is acknowledged, so that the flight shrinks to the threshold.
            (self.threshold * *delivered).div_ceil(*window_before).saturating_sub(*sent)
        } else {
            // The flight has shrunk too far, so let it grow back, no faster than in slow start.
            let replacements = delivered.saturating_sub(*sent).max(1);
            let growth = if is_healing { 1 } else { 0 };
            (self.threshold - in_flight).min(replacements + growth)
        };
        // The first retransmission always leaves at once.
        let allowed = if *sent == 0 { allowed.max(1) } else { allowed };
        self.window = in_flight + allowed;
    }

    /// Grows the window after an ack, if it is being used.
    fn grow(&mut self) {
        let is_slow_start = self.window < self.threshold;
        if is_slow_start {
            if self.usage.was_full || self.window < 2 * self.usage.most_outstanding {
                self.window += 1;
            }
        } else if self.usage.was_full {
            self.acks_towards_growth += 1;
            if self.acks_towards_growth >= self.window {
                self.window += 1;
                self.acks_towards_growth = 0;
            }
        }
    }
}
