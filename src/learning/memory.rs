//! Spaced repetition: how firmly a reader knows an exercise, and when it is due again. This is the
//! Free Spaced Repetition Scheduler, FSRS-6, with its default parameters,
//! for a retention of 90%. A right answer is its grade Good, and a wrong one Again.
//! <https://github.com/open-spaced-repetition/fsrs4anki/wiki/The-Algorithm>

use super::progress::{DAY, Minutes};
use libm::{exp, pow};
use std::ops::RangeInclusive;

/// The parameters, numbered as in the published formulas.
const W: [f64; 21] = [
    0.212, 1.2931, 2.3065, 8.2956, 6.4133, 0.8334, 3.0194, 0.001, 1.8722, 0.1666, 0.796, 1.4835,
    0.0614, 0.2629, 1.6483, 0.6014, 1.8729, 0.5425, 0.0912, 0.0658, 0.1542,
];
// FSRS's grades of an answer.
const AGAIN: f64 = 1.0;
const GOOD: f64 = 3.0;
const EASY: f64 = 4.0;
const RETENTION: f64 = 0.9;

/// Whole numbers are stored, so that reading progress needs no code for fractions.
type Millionths = u64;
const ONE: Millionths = 1_000_000;
const STABILITIES: RangeInclusive<Millionths> = ONE / 1000..=36_500 * ONE;
const DIFFICULTIES: RangeInclusive<Millionths> = ONE..=10 * ONE;

/// An exercise that comes back sooner than this is still being learnt.
const FIRM_DAYS: u32 = 2;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Memory {
    pub answered_at: Minutes,
    pub was_right: bool,
    /// The days until the chance of a right answer has fallen to 90%.
    stability: Millionths,
    /// From 1 to 10. The higher it is, the more slowly the stability grows.
    difficulty: Millionths,
}

impl Memory {
    /// The memory after an answer. `earlier` is `None` for the first one.
    pub(super) fn after(earlier: Option<&Memory>, is_right: bool, now: Minutes) -> Memory {
        let grade = if is_right { GOOD } else { AGAIN };
        let (stability, difficulty) = match earlier {
            Some(earlier) => {
                (earlier.next_stability(is_right, now), earlier.next_difficulty(grade))
            }
            None => (if is_right { W[2] } else { W[0] }, first_difficulty(grade)),
        };
        Memory {
            answered_at: now,
            was_right: is_right,
            stability: millionths(stability, STABILITIES),
            difficulty: millionths(difficulty, DIFFICULTIES),
        }
    }

    /// A missed exercise stays due until it is answered rightly.
    pub fn due(&self) -> Minutes {
        self.answered_at.saturating_add(self.days() * DAY)
    }

    pub fn is_due(&self, now: Minutes) -> bool {
        !self.was_right || self.due() <= now
    }

    pub fn is_firm(&self, now: Minutes) -> bool {
        !self.is_due(now) && self.days() >= FIRM_DAYS
    }

    /// The interval until the exercise is due: its stability, rounded to whole days.
    fn days(&self) -> u32 {
        if self.was_right { ((self.stability + ONE / 2) / ONE).max(1) as u32 } else { 0 }
    }

    fn next_stability(&self, is_right: bool, now: Minutes) -> f64 {
        let stability = fraction(self.stability);
        let difficulty = fraction(self.difficulty);
        let days = now.saturating_sub(self.answered_at) / DAY;
        let forgotten = 1.0 - chance_of_recall(stability, days);
        let same_day = |grade: f64| exp(W[17] * (grade - GOOD + W[18])) * pow(stability, -W[19]);
        match (days, is_right) {
            (0, true) => stability * same_day(GOOD).max(1.0),
            (0, false) => stability * same_day(AGAIN),
            // A right answer gains most if the exercise is easy, new, and was nearly forgotten.
            (_, true) => {
                let gain = exp(W[8])
                    * (11.0 - difficulty)
                    * pow(stability, -W[9])
                    * (exp(W[10] * forgotten) - 1.0);
                stability * (1.0 + gain)
            }
            // After a miss, a little of the old stability is left.
            (_, false) => {
                let left = W[11] * pow(difficulty, -W[12]) * (pow(stability + 1.0, W[13]) - 1.0);
                (left * exp(W[14] * forgotten)).min(stability / exp(W[17] * W[18]))
            }
        }
    }

    fn next_difficulty(&self, grade: f64) -> f64 {
        let difficulty = fraction(self.difficulty);
        let changed = difficulty + W[6] * (GOOD - grade) * (10.0 - difficulty) / 9.0;
        // Every answer also pulls the difficulty slightly towards the difficulty of an easy
        // exercise.
        W[7] * first_difficulty(EASY) + (1.0 - W[7]) * changed
    }

    pub(super) fn write(&self) -> String {
        let answer = if self.was_right { "right" } else { "wrong" };
        format!("{answer}\t{}\t{}\t{}", self.answered_at, self.stability, self.difficulty)
    }

    pub(super) fn read(fields: &[&str]) -> Option<Memory> {
        let [answer @ ("right" | "wrong"), at, stability, difficulty] = *fields else {
            return None;
        };
        Some(Memory {
            answered_at: at.parse().ok()?,
            was_right: answer == "right",
            stability: stability.parse().ok().filter(|value| STABILITIES.contains(value))?,
            difficulty: difficulty.parse().ok().filter(|value| DIFFICULTIES.contains(value))?,
        })
    }
}

fn first_difficulty(grade: f64) -> f64 {
    W[4] - exp(W[5] * (grade - 1.0)) + 1.0
}

fn chance_of_recall(stability: f64, days: u32) -> f64 {
    let factor = pow(RETENTION, -1.0 / W[20]) - 1.0;
    pow(1.0 + factor * f64::from(days) / stability, -W[20])
}

fn fraction(value: Millionths) -> f64 {
    value as f64 / ONE as f64
}

fn millionths(value: f64, range: RangeInclusive<Millionths>) -> Millionths {
    ((value * ONE as f64 + 0.5) as Millionths).clamp(*range.start(), *range.end())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The share by which rounding to millionths may change a stability that was once as small as
    /// 0.001.
    const ROUNDING: f64 = 0.0005;

    #[test]
    fn recorded_histories_get_the_same_schedule() {
        let file =
            std::fs::read_to_string(explainer::repository_root().join("tests/fsrs/recorded.txt"))
                .unwrap();
        let histories: Vec<_> = file.split("\n\n").skip(1).collect();
        assert!(histories.len() >= 20);
        for history in histories {
            let mut earlier = None;
            for line in history.lines() {
                let numbers: Vec<_> =
                    line.split(' ').map(|field| field.parse::<f64>().unwrap()).collect();
                let [minute, right, stability, difficulty, days] = numbers[..] else {
                    panic!("{line}")
                };
                let memory = Memory::after(earlier.as_ref(), right == 1.0, minute as Minutes);
                assert!(
                    (fraction(memory.stability) / stability - 1.0).abs() < ROUNDING,
                    "{line}: {memory:?}"
                );
                assert!(
                    (fraction(memory.difficulty) - difficulty).abs() < 0.00001,
                    "{line}: {memory:?}"
                );
                assert_eq!(
                    f64::from(memory.due()),
                    minute + right * days * f64::from(DAY),
                    "{line}: {memory:?}"
                );
                earlier = Memory::read(&memory.write().split('\t').collect::<Vec<_>>());
            }
        }
    }

    #[test]
    fn one_miss_ends_the_firmest_memory() {
        let first = Memory::after(None, true, 0);
        let firm = (0..6).fold(first, |memory, _| Memory::after(Some(&memory), true, memory.due()));
        let now = firm.due() - 1;
        assert!(firm.is_firm(now) && !firm.is_firm(now + 1));
        let missed = Memory::after(Some(&firm), false, now);
        assert!(missed.is_due(now) && !missed.is_firm(now) && !missed.is_firm(0));
    }
}
