//! Lessons, courses and progress as files: dropping, pasting, picking and saving them.

use super::folders::{Picked, is_folder};
use super::{Task, request};
use crate::exam::hand_in;
use crate::learning::writing::backup;
use crate::web::dom::bind::target_of;
use crate::web::dom::notice::announce;
use crate::web::dom::owned::listen;
use crate::web::dom::{browser, frame};
use crate::web::tools::data::{Source, offer_data};
use leptos::ev;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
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
    let picked = |item| match browser::call_method(&item, "webkitGetAsEntry", &[]).filter(is_folder)
    {
        Some(folder) => Some(Picked::Entry(folder)),
        None => browser::call_method(&item, "getAsFile", &[])?.dyn_into().ok().map(Picked::File),
    };
    open(js_sys::Array::from(&browser::field(&data, "items")).iter().filter_map(picked).collect());
}

/// Lets readers drop or paste a lesson, a course, their progress or their data anywhere on the
/// page.
pub fn accept_files() {
    if !frame::embedded() {
        listen(&window(), ev::dragover, |event| drop(dragged_files(&event)));
        listen(&window(), ev::drop, open_dropped);
        listen(&window(), ev::paste, paste);
    }
}

fn paste(event: ClipboardEvent) {
    let Some(data) = event.clipboard_data().filter(|_| !event.default_prevented()) else { return };
    let text = data.get_data("text").unwrap_or_default();
    let is_too_long_for_search =
        target_of(&event, ".search").is_some() && text.trim().lines().nth(2).is_some();
    if browser::is_typing() && !is_too_long_for_search {
        return;
    }
    event.prevent_default();
    match text.trim_start() {
        "" => open_files(data.files()),
        start if ["# ", hand_in::HEAD, backup::HEAD].iter().any(|head| start.starts_with(head)) => {
            request(Task::OpenText(text));
        }
        _ => offer_data(Some(Source::Text(text))),
    }
}

/// Takes a drag away from the browser, if it has files and no field has taken them.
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
            {label} <input type="file" multiple accept=".md,.markdown,.txt,.zip" on:change=open_picked />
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

/// Saves a lesson or a course in a file that is named after its title.
pub fn save_markdown(title: &str, text: &str) {
    let words =
        title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    let name = words.take(8).collect::<Vec<_>>().join("-").to_ascii_lowercase();
    if !browser::save(
        &format!("{}.md", if name.is_empty() { "my-lesson" } else { &name }),
        "text/markdown",
        text,
    ) {
        announce("The browser did not allow the download. Copy the Markdown by hand.");
    }
}
