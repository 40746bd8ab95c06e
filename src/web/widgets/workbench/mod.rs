//! A topic's form (`explainer::form`), and its picture as a drawing board.
//!
//! In some topics the reader builds something: they fill in a form, and add, move and remove
//! objects in the picture. The code for both is a WebAssembly module that is loaded on first use.

mod board;
mod camera;
mod clock;
mod controls;
mod form;
mod options;
mod palette;
mod press;

use crate::web::dom::bind::Bound;
use crate::web::loading::Lazy;
use crate::web::state::use_page;
use explainer::form::Room;
use leptos::html;
use leptos::prelude::*;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

#[derive(Clone, Copy)]
struct Module {
    panel: fn() -> AnyView,
    board: fn(Bound) -> AnyView,
}

#[wasm_split(workbench, fallible)]
fn workbench_module() -> Result<Module, SplitLoaderError> {
    Ok(Module {
        panel: || form::FormPanel().into_any(),
        board: |pictures| view! { <board::ToolsIfNeeded pictures /> }.into_any(),
    })
}

/// The tools of a drawing board, which appear while the form has a `Board`. It must come directly
/// after the pictures that it pans and zooms.
#[component]
pub fn DrawingBoard() -> impl IntoView {
    let page = use_page();
    let place = NodeRef::<html::Div>::new();
    let pictures = move || place.get_untracked()?.previous_element_sibling();
    page.with_untracked(|state| state.has_form()).then(|| {
        view! {
            <div class="board" node_ref=place>
                <Lazy load=workbench_module let:module>{(module.board)(pictures().into())}</Lazy>
            </div>
        }
    })
}

/// The topic's form. Its container gets its width before the form has loaded.
#[component]
pub fn Workbench() -> impl IntoView {
    let page = use_page();
    let is_leading = move || {
        page.input_changes();
        page.with_untracked(|state| {
            state.extras().and_then(|run| run.form()).is_some_and(|form| form.room == Room::Leading)
        })
    };
    view! {
        <div class="bench" class:leading=is_leading>
            <Lazy load=workbench_module let:module>{(module.panel)()}</Lazy>
        </div>
    }
}
