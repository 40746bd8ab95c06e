//! An algorithm's rules and source code, which follow the run in the picture. They are a module of
//! their own, which only a step with rules downloads.

mod binding;
mod panel;

pub use binding::bind;

use crate::web::loading::{Lazy, Missing};
use leptos::prelude::*;
use teaching::Step;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// How much of a step's explanation is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    Rules,
    WholeText,
}

/// The explanation of a step that has rules.
#[component]
pub fn Algorithm(step: &'static Step, extent: Extent) -> impl IntoView {
    let load =
        move || async move { algorithm_module().await.map_err(|_| Missing)?(step, extent).await };
    view! {
        <div class="contents">
            <Lazy load=load let:build>{build()}</Lazy>
        </div>
    }
}

#[wasm_split(algorithm, fallible)]
fn algorithm_module() -> Result<panel::Load, SplitLoaderError> {
    Ok(panel::load)
}
