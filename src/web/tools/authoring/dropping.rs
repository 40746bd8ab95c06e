//! Lessons, courses and progress as files: dropping, pasting, picking and saving them.

use super::folders::{Picked, is_folder};
use super::{Task, request};
use crate::markup::handle;
use crate::web::dom::bind::happened_in;
use crate::web::dom::notice::announce;
use crate::web::dom::owned::listen;
use crate::web::dom::{browser, frame};
use crate::web::tools::data::{Source, offer_data};
use crate::work::backup;
use leptos::ev;
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ClipboardEvent, DataTransfer, DragEvent, Event, FileList, HtmlInputElement};

fn open_files(files: Option<FileList>) {
    let files =
        files.iter().flat_map(|list| (0..list.length()).filter_map(|index| list.get(index)));
    open(files.map(Picked::File).collect());
}

fn open(picked: Vec<Picked>) {
    if !picked.is_empty() {
        request(Task::OpenFiles(picked));
    }
}

/// A browser gives access to dropped folders only during the event.
fn open_dropped(event: DragEvent) {
    let Some(data) = dragged_files(&event) else { return };
    let items = js_sys::Array::from(&browser::field(&data, "items"));
    open(items.iter().filter_map(|item| folder_or_file(&item)).collect());
}

/// What a `DataTransferItem` holds. `None` if it is neither a folder nor a file.
fn folder_or_file(item: &JsValue) -> Option<Picked> {
    if let Some(entry) = browser::call_method(item, "webkitGetAsEntry", &[])
        && is_folder(&entry)
    {
        return Some(Picked::Entry(entry));
    }
    let file = browser::call_method(item, "getAsFile", &[])?;
    file.dyn_into().ok().map(Picked::File)
}

/// Lets readers drop or paste a lesson, a course, their progress or their data anywhere on the
/// page.
pub fn accept_files() {
    if !frame::embedded() {
        // The browser allows a drop only if the default of `dragover` is prevented.
        listen(&window(), ev::dragover, |event| drop(dragged_files(&event)));
        listen(&window(), ev::drop, open_dropped);
        listen(&window(), ev::paste, paste);
    }
}

fn paste(event: ClipboardEvent) {
    if event.default_prevented() {
        return;
    }
    let Some(data) = event.clipboard_data() else { return };
    let text = data.get_data("text").unwrap_or_default();

    // A text field keeps what is pasted into it, except three or more lines in the search field.
    let is_too_long_for_search =
        happened_in(&event, handle::SEARCH) && text.trim().lines().nth(2).is_some();
    if browser::is_typing() && !is_too_long_for_search {
        return;
    }
    event.prevent_default();

    let trimmed = text.trim_start();
    let document_starts = ["# ", backup::COMMON_START];
    if trimmed.is_empty() {
        open_files(data.files());
    } else if document_starts.iter().any(|start| trimmed.starts_with(start)) {
        request(Task::OpenText(text));
    } else {
        offer_data(Some(Source::Text(text)));
    }
}

/// The data of a drag that has files, unless a field has handled the event. This also keeps the
/// browser from opening the files itself.
fn dragged_files(event: &DragEvent) -> Option<DataTransfer> {
    if event.default_prevented() {
        return None;
    }
    let data = event.data_transfer().filter(|data| data.types().includes(&"Files".into(), 0))?;
    event.prevent_default();
    Some(data)
}

/// A button that opens files from the disk as if they were dropped.
#[component]
pub fn FileButton(label: &'static str) -> impl IntoView {
    view! {
        <label class="filepick">
            {label}
            <input type="file" multiple accept=".md,.markdown,.txt,.zip" on:change=open_picked />
        </label>
    }
}

/// A button that opens all files in a folder and in its subfolders.
#[component]
pub fn FolderButton(label: &'static str) -> impl IntoView {
    // `view!` does not know this attribute.
    let input = view! { <input type="file" on:change=open_picked /> }.attr("webkitdirectory", "");
    view! { <label class="filepick">{label} {input}</label> }
}

fn open_picked(event: Event) {
    let input = event_target::<HtmlInputElement>(&event);
    open_files(input.files());
    // The same file can then be chosen again.
    input.set_value("");
}

/// Saves a lesson or a course in a file that is named after its title. Returns whether the
/// browser has allowed that.
pub fn save_markdown(title: &str, text: &str) -> bool {
    let words =
        title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    let first_words: Vec<_> = words.take(8).collect();
    let name = first_words.join("-").to_ascii_lowercase();
    let name = if name.is_empty() { "my-lesson" } else { &name };

    let is_saved = browser::save(&format!("{name}.md"), "text/markdown", text);
    if !is_saved {
        announce("The browser did not allow the download. Copy the Markdown by hand.");
    }
    is_saved
}
