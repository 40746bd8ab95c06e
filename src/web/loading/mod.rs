//! Loads code and text files on demand.
//!
//! Each topic is a WebAssembly module of its own, and so are charts, dialogs, exports and other
//! features that most visits do not need. `xtask` splits the program at the functions marked with
//! `wasm_split`, which are defined next to the code that they load.

pub mod exercises;
mod lazy;
pub mod own_lesson;
mod style;
pub mod topics;

pub use lazy::Lazy;
pub use style::load_style;

use crate::web::dom::browser;
use std::pin::Pin;
use std::sync::OnceLock;
use teaching::lesson::glossary::{self, Term};
use wasm_split_helpers::SplitLoaderError;

/// A future for something that is being downloaded.
pub type LoadingPart<T, E = SplitLoaderError> = Pin<Box<dyn Future<Output = Result<T, E>>>>;

/// A file could not be loaded, or has other content than expected.
pub struct Missing;

/// Fetches one of the text files that `crate::front` generates, parses it with `read`, and caches
/// the result in `kept`.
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
