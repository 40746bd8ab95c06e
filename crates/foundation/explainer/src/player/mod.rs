//! `Player`: a type-erased session of any explainer, so that the UI code is compiled once rather
//! than per explainer.
//!
//! | trait | who calls it |
//! | --- | --- |
//! | [`SettingsAccess`] | the form of settings, a comparison |
//! | [`Timeline`] | the clock, the play bar |
//! | [`ActionAccess`] | buttons, text fields, the list of branches |
//! | [`Pictures`], [`DiagramAccess`] | painters, exports, the pointer |
//! | [`SubjectAccess`] | highlighted words, the log, screen readers |
//! | [`Results`] | captions, lessons, exercises, charts |
//! | [`Editor`], [`DataAccess`], [`WorkbenchAccess`] | the calculator, pastes, a topic's form |

mod editors;
mod pictures;
mod results;
mod settings;
mod timeline;
mod version;

pub use editors::{DataAccess, Editor, HistoryDirection, WorkbenchAccess};
pub use pictures::{DiagramAccess, Pictures, SubjectAccess};
pub use results::Results;
pub use settings::{Comparison, SettingsAccess};
pub use timeline::{ActionAccess, BranchLine, Change, Timeline};
pub(crate) use version::Snapshot;
pub use version::Version;

use crate::{Lesson, Meta, Opening, RelatedLink};
use link::{Complaint, Link};
use sim::Micros;

/// A run of any explainer. All methods of its supertraits can be called on a `dyn Player`.
pub trait Player:
    SettingsAccess
    + Timeline
    + ActionAccess
    + Pictures
    + DiagramAccess
    + SubjectAccess
    + Results
    + Editor
    + DataAccess
    + WorkbenchAccess
{
    fn meta(&self) -> &'static Meta;
    /// Whether the topic's lazily loaded [extras](crate::extras) have arrived. Only a plain figure
    /// runs without them.
    fn has_extras(&self) -> bool;
    fn lessons(&self) -> &'static [Lesson];
    /// Links to other topics.
    fn related(&self) -> Vec<RelatedLink>;
    /// A link that opens this run at the current moment.
    fn link(&self) -> Link;
    /// Begins to open another run of the same explainer with the same data and the settings of
    /// `link`.
    fn begin_beside(&self, link: &Link) -> Box<dyn Opening>;
    /// Like `begin_beside`, in one piece.
    fn open_beside(&self, link: &Link) -> (Box<dyn Player>, Vec<Complaint>) {
        self.begin_beside(link).finish()
    }
    /// A snapshot of the user's input, including changes that are still being computed. `None`
    /// without the extras.
    fn version(&self) -> Option<Version>;
    /// Goes back to a version, at the moment `at`, and leaves the computing to `Timeline::work`.
    /// Ignores a version of another explainer.
    fn begin_restore(&mut self, version: &Version, at: Micros);
    /// A hash of the simulated world at the current moment. The same link leads to the same hash on
    /// every machine.
    fn digest(&self) -> u64;
    /// A copy of the run that has drawn nothing yet, for tests. It leaves out a change that is
    /// still being computed.
    #[cfg(not(target_arch = "wasm32"))]
    fn duplicate(&self) -> Box<dyn Player>;
}
