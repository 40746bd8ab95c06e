//! The things that the reader can follow, and the picture in words.

use crate::experiment::{Experiment, items, size_in_words};
use crate::picture;
use draw::scene::Subject;
use explainer::settings::Choice;
use steps::{Moment, SubjectInfo, Subjects};

explainer::subject_kinds! {
    pub enum SubjectKind {
        Stream = "stream",
        Sketch = "sketch",
        Error = "error",
    }
}

impl Subjects for Experiment {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        vec![picture::STREAM, picture::CELLS]
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let (name, state) = if subject == picture::STREAM {
            ("The stream", format!("{} still to come", items(self.length() - self.truth.fed)))
        } else if subject == picture::CELLS {
            (self.settings.method.label(), size_in_words(&self.summary))
        } else if subject == picture::GAUGE {
            ("The error", self.state_in_words().trim_end_matches('.').into())
        } else {
            return None;
        };
        Some(SubjectInfo { name: name.into(), state })
    }

    fn describe(moment: &Moment<Self>) -> String {
        let experiment = moment.after;
        let name = experiment.settings.method.label();
        let size = size_in_words(&experiment.summary);
        format!(
            "{name} with {size}, after {}. {}",
            items(experiment.truth.total()),
            experiment.state_in_words()
        )
    }
}
