//! Changes of a run that are computed in one piece, for checkers and tests. The page computes them
//! in slices, with `Timeline::begin` and `Timeline::work`.

use crate::PlainPlayer;
use crate::player::Change;

/// Every run has these methods.
pub trait Scripting: PlainPlayer {
    /// Makes a change, or says why it is impossible. Only an action can be.
    fn apply(&mut self, change: Change) -> Result<(), String> {
        self.begin(change)?;
        while self.work() {}
        Ok(())
    }

    /// Performs an action at the current time, keeping the old future of the run as a branch.
    fn act(&mut self, action: &str) -> Result<(), String> {
        self.apply(Change::Act(action))
    }

    /// Undoes the latest action. Returns `false` if there is none.
    fn undo(&mut self) -> bool {
        !self.link().actions.is_empty() && self.apply(Change::Undo).is_ok()
    }
}

impl<T: PlainPlayer> Scripting for T {}
