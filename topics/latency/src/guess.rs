//! Grades the reader's latency guesses by their ratio to the published value.

use crate::model::show::{time, two};
use crate::model::table::NUMBERS;
use explainer::Guess;
use sim::order::sorted_floats;

pub static GUESS: Guess = Guess {
    applies_to: is_latency_number,
    hint: "a time, such as 20 µs",
    units: &["ns", "µs", "ms", "s"],
    judge,
    sum: calibration,
};

/// Only these readouts are in nanoseconds.
fn is_latency_number(readout: &str) -> bool {
    readout == "looked" || NUMBERS.iter().any(|number| number.key == readout)
}

/// The keys of the latency numbers that lessons ask the reader to guess, in that order. Their
/// values are distinct, so a value identifies its key.
pub const ASKED: [&str; 8] =
    ["mutex", "compress", "memory-mb", "ssd", "datacenter", "seek", "disk-mb", "ocean"];

/// Sources disagree on latencies. For the operation whose quoted latency is `value`, returns the
/// published value closest to `guess` and the names of its sources.
fn nearest(guess: f64, value: f64) -> Option<(f64, String)> {
    let it = NUMBERS.iter().find(|it| it.ns == value && ASKED.contains(&it.key))?;
    let off = |ns: f64| libm::fabs(libm::log(guess / ns));
    let (ns, _, names) = it.values().into_iter().min_by(|a, b| off(a.0).total_cmp(&off(b.0)))?;
    Some((ns, names.join(", ")))
}

/// Describes how far `guess` is from the lesson's `value`. If it is not close, it is compared with
/// the nearest value from any source.
fn judge(guess: f64, value: f64) -> String {
    let off = |ns: f64| (guess / ns).max(ns / guess);
    let begin = format!("You said {}. ", time(guess));
    let end = if off(value) <= 1.25 {
        "Spot on.".to_string()
    } else if off(value) <= CLOSE {
        "Close enough: within a factor of three.".to_string()
    } else if let Some((ns, names)) = nearest(guess, value).filter(|(ns, _)| off(*ns) <= CLOSE) {
        format!("Close enough to another source: {} ({names}).", time(ns))
    } else if let Some((ns, names)) = nearest(guess, value).filter(|(ns, _)| *ns != value) {
        let way = if guess > value { " times too long" } else { " times too short" };
        format!(
            "That is {}{way}, even compared with the nearest source: {} ({names}).",
            two(off(ns)),
            time(ns)
        )
    } else {
        let way = if guess > value { " times too long." } else { " times too short." };
        format!("That is {}{way}", two(off(value)))
    };
    begin + &end
}

/// A guess within this factor (about √10) has the right order of magnitude.
const CLOSE: f64 = 3.2;

/// Summarises a lesson's (guess, quoted value) pairs: how many had the right order of magnitude,
/// the median and largest errors, and any high or low bias. Errors are relative to the nearest
/// published value. `None` if there are too few guesses.
fn calibration(guesses: &[(f64, f64)]) -> Option<String> {
    let logs: Vec<f64> = guesses
        .iter()
        .filter(|(guess, truth)| *guess > 0.0 && *truth > 0.0)
        .map(|(guess, truth)| {
            libm::log(guess / nearest(*guess, *truth).map_or(*truth, |(ns, _)| ns))
        })
        .collect();
    if logs.len() < 3 {
        return None;
    }
    let close = logs.iter().filter(|log| log.abs() <= libm::log(CLOSE)).count();
    let off = sorted_floats(&logs.iter().map(|log| log.abs()).collect::<Vec<f64>>());
    let at = |i: usize| off.get(i).copied().unwrap_or(0.0);
    // If the number of guesses is even, the median error is the geometric mean of the two errors in
    // the middle.
    let middle = (at(off.len() / 2) + at((off.len() - 1) / 2)) / 2.0;
    let worst = at(off.len() - 1);
    let bias = logs.iter().sum::<f64>() / logs.len() as f64;
    let times = |log: f64| two(libm::exp(log));
    let bias = match bias {
        bias if bias.abs() < 0.35 => "they are neither too high nor too low".to_string(),
        bias if bias > 0.0 => format!("they are {} times too high", times(bias)),
        bias => format!("they are {} times too low", times(-bias)),
    };
    let total = logs.len();
    Some(format!(
        "Of your {total} guesses, {close} had the right order of magnitude. The median guess was \
         off by a factor of {}, the worst by {}. On average, {bias}.",
        times(middle),
        times(worst)
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn guesses_are_judged_by_factors() {
        assert_eq!(judge(100.0, 100.0), "You said 100 ns. Spot on.");
        assert!(judge(250.0, 100.0).contains("factor of three"));
        assert!(judge(10.0, 100.0).contains("10 times too short"));
        assert!(judge(1e6, 100.0).contains("10,000 times too long"));
    }

    /// A guess is correct if it matches the value from any source.
    #[test]
    fn every_source_is_right() {
        for key in ASKED {
            let it = NUMBERS.iter().find(|it| it.key == key).expect(key);
            assert_eq!(
                NUMBERS
                    .iter()
                    .filter(|other| other.ns == it.ns && ASKED.contains(&other.key))
                    .count(),
                1
            );
            for (ns, ..) in it.values() {
                for guess in [ns / 3.0, ns, ns * 3.0] {
                    let said = judge(guess, it.ns);
                    assert!(
                        said.contains("Spot on") || said.contains("Close enough"),
                        "{key}, {guess}: {said}"
                    );
                }
            }
            assert!(
                judge(it.ns * 1e4, it.ns).contains("too long")
                    && judge(it.ns / 1e4, it.ns).contains("too short")
            );
        }
        assert_eq!(
            judge(50e3, 250e3),
            "You said 50 µs. Close enough to another source: 50 µs (napkin-math March 2026)."
        );
    }

    #[test]
    fn many_guesses_are_summed_up() {
        assert_eq!(calibration(&[(1.0, 1.0), (2.0, 2.0)]), None);
        let said = calibration(&[(1.0, 10.0), (1.0, 100.0), (10.0, 10.0)]).unwrap();
        assert!(said.contains("3 guesses, 1 had"), "{said}");
        assert!(
            said.contains("factor of 10, the worst by 100.") && said.contains("10 times too low"),
            "{said}"
        );
        // The geometric mean of 2 and 8 is 4.
        let said = calibration(&[(1.0, 1.0), (2.0, 1.0), (8.0, 1.0), (1.0, 64.0)]).unwrap();
        assert!(
            said.contains("factor of 4, the worst by 64. On average, they are neither"),
            "{said}"
        );
        assert!(
            calibration(&[(1.0, 10.0), (10.0, 1.0), (5.0, 5.0)])
                .unwrap()
                .contains("neither too high")
        );
    }
}
