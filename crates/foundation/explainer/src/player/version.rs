//! A snapshot of the user's input to a run, with which the page implements undo and redo.

use crate::Opening;
use sim::Micros;
use std::any::Any;
use std::rc::Rc;

/// The settings, seed, data and actions of a run of any explainer, with all branches and skipped
/// actions. It holds no simulation state, and is cheap to clone.
#[derive(Clone)]
pub struct Version(Rc<dyn Snapshot>);

/// What a `Version` holds for one explainer. `session::version` implements it.
pub(crate) trait Snapshot: Any {
    fn is_same(&self, other: &Version) -> bool;
    fn begin(&self, actions: &[(Micros, String)]) -> Box<dyn Opening>;
}

impl Version {
    pub(crate) fn new(snapshot: impl Snapshot) -> Version {
        Version(Rc::new(snapshot))
    }

    pub(crate) fn downcast<S: Snapshot>(&self) -> Option<&S> {
        (&*self.0 as &dyn Any).downcast_ref()
    }

    /// Whether both have the same settings, seed, data and actions on the current branch. Data that
    /// is too large for a link is the same only if it comes from the same paste or edit.
    pub fn is_same(&self, other: &Version) -> bool {
        self.0.is_same(other)
    }

    /// Begins to open a separate run with these actions, at its end.
    pub fn begin(&self, actions: &[(Micros, String)]) -> Box<dyn Opening> {
        self.0.begin(actions)
    }
}
