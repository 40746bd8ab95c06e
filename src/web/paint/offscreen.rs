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
const LONGEST_DELIVERY_MS: f64 = 60_000.0;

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
        browser::now_ms() - if (0.0..LONGEST_DELIVERY_MS).contains(&passed) { passed } else { 0.0 }
    }
}

/// Everything that a worker needs to paint a run, or two runs that are compared.
pub struct Run {
    pub links: Vec<String>,
    pub focus: String,
    pub clock: Clock,
    pub look: Look,
    /// The width and height of the pictures of each run; 0 if there is no such picture.
    pub sizes: Vec<[(f32, f32); 2]>,
}

impl Run {
    /// The message for the worker, with one canvas for each picture.
    pub fn pack(&self, canvases: &Array) -> JsValue {
        let links: Array = self.links.iter().map(|link| JsValue::from_str(link)).collect();
        let clock = &self.clock;
        let look = &self.look;
        let dark = f64::from(u8::from(look.theme == Theme::Dark));
        let gutters = look
            .gutters
            .map_or([-1.0, -1.0], |gutters| [gutters.left.into(), gutters.right.into()]);
        let mut numbers = vec![clock.at as f64, clock.sent(), clock.rate, clock.until as f64];
        numbers.extend([dark, look.dpr, look.text.into(), look.parts.bits().into()]);
        numbers.extend(gutters);
        numbers.extend(
            look.camera.map_or([0.0; 3], |it| [it.zoom, it.shift.0, it.shift.1]).map(f64::from),
        );
        numbers
            .extend(self.sizes.iter().flatten().flat_map(|(w, h)| [f64::from(*w), f64::from(*h)]));
        Array::of4(
            &links,
            &JsValue::from_str(&self.focus),
            &Float64Array::from(&numbers[..]),
            canvases,
        )
        .into()
    }

    fn unpack(message: &JsValue) -> Option<(Run, Vec<OffscreenCanvas>)> {
        let message = message.dyn_ref::<Array>()?;
        let links = message
            .get(0)
            .dyn_into::<Array>()
            .ok()?
            .iter()
            .filter_map(|link| link.as_string())
            .collect();
        let numbers = message.get(2).dyn_into::<Float64Array>().ok()?.to_vec();
        let [
            at,
            sent,
            rate,
            until,
            dark,
            dpr,
            text,
            parts,
            left,
            right,
            zoom,
            shift_x,
            shift_y,
            sizes @ ..,
        ] = &numbers[..]
        else {
            return None;
        };
        let gutters = Gutters { left: *left as f32, right: *right as f32 };
        let size = |at: &[f64]| (at[0] as f32, at[1] as f32);
        let run = Run {
            links,
            focus: message.get(1).as_string().unwrap_or_default(),
            clock: Clock {
                at: *at as Micros,
                since: Clock::received(*sent),
                rate: *rate,
                until: *until as Micros,
            },
            look: Look {
                theme: if *dark > 0.0 { Theme::Dark } else { Theme::Light },
                dpr: *dpr,
                camera: (*zoom > 0.0).then_some(Camera {
                    zoom: *zoom as f32,
                    shift: (*shift_x as f32, *shift_y as f32),
                }),
                text: *text as f32,
                parts: Parts::of_bits(*parts as u32),
                gutters: (*left >= 0.0).then_some(gutters),
            },
            sizes: sizes.chunks_exact(4).map(|four| [size(&four[..2]), size(&four[2..])]).collect(),
        };
        let canvases = message.get(3).dyn_into::<Array>().ok()?;
        Some((run, canvases.iter().map(|canvas| canvas.unchecked_into()).collect()))
    }
}

/// The runs and canvases that this worker paints now.
struct PaintedRun {
    runs: Vec<Box<dyn explainer::Player>>,
    panes: [Panes; 2],
    clock: Clock,
    look: Look,
    focus: Option<Subject>,
    report: Rc<dyn Fn(WorkerEvent)>,
    /// The timer that reports the worker's first frame to the page, `SHOWN_MS` after painting it.
    begun: Option<Timeout>,
    next: Option<FrameRequest>,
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
        let Ok(entry) = card.load_for(&links).await else { return };
        if REQUESTS.get() != request {
            return;
        }
        let mut canvases = canvases.into_iter();
        let runs: Vec<_> = links.iter().map(|link| (entry.open)(link).0).collect();
        let mut panes: [Panes; 2] = Default::default();
        for (side, sizes) in panes.iter_mut().zip(run.sizes) {
            for (pane, size) in side.iter_mut().zip(sizes) {
                (pane.width, pane.height) = size;
                if pane.is_laid_out() {
                    pane.painter = canvases.next().and_then(Painter::offscreen);
                }
                pane.fixed = true;
            }
        }
        let focus = runs.first().and_then(|first| first.parse_subject(&run.focus));
        let report = Rc::new(report);
        PAINTED.replace(Some(PaintedRun {
            runs,
            panes,
            clock: run.clock,
            look: run.look,
            focus,
            report,
            begun: None,
            next: None,
        }));
        frame();
    });
}

/// Highlights `subject` in the pictures.
pub fn point(subject: &str) {
    PAINTED.with_borrow_mut(|painted| {
        let Some(painted) = painted else { return };
        painted.focus = painted.runs.first().and_then(|first| first.parse_subject(subject));
        painted.paint(true);
    });
}

pub fn end() {
    REQUESTS.set(REQUESTS.get() + 1);
    PAINTED.replace(None);
}

fn frame() {
    PAINTED.with_borrow_mut(|painted| {
        let Some(painted) = painted else { return };
        let to = painted.clock.now();
        let moves = painted.runs.iter().any(|run| run.still_until() <= to);
        for run in &mut painted.runs {
            run.seek(to);
        }
        // The first and the last frame are painted in full, with all pictures.
        let in_full = painted.begun.is_none() || to >= painted.clock.until;
        if moves || in_full {
            painted.paint(in_full);
        }
        if painted.panes.iter().flatten().any(|pane| pane.outgrown) {
            (painted.report)(WorkerEvent::Outgrown);
            painted.next = None;
            return;
        }
        if painted.begun.is_none() {
            let report = painted.report.clone();
            painted.begun = Some(Timeout::new(SHOWN_MS, move || report(WorkerEvent::Seen)));
        }
        // At the end of the run, the worker asks for no more frames, because the page decides how
        // to go on.
        let runs: Vec<_> = painted.runs.iter().map(|run| &**run).collect();
        let next = (to < painted.clock.until)
            .then(|| panes::next(&runs, &painted.panes, painted.clock.rate, false));
        painted.next = next.map(|next| match next {
            NextFrame::Frame => FrameRequest::display(),
            NextFrame::After(ms) => FrameRequest::timer(ms, || {
                PAINTED.with_borrow_mut(|painted| {
                    painted
                        .iter_mut()
                        .for_each(|painted| painted.next = Some(FrameRequest::display()))
                });
            }),
            NextFrame::Idle(ms) => FrameRequest::timer(ms, frame),
        });
    });
}

impl PaintedRun {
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
