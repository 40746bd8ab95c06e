//! What every figure downloads of a topic.
//!
//! | trait | who calls it |
//! | --- | --- |
//! | [`Timeline`] | the clock, the play bar |
//! | [`Pictures`], [`DiagramAccess`] | painters, exports, the pointer |
//! | [`SubjectAccess`] | highlighted words, screen readers |
//! | [`Log`] | captions, the play bar, the embed's events |
//! | [`ActionAccess`], [`SettingsAccess`] | a figure's controls, a comparison |
//! | [`Editor`] | a calculator's editor |

mod editor;
mod log;
mod pictures;
mod settings;
mod timeline;

pub use editor::Editor;
pub use log::Log;
pub use pictures::{DiagramAccess, Pictures, SubjectAccess};
pub use settings::{Comparison, SettingsAccess};
pub use timeline::{ActionAccess, Change, HistoryDirection, Timeline};

use crate::{Meta, PlainOpening, Player};
use link::Link;

/// A run of any explainer, which can be played and drawn.
pub trait PlainPlayer:
    Timeline + Pictures + DiagramAccess + SubjectAccess + Log + ActionAccess + SettingsAccess + Editor
{
    /// See `PlainEntry::meta`.
    fn meta(&self) -> &'static Meta;
    /// The same run with the queries of its topic's extras. `None` if a `PlainEntry` has opened it.
    fn extras(&self) -> Option<&dyn Player>;
    fn extras_mut(&mut self) -> Option<&mut dyn Player>;
    /// A link that opens this run at the current moment.
    fn link(&self) -> Link;
    /// Begins to open another run of the same explainer with the same data and the settings of
    /// `link`. It has the extras if this one does.
    fn begin_plain_beside(&self, link: &Link) -> Box<dyn PlainOpening>;
}
