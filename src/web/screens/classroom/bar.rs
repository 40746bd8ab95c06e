//! The control bar of a presentation, and a mouse pointer that is large enough for a lecture hall.
//! Both are shown only for a few seconds after the teacher moves the mouse.

use super::commands::Command;
use super::remote::{Panel, Remote};
use crate::learning::writing::byline_of_slide;
use crate::web::dom::owned::{Timer, listen};
use crate::web::dom::signal::State;
use crate::web::state::SPEEDS;
use crate::web::widgets::authorship::AuthorshipNotice;
use crate::web::widgets::notes::{EarlierModel, SimulatorLimits};
use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;

/// How long the controls and the pointer stay after the mouse has stopped.
const AWAKE_MS: u32 = 3_000;

/// Tracks the mouse, to show the controls while it moves and to hide them when it rests.
#[derive(Clone, Copy)]
pub struct Attention {
    pub is_awake: State<bool>,
    /// Where the mouse is, in CSS pixels, for as long as the pointer is shown.
    mouse: State<Option<(i32, i32)>>,
    timer: Timer,
}

impl Attention {
    /// It begins awake, so that the teacher learns of the controls.
    pub fn new() -> Attention {
        let attention =
            Attention { is_awake: State::new(false), mouse: State::new(None), timer: Timer::new() };
        attention.wake();
        listen(&window(), ev::pointermove, move |event| {
            attention.mouse.set(Some((event.client_x(), event.client_y())));
            attention.wake();
        });
        listen(&window(), ev::pointerdown, move |_| attention.wake());
        attention
    }

    pub fn wake(self) {
        self.is_awake.set(true);
        self.timer.start(AWAKE_MS, move || self.rest());
    }

    pub fn rest(self) {
        self.is_awake.set(false);
        self.mouse.set(None);
    }
}

#[component]
pub fn Pointer(attention: Attention) -> impl IntoView {
    let mouse = attention.mouse;
    let place = move || mouse.get().map_or("none".into(), |(x, y)| format!("{x}px {y}px"));
    let is_hidden = move || mouse.get().is_none();
    view! { <div class="room-pointer" hidden=is_hidden style:translate=place /> }
}

#[component]
pub fn Bar(
    remote: Remote,
    /// The time since the presentation's start.
    seconds: State<u64>,
    bar: NodeRef<Div>,
    /// Carries out a button's command.
    run: impl Fn(Command) + Copy + 'static,
) -> impl IntoView {
    let handler = move |command| move |_| run(command);
    let lacks_run = move || !remote.has_run();
    let is_open = move |panel| move || (remote.panel.get() == Some(panel)).to_string();
    let byline = move || {
        remote
            .position()
            .and_then(|position| byline_of_slide(position.place.lesson, position.step()))
            .unwrap_or_default()
    };
    view! {
        <div class="present-bar" role="region" aria-label="Presenting" node_ref=bar>
            <div class="row">
                <Navigation remote run />
                <PlaybackControls remote run />
                <button
                    type="button"
                    title="What if… (W)"
                    disabled=lacks_run
                    aria-pressed=is_open(Panel::WhatIf)
                    on:click=handler(Command::WhatIf)
                >
                    "What if…"
                </button>
                <button
                    type="button"
                    title="Explanation (E)"
                    aria-pressed=is_open(Panel::Prose)
                    on:click=handler(Command::Prose)
                >
                    "Explanation"
                </button>
                <button
                    type="button"
                    title="Notes (S)"
                    hidden=!Command::Speaker.is_available()
                    on:click=handler(Command::Speaker)
                >
                    "Notes"
                </button>
                <button
                    type="button"
                    aria-label="Keyboard shortcuts"
                    on:click=handler(Command::Help)
                >
                    "?"
                </button>
                <Clock seconds />
                <button
                    type="button"
                    title="Leave (Esc)"
                    hidden=!Command::Out.is_available()
                    on:click=handler(Command::Out)
                >
                    "Leave"
                </button>
            </div>
            <p class="byline" prop:textContent=byline />
            <AuthorshipNotice />
            <EarlierModel />
            <SimulatorLimits />
        </div>
    }
}

/// The slide's number between the buttons Back and Next.
#[component]
fn Navigation(remote: Remote, run: impl Fn(Command) + Copy + 'static) -> impl IntoView {
    let handler = move |command| move |_| run(command);
    let number = move || {
        remote.with(|slideshow, state| {
            let current = slideshow.position.number(state);
            let last = *slideshow.position.numbers(state).end();
            format!("{current} / {last}")
        })
    };
    view! {
        <button
            type="button"
            aria-label="Back"
            title="Back (PageUp)"
            on:click=handler(Command::Back)
        >
            "←"
        </button>
        <span
            class="slide-number"
            title="Type a number and Enter to go to that slide"
            prop:textContent=number
        />
        <button
            type="button"
            aria-label="Next"
            title="Next (PageDown)"
            on:click=handler(Command::Next)
        >
            "→"
        </button>
    }
}

/// The button Replay, and the speed between the buttons that change it.
#[component]
fn PlaybackControls(remote: Remote, run: impl Fn(Command) + Copy + 'static) -> impl IntoView {
    let handler = move |command| move |_| run(command);
    let lacks_run = move || !remote.has_run();
    let speed = move || speed_label(remote.page.with(|state| SPEEDS[state.playback.speed()]));
    view! {
        <button
            type="button"
            title="Replay (R)"
            disabled=lacks_run
            on:click=handler(Command::Replay)
        >
            "Replay"
        </button>
        <button
            type="button"
            aria-label="Slower"
            title="Slower ([)"
            on:click=handler(Command::Slower)
        >
            "−"
        </button>
        <span class="slide-speed" role="status" aria-label="Speed" prop:textContent=speed />
        <button
            type="button"
            aria-label="Faster"
            title="Faster (])"
            on:click=handler(Command::Faster)
        >
            "+"
        </button>
    }
}

fn speed_label(percent: u64) -> String {
    match percent {
        25 => "¼×".into(),
        50 => "½×".into(),
        _ => format!("{}×", percent / 100),
    }
}

/// Minutes and seconds: 12:05.
#[component]
pub fn Clock(seconds: State<u64>) -> impl IntoView {
    let text = move || format!("{}:{:0>2}", seconds.get() / 60, seconds.get() % 60);
    view! { <span class="clock" aria-label="Time since the start" prop:textContent=text /> }
}
