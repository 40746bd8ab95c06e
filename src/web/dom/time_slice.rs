//! Lets the browser work during a long computation.

use super::browser;
use gloo_timers::future::TimeoutFuture;
use std::cell::Cell;

const SLICE_MS: f64 = 40.0;
/// The timers of a tab in the background fire rarely.
const HIDDEN_SLICE_MS: f64 = 2_000.0;

/// Measures how long a computation has run since it last yielded to the browser. A new one counts
/// as used up, so that a progress bar appears at once.
pub struct TimeSlice {
    began_ms: Cell<f64>,
}

impl TimeSlice {
    pub fn new() -> TimeSlice {
        TimeSlice { began_ms: Cell::new(0.0) }
    }

    pub async fn yield_if_over(&self) {
        let slice_ms = if browser::is_hidden() { HIDDEN_SLICE_MS } else { SLICE_MS };
        if browser::now_ms() - self.began_ms.get() > slice_ms {
            TimeoutFuture::new(0).await;
            self.began_ms.set(browser::now_ms());
        }
    }
}
