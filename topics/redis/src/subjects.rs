//! Names and descriptions of the objects in the picture, for tooltips and screen readers.

use crate::lab::Stage;
use crate::model::lock::CLIENTS;
use crate::{Settings, World};
use draw::scene::Subject;
use explainer::words::capitalised;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Thread = "thread",
        Command = "command",
        Memory = "memory",
        Client = "client",
        Item = "item",
    }
}

pub const THREAD: Subject = SubjectKind::Thread.subject(1);
pub const COMMAND: Subject = SubjectKind::Command.subject(1);
pub const MEMORY: Subject = SubjectKind::Memory.subject(1);

/// How many items the list of objects to follow has. The others are reached by a command.
const LISTED_ITEMS: usize = 14;

pub fn item(index: usize) -> Subject {
    SubjectKind::Item.subject(index as u32 + 1)
}

pub fn client(index: usize) -> Subject {
    SubjectKind::Client.subject(index as u32 + 1)
}

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let lab = self.shown();
        let actors = match lab.stage {
            Stage::Console(_) => vec![COMMAND],
            Stage::Thread(_) | Stage::Pipeline => vec![THREAD],
            Stage::Lock(_) => vec![client(0), client(1)],
            _ => vec![MEMORY],
        };
        actors.into_iter().chain((0..lab.items().len().min(LISTED_ITEMS)).map(item)).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let lab = self.shown();
        if SubjectKind::Item.includes(subject) {
            let item = lab.items().into_iter().nth((subject.id as usize).checked_sub(1)?)?;
            return Some(SubjectInfo { name: capitalised(&item.name), state: lab.note() });
        }
        let index = self.followable().iter().position(|listed| *listed == subject)?;
        let name = format!("The {}", subject.kind);
        Some(match &lab.stage {
            Stage::Lock(locking) => SubjectInfo {
                name: format!("Client {}", CLIENTS[index]),
                state: if locking.lock.is_working[index] { "at work" } else { "idle" }.into(),
            },
            Stage::Console(console) => SubjectInfo {
                name,
                state: console.reply.as_ref().map_or("no reply yet".into(), |reply| reply.text()),
            },
            _ => SubjectInfo { name, state: lab.note() },
        })
    }

    fn describe(&self, _at: Micros) -> String {
        let lab = self.shown();
        let scene = match &lab.stage {
            Stage::Console(console) => match &console.reply {
                Some(reply) => &format!("The reply to {} is {}.", console.line, reply.text()),
                None => "The data of a Redis server.",
            },
            Stage::Thread(_) => "Requests queue before one thread.",
            Stage::Pipeline => "Commands and replies travel between a client and Redis.",
            Stage::Crash(_) => "Writes pile up in memory, beside those on the disk.",
            Stage::Snapshot(..) => "Redis and its child process share pages of memory.",
            Stage::Eviction { .. } => "Each key is a bar, as high as it has been idle.",
            Stage::Lock(_) => "Two clients ask Redis for a lock.",
        };
        format!("{scene} {}", lab.note())
    }
}
