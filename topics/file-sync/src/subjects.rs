//! The things that the reader can follow, and the picture in words.

use crate::run::devices::NAMES;
use crate::run::text::OLD;
use crate::run::{Run, State};
use draw::scene::Subject;
use explainer::words::{capitalised, count};
use steps::{Moment, SubjectInfo, Subjects};

explainer::subject_kinds! {
    pub enum SubjectKind {
        Device = "device",
        Server = "server",
        Method = "method",
    }
}

pub const SERVER: Subject = SubjectKind::Server.subject(1);

pub fn device(index: usize) -> Subject {
    SubjectKind::Device.subject(index as u32 + 1)
}

pub fn method(index: usize) -> Subject {
    SubjectKind::Method.subject(index as u32 + 1)
}

impl Run {
    fn things(&self) -> Vec<(Subject, SubjectInfo)> {
        let thing =
            |subject, name: &str, state| (subject, SubjectInfo { name: capitalised(name), state });
        let server =
            |chunks: usize| thing(SERVER, "server", format!("stores {}", count(chunks, "chunk")));
        match &self.state {
            State::Text(editor) => vec![
                thing(device(0), "laptop", format!("has “{}”", editor.new)),
                thing(SERVER, "server", format!("has “{OLD}”")),
            ],
            State::Devices(all) => {
                let devices = all.service.devices.iter().enumerate().map(|(index, it)| {
                    let words =
                        it.file.map(|hash| it.store.get(hash).unwrap_or("a gap")).join(", ");
                    thing(
                        device(index),
                        NAMES[index],
                        format!("has {words}{}", if it.is_online { "" } else { "; offline" }),
                    )
                });
                devices.chain([server(all.service.store.chunks.len())]).collect()
            }
            State::Large(large) => large
                .outcomes
                .iter()
                .enumerate()
                .map(|(index, outcome)| {
                    let sent = count(outcome.delta.uploaded_bytes(), "byte");
                    thing(
                        method(index),
                        outcome.name,
                        if index < large.shown {
                            format!("uploads {sent}")
                        } else {
                            "waits".into()
                        },
                    )
                })
                .collect::<Vec<_>>(),
            State::Accounts(accounts) => vec![server(accounts.stored())],
        }
    }
}

impl Subjects for Run {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.things().into_iter().map(|(subject, _)| subject).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        self.things().into_iter().find_map(|(known, thing)| (known == subject).then_some(thing))
    }

    fn describe(moment: &Moment<Run>) -> String {
        let things = moment
            .after
            .things()
            .into_iter()
            .map(|(_, thing)| format!("{}: {}. ", thing.name, thing.state));
        things.into_iter().collect::<String>() + &moment.after.note
    }
}
