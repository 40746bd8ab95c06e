//! A web worker: the same app, running in another thread. It opens the same link as the page, and
//! computes, measures or paints when the page asks for it. Its answers are lists of numbers.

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
    pub const REST: f64 = 5.0;
    /// Compute a `questions::Job`. The details are its number, its topic and its text.
    pub const JOB: f64 = 6.0;
}

/// A request that is kept until the worker is ready for messages, and the canvases that are handed
/// over with it.
type WaitingRequest = (JsValue, Array);

/// The page's side of a worker. Dropping it ends the worker.
pub struct WorkerHandle {
    worker: Worker,
    waiting_request: Rc<RefCell<Option<WaitingRequest>>>,
    listens: Rc<Cell<bool>>,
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
        let listens = Rc::new(Cell::new(false));
        let on_message = {
            let worker = worker.clone();
            let waiting_request = waiting_request.clone();
            let listens = listens.clone();
            Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
                match event.data().dyn_into::<Array>() {
                    Ok(result) => {
                        if let (Some(key), Ok(numbers)) =
                            (result.get(0).as_f64(), result.get(1).dyn_into::<Float64Array>())
                        {
                            on_result(key as u32, &numbers.to_vec());
                        }
                    }
                    // Results are arrays. Any other message means that the worker is now ready for
                    // requests.
                    Err(_) => {
                        listens.set(true);
                        if let Some((message, handed)) = waiting_request.borrow_mut().take() {
                            let _ = worker.post_message_with_transfer(&message, &handed);
                        }
                    }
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
            listens,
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
        self.send(
            request::JOB,
            &Array::of2(&number.into(), &format!("{slug}\n{job}").into()),
            Array::new(),
        );
    }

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
        self.send(request::REST, &JsValue::NULL, Array::new());
    }

    fn send(&self, request: f64, what: &JsValue, handed: Array) {
        let message = Array::of2(&JsValue::from_f64(request), what).into();
        match self.listens.get() {
            true => {
                let _ = self.worker.post_message_with_transfer(&message, &handed);
            }
            false => *self.waiting_request.borrow_mut() = Some((message, handed)),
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
type Queue = (Vec<Box<dyn Study>>, Option<Timeout>);

thread_local! {
    static QUEUE: RefCell<Queue> = const { RefCell::new((Vec::new(), None)) };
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
    let listen = Closure::<dyn Fn(MessageEvent)>::new(|event: MessageEvent| {
        let Ok(asked) = event.data().dyn_into::<Array>() else { return };
        let request = asked.get(0).as_f64().unwrap_or(-1.0);
        let what = asked.get(1);
        let text = || what.as_string().unwrap_or_default();
        let pair =
            || what.dyn_ref::<Array>().map(|pair| (pair.get(0), pair.get(1))).unwrap_or_default();
        match request {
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
                offscreen::begin(&run, move |news| match news {
                    WorkerEvent::Seen => post_result(number, &[]),
                    WorkerEvent::Outgrown => post_result(number, &[1.0]),
                });
            }
            request::POINT => offscreen::point(&text()),
            request::REST => offscreen::end(),
            _ => {}
        }
    });
    scope.set_onmessage(Some(listen.as_ref().unchecked_ref()));
    listen.forget();
    let _ = scope.post_message(&JsValue::NULL);
}

/// Begins to compute these studies of a run, and drops all studies of earlier requests.
fn begin_studies(fragment: String, keys: Vec<u32>) {
    QUEUE.with_borrow_mut(|todo| *todo = (Vec::new(), None));
    let request = REQUESTS.get() + 1;
    REQUESTS.set(request);
    let (link, _) = link::parse(&fragment);
    let Some(card) = topics::find(&link.slug).filter(|_| !keys.is_empty()) else { return };
    spawn_local(async move {
        let Ok(entry) = card.load_whole().await else { return };
        if REQUESTS.get() == request {
            let mut studies = (entry.open)(&link).0.studies();
            studies.retain(|study| keys.contains(&study.key()));
            QUEUE.with_borrow_mut(|todo| todo.0 = studies);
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
        let Some(next) = probes::measure((entry.open)(&link).0.probes()).await else { return };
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
    QUEUE.with_borrow_mut(|(studies, timer)| {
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
