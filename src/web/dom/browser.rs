//! Wrappers for browser APIs. They never throw, even where a sandboxed iframe denies storage,
//! history or the clipboard.

use super::frame;
use draw::theme::Theme;
use explainer::Gutters;
use std::cell::RefCell;
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, BlobPropertyBag, Document, Element, History, HtmlElement, Performance, Response, Url,
    window,
};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = setTimeout)]
    fn set_timeout(run: &JsValue, ms: u32) -> JsValue;
}

/// Runs a closure after `ms` milliseconds, with no handle to keep alive. Unlike `Timeout::forget`,
/// this does not leak the closure.
pub fn after_ms(ms: u32, run: impl FnOnce() + 'static) {
    set_timeout(&Closure::once_into_js(run), ms);
}

/// `None` in a worker.
fn document() -> Option<Document> {
    window()?.document()
}

fn history() -> Option<History> {
    window()?.history().ok()
}

/// The clock of the page, or of the worker that this code runs in.
fn performance() -> Option<Performance> {
    js_sys::Reflect::get(&js_sys::global(), &"performance".into()).ok()?.dyn_into().ok()
}

pub fn now_ms() -> f64 {
    performance().map_or(0.0, |performance| performance.now())
}

/// Whether this visit began with a reload.
pub fn was_reloaded() -> bool {
    let Some(performance) = performance() else { return false };
    let visits = call_method(&performance, "getEntriesByType", &[&"navigation".into()]);
    visits.is_some_and(|visits| field(&field(&visits, "0"), "type") == "reload")
}

fn matches_media(query: &str) -> bool {
    window()
        .and_then(|window| window.match_media(query).ok().flatten())
        .is_some_and(|list| list.matches())
}

/// Whether the viewport is so narrow that the diagram goes below the main picture. The breakpoint
/// matches `app.css`.
pub fn is_narrow() -> bool {
    matches_media("(max-width: 860px)")
}

/// Whether the tab is in the background.
pub fn is_hidden() -> bool {
    document().is_some_and(|document| document.hidden())
}

pub fn reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

pub fn printing() -> bool {
    matches_media("print")
}

/// The theme for painting: light when printing, else the theme in the URL, else the browser's or
/// system's preference.
pub fn theme() -> Theme {
    // Paper is white, so printing uses the light theme.
    if printing() {
        return Theme::Light;
    }
    if let Some(theme) = frame::theme() {
        return theme;
    }
    if matches_media("(prefers-color-scheme: dark)") { Theme::Dark } else { Theme::Light }
}

pub fn pixel_ratio() -> f64 {
    window().map_or(1.0, |window| window.device_pixel_ratio())
}

/// Width and height of the window, in CSS pixels.
pub fn window_size() -> (f32, f32) {
    let size = |length: Result<JsValue, JsValue>| {
        length.ok().and_then(|length| length.as_f64()).unwrap_or(800.0) as f32
    };
    window()
        .map_or((1280.0, 800.0), |window| (size(window.inner_width()), size(window.inner_height())))
}

/// The smallest size of a slide, in multiples of its picture's text size. A window of 1024 × 720
/// gets text of 20 px.
const SLIDE_WIDTH_EMS: f32 = 51.2;
const SLIDE_HEIGHT_EMS: f32 = 36.0;

/// The size of text in pictures, in CSS pixels. It is larger on large screens, and depends on the
/// window's size in a presentation.
pub fn picture_text(presenting: bool) -> f32 {
    let (width, height) = window_size();
    if presenting {
        (width / SLIDE_WIDTH_EMS).min(height / SLIDE_HEIGHT_EMS).max(14.0)
    } else if width >= 1_800.0 {
        16.0
    } else {
        14.0
    }
}

/// Half the width of the play bar's thumb, in pixels. At both ends, the thumb's middle is this far
/// inside the slider.
const HALF_THUMB: f64 = 7.0;

/// The left and right insets of the play bar's track, relative to the diagram below it. `None`
/// without such a diagram.
pub fn gutters() -> Option<Gutters> {
    let diagram = first(".lanes")?.get_bounding_client_rect();
    let track = first(".timeline .scrub")?.get_bounding_client_rect();
    let left = track.left() + HALF_THUMB - diagram.left();
    let right = diagram.right() - track.right() + HALF_THUMB;
    (diagram.width() > 0.0).then_some(Gutters { left: left as f32, right: right as f32 })
}

/// Dispatches a `resize` event, so that all pictures repaint.
pub fn resized() {
    if let (Some(window), Ok(event)) = (window(), web_sys::Event::new("resize")) {
        let _ = window.dispatch_event(&event);
    }
}

/// The URL's query string, with its `?`.
pub fn query() -> String {
    window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}

/// The page's whole URL.
pub fn here() -> String {
    window().and_then(|window| window.location().href().ok()).unwrap_or_default()
}

/// The page's URL without query and fragment.
pub fn page_address() -> String {
    here().split(['#', '?']).next().unwrap_or_default().to_string()
}

/// The page's URL for sharing. A `file:` URL is replaced with the canonical URL, or else with the
/// bare file name, so that local paths do not leak.
pub fn public_address() -> String {
    let address = page_address();
    if !address.starts_with("file:") {
        return address;
    }
    let canonical =
        document().and_then(|document| document.query_selector("link[rel=canonical]").ok()?);
    let file_name = || address.rsplit('/').next().unwrap_or_default().to_string();
    canonical.and_then(|link| link.get_attribute("href")).unwrap_or_else(file_name)
}

thread_local! {
    /// The URL fragment that the app last read or wrote.
    static SEEN_FRAGMENT: RefCell<String> = const { RefCell::new(String::new()) };
}

fn hash() -> String {
    window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

/// The URL fragment, with its `#`. Also records that the app has seen it.
pub fn fragment() -> String {
    let current = hash();
    SEEN_FRAGMENT.set(current.clone());
    current
}

/// The name of the prerendered page that the browser has loaded: `kafka` for `kafka.html`.
pub fn own_page() -> Option<String> {
    of_page("data-page")
}

/// An attribute of the `<html>` element.
pub fn of_page(attribute: &str) -> Option<String> {
    document()?.document_element()?.get_attribute(attribute)
}

/// Replaces the URL fragment without adding a history entry. Does nothing if the browser refuses.
pub fn replace_fragment(fragment: &str) {
    replace_history_entry(fragment, None);
}

/// Like `replace_fragment`, with a text for `history_state`.
pub fn replace_history_entry(fragment: &str, state: Option<&str>) {
    // If the app has not seen the current fragment, the user has just changed it and the browser's
    // event is still pending. Writing now would undo that change.
    if SEEN_FRAGMENT.with_borrow(|seen| *seen != hash()) {
        return;
    }
    if let Some(history) = history() {
        let state = state.map_or(JsValue::NULL, JsValue::from_str);
        let _ = history.replace_state_with_url(&state, "", Some(fragment));
        SEEN_FRAGMENT.set(hash());
    }
}

/// Replaces the URL's query string, given without its `?`, and keeps the rest of the history entry.
pub fn replace_query(query: &str) {
    let mark = if query.is_empty() { "" } else { "?" };
    let address = format!("{}{mark}{query}{}", page_address(), hash());
    if let Some(history) = history() {
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(&address));
    }
}

/// Attaches a text to the current history entry. Back and a reload find it there; a new visit to
/// the same URL does not.
pub fn set_history_state(text: &str) {
    if let Some(history) = history() {
        let _ = history.replace_state(&text.into(), "");
    }
}

pub fn history_state() -> Option<String> {
    history()?.state().ok()?.as_string()
}

/// The first element that matches the selector.
fn first(selector: &str) -> Option<HtmlElement> {
    let found = document()?.query_selector(selector).ok()??;
    found.dyn_into().ok()
}

/// Whether the page has an element that matches the selector.
pub fn exists(selector: &str) -> bool {
    first(selector).is_some()
}

/// The element with the keyboard focus, if it is within one that matches the selector. In WebKit,
/// `:focus` would not find it while the window is not active.
pub fn focused_within(selector: &str) -> Option<Element> {
    document()?.active_element().filter(|active| is_within(active, selector))
}

/// Whether the element or one of its ancestors matches the selector.
fn is_within(element: &Element, selector: &str) -> bool {
    matches!(element.closest(selector), Ok(Some(_)))
}

/// Moves the keyboard focus to the element `to` if the focused element is within `from`. Both are
/// selectors.
pub fn move_focus(from: &str, to: &str) {
    if focused_within(from).is_some() {
        focus(to);
    }
}

/// Gives an element the keyboard focus.
pub fn focus(selector: &str) {
    if let Some(found) = first(selector) {
        let _ = found.focus();
    }
}

/// Sets the URL fragment and adds a history entry, so that Back restores the previous fragment.
pub fn push_fragment(fragment: &str) {
    if let Some(history) = history() {
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(fragment));
        SEEN_FRAGMENT.set(hash());
    }
}

/// Follows a link within the page.
pub fn go_to(fragment: &str) {
    if let Some(window) = window() {
        let _ = window.location().set_hash(fragment);
    }
}

/// Like `go_to`, but Back skips the current address.
pub fn redirect_to(fragment: &str) {
    let _ = window().map(|window| window.location().replace(fragment));
}

pub fn print() {
    let _ = window().map(|window| window.print());
}

/// The page's origin, as other windows see it. A file has the origin “null”.
pub fn origin() -> String {
    let origin = window().and_then(|window| js_sys::Reflect::get(&window, &"origin".into()).ok());
    origin.and_then(|origin| origin.as_string()).unwrap_or_default()
}

/// Enters or leaves full screen. If the browser refuses, nothing happens.
pub fn fullscreen(on: bool) {
    let Some(document) = document() else { return };
    let result = if on && let Some(root) = document.document_element() {
        call_method(&root, "requestFullscreen", &[])
    } else if document.fullscreen_element().is_some() {
        call_method(&document, "exitFullscreen", &[])
    } else {
        return;
    };

    // Awaiting the promise keeps a refusal from being reported as an unhandled rejection.
    if let Some(promise) = result.and_then(|result| result.dyn_into::<js_sys::Promise>().ok()) {
        wasm_bindgen_futures::spawn_local(async move {
            let _ = JsFuture::from(promise).await;
        });
    }
}

pub fn is_fullscreen() -> bool {
    document().is_some_and(|document| document.fullscreen_element().is_some())
}

/// Opens another view of this page, such as the handout, in a new tab. `kind` is the query string
/// that selects the view.
pub fn open_in_new_tab(kind: &str, fragment: &str) {
    open(&format!("{}?{kind}{fragment}", page_address()));
}

/// Opens an address in a new tab.
pub fn open(address: &str) {
    let _ = window().map(|window| window.open_with_url_and_target(address, "_blank"));
}

/// The shareable URL for `fragment`, without this page's query string.
pub fn address(fragment: &str) -> String {
    public_address() + fragment
}

pub fn set_title(title: &str) {
    if let Some(document) = document() {
        document.set_title(title);
    }
}

/// Copies a text to the clipboard. `false` if the browser refuses.
pub async fn copy(text: String) -> bool {
    let Some(window) = window() else { return false };
    let navigator: JsValue = window.navigator().into();
    // Without a secure context there is no clipboard, and using it would throw.
    if !field(&navigator, "clipboard").is_object() {
        return false;
    }
    JsFuture::from(window.navigator().clipboard().write_text(&text)).await.is_ok()
}

#[wasm_bindgen::prelude::wasm_bindgen]
extern "C" {
    /// Binds `fetch` rather than `window.fetch`, because the single-file build shadows `fetch` with
    /// its own version.
    #[wasm_bindgen(catch)]
    fn fetch(file: &str) -> Result<js_sys::Promise, JsValue>;
}

/// The content of a `meta` element in the head of the page.
pub fn meta(name: &str) -> Option<String> {
    first(&format!("meta[name={name}]"))?.get_attribute("content")
}

/// Fetches a text file by a URL relative to the page. The request starts at once, not when the
/// result is awaited. Returns `None` on failure.
pub fn text_of(file: &str) -> impl Future<Output = Option<String>> + use<> {
    let request = fetch(file).ok().map(JsFuture::from);
    async move {
        let response: Response = request?.await.ok()?.dyn_into().ok()?;
        if !response.ok() {
            return None;
        }
        JsFuture::from(response.text().ok()?).await.ok()?.as_string()
    }
}

/// Creates a `Blob` of the MIME type `kind` from a string or from bytes.
pub fn blob(part: &JsValue, kind: &str) -> Option<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    // Despite the `str` in its name, this constructor also accepts bytes.
    Blob::new_with_str_sequence_and_options(&js_sys::Array::of1(part), &options).ok()
}

/// Saves a text as a file of the MIME type `kind`. `false` if the browser refuses.
pub fn save(name: &str, kind: &str, text: &str) -> bool {
    blob(&JsValue::from_str(text), kind).is_some_and(|blob| save_file(name, &blob))
}

/// Saves a file. `false` if the browser refuses.
pub fn save_file(name: &str, blob: &Blob) -> bool {
    click_download_link(name, blob).is_some()
}

fn click_download_link(name: &str, blob: &Blob) -> Option<()> {
    let url = Url::create_object_url_with_blob(blob).ok()?;
    let link: HtmlElement = document()?.create_element("a").ok()?.dyn_into().ok()?;
    let _ = link.set_attribute("href", &url);
    let _ = link.set_attribute("download", name);
    link.click();

    // The download starts after the click returns, so the object URL must stay valid for a while.
    after_ms(10_000, move || {
        let _ = Url::revoke_object_url(&url);
    });
    Some(())
}

/// Whether a text field or an open dialog needs the keyboard, which disables the page's shortcuts.
pub fn is_typing() -> bool {
    let Some(document) = document() else { return false };
    if matches!(document.query_selector("dialog[open]"), Ok(Some(_))) {
        return true;
    }
    let Some(element) = document.active_element() else { return false };
    match element.tag_name().as_str() {
        "TEXTAREA" | "SELECT" => true,
        "INPUT" => element.get_attribute("type").as_deref() != Some("range"),
        _ => false,
    }
}

/// Whether an element is partly outside the window or behind the messages at its top, although it
/// would fit below them.
fn needs_scrolling(element: &Element) -> bool {
    let window_height =
        window().and_then(|window| window.inner_height().ok()?.as_f64()).unwrap_or(0.0);
    let rect = element.get_bounding_client_rect();

    let messages = first(".notes").filter(|messages| !messages.contains(Some(element.as_ref())));
    let covered_height = messages.map_or(0.0, |messages| {
        // Avoids `clamp`, whose panic message adds 8 KB to the binary.
        messages.get_bounding_client_rect().bottom().max(0.0).min(window_height * 0.5)
    });

    let is_cut_off = rect.top() < covered_height || rect.bottom() > window_height;
    let would_fit = rect.height() < window_height - covered_height;
    is_cut_off && would_fit
}

fn active_element() -> Option<Element> {
    document()?.active_element()
}

/// Scrolls to the element with the keyboard focus if it is not visible.
pub fn keep_focus_on_screen() {
    if let Some(active) = active_element()
        && active.tag_name() != "BODY"
        && needs_scrolling(&active)
    {
        scroll_into_view(&active, "center");
    }
}

/// Scrolls just far enough to show an element.
pub fn scroll_to_show(element: &Element) {
    scroll_into_view(element, "nearest");
}

/// `block` is the vertical alignment, as in JavaScript's `scrollIntoView`.
fn scroll_into_view(element: &Element, block: &str) {
    call_method(element, "scrollIntoView", &[&object(&[("block", block.into())])]);
}

/// The tag of the element with the keyboard focus, such as `BUTTON`.
pub fn active_tag() -> String {
    active_element().map_or(String::new(), |element| element.tag_name())
}

/// Blurs the focused button so that keyboard shortcuts work. Buttons in dialogs keep the focus,
/// since shortcuts are off there.
pub fn leave_button() {
    let Some(active) = active_element() else { return };
    let is_button = active.matches("button, .fold > summary") == Ok(true);
    if is_button
        && !is_within(&active, "dialog")
        && let Some(button) = active.dyn_ref::<HtmlElement>()
    {
        let _ = button.blur();
    }
}

/// Makes a JavaScript object from pairs of name and value, for a message to another window.
pub fn object(parts: &[(&str, JsValue)]) -> JsValue {
    let object = js_sys::Object::new();
    for (name, value) in parts {
        let _ = js_sys::Reflect::set(&object, &JsValue::from_str(name), value);
    }
    object.into()
}

/// A property of a JavaScript value; `undefined` if the value is not an object.
pub fn field(data: &JsValue, name: &str) -> JsValue {
    if !data.is_object() {
        return JsValue::UNDEFINED;
    }
    js_sys::Reflect::get(data, &JsValue::from_str(name)).unwrap_or(JsValue::UNDEFINED)
}

/// Calls a method of an object. `None` if it is missing or throws.
pub fn call_method(object: &JsValue, name: &str, arguments: &[&JsValue]) -> Option<JsValue> {
    let method: js_sys::Function = field(object, name).dyn_into().ok()?;
    let arguments: js_sys::Array = arguments.iter().collect();
    method.apply(object, &arguments).ok()
}

/// Whether the browser has loaded this file for a reload, Back or Forward.
pub fn is_revisit() -> bool {
    let performance = field(&js_sys::global(), "performance");
    let entries = call_method(&performance, "getEntriesByType", &[&"navigation".into()]);
    let kind = field(&field(&entries.unwrap_or_default(), "0"), "type").as_string();
    kind.is_some_and(|kind| kind == "reload" || kind == "back_forward")
}

/// The reader's clock, in seconds since 1970.
pub fn clock_s() -> u64 {
    (js_sys::Date::now() / 1_000.0) as u64
}

pub fn scroll_to(y: f64) {
    if let Some(window) = window() {
        window.scroll_to_with_x_and_y(0.0, y);
    }
}

pub fn scroll_y() -> f64 {
    window().and_then(|window| window.scroll_y().ok()).unwrap_or(0.0)
}
