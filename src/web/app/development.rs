//! The functions with which the development build makes the site's generated files.
//! `xtask/src/development/prerender.js` calls them in a worker of its own, so the page does not
//! block, and loads topics and lessons in the same order as in a release.

use crate::article::{Pictures, Stills};
use crate::prerender::{self, mistakes};
use crate::web::loading::topics::CARDS;
use explainer::Entry;
use std::io;
use teaching::lesson::{archive, glossary, library, repository};
use wasm_bindgen::prelude::*;

/// Call this first, with the repository's text files in the format of a bundle of lessons.
#[wasm_bindgen]
pub async fn prepare(bundle: String) -> Result<(), JsError> {
    std::panic::set_hook(Box::new(|info| web_sys::console::error_1(&info.to_string().into())));
    repository::install(library::files_in(bundle.leak()));
    for card in CARDS {
        card.load_whole().await?;
    }
    // Parsing the lessons of all topics takes seconds, and most files need only a few.
    library::load_missing_with(add_lessons);
    glossary::add(&glossary::file()?);
    Ok(())
}

/// Leaves out a file with a mistake, which making the topic's bundle reports.
fn add_lessons(entry: &Entry) {
    let slug = entry.meta.slug;
    library::add(entry, library::bundle(slug).unwrap_or_default().leak());
    archive::add(slug, library::archive_bundle(slug).unwrap_or_default().leak());
}

/// Returns a map from paths to texts, with this file and the pictures that are drawn along with it.
#[wasm_bindgen]
pub fn make(path: &str) -> Result<js_sys::Map, JsError> {
    let map = js_sys::Map::new();
    for (path, text) in files_with(path)? {
        map.set(&path.into(), &text.into());
    }
    Ok(map)
}

fn files_with(path: &str) -> io::Result<Vec<(String, String)>> {
    if let Some((path, make)) = prerender::files().into_iter().find(|(known, _)| known == path) {
        return Ok(vec![(path, make()?)]);
    }

    let mut pictures = Pictures { stills: Stills::LeftOut, files: Vec::new() };
    if let Some(name) = path.strip_suffix(".html") {
        // The server has none of the pictures, so `site::load_pictures` must ask for them.
        let html = prerender::page(name, "", &mut pictures)?
            .replace(" src=\"", " data-src=\"")
            .replace(" srcset=\"", " data-srcset=\"");
        pictures.files.push((path.into(), html));
    } else if let ["thumbnails", slug, _] = path.split('/').collect::<Vec<_>>()[..] {
        pictures.add_thumbnails(prerender::topic(slug)?.entry);
    }
    Ok(pictures.files)
}

/// Runs a lesson or an exercise, and returns its mistakes. `undefined` for any other file.
#[wasm_bindgen]
pub fn check(path: &str) -> Result<Option<Vec<String>>, JsError> {
    let mistakes = mistakes::in_file(path).transpose()?;
    Ok(mistakes.map(|mistakes| mistakes.iter().map(ToString::to_string).collect()))
}
