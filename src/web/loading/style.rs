//! Loads a style sheet that most pages do without.

use super::Missing;
use crate::web::dom::bind::Bound;
use crate::web::dom::browser;
use leptos::prelude::document;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlElement;

/// Adds the style sheet that the page's `<meta>` with this name refers to, unless it is there.
pub async fn load_style(name: &str) -> Result<(), Missing> {
    // The single file has all its styles from the start.
    let Some(file) = browser::meta(name) else { return Ok(()) };
    let loaded_mark = format!("link[data-loaded='{name}']");
    if browser::exists(&loaded_mark) {
        return Ok(());
    }

    // The style sheet outlives every screen, so no component owns it.
    let element = document().create_element("link").map_err(|_| Missing)?;
    Bound::from(element.clone()).set_attr("rel", Some("stylesheet")).set_attr("href", Some(&file));
    let element: HtmlElement = element.unchecked_into();
    let loaded = js_sys::Promise::new(&mut |resolve, reject| {
        element.set_onload(Some(&resolve));
        element.set_onerror(Some(&reject));
    });
    document().body().ok_or(Missing)?.append_child(&element).map_err(|_| Missing)?;
    JsFuture::from(loaded).await.map_err(|_| Missing)?;
    element.set_attribute("data-loaded", name).map_err(|_| Missing)
}
