//! Names and descriptions of the objects in the picture, for tooltips, the event log and screen
//! readers.

use crate::model::web::Host;
use crate::notes::summary;
use crate::settings::{Memory, Show};
use crate::world::World;
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Host = "host",
        Frontier = "frontier",
        Seen = "seen",
    }
}

pub const FRONTIER: Subject = SubjectKind::Frontier.subject(1);
pub const SEEN: Subject = SubjectKind::Seen.subject(1);

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        if self.settings.show != Show::Web {
            return Vec::new();
        }
        let mut subjects: Vec<_> =
            self.settings.hosts().iter().copied().map(host_subject).collect();
        subjects.push(FRONTIER);
        if self.settings.memory != Memory::None {
            subjects.push(SEEN);
        }
        subjects
    }

    fn name(&self, subject: Subject) -> Option<String> {
        if !self.followable().contains(&subject) {
            return None;
        }
        match subject {
            FRONTIER => Some("The frontier".into()),
            SEEN => Some("The seen set".into()),
            _ => host_of(subject).map(|host| format!("The host {}", host.name())),
        }
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let crawl = self.name(subject).and(self.crawl())?;
        Some(match subject {
            FRONTIER => format!("holds {}", count(crawl.frontier.waiting.len(), "link")),
            SEEN => format!("has stopped {}", count(crawl.seen_before, "known link")),
            _ => {
                format!("has answered {}", count(crawl.host(host_of(subject)?).fetches, "request"))
            }
        })
    }

    fn describe(&self, _at: Micros) -> String {
        let picture = match self.settings.show {
            Show::Web => "A web of linked pages, beside the frontier in which their URLs wait.",
            Show::Robots => "Paths, each joined to the line of robots.txt that decides on it.",
            Show::Addresses => "Links, each joined to its entry in the seen set.",
            Show::Copies => "The fingerprints of a page and its copy, bit by bit.",
            Show::Revisits => "A month of changes and visits for three pages.",
            Show::Workers => "Pages on a hash ring, and the workers that get them.",
        };
        format!("{picture} {}", summary(self))
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        host_of(subject).map(colour)
    }
}

pub fn host_subject(host: Host) -> Subject {
    SubjectKind::Host.subject(host as u32 + 1)
}

fn host_of(subject: Subject) -> Option<Host> {
    Host::ALL.into_iter().find(|host| host_subject(*host) == subject)
}

pub fn colour(host: Host) -> Token {
    [Token::Blue, Token::Green, Token::Orange, Token::Pink][host as usize]
}
