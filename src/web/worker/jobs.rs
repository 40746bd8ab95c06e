//! Computes the points of a question's chart in the worker.

use super::{REQUESTS, SLICE_MS, post_result};
use crate::web::dom::browser;
use crate::web::loading::topics;
use explainer::Entry;
use questions::Job;
use wasm_bindgen_futures::spawn_local;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// Starts the `Job` that is written in `text`, for the topic `slug`, and abandons any earlier job.
/// Results are sent to the page with `number` as their key.
pub fn begin(number: u32, slug: String, text: String) {
    REQUESTS.set(number);
    spawn_local(async move {
        if let Some(card) = topics::find(&slug)
            && let Ok(entry) = card.load_whole().await
        {
            // Without an answer, the page goes on computing by itself.
            let _ = job_module(number, entry, text).await;
        }
    });
}

#[wasm_split(question_chart, fallible)]
fn job_module(number: u32, entry: &'static Entry, text: String) -> Result<(), SplitLoaderError> {
    if let Some(job) = Job::read(entry, &text) {
        compute_slice(number, job);
    }
    Ok(())
}

/// Works for `SLICE_MS`, sends the results so far, and continues after reading new messages.
fn compute_slice(number: u32, mut job: Job) {
    if REQUESTS.get() != number || job.is_done() {
        return;
    }
    let deadline = browser::now_ms() + SLICE_MS;
    job.work(&|| browser::now_ms() >= deadline);
    post_result(number, &job.samples.values);
    browser::after_ms(0, move || compute_slice(number, job));
}
