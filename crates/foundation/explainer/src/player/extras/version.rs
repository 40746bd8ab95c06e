//! The trait of a [`Player`](crate::Player) for the history of the user's input: its branches, and
//! the snapshots with which the page implements undo and redo.

use crate::Opening;
use sim::Micros;
use std::any::Any;
use std::rc::Rc;

pub trait Versions {
    /// A snapshot of the user's input, including changes that are still being computed.
    fn version(&self) -> Version;
    /// Goes back to a version, at the moment `at`, and leaves the computing to `Timeline::work`.
    /// Ignores a version of another explainer.
    fn begin_restore(&mut self, version: &Version, at: Micros);
    fn branches(&self) -> Vec<BranchLine>;
    /// How many actions the changed settings contradict or make impossible. They come back with the
    /// earlier settings.
    fn skipped_actions(&self) -> usize;
}

/// An entry in the list of branches. A branch is an alternative timeline, created when the user
/// rewinds and then acts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchLine {
    pub label: String,
    pub current: bool,
}

/// The settings, seed, data and actions of a run of any explainer, with all branches and skipped
/// actions. It holds no simulation state, and is cheap to clone.
#[derive(Clone)]
pub struct Version(Rc<dyn Snapshot>);

/// What a `Version` holds for one explainer. `session::extras::version` implements it.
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
