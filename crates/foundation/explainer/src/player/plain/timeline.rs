//! The traits of a [`PlainPlayer`](crate::PlainPlayer) through which the page moves in a run's time, and
//! performs the user's actions.

use crate::player::Stop;
use crate::{ActionButton, TextAction, TextField};
use sim::Micros;

/// Undo or redo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryDirection {
    Back,
    Forward,
}

/// A change of a run that may take long to compute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change<'a> {
    Seek(Micros),
    /// A setting's index in the schema, and its new value.
    Setting(usize, i64),
    Seed(u64),
    /// An action, as a link spells it.
    Act(&'a str),
    /// Switches to the branch with this index.
    Branch(usize),
    /// Removes the latest action.
    Undo,
    /// Removes all actions.
    Reset,
}

/// Time, and the work of computing a run.
pub trait Timeline {
    /// Whether the run can be played.
    fn is_playable(&self) -> bool;
    fn now(&self) -> Micros;
    fn end(&self) -> Micros;
    /// The time at which all activity in the run will have finished.
    fn settled_at(&self) -> Micros;
    /// See `Drawing::still_until`.
    fn still_until(&self) -> Micros;
    fn seek(&mut self, to: Micros);
    /// Where `Tracing::seek_stop` has gone, until the run moves or changes.
    fn stop(&self) -> Option<Stop>;
    /// Begins a change, or says why it is impossible. The run shows its old world until `work` has
    /// returned `false`. Another change may begin before that. Methods such as `seek` do both in
    /// one piece.
    fn begin(&mut self, change: Change) -> Result<(), String>;
    /// Computes a little of the changes that have begun. Returns whether there is more to do.
    fn work(&mut self) -> bool;
    /// How much of that work is done, from 0 to 1.
    fn progress(&self) -> f64;
}

/// Actions, as links spell them.
pub trait ActionAccess {
    /// See `Actions::ready_at`.
    fn ready_at(&self, action: &str) -> Micros;
    /// Why a text is no action of this explainer. `None` if it is one, possible or not.
    fn action_syntax_error(&self, action: &str) -> Option<String>;
    fn action_buttons(&self) -> Vec<ActionButton>;
    fn text_actions(&self) -> &'static [TextAction];
    fn text_fields(&self) -> Vec<TextField>;
}
