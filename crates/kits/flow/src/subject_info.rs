//! Names and states of the objects that the reader can point at, for tooltips and screen readers.

use crate::{Health, Lane, Place, System, Topic, World};
use draw::scene::{Subject, Token};
use explainer::{Subjects, grouped};

pub struct SubjectInfo {
    pub subject: Subject,
    pub name: String,
    /// Its state in a few words.
    pub state: String,
    pub hue: Option<Token>,
}

impl SubjectInfo {
    pub fn new(place: Place, name: &str, state: &str) -> SubjectInfo {
        SubjectInfo { subject: place.subject(), name: name.into(), state: state.into(), hue: None }
    }

    /// A server, with its fault if it has one, or else with `state`; and with the length of its
    /// queue.
    pub fn station(system: &System, index: usize, state: &str) -> SubjectInfo {
        let (state, hue) = match system.fault(index) {
            Some((fault, hue)) => (fault, Some(hue)),
            None => (state.into(), None),
        };
        let state =
            format!("{state}, {} waiting", grouped(system.stations[index].queue.len() as i64));
        SubjectInfo {
            subject: Place::Station(index).subject(),
            name: system.station_name(index),
            state,
            hue,
        }
    }
}

impl From<SubjectInfo> for explainer::SubjectInfo {
    fn from(SubjectInfo { name, state, .. }: SubjectInfo) -> Self {
        explainer::SubjectInfo { name, state }
    }
}

/// The entry of `subjects` that describes `subject`.
pub fn find(subjects: Vec<SubjectInfo>, subject: Subject) -> Option<SubjectInfo> {
    subjects.into_iter().find(|info| info.subject == subject)
}

/// For `Subjects::followable`: all but the clients.
pub fn followable(subjects: Vec<SubjectInfo>) -> Vec<Subject> {
    let all = subjects.into_iter().map(|info| info.subject);
    all.filter(|subject| *subject != Place::Clients.subject()).collect()
}

impl<T: Topic> World<T>
where
    Self: Subjects,
{
    /// For `Subjects::describe`: the totals of each lane, and the first few objects.
    pub fn description(&self) -> String {
        let lane = |Lane { topic, system }: &Lane<T>| {
            let name = topic.lane_name();
            let total = system.stats.total;
            format!(
                "{name}: of {} attempts, {} passed, {} were refused and {} failed.",
                total.sent, total.good, total.refused, total.failed
            )
        };
        let subjects =
            self.followable().into_iter().take(8).filter_map(|subject| self.about(subject));
        let sentences: Vec<String> = self.lanes.iter().map(lane).chain(subjects).collect();
        sentences.join(" ")
    }
}

impl System {
    /// “Server A”: a letter alone reads as an article.
    pub fn station_name(&self, index: usize) -> String {
        format!("{} {}", self.station_noun, Place::letter(index))
    }

    /// What is wrong with a server, and the colour in which to say it.
    pub fn fault(&self, index: usize) -> Option<(String, Token)> {
        let station = self.stations.get(index)?;
        match station.health {
            Health::Down => Some(("down".into(), Token::Red)),
            Health::Failing => Some(("fails fast".into(), Token::Red)),
            Health::Up if self.now < self.stalled_until => Some(("stalled".into(), Token::Red)),
            Health::Up if station.slow > 1 => {
                Some((format!("{}× slower", station.slow), Token::Orange))
            }
            Health::Up => None,
        }
    }
}
