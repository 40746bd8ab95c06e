//! Computes one run after another as a single `Opening`, which the page can interrupt at any step.

use explainer::{Entry, Opened, Opening, PlainOpened, PlainOpening};
use link::Link;

type Next = Box<dyn FnOnce(Opened) -> Box<dyn Opening>>;

/// Computes `first`, and then the run that `next` begins with its result.
pub fn then(
    entry: &'static Entry,
    first: Box<dyn Opening>,
    next: impl FnOnce(Opened) -> Box<dyn Opening> + 'static,
) -> Box<dyn Opening> {
    Box::new(Chain { entry, current: Some(first), next: Some(Box::new(next)) })
}

/// A run that needs no more work.
pub fn ready(opened: Opened) -> Box<dyn Opening> {
    Box::new(Ready(opened))
}

struct Chain {
    entry: &'static Entry,
    /// `None` only within `step`.
    current: Option<Box<dyn Opening>>,
    next: Option<Next>,
}

impl PlainOpening for Chain {
    fn step(&mut self) -> bool {
        if self.current.as_mut().is_some_and(|current| current.step()) {
            return true;
        }
        let Some(next) = self.next.take() else { return false };
        self.current = self.current.take().map(|first| next(first.finish()));
        true
    }

    fn progress(&self) -> f64 {
        self.current.as_ref().map_or(0.0, |current| current.progress())
    }

    fn finish_plain(self: Box<Self>) -> PlainOpened {
        let (run, complaints) = self.finish();
        (run, complaints)
    }
}

impl Opening for Chain {
    fn finish(mut self: Box<Self>) -> Opened {
        while self.step() {}
        match self.current {
            Some(last) => last.finish(),
            None => (self.entry.open)(&Link::default()),
        }
    }
}

struct Ready(Opened);

impl PlainOpening for Ready {
    fn step(&mut self) -> bool {
        false
    }

    fn progress(&self) -> f64 {
        1.0
    }

    fn finish_plain(self: Box<Self>) -> PlainOpened {
        let (run, complaints) = self.finish();
        (run, complaints)
    }
}

impl Opening for Ready {
    fn finish(self: Box<Self>) -> Opened {
        self.0
    }
}
