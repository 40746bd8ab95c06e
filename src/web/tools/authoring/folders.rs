//! Lists the files in what a reader has dropped or picked, including those in folders.

use crate::exam::received::MOST_FILES;
use crate::web::dom::browser::{call_method, field};
use js_sys::{Array, Promise};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

const MOST_FOLDERS: usize = MOST_FILES;

pub enum Picked {
    File(File),
    /// A `FileSystemEntry`: a folder, or a file in one.
    Entry(JsValue),
}

pub struct Listed {
    pub path: String,
    /// `None` for a file or a folder that the browser could not read.
    pub file: Option<gloo_file::File>,
}

pub fn is_folder(entry: &JsValue) -> bool {
    field(entry, "isDirectory").is_truthy()
}

/// Walks through all folders and lists their files. `None` if there are too many files or folders.
pub async fn list(mut waiting: Vec<Picked>) -> Option<Vec<Listed>> {
    let mut listed = Vec::new();
    let mut folders = 0;
    while let Some(next) = waiting.pop() {
        let path = path_of(&next);
        match next {
            Picked::File(file) => listed.push(Listed { path, file: Some(file.into()) }),
            Picked::Entry(folder) if is_folder(&folder) => {
                folders += 1;
                match entries_of(&folder).await {
                    Some(entries) => waiting.extend(entries),
                    None => listed.push(Listed { path, file: None }),
                }
            }
            Picked::Entry(entry) => {
                let file =
                    result_of(&entry, "file").await.and_then(|file| file.dyn_into::<File>().ok());
                listed.push(Listed { path, file: file.map(Into::into) });
            }
        }
        if listed.len() > MOST_FILES || folders > MOST_FOLDERS {
            return None;
        }
    }
    // `waiting` was worked through from its end.
    listed.reverse();
    Some(listed)
}

fn path_of(picked: &Picked) -> String {
    let text =
        |object: &JsValue, name| field(object, name).as_string().filter(|text| !text.is_empty());
    match picked {
        Picked::File(file) => text(file, "webkitRelativePath").unwrap_or_else(|| file.name()),
        Picked::Entry(entry) => {
            text(entry, "fullPath").unwrap_or_default().trim_start_matches('/').into()
        }
    }
}

/// The entries of a folder, which a browser gives in batches. Reading stops early once there are
/// more than `list` accepts.
async fn entries_of(folder: &JsValue) -> Option<Vec<Picked>> {
    let reader = call_method(folder, "createReader", &[])?;
    let mut entries = Vec::new();
    loop {
        let batch: Array = result_of(&reader, "readEntries").await?.dyn_into().ok()?;
        if batch.length() == 0 || entries.len() > MOST_FILES + MOST_FOLDERS {
            return Some(entries);
        }
        entries.extend(batch.iter().map(Picked::Entry));
    }
}

/// Awaits a method that takes one callback for success and one for failure.
async fn result_of(object: &JsValue, method: &str) -> Option<JsValue> {
    let mut called = None;
    let promise = Promise::new(&mut |resolve, reject| {
        called = call_method(object, method, &[&resolve, &reject])
    });
    called?;
    JsFuture::from(promise).await.ok()
}
