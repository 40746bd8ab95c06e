//! Painting in a web worker. When frames are expensive, a worker opens the same link as the page
//! and paints on canvases that overlay the page's pictures. Runs are deterministic and both threads
//! follow the same clock, so no scenes have to be sent between them.

use super::painter::Painter;
use super::panes::{self, Look, NextFrame, Panes};
use crate::web::dom::browser;
use crate::web::loading::topics;
use draw::scene::Subject;
use draw::theme::Theme;
use explainer::{Camera, Gutters, Parts};
use gloo_timers::callback::Timeout;
use js_sys::{Array, Float64Array, Function};
use sim::Micros;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{DedicatedWorkerGlobalScope, OffscreenCanvas};

/// The page goes on painting for this many milliseconds after the worker's first frame, because
/// browsers show that frame late.
const SHOWN_MS: u32 = 300;

/// The longest plausible delivery time of a message to a worker, including the worker's startup. A
/// longer time means that the system clock was changed.
const MAX_DELIVERY_MS: f64 = 60_000.0;

/// Maps this thread's real time to the run's virtual time during playback.
#[derive(Clone, Copy)]
pub struct Clock {
    /// The virtual time of the run at the real time `since`.
    pub at: Micros,
    /// When the run was at the virtual time `at`, in milliseconds of this thread's clock.
    pub since: f64,
    /// How many virtual microseconds pass in one real millisecond.
    pub rate: f64,
    /// The virtual time at which playback stops.
    pub until: Micros,
}

impl Clock {
    pub fn now(&self) -> Micros {
        let passed = (browser::now_ms() - self.since).max(0.0);
        self.at.saturating_add((passed * self.rate) as Micros).min(self.until)
    }

    /// Converts `since` to wall-clock time, the only clock that page and worker share. The wall
    /// clock can be changed during playback, so it is used only to measure the message's delivery
    /// time.
    fn sent(&self) -> f64 {
        js_sys::Date::now() - (browser::now_ms() - self.since)
    }

    /// Converts a wall-clock time in a message (`sent`) to the clock of the thread that has
    /// received the message.
    fn received(sent: f64) -> f64 {
        let passed = js_sys::Date::now() - sent;
        let is_plausible = (0.0..MAX_DELIVERY_MS).contains(&passed);
        let delivery_ms = if is_plausible { passed } else { 0.0 };
        browser::now_ms() - delivery_ms
    }
}

/// Everything that a worker needs to paint a run, or two runs that are compared.
pub struct Run {
    /// The link of each run, as a URL fragment.
    pub links: Vec<String>,
    /// The name of the highlighted subject, which is the element of the picture under the pointer.
    pub focus: String,
    pub clock: Clock,
    pub look: Look,
    /// The width and height of the pictures of each run; 0 if there is no such picture.
    pub sizes: Vec<[(f32, f32); 2]>,
}

/// In a message, this takes the place of both insets if there are no `Gutters`.
const NO_GUTTER: f64 = -1.0;

impl Run {
    /// The message for the worker: the array `[links, focus, numbers, canvases]`, with one canvas
    /// for each picture.
    pub fn pack(&self, canvases: &Array) -> JsValue {
        let links: Array = self.links.iter().map(|link| JsValue::from_str(link)).collect();
        let focus = JsValue::from_str(&self.focus);
        let numbers = Float64Array::from(&self.numbers()[..]);
        Array::of4(&links, &focus, &numbers, canvases).into()
    }

    /// The clock, the look and the sizes, in the order in which `from_numbers` reads them.
    fn numbers(&self) -> Vec<f64> {
        let Run { clock, look, .. } = self;
        let dark = if look.theme == Theme::Dark { 1.0 } else { 0.0 };
        let gutters = match look.gutters {
            Some(gutters) => [gutters.left.into(), gutters.right.into()],
            None => [NO_GUTTER; 2],
        };
        // A zoom of 0 means that there is no camera.
        let camera = match look.camera {
            Some(Camera { zoom, shift: (shift_x, shift_y) }) => [zoom, shift_x, shift_y],
            None => [0.0; 3],
        };

        let mut numbers = vec![clock.at as f64, clock.sent(), clock.rate, clock.until as f64];
        numbers.extend([dark, look.dpr, look.text.into(), look.parts.bits().into()]);
        numbers.extend(gutters);
        numbers.extend(camera.map(f64::from));
        for &(width, height) in self.sizes.iter().flatten() {
            numbers.extend([f64::from(width), f64::from(height)]);
        }
        numbers
    }

    /// Reads a message that `pack` has made.
    fn unpack(message: &JsValue) -> Option<(Run, Vec<OffscreenCanvas>)> {
        let message = message.dyn_ref::<Array>()?;
        let links: Array = message.get(0).dyn_into().ok()?;
        let focus = message.get(1).as_string().unwrap_or_default();
        let numbers: Float64Array = message.get(2).dyn_into().ok()?;
        let canvases: Array = message.get(3).dyn_into().ok()?;

        let links = links.iter().filter_map(|link| link.as_string()).collect();
        let run = Run::from_numbers(links, focus, &numbers.to_vec())?;
        Some((run, canvases.iter().map(|canvas| canvas.unchecked_into()).collect()))
    }

    fn from_numbers(links: Vec<String>, focus: String, numbers: &[f64]) -> Option<Run> {
        let (&[at, sent, rate, until], rest) = numbers.split_first_chunk()?;
        let (&[dark, dpr, text, parts], rest) = rest.split_first_chunk()?;
        let (&[left, right], rest) = rest.split_first_chunk()?;
        let (&[zoom, shift_x, shift_y], sizes) = rest.split_first_chunk()?;

        let clock =
            Clock { at: at as Micros, since: Clock::received(sent), rate, until: until as Micros };

        let camera = Camera { zoom: zoom as f32, shift: (shift_x as f32, shift_y as f32) };
        let gutters = Gutters { left: left as f32, right: right as f32 };
        let look = Look {
            theme: if dark > 0.0 { Theme::Dark } else { Theme::Light },
            dpr,
            camera: (zoom > 0.0).then_some(camera),
            text: text as f32,
            parts: Parts::of_bits(parts as u32),
            gutters: (left >= 0.0).then_some(gutters),
            is_printed: false,
        };

        // Each run has two pictures, and each picture a width and a height.
        let size = |pair: &[f64]| (pair[0] as f32, pair[1] as f32);
        let (runs, _) = sizes.as_chunks::<4>();
        let sizes = runs.iter().map(|run| [size(&run[..2]), size(&run[2..])]).collect();
        Some(Run { links, focus, clock, look, sizes })
    }
}

/// The runs and canvases that this worker paints now.
struct PaintedRun {
    runs: Vec<Box<dyn explainer::PlainPlayer>>,
    panes: [Panes; 2],
    clock: Clock,
    look: Look,
    focus: Option<Subject>,
    report: Rc<dyn Fn(WorkerEvent)>,
    /// The timer that reports the worker's first frame to the page, `SHOWN_MS` after painting it.
    /// `None` before that frame.
    seen_timer: Option<Timeout>,
    next_frame: Option<FrameRequest>,
}

/// What the worker reports to the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkerEvent {
    /// The browser shows the worker's pictures.
    Seen,
    /// A picture needs resizing, which only the page can do.
    Outgrown,
}

/// The request for the next frame. Dropping it cancels the frame.
enum FrameRequest {
    Timer { _timer: Timeout },
    Frame { handle: i32 },
}

impl Drop for FrameRequest {
    fn drop(&mut self) {
        if let FrameRequest::Frame { handle } = self {
            let _ = scope().cancel_animation_frame(*handle);
        }
    }
}

thread_local! {
    static PAINTED: RefCell<Option<PaintedRun>> = const { RefCell::new(None) };
    /// Counts the page's paint requests, so that a request can be dropped if a newer one arrives
    /// while its run is loading.
    static REQUESTS: Cell<u32> = const { Cell::new(0) };
    static FRAME: Function = Closure::<dyn Fn()>::new(frame).into_js_value().unchecked_into();
}

/// Paints a run until another message arrives.
pub fn begin(message: &JsValue, report: impl Fn(WorkerEvent) + 'static) {
    end();
    let request = REQUESTS.get();
    let Some((run, canvases)) = Run::unpack(message) else { return };
    spawn_local(async move {
        let links: Vec<_> = run.links.iter().map(|text| link::parse(text).0).collect();
        let Some(card) = links.first().and_then(|link| topics::find(&link.slug)) else { return };
        let Ok(entry) = card.load_without_extras(&links).await else { return };
        if REQUESTS.get() != request {
            return;
        }
        let runs: Vec<_> = links.iter().map(|link| (entry.begin)(link).finish_plain().0).collect();
        let panes = panes_for(run.sizes, canvases);
        let focus = runs.first().and_then(|first| first.parse_subject(&run.focus));
        let report = Rc::new(report);
        PAINTED.replace(Some(PaintedRun {
            runs,
            panes,
            clock: run.clock,
            look: run.look,
            focus,
            report,
            seen_timer: None,
            next_frame: None,
        }));
        frame();
    });
}

/// The panes of both runs. Each pane that has a size gets the next canvas.
fn panes_for(sizes: Vec<[(f32, f32); 2]>, canvases: Vec<OffscreenCanvas>) -> [Panes; 2] {
    let mut canvases = canvases.into_iter();
    let mut panes: [Panes; 2] = Default::default();
    for (panes_of_run, sizes_of_run) in panes.iter_mut().zip(sizes) {
        for (pane, size) in panes_of_run.iter_mut().zip(sizes_of_run) {
            (pane.width, pane.height) = size;
            if pane.is_laid_out() {
                pane.painter = canvases.next().and_then(Painter::offscreen);
            }
            pane.fixed = true;
        }
    }
    panes
}

/// Highlights `subject` in the pictures.
pub fn point(subject: &str) {
    PAINTED.with_borrow_mut(|painted| {
        let Some(painted) = painted else { return };
        painted.focus = painted.runs.first().and_then(|first| first.parse_subject(subject));
        painted.paint(true);
    });
}

/// Stops painting, and cancels a request whose run is still loading.
pub fn end() {
    REQUESTS.set(REQUESTS.get() + 1);
    PAINTED.replace(None);
}

/// The callback for each frame.
fn frame() {
    PAINTED.with_borrow_mut(|painted| {
        if let Some(painted) = painted {
            painted.advance();
        }
    });
}

fn request_display_frame() {
    PAINTED.with_borrow_mut(|painted| {
        if let Some(painted) = painted {
            painted.next_frame = Some(FrameRequest::display());
        }
    });
}

impl PaintedRun {
    /// Moves the runs to the clock's time, paints them, and schedules the next frame.
    fn advance(&mut self) {
        let now = self.clock.now();
        let has_moved = self.runs.iter().any(|run| run.still_until() <= now);
        for run in &mut self.runs {
            run.seek(now);
        }

        // The first and the last frame are painted in full, with all pictures.
        let is_first = self.seen_timer.is_none();
        let is_last = now >= self.clock.until;
        let in_full = is_first || is_last;
        if has_moved || in_full {
            self.paint(in_full);
        }

        if self.panes.iter().flatten().any(|pane| pane.outgrown) {
            (self.report)(WorkerEvent::Outgrown);
            self.next_frame = None;
            return;
        }
        if is_first {
            let report = self.report.clone();
            self.seen_timer = Some(Timeout::new(SHOWN_MS, move || report(WorkerEvent::Seen)));
        }

        // At the end of the run, the page decides how to go on.
        self.next_frame = if is_last { None } else { Some(self.request_next_frame()) };
    }

    fn request_next_frame(&self) -> FrameRequest {
        let runs: Vec<_> = self.runs.iter().map(|run| &**run).collect();
        match panes::next(&runs, &self.panes, self.clock.rate, false) {
            NextFrame::Frame => FrameRequest::display(),
            NextFrame::After(ms) => FrameRequest::timer(ms, request_display_frame),
            NextFrame::Idle(ms) => FrameRequest::timer(ms, frame),
        }
    }

    fn paint(&mut self, all: bool) {
        panes::paint(
            self.runs.iter_mut().collect(),
            &mut self.panes,
            &self.look,
            self.focus,
            browser::now_ms(),
            all,
        );
    }
}

impl FrameRequest {
    fn timer(ms: u32, run: impl FnOnce() + 'static) -> FrameRequest {
        FrameRequest::Timer { _timer: Timeout::new(ms, run) }
    }

    /// Requests an animation frame. Falls back to a timer if workers lack `requestAnimationFrame`.
    fn display() -> FrameRequest {
        match FRAME.with(|frame| scope().request_animation_frame(frame)) {
            Ok(handle) => FrameRequest::Frame { handle },
            Err(_) => FrameRequest::timer(16, frame),
        }
    }
}

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}
