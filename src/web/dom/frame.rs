//! Display options (`link::frame`), such as whether the page is embedded. They are read once from
//! the URL and exposed to CSS as attributes.

use super::browser;
use draw::theme::Theme;
use link::Complaint;
use link::frame::{self, Frame, Kind, Show};
use std::cell::RefCell;
use web_sys::{Element, HtmlElement};

thread_local! {
    static FRAME: RefCell<Frame> = RefCell::new(Frame::default());
}

/// Reads the display options from the URL's query string. A page that has only figures has options
/// of its own, for an address that asks for no figure.
pub fn begin() -> Vec<Complaint> {
    let asked = frame::read(&browser::query());
    let own = browser::of_page("data-query").filter(|_| asked.0.kind != Kind::Embed);
    let (frame, bad) = own.map_or(asked, |query| frame::read(&query));
    FRAME.replace(frame);
    apply();
    bad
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

pub fn show() -> Show {
    with(|frame| frame.show)
}

pub fn shows(what: Show) -> bool {
    show().any(what)
}

/// Whether a figure's author has named a part, and does not just get it with the usual ones.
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
    FRAME.with_borrow_mut(|frame| (frame.theme, frame.accent) = (wanted.theme, wanted.accent));
    apply();
}

fn root() -> Option<Element> {
    web_sys::window()?.document()?.document_element()
}

fn apply() {
    let Some(root) = root() else { return };
    let set = |name: &str, value: Option<&str>| {
        let _ = match value {
            Some(value) => root.set_attribute(name, value),
            None => root.remove_attribute(name),
        };
    };
    with(|frame| {
        set(
            "data-theme",
            frame.theme.map(|theme| if theme == Theme::Dark { "dark" } else { "light" }),
        );
        set(
            "data-kind",
            match frame.kind {
                Kind::Page | Kind::Present => None,
                Kind::Embed => Some("embed"),
                Kind::Speaker => Some("speaker"),
                Kind::Handout => Some("handout"),
            },
        );
        set("data-fit", frame.fit.then_some(""));
        let style = wasm_bindgen::JsCast::dyn_ref::<HtmlElement>(&root).map(|root| root.style());
        if let Some(style) = style {
            let _ = match &frame.accent {
                Some(colour) => style
                    .set_property("--accent", colour)
                    .and_then(|()| style.set_property("--on-accent", frame::readable_on(colour))),
                None => style
                    .remove_property("--accent")
                    .and(style.remove_property("--on-accent"))
                    .map(drop),
            };
        }
    });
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
    browser::replace_query(
        &query.trim_start_matches('?').split('&').filter(is_kept).collect::<Vec<_>>().join("&"),
    );
}
