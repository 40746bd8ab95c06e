//! Watches whether the system recovers by itself after a fault.

use crate::readouts::Invariant;
use explainer::{Tone, grouped};
use flow::{System, TICK};
use sim::time::label;
use sim::{Micros, SECOND};

/// How soon after the end of a fault the system must have recovered.
const RECOVERY_TIME: Micros = 10 * SECOND;

#[derive(Clone, Copy, Default, Hash)]
pub struct Recovery {
    /// `None` before the first fault, and while a fault lasts until the reader ends it.
    pub fault_ends: Option<Micros>,
    /// The time from the end of the fault until the system recovered.
    pub took: Option<Micros>,
}

/// How many attempts succeeded and how many did not in the last `seconds` seconds.
fn recent_attempts(system: &System, seconds: usize) -> (u32, u32) {
    let good = system.stats.count_in_last_seconds(seconds, |counts| counts.good);
    let bad = system.stats.count_in_last_seconds(seconds, |counts| counts.failed + counts.refused);
    (good, bad)
}

impl Recovery {
    /// Runs at every tick. The system has recovered once at least 90% of the last second's attempts
    /// succeeded, and at most one second of work is queued.
    pub fn watch(&mut self, system: &mut System) {
        let Some(since) = self.fault_ends.and_then(|ends| system.now.checked_sub(ends)) else {
            return;
        };
        let queued = system.queued();
        if since < TICK {
            let text = match queued {
                0 => "Nothing waits in a queue.".into(),
                1 => "One attempt was waiting when it ended.".into(),
                _ => format!("{} attempts were waiting when it ended.", grouped(queued as i64)),
            };
            system.log_event(Tone::Plain, "The fault is over.", &text);
            return;
        }

        let (good, bad) = recent_attempts(system, 1);
        let is_idle = good + bad == 0 && queued == 0;
        if self.took.is_some() || is_idle {
            return;
        }

        let is_time_up = since / TICK == RECOVERY_TIME / TICK;
        if good >= 9 * bad && queued <= good as usize {
            self.took = Some(since);
            let text = format!("That took {} after the fault.", label(since, SECOND));
            system.log_event(Tone::Plain, "The system has recovered.", &text);
        } else if is_time_up {
            let why = "The fault has been over for 10 s, and attempts still fail or pile up.";
            system.log_event(Tone::Bad, "The system has not recovered.", why);
            system.violate(Invariant::Recovers, || why.into());
        }
    }
}
