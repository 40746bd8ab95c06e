//! The traits of a [`Player`](crate::Player) that look inside a run: at the objects in it, and at
//! the single steps of its algorithm.

use crate::NameGroup;
use draw::scene::Subject;
use sim::Micros;
use sim::trace::Recording;

/// The objects of a whole run, for the log, the figure editor and the checks of lessons.
pub trait SubjectLists {
    /// What an author can name in this run.
    fn name_groups(&self) -> Vec<NameGroup>;
    /// See `Subjects::SHOP_WORDS`.
    fn shop_words(&self) -> &'static [&'static str];
    /// Whether the picture shows an online shop, whose products an author can replace by plain keys
    /// or records.
    fn has_shop(&self) -> bool {
        !self.shop_words().is_empty()
    }
    /// Like `subject_name`, also for an object that exists only earlier or later in the run.
    fn name_at_any_time(&self, subject: Subject) -> Option<String>;
    /// The timestamped state changes of `subject` during the run.
    fn state_history(&self, subject: Subject) -> Vec<(Micros, String)>;
    /// The objects that the page suggests following.
    fn followable(&self) -> Vec<Subject>;
}

/// The point in a run just after one step. A time cannot name it, because several events may happen
/// at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    pub step: usize,
    pub at: Micros,
    /// At most this many of the simulation's events at that time have happened.
    pub events: u32,
}

/// For an algorithm's rules beside the picture.
pub trait Tracing {
    /// Simulates the run again up to `until`, and records which lines of its algorithm run.
    fn trace(&self, until: Micros) -> Recording;
    /// Goes to one step of an algorithm. Returns the turns that have led to the state now shown.
    fn seek_stop(&mut self, stop: Stop) -> Recording;
    /// Why the model would refuse this action at the time `at`, if the run had no other action from
    /// now until then.
    fn refusal(&self, at: Micros, action: &str) -> Option<String>;
    /// See `Actions::reason_to_wait`.
    fn reason_to_wait(&self, action: &str) -> Option<String>;
}
