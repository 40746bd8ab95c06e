//! Helpers for tests of embedded figures: somebody else's page, and the `<moving-parts>` elements in
//! it. In such a page's HTML, `FIGURES/` is replaced by the address of our site.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use serde_json::Value;
use static_server::{Server, Site};

use crate::page::{Page, equal};

/// A host page that embeds figures. It is served from a different port, so the figures are
/// cross-origin.
pub struct Host {
    pub server: Server,
    pub folder: PathBuf,
}

impl Drop for Host {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
    }
}

impl Host {
    pub fn new(page: &Page, html: &str) -> Result<Host> {
        let name = format!(
            "moving-parts-host-{}-{}",
            std::process::id(),
            page.url().replace(|c: char| !c.is_ascii_digit(), "")
        );
        let folder = std::env::temp_dir().join(name);
        fs::create_dir_all(&folder)?;
        let html = html.replace("FIGURES/", &page.url());
        fs::write(folder.join("index.html"), html)?;
        fs::write(folder.join("favicon.ico"), "")?;
        let server =
            Server::start(Site::new(&folder), 0).context("could not start the host's server")?;
        // An earlier test’s service worker on this port would answer in place of the host.
        page.forget_origin(&server)?;
        Ok(Host { server, folder })
    }

    pub fn open(page: &Page, html: &str) -> Result<Host> {
        let host = Host::new(page, html)?;
        page.goto(&host.server.url())?;
        Ok(host)
    }
}

/// Waits until the figure is there, and returns its `state()`.
pub fn state(page: &Page, css: &str) -> Result<Value> {
    page.wait_until(&format!(
        "customElements.get('moving-parts') && document.querySelector('{css}')"
    ))?;
    page.eval(&format!("document.querySelector('{css}').state()"))
}

/// Waits until a figure on the screen has replaced its poster, and so has its own height.
pub fn wait_painted(page: &Page, css: &str) -> Result<()> {
    page.wait_until(&format!(
        "document.querySelector('{css}').shadowRoot?.querySelector('iframe.ready')"
    ))
}

/// Checks that all requests went to the figures' server or to the host page's server, and that
/// there were no errors.
pub fn assert_only(page: &Page, host: &Host) -> Result<()> {
    let foreign = page.foreign_requests()?;
    let strange: Vec<_> =
        foreign.iter().filter(|url| !url.starts_with(&host.server.origin())).collect();
    ensure!(strange.is_empty(), "requests to other servers: {strange:?}");
    equal("errors", page.errors()?, vec![])
}

const SHELL: &str = "<!doctype html><html lang=en><head><meta charset=utf-8><title>A \
                     page</title>HEAD</head><body>BODY</body></html>";

pub fn html(head: &str, body: &str) -> String {
    SHELL.replace("HEAD", head).replace("BODY", body)
}

pub const SCRIPT: &str = "<script src=\"FIGURES/embed.js\"></script>";
