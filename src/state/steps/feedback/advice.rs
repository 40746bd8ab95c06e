//! Advice on a task, which is given only if following it brings the goal nearer.
//!
//! In a line `Not yet`, each piece of advice follows the moves that it recommends:
//!
//! ```text
//! Orders still pile up. `try: consumers up` You need more consumers.
//! ```
//!
//! A move is a slider with `up` or `down`, a setting such as `keys=on`, or an action such as
//! `promote(2)`. Several are joined by `and`.

use super::goal;
use explainer::{Entry, Player, SettingSpec};
use teaching::Step;
use teaching::lesson::control::setting_in;
use teaching::lesson::{Attempt, Condition, Input, Stops};

const MARKER: &str = "`try:";

/// The reader's attempt at a step's task.
pub(super) struct Trial<'a> {
    pub entry: &'a Entry,
    pub step: &'a Step,
    pub attempt: &'a Attempt,
    /// The attempt's run, at its end.
    pub run: &'a dyn Player,
}

pub(super) struct Advice<'a> {
    pub moves: &'a str,
    pub text: &'a str,
}

/// Splits a line into what it says in any case, and its pieces of advice.
pub(super) fn split(line: &str) -> (&str, Vec<Advice<'_>>) {
    let mut pieces = line.split(MARKER);
    let statement = pieces.next().unwrap_or_default().trim();
    let advice = pieces.filter_map(|piece| piece.split_once('`'));
    let advice = advice.map(|(moves, text)| Advice { moves: moves.trim(), text: text.trim() });
    (statement, advice.collect())
}

/// The line with only the first piece of advice that helps. It may be empty.
pub(super) fn with_helpful_advice(line: &str, trial: &Trial) -> String {
    let (statement, advice) = split(line);
    let helpful = advice.iter().find(|advice| trial.is_helped_by(advice.moves));
    format!("{statement} {}", helpful.map_or("", |advice| advice.text)).trim().into()
}

/// How far a slider is moved. Advice names only a direction, and a run takes time to simulate, so
/// these three stand for all its positions.
#[derive(Clone, Copy)]
enum Stride {
    ToSolution,
    OnePosition,
    ToEnd,
}

/// A step's slider, whether it changes a setting or the argument of an action.
enum Slider<'a> {
    Setting { index: usize, spec: SettingSpec },
    Stops(Stops<'a>),
}

impl Slider<'_> {
    fn range(&self) -> (i64, i64) {
        match self {
            Slider::Setting { spec, .. } => spec.range(),
            Slider::Stops(stops) => (0, stops.last() as i64),
        }
    }

    fn step(&self) -> i64 {
        match self {
            Slider::Setting { spec, .. } => spec.scale(),
            Slider::Stops(_) => 1,
        }
    }

    fn position_in(&self, trial: &Trial) -> i64 {
        match self {
            Slider::Setting { index, .. } => trial.run.setting_value(*index),
            Slider::Stops(stops) => stops.position_in(trial.attempt) as i64,
        }
    }

    /// The position that a move such as `burst=9` gives this slider. `None` if the move is not for
    /// this slider.
    fn position_after(&self, change: &str) -> Option<i64> {
        match self {
            Slider::Setting { spec, .. } => {
                let (_, value) = setting_in(change).filter(|(key, _)| *key == spec.key)?;
                spec.read(value).ok()
            }
            Slider::Stops(stops) => stops.position_of(change).map(|position| position as i64),
        }
    }

    fn move_to(&self, position: i64) -> String {
        match self {
            Slider::Setting { spec, .. } => format!("{}={}", spec.key, spec.write(position)),
            Slider::Stops(stops) => stops.action(position as usize),
        }
    }
}

impl Trial<'_> {
    pub(super) fn is_helped_by(&self, moves: &str) -> bool {
        let mut tried = Vec::new();
        for stride in [Stride::ToSolution, Stride::OnePosition, Stride::ToEnd] {
            let exact: Option<Vec<String>> =
                moves.split(" and ").map(|change| self.exact_move(change.trim(), stride)).collect();
            let Some(exact) = exact.filter(|exact| !tried.contains(exact)) else { continue };
            if self.run_after(&exact).is_some_and(|run| is_nearer(self.step, &*run, self.run)) {
                return true;
            }
            tried.push(exact);
        }
        false
    }

    /// Turns `burst up` into a move such as `burst=9`. `None` if there is no such slider, or if the
    /// stride does not lead in that direction.
    fn exact_move(&self, change: &str, stride: Stride) -> Option<String> {
        let (name, sign) = match change.rsplit_once(' ') {
            Some((name, "up")) => (name, 1),
            Some((name, "down")) => (name, -1),
            _ => return Some(change.into()),
        };
        let slider = self.slider(name)?;
        let from = slider.position_in(self);
        let (lowest, highest) = slider.range();
        let to = match stride {
            Stride::ToSolution => {
                let solution = &self.step.task.as_ref()?.solution;
                solution.iter().rev().find_map(|change| slider.position_after(change))?
            }
            Stride::OnePosition => from + sign * slider.step(),
            Stride::ToEnd if sign > 0 => highest,
            Stride::ToEnd => lowest,
        };
        let is_possible = (lowest..=highest).contains(&to) && (to - from).signum() == sign;
        is_possible.then(|| slider.move_to(to))
    }

    /// `name` is a control's target up to any `=`, such as `burst` or `users(_)`.
    fn slider(&self, name: &str) -> Option<Slider<'_>> {
        let mut controls = self.step.controls.iter();
        let control = controls.find(|control| control.target.split('=').next() == Some(name))?;
        match control.input(self.run.schema()).ok()? {
            Input::Slider { index, spec } => Some(Slider::Setting { index, spec }),
            Input::Stops(stops) => Some(Slider::Stops(stops)),
            _ => None,
        }
    }

    /// The reader's run after further moves, at its end. `None` if one is impossible.
    pub(super) fn run_after(&self, moves: &[String]) -> Option<Box<dyn Player>> {
        let Step { controls, after_action, .. } = self.step;
        let attempt = self.attempt.clone();
        let attempt =
            attempt.after_moves(moves, self.entry, controls, *after_action, &|_, _| Ok(())).ok()?;
        let (run, _complaints) = (self.entry.open)(&attempt.link_at(attempt.until));
        Some(run)
    }
}

/// Whether `after` keeps the conditions of the goal that `before` meets, and misses the others by
/// less.
pub(super) fn is_nearer(step: &Step, after: &dyn Player, before: &dyn Player) -> bool {
    let breaks_one = goal(step).any(|part| part.is_met(before) && !part.is_met(after));
    let distance = |run| goal(step).map(|part| gap(&part, run)).sum::<f64>();
    !breaks_one && distance(after) < distance(before)
}

/// 0 if the run meets the condition. Otherwise it is from 1 to 2, by how far a readout is off.
fn gap(condition: &Condition, run: &dyn Player) -> f64 {
    const FARTHEST: f64 = 2.0;
    if condition.is_met(run) {
        return 0.0;
    }
    let Condition::Readout { key, value: wanted, .. } = *condition else { return FARTHEST };
    let readout = run.readouts().into_iter().find(|readout| readout.key == key);
    let Some(value) = readout.and_then(|readout| readout.value) else { return FARTHEST };
    let difference = (value - wanted).abs();
    1.0 + difference / (difference + wanted.abs() + 1.0)
}
