//! What the pages of practice, revision and exams load, and no other page does.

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

/// Loads our exercises and the style sheet of those pages.
pub async fn load_exercises() -> Result<&'static [Exercise], Missing> {
    static OURS: OnceLock<Vec<Exercise>> = OnceLock::new();
    if let Some(ours) = OURS.get() {
        return Ok(ours);
    }
    let text = browser::text_of(
        &browser::meta("exercises").unwrap_or_else(|| "lessons/exercises.txt".into()),
    );
    load_style().await?;
    let text = text.await.filter(|text| is_bundle(text)).ok_or(Missing)?;
    let ours = practice::library::read(&text).map_err(|_| Missing)?;
    Ok(OURS.get_or_init(|| ours))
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
