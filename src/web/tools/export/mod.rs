//! Saves the current frame, a film or a table of results, or shows a QR code of the link. The code
//! loads on first use.

mod clipboard;
mod fields;
mod film;
mod film_tab;
pub mod hidden_canvas;
mod moment;
mod panel;
mod picture_tab;
mod poster_pictures;
mod range;
mod readouts_tab;
mod slices;
mod state;
mod subject;

use crate::state::own_figure::Times;
use crate::web::dom::hosting;
use crate::web::loading::Lazy;
use crate::web::state::PageContext;
use draw::theme::Theme;
use leptos::prelude::*;
use panel::Panel;
use std::pin::Pin;
use wasm_bindgen::JsValue;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    #[default]
    Picture,
    Film,
    /// The tab `Film`, with that kind chosen.
    AnimatedSvg,
    Readouts,
    QrCode,
}

type Pending<T> = Pin<Box<dyn Future<Output = T>>>;

/// The entry points of the lazily loaded WebAssembly module.
struct ExportModule {
    panel: fn(Option<Tab>, Theme) -> AnyView,
    save_moment: fn(PageContext, String, Theme) -> Pending<String>,
    poster_pictures: fn(PageContext, Option<Times>) -> Pending<JsValue>,
}

#[wasm_split(export, fallible)]
fn export_module() -> Result<ExportModule, SplitLoaderError> {
    Ok(ExportModule {
        panel: |first_tab, theme| view! { <Panel first_tab theme /> }.into_any(),
        save_moment: |page, name, theme| Box::pin(moment::save_moment(page, name, theme)),
        poster_pictures: |page, times| Box::pin(poster_pictures::pictures(page, times)),
    })
}

/// Saves the current frame as a PNG and returns a status message.
pub async fn save_moment(page: PageContext, name: String, theme: Theme) -> String {
    match export_module().await {
        Ok(module) => (module.save_moment)(page, name, theme).await,
        Err(_) => hosting::recover().await.into(),
    }
}

/// The page's pictures as SVG, for its poster; `null` if the code cannot be loaded. With
/// `times`, they play these once.
pub async fn poster_pictures(page: PageContext, times: Option<Times>) -> JsValue {
    match export_module().await {
        Ok(module) => (module.poster_pictures)(page, times).await,
        Err(_) => JsValue::NULL,
    }
}

/// `theme` is the one that pictures have until the user chooses.
#[component]
pub fn ExportPanel(#[prop(optional)] first_tab: Option<Tab>, theme: Theme) -> impl IntoView {
    view! {
        <div class="away">
            <Lazy
                load=export_module
                children=move |module: ExportModule| (module.panel)(first_tab, theme)
            />
        </div>
    }
}
