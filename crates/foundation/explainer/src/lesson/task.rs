//! A task: the reader changes a step's run until it meets a goal.

use super::control::{Attempt, setting_in};
use super::{Control, Stops};
use crate::{Entry, Player, Verdict};
use sim::{Micros, decimal};
use std::cmp::Ordering::{self, Equal, Greater, Less};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Task {
    /// What the reader is asked to do.
    pub text: String,
    /// Conditions that must all hold when the run has come to rest.
    pub goal: Vec<String>,
    pub hint: String,
    /// Moves in their order: settings such as `burst=9`, and actions. Each comes when the one
    /// before has played.
    pub solution: Vec<String>,
}

/// A statement about a run: `refused = 3`, `limit holds` or `limit fails`.
#[derive(Debug, PartialEq)]
pub enum Condition<'a> {
    Readout { key: &'a str, allowed: &'static [Ordering], value: f64 },
    Check { key: &'a str, holds: bool },
}

/// The longer signs come first, because they contain the shorter ones.
const SIGNS: [(&str, &[Ordering]); 6] = [
    ("<=", &[Less, Equal]),
    (">=", &[Greater, Equal]),
    ("!=", &[Less, Greater]),
    ("=", &[Equal]),
    ("<", &[Less]),
    (">", &[Greater]),
];

impl<'a> Condition<'a> {
    pub fn read(text: &'a str) -> Result<Condition<'a>, String> {
        let comparison = |(sign, allowed)| {
            let (key, value) = text.split_once::<&str>(sign)?;
            Some(Condition::Readout {
                key: key.trim(),
                allowed,
                value: decimal::parse(value.trim())?,
            })
        };
        match text.trim().rsplit_once(' ') {
            Some((key, verb @ ("holds" | "fails"))) => {
                Ok(Condition::Check { key: key.trim(), holds: verb == "holds" })
            }
            _ => SIGNS.into_iter().find_map(comparison).ok_or_else(|| {
                format!(
                    "“{}” is no condition; write one such as “refused = 3” or “limit fails”",
                    link::shorten(text)
                )
            }),
        }
    }

    /// A readout without a value meets no condition, and neither does a check that the run lacks.
    pub fn is_met(&self, player: &dyn Player) -> bool {
        match *self {
            Condition::Readout { key, allowed, value } => {
                let found = player.readouts().into_iter().find(|readout| readout.key == key);
                found
                    .and_then(|it| it.value?.partial_cmp(&value))
                    .is_some_and(|order| allowed.contains(&order))
            }
            Condition::Check { key, holds } => player
                .checks()
                .iter()
                .any(|check| check.key == key && (check.verdict == Verdict::Holds) == holds),
        }
    }
}

impl Task {
    pub fn is_solved(&self, player: &dyn Player) -> bool {
        self.goal
            .iter()
            .all(|text| Condition::read(text).is_ok_and(|condition| condition.is_met(player)))
    }
}

impl Attempt {
    /// Makes the moves of a solution or a guess. `check` sees each move with the run before it, and
    /// may refuse it.
    pub fn after_moves(
        mut self,
        moves: &[String],
        entry: &Entry,
        controls: &[Control],
        after_action: Option<Micros>,
        check: &dyn Fn(&mut dyn Player, &str) -> Result<(), String>,
    ) -> Result<Attempt, String> {
        for change in moves {
            let in_move = |why| format!("{}: {why}", link::shorten(change));
            let (mut player, _) = (entry.open)(&self.link_at(self.until));
            check(&mut *player, change).map_err(in_move)?;
            let mut sliders =
                controls.iter().filter_map(|control| Stops::read(&control.target)?.ok());
            match (
                setting_in(change),
                sliders.find_map(|stops| Some((stops.position_of(change)?, stops))),
            ) {
                (Some((key, value)), _) => self.set(key, value),
                (None, Some((position, stops))) => stops.choose(position, &mut self),
                (None, None) => {
                    player.act(change).map_err(in_move)?;
                    self.acted(&*player, change, after_action);
                }
            }
        }
        Ok(self)
    }
}
