//! Measures the delays and the disorder of a log, and chooses the part that the run plays.

use super::{DAY_MS, Excerpt, HOUR_MS, MINUTE_MS, length};
use crate::model::{Ms, SECOND_MS};
use crate::workload::{LAST_ARRIVAL_MS, MAX_VIEWS, SPAN_MS, Times};
use explainer::own_data::Span;
use explainer::words::count;

/// The lengths of time in the log that one window of the run can represent.
const WINDOW_SIZES: [Ms; 6] =
    [SECOND_MS, 10 * SECOND_MS, MINUTE_MS, 10 * MINUTE_MS, HOUR_MS, DAY_MS];
/// The longest plausible delay. Beyond it, one of the two times is usually unset, and says 1970.
const YEAR_MS: Ms = 365 * DAY_MS;
const WINDOW_SECONDS: Ms = 10;
const WINDOWS_PLAYED: Ms = SPAN_MS / SECOND_MS / WINDOW_SECONDS;

/// The nearest-rank percentile of `values`, which must not be empty.
pub fn percentile(values: &[Ms], percent: usize) -> Ms {
    let mut sorted = values.to_vec();
    sorted.sort_unstable();
    let rank = (values.len() * percent).div_ceil(100).max(1);
    sorted[rank - 1]
}

/// Sorts by arrival time. Ties keep the order of the log, read from its oldest end.
fn in_order_of_arrival(mut events: Vec<(Times, Span)>) -> (Vec<Times>, Vec<Span>) {
    let arrival = |(times, _): &(Times, Span)| times.arrived;
    let has_newest_first = events.first().map(arrival) > events.last().map(arrival);
    if has_newest_first {
        events.reverse();
    }

    events.sort_by_key(arrival);
    events.into_iter().unzip()
}

/// How far each event's time is behind the newest event time that arrived before it. A watermark
/// lag of that length keeps the event from being late.
fn disorder(events: &[Times]) -> Vec<Ms> {
    let mut newest = Ms::MIN;
    let behind = |event: &Times| {
        newest = newest.max(event.happened);
        newest - event.happened
    };
    events.iter().map(behind).collect()
}

/// The lag that is enough in whichever order the events with the same arrival time came.
pub fn lag_for_any_tie_order(events: &[Times]) -> Ms {
    let mut newest = Ms::MIN;
    let mut lag = 0;
    for tied in events.chunk_by(|one, next| one.arrived == next.arrived) {
        newest = tied.iter().map(|event| event.happened).fold(newest, Ms::max);
        lag = tied.iter().map(|event| newest - event.happened).fold(lag, Ms::max);
    }
    lag
}

/// The delay of each event. An arrival time that is cut to whole seconds can lie just before its
/// event although no clock is wrong, so such a negative delay counts as 0.
fn delays(events: &[Times]) -> Vec<Ms> {
    let has_whole_seconds = events.iter().all(|event| event.arrived % SECOND_MS == 0);
    let is_rounding = |delay: Ms| has_whole_seconds && (1 - SECOND_MS..0).contains(&delay);
    events.iter().map(|event| if is_rounding(event.delay()) { 0 } else { event.delay() }).collect()
}

/// A pasted log with at least one event. The first four lists have an entry for each event, in the
/// order of arrival.
pub struct Log {
    pub events: Vec<Times>,
    /// Where each event time is in the pasted text.
    pub cells: Vec<Span>,
    pub delays: Vec<Ms>,
    /// How far each event is out of order; see [`disorder`].
    pub behind: Vec<Ms>,
    /// The events whose times are too far apart to be used.
    pub left_out: Vec<Span>,
}

impl Log {
    pub fn of(all: Vec<(Times, Span)>) -> Result<Log, &'static str> {
        if all.len() < 2 {
            return Err("Fewer than two events have both times: paste more of the log.");
        }
        let (kept, left_out): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|(times, _)| times.delay().abs() <= YEAR_MS);
        if kept.len() <= left_out.len() {
            return Err("The two times are more than a year apart: choose other fields, or write \
                        both with their dates.");
        }

        let (events, cells) = in_order_of_arrival(kept);
        // The same time, written in two units, can differ by a millisecond after rounding.
        if events.iter().all(|event| event.delay().abs() <= 1) {
            return Err("Both fields have the same times, so no delay can be seen: choose a \
                        field that the receiver writes.");
        }

        let delays = delays(&events);
        let behind = disorder(&events);
        if percentile(&delays, 50) < 0 {
            return Err("Most events seem to arrive before they happen: swap the two fields, or \
                        check their clocks and time zones.");
        }

        Ok(Log {
            events,
            cells,
            delays,
            behind,
            left_out: left_out.into_iter().map(|(_, cell)| cell).collect(),
        })
    }

    /// The index of the event that is furthest out of order.
    pub fn worst(&self) -> usize {
        (0..self.events.len()).rev().max_by_key(|index| self.behind[*index]).unwrap_or(0)
    }

    /// The windows around the worst event, and sentences about what the run leaves out.
    pub fn excerpt(&self) -> (Excerpt, String) {
        let events = &self.events;
        let worst = self.events[self.worst()];
        let size = window_size(events, &self.delays);

        // Start one window before the worst event's window, but not before the log does.
        let first_window = events.iter().map(|event| event.happened / size).min().unwrap_or(0);
        let start = (worst.happened / size - 1).max(first_window) * size;
        let within: Vec<_> = events
            .iter()
            .filter(|event| (start..start + WINDOWS_PLAYED * size).contains(&event.happened))
            .collect();

        // If there are too many events, take an even sample that includes the worst one.
        let stride = within.len().div_ceil(MAX_VIEWS).max(1);
        let skipped = within.iter().position(|event| **event == worst).unwrap_or(0) % stride;

        let second_ms = size / WINDOW_SECONDS;
        let scaled = |time: Ms| (time - start) * SECOND_MS / second_ms;
        let to_view = |event: &&Times| Times {
            happened: scaled(event.happened),
            arrived: scaled(event.arrived).clamp(0, LAST_ARRIVAL_MS),
        };
        let views: Vec<_> = within.iter().skip(skipped).step_by(stride).map(to_view).collect();

        let sample = if stride > 1 { "a sample of " } else { "" };
        let mut sentences = vec![format!(
            "The run plays {sample}{} in windows of {}",
            count(views.len(), "event"),
            length(size)
        )];
        if second_ms != SECOND_MS {
            sentences.push(format!(
                "Each of its seconds, also in the settings, stands for {}",
                length(second_ms)
            ));
        }

        if views.iter().any(|event| event.arrived == LAST_ARRIVAL_MS) {
            sentences.push("Arrivals after its end are moved to its last second".into());
        }
        (Excerpt { second_ms, views }, sentences.join(". ") + ".")
    }
}

/// The shortest window that is longer than most delays, and usually has a few events.
fn window_size(events: &[Times], delays: &[Ms]) -> Ms {
    let pauses: Vec<_> = events.windows(2).map(|pair| pair[1].arrived - pair[0].arrived).collect();
    let least = percentile(delays, 80).max(2 * percentile(&pauses, 50));
    WINDOW_SIZES.into_iter().find(|size| *size >= least).unwrap_or(DAY_MS)
}
