//! The things that the reader can follow, and the picture in words.

use crate::amounts::Unit;
use crate::cassandra::rack_name;
use crate::naming::SERVERS;
use crate::picture::{MOST_NAMED, hue};
use crate::points::degrees_of;
use crate::world::{self, NONE, State, World};
use draw::scene::{Subject, Token};
use explainer::words::capitalised;
use explainer::{NameGroup, Subjects, grouped};
use sim::Micros;
use sketch::Product;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Server = "server",
        Key = "key",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;
    const NAME_GROUPS: &'static [&'static str] = &[SERVERS];
    const SHOP_WORDS: &'static [&'static str] = &Product::NAMES;

    fn name_groups(&self) -> Vec<NameGroup> {
        let ids = 0..self.servers.len() as u16;
        let default = |id: u16| {
            self.naming.pasted_name(id.into()).unwrap_or_else(|| self.hashed_name(id).into())
        };
        let colours = if ids.len() <= MOST_NAMED {
            ids.clone().map(|id| hue(self, id)).collect()
        } else {
            Vec::new()
        };
        vec![NameGroup {
            key: SERVERS,
            label: "Servers",
            defaults: ids.map(default).collect(),
            colours,
        }]
    }

    fn followable(&self) -> Vec<Subject> {
        let servers =
            self.servers.iter().enumerate().filter(|(_, s)| s.state != world::State::Left);
        let mut all: Vec<Subject> = servers.take(40).map(|(id, _)| server(id as u16)).collect();
        // List moved keys first: they are the most interesting ones to follow.
        let moved = self
            .change
            .iter()
            .flat_map(|change| change.transfers.iter())
            .filter_map(|m| self.setup.order.get(m.rank as usize));
        // List each key once, even if several of its replicas moved.
        let mut ids: Vec<u32> = Vec::new();
        for id in moved.copied().take(6).chain((0..self.setup.keys.len() as u32).take(12)) {
            if ids.len() < 12 && !ids.contains(&id) {
                ids.push(id);
            }
        }
        all.extend(ids.into_iter().map(key));
        all
    }

    fn name(&self, subject: Subject) -> Option<String> {
        match SubjectKind::of(subject)? {
            SubjectKind::Server => {
                let id = subject.id.checked_sub(1)? as usize;
                self.servers.get(id).map(|server| server.shown_name().to_string())
            }
            SubjectKind::Key => {
                ((subject.id as usize) < self.setup.keys.len()).then(|| self.key_name(subject.id))
            }
        }
    }

    fn state(&self, subject: Subject) -> Option<String> {
        match SubjectKind::of(subject)? {
            SubjectKind::Server => {
                let id = u16::try_from(subject.id.checked_sub(1)?).ok()?;
                let server = self.servers.get(usize::from(id))?;
                Some(match server.state {
                    State::Up if self.counts_requests() => {
                        format!(
                            "{}, {} requests/s",
                            self.holdings_text(id),
                            grouped(server.load as i64)
                        )
                    }
                    State::Up => self.holdings_text(id),
                    State::Leaving(_) => "leaving".into(),
                    State::Down => "down".into(),
                    State::Left => "has left".into(),
                })
            }
            SubjectKind::Key => {
                let rank = self.rank_of(subject.id)?;
                if self.lost.binary_search(&(rank as u32)).is_ok() {
                    return Some("lost".into());
                }
                let holders = self.holders_of(rank as u32);
                let names: Vec<&str> = holders
                    .iter()
                    .filter(|id| **id != NONE)
                    .map(|id| self.server_name(*id))
                    .collect();
                Some(if names.is_empty() {
                    "on no server".into()
                } else {
                    format!("on {}", names.join(", "))
                })
            }
        }
    }

    /// Describes the picture for readers who cannot see it: the servers, and how much each stores.
    fn describe(&self, at: Micros) -> String {
        let unit = self.unit();
        let is_busy = at < self.busy_until;
        let line = |id: &u16| {
            let rack = if self.has_racks() {
                format!(" ({})", rack_name(self.rack_of(*id)))
            } else {
                String::new()
            };
            format!("{}{rack} {}", self.server_name(*id), unit.short_text(self.stored(*id)))
        };
        let list = if self.live.len() <= 12 {
            self.live.iter().map(line).collect::<Vec<_>>().join(", ")
        } else {
            let ends = self.fullest_and_emptiest();
            ends.map_or(String::new(), |(most, least)| {
                format!("from {} down to {}", line(&most), line(&least))
            })
        };
        let mut out = format!(
            "{}, placed by {}. {}{} per server{}: {list}.",
            self.cluster_text(),
            self.setup.settings.placement_label(),
            capitalised(unit.noun()),
            if unit == Unit::Bytes { " owned" } else { "" },
            if is_busy { " after the handover" } else { "" }
        );
        if self.has_few_points() && !self.placement.points().is_empty() {
            let points = self.placement.points().iter().map(|point| {
                format!(
                    "{} at {}°",
                    self.server_name(self.id_of(point.server)),
                    degrees_of(point.position)
                )
            });
            out += &format!(
                " Clockwise from the top: {}.",
                points.into_iter().collect::<Vec<_>>().join(", ")
            );
        }
        for server in self.servers.iter().filter(|server| server.state != State::Left).take(40) {
            match server.state {
                State::Down => out += &format!(" {} is down.", server.shown_name()),
                State::Leaving(_) => {
                    out += &format!(" {} hands its keys over.", server.shown_name())
                }
                State::Up | State::Left => {}
            }
        }
        if is_busy && self.copied() > 0 {
            out += &format!(" The handover sends {} to other servers.", unit.text(self.copied()));
        }
        out
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let id = match SubjectKind::of(subject)? {
            SubjectKind::Server => u16::try_from(subject.id.checked_sub(1)?).ok()?,
            SubjectKind::Key => *self.owner.get(self.rank_of(subject.id)?)?,
        };
        self.servers.get(usize::from(id)).map(|_| hue(self, id))
    }
}

pub fn server(id: u16) -> Subject {
    SubjectKind::Server.subject(u32::from(id) + 1)
}

pub fn key(id: u32) -> Subject {
    SubjectKind::Key.subject(id)
}
