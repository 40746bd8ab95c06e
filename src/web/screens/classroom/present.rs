//! The screen that the class sees during a presentation. It shows the current slide, and carries
//! out the commands that come from keys, a clicker, the control bar, or the teacher's notes.
//!
//! The notes are in a second window (see `speaker.rs`), and the two windows exchange messages. Each
//! message to the notes has the presentation's whole state, so either window can be reloaded.

use super::bar::{Attention, Bar, Pointer};
use super::commands::Command;
use super::overlays::{Overlay, Overlays};
use super::remote::{Panel, Remote};
use super::slide::SlideView;
use super::slide_number::{TypedNumber, TypedNumberView};
use crate::slides::Part;
use crate::state::slideshow::{Slideshow, set_slide_speed, slide_speed};
use crate::state::steps::order;
use crate::web::dom::browser::{self, field, object};
use crate::web::dom::owned::{Timer, effect, keep, listen};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::{frame, site};
use crate::web::state::{PageContext, Place, use_page};
use crate::web::widgets::notes::Notes;
use gloo_timers::callback::Interval;
use js_sys::{Object, Reflect};
use leptos::ev;
use leptos::prelude::*;
use std::cell::Cell;
use teaching::Lesson;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{KeyboardEvent, MessageEvent, Window};

/// The message with which the teacher's window asks for the presentation's state.
pub const HELLO: &str = "hello";
/// With a number after it, the message with which the teacher's window asks for that slide.
pub const GO_TO: &str = "slide ";
const TICK_MS: u32 = 500;
/// How long a browser may take to leave full screen after a window has opened.
const EXIT_MS: u32 = 2_000;

/// The state of a presentation that lasts from slide to slide.
#[derive(Clone, Copy)]
struct Presenter {
    page: PageContext,
    remote: Remote,
    /// Whether the control bar is shown.
    attention: Attention,
    overlay: State<Option<Overlay>>,
    typed_number: TypedNumber,
    /// The presentation's elapsed time.
    seconds: State<u64>,
    /// When the clock was at zero, as a `browser::now_ms` timestamp.
    began: StoredValue<f64>,
    /// Whether the next exit from full screen is expected, and so must not end the presentation.
    expects_exit: StoredValue<bool>,
    exit_timer: Timer,
    /// Whether the next key press should restore full screen, which the browser has left for a new
    /// window or for Esc.
    restores_fullscreen: StoredValue<bool>,
    /// The window with the teacher's notes.
    speaker: StoredValue<Option<Window>, LocalStorage>,
}

/// The slide, and the keys, controls and overlays that outlast it.
#[component]
pub fn Projector() -> impl IntoView {
    let page = use_page();
    frame::set_screen("slides");
    let presenter = Presenter::new(page);
    let Presenter { remote, attention, .. } = presenter;
    listen(&window(), ev::keydown, move |event| presenter.press(&event));
    listen(&window(), ev::message, move |event| presenter.receive(&event));
    presenter.end_with_fullscreen();
    presenter.follow_page();
    keep(Interval::new(TICK_MS, move || presenter.tick()));
    effect(move || presenter.send_state());

    // The slide is rebuilt only when this changes.
    let shown = Memo::new(move |_| {
        remote.position().map(|position| (position.place, position.part, position.beat.page()))
    });
    let slide = move |shown: Option<(Place, Part, usize)>| {
        shown.map(|(place, part, text_page)| view! { <SlideView remote place part text_page /> })
    };
    let text_size = move || {
        page.track_theme();
        format!("{}px", sim::decimal::fixed(f64::from(browser::picture_text(true)), 2))
    };
    let progress = move || {
        let Some(position) = remote.position() else { return String::new() };
        page.with_untracked(|state| {
            let slides_shown = position.index(state) + 1;
            let slide_count = position.deck(state).len().max(1);
            format!("{}%", 100 * slides_shown / slide_count)
        })
    };
    let bar = NodeRef::new();
    view! {
        <div
            class="projector"
            data-for-students=site::is_students_file()
            data-awake=move || attention.is_awake.get()
            style:font-size=text_size
        >
            <main tabindex="-1">
                <div class="contents">
                    <Remount on=shown children=slide />
                </div>
                <div class="slide-progress" style:width=progress />
                <Notes />
            </main>
            <Bar remote seconds=presenter.seconds bar run=move |command| presenter.run(command) />
            <TypedNumberView number=presenter.typed_number />
            <Pointer attention />
            <Overlays open=presenter.overlay bar />
        </div>
    }
}

impl Presenter {
    fn new(page: PageContext) -> Presenter {
        Presenter {
            page,
            remote: Remote::new(page),
            attention: Attention::new(),
            overlay: State::new(None),
            typed_number: TypedNumber::new(),
            seconds: State::new(0),
            began: StoredValue::new(browser::now_ms()),
            expects_exit: StoredValue::new(false),
            exit_timer: Timer::new(),
            restores_fullscreen: StoredValue::new(false),
            speaker: StoredValue::new_local(None),
        }
    }

    /// Keeps the slideshow in step with the page.
    fn follow_page(self) {
        let Presenter { page, remote, .. } = self;
        // The browser's Back button can change the step, or leave the lesson.
        effect(move || match (page.place(), remote.position()) {
            (Some(place), Some(position)) if place == position.place => {}
            (Some(_), _) => {
                remote.close_what_if();
                remote.begin();
            }
            (None, _) => self.leave(),
        });

        // The speed at which a slide plays depends on the run's time, so this subscribes to it.
        effect(move || {
            page.time();
            let is_speed_outdated = page.with(|state| {
                slide_speed(state).is_some_and(|speed| speed != state.playback.percent())
            });
            if is_speed_outdated {
                page.update(set_slide_speed);
            }
        });
    }

    fn leave(self) {
        browser::fullscreen(false);
        frame::end_presentation();
        self.page.present(false);
    }

    fn tick(self) {
        self.seconds.set(((browser::now_ms() - self.began.get_value()) / 1_000.0) as u64);
    }

    fn press(self, event: &KeyboardEvent) {
        self.typed_number.press(event, |number| self.jump_to_number(number));
        let Some(command) = Command::of_key(event) else { return };
        event.prevent_default();
        // Browsers enter full screen only in response to the user's input, such as this key.
        let restores = take_flag(self.restores_fullscreen);
        if restores && !matches!(command, Command::Full | Command::Out | Command::Speaker) {
            browser::fullscreen(true);
        }
        if command == Command::Out {
            return self.escape();
        }
        // The bar shows the speed, so it appears when that changes. Other keys hide it.
        if matches!(command, Command::Slower | Command::Faster) {
            self.attention.wake();
        } else {
            self.attention.rest();
        }
        self.run(command);
    }

    fn jump_to_number(self, number: usize) {
        self.overlay.set(None);
        self.remote.jump_to_number(number);
    }

    /// Accepts commands only from a same-origin window that this page opened (the teacher's notes).
    fn receive(self, event: &MessageEvent) {
        let is_from_notes = event.origin() == browser::origin()
            && event.source().is_some_and(|source| is_opened_by_us(&source));
        if !is_from_notes {
            return;
        }
        let Some(name) = field(&event.data(), "speaker").as_string() else { return };
        if name == HELLO {
            self.speaker.set_value(event.source().map(JsCast::unchecked_into));
            untrack(|| self.send_state());
        } else if let Some(number) = name.strip_prefix(GO_TO).and_then(|number| number.parse().ok())
        {
            self.jump_to_number(number);
        } else if let Some(command) = Command::named(&name) {
            self.run(command);
        }
    }

    /// In full screen, the page never receives Esc. So leaving full screen counts as Esc, unless
    /// that was expected.
    fn end_with_fullscreen(self) {
        let was_full = Cell::new(browser::is_fullscreen());
        listen(&document(), ev::fullscreenchange, move |_| {
            let is_full = browser::is_fullscreen();
            let has_left = was_full.replace(is_full) && !is_full;
            if has_left && !take_flag(self.expects_exit) {
                self.restores_fullscreen.set_value(true);
                self.escape();
            }
        });
    }

    /// Esc closes an open overlay, or else an open panel, or else ends the presentation.
    fn escape(self) {
        let has_overlay = self.overlay.get_untracked().is_some();
        if !has_overlay && self.remote.panel.get_untracked().is_some() {
            self.remote.panel.set(None);
        } else {
            self.run(Command::Out);
        }
    }

    /// Closes the open overlay, and executes the command unless closing was all that it meant.
    fn run(self, command: Command) {
        match (self.overlay.get_untracked(), command) {
            // The teacher can open the notes while the class sees a dark screen.
            (Some(Overlay::Blank), Command::Speaker) => self.execute(command),
            (Some(Overlay::Blank), _)
            | (Some(Overlay::Code), Command::Code | Command::Out)
            | (Some(Overlay::Help), Command::Help | Command::Out) => _ = self.overlay.set(None),
            _ => {
                self.overlay.set(None);
                self.execute(command);
            }
        }
    }

    fn execute(self, command: Command) {
        if !command.is_available() {
            return;
        }
        let Presenter { page, remote, .. } = self;
        match command {
            Command::Next | Command::Back if remote.is_in_what_if() => remote.restore(),
            Command::Next => remote.update(Slideshow::forward),
            Command::Back => remote.update(Slideshow::back),
            Command::First | Command::Last => {
                remote.close_what_if();
                remote.update(|slideshow, state| {
                    let order = order::step_order(state, slideshow.position.place);
                    let step = if command == Command::First { order.first() } else { order.last() };
                    if let Some(step) = step {
                        slideshow.jump(state, *step);
                    }
                });
            }
            Command::WhatIf if remote.has_run() => remote.toggle(Panel::WhatIf),
            Command::WhatIf => {}
            Command::Prose => remote.toggle(Panel::Prose),
            Command::Replay => remote.update(Slideshow::replay),
            Command::Pause => remote.update(Slideshow::toggle_pause),
            Command::Slower | Command::Faster => {
                page.update(|state| {
                    let change = if command == Command::Slower { -1 } else { 1 };
                    state.playback.set_speed(state.playback.speed().saturating_add_signed(change));
                    set_slide_speed(state);
                });
            }
            Command::Full => {
                let is_full = browser::is_fullscreen();
                self.expects_exit.set_value(is_full);
                browser::fullscreen(!is_full);
            }
            Command::Out => {
                remote.update(Slideshow::end);
                self.leave();
            }
            Command::Blank => _ = self.overlay.set(Some(Overlay::Blank)),
            Command::Help => _ = self.overlay.set(Some(Overlay::Help)),
            Command::Code => _ = self.overlay.set(Some(Overlay::Code)),
            Command::Clock => {
                self.began.set_value(browser::now_ms());
                self.seconds.set(0);
            }
            Command::Speaker => self.open_notes(),
        }
    }

    fn open_notes(self) {
        const FEATURES: &str = "popup=yes,width=1180,height=760";
        const BLOCKED: &str =
            "the browser opened no second window; allow pop-ups for this page, then try again";

        let address =
            format!("{}?speaker{}", browser::page_address(), link::write(&self.page.link()));
        // Browsers leave full screen when a window opens. That must not end the presentation.
        let is_full = browser::is_fullscreen();
        self.expects_exit.set_value(is_full);
        self.restores_fullscreen.set_value(is_full);
        self.exit_timer.start(EXIT_MS, move || self.expects_exit.set_value(false));
        match window().open_with_url_and_target_and_features(
            &address,
            "moving-parts-speaker",
            FEATURES,
        ) {
            Ok(Some(opened)) => self.speaker.set_value(Some(opened)),
            Ok(None) | Err(_) => self.page.update(|state| state.messages.say("Notes", BLOCKED)),
        }
    }

    /// Sends the state of the presentation to the window with the teacher's notes.
    fn send_state(self) {
        let Some(position) = self.remote.position() else { return };
        let place = position.place;
        let slide = self.remote.with(|_, state| position.index(state));
        let label = if self.remote.is_in_what_if() {
            "Restore the slide"
        } else {
            self.remote.with(Slideshow::forward_label)
        };
        let message = object(&[
            ("movingParts", 1.into()),
            ("lesson", link_of(place.lesson).into()),
            ("step", JsValue::from_f64(place.step.0 as f64)),
            ("slide", JsValue::from_f64(slide as f64)),
            ("onward", label.into()),
            ("event", self.remote.with(Slideshow::event_in_words).unwrap_or_default().into()),
            ("blank", (self.overlay.get() == Some(Overlay::Blank)).into()),
            ("passed", JsValue::from_f64(self.seconds.get() as f64)),
        ]);
        self.speaker.try_with_value(|window| {
            if let Some(window) = window {
                let _ = window.post_message(&message, "*");
            }
        });
    }
}

/// The fragment from which the speaker's window gets a lesson. A teacher's own has its whole text.
pub fn link_of(lesson: &Lesson) -> String {
    link::write(&lesson.link(lesson.first_step()))
}

/// Returns a flag's value, and clears the flag.
fn take_flag(flag: StoredValue<bool>) -> bool {
    flag.try_update_value(std::mem::take) == Some(true)
}

/// Whether this window has opened the window `source`.
fn is_opened_by_us(source: &Object) -> bool {
    let me = web_sys::window().map(JsValue::from);
    Reflect::get(source, &"opener".into()).ok() == me
}
