//! What a page knows of a calculator: the sampling that computes its ranges, and the times measured
//! on this machine. `editor` changes its text.

use super::{Changed, PageState};
use explainer::Measured;

/// Milliseconds of each frame that go to sampling.
const SLICE_MS: f64 = 8.0;
/// Milliseconds between two updates of sampled results.
const SHOW_MS: f64 = 120.0;

#[derive(Default)]
pub struct Calculator {
    /// Whether pictures and readouts have yet to follow the latest keystroke. A long sheet is slow
    /// to lay out, so only the results of its lines follow at once.
    pub is_typing: bool,
    /// When the latest edit was recorded.
    pub(super) edited_ms: f64,
    /// When sampled results were last shown.
    pub(super) refined_ms: f64,
    has_unshown_samples: bool,
    /// The measurements made on this machine, each with its key.
    pub measurements: Vec<(String, Measured)>,
}

impl PageState {
    /// Brings the pictures and readouts up to date with the text, once typing pauses.
    pub fn follow_text(&mut self) {
        if std::mem::take(&mut self.calculator.is_typing) {
            self.update_second_run();
            self.input_changed();
            // The user may have typed on since.
            self.changes.remove(Changed::Text);
        }
    }

    pub fn has_text(&self) -> bool {
        !self.run().text_label().is_empty()
    }

    pub fn has_worksheet(&self) -> bool {
        self.run().worksheet().is_some()
    }

    /// A worksheet's text can be edited beside the picture, so its numbers need no sliders.
    pub fn has_sliders(&self) -> bool {
        self.extras().is_some_and(|run| !self.has_worksheet() && run.sliders().is_some())
    }

    /// Whether the topic may have sampled results.
    pub(super) fn can_refine(&self) -> bool {
        self.has_text() || self.has_form()
    }

    /// Samples for a few milliseconds.
    pub fn refine(&mut self) {
        let now_ms = self.environment.now_ms;
        let begun_ms = now_ms();
        let mut has_sampled = false;
        let mut needs_more = false;
        while !needs_more && self.runs.iter_mut().any(|run| run.refine()) {
            has_sampled = true;
            needs_more = now_ms() - begun_ms > SLICE_MS;
        }
        self.calculator.has_unshown_samples |= has_sampled;
        let is_update_due = !needs_more || begun_ms - self.calculator.refined_ms > SHOW_MS;
        if self.calculator.has_unshown_samples && is_update_due {
            self.calculator.has_unshown_samples = false;
            self.calculator.refined_ms = begun_ms;
            self.changes.add(&[Changed::Text]);
            if !self.calculator.is_typing {
                self.changes.add(&[Changed::Results, Changed::Picture]);
            }
        }
        if needs_more {
            self.changes.add(&[Changed::Sampling]);
        }
    }

    pub fn store_measurement(&mut self, key: &str, found: Measured) {
        self.calculator.measurements.retain(|(known, _)| known != key);
        self.calculator.measurements.push((key.to_string(), found));
        self.pass_on_measurements();
        self.changes.add(&[Changed::Results, Changed::Picture]);
    }

    /// Gives all measurements made on this machine to the runs, because a new run has none.
    pub(super) fn pass_on_measurements(&mut self) {
        for run in self.runs.iter_mut().filter_map(|run| run.extras_mut()) {
            for (key, found) in &self.calculator.measurements {
                run.store_measurement(key, *found);
            }
        }
    }
}
