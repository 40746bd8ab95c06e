//! Loads the exercises and their style sheet. Only the practice, revision and exam screens need
//! them.

use super::Missing;
use crate::web::dom::bind::Bound;
use crate::web::dom::browser;
use explainer::lesson::library::is_bundle;
use leptos::prelude::document;
use practice::Exercise;
use std::sync::OnceLock;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlElement;

/// Loads the built-in exercises and their style sheet, the first time that it is called.
pub async fn load_exercises() -> Result<&'static [Exercise], Missing> {
    static EXERCISES: OnceLock<Vec<Exercise>> = OnceLock::new();
    if let Some(exercises) = EXERCISES.get() {
        return Ok(exercises);
    }

    // The request starts here, so the two files download in parallel.
    let file = browser::meta("exercises").unwrap_or_else(|| "lessons/exercises.txt".into());
    let request = browser::text_of(&file);
    load_style().await?;

    let text = request.await.filter(|text| is_bundle(text)).ok_or(Missing)?;
    let exercises = practice::library::read(&text).map_err(|_| Missing)?;
    Ok(EXERCISES.get_or_init(|| exercises))
}

async fn load_style() -> Result<(), Missing> {
    // The single file has all its styles from the start.
    let Some(file) = browser::meta("practice-style") else { return Ok(()) };
    // The style sheet outlives every screen, so no component owns it.
    let element = document().create_element("link").map_err(|_| Missing)?;
    Bound::from(element.clone()).set_attr("rel", Some("stylesheet")).set_attr("href", Some(&file));
    let element: HtmlElement = element.unchecked_into();
    let loaded = js_sys::Promise::new(&mut |resolve, reject| {
        element.set_onload(Some(&resolve));
        element.set_onerror(Some(&reject));
    });
    document().body().ok_or(Missing)?.append_child(&element).map_err(|_| Missing)?;
    JsFuture::from(loaded).await.map(drop).map_err(|_| Missing)
}
