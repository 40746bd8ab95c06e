//! The web worker, which is the same program running in another thread.
//!
//! When the page asks for it, the worker opens the same link as the page, and computes charts, runs
//! benchmarks or paints. It answers with a key and a list of numbers. The first half of this file
//! is the page's side (`WorkerHandle`), and the second half is the worker's (`serve`).

mod jobs;
pub mod probes;

use crate::web::dom::browser;
use crate::web::loading::topics;
use crate::web::paint::offscreen::{self, WorkerEvent};
use explainer::Study;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Float64Array};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use wasm_split_helpers::{SplitLoaderError, wasm_split};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, Worker, WorkerOptions, WorkerType};

/// How many milliseconds the worker computes before it sends its results and reads new messages.
const SLICE_MS: f64 = 60.0;

/// The kinds of requests that the page sends to the worker. A message has two values: the kind of
/// the request, and its details.
mod request {
    /// Compute studies, which are long computations for charts. The details are the run's link and
    /// the keys of the studies. Without keys, the worker stops computing.
    pub const STUDY: f64 = 0.0;
    /// Measure the resolution of the clock, and run all benchmarks of the link's explainer.
    pub const MEASURE: f64 = 1.0;
    /// Answer at once, so that the page can measure how long a message takes.
    pub const PING: f64 = 2.0;
    /// Paint a run while it plays; see `offscreen`.
    pub const PAINT: f64 = 3.0;
    /// Highlight the subject under the pointer in the pictures that the worker paints.
    pub const POINT: f64 = 4.0;
    /// Stop painting.
    pub const STOP_PAINTING: f64 = 5.0;
    /// Compute a `questions::Job`. The details are its number, its topic and its text.
    pub const JOB: f64 = 6.0;
}

/// A request that is kept until the worker is ready for messages, and the canvases that are
/// transferred with it.
type WaitingRequest = (JsValue, Array);

/// The page's side of a worker. Dropping it ends the worker.
pub struct WorkerHandle {
    worker: Worker,
    waiting_request: Rc<RefCell<Option<WaitingRequest>>>,
    is_ready: Rc<Cell<bool>>,
    _on_message: Closure<dyn Fn(MessageEvent)>,
    _on_error: Closure<dyn Fn()>,
}

impl WorkerHandle {
    /// Starts a worker. `on_result` gets each result with the key that identifies it. `on_failure`
    /// is called if the worker fails. Returns `None` if the browser has no workers.
    pub fn new(
        on_result: impl Fn(u32, &[f64]) + 'static,
        on_failure: impl Fn() + 'static,
    ) -> Option<WorkerHandle> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options("worker.js", &options).ok()?;
        let waiting_request = Rc::new(RefCell::new(None::<WaitingRequest>));
        let is_ready = Rc::new(Cell::new(false));
        let on_message = {
            let worker = worker.clone();
            let waiting_request = waiting_request.clone();
            let is_ready = is_ready.clone();
            Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
                // Results are arrays. Any other message means that the worker is ready for
                // requests.
                let Ok(result) = event.data().dyn_into::<Array>() else {
                    is_ready.set(true);
                    if let Some((message, transfer)) = waiting_request.borrow_mut().take() {
                        let _ = worker.post_message_with_transfer(&message, &transfer);
                    }
                    return;
                };
                if let Some(key) = result.get(0).as_f64()
                    && let Ok(numbers) = result.get(1).dyn_into::<Float64Array>()
                {
                    on_result(key as u32, &numbers.to_vec());
                }
            })
        };
        let on_error = Closure::<dyn Fn()>::new(on_failure);
        // Set the handlers directly: gloo's `EventListener` would panic if the browser or an
        // extension returned a fake `Worker`.
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Some(WorkerHandle {
            worker,
            waiting_request,
            is_ready,
            _on_message: on_message,
            _on_error: on_error,
        })
    }

    /// Asks the worker to compute studies of a run, which are long computations for charts. Earlier
    /// requests for studies are dropped.
    pub fn compute(&self, fragment: &str, keys: Vec<u32>) {
        let keys: Array = keys.into_iter().map(JsValue::from).collect();
        self.send(request::STUDY, &Array::of2(&JsValue::from_str(fragment), &keys), Array::new());
    }

    /// Asks the worker for the points of a question's chart, in place of any earlier ones.
    pub fn compute_job(&self, number: u32, slug: &str, job: &str) {
        let details = Array::of2(&number.into(), &format!("{slug}\n{job}").into());
        self.send(request::JOB, &details, Array::new());
    }

    /// Asks the worker to run the benchmarks of the link's topic (see `probes`).
    pub fn measure(&self, fragment: &str) {
        self.send(request::MEASURE, &JsValue::from_str(fragment), Array::new());
    }

    /// Asks the worker to answer at once, to measure how long a message takes.
    pub fn ping(&self) {
        self.send(request::PING, &JsValue::NULL, Array::new());
    }

    /// Tells the worker to stop computing studies.
    pub fn stop(&self) {
        self.compute("", Vec::new());
    }

    /// Asks the worker to paint `run` on `canvases`. The worker replies with the key `number`: an
    /// empty result once its pictures are visible, or a non-empty one if the page must take over
    /// painting.
    pub fn paint(&self, number: u32, run: &offscreen::Run, canvases: Array) {
        let message = Array::of2(&JsValue::from(number), &run.pack(&canvases));
        self.send(request::PAINT, &message, canvases);
    }

    /// Highlights the subject under the pointer in the pictures that the worker paints.
    pub fn point(&self, subject: &str) {
        self.send(request::POINT, &JsValue::from_str(subject), Array::new());
    }

    /// Tells the worker to stop painting.
    pub fn stop_painting(&self) {
        self.send(request::STOP_PAINTING, &JsValue::NULL, Array::new());
    }

    /// Until the worker is ready, only the latest request is kept. `transfer` has the objects whose
    /// ownership moves to the worker.
    fn send(&self, request: f64, details: &JsValue, transfer: Array) {
        let message = Array::of2(&JsValue::from_f64(request), details).into();
        if self.is_ready.get() {
            let _ = self.worker.post_message_with_transfer(&message, &transfer);
        } else {
            *self.waiting_request.borrow_mut() = Some((message, transfer));
        }
    }
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// The studies that are not finished yet, and the timer that continues the first of them.
struct Queue {
    studies: Vec<Box<dyn Study>>,
    timer: Option<Timeout>,
}

impl Queue {
    const EMPTY: Queue = Queue { studies: Vec::new(), timer: None };
}

thread_local! {
    static QUEUE: RefCell<Queue> = const { RefCell::new(Queue::EMPTY) };
    /// The number of the latest request for studies or for a job, so that an older one can be
    /// dropped.
    static REQUESTS: Cell<u32> = const { Cell::new(0) };
}

/// Handles the page's requests if this thread is a worker. Returns `false` if this thread is the
/// page itself.
pub fn serve() -> bool {
    if !js_sys::global().has_type::<DedicatedWorkerGlobalScope>() {
        return false;
    }
    spawn_local(async {
        if worker_module().await.is_err() {
            // An uncaught error tells the page to do without this worker.
            browser::after_ms(0, || {
                wasm_bindgen::throw_str("the worker's code could not be loaded")
            });
        }
    });
    true
}

#[wasm_split(worker, fallible)]
fn worker_module() -> Result<(), SplitLoaderError> {
    handle_requests(&js_sys::global().unchecked_into());
    Ok(())
}

fn handle_requests(scope: &DedicatedWorkerGlobalScope) {
    let on_message = Closure::<dyn Fn(MessageEvent)>::new(|event: MessageEvent| {
        if let Ok(message) = event.data().dyn_into::<Array>()
            && let Some(kind) = message.get(0).as_f64()
        {
            handle_request(kind, &message.get(1));
        }
    });
    scope.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    on_message.forget();

    // This tells the page that the worker is ready.
    let _ = scope.post_message(&JsValue::NULL);
}

fn handle_request(kind: f64, details: &JsValue) {
    // The details are either a string or an array of two values.
    let text = || details.as_string().unwrap_or_default();
    let pair =
        || details.dyn_ref::<Array>().map(|pair| (pair.get(0), pair.get(1))).unwrap_or_default();

    match kind {
        request::STUDY => {
            let (fragment, keys) = pair();
            let keys = keys.dyn_into::<Array>().unwrap_or_default();
            let keys = keys.iter().filter_map(|key| Some(key.as_f64()? as u32)).collect();
            begin_studies(fragment.as_string().unwrap_or_default(), keys);
        }
        request::JOB => {
            let (number, text) = pair();
            if let Some((slug, job)) = text.as_string().unwrap_or_default().split_once('\n') {
                jobs::begin(number.as_f64().unwrap_or(0.0) as u32, slug.into(), job.into());
            }
        }
        request::MEASURE => measure(text()),
        request::PING => post_result(probes::PONG, &[]),
        request::PAINT => {
            let (number, run) = pair();
            let number = number.as_f64().unwrap_or(0.0) as u32;
            offscreen::begin(&run, move |event| match event {
                WorkerEvent::Seen => post_result(number, &[]),
                WorkerEvent::Outgrown => post_result(number, &[1.0]),
            });
        }
        request::POINT => offscreen::point(&text()),
        request::STOP_PAINTING => offscreen::end(),
        _ => {}
    }
}

/// Begins to compute these studies of a run, and drops all studies of earlier requests.
fn begin_studies(fragment: String, keys: Vec<u32>) {
    QUEUE.set(Queue::EMPTY);
    let request = REQUESTS.get() + 1;
    REQUESTS.set(request);
    if keys.is_empty() {
        return;
    }

    let (link, _) = link::parse(&fragment);
    let Some(card) = topics::find(&link.slug) else { return };
    spawn_local(async move {
        let Ok(entry) = card.load_whole().await else { return };
        // A newer request may have arrived while the topic was loading.
        if REQUESTS.get() == request {
            let mut studies = (entry.open)(&link).0.studies();
            studies.retain(|study| keys.contains(&study.key()));
            QUEUE.with_borrow_mut(|queue| queue.studies = studies);
            compute_slice();
        }
    });
}

/// Sends a result to the page. `key` identifies the study, benchmark or request that produced it.
fn post_result(key: u32, result: &[f64]) {
    let message = Array::of2(&JsValue::from(key), &Float64Array::from(result));
    if let Ok(scope) = js_sys::global().dyn_into::<DedicatedWorkerGlobalScope>() {
        let _ = scope.post_message(&message);
    }
}

fn measure(fragment: String) {
    let (link, _) = link::parse(&fragment);
    let Some(card) = topics::find(&link.slug) else { return };
    spawn_local(async move {
        let Ok(entry) = card.load_whole().await else { return };
        let probes = (entry.open)(&link).0.probes();
        let Some(next) = probes::measure(probes).await else { return };
        measure_next(next);
    });
}

/// Runs one benchmark after another. After each of them there is a pause, in which its result
/// reaches the page.
fn measure_next(mut next: probes::Measuring) {
    if let Some((number, found)) = next() {
        post_result(number, &[found.low, found.middle, found.high]);
        browser::after_ms(0, move || measure_next(next));
    }
}

/// Works on the first unfinished study for a short time, and sends the results so far to the page.
fn compute_slice() {
    let begun = browser::now_ms();
    QUEUE.with_borrow_mut(|Queue { studies, timer }| {
        *timer = None;
        let Some(study) = studies.first_mut() else { return };
        let mut more = true;
        while more && browser::now_ms() - begun < SLICE_MS {
            more = study.step();
        }
        post_result(study.key(), &study.found());
        if !more {
            studies.remove(0);
        }
        *timer = Some(Timeout::new(0, compute_slice));
    });
}
