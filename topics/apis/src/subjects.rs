//! The things that the reader can follow, and the picture in words.

use crate::cases::Demo;
use crate::settings::Show;
use draw::scene::Subject;
use explainer::settings::Choice;
use steps::{Moment, Readouts, SubjectInfo, Subjects};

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
    fn things(&self) -> &'static [(Subject, &'static str)] {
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

impl Subjects for Demo {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.things().iter().map(|(subject, _)| *subject).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let &(_, name) = self.things().iter().find(|(known, _)| *known == subject)?;
        Some(SubjectInfo { name: name.into(), state: self.note.trim_end_matches('.').into() })
    }

    fn describe(moment: &Moment<Self>) -> String {
        let known = Demo::readouts(moment).into_iter().filter(|readout| readout.value.is_some());
        let numbers: Vec<_> = known
            .map(|it| format!("{} {}", [&it.text, it.unit].join(" ").trim(), it.label))
            .collect();
        format!(
            "{}. {} So far: {}.",
            moment.after.settings.show.label(),
            moment.after.note,
            numbers.join("; ")
        )
    }
}
