//! Serves the built page on a free port, as a plain static host does. A test can add scripts that
//! run before the page's.

use std::fs;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE;
use static_server::{Intercept, Server, Site};

use crate::loaded::{self, Topics};

/// State that outlives a server restart within a test: injected scripts, the origin added to the
/// security policy, and the reports that pages send back.
#[derive(Clone, Default)]
pub struct Shared {
    /// A script that runs before the page's own scripts. If it is empty, the page is served as it
    /// was built.
    first: Arc<Mutex<String>>,
    /// The site's origin, which is added to the pages' security policy, as in a build with `--url`.
    policy_origin: Arc<Mutex<String>>,
    reports: Arc<Mutex<Vec<Report>>>,
    /// Whether the real service worker is served. Otherwise a stand-in keeps tests from storing the
    /// whole app.
    works_offline: Arc<AtomicBool>,
    /// Whether browsers may keep files for ten minutes, without asking again.
    is_github_pages: Arc<AtomicBool>,
    /// The topics whose files were asked for.
    topics: Arc<Mutex<Topics>>,
}

/// An error, a warning or a request that `RECORDER` has noticed in a page.
pub struct Report {
    /// The kind of the report: `error`, `warn` or `request`.
    pub kind: String,
    pub text: String,
}

/// A script that reports errors, warnings and requests of a page to this server.
pub const RECORDER: &str = include_str!("recorder.js");

const FIRST: &str = "first-of-all.js";

impl Shared {
    pub fn add_first(&self, script: &str) {
        let mut first = lock(&self.first);
        // Each script gets a block `{ … }` of its own, so that several scripts may use the same
        // names.
        first.push_str(&format!("{{\n{script}\n}}\n"));
    }

    pub fn clear_first(&self) {
        lock(&self.first).clear();
    }

    pub fn serve_service_worker(&self) {
        self.works_offline.store(true, Ordering::Relaxed);
    }

    pub fn cache_as_github_pages(&self) {
        self.is_github_pages.store(true, Ordering::Relaxed);
    }

    pub fn set_policy_origin(&self, origin: &str) {
        *lock(&self.policy_origin) = origin.into();
    }

    pub fn take_reports(&self) -> Vec<Report> {
        std::mem::take(&mut *lock(&self.reports))
    }

    pub fn topics(&self) -> Topics {
        lock(&self.topics).clone()
    }

    fn intercept(&self, dist: &Path) -> Intercept {
        let shared = self.clone();
        let dist = dist.to_path_buf();
        Box::new(move |path| shared.answer(&dist, path))
    }

    /// The content type and body for a path. `None` if the file is to be served as it is.
    fn answer(&self, dist: &Path, path: &str) -> Option<(&'static str, String)> {
        const SCRIPT: &str = "text/javascript; charset=utf-8";
        lock(&self.topics).extend(loaded::topics_of(path));

        if path == FIRST {
            return Some((SCRIPT, lock(&self.first).clone()));
        }
        if path == "service-worker.js" && !self.works_offline.load(Ordering::Relaxed) {
            // WebKit would take an empty script for a new version at every visit.
            return Some((SCRIPT, "// This worker stores nothing.".into()));
        }
        // `RECORDER` reports by requesting `recorded/KIND/TEXT_IN_BASE64`.
        if let Some(report) = path.strip_prefix("recorded/")
            && let Some((kind, encoded)) = report.split_once('/')
        {
            let bytes = URL_SAFE.decode(encoded).unwrap_or_default();
            let text = String::from_utf8_lossy(&bytes).into_owned();
            lock(&self.reports).push(Report { kind: kind.into(), text });
            return Some(("text/plain", String::new()));
        }

        let page = self.changed_page(dist, if path.is_empty() { "index.html" } else { path })?;
        Some(("text/html; charset=utf-8", page))
    }

    /// A page with the added script and origin. `None` if there is nothing to add.
    fn changed_page(&self, dist: &Path, name: &str) -> Option<String> {
        // Only pages that are directly in the served folder are changed. Names with a slash are not
        // read here, because they could lead to files outside the folder.
        let is_page = name.ends_with(".html") && !name.contains('/');
        let origin = lock(&self.policy_origin).clone();
        if !is_page || (lock(&self.first).is_empty() && origin.is_empty()) {
            return None;
        }

        let page = fs::read_to_string(dist.join(name)).ok()?;
        let page = page.replace("'self'", format!("'self' {origin}").trim_end());
        // The added script is loaded from the page's own origin, so that the page's security policy
        // allows it.
        Some(page.replacen("<head>", &format!("<head><script src=\"{FIRST}\"></script>"), 1))
    }
}

/// `prefix` is "/" or a sub-path such as "/docs/figures/". Port 0 stands for any free port.
pub fn serve(dist: &Path, prefix: &str, port: u16, shared: &Shared) -> Result<Server> {
    let start = || {
        let mut site = Site::new(dist).mounted_at(prefix);
        site.intercept = Some(shared.intercept(dist));
        if shared.is_github_pages.load(Ordering::Relaxed) {
            site.cache_control = "max-age=600";
        }
        Server::start(site, port)
    };
    // If an earlier server has only just released the port, one of its connections may still use
    // it. So the new server tries to start for some seconds.
    let mut server = start();
    for _ in 0..20 {
        if port == 0 || server.is_ok() {
            break;
        }
        thread::sleep(Duration::from_millis(250));
        server = start();
    }
    server.with_context(|| format!("could not serve the page on 127.0.0.1:{port}"))
}

/// Locks a mutex, even if a test has panicked while it held the lock.
pub fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
