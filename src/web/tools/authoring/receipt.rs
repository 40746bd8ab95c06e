//! The notice that says what has just happened to the lecture, and offers to undo it.

use super::commands::step_history;
use super::desk::Desk;
use super::lecture_fragment;
use crate::learning::writing::Writing;
use crate::web::dom::owned::{Timer, effect, listen};
use crate::web::dom::{browser, notice};
use leptos::ev;
use leptos::prelude::*;

pub fn show(desk: Desk, text: String) {
    notice::mount(move || view! { <Receipt desk text /> });
}

#[component]
fn Receipt(desk: Desk, text: String) -> impl IntoView {
    // A timer of the notice itself, so that it cannot dismiss a later one.
    let timer = Timer::new();
    let close = move || timer.start(0, notice::dismiss);
    // The notice closes at the next change of the lecture, which its Undo would undo instead.
    let lecture = desk.with_untracked(|writing| writing.text().to_string());
    effect(move || {
        if desk.with(|writing| writing.text() != lecture) {
            close();
        }
    });
    listen(&window(), ev::hashchange, move |_| close());
    let is_elsewhere = browser::fragment() != lecture_fragment();
    view! {
        <div class="receipt" role="alert">
            <p>{text}</p>
            {is_elsewhere.then(|| view! { <a href=lecture_fragment()>"Open my lecture"</a> })}
            <button type="button" on:click=move |_| step_history(desk, Writing::undo)>
                "Undo"
            </button>
            <button type="button" aria-label="Dismiss" on:click=move |_| close()>"✕"</button>
        </div>
    }
}
