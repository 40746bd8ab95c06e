//! The objects in the picture that the reader can follow, and its description for screen readers.

use crate::World;
use crate::cases::Demo;
use crate::settings::{Settings, Show};
use draw::scene::Subject;
use explainer::settings::Choice;
use explainer::{Readout, Readouts, SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Client = "client",
        Server = "server",
        Login = "login",
        Token = "token",
    }
}

pub const CLIENT: Subject = SubjectKind::Client.subject(1);
pub const SERVER: Subject = SubjectKind::Server.subject(1);
pub const LOGIN: Subject = SubjectKind::Login.subject(1);
pub const TOKEN: Subject = SubjectKind::Token.subject(1);

impl Demo {
    fn named_subjects(&self) -> &'static [(Subject, &'static str)] {
        match self.settings.show {
            Show::Tokens => &[
                (TOKEN, "Ada’s credential"),
                (LOGIN, "The login server"),
                (SERVER, "The services"),
            ],
            Show::Jwt => &[(TOKEN, "The token")],
            Show::Oauth => &[(CLIENT, "The app"), (LOGIN, "The login server")],
            _ => &[(CLIENT, "The client"), (SERVER, "The server")],
        }
    }
}

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.shown().named_subjects().iter().map(|(subject, _)| *subject).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let demo = self.shown();
        let &(_, name) = demo.named_subjects().iter().find(|(known, _)| *known == subject)?;
        Some(SubjectInfo { name: name.into(), state: demo.note.trim_end_matches('.').into() })
    }

    fn describe(&self, _at: Micros) -> String {
        let in_words = |readout: Readout| {
            let amount = [&readout.text, readout.unit].join(" ");
            format!("{} {}", amount.trim(), readout.label)
        };
        let readouts = self.readouts().into_iter();
        let numbers: Vec<_> =
            readouts.filter(|readout| readout.value.is_some()).map(in_words).collect();
        format!(
            "{}. {} So far: {}.",
            self.shown().settings.show.label(),
            self.shown().note,
            numbers.join("; ")
        )
    }
}
