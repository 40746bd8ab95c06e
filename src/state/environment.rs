//! What the state needs to know of the browser. Tests supply their own.

use link::frame::{Frame, Kind, Show};

/// Where a run is shown.
#[derive(Clone, Copy, PartialEq)]
pub enum Host {
    /// It has a window or an iframe to itself, and writes its URL.
    Window,
    /// It is one of the many figures of an article or of the front page, so it starts no worker.
    Article,
}

#[derive(Clone)]
pub struct Environment {
    pub host: Host,
    /// The display options with which the page was opened.
    pub frame: Frame,
    /// A monotonic clock.
    pub now_ms: fn() -> f64,
    pub is_hidden: fn() -> bool,
    pub prefers_reduced_motion: fn() -> bool,
}

impl Environment {
    pub fn is_embedded(&self) -> bool {
        self.frame.kind == Kind::Embed
    }

    /// Whether a lesson's steps come in the order of their names, including archived ones. The
    /// author of an embed or of a range of steps has written those names, and counts through them.
    pub fn counts_through_steps(&self) -> bool {
        self.is_embedded() || self.frame.steps.is_some()
    }

    pub fn shows(&self, part: Show) -> bool {
        self.frame.show.any(part)
    }

    pub fn allows_motion(&self) -> bool {
        !(self.prefers_reduced_motion)()
    }
}
