//! A slider that chooses the argument of an action: `set(users,_)=100k,*1M,10M`.

use super::Attempt;

#[derive(Clone, Debug, PartialEq)]
pub struct Stops<'a> {
    /// The action up to its last argument.
    start: &'a str,
    /// Each argument with its label.
    stops: Vec<(&'a str, &'a str)>,
    /// The position at which the step's own run stands.
    pub own: usize,
}

impl<'a> Stops<'a> {
    /// `None` if the control is of another kind.
    pub fn read(target: &'a str) -> Option<Result<Stops<'a>, String>> {
        let (start, values) = target.split_once("_)=")?;
        let values = values.split(',').map(str::trim);
        let own = values.clone().position(|value| value.starts_with('*'));
        let values = values.map(|value| value.trim_start_matches('*'));
        let stops: Vec<_> =
            values.map(|value| value.split_once(':').unwrap_or((value, value))).collect();
        Some(match own {
            Some(own) if stops.len() > 1 => Ok(Stops { start, stops, own }),
            _ => Err("write two values or more, with * before the one that the run has".into()),
        })
    }

    pub fn last(&self) -> usize {
        self.stops.len() - 1
    }

    pub fn label(&self, position: usize) -> &'a str {
        self.stops[position.min(self.last())].1
    }

    pub fn action(&self, position: usize) -> String {
        format!("{}{})", self.start, self.stops[position.min(self.last())].0)
    }

    pub fn position_of(&self, action: &str) -> Option<usize> {
        (0..=self.last()).find(|position| self.action(*position) == action)
    }

    pub fn position_in(&self, attempt: &Attempt) -> usize {
        attempt
            .link
            .actions
            .iter()
            .rev()
            .find_map(|(_, action)| self.position_of(action))
            .unwrap_or(self.own)
    }

    /// Changes the argument of the run's last such action, or adds the action after all others.
    pub fn choose(&self, position: usize, attempt: &mut Attempt) {
        let at = attempt.earliest_action();
        match attempt.link.actions.iter_mut().rfind(|(_, action)| action.starts_with(self.start)) {
            Some((_, action)) => *action = self.action(position),
            None => attempt.link.actions.push((at, self.action(position))),
        }
    }
}
