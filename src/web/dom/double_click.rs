//! A double click presses a button once. Its second half would otherwise act again, or hit whatever
//! has moved under the pointer.

use super::bind::target_of;
use super::owned::keep;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use leptos::prelude::window;
use wasm_bindgen::JsCast;
use web_sys::{Event, MouseEvent};

/// The places whose buttons people press several times in a row: to act on a run, to step through
/// it, to move a slide, and to undo.
const REPEATING: &str = ".actions, .controls, .transport, .stepper, .steps, .projector, \
                         .present-bar, .speaker-bar, .board, .bench-undo, .slide-head";

pub fn ignore_second_halves() {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    keep(EventListener::new_with_options(&window(), "click", options, |event| {
        if is_second_half(event) {
            event.prevent_default();
            event.stop_immediate_propagation();
        }
    }));
}

fn is_second_half(event: &Event) -> bool {
    event.dyn_ref::<MouseEvent>().is_some_and(|click| click.detail() > 1)
        && target_of(event, "button, summary").is_some()
        && target_of(event, REPEATING).is_none()
}
