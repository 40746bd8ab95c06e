//! Wrappers for browser APIs. They never throw, even where a sandboxed iframe denies storage,
//! history or the clipboard.

use super::frame;
use draw::theme::Theme;
use explainer::Gutters;
use std::cell::RefCell;
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, Element, Performance, Response, Url, window};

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

/// The clock of the page, or of the worker that this code runs in.
fn performance() -> Option<Performance> {
    js_sys::Reflect::get(&js_sys::global(), &"performance".into()).ok()?.dyn_into().ok()
}

pub fn now_ms() -> f64 {
    performance().map_or(0.0, |performance| performance.now())
}

/// Whether this visit began with a reload.
pub fn was_reloaded() -> bool {
    let visits =
        performance().and_then(|it| call_method(&it, "getEntriesByType", &[&"navigation".into()]));
    visits.is_some_and(|visits| field(&field(&visits, "0"), "type") == "reload")
}

fn matches(query: &str) -> bool {
    window()
        .and_then(|window| window.match_media(query).ok().flatten())
        .is_some_and(|list| list.matches())
}

/// Whether the viewport is so narrow that the diagram goes below the main picture. The breakpoint
/// matches `app.css`.
pub fn is_narrow() -> bool {
    matches("(max-width: 860px)")
}

/// Whether the tab is in the background.
pub fn is_hidden() -> bool {
    web_sys::window().and_then(|window| window.document()).is_some_and(|document| document.hidden())
}

pub fn reduced_motion() -> bool {
    matches("(prefers-reduced-motion: reduce)")
}

pub fn printing() -> bool {
    matches("print")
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
    if matches("(prefers-color-scheme: dark)") { Theme::Dark } else { Theme::Light }
}

pub fn pixel_ratio() -> f64 {
    window().map_or(1.0, |window| window.device_pixel_ratio())
}

/// Width and height of the window, in CSS pixels.
pub fn window_size() -> (f32, f32) {
    let size = |length: Result<JsValue, JsValue>| {
        length.ok().and_then(|it| it.as_f64()).unwrap_or(800.0) as f32
    };
    window()
        .map_or((1280.0, 800.0), |window| (size(window.inner_width()), size(window.inner_height())))
}

/// A slide is at least this many times as wide and as high as its picture's text: 20 px at 1024 ×
/// 720.
const SLIDE_EMS: (f32, f32) = (51.2, 36.0);

/// The size of text in pictures, in CSS pixels. It is larger on large screens, and depends on the
/// window's size in a presentation.
pub fn picture_text(presenting: bool) -> f32 {
    let (width, height) = window_size();
    if presenting {
        (width / SLIDE_EMS.0).min(height / SLIDE_EMS.1).max(14.0)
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
    let lanes = first(".lanes")?.get_bounding_client_rect();
    let line = first(".timeline .scrub")?.get_bounding_client_rect();
    let left = line.left() + HALF_THUMB - lanes.left();
    let right = lanes.right() - line.right() + HALF_THUMB;
    (lanes.width() > 0.0).then_some(Gutters { left: left as f32, right: right as f32 })
}

/// Dispatches a `resize` event, so that all pictures repaint.
pub fn resized() {
    if let (Some(window), Ok(event)) = (window(), web_sys::Event::new("resize")) {
        let _ = window.dispatch_event(&event);
    }
}

pub fn query() -> String {
    window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}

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
    let document = window().and_then(|window| window.document());
    let site = document.and_then(|document| document.query_selector("link[rel=canonical]").ok()?);
    let file = || address.rsplit('/').next().unwrap_or_default().to_string();
    site.and_then(|link| link.get_attribute("href")).unwrap_or_else(file)
}

thread_local! {
    /// The URL fragment that the app last read or wrote.
    static KNOWN: RefCell<String> = const { RefCell::new(String::new()) };
}

fn hash() -> String {
    window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

pub fn fragment() -> String {
    let now = hash();
    KNOWN.set(now.clone());
    now
}

/// The name of the written page that this file is: `kafka` for `kafka.html`.
pub fn own_page() -> Option<String> {
    of_page("data-page")
}

/// An attribute of the page's root.
pub fn of_page(attribute: &str) -> Option<String> {
    window()?.document()?.document_element()?.get_attribute(attribute)
}

/// Replaces the URL fragment without adding a history entry. Does nothing if the browser refuses.
pub fn replace_fragment(fragment: &str) {
    replace_history_entry(fragment, None);
}

/// Like `replace_fragment`, with a text for `history_state`.
pub fn replace_history_entry(fragment: &str, state: Option<&str>) {
    // If the fragment differs from `KNOWN`, the user has just changed it and the browser's event is
    // still pending. Writing now would undo that change.
    if KNOWN.with_borrow(|known| *known != hash()) {
        return;
    }
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        let _ = history.replace_state_with_url(
            &state.map_or(JsValue::NULL, JsValue::from_str),
            "",
            Some(fragment),
        );
        self::fragment();
    }
}

/// Replaces the URL's query string, given without its `?`, and keeps the rest of the history entry.
pub fn replace_query(query: &str) {
    let mark = if query.is_empty() { "" } else { "?" };
    let address = format!("{}{mark}{query}{}", page_address(), hash());
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        let _ = history.replace_state_with_url(
            &history.state().unwrap_or(JsValue::NULL),
            "",
            Some(&address),
        );
    }
}

/// Attaches a text to the current history entry. Back and a reload find it there; a new visit to
/// the same URL does not.
pub fn set_history_state(text: &str) {
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        let _ = history.replace_state(&text.into(), "");
    }
}

pub fn history_state() -> Option<String> {
    window()?.history().ok()?.state().ok()?.as_string()
}

fn first(selector: &str) -> Option<web_sys::HtmlElement> {
    let found = window()?.document()?.query_selector(selector).ok()??;
    found.dyn_into().ok()
}

/// Whether the page has an element that matches the selector.
pub fn exists(selector: &str) -> bool {
    first(selector).is_some()
}

/// The element with the keyboard focus, if it is within one that matches the selector. In WebKit,
/// `:focus` would not find it while the window is not active.
pub fn focused_within(selector: &str) -> Option<Element> {
    window()?
        .document()?
        .active_element()
        .filter(|active| matches!(active.closest(selector), Ok(Some(_))))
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
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(fragment));
        self::fragment();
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
    let Some(document) = window().and_then(|window| window.document()) else { return };
    let (target, name) = match (on, document.document_element()) {
        (true, Some(root)) => (JsValue::from(root), "requestFullscreen"),
        _ if document.fullscreen_element().is_some() => (JsValue::from(document), "exitFullscreen"),
        _ => return,
    };
    let call = js_sys::Reflect::get(&target, &name.into())
        .ok()
        .and_then(|it| it.dyn_into::<js_sys::Function>().ok());
    let promise = call
        .and_then(|call| call.call0(&target).ok())
        .and_then(|it| it.dyn_into::<js_sys::Promise>().ok());
    if let Some(promise) = promise {
        wasm_bindgen_futures::spawn_local(async move {
            let _ = JsFuture::from(promise).await;
        });
    }
}

pub fn is_fullscreen() -> bool {
    window()
        .and_then(|window| window.document())
        .is_some_and(|document| document.fullscreen_element().is_some())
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
    if let Some(document) = window().and_then(|window| window.document()) {
        document.set_title(title);
    }
}

/// Copies a text to the clipboard. `false` if the browser refuses.
pub async fn copy(text: String) -> bool {
    let Some(window) = window() else { return false };
    let navigator: JsValue = window.navigator().into();
    // Without a secure context there is no clipboard, and using it would throw.
    if !js_sys::Reflect::get(&navigator, &"clipboard".into())
        .is_ok_and(|clipboard| clipboard.is_object())
    {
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
        let answer: Response = request?.await.ok()?.dyn_into().ok()?;
        let text = answer.ok().then(|| answer.text().ok()).flatten()?;
        JsFuture::from(text).await.ok()?.as_string()
    }
}

/// Creates a `Blob` of the MIME type `kind` from a string or from bytes.
pub fn blob(part: &JsValue, kind: &str) -> Option<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    // Despite the `str` in its name, this constructor also accepts bytes.
    Blob::new_with_str_sequence_and_options(&js_sys::Array::of1(part), &options).ok()
}

/// Saves a text as a file.
pub fn save(name: &str, kind: &str, text: &str) -> bool {
    blob(&JsValue::from_str(text), kind).is_some_and(|blob| save_file(name, &blob))
}

/// Saves a file. `false` if the browser refuses.
pub fn save_file(name: &str, blob: &Blob) -> bool {
    let saved = || {
        let url = Url::create_object_url_with_blob(blob).ok()?;
        let link = window()?
            .document()?
            .create_element("a")
            .ok()?
            .dyn_into::<web_sys::HtmlElement>()
            .ok()?;
        let _ = link.set_attribute("href", &url);
        let _ = link.set_attribute("download", name);
        link.click();
        // The download starts after the click returns, so the object URL must stay valid for a
        // while.
        after_ms(10_000, move || {
            let _ = Url::revoke_object_url(&url);
        });
        Some(())
    };
    saved().is_some()
}

/// Whether a text field or an open dialog needs the keyboard, which disables the page's shortcuts.
pub fn is_typing() -> bool {
    let Some(document) = window().and_then(|window| window.document()) else { return false };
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

/// The element with the keyboard focus, and whether it is visible: on the screen and not covered by
/// messages.
fn focused() -> Option<(Element, bool)> {
    let active =
        window()?.document()?.active_element().filter(|active| active.tag_name() != "BODY")?;
    let height = window()
        .and_then(|window| window.inner_height().ok())
        .and_then(|it| it.as_f64())
        .unwrap_or(0.0);
    let place = active.get_bounding_client_rect();
    let notes = first(".notes").filter(|notes| !notes.contains(Some(active.as_ref())));
    // Avoids `clamp`, whose panic message adds 8 KB to the binary.
    let cover = notes
        .map_or(0.0, |notes| notes.get_bounding_client_rect().bottom().max(0.0).min(height * 0.5));
    let hidden =
        (place.top() < cover || place.bottom() > height) && place.height() < height - cover;
    Some((active, !hidden))
}

/// Scrolls to the element with the keyboard focus if it is not visible.
pub fn keep_focus_on_screen() {
    if let Some((active, false)) = focused() {
        scroll_into_view(&active, "center");
    }
}

/// Scrolls just far enough to show an element.
pub fn scroll_to_show(element: &Element) {
    scroll_into_view(element, "nearest");
}

fn scroll_into_view(element: &Element, block: &str) {
    let scroll = js_sys::Reflect::get(element, &"scrollIntoView".into());
    if let Some(scroll) = scroll.ok().and_then(|it| it.dyn_into::<js_sys::Function>().ok()) {
        let _ = scroll.call1(element, &object(&[("block", block.into())]));
    }
}

/// The tag of the element with the keyboard focus, such as `BUTTON`.
pub fn active_tag() -> String {
    let document = window().and_then(|window| window.document());
    document
        .and_then(|document| document.active_element())
        .map_or(String::new(), |element| element.tag_name())
}

/// Blurs the focused button so that keyboard shortcuts work. Buttons in dialogs keep the focus,
/// since shortcuts are off there.
pub fn leave_button() {
    let active = window()
        .and_then(|window| window.document())
        .and_then(|document| document.active_element());
    let button = active.filter(|it| {
        it.matches("button, .fold > summary") == Ok(true)
            && !matches!(it.closest("dialog"), Ok(Some(_)))
    });
    if let Some(button) = button.and_then(|it| it.dyn_into::<web_sys::HtmlElement>().ok()) {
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

/// A property of a message from another window; `undefined` if the message is not an object.
pub fn field(data: &JsValue, name: &str) -> JsValue {
    if !data.is_object() {
        return JsValue::UNDEFINED;
    }
    js_sys::Reflect::get(data, &JsValue::from_str(name)).unwrap_or(JsValue::UNDEFINED)
}

/// Calls a method of an object. `None` if it is missing or throws.
pub fn call_method(object: &JsValue, name: &str, arguments: &[&JsValue]) -> Option<JsValue> {
    field(object, name)
        .dyn_ref::<js_sys::Function>()?
        .apply(object, &js_sys::Array::from_iter(arguments))
        .ok()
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
