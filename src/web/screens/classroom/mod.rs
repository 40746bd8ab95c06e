//! The screens for teaching a lesson to a class: the slides on the projector (`present`), a second
//! window with the teacher's notes (`speaker`), and a printable handout (`handout`).

mod bar;
mod commands;
mod handout;
mod overlays;
mod paper;
mod present;
mod remote;
mod slide;
mod slide_number;
mod speaker;
mod what_if;

use crate::web::dom::frame;
use crate::web::loading::Lazy;
use leptos::prelude::*;
use link::frame::Kind;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

#[wasm_split(classroom, fallible)]
pub fn classroom_module() -> Result<fn() -> AnyView, SplitLoaderError> {
    Ok(|| match frame::kind() {
        Kind::Speaker => speaker::SpeakerScreen().into_any(),
        Kind::Handout => handout::Handout().into_any(),
        _ => present::Projector().into_any(),
    })
}

/// The screen that the class sees.
#[component]
pub fn Presentation() -> impl IntoView {
    view! {
        <div class="contents">
            <Lazy load=classroom_module let:build>{build()}</Lazy>
        </div>
    }
}
