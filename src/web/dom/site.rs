//! The site's other pages and pictures. The single file has them all inside.

use super::ui::{El, el};
use super::{browser, frame};
use crate::markup::address;
use leptos::task::spawn_local;

pub fn is_single_file() -> bool {
    browser::exists("script#program")
}

/// The explainers of a page that has only figures: a saved figure, or a copy with `--only`.
pub fn only_figures() -> Option<String> {
    browser::of_page("data-figures")
}

/// Whether others can open this site's addresses.
pub fn is_public() -> bool {
    let address = browser::public_address();
    address.starts_with("http") && !["http://127.0.0.1:", "http://localhost:"].iter().any(|it| address.starts_with(it))
}

/// The address at which the whole site opens a fragment. `None` for a figure that knows no such site.
pub fn whole_site(fragment: &str) -> Option<String> {
    let site = browser::of_page("data-site").unwrap_or_else(browser::public_address);
    (!site.is_empty()).then(|| site + fragment)
}

/// Lets a link lead to a fragment. A figure stays as it is, and opens the whole site in a new tab. Without one, the link
/// is only its words.
pub fn leading_to(link: El, fragment: &str) -> El {
    if !frame::embedded() {
        return link.attr("href", fragment);
    }
    let address = whole_site(fragment);
    link.attr("href", move || address.clone()).attr("target", "_blank").attr("rel", "noopener")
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
pub fn with_local_links(root: El) -> El {
    for link in root.find_all("a[href*='.html']:not([href*=':'])") {
        let address = href(&link.read("href"));
        link.attr("href", &address);
    }
    if let Some(text) = super::ui::body().find("#licences").node().and_then(|it| it.text_content()) {
        let address = format!("data:text/plain;charset=utf-8,{}", String::from(js_sys::encode_uri_component(&text)));
        root.find("a[href='licences.txt']").attr("href", &address).attr("download", "licences.txt");
    }
    root
}

/// Loads the pictures that name their file in `data-src`, as those of the single file do. It has no stills of articles.
pub fn with_pictures(root: El) -> El {
    for (packed, attribute) in [("data-src", "src"), ("data-srcset", "srcset")] {
        for picture in root.find_all(&format!("[{packed}]:not(.frame *)")) {
            let file = picture.read(packed);
            with_file(picture, attribute, &file);
        }
    }
    root
}

pub fn svg_address(svg: &str) -> String {
    format!("data:image/svg+xml,{}", String::from(js_sys::encode_uri_component(svg)))
}

/// Lets an attribute of a picture name one of the site's files.
fn with_file(picture: El, attribute: &'static str, file: &str) -> El {
    if !is_single_file() {
        return picture.attr(attribute, file);
    }
    let (text, waiting) = (browser::text_of(file), picture.clone());
    spawn_local(async move {
        if let Some(svg) = text.await {
            waiting.attr(attribute, &svg_address(&svg));
        }
    });
    picture
}

pub fn thumbnail(file: &str) -> El {
    with_file(el("img").class("thumbnail").attr("alt", "").attr("loading", "lazy"), "src", file)
}

/// One of the site's addresses, in full.
pub fn public_address(address: &str) -> String {
    let here = browser::public_address();
    let start = if is_single_file() { &here } else { here.trim_end_matches(|letter| letter != '/') };
    [start, &href(address)].concat()
}
