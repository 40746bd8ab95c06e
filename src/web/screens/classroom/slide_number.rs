//! The number that a teacher types, followed by Enter, to jump to a slide.

use crate::web::dom::browser;
use crate::web::dom::owned::Timer;
use crate::web::dom::signal::State;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;

const MOST_DIGITS: usize = 3;
/// A number without Enter is forgotten after this long, so that it does not begin the next one.
const FORGET_MS: u32 = 5_000;

#[derive(Clone, Copy)]
pub struct TypedNumber {
    digits: State<String>,
    timer: Timer,
}

impl TypedNumber {
    pub fn new() -> TypedNumber {
        TypedNumber { digits: State::new(String::new()), timer: Timer::new() }
    }

    /// Handles digits, Backspace, Escape, and Enter, which calls `jump` with the number. Any other
    /// key discards the number, and keeps its usual effect.
    pub fn press(self, event: &KeyboardEvent, jump: impl FnOnce(usize)) {
        // A browser's autofill sends `keydown` without a key.
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        let key = event.key();
        let has_modifier = event.ctrl_key() || event.alt_key() || event.meta_key();
        // Some keyboards need Shift for digits, so pressing it must not discard the number.
        if key == "Shift" || has_modifier || browser::is_typing() {
            return;
        }
        let mut digits = self.digits.get_untracked();
        let is_digit = key.len() == 1 && key.bytes().all(|byte| byte.is_ascii_digit());
        if !is_digit && digits.is_empty() {
            return;
        }

        self.digits.set(String::new());
        match key.as_str() {
            "Enter" => {
                if let Ok(number) = digits.parse() {
                    jump(number);
                }
            }
            "Escape" => {}
            "Backspace" => {
                digits.pop();
                self.show(digits);
            }
            digit if is_digit => self.show((digits + digit).chars().take(MOST_DIGITS).collect()),
            _ => return,
        }
        event.prevent_default();
    }

    fn show(self, digits: String) {
        self.digits.set(digits);
        self.timer.start(FORGET_MS, move || _ = self.digits.set(String::new()));
    }
}

#[component]
pub fn TypedNumberView(number: TypedNumber) -> impl IntoView {
    let text = move || {
        let digits = number.digits.get();
        if digits.is_empty() { digits } else { format!("Enter: go to slide {digits}") }
    };
    view! { <p class="typed-number" role="status" prop:textContent=text /> }
}
