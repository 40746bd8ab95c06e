//! The calls with which a host page controls an embedded figure, such as `{call: "seek", to: 2.5}`.
//! The host can do only what `handle_message` allows.
//!
//! A message passes through the `Inbox`, which holds it back while lessons are loading. Requests to
//! seek or to change the step then wait in the `RequestQueue`, which applies them once a frame.

use super::events::state_detail;
use crate::state::Topic;
use crate::state::steps::order;
use crate::web::dom::browser::{self, field};
use crate::web::dom::frame::shows;
use crate::web::dom::{host, hosting};
use crate::web::loading::topics;
use crate::web::state::{PageContext, PageState, Place};
use explainer::Entry;
use explainer::player::HistoryDirection;
use gloo_timers::callback::Timeout;
use leptos::task::spawn_local;
use link::frame::Show;
use sim::{Micros, SECOND};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use teaching::StepName;
use teaching::lesson::archive;
use wasm_bindgen::JsValue;
use web_sys::Window;

/// Carries out the host's calls from now on.
pub fn listen(page: PageContext, host: &Window) {
    let queue =
        Rc::new(RequestQueue { page, pending: RefCell::default(), applied: Cell::new(0.0) });
    let inbox = Rc::new(Inbox { queue, host: host.clone(), held_back: RefCell::default() });
    host::on_call(host, move |message| inbox.receive(message));
}

/// Passes the host's messages on, in their order. A plain figure has no lessons, so a call of
/// `step(3)` and all messages after it wait until they are loaded.
struct Inbox {
    queue: Rc<RequestQueue>,
    host: Window,
    held_back: RefCell<Vec<JsValue>>,
}

impl Inbox {
    fn receive(self: &Rc<Self>, message: JsValue) {
        let page = self.queue.page;
        let is_loading = !self.held_back.borrow().is_empty();
        let names_step = field(&message, "call").as_string().as_deref() == Some("step")
            && field(&message, "to").as_f64().is_some();
        let lacks_lessons = names_step && page.with_untracked(lacks_steps);
        if !is_loading && !lacks_lessons {
            return handle_message(&self.queue, &self.host, &message);
        }
        self.held_back.borrow_mut().push(message);
        if is_loading {
            return;
        }
        let inbox = self.clone();
        spawn_local(async move {
            if let Some(entry) = load_steps(page.topic()).await {
                page.update(|state| state.topic = Topic::WithExtras(entry));
            } else {
                let why = hosting::recover().await;
                page.update(|state| state.messages.say("The lesson", why));
            }
            for message in inbox.held_back.take() {
                handle_message(&inbox.queue, &inbox.host, &message);
            }
        });
    }
}

/// Whether `step(3)` would enter the default lesson, and not all of its steps are loaded.
fn lacks_steps(state: &PageState) -> bool {
    let Some(entry) = state.topic.entry() else { return true };
    state.lesson.place.is_none() && archive::is_needed_for_lesson(entry, "")
}

/// Loads all steps of a topic's default lesson. `None` if a file is missing.
async fn load_steps(topic: &str) -> Option<&'static Entry> {
    let card = topics::find(topic)?;
    let entry = card.load_with_lessons().await?;
    if archive::is_needed_for_lesson(entry, "") {
        card.load_archive().await?;
    }
    Some(entry)
}

/// Handles a message from the host. Messages of an unknown form are ignored.
fn handle_message(queue: &Rc<RequestQueue>, host: &Window, data: &JsValue) {
    let page = queue.page;
    let call = field(data, "call").as_string().unwrap_or_default();
    let to = field(data, "to");
    if matches!(&*call, "play" | "pause" | "state") {
        // The host's earlier requests may still wait in the queue. They are applied first, because
        // the host sent them before this message.
        queue.apply();
        page.update(|state| state.finish_work());
    }
    match &*call {
        "play" => page.update(|state| state.play()),
        "pause" => page.update(|state| state.pause()),
        "seek" => {
            if let Some(to) = to.as_f64().filter(|to| to.is_finite()) {
                queue.push(Request::Seek((to.max(0.0) * SECOND as f64) as u64));
            }
        }
        "step" => match (to.as_f64(), to.as_string().as_deref()) {
            (Some(number), _) if (1.0..=99.0).contains(&number) => {
                queue.push(Request::Step(StepName(number as usize)))
            }
            (_, Some("next")) => queue.push(Request::Turn(HistoryDirection::Forward)),
            (_, Some("back")) => queue.push(Request::Turn(HistoryDirection::Back)),
            _ => {}
        },
        "state" => host::send_state(host, data, state_detail(page)),
        "pictures" => super::send_pictures(page, host, None),
        "look" => {
            host::take_look(data);
            page.pictures().refresh();
        }
        _ => {}
    }
}

/// The minimum interval between applying the host's requests, in milliseconds: about one frame.
const APPLY_MS: f64 = 16.0;

enum Request {
    Seek(Micros),
    /// Go to a step of the lesson.
    Step(StepName),
    /// Go to the next or previous step of the lesson. Outside of lessons, go to the next or
    /// previous event.
    Turn(HistoryDirection),
}

/// The host's requests since the last frame, combined into one: the step to show, and the time to
/// seek to.
#[derive(Default)]
struct PendingRequest {
    step: Option<StepName>,
    at: Option<Micros>,
    timer: Option<Timeout>,
}

/// Collects requests from the host, and applies them together once a frame. A host may send more
/// requests than can be painted, such as one for each pixel that its page is scrolled.
struct RequestQueue {
    page: PageContext,
    pending: RefCell<PendingRequest>,
    /// When requests were last applied, as a `browser::now_ms` timestamp.
    applied: Cell<f64>,
}

impl RequestQueue {
    /// Applies the request at once if the last one is a frame ago, and else when that time is over.
    fn push(self: &Rc<Self>, request: Request) {
        let wait = self.applied.get() + APPLY_MS - browser::now_ms();
        if let Ok(mut pending) = self.pending.try_borrow_mut() {
            pending.add(self.page, request);
            if wait > 0.0 && pending.timer.is_none() {
                let later = self.clone();
                // Uses a timer, because `requestAnimationFrame` does not fire in a hidden iframe.
                pending.timer =
                    Some(Timeout::new(wait.min(APPLY_MS) as u32 + 1, move || later.apply()));
            }
        }
        if wait <= 0.0 {
            self.apply();
        }
    }

    fn apply(&self) {
        let page = self.page;
        let pending = self.pending.take();
        if let Some(step) = pending.step
            && let Some(lesson) = page.with_untracked(order::lesson_here)
        {
            // The host decides when a step plays.
            page.update(|state| state.enter(Place { lesson, step }));
            if page.with_untracked(|state| state.open_question()).is_none() {
                page.update(|state| state.play_step_after(0));
            }
            if !shows(Show::LESSON) {
                // An embedded figure without the lesson's texts asks no question, so the step plays
                // at once.
                page.update(|state| state.play());
            }
        }
        if let Some(at) = pending.at {
            page.update(|state| state.pause_at(at.min(state.runs.end())));
        }
        self.applied.set(browser::now_ms());
    }
}

impl PendingRequest {
    /// A relative request starts from where the earlier ones lead, though they are not yet applied.
    fn add(&mut self, page: PageContext, request: Request) {
        let current_step = self.step.or(page.place().map(|place| place.step));
        match (request, current_step) {
            (Request::Seek(at), _) => self.at = Some(at),
            (Request::Turn(direction), None) => {
                self.at = Some(page.with_untracked(|state| {
                    state.event_from(self.at.unwrap_or(state.runs.now()), direction)
                }));
            }
            (Request::Step(step), _) => self.go_to_step(page, current_step, step),
            (Request::Turn(HistoryDirection::Forward), Some(StepName(number))) => {
                self.go_to_step(page, current_step, StepName(number + 1));
            }
            (Request::Turn(HistoryDirection::Back), Some(StepName(number))) => {
                self.go_to_step(page, current_step, StepName(number.saturating_sub(1)));
            }
        }
    }

    /// Ignores a step that the figure does not show, or that is the current one.
    fn go_to_step(&mut self, page: PageContext, current: Option<StepName>, step: StepName) {
        let is_shown = page.with_untracked(|state| {
            order::lesson_here(state)
                .is_some_and(|lesson| order::steps_in_range(state, lesson).contains(&step))
        });
        if is_shown && current != Some(step) {
            self.step = Some(step);
            // An earlier request to seek was meant for the previous step.
            self.at = None;
        }
    }
}
