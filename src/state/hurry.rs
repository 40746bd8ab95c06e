//! Hurries through the idle time between the user's action and its results.

use explainer::{Event, Tone};
use sim::Micros;

// The three constants are seconds of the viewer's time.

/// The usual speed lasts this long after an event.
const AFTER_EVENT: u64 = 3;
/// The usual speed returns this long before the next event.
const BEFORE_EVENT: u64 = 1;
/// The time between the two takes at most this long.
const HURRIED: u64 = 2;

#[derive(Clone, Debug, PartialEq)]
pub struct Hurry {
    pub until: Micros,
    /// A multiple of the usual speed.
    pub factor: u64,
    /// The headline of the event for which the user waits.
    pub awaited: String,
}

impl Hurry {
    /// `None` unless `now` is in a long gap between the important events of a run. `pace` is the
    /// simulated time that passes in one second at the usual speed.
    pub fn at(now: Micros, acted_at: Micros, events: &[Event], pace: Micros) -> Option<Hurry> {
        let (past, future) = events.split_at(events.partition_point(|event| event.at <= now));
        let is_important = |event: &&Event| event.tone != Tone::Minor;
        let next = future.iter().find(is_important)?;
        let previous_at = past.iter().rfind(is_important).map_or(0, |event| event.at);

        let from = previous_at.max(acted_at) + AFTER_EVENT * pace;
        let until = next.at.saturating_sub(BEFORE_EVENT * pace);
        let factor = until.saturating_sub(from).div_ceil(HURRIED * pace.max(1));
        if factor > 1 && (from..until).contains(&now) {
            Some(Hurry { until, factor, awaited: next.head.clone() })
        } else {
            None
        }
    }
}
