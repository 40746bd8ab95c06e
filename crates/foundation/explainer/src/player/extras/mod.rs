//! A topic's *extras*: the code that a plain figure does not download.
//!
//! | trait | who calls it |
//! | --- | --- |
//! | [`Results`] | lessons, exercises, questions, charts |
//! | [`SettingGuide`] | the form of settings, questions |
//! | [`Versions`] | Undo, the list of branches, the search for failures |
//! | [`SubjectLists`] | the log, the editors of figures and lessons |
//! | [`Tracing`] | “The algorithm” |
//! | [`CalculatorTools`], [`DataImport`], [`WorkbenchAccess`] | a calculator, pastes, a form |
//! | [`Scripting`] | checkers, tests |

mod editors;
mod inspection;
mod results;
mod scripting;
mod settings;
mod version;

pub use editors::{CalculatorTools, DataImport, WorkbenchAccess};
pub use inspection::{Stop, SubjectLists, Tracing};
pub use results::Results;
pub use scripting::Scripting;
pub use settings::SettingGuide;
pub(crate) use version::Snapshot;
pub use version::{BranchLine, Version, Versions};

use crate::{Entry, Opened, Opening, PlainPlayer, RelatedLink};
use link::Link;

/// A run of any explainer, with its topic's extras.
pub trait Player:
    PlainPlayer
    + Results
    + SettingGuide
    + Versions
    + SubjectLists
    + Tracing
    + CalculatorTools
    + DataImport
    + WorkbenchAccess
    + Scripting
{
    /// The run's topic.
    fn entry(&self) -> &'static Entry;
    /// Links to other topics.
    fn related(&self) -> Vec<RelatedLink>;
    /// Like `begin_plain_beside`.
    fn begin_beside(&self, link: &Link) -> Box<dyn Opening>;
    /// Like `begin_beside`, in one piece.
    fn open_beside(&self, link: &Link) -> Opened {
        self.begin_beside(link).finish()
    }
    /// A hash of the simulated world at the current moment. The same link leads to the same hash on
    /// every machine.
    fn digest(&self) -> u64;
    /// A copy of the run that has drawn nothing yet, for tests. It leaves out a change that is
    /// still being computed.
    #[cfg(not(target_arch = "wasm32"))]
    fn duplicate(&self) -> Box<dyn Player>;
}
