//! The widgets of calculators: topics in which the reader writes a text with one calculation per
//! line. These are the text's editor, sliders for its numbers, and measurements on the reader's
//! machine. This file has their entry points; the code behind them is loaded on first use.

mod buttons;
mod details;
mod editor;
mod measure;
mod names;
mod pad;
mod roles;
mod rows;
mod sliders;
mod templates;
mod worksheet;

use crate::web::loading::Lazy;
use crate::web::state::use_page;
use leptos::prelude::*;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

pub use templates::Templates;

#[wasm_split(calculator, fallible)]
fn calculator_module() -> Result<fn() -> AnyView, SplitLoaderError> {
    Ok(|| pad::Pad().into_any())
}

#[wasm_split(calculator, fallible)]
fn measured_module() -> Result<fn() -> AnyView, SplitLoaderError> {
    Ok(|| measure::MeasurementPanel().into_any())
}

#[wasm_split(calculator, fallible)]
fn sliders_module() -> Result<fn() -> AnyView, SplitLoaderError> {
    Ok(|| sliders::Sliders().into_any())
}

#[wasm_split(calculator, fallible)]
fn worksheet_module() -> Result<fn() -> AnyView, SplitLoaderError> {
    Ok(|| worksheet::WorksheetPad().into_any())
}

/// The editor of a calculator's text, if it belongs beside the picture.
#[component]
pub fn Worksheet() -> impl IntoView {
    let page = use_page();
    page.with_untracked(|state| state.has_worksheet()).then(|| {
        view! {
            <div class="worksheet">
                <Lazy load=worksheet_module let:build>{build()}</Lazy>
            </div>
        }
    })
}

/// The sliders of a calculator's text, if the topic has any.
#[component]
pub fn CalculatorSliders() -> impl IntoView {
    let page = use_page();
    page.with_untracked(|state| state.has_sliders()).then(|| {
        view! {
            <div class="sliders">
                <Lazy load=sliders_module let:build>{build()}</Lazy>
            </div>
        }
    })
}

/// The panel for measurements on this machine, if the topic has any.
#[component]
pub fn Measurements() -> impl IntoView {
    let page = use_page();
    page.extras().with_untracked(|run| !run.probes().is_empty())?.then(|| {
        view! {
            <div class="contents">
                <Lazy load=measured_module let:build>{build()}</Lazy>
            </div>
        }
    })
}

/// The editor of a calculator's text, if the topic has one.
#[component]
pub fn CalculatorEditor() -> impl IntoView {
    let label = use_page().with_untracked(|state| state.run().text_label());
    (!label.is_empty()).then(|| {
        view! {
            <section class="pad" aria-label=label>
                <Lazy load=calculator_module let:build>{build()}</Lazy>
            </section>
        }
    })
}
