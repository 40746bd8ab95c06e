//! The browser's HTML parser. Its documents run no scripts and load nothing.

use crate::export::pasted_code::Tag;
use wasm_bindgen::prelude::*;
use web_sys::Document;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = DOMParser)]
    type DomParser;

    #[wasm_bindgen(constructor, js_class = "DOMParser")]
    fn new() -> DomParser;

    #[wasm_bindgen(method, catch, js_name = parseFromString)]
    fn parse(this: &DomParser, text: &str, media_type: &str) -> Result<Document, JsValue>;
}

/// The attributes of the first element in `html` that matches the selector.
pub fn find_tag(html: &str, selector: &str) -> Option<Tag> {
    let element =
        DomParser::new().parse(html, "text/html").ok()?.query_selector(selector).ok()??;
    let names = element.get_attribute_names().into_iter().filter_map(|name| name.as_string());
    let with_value = |name: String| element.get_attribute(&name).map(|value| (name, value));
    Some(Tag(names.filter_map(with_value).collect()))
}
