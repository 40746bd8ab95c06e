//! Tells whether a result is finished, so that nothing has to be read at a fixed time.
//!
//! A run is simulated to its end before it is shown. So no topic has to say when a pause or a
//! deploy is over: it is over when the number that measures it has stopped growing.

use explainer::Player;
use sim::Micros;

/// Reads one result at a run's current moment. `None` while it has no value.
pub type Measure<'a> = &'a dyn Fn(&dyn Player) -> Option<f64>;

/// At how many moments a result is looked at, to tell growth from rise and fall.
const SAMPLES: u64 = 8;
/// The end of the growth is found to this part of a second of playback.
const STEPS_PER_SECOND: u64 = 10;

/// What becomes of a result after some moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outlook {
    /// It stays as it is.
    Finished,
    /// It grows, or gets its first value, and is finished at this time.
    FinishesAt(Micros),
    /// It is still growing at the end, so all that can be said is “at least”.
    NeverFinishes,
    /// It falls again, as the length of a queue does. It describes a moment, and has no end to wait
    /// for.
    Momentary,
}

/// Looks at a result between the times `from` and `to`. The run stays at its moment.
pub fn outlook(run: &mut dyn Player, measure: Measure, from: Micros, to: Micros) -> Outlook {
    let now = run.now();
    let pace = run.meta().pace;
    let to = to.min(run.end());
    let mut value_at = |moment| {
        run.seek(moment);
        measure(run)
    };
    let outlook = outlook_of_curve(&mut value_at, from.min(to), to, pace);
    run.seek(now);
    outlook
}

/// Whether a result has grown throughout its run, and is still growing when that ends. An average
/// has its ups and downs, so its last rise does not count.
pub fn never_finishes(run: &mut dyn Player, measure: Measure) -> bool {
    let is_playable = run.is_playable();
    let end = run.end();
    let last_second = end.saturating_sub(run.meta().pace);
    // The last second comes first because it is quicker to look at, and usually decides.
    let mut grows_since = |from| outlook(run, measure, from, end) == Outlook::NeverFinishes;
    is_playable && grows_since(last_second) && grows_since(0)
}

/// `pace` is the simulated time in a second of playback. A missing value is less than any other.
fn outlook_of_curve(
    value_at: &mut dyn FnMut(Micros) -> Option<f64>,
    from: Micros,
    to: Micros,
    pace: Micros,
) -> Outlook {
    let mut previous = value_at(from);
    let last = value_at(to);
    if previous == last {
        return Outlook::Finished;
    }

    for sample in 1..=SAMPLES {
        let value = value_at(from + (to - from) * sample / SAMPLES);
        if value < previous {
            return Outlook::Momentary;
        }
        previous = value;
    }

    let mut growing_at = from;
    let mut finished_at = to;
    while finished_at - growing_at > (pace / STEPS_PER_SECOND).max(1) {
        let middle = growing_at.midpoint(finished_at);
        if value_at(middle) == last {
            finished_at = middle;
        } else {
            growing_at = middle;
        }
    }
    // A run goes on for a while after its last event, so only endless growth reaches its end.
    let grows_to_the_end = to - finished_at < pace / 2;
    if grows_to_the_end { Outlook::NeverFinishes } else { Outlook::FinishesAt(finished_at) }
}

#[test]
fn only_a_result_that_grows_has_an_end_to_wait_for() {
    let outlook = |curve: fn(f64) -> Option<f64>| {
        outlook_of_curve(&mut |moment| curve(moment as f64), 100, 1_000, 10)
    };
    assert_eq!(outlook(|time| Some(time.min(50.0))), Outlook::Finished);
    assert_eq!(outlook(|time| Some(time.min(450.0))), Outlook::FinishesAt(450));
    assert_eq!(outlook(|time| (time >= 700.0).then_some(3.0)), Outlook::FinishesAt(700));
    assert_eq!(outlook(Some), Outlook::NeverFinishes);
    assert_eq!(outlook(|time| Some(time.min(1_000.0 - time))), Outlook::Momentary);
}
