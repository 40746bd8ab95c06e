//! The things that the reader can follow, and the picture in words.

use crate::settings::Show;
use crate::world::World;
use draw::scene::Subject;
use explainer::Subjects;
use explainer::words::{capitalised, whole_percent};
use sim::Micros;

impl Subjects for World {
    const KINDS: &'static [&'static str] = &[
        "host",
        "counter",
        "requests",
        "buckets",
        "series",
        "incidents",
        "rule",
        "budget",
        "trace",
        "metric",
        "log",
    ];

    fn followable(&self) -> Vec<Subject> {
        let kinds: &[&str] = match self.settings.show {
            Show::Levels => &["host"],
            Show::Counter => &["counter"],
            Show::Times | Show::Hosts | Show::Sampling => &["requests"],
            Show::Buckets | Show::Sketch => &["buckets"],
            Show::Labels => &["series"],
            Show::Alerts => &["incidents", "rule"],
            Show::Budget => &["budget"],
            Show::Trace => &["trace"],
            Show::Signals => &["metric", "trace", "log"],
        };
        kinds.iter().map(|kind| Subject { kind, id: 1 }).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.followable().contains(&subject).then(|| capitalised(subject.kind))
    }

    fn state(&self, subject: Subject) -> Option<String> {
        self.name(subject).map(|_| self.summary().trim_end_matches('.').into())
    }

    fn describe(&self, at: Micros) -> String {
        let introduction = self.introduction();
        let summary = self.summary();
        if !self.is_done {
            format!("{introduction} {} of the run has played.", whole_percent(self.progress(at)))
        } else if summary == introduction {
            summary
        } else {
            format!("{introduction} {summary}")
        }
    }
}
