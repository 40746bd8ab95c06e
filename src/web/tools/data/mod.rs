//! The dialogs that import the user's own data, from pasted text or a file. Their code, with all
//! parsers, is a separate WebAssembly module that is loaded on first use.

mod advice;
mod echo;
mod fields;
mod findings;
mod importer;
mod panel;
mod paste_dialog;
mod picture;
mod source;

pub use source::Source;

use crate::web::dom::hosting;
use crate::web::dom::notice::announce;
use crate::web::loading::Lazy;
use leptos::prelude::*;
use panel::DataPanel;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

pub const TITLE: &str = "Your data";
const PRIVACY: &str = "Your data never leaves this page: your browser reads it here.";

/// The entry points of the lazily loaded module.
struct DataModule {
    panel: fn() -> AnyView,
    open_paste_dialog: fn(Option<Source>),
}

#[wasm_split(data, fallible)]
fn data_module() -> Result<DataModule, SplitLoaderError> {
    Ok(DataModule {
        panel: || view! { <DataPanel /> }.into_any(),
        open_paste_dialog: paste_dialog::open,
    })
}

/// Opens the dialog that offers any data to the explainers that read it.
pub fn offer_data(source: Option<Source>) {
    announce("Getting ready to read your data…");
    leptos::task::spawn_local(async move {
        match data_module().await {
            Ok(module) => (module.open_paste_dialog)(source),
            Err(_) => announce(hosting::recover().await),
        }
    });
}

/// The body of a topic's dialog for data.
#[component]
pub fn DataDialog() -> impl IntoView {
    view! {
        <div class="sheet-body">
            <Lazy load=data_module let:module>{(module.panel)()}</Lazy>
        </div>
    }
}
