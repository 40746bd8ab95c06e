//! A lesson's slider that chooses the last argument of an action from a list of values, its
//! *stops*.
//!
//! In `set(users,_)=100k,*1M:a million,10M`, the argument takes the place of `_`. The `*` marks the
//! value that the step's own run has, and a colon gives a value a label.

use super::Attempt;

#[derive(Clone, Debug, PartialEq)]
pub struct Stops<'a> {
    /// The action up to its last argument, such as `set(users,`.
    start: &'a str,
    /// At least two.
    stops: Vec<Stop<'a>>,
    /// The position of the value that the step's own run has.
    pub own: usize,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Stop<'a> {
    argument: &'a str,
    label: &'a str,
}

impl<'a> Stop<'a> {
    /// Reads `1M`, `*1M` or `1M:a million`.
    fn read(text: &'a str) -> Stop<'a> {
        let text = text.trim_start_matches('*');
        let (argument, label) = text.split_once(':').unwrap_or((text, text));
        Stop { argument, label }
    }
}

impl<'a> Stops<'a> {
    /// Parses the target of a control. `None` if the control is of another kind.
    pub fn read(target: &'a str) -> Option<Result<Stops<'a>, String>> {
        let (start, list) = target.split_once("_)=")?;
        let items = || list.split(',').map(str::trim);
        let marked = items().position(|item| item.starts_with('*'));
        let stops: Vec<Stop> = items().map(Stop::read).collect();
        Some(match marked {
            Some(own) if stops.len() > 1 => Ok(Stops { start, stops, own }),
            _ => Err("write two values or more, with * before the one that the run has".into()),
        })
    }

    /// The slider's highest position.
    pub fn last(&self) -> usize {
        self.stops.len() - 1
    }

    fn stop(&self, position: usize) -> Stop<'a> {
        self.stops[position.min(self.last())]
    }

    pub fn label(&self, position: usize) -> &'a str {
        self.stop(position).label
    }

    /// The whole action for a position, such as `set(users,1M)`.
    pub fn action(&self, position: usize) -> String {
        format!("{}{})", self.start, self.stop(position).argument)
    }

    pub fn position_of(&self, action: &str) -> Option<usize> {
        (0..=self.last()).find(|position| self.action(*position) == action)
    }

    /// The slider's position in a run: where the run's latest matching action has put it, or else
    /// the marked position.
    pub fn position_in(&self, attempt: &Attempt) -> usize {
        let mut latest_first = attempt.link.actions.iter().rev();
        latest_first.find_map(|(_, action)| self.position_of(action)).unwrap_or(self.own)
    }

    /// Moves the slider: changes the argument of the run's last such action, or adds the action
    /// after all others.
    pub fn choose(&self, position: usize, attempt: &mut Attempt) {
        let at = attempt.earliest_action();
        match attempt.link.actions.iter_mut().rfind(|(_, action)| action.starts_with(self.start)) {
            Some((_, action)) => *action = self.action(position),
            None => attempt.link.actions.push((at, self.action(position))),
        }
    }
}
