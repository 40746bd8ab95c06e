//! What a command has changed. The web app turns this into notifications, painting and timers.

use super::HistoryEntry;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Changed {
    /// The moment that the play bar shows.
    Time,
    /// Anything that a run reports, such as events, readouts and checks.
    Results,
    /// A calculator's text, or the results of its lines.
    Text,
    /// What determines a run: settings, seed, actions or data.
    Input,
    Picture,
    /// The link that opens the page as it is.
    Link,
    /// Playback has started, stopped, or got another goal.
    Playback,
    /// A step has begun or ceased to wait for its text to be read.
    Wait,
    /// A keystroke, which the rest of the page has yet to follow.
    Typing,
    /// A calculator may need more samples.
    Sampling,
}

#[derive(Default)]
pub struct Changes {
    /// A set of `Changed`, with one bit for each variant.
    bits: u16,
    /// What the browser's Back button must restore, if the command has led to a new entry of its
    /// history.
    pub left: Option<HistoryEntry>,
}

impl Changes {
    pub fn has(&self, changed: Changed) -> bool {
        self.bits & (1 << changed as u16) != 0
    }

    pub fn is_empty(&self) -> bool {
        self.bits == 0
    }

    pub(super) fn add(&mut self, all: &[Changed]) {
        for changed in all {
            self.bits |= 1 << *changed as u16;
        }
    }

    pub(super) fn remove(&mut self, changed: Changed) {
        self.bits &= !(1 << changed as u16);
    }
}
