//! Measures the delays and the disorder of a log, and chooses the part that the run plays.

use super::{DAY_MS, Excerpt, HOUR_MS, MINUTE_MS, length};
use crate::model::{Ms, SECOND_MS};
use crate::workload::{LAST_ARRIVAL_MS, MOST_VIEWS, SPAN_MS, Times};
use explainer::own_data::Span;
use explainer::words::count;
use sim::order::sorted_indices;

/// The lengths in the log for which a window of the run can stand.
const WINDOW_SIZES: [Ms; 6] =
    [SECOND_MS, 10 * SECOND_MS, MINUTE_MS, 10 * MINUTE_MS, HOUR_MS, DAY_MS];
/// Two times that are further apart are no delay. Usually, one of them is not set, and says 1970.
const YEAR_MS: Ms = 365 * DAY_MS;
const WINDOW_SECONDS: Ms = 10;
const WINDOWS_PLAYED: Ms = SPAN_MS / SECOND_MS / WINDOW_SECONDS;

/// The least value that this many per cent of some values do not exceed.
pub fn percentile(values: &[Ms], percent: usize) -> Ms {
    let order =
        sorted_indices(&values.iter().map(|value| value.abs_diff(Ms::MIN)).collect::<Vec<_>>());
    values[order[(values.len() * percent).div_ceil(100).max(1) - 1] as usize]
}

/// Events with the same arrival time stay in the order of the log, which may have the newest first.
fn in_order_of_arrival(mut events: Vec<(Times, Span)>) -> (Vec<Times>, Vec<Span>) {
    if events.first().map(|it| it.0.arrived) > events.last().map(|it| it.0.arrived) {
        events.reverse();
    }
    let order = sorted_indices(&events.iter().map(|it| it.0.arrived as u64).collect::<Vec<_>>());
    order.into_iter().map(|index| events[index as usize]).collect()
}

/// How far each event is behind the newest one before it. With that lag, it is on time in every
/// window.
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
        newest = tied.iter().map(|it| it.happened).fold(newest, Ms::max);
        lag = tied.iter().map(|it| newest - it.happened).fold(lag, Ms::max);
    }
    lag
}

/// An arrival time in whole seconds can lie just before its event, although no clock is wrong.
fn delays(events: &[Times]) -> Vec<Ms> {
    let has_whole_seconds = events.iter().all(|it| it.arrived % SECOND_MS == 0);
    let is_rounding = |delay: Ms| has_whole_seconds && (1 - SECOND_MS..0).contains(&delay);
    events.iter().map(|it| if is_rounding(it.delay()) { 0 } else { it.delay() }).collect()
}

/// At least one event. The first four lists are in the order of arrival.
pub struct Log {
    pub events: Vec<Times>,
    pub cells: Vec<Span>,
    pub delays: Vec<Ms>,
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
            all.into_iter().partition(|it| it.0.delay().abs() <= YEAR_MS);
        if kept.len() <= left_out.len() {
            return Err("The two times are more than a year apart: choose other fields, or write \
                        both with their dates.");
        }

        let (events, cells) = in_order_of_arrival(kept);
        // Two units of one time can be rounded to neighbouring milliseconds.
        if events.iter().all(|it| it.delay().abs() <= 1) {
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
            left_out: left_out.into_iter().map(|it| it.1).collect(),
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
        let first = events.iter().map(|it| it.happened / size).min().unwrap_or(0);
        let start = (worst.happened / size - 1).max(first) * size;
        let within: Vec<_> = events
            .iter()
            .filter(|it| (start..start + WINDOWS_PLAYED * size).contains(&it.happened))
            .collect();
        let stride = within.len().div_ceil(MOST_VIEWS).max(1);
        let skipped = within.iter().position(|it| **it == worst).unwrap_or(0) % stride;
        let second_ms = size / WINDOW_SECONDS;
        let scaled = |time: Ms| (time - start) * SECOND_MS / second_ms;
        let view = |it: &&Times| Times {
            happened: scaled(it.happened),
            arrived: scaled(it.arrived).clamp(0, LAST_ARRIVAL_MS),
        };
        let views: Vec<_> = within.iter().skip(skipped).step_by(stride).map(view).collect();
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

        if views.iter().any(|it| it.arrived == LAST_ARRIVAL_MS) {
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
