//! Shows a page that the build has prerendered as HTML: an article, or the front page.
//!
//! If the browser has loaded that page's own file, the content is already in the document.
//! Otherwise this module fetches the file and inserts its content. Either way, the reader comes back
//! to their place.

use super::bind::{self, Bound};
use super::owned::listen;
use super::reading_place::ReadingPlace;
use super::{browser, markup, site};
use crate::markup::address::{self, MARKS};
use crate::markup::handle::{self, Handle};
use leptos::ev;
use leptos::prelude::*;

/// The content of a prerendered page.
pub enum Written {
    /// It is already in the document.
    InPage,
    /// Its HTML, which is not in the document yet.
    Fetched(String),
}

fn root() -> Option<Bound> {
    bind::body().try_find(handle::WRITTEN)
}

/// The name of the page that is shown; empty if there is none.
pub fn shown() -> String {
    root().map(|root| root.data(handle::WRITTEN)).unwrap_or_default()
}

/// The element whose id is the URL fragment.
pub fn target() -> Option<web_sys::Element> {
    web_sys::window()?.document()?.get_element_by_id(browser::fragment().trim_start_matches('#'))
}

/// Whether the page that is shown contains the section that the URL fragment names. A
/// `handle::FORWARD` does not count: it only links to that section on another page.
pub fn has_target() -> bool {
    target().is_some_and(|place| place.matches(&handle::FORWARD.selector()) == Ok(false))
}

pub fn remove() {
    if let Some(root) = root() {
        root.remove();
        browser::scroll_to(0.0);
    }
}

/// Requests the content of `NAME.html` at once, unless it is here. `None` if it cannot be loaded.
pub fn load(name: &str) -> impl Future<Output = Option<Written>> + use<> {
    let request = (shown() != name).then(|| browser::text_of(&address::article(name)));
    async move {
        let Some(request) = request else { return Some(Written::InPage) };
        let file = request.await?;

        let [start_mark, end_mark] = MARKS;
        let (_, rest) = file.split_once(start_mark)?;
        let (content, _) = rest.split_once(end_mark)?;
        Some(Written::Fetched(content.into()))
    }
}

impl Written {
    /// Shows the content, and returns its outermost element for the screen to attach behaviour to.
    pub fn mount(self) -> Bound {
        let is_fetched = matches!(self, Written::Fetched(_));
        if let Written::Fetched(html) = self {
            insert(&html);
        }
        let root = bind::body().find(handle::WRITTEN);
        site::bind_local_links(&root);
        site::load_pictures(&root);
        root.set_attr("data-alive", Some(""));
        let name = shown();
        // A file that a link has loaded begins at its top, as any other does.
        if let Some(place) =
            ReadingPlace::take(&name).filter(|_| is_fetched || browser::is_revisit())
        {
            place.restore(&root);
        }
        // Any click may lead to another screen.
        let shown = root.clone();
        let keep_place = move || ReadingPlace::of(&shown).store(&name);
        let on_click = keep_place.clone();
        root.on(ev::click, move |_| on_click());
        listen(&window(), ev::pagehide, move |_| keep_place());
        root
    }
}

/// Adds fetched content to the document, and sets the focus and the scroll position as the browser
/// would after loading that page.
fn insert(html: &str) {
    remove();
    let root = markup::parse(html);
    if let Some((body, root)) = document().body().zip(root.element()) {
        let _ = body.append_child(root);
    }
    let place = target();
    // A step of an essay has no heading, and takes the focus itself.
    let section = place.clone().map_or(root, Bound::from);
    section.select("h1, h2, h3").unwrap_or(section).set_attr("tabindex", Some("-1")).focus();
    match place {
        Some(place) => place.scroll_into_view(),
        None => browser::scroll_to(0.0),
    }
}
