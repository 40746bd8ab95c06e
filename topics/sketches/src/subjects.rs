//! The things that the reader can follow, and the picture in words.

use crate::experiment::{items, size_in_words};
use crate::{Settings, World, picture};
use draw::scene::Subject;
use explainer::settings::Choice;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Stream = "stream",
        Sketch = "sketch",
        Error = "error",
    }
}

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        vec![picture::STREAM, picture::CELLS]
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let experiment = self.shown();
        let (name, state) = if subject == picture::STREAM {
            let left = experiment.length() - experiment.truth.fed;
            ("The stream", format!("{} still to come", items(left)))
        } else if subject == picture::CELLS {
            (experiment.settings.method.label(), size_in_words(&experiment.summary))
        } else if subject == picture::GAUGE {
            ("The error", experiment.state_in_words().trim_end_matches('.').into())
        } else {
            return None;
        };
        Some(SubjectInfo { name: name.into(), state })
    }

    fn describe(&self, _at: Micros) -> String {
        let experiment = self.shown();
        let name = experiment.settings.method.label();
        let size = size_in_words(&experiment.summary);
        format!(
            "{name} with {size}, after {}. {}",
            items(experiment.truth.total()),
            experiment.state_in_words()
        )
    }
}
