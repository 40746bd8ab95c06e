//! The site's other pages and pictures. The single file has them all inside.

use super::bind::{self, Bound};
use super::signal::State;
use super::{browser, frame};
use crate::markup::address;
use leptos::prelude::*;
use leptos::task::spawn_local;
use link::frame::Kind;

pub fn is_single_file() -> bool {
    browser::exists("script#program")
}

/// The explainers of a page that has only figures: a saved figure or lecture, or a copy with
/// `--only`.
pub fn only_figures() -> Option<String> {
    browser::of_page("data-figures")
}

/// Whether this page is a lecture that a teacher has saved for students.
pub fn is_students_file() -> bool {
    only_figures().is_some() && frame::kind() == Kind::Present
}

/// Whether a link to this site begins with an address that a browser can open. A file has none,
/// unless it names a host.
pub fn has_web_address() -> bool {
    browser::public_address().starts_with("http")
}

/// Whether others can open this site's addresses.
pub fn is_public() -> bool {
    let address = browser::public_address();
    address.starts_with("http")
        && !["http://127.0.0.1:", "http://localhost:"].iter().any(|it| address.starts_with(it))
}

/// The address at which the whole site opens a fragment. `None` for a figure that knows no such
/// site.
pub fn whole_site(fragment: &str) -> Option<String> {
    let site = browser::of_page("data-site").unwrap_or_else(browser::public_address);
    (!site.is_empty()).then(|| site + fragment)
}

/// The attributes of a link to a fragment. A figure stays as it is, and opens the whole site in a
/// new tab. Without one, the link is only its words.
struct Destination {
    href: Option<String>,
    target: Option<&'static str>,
    rel: Option<&'static str>,
}

impl Destination {
    fn of(fragment: &str) -> Destination {
        if frame::embedded() || only_figures().is_some() {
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

/// What a link needs to lead to one of the site's addresses.
pub fn href(address: &str) -> String {
    if is_single_file() { address::as_fragment(address) } else { address.into() }
}

/// The same for the place in an article at which a topic's or a step's fragment is read.
pub fn article_href(fragment: &str) -> String {
    href(&address::in_article(fragment))
}

pub fn follow(href: &str) {
    let _ = web_sys::window().map(|window| window.location().assign(href));
}

/// Makes the links to other pages within an element work in the single file.
pub fn bind_local_links(root: &Bound) {
    for link in root.find_all("a[href*='.html']:not([href*=':'])") {
        link.set_attr("href", link.get_attr("href").map(|address| href(&address)).as_deref());
    }
    if let Some(link) = root.try_find("a[href='licences.txt']")
        && let Some(text) =
            bind::body().try_find("#licences").and_then(|it| it.element()?.text_content())
    {
        let address = format!(
            "data:text/plain;charset=utf-8,{}",
            String::from(js_sys::encode_uri_component(&text))
        );
        link.set_attr("href", Some(&address)).set_attr("download", Some("licences.txt"));
    }
}

/// Loads the pictures that name their file in `data-src`, as those of the single file do. It has no
/// stills of articles.
pub fn load_pictures(root: &Bound) {
    for (packed, attribute) in [("data-src", "src"), ("data-srcset", "srcset")] {
        for picture in root.find_all(&format!("[{packed}]:not(.frame *)")) {
            let file = picture.get_attr(packed).unwrap_or_default();
            locate_picture(file, move |address| _ = picture.set_attr(attribute, Some(&address)));
        }
    }
}

pub fn svg_address(svg: &str) -> String {
    format!("data:image/svg+xml,{}", String::from(js_sys::encode_uri_component(svg)))
}

/// Calls `show` with the address of one of the site's pictures: at once, or when the single file
/// has unpacked it.
fn locate_picture(file: String, show: impl FnOnce(String) + 'static) {
    if !is_single_file() {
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

/// One of the site's addresses, in full.
pub fn public_address(address: &str) -> String {
    let here = browser::public_address();
    let start =
        if is_single_file() { &here } else { here.trim_end_matches(|letter| letter != '/') };
    [start, &href(address)].concat()
}
