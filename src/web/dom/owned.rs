//! Effects, listeners, timers and tasks that end with the current reactive owner (usually a
//! component), and so never read a disposed signal.
//!
//! The generic functions only box their argument and call a `_boxed` twin. That way the Leptos code
//! behind them is compiled once, which keeps the download small.

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use leptos::ev::EventDescriptor;
use leptos::prelude::*;
use leptos::reactive::graph::{Observer, Subscriber};
use std::borrow::Cow;
use std::pin::Pin;
use std::task::Poll;
use wasm_bindgen::JsCast;
use web_sys::{Event, EventTarget};

/// `Effect::new`, compiled once instead of once for each closure.
pub fn effect(run: impl Fn() + 'static) {
    effect_boxed(Box::new(run));
}

fn effect_boxed(run: Box<dyn Fn()>) {
    Effect::new(move |_: Option<()>| {
        unsubscribe_on_cleanup();
        run();
    });
}

/// Unsubscribes the running effect or memo from its signals when it is cleaned up. Otherwise it
/// would leak: a signal only drops its subscribers when it changes, and some signals never do.
pub fn unsubscribe_on_cleanup() {
    if let Some(subscriber) = Observer::get() {
        on_cleanup(move || subscriber.clear_sources(&subscriber));
    }
}

/// Keeps a value until the part of the page that uses it is removed.
pub fn keep(what: impl Sized + 'static) {
    keep_boxed(Box::new(what));
}

fn keep_boxed(what: Box<dyn std::any::Any>) {
    StoredValue::<Box<dyn std::any::Any>, LocalStorage>::new_local(what);
}

/// Listens where `on:` cannot, as on the window or the document.
pub fn listen<E: EventDescriptor<EventType: JsCast>>(
    target: &EventTarget,
    event: E,
    run: impl Fn(E::EventType) + 'static,
) {
    listen_boxed(target, event.name(), Box::new(move |event| run(event.clone().unchecked_into())));
}

fn listen_boxed(target: &EventTarget, name: Cow<'static, str>, run: Box<dyn Fn(&Event)>) {
    // As with `on:`, the handler can use the component's context.
    let owner = Owner::current().map(|owner| owner.downgrade());
    let run = move |event: &Event| match owner.as_ref().and_then(|owner| owner.upgrade()) {
        Some(owner) => owner.with(|| run(event)),
        None => run(event),
    };
    keep(EventListener::new_with_options(
        target,
        name,
        EventListenerOptions::enable_prevent_default(),
        run,
    ));
}

/// A timeout that is cancelled with the component that has created it.
#[derive(Clone, Copy)]
pub struct Timer(StoredValue<Option<Timeout>, LocalStorage>);

impl Timer {
    pub fn new() -> Timer {
        Timer(StoredValue::new_local(None))
    }

    /// Replaces the pending timeout.
    pub fn start(self, ms: u32, run: impl FnOnce() + 'static) {
        self.start_boxed(ms, Box::new(run));
    }

    fn start_boxed(self, ms: u32, run: Box<dyn FnOnce()>) {
        self.0.try_set_value(Some(Timeout::new(ms, run)));
    }

    pub fn cancel(self) {
        self.0.try_set_value(None);
    }
}

/// Spawns tasks that stop at their current `await` when the component that has created this is
/// removed.
#[derive(Clone, Copy)]
pub struct Tasks(StoredValue<()>);

impl Tasks {
    pub fn new() -> Tasks {
        Tasks(StoredValue::new(()))
    }

    pub fn spawn(self, task: impl Future<Output = ()> + 'static) {
        self.spawn_boxed(Box::pin(task));
    }

    fn spawn_boxed(self, mut task: Pin<Box<dyn Future<Output = ()>>>) {
        leptos::task::spawn_local(std::future::poll_fn(move |context| {
            if self.0.is_disposed() { Poll::Ready(()) } else { task.as_mut().poll(context) }
        }));
    }
}

/// Disposes of all that an owner has. Leptos drops nested views a moment later, so their effects
/// are paused first: one that is already due would read disposed signals.
pub fn clear(owner: &Owner) {
    owner.pause();
    owner.cleanup();
    owner.resume();
}
