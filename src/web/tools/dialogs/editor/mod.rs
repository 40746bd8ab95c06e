//! The figure editor: a preview of the embedded figure, the author's choices, and the code for
//! their site.
//!
//! A figure is a simulation that an author embeds in their own page, such as a blog post. The
//! dialog has the preview, four tabbed panes beside it, and a footer that copies or saves the
//! result. All parts share the `Editor` of `state`. The code is loaded when the dialog first opens.

mod chart;
mod code;
mod controls;
mod download;
mod edited_run;
mod fields;
mod figure_file;
mod frames;
mod html_parser;
mod inputs;
mod named_run;
mod options;
mod picture;
mod poster;
mod preview;
mod publishing;
mod readouts;
mod source;
mod state;
mod texts;
mod times;
mod upload;

use crate::web::dom::remount::Remount;
use crate::web::loading::Lazy;
use crate::web::state::{PageState, use_page};
use crate::web::tools::export::{ExportPanel, Tab};
use code::CodePane;
use edited_run::EditedRun;
use fields::EditPane;
use leptos::prelude::*;
use options::MorePane;
use preview::Preview;
use publishing::Footer;
use state::{Editor, Pane, use_editor};
use wasm_split_helpers::{SplitLoaderError, wasm_split};

pub const TITLE: &str = "Make it your figure";

#[wasm_split(editor, fallible)]
fn editor_module() -> Result<fn() -> AnyView, SplitLoaderError> {
    Ok(|| view! { <LoadedEditor /> }.into_any())
}

#[component]
pub fn FigureEditor() -> impl IntoView {
    view! {
        <div class="sheet-body figure-editor">
            <Lazy load=editor_module let:build>{build()}</Lazy>
        </div>
    }
}

#[component]
fn LoadedEditor() -> impl IntoView {
    let page = use_page();
    page.update(PageState::pause);
    let editor = Editor::new(page);
    provide_context(editor);
    editor.follow_heights();
    view! {
        <Preview />
        <nav class="editor-tabs" aria-label="Editor">
            <TabButton pane=Pane::Edit name="Edit" node_ref=editor.first_tab />
            <TabButton pane=Pane::Export name="GIF, PNG, SVG" />
            <TabButton pane=Pane::Code name="Code" />
            <TabButton pane=Pane::More name="More" />
        </nav>
        <div class="editor-side">
            <TabContent pane=Pane::Edit><EditPane /></TabContent>
            <TabContent pane=Pane::Export><ExportPane /></TabContent>
            <TabContent pane=Pane::Code><CodePane /></TabContent>
            <TabContent pane=Pane::More><MorePane /></TabContent>
        </div>
        <Footer />
    }
}

#[component]
fn TabButton(
    pane: Pane,
    name: &'static str,
    #[prop(optional)] node_ref: NodeRef<leptos::html::Button>,
) -> impl IntoView {
    let editor = use_editor();
    let is_pressed = move || (editor.pane.get() == pane).to_string();
    let open = move |_| editor.open(pane);
    view! {
        <button type="button" node_ref=node_ref aria-pressed=is_pressed on:click=open>
            {name}
        </button>
    }
}

#[component]
fn TabContent(pane: Pane, children: Children) -> impl IntoView {
    let editor = use_editor();
    view! { <div class="editor-pane" hidden=move || editor.pane.get() != pane>{children()}</div> }
}

/// The pane that exports the figure as an image or a film. Its run is computed only while the pane
/// is open, and again when the figure's link changes.
#[component]
fn ExportPane() -> impl IntoView {
    let editor = use_editor();
    let exported = Memo::new(move |_| {
        (editor.pane.get() == Pane::Export).then(|| (editor.fragment(), editor.export_tab.get()))
    });
    let panel = move |exported: Option<(String, Tab)>| {
        let (_, first_tab) = exported?;
        let theme = untrack(|| editor.theme());
        Some(view! { <EditedRun><ExportPanel first_tab theme /></EditedRun> })
    };
    view! { <Remount on=exported children=panel /> }
}
