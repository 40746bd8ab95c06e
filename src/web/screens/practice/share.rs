//! The dialog that shares a practice question, with the same numbers, as a link or as an iframe.

use crate::web::dom::browser;
use crate::web::dom::owned::Tasks;
use crate::web::dom::signal::State;
use crate::web::widgets::modal::{Modal, Sheet};
use leptos::html;
use leptos::prelude::*;
use link::frame::{Frame, Kind, Show};
use link::snippet::Figure;
use practice::{Exercise, url};

const TITLE: &str = "Share this question";

#[component]
pub fn Share(exercise: Exercise, seed: u64) -> impl IntoView {
    let figure = Figure {
        page: &browser::public_address(),
        slug: url::PRACTICE,
        fragment: &link::write(&url::of_variant(&exercise, seed)),
        title: &exercise.title,
        frame: &Frame { kind: Kind::Embed, show: Show::USUAL, ..Frame::default() },
        height: None,
        parts: Show::LESSON,
        width: None,
    };
    let address = figure.address();
    let code = figure.iframe();
    let exam = link::write(&url::with_exercises(url::EXAM, [&exercise]));
    let dialog = NodeRef::<html::Dialog>::new();
    let open = move |_| {
        if let Some(dialog) = dialog.get_untracked() {
            let _ = dialog.show_modal();
        }
    };
    let on_close = move || {
        if let Some(dialog) = dialog.try_get_untracked().flatten() {
            dialog.close();
        }
    };
    view! {
        <div class="contents">
            <button type="button" class="exercise-link" on:click=open>"Share"</button>
            <Modal node_ref=dialog label=TITLE on_close>
                <Sheet title=TITLE on_close>
                    <div class="sheet-body">
                        <p>"Others get the same numbers, without your answer."</p>
                        <CopyField label="Link" text=address />
                        <CopyField label="Code for your own page" text=code />
                        <a class="exercise-link" href=exam>"Put it into an exam"</a>
                    </div>
                </Sheet>
            </Modal>
        </div>
    }
}

#[component]
fn CopyField(label: &'static str, text: String) -> impl IntoView {
    let status = State::new("");
    let tasks = Tasks::new();
    let value = text.clone();
    let copy = move |_| {
        let text = text.clone();
        tasks.spawn(async move {
            status.set(if browser::copy(text).await {
                "Copied."
            } else {
                "The browser did not allow copying."
            });
        });
    };
    view! {
        <div class="to-copy">
            <label>{label} <input class="text" readonly value=value /></label>
            <button type="button" on:click=copy>"Copy"</button>
            <small role="status" prop:textContent=move || status.get() />
        </div>
    }
}
