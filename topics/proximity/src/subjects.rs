//! The things that the reader can follow, and the picture in words.

use crate::settings::{Settings, Sharding, Show};
use crate::town::{SHARDS, Town, length};
use crate::{World, picture};
use draw::scene::Subject;
use explainer::words::count;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        You = "you",
        Index = "index",
        Shard = "shard",
    }
}

pub const YOU: Subject = SubjectKind::You.subject(1);
pub const INDEX: Subject = SubjectKind::Index.subject(1);
pub const SHARD_NAMES: [&str; SHARDS] = ["A", "B", "C", "D"];

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let town = self.shown();
        match (town.settings.show, town.settings.sharding) {
            (Show::Zone, _) => vec![YOU],
            (_, Sharding::None) => vec![YOU, INDEX],
            _ => [YOU].into_iter().chain((0..SHARDS).map(shard)).collect(),
        }
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let town = self.shown();
        if !self.followable().contains(&subject) {
            return None;
        }
        let (name, state) = match SubjectKind::of(subject) {
            Some(SubjectKind::You) if town.settings.show == Show::Zone => {
                ("You".into(), "at the start of the ray".into())
            }
            Some(SubjectKind::You) => {
                ("You".into(), format!("searching within {}", length(town.radius.into())))
            }
            Some(SubjectKind::Index) => (
                "The stored places".into(),
                format!("{}, {}", count(town.index.places.len(), "place"), order(town)),
            ),
            _ => {
                let number = subject.id.checked_sub(1)? as usize;
                (
                    format!("Shard {}", SHARD_NAMES.get(number)?),
                    count(*town.shard_sizes().get(number)?, "place"),
                )
            }
        };
        Some(SubjectInfo { name, state })
    }

    fn describe(&self, _at: Micros) -> String {
        let moment = &self.moment();
        let town = moment.after;
        let map = match town.settings.show {
            Show::Zone => "a zone".into(),
            Show::Search => {
                format!("{}, stored {}", count(town.index.places.len(), "place"), order(town))
            }
        };
        let open = town.answer().is_none() && !town.is_driving();
        let progress = if open {
            format!(" Tested so far: {}.", moment.cost().compared)
        } else {
            String::new()
        };
        format!("A map with {map}. {}{progress}", picture::note(town))
    }
}

pub fn shard(number: usize) -> Subject {
    SubjectKind::Shard.subject(number as u32 + 1)
}

/// The order in which the places are stored.
pub fn order(town: &Town) -> &'static str {
    use crate::model::Method;
    match town.settings.method {
        Method::Scan => "in the order of their ids",
        Method::Latitude => "from south to north",
        Method::Grid => "cell by cell, row by row",
        Method::Geohash => "sorted by geohash",
        Method::Hilbert => "along a Hilbert curve",
        Method::Quadtree => "in the leaves of a quadtree",
        Method::RTree => "in the leaves of an R-tree",
    }
}
