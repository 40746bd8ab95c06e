//! Shows an embedded figure without flicker, by double buffering: a hidden iframe opens the next
//! address, and replaces the visible one when it has painted.

use super::state::{Editor, use_editor};
use crate::web::dom::browser::{self, field, object};
use crate::web::dom::owned::{keep, listen};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::{hosting, site};
use gloo_timers::callback::Interval;
use leptos::prelude::*;
use leptos::{ev, html};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Window};

/// How often the hidden frame is asked whether it has painted.
const POLL_MS: u32 = 40;
/// After this long, a frame is shown as it is, with its progress bar or its error message.
const TIMEOUT_MS: f64 = 5_000.0;

/// What the frames tell the preview.
#[derive(Clone, Copy)]
pub struct Reports {
    /// The height of the visible figure in pixels.
    pub height: State<Option<u32>>,
    /// Whether this page cannot frame itself, as under `X-Frame-Options: DENY`.
    pub is_refused: State<bool>,
    /// Whether the visible figure is higher than its frame, so that a part of it is out of sight.
    pub is_cut_off: State<bool>,
    /// Whether the author has clicked into the figure.
    pub is_tried: State<bool>,
}

#[component]
pub fn Frames(address: State<String>, reports: Reports) -> impl IntoView {
    let front = Slot::new();
    let back = Slot::new();
    let buffers = Rc::new(RefCell::new(Buffers {
        editor: use_editor(),
        reports,
        wanted: address,
        front: Buffer::new(front, String::new()),
        back: Buffer::new(back, String::new()),
        loading_since_ms: None,
    }));
    let receiver = buffers.clone();
    listen(&window(), ev::message, move |event| receiver.borrow_mut().receive(&event));
    keep(Interval::new(POLL_MS, move || buffers.borrow_mut().poll()));
    view! {
        <div class="editor-frames">
            <Iframe buffer_slot=back />
            <Iframe buffer_slot=front />
        </div>
    }
}

/// The iframe of one slot. Each load gets a new element, because a new `src` on the old one would
/// add an entry to the browser's history.
#[component]
fn Iframe(buffer_slot: Slot) -> impl IntoView {
    let Slot { node_ref, src, loads, is_shown } = buffer_slot;
    let is_inert = move || !is_shown.get();
    let iframe = move |_| {
        let src = src.get()?;
        // The frame is named after its query, which `boot.js` restores if a redirect drops it.
        let before_fragment = src.split('#').next()?;
        let query = before_fragment.trim_start_matches(|letter| letter != '?').to_string();
        // The single file has no second page to open, so it gives the page's text.
        let page = hosting::call("framedPage", &src.as_str().into()).and_then(|it| it.as_string());
        Some(view! {
            <iframe
                node_ref=node_ref
                name=query
                title="Preview of the figure"
                inert=is_inert
                srcdoc=page
                src=src
            />
        })
    };
    view! { <Remount on=Memo::new(move |_| loads.get()) children=iframe /> }
}

/// The signals through which one of the two iframes is controlled.
#[derive(Clone, Copy)]
struct Slot {
    node_ref: NodeRef<html::Iframe>,
    src: State<Option<String>>,
    /// Counts the loads, each of which builds a new element.
    loads: State<u32>,
    is_shown: State<bool>,
}

impl Slot {
    fn new() -> Slot {
        Slot {
            node_ref: NodeRef::new(),
            src: State::new(None),
            loads: State::new(0),
            is_shown: State::new(false),
        }
    }

    fn load(self, address: &str) {
        self.src.set(Some(address.into()));
        self.loads.set(self.loads.get_untracked() + 1);
    }
}

/// An iframe, and what it has reported about the address that it shows or is opening.
struct Buffer {
    slot: Slot,
    address: String,
    is_ready: bool,
    height: Option<u32>,
    /// Whether the frame has sent no message since the last poll.
    is_quiet: bool,
}

impl Buffer {
    fn new(slot: Slot, address: String) -> Buffer {
        Buffer { slot, address, is_ready: false, height: None, is_quiet: false }
    }

    fn property(&self, name: &str) -> Option<JsValue> {
        let iframe = self.slot.node_ref.get_untracked()?;
        Some(field(&iframe, name)).filter(JsValue::is_object)
    }

    fn window(&self) -> Option<Window> {
        self.property("contentWindow").map(JsCast::unchecked_into)
    }

    fn document(&self) -> Option<Document> {
        self.property("contentDocument").map(JsCast::unchecked_into)
    }

    /// Only a figure of a fixed height can be cut off.
    fn is_cut_off(&self) -> bool {
        let body = self.document().and_then(|page| page.query_selector("[data-fit] body").ok()?);
        body.is_some_and(|body| body.scroll_height() > body.client_height() + 1)
    }

    /// Opens an address by changing only the fragment of the running page, which is faster than a
    /// load. Returns `None` where the page would not rebuild itself and report "ready": for the
    /// address that it already has, and for a step of a lesson. The single file's frames have no
    /// address to change.
    fn navigate(&self, address: &str) -> Option<()> {
        if !self.is_ready || site::is_single_file() {
            return None;
        }
        let location = self.window()?.location();
        let (page, fragment) = address.split_once('#')?;
        let (current_page, _) = self.address.split_once('#')?;
        let (link, _) = link::parse(fragment);
        if page != current_page || link.lesson.is_some() {
            return None;
        }
        let (current_link, _) = link::parse(&location.hash().ok()?);
        if link == current_link {
            return None;
        }

        // After a redirect, the page has another path than the one that was asked for.
        let href = location.href().ok()?;
        let actual_page = href.split('#').next()?;
        location.replace(&format!("{actual_page}#{fragment}")).ok()
    }
}

/// The visible iframe (`front`) and the hidden one (`back`).
struct Buffers {
    editor: Editor,
    reports: Reports,
    /// The address that the preview should show.
    wanted: State<String>,
    front: Buffer,
    back: Buffer,
    /// When the hidden frame began to open its address; `None` while it is idle.
    loading_since_ms: Option<f64>,
}

impl Buffers {
    /// Starts loading a new address, or swaps the frames once the hidden one has painted.
    fn poll(&mut self) {
        self.reports.is_cut_off.set(self.front.is_cut_off());
        let Some(since_ms) = self.loading_since_ms else { return self.load_wanted() };
        let Some(document) = self.back.document() else {
            self.reports.is_refused.set(true);
            return;
        };
        let is_quiet = std::mem::replace(&mut self.back.is_quiet, true);
        let has_painted =
            self.back.is_ready && matches!(document.query_selector("canvas[width]"), Ok(Some(_)));
        if (has_painted && is_quiet) || browser::now_ms() - since_ms > TIMEOUT_MS {
            self.swap();
        }
    }

    fn load_wanted(&mut self) {
        let wanted = self.wanted.get_untracked();
        if wanted == self.front.address {
            return;
        }
        if self.back.navigate(&wanted).is_none() {
            self.back.slot.load(&wanted);
        }
        self.back = Buffer::new(self.back.slot, wanted);
        self.loading_since_ms = Some(browser::now_ms());
    }

    fn swap(&mut self) {
        std::mem::swap(&mut self.front, &mut self.back);
        self.loading_since_ms = None;
        self.front.slot.is_shown.set(true);
        self.back.slot.is_shown.set(false);
        self.report_height();
        if let Some(hidden) = self.back.window() {
            let pause = object(&[("movingParts", 1.into()), ("call", "pause".into())]);
            let _ = hidden.post_message(&pause, "*");
        }
    }

    fn report_height(&self) {
        if self.front.height.is_some() {
            self.reports.height.set(self.front.height);
        }
    }

    /// Handles a `message` event, if it comes from one of the two frames.
    fn receive(&mut self, event: &JsValue) {
        let sender = Some(field(event, "source"));
        let found = [&mut self.front, &mut self.back]
            .into_iter()
            .find(|buffer| buffer.property("contentWindow") == sender);
        let Some(buffer) = found else { return };
        let message = field(event, "data");
        match field(&message, "event").as_string().as_deref() {
            Some("ready") => buffer.is_ready = true,
            Some("height") => {
                buffer.height = field(&message, "detail").as_f64().map(|pixels| pixels as u32)
            }
            Some("click") => {
                self.reports.is_tried.set(true);
            }
            // The author has pressed Esc in the figure.
            Some("release") => self.editor.focus_soon(self.editor.first_tab),
            _ => return,
        }
        buffer.is_quiet = false;
        self.report_height();
    }
}
