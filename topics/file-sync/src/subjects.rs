//! The things that the reader can follow, and the picture in words.

use crate::run::devices::NAMES;
use crate::run::text::OLD;
use crate::run::{Run, State};
use crate::{Settings, World};
use draw::scene::Subject;
use explainer::words::{capitalised, count};
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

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
    fn subject_infos(&self) -> Vec<(Subject, SubjectInfo)> {
        let info =
            |subject, name: &str, state| (subject, SubjectInfo { name: capitalised(name), state });
        let server =
            |chunks: usize| info(SERVER, "server", format!("stores {}", count(chunks, "chunk")));
        match &self.state {
            State::Text(editor) => vec![
                info(device(0), "laptop", format!("has “{}”", editor.new)),
                info(SERVER, "server", format!("has “{OLD}”")),
            ],
            State::Devices(all) => {
                let devices = all.service.devices.iter().enumerate().map(|(index, state)| {
                    let words =
                        state.file.map(|hash| state.store.get(hash).unwrap_or("a gap")).join(", ");
                    info(
                        device(index),
                        NAMES[index],
                        format!("has {words}{}", if state.is_online { "" } else { "; offline" }),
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
                    info(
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

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.shown().subject_infos().into_iter().map(|(subject, _)| subject).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        self.shown()
            .subject_infos()
            .into_iter()
            .find_map(|(known, info)| (known == subject).then_some(info))
    }

    fn describe(&self, _at: Micros) -> String {
        let moment = &self.moment();
        let sentences: String = moment
            .after
            .subject_infos()
            .into_iter()
            .map(|(_, info)| format!("{}: {}. ", info.name, info.state))
            .collect();
        sentences + &moment.after.note
    }
}
