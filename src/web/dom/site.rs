//! Links to the site's other pages, and the URLs of its images.
//!
//! Both depend on how the app was delivered:
//! - The *hosted site* has a file for each page, such as `kafka.html`.
//! - The *single file* is one HTML file that contains all pages and images. Its links are
//!   fragments.
//! - A *saved figure or lecture* contains only a few topics, and links to the hosted site.

use super::bind::{self, Bound};
use super::signal::State;
use super::{browser, frame};
use crate::markup::address;
use crate::markup::handle::{self, Handle};
use leptos::prelude::*;
use leptos::task::spawn_local;
use link::frame::Kind;

pub fn is_single_file() -> bool {
    browser::exists("script#program")
}

/// If this is a saved figure or lecture, or a copy made with `--only`: the slugs of the topics that
/// it contains, separated by spaces.
pub fn included_topics() -> Option<String> {
    browser::of_page("data-figures")
}

/// Whether this page is a lecture that a teacher has saved for students.
pub fn is_students_file() -> bool {
    included_topics().is_some() && frame::kind() == Kind::Present
}

/// Whether this site has an HTTP address for links to share. A local file has none, unless it names
/// a canonical URL.
pub fn has_web_address() -> bool {
    browser::public_address().starts_with("http")
}

/// Whether others can open this site's addresses.
pub fn is_public() -> bool {
    let address = browser::public_address();
    let is_local =
        address.starts_with("http://127.0.0.1:") || address.starts_with("http://localhost:");
    address.starts_with("http") && !is_local
}

/// The URL that opens a fragment on the full site. `None` in a saved figure that does not know
/// where that site is.
pub fn whole_site(fragment: &str) -> Option<String> {
    let site = browser::of_page("data-site").unwrap_or_else(browser::public_address);
    (!site.is_empty()).then(|| site + fragment)
}

/// The attributes of a link to a fragment. In a figure, the link opens the full site in a new tab.
/// If that site is unknown, it has no `href` and is plain text.
struct Destination {
    href: Option<String>,
    target: Option<&'static str>,
    rel: Option<&'static str>,
}

impl Destination {
    fn of(fragment: &str) -> Destination {
        if frame::embedded() || included_topics().is_some() {
            Destination {
                href: whole_site(fragment),
                target: Some("_blank"),
                rel: Some("noopener"),
            }
        } else {
            Destination { href: Some(fragment.into()), target: None, rel: None }
        }
    }
}

/// A link to a fragment that also works in an embedded figure.
#[component]
pub fn SiteLink(
    #[prop(into)] fragment: String,
    #[prop(optional)] class: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    let Destination { href, target, rel } = Destination::of(&fragment);
    view! { <a class=class href=href target=target rel=rel>{children()}</a> }
}

/// Makes a prerendered link behave like a `SiteLink`.
pub fn bind_site_link(link: &Bound, fragment: &str) {
    let Destination { href, target, rel } = Destination::of(fragment);
    link.set_attr("href", href.as_deref()).set_attr("target", target).set_attr("rel", rel);
}

/// The `href` for one of the site's pages, such as `kafka.html`. In the single file it is a
/// fragment.
pub fn href(address: &str) -> String {
    if is_single_file() { address::as_fragment(address) } else { address.into() }
}

/// The `href` for the place in an article that corresponds to a topic's or a step's fragment.
pub fn article_href(fragment: &str) -> String {
    href(&address::in_article(fragment))
}

/// Navigates to `href`, as a click on a link would.
pub fn follow(href: &str) {
    let _ = web_sys::window().map(|window| window.location().assign(href));
}

/// Makes the links to other pages within an element work in the single file.
pub fn bind_local_links(root: &Bound) {
    // An `href` with a colon is an absolute URL, which leads to another site.
    for link in root.select_all("a[href*='.html']:not([href*=':'])") {
        let local_href = link.get_attr("href").map(|address| href(&address));
        link.set_attr("href", local_href.as_deref());
    }

    // The single file contains the licences as an element, and offers them as a download.
    if let Some(link) = root.select("a[href='licences.txt']")
        && let Some(licences) = bind::body().select("#licences")
        && let Some(text) = licences.element().and_then(|element| element.text_content())
    {
        let encoded = String::from(js_sys::encode_uri_component(&text));
        let address = format!("data:text/plain;charset=utf-8,{encoded}");
        link.set_attr("href", Some(&address)).set_attr("download", Some("licences.txt"));
    }
}

/// Loads the images that name their file in `data-src` or `data-srcset`, as the images in the
/// single file and the development build do. Skips the placeholders of an article's figures, which
/// both lack.
pub fn load_pictures(root: &Bound) {
    let frame = handle::FRAME.selector();
    for (packed, attribute) in [("data-src", "src"), ("data-srcset", "srcset")] {
        for picture in root.select_all(&format!("[{packed}]:not({frame} *)")) {
            let file = picture.get_attr(packed).unwrap_or_default();
            locate_picture(file, move |address| _ = picture.set_attr(attribute, Some(&address)));
        }
    }
}

/// A `data:` URL for an SVG image.
pub fn svg_address(svg: &str) -> String {
    format!("data:image/svg+xml,{}", String::from(js_sys::encode_uri_component(svg)))
}

/// Calls `show` with the address of one of the site's pictures: at once, or when the single file
/// has unpacked it or the development build has drawn it.
fn locate_picture(file: String, show: impl FnOnce(String) + 'static) {
    let is_on_server = !is_single_file() && !cfg!(feature = "development");
    if is_on_server {
        return show(file);
    }
    let text = browser::text_of(&file);
    spawn_local(async move {
        if let Some(svg) = text.await {
            show(svg_address(&svg));
        }
    });
}

#[component]
pub fn Thumbnail(file: String) -> impl IntoView {
    let src = State::new(None);
    locate_picture(file, move |address| _ = src.set(Some(address)));
    view! { <img class="thumbnail" alt="" loading="lazy" src=move || src.get() /> }
}

/// The absolute URL of one of the site's pages, such as `kafka.html`.
pub fn public_address(address: &str) -> String {
    let page_url = browser::public_address();
    let folder_url = page_url.trim_end_matches(|letter| letter != '/');
    let base = if is_single_file() { &page_url } else { folder_url };
    format!("{base}{}", href(address))
}
