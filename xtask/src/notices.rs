//! The two error pages: for a page that does not exist, and for one that is not available offline.
//! They may be shown at any address, so they must not refer to other files.

use crate::single::policy_hash;
use crate::site::Files;

/// Hosts show this page for an address that has no file.
pub const NOT_FOUND: &str = "404.html";
/// The service worker shows this page without a network, and adds links to the stored articles at
/// the end of `main`.
pub const NOT_STORED: &str = "not-stored.html";

const STYLE: &str = "\
    :root{color-scheme:light dark;--paper:#fbfaf7;--ink:#1c1d20;--blue:#0072b2}\
    @media(prefers-color-scheme:dark){:root{--paper:#131519;--ink:#ece9e2;--blue:#5ab4ee}}\
    body{max-width:34rem;margin:20vh auto;padding:0 20px;background:var(--paper);\
    color:var(--ink);font:17px/1.5 system-ui,sans-serif}\
    h1{font:32px/1.2 Charter,Georgia,'DejaVu Serif',serif}\
    a{color:var(--blue)}\
    h2{margin-top:2em;font-size:17px}\
    li{margin:8px 0}";

/// `url` is the site's address. If it is empty, the way home is the folder of the missing page,
/// because all pages of the site are in one folder.
pub fn pages(url: &str) -> Files {
    let home = if url.is_empty() { "./" } else { url };
    let not_found =
        page("There is no such page", "The address may be mistyped, or cut short.", home);
    let why = "It has not been opened on this device yet. Connect, and reload it. With “Keep \
               everything offline”, at the end of the front page, all pages work without a \
               network.";
    Files::from([
        (NOT_FOUND.into(), not_found),
        (NOT_STORED.into(), page("This page needs a network", why, "./")),
    ])
}

fn page(title: &str, text: &str, home: &str) -> Vec<u8> {
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta http-equiv=\"Content-Security-Policy\" \
         content=\"default-src 'none'; style-src {}\">\n\
         <meta name=\"files\" content=\"files.json\">\n\
         <meta name=\"robots\" content=\"noindex\">\n\
         <title>{title} · Moving Parts</title>\n<style>{STYLE}</style>\n\
         <main><h1>{title}</h1>\n<p>{text}</p>\n\
         <p><a href=\"{home}\">Go to the front page of Moving Parts</a></p></main>\n",
        policy_hash(STYLE)
    )
    .into_bytes()
}
