//! The dialogs: lessons, sharing, the figure editor, the reader's own data, and keyboard shortcuts.

mod editor;
mod lessons;
mod share;
mod shortcuts;

use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::loading::Lazy;
use crate::web::state::{Dialog, Host, PageContext, use_page};
use crate::web::tools::data;
use crate::web::widgets::about::AboutModel;
use crate::web::widgets::modal::{Modal, Sheet};
use leptos::prelude::*;
use lessons::LessonsDialog;
use share::ShareDialog;
use shortcuts::ShortcutsDialog;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// Shows the dialog that is open.
#[component]
pub fn Dialogs() -> impl IntoView {
    let page = use_page();
    let open_dialog = Memo::new(move |_| page.layout.dialog.get());
    let on_close = move || _ = page.layout.dialog.set(None);
    let node_ref = NodeRef::<leptos::html::Dialog>::new();
    let sheet = move |dialog: Option<Dialog>| {
        if dialog.is_some() {
            // As an effect of the content, this runs when there is something to focus.
            effect(move || {
                if let Some(node) = node_ref.get_untracked().filter(|node| !node.open()) {
                    let _ = node.show_modal();
                }
            });
        } else if let Some(node) = node_ref.get_untracked() {
            // This closes at once, while the button that gets the focus back still exists.
            node.close();
        }
        let dialog = dialog?;
        Some(view! { <Sheet title=title(page, dialog) on_close>{content(dialog)}</Sheet> })
    };
    view! {
        <Modal
            node_ref
            label=move || open_dialog.get().map_or("", |dialog| title(page, dialog))
            on_close
        >
            <Remount on=open_dialog children=sheet />
        </Modal>
    }
}

/// `Dialogs` for an embedded figure, whose readers rarely open one. Its code loads with the first
/// dialog.
#[component]
pub fn LazyDialogs() -> impl IntoView {
    let page = use_page();
    let was_opened = Memo::new(move |before: Option<&bool>| {
        before == Some(&true) || page.layout.dialog.get().is_some()
    });
    view! {
        <Show when=move || was_opened.get()>
            <Lazy load=frame_module let:build>{build()}</Lazy>
        </Show>
    }
}

#[wasm_split(dialogs, fallible)]
fn frame_module() -> Result<fn() -> AnyView, SplitLoaderError> {
    Ok(|| Dialogs().into_any())
}

fn title(page: PageContext, dialog: Dialog) -> &'static str {
    let is_own_lesson = page
        .with_untracked(|state| state.lesson.place.is_some_and(|place| place.lesson.own.is_some()));
    match dialog {
        Dialog::Lessons => "Lessons",
        Dialog::About => "About this model",
        Dialog::Share if page.host == Host::Article => "Share this article",
        Dialog::Share if is_own_lesson => "Share this lesson",
        Dialog::Share => "Share this moment",
        Dialog::Data => data::TITLE,
        Dialog::FigureEditor => editor::TITLE,
        Dialog::Keys => "Keyboard shortcuts",
    }
}

#[wasm_split(dialogs, fallible)]
fn dialogs_module() -> Result<fn(Dialog) -> AnyView, SplitLoaderError> {
    Ok(|dialog| match dialog {
        Dialog::Lessons => view! { <LessonsDialog /> }.into_any(),
        Dialog::Share => view! { <ShareDialog /> }.into_any(),
        Dialog::About => {
            let meta = use_page().entry().map(|entry| entry.meta);
            meta.map(|meta| view! { <AboutModel meta /> }).into_any()
        }
        Dialog::Keys => view! { <ShortcutsDialog /> }.into_any(),
        // These have modules of their own.
        Dialog::Data | Dialog::FigureEditor => ().into_any(),
    })
}

fn content(dialog: Dialog) -> AnyView {
    match dialog {
        Dialog::Data => data::DataDialog().into_any(),
        Dialog::FigureEditor => editor::FigureEditor().into_any(),
        _ => view! {
            <div class="sheet-body">
                <Lazy load=dialogs_module let:build>{build(dialog)}</Lazy>
            </div>
        }
        .into_any(),
    }
}
