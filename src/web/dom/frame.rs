//! The page's display options (`link::frame::Frame`): whether it is a full page, an embedded figure
//! or a presentation, which parts it shows, and its theme.
//!
//! They are read once from the URL's query string, such as `?embed&theme=dark`, and exposed to CSS
//! as attributes of the root element.

use super::browser;
use draw::theme::Theme;
use link::Complaint;
use link::frame::{self, Frame, Kind, Show};
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

thread_local! {
    static FRAME: RefCell<Frame> = RefCell::new(Frame::default());
}

/// Reads the display options from the URL's query string, and returns what is wrong with them.
pub fn begin() -> Vec<Complaint> {
    let (mut frame, mut complaints) = frame::read(&browser::query());
    // A saved figure or lecture has options of its own. They apply unless the URL asks for an
    // embedded figure.
    if frame.kind != Kind::Embed
        && let Some(saved_query) = browser::of_page("data-query")
    {
        (frame, complaints) = frame::read(&saved_query);
    }

    FRAME.replace(frame);
    expose_to_css();
    complaints
}

fn with<T>(read: impl FnOnce(&Frame) -> T) -> T {
    FRAME.with_borrow(read)
}

pub fn current() -> Frame {
    with(Frame::clone)
}

pub fn kind() -> Kind {
    with(|frame| frame.kind)
}

pub fn embedded() -> bool {
    kind() == Kind::Embed
}

pub fn theme() -> Option<Theme> {
    with(|frame| frame.theme)
}

/// Whether the host page has fixed the embed's height.
pub fn fit() -> bool {
    with(|frame| frame.fit)
}

/// The parts that an embedded figure shows, such as its settings or charts.
pub fn show() -> Show {
    with(|frame| frame.show)
}

pub fn shows(what: Show) -> bool {
    show().any(what)
}

/// Whether an embedded figure's author has asked for a part explicitly. The default parts do not
/// count.
pub fn asks_for(what: Show) -> bool {
    with(|frame| frame.kind == Kind::Embed && frame.show != Show::USUAL && frame.show.any(what))
}

pub fn shows_all() -> bool {
    with(|frame| frame.show == Show::ALL)
}

pub fn autoplay() -> bool {
    with(|frame| frame.autoplay)
}

/// Applies the theme and the accent colour that the host has changed while the figure was open.
pub fn set_look(query: &str) {
    let (wanted, _) = frame::read(query);
    FRAME.with_borrow_mut(|frame| {
        frame.theme = wanted.theme;
        frame.accent = wanted.accent;
    });
    expose_to_css();
}

fn root() -> Option<Element> {
    web_sys::window()?.document()?.document_element()
}

fn expose_to_css() {
    let Some(root) = root() else { return };
    let set = |name: &str, value: Option<&str>| {
        let _ = match value {
            Some(value) => root.set_attribute(name, value),
            None => root.remove_attribute(name),
        };
    };
    with(|frame| {
        let theme = frame.theme.map(|theme| if theme == Theme::Dark { "dark" } else { "light" });
        let kind = match frame.kind {
            Kind::Page | Kind::Present => None,
            Kind::Embed => Some("embed"),
            Kind::Speaker => Some("speaker"),
            Kind::Handout => Some("handout"),
        };
        set("data-theme", theme);
        set("data-kind", kind);
        set("data-fit", frame.fit.then_some(""));
        set_accent(&root, frame.accent.as_deref());
    });
}

/// Sets the accent colour and a text colour that is readable on it. `None` restores the defaults.
fn set_accent(root: &Element, accent: Option<&str>) {
    let Some(root) = root.dyn_ref::<HtmlElement>() else { return };
    let style = root.style();
    if let Some(colour) = accent {
        let _ = style.set_property("--accent", colour);
        let _ = style.set_property("--on-accent", frame::readable_on(colour));
    } else {
        let _ = style.remove_property("--accent");
        let _ = style.remove_property("--on-accent");
    }
}

/// Exposes the current screen's name to CSS as an attribute.
pub fn set_screen(name: &str) {
    if let Some(root) = root() {
        let _ = root.set_attribute("data-screen", name);
    }
}

/// Takes `present` out of the URL, so that neither the next page nor a reload starts a
/// presentation.
pub fn end_presentation() {
    if kind() != Kind::Present {
        return;
    }
    FRAME.with_borrow_mut(|frame| frame.kind = Kind::Page);
    let query = browser::query();
    let is_kept = |option: &&str| frame::read(option).0.kind != Kind::Present;
    let kept: Vec<_> = query.trim_start_matches('?').split('&').filter(is_kept).collect();
    browser::replace_query(&kept.join("&"));
}
