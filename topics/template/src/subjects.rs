//! Names and descriptions of the objects in the picture, for tooltips, the event log and screen
//! readers.

use crate::world::World;
use draw::scene::Subject;
use explainer::Subjects;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Server = "server",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        (0..self.group.size()).map(subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.server(subject.id).map(name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let server = self.server(subject.id)?;
        Some(if self.group.is_running(server) { "running" } else { "crashed" }.into())
    }

    fn describe(&self, _at: Micros) -> String {
        format!("The servers stand side by side. {}", self.summary())
    }
}

/// The identifier of a server in the picture, such as `server-1`.
pub fn subject(server: usize) -> Subject {
    SubjectKind::Server.subject(server as u32 + 1)
}

pub fn name(server: usize) -> String {
    format!("Server {}", server + 1)
}
