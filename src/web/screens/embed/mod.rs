//! An explainer embedded in an iframe (a “figure”), and its messages to and from the host page. The
//! host can do only what `handle_message` allows.

pub mod optional;
pub mod own_figure;

use crate::web::dom::browser::{field, object};
use crate::web::dom::frame::{self, shows};
use crate::web::dom::host::{self, send_event};
use crate::web::dom::observers::Target;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::{browser, hosting, site};
use crate::web::loading::topics;
use crate::web::state::use_page;
use crate::web::state::{PageContext, Place};
use crate::web::tools::dialogs::LazyDialogs;
use crate::web::tools::export;
use crate::web::widgets::authorship::AuthorshipNotice;
use crate::web::widgets::calculator::CalculatorEditor;
use crate::web::widgets::card::RunCard;
use crate::web::widgets::charts::Charts;
use crate::web::widgets::keys;
use crate::web::widgets::notes::{EarlierModel, Notes};
use explainer::Verdict;
use explainer::player::HistoryDirection;
use gloo_timers::callback::Timeout;
use js_sys::Array;
use leptos::prelude::*;
use leptos::task::spawn_local;
use link::frame::Show;
use optional::{OptionalPart, Part};
use sim::{Micros, SECOND};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::Window;

#[component]
pub fn Figure() -> impl IntoView {
    let page = use_page();
    let main = NodeRef::new();
    keys::listen(page, |page| page.update(|state| state.go_next()));
    start(page, main);
    let panel = |show, part| {
        shows(show).then(|| view! { <section class="panel"><OptionalPart part /></section> })
    };
    view! {
        <Notes />
        <main class="figure-page" node_ref=main>
            <AuthorshipNotice />
            <EarlierModel />
            <LessonOrRun />
            {panel(Show::FIGURES, Part::Readouts)}
            {panel(Show::SETTINGS, Part::Settings)}
            {panel(Show::CHECKS, Part::Checks)}
            {shows(Show::CHARTS).then(Charts)}
            {shows(Show::TITLE).then(Credit)}
        </main>
        <LazyDialogs />
    }
}

/// Starts a figure, and tells the host.
fn start(page: PageContext, main: impl Target) {
    browser::set_title(&format!(
        "{} · Moving Parts",
        page.entry().map_or("", |entry| entry.meta.title)
    ));
    if frame::autoplay() && !browser::reduced_motion() {
        page.update(|state| state.play());
    }
    if let Some(host) = host::window() {
        send_event(&host, "ready", state_detail(page));
        exchange_messages(page, host.clone());
        host::report_height(main, host, move || page.pictures().paint());
    }
}

/// A lesson's step with its text, or the picture with the rows that the host page has asked for.
#[component]
fn LessonOrRun() -> impl IntoView {
    let page = use_page();
    let explored_topic = Memo::new(move |_| {
        let teaches = shows(Show::LESSON) && page.place().is_some();
        if teaches { None } else { Some(page.topic().to_string()) }
    });
    let content = |topic| match topic {
        Some(_) => view! { <Run /> }.into_any(),
        None => view! { <OptionalPart part=Part::Lesson /> }.into_any(),
    };
    view! {
        <div class="contents">
            <Remount on=explored_topic children=content />
        </div>
    }
}

#[component]
fn Run() -> impl IntoView {
    view! {
        <RunCard
            actions=|| view! { <OptionalPart part=Part::Actions /> }
            strip=|| view! { <OptionalPart part=Part::Strip /> }
        />
        {shows(Show::TEXT).then(CalculatorEditor)}
        {frame::shows_all().then(|| view! { <OptionalPart part=Part::Lessons /> })}
    }
}

/// The topic's name and a link to its full page.
#[component]
fn Credit() -> impl IntoView {
    let page = use_page();
    let title = Memo::new(move |_| {
        page.topic();
        page.entry().map_or("", |entry| entry.meta.title).to_string()
    });
    let address = Memo::new(move |_| {
        page.track();
        site::whole_site(&link::write(&page.link()))
    });
    let source = if site::whole_site("").is_some() {
        view! { <a target="_blank" rel="noopener" href=move || address.get()>"Open in Moving Parts ↗"</a> }.into_any()
    } else {
        view! { <span>"Moving Parts"</span> }.into_any()
    };
    view! {
        <div class="credit">
            <span prop:textContent=move || title.get() />
            {source}
        </div>
    }
}

fn seconds(at: u64) -> JsValue {
    JsValue::from_f64(at as f64 / SECOND as f64)
}

/// The currently failing checks, as (key, claim, time of failure, reason).
fn broken(page: PageContext) -> Vec<(&'static str, &'static str, u64, String)> {
    let checks = page.run().with_untracked(|player| player.checks()).unwrap_or_default();
    let broken = checks.into_iter().filter_map(|check| match check.verdict {
        Verdict::Broken(at, why) => Some((check.key, check.claim, at, why)),
        Verdict::Holds => None,
    });
    broken.collect()
}

/// The current lesson step: the lesson's slug, the step's number, and the number of steps.
fn step(page: PageContext) -> Option<(&'static str, usize, usize)> {
    let place = page.place()?;
    Some((place.lesson.slug, place.step + 1, place.lesson.steps.len()))
}

fn step_detail(step: Option<(&'static str, usize, usize)>) -> Vec<(&'static str, JsValue)> {
    match step {
        Some((slug, step, steps)) => vec![
            ("lesson", slug.into()),
            ("step", JsValue::from_f64(step as f64)),
            ("steps", JsValue::from_f64(steps as f64)),
        ],
        None => vec![("lesson", JsValue::NULL), ("step", JsValue::NULL), ("steps", JsValue::NULL)],
    }
}

fn state_detail(page: PageContext) -> JsValue {
    let broken: Array = broken(page).into_iter().map(|check| JsValue::from_str(check.0)).collect();
    let mut parts = vec![
        ("link", JsValue::from_str(&link::write(&page.link()))),
        ("time", seconds(page.with_untracked(|state| state.runs.now()))),
        ("end", seconds(page.with_untracked(|state| state.runs.end()))),
        ("playing", page.is_playing().into()),
        ("broken", broken.into()),
    ];
    parts.extend(step_detail(step(page)));
    object(&parts)
}

fn exchange_messages(page: PageContext, host: Window) {
    let queue =
        Rc::new(RequestQueue { page, pending: RefCell::default(), applied: Cell::new(0.0) });
    let inbox = Rc::new(Inbox { queue, host: host.clone(), held_back: RefCell::default() });
    host::listen(&host, move |message| inbox.receive(message));
    let last_state = Cell::new(None::<u64>);
    let at_step = Cell::new(step(page));
    let known = RefCell::new(Vec::<&'static str>::new());
    effect(move || {
        page.track();
        let broken = broken(page);
        let keys: Vec<&'static str> = broken.iter().map(|check| check.0).collect();
        for (name, claim, at, why) in
            broken.iter().filter(|check| !known.borrow().contains(&check.0))
        {
            let detail = object(&[
                ("check", (*name).into()),
                ("claim", (*claim).into()),
                ("time", seconds(*at)),
                ("why", why.as_str().into()),
            ]);
            send_event(&host, "checkbroken", detail);
        }
        known.replace(keys.clone());
        let now = step(page);
        if at_step.replace(now) != now {
            send_event(&host, "stepchange", object(&step_detail(now)));
        }
        let state_key = sim::digest(&(
            link::write(&page.link()),
            page.with_untracked(|state| state.runs.now()),
            page.with_untracked(|state| state.runs.end()),
            page.is_playing(),
            keys,
        ));
        if last_state.replace(Some(state_key)).is_some_and(|before| before != state_key) {
            send_event(&host, "statechange", state_detail(page));
        }
    });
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
        let lacks_lessons = names_step && page.with_untracked(|state| state.lessons()).is_empty();
        if !is_loading && !lacks_lessons {
            return handle_message(&self.queue, &self.host, &message);
        }
        self.held_back.borrow_mut().push(message);
        if is_loading {
            return;
        }
        let inbox = self.clone();
        spawn_local(async move {
            if let Some(card) = topics::find(page.topic())
                && card.load_with_lessons().await.is_none()
            {
                let why = hosting::recover().await;
                page.update(|state| state.messages.say("The lesson", why));
            }
            for message in inbox.held_back.take() {
                handle_message(&inbox.queue, &inbox.host, &message);
            }
        });
    }
}

/// Handles a message from the host. Messages of an unknown form are ignored.
fn handle_message(queue: &Rc<RequestQueue>, host: &Window, data: &JsValue) {
    let get = |name: &str| field(data, name);
    let page = queue.page;
    let to = get("to");
    let call = get("call").as_string().unwrap_or_default();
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
                queue.push(Request::Step(number as usize - 1))
            }
            (_, Some("next")) => queue.push(Request::Turn(true)),
            (_, Some("back")) => queue.push(Request::Turn(false)),
            _ => {}
        },
        "state" => host::send_state(host, data, state_detail(page)),
        "pictures" => {
            let host = host.clone();
            spawn_local(async move {
                send_event(&host, "pictures", export::poster_pictures(page).await)
            });
        }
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
    /// Go to a step of the lesson, counted from 0.
    Step(usize),
    /// Go to the next step of the lesson (`true`) or to the previous one. Outside of lessons, go to
    /// the next or previous event.
    Turn(bool),
}

/// The host's requests since the last frame, combined into one: the step to show, and the time to
/// seek to.
#[derive(Default)]
struct PendingRequest {
    step: Option<usize>,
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
        if let Some((step, lesson)) =
            pending.step.zip(page.with_untracked(|state| state.lesson_here()))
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
    fn add(&mut self, page: PageContext, request: Request) {
        let place = page.place();
        let (first, last) = page
            .with_untracked(|state| state.lesson_here())
            .map_or((0, 0), |lesson| page.with_untracked(|state| state.step_range(lesson)));
        let step = self.step.or(place.map(|place| place.step));
        let to = match (request, step) {
            (Request::Seek(at), _) => return self.at = Some(at),
            (Request::Turn(forward), None) => {
                return self.at = Some(page.with_untracked(|state| {
                    state.event_from(
                        self.at.unwrap_or(page.with_untracked(|state| state.runs.now())),
                        if forward { HistoryDirection::Forward } else { HistoryDirection::Back },
                    )
                }));
            }
            (Request::Step(to), _) => to,
            (Request::Turn(true), Some(step)) => step + 1,
            (Request::Turn(false), Some(step)) => step.wrapping_sub(1),
        };
        if (first..=last).contains(&to) && step != Some(to) {
            self.step = Some(to);
            self.at = None;
        }
    }
}
