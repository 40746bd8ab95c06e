//! What the page loads only when it is needed. Each explainer is a WebAssembly module of its own,
//! and so are charts, dialogs, exports and other things that most visits do without. `xtask` splits
//! the program at the functions marked with `wasm_split`, which stand beside what they load.

pub mod exercises;
mod lazy;
pub mod own_lesson;
pub mod topics;

pub use lazy::Lazy;

use crate::web::dom::browser;
use explainer::lesson::glossary::{self, Term};
use std::pin::Pin;
use std::sync::OnceLock;
use wasm_split_helpers::SplitLoaderError;

pub type LoadingPart<T, E = SplitLoaderError> = Pin<Box<dyn Future<Output = Result<T, E>>>>;

/// A file could not be loaded, or has other content than expected.
pub struct Missing;

/// Loads a file of `crate::front`, and keeps its content as long as the page is open.
pub async fn load_once<T>(
    kept: &'static OnceLock<T>,
    name: &str,
    read: fn(&'static str) -> Option<T>,
) -> Result<&'static T, Missing> {
    if kept.get().is_none() {
        // The head of the page has the file's name with its hash. Within the single file, names
        // have no hashes.
        let file = browser::meta(name).unwrap_or_else(|| format!("{name}.txt"));
        if let Some(content) = browser::text_of(&file).await.and_then(|text| read(text.leak())) {
            return Ok(kept.get_or_init(|| content));
        }
    }
    kept.get().ok_or(Missing)
}

pub async fn load_glossary() -> Result<&'static [Term], Missing> {
    if let Some(terms) = glossary::terms() {
        return Ok(terms);
    }
    let file = browser::meta("glossary").unwrap_or_else(|| "lessons/glossary.txt".into());
    browser::text_of(&file).await.and_then(|text| glossary::add(&text)).ok_or(Missing)
}
