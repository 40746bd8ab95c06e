//! The things that the reader can follow, and the picture in words.

use crate::settings::Show;
use crate::world::World;
use draw::scene::Subject;
use explainer::Subjects;
use explainer::words::{capitalised, whole_percent};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Host = "host",
        Counter = "counter",
        Requests = "requests",
        Buckets = "buckets",
        Series = "series",
        Incidents = "incidents",
        Rule = "rule",
        Budget = "budget",
        Trace = "trace",
        Metric = "metric",
        Log = "log",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let kinds: &[SubjectKind] = match self.settings.show {
            Show::Levels => &[SubjectKind::Host],
            Show::Counter => &[SubjectKind::Counter],
            Show::Times | Show::Hosts | Show::Sampling => &[SubjectKind::Requests],
            Show::Buckets | Show::Sketch => &[SubjectKind::Buckets],
            Show::Labels => &[SubjectKind::Series],
            Show::Alerts => &[SubjectKind::Incidents, SubjectKind::Rule],
            Show::Budget => &[SubjectKind::Budget],
            Show::Trace => &[SubjectKind::Trace],
            Show::Signals => &[SubjectKind::Metric, SubjectKind::Trace, SubjectKind::Log],
        };
        kinds.iter().map(|kind| kind.subject(1)).collect()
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
