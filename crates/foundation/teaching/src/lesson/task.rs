//! A task in a lesson: the reader changes a step's simulation run with its controls, until the run
//! meets a goal.
//!
//! ```text
//! > Make the limiter refuse exactly three requests.
//!
//! - Goal: `refused = 3`, `limit holds`
//! - Hint: Each request that passes needs a token.
//! - Solution: `burst=9`
//! ```

use super::control::{Attempt, setting_in};
use super::{Control, Stops};
use explainer::{Entry, Player, Verdict};
use sim::{Micros, decimal};
use std::cmp::Ordering::{self, Equal, Greater, Less};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Task {
    /// What the reader is asked to do.
    pub text: String,
    /// The text of each [`Condition`] that must hold when playback stops.
    pub goal: Vec<String>,
    pub hint: String,
    /// The *moves* that solve the task: settings such as `burst=9`, and actions such as `crash(2)`.
    /// Each is made after the one before it has played.
    pub solution: Vec<String>,
}

/// A statement about a run: `refused = 3`, `limit holds` or `limit fails`.
#[derive(Debug, PartialEq)]
pub enum Condition<'a> {
    /// Comparing the metric `key` with `value` gives one of the `allowed` results.
    Readout { key: &'a str, allowed: &'static [Ordering], value: f64 },
    /// The invariant `key` holds, or has been violated.
    Check { key: &'a str, holds: bool },
}

/// Each operator with the orderings that satisfy it. The longer ones come first, because they
/// contain the shorter ones.
const OPERATORS: [(&str, &[Ordering]); 6] = [
    ("<=", &[Less, Equal]),
    (">=", &[Greater, Equal]),
    ("!=", &[Less, Greater]),
    ("=", &[Equal]),
    ("<", &[Less]),
    (">", &[Greater]),
];

impl<'a> Condition<'a> {
    pub fn read(text: &'a str) -> Result<Condition<'a>, String> {
        if let Some((key, verb @ ("holds" | "fails"))) = text.trim().rsplit_once(' ') {
            return Ok(Condition::Check { key: key.trim(), holds: verb == "holds" });
        }
        for (operator, allowed) in OPERATORS {
            if let Some((key, number)) = text.split_once(operator)
                && let Some(value) = decimal::parse(number.trim())
            {
                return Ok(Condition::Readout { key: key.trim(), allowed, value });
            }
        }
        let text = link::shorten(text);
        Err(format!("“{text}” is no condition; write one such as “refused = 3” or “limit fails”"))
    }

    /// Whether a text is a valid condition that the run meets.
    pub(super) fn holds_in(text: &str, player: &dyn Player) -> bool {
        Condition::read(text).is_ok_and(|condition| condition.is_met(player))
    }

    /// A readout without a value meets no condition, and neither does a check that the run lacks.
    pub fn is_met(&self, player: &dyn Player) -> bool {
        match *self {
            Condition::Readout { key, allowed, value } => {
                let readout = player.readouts().into_iter().find(|readout| readout.key == key);
                let Some(actual) = readout.and_then(|readout| readout.value) else { return false };
                actual.partial_cmp(&value).is_some_and(|ordering| allowed.contains(&ordering))
            }
            Condition::Check { key, holds: should_hold } => player.checks().iter().any(|check| {
                let holds = check.verdict == Verdict::Holds;
                check.key == key && holds == should_hold
            }),
        }
    }
}

impl Task {
    pub fn is_solved(&self, player: &dyn Player) -> bool {
        self.goal.iter().all(|condition| Condition::holds_in(condition, player))
    }
}

/// Sees a move with the run before it, and may refuse it with a reason.
pub(super) type MoveCheck<'a> = &'a dyn Fn(&mut dyn Player, &str) -> Result<(), String>;

impl Attempt {
    /// Makes moves as a reader would make them with the step's `controls`. `after_action` is
    /// `Step::after_action`. Fails at the first move that is impossible, or that `check` refuses.
    pub fn after_moves(
        mut self,
        moves: &[String],
        entry: &Entry,
        controls: &[Control],
        after_action: Option<Micros>,
        check: MoveCheck,
    ) -> Result<Attempt, String> {
        for change in moves {
            let error_in_move = |why| format!("{}: {why}", link::shorten(change));
            let mut player = self.open_at_end(entry);
            check(&mut *player, change).map_err(error_in_move)?;

            if let Some((key, value)) = setting_in(change) {
                self.set(key, value);
            } else if let Some((slider, position)) = slider_for(change, controls) {
                slider.choose(position, &mut self);
            } else {
                player.act(change).map_err(error_in_move)?;
                self.acted(&*player, change, after_action);
            }
        }
        Ok(self)
    }
}

/// The first slider among the controls that can produce this action, and the position at which it
/// does.
fn slider_for<'a>(action: &str, controls: &'a [Control]) -> Option<(Stops<'a>, usize)> {
    controls.iter().find_map(|control| {
        let slider = Stops::read(&control.target)?.ok()?;
        let position = slider.position_of(action)?;
        Some((slider, position))
    })
}
