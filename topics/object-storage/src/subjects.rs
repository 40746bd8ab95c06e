//! The things that the reader can follow, and the picture in words.

use crate::World;
use crate::settings::{Settings, Stage};
use draw::scene::Subject;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Rack = "rack",
        Result = "result",
        Parity = "parity",
        Count = "count",
        Durability = "durability",
        Upload = "upload",
        Link = "link",
        Folder = "folder",
        Class = "class",
    }
}

pub fn rack(rack: u32) -> Subject {
    SubjectKind::Rack.subject(rack + 1)
}

/// The thing that a picture is about, and its name.
pub fn main_subject(stage: Stage) -> (Subject, &'static str) {
    let (kind, name) = match stage {
        Stage::Racks => (SubjectKind::Result, "The download or rebuild"),
        Stage::Sum => (SubjectKind::Parity, "The parity"),
        Stage::Race => (SubjectKind::Count, "The count of what is left"),
        Stage::Nines => (SubjectKind::Durability, "The durability"),
        Stage::Upload => (SubjectKind::Upload, "The upload"),
        Stage::Link => (SubjectKind::Link, "The presigned URL"),
        Stage::Folder => (SubjectKind::Folder, "The folder"),
        Stage::Prices => (SubjectKind::Class, "The cheapest class"),
    };
    (kind.subject(1), name)
}

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let store = self.shown();
        let racks = if store.settings.stage == Stage::Racks { store.object.racks() } else { 0 };
        let (main, _) = main_subject(store.settings.stage);
        (0..racks).map(rack).chain([main]).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let store = self.shown();
        if !self.followable().contains(&subject) {
            return None;
        }
        if !SubjectKind::Rack.includes(subject) {
            let (_, name) = main_subject(store.settings.stage);
            return Some(SubjectInfo { name: name.into(), state: store.note.clone() });
        }

        let rack = subject.id - 1;
        let noun = store.settings.noun(1);
        let state = match store.object.shard_in(rack) {
            Some(shard) if store.object.shards[shard].is_intact() => {
                format!("holds {noun} {}", shard + 1)
            }
            Some(shard) => format!("holds {noun} {}, which is damaged", shard + 1),
            None if store.object.is_rack_dead[rack as usize] => "dead".into(),
            None => "empty".into(),
        };
        Some(SubjectInfo { name: format!("Rack {}", subject.id), state })
    }

    fn describe(&self, _at: Micros) -> String {
        let picture = match self.shown().settings.stage {
            Stage::Racks => {
                "A photo is spread over a row of racks. Below them is what the store reads back."
            }
            Stage::Sum => "Four racks hold a stack of blocks each, and a fifth holds their sum.",
            Stage::Race => {
                "Each piece of the photo has a line through time, with a gap while it is missing."
            }
            Stage::Nines => "Each row has one more dead disk, and the chance of that in a year.",
            Stage::Upload => "A photo travels from your computer to the store, part by part.",
            Stage::Link => "A visitor takes a presigned URL from your server to the store.",
            Stage::Folder => "The photos of a folder stand beside their names.",
            Stage::Prices => "Each storage class has a bar for its monthly bill.",
        };
        format!("{picture} {}", self.shown().note)
    }
}
