//! What the reader can select in the picture, with names and states, and text for screen readers.

use crate::model::{Guard, Scheme, State};
use crate::site::{Page, Stage, USERS, abbreviate};
use crate::{Settings, World};
use draw::scene::Subject;
use explainer::words::count;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Database = "database",
        Link = "link",
        Server = "server",
        Cache = "cache",
        Source = "source",
        Key = "key",
        Filter = "filter",
        Square = "square",
        Crowd = "crowd",
        User = "user",
    }
}

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let mut subjects = vec![LINK, DATABASE];
        match &self.shown().stage {
            Stage::Making(_) => subjects.extend([SOURCE, WHEELS]),
            Stage::Naming(naming) => subjects.extend(naming.users.clone().map(user)),
            Stage::Following(_) => subjects.extend([user(0), user(1), SERVER]),
            Stage::Space(_) => subjects.push(SQUARE),
            Stage::Crowd(_) => subjects.extend([CROWD, SERVER]),
        }
        subjects
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let site = self.shown();
        let table = site.service.table();
        let settings = &site.settings;
        let (name, state) = match subject {
            DATABASE => ("The database", count(table.count(State::Stored), "link")),
            LINK if site.stored_link().is_live(site.now) => {
                ("A’s link", format!("leads to {}", abbreviate(&site.link.address)))
            }
            LINK => ("A’s link", "has ended".into()),
            SERVER => ("The server", format!("answers with {}", settings.redirect().status)),
            CACHE if settings.cache > 0 => {
                ("The cache", count(site.service.cached().len(), "link"))
            }
            SOURCE => match settings.scheme {
                Scheme::Counter => ("The counter", "gives each number once".into()),
                Scheme::Hash => ("The hash", format!("cut to {} characters", settings.length)),
                Scheme::Stock => ("The key pool", count(site.service.maker().stock().len(), "key")),
            },
            WHEELS => ("The key", site.link.key.text().into()),
            FILTER if settings.guard == Guard::Filter => {
                ("The Bloom filter", count(site.service.filter().ones() as usize, "set bit"))
            }
            SQUARE => {
                ("A square of keys", "3,844 keys that differ in their last two characters".into())
            }
            CROWD => ("The visitors of A’s link", count(site.clicks as usize, "click")),
            Subject { id, .. } if SubjectKind::User.includes(subject) => {
                let index = (id as usize).checked_sub(1)?;
                let state = match &site.tabs.get(index)?.page {
                    Page::Blank => "has opened no page".into(),
                    Page::Loading => "waits for a page".into(),
                    Page::NotFound => "sees a 404".into(),
                    Page::Shown(address) | Page::Wrong(address) => {
                        format!("sees {}", abbreviate(address))
                    }
                };
                (USERS[index], state)
            }
            _ => return None,
        };
        Some(SubjectInfo { name: name.into(), state })
    }

    fn describe(&self, _at: Micros) -> String {
        let site = self.shown();
        let stage = match &site.stage {
            Stage::Making(_) => "A URL gets its key, on wheels of 62 characters.",
            Stage::Naming(_) => "Requests for an alias go to the database, one below the other.",
            Stage::Following(_) => {
                "Two browsers are wired to the server, and the server to the database."
            }
            Stage::Space(space) if !space.guesses.is_empty() => {
                "A wall of guessed keys shows which lead to a page."
            }
            Stage::Space(_) => "A square of 62 by 62 keys shows which are taken.",
            Stage::Crowd(_) => "Streams of clicks run from a crowd through the server.",
        };

        let links = count(site.service.table().count(State::Stored), "link");
        format!(
            "{stage} The database holds {links}. A’s link is {}, made for {}.",
            site.short_link(),
            abbreviate(&site.link.address)
        )
    }
}

const fn only(kind: SubjectKind) -> Subject {
    kind.subject(1)
}

pub const DATABASE: Subject = only(SubjectKind::Database);
pub const LINK: Subject = only(SubjectKind::Link);
pub const SERVER: Subject = only(SubjectKind::Server);
pub const CACHE: Subject = only(SubjectKind::Cache);
pub const SOURCE: Subject = only(SubjectKind::Source);
pub const WHEELS: Subject = only(SubjectKind::Key);
pub const FILTER: Subject = only(SubjectKind::Filter);
pub const SQUARE: Subject = only(SubjectKind::Square);
pub const CROWD: Subject = only(SubjectKind::Crowd);

pub const fn user(index: usize) -> Subject {
    SubjectKind::User.subject(index as u32 + 1)
}
