//! Reports the progress of a build to open pages, and serves a waiting page until the first build
//! is ready.
//!
//! Pages use long polling: `status.js` requests `/__dev/after/VERSION`, and gets its answer when
//! the status has a newer version.

use std::path::Path;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use static_server::{Site, content_type};

use crate::prebuilt::Prebuilt;

/// The server adds this to each page; `dist/` never contains it.
const HEAD_TAIL: &str = "<link rel=\"stylesheet\" href=\"/__dev/status.css\"><script \
                         src=\"/__dev/status.js\" defer></script>";
const SCRIPT: &str = include_str!("status.js");
/// The line of `status.js` into which the current status is written.
const FIRST_REPORT: &str = "const FIRST_REPORT = null;";
/// The waiting page links to the latest release in place of this comment.
const RELEASE_MARK: &str = "<!-- release -->";
const RELEASE_PATH: &str = "__dev/release.html";
/// How long a polling request waits for a change.
const LONGEST_WAIT: Duration = Duration::from_secs(20);

pub struct Status {
    is_watching: bool,
    release: Option<Prebuilt>,
    state: Mutex<State>,
    changed: Condvar,
}

struct State {
    /// Grows with each change. It starts at the current time, so that open pages notice a restart
    /// of the server.
    version: u64,
    /// The version at which the served files were built. 0 before the first build.
    build: u64,
    /// The Markdown files whose change has led to that build. The page checks them.
    changed_texts: Vec<String>,
    /// What the build is doing. Empty if none is running.
    activity: String,
}

/// Serves the folder `out`, and the status below `/__dev/`.
pub fn site(out: &Path, status: Arc<Status>) -> Site {
    Site {
        head_tail: HEAD_TAIL,
        intercept: Some(Box::new(move |path| status.answer(path))),
        ..Site::new(out)
    }
}

impl Status {
    pub fn new(is_watching: bool, release: Option<Prebuilt>) -> Self {
        let version = SystemTime::now()
            .duration_since(UNIX_EPOCH)
            .map_or(0, |elapsed| elapsed.as_millis() as u64);
        let state = State {
            version,
            build: 0,
            changed_texts: Vec::new(),
            activity: "Starting the build".into(),
        };
        Status { is_watching, release, state: Mutex::new(state), changed: Condvar::new() }
    }

    pub fn set_activity(&self, text: &str) {
        let mut state = self.state();
        if state.activity != text {
            state.activity = text.into();
            state.version += 1;
            self.changed.notify_all();
        }
    }

    pub fn set_built(&self, changed_texts: Vec<String>) {
        let mut state = self.state();
        let version = state.version + 1;
        *state = State { version, build: version, changed_texts, activity: String::new() };
        self.changed.notify_all();
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The content type and the body, or `None` if the served folder has the answer.
    fn answer(&self, path: &str) -> Option<(&'static str, String)> {
        let state = self.state();
        if let Some(seen) = path.strip_prefix("__dev/after/") {
            let is_old = |state: &mut State| state.version.to_string() == seen;
            let waited = self.changed.wait_timeout_while(state, LONGEST_WAIT, is_old);
            let (state, _timeout) = waited.unwrap_or_else(PoisonError::into_inner);
            return Some((content_type("json"), self.report(&state)));
        }
        let is_page = path.is_empty() || (path.ends_with(".html") && path != RELEASE_PATH);
        if is_page && state.build == 0 {
            return Some((content_type("html"), self.waiting_page()));
        }

        let (extension, body) = match path {
            "__dev/status.js" => (
                "js",
                SCRIPT.replace(FIRST_REPORT, &FIRST_REPORT.replace("null", &self.report(&state))),
            ),
            "__dev/status.css" => ("css", include_str!("status.css").into()),
            RELEASE_PATH => ("html", self.release.as_ref()?.html.clone()),
            _ => return None,
        };
        Some((content_type(extension), body))
    }

    fn waiting_page(&self) -> String {
        let page = include_str!("waiting.html").replace("</head>", &format!("{HEAD_TAIL}</head>"));
        let Some(Prebuilt { version, .. }) = &self.release else { return page };
        let offer = format!(
            "<p class=\"release\"><a href=\"/{RELEASE_PATH}\" target=\"_blank\">Open release \
             {version} now</a>That is the prebuilt file, not your checkout: it has none of the \
             changes since {version}.</p>"
        );
        page.replace(RELEASE_MARK, &offer)
    }

    /// A `Report` of `status.js`.
    fn report(&self, state: &State) -> String {
        let report = serde_json::json!({
            "version": state.version,
            "build": state.build,
            "activity": state.activity,
            "changedTexts": state.changed_texts,
            "isWatching": self.is_watching,
        });
        report.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::thread;

    #[test]
    fn a_page_waits_until_the_first_build() {
        let status = Status::new(false, None);
        let waiting = || ["", "raft.html", "app.js"].map(|path| status.answer(path).is_some());
        assert_eq!(waiting(), [true, true, false]);
        status.set_built(vec!["a.md".into()]);
        assert_eq!(waiting(), [false; 3]);
        assert!(status.answer("__dev/status.js").unwrap().1.contains(r#""changedTexts":["a.md"]"#));
    }

    #[test]
    fn the_waiting_page_offers_the_release_if_there_is_one() {
        let release = Prebuilt { version: "1.2.3".into(), html: "the release".into() };
        let status = Status::new(false, Some(release));
        let page = status.answer("").unwrap().1;
        assert!(page.contains("Open release 1.2.3") && page.contains(RELEASE_PATH));
        assert_eq!(status.answer(RELEASE_PATH).unwrap().1, "the release");
        assert!(!Status::new(false, None).answer("").unwrap().1.contains(RELEASE_PATH));
    }

    #[test]
    fn a_polling_request_is_answered_with_the_next_change() {
        let status = Status::new(false, None);
        let question = format!("__dev/after/{}", status.state().version);
        let report = thread::scope(|scope| {
            let asking = scope.spawn(|| status.answer(&question).unwrap().1);
            status.set_activity("3 of 4");
            asking.join().unwrap()
        });
        assert!(report.contains(r#""activity":"3 of 4""#), "{report}");
    }
}
