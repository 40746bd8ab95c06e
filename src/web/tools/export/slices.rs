//! Cuts the long work of an export into slices, between which the browser gets a turn.

use crate::web::dom::browser;
use gloo_timers::future::TimeoutFuture;

const SLICE_MS: f64 = 16.0;

pub struct Slices {
    /// When the current slice ends, as a time of `browser::now_ms`.
    end_ms: f64,
}

impl Slices {
    pub fn begin() -> Slices {
        Slices { end_ms: browser::now_ms() + SLICE_MS }
    }

    pub fn is_due(&self) -> bool {
        browser::now_ms() > self.end_ms
    }

    pub async fn pause_if_due(&mut self) {
        if self.is_due() {
            TimeoutFuture::new(0).await;
            *self = Slices::begin();
        }
    }
}
