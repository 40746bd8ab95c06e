//! The handles through which components read one run of a page.

use super::{PageContext, Side};
use explainer::{PlainPlayer, Player};
use leptos::prelude::Track;

/// One run of a page. Its methods return `None` for a second run that does not exist.
#[derive(Clone, Copy)]
pub struct Run {
    page: PageContext,
    side: Side,
}

/// A run with its topic's extras. Its methods are those of `Run`, and also return `None` in a plain
/// figure.
#[derive(Clone, Copy)]
pub struct Extras(Run);

impl PageContext {
    /// The only run, or the first of two that are compared.
    pub fn run(self) -> Run {
        self.run_on(Side::First)
    }

    pub fn run_on(self, side: Side) -> Run {
        Run { page: self, side }
    }

    /// Short for `run().extras()`.
    pub fn extras(self) -> Extras {
        self.run().extras()
    }
}

impl Run {
    pub fn extras(self) -> Extras {
        Extras(self)
    }

    pub fn with<T>(&self, read: impl FnOnce(&dyn PlainPlayer) -> T) -> Option<T> {
        self.page.with(|state| state.runs.get(self.side).map(read))
    }

    pub fn with_untracked<T>(&self, read: impl FnOnce(&dyn PlainPlayer) -> T) -> Option<T> {
        self.page.with_untracked(|state| state.runs.get(self.side).map(read))
    }

    /// Like `with`, for a calculator's text and the results of its lines. The caller reruns right
    /// after each keystroke, while the rest of the page follows with a delay.
    pub fn with_editor<T>(&self, read: impl FnOnce(&dyn PlainPlayer) -> T) -> Option<T> {
        self.page.store()?.status.text.track();
        self.with_untracked(read)
    }
}

impl Extras {
    pub fn with<T>(&self, read: impl FnOnce(&dyn Player) -> T) -> Option<T> {
        self.0.with(|run| run.extras().map(read))?
    }

    pub fn with_untracked<T>(&self, read: impl FnOnce(&dyn Player) -> T) -> Option<T> {
        self.0.with_untracked(|run| run.extras().map(read))?
    }

    pub fn with_editor<T>(&self, read: impl FnOnce(&dyn Player) -> T) -> Option<T> {
        self.0.with_editor(|run| run.extras().map(read))?
    }
}
