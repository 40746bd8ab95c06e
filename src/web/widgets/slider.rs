//! Binds a range input to a setting of a simulation.
//!
//! Every change of a setting recomputes the run, which may be slow. So the slider shows the new
//! value at once and applies it through a timer: immediately while runs are fast, and otherwise
//! only when the slider rests.

use crate::markup::controls::{from_slider, rounding_step, to_slider};
use crate::web::dom::bind::Bound;
use crate::web::dom::browser;
use crate::web::dom::observers::Target;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::signal::State;
use explainer::{Kind, SettingSpec};
use leptos::ev;
use leptos::prelude::*;
use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// If a change has kept the page waiting for longer than this, the next one waits until the slider
/// rests.
const SLOW_MS: f64 = 80.0;
const REST_MS: u32 = 200;

/// Ties a range input, prerendered or behind a `NodeRef`, to a setting, which follows while the
/// slider moves. `value` subscribes to the setting, and `on_release` runs after the last `set` of a
/// drag. Returns the value that the slider shows, which is ahead of the run's while that is
/// computed.
pub fn bind_slider(
    input: impl Target,
    spec: SettingSpec,
    value: impl Fn() -> i64 + 'static,
    set: impl Fn(i64) + 'static,
    on_release: impl Fn() + 'static,
) -> State<i64> {
    let slider =
        Slider::new(Box::new(move || spec), Box::new(value), Box::new(set), Box::new(on_release));
    let shown = slider.shown;
    input.with_element(Box::new(move |input| {
        slider.bind(input, Box::new(move || Some(spec.show(shown.get()))))
    }));
    shown
}

/// Like `bind_slider`, with a word at each position. The words may change, also during a drag.
/// Returns the word that it shows.
pub fn bind_word_slider(
    input: impl Target,
    words: impl Fn() -> Vec<String> + Send + Sync + 'static,
    position: impl Fn() -> usize + 'static,
    set: impl Fn(usize) + 'static,
) -> Memo<String> {
    let words = Arc::new(words);
    let counted = words.clone();
    // A nameless setting whose values are the positions.
    let spec = Box::new(move || {
        let kind = Kind::linear(0, counted().len().saturating_sub(1) as i64);
        SettingSpec { key: "", label: "", kind, default: 0 }
    });
    let value = Box::new(move || position() as i64);
    let slider = Slider::new(spec, value, Box::new(move |to| set(to as usize)), Box::new(|| ()));
    let shown = slider.shown;
    let word = Memo::new(move |_| words().get(shown.get() as usize).cloned().unwrap_or_default());
    input.with_element(Box::new(move |input| slider.bind(input, Box::new(move || word.try_get()))));
    word
}

/// What is left to do when the slider's timer fires.
#[derive(Clone, Copy, PartialEq)]
enum Pending {
    Nothing,
    Move,
    MoveAndRelease,
}

struct Slider {
    spec: Box<dyn Fn() -> SettingSpec>,
    shown: State<i64>,
    set: Box<dyn Fn(i64)>,
    on_release: Box<dyn Fn()>,
    timer: Timer,
    pending: Cell<Pending>,
    /// Whether the last `set` took longer than `SLOW_MS`.
    is_slow: Cell<bool>,
}

impl Slider {
    fn new(
        spec: Box<dyn Fn() -> SettingSpec>,
        value: Box<dyn Fn() -> i64>,
        set: Box<dyn Fn(i64)>,
        on_release: Box<dyn Fn()>,
    ) -> Rc<Slider> {
        let slider = Rc::new(Slider {
            spec,
            shown: State::new(untrack(&value)),
            set,
            on_release,
            timer: Timer::new(),
            pending: Cell::new(Pending::Nothing),
            is_slow: Cell::new(false),
        });
        // The slider follows the setting, unless it has a value of its own that is not applied yet.
        let follower = slider.clone();
        effect(move || {
            let value = value();
            if follower.pending.get() == Pending::Nothing {
                follower.shown.set(value);
            }
        });
        slider
    }

    /// `spoken` gives the value as screen readers announce it.
    fn bind(self: Rc<Self>, input: Element, spoken: Box<dyn Fn() -> Option<String>>) {
        let style = HtmlElement::style(input.unchecked_ref());
        let input = Bound::from(input);
        let (slider, track) = (self.clone(), input.clone());
        // The range comes first, because the browser fits the value into it.
        let position = move || {
            let spec = (slider.spec)();
            let (min, max) = spec.range();
            let [low, high, position] =
                [min, max, slider.shown.get()].map(|it| to_slider(&spec, it));
            track.set_attr("min", Some(&low.to_string())).set_attr("max", Some(&high.to_string()));
            // The style sheet fills the track up to `--done`.
            let percent = 100 * (position - low) / (high - low).max(1);
            let _ = style.set_property("--done", &format!("{percent}%"));
            position.to_string()
        };
        input
            .prop("value", position)
            .attr("aria-valuetext", spoken)
            .on(ev::input, self.handler(Slider::drag))
            .on(ev::keydown, self.handler(Slider::step))
            .on(ev::change, self.handler(|slider, _| slider.release()))
            // No `change` follows our own arrow keys, or a drag that ends where it began.
            .on(ev::keyup, self.handler(|slider, _| slider.release()))
            .on(ev::pointerup, self.handler(|slider, _| slider.release()))
            // A slider that was rebuilt during a drag has seen no release.
            .on(ev::pointerdown, self.handler(|slider, _| slider.release()));
    }

    fn handler<E>(self: &Rc<Self>, handle: fn(Rc<Slider>, E)) -> impl Fn(E) + use<E> {
        let slider = self.clone();
        move |event| handle(slider.clone(), event)
    }

    fn drag(self: Rc<Self>, event: ev::Event) {
        let wanted = from_slider(&(self.spec)(), event_target_value(&event).parse().unwrap_or(0));
        self.move_to(wanted);
    }

    /// The arrow keys are handled here, because one position of a logarithmic slider may skip
    /// several values.
    fn step(self: Rc<Self>, event: ev::KeyboardEvent) {
        let direction = match &*event.key() {
            "ArrowRight" | "ArrowUp" => 1,
            "ArrowLeft" | "ArrowDown" => -1,
            _ => return,
        };
        event.prevent_default();
        let now = self.shown.get_untracked();
        let spec = (self.spec)();
        let step = if matches!(spec.kind, Kind::Number { log: true, .. }) {
            rounding_step(now)
        } else {
            spec.scale()
        };
        self.move_to(now + direction * step);
    }

    fn move_to(self: Rc<Self>, wanted: i64) {
        self.shown.set((self.spec)().clamp(wanted));
        self.pending.set(Pending::Move);
        let delay = if self.is_slow.get() { REST_MS } else { 0 };
        self.timer.start(delay, move || self.apply());
    }

    fn apply(&self) {
        let begun = browser::now_ms();
        let pending = self.pending.replace(Pending::Nothing);
        (self.set)(self.shown.get_untracked());
        self.is_slow.set(browser::now_ms() - begun > SLOW_MS);
        if pending == Pending::MoveAndRelease {
            (self.on_release)();
        }
    }

    fn release(&self) {
        if self.pending.get() == Pending::Nothing {
            (self.on_release)();
        } else {
            self.pending.set(Pending::MoveAndRelease);
        }
    }
}
